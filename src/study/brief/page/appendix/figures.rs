//! The brief's conclusions and numbers as `folkmoot brief --json` prints them. Rule sets are named
//! by their titles.

use super::{criteria, sensitivity};
use crate::brief::analysis::{
    AssumptionResult, Criterion, DecisiveAssumption, LEVEL, Priorities, Priority, Shortlist, Trials,
};
use crate::brief::page::context::Context;
use crate::brief::page::released::comparison_table;
use crate::brief::page::verdict::Verdict;
use crate::brief::page::{Cell, Tick, finding, robustness};
use crate::comparison::robustness::{Coverage, FirstQuestion, Robustness};
use folkmoot_base::stats::{Interval, proportion, t_interval};
use folkmoot_base::text::capital;
use serde::Serialize;

/// Which rule set to choose, and why.
#[derive(Serialize)]
pub struct Advice {
    /// The recommended rule set; `None` if the best ones tie.
    pub rule_set: Option<String>,
    /// The rule set that was eliminated last; `None` if the best ones tie.
    pub runner_up: Option<String>,
    /// The rule sets that tie for first place; empty if one is recommended.
    pub tied: Vec<String>,
    /// The rule sets that are out whatever the priorities, because they hardly ever have a quorum,
    /// stall, or deliver less than half of the best value.
    pub unworkable: Vec<String>,
    /// The priority that decides; `None` too if every other rule set is unworkable.
    pub priority: Option<Priority>,
    /// The criterion that decides.
    pub decided_by: Option<Criterion>,
    /// Whether more runs would give the same answer, at 95 % confidence.
    pub is_sure: bool,
    /// The criteria on which another rule set is clearly better.
    pub loses_on: Vec<Criterion>,
    /// The rule set against which the page measures gains and drawbacks: the first, or the
    /// runner-up if the first is recommended. `None` if the best ones tie.
    pub compared_with: Option<String>,
}

/// What another order of the priorities recommends.
#[derive(Serialize)]
pub struct OtherOrder {
    /// The alternative order of the priorities.
    pub priority: Priorities,
    /// The recommended rule set; `None` if the best ones tie.
    pub rule_set: Option<String>,
}

/// One criterion under every rule set.
#[derive(Serialize)]
pub struct CriterionReport {
    /// The criterion.
    pub id: Criterion,
    /// The criterion's label on the page.
    pub label: String,
    /// The priority to which the criterion belongs.
    pub priority: Priority,
    /// Whether a higher value is better.
    pub more_is_better: bool,
    /// The largest difference that is too small to count, in the unit of the values.
    pub threshold: f64,
    /// Whether the page has a row for the criterion.
    pub is_shown: bool,
    /// The criterion's value under each rule set.
    pub values: Vec<CriterionValue>,
    /// The small print below its label, such as the period that it covers; may be empty.
    pub note: String,
}

/// One criterion under one rule set. Shares are from 0 to 1, money is in currency units and waits
/// are in days.
#[derive(Serialize)]
pub struct CriterionValue {
    /// The mean over runs. `None` if no run has a value.
    pub value: Option<f64>,
    /// The ends of its 95 % interval; `None` if the runs give none.
    pub interval: Option<[f64; 2]>,
    /// The value as the page shows it.
    pub text: String,
    /// Whether the rule set beats another by a lead that holds, and is clearly beaten by none.
    pub tick: bool,
    /// The verdict on the difference from the first rule set; `None` for the first rule set itself,
    /// and if the assumptions were not checked.
    pub robustness: Option<Robustness>,
}

/// What the plausible sets of assumptions showed.
#[derive(Serialize)]
pub struct RobustnessFindings {
    /// How the sets of assumptions were sampled.
    #[serde(flatten)]
    pub coverage: Coverage,
    /// By rule set, the number of sets under which it is the choice.
    pub n_choosing: Vec<usize>,
    /// The assumption that would settle the most; `None` if nothing is unsettled.
    pub find_out_first: Option<FirstQuestion>,
}

/// What halving and doubling the assumptions showed, for the choice under the stated ones.
#[derive(Serialize)]
pub struct SensitivityFindings {
    /// The number of assumptions that were varied; 0 with `--quick`.
    pub n_varied: usize,
    /// The assumptions that change the recommendation.
    pub reversals: Vec<Reversal>,
}

