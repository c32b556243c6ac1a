//! Proposals whose outcome differs between two rule sets, matched by source and arrival number and
//! submitted under both.

use folkmoot_base::sort::StableSort;
use folkmoot_engine::event::Outcome;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::rules::describe;
use folkmoot_explain::story::{ended, outcome_word};
use folkmoot_explain::words;
use folkmoot_runs::fates::{ProposalOutcome, StageResult};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::collections::BTreeMap;

/// A group of proposals whose outcome differs between two rule sets in the same way.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Change {
    /// The outcome of the proposals under each rule set; `None` if they were still open at the end.
    #[serde(serialize_with = "serialize_outcomes", deserialize_with = "deserialize_outcomes")]
    pub outcomes: [Option<Outcome>; 2],
    /// The first stage at which the proposals fared differently, in words, under each rule set.
    pub parted: [String; 2],
    /// The number of proposals in the group.
    pub n: u64,
    /// The number of these proposals that would harm the purpose, as submitted under the first rule
    /// set.
    pub harmful: u64,
    /// The first proposal of the group.
    #[serde(flatten)]
    pub example: Example,
}

/// One proposal whose fate changed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Example {
    /// The replicate in which the proposal arose. It is not serialised, since a checkpoint states
    /// it once for all examples of a run.
    #[serde(skip)]
    pub replicate: u64,
    /// The proposal's name in a trace.
    pub proposal: String,
    /// What happened under each rule set at the first stage that differed, worded as in a trace.
    pub told: [String; 2],
}

/// The counts of proposals whose outcome differs between two rule sets, grouped by kind of change.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Changes {
    /// The number of proposals submitted under each rule set.
    pub submitted: [u64; 2],
    /// The number of proposals submitted under both rule sets.
    pub matched: u64,
    /// The number of matched proposals whose outcome differs.
    pub changed: u64,
    /// The kinds of change, sorted by `Change::grouping_key`.
    kinds: Vec<Change>,
}

impl Changes {
    /// Matches the proposals of one replicate under two rule sets, and counts the outcomes that
    /// differ. Motions are left out: motions with the same number can be against different members.
    pub fn take_in(
        &mut self,
        replicate: u64,
        scenarios: [&Scenario; 2],
        fates: [&[ProposalOutcome]; 2],
    ) {
        let [one, other] = [0, 1].map(|side| {
            fates[side]
                .iter()
                .filter(|fate| !scenarios[side].sources[fate.source.idx()].is_motion)
                .collect::<Vec<_>>()
        });
        self.submitted[0] += one.len() as u64;
        self.submitted[1] += other.len() as u64;

        let key = |scenario: &Scenario, fate: &ProposalOutcome| {
            (scenario.sources[fate.source.idx()].key.0, fate.arrival)
        };
        let by_key: BTreeMap<_, &ProposalOutcome> =
            other.into_iter().map(|fate| (key(scenarios[1], fate), fate)).collect();

        for fate in one {
            let Some(counterpart) = by_key.get(&key(scenarios[0], fate)) else { continue };
            self.matched += 1;
            if fate.outcome != counterpart.outcome {
                self.changed += 1;
                self.record_change(replicate, scenarios, [fate, counterpart]);
            }
        }
    }

    /// Sets the replicate of every example.
    pub fn set_run(&mut self, replicate: u64) {
        self.kinds.iter_mut().for_each(|change| change.example.replicate = replicate);
    }

    /// Adds the counts of later runs. Existing examples stay.
    pub fn add(&mut self, later: Changes) {
        self.submitted = [0, 1].map(|side| self.submitted[side] + later.submitted[side]);
        self.matched += later.matched;
        self.changed += later.changed;
        later.kinds.into_iter().for_each(|change| self.merge_by_kind(change));
    }

    /// Adds the counts of `change` to the entry of its kind, whose example stays, or inserts a new
    /// kind.
    fn merge_by_kind(&mut self, change: Change) {
        match self.kinds.binary_search_by(|known| known.grouping_key().cmp(&change.grouping_key()))
        {
            Ok(at) => {
                self.kinds[at].n += change.n;
                self.kinds[at].harmful += change.harmful;
            }
            Err(at) => self.kinds.insert(at, change),
        }
    }

