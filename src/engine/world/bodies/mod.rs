//! Bodies: who holds which seat with what weight, and how seats are filled.
//!
//! Every member of a body's groups has a numbered *seat* in it, but may not *hold* that seat, for
//! example after a lost election or during a suspension. A *seat run* is the consecutive seats of
//! one group. An *office* is one elected position, indexed by `place`. A *stage row* is a stage as
//! it applies to one source of proposals, with its body, electorate and weights.
//!
//! Elections, appointments and recalls change the offices. `fill_seats` in `vacancies.rs` derives
//! from the offices and the membership which seats are held. `Seats::rebuild_stage_rows` then
//! weighs those seats, and `decisions` reads the rows when a stage opens.
//!
//! Read `seats.rs` first. The other files cover:
//!
//! - storage: `seat_run.rs`, `row_layout.rs` and `weight_snapshots.rs`;
//! - the holders and weights of one body: `body_seats.rs`;
//! - offices: `elections.rs`, `candidacy.rs`, `early_elections.rs`, `election_turnout.rs`,
//!   `appointments.rs` and `recall.rs`;
//! - who delegates to whom: `delegates.rs`;
//! - stages that nothing can pass any more: `deadlocks.rs`.
//!
//! Seat numbers and row numbers never change during a run: both reserve room for every version of
//! the rules, and seats also for newcomers. `Seats::version` rises with every reweighing, and
//! caches use it as their key. A weight table is never changed while an open stage shares it.

pub(super) mod appointments;
mod body_seats;
mod candidacy;
mod deadlocks;
mod delegates;
mod early_elections;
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
    /// Resets the bodies for a new run, in which every member holds its seats and no election has
    /// been held, and draws each member's delegates.
    pub(crate) fn restart(&mut self, run: &Run, members: &Members) {
        *self = emptied!(self as Bodies: appointments, deadlocks, acting_deputies; seats, elected_seats, delegates);
        self.seats.restart(run.day_zero);
        self.seats.rebuild_stage_rows(run.day_zero, &members.table);
        self.elected_seats.restart(run.day_zero, |body| self.seats.n_seats(body));
        self.delegates.restart(run.day_zero, &run.people_rng());
    }
}
