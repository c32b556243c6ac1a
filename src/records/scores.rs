//! Proper scores of forecasts that are given as samples.
//!
//! # Source
//! Gneiting and Raftery, "Strictly Proper Scoring Rules, Prediction, and Estimation", JASA 102(477)
//! (2007).

use folkmoot_base::sort::sort_numbers;

/// The ends of the central 80 % of a distribution.
const INTERVAL: [f64; 2] = [0.1, 0.9];

/// The empirical distribution of a sample, prepared for scoring observations against it.
pub(crate) struct Sample {
    sorted: Vec<f64>,
    /// The prefix sums of `sorted`, starting with 0.
    sums: Vec<f64>,
    /// Half the mean distance between two values.
    half_spread: f64,
}

impl Sample {
    pub(crate) fn new(values: impl Iterator<Item = f64>) -> Sample {
        let mut sorted: Vec<f64> = values.collect();
        sort_numbers(&mut sorted);
        let running = sorted.iter().scan(0.0, |sum, value| {
            *sum += value;
            Some(*sum)
        });
        let sums = [0.0].into_iter().chain(running).collect();
        let n = sorted.len() as f64;
        let ranked: f64 = sorted
            .iter()
            .zip(0_u32..)
            .map(|(value, rank)| value * (2.0 * f64::from(rank) + 1.0 - n))
            .sum();
        Sample { sorted, sums, half_spread: ranked / (n * n) }
    }

    /// Returns the continuous ranked probability score of an observation:
    /// `mean |X - y| - mean |X - X'| / 2`.
    pub(crate) fn crps(&self, observed: f64) -> f64 {
        let n = self.sorted.len();
        let below = self.sorted.partition_point(|value| *value < observed);
        let distance =
            observed * (2.0 * below as f64 - n as f64) + self.sums[n] - 2.0 * self.sums[below];
        (distance / n as f64 - self.half_spread).max(0.0)
    }

    /// Returns 1 for an observation inside the central 80 % and 0 for one outside. A tie at an end
    /// counts in proportion.
    pub(crate) fn coverage(&self, observed: f64) -> f64 {
        let share = |count: usize| count as f64 / self.sorted.len() as f64;
        let low = self.sorted.partition_point(|x| *x < observed);
        let high = self.sorted.partition_point(|x| *x <= observed);
        match (share(low), share(high)) {
            (rank, _) if low == high => f64::from((INTERVAL[0]..=INTERVAL[1]).contains(&rank)),
            (low, high) => (high.min(INTERVAL[1]) - low.max(INTERVAL[0])).max(0.0) / (high - low),
        }
    }
}

/// Returns the Brier score of an event's probability.
pub(crate) fn brier(probability: f64, happened: bool) -> f64 {
    (probability - f64::from(happened)) * (probability - f64::from(happened))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_crps_is_that_of_its_definition() {
        let values = [3.0, 1.0, 4.0, 1.0, 5.0, 9.0_f64];
        let mean_distance =
            |to: f64| values.iter().map(|value| (value - to).abs()).sum::<f64>() / 6.0;
        let spread = values.iter().map(|value| mean_distance(*value)).sum::<f64>() / 6.0;
        for observed in [0.0, 1.0, 3.5, 9.0, 20.0] {
            assert!(
                (Sample::new(values.into_iter()).crps(observed)
                    - (mean_distance(observed) - spread / 2.0))
                    .abs()
                    < 1e-12
            );
        }
    }

    #[test]
    fn a_sample_covers_80_percent_of_itself_however_many_ties_it_has() {
        for values in [
            vec![7.0; 10],
            vec![0.0, 0.0, 0.0, 1.0, 2.0],
            (0..20).map(f64::from).collect::<Vec<_>>(),
        ] {
            let sample = Sample::new(values.iter().copied());
            let covered = values.iter().map(|value| sample.coverage(*value)).sum::<f64>()
                / values.len() as f64;
            assert!((covered - 0.8).abs() < 1e-12, "{values:?}");
            assert!(sample.coverage(-1.0) + sample.coverage(100.0) < 1e-12);
        }
    }
}
