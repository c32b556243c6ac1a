//! Defines, once each, the columns that are neither metrics nor axes.

/// A column.
pub struct Definition {
    /// Name.
    pub name: &'static str,
    /// What it is for: `key` tells rows apart, `statistic` is a number made of many, `note` says how.
    pub role: &'static str,
    /// Unit, if it has one.
    pub unit: &'static str,
    /// What may stand there.
    pub range: &'static str,
    /// What it is.
    pub definition: &'static str,
}

/// The names of columns, in their order.
pub fn column_names(columns: &'static [Definition]) -> impl Iterator<Item = String> {
    columns.iter().map(|column| column.name.to_owned())
}

/// Unit and range of what is told in those of the metric.
const AS_METRIC: &str = "of the metric";
const SHARE: [&str; 2] = ["share", "0 to 1"];
pub const COUNT: [&str; 2] = ["count", "whole, 0 and up"];
const TEXT: [&str; 2] = ["", "text"];
const DAYS: [&str; 2] = ["days", "0 and up"];
const DELTA: [&str; 2] = [AS_METRIC, "any"];
const METRIC: [&str; 2] = [AS_METRIC, AS_METRIC];

const fn key(name: &'static str, [unit, range]: [&'static str; 2], definition: &'static str) -> Definition {
    Definition { name, role: "key", unit, range, definition }
}

const fn statistic(name: &'static str, [unit, range]: [&'static str; 2], definition: &'static str) -> Definition {
    Definition { name, role: "statistic", unit, range, definition }
}

const fn note(name: &'static str, definition: &'static str) -> Definition {
    Definition { name, role: "note", unit: "", range: "text", definition }
}

/// Which method an interval has.
const METHOD_DEFINITION: &str = "Method of the interval: `wilson` for a proportion of runs, `t` for a mean (Student; \
    limited to 0 to 1 for a share), `exact_bound` (one-sided) if every run had 0 or every run had 1, \
    `jackknife` (Tukey; leaving out one run at a time) for a value pooled over all runs.";

// Columns that several tables share.
const VARIANCE_RATIO: Definition = statistic(
    "variance_ratio",
    ["", "0 and up"],
    "Variance of the difference between independent runs divided by that between paired runs: the factor by \
             which common random numbers reduce the runs needed.",
);
const METRIC_ID: Definition = key("metric", TEXT, "Id of the metric.");
const METRIC_UNIT: Definition = note("unit", "Unit of the metric.");

/// What a run leaves.
pub const OF_RUNS: &[Definition] = &[
    key("run_id", TEXT, "Hash of point, replicate and model version: the same run has the same id everywhere."),
    key("point", TEXT, "First digits of the hash of the resolved scenario with its seed."),
    key("replicate", COUNT, "Replicate index, from 0. The same index uses the same random numbers under other rules."),
    Definition {
        range: "ok, panicked, non_finite, timed_out, too_large",
        ..note(
            "status",
            "`ok`, `panicked` (an invariant was violated), `non_finite` (a value was not a finite number), \
                 `timed_out` (longer than `--time-limit`) or `too_large` (over the memory or tick limit of a run, see \
                 `folkmoot check --help`); only `ok` rows have values.",
        )
    },
];

/// What many runs of one scenario leave at reporting dates.
pub const OF_SERIES: &[Definition] = &[
    key("day", DAYS, "Reporting date, days since the start."),
    key("metric", TEXT, "Id of the metric, computed from the start of the run to the date."),
    statistic("n", COUNT, "Number of runs with a value at the date."),
    statistic("mean", METRIC, "Mean over the runs with a value."),
    statistic("q05", METRIC, "5th percentile of the runs with a value (quantile type 7 of Hyndman and Fan)."),
    statistic("q25", METRIC, "25th percentile of the runs with a value."),
    statistic("q50", METRIC, "Median of the runs with a value."),
    statistic("q75", METRIC, "75th percentile of the runs with a value."),
    statistic("q95", METRIC, "95th percentile of the runs with a value."),
];

/// What each of them leaves, if that is kept, before its metrics.
pub const OF_RAW: &[Definition] = &[
    key("run_id", TEXT, "Id of the run, as in `runs.csv`."),
    key("point", TEXT, "Id of the run's design point."),
    key("replicate", COUNT, "Replicate index of the run."),
    key("day", DAYS, "Reporting date, days since the start."),
];

