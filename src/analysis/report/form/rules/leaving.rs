//! The line on leaving, which sets the notice against the time from the last vote to the payment.

use super::{NO_SUCH_DECISION, RowWays, pays_out};
use crate::report::form::rule_lines::join_rows;
use crate::report::form::{FormCell, FormLine, Subject};
use folkmoot_base::format::percent;
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::rules::route::{MainWay, Visit};
use folkmoot_base::rules::{Asks, Ending, Stage, Step, route};
use folkmoot_base::units::Ticks;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::row_way::RowWay;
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

fn has_refund(scenario: &Scenario) -> bool {
    scenario.organisation.exit.takes != Takes::Nothing
        && scenario.groups.iter().any(|it| it.is_funder())
}

fn cell(way: Option<&RowWay>) -> FormCell {
    let Some(way) = way else { return FormCell::of_text(NO_SUCH_DECISION) };
    let scenario = way.world.scenario();
    if !has_refund(scenario) {
        return FormCell { note: "leavers get no refund".into(), ..FormCell::of_text("no") };
    }
    let Some(delay) = least_delay(way) else { return FormCell::not_computed() };

    let exit = &scenario.organisation.exit;
    let time = |ticks| length(scenario.clock, ticks);
    let notice = exit.fork.map_or(exit.notice.length, |fork| fork.window);
    let is_in_time = delay.0 > 0 && notice <= delay;

    // A protest can hold a payment back, for a time that depends on who joins it.
    if !is_in_time && scenario.organisation.protest.is_some() {
        return FormCell::not_computed();
    }

    let mut conditions = Vec::new();
    if exit.lock_up.0 > 0 {
        conditions.push(format!("after the first {}", time(exit.lock_up)));
    }
    if exit.window.is_some_and(|it| notice.0 + it.every.0.saturating_sub(it.lasts.0) > delay.0) {
        conditions.push("at the times when notice can be given".to_owned());
    }
    if exit.fork.is_some() {
        conditions.push("if enough leave together".to_owned());
    }

    if exit.bound_by_yes {
        conditions.push("without a yes vote on another open request".to_owned());
    }
    if exit.penalty.num > 0 {
        conditions.push(format!("at a penalty of {}", percent(exit.penalty.value())));
    }

    let text = match (is_in_time, conditions.is_empty()) {
        (false, _) => "no".to_owned(),
        (true, true) => "yes".to_owned(),
        (true, false) => format!("only {}", conditions.join(", and ")),
    };
    let note = match (delay.0, notice.0) {
        (0, _) => "the money is committed as soon as it is approved".to_owned(),
        (_, 0) => format!("the payment waits {}, and leaving needs no notice", time(delay)),
        _ => format!("the payment waits {}, and leaving takes {}", time(delay), time(notice)),
    };
    FormCell { note, ..FormCell::of_text(text) }
}

/// Returns the least time from the last vote to the payment, or from the request if nobody votes.
fn least_delay(way: &RowWay) -> Option<Ticks> {
    let votes = way.all_seats().filter(|seats| is_vote(seats.stage));
    let starts = votes.map(|seats| way.after(seats.id, Ending::Pass));
    let starts = starts.chain([route::begin(&way.kind.route, way.cost)]);
    starts.filter_map(|step| delay_from(way, step)).min()
}

/// Returns the least time from a step to the payment; `None` if a vote is still to come.
fn delay_from(way: &RowWay, step: Step) -> Option<Ticks> {
    let mut rest = MainWay::starting_with(&way.kind.route, step, way.cost);

    let mut delay = Ticks(0);
    for Visit { stage, .. } in rest.by_ref().filter(|visit| !visit.is_optional) {
        if is_vote(stage) {
            return None;
        }
        delay = delay + stage.mechanism.tempo(stage.at_meeting).soonest[Ending::Pass as usize]?;
    }
    (rest.next_step() == Step::Passed).then_some(delay)
}

fn is_vote(stage: &Stage) -> bool {
    !matches!(stage.mechanism.asks(), Asks::Nothing | Asks::Objection)
}
