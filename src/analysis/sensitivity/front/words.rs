//! The rule sets of a front in figures and words.

use super::{Finalist, Front, FrontRequest, HOURS, LONG_WAIT};
use crate::compare::finding::{Finding, Findings, Quantity};
use crate::compare::robustness::Robustness;
use folkmoot_base::format;
use folkmoot_base::stats::Paired;
use folkmoot_engine::metrics::{Column, NET_LOSS, id};

/// Returns the mean of a metric under a rule set.
pub fn mean(set: &Finalist, id: &str) -> Option<f64> {
    set.summaries.get(id).map(|summary| summary.mean)
}

/// Returns the largest share of the money that one member can stop alone.
pub fn largest_veto_share(set: &Finalist) -> Option<f64> {
    let shares = set.summaries.iter().filter(|(id, _)| id.starts_with("veto_share_"));
    shares.map(|(_, summary)| summary.mean).reduce(f64::max)
}

/// Returns the findings from the present rules to another rule set, on each goal that has a value.
pub fn findings(request: &FrontRequest, set: &Finalist) -> Findings {
    let finding =
        |(goal, (paired, robustness)): (&Column, &(Option<Paired>, Option<Robustness>))| {
            let stated = Finding::new(&goal.id, &[request.scenario], (*paired)?, 0.0);
            Some(Finding { is_checked: true, robustness: robustness.clone(), ..stated })
        };
    request.goals.iter().zip(&set.effects).filter_map(finding).collect()
}

/// Returns the goals of a rule set with their verdicts, its long wait, hours and largest veto.
pub fn rows(request: &FrontRequest, front: &Front, set: &Finalist) -> Vec<[String; 3]> {
    let findings = findings(request, set);
    let base = mean(&front.present, id::FOLLOWED_VALUE_PER_MONTH).filter(|base| *base > 0.0);
    let row = |id: &str| {
        let quantity = Quantity::of(id, request.scenario);
        let level = mean(set, id).map_or("no value".to_owned(), |mean| quantity.level(mean, base));
        let verdict = findings.get(id).map(|it| it.answer_with_count());
        let attack =
            set.worst_attack.as_ref().filter(|_| id == NET_LOSS).map(|it| format!("lost to {it}"));
        [quantity.label, level, attack.into_iter().chain(verdict).collect::<Vec<_>>().join("; ")]
    };
    let veto = largest_veto_share(set).map_or("no value".to_owned(), format::whole_percent);
    let ids = request.goals.iter().map(|goal| goal.id.as_str()).chain([LONG_WAIT, HOURS]);
    ids.map(row)
        .chain([["most that one member can stop".to_owned(), veto, String::new()]])
        .collect()
}
