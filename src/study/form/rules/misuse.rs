//! The lines on misuse: the fewest who could pay themselves, and what the limits allow them.

use super::{NO_SUCH_DECISION, RowWays, gather, name_rows, pays_out};
use crate::form::{FormCell, FormLine, Subject};
use crate::quantity::Scale;
use crate::rights::row_way::RowWay;

use crate::rights::step_counts::{Fewest, StepCounts};
use crate::stress::{Ring, Rings};
use folkmoot_base::format::{count, exact_money};
use folkmoot_base::units::Money;
use folkmoot_model::control::Total;
use folkmoot_model::scenario::{Period, Scenario};
use folkmoot_model::story::authority::Row;
use folkmoot_model::story::period_in_words;
use std::cmp::Reverse;

const DAYS_PER_YEAR: f64 = 365.0;

pub(super) fn lines(sets: &[&Scenario], all_rows: &[RowWays]) -> Vec<FormLine> {
    let rows: Vec<&RowWays> = all_rows.iter().filter(|it| pays_out(sets, it.row)).collect();
    if rows.is_empty() {
        return Vec::new();
    }

    let kinds: Vec<&str> = rows.iter().map(|it| it.row.kind.as_str()).collect();
    let rings: Vec<Rings> = sets.iter().map(|set| Rings::of_kinds(set, &kinds)).collect();

    let mut people = Vec::new();
    let mut limits = Vec::new();
    for RowWays { row, by_set } in rows {
        let cells = by_set.iter().zip(&rings).map(|(way, rings)| cells(row, way.as_ref(), rings));
        let (who, how_much): (Vec<FormCell>, Vec<FormCell>) = cells.unzip();
        people.push((who, *row));
        limits.push((how_much, *row));
    }

    let mut lines = Vec::new();
    for (id, label, by_row) in [
        ("smallest_ring", "Fewest who could pay themselves, against all others", people),
        ("limits_allow", "What the limits allow them in a year", limits),
    ] {
        for (cells, same) in gather(by_row) {
            lines.push(FormLine {
                about: same.iter().map(|row| Subject::of_row(row)).collect(),
                heading: "Misuse".into(),
                note: name_rows(sets[0], &same),
                ..FormLine::new(id, label, cells)
            });
        }
    }
    lines
}

/// Returns the cell on the smallest ring of a row, and the cell on its limits.
fn cells(row: &Row, way: Option<&RowWay>, rings: &Rings) -> (FormCell, FormCell) {
    let Some(way) = way else {
        return (FormCell::of_text(NO_SUCH_DECISION), FormCell::of_text(NO_SUCH_DECISION));
    };

    let floor = row.band.above.unwrap_or_default();
    let mut own: Vec<&Ring> = rings.all.iter().collect();
    own.retain(|ring| ring.kind == row.kind && ring.band.contains(way.cost));
    own.retain(|ring| ring.totals.largest_cost.is_none_or(|most| most > floor));

    let against_all = own.iter().copied().find(|ring| !ring.needs_silence());
    if let Some(ring) = splitting_ring(row, rings, against_all) {
        let who = splitting_cell(row, way, ring, &own);
        return (who, limits_cell(way.world.scenario(), row, ring, &own));
    }

    let is_uncounted = rings.uncounted.contains(&row.kind);
    let Some(smallest) = own.first() else {
        // Only a limit shows that no ring exists, and not just that none was found.
        let is_barred = |source| way.world.scenario().bars_all_above(source, Some(floor));
        if way.streams.is_empty() || !way.streams.iter().all(|it| is_barred(it.source)) {
            return (FormCell::not_computed(), FormCell::not_computed());
        }
        return (FormCell::of_text("nobody"), FormCell::of_value(0.0, "nothing"));
    };

    let mut who = match against_all {
        Some(ring) => FormCell::of_value(ring.n_members().into(), describe_ring(way, ring)),
        None if is_uncounted => FormCell::not_computed(),
        None => FormCell::of_text("nobody"),
    };

    let mut notes = Vec::new();
    if smallest.needs_silence() {
        notes.push(format!("{}{}", smallest.people, smallest.describe_condition()));
    }
    notes.extend(describe_thin_meeting(way, smallest));
    who.note = notes.join("; ");

    (who, limits_cell(way.world.scenario(), row, against_all.unwrap_or(smallest), &own))
}

/// Returns the smallest ring that can take a sum of a row's size within one period of its totals,
/// by splitting the sum into cheaper requests; `None` if it is no smaller than the row's own ring.
fn splitting_ring<'r>(row: &Row, rings: &'r Rings, own: Option<&Ring>) -> Option<&'r Ring> {
    let floor = row.band.above?;
    let can_split = |ring: &Ring| {
        ring.kind == row.kind
            && !ring.needs_silence()
            && ring.largest_request().is_some_and(|most| Money(0) < most && most <= floor)
            && ring.totals.all.iter().all(|total| total.amount > floor)
    };
    // The rules do not say what a refilled wallet holds, so it compares only with another one.
    let has_open_wallet = |ring: &Ring| ring.totals.has_wallet && ring.totals.allowed.is_none();

    let mut able: Vec<&Ring> = rings.all.iter().filter(|ring| can_split(ring)).collect();
    able.retain(|ring| own.is_none_or(|own| ring.n_members() < own.n_members()));
    able.retain(|ring| !has_open_wallet(ring) || own.is_some_and(has_open_wallet));
    able.into_iter()
        .min_by_key(|ring| (ring.n_members(), Reverse((ring.allowed(), ring.largest_request()))))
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

    let mut notes = Vec::new();
    notes.extend(describe_thin_meeting(way, ring));
    if !sizes.is_empty() {
        notes.push(format!("without splitting it takes {}", sizes.join(", or ")));
    }

    let text = format!("{}, by splitting requests", describe_ring(way, ring));
    FormCell { note: notes.join("; "), ..FormCell::of_value(ring.n_members().into(), text) }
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

