//! The differences between two rule sets that belong to no cell: exit terms, sanctions, audits,
//! payments and people.

use crate::constitution::{Redline, redlines_beside_ways};
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::text::{capital, counted, exact_part};
use folkmoot_base::units::Ticks;
use folkmoot_base::written::Length;
use folkmoot_engine::scenario::{Scenario, Source};
use std::borrow::Cow;

pub(super) struct Differences {
    /// One short line for each difference.
    pub lines: Vec<String>,
    /// The kinds of decision that the differences concern, by their names in the file.
    pub kinds: Vec<String>,
}

/// Lists the differences between two rule sets, except those in the stages and in the named
/// `bodies`.
pub(super) fn between(sets: [&Scenario; 2], bodies: &[String]) -> Differences {
    let terms = sets.map(exit_terms);
    let mut lines = Vec::new();
    for ((term, old), (_, new)) in terms[0].iter().zip(&terms[1]) {
        if old != new {
            lines.push(format!("{term}: {new} (now {old})."));
        }
    }

    // The exit terms have been reported, so the rest is compared without them.
    let mut rest = Cow::Borrowed(sets[1]);
    if !lines.is_empty() {
        let old = &sets[0].organisation.exit;
        let new = &mut rest.to_mut().organisation.exit;
        new.takes = old.takes;
        new.penalty = old.penalty;
        new.notice.length = old.notice.length;
        new.lock_up = old.lock_up;
    }
    let (redlines, mut kinds) = redlines_beside_ways([sets[0], &rest], bodies);
    lines.extend(redlines.iter().map(describe));

    let kind_of = |side: usize, source: &Source| sets[side].kinds[source.kind.idx()].name.clone();
    for new in sets[1].sources.iter().filter(|source| !source.is_attack()) {
        let Some(old) = sets[0].sources.iter().find(|old| old.name == new.name) else { continue };
        let [before, after] = [kind_of(0, old), kind_of(1, new)];
        if before != after {
            let [stream, from, to] = [&new.name, &before, &after].map(|it| sets[1].called(it));
            lines.push(format!("{}: decided as {to}, not as {from}.", capital(&stream)));
            kinds.extend([before, after]);
        }
    }
    Differences { lines, kinds }
}

/// Returns the main terms of leaving, each with its name.
fn exit_terms(scenario: &Scenario) -> [(&'static str, String); 3] {
    let exit = &scenario.organisation.exit;
    let time = |length: Ticks| describe_length(scenario, length);

    let mut refund = match exit.takes {
        Takes::Nothing => "none",
        Takes::OwnUncommitted => "what is left of their contribution",
        Takes::ProRata => "their share of the uncommitted money",
        Takes::Deposit => "all that they paid in",
    }
    .to_owned();
    if exit.penalty.num > 0 && exit.takes != Takes::Nothing {
        refund += &format!(", less {}", exact_part(exit.penalty));
    }

    [
        ("Refund to those who leave", refund),
        ("Notice to leave", time(exit.notice.length)),
        ("Time before anybody may give notice", time(exit.lock_up)),
    ]
}

fn describe_length(scenario: &Scenario, length: Ticks) -> String {
    let year = Length::days(365).0;
    match u64::from(length.0).saturating_mul(scenario.clock.tick_ms) {
        0 => "none".to_owned(),
        time if time.is_multiple_of(year) => counted((time / year) as u32, "year"),
        time => Length(time).to_string(),
    }
}

fn describe(redline: &Redline) -> String {
    let [before, after] = [&redline.removed, &redline.added].map(|prose| prose.text());
    let place = &redline.chapter;
    if before.is_empty() {
        format!("{place}, proposed: {after}")
    } else if after.is_empty() {
        format!("{place}, now: {before} Proposed: this no longer applies.")
    } else {
        format!("{place}, now: {before} Proposed: {after}")
    }
}
