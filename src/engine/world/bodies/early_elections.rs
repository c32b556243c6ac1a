//! Holds an election sooner than it was scheduled.

use super::election_turnout::{CalledMeeting, electing_meetings};
use super::elections::ElectedSeats;
use crate::world::{Bodies, Run};
use folkmoot_base::units::{BodyId, Tick};

impl Bodies {
    /// Reschedules deferred first elections for today, after members have arrived or been given
    /// seats.
    pub(crate) fn retry_first_elections(&mut self, run: &Run) {
        let ElectedSeats { offices, earliest_election, .. } = &mut self.elected_seats;
        for office in offices
            .iter_mut()
            .flatten()
            .filter(|office| office.term_ends.is_none() && office.next_election == Tick::NEVER)
        {
            (office.next_election, *earliest_election) = (run.now, run.now);
        }
    }

    /// Moves each overdue election that waits for a meeting to the first meeting under changed
    /// rules, if that comes sooner.
    pub(crate) fn advance_overdue_elections(&mut self, run: &Run) {
        let ElectedSeats { offices, earliest_election, .. } = &mut self.elected_seats;
        for (idx, offices) in offices.iter_mut().enumerate() {
            let Some((_, meets)) = electing_meetings(run, BodyId::at(idx)) else { continue };
            for office in offices {
                if office.term_ends.is_some_and(|end| end <= run.now) {
                    office.next_election = office.next_election.min(meets.next_regular(run.now));
                    *earliest_election = office.next_election.min(*earliest_election);
                }
            }
        }
    }

    /// Ends all terms of a body, and schedules its election for the current tick.
    pub(crate) fn call_election(&mut self, run: &Run, body: BodyId) {
        let ElectedSeats { offices, called_meetings, earliest_election, .. } =
            &mut self.elected_seats;
        offices[body.idx()]
            .iter_mut()
            .for_each(|office| (office.term_ends, office.next_election) = (None, run.now));
        called_meetings[body.idx()] = Some(CalledMeeting { on: run.now, is_reconvened: false });
        *earliest_election = run.now;
    }
}
