//! The executive rule: one member decides.

use super::{Draft, Facts, Resolve, Rule, Tempo, Verdict};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// One member decides: the body's first seat, which is the whole electorate.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Executive {
    /// Whose first seat decides: a body, or `own_cell`. If the seat changes hands, the step
    /// reopens for the successor.
    pub body: String,
}

impl Resolve for Executive {
    type Written = Executive;

    fn body(written: &Executive) -> Option<&str> {
        Some(&written.body)
    }

    fn resolve(written: &Executive, _draft: &mut dyn Draft) -> Executive {
        written.clone()
    }
}

impl Rule for Executive {
    /// The seat's yes passes, its no blocks. An abstention is final and lapses, and so does a
    /// meeting at which the seat says nothing, or an empty seat.
    fn verdict(&self, facts: &Facts) -> Verdict {
        let count = &facts.count;
        if count.yes.seats > 0 {
            Verdict::Pass
        } else if count.no.seats > 0 {
            Verdict::Block
        } else if facts.tabled || count.abstain.seats > 0 || facts.electorate.seats == 0 {
            Verdict::Lapse
        } else {
            Verdict::Open
        }
    }

    fn is_alone(&self) -> bool {
        true
    }

    fn tempo(&self, at_meeting: bool) -> Tempo {
        Tempo { unless: Some("an office changes hands"), ..Tempo::of_members(at_meeting, None) }
    }
}

#[cfg(test)]
mod tests {
    use super::super::fixture::{ballots, quiet, seats};
    use super::*;
    use Verdict::{Block, Lapse, Open, Pass};

    #[track_caller]
    fn check(rows: &[(u32, (u32, u32, u32), bool, Verdict)]) {
        for &(electorate, (yes, no, abstain), tabled, verdict) in rows {
            let facts =
                Facts { count: ballots(yes, no, abstain), tabled, ..quiet(seats(electorate)) };
            assert_eq!(
                Executive::default().verdict(&facts),
                verdict,
                "yes {yes}, no {no}, abstain {abstain}, tabled {tabled}"
            );
        }
    }

    #[test]
    fn the_seat_decides_when_it_speaks() {
        check(&[
            (1, (0, 0, 0), false, Open),
            (1, (1, 0, 0), false, Pass),
            (1, (0, 1, 0), false, Block),
            (1, (1, 0, 0), true, Pass),
            (1, (0, 1, 0), true, Block),
        ]);
    }

    #[test]
    fn a_seat_that_does_not_decide_lets_it_lapse() {
        check(&[
            (1, (0, 0, 1), false, Lapse),
            (1, (0, 0, 1), true, Lapse),
            (1, (0, 0, 0), true, Lapse),
            (0, (0, 0, 0), false, Lapse),
        ]);
    }
}
