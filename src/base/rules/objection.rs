//! Holacracy's validity tests of an objection.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A validity test for objections (Holacracy). It is evaluated on the true state, not on members'
/// beliefs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Test {
    /// The request would leave the circle worse off: it serves the purpose badly.
    Harms,
    /// The request itself creates the harm: an objection about direction concerns where the
    /// request leads, not the current position.
    IsNew,
    /// The harm is certain, because the work has negative value or loses money; or the request is
    /// larger than most and so not safe to try.
    IsNotSafe,
    /// The request limits the objector's own role: it moves the organisation's position away from
    /// the objector's.
    LimitsOwnRole,
}

impl Test {
    /// All four tests, as the Holacracy constitution requires.
    pub const ALL: [Test; 4] = [Test::Harms, Test::IsNew, Test::IsNotSafe, Test::LimitsOwnRole];

    /// Returns what the objector has to show, as a clause to follow `that`.
    pub fn provision(self) -> &'static str {
        match self {
            Test::Harms => "the request does harm",
            Test::IsNew => "the harm is new",
            Test::IsNotSafe => "it is not safe to try",
            Test::LimitsOwnRole => "it limits the objector's own role",
        }
    }
}

/// The facts about an objection that its validity tests examine.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Objection {
    /// The proposal would reduce the circle's capacity.
    pub harms: bool,
    /// The proposal creates the harm: it was not there before.
    pub is_new: bool,
    /// The harm is certain, or it is not safe enough to try.
    pub is_not_safe: bool,
    /// The proposal limits one of the objector's own roles.
    pub limits_own_role: bool,
    /// The proposal breaks the constitution.
    pub breaks_constitution: bool,
}

impl Objection {
    /// Returns whether the objection is valid: it passes all of `tests`, or the proposal breaks the
    /// constitution. A valid objection stops the proposal.
    ///
    /// # Source
    /// holacracyone/Holacracy-Constitution v5, art. 3.2.2, which applies all four tests.
    pub fn passes(self, tests: &[Test]) -> bool {
        let passes = |test: &Test| match test {
            Test::Harms => self.harms,
            Test::IsNew => self.is_new,
            Test::IsNotSafe => self.is_not_safe,
            Test::LimitsOwnRole => self.limits_own_role,
        };
        self.breaks_constitution || tests.iter().all(passes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_test_more_lets_fewer_objections_count() {
        let bit = |number: u8, place: u8| number >> place & 1 == 1;
        for claims in 0..32 {
            let objection = Objection {
                harms: bit(claims, 0),
                is_new: bit(claims, 1),
                is_not_safe: bit(claims, 2),
                limits_own_role: bit(claims, 3),
                breaks_constitution: bit(claims, 4),
            };
            assert!(objection.passes(&[]), "nothing is asked");
            for asked in 0..16 {
                let tests: Vec<Test> = (0..4)
                    .filter(|place| bit(asked, *place))
                    .map(|place| Test::ALL[place as usize])
                    .collect();
                assert_eq!(
                    objection.passes(&tests),
                    claims >= 16 || claims & asked == asked,
                    "{objection:?} {tests:?}"
                );
            }
        }
    }
}
