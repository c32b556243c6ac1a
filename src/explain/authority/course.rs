//! Where the endings of a stage lead, in the one spelling that all equal routes share.
//!
//! A file can say `continue` where another escalates to the next stage, and `accept` where another
//! limits the later stages by cost. Words and comparisons start from here, so that they treat such
//! files alike.

use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{self, Ending, MainWay, Next, Route, Stage, Step};
use folkmoot_base::units::{Money, StageId};
use folkmoot_engine::scenario::Scenario;

/// A route as the requests of one cost meet it.
pub(crate) struct Course<'r> {
    route: &'r Route,
    cost: Money,
    /// The stages of a request that passes each of them.
    pub main: Vec<Waypoint>,
}

/// A stage on the main way, or on a branch that leads off it.
#[derive(Clone, Copy)]
pub(crate) struct Waypoint {
    pub id: StageId,
    is_optional: bool,
    /// Where a reader expects a request to go next: to the stage that is described next.
    onward: Step,
}

impl Waypoint {
    pub(crate) fn has_later_stages(self) -> bool {
        self.onward.stage().is_some()
    }
}

impl<'r> Course<'r> {
    pub(crate) fn of(route: &'r Route, cost: Money) -> Course<'r> {
        Course { route, cost, main: waypoints(route::if_all_pass(route, cost), &|_| false) }
    }

    /// Returns a stage of the main way; `None` for any other.
    pub(crate) fn on_main_way(&self, id: StageId) -> Option<Waypoint> {
        self.main.iter().copied().find(|waypoint| waypoint.id == id)
    }

    /// Returns the stages that a request passes after it leaves `from` by `step`, until it ends,
    /// rejoins the main way, or comes to one of the `known` stages.
    pub(crate) fn branch(&self, from: Waypoint, step: Step, known: &[StageId]) -> Vec<Waypoint> {
        let is_end = |id| known.contains(&id) || self.on_main_way(id).is_some();
        let mut branch = waypoints(MainWay::starting_with(self.route, step, self.cost), &is_end);
        if let Some(last) = branch.last_mut() {
            last.onward = from.onward;
        }
        branch
    }

    /// Returns where a request goes after an ending, once its revisions are used up.
    pub(crate) fn after(&self, id: StageId, ending: Ending) -> Step {
        route::advance(self.route, id, ending, self.cost, u8::MAX)
    }

    pub(crate) fn is_advice(&self, id: StageId) -> bool {
        route::is_advice(self.route, id, self.cost)
    }

    /// Returns whether neither a stage nor a protest can stop a request.
    pub(crate) fn needs_no_approval(&self, scenario: &Scenario) -> bool {
        scenario.organisation.protest.is_none() && !self.can_be_stopped()
    }

    /// Returns whether any members can end a request without its approval.
    fn can_be_stopped(&self) -> bool {
        let can_stop = |id: StageId| {
            let stage = &self.route[id.idx()];
            let stops = |ending| {
                let next = self.after(id, ending);
                stage.can_end(ending) && next.stage().is_none() && next != Step::Passed
            };
            stage.mechanism.asks() != Asks::Nothing
                && (stops(Ending::Block) || stops(Ending::Lapse))
        };
        route::reachable(self.route, self.cost).into_iter().any(can_stop)
    }

    /// Returns a stage with its endings respelled.
    ///
    /// `Continue` then means that the request goes on as the reader expects, and `Accept` that it
    /// passes without the later stages. Any other stage is reached by `Escalate`. An ending that
    /// the stage cannot have is `Reject`.
    pub(crate) fn respelled(&self, waypoint: Waypoint) -> Stage {
        let stage = &self.route[waypoint.id.idx()];
        let respell = |ending: Ending, written: Next| match self.after(waypoint.id, ending) {
            _ if !stage.can_end(ending) => Next::Reject,
            Step::Rejected | Step::Lapsed => Next::Reject,
            Step::Revise(..) | Step::Withdrawn => written,
            step if route::is_same_place(self.route, step, waypoint.onward) => Next::Continue,
            Step::Passed => Next::Accept,
            Step::Enter(target) | Step::Escalate(target) => Next::Escalate(target),
        };

        Stage {
            on_pass: respell(Ending::Pass, stage.on_pass),
            on_block: respell(Ending::Block, stage.on_block),
            on_lapse: respell(Ending::Lapse, stage.on_lapse),
            optional: if waypoint.is_optional { stage.optional } else { None },
            ..stage.clone()
        }
    }
}

/// Follows a way up to the first stage that `is_end`.
fn waypoints(mut way: MainWay, is_end: &dyn Fn(StageId) -> bool) -> Vec<Waypoint> {
    let mut all = Vec::new();
    while let Some(visit) = way.next() {
        if is_end(visit.id) {
            break;
        }
        all.push(Waypoint {
            id: visit.id,
            is_optional: visit.is_optional,
            onward: way.next_step(),
        });
    }
    all
}
