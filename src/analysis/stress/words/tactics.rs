//! Tactics, threats and remedies in words, for the screen, the plot, the cards and `compare`.

use super::{change_cards, describe_drawbacks};
use crate::stress::Mean;
use crate::stress::tactics::{Outcome, Reply, TacticRemedy, Tactics};
use folkmoot_base::format::{percent, short};
use folkmoot_base::text::capital;
use serde_json::{Value, json};

/// A threat is reported if it costs the others at least this share more than the threat of any part
/// of its bloc.
const MIN_THREAT: f64 = 0.05;

/// Formats a change with its sign: `+11 %`.
pub fn signed(share: f64) -> String {
    format!("{} %", signed_percentage(share))
}

/// Formats a change in percent without the unit: `+11`. A change that rounds to zero has no sign.
fn signed_percentage(share: f64) -> String {
    let size = 100.0 * share.abs();
    // `short` keeps one decimal of a small number.
    if 10.0 * size < 0.5 {
        return "0".to_owned();
    }
    format!("{}{}", if share < 0.0 { "-" } else { "+" }, short(size))
}

/// Formats a change with its interval: `+11 % (10 to 12)`.
pub fn with_interval(change: Mean) -> String {
    let ends = [change.low, change.high]
        .map(|end| if change.low < 0.0 { signed_percentage(end) } else { short(100.0 * end) });
    let interval =
        if ends[0] == ends[1] { String::new() } else { format!(" ({})", ends.join(" to ")) };
    signed(change.mean) + &interval
}

/// Says what a bloc gains by a tactic: `the physics and chemistry teams can gain 11 % by opposing
/// all other requests`.
pub fn gain(outcome: &Outcome) -> String {
    format!(
        "{} can gain {} by {}",
        outcome.tactic.who,
        percent(outcome.own.mean),
        outcome.tactic.how
    )
}

/// Says in a sentence which groups lose by a tactic, and how much.
pub fn cost(outcome: &Outcome) -> String {
    outcome.losers.map_or("No group loses by that.".to_owned(), |loss| {
        format!("That costs {} {}.", outcome.who_loses, percent(-loss.mean))
    })
}

/// Describes the reply to a bloc, and where it leaves that bloc.
pub fn reply(Reply { outcome, first_bloc, .. }: &Reply) -> String {
    format!(
        "In reply, {}. The first bloc is then at {}, against votes on the merits.",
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
        // A bloc that gains by its refusal trades votes, and is no threat.
        threat.own.low <= 0.0
            && harm(threat)
                >= MIN_THREAT + found.threats.iter().filter(is_part).map(harm).fold(0.0, f64::max)
    };
    found.threats.iter().filter(is_notable).collect()
}

/// Says what harm a bloc can threaten: `by staying away, the delegates could stop 39 % of the
/// useful work`.
pub fn threat(threat: &Outcome) -> String {
    let harm = if threat.value.mean < 0.0 {
        format!("stop {} of the useful work", percent(-threat.value.mean))
    } else {
        format!(
            "cost the others {} of their benefit",
            percent(-threat.others.unwrap_or_default().mean)
        )
    };
    let how =
        if threat.tactic.boycotts { "staying away" } else { "voting against all other requests" };
    format!("by {how}, {} could {harm}", threat.tactic.who)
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
    let drawback = describe_drawbacks(&remedy.findings);
    let given_up = if outcome.value.low > 0.0 {
        format!(" But the tactic raises useful work by {}.", percent(outcome.value.mean))
    } else {
        String::new()
    };
    format!("{}; other blocs were not tried. {drawback}{given_up}", capital(&effect))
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
