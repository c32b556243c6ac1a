//! The analysis behind a brief: how each rule set performs, which to choose, and which assumptions
//! would reverse that choice.
//!
//! ```text
//!   rule sets as they are             --> paired runs         --> the leads
//!   160 plausible sets of assumptions --> a few runs each     --> verdicts, and the choice
//!   every question halved and doubled --> screening runs      --> other choices? the whole table
//!   answers that seem to reverse it   --> many runs           --> switching values
//! ```
//!
//! Start with `analyse_rule_sets` in this file, which takes these steps in order. `trial_runner`
//! simulates the runs, always with common random numbers, and `trials` holds their values.
//! `priority` orders the criteria, `elimination` applies them one by one, and `recommendation`
//! decides which differences count and how sure the choice is. `robustness` adds the verdicts, and
//! `findings` compares the same runs as `compare` does. The last two steps are in `assumptions`.
//!
//! A *trial* is one run of a rule set. In the code, a `row` is a `Criterion` and a `set` is the
//! index of a rule set. A *switch* is an assumption for which another answer changes the
//! recommendation.
//!
//! Once the assumptions have been checked, only a lead that holds eliminates a rule set. At least
//! one rule set always remains.
//!
//! # Source
//! Switching values: HM Treasury, "The Green Book" (2022), 5.63 and 5.64.

mod assumptions;
mod elimination;
mod findings;
mod priority;
mod recommendation;
mod robustness;
mod trial_runner;
mod trials;

pub use crate::compare::{LEVEL, NoCredit, bounds};
pub use elimination::Shortlist;
pub use folkmoot_runs::quantity::criterion::{Criterion, Means, Values};
pub use folkmoot_runs::quantity::failures::hardly_ever_has_quorum;

pub use crate::compare::questions::Respondent;
pub use assumptions::leads::LostLead;
pub use findings::Comparisons;
pub use priority::{Priorities, Priority};
pub use recommendation::Recommendation;
pub use robustness::RangeRunner;
pub use trials::Trials;

use crate::compare::robustness::{SampleSize, Worlds};
use crate::power::authority_text::Authority;
use assumptions::final_say;
use assumptions::questions::{Assumption, questions};
use assumptions::screening::Screening;
use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::{Parameter, Scenario};
use folkmoot_runs::Pool;
use folkmoot_runs::variants::{Halt, Sample};
use std::sync::atomic::AtomicBool;
use trial_runner::TrialRunner;
use trials::{PowerDetail, authority_of};

/// The input of a brief's analysis: the rule sets and the numbers of runs.
pub struct BriefRequest<'a> {
    /// The rule sets; all have the same seed.
    pub scenarios: &'a [Scenario],
    /// The numeric parameters of each rule set.
    pub numbers: &'a [Vec<Parameter>],
    /// The number of runs of each rule set.
    pub trials: u64,
    /// Whether the user gave that number, which then holds for the staged disputes too.
    pub has_given_trials: bool,
    /// The number of screening runs for each changed assumption; 0 skips the screening.
    pub screened: u64,
    /// The number of threads; it does not affect the results.
    pub threads: usize,
}

/// The result of a brief's analysis: the runs, the recommendation, and the assumptions that would
/// change it.
pub struct Brief {
    /// The runs of the rule sets under the stated assumptions.
    pub trials: Trials,
    /// The recommended rule set.
    pub choice: Recommendation,
    /// Every question that was varied, with the choice at each answer.
    pub asked: Vec<Inquiry>,
    /// The questions for which another answer changes the recommendation: a board's questions
    /// first, then by the money at stake.
    pub switches: Vec<DecisiveAssumption>,
    /// The choice if every lead under the stated assumptions counted, whether it holds or not.
    /// `asked` and `switches` are about this one.
    pub stated_choice: Recommendation,
    /// The differences as `compare` finds them.
    pub comparisons: Comparisons,
}

/// What an analysis decides by, and what it includes.
#[derive(Clone, Copy)]
pub struct AnalysisOptions<'a> {
    /// What the recommendation is ranked by.
    pub priorities: Priorities,
    /// Whether differences get their verdicts.
    pub checks_ranges: bool,
    /// Called when the honest runs are done, with a function that builds their table of who decides
    /// what.
    pub on_honest_runs: &'a dyn Fn(&dyn Fn() -> Authority),
}

