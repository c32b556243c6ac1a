//! Attention: which members read which open proposals, when, and at which meetings.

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
    /// Draws how much each member reads. All desks and agendas are empty.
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
