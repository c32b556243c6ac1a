//! Bodies: who holds which seat with what weight, and how seats are filled.

pub(super) mod appointments;
mod candidacy;
mod deadlocks;
mod delegates;
pub(super) mod election_turnout;
pub(super) mod elections;
mod recall;
mod row_layout;
pub(super) mod seat_run;
pub(super) mod seats;
mod vacancies;
pub(super) mod weight_snapshots;

use crate::reuse::emptied;
use crate::world::{Members, Run, Seats};
use appointments::Appointments;
use deadlocks::Deadlocks;
use delegates::Delegates;
use elections::ElectedSeats;
use folkmoot_base::units::{BodyId, PartyId};

/// The seats of every body, and the elections and appointments that fill them.
#[derive(Default)]
pub(in crate::world) struct Bodies {
    pub seats: Seats,
    pub elected_seats: ElectedSeats,
    pub appointments: Appointments,
    pub delegates: Delegates,
    pub deadlocks: Deadlocks,
    /// Deputies who hold the seats of a body in which nobody else can act.
    acting_deputies: Vec<(PartyId, BodyId)>,
}

impl Bodies {
    /// Every member holds its seats, and no election has been held.
    pub(crate) fn restart(&mut self, run: &Run, members: &Members) {
        *self = emptied!(self as Bodies: appointments, deadlocks, acting_deputies; seats, elected_seats, delegates);
        self.seats.restart(run.day_zero);
        self.seats.rebuild_stage_rows(run.day_zero, &members.table);
        self.elected_seats.restart(run.day_zero, |body| self.seats.n_seats(body));
        self.delegates.restart(run.day_zero, &run.people_rng());
    }
}
