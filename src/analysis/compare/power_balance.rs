//! Measures the balance of power of a scenario without a result folder.

use folkmoot_engine::metrics::PowerBalance;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::variants::{Evaluator, Halt, Sample};
use std::sync::atomic::AtomicBool;

/// Simulates the first `replicates` runs and returns their balance of power, as `folkmoot run`
/// reports it.
///
/// The number of runs that failed comes with it.
///
/// # Errors
/// When there is not enough memory, or no thread can be started.
pub fn measure_power(
    scenario: &Scenario,
    replicates: u64,
    threads: usize,
    stop: &AtomicBool,
) -> Result<(PowerBalance, u64), Halt> {
    let samples = Evaluator { metrics: &PowerBalance::ids(scenario), threads, stop }.run(
        vec![scenario],
        0..replicates,
        || {},
    )?;
    Ok((balance_of(scenario, &samples[0]), samples[0].n_failed()))
}

/// Returns the balance of a sample that has the metrics of [`PowerBalance::ids`].
pub(super) fn balance_of(scenario: &Scenario, sample: &Sample) -> PowerBalance {
    PowerBalance::new(scenario, |id| {
        let values = sample.values(id);
        folkmoot_base::units::share_of(values.iter().sum(), values.len() as f64)
    })
}