/// What many runs say together, or the worlds that a setting of levers meets, which count alike.
pub const OF_SUMMARY: &[Definition] = &[
    METRIC_ID,
    METRIC_UNIT,
    statistic("n", COUNT, "Number of runs with a value; for a setting in several worlds, the number of worlds."),
    statistic("mean", METRIC, "Mean of the `n` values; if `method` is `jackknife`, the value pooled over all runs."),
    statistic("sd", [AS_METRIC, "0 and up"], "Standard deviation of the `n` values."),
    statistic("low", METRIC, "Lower end of the 95 % interval of the mean."),
    statistic("high", METRIC, "Upper end of the 95 % interval of the mean."),
    note("method", METHOD_DEFINITION),
    statistic("q05", METRIC, "5th percentile of the `n` values."),
    statistic("q25", METRIC, "25th percentile of the `n` values."),
    statistic("q50", METRIC, "Median of the `n` values."),
    statistic("q50_low", METRIC, "Lower end of the 95 % interval of the median, from order statistics."),
    statistic("q50_high", METRIC, "Upper end of the 95 % interval of the median, from order statistics."),
    statistic("q75", METRIC, "75th percentile of the `n` values."),
    statistic("q95", METRIC, "95th percentile of the `n` values."),
];

/// What a stage did, before its counts.
pub const OF_STAGES: &[Definition] = &[
    key("kind", TEXT, "Kind of decision."),
    key("stage", TEXT, "Stage of the decision's route."),
    statistic("runs", COUNT, "Number of completed runs; every count in the row is a sum over these runs."),
    statistic("days_mean", DAYS, "Mean time from the day the stage opened to the day it ended."),
    statistic(
        "turned_by_one",
        COUNT,
        "Number of stage outcomes that would have differed if one member other than the proposer had not taken part. \
             Empty if nobody is asked, proposals are decided together, or the stage can end before everyone has responded.",
    ),
    note(
        "top_group",
        "The group that was most often decisive: without it, the stage outcome would have differed. Ties go to the first \
         group.",
    ),
    statistic("turned_by_top_group", COUNT, "Number of stage outcomes in which that group was decisive."),
];

/// What a setting may come to, whatever the world.
pub const OF_WORST: &[Definition] = &[
    statistic("worst", METRIC, "Mean in the setting's worst world."),
    statistic("regret", METRIC, "Maximum regret (Savage): the largest shortfall from the best setting in the same world."),
];

/// Settings of levers against the baseline, run by run.
pub const OF_CONTRASTS: &[Definition] = &[
    note("baseline", "The baseline setting of the comparison."),
    METRIC_ID,
    METRIC_UNIT,
    statistic(
        "n",
        COUNT,
        "Number of pairs: replicates or worlds that both settings have. For settings run in different worlds, the \
             size of the smaller sample.",
    ),
    statistic("mean_baseline", METRIC, "Mean of the baseline over the pairs."),
    statistic("mean", METRIC, "Mean of the setting over the pairs."),
    statistic("difference", DELTA, "Mean of the setting minus mean of the baseline."),
    statistic(
        "low",
        DELTA,
        "Lower end of the 95 % interval of the difference: Student's for pairs, Welch's for unpaired samples, \
             Newcombe's for yes/no metrics.",
    ),
    statistic("high", DELTA, "Upper end of the 95 % interval of the difference."),
    VARIANCE_RATIO,
    statistic("p", SHARE, "Two-sided p value for the hypothesis of no difference."),
    statistic("p_holm", SHARE, "The p value with Holm's adjustment over all settings of the metric."),
    note(
        "standing",
        "`best` for the best mean of all settings, `may_be` if not significantly worse, otherwise `behind` (95 % \
             simultaneous confidence).",
    ),
    note("near", "Whether the setting is within the indifference zone of the best, at 95 % confidence: `yes` or `no`."),
];

