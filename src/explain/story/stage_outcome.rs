//! Sentences that announce a stage and explain its outcome.

use super::ballot_weight::WeightWords;
use super::stage_tally::{Tally, head_count};
use crate::rules::Opening;
use crate::rules::describe;
use crate::words::{after, count, counted, people};
use folkmoot_base::rules::choice::Says;
use folkmoot_base::rules::route::{Ending, Stage};
use folkmoot_base::rules::{Asks, Count, Facts};
use folkmoot_base::units::{Clock, Tick};
use folkmoot_engine::scenario::Scenario;

/// Says what a stage that opens at `now` asks of whom, and until when.
pub(crate) fn announced(stage: &Stage, body: Option<&str>, now: Tick, clock: Clock) -> String {
    let rule = &stage.mechanism;
    let day = |at: Tick| crate::words::day(clock, at);
    let until =
        rule.clock().map_or_else(String::new, |time| format!(" until day {}", day(now + time)));
    let ends =
        Some(rule.ends(now)).filter(|ends| *ends < Tick::NEVER).map_or_else(String::new, day);
    let place = if stage.at_meeting { " at a meeting" } else { "" };
    describe(rule).announced(&Opening {
        body: body.unwrap_or("nobody"),
        place,
        until: &until,
        ends: &ends,
    })
}

/// Describes the participation, ballots and objections in a stage, in the past tense.
pub(crate) fn done(scenario: &Scenario, stage: &Stage, tally: &Tally) -> String {
    let n = |n: u32| head_count(tally, n);
    let all = count(tally.electorate.seats);
    let of = |part: u32| format!("{} of {all}", n(part));
    let mut weights = WeightWords::of(scenario, stage, tally);

    match stage.mechanism.asks() {
        Asks::Objection => {
            format!("{} read it, {}", of(tally.took_part), describe_objections(tally, &mut weights))
        }
        Asks::Consent => format!(
            "{} took part, {}",
            of(tally.took_part),
            describe_objections(tally, &mut weights)
        ),
        Asks::Ballot => {
            let Count { yes, no, abstain } = tally.count;
            let sides = [(yes, "for"), (no, "against"), (abstain, "abstained")];
            let shown = sides
                .iter()
                .filter(|(side, word)| side.seats > 0 || ["for", "against"].contains(word));
            let said: Vec<String> = shown
                .map(|(side, word)| format!("{} {word}{}", n(side.seats), weights.behind(*side)))
                .collect();
            let represented = stage.mechanism.delegation().is_some()
                && tally.count.cast().seats > tally.took_part;
            let delegated = if represented { ", delegated votes included" } else { "" };
            let vetoes = Some(tally.standing).filter(|vetoes| vetoes.seats > 0);
            let vetoes = vetoes.map_or_else(String::new, |side| {
                format!(", {} with a veto{}", n(side.seats), weights.behind(side))
            });
            format!("{}, out of {all}{delegated}{vetoes}", said.join(", "))
        }
        Asks::Choice(says) => {
            let yes = tally.count.yes;
            let stands =
                format!("it appears on {}{}", counted(yes.seats, "ballot"), weights.behind(yes));
            let first = match tally.first {
                _ if says != Says::Order || yes.seats == 0 => String::new(),
                0 => ", first on none".to_owned(),
                first => format!(", first on {}", n(first)),
            };
            format!("{} chose, {stands}{first}", of(tally.took_part))
        }
        Asks::Nothing => "the time is up".to_owned(),
    }
}

/// Says how many objections were upheld, dismissed or not yet judged.
fn describe_objections(tally: &Tally, weights: &mut WeightWords) -> String {
    let waiting = tally.objections.saturating_sub(tally.upheld + tally.struck);
    let mut parts = Vec::new();
    if tally.upheld > 0 {
        parts.push(format!(
            "{} upheld{}",
            counted(tally.upheld, "objection"),
            weights.behind(tally.standing)
        ));
    }
    for (n, fate) in [(tally.struck, "dismissed"), (waiting, "not yet judged")] {
        let number = if parts.is_empty() { counted(n, "objection") } else { people(n) };
        parts.extend((n > 0).then(|| format!("{number} {fate}")));
    }
    if parts.is_empty() { "nobody objected".to_owned() } else { parts.join(", ") }
}

/// Returns the sentence on the end of a stage: how long it took, what the members did, the result,
/// and any quorum or majority that was missed.
pub fn told(
    scenario: &Scenario,
    stage: &Stage,
    tally: &Tally,
    ending: Ending,
    now: Tick,
) -> String {
    let time = after(scenario.clock, now.since(tally.opened));
    if tally.electorate.seats == 0 && stage.mechanism.asks() != Asks::Nothing {
        let passes = if ending == Ending::Pass { ", so it passes" } else { "" };
        return format!("stage {} ends {time}: nobody is left to decide{passes}", stage.name);
    }

    let as_many = tally.count.yes.weight >= tally.count.no.weight;
    let all = Facts::all_spoken(tally.electorate);
    let facts = Facts {
        count: tally.count,
        usual_turnout: tally.usual_turnout.unwrap_or(all.usual_turnout),
        ..all
    };
    let gap = stage
        .mechanism
        .gap(&facts)
        .filter(|_| ending == Ending::Lapse || ending == Ending::Block && as_many);

    let is_short = gap.is_some() && ending == Ending::Block;
    let verdict = match ending {
        Ending::Block | Ending::Lapse if tally.locked => {
            "it fails automatically because the stage is locked"
        }
        _ if is_short => "it falls short of its majority",
        Ending::Block
            if stage.mechanism.takes_vetoes() && stage.mechanism.gap(&facts).is_none() =>
        {
            "it is vetoed"
        }
        _ => describe(&stage.mechanism).outcome(ending),
    };

    let lacking = gap.map_or_else(String::new, |gap| {
        format!(": {}", WeightWords::of(scenario, stage, tally).lacking(&gap, tally))
    });
    let anyway = if tally.is_lost { "; more votes like these would not pass it" } else { "" };
    format!(
        "stage {} ends {time}: {}; {verdict}{lacking}{anyway}",
        stage.name,
        done(scenario, stage, tally)
    )
}
