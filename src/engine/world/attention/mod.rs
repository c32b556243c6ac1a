//! Decides when each member reads each open proposal, alone or at a meeting.
//!
//! When a stage opens, `invitations` asks its members. Start with `reading`, which assigns the
//! readers. A member comes to read in one of these ways:
//!
//! * Members who share their time among proposals are in `reading_queue`.
//! * `independent_readers` have a known finishing day, kept in `read_schedule`.
//! * A group with a stated turnout is handled by `fixed_turnout`.
//! * Signers and diligent voters read by their deadline, in `duties`.
//! * Attendees read at `meetings`; see also `attendance`, `roll_call` and `special_meetings`.
//!
//! Every way ends in `Attention::finished_reads`, the list of members who respond in this tick.
//! `readers` holds each member's state for one proposal. `scrutiny` sets how much attention a
//! proposal draws, `diffusion` who only skims it, and `discussion` who speaks. `ballot_review` lets
//! members act again. `reference_model` is the naive daily loop with which tests compare the
//! reading queue and the schedule.
//!
//! Attention is measured in *items*: a routine proposal needs one on average. A proposal's
//! *salience* is its weight in a reader's attention. Reading at a meeting or for a hearing is a
//! *debt*, which is taken from the following ticks.
//!
//! What was read in one stage stays read. A reader has one error of judgement for each proposal,
//! however and whenever it reads.

pub(super) mod attendance;
mod ballot_review;
mod diffusion;
pub(super) mod discussion;
mod duties;
mod fixed_turnout;
mod independent_readers;
mod invitations;
mod meetings;
pub(super) mod participation;
mod read_schedule;
pub(super) mod readers;
pub(super) mod reading;
mod reading_queue;
#[cfg(test)]
mod reference_model;
pub(super) mod roll_call;
pub(super) mod scrutiny;
mod special_meetings;

use crate::reuse::emptied;
use crate::world::members::sampling::member_sampler;
use crate::world::{Members, Run, Slot};
use ballot_review::ClosingProposals;
use folkmoot_base::random::Purpose;
use folkmoot_base::units::{GroupId, PartyId};
use meetings::Agendas;
use reading_queue::ReadingQueue;

/// What members have yet to read, and what waits for their meetings.
#[derive(Default)]
pub(in crate::world) struct Attention {
    pub reading_queue: ReadingQueue,
    pub agendas: Agendas,
    /// Who has finished reading what today, and may act.
    pub finished_reads: Vec<(PartyId, Slot)>,
    pub review_shortlist: ClosingProposals,
}

impl Attention {
    /// Empties all reading queues and agendas for a new run, and draws how much each member reads.
    pub(crate) fn restart(&mut self, run: &Run, members: &Members) {
        *self =
            emptied!(self as Attention: finished_reads; reading_queue, agendas, review_shortlist);
        let scenario = run.day_zero;
        let rng = run.people_rng();
        self.agendas.restart(scenario.bodies.len());
        self.reading_queue.clear();
        for (at, group) in scenario.groups.iter().enumerate() {
            let mut draw = member_sampler(&rng, group, Purpose::Attention, &group.attention);
            let has_desk = scenario.shares_attention(GroupId::at(at));
            for place in 0..group.n_rows() as usize {
                let per_day = group
                    .members
                    .get(place)
                    .and_then(|row| row.attention)
                    .unwrap_or_else(&mut draw);
                self.reading_queue.add_reader(per_day.max(0.0) * run.days_per_tick, has_desk);
            }
        }
        if run.evolves {
            self.limit_reading_to_arrived(run, members);
        }
    }
}
