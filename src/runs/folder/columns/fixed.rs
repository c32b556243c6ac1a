//! Defines, once each, the columns about runs and sweeps that are neither metrics nor axes.

use super::definition::{
    COUNT, DAYS_UNIT_RANGE, DELTA_UNIT_RANGE, Definition, METRIC, SAME_AS_METRIC_TEXT, SHARE,
    TEXT_UNIT_RANGE, key_column, note_column, statistic,
};

/// The definition of the column `method`, which names how an interval was computed.
const INTERVAL_METHOD_TEXT: &str = "Method of the interval: `wilson` for a proportion of runs, `t` for a mean (Student; \
    limited to 0 to 1 for a share), `exact_bound` (one-sided) if every run had 0 or every run had 1, \
    `jackknife` (Tukey; leaving out one run at a time) for a value pooled over all runs.";

// Columns that several tables share.
const VARIANCE_RATIO_COLUMN: Definition = statistic(
    "variance_ratio",
    ["", "0 and up"],
    "Variance of the difference between independent runs divided by that between paired runs: the factor by \
             which common random numbers reduce the runs needed.",
);
const METRIC_ID_COLUMN: Definition = key_column("metric", TEXT_UNIT_RANGE, "Id of the metric.");
const METRIC_UNIT_COLUMN: Definition = note_column("unit", "Unit of the metric.");

/// The columns of `runs.csv` before its axes and metrics.
pub const OF_RUNS: &[Definition] = &[
    key_column(
        "run_id",
        TEXT_UNIT_RANGE,
        "Hash of point, replicate and model version: the same run has the same id everywhere.",
    ),
    key_column(
        "point",
        TEXT_UNIT_RANGE,
        "First digits of the hash of the resolved scenario with its seed.",
    ),
    key_column(
        "replicate",
        COUNT,
        "Replicate index, from 0. The same index uses the same random numbers under other rules.",
    ),
    Definition {
        range: "ok, panicked, non_finite, timed_out, too_large",
        ..note_column(
            "status",
            "`ok`, `panicked` (an invariant was violated), `non_finite` (a value was not a finite number), \
                 `timed_out` (longer than `--time-limit`) or `too_large` (over the memory or tick limit of a run, see \
                 `folkmoot check --help`); only `ok` rows have values.",
        )
    },
];

/// The columns of `series.csv`: the spread over the runs at each reporting date.
pub const OF_SERIES: &[Definition] = &[
    key_column("day", DAYS_UNIT_RANGE, "Reporting date, days since the start."),
    key_column(
        "metric",
        TEXT_UNIT_RANGE,
        "Id of the metric, computed from the start of the run to the date.",
    ),
    statistic("n", COUNT, "Number of runs with a value at the date."),
    statistic("mean", METRIC, "Mean over the runs with a value."),
    statistic(
        "q05",
        METRIC,
        "5th percentile of the runs with a value (quantile type 7 of Hyndman and Fan).",
    ),
    statistic("q25", METRIC, "25th percentile of the runs with a value."),
    statistic("q50", METRIC, "Median of the runs with a value."),
    statistic("q75", METRIC, "75th percentile of the runs with a value."),
    statistic("q95", METRIC, "95th percentile of the runs with a value."),
];

/// The columns of `series_raw.csv` before its metrics.
pub(crate) const OF_RAW: &[Definition] = &[
    key_column("run_id", TEXT_UNIT_RANGE, "Id of the run, as in `runs.csv`."),
    key_column("point", TEXT_UNIT_RANGE, "Id of the run's design point."),
    key_column("replicate", COUNT, "Replicate index of the run."),
    key_column("day", DAYS_UNIT_RANGE, "Reporting date, days since the start."),
];

/// The columns of `summary.csv` and `settings.csv`: statistics over runs, or over the equally
/// weighted worlds of a setting.
pub const OF_SUMMARY: &[Definition] = &[
    METRIC_ID_COLUMN,
    METRIC_UNIT_COLUMN,
    statistic(
        "n",
        COUNT,
        "Number of runs with a value; for a setting in several worlds, the number of worlds.",
    ),
    statistic(
        "mean",
        METRIC,
        "Mean of the `n` values; if `method` is `jackknife`, the value pooled over all runs.",
    ),
    statistic("sd", [SAME_AS_METRIC_TEXT, "0 and up"], "Standard deviation of the `n` values."),
    statistic("low", METRIC, "Lower end of the 95 % interval of the mean."),
    statistic("high", METRIC, "Upper end of the 95 % interval of the mean."),
    note_column("method", INTERVAL_METHOD_TEXT),
    statistic("q05", METRIC, "5th percentile of the `n` values."),
    statistic("q25", METRIC, "25th percentile of the `n` values."),
    statistic("q50", METRIC, "Median of the `n` values."),
    statistic(
        "q50_low",
        METRIC,
        "Lower end of the 95 % interval of the median, from order statistics.",
    ),
    statistic(
        "q50_high",
        METRIC,
        "Upper end of the 95 % interval of the median, from order statistics.",
    ),
    statistic("q75", METRIC, "75th percentile of the `n` values."),
    statistic("q95", METRIC, "95th percentile of the `n` values."),
];

