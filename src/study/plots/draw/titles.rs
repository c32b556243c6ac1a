//! Titles for the plots of `run`, each stating only a finding that the runs support.

use super::Story;
use super::number::{days, with_places};
use folkmoot_base::format::short;

/// The last mean of a metric that has dates.
pub(crate) fn last_mean(story: &Story, id: &str) -> Option<f64> {
    story.series(id).iter().rev().find_map(|date| date.mean)
}

/// Of a hundred.
fn format_per_hundred(share: f64) -> String {
    let number = 100.0 * share;
    if number > 0.0 && number < 0.5 { "under 1".to_owned() } else { with_places(number, 0) }
}

/// How much is decided, how fast, and at which stage requests wait longest.
pub(crate) fn throughput(story: &Story) -> Option<String> {
    let (decided, delay) =
        (story.summary("decisions_per_month")?, story.summary("delay_median_days")?);
    // A stage that hardly any request reaches is no bottleneck.
    let used = story.stages.iter().filter(|stage| stage.counts.came_in >= stage.runs);
    let waits: Vec<_> = used.filter_map(|stage| Some((stage, stage.days_mean?))).collect();
    let longest = waits.iter().max_by(|a, b| a.1.total_cmp(&b.1)).filter(|_| waits.len() > 1);
    let longest = longest.map_or_else(String::new, |(stage, wait)| {
        format!(
            "; the slowest stage, \u{2018}{}\u{2019}, takes {}",
            story.scenario.called(&stage.stage),
            days(*wait)
        )
    });
    Some(format!(
        "{} decisions a month, half of them within {}{longest}",
        short(decided.mean),
        days(delay.mean)
    ))
}

/// Both errors.
pub(crate) fn errors(story: &Story) -> Option<String> {
    let (harm, good) = (story.summary("harm_passed_share")?, story.summary("good_blocked_share")?);
    let (passed, stopped) = (format_per_hundred(harm.mean), format_per_hundred(good.mean));
    Some(format!("Of 100 harmful proposals {passed} pass, of 100 good ones {stopped} are stopped"))
}

/// What became of the money.
pub(crate) fn money(story: &Story) -> Option<String> {
    let sign = &story.scenario.currency;
    let paid_in = last_mean(story, "money_paid_in").filter(|paid_in| *paid_in > 0.0)?;
    let [spent, taken] = ["money_spent", "money_diverted"]
        .map(|id| last_mean(story, id).map(|money| money / paid_in));
    let part = |share: f64| match format_per_hundred(share).strip_prefix("under ") {
        Some(number) => format!("under {sign}{number}"),
        None => format!("{sign}{}", format_per_hundred(share)),
    };
    let recovered = last_mean(story, "money_recovered").unwrap_or(0.0) / paid_in;
    let for_good = if recovered > 0.0 { " for good" } else { "" };
    let taken = taken.filter(|taken| *taken > 0.0).map(|taken| part((taken - recovered).max(0.0)));
    let taken = taken.map_or_else(
        || "none was stolen".to_owned(),
        |taken| format!("{taken} were stolen{for_good}"),
    );
    Some(format!("Of every {sign}100 paid in, {} were spent on work and {taken}", part(spent?)))
}

/// How many leave.
pub(crate) fn people(story: &Story) -> Option<String> {
    let (exits, all) = (
        story.summary("exits")?.mean,
        story.scenario.groups.iter().map(|group| group.count).sum::<u32>(),
    );
    if let Some(joined) = story.summary("joined") {
        let [joined, exits] = [joined.mean, exits].map(short);
        return Some(format!(
            "On average {joined} people and organisations join, and {exits} leave other than by turnover"
        ));
    }
    Some(if exits > 0.0 {
        format!("Of {all} people and organisations {} leave, on average", short(exits))
    } else {
        format!("None of {all} people and organisations leaves")
    })
}
