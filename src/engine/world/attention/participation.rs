//! Salience and rally: why turnout differs between proposals.
//!
#![doc = include_str!("../../description/participation.md")]

use crate::event::{Ballot, Event};
use crate::world::World;
use crate::world::attention::readers::Flags;
use crate::world::decisions::slot::Slot;
use folkmoot_base::dice::{Key, Lineage, Purpose};
use folkmoot_base::math;
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::quorum::QuorumBase;
use folkmoot_base::units::{PartyId, Ticks, Weight};

impl World<'_> {
    /// Draws the interest that all members take in a proposal.
    pub(in crate::world) fn draw_interest(&self, lineage: Lineage) -> f64 {
        match self.scenario.organisation.participation.salience.0 {
            spread if spread > 0.0 => math::exp(spread * self.rng.normal(Purpose::Salience, lineage.0, Key::NONE, 0)),
            _ => 1.0,
        }
    }

    /// Returns the open proposal at this position, if there is one.
    pub(crate) fn open_proposal_at(&self, position: usize) -> Option<Slot> {
        self.open_proposals.open().get(position).copied()
    }

    /// Lists the members within reach of a rally, each with the voting periods that it would take them to turn out, the soonest
    /// first. The list is empty unless the vote ends tonight, led by yes and short of its quorum.
    pub(crate) fn list_rally_candidates(&mut self, slot: Slot, candidates: &mut Vec<(f64, PartyId)>) {
        candidates.clear();
        let (stage, state) = (self.stage(slot), self.stage_state(slot));
        let is_last_day = state.live && state.closes == self.now + Ticks(1) && self.now < state.only_no_from;
        let is_open_to_all = stage.mechanism.asks() == Asks::Ballot && !stage.at_meeting;
        let Some(body) = self.seats.row(state.row).body.filter(|_| is_last_day && is_open_to_all) else { return };
        let Some(quorum) = self.unmet_quorum(slot) else { return };
        let (settings, state) = (self.scenario.organisation.participation, &self.states[slot.idx()]);
        let smallest = Weight(settings.rally_holding.ceil_of(quorum.0));
        for run in self.seats.runs(body) {
            for p in run.parties().filter(|p| state.readers.marks[*p].only(Flags::MAY_ACT | Flags::SEATED, Flags::NONE)) {
                if state.stage_state.weight[p] >= smallest && self.parties.active[p] {
                    let periods = self.periods_to_turn_out(slot, PartyId::at(p), run.group);
                    candidates.extend((periods < settings.rally.0).then_some((periods, PartyId::at(p))));
                }
            }
        }
        candidates.sort_unstable_by(|one, other| one.0.total_cmp(&other.0).then(one.1.cmp(&other.1)));
    }

    /// The supporters vote in favour, one after the other, until the quorum is met.
    pub(crate) fn rally(&mut self, slot: Slot, supporters: &[(f64, PartyId)]) {
        for (_, party) in supporters {
            if self.unmet_quorum(slot).is_none() {
                return;
            }
            let (proposal, is_unread) =
                (self.states[slot.idx()].proposal, !self.states[slot.idx()].readers.has(*party, Flags::READ));
            self.states[slot.idx()].readers.clear_away(&mut self.reading_queue, *party, slot);
            self.inform_party(slot, *party);
            self.events.push(Event::Rallied(*party, proposal));
            self.events.extend(is_unread.then_some(Event::Read(*party, proposal)));
            self.cast_vote(*party, slot, Ballot::Yes);
        }
    }

    /// Returns the weight that a vote needs, if yes leads but misses a requirement that more ballots in favour would meet.
    fn unmet_quorum(&mut self, slot: Slot) -> Option<Weight> {
        let rule = &self.stage(slot).mechanism;
        if let Some(delegation) = rule.delegation() {
            self.count_with_delegates(delegation, slot);
        }
        let state = &self.states[slot.idx()];
        let facts = self.facts(state, &state.stage_state.groups);
        let gap = rule.gap(&facts).filter(|gap| gap.among.is_none() && gap.counted != QuorumBase::No)?;
        (facts.count.yes.weight > facts.count.no.weight).then_some(gap.needed)
    }

    /// Returns how many voting periods a member who has not voted by the end of the first would take to do so.
    fn periods_to_turn_out(&self, slot: Slot, party: PartyId, group: usize) -> f64 {
        let (state, traits) = (&self.states[slot.idx()], &self.scenario.groups[group]);
        if let Some(turnout) = traits.turnout {
            let (mut draws, turnout) = self.turnout_draws(slot, group, turnout);
            draws.seek(traits.place_of(party).into());
            return if turnout > 0.0 { math::ln_1p(-draws.uniform()) / math::ln_1p(-turnout) } else { f64::INFINITY };
        }
        let period = f64::from(state.stage_state.closes.since(state.stage_state.opened).0);
        let (per_period, number) = (self.reading_queue.rate_of(party) * period, state.readers.number[party.idx()]);
        if !state.readers.has(party, Flags::QUEUED) {
            f64::INFINITY
        } else if !traits.alone {
            self.reading_queue.remaining_need(party, slot).map_or(f64::INFINITY, |need| 1.0 + need / state.salience / per_period)
        } else if state.readers.has(party, Flags::LATENT) {
            -self.proposals.need[state.proposal.idx()] / state.salience * math::ln(number) / per_period
        } else {
            number / per_period
        }
    }
}
