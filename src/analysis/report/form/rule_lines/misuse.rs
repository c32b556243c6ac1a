//! The lines on misuse: the fewest who could pay themselves, and what the limits allow them.

use crate::report::form::rules::rings::{PayingRow, RowRings, limits_of_ring};
use crate::report::form::rules::{NO_SUCH_DECISION, gather, name_rows};
use crate::report::form::{FormCell, FormLine, Subject};
use folkmoot_explain::authority::row_way::RowWay;

use crate::stress::Ring;
use folkmoot_base::format::count;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::Row;

pub(in crate::report::form) fn lines(scenario: &Scenario, rows: &[PayingRow]) -> Vec<FormLine> {
    let mut people = Vec::new();
    let mut unopposed = Vec::new();
    let mut limits = Vec::new();
    for PayingRow { row, by_set } in rows {
        let cells = by_set.iter().map(|rings| cells(row, rings.as_ref()));
        let (who, how_much): (Vec<FormCell>, Vec<FormCell>) = cells.unzip();
        if by_set
            .iter()
            .flatten()
            .any(|rings| rings.own.first().is_some_and(|it| it.needs_silence()))
        {
            unopposed.push((by_set.iter().map(|it| unopposed_cell(it.as_ref())).collect(), *row));
        }
        people.push((who, *row));
        limits.push((how_much, *row));
    }

    let mut lines = Vec::new();
    for (id, label, by_row) in [
        ("smallest_ring", "Fewest who could pass their own request, against all others", people),
        (
            "smallest_unopposed_ring",
            "Fewest who could pass their own request, if the others stay away",
            unopposed,
        ),
        ("limits_allow", "What the limits allow them in a year", limits),
    ] {
        for (cells, same) in gather(by_row) {
            lines.push(FormLine {
                about: same.iter().map(|row| Subject::of_row(row)).collect(),
                heading: "Misuse".into(),
                note: name_rows(scenario, &same),
                ..FormLine::new(id, label, cells)
            });
        }
    }
    lines
}

/// Returns the cell on the smallest ring of a row, and the cell on its limits.
fn cells(row: &Row, rings: Option<&RowRings>) -> (FormCell, FormCell) {
    let Some(rings @ RowRings { way, own, .. }) = rings else {
        return (FormCell::of_text(NO_SUCH_DECISION), FormCell::of_text(NO_SUCH_DECISION));
    };
    if let Some(ring) = rings.splitting {
        return (splitting_cell(row, way, ring, own), limits_cell(rings, row, ring));
    }

    let Some(smallest) = own.first() else {
        if rings.is_barred {
            return (FormCell::of_text("nobody"), FormCell::of_value(0.0, "nothing"));
        }
        return (FormCell::not_computed(), FormCell::not_computed());
    };

    let mut who = match rings.against_all() {
        Some(ring) => FormCell::of_value(ring.n_members().into(), describe_ring(way, ring)),
        None if rings.is_uncounted => FormCell::not_computed(),
        None => FormCell::of_text("nobody"),
    };

    if smallest.needs_silence() {
        who.note = format!("{}{}", smallest.people, smallest.describe_condition());
    }

    (who, limits_cell(rings, row, rings.against_all().unwrap_or(smallest)))
}

/// Returns the cell on the smallest ring that can pay one whole request, with or without the
/// silence of the others.
fn unopposed_cell(rings: Option<&RowRings>) -> FormCell {
    let Some(rings) = rings else { return FormCell::of_text(NO_SUCH_DECISION) };
    match rings.own.first() {
        Some(ring) => FormCell::of_value(ring.n_members().into(), count(ring.n_members())),
        None if rings.is_barred => FormCell::of_text("nobody"),
        None => FormCell::not_computed(),
    }
}

/// Returns the cell on a ring that splits the requests of a row. Its note counts `own`, the rings
/// that can pay one whole request, the smallest first.
fn splitting_cell(row: &Row, way: &RowWay, ring: &Ring, own: &[&Ring]) -> FormCell {
    let cheaper = RowWay::of(way.world, &Row { band: ring.band, ..row.clone() });
    let way = cheaper.as_ref().unwrap_or(way);

    let against_all = own.iter().find(|it| !it.needs_silence());
    let unopposed = own.first().filter(|it| it.needs_silence());
    let mut sizes = Vec::new();
    for whole in against_all.into_iter().chain(unopposed) {
        let bound = if whole.payers.is_proven { "" } else { "at most " };
        sizes.push(format!("{bound}{}{}", count(whole.n_members()), whole.describe_condition()));
    }

    let text = format!("{}, by splitting requests", describe_ring(way, ring));
    let mut cell = FormCell::of_value(ring.n_members().into(), text);
    if !sizes.is_empty() {
        cell.note = format!("without splitting it takes {}", sizes.join(", or "));
    }
    cell
}

fn describe_ring(way: &RowWay, ring: &Ring) -> String {
    // A proposer who may not vote need not hold the same seats as the others.
    let has_recusal = way.all_seats().any(|seats| seats.stage.recuses_proposer);
    let bound = if ring.payers.is_proven { "" } else { "at most " };
    match ring.n_members() {
        1 => format!("{}, alone", ring.people),
        _ if ring.parts.len() == 1 && !has_recusal => format!("{bound}{}", ring.people),
        n_members => format!("{bound}{} people, such as {}", count(n_members), ring.people),
    }
}

/// Returns the cell on the limits of a ring. Its note has each larger ring that is allowed more.
fn limits_cell(rings: &RowRings, row: &Row, ring: &Ring) -> FormCell {
    let mut cell = limits_of_ring(rings.way.world.scenario(), row, ring);
    for clause in rings.describe_larger_rings(row, ring) {
        let separator = if cell.note.is_empty() { "" } else { "; " };
        cell.note += &format!("{separator}{clause}");
    }
    cell
}
