//! Whose spending limits apply to a proposal, by the way that it took.

use super::route::{self, Decider, Step};
use super::{Asks, Ending, Route, Stage};
use crate::units::{BodyId, Money, StageId};

/// The bodies whose limits apply to a proposal. Only a later vote or consent in its favour lifts
/// the limit of a body.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Approvers {
    /// The last body that voted for the proposal or consented, or else the first that did not
    /// object.
    pub approved: Option<BodyId>,
    /// The last body after `approved` that the proposal got past without approval, as by a missed
    /// quorum.
    pub passed_over: Option<BodyId>,
}

impl Approvers {
    /// Returns the approvers after `stage` has ended with `ending`. `own` is the proposing team's
    /// body.
    pub fn after(self, stage: &Stage, own: BodyId, ending: Ending) -> Approvers {
        let body = stage.decider.body(own);
        match (stage.mechanism.asks(), ending) {
            (Asks::Nothing, _) => self,
            (Asks::Objection, _) if self.approved.is_some() => self,
            (Asks::Objection, Ending::Pass) => Approvers { approved: body, ..self },
            (_, Ending::Pass) => Approvers { approved: body, passed_over: None },
            _ => Approvers { passed_over: body.or(self.passed_over), ..self },
        }
    }

    /// Returns the approvers of a proposal that takes `step` and then passes every remaining stage.
    /// `own` is the proposing team's body.
    pub fn at_the_end(
        mut self,
        route: &Route,
        mut step: Step,
        own: BodyId,
        cost: Money,
    ) -> Approvers {
        while let Step::Enter(stage) | Step::Escalate(stage) = step {
            self = self.after(&route[stage.idx()], own, Ending::Pass);
            step = route::advance(route, stage, Ending::Pass, cost, u8::MAX);
        }
        self
    }

    /// Returns whether the limit of a body applies.
    pub fn includes(self, body: BodyId) -> bool {
        self.approved == Some(body) || self.passed_over == Some(body)
    }
}

/// Returns the stage to which the body's first stage in a route refers proposals above the body's
/// limit; `None` if there is no such referral.
pub fn stage_beyond(route: &Route, body: BodyId) -> Option<StageId> {
    route.iter().find(|stage| stage.decider == Decider::Body(body))?.beyond
}
