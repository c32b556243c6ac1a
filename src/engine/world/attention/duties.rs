//! Makes members read out of duty. A member who must sign a proposal reads it within days, unless
//! the member has no attention at all, or misses by a stated turnout. A diligent member of a board
//! likewise reads a proposal by the last day of a written vote, and one that was reported as a
//! theft by the last day of any window. `scenario/duties.rs` says which stages have a duty.

use super::fixed_turnout::{Turnout, turnout_draws};
use super::readers::Flags;
use super::reading::JudgementContext;
use crate::event::Event;
use crate::scenario::{Body, duty_after_report};
use crate::world::{Attention, Bodies, Decisions, Members, Run, Slot};
use folkmoot_base::random::{Purpose, Stream};
use folkmoot_base::units::PartyId;

/// A duty of a stage's members to respond to a proposal today, by signing or by reading it.
#[derive(Clone, Copy)]
enum Duty {
    Signature {
        /// The probability that a member feels the duty, which is below 1 in a petition.
        share: f64,
    },
    Reading {
        /// The share of a member's diligence that applies, which is below 1 in a short vote or a
        /// large body.
        share: f64,
    },
}

impl Duty {
    /// Returns the duty that is due today in the stage of an open proposal.
    fn due_today(run: &Run, decisions: &Decisions, slot: Slot, body: &Body) -> Option<Duty> {
        let state = decisions.stage_state(slot);
        if !state.live {
            return None;
        }

        let stage = decisions.stage(slot);
        let elapsed = run.now.since(state.opened);
        if run.features.signatures
            && let Some(duty) = run.in_force.duty_to_sign(stage, body, state.electorate.seats)
        {
            // Asking a crowd again every day would be slow, and would reach only its newcomers.
            let is_due = elapsed == duty.time || elapsed > duty.time && duty.share >= 1.0;
            return is_due.then_some(Duty::Signature { share: duty.share });
        }

        // A joint ballot ends with its round, whenever the proposal came in.
        let period = if stage.mechanism.is_joint() {
            state.closes.since(state.opened)
        } else {
            stage.mechanism.clock()?
        };
        if elapsed.0 + 1 != period.0 {
            return None;
        }

        let mut share = run.in_force.duty_to_vote(stage, body, state.electorate.seats);
        let proposal = decisions.states[slot.idx()].proposal;
        if decisions.proposals.told()[proposal.idx()] {
            share = share.max(duty_after_report(stage, state.electorate.seats));
        }
        (share > 0.0).then_some(Duty::Reading { share })
    }

    /// Returns who of the group at an index does this duty for an open proposal; `None` if nobody.
    fn doers_in<'r>(
        self,
        run: &'r Run,
        decisions: &Decisions,
        slot: Slot,
        body: &Body,
        at: usize,
    ) -> Option<Doers<'r>> {
        let group = &run.in_force.groups[at];
        let proposal = decisions.states[slot.idx()].proposal;
        let lineage = decisions.proposals.lineage()[proposal.idx()].0;
        let reading = || run.rng.stream(Purpose::Reading, lineage, group.key, 0);

        Some(match (self, group.turnout_in(body)) {
            (Duty::Signature { share }, Some(turnout)) => {
                let (stream, turnout) = turnout_draws(run, decisions, slot, at, turnout);
                Doers::OfTurnout { stream, share, turnout }
            }
            (Duty::Signature { share: 1.0.. }, None) => Doers::All,
            (Duty::Signature { share }, None) => Doers::First { stream: reading(), share },
            (Duty::Reading { share }, _) if group.diligence_in(body) > 0.0 => {
                Doers::First { stream: reading(), share: share * group.diligence_in(body) }
            }
            (Duty::Reading { .. }, _) => return None,
        })
    }
}

/// The members of one group who do a duty. The `stream` has a number for each of them.
enum Doers<'r> {
    All,
    /// A share of those who take part by a stated turnout.
    OfTurnout {
        stream: Stream,
        share: f64,
        turnout: Turnout<'r>,
    },
    /// The share with the highest numbers. A number also gives the attention that the member needs,
    /// and a high one a low need. So a duty is a floor to turnout, and adds nothing under a light
    /// load.
    First {
        stream: Stream,
        share: f64,
    },
}

impl Doers<'_> {
    /// Returns whether the member at a `place` in the group is one of them.
    fn include(&mut self, party: PartyId, place: u64) -> bool {
        match self {
            Doers::All => true,
            Doers::OfTurnout { stream, share, turnout } => {
                stream.seek(place);
                stream.uniform() < *share * turnout.of(party)
            }
            Doers::First { stream, share } => {
                stream.seek(place);
                stream.uniform() > 1.0 - *share
            }
        }
    }
}

impl Attention {
    /// Lets the signers and voters whose time is up read their proposals, so that they act today.
    #[inline(never)]
    pub(crate) fn read_out_of_duty(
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
            let rules = &run.in_force.bodies[body.idx()];
            let Some(duty) = Duty::due_today(run, decisions, slot, rules) else { continue };

            for seat_run in bodies.seats.runs(body) {
                let doers = duty.doers_in(run, decisions, slot, rules, seat_run.group);
                let Some(mut doers) = doers else { continue };

                for (party, place) in seat_run.parties().map(PartyId::at).zip(0..) {
                    if !self.has_yet_to_read(members, decisions, slot, party)
                        || !doers.include(party, place)
                    {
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
    }

    /// Returns whether a member may act on a proposal, has not read it, and has any attention.
    fn has_yet_to_read(
        &self,
        members: &Members,
        decisions: &Decisions,
        slot: Slot,
        party: PartyId,
    ) -> bool {
        decisions.states[slot.idx()].readers.marks[party.idx()].only(Flags::MAY_ACT, Flags::READ)
            && members.table.active()[party.idx()]
            && self.reading_queue.rate_of(party) > 0.0
    }
}