    /// Returns the kinds of change, the most frequent first.
    pub fn kinds(&self) -> Vec<&Change> {
        let mut kinds: Vec<&Change> = self.kinds.iter().collect();
        kinds.stable_sort_by_key(|change| std::cmp::Reverse(change.n));
        kinds
    }

    fn record_change(
        &mut self,
        replicate: u64,
        scenarios: [&Scenario; 2],
        fates: [&ProposalOutcome; 2],
    ) {
        let at = (0..)
            .find(|&at| diverges_at_stage(scenarios, fates, at))
            .expect("ways end, and then nothing is left to differ");

        let side = |which: usize| {
            let scenario = scenarios[which];
            let fate = fates[which];
            let Some(passage) = fate.passages.get(at) else {
                // What is left where no further stage ended.
                let rest = fate.outcome.map_or("not decided by the end", words::outcome);
                return [rest, rest].map(str::to_owned);
            };
            let stage = stage_of_passage(scenario, fate, passage);
            let told = ended(scenario, stage, &passage.tally, passage.ending, passage.at);
            [
                format!(
                    "stage {}: {}",
                    stage.name,
                    describe(&stage.mechanism).outcome(passage.ending)
                ),
                format!("day {}: {told}", words::day(scenario.clock, passage.at)),
            ]
        };
        let [a, told_a] = side(0);
        let [b, told_b] = side(1);

        let proposal = format!(
            "{}-{}",
            scenarios[0].sources[fates[0].source.idx()].name,
            u64::from(fates[0].arrival) + 1
        );
        self.merge_by_kind(Change {
            outcomes: fates.map(|fate| fate.outcome),
            parted: [a, b],
            n: 1,
            harmful: u64::from(fates[0].harmful),
            example: Example { replicate, proposal, told: [told_a, told_b] },
        });
    }
}

impl Change {
    /// Returns the key that identifies a kind of change: both outcomes, and the stage where they
    /// diverged.
    fn grouping_key(&self) -> ([&str; 2], &[String; 2]) {
        (self.outcomes.map(outcome_label), &self.parted)
    }
}

/// Returns the word for a proposal's outcome, or "open" if it has none.
fn outcome_label(outcome: Option<Outcome>) -> &'static str {
    outcome.map_or("open", outcome_word)
}

fn serialize_outcomes<S: Serializer>(
    outcomes: &[Option<Outcome>; 2],
    to: S,
) -> Result<S::Ok, S::Error> {
    outcomes.map(outcome_label).serialize(to)
}

fn deserialize_outcomes<'de, D: Deserializer<'de>>(
    from: D,
) -> Result<[Option<Outcome>; 2], D::Error> {
    const OUTCOMES: [Outcome; 5] = [
        Outcome::Executed,
        Outcome::Unfunded,
        Outcome::Rejected,
        Outcome::Lapsed,
        Outcome::Withdrawn,
    ];
    let known = |text: &String| {
        OUTCOMES.into_iter().map(Some).chain([None]).find(|outcome| outcome_label(*outcome) == text)
    };
    let [one, other] = <[String; 2]>::deserialize(from)?;
    let both = known(&one)
        .zip(known(&other))
        .ok_or_else(|| D::Error::custom("expected how proposals leave their route"))?;
    Ok(both.into())
}

/// Returns whether a proposal's stage number `at` differs in name or ending between the two rule
/// sets, or is missing under both.
fn diverges_at_stage(scenarios: [&Scenario; 2], fates: [&ProposalOutcome; 2], at: usize) -> bool {
    let name = |which: usize| {
        let scenario = scenarios[which];
        let fate = fates[which];
        fate.passages.get(at).map(|passage| {
            (stage_of_passage(scenario, fate, passage).name.as_str(), passage.ending)
        })
    };
    let one = name(0);
    let other = name(1);
    one != other || one.is_none()
}

fn stage_of_passage<'s>(
    scenario: &'s Scenario,
    fate: &ProposalOutcome,
    passage: &StageResult,
) -> &'s folkmoot_base::rules::Stage {
    let kind = scenario.sources[fate.source.idx()].kind;
    &scenario.version(passage.version).kinds[kind.idx()].route[passage.stage.idx()]
}
