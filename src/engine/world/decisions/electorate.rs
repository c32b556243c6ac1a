//! Keeps the electorate of an open stage in step with the seats of its body, unless the stage has a
//! record date.

use super::proposal_state::ProposalState;
use crate::world::attention::readers::{Flags, StageAction};
use crate::world::{Bodies, Decisions, Slot};
use folkmoot_base::math::simd::positions;
use folkmoot_base::rules::{Count, GroupFacts, Side};
use folkmoot_base::units::{BodyId, Tick};

impl Decisions<'_> {
    /// Returns whether an open stage has a period, and is past its last day.
    pub(crate) fn is_period_over(&self, slot: Slot, now: Tick) -> bool {
        let mechanism = &self.stage(slot).mechanism;
        let has_period = mechanism.clock().is_some() || mechanism.is_joint();
        has_period && self.stage_state(slot).closes <= now
    }

    /// Gives an open stage today's voting weights, and recounts it. With `has_successors`, the
    /// proposal must come before a meeting again.
    pub(crate) fn reweigh_electorate(
        &mut self,
        bodies: &Bodies,
        slot: Slot,
        body: BodyId,
        has_successors: bool,
    ) {
        let state = &mut self.states[slot.idx()].stage_state;
        state.weight = bodies.seats.weights(Some(state.row));
        // What the former members have taken up comes before their successors again.
        state.tabled &= !has_successors;
        self.recount(bodies, slot, body);
    }

    /// Counts the electorate, the ballots and the objections of a stage anew, from each seated
    /// member's own weight. Delegated weight and the groups' tallies of ballots are not restored.
    pub(crate) fn recount(&mut self, bodies: &Bodies, slot: Slot, body: BodyId) {
        let ProposalState { readers, stage_state: state, .. } = &mut self.states[slot.idx()];
        (state.electorate, state.objections, state.pending) = <(Side, Side, Side)>::default();
        (state.count, state.touched) = (Count::default(), true);

        for (run, group) in bodies.seats.runs(body).iter().zip(&mut state.groups) {
            *group = GroupFacts::default();
            let seated = positions(&readers.marks[run.parties()], |marks| marks.any(Flags::SEATED));
            for p in seated.map(|place| run.first.idx() + place) {
                let weight = state.weight[p];
                let add_to =
                    |sides: &mut [&mut Side]| sides.iter_mut().for_each(|side| side.add(weight));
                add_to(&mut [&mut state.electorate, &mut group.electorate]);
                match readers.act[p] {
                    StageAction::None => {}
                    StageAction::Yes => state.count.yes.add(weight),
                    StageAction::No => state.count.no.add(weight),
                    StageAction::Abstain => state.count.abstain.add(weight),
                    StageAction::Judged => state.pending.add(weight),
                    StageAction::Stands => {
                        add_to(&mut [&mut state.objections, &mut group.objections])
                    }
                    StageAction::Veto => add_to(&mut [&mut state.objections, &mut state.count.no]),
                }
            }
        }
    }
}
