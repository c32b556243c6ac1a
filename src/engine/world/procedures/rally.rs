//! Supporters turn out for a vote that is short of its quorum.

use crate::event::{Ballot, Event};
use crate::world::attention::readers::Flags;
use crate::world::{Slot, World};
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::quorum::QuorumBase;
use folkmoot_base::units::{PartyId, Ticks, Weight};

impl World<'_> {
    /// Fills `candidates` with the non-voters who could be rallied at the last minute to meet a
    /// quorum, each with the voting periods that it would otherwise take to vote, the soonest
    /// first. The list is empty unless the vote is outside a meeting, ends with this tick, is led
    /// by yes and is short of its quorum.
    pub(crate) fn list_rally_candidates(
        &mut self,
        slot: Slot,
        candidates: &mut Vec<(f64, PartyId)>,
    ) {
        candidates.clear();
        let stage = self.decisions.stage(slot);
        let state = self.decisions.stage_state(slot);
        let is_last_day = state.live
            && state.closes == self.run.now + Ticks(1)
            && self.run.now < state.only_no_from;
        let is_open_to_all = stage.mechanism.asks() == Asks::Ballot && !stage.at_meeting;
        let Some(body) =
            self.bodies.seats.row(state.row).body.filter(|_| is_last_day && is_open_to_all)
        else {
            return;
        };
        let Some(quorum) = self.unmet_quorum(slot) else { return };

        let settings = self.run.in_force.organisation.participation;
        let state = &self.decisions.states[slot.idx()];
        let smallest = Weight(settings.rally_holding.ceil_of(quorum.0));
        for run in self.bodies.seats.runs(body) {
            for p in run.parties().filter(|p| {
                state.readers.marks[*p].only(Flags::MAY_ACT | Flags::SEATED, Flags::NONE)
            }) {
                if state.stage_state.weight[p] >= smallest && self.members.table.active()[p] {
                    let periods = self.attention.periods_to_turn_out(
                        &self.run,
                        &self.decisions,
                        slot,
                        PartyId::at(p),
                        run.group,
                    );
                    candidates
                        .extend((periods < settings.rally.0).then_some((periods, PartyId::at(p))));
                }
            }
        }

        candidates
            .sort_unstable_by(|one, other| one.0.total_cmp(&other.0).then(one.1.cmp(&other.1)));
    }

    /// Casts the supporters' ballots in favour, one after the other, until the quorum is met.
    pub(crate) fn rally(&mut self, slot: Slot, supporters: &[(f64, PartyId)]) {
        for (_, party) in supporters {
            if self.unmet_quorum(slot).is_none() {
                return;
            }
            let proposal = self.decisions.states[slot.idx()].proposal;
            let is_unread = !self.decisions.states[slot.idx()].readers.has(*party, Flags::READ);
            self.attention.clear_away(&mut self.decisions, *party, slot);
            self.decisions.inform_party(&self.run, &self.members, slot, *party);
            self.events.push(Event::Rallied(*party, proposal));
            self.events.extend(is_unread.then_some(Event::Read(*party, proposal)));
            self.decisions.cast_vote(&self.run, &mut self.events, *party, slot, Ballot::Yes);
        }
    }

    /// Returns the weight that a vote needs, if yes leads but misses a requirement on the whole
    /// body that more ballots in favour would meet; else `None`. Recounts delegated votes first.
    fn unmet_quorum(&mut self, slot: Slot) -> Option<Weight> {
        let rule = &self.decisions.stage(slot).mechanism;
        if let Some(delegation) = rule.delegation() {
            self.decisions.count_with_delegates(&self.run, &self.bodies, delegation, slot);
        }
        let state = &self.decisions.states[slot.idx()];
        let facts = self.facts(state, &state.stage_state.groups);
        let gap =
            rule.gap(&facts).filter(|gap| gap.among.is_none() && gap.counted != QuorumBase::No)?;
        (facts.count.yes.weight > facts.count.no.weight).then_some(gap.needed)
    }
}
