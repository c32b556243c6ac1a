//! Which stages a proposal skips: optional ones that it is not taken to, and those that an
//! emergency need not pass.

use crate::event::Event;
use crate::world::{Bodies, Decisions, Members, Run};
use folkmoot_base::random::{Key, Purpose};
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{self, MainWay, Next, Step};
use folkmoot_base::units::{ProposalId, StageId};

impl Decisions<'_> {
    /// Returns the first step from `step` on that a proposal does not skip, and emits `Bypassed`
    /// for each skipped stage.
    pub(crate) fn skip_stages(
        &self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &Members,
        bodies: &Bodies,
        proposal: ProposalId,
        mut step: Step,
    ) -> Step {
        let route = self.route_of(run, proposal);
        let cost = self.proposals.cost[proposal.idx()];
        while let Step::Enter(id) = step
            && !self.takes_stage(run, members, bodies, proposal, id)
            && let Some(next) = route::skip(route, step, cost)
        {
            events.push(Event::Bypassed(proposal, id));
            step = next;
        }
        step
    }

    /// Returns whether a proposal is an emergency, by a fixed draw with its kind's `urgent_share`.
    /// Motions and the adversary's proposals never are.
    pub(crate) fn is_urgent(&self, run: &Run, proposal: ProposalId) -> bool {
        let at = proposal.idx();
        run.in_force.kinds[self.kind_of(run, proposal).idx()].urgent_share.is_some_and(|share| {
            let is_ordinary = !self.proposals.adversary[at] && self.proposals.subject[at].is_none();
            is_ordinary
                && run.rng.uniform(Purpose::Urgency, self.proposals.lineage[at].0, Key::NONE, 0)
                    < share.value()
        })
    }

    fn takes_stage(
        &self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        proposal: ProposalId,
        id: StageId,
    ) -> bool {
        let at = proposal.idx();
        let stage = &self.route_of(run, proposal)[id.idx()];

        match stage.optional {
            _ if stage.is_skipped_if_urgent && self.is_urgent(run, proposal) => false,
            None => true,
            Some(_) if self.proposals.adversary[at] => {
                stage.on_pass != Next::Continue
                    && self.suits_insiders(run, members, bodies, proposal, id)
            }
            Some(share) => {
                run.rng.uniform(
                    Purpose::OptionalStage,
                    self.proposals.lineage[at].0,
                    Key::of(&stage.name),
                    0,
                ) < share.value()
            }
        }
    }

    /// Returns whether the insiders' share of the votes in an optional stage is at least their
    /// smallest share in the stages that the proposal would pass instead.
    fn suits_insiders(
        &self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        proposal: ProposalId,
        optional: StageId,
    ) -> bool {
        let route = self.route_of(run, proposal);
        let cost = self.proposals.cost[proposal.idx()];

        let share = |id: StageId| {
            if route[id.idx()].mechanism.asks() == Asks::Nothing {
                return 1.0;
            }
            let row = self.stage_row_of(bodies, proposal, id);
            let own = bodies
                .seats
                .holders(row, members.table.active())
                .filter(|(_, party, _)| members.table.bought()[party.idx()]);
            own.map(|(.., weight)| weight.0).sum::<u64>() as f64
                / bodies.seats.row(row).electorate.weight.0.max(1) as f64
        };

        let skipped = route::skip(route, Step::Enter(optional), cost).unwrap_or(Step::Passed);
        let others = MainWay::starting_with(route, skipped, cost).required();
        share(optional) >= others.map(|visit| share(visit.id)).fold(1.0, f64::min)
    }
}
