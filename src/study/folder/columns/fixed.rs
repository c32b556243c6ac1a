//! The columns that are no metrics and no axes: each stands here once.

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
const ANY: &str = "of the metric";
const SHARE: [&str; 2] = ["share", "0 to 1"];
pub const COUNT: [&str; 2] = ["count", "whole, 0 and up"];
const TEXT: [&str; 2] = ["", "text"];
const METRIC: [&str; 2] = [ANY, ANY];

const fn key(name: &'static str, [unit, range]: [&'static str; 2], definition: &'static str) -> Definition {
    Definition { name, role: "key", unit, range, definition }
}

const fn number(name: &'static str, [unit, range]: [&'static str; 2], definition: &'static str) -> Definition {
    Definition { name, role: "statistic", unit, range, definition }
}

const fn note(name: &'static str, definition: &'static str) -> Definition {
    Definition { name, role: "note", unit: "", range: "text", definition }
}

/// Which method an interval has.
const METHODS: &str = "How the interval was made: `wilson` for a proportion of runs, `t` for a mean (Student; within 0 and 1 for a \
    share), `exact_bound` (one-sided) where every run had 0, or every run 1, `jackknife` (Tukey; leaving out one run at a time) for a \
    value of all runs together.";

/// What a run leaves.
pub const OF_RUNS: &[Definition] = &[
    key("run_id", TEXT, "Hash of point, replicate and model version: the same run has the same id everywhere."),
    key("point", TEXT, "First digits of the hash of the resolved scenario with its seed."),
    key("replicate", COUNT, "Number of the run, from 0. The same number meets the same luck under other rules."),
    Definition {
        range: "ok, panicked, non_finite, timed_out, too_large",
        ..note(
            "status",
            "`ok`, `panicked` (an invariant broke), `non_finite` (a value was not a number), `timed_out` (longer than `--time-limit`) or \
             `too_large` (more memory or ticks than a run may take, see `folkmoot check --help`); only `ok` has values.",
        )
    },
];

/// What many runs of one scenario leave at reporting dates.
pub const OF_SERIES: &[Definition] = &[
    key("day", ["days", "0 and up"], "Reporting date, days since the start."),
    key("metric", TEXT, "Id of the metric, of all that happened up to the date."),
    number("n", COUNT, "Runs that have a value at the date."),
    number("mean", METRIC, "Mean over these runs."),
    number("q05", METRIC, "5 % of these runs are below (quantiles of type 7 of Hyndman and Fan)."),
    number("q25", METRIC, "25 % of these runs are below."),
    number("q50", METRIC, "Median over these runs."),
    number("q75", METRIC, "75 % of these runs are below."),
    number("q95", METRIC, "95 % of these runs are below."),
];

/// What each of them leaves, if that is kept, before its metrics.
pub const OF_RAW: &[Definition] = &[
    key("run_id", TEXT, "The run, as in `runs.csv`."),
    key("point", TEXT, "Its point."),
    key("replicate", COUNT, "Its number."),
    key("day", ["days", "0 and up"], "Reporting date, days since the start."),
];

/// What many runs say together, or the worlds that a setting of levers meets, which count alike.
pub const OF_SUMMARY: &[Definition] = &[
    key("metric", TEXT, "Id of the metric."),
    note("unit", "Its unit."),
    number("n", COUNT, "Runs that have a value; of a setting in several worlds, worlds."),
    number("mean", METRIC, "Mean over these; where `method` is `jackknife`, the value of all runs together."),
    number("sd", [ANY, "0 and up"], "Standard deviation between these."),
    number("low", METRIC, "Lower end of the 95 % interval of the mean."),
    number("high", METRIC, "Upper end of the 95 % interval of the mean."),
    note("method", METHODS),
    number("q05", METRIC, "5 % of these are below."),
    number("q25", METRIC, "25 % of these are below."),
    number("q50", METRIC, "Median over these."),
    number("q50_low", METRIC, "Lower end of the 95 % interval of the median, between order statistics."),
    number("q50_high", METRIC, "Upper end of the 95 % interval of the median, between order statistics."),
    number("q75", METRIC, "75 % of these are below."),
    number("q95", METRIC, "95 % of these are below."),
];

/// What a stage did, before its counts.
pub const OF_STAGES: &[Definition] = &[
    key("kind", TEXT, "Kind of decision."),
    key("stage", TEXT, "Stage of its route."),
    number("runs", COUNT, "Runs that reached their end; every count of the row is a sum over them."),
    number("days_mean", ["days", "0 and up"], "Mean time from the day on which the stage opened to that on which it ended."),
    number(
        "turned_by_one",
        COUNT,
        "Endings that would have led elsewhere had one member other than the proposer stayed away. Empty where nobody is asked, \
         proposals are decided together, or the stage may end before all have spoken.",
    ),
    note("top_group", "The group without which most endings would have led elsewhere; the first of equals."),
    number("turned_by_top_group", COUNT, "Those endings."),
];

/// What a setting may come to, whatever the world.
pub const OF_WORST: &[Definition] = &[
    number("worst", METRIC, "Mean in the world in which the setting does worst."),
    number("regret", METRIC, "Most that it falls behind the best setting of the same world (Savage)."),
];

