//! Lays out the findings of `compare` under its two headings, with a column for each rule set.

use super::context::Context;
use super::overview::ListedFinding;
use crate::comparison::finding::{Finding, Scale, attack_clause};
use crate::comparison::view::{View, heading};
use folkmoot_base::format::distinct;
use folkmoot_base::text::capital;

/// The most honest findings on one pair of rule sets.
pub(super) const MAX_ROWS: usize = 10;

/// The findings with nobody dishonest, or those under attack.
pub(super) struct FindingTable {
    /// Who does what in its runs, to follow "if"; `None` if everybody is honest.
    pub attack: Option<String>,
    pub rows: Vec<ListedFinding>,
    /// The findings that only programs get: those on power, and those for which there is no room.
    pub(super) omitted_rows: Vec<ListedFinding>,
    /// Why leads earn no credit; may be empty.
    pub note: String,
    pub alerts: Vec<String>,
}

impl FindingTable {
    pub(super) fn heading(&self) -> String {
        heading(self.attack.as_deref())
    }

    /// Returns its alerts for the lead, after the attack on which they rest; `None` without any.
    pub(super) fn describe_alerts(&self) -> Option<String> {
        if self.alerts.is_empty() {
            return None;
        }

        let alerts = self.alerts.join(" ");
        Some(if self.attack.is_some() { format!("{}: {alerts}", self.heading()) } else { alerts })
    }

    /// Returns rows of this table for a list that has no headings.
    fn with_attack(&self, rows: &[ListedFinding]) -> Vec<ListedFinding> {
        let mut rows = rows.to_vec();
        if let Some(attack) = &self.attack {
            rows.iter_mut().for_each(|row| row.note = format!("if {attack}"));
        }
        rows
    }
}

/// Returns the findings for programs: the rows of the tables, and then those that the page omits.
pub(super) fn all_rows(tables: &[FindingTable]) -> Vec<ListedFinding> {
    let shown = tables.iter().flat_map(|table| table.with_attack(&table.rows));
    let omitted = tables.iter().flat_map(|table| table.with_attack(&table.omitted_rows));
    shown.chain(omitted).collect()
}

/// Returns the honest table and that under attack, as far as `compare` has them.
pub(super) fn finding_tables(context: &Context) -> Vec<FindingTable> {
    let mut tables: Vec<_> =
        [false, true].into_iter().filter_map(|it| table(context, it)).collect();
    if let [honest, attacked] = &mut tables[..] {
        attacked.alerts.retain(|alert| !honest.alerts.contains(alert));
    }
    tables
}

fn place_of_block(view: &View, is_attacked: bool) -> Option<usize> {
    view.blocks.iter().position(|block| block.attack.is_some() == is_attacked)
}

fn table(context: &Context, is_attacked: bool) -> Option<FindingTable> {
    let Context { views, compared, .. } = context;
    views.iter().find_map(|view| place_of_block(view, is_attacked))?;
    let comparison =
        if is_attacked { compared.stated } else { compared.honest.unwrap_or(compared.stated) };

    let mut ids = Vec::new();
    let mut omitted_ids = Vec::new();
    let mut reasons = Vec::new();
    let mut columns = Vec::new();
    for (set, view) in (1..).zip(views) {
        let Some(at) = place_of_block(view, is_attacked) else {
            // This pair adds no rows, but fills those of the others.
            columns.push(compared.block(comparison, [0, set], is_attacked).findings);
            continue;
        };

        let shown = &view.shown(MAX_ROWS)[at];
        ids.extend(shown.iter().map(|finding| &finding.quantity.id));
        reasons.extend(view.describe_missing_credit(shown));
        columns.push(view.blocks[at].findings.clone());

        for finding in compared.all_findings([0, set]) {
            if finding.attack.is_some() == is_attacked {
                omitted_ids.push(finding.quantity.id);
            }
        }
    }
    omitted_ids.retain(|id| !ids.contains(&id));

    let has_honest_base = is_attacked && compared.honest.is_some();
    let base = if has_honest_base { "now, without the attack = 100" } else { "now = 100" };
    let cells = |id: &String| columns.iter().map(|findings| findings.get(id).cloned()).collect();
    Some(FindingTable {
        attack: if is_attacked { attack_clause(&compared.scenarios) } else { None },
        rows: distinct(ids).into_iter().filter_map(|id| row(cells(id), base)).collect(),
        omitted_rows: distinct(omitted_ids).iter().filter_map(|id| row(cells(id), base)).collect(),
        note: distinct(reasons).join(" "),
        alerts: compared.alerts(comparison, &context.sets().collect::<Vec<_>>()),
    })
}

/// Returns the row of one quantity, given its finding for each further rule set. `base` is the note
/// on an index.
fn row(mut findings: Vec<Option<Finding>>, base: &str) -> Option<ListedFinding> {
    // The columns share the level of the first rule set, so either all are an index or none is.
    if findings.iter().flatten().any(|it| it.base.is_none()) {
        findings.iter_mut().flatten().for_each(|it| it.base = None);
    }

    let first = findings.iter().flatten().next()?;
    let is_index = first.quantity.scale == Scale::Index && first.base.is_some();
    let cell = |it: &Finding| [it.levels()[1].clone(), describe_worth(it)];
    Some(ListedFinding {
        label: capital(&first.quantity.label),
        note: if is_index { base.to_owned() } else { String::new() },
        now: first.levels()[0].clone(),
        others: findings.iter().map(|it| it.as_ref().map(cell).unwrap_or_default()).collect(),
    })
}

/// Returns the remark on a finding, after its side. A lead without credit is no gain, but a risk that
/// rises is still a drawback.
pub(super) fn describe_worth(finding: &Finding) -> String {
    let remark = finding.remark();
    let side = match finding.is_gain() {
        Some(true) if finding.counts() && finding.no_credit.is_none() => "a gain",
        Some(false) if finding.counts() => "a drawback",
        _ => return remark,
    };
    if remark.is_empty() { side.to_owned() } else { format!("{side}; {remark}") }
}