/// The further columns of `summary.csv` if the scenario of `run` has an adversary.
pub const OF_HONEST_SUMMARY: &[Definition] = &[
    statistic(
        "mean_honest",
        METRIC,
        "Only if the scenario has an adversary: the mean of the same runs with everybody honest, as `run --honest` \
         gives it, over the first 10 000 runs at most. The columns without `_honest` include the attack.",
    ),
    statistic("low_honest", METRIC, "Lower end of the 95 % interval of `mean_honest`."),
    statistic("high_honest", METRIC, "Upper end of the 95 % interval of `mean_honest`."),
    note_column("method_honest", "Method of the interval of `mean_honest`, named as in `method`."),
];

/// The columns of `stages.csv` before the counts of `StageCounts`.
pub const OF_STAGES: &[Definition] = &[
    key_column("kind", TEXT_UNIT_RANGE, "Kind of decision."),
    key_column("stage", TEXT_UNIT_RANGE, "Step of the decision's route."),
    statistic(
        "runs",
        COUNT,
        "Number of completed runs; every count in the row is a sum over these runs.",
    ),
    statistic(
        "days_mean",
        DAYS_UNIT_RANGE,
        "Mean time from the day the step opened to the day it ended.",
    ),
    statistic(
        "turned_by_one",
        COUNT,
        "Number of step outcomes that would have differed if one member other than the proposer had not taken part. \
             Empty if nobody is asked, requests are decided together, or the step can end before everyone has responded.",
    ),
    note_column(
        "top_group",
        "The group that was most often decisive: without it, the step outcome would have differed. Ties go to the first \
         group.",
    ),
    statistic(
        "turned_by_top_group",
        COUNT,
        "Number of step outcomes in which that group was decisive.",
    ),
];

/// The columns of `settings.csv` on a setting's worst case over all worlds.
pub const OF_WORST: &[Definition] = &[
    statistic("worst", METRIC, "Mean in the setting's worst world."),
    statistic(
        "regret",
        METRIC,
        "Maximum regret (Savage): the largest shortfall from the best setting in the same world.",
    ),
];

/// The columns of `contrasts.csv`: each setting of the levers against the baseline, paired by run.
pub const OF_CONTRASTS: &[Definition] = &[
    note_column("baseline", "The baseline setting of the comparison."),
    METRIC_ID_COLUMN,
    METRIC_UNIT_COLUMN,
    statistic(
        "n",
        COUNT,
        "Number of pairs: replicates or worlds that both settings have. For settings run in different worlds, the \
             size of the smaller sample.",
    ),
    statistic("mean_baseline", METRIC, "Mean of the baseline over the pairs."),
    statistic("mean", METRIC, "Mean of the setting over the pairs."),
    statistic("difference", DELTA_UNIT_RANGE, "Mean of the setting minus mean of the baseline."),
    statistic(
        "low",
        DELTA_UNIT_RANGE,
        "Lower end of the 95 % interval of the difference: Student's for pairs, Welch's for unpaired samples, \
             Newcombe's for yes/no metrics.",
    ),
    statistic("high", DELTA_UNIT_RANGE, "Upper end of the 95 % interval of the difference."),
    VARIANCE_RATIO_COLUMN,
    statistic("p", SHARE, "Two-sided p value for the hypothesis of no difference."),
    statistic(
        "p_holm",
        SHARE,
        "The p value with Holm's adjustment over all settings of the metric.",
    ),
    note_column(
        "standing",
        "`best` for the best mean of all settings, `may_be` if not significantly worse, otherwise `behind` (95 % \
             simultaneous confidence).",
    ),
    note_column(
        "near",
        "Whether the setting is within the indifference zone of the best, at 95 % confidence: `yes` or `no`.",
    ),
];

/// The columns of `recovery.csv`: the recovery from the changes that the question is about.
pub const OF_RECOVERY: &[Definition] = &[
    METRIC_ID_COLUMN,
    note_column(
        "status",
        "`recovered`, `not_recovered`, `unclear` (too few or too short runs to tell), `within_noise` (no significant gap) or \
         `never_began`.",
    ),
    statistic(
        "n",
        COUNT,
        "Pairs of runs, with and without the change, in which it began; of the first 1 000 replicates.",
    ),
    statistic(
        "recovery_days",
        DAYS_UNIT_RANGE,
        "Time from the beginning of the change until the mean gap stays below a tenth of its peak; empty unless `recovered`.",
    ),
    statistic(
        "peak_gap",
        DELTA_UNIT_RANGE,
        "Mean gap, with the change less without it, on the day on which it is largest in size.",
    ),
    statistic("final_gap", DELTA_UNIT_RANGE, "Mean gap after `followed_days`."),
    statistic(
        "followed_days",
        DAYS_UNIT_RANGE,
        "Time after the beginning of the change that at least half of the pairs reach.",
    ),
];

