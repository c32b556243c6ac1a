//! The brief's technical details: every number with its interval, and what a paper must report.

use crate::compare::robustness::Coverage;
use crate::report::brief::analysis::{
    Brief, Criteria, Criterion, LEVEL, LOSS_ADJUSTMENTS, Priority, bounds,
};
use crate::report::brief::page::PlainTable;
use crate::report::brief::page::context::Context;
use folkmoot_base::stats::{Interval, proportion, t_interval};
use folkmoot_runs::folder::csv_table;
use folkmoot_runs::quantity::Scale;

/// Returns a criterion's name, the metrics from which it is computed and its unit.
fn labels_in(context: &Context, row: Criterion) -> [String; 3] {
    let name = if row == Criterion::Dependence {
        context.ordinary.balances[0].reserves_label()
    } else {
        context.quantity(row).label
    };
    let metric = match row {
        Criterion::Taken if !context.controls.is_empty() => {
            "money_diverted - money_recovered + control_cost"
        }
        _ => row.metric_id(),
    };
    let unit = match context.quantity(row).scale {
        Scale::Share | Scale::OfHundred => "%",
        Scale::Time(_) => "days",
        Scale::Money(_) => "money",
        Scale::Index => "score a month",
        Scale::Number => "groups",
    };
    [name, metric.to_owned(), unit.to_owned()]
}

/// Formats a value of a criterion: shares as percentages, with two decimals below 1 000.
fn format_value(row: Criterion, value: f64) -> String {
    let value = if matches!(
        row,
        Criterion::Taken | Criterion::Work | Criterion::Value | Criterion::Blockers
    ) || row.is_wait()
    {
        value
    } else {
        100.0 * value
    };
    let digits = if value.abs() >= 1000.0 { 0 } else { 2 };
    format!("{value:.digits$}")
}

/// Returns every criterion by priority: those that it applies in their order, then those that it
/// only reports.
fn ordered_rows(context: &Context) -> Vec<Criterion> {
    let rows = |priority: Priority| priority.rows().iter().chain(priority.further_rows()).copied();
    context.criteria.priorities().iter().flat_map(rows).collect()
}

/// Returns the criteria of the tables: not the blocking groups or a second wait, and those about
/// dishonest requests only if there are any, or audits cost money.
fn listed_rows(context: &Context) -> impl Iterator<Item = Criterion> {
    let is_listed = |row: &Criterion| {
        !matches!(row, Criterion::Taken | Criterion::Paid)
            || context.has_attack()
            || context.sets().any(|set| context.criteria.typical(set, *row) > Some(0.0))
    };
    ordered_rows(context)
        .into_iter()
        .filter(|row| !matches!(row, Criterion::Blockers | Criterion::WaitInRun))
        .filter(is_listed)
}

/// Builds the tables for researchers.
pub(crate) fn tables(context: &Context) -> Vec<PlainTable> {
    vec![means_table(context), differences_table(context), reporting_checklist(context)]
}

/// Returns the 95 % interval of a criterion's typical value under a rule set.
fn interval(criteria: &Criteria, set: usize, row: Criterion) -> Option<Interval> {
    let values = criteria.values(set, row);
    match row {
        Criterion::Failed | Criterion::RunsOut => {
            proportion(values.iter().filter(|value| **value >= 0.5).count(), values.len(), LEVEL)
        }
        _ => t_interval(&values, LEVEL),
    }
}

fn means_table(context: &Context) -> PlainTable {
    let criteria = context.criteria;
    let cell = |set: usize, row: Criterion| {
        let values = criteria.values(set, row);
        let interval = interval(criteria, set, row);
        let mean = criteria
            .typical(set, row)
            .map_or_else(|| "no value".to_owned(), |mean| format_value(row, mean));
        let interval = interval.map_or_else(String::new, |it| {
            format!(" ({} to {})", format_value(row, it.low), format_value(row, it.high))
        });
        let some = if values.len() < criteria.n() {
            format!(", {} trials", values.len())
        } else {
            String::new()
        };
        mean + &interval + &some
    };

    let line = |row: Criterion| {
        let [name, metric, unit] = labels_in(context, row);
        let cells = (0..criteria.sets()).map(|set| cell(set, row));
        [format!("{name}: {metric}, {unit}")].into_iter().chain(cells).collect()
    };

    PlainTable {
        title: format!("Means over {} trials; in brackets 95 % intervals", criteria.n()),
        head: ["what is compared".to_owned()].into_iter().chain(context.names.to_vec()).collect(),
        rows: listed_rows(context).map(line).collect(),
    }
}

fn differences_table(context: &Context) -> PlainTable {
    let criteria = context.criteria;
    let others: Vec<usize> = (1..criteria.sets()).collect();
    let cell = |set: usize, row: Criterion| {
        let Some(found) = criteria.apart(row, [0, set]) else { return "no value".to_owned() };
        let (low, high) = bounds(&found);
        format!(
            "{} ({} to {})",
            format_value(row, found.difference),
            format_value(row, low),
            format_value(row, high)
        )
    };

    let line = |row: Criterion| {
        let [name, threshold] =
            [labels_in(context, row)[0].clone(), format_value(row, criteria.matters(row))];
        [name]
            .into_iter()
            .chain(others.iter().map(|&set| cell(set, row)))
            .chain([threshold])
            .collect()
    };

    let head = ["what is compared"]
        .into_iter()
        .chain(others.iter().map(|&set| context.names[set].as_str()))
        .chain(["counts above"]);
    PlainTable {
        title: format!("Differences from {}, paired by common random numbers", context.name(0)),
        head: head.map(str::to_owned).collect(),
        rows: listed_rows(context).map(line).collect(),
    }
}