/// Says what absences from a meeting change, since a ring is counted as if everybody attended.
fn describe_thin_meeting(way: &RowWay, ring: &Ring) -> Option<String> {
    if ring.n_members() == 1 || !ring.needs_meeting {
        return None;
    }

    let steps: Vec<_> = way.all_seats().filter(|seats| way.is_main(seats.id)).collect();
    let meetings = steps.iter().filter(|seats| seats.stage.at_meeting);
    let counts =
        meetings.map(|it| StepCounts::of(it)).find(|it| it.at_lowest_turnout != it.to_approve)?;

    // The count of a step is that of the ring only if the ring needs nothing else.
    let is_whole_way = steps.iter().all(|it| (it.id, it.body) == (steps[0].id, steps[0].body))
        && !steps[0].stage.recuses_proposer
        && way.kind.admission.holding.is_none()
        && counts.to_approve == Fewest::Members(ring.n_members());
    match counts.at_lowest_turnout {
        Fewest::Members(n) if is_whole_way => Some(format!("{} at the lowest turnout", count(n))),
        Fewest::Members(_) if steps.iter().all(|it| !it.stage.recuses_proposer) => {
            // The ring must carry every step, so the hardest one gives a lower bound.
            let needed =
                steps.iter().filter(|it| it.stage.optional.is_none() && !way.is_advice(it.id));
            let fewest = needed.filter_map(|it| match StepCounts::of(it).at_lowest_turnout {
                Fewest::Members(n) => Some(n),
                Fewest::Impossible | Fewest::NotComputed => None,
            });
            let n = fewest.max().filter(|n| *n < ring.n_members())?;
            Some(format!("perhaps fewer if others miss a meeting, but at least {}", count(n)))
        }
        _ => Some("perhaps fewer if others miss a meeting".to_owned()),
    }
}

/// Returns the cell on the limits of a ring. Its note has each larger ring that is allowed more, so
/// that a rule which only removes the smallest ring does not seem to lift a limit.
///
/// * `own`: the rings of the row, the smallest first.
fn limits_cell(scenario: &Scenario, row: &Row, ring: &Ring, own: &[&Ring]) -> FormCell {
    let mut cell = limits_of_ring(scenario, row, ring);
    let mut most = ring.bound_on_row();
    for larger in own.iter().filter(|it| !it.needs_silence()) {
        if larger.bound_on_row() <= most {
            continue;
        }
        most = larger.bound_on_row();

        let people = match larger.n_members() {
            n_members if n_members == ring.n_members() => larger.people.clone(),
            n_members => format!("{} people", count(n_members)),
        };
        let separator = if cell.note.is_empty() { "" } else { "; " };
        let limits = limits_of_ring(scenario, row, larger).text;
        cell.note += &format!("{separator}for {people}: {limits}");
    }
    cell
}

fn limits_of_ring(scenario: &Scenario, row: &Row, ring: &Ring) -> FormCell {
    let exact = |amount| exact_money(&scenario.currency, amount);
    let totals = &ring.totals;

    let mut notes = Vec::new();
    let cell = match totals.all.iter().min_by_key(|total| in_a_year(total)) {
        None if totals.has_wallet => FormCell::of_text("all that is in the account that pays"),
        None => FormCell::of_text("no limit"),
        Some(total) => {
            let yearly = in_a_year(total);
            let text = match total.period {
                None => format!("{}, never renewed", exact(yearly)),
                Some(period) if yearly == total.amount => {
                    format!("{} {}", exact(yearly), period_in_words(period))
                }
                Some(period) => {
                    notes.push(format!("{} {}", exact(total.amount), period_in_words(period)));
                    let money = Scale::Money(scenario.currency.clone());
                    format!("about {} a year", money.level(yearly.major(), None, 0))
                }
            };
            FormCell::of_value(yearly.major(), text)
        }
    };

    if let Some(most) = ring.largest_request()
        && row.band.at_most.is_none_or(|top| most < top)
        && totals.all.iter().all(|total| most < total.amount)
    {
        notes.push(if row.band.above.is_some_and(|floor| most <= floor) {
            format!("in parts of at most {}", exact(most))
        } else {
            format!("at most {} a request", exact(most))
        });
    }
    if totals.refers {
        notes.push("more needs a further step".to_owned());
    }
    FormCell { note: notes.join("; "), ..cell }
}

/// Returns what a total allows in a mean year. All of a longer period's sum can go in one year.
fn in_a_year(total: &Total) -> Money {
    let days = match total.period {
        Some(Period::Fixed(length) | Period::Rolling(length)) => length.in_days(),
        Some(Period::Calendar(per, _)) => per.mean_days(),
        None => return total.amount,
    };
    Money((total.amount.0 as f64 * (DAYS_PER_YEAR / days).max(1.0)).round() as u64)
}
