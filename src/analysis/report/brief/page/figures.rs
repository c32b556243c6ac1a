//! The brief's conclusions and numbers as `folkmoot brief --json` prints them. Rule sets are named
//! by their titles.

use super::context::Context;
use super::verdict::Verdict;
use super::{finding, robustness};
use crate::compare::finding::Finding;
use crate::compare::robustness::{Coverage, FirstQuestion};
use crate::report::brief::analysis::{Criterion, Priorities, Priority, Shortlist};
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
