//! Searches for the Pareto front: the rule sets that no other beats in power balance, throughput
//! and loss.
//!
//! ```text
//!   single changes, then combinations with the front, a few runs each --> a few finalists
//!   --> 200 fresh runs each --> the front again --> a verdict on each goal across the assumptions
//! ```
//!
//! The best of 300 candidates is favoured by noise, so only the fresh runs are reported.
//!
//! The search drops any candidate that raises the share of undecided requests by over one point, or
//! halves the useful work. One rule set beats another if it is better by more than the threshold in
//! one goal, and not worse by that much in any; for the wait, the threshold is seven days.
//!
//! It measures power, useful work and the wait with everybody honest. Less theft is a goal only if
//! the scenario has an `[adversary]`. Because raising a limit can open a loophole, that adversary
//! tries both its own plan and weekly requests of the highest cost that still avoids a step or a
//! limit. The largest loss counts.

mod attacks;
mod candidates;
mod screening;

pub mod words;

use crate::amendments::Amendment;
use crate::compare::robustness::{
    Batch, Checker, Coverage, Ranges, Robustness, SampleSize, StatedDifference, Threshold, Verdict,
    is_below,
};
use crate::compare::{Criterion, LEVEL};
use attacks::{Attack, attacks};
use candidates::{Candidate, front};
use folkmoot_base::sort::StableSort;
use folkmoot_base::stats::{Kind, Paired, Summary, mean};
use folkmoot_runs::error::refusal;
use folkmoot_runs::variants::{Evaluator, Halt, Sample, Variant};

use folkmoot_engine::metrics::{Column, Columns, NET_LOSS, PowerBalance, id};
use folkmoot_engine::scenario::{NONE, Scenario, knobs};
use screening::{MAX_CANDIDATES, Screening};
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::atomic::AtomicBool;

const POWER: &str = id::FORMAL_POWER_TOP;
const VALUE: &str = id::FOLLOWED_VALUE_PER_MONTH;
/// No goal, but a column of the tables of `--front`.
const DELIVERED: &str = id::DELIVERED_VALUE_PER_MONTH;
const WAIT: &str = id::REQUEST_WAIT_DAYS;
const OPEN: &str = id::OPEN_AT_HORIZON_SHARE;
/// The metric of the longest waits.
pub const LONG_WAIT: &str = id::DELAY_P90_DAYS;
/// The metric of the time that members spend on governing.
pub const HOURS: &str = id::GOVERNANCE_HOURS_PER_DECISION;

const MAX_FINALISTS: usize = 8;
/// Runs of each finalist.
pub const FINAL_RUNS: u64 = 200;

/// The usual number of runs of each candidate in the screening.
pub const SCREENING_RUNS: u64 = 16;
/// The number of a finalist's worst attacks that are repeated under other assumptions.
const MAX_REPEATED_ATTACKS: usize = 2;

/// The input of `search`: a scenario, the goals, and the rules that must stay.
#[derive(Clone, Copy)]
pub struct FrontRequest<'a> {
    /// The present rules.
    pub scenario: &'a Scenario,
    /// The metrics to optimise, as [`goals`] returns them.
    pub goals: &'a [Column],
    /// Paths of the rules that are not open to change.
    pub kept: &'a [String],
    /// Runs of each candidate in the screening.
    pub replicates: u64,
    /// The number of threads to run on.
    pub threads: usize,
}

/// The rule sets that no other beats.
pub struct Front {
    /// The present rules, with their results.
    pub present: Finalist,
    /// Whether no candidate beats the present rules.
    pub is_present_on_front: bool,
    /// The changed rule sets on the front. Those with a gain that holds come first.
    pub members: Vec<Finalist>,
    /// The number of candidates that were screened.
    pub n_screened: usize,
    /// Candidates that were dropped because they leave more undecided, or deliver under half.
    pub n_stalling: usize,
    /// Candidates that were not run because fewer members could pay themselves, or take more.
    pub n_laxer: usize,
    /// The number of runs that failed.
    pub runs_failed: u64,
    /// The assumptions that were varied for the verdicts, if any were.
    pub coverage: Option<Coverage>,
}

/// A rule set that passed the screening, with its results on fresh runs.
pub struct Finalist {
    /// The change from the present rules.
    pub change: Amendment,
    /// The rules after the change.
    pub scenario: Scenario,
    /// The summary of each metric, by id. The loss is measured under the worst attack, and all else
    /// with nobody dishonest.
    pub summaries: BTreeMap<String, Summary>,
    /// The worst attack in words; `None` if none was found.
    pub worst_attack: Option<String>,
    /// For each goal, the difference from the present rules and its verdict.
    pub effects: Vec<(Option<Paired>, Option<Robustness>)>,
    /// Whether the rule set has a gain that holds under other assumptions.
    pub is_confirmed: bool,
}

/// Returns the goals: power, value, the loss if there is an adversary, and the wait.
pub fn goals(scenario: &Scenario) -> Vec<Column> {
    let loss = scenario.organisation.adversary.as_ref().map(|_| NET_LOSS);
    let ids = [POWER, VALUE].into_iter().chain(loss).chain([WAIT]);
    let columns = Columns::of(scenario);
    ids.filter_map(|id| columns.all().find(|column| column.id == id).cloned()).collect()
}

