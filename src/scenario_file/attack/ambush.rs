//! Ambush attack: proposing just before a meeting that honest members will miss.
//!
//! * Price: the requests that are not made on other days.
//! * Needs: a first stage at a meeting, and an insider in that body: only members hear who has sent
//!   apologies (`prices.apologies`).
//! * Source: the Swedish standards committee (2007) was turned by who came on the day.

use super::{AdversaryView, Context, Request, Role, SearchParameter, Tactic, Target, Wording};
use folkmoot_base::text::counted;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Dishonest requests are submitted only on the day of the meeting that considers them, and only
/// if enough honest members are known to be absent. Combine this with a move that submits requests
/// every day.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Ambush {
    /// Number of honest members who must be known to be absent (all of them if there are fewer); 0
    /// allows every meeting.
    pub away: u32,
}

impl Tactic for Ambush {
    fn settle(&mut self, _context: &mut dyn Context) {}

    #[inline]
    fn shape(&self, _lookout: &AdversaryView, request: Request) -> Option<Request> {
        Some(Request { needs_away: Some(self.away), ..request })
    }

    fn role(&self) -> Role {
        if self.away > 0 { Role::Lever } else { Role::Habit }
    }

    fn told(&self, _wording: &Wording) -> String {
        match self.away {
            0 => "submits proposals only on meeting days".to_owned(),
            away => format!(
                "submits proposals only at meetings that {} will miss",
                counted(away, "honest member")
            ),
        }
    }

    fn sketches(target: &Target) -> Vec<Ambush> {
        let seats = target
            .chambers
            .iter()
            .filter(|chamber| chamber.meets)
            .map(|chamber| chamber.seats)
            .max()
            .unwrap_or(0);
        (0..seats.min(3)).map(|away| Ambush { away }).collect()
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        if self.away > 0 {
            vec![SearchParameter::Count(&mut self.away, u32::MAX)]
        } else {
            Vec::new()
        }
    }
}