/// The number of criteria before the `LOSS_ADJUSTMENTS` in the table of runs.
const N_FIRST_COLUMNS: usize = 9;

/// Returns a CSV table with one row per run and rule set.
pub(crate) fn trials_csv(brief: &Brief, names: &[String]) -> Vec<u8> {
    let criteria = &brief.criteria;
    let (first, further) = Criterion::EVERY.split_at(N_FIRST_COLUMNS);
    let head = ["trial", "rule_set"].into_iter().chain(first.iter().map(|row| row.metric_id()));
    let head = head.chain(LOSS_ADJUSTMENTS).chain(further.iter().map(|row| row.id()));
    let head = head.map(str::to_owned);

    let record = |trial: usize, set: usize| {
        let stated = &brief.comparisons.stated.samples[set];
        let measured = |id: &str| stated.runs[trial].1[stated.index(id)];
        // The page inverts `survived` and adjusts `money_diverted`; the table has the metrics
        // themselves.
        let metric = |row: &Criterion| match row {
            Criterion::Failed => criteria.value(set, trial, *row).map(|failed| 1.0 - failed),
            Criterion::Taken => measured(row.metric_id()),
            _ => criteria.value(set, trial, *row),
        };
        let values = first
            .iter()
            .map(metric)
            .chain(LOSS_ADJUSTMENTS.map(measured))
            .chain(further.iter().map(|row| criteria.value(set, trial, *row)));
        let cells = values.map(|value| value.map_or_else(String::new, |value| value.to_string()));
        [trial.to_string(), names[set].clone()].into_iter().chain(cells).collect::<Vec<String>>()
    };

    let rows =
        (0..criteria.n()).flat_map(|trial| (0..criteria.sets()).map(move |set| (trial, set)));
    csv_table(
        [head.collect::<Vec<String>>()]
            .into_iter()
            .chain(rows.map(|(trial, set)| record(trial, set))),
    )
}

/// Lists what the reporting guidelines for simulation studies ask for.
///
/// # Source
/// Monks and others, "Strengthening the reporting of empirical simulation studies: Introducing the
/// STRESS guidelines" (2019); Grimm and others, "The ODD Protocol for Describing Agent-Based and
/// Other Simulation Models: A Second Update" (2020).
fn reporting_checklist(context: &Context) -> PlainTable {
    let first = &context.scenarios[0];
    let days = |ticks| folkmoot_explain::words::length(first.clock, ticks);
    let groups: Vec<String> = (0..first.groups.len())
        .map(|group| format!("{} ({})", first.people(group), first.groups[group].count))
        .collect();
    let warm_up = if first.warm_up.0 == 0 {
        "nothing".to_owned()
    } else {
        format!("the first {}", days(first.warm_up))
    };

    let varied = match context.criteria.coverage() {
        None => "None was varied.".to_owned(),
        Some(Coverage { n_assumptions, n_sets, .. }) => format!(
            "The verdicts come from a Latin hypercube of {n_sets} sets of {n_assumptions} assumptions."
        ),
    };

    let rows = [
        ("Purpose (STRESS 1, ODD 1)", first.question.clone()),
        (
            "Entities, state variables, scales (ODD 2)",
            format!("People in groups: {}; their bodies, requests for money, work, and one treasury. A step is {}, a trial {}.",
                groups.join(", "), days(folkmoot_base::units::Ticks(1)), days(first.horizon)),
        ),
        (
            "Process overview (STRESS 2, ODD 3)",
            "Each step: money and requests arrive; people read, meet and form what they want; that happens; stages are judged; what was \
             accepted is carried out and cells work; money and votes are checked for conservation.".to_owned(),
        ),
        (
            "Design concepts (ODD 4)",
            "People judge what they read with errors, learn whom to trust, tell each other of thefts and leave when dissatisfied. They see \
             neither the truth nor the name of a rule. No outcome is written into them.".to_owned(),
        ),
        (
            "Data and assumptions (STRESS 3, ODD 5 and 6)",
            format!("All numbers stand in the scenario files, with defaults filled in by `folkmoot check --resolved`. {varied}"),
        ),
        (
            "Experimentation (STRESS 4)",
            format!("{} trials of each rule set; trial r of all of them uses the same random numbers. Seed: {}. Left out of the numbers: {warm_up}.",
                context.criteria.n(), first.seed),
        ),
        (
            "Implementation and code (STRESS 5 and 6)",
            format!("Folkmoot {}, {}: the same line gives the same page on every machine, whatever the threads. Random numbers: ChaCha8.",
                env!("CARGO_PKG_VERSION"), env!("CARGO_PKG_LICENSE")),
        ),
    ];

    PlainTable {
        title: "What a report of a simulation has to say".to_owned(),
        head: Vec::new(),
        rows: rows.map(|(item, text)| vec![item.to_owned(), text]).to_vec(),
    }
}
