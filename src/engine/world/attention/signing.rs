//! Whoever must sign a proposal looks at it within days, however little it reads otherwise.

use super::fixed_turnout::turnout_draws;
use super::readers::Flags;
use super::reading::JudgementContext;
use crate::event::Event;
use crate::world::{Attention, Bodies, Decisions, Members, Run, Slot};
use folkmoot_base::units::PartyId;

impl Attention {
    /// Lets the signers whose time is up read their proposals, so that they act today.
    #[inline(never)]
    pub(crate) fn read_for_signatures(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &Members,
        bodies: &Bodies,
        decisions: &mut Decisions,
    ) {
        for at in 0..decisions.open_proposals.open().len() {
            let slot = decisions.open_proposals.open()[at];
            let Some(body) = decisions.states[slot.idx()].audience else { continue };
            if !is_signature_due(run, decisions, slot) {
                continue;
            }

            let parties = bodies.seats.runs(body).iter().flat_map(|seats| seats.parties());
            for party in parties.map(PartyId::at) {
                if !self.has_yet_to_look(run, members, decisions, slot, party) {
                    continue;
                }

                self.clear_away(decisions, party, slot);
                let state = &mut decisions.states[slot.idx()];
                let minds = JudgementContext {
                    scenario: run.in_force,
                    random: &run.rng,
                    parties: &members.table,
                    proposals: &decisions.proposals,
                };
                minds.read(state, party);
                events.push(Event::Read(party, state.proposal));
                self.finished_reads.push((party, slot));
            }
        }
    }

    /// Returns whether a signer has not read a proposal, and will do its duty.
    fn has_yet_to_look(
        &self,
        run: &Run,
        members: &Members,
        decisions: &Decisions,
        slot: Slot,
        party: PartyId,
    ) -> bool {
        let marks = decisions.states[slot.idx()].readers.marks[party.idx()];
        if !marks.only(Flags::MAY_ACT, Flags::READ)
            || !members.table.active()[party.idx()]
            || self.reading_queue.rate_of(party) <= 0.0
        {
            return false;
        }

        let at = members.table.group()[party.idx()].idx();
        let group = &run.in_force.groups[at];
        let Some(turnout) = group.turnout else { return true };
        let (mut stream, turnout) = turnout_draws(run, decisions, slot, at, turnout);
        stream.seek(group.place_of(party).into());
        stream.uniform() < turnout
    }
}

fn is_signature_due(run: &Run, decisions: &Decisions, slot: Slot) -> bool {
    let state = decisions.stage_state(slot);
    if !state.live {
        return false;
    }

    let time = run.in_force.time_to_sign(decisions.stage(slot), state.electorate.seats);
    time.is_some_and(|time| run.now.since(state.opened) >= time)
}
