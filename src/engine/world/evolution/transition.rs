//! What another version of the rules does to the proposals under way: seats are lost, and routes begin again.

use super::forecast::is_same_way;
use crate::scenario::{Pending, Scenario};
use crate::world::World;
use folkmoot_base::rules::route::{Judge, Stage};
use folkmoot_base::units::{BodyId, ChangeId, PartyId, ProposalId};

impl World<'_> {
    /// Those who had a seat under these rules, and have none now, are treated in that body like members who have left.
    pub(super) fn withdraw_lost_seats(&mut self, before: &Scenario) {
        for (at, (old, new)) in before.bodies.iter().zip(&self.scenario.bodies).enumerate() {
            for group in old.groups.iter().filter(|group| !new.groups.contains(group)) {
                for p in self.roster.arrived(group.idx(), &before.groups[group.idx()]) {
                    self.withdraw_seat(PartyId::at(p), BodyId::at(at));
                }
            }
        }
    }

    /// A change has begun or expired this morning. If it says so, the proposals whose way it alters begin again.
    pub(super) fn restart_pending(&mut self, id: ChangeId) {
        let in_force = self.changes.in_force;
        if self.root.changes[id.idx()].pending != Pending::Restart {
            return;
        }
        let otherwise = self.root.version(self.version_with(in_force.with(id, !in_force.contains(id))));
        self.restart_proposals(|world, proposal| {
            let (kind, cost) = (world.kind_of(proposal).idx(), world.proposals.cost[proposal.idx()]);
            let differs = |route| !is_same_way([route, &world.scenario.kinds[kind].route], cost);
            differs(&otherwise.kinds[kind].route) && differs(world.route_of(proposal))
        });
    }

    /// Proposals begin again if their route needs meetings that these rules had, and the rules in force have not.
    pub(super) fn restart_stranded(&mut self, before: &Scenario) {
        let rules = self.scenario;
        let has_stopped = |body: BodyId| before.bodies[body.idx()].meets.is_some() && rules.bodies[body.idx()].meets.is_none();
        let is_irregular =
            |body: BodyId| before.bodies[body.idx()].meets_regularly() && !rules.bodies[body.idx()].meets_regularly();
        self.restart_proposals(|world, proposal| {
            let is_stranded = |stage: &Stage| {
                let body = stage.decider.body(world.source_of(proposal).own_body);
                let judges = match stage.judge {
                    Judge::Nobody => None,
                    Judge::OtherMembers => body,
                    Judge::Body(judges) => Some(judges),
                };
                stage.at_meeting && body.is_some_and(has_stopped) || stage.judging.is_none() && judges.is_some_and(is_irregular)
            };
            world.route_of(proposal).iter().any(is_stranded)
        });
    }

    fn withdraw_seat(&mut self, party: PartyId, body: BodyId) {
        self.withdraw_from_open_stages(party, |state| state.audience == Some(body));
        for row in (0..self.seats.n_rows()).filter(|row| self.seats.row(*row).body == Some(body)) {
            self.incumbents.withdraw(party, self.seats.shared_row(row));
        }
        self.parties.protests[party.idx()] &= self.root.organisation.protest.is_none_or(|protest| protest.body != body);
    }

    /// Restarts the proposals that are on their route, and of which this is true.
    fn restart_proposals(&mut self, applies: impl Fn(&Self, ProposalId) -> bool) {
        for at in 0..self.open_proposals.open().len() {
            let slot = self.open_proposals.open()[at];
            let proposal = self.states[slot.idx()].proposal;
            let is_decided =
                self.proposals.outcome[proposal.idx()].is_some() || self.open_proposals.accepted().contains(&proposal);
            if self.states[slot.idx()].is_admitted && !is_decided && applies(self, proposal) {
                self.restart_proposal(slot);
            }
        }
    }
}
