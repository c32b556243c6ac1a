//! The voting weight of a seat.
//!
//! Weight is read once, when a stage opens, and is an integer: what a rule compares later has no
//! rounding in it but that of curves, mixtures and caps, each of which rounds down to the unit of
//! weight.
//!
//! ```text
//!   holding -- basis --> votes -- curve --> (federation of the body) -- cap --> weight
//! ```

use super::wide_product::Uint320;
use crate::text::{Prose, exact_part};
use crate::units::{Ratio, Weight};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What a seat's weight is read from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// One vote per seat.
    Seat,
    /// One vote per currency unit of money pledged.
    Contribution,
    /// One vote per token held.
    Tokens,
    /// One vote per point of reputation.
    Reputation,
}

impl Measure {
    /// All measures, in the order of a [`Mix`].
    pub const ALL: [Measure; 4] =
        [Measure::Seat, Measure::Contribution, Measure::Tokens, Measure::Reputation];
}

/// The holdings from which a seat's voting weight can be computed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Holding {
    /// Money pledged, in votes: one per major unit.
    pub contribution: Weight,
    /// Voting tokens.
    pub tokens: Weight,
    /// Points of reputation.
    pub reputation: Weight,
}

impl Holding {
    /// Returns the holding under one measure, in that measure's unit.
    fn amount_in_measure(&self, measure: Measure) -> u64 {
        match measure {
            Measure::Seat => Weight::ONE.0,
            Measure::Contribution => self.contribution.0,
            Measure::Tokens => self.tokens.0,
            Measure::Reputation => self.reputation.0,
        }
    }
}

/// What all seats of a body have together, under every measure; the first is one vote for each seat
/// that is held.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Totals([u64; 4]);

impl Totals {
    /// Adds one seat's holdings to the totals.
    pub fn add(&mut self, holding: &Holding) {
        for (total, measure) in self.0.iter_mut().zip(Measure::ALL) {
            *total = total.saturating_add(holding.amount_in_measure(measure));
        }
    }
}

/// Parts of a mixed weight, shares that add up to 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Mix {
    /// Equal for all seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub per_seat: Option<Ratio>,
    /// In proportion to money pledged.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub contribution: Option<Ratio>,
    /// In proportion to tokens held.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tokens: Option<Ratio>,
    /// In proportion to reputation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reputation: Option<Ratio>,
}

impl Mix {
    /// The parts in the order of [`Measure::ALL`].
    fn measure_shares(&self) -> [Ratio; 4] {
        let Mix { per_seat, contribution, tokens, reputation } = *self;
        [per_seat, contribution, tokens, reputation]
            .map(|part| part.unwrap_or(Ratio { num: 0, den: 1 }))
    }

    /// Whether the parts add up to one exactly.
    pub fn is_whole(&self) -> bool {
        let parts = self.measure_shares();
        // Each part times the denominators of the others, against all denominators.
        let scaled = |at: usize| {
            Uint320::product::<4>(std::array::from_fn(|of| {
                if of == at { parts[of].num } else { parts[of].den }
            }))
        };
        scaled(0).plus(scaled(1)).plus(scaled(2)).plus(scaled(3))
            == Uint320::product(parts.map(|part| part.den))
    }

    /// Returns a seat's weight under the mix. Each part is divided in proportion to the seats'
    /// holdings, and all together have one vote a seat. A part of which nobody holds anything
    /// counts for nobody.
    fn voting_weight(&self, holding: &Holding, all: &Totals) -> Weight {
        let body = all.0[0];
        let own = self.measure_shares().into_iter().zip(Measure::ALL).zip(all.0).map(
            |((part, measure), total)| {
                let pot = u128::from(part.floor_of(body));
                let own = u128::from(holding.amount_in_measure(measure));
                u64::try_from((own * pot).checked_div(u128::from(total)).unwrap_or(0))
                    .expect("a part is no more than the whole")
            },
        );
        Weight(own.sum())
    }
}

/// Source of each seat's voting weight.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Basis {
    /// One vote per seat.
    #[default]
    PerSeat,
    /// One vote per currency unit of money pledged.
    Contribution,
    /// One vote per token held.
    Tokens,
    /// One vote per point of reputation.
    Reputation,
    /// A mix of these sources; each is normalised by its total over all seats, and the body's total
    /// weight is one vote per seat.
    Mixed(Mix),
}

