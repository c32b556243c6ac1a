//! Tactics, threats and remedies in words, for the screen, the plot, the cards and `compare`.

use super::{NO_PRICE, change_cards};
use crate::stress::Mean;
use crate::stress::tactics::{Outcome, Reply, TacticRemedy, Tactics};
use folkmoot_base::format::{percent, short, with_noun};
use folkmoot_base::text::capital;
use serde_json::{Value, json};

/// A threat is told if it costs the others this share more than that of any part of its bloc.
const MIN_THREAT: f64 = 0.05;
/// The least changes that are told of a remedy: in useful work, and in the wait as a share of it.
const MIN_WORK_LOST: f64 = 0.005;
const MIN_WAIT_RISE: f64 = 0.1;

/// Formats a change with its sign: `+11 %`.
pub fn signed(share: f64) -> String {
    match short(100.0 * share.abs()) {
        zero if zero == "0" => "0 %".to_owned(),
        size => format!("{}{size} %", if share < 0.0 { "-" } else { "+" }),
    }
}

/// Formats a change with its interval: `+11 % (10 to 12)`.
pub fn with_interval(change: Mean) -> String {
    let ends = [change.low, change.high].map(|end| {
        if change.low < 0.0 { signed(end).replace(" %", "") } else { short(100.0 * end) }
    });
    let interval =
        if ends[0] == ends[1] { String::new() } else { format!(" ({})", ends.join(" to ")) };
    signed(change.mean) + &interval
}

/// `the physics and chemistry teams can gain 11 % by opposing all other requests`.
pub fn gain(outcome: &Outcome) -> String {
    format!(
        "{} can gain {} by {}",
        outcome.tactic.who,
        percent(outcome.own.mean),
        outcome.tactic.how
    )
}

/// Says in a sentence at whose cost.
pub fn cost(outcome: &Outcome) -> String {
    outcome.losers.map_or("No group loses by that.".to_owned(), |loss| {
        format!("That costs {} {}.", outcome.who_loses, percent(-loss.mean))
    })
}

pub fn reply(Reply { outcome, first_bloc, .. }: &Reply) -> String {
    format!(
        "In reply, {}. The first bloc is then at {}, against sincere members.",
        gain(outcome),
        signed(first_bloc.mean)
    )
}

/// Returns the threats that are worth telling, the largest first.
pub fn notable_threats(found: &Tactics) -> Vec<&Outcome> {
    let harm = |threat: &Outcome| -threat.others.unwrap_or_default().mean;
    let is_notable = |threat: &&Outcome| {
        let groups = &threat.tactic.groups;
        let is_part = |it: &&Outcome| {
            it.tactic.groups.len() < groups.len()
                && it.tactic.groups.iter().all(|group| groups.contains(group))
        };
        harm(threat)
            >= MIN_THREAT + found.threats.iter().filter(is_part).map(harm).fold(0.0, f64::max)
    };
    found.threats.iter().filter(is_notable).collect()
}

/// `a refusal by the core team would cost the others 99 %, and itself 99 %`.
pub fn threat(threat: &Outcome) -> String {
    let own = match threat.own.mean {
        loss if loss < 0.0 => percent(-loss),
        _ => "nothing".to_owned(),
    };
    let others = percent(-threat.others.unwrap_or_default().mean);
    format!("a refusal by {} would cost the others {others}, and the bloc {own}", threat.tactic.who)
}

/// Says what a remedy leaves of a tactic, and what it costs with sincere members.
pub fn remedy_effect(outcome: &Outcome, remedy: &TacticRemedy) -> String {
    let effect = remedy.new_tactic.as_ref().map_or(
        "no tactic of this bloc that was tried then pays".to_owned(),
        |new| {
            let left = if remedy.losers.mean < 0.0 {
                percent(-remedy.losers.mean)
            } else {
                "nothing".to_owned()
            };
            format!(
                "the bloc then gains {}, which costs {} {left}",
                percent(new.own.mean),
                outcome.who_loses
            )
        },
    );
    let is_lost = remedy.value.high < 0.0 && remedy.value.mean < -MIN_WORK_LOST;
    let work = is_lost.then(|| format!("useful work falls by {}", percent(-remedy.value.mean)));
    let [now, then] = remedy.wait_days;
    let wait = now.zip(then).filter(|(now, then)| *then > (1.0 + MIN_WAIT_RISE) * now).map(
        |(now, then)| {
            format!(
                "the wait for a decision rises from {} to {}",
                with_noun(short(now), "day"),
                short(then)
            )
        },
    );
    let price = match work.into_iter().chain(wait).collect::<Vec<_>>().join("; ") {
        none if none.is_empty() => NO_PRICE.to_owned(),
        price => price,
    };
    let given_up = if outcome.value.low > 0.0 {
        format!(" But the tactic raises useful work by {}.", percent(outcome.value.mean))
    } else {
        String::new()
    };
    format!(
        "{}; other blocs were not tried. The price, with sincere members: {price}.{given_up}",
        capital(&effect)
    )
}

/// Returns the cards of the workbench, each list with its name.
pub fn cards(found: &Tactics) -> Vec<(&'static str, Value)> {
    let card = |title: String, text: String, it: &Outcome| json!({ "title": capital(&title), "text": text, "edits": it.edits });
    let paying = found.tactics.iter().chain(&found.advice).map(|it| card(gain(it), cost(it), it));
    let threats = notable_threats(found)
        .into_iter()
        .map(|it| card(threat(it), format!("By {}.", it.tactic.how), it));
    let remedies = found.tactics.iter().filter_map(|it| {
        let best = it.remedies.as_ref()?.first()?;
        Some((&best.change, remedy_effect(it, best)))
    });
    let mut lists = vec![("tactics", paying.collect()), ("threats", threats.collect())];
    lists.extend((!found.tactics.is_empty()).then(|| ("changes", change_cards(remedies))));
    lists
}
