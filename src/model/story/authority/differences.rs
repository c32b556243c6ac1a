//! The differences between two rule sets that belong to no cell: exit terms, sanctions, audits,
//! payments and people.

use crate::scenario::{Scenario, Source};
use crate::story::constitution::{Redline, redlines_beside_ways};
use folkmoot_base::text::capital;

pub(super) struct Differences {
    /// One short line for each.
    pub lines: Vec<String>,
    /// The kinds of decision whose requests they concern, by their names in the file.
    pub kinds: Vec<String>,
}

/// Lists the differences, without those of the stages and of these bodies.
pub(super) fn between(sets: [&Scenario; 2], bodies: &[String]) -> Differences {
    let (redlines, mut kinds) = redlines_beside_ways(sets, bodies);
    let mut lines: Vec<String> = redlines.iter().map(describe).collect();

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

fn describe(redline: &Redline) -> String {
    let [before, after] = [&redline.removed, &redline.added].map(|prose| prose.text());
    let place = &redline.chapter;
    if before.is_empty() {
        format!("{place}: {after}")
    } else if after.is_empty() {
        format!("{place}, no longer: {before}")
    } else {
        format!("{place}: {after} Until now: {before}")
    }
}