impl Basis {
    /// Returns the single measure of weight; `None` for a mix.
    pub fn measure(&self) -> Option<Measure> {
        match self {
            Basis::PerSeat => Some(Measure::Seat),
            Basis::Contribution => Some(Measure::Contribution),
            Basis::Tokens => Some(Measure::Tokens),
            Basis::Reputation => Some(Measure::Reputation),
            Basis::Mixed(_) => None,
        }
    }

    /// Returns whether voting weight depends on `measure`.
    pub fn reads(&self, measure: Measure) -> bool {
        match self {
            Basis::Mixed(mix) => mix
                .measure_shares()
                .iter()
                .zip(Measure::ALL)
                .any(|(part, of)| of == measure && part.num > 0),
            _ => self.measure() == Some(measure),
        }
    }
}

/// How holdings are converted into voting weight.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Curve {
    /// Weight is proportional to holdings.
    #[default]
    Linear,
    /// Weight is the square root of holdings, so n votes need n squared (quadratic voting). Rounded
    /// down to the unit of weight.
    SquareRoot,
}

impl Curve {
    /// Returns whether weight is proportional to holdings. That default is left out when a rule is
    /// serialised.
    pub fn is_linear(&self) -> bool {
        *self == Curve::Linear
    }

    /// Applies the curve to a holding of `votes`.
    pub fn of(self, votes: Weight) -> Weight {
        match self {
            Curve::Linear => votes,
            Curve::SquareRoot => {
                let root = (u128::from(votes.0) * u128::from(Weight::ONE.0)).isqrt();
                Weight(u64::try_from(root).expect("a root is smaller than its square"))
            }
        }
    }
}

/// What is measured, how it becomes weight, and the largest share of the whole that one seat may
/// carry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Weighting {
    /// What is measured.
    pub basis: Basis,
    /// How a holding is converted into weight.
    pub curve: Curve,
    /// Cap as a share of the total before capping; what lies above it counts for nobody.
    pub cap: Option<Ratio>,
}

impl Weighting {
    /// One vote a seat, uncapped.
    pub const PER_SEAT: Weighting = Weighting::by(Basis::PerSeat);

    /// Returns a linear weighting by `basis`, without a cap.
    pub const fn by(basis: Basis) -> Weighting {
        Weighting { basis, curve: Curve::Linear, cap: None }
    }

    /// Returns a seat's weight before any cap. `all` is the total holdings of its body.
    pub fn uncapped(&self, holding: &Holding, all: &Totals) -> Weight {
        let votes = match (&self.basis, self.basis.measure()) {
            (Basis::Mixed(mix), _) => mix.voting_weight(holding, all),
            (_, measure) => Weight(measure.map_or(0, |measure| holding.amount_in_measure(measure))),
        };
        self.curve.of(votes)
    }

    /// The weight that counts, of a seat of `uncapped` weight in a body of `total` uncapped weight.
    ///
    /// The cap is rounded down to the unit of weight, so that a capped seat never carries more than
    /// its share of `total`. It may carry more than that share of the weight that is left after
    /// capping.
    pub fn capped(&self, uncapped: Weight, total: Weight) -> Weight {
        self.cap.map_or(uncapped, |cap| uncapped.min(Weight(cap.floor_of(total.0))))
    }

    /// Describes the weighting in full sentences; empty for one vote a seat.
    pub fn provisions(&self) -> Prose {
        let basis = match self.basis {
            Basis::PerSeat => None,
            Basis::Contribution => {
                Some("members have one vote for each unit of money pledged".to_owned())
            }
            Basis::Tokens => Some("members have one vote for each token".to_owned()),
            Basis::Reputation => {
                Some("members have one vote for each point of reputation".to_owned())
            }
            Basis::Mixed(mix) => {
                let parts = mix.measure_shares().into_iter().zip([
                    "equally",
                    "by money pledged",
                    "by tokens",
                    "by reputation",
                ]);
                let parts = parts
                    .filter(|(part, _)| part.num > 0)
                    .map(|(part, how)| format!("{} {how}", exact_part(part)));
                Some(format!(
                    "the votes are shared out among the members: {}",
                    parts.collect::<Vec<_>>().join(", ")
                ))
            }
        };

        let cap = |cap| {
            format!(
                "what one member holds beyond {} of all votes counts for nobody",
                exact_part(cap)
            )
        };
        Prose::default()
            .and_any(basis)
            .and_if(!self.curve.is_linear(), "only the square root of a member's votes counts")
            .and_any(self.cap.map(cap))
    }
}

