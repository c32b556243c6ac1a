//! Forecasts later decisions with the engine, while the weights drift.

use super::Model;
use super::drift::normal_scores;
use super::forecast::Request;
use crate::amount::Amount;
use crate::count::{Tally, Terms};
use folkmoot_base::math;
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::units::Ratio;

/// The engine runs at factors that lie `STEP` standard deviations apart, and at most `REACH` steps
/// from the median.
const STEP: f64 = 0.5;
const REACH: f64 = 4.0;

/// The denominator of a factor on weights.
const FACTOR_PARTS: u64 = 1_000_000;

/// Later decisions that share a forecast.
pub(crate) struct Prospect<'r> {
    pub terms: Terms<'r>,
    pub spread: f64,
    pub draws: usize,
}

/// Simulated tallies of a later decision.
#[derive(Default)]
pub(crate) struct Outlook {
    /// The tallies scaled by the factors at which the engine ran, so that a rally ends at the
    /// quorum. Outcomes are read from these.
    pub decided: Vec<Tally>,
    /// The simulated tallies, each scaled by its own drift factor. Turnout is read from these.
    pub smooth: Vec<Tally>,
}

impl Model<'_> {
    /// Simulates the tallies of a prospect under its own quorum, with the weights drifting around
    /// `level`. `number` selects the random streams.
    pub(crate) fn outlook(&self, prospect: &Prospect, level: f64, number: usize) -> Outlook {
        let factor = |e: f64| level * math::exp(prospect.spread * e);
        let nearest = |e: f64| factor((e / STEP).round().clamp(-REACH, REACH) * STEP);

        let mut scores: Vec<_> = normal_scores().take(prospect.draws).collect();
        sort_numbers(&mut scores);
        let strata: Vec<_> = scores
            .chunk_by(|one, other| nearest(*one).total_cmp(&nearest(*other)).is_eq())
            .collect();

        let requests =
            strata.iter().zip(number * (2 * REACH as usize + 1)..).map(|(scores, stream)| {
                Request {
                    terms: prospect.terms,
                    factor: nearest(scores[0]),
                    n_proposals: scores.len(),
                    stream,
                }
            });

        let mut outlook = Outlook::default();
        for (scores, draws) in strata
            .iter()
            .zip(self.forecaster.simulate(&self.behaviour, &requests.collect::<Vec<_>>()))
        {
            for (e, tally) in scores.iter().zip(draws.tallies.iter().cycle()) {
                outlook.decided.push(self.scaled(tally, nearest(*e)));
                outlook.smooth.push(self.scaled(tally, factor(*e)));
            }
        }
        outlook
    }

    /// Multiplies the weights of a tally. Where each ballot is one vote, the ballots change with
    /// them and stay whole.
    fn scaled(&self, tally: &Tally, factor: f64) -> Tally {
        if self.electorate.members.counts_heads {
            let heads = tally.heads.map(|heads| (f64::from(heads) * factor).round() as u32);
            return Tally {
                heads,
                weights: [heads.map(|heads| Amount(u128::from(heads) * Amount::ONE.0)); 2],
                ..*tally
            };
        }
        let factor =
            Ratio { num: (factor * FACTOR_PARTS as f64).round() as u64, den: FACTOR_PARTS };
        Tally {
            weights: tally.weights.map(|sides| sides.map(|weight| weight.times(factor))),
            ..*tally
        }
    }
}
