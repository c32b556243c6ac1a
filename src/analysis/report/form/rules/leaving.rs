//! The line on leaving, which sets the notice against the time from the last vote to the payment.

use super::{NO_SUCH_DECISION, RowWays, pays_out};
use crate::report::form::rule_lines::join_rows;
use crate::report::form::{FormCell, FormLine, Subject};
use folkmoot_base::format::percent;
use folkmoot_base::text::exact_part;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::row_way::RowWay;
use folkmoot_explain::leaving::{Escape, Grace, has_refund, time_to_leave};
use folkmoot_explain::words::length;

const LABEL: &str = "An outvoted funder can leave with a refund before the request is paid";

pub(super) fn line(sets: &[&Scenario], rows: &[RowWays]) -> Option<FormLine> {
    let rows: Vec<&RowWays> = rows.iter().filter(|it| pays_out(sets, it.row)).collect();
    if rows.is_empty() || !sets.iter().any(|set| has_refund(set)) {
        return None;
    }

    let mut cells = Vec::new();
    for (at, scenario) in sets.iter().enumerate() {
        let by_row: Vec<_> = rows.iter().map(|it| (cell(it.by_set[at].as_ref()), it.row)).collect();
        cells.push(join_rows(scenario, &by_row));
    }

    let about = rows.iter().map(|it| Subject::of_row(it.row)).collect();
    Some(FormLine {
        about,
        heading: "Leaving".into(),
        ..FormLine::new("leaves_in_time", LABEL, cells)
    })
}

/// Returns the cell of one row. Its value is 1 if there is a way to leave in time, and otherwise 0.
fn cell(way: Option<&RowWay>) -> FormCell {
    let Some(way) = way else { return FormCell::of_text(NO_SUCH_DECISION) };
    let scenario = way.world.scenario();
    if !has_refund(scenario) {
        return FormCell { note: "leavers get no refund".into(), ..FormCell::of_value(0.0, "no") };
    }
    let Some(grace) = Grace::of(&way.kind.route, way.cost) else { return FormCell::not_computed() };

    let cell = match grace.escape(scenario).map(|escape| conditions(scenario, grace, escape)) {
        None => FormCell::of_value(0.0, "no"),
        Some(conditions) if conditions.is_empty() => FormCell::of_value(1.0, "yes"),
        Some(conditions) => FormCell::of_value(1.0, format!("only {}", conditions.join(", and "))),
    };

    let notice = time_to_leave(scenario);
    let [wait, time] = [grace.stated, notice].map(|ticks| length(scenario.clock, ticks));
    let note = match (grace.stated.0, notice.0) {
        (0, _) => "the money is committed as soon as it is approved".to_owned(),
        (_, 0) => format!("the payment waits {wait}, and leaving needs no notice"),
        _ => format!("the payment waits {wait}, and leaving takes {time}"),
    };
    FormCell { note, ..cell }
}

/// Lists what a way to leave depends on, each to follow "only".
fn conditions(scenario: &Scenario, grace: Grace, escape: Escape) -> Vec<String> {
    let exit = &scenario.organisation.exit;
    let protest = |share: f64| format!("if at least {} protest", percent(share));

    let mut conditions = match escape {
        Escape::Notice { needs_open_window } => conditions_of_notice(scenario, needs_open_window),
        Escape::NoticeDuringProtest(share) => {
            [vec![protest(share)], conditions_of_notice(scenario, exit.window.is_some())].concat()
        }
        Escape::RageQuit(share) => vec![protest(share)],
    };
    if grace.is_skipped_if_urgent {
        conditions.push("if the request is not urgent".to_owned());
    }
    if exit.penalty.num > 0 {
        conditions.push(format!("at a penalty of {}", percent(exit.penalty.value())));
    }
    conditions
}

fn conditions_of_notice(scenario: &Scenario, needs_open_window: bool) -> Vec<String> {
    let exit = &scenario.organisation.exit;

    let mut conditions = Vec::new();
    if exit.lock_up.0 > 0 {
        conditions.push(format!("after the first {}", length(scenario.clock, exit.lock_up)));
    }
    if needs_open_window {
        conditions.push("at the times when notice can be given".to_owned());
    }
    if let Some(fork) = exit.fork {
        conditions
            .push(format!("if more than {} of the money leaves together", exact_part(fork.above)));
    }
    if exit.bound_by_yes {
        conditions.push("without a yes vote on another open request".to_owned());
    }
    conditions
}