impl AnalysisOptions<'_> {
    /// Returns the options of an analysis that nobody watches.
    pub fn whole(priorities: Priorities, checks_ranges: bool) -> Self {
        AnalysisOptions { priorities, checks_ranges, on_honest_runs: &|_| () }
    }
}

/// A question about an assumption, with the results under each answer.
pub struct Inquiry {
    /// The question.
    pub ask: String,
    /// A supposition, with `{}` for an answer.
    pub when: String,
    /// Who would ask the question, and could answer it.
    pub asker: Respondent,
    /// The result under each answer, in order, including the assumed answer.
    pub steps: Vec<AssumptionResult>,
}

/// An assumption for which another answer changes the recommendation.
pub struct DecisiveAssumption {
    /// The question.
    pub ask: String,
    /// A supposition, with `{}` for an answer.
    pub when: String,
    /// Who would ask the question, and could answer it.
    pub asker: Respondent,
    /// The result under each answer, in order, including the assumed answer.
    pub steps: Vec<AssumptionResult>,
    /// The index in `steps` of the answer that changes the recommendation and is closest to the
    /// assumed answer.
    pub nearest: usize,
    /// How much more money the recommended rule set loses under the `nearest` answer than the rule
    /// set that is then best.
    pub at_stake: f64,
    /// What was assumed, if that is one percentage: `60 %`.
    pub assumed_share: Option<String>,
    /// The index of the step that counts one person, and `when` with its verb in the singular.
    pub singular: Option<(usize, String)>,
}

/// The results of the rule sets under one answer to a question about an assumption.
#[derive(Clone, Debug, PartialEq)]
pub struct AssumptionResult {
    /// The answer in words, such as `half as often`.
    pub words: String,
    /// Whether this is the answer that the scenarios assume.
    pub assumed: bool,
    /// The index of the rule set to choose under this answer.
    pub best: usize,
    /// The means of the criteria in `Criterion::ALL`, under each rule set.
    pub means: Vec<Means>,
    /// The number of trials behind the means.
    pub n: usize,
    /// Whether the recommended rule set loses significantly more money than its
    /// [reference](Recommendation::reference), by more than half of the threshold.
    pub loses: bool,
    /// The criterion on which `best` wins; `None` if it ties with another rule set.
    pub decided_by: Option<Criterion>,
    /// The leads that the brief claims and that do not hold under this answer.
    pub lost_leads: Vec<LostLead>,
    /// The rows of [`Criterion::COMPARED`] under each rule set. Formal power may be a mean over
    /// fewer trials than `n`.
    pub values: Vec<Values>,
    /// The means of the criteria of [`Criterion::EVERY`] that `values` lacks, under each rule set.
    pub further_values: Vec<Vec<Option<f64>>>,
}

impl AssumptionResult {
    /// Returns the mean of a criterion under a rule set.
    pub fn value(&self, set: usize, row: Criterion) -> Option<f64> {
        *self.values[set].iter().chain(&self.further_values[set]).nth(row as usize)?
    }

    /// Returns the mean money lost to theft and audit fees under a rule set, in major units.
    pub fn taken(&self, set: usize) -> f64 {
        self.means[set][Criterion::Taken as usize].unwrap_or(0.0)
    }
}