#[cfg(test)]
mod tests {
    use super::super::fixture::ratio;
    use super::*;

    const NOTHING: Holding =
        Holding { contribution: Weight(0), tokens: Weight(0), reputation: Weight(0) };

    #[test]
    fn each_measure_reads_its_own_holding() {
        let holding =
            Holding { contribution: Weight(123_450_000), tokens: Weight(7), reputation: Weight(9) };
        for (basis, weight) in [
            (Basis::PerSeat, Weight::ONE),
            (Basis::Contribution, Weight(123_450_000)),
            (Basis::Tokens, Weight(7)),
            (Basis::Reputation, Weight(9)),
        ] {
            assert_eq!(
                Weighting::by(basis).uncapped(&holding, &Totals::default()),
                weight,
                "{basis:?}"
            );
        }
        assert_eq!(Weighting::PER_SEAT.uncapped(&NOTHING, &Totals::default()), Weight::ONE);
        assert_eq!(
            Weighting::by(Basis::Contribution).uncapped(&NOTHING, &Totals::default()),
            Weight(0)
        );
    }

    #[test]
    fn a_square_root_takes_the_square_of_its_votes() {
        for (votes, weight) in
            [(0, 0), (1, 1_000_000), (4, 2_000_000), (2, 1_414_213), (10_000, 100_000_000)]
        {
            assert_eq!(
                Curve::SquareRoot.of(Weight(votes * Weight::ONE.0)),
                Weight(weight),
                "{votes}"
            );
        }
        assert_eq!(Curve::SquareRoot.of(Weight(u64::MAX)), Weight(4_294_967_295_999));
    }

    #[test]
    fn a_mixture_shares_each_part_out() {
        let half = Some(Ratio::HALF);
        let weighting =
            Weighting::by(Basis::Mixed(Mix { per_seat: half, tokens: half, ..Mix::default() }));
        let seats = [3_000_000, 1_000_000, 0, 0]
            .map(|tokens| Holding { tokens: Weight(tokens), ..NOTHING });
        let mut all = Totals::default();
        seats.iter().for_each(|seat| all.add(seat));
        // Four votes: half of one each by seat, and two by tokens at three to one.
        let weights = seats.map(|seat| weighting.uncapped(&seat, &all).0);
        assert_eq!(weights, [2_000_000, 1_000_000, 500_000, 500_000]);
        let mut poor = Totals::default();
        poor.add(&NOTHING);
        assert_eq!(weighting.uncapped(&NOTHING, &poor), Weight(500_000));
    }

    #[test]
    fn parts_add_up_to_one_or_are_none() {
        let third = Some(ratio(1, 3));
        let is_whole = |per_seat, contribution, tokens| {
            Mix { per_seat, contribution, tokens, reputation: None }.is_whole()
        };
        assert!(is_whole(third, third, third) && is_whole(Some(ratio(1, 1)), None, None));
        assert!(
            !is_whole(third, third, None)
                && !is_whole(None, None, None)
                && !is_whole(Some(ratio(1, 1)), third, None)
        );
    }

    #[test]
    fn a_cap_cuts_only_what_lies_above_it() {
        let capped = |cap, weight, total| {
            Weighting { cap, ..Weighting::by(Basis::Tokens) }
                .capped(Weight(weight), Weight(total))
                .0
        };
        for (cap, weight, total, counts) in [
            (None, 90, 100, 90),
            (Some(ratio(1, 4)), 24, 100, 24),
            (Some(ratio(1, 4)), 25, 100, 25),
            (Some(ratio(1, 4)), 26, 100, 25),
            (Some(ratio(1, 3)), 100, 100, 33),
            (Some(ratio(1, 1)), 100, 100, 100),
            (Some(ratio(0, 1)), 100, 100, 0),
            (Some(ratio(1, 4)), 0, 0, 0),
        ] {
            assert_eq!(capped(cap, weight, total), counts, "{weight} of {total} under {cap:?}");
        }
    }
}
