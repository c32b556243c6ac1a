//! Describes the conditions on a body's seats, and who fills or stands in for a vacant one.

use super::TextRenderer;
use super::amendments::frequency;
use crate::scenario::{Body, Inactivity, Incompatibility};
use crate::story::words::{joined, list};
use folkmoot_base::text::{Prose, counted};
use folkmoot_base::units::BodyId;

impl TextRenderer<'_> {
    pub(super) fn eligibility_clause(&self, body: &Body) -> Prose {
        let rules = &body.eligibility;
        let names = |bodies: &[BodyId]| Vec::from_iter(bodies.iter().map(|id| self.the_body(*id)));
        let among = format!(
            "seat holders must come from {}, and stay only while they have a seat there",
            joined(&names(&rules.among), "or")
        );
        let limit = |limit: &Incompatibility| {
            format!("nobody holds more than {} in {} together", counted(limit.seats_at_most, "seat"), list(&names(&limit.with)))
        };
        let co_option = |by| {
            format!("in a by-election only {} can vote, and the winner serves until the next regular election", self.the_body(by))
        };
        Prose::default()
            .and_any(body.elected.and_then(|elected| elected.co_opted_by).map(co_option))
            .and_if(!rules.among.is_empty(), among)
            .and_any(rules.incompatible.as_ref().map(limit))
            .and_any(rules.deputy.map(|deputy| {
                format!("while nobody can act in it, or where all must stand aside, its powers pass to {}", self.the_body(deputy))
            }))
            .then(rules.inactive.map(|rule| inactivity_clause(rule, body.meets.is_some())))
    }
}

fn inactivity_clause(Inactivity { after, asks, returns }: Inactivity, has_meetings: bool) -> Prose {
    Prose::default()
        .and_any(after.map(|after| format!("a member who has taken no part for {after} becomes inactive at the next absence")))
        .and_any(asks.map(|rate| format!("each member asks to become inactive {}", frequency(rate.per_day()))))
        .and("an inactive member can neither vote nor propose, and does not count towards a quorum")
        .and_if(has_meetings, "attending a meeting makes a member active again from the next day")
        .and_any(returns.map(|rate| format!("an inactive member asks to become active again {}", frequency(rate.per_day()))))
}
