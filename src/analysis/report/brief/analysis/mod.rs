//! The analysis behind a brief: how each rule set performs, which to choose, and which assumptions
//! would reverse that choice.
//!
//! ```text
//!   the passes of `compare`           --> findings, verdicts  --> the criteria, and the choice
//!   every question halved and doubled --> screening runs      --> other choices? the whole table
//!   answers that seem to reverse it   --> many runs           --> switching values
//! ```
//!
//! Start with `analyse_rule_sets` in this file, which takes these steps in order. `measures` says
//! which metrics the criteria read, and `criteria` reads them from the comparisons. `priority`
//! orders the criteria, `elimination` applies them one by one, and `recommendation` decides which
//! differences count and how sure the choice is. The last two steps are in `assumptions`.
//!
//! In the code, a `row` is a `Criterion` and a `set` is the index of a rule set. A *switch* is an
//! assumption for which another answer changes the recommendation.
//!
//! Once the assumptions have been checked, only a lead that holds eliminates a rule set. At least
//! one rule set always remains.
//!
//! # Source
//! Switching values: HM Treasury, "The Green Book" (2022), 5.63 and 5.64.

mod assumptions;
mod criteria;
mod elimination;
mod measures;
mod priority;
mod recommendation;

pub use crate::compare::questions::Respondent;
pub use crate::compare::{LEVEL, NoCredit, bounds};
pub use assumptions::leads::LostLead;
pub use criteria::Criteria;
pub use elimination::Shortlist;
pub use folkmoot_runs::quantity::criterion::Criterion;
pub use folkmoot_runs::quantity::failures::hardly_ever_has_quorum;
pub(crate) use measures::LOSS_ADJUSTMENTS;
pub use measures::Measures;
pub use priority::{Priorities, Priority};
pub use recommendation::Recommendation;

use crate::compare::comparison::CompareRequest;
use crate::compare::passes::{CheckDepth, Comparisons, Passes, Progress};
use crate::compare::view::finding_metrics;
use assumptions::final_say;
use assumptions::questions::{Assumption, questions};
use assumptions::screening::Screening;
use folkmoot_base::format::distinct;
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::snake_case;
use folkmoot_engine::metrics::BEGAN_DAY_OF;
use folkmoot_engine::scenario::{Parameter, Scenario};
use folkmoot_runs::Pool;
use folkmoot_runs::quantity::criterion::EveryValue;
use folkmoot_runs::variants::Halt;
use std::sync::atomic::AtomicBool;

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
    /// The values of the criteria under the stated assumptions, and the findings on them.
    pub criteria: Criteria,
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
    /// Receives the progress of the comparison.
    pub on_progress: &'a dyn Fn(Progress),
}

impl AnalysisOptions<'_> {
    /// Returns the options of an analysis that nobody watches.
    pub fn whole(priorities: Priorities, checks_ranges: bool) -> Self {
        AnalysisOptions { priorities, checks_ranges, on_progress: &|_| () }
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
    /// The means of the criteria under each rule set. Formal power may be a mean over fewer runs
    /// than `n`.
    pub means: Vec<EveryValue>,
    /// The number of runs behind the means.
    pub n: usize,
    /// Whether the recommended rule set loses significantly more money than its
    /// [reference](Recommendation::reference), by more than half of the threshold.
    pub loses: bool,
    /// The criterion on which `best` wins; `None` if it ties with another rule set.
    pub decided_by: Option<Criterion>,
    /// The leads that the brief claims and that do not hold under this answer.
    pub lost_leads: Vec<LostLead>,
}

impl AssumptionResult {
    /// Returns the mean of a criterion under a rule set.
    pub fn value(&self, set: usize, row: Criterion) -> Option<f64> {
        self.means[set][row as usize]
    }

    /// Returns the mean money lost to theft and audit fees under a rule set, in major units.
    pub fn taken(&self, set: usize) -> f64 {
        self.means[set][Criterion::Taken as usize].unwrap_or(0.0)
    }
}

/// Runs the rule sets, recommends one, and searches for assumptions that would change the
/// recommendation. Calls `seen` after each question of that search, with their number.
///
/// # Errors
/// When it is interrupted, or the machine has no room for the runs.
pub fn analyse_rule_sets(
    request: &BriefRequest,
    options: AnalysisOptions,
    stop: &AtomicBool,
    seen: &mut dyn FnMut(usize),
) -> Result<Brief, Halt> {
    let sets: Vec<&Scenario> = request.scenarios.iter().collect();
    let measures = Measures::of(&sets);
    let comparisons = compare_rule_sets(request, &measures, options, stop)?;
    let criteria = Criteria::new(request.scenarios, &comparisons, measures, options.priorities);
    let baseline = criteria.as_stated();
    let stated_choice = baseline.choice();

    let bytes = sets.iter().map(|scenario| scenario.demand.bytes()).fold(0.0, f64::max);
    let pool = Pool::start(request.threads, u64::MAX, bytes, stop)?;
    let questions = pool.install(|| questions_to_screen(request));

    let pair @ [best, _] = [stated_choice.best, stated_choice.reference()];
    let mut leads = baseline.sized_leads(pair);
    leads.retain(|(row, _)| criteria.may_claim(*row, pair));
    let screening =
        Screening { request, comparisons: &comparisons, baseline: &baseline, pair, leads, stop };
    let answers = screening.answer_all(&questions, &pool, &mut || seen(questions.len()))?;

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

    Ok(Brief { choice: criteria.choice(), criteria, asked, switches, stated_choice, comparisons })
}

/// Compares the rule sets as `folkmoot compare` does, in its findings, the criteria, and the days
/// on which changes begin.
fn compare_rule_sets(
    request: &BriefRequest,
    measures: &Measures,
    options: AnalysisOptions,
    stop: &AtomicBool,
) -> Result<Comparisons, Halt> {
    let BriefRequest { scenarios, trials: replicates, threads, .. } = *request;
    let sets: Vec<&Scenario> = scenarios.iter().collect();
    let changes = scenarios.iter().flat_map(|scenario| &scenario.changes);
    let first_days = changes.map(|change| format!("{BEGAN_DAY_OF}{}", snake_case(&change.name)));
    let metrics = [finding_metrics(&sets), measures.metrics.clone(), first_days.collect()];
    let metrics = &distinct(metrics.concat());

    let mut passes = Passes {
        request: &CompareRequest { scenarios, metrics, replicates, threads },
        honest_metrics: metrics,
        has_given_replicates: request.has_given_trials,
        has_chosen_metrics: false,
        depth: if options.checks_ranges {
            CheckDepth::TippingPoints
        } else {
            CheckDepth::Unchecked
        },
        checkpoint: None,
        stop,
        seen: options.on_progress,
        n_done: 0,
    };
    passes.run(Vec::new())
}

/// Returns the questions whose answers are halved and doubled; none if nothing is screened.
fn questions_to_screen(request: &BriefRequest) -> Vec<Assumption> {
    if request.screened == 0 {
        return Vec::new();
    }

    let first_days = request.scenarios.iter().map(final_say::first_day);
    let deciding: Vec<_> = first_days.map(|it| final_say::group_with_most_votes(&it)).collect();
    questions(request.scenarios, request.numbers, &deciding)
}

/// The most runs of an answer that seems to change the recommendation.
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
