//! What another version of the rules does to the proposals under way: seats are lost, and routes
//! begin again.

use crate::scenario::{Pending, Scenario};
use crate::world::World;
use crate::world::evolution::forecast::is_same_way;
use folkmoot_base::rules::route::{Judge, Stage};
use folkmoot_base::units::{BodyId, ChangeId, PartyId, ProposalId};

impl World<'_> {
    /// Withdraws members from each body in which their group sat under the rules `before` and no
    /// longer does, as if they had left.
    pub(super) fn withdraw_lost_seats(&mut self, before: &Scenario) {
        for (at, (old, new)) in before.bodies.iter().zip(&self.run.in_force.bodies).enumerate() {
            for group in old.groups.iter().filter(|group| !new.groups.contains(group)) {
                for p in self.members.roster.arrived(group.idx(), &before.groups[group.idx()]) {
                    self.withdraw_seat(PartyId::at(p), BodyId::at(at));
                }
            }
        }
    }

    /// Restarts the undecided proposals whose stages are altered by a change that has just begun or
    /// expired, if the change's `pending` asks for a restart.
    pub(super) fn restart_pending(&mut self, id: ChangeId) {
        let in_force = self.evolution.changes_in_force();
        if self.run.day_zero.changes[id.idx()].pending != Pending::Restart {
            return;
        }
        let otherwise = self
            .run
            .day_zero
            .version(self.run.version_with(in_force.with(id, !in_force.contains(id))));
        self.restart_proposals(|world, proposal| {
            let kind = world.decisions.kind_of(&world.run, proposal).idx();
            let cost = world.decisions.proposals.cost()[proposal.idx()];
            let differs =
                |route| !is_same_way([route, &world.run.in_force.kinds[kind].route], cost);
            differs(&otherwise.kinds[kind].route)
                && differs(world.decisions.route_of(&world.run, proposal))
        });
    }

    /// Restarts the admitted, undecided proposals whose route needs meetings that the rules
    /// `before` had, and the rules in force have not.
    pub(super) fn restart_stranded(&mut self, before: &Scenario) {
        let rules = self.run.in_force;
        let has_stopped = |body: BodyId| {
            before.bodies[body.idx()].meets.is_some() && rules.bodies[body.idx()].meets.is_none()
        };
        let is_irregular = |body: BodyId| {
            before.bodies[body.idx()].meets_regularly()
                && !rules.bodies[body.idx()].meets_regularly()
        };
        self.restart_proposals(|world, proposal| {
            let is_stranded = |stage: &Stage| {
                let body =
                    stage.decider.body(world.decisions.source_of(&world.run, proposal).own_body);
                let judges = match stage.judge {
                    Judge::Nobody => None,
                    Judge::OtherMembers => body,
                    Judge::Body(judges) => Some(judges),
                };
                stage.at_meeting && body.is_some_and(has_stopped)
                    || stage.judging.is_none() && judges.is_some_and(is_irregular)
            };
            world.decisions.route_of(&world.run, proposal).iter().any(is_stranded)
        });
    }

    fn withdraw_seat(&mut self, party: PartyId, body: BodyId) {
        self.withdraw_from_open_stages(party, |state| state.audience == Some(body));
        for row in (0..self.bodies.seats.n_rows())
            .filter(|row| self.bodies.seats.row(*row).body == Some(body))
        {
            self.decisions.incumbents.withdraw(party, self.bodies.seats.shared_row(row));
        }
        if self.run.day_zero.organisation.protest.is_some_and(|protest| protest.body == body) {
            self.members.table.end_protest(party);
        }
    }

    /// Restarts the admitted, undecided proposals that `applies` selects.
    fn restart_proposals(&mut self, applies: impl Fn(&Self, ProposalId) -> bool) {
        for at in 0..self.decisions.open_proposals.open().len() {
            let slot = self.decisions.open_proposals.open()[at];
            let proposal = self.decisions.states[slot.idx()].proposal;
            let is_decided = self.decisions.proposals.outcome()[proposal.idx()].is_some()
                || self.decisions.open_proposals.accepted().contains(&proposal);
            if self.decisions.states[slot.idx()].is_admitted
                && !is_decided
                && applies(self, proposal)
            {
                self.restart_proposal(slot);
            }
        }
    }
}
