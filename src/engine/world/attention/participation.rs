//! Salience and rally: why turnout differs between proposals.
//!
#![doc = include_str!("../../description/participation.md")]

use super::fixed_turnout::{stated_turnout, turnout_draws};
use super::readers::Flags;
use crate::behaviour;
use crate::world::{Attention, Decisions, Run, Slot};
use folkmoot_base::math;
use folkmoot_base::random::{Key, Lineage, Purpose};
use folkmoot_base::units::PartyId;

impl Attention {
    /// Returns how long a member who missed a vote would have needed to cast a ballot, as a
    /// multiple of the voting period; infinite if it never would.
    pub(crate) fn periods_to_turn_out(
        &self,
        run: &Run,
        decisions: &Decisions,
        slot: Slot,
        party: PartyId,
        group: usize,
    ) -> f64 {
        let state = &decisions.states[slot.idx()];
        let traits = &run.in_force.groups[group];
        if let Some(turnout) = stated_turnout(run, decisions, slot, group) {
            let (mut draws, turnout) = turnout_draws(run, decisions, slot, group, turnout);
            draws.seek(traits.place_of(party).into());
            return behaviour::attention::periods_to_turn_out(draws.uniform(), turnout.of(party));
        }

        let period = f64::from(state.stage_state.closes.since(state.stage_state.opened).0);
        let per_period = self.reading_queue.rate_of(party) * period;
        let number = state.readers.number[party.idx()];
        if !state.readers.has(party, Flags::QUEUED) {
            f64::INFINITY
        } else if !traits.alone {
            self.reading_queue
                .remaining_need(party, slot)
                .map_or(f64::INFINITY, |need| 1.0 + need / state.salience / per_period)
        } else if state.readers.has(party, Flags::LATENT) {
            -decisions.proposals.need()[state.proposal.idx()] / state.salience * math::ln(number)
                / per_period
        } else {
            number / per_period
        }
    }
}

/// Draws the factor by which a proposal interests all members more or less than usual; 1 if
/// `salience` is 0.
pub(in crate::world) fn draw_interest(run: &Run, lineage: Lineage) -> f64 {
    match run.in_force.organisation.participation.salience.0 {
        spread if spread > 0.0 => behaviour::attention::interest(
            spread,
            run.rng.normal(Purpose::Salience, lineage.0, Key::NONE, 0),
        ),
        _ => 1.0,
    }
}
