//! Titles for the plots of `run`, each stating only a finding that the runs support.

use super::Story;
use super::number::with_places;
use folkmoot_runs::quantity::TimeToDecide;

use folkmoot_base::format::{short, with_currency};
use folkmoot_engine::metrics::{REQUEST_WAIT, id};
use folkmoot_runs::quantity::Quantity;

/// Returns the mean of a metric at the last reporting date that has one.
pub(crate) fn last_mean(story: &Story, id: &str) -> Option<f64> {
    story.series(id).iter().rev().find_map(|date| date.mean)
}

/// Formats a share as a whole number out of 100, or as "under 1" if it would round down to 0.
fn format_per_hundred(share: f64) -> String {
    if is_under_one_per_hundred(share) {
        "under 1".to_owned()
    } else {
        with_places(100.0 * share, 0)
    }
}

/// Returns whether a share is positive, but would round down to 0 out of 100.
fn is_under_one_per_hundred(share: f64) -> bool {
    share > 0.0 && 100.0 * share < 0.5
}

/// Formats the mean of a metric as the screen does.
fn level(story: &Story, id: &str) -> Option<String> {
    Some(Quantity::of(id, story.scenario).level(story.summary(id)?.mean, None))
}

/// Formats the mean wait for a decision. Older result folders have only `wait_by_money_days`, which
/// is then used instead.
fn wait(story: &Story) -> Option<String> {
    level(story, REQUEST_WAIT).or_else(|| level(story, id::WAIT_BY_MONEY_DAYS))
}

/// Returns the title of the throughput plot: how much gets done, and how long a request waits.
pub(crate) fn throughput(story: &Story) -> Option<String> {
    let wait = wait(story)?;
    let done = if story.summary(id::MONEY_SPENT).is_some_and(|spent| spent.mean > 0.0) {
        format!("{} is spent", level(story, id::MONEY_SPENT)?)
    } else {
        format!("{} decisions a month", short(story.summary(id::DECISIONS_PER_MONTH)?.mean))
    };
    Some(format!("{done}; the {} is {wait}", TimeToDecide::of(story.scenario).name()))
}

/// Returns the title of the money plot: how much of every 100 paid in is spent and stolen.
pub(crate) fn money(story: &Story) -> Option<String> {
    let sign = &story.scenario.currency;
    let paid_in = last_mean(story, id::MONEY_PAID_IN).filter(|paid_in| *paid_in > 0.0)?;
    let spent = last_mean(story, id::MONEY_SPENT).map(|money| money / paid_in);
    let attacked = story.attacked.as_deref().unwrap_or(story);
    let of_attack =
        |id: &str| Some(last_mean(attacked, id)? / last_mean(attacked, id::MONEY_PAID_IN)?);
    let taken = of_attack(id::MONEY_DIVERTED);
    let part = |share: f64| {
        if is_under_one_per_hundred(share) {
            format!("under {}", with_currency(sign, "1"))
        } else {
            with_currency(sign, &format_per_hundred(share))
        }
    };
    let recovered = of_attack(id::MONEY_RECOVERED).unwrap_or(0.0);
    let for_good = if recovered > 0.0 { " and not recovered" } else { "" };
    let taken = taken.filter(|taken| *taken > 0.0).map(|taken| part((taken - recovered).max(0.0)));
    let taken = taken.map_or_else(String::new, |taken| {
        format!("; in the supposed attack, {taken} is stolen{for_good}")
    });
    Some(format!(
        "Of every {} paid in, {} is spent on work{taken}",
        with_currency(sign, "100"),
        part(spent?)
    ))
}
