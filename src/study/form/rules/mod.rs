//! The power balance that follows from the rules of the first day, without a simulation.
//!
//! ```text
//!   row --> its way under each rule set --+--> game --> the standing of each group
//!                                         +--> seats --> four counts for each step
//!                                         +--> delays --> whether a funder can leave in time
//!   row --> the rings of `stress` --> who could pay themselves, and how much
//! ```

mod groups;
mod leaving;
mod misuse;
mod standing;
mod step_cells;
mod steps;

use super::{FormCell, FormSection};
use crate::requests::demand::HonestDemand;
use crate::rights::row_way::{RowWay, seeded};
use folkmoot_base::format::distinct;
use folkmoot_model::control::CostBand;
use folkmoot_model::engine::Simulation;
use folkmoot_model::scenario::Scenario;
use folkmoot_model::story::authority::{AuthorityTable, Row, describe_band};

const NO_SUCH_DECISION: &str = "no such decision";

/// A row of who decides what, with its way under each rule set that has such requests.
struct RowWays<'w> {
    row: &'w Row,
    by_set: Vec<Option<RowWay<'w>>>,
}

pub(super) fn section(sets: &[&Scenario], table: &AuthorityTable) -> FormSection {
    let seeded: Vec<Scenario> = sets.iter().map(|set| seeded(set)).collect();
    let sets: Vec<&Scenario> = seeded.iter().collect();
    let starts: Vec<Simulation> = sets.iter().map(|set| Simulation::new(set, 0)).collect();

    let mut chosen = rows_in_question(&sets, table);
    let has_steps = !chosen.is_empty();
    if !has_steps {
        chosen.extend(row_with_most_money(&sets, table));
    }

    let mut rows = Vec::new();
    for row in chosen {
        let by_set = starts.iter().map(|start| RowWay::of(start.world(), row)).collect();
        rows.push(RowWays { row, by_set });
    }

    let mut lines = groups::lines(&sets, &rows);
    if has_steps {
        lines.extend(steps::lines(sets[0], &rows));
        lines.extend(misuse::lines(&sets, &rows));
    }
    lines.extend(leaving::line(&sets, &rows));

    let mut notes = Vec::new();
    if rows.iter().flat_map(|row| row.by_set.iter().flatten()).any(RowWay::allows_proxies) {
        notes.push("Proxies are allowed, but are left out of these counts.".to_owned());
    }

    let basis = if table.has_phases { "from the rules of the first day" } else { "from the rules" };
    FormSection { id: "rules", title: "Power balance".into(), basis: basis.into(), lines, notes }
}

/// Returns the changed rows. A single rule set has its paying rows, or all rows if none pays.
fn rows_in_question<'t>(sets: &[&Scenario], table: &'t AuthorityTable) -> Vec<&'t Row> {
    if sets.len() > 1 {
        return table.rows.iter().filter(|row| row.is_ever_changed()).collect();
    }

    let does_any_pay = table.rows.iter().any(|row| row.pays);
    table.rows.iter().filter(|row| row.pays || !does_any_pay).collect()
}

/// Returns the first of the rows in which most money is requested, under all rule sets together.
fn row_with_most_money<'t>(sets: &[&Scenario], table: &'t AuthorityTable) -> Option<&'t Row> {
    let demand = |set: &Scenario, row: &Row| {
        HonestDemand::of(set, row.band, &|it| set.kinds[it.kind.idx()].name == row.kind).money
    };
    let money = |row: &Row| sets.iter().map(|set| demand(set, row)).sum::<f64>();

    // A budget only moves money within the organisation, and would count it twice.
    let mut rows: Vec<&Row> = table.rows.iter().filter(|row| pays_out(sets, row)).collect();
    if rows.is_empty() {
        rows.extend(&table.rows);
    }
    rows.into_iter().min_by(|one, other| money(other).total_cmp(&money(one)))
}

/// Returns whether a row's requests can pay somebody under any rule set.
fn pays_out(sets: &[&Scenario], row: &Row) -> bool {
    let mut kinds = sets.iter().flat_map(|set| &set.kinds);
    !row.is_motion && kinds.any(|kind| kind.name == row.kind && kind.pays_out)
}

/// Returns each distinct key with its items, in the order of their first appearance.
fn gather<K: PartialEq, T>(all: impl IntoIterator<Item = (K, T)>) -> Vec<(K, Vec<T>)> {
    let mut gathered: Vec<(K, Vec<T>)> = Vec::new();
    for (key, item) in all {
        match gathered.iter_mut().find(|(known, _)| *known == key) {
            Some((_, items)) => items.push(item),
            None => gathered.push((key, vec![item])),
        }
    }
    gathered
}

/// Names some rows, and joins the adjacent bands of a kind.
pub(super) fn name_rows(scenario: &Scenario, rows: &[&Row]) -> String {
    let mut joined: Vec<Row> = Vec::new();
    for &row in rows {
        match joined.last_mut() {
            Some(last) if last.kind == row.kind && last.band.at_most == row.band.above => {
                last.band = CostBand { above: last.band.above, at_most: row.band.at_most };
                last.costs = describe_band(scenario, last.band);
            }
            _ => joined.push(row.clone()),
        }
    }
    joined.iter().map(Row::label).collect::<Vec<_>>().join("; ")
}

/// Joins the cells of several rows into one, which names the rows if their texts differ.
fn join_rows(scenario: &Scenario, cells: &[(FormCell, &Row)]) -> FormCell {
    let notes = cells.iter().map(|(cell, _)| cell.note.as_str()).filter(|note| !note.is_empty());
    let note = distinct(notes).join("; ");

    let by_text = gather(cells.iter().map(|(cell, row)| (&cell.text, *row)));
    if by_text.len() == 1 {
        return FormCell { note, ..cells[0].0.clone() };
    }

    let mut clauses = Vec::new();
    for (text, rows) in by_text {
        let text = format!("{}: {text}.", name_rows(scenario, &rows));
        clauses.push(super::Clause { text, is_changed: false });
    }
    FormCell { note, ..FormCell::of_clauses(clauses) }
}