/// Runs without the rule that the question is about, against those with it.
pub const OF_WITHOUT: &[Definition] = &[
    note("a", "`without`: the runs without the rule under study."),
    note("b", "`with`: the same replicates with the rule."),
    METRIC_ID,
    METRIC_UNIT,
    statistic("n", COUNT, "Number of replicates that have a value both with and without the rule."),
    statistic("mean_a", METRIC, "Mean of these replicates without the rule."),
    statistic("mean_b", METRIC, "Mean of these replicates with the rule."),
    statistic("difference", DELTA, "Mean with the rule minus mean without it."),
    statistic(
        "low",
        DELTA,
        "Lower end of the 95 % interval of the difference: Student's for pairs, Newcombe's for yes/no metrics.",
    ),
    statistic("high", DELTA, "Upper end of the 95 % interval of the difference."),
    note("method", "Method of the interval: `t` (Student) or `newcombe`."),
    VARIANCE_RATIO,
    statistic("p", SHARE, "Two-sided p value for the hypothesis of no difference."),
    statistic("p_holm", SHARE, "The p value with Holm's adjustment over all metrics."),
    statistic("best_b", SHARE, "Share of the paired replicates that do better with the rule than without it; a tie counts half."),
];

/// Boxes that were discovered, a row per limit.
pub const OF_BOXES: &[Definition] = &[
    key("box", COUNT, "Number of the box, from 1."),
    note("where", "The condition that defines a case."),
    key("path", TEXT, "Axis that the limit restricts."),
    note("unit", "Unit of the axis."),
    statistic("low", ["of the axis", "any"], "Lower bound, inclusive; empty if there is none."),
    statistic("high", ["of the axis", "any"], "Upper bound, inclusive; empty if there is none."),
    note("values", "For a categorical axis: the values in the box, separated by ` | `."),
    statistic(
        "p",
        SHARE,
        "Probability that an irrelevant limit would make the box as dense: a quasi-p value, or from permuting the \
             points.",
    ),
    statistic("density_without", SHARE, "Density of the box without this limit."),
    statistic("coverage", SHARE, "Share of cases that are inside the box, not counting cases in earlier boxes."),
    statistic("density", SHARE, "Share of the runs inside the box that are cases, among the searched points."),
    statistic("mass", SHARE, "Share of all runs that are inside the box."),
    statistic("runs", COUNT, "Number of runs inside the box, among the searched points."),
    statistic("cases", COUNT, "Number of cases inside the box, among the searched points."),
    statistic("p_search", SHARE, "Probability of finding a box this distinct if the outcome depended on no axis."),
    statistic("held_runs", COUNT, "Number of runs inside the box, among the held-out points."),
    statistic("held_density", SHARE, "Share of the held-out runs inside the box that are cases."),
    statistic("held_low", SHARE, "Lower end of the 95 % interval of the held-out density."),
    statistic("held_high", SHARE, "Upper end of the 95 % interval of the held-out density."),
    statistic("held_coverage", SHARE, "Coverage among the held-out points."),
];

/// The ways to boxes, a row per step.
pub const OF_PEELING: &[Definition] = &[
    key("box", COUNT, "Number of the box, from 1; a peeling trajectory that gave no box comes last."),
    key("step", COUNT, "Number of the peeling step, from 0; at step 0 the box contains everything."),
    statistic("coverage", SHARE, "Share of cases that are inside the box, not counting cases in earlier boxes."),
    statistic("density", SHARE, "Share of the runs inside the box that are cases."),
    statistic("mass", SHARE, "Share of all runs that are inside the box."),
    statistic("runs", COUNT, "Number of runs inside the box."),
    statistic("cases", COUNT, "Number of cases inside the box."),
    statistic("limits", COUNT, "Number of restricted axes."),
    statistic("taken", ["0 or 1", "0 or 1"], "Whether this step was chosen as the box."),
    statistic("held_coverage", SHARE, "Coverage among the held-out points."),
    statistic("held_density", SHARE, "Density among the held-out points."),
];

/// How long it took.
pub const OF_TIMING: &[Definition] = &[
    key("part", COUNT, "Index of the invocation (the first start or a resumption), from 0."),
    note("started", "Start time, UTC."),
    note("status", "How the invocation ended."),
    statistic("wall_seconds", ["seconds", "0 and up"], "Duration of the invocation."),
    statistic("threads", COUNT, "Threads used."),
    statistic("from", COUNT, "Number of runs already stored at the start."),
    statistic("runs", COUNT, "Number of runs that the invocation added."),
];