/// Settings of levers against the baseline, run by run.
pub const OF_CONTRASTS: &[Definition] = &[
    note("baseline", "The setting that is compared with."),
    key("metric", TEXT, "Id of the metric."),
    note("unit", "Its unit."),
    number(
        "n",
        COUNT,
        "Pairs: replicates that both have, or worlds; of settings that met other worlds, values of the smaller group.",
    ),
    number("mean_baseline", METRIC, "Mean of the baseline over these pairs."),
    number("mean", METRIC, "Mean of the setting over these pairs."),
    number("difference", [ANY, "any"], "The second less the first."),
    number(
        "low",
        [ANY, "any"],
        "Lower end of the 95 % interval of the difference: Student's of pairs, Welch's of groups; Newcombe's of yes or no.",
    ),
    number("high", [ANY, "any"], "Upper end of that interval."),
    number(
        "variance_ratio",
        ["", "0 and up"],
        "Variance of the difference of independent runs over that of the pairs: how many times fewer runs the common dice take.",
    ),
    number("p", SHARE, "Two-sided p value of no difference."),
    number("p_holm", SHARE, "The same, adjusted by Holm over all settings of the metric."),
    note(
        "standing",
        "`best` for the best mean of all settings, `may_be` where it may be as good, else `behind`: in 95 of 100 tables none is \
         behind that equals the best.",
    ),
    note("near", "Whether it is surely no further behind the best than the zone of indifference: `yes` or `no`."),
];

/// Runs without the rule that the question is about, against those with it.
pub const OF_WITHOUT: &[Definition] = &[
    note("a", "`without`: the runs without the rule that the question is about."),
    note("b", "`with`: the same replicates with it."),
    key("metric", TEXT, "Id of the metric."),
    note("unit", "Its unit."),
    number("n", COUNT, "Replicates that have a value with and without the rule."),
    number("mean_a", METRIC, "Mean without the rule over these."),
    number("mean_b", METRIC, "Mean with it over these."),
    number("difference", [ANY, "any"], "The second less the first."),
    number("low", [ANY, "any"], "Lower end of the 95 % interval of the difference: Student's of pairs, Newcombe's of yes or no."),
    number("high", [ANY, "any"], "Upper end of that interval."),
    note("method", "How the interval was made: `t` (Student) or `newcombe`."),
    number(
        "variance_ratio",
        ["", "0 and up"],
        "Variance of the difference of independent runs over that of the pairs: how many times fewer runs the common dice take.",
    ),
    number("p", SHARE, "Two-sided p value of no difference."),
    number("p_holm", SHARE, "The same, adjusted by Holm over all metrics."),
    number("best_b", SHARE, "Share of these replicates in which the rule does better than its absence; ties are shared."),
];

/// Boxes that were discovered, a row per limit.
pub const OF_BOXES: &[Definition] = &[
    key("box", COUNT, "Number of the box, from 1."),
    note("where", "What counts as a case."),
    key("path", TEXT, "Axis that has the limit."),
    note("unit", "Its unit."),
    number("low", ["of the axis", "any"], "Lower end, which belongs to the box; empty for none."),
    number("high", ["of the axis", "any"], "Upper end, which belongs to the box; empty for none."),
    note("values", "For words and rules: those in the box, with ` | ` between two."),
    number(
        "p",
        SHARE,
        "How probable it is that a limit which means nothing makes the box as dense: quasi-p value, or by shuffling points.",
    ),
    number("density_without", SHARE, "Density of the box without this limit."),
    number("coverage", SHARE, "Share of the cases inside, of those that no box before holds."),
    number("density", SHARE, "Share of the runs inside that are cases, of the points that were searched."),
    number("mass", SHARE, "Share of all runs inside."),
    number("runs", COUNT, "Runs inside, of the points that were searched."),
    number("cases", COUNT, "How many of them are cases."),
    number("p_search", SHARE, "How probable a box is that stands out as much where nothing depends on the axes."),
    number("held_runs", COUNT, "Runs inside, of the points that were held back."),
    number("held_density", SHARE, "Share of them that are cases."),
    number("held_low", SHARE, "Lower end of the 95 % interval of that share."),
    number("held_high", SHARE, "Upper end of that interval."),
    number("held_coverage", SHARE, "Coverage among the points that were held back."),
];

/// The ways to boxes, a row per step.
pub const OF_PEELING: &[Definition] = &[
    key("box", COUNT, "Number of the box, from 1; a way that led to none comes last."),
    key("step", COUNT, "Number of the step, from 0, where everything is inside."),
    number("coverage", SHARE, "Share of the cases inside, of those that no box before holds."),
    number("density", SHARE, "Share of the runs inside that are cases."),
    number("mass", SHARE, "Share of all runs inside."),
    number("runs", COUNT, "Runs inside."),
    number("cases", COUNT, "How many of them are cases."),
    number("limits", COUNT, "Axes that have a limit."),
    number("taken", ["0 or 1", "0 or 1"], "Whether the box was taken from here."),
    number("held_coverage", SHARE, "Coverage among the points that were held back."),
    number("held_density", SHARE, "Density among the points that were held back."),
];

/// How long it took.
pub const OF_TIMING: &[Definition] = &[
    key("part", COUNT, "Start or resumption, from 0."),
    note("started", "When it began, UTC."),
    note("status", "How it ended."),
    number("wall_seconds", ["seconds", "0 and up"], "How long it took."),
    number("threads", COUNT, "Threads used."),
    number("from", COUNT, "Runs that were there before."),
    number("runs", COUNT, "Runs that it added."),
];
