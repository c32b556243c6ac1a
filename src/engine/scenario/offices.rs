//! An elected seat is an office, and its holder takes part as the office demands.
//!
//! A group's `turnout` and `diligence` describe a crowd, and say nothing of the few who are elected
//! from it. So neither applies in an elected body, or in a committee of office holders. Whatever
//! asks how a member takes part in a body asks here, and not the fields of the [`Group`].

use super::{Body, Group, Meetings};
use folkmoot_base::units::Ratio;

impl Body {
    /// Returns whether the body is elected, or consists mostly of the holders of elected seats.
    pub fn is_elective(&self) -> bool {
        self.diligence.is_some()
    }

    /// Returns the diligence that the seats of this body bring with them; `None` unless they are
    /// elective. `earlier` has the bodies `among` which it is chosen. A committee in which at least
    /// half hold an office is as diligent as the least diligent of those offices.
    pub(super) fn diligence_of_seats(&self, earlier: &[Body], groups: &[Group]) -> Option<f64> {
        if let Some(election) = self.elected {
            return Some(election.diligence.value());
        }

        let mut least: Option<f64> = None;
        let mut n_elective = 0;
        let mut n_others = 0;
        for body in self.eligibility.among.iter().filter_map(|id| earlier.get(id.idx())) {
            let n_seats = u64::from(body.seats(groups));
            match body.diligence {
                Some(diligence) => {
                    least = Some(diligence.min(least.unwrap_or(1.0)));
                    n_elective += n_seats;
                }
                None => n_others += n_seats,
            }
        }
        if n_elective >= n_others { least } else { None }
    }
}

impl Group {
    /// Returns the stated probability that a member takes part in a body; `None` if that follows
    /// from attention, duty and the attendance at meetings.
    pub fn turnout_in(&self, body: &Body) -> Option<Ratio> {
        if body.is_elective() { None } else { self.turnout }
    }

    /// Returns the least probability that a member answers out of duty in a body. It is 0 where a
    /// stated turnout says who takes part.
    pub fn diligence_in(&self, body: &Body) -> f64 {
        match (body.diligence, self.turnout) {
            (Some(of_seat), _) => of_seat,
            (None, Some(_)) => 0.0,
            (None, None) => self.diligence,
        }
    }

    /// Returns the probability that a member attends a meeting of a body.
    pub fn attendance(&self, body: &Body, meets: &Meetings) -> Ratio {
        self.turnout_in(body).unwrap_or(meets.attendance)
    }
}
