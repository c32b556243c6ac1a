//! An elected seat is an office, and its holder takes part as the office demands.
//!
//! A group's `turnout` and `diligence` describe a crowd, and say nothing of the few who are elected
//! from it. So neither applies in an elected body, or in a committee of office holders. Whatever
//! asks how a member takes part in a body asks here, and not the fields of the [`Group`].

use super::{Body, Group, Meetings};
use folkmoot_base::units::Ratio;

impl Body {
    /// Returns whether the body is elected, or consists of the holders of elected seats.
    pub fn is_elective(&self) -> bool {
        self.diligence.is_some()
    }

    /// Returns the diligence that the seats of this body bring with them; `None` unless they are
    /// elective. `earlier` has the bodies `among` which it is chosen. A committee of office holders
    /// is as diligent as the least diligent of its offices.
    pub(super) fn diligence_of_seats(&self, earlier: &[Body]) -> Option<f64> {
        if let Some(election) = self.elected {
            return Some(election.diligence.value());
        }

        let mut least = None;
        for office in &self.eligibility.among {
            let diligence = earlier.get(office.idx())?.diligence?;
            least = Some(diligence.min(least.unwrap_or(1.0)));
        }
        least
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
