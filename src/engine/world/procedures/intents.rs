//! The only place where agents' intents are applied to the world.

use crate::event::{Ballot, Event};
use crate::world::finance::stakes::StakeTarget;
use crate::world::{Intent, Slot, World};
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::optimistic::Ground;
use folkmoot_base::units::PartyId;

impl World<'_> {
    /// Applies the agents' votes, objections, warnings, notices and other intents, in the order
    /// given. No tally depends on that order. A vote, objection or boycott is ignored if its member
    /// may no longer act in the stage.
    pub(crate) fn apply_intents(&mut self, intents: &[Intent]) {
        let n_before = self.decisions.objections.n_objections();
        for intent in intents {
            match *intent {
                Intent::Vote(party, slot, choice, ground)
                    if self.decisions.may_act(party, slot) =>
                {
                    self.decisions.note_accusation(party, slot, ground);
                    self.decisions.cast_vote(&self.run, &mut self.events, party, slot, choice);
                }
                Intent::Mark(party, slot, mark) => {
                    self.decisions.record_ballot_mark(&mut self.events, party, slot, mark)
                }
                Intent::Object(party, slot, ground) if self.decisions.may_act(party, slot) => {
                    self.raise_objection(party, slot, ground)
                }
                Intent::Dread(party, slot, bad) => self.attitudes.anticipate_loss(
                    &self.run,
                    &self.decisions,
                    &mut self.members,
                    party,
                    slot,
                    bad,
                ),
                Intent::Appraise(slot, sum) => self.decisions.note_appraisal(slot, sum),
                Intent::Tell(party, slot) => self.spread_theft_warning(party, slot),
                Intent::Rule(hearing, upheld, struck) => {
                    self.rule_on_objection(hearing, upheld, struck)
                }
                Intent::Notice(party) => self.toggle_exit_notice(party),
                Intent::Protest(party) => self.members.table.toggle_protest(party),
                Intent::ChangeMind(party, slot, is_in_favour) => {
                    let proposal = self.decisions.states[slot.idx()].proposal;
                    self.events.push(Event::Persuaded(party, proposal, is_in_favour));
                }
                Intent::FollowBloc(party, slot, is_in_favour)
                    if self.decisions.may_act(party, slot) =>
                {
                    let proposal = self.decisions.states[slot.idx()].proposal;
                    self.events.push(Event::FollowedBloc(party, proposal, is_in_favour));
                }
                Intent::Boycott(party, slot) if self.decisions.may_act(party, slot) => {
                    self.events
                        .push(Event::Boycotted(party, self.decisions.states[slot.idx()].proposal));
                }
                Intent::Vote(..)
                | Intent::Object(..)
                | Intent::FollowBloc(..)
                | Intent::Boycott(..) => {}
            }
        }

        self.decisions.objections.sort_from(n_before, &self.decisions.states);
    }

    fn raise_objection(&mut self, party: PartyId, slot: Slot, ground: Ground) {
        let stage = self.decisions.stage(slot);
        let bond = stage.mechanism.bond();
        if bond.0 > 0
            && !self.finance.try_place_stake(
                &self.decisions,
                &mut self.events,
                &mut self.members,
                party,
                slot,
                bond,
                StakeTarget::Objection,
            )
        {
            self.decisions.mark_as_acted(party, slot);
            return;
        }

        let proposal = self.decisions.mark_as_objector(party, slot, ground);
        self.attitudes.sentiment.note_objection(party, proposal);
        self.events.push(Event::Objected(party, proposal, ground));
        let verdict = self.decisions.file_objection(
            &self.run,
            &self.members,
            &self.bodies,
            &self.work,
            stage,
            party,
            slot,
            ground,
        );

        if let Some(stands) = verdict {
            self.events.push(Event::Judged(party, proposal, stands, 0));
        }
        if verdict == Some(false) && stage.mechanism.asks() == Asks::Consent {
            self.decisions.cast_vote(&self.run, &mut self.events, party, slot, Ballot::Yes);
        } else {
            self.decisions.mark_as_acted(party, slot);
        }

        self.attention.raise_salience(&self.run, &self.bodies, &mut self.decisions, slot);
    }
}
