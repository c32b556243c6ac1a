//! Recall: what the electors hold against those in office, and the poll.

use crate::event::Event;
use crate::world::World;
use folkmoot_base::rules::election::Election;
use folkmoot_base::units::{BodyId, PartyId, ProposalId, Tick};

/// The last election of a body. Those in office answer only for what was decided since.
#[derive(Clone, Copy, Debug)]
pub(super) struct Mandate {
    since: Tick,
}

impl<'s> World<'s> {
    /// A body whose electors are asked today whether they want another; `None` if this one's are not.
    pub(crate) fn due_recall_vote(&self, body: usize) -> Option<(BodyId, &'s Election)> {
        let elected = self.scenario.bodies[body].elected.as_ref()?;
        let (recall, body) = (elected.recall?, BodyId::at(body));
        let asks = self.now.0 > 0 && self.now.0.is_multiple_of(recall.every.0.max(1));
        (asks && self.elected_seats.holders(body).next().is_some()).then_some((body, elected))
    }

    /// If as many want it as it takes, the elected members of a body go, and may not stand for the term that follows.
    pub(crate) fn resolve_recall_vote(&mut self, body: BodyId, elected: &Election, n_in_favour: u64) {
        let electors = self.seats.members(elected.by).filter(|party| self.parties.active[party.idx()]).count() as u64;
        if elected.recall.is_some_and(|recall| recall.is_wanted_by(n_in_favour, electors)) {
            for place in 0..self.elected_seats.offices[body.idx()].len() {
                let holder = self.elected_seats.offices[body.idx()][place].holder;
                holder.into_iter().for_each(|party| self.bar_from_standing(party, body, Tick::NEVER));
            }
            self.call_election(body);
            self.events.push(Event::Recalled(body));
        }
    }

    /// Returns whether a party was recalled from a body that has not been elected anew.
    pub(super) fn is_recalled(&self, party: PartyId, body: BodyId) -> bool {
        self.service(party, body).is_some_and(|service| service.barred_until == Tick::NEVER)
    }

    /// A body has been elected today: its record begins anew, and the bar on those who were recalled gets its end.
    pub(super) fn renew_mandate(&mut self, body: BodyId) {
        let Some(elected) = &self.scenario.bodies[body.idx()].elected else { return };
        self.elected_seats.mandates[body.idx()] = Some(Mandate { since: self.now });
        self.elected_seats.approval[body.idx()].fill(0.0);
        let term_ends = self.election_day(body, self.now + elected.term, self.now);
        let recalled = self.elected_seats.service[body.idx()].iter_mut().filter(|service| service.barred_until == Tick::NEVER);
        recalled.for_each(|service| service.barred_until = term_ends);
    }

    /// What came of a proposal changes the approval of each body that can be recalled, if those now in office brought it or sit
    /// on its route.
    ///
    /// * `update`: gives the new approval from the old one and a group's `omega`.
    #[inline]
    pub(in crate::world) fn hold_to_account(&mut self, proposal: ProposalId, update: &dyn Fn(f64, f64) -> f64) {
        for at in 0..if self.features.elections { self.scenario.bodies.len() } else { 0 } {
            if !self.elected_seats.approval[at].is_empty() && self.answers_for(BodyId::at(at), proposal) {
                let by_group = self.elected_seats.approval[at].iter_mut().zip(&self.scenario.groups);
                by_group.for_each(|(approval, group)| *approval = update(*approval, group.omega));
            }
        }
    }

    fn answers_for(&self, body: BodyId, proposal: ProposalId) -> bool {
        let (source, decided) = (self.source_of(proposal), self.proposals.decided[proposal.idx()]);
        let has_say =
            source.body == body || self.route_of(proposal).iter().any(|stage| stage.decider.body(source.own_body) == Some(body));
        has_say && self.elected_seats.mandates[body.idx()].is_some_and(|mandate| mandate.since <= decided)
    }

    /// Returns an elector's satisfaction with what those in office have let pass; 0 on the day of their election.
    pub(in crate::world) fn approval_of(&self, body: BodyId, elector: PartyId) -> f64 {
        self.elected_seats.approval[body.idx()].get(self.parties.group[elector.idx()].idx()).copied().unwrap_or(0.0)
    }
}
