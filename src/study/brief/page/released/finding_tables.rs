//! Lists the findings of `compare --json`, with a column for each rule set.

use super::overview::ListedFinding;
use crate::brief::page::context::Context;
use crate::comparison::finding::{Finding, Findings, Scale, attack_clause};
use folkmoot_base::format::distinct;
use folkmoot_base::text::capital;

/// Returns the usual findings, honest and under attack, and then those on power.
pub(super) fn all_rows(context: &Context) -> Vec<ListedFinding> {
    let Context { views, compared, .. } = context;
    let key = |finding: &Finding| (finding.attack.is_some(), finding.quantity.id.clone());

    let mut keys: Vec<_> = views.iter().flat_map(|view| view.shown().concat()).map(key).collect();
    keys.sort_by_key(|(is_attacked, _)| *is_attacked);
    for set in 1..=views.len() {
        keys.extend(compared.all_findings([0, set]).iter().map(key));
    }

    let [honest, attacked] = [false, true].map(|is_attacked| columns(context, is_attacked));
    let mut rows = Vec::new();
    for (is_attacked, id) in distinct(keys) {
        let columns = if is_attacked { &attacked } else { &honest };
        let Some(mut row) = row(columns.iter().map(|it| it.get(&id).cloned()).collect()) else {
            continue;
        };
        if is_attacked {
            row.note = format!("if {}", attack_clause(&compared.scenarios).unwrap_or_default());
        }
        rows.push(row);
    }
    rows
}

/// Returns the findings on each further rule set, with nobody dishonest or under attack.
fn columns(context: &Context, is_attacked: bool) -> Vec<Findings> {
    let compared = &context.compared;
    let comparison =
        if is_attacked { compared.stated } else { compared.honest.unwrap_or(compared.stated) };

    let mut columns = Vec::new();
    for (set, view) in (1..).zip(&context.views) {
        columns.push(match view.blocks.iter().find(|it| it.attack.is_some() == is_attacked) {
            Some(block) => block.findings.clone(),
            None => compared.block(comparison, [0, set], is_attacked).findings,
        });
    }
    columns
}

/// Returns the row of one quantity, given its finding for each further rule set.
fn row(mut findings: Vec<Option<Finding>>) -> Option<ListedFinding> {
    // The columns share the level of the first rule set, so either all are an index or none is.
    if findings.iter().flatten().any(|it| it.base.is_none()) {
        findings.iter_mut().flatten().for_each(|it| it.base = None);
    }

    let first = findings.iter().flatten().next()?;
    let is_index = first.quantity.scale == Scale::Index && first.base.is_some();
    let cell = |it: &Finding| [it.levels()[1].clone(), it.remark()];
    Some(ListedFinding {
        label: capital(&first.quantity.label),
        note: if is_index { "now = 100".to_owned() } else { String::new() },
        now: first.levels()[0].clone(),
        others: findings.iter().map(|it| it.as_ref().map(cell).unwrap_or_default()).collect(),
    })
}
