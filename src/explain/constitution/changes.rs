//! Compares two rule sets: the sentences removed and added, and the effects on time and power.

use super::proposal_outlook::LeadTime;
use super::{Chapter, Clause, Roll, TextRenderer, chapters};
use crate::control::sentences;
use folkmoot_base::power::Estimate;
use folkmoot_base::text::Prose;
use folkmoot_base::units::KindId;
use folkmoot_engine::control::{CostBand, Procedure, bands, procedures};
use folkmoot_engine::scenario::Scenario;
use serde::Serialize;

/// The sentences in which one clause differs between two texts of the rules.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Redline {
    /// The title of the clause's chapter.
    pub chapter: String,
    /// The display name of the clause's subject; empty for the chapter's preamble.
    pub subject: String,
    /// Sentences that only the first text has.
    pub removed: Prose,
    /// Sentences that only the second text has.
    pub added: Prose,
}

impl Redline {
    /// Returns the title of the chapter, with the clause's subject in brackets.
    pub fn place(&self) -> String {
        if self.subject.is_empty() {
            self.chapter.clone()
        } else {
            format!("{} ({})", self.chapter, self.subject)
        }
    }
}

/// How time and power differ between two rule sets for proposals of one kind and band of cost.
/// Every pair holds the values before and after.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Shift {
    /// What people call the kind of decision.
    pub kind: [String; 2],
    /// The range of costs of the proposals.
    pub band: CostBand,
    /// The range of costs in words, and whose proposals they are where that matters.
    pub costs: String,
    /// How long such a proposal takes to be decided.
    pub time: [LeadTime; 2],
    /// Who can pass and who can stop such a proposal, in sentences.
    pub control: [String; 2],
    /// Groups whose power differs by more than sampling explains, the largest gain first; `None`
    /// where either rule set has no index.
    pub power: Option<Vec<PowerShift>>,
}

/// The Shapley-Shubik index of a group over the whole way of a proposal.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct PowerShift {
    /// What people call the group.
    pub group: String,
    /// The group's index before and after, from 0 to 1.
    pub share: [f64; 2],
    /// Whether each of the two indices is exact rather than sampled.
    pub is_exact: [bool; 2],
}

/// The largest difference between exact indices that is put down to the order of summation.
const ROUNDING_TOLERANCE: f64 = 1e-9;

/// Returns the clauses that differ between the texts of two rule sets. Clauses are matched by the
/// names in the files; a stage that was only renamed is no difference.
pub fn redlines(scenarios: [&Scenario; 2]) -> Vec<Redline> {
    compare_chapters(scenarios[1], scenarios.map(chapters))
}

/// Compares two constitutions, leaving out the stages, the general rules, the clauses on `bodies`,
/// and the kinds of decision that only one scenario has. Returns the paragraphs that differ, and
/// the names of the kinds of decision whose preamble differs.
pub(crate) fn redlines_beside_ways(
    scenarios: [&Scenario; 2],
    bodies: &[String],
) -> (Vec<Redline>, Vec<String>) {
    let is_shared =
        |kind: &String| scenarios.iter().all(|it| it.kinds.iter().any(|own| own.name == *kind));
    let text = |scenario| {
        let renderer = TextRenderer { scenario };
        let of_bodies = renderer.bodies_chapter().title;
        // The general rules only explain the stages that there are.
        let general = renderer.general_rules_chapter().title;

        let mut chapters = renderer.own_chapters(Roll::Named);
        chapters.retain(|it| it.kind.as_ref().map_or(it.title != general, is_shared));
        for chapter in &mut chapters {
            if chapter.kind.is_some() {
                chapter.clauses.clear();
            } else if chapter.title == of_bodies {
                chapter.clauses.retain(|clause| !bodies.contains(&clause.subject));
            }
        }
        chapters
    };
    let texts = scenarios.map(text);

    let differs = |old: &&Chapter| {
        texts[1].iter().any(|new| new.kind == old.kind && new.preamble != old.preamble)
    };
    let kinds =
        texts[0].iter().filter(differs).filter_map(|chapter| chapter.kind.clone()).collect();
    (compare_chapters(scenarios[1], texts), kinds)
}