fn threshold_of(goal: &Column) -> Threshold {
    // Nobody amends the rules to gain a day or two.
    if goal.id == WAIT {
        Threshold::Absolute(Criterion::Long.threshold(0.0))
    } else {
        Threshold::of(&goal.id, goal.unit, 0.0)
    }
}

/// The runs of a rule set.
struct Measurement {
    /// The runs with nobody dishonest, except that the loss comes from the worst attack.
    sample: Sample,
    /// The attacks that were tried, the one with the largest mean loss first.
    attacks: Vec<Attack>,
}

impl Measurement {
    /// Measures the goals and some `further` metrics, under these attacks or else under all.
    fn of(
        scenario: &Scenario,
        chosen: Option<&[Attack]>,
        further: &[String],
        replicates: Range<u64>,
        threads: usize,
        stop: &AtomicBool,
    ) -> Result<Measurement, Halt> {
        // The loss comes first: the attacked runs measure it alone, and replace it in the honest
        // ones.
        let mut metrics =
            [NET_LOSS, POWER, DELIVERED, WAIT, OPEN, VALUE].map(str::to_owned).to_vec();
        metrics.extend(further.iter().filter(|id| *id != POWER).cloned());

        let edits = ["adversary", "captured"].map(|path| (path.to_owned(), NONE.to_owned()));
        let honest =
            scenario.organisation.adversary.as_ref().and_then(|_| Variant::new(scenario, &edits));
        let honest = honest.as_ref().map_or(scenario, |variant| &variant.scenario);
        let evaluator = Evaluator { metrics: &metrics, threads, stop };
        let mut sample = evaluator.run(vec![honest], replicates.clone(), || ())?.remove(0);

        let apply = |attack: &Attack| {
            Some((attack.clone(), Variant::new(scenario, &attack.edits)?.scenario))
        };
        let attacks =
            chosen.map_or_else(|| attacks(scenario), |all| all.iter().filter_map(apply).collect());
        let attacked = attacks.iter().map(|(_, scenario)| scenario).collect();
        let losses =
            Evaluator { metrics: &metrics[..1], ..evaluator }.run(attacked, replicates, || ())?;

        let mut ranked: Vec<_> =
            attacks.into_iter().map(|(attack, _)| attack).zip(losses).collect();
        let loss = |sample: &Sample| mean(&sample.values(NET_LOSS)).unwrap_or(0.0);
        ranked.stable_sort_by(|(_, a), (_, b)| loss(b).total_cmp(&loss(a)));
        for (own, (status, lost)) in
            sample.runs.iter_mut().zip(ranked.iter().take(1).flat_map(|(_, it)| &it.runs))
        {
            own.1[0] = lost[0];
            own.0 = if own.0 == folkmoot_runs::Status::Ok { *status } else { own.0 };
        }
        Ok(Measurement { sample, attacks: ranked.into_iter().map(|(attack, _)| attack).collect() })
    }
}

/// Searches the front. Calls `seen` after each step, with an upper bound
/// on their number.
///
/// # Errors
/// If `[ranges]` or a kept path is invalid, or the machine has no room for the runs.
pub fn search(
    request: &FrontRequest,
    stop: &AtomicBool,
    seen: &mut dyn FnMut(usize),
) -> Result<Front, Halt> {
    Ranges::of(std::slice::from_ref(request.scenario))?;
    let settings = knobs(&request.scenario.resolved, true);
    if let Some(path) =
        request.kept.iter().find(|path| settings.iter().all(|it| !is_below(path, &it.path)))
    {
        let hint = "`folkmoot check FILE --resolved` shows the paths, such as `decisions.operational.route.review`";
        return Err(
            refusal("--keep".as_ref(), format!("`{path}`"), "the path of a rule", hint).into()
        );
    }

    if !request.kept.is_empty()
        && candidates::open_changes(request.scenario, request.kept).is_empty()
    {
        let found = format!("`{}`", request.kept.join("`, `"));
        let expected = "paths that leave some rule open to change";
        return Err(refusal(
            "--keep".as_ref(),
            found,
            expected,
            "keep fewer rules, or narrower paths",
        )
        .into());
    }

    let done = &mut || seen(MAX_CANDIDATES + MAX_FINALISTS + 2 + SampleSize::SEARCH.n_worlds);
    Screening::run(request, stop, done).and_then(|found| confirm(request, found, stop, done))
}

