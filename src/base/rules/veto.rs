//! No with veto: a fourth kind of ballot, with which a minority can defeat a majority.
//!
//! A veto is a ballot against that also counts as an objection, so [`Facts::objections`] holds the
//! vetoes of a vote.
//!
//! # Source
//! cosmos/cosmos-sdk @cd44a3d9, `x/gov/keeper/tally.go`. The quorum is checked first, and
//! abstentions count among the ballots. Cosmos can also burn the deposit of a vetoed proposal;
//! deposits are not modelled.

use super::{Enough, Facts};
use crate::text::{at_least, exact_part};
use crate::units::Ratio;
use crate::written::Threshold;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// How many vetoes defeat a request, whatever its majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Veto {
    /// More than this share of all ballots, abstentions included (Cosmos: a third).
    AboveOfCast(
        #[serde(deserialize_with = "Threshold::read_exceeded")]
        #[schemars(with = "Threshold")]
        Ratio,
    ),
    /// At least this share of all ballots, abstentions included.
    AtLeastOfCast(
        #[serde(deserialize_with = "Threshold::read")]
        #[schemars(with = "Threshold")]
        Ratio,
    ),
}

impl Veto {
    /// Returns whether the vetoes defeat the proposal. It takes at least one with some weight.
    pub fn is_met(self, facts: &Facts) -> bool {
        let vetoes = facts.objections.weight.0;
        let cast = facts.count.cast().weight.0;
        match self {
            Veto::AboveOfCast(share) => share.is_exceeded_by(vetoes, cast),
            Veto::AtLeastOfCast(share) => vetoes > 0 && share.is_reached_by(vetoes, cast),
        }
    }

    pub(super) fn threshold_share(self) -> (Ratio, Enough) {
        match self {
            Veto::AboveOfCast(share) => (share, Enough::Above),
            Veto::AtLeastOfCast(share) => (share, Enough::AtLeast),
        }
    }

    /// Describes the threshold: `more than a third`.
    pub fn describe_threshold(self) -> String {
        match self {
            Veto::AboveOfCast(share) => format!("more than {}", exact_part(share)),
            Veto::AtLeastOfCast(share) => at_least(share, exact_part),
        }
    }

    /// Describes the veto in a sentence.
    pub fn describe_rule(self) -> String {
        let threshold = self.describe_threshold();
        format!(
            "a vote against can be a veto; it fails if {threshold} of the votes cast, abstentions included, are vetoes"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::fixture::{ballots, quiet, ratio, seats};
    use crate::rules::majority::Majority;
    use crate::rules::quorum::Quorum;
    use crate::rules::{Rule, Verdict, Vote};

    #[test]
    fn vetoes_defeat_a_majority_once_the_quorum_is_met() {
        let cosmos = Veto::AboveOfCast(ratio(1, 3));
        let tie_fails = Veto::AtLeastOfCast(ratio(1, 3));

        for (veto, [yes, no, vetoes, abstain], verdict) in [
            (cosmos, [60, 5, 35, 0], Verdict::Block),
            (cosmos, [60, 40, 0, 0], Verdict::Pass),
            (cosmos, [60, 0, 30, 0], Verdict::Pass),
            (tie_fails, [60, 0, 30, 0], Verdict::Block),
            (cosmos, [59, 0, 30, 0], Verdict::Block),
            (cosmos, [59, 0, 30, 1], Verdict::Pass),
            (cosmos, [40, 30, 10, 20], Verdict::Block),
            (cosmos, [0, 0, 39, 0], Verdict::Lapse),
            (Veto::AtLeastOfCast(ratio(0, 1)), [40, 0, 0, 0], Verdict::Pass),
        ] {
            let rule = Vote {
                veto: Some(veto),
                ..Vote::plain(None, Quorum::Participation(ratio(2, 5)), Majority::Half)
            };
            let count = ballots(yes, no + vetoes, abstain);
            let facts =
                Facts { count, objections: seats(vetoes), tabled: true, ..quiet(seats(100)) };
            assert_eq!(
                rule.verdict(&facts),
                verdict,
                "{veto:?}: {yes} yes, {no} no, {vetoes} vetoes, {abstain} abstain"
            );
        }
    }
}