/// Returns the clauses that differ between two texts, with subjects named as in the `later` rule
/// set.
pub(super) fn compare_chapters(
    later: &Scenario,
    [mut before, after]: [Vec<Chapter>; 2],
) -> Vec<Redline> {
    for old in before.iter_mut().filter(|old| old.kind.is_some()) {
        if let Some(new) = after.iter().find(|new| new.kind == old.kind) {
            match_renamed_steps(&mut old.clauses, &new.clauses);
        }
    }

    let mut found = Vec::new();
    for pair in pair_by_key([&before, &after], |chapter| {
        chapter.kind.clone().ok_or_else(|| chapter.title.clone())
    }) {
        let title = pair[1].or(pair[0]).map(|chapter| chapter.title.clone()).unwrap_or_default();
        let [old, new] = [0, 1].map(|side| {
            pair[side].map_or_else(Vec::new, |chapter| clause_texts(chapter, pair[1 - side]))
        });

        for clauses in pair_by_key([&old, &new], |clause| clause.subject.clone()) {
            let said = clauses.map(|clause| clause.map_or(&[][..], |clause| &clause.sentences.0));
            let only = |side: usize| {
                Prose(
                    said[side]
                        .iter()
                        .filter(|one| !said[1 - side].contains(one))
                        .cloned()
                        .collect(),
                )
            };
            let subject = clauses[1]
                .or(clauses[0])
                .map(|clause| later.called(&clause.subject))
                .unwrap_or_default();
            found.push(Redline {
                chapter: title.clone(),
                subject,
                removed: only(0),
                added: only(1),
            });
        }
    }

    found.retain(|redline| redline.removed != redline.added);
    found
}

/// Renames each stage of `old` whose name is gone after a new stage with the same text, so that the
/// two are paired.
fn match_renamed_steps(old: &mut [Clause], new: &[Clause]) {
    let lacks =
        |clauses: &[Clause], one: &Clause| clauses.iter().all(|other| other.subject != one.subject);
    for step in new {
        if lacks(old, step)
            && let Some(same) =
                old.iter_mut().find(|one| lacks(new, one) && one.sentences == step.sentences)
        {
            same.subject.clone_from(&step.subject);
        }
    }
}

/// Returns a chapter's preamble and clauses for comparison. A stage's clause gains its number,
/// unless the `other` chapter has the stage in the same place.
fn clause_texts(chapter: &Chapter, other: Option<&Chapter>) -> Vec<Clause> {
    let numbered = |(at, clause): (usize, &Clause)| {
        let there = other.and_then(|other| {
            other.clauses.iter().position(|other| other.subject == clause.subject)
        });
        let number = Prose::default()
            .and_if(chapter.kind.is_some() && there != Some(at), format!("step {}", at + 1));
        Clause { subject: clause.subject.clone(), sentences: number.then(clause.sentences.clone()) }
    };
    let preamble = chapter
        .kind
        .is_some()
        .then(|| Clause { subject: String::new(), sentences: chapter.preamble.clone() });
    preamble.into_iter().chain(chapter.clauses.iter().enumerate().map(numbered)).collect()
}

/// Pairs each old item with the new item of the same key, if any, and then appends the unmatched
/// new items.
fn pair_by_key<T, K: PartialEq>(
    [old, new]: [&[T]; 2],
    key: impl Fn(&T) -> K,
) -> Vec<[Option<&T>; 2]> {
    let kept = old.iter().map(|one| [Some(one), new.iter().find(|other| key(other) == key(one))]);
    kept.chain(
        new.iter()
            .filter(|one| old.iter().all(|other| key(other) != key(one)))
            .map(|one| [None, Some(one)]),
    )
    .collect()
}

