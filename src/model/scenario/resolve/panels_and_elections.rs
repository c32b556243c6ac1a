//! Resolves drawn panels and elected seats.

use super::Resolver;
use super::routes::Participants;
use crate::scenario::file::{BodyFile, DrawnFile, Length};
use folkmoot_base::rules::election::{Election, Recall};

impl Resolver<'_, '_> {
    /// A panel of more than there are to draw from has fewer seats than its author thinks.
    pub(super) fn check_panel_sizes(&mut self, seats: &Participants) {
        for body in seats.bodies {
            let there = body.members(seats.groups);
            if let Some(drawn) = body.drawn.filter(|drawn| self.is_fully_parsed && *drawn > there && there > 0) {
                let message = format!("{drawn} seats are drawn from {there} members: all of them sit, and no more");
                self.warn(&format!("bodies.{}.drawn.seats", body.name), message, format!("draw at most {there}"));
            }
        }
    }

    /// Seats of a panel.
    pub(super) fn resolve_panel_size(&mut self, body: &str, drawn: &DrawnFile, whole: &BodyFile) -> u32 {
        let path = format!("bodies.{body}.drawn");
        self.check_positive(&format!("{path}.seats"), "seat", Some(drawn.seats), "");
        if whole.elected.is_some() {
            self.error_hint(&path, "a body is drawn or elected, not both", "remove one of the two");
        }
        if whole.meets.as_ref().is_some_and(|meets| meets.quorum.is_some()) {
            let hint = "remove `quorum`: a new panel is drawn for every proposal";
            self.error_hint(&format!("bodies.{body}.meets.quorum"), "the meetings of a panel have no quorum of their own", hint);
        }
        drawn.seats
    }

    /// How seats are filled.
    pub(super) fn resolve_election(&mut self, body: &str, elected: &Election<String, Length>) -> Election {
        let path = format!("bodies.{body}.elected");
        self.check_positive(&format!("{path}.seats"), "seat", Some(elected.seats), "");
        self.check_positive(&format!("{path}.terms"), "term", elected.terms, "omit `terms` for no term limit");
        let recall = elected.recall.as_ref().map(|recall| {
            if recall.share.num == 0 {
                let hint = "omit `recall` if members cannot be recalled";
                self.error_hint(&format!("{path}.recall.share"), "expected a share above 0, found 0", hint);
            }
            Recall { share: recall.share, every: self.positive_ticks(&format!("{path}.recall.every"), recall.every) }
        });
        Election {
            by: self.body_id(&format!("{path}.by"), &elected.by),
            seats: elected.seats,
            term: self.positive_ticks(&format!("{path}.term"), elected.term),
            ballot: elected.ballot,
            terms: elected.terms,
            recall,
        }
    }
}
