//! The trials behind the results, as a table for download.

use super::MAX_TRIALS;
use crate::rejection::Rejection;
use crate::session::Pair;
use folkmoot_analysis::report::brief::analysis::{Criterion, Measures};
use folkmoot_runs::folder::csv_table;
use folkmoot_runs::variants::Evaluator;
use std::sync::atomic::AtomicBool;

/// Runs `MAX_TRIALS` trials of the baseline and the draft, and returns a CSV file with a row per
/// rule set and replicate, and a column per criterion.
pub(crate) fn trials_csv(
    pair: &Pair,
    threads: usize,
    stop: &AtomicBool,
) -> Result<Vec<u8>, Rejection> {
    let mut rows = vec![
        ["rule_set", "replicate"]
            .into_iter()
            .chain(Criterion::EVERY.iter().map(|row| row.id()))
            .map(str::to_owned)
            .collect::<Vec<_>>(),
    ];
    for (name, scenario) in ["baseline", "draft"].into_iter().zip(pair.scenarios()) {
        let measures = Measures::of(&[scenario]);
        let evaluator = Evaluator { metrics: &measures.metrics, threads, stop };
        let sample = evaluator.run(vec![scenario], 0..MAX_TRIALS as u64, || ())?.remove(0);

        rows.extend(measures.values(&sample, &sample).into_iter().enumerate().map(
            |(at, values)| {
                let values =
                    values.map(|value| value.map_or_else(String::new, |it| it.to_string()));
                [name.to_owned(), at.to_string()].into_iter().chain(values).collect()
            },
        ));
    }
    Ok(csv_table(rows))
}
