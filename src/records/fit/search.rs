//! Chooses salience and rally by the scores of their forecasts of the fitted proposals.

use super::forecast::{Behaviour, Forecast, Forecaster, Request, chances, measures};
use super::history::{Class, Observed};
use super::keenness::keenness_for;
use crate::scores::brier;

pub(crate) const MAX_SALIENCE: f64 = 2.0;
pub(crate) const MAX_RALLY: f64 = 4.0;

/// The values of `rally` that are tried.
const RALLIES: [f64; 6] = [1.25, 1.5, 2.0, 2.5, 3.0, MAX_RALLY];

/// A larger `rally` must lower the Brier score by this much.
const MIN_BRIER_GAIN: f64 = 0.001;

/// Rounds in which the ballots that rallies bring are taken off the voters' own turnout.
const CORRECTIONS: usize = 3;

/// The part of a voter's turnout that is never put down to rallies.
const MIN_OWN_TURNOUT: f64 = 0.25;

pub(crate) struct Search<'s> {
    pub forecaster: &'s Forecaster<'s>,
    pub history: &'s [Observed<'s>],
    pub classes: &'s [Class<'s>],
    /// Each voter's recorded turnout.
    pub turnouts: Vec<f64>,
    /// The `turnout` that the scenario states for the voters.
    pub mean_turnout: f64,
    pub draws: usize,
}

/// A behaviour and its scores on the fitted proposals.
pub(crate) struct Candidate {
    pub behaviour: Behaviour,
    /// The CRPS of ballots plus that of weight, each relative to resampling the same proposals.
    turnout_score: f64,
    /// The Brier score of meeting the quorum.
    quorum_score: f64,
    /// The simulated shares of proposals that meet the quorum, and that pass.
    pub chances: [f64; 2],
    /// The weight cast on each simulated proposal.
    pub cast: Vec<f64>,
}

impl Search<'_> {
    /// Searches salience from 0 to 2 without a rally, then the rally, and then salience again in
    /// finer steps.
    pub(crate) fn run(&self) -> Candidate {
        let lowest = |candidates: &mut dyn Iterator<Item = Candidate>| {
            candidates
                .min_by(|one, other| one.turnout_score.total_cmp(&other.turnout_score))
                .expect("some values are tried")
        };
        let mut best = lowest(&mut (0..=8).map(|step| self.candidate(f64::from(step) / 4.0, 1.0)));
        for rally in RALLIES.into_iter().filter(|_| self.has_quorum()) {
            let candidate = self.candidate(best.behaviour.salience, rally);
            if candidate.quorum_score < best.quorum_score - MIN_BRIER_GAIN {
                best = candidate;
            }
        }
        let middle = (best.behaviour.salience * 10.0).round() as i32;
        let rally = best.behaviour.rally;
        lowest(
            &mut ((middle - 2).max(0)..=(middle + 3).min((10.0 * MAX_SALIENCE) as i32))
                .map(|tenths| self.candidate(f64::from(tenths) / 10.0, rally)),
        )
    }

    pub(crate) fn has_quorum(&self) -> bool {
        self.classes.iter().any(|class| class.terms.has_quorum())
    }

    /// Scores a behaviour in which each voter has the recorded turnout, rallies included.
    fn candidate(&self, salience: f64, rally: f64) -> Candidate {
        let share = |class: &Class| class.members.len() as f64 / self.history.len() as f64;
        let requests: Vec<_> = self
            .classes
            .iter()
            .enumerate()
            .map(|(stream, class)| {
                let n_proposals = (self.draws as f64 * share(class)).ceil() as usize;
                Request { terms: class.terms, factor: 1.0, n_proposals, stream }
            })
            .collect();

        let keenness = keenness_for(&self.turnouts, self.mean_turnout, salience);
        let mut behaviour = Behaviour { salience, rally, keenness };
        let mut draws = self.forecaster.simulate(&behaviour, &requests);
        for _ in (0..CORRECTIONS).filter(|_| rally > 1.0) {
            let rallied = |voter: usize| -> f64 {
                let of_classes = self.classes.iter().zip(&draws);
                of_classes
                    .map(|(class, draws)| {
                        share(class) * f64::from(draws.rallies[voter]) / draws.tallies.len() as f64
                    })
                    .sum()
            };
            let own = self
                .turnouts
                .iter()
                .enumerate()
                .map(|(voter, all)| (all - rallied(voter)).max(all * MIN_OWN_TURNOUT));
            behaviour.keenness =
                keenness_for(&own.collect::<Vec<_>>(), self.mean_turnout, salience);
            draws = self.forecaster.simulate(&behaviour, &requests);
        }

        let resampled =
            Forecast::new(&self.history.iter().map(|observed| observed.tally).collect::<Vec<_>>());
        let mut crps = [0.0; 2];
        let mut baseline = [0.0; 2];
        let mut quorum_score = 0.0;
        let mut all_chances = [0.0; 2];
        for (class, draws) in self.classes.iter().zip(&draws) {
            let forecast = Forecast::new(&draws.tallies);
            let chances = chances(&draws.tallies, &class.terms);
            for Observed { tally, terms, .. } in class.members.iter().map(|at| &self.history[*at]) {
                let own = forecast.crps(tally);
                let other = resampled.crps(tally);
                (crps, baseline) = (
                    [0, 1].map(|at| crps[at] + own[at]),
                    [0, 1].map(|at| baseline[at] + other[at]),
                );
                quorum_score += brier(chances[0], terms.verdict(tally).meets_quorum)
                    / self.history.len() as f64;
            }
            all_chances = [0, 1].map(|at| all_chances[at] + share(class) * chances[at]);
        }

        // Where a measure never varies, resampling is exact and no ratio exists.
        let relative = |at: usize| {
            let total: f64 =
                self.history.iter().map(|observed| measures(&observed.tally)[at]).sum();
            crps[at] / if baseline[at] > 1e-9 * total { baseline[at] } else { total }
        };
        let turnout_score = relative(0) + relative(1);

        let tallies = requests
            .iter()
            .zip(&draws)
            .flat_map(|(request, draws)| draws.tallies.iter().take(request.n_proposals));
        let cast = tallies.map(|tally| measures(tally)[1]).collect();
        Candidate { behaviour, turnout_score, quorum_score, chances: all_chances, cast }
    }
}
