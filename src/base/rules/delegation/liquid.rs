//! Liquid democracy: votes pass on from delegate to delegate until somebody votes.

use crate::text::{Prose, counted, exact_part};
use crate::units::{Ratio, Weight};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Follows a chain of delegation from `start` to the first member who votes, and returns that
/// member with the number of hops. Returns `None` if nobody votes, if the chain is a cycle, or if
/// it takes more than `most` hops.
///
/// # Source
/// Goelz, Kahng, Mackenzie and Procaccia, "The Fluid Mechanics of Liquid Democracy" (2018). That
/// votes in a circle are lost is a convention; the source has no circles.
pub fn follow(
    start: usize,
    most: Option<u32>,
    next: impl Fn(usize) -> Option<usize>,
    votes: impl Fn(usize) -> bool,
) -> Option<(usize, u32)> {
    // Brent's way to notice a circle: a landmark that is set again after 1, 2, 4, 8 ... steps.
    let mut at = start;
    let mut landmark = start;
    let mut until = 1;
    let mut hops = 0;

    while !votes(at) {
        if most.is_some_and(|most| hops >= most) {
            return None;
        }
        at = next(at)?;
        hops += 1;
        if at == landmark {
            return None;
        }
        if hops == until {
            (landmark, until) = (at, until * 2);
        }
    }

    Some((at, hops))
}

/// How the weight of a member who does not vote follows the delegate's ballot. Weight delegated in
/// a cycle is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Passing {
    /// Maximum length of a delegation chain, from 1; 1 means that delegates cannot delegate further
    /// (Cosmos). Absent: any number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hops: Option<u32>,
    /// Share of the weight that remains after each link in a chain of delegation, 0 to 1.
    /// Default: 1.
    pub keeps: Ratio,
    /// Largest share of the electorate's weight that one member can cast, including delegated
    /// weight. Absent: no cap.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cap: Option<Ratio>,
}

impl Default for Passing {
    fn default() -> Passing {
        Passing { hops: None, keeps: Ratio::percent(100), cap: None }
    }
}

impl Passing {
    /// Returns what is left of a weight after `hops` delegations, rounded down at each.
    #[inline]
    pub fn passed_on(&self, weight: Weight, hops: u32) -> Weight {
        if self.keeps.num == self.keeps.den {
            return weight;
        }
        (0..hops).fold(weight, |left, _| Weight(self.keeps.floor_of(left.0)))
    }

    /// Returns the weight that a delegate casts: its own plus the inherited weight, up to the cap.
    /// The cap never reduces the delegate's own weight.
    pub fn carried(&self, own: Weight, inherited: Weight, electorate: Weight) -> Weight {
        let whole = own + inherited;
        self.cap.map_or(whole, |cap| whole.min(own.max(Weight(cap.floor_of(electorate.0)))))
    }

    /// Describes the rules of delegation in full sentences.
    pub fn provisions(&self) -> Prose {
        let onward = match self.hops {
            None => "a delegate may pass it on, but a vote that goes round in a circle is lost"
                .to_owned(),
            Some(1) => "a delegate may not pass it on".to_owned(),
            Some(hops) => format!("it may pass through at most {}", counted(hops, "delegate")),
        };
        let fades =
            format!("it keeps {} of its weight each time it changes hands", exact_part(self.keeps));
        Prose::of("a member who does not vote may leave the vote to a delegate")
            .and(onward)
            .and_if(self.keeps.num != self.keeps.den, fades)
            .and_any(self.cap.map(|cap| {
                format!("delegation lifts nobody above {} of all votes", exact_part(cap))
            }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_silent_vote_follows_until_somebody_votes() {
        // 0 -> 1 -> 2 -> 3; 4 <-> 5.
        let next = |at: usize| [Some(1), Some(2), Some(3), None, Some(5), Some(4)][at];
        for (start, voters, most, found) in [
            (0, &[3][..], None, Some((3, 3))),
            (0, &[2, 3], None, Some((2, 2))),
            (0, &[0, 3], None, Some((0, 0))),
            (0, &[3], Some(2), None),
            (0, &[3], Some(3), Some((3, 3))),
            (0, &[2], Some(1), None),
            (0, &[], None, None),
            (4, &[3], None, None),
            (4, &[5], None, Some((5, 1))),
        ] {
            assert_eq!(
                follow(start, most, next, |at| voters.contains(&at)),
                found,
                "{start}, {voters:?} vote"
            );
        }
    }

    #[test]
    fn weight_wears_off_on_its_way_and_never_exceeds_the_cap() {
        let rule = Passing {
            hops: None,
            keeps: Ratio { num: 9, den: 10 },
            cap: Some(Ratio { num: 1, den: 4 }),
        };
        for (hops, left) in [(0, 1_000), (1, 900), (2, 810), (3, 729)] {
            assert_eq!(rule.passed_on(Weight(1_000), hops), Weight(left), "{hops}");
        }
        for (own, inherited, carried) in [(10, 5, 15), (10, 15, 25), (10, 16, 25), (30, 16, 30)] {
            assert_eq!(
                rule.carried(Weight(own), Weight(inherited), Weight(100)),
                Weight(carried),
                "{own} and {inherited}"
            );
        }
    }
}
