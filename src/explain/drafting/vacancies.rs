//! Finds stages that turnover is likely to lock, because nobody replaces those who leave.

use super::stage_context::{SeatHolder, StageContext};
use super::{RARE_EVENT_SHARE, length};
use folkmoot_base::format::whole_percent;
use folkmoot_base::math::exp;
use folkmoot_base::rules::{Asks, Defect, Flaw, Verdict};
use folkmoot_base::stats::binomial;
use folkmoot_base::text::counted;
use folkmoot_engine::scenario::{Group, Scenario};
use folkmoot_engine::world::World;

/// Larger bodies are not checked, because the check takes quadratic time.
const MAX_SEATS: usize = 50;

/// Reports a stage that will probably have too few members to pass anything before the run ends.
pub(super) fn defect(world: &World, context: &StageContext) -> Option<Defect> {
    let scenario = context.scenario;
    let body = context.body().filter(|body| body.elected.is_none())?;
    let seats = context.holders(world);
    if seats.len() > MAX_SEATS || context.stage().mechanism.asks() == Asks::Objection {
        return None;
    }

    let group_of = |seat: &SeatHolder| &scenario.groups[scenario.group_of(seat.1)];
    let chance_of = |seat: &SeatHolder| chance_to_leave_for_good(scenario, group_of(seat));
    let (leavers, others): (Vec<SeatHolder>, Vec<SeatHolder>) =
        seats.iter().partition(|seat| chance_of(seat) > 0.0);

    let is_locked_without = |n_gone: &usize| {
        let left = [&leavers[*n_gone..], &others].concat();
        left.is_empty() || context.verdict(&left, |_| Some(true)) != Verdict::Pass
    };
    // A stage that can pass nothing from the start has a warning of its own.
    let n_gone = (0..=leavers.len()).find(is_locked_without).filter(|n| *n > 0)?;

    let mean_chance = leavers.iter().map(chance_of).sum::<f64>() / leavers.len() as f64;
    let by_number = binomial::probabilities(leavers.len() as u32, mean_chance.min(1.0 - 1e-9));
    let chance: f64 = by_number[n_gone..].iter().sum();
    if chance < RARE_EVENT_SHARE {
        return None;
    }

    let message = format!(
        "stage `{}` can pass nothing once `{}` has lost {}, and nobody replaces those who leave: the chance is {} within {}",
        context.stage().name,
        body.name,
        counted(n_gone as u32, "member"),
        whole_percent(chance),
        length(scenario, scenario.horizon.0.into()),
    );
    let group = &group_of(&leavers[0]).name;
    let hint = format!(
        "give `{group}` the time that it takes to fill a seat: `replaced_after = \"2 months\"`"
    );
    Some(Defect::new(Flaw::UnfilledSeats, context.path("name"), message, hint))
}

/// Returns the chance that turnover takes a member of a group within a run; 0 if others come.
fn chance_to_leave_for_good(scenario: &Scenario, group: &Group) -> f64 {
    let membership = &group.membership;
    match membership.turnover {
        Some(rate) if membership.replaced_after.is_none() && membership.joins.is_none() => {
            1.0 - exp(-rate.per_day() * scenario.clock.days(scenario.horizon))
        }
        _ => 0.0,
    }
}
