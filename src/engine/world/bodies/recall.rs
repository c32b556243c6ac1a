//! Recall: tracks the electors' approval of a body's office holders, and applies the vote on
//! recalling them.

use super::election_turnout::election_day;
use crate::event::Event;
use crate::world::{Bodies, Decisions, Members, Run};
use folkmoot_base::rules::election::Election;
use folkmoot_base::units::{BodyId, PartyId, ProposalId, Tick};

/// The start of a body's mandate, which an election renews. Office holders answer only for what was
/// decided since.
#[derive(Clone, Copy, Debug)]
pub(super) struct Mandate {
    since: Tick,
}

impl Bodies {
    /// Returns a body's id and election rules if its electors are polled on a recall today.
    pub(crate) fn due_recall_vote<'s>(
        &self,
        run: &Run<'s>,
        body: usize,
    ) -> Option<(BodyId, &'s Election)> {
        let elected = run.in_force.bodies[body].elected.as_ref()?;
        let recall = elected.recall?;
        let body = BodyId::at(body);
        let asks = run.now.0 > 0 && run.now.0.is_multiple_of(recall.every.0.max(1));
        (asks && self.elected_seats.holders(body).next().is_some()).then_some((body, elected))
    }

    /// Recalls a body: calls an election, and bars the office holders from standing for the next
    /// term.
    pub(crate) fn recall(&mut self, run: &Run, events: &mut Vec<Event>, body: BodyId) {
        for place in 0..self.elected_seats.offices[body.idx()].len() {
            if let Some(party) = self.elected_seats.offices[body.idx()][place].holder {
                self.bar_from_standing(party, body, Tick::NEVER);
            }
        }
        self.call_election(run, body);
        events.push(Event::Recalled(body));
    }

    /// Returns whether a party was recalled from a body that has not been elected anew.
    pub(super) fn is_recalled(&self, party: PartyId, body: BodyId) -> bool {
        self.service(party, body).is_some_and(|service| service.barred_until == Tick::NEVER)
    }

    /// Starts the mandate of a body elected today: resets its approval, and lets the bar on
    /// recalled members end with the new term.
    pub(crate) fn renew_mandate(&mut self, run: &Run, body: BodyId) {
        let Some(elected) = &run.in_force.bodies[body.idx()].elected else { return };
        self.elected_seats.mandates[body.idx()] = Some(Mandate { since: run.now });
        self.elected_seats.approval[body.idx()].fill(0.0);
        let term_ends = election_day(run, body, run.now + elected.term, run.now);
        let recalled = self.elected_seats.service[body.idx()]
            .iter_mut()
            .filter(|service| service.barred_until == Tick::NEVER);
        recalled.for_each(|service| service.barred_until = term_ends);
    }

    /// Applies the result of a proposal to the approval of each recallable body that proposed it or
    /// sits on its route, if it was decided since the body's last election.
    ///
    /// * `update`: gives the new approval from the old one and a group's `omega`.
    #[inline]
    pub(crate) fn hold_to_account(
        &mut self,
        run: &Run,
        decisions: &Decisions,
        proposal: ProposalId,
        update: &dyn Fn(f64, f64) -> f64,
    ) {
        for at in 0..if run.features.elections { run.in_force.bodies.len() } else { 0 } {
            if !self.elected_seats.approval[at].is_empty()
                && self.answers_for(run, decisions, BodyId::at(at), proposal)
            {
                let by_group = self.elected_seats.approval[at].iter_mut().zip(&run.in_force.groups);
                by_group.for_each(|(approval, group)| *approval = update(*approval, group.omega));
            }
        }
    }

    fn answers_for(
        &self,
        run: &Run,
        decisions: &Decisions,
        body: BodyId,
        proposal: ProposalId,
    ) -> bool {
        let source = decisions.source_of(run, proposal);
        let decided = decisions.proposals.decided()[proposal.idx()];
        let has_voting_power = source.body == body
            || decisions
                .route_of(run, proposal)
                .iter()
                .any(|stage| stage.decider.body(source.own_body) == Some(body));
        has_voting_power
            && self.elected_seats.mandates[body.idx()]
                .is_some_and(|mandate| mandate.since <= decided)
    }

    /// Returns the satisfaction of an elector's group with what a body's office holders have let
    /// pass; 0 at the start of their mandate, and if the body cannot be recalled.
    pub(crate) fn approval_of(&self, members: &Members, body: BodyId, elector: PartyId) -> f64 {
        self.elected_seats.approval[body.idx()]
            .get(members.table.group()[elector.idx()].idx())
            .copied()
            .unwrap_or(0.0)
    }
}