/// Runs the rule sets, recommends one, and searches for assumptions that would change the
/// recommendation. Calls `seen` as each step begins, with the number of steps.
///
/// # Errors
/// When it is interrupted, or the machine has no room for the runs.
pub fn analyse_rule_sets(
    request: &BriefRequest,
    options: AnalysisOptions,
    stop: &AtomicBool,
    seen: &mut dyn FnMut(usize),
) -> Result<Brief, Halt> {
    let AnalysisOptions { priorities, checks_ranges, .. } = options;
    let honest_sets = crate::compare::view::honest_rule_sets(request.scenarios)?;
    let runner = TrialRunner::new(request.scenarios, priorities, request.threads, stop)
        .with_thefts_apart(honest_sets.is_some());
    let first_day: Vec<Vec<[Option<f64>; 2]>> =
        request.scenarios.iter().map(final_say::first_day).collect();
    let deciding: Vec<Option<usize>> =
        first_day.iter().map(|groups| final_say::group_with_most_votes(groups)).collect();

    let bytes =
        request.scenarios.iter().map(|scenario| scenario.demand.bytes()).fold(0.0, f64::max);
    let pool = Pool::start(request.threads, u64::MAX, bytes, stop)?;
    let ask = || {
        if request.screened > 0 {
            questions(request.scenarios, request.numbers, &deciding)
        } else {
            Vec::new()
        }
    };
    let questions = pool.install(ask);
    let all = questions.len() + 1 + if checks_ranges { SampleSize::USUAL.n_worlds } else { 0 };
    seen(all);

    let scenarios = Vec::from_iter(request.scenarios);
    let on_honest =
        |samples: &[Sample]| (options.on_honest_runs)(&|| authority_of(&scenarios, samples));
    let trials = runner.run_watched(
        scenarios.clone(),
        0..request.trials,
        PowerDetail::ByGroup,
        &on_honest,
    )?;
    let stated_choice = trials.choice();
    let (judged, choice, worlds) = if checks_ranges {
        judge_across_ranges(request, trials.clone(), stop, &mut || seen(all))?
    } else {
        (trials.clone(), stated_choice.clone(), None)
    };
    let comparisons = trials.compare(request.scenarios, honest_sets, worlds.as_ref());

    let pair @ [best, _] = [stated_choice.best, stated_choice.reference()];
    let mut leads = trials.sized_leads(pair);
    leads.retain(|(row, _)| judged.may_claim(row.metric_id(), pair));
    let serial = runner.reusing(request.scenarios, &trials, 1);
    let screening = Screening { request, baseline: &trials, pair, leads, runner: &serial };
    let answers = screening.answer_all(&questions, &pool, &mut || seen(all))?;

    let mut asked = Vec::new();
    let mut switches = Vec::new();
    for (question, steps) in questions.into_iter().zip(answers) {
        let inquiry = Inquiry {
            ask: question.ask.clone(),
            when: question.when.clone(),
            asker: question.asker,
            steps,
        };
        switches.extend(find_reversal(question, inquiry.steps.clone(), best));
        asked.push(inquiry);
    }
    switches.stable_sort_by(|a, b| a.asker.cmp(&b.asker).then(b.at_stake.total_cmp(&a.at_stake)));

    Ok(Brief { trials: judged, choice, asked, switches, stated_choice, comparisons })
}

/// Runs the plausible sets of assumptions. Returns the trials with their verdicts, the
/// recommendation that follows, and the runs behind the verdicts.
fn judge_across_ranges(
    request: &BriefRequest,
    mut trials: Trials,
    stop: &AtomicBool,
    done: &mut dyn FnMut(),
) -> Result<(Trials, Recommendation, Option<Worlds>), Halt> {
    let runner = RangeRunner { scenarios: request.scenarios, threads: request.threads, stop };
    let worlds = runner.run(&trials, done)?;
    if worlds.are_enough() {
        trials.judge(&worlds);
    }
    let choice = trials.choice();
    let pair = [choice.best, choice.reference()];
    let mut rows: Vec<_> = trials.deciding_rows().collect();
    rows.stable_sort_by_key(|row| !trials.is_apart(*row, pair));
    runner.add_tipping_points(&mut trials, &worlds, pair, &rows)?;
    Ok((trials, choice, Some(worlds)))
}

/// The most trials of an answer that seems to change the recommendation.
const MAX_ANSWER_REPLICATES: u64 = 400;

/// Returns `question` as a decisive assumption if any answer makes another rule set than `best` the
/// choice.
fn find_reversal(
    question: Assumption,
    steps: Vec<AssumptionResult>,
    best: usize,
) -> Option<DecisiveAssumption> {
    let lost = |step: &AssumptionResult| step.taken(best) - step.taken(step.best);
    let Assumption { ask, when, asker, below, assumed_share, .. } = question;
    let assumed = below.len();
    let nearest = (0..steps.len())
        .filter(|&at| steps[at].best != best)
        .min_by_key(|at| at.abs_diff(assumed))?;
    let singular =
        below.iter().enumerate().find_map(|(at, step)| Some((at, step.singular_when.clone()?)));
    let at_stake = lost(&steps[nearest]);
    Some(DecisiveAssumption { ask, when, asker, steps, nearest, at_stake, assumed_share, singular })
}