/// An assumption under which another rule set is better.
#[derive(Serialize)]
pub struct Reversal {
    /// The assumption, as a question.
    pub question: String,
    /// The nearest case in which the recommendation changes.
    pub condition: String,
    /// The rule set to choose under `condition`.
    pub rule_set: String,
    /// The criterion that decides under `condition`; `None` if `rule_set` ties with a third.
    pub decided_by: Option<Criterion>,
}

pub(crate) fn advice(context: &Context) -> Advice {
    let Context { trials, names, brief, next, reference, verdict, .. } = *context;
    let Shortlist { sets, unworkable, .. } = trials.shortlist(trials.priorities());
    let tied = sets.into_iter().filter(|_| !verdict.is_clear());
    Advice {
        rule_set: context.recommended().map(|set| names[set].clone()),
        runner_up: verdict.is_clear().then(|| names[next].clone()),
        tied: tied.map(|set| names[set].clone()).collect(),
        unworkable: unworkable.iter().map(|(set, _)| names[*set].clone()).collect(),
        priority: brief
            .choice
            .decided_by
            .map(Priority::of)
            .filter(|_| unworkable.len() + 1 < names.len()),
        decided_by: brief.choice.decided_by,
        is_sure: brief.choice.is_sure || verdict == Verdict::Equivalent,
        loses_on: finding::losses(context).into_iter().map(|(row, _)| row).collect(),
        compared_with: verdict.is_clear().then(|| names[reference].clone()),
    }
}

pub(crate) fn other_orders(context: &Context) -> Vec<OtherOrder> {
    let named = |(priority, winner): (Priorities, Option<usize>)| OtherOrder {
        priority,
        rule_set: winner.map(|set| context.names[set].clone()),
    };
    finding::other_orders(context).into_iter().map(named).collect()
}

pub(crate) fn criterion_reports(context: &Context) -> Vec<CriterionReport> {
    let trials = context.trials;
    let report = |row: Criterion| {
        let value = |(set, cell): (usize, Cell)| CriterionValue {
            value: trials.typical(set, row),
            interval: interval(trials, set, row).map(|interval| [interval.low, interval.high]),
            text: cell.text,
            tick: cell.tick == Tick::Best,
            robustness: trials.robustness(row, [0, set]).cloned(),
        };

        CriterionReport {
            id: row,
            label: capital(&context.quantity(row).label),
            priority: Priority::of(row),
            more_is_better: row.is_more_better(),
            threshold: trials.matters(row),
            is_shown: criteria::is_shown(context, row),
            values: comparison_table::cells(context, row)
                .into_iter()
                .enumerate()
                .map(value)
                .collect(),
            note: criteria::note(context, row),
        }
    };

    criteria::ordered_rows(context).into_iter().map(report).collect()
}

/// Returns the 95 % interval of a criterion's typical value under a rule set.
pub(crate) fn interval(trials: &Trials, set: usize, row: Criterion) -> Option<Interval> {
    let values = trials.values(set, row);
    match row {
        Criterion::Failed | Criterion::RunsOut => {
            proportion(values.iter().filter(|value| **value >= 0.5).count(), values.len(), LEVEL)
        }
        _ => t_interval(&values, LEVEL),
    }
}

pub(crate) fn sensitivity_findings(context: &Context) -> SensitivityFindings {
    let reversal = |switch: &DecisiveAssumption| {
        let AssumptionResult { best, decided_by, .. } = switch.steps[switch.nearest];
        let condition = sensitivity::nearest_reversing_condition(switch);
        Reversal {
            question: switch.ask.clone(),
            condition,
            rule_set: context.names[best].clone(),
            decided_by,
        }
    };
    SensitivityFindings {
        n_varied: context.brief.asked.len(),
        reversals: context.brief.switches.iter().map(reversal).collect(),
    }
}

pub(crate) fn robustness_findings(context: &Context) -> Option<RobustnessFindings> {
    Some(RobustnessFindings {
        coverage: context.trials.coverage()?.clone(),
        n_choosing: context
            .sets()
            .map(|set| context.trials.n_sets_choosing(set, context.trials.priorities()))
            .collect(),
        find_out_first: robustness::first_question(context),
    })
}
