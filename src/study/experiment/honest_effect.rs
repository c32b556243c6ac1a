//! Measures the effect of the rule under study with nobody dishonest, for a scenario that has an
//! adversary. An attack can be most of what a rule changes, and readers first want to know what the
//! rule does on an ordinary day.

use super::compare::{Comparison, compare_columns, differences_table, read_differences};
use super::counterfactual::{BESIDE, wait_metrics_of_rule};
use super::execution::{Progress, RunContext, RunRequest};
use crate::error::Error;
use crate::folder::{Folder, WITHOUT_HONEST};
use crate::runs::variants::Halt;
use crate::runs::{Worker, in_order};
use folkmoot_base::stats::Paired;
use folkmoot_model::metrics::{Columns, control_metrics};
use folkmoot_model::scenario::{NONE, Scenario};

/// What is compared, besides the waits by kind of decision and the costs of controls. Fewer metrics
/// make the runs cheaper.
const METRICS: [&str; 5] = [
    "formal_power_top",
    "delivered_value_per_month",
    "delay_median_days",
    "good_blocked_share",
    "harm_passed_share_honest",
];

/// Simulates the scenario and `other`, which lacks the rule, without their adversary, and writes
/// the table of differences.
pub(super) fn measure(
    request: &RunRequest,
    other: &Scenario,
    folder: &Folder,
    context: &mut RunContext,
) -> Result<(), Halt> {
    if !request.scenario.studies_rule_under_attack() {
        return Ok(());
    }
    // Rules that mean nothing without an adversary have no such effect.
    let Some((without, with)) = honest(other).zip(honest(request.scenario)) else { return Ok(()) };
    let (known, waits, controls) =
        (Columns::of(&without), wait_metrics_of_rule(&with, &without), control_metrics([&with]));
    // The table also keeps the rows on honest members that summaries replace by those on the
    // innocent.
    let is_control = |id: &str| controls.contains(&id.replace("_honest", "_innocent").as_str());
    let is_compared =
        |id: &String| METRICS.contains(&id.as_str()) || waits.contains(id) || is_control(id);
    let columns = Vec::from_iter(known.all().filter(|column| is_compared(&column.id)));
    let ids = Vec::from_iter(columns.iter().map(|column| column.id.clone()));
    let (stop, replicates) = (context.stop, request.replicates.min(BESIDE));
    let workers = || {
        let [mut without, mut with] = [&without, &with]
            .map(|it| Worker::for_metrics(it, &ids, stop).with_limit(request.how.limit));
        move |replicate| Some([without.run(replicate)?.metrics, with.run(replicate)?.metrics])
    };
    let mut pairs = Vec::new();
    let n_done = in_order(0..replicates, context.pool, workers, |pair| {
        (context.report)(Progress::Without);
        pairs.push(pair);
        Ok::<(), Error>(())
    })?;
    if n_done < replicates {
        return Err(Halt::Interruption);
    }
    let values = |side: usize, at: usize| {
        Vec::from_iter(pairs.iter().map(|pair| pair[side][at].unwrap_or(f64::NAN)))
    };
    let scored = columns
        .iter()
        .enumerate()
        .map(|(at, column)| compare_columns(column, [&values(0, at), &values(1, at)]));
    Ok(folder.write(
        WITHOUT_HONEST,
        &differences_table(&Comparison::of_one_pair(scored.collect()), &["without", "with"]),
    )?)
}

/// Reads the differences of a finished folder; none if it has no such table.
pub(super) fn read(folder: &Folder, scenario: &Scenario) -> Result<Vec<(String, Paired)>, Error> {
    let path = folder.path().join(WITHOUT_HONEST);
    if scenario.studies_rule_under_attack() && path.is_file() {
        read_differences(&path)
    } else {
        Ok(Vec::new())
    }
}

fn honest(scenario: &Scenario) -> Option<Scenario> {
    let edits = ["adversary", "captured"].map(|path| (path.to_owned(), NONE.to_owned()));
    Scenario::parse_with(&scenario.name, &scenario.resolved, &edits).ok().map(|(honest, _)| honest)
}