/// Compares two rule sets, and returns a shift for each kind of decision and band of cost whose
/// time or power differs.
pub fn shifts(scenarios: [&Scenario; 2]) -> Vec<Shift> {
    let procedures = scenarios.map(procedures);
    let mut found = Vec::new();
    for kinds in corresponding_kinds(scenarios) {
        let routes = [0, 1].map(|side| &scenarios[side].kinds[kinds[side].idx()].route[..]);
        for band in bands(&routes.concat()) {
            let ways = |side: usize| {
                procedures[side]
                    .iter()
                    .filter(move |way| way.kind == kinds[side] && way.band.contains(band.cost()))
            };

            // Where teams decide for themselves, one that both rule sets have stands for all.
            let team = |side: usize, way: &Procedure| {
                way.own.map(|own| &scenarios[side].bodies[own.idx()].name)
            };
            let same = ways(0).find_map(|old| {
                ways(1).find(|new| team(0, old) == team(1, new)).map(|new| [Some(old), Some(new)])
            });
            found.push(power_shift_text(
                scenarios,
                kinds,
                band,
                same.unwrap_or_else(|| [0, 1].map(|side| ways(side).next())),
            ));
        }
    }

    let has_moved = |shift: &Shift| shift.power.as_ref().is_some_and(|groups| !groups.is_empty());
    found.retain(|shift| {
        shift.time[0] != shift.time[1] || shift.control[0] != shift.control[1] || has_moved(shift)
    });
    found
}

/// Pairs the kinds of decision of two rule sets that have the same name or decide on the same
/// stream. If there are none, it pairs the kinds that decide on most money.
fn corresponding_kinds([before, after]: [&Scenario; 2]) -> Vec<[KindId; 2]> {
    let namesake = |at: usize| {
        after
            .kinds
            .iter()
            .position(|kind| kind.name == before.kinds[at].name)
            .map(|other| [at, other])
    };
    let streams = pair_by_key([&before.sources, &after.sources], |source| source.name.clone());
    let streams =
        streams.into_iter().filter_map(|[old, new]| Some([old?.kind.idx(), new?.kind.idx()]));
    let mut pairs: Vec<[usize; 2]> =
        (0..before.kinds.len()).filter_map(namesake).chain(streams).collect();
    if pairs.is_empty() {
        let dearest = |scenario: &Scenario| {
            scenario.dearest_source().map(|source| scenario.sources[source.idx()].kind.idx())
        };
        pairs.extend(dearest(before).zip(dearest(after)).map(<[usize; 2]>::from));
    }
    pairs.sort_unstable();
    pairs.dedup();
    pairs.into_iter().map(|pair| pair.map(KindId::at)).collect()
}

fn power_shift_text(
    scenarios: [&Scenario; 2],
    kinds: [KindId; 2],
    band: CostBand,
    ways: [Option<&Procedure>; 2],
) -> Shift {
    let clerks = scenarios.map(|scenario| TextRenderer { scenario });
    let team = (0..2).find_map(|side| {
        Some(format!(", for a request from {}", clerks[side].the_body(ways[side]?.own?)))
    });

    let indices = |side: usize| {
        let scenario = scenarios[side];
        let shares = ways[side]?.by_group(scenarios[side])?;
        let named = |(at, share): (usize, Estimate)| {
            (&scenario.groups[at].name, scenario.people(at), share)
        };
        Some(shares.into_iter().enumerate().map(named).collect::<Vec<_>>())
    };

    let power = indices(0).zip(indices(1)).map(|(old, new)| {
        let moved = pair_by_key([&old, &new], |group| group.0).into_iter().filter_map(|pair| {
            let [old, new] = pair.map(|group| group.map_or(Estimate::exact(0.0), |group| group.2));
            let group = pair[1].or(pair[0])?.1.clone();
            let is_exact = [old, new].map(|share| share.low >= share.high);
            let has_moved = (new.low - old.high).max(old.low - new.high) > ROUNDING_TOLERANCE;
            has_moved.then_some(PowerShift { group, share: [old.value, new.value], is_exact })
        });
        let mut moved: Vec<PowerShift> = moved.collect();
        moved.sort_by_key(|group| {
            ((group.share[0] - group.share[1]) / ROUNDING_TOLERANCE).round() as i64
        });
        moved
    });

    Shift {
        kind: [0, 1]
            .map(|side| scenarios[side].called(&scenarios[side].kinds[kinds[side].idx()].name)),
        band,
        costs: clerks[1].cost_band_text(kinds[1], band) + &team.unwrap_or_default(),
        time: [0, 1].map(|side| clerks[side].lead_time(kinds[side], band.cost())),
        control: [0, 1]
            .map(|side| ways[side].map(|way| sentences(scenarios[side], way)).unwrap_or_default()),
        power,
    }
}