/// The columns of `without.csv`: runs without the rule under study, against the runs with it.
pub const OF_WITHOUT: &[Definition] = &[
    note_column("a", "`without`: the runs without the rule under study."),
    note_column("b", "`with`: the same replicates with the rule."),
    METRIC_ID_COLUMN,
    METRIC_UNIT_COLUMN,
    statistic("n", COUNT, "Number of replicates that have a value both with and without the rule."),
    statistic("mean_a", METRIC, "Mean of these replicates without the rule."),
    statistic("mean_b", METRIC, "Mean of these replicates with the rule."),
    statistic("difference", DELTA_UNIT_RANGE, "Mean with the rule minus mean without it."),
    statistic(
        "low",
        DELTA_UNIT_RANGE,
        "Lower end of the 95 % interval of the difference: Student's for pairs, Newcombe's for yes/no metrics.",
    ),
    statistic("high", DELTA_UNIT_RANGE, "Upper end of the 95 % interval of the difference."),
    note_column("method", "Method of the interval: `t` (Student) or `newcombe`."),
    VARIANCE_RATIO_COLUMN,
    statistic("p", SHARE, "Two-sided p value for the hypothesis of no difference."),
    statistic("p_holm", SHARE, "The p value with Holm's adjustment over all metrics."),
    statistic(
        "best_b",
        SHARE,
        "Share of the paired replicates that do better with the rule than without it; a tie counts half.",
    ),
];

/// The columns of `boxes.csv`: the boxes of scenario discovery, with a row per limit.
pub const OF_BOXES: &[Definition] = &[
    key_column("box", COUNT, "Number of the box, from 1."),
    note_column("where", "The condition that defines a case."),
    key_column("path", TEXT_UNIT_RANGE, "Axis that the limit restricts."),
    note_column("unit", "Unit of the axis."),
    statistic("low", ["of the axis", "any"], "Lower bound, inclusive; empty if there is none."),
    statistic("high", ["of the axis", "any"], "Upper bound, inclusive; empty if there is none."),
    note_column("values", "For a categorical axis: the values in the box, separated by ` | `."),
    statistic(
        "p",
        SHARE,
        "Probability that an irrelevant limit would make the box as dense: a quasi-p value, or from permuting the \
             points.",
    ),
    statistic("density_without", SHARE, "Density of the box without this limit."),
    statistic(
        "coverage",
        SHARE,
        "Share of cases that are inside the box, not counting cases in earlier boxes.",
    ),
    statistic(
        "density",
        SHARE,
        "Share of the runs inside the box that are cases, among the searched points.",
    ),
    statistic("mass", SHARE, "Share of all runs that are inside the box."),
    statistic("runs", COUNT, "Number of runs inside the box, among the searched points."),
    statistic("cases", COUNT, "Number of cases inside the box, among the searched points."),
    statistic(
        "p_search",
        SHARE,
        "Probability of finding a box this distinct if the outcome depended on no axis.",
    ),
    statistic("held_runs", COUNT, "Number of runs inside the box, among the held-out points."),
    statistic("held_density", SHARE, "Share of the held-out runs inside the box that are cases."),
    statistic("held_low", SHARE, "Lower end of the 95 % interval of the held-out density."),
    statistic("held_high", SHARE, "Upper end of the 95 % interval of the held-out density."),
    statistic("held_coverage", SHARE, "Coverage among the held-out points."),
];

/// The columns of `peeling.csv`: the peeling trajectory of each box, with a row per step.
pub const OF_PEELING: &[Definition] = &[
    key_column(
        "box",
        COUNT,
        "Number of the box, from 1; a peeling trajectory that gave no box comes last.",
    ),
    key_column(
        "step",
        COUNT,
        "Number of the peeling step, from 0; at step 0 the box contains everything.",
    ),
    statistic(
        "coverage",
        SHARE,
        "Share of cases that are inside the box, not counting cases in earlier boxes.",
    ),
    statistic("density", SHARE, "Share of the runs inside the box that are cases."),
    statistic("mass", SHARE, "Share of all runs that are inside the box."),
    statistic("runs", COUNT, "Number of runs inside the box."),
    statistic("cases", COUNT, "Number of cases inside the box."),
    statistic("limits", COUNT, "Number of restricted axes."),
    statistic("taken", ["0 or 1", "0 or 1"], "Whether this step was chosen as the box."),
    statistic("held_coverage", SHARE, "Coverage among the held-out points."),
    statistic("held_density", SHARE, "Density among the held-out points."),
];

/// The columns of `timing.csv`, which has a row for each start or resumption.
pub(crate) const OF_TIMING: &[Definition] = &[
    key_column("part", COUNT, "Index of the invocation (the first start or a resumption), from 0."),
    note_column("started", "Start time, UTC."),
    note_column("status", "How the invocation ended."),
    statistic("wall_seconds", ["seconds", "0 and up"], "Duration of the invocation."),
    statistic("threads", COUNT, "Threads used."),
    statistic("from", COUNT, "Number of runs already stored at the start."),
    statistic("runs", COUNT, "Number of runs that the invocation added."),
];