/// Runs the finalists afresh, forms the front again and checks it across the assumptions.
fn confirm(
    request: &FrontRequest,
    screening: Screening,
    stop: &AtomicBool,
    done: &mut dyn FnMut(),
) -> Result<Front, Halt> {
    let Screening {
        candidates,
        n_screened,
        mut n_stalling,
        n_laxer,
        n_failed: mut runs_failed,
        ..
    } = screening;
    let chosen =
        front(&candidates, MAX_FINALISTS + 1).into_iter().filter(|at| *at > 0).take(MAX_FINALISTS);
    // A package that leads on few runs may have a drawback after all, and must not hide a plain
    // gain.
    let chosen: Vec<_> = chosen.chain(candidates::plainest_gain(&candidates)).collect();

    let mut finalists = Vec::new();
    let mut measured = Vec::<Measurement>::new();
    for (_, candidate) in
        candidates.into_iter().enumerate().filter(|(at, _)| *at == 0 || chosen.contains(at))
    {
        let further = [
            PowerBalance::ids(&candidate.scenario),
            [
                LONG_WAIT,
                HOURS,
                id::WAIT_BY_MONEY_DAYS,
                id::ENDED_WITHOUT_MONEY,
                id::MONEY_RUNS_OUT_MONTH,
                id::MISSED_QUORUM_SHARE,
            ]
            .map(str::to_owned)
            .to_vec(),
        ]
        .concat();
        let fresh = request.replicates..request.replicates + FINAL_RUNS;
        let found =
            Measurement::of(&candidate.scenario, None, &further, fresh, request.threads, stop)?;
        runs_failed += found.sample.n_failed();
        done();
        match screening::gains(request, &measured.first().unwrap_or(&found).sample, &found.sample) {
            Some(gains) => finalists.push(Candidate { gains, ..candidate }),
            None => {
                n_stalling += 1;
                continue;
            }
        }
        measured.push(found);
    }

    let mut members = front(&finalists, usize::MAX);
    let is_present_on_front = members.contains(&0);
    members.retain(|at| *at > 0);
    let sets: Vec<_> =
        std::iter::once(0).chain(members).map(|at| (&finalists[at], &measured[at])).collect();
    let (mut members, coverage) = judge(request, &sets, stop, done)?;
    let present = members.remove(0);
    members.stable_sort_by_key(|member| !member.is_confirmed);
    Ok(Front {
        present,
        is_present_on_front,
        members,
        n_screened,
        n_stalling,
        n_laxer,
        runs_failed,
        coverage,
    })
}

/// Gives each rule set its verdicts against the first.
fn judge(
    request: &FrontRequest,
    sets: &[(&Candidate, &Measurement)],
    stop: &AtomicBool,
    done: &mut dyn FnMut(),
) -> Result<(Vec<Finalist>, Option<Coverage>), Halt> {
    let measure = |batch: &Batch| {
        let sample = |(set, scenario): &(usize, Scenario)| {
            let attacks = &sets[*set].1.attacks;
            let worst = Some(&attacks[..attacks.len().min(MAX_REPEATED_ATTACKS)]);
            Ok(Measurement::of(
                scenario,
                worst,
                &[],
                batch.replicates.clone(),
                batch.threads,
                stop,
            )?
            .sample)
        };
        batch.scenarios.iter().map(sample).collect()
    };

    let scenarios: Vec<_> = sets.iter().map(|(candidate, _)| candidate.scenario.clone()).collect();
    let checker =
        Checker { scenarios: &scenarios, measure: &measure, threads: request.threads, stop };
    let finding = |set: usize, goal: &Column| {
        let paired = sets[0]
            .1
            .sample
            .difference(&sets[set].1.sample, &goal.id, Kind::Mean, LEVEL)
            .filter(|_| set > 0)?;
        let is_significant = paired.p.is_some_and(|p| p <= 1.0 - LEVEL);
        let pair = [0, set];
        let metric = goal.id.clone();
        let threshold = threshold_of(goal);
        Some(StatedDifference { pair, metric, threshold, paired, is_significant })
    };
    let worlds =
        (sets.len() > 1).then(|| checker.run_worlds(SampleSize::SEARCH, done)).transpose()?;

    let finalist = |(set, (candidate, found)): (usize, &(&Candidate, &Measurement))| {
        let effect = |goal: &Column| {
            let finding = finding(set, goal);
            let verdict = finding
                .as_ref()
                .zip(worlds.as_ref())
                .and_then(|(finding, worlds)| worlds.judge(finding));
            (finding.map(|finding| finding.paired), verdict)
        };
        let effects: Vec<_> = request.goals.iter().map(effect).collect();
        let holds = |found: &Option<Robustness>| {
            found.as_ref().is_some_and(|it| it.verdict == Verdict::Holds)
        };
        let summary = |id: &String| {
            Some((id.clone(), Summary::of(&found.sample.values(id), Kind::Mean, LEVEL)?))
        };
        Finalist {
            change: candidate.change.clone(),
            scenario: candidate.scenario.clone(),
            summaries: found.sample.metrics.iter().filter_map(summary).collect(),
            worst_attack: found.attacks.first().map(|attack| attack.words.clone()),
            is_confirmed: effects
                .iter()
                .zip(&candidate.gains)
                .any(|((_, found), gain)| *gain > 0.0 && holds(found)),
            effects,
        }
    };
    Ok((
        sets.iter().enumerate().map(finalist).collect(),
        worlds.as_ref().map(crate::compare::robustness::Worlds::coverage),
    ))
}
