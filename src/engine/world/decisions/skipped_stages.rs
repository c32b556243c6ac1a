//! Which stages a proposal skips: optional ones that it is not taken to, and those that an emergency need not pass.

use crate::event::Event;
use crate::world::World;
use folkmoot_base::dice::{Key, Purpose};
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{self, Ending, Next, Step};
use folkmoot_base::units::{ProposalId, StageId};

impl World<'_> {
    /// Returns the first step from `step` on that a proposal does not skip.
    pub(super) fn skip_stages(&mut self, proposal: ProposalId, mut step: Step) -> Step {
        let (route, cost) = (self.route_of(proposal), self.proposals.cost[proposal.idx()]);
        while let Step::Enter(id) = step
            && !self.takes_stage(proposal, id)
            && let Some(next) = route::skip(route, step, cost)
        {
            self.events.push(Event::Bypassed(proposal, id));
            step = next;
        }
        step
    }

    /// Returns whether a proposal is an emergency.
    pub(in crate::world) fn is_urgent(&self, proposal: ProposalId) -> bool {
        let at = proposal.idx();
        self.scenario.kinds[self.kind_of(proposal).idx()].urgent_share.is_some_and(|share| {
            let is_ordinary = !self.proposals.adversary[at] && self.proposals.subject[at].is_none();
            is_ordinary && self.rng.uniform(Purpose::Urgency, self.proposals.lineage[at].0, Key::NONE, 0) < share.value()
        })
    }

    fn takes_stage(&self, proposal: ProposalId, id: StageId) -> bool {
        let (at, stage) = (proposal.idx(), &self.route_of(proposal)[id.idx()]);
        match stage.optional {
            _ if stage.is_skipped_if_urgent && self.is_urgent(proposal) => false,
            None => true,
            Some(_) if self.proposals.adversary[at] => stage.on_pass != Next::Continue && self.suits_insiders(proposal, id),
            Some(share) => {
                self.rng.uniform(Purpose::OptionalStage, self.proposals.lineage[at].0, Key::of(&stage.name), 0) < share.value()
            }
        }
    }

    /// Returns whether the insiders hold at least the share of the votes in an optional stage that they hold where they are
    /// weakest on the way that it saves.
    fn suits_insiders(&self, proposal: ProposalId, optional: StageId) -> bool {
        let (route, cost) = (self.route_of(proposal), self.proposals.cost[proposal.idx()]);
        let share = |id: StageId| {
            if route[id.idx()].mechanism.asks() == Asks::Nothing {
                return 1.0;
            }
            let row = self.stage_row_of(proposal, id);
            let own = self.seats.holders(row, &self.parties.active).filter(|(_, party, _)| self.parties.bought[party.idx()]);
            own.map(|(.., weight)| weight.0).sum::<u64>() as f64 / self.seats.row(row).electorate.weight.0.max(1) as f64
        };
        let (mut step, mut weakest) = (route::skip(route, Step::Enter(optional), cost), 1.0_f64);
        while let Some(entered @ (Step::Enter(id) | Step::Escalate(id))) = step {
            step = route::bypass(route, entered, cost).or_else(|| {
                weakest = weakest.min(share(id));
                Some(route::advance(route, id, Ending::Pass, cost, u8::MAX))
            });
        }
        share(optional) >= weakest
    }
}
