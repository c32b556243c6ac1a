//! The brief's conclusions and numbers as `folkmoot brief --json` prints them. Rule sets are named
//! by their titles.

use super::context::Context;
use super::researchers::sensitivity;
use super::verdict::Verdict;
use super::{finding, robustness};
use crate::compare::finding::Finding;
use crate::compare::robustness::{Coverage, FirstQuestion};
use crate::report::brief::analysis::{
    AssumptionResult, Criterion, DecisiveAssumption, LostLead, Priorities, Priority, Shortlist,
};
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

/// A finding of `compare` on one rule set against the first.
#[derive(Serialize)]
pub struct BriefFinding {
    /// The rule set that is compared with the first.
    pub rule_set: String,
    /// The difference, and its verdict.
    #[serde(flatten)]
    pub finding: Finding,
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
    /// The advantages of the recommended rule set that a changed assumption removes.
    pub lost_leads: Vec<LeadLostIf>,
}

/// An advantage of the recommended rule set that vanishes, or nearly, under a changed assumption.
#[derive(Serialize)]
pub struct LeadLostIf {
    /// The assumption, as a question.
    pub question: String,
    /// The answer under which the advantage is lost.
    pub answer: String,
    /// The advantage.
    #[serde(flatten)]
    pub lead: LostLead,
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
    let Context { criteria, names, brief, next, reference, verdict, .. } = *context;
    let Shortlist { sets, unworkable, .. } = criteria.shortlist(criteria.priorities());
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

pub(crate) fn findings(context: &Context) -> Vec<BriefFinding> {
    let mut findings = Vec::new();
    for set in context.sets().skip(1) {
        for finding in context.compared.all_findings([0, set]) {
            findings.push(BriefFinding { rule_set: context.names[set].clone(), finding });
        }
    }
    findings
}

fn lost_leads(context: &Context) -> Vec<LeadLostIf> {
    let mut lost = Vec::new();
    for inquiry in &context.brief.asked {
        for step in inquiry.steps.iter().filter(|step| !step.assumed) {
            lost.extend(step.lost_leads.iter().map(|&lead| LeadLostIf {
                question: inquiry.ask.clone(),
                answer: step.words.clone(),
                lead,
            }));
        }
    }
    lost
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
        lost_leads: lost_leads(context),
    }
}

pub(crate) fn robustness_findings(context: &Context) -> Option<RobustnessFindings> {
    Some(RobustnessFindings {
        coverage: context.criteria.coverage()?.clone(),
        n_choosing: context
            .sets()
            .map(|set| context.criteria.n_sets_choosing(set, context.criteria.priorities()))
            .collect(),
        find_out_first: robustness::first_question(context),
    })
}
