//! The keys of an experiment file, for `folkmoot rules` and the manual.
//! `tests/it/project/manual/experiments.rs` compares them with those that the reader accepts.

use crate::cli::trace_text::wrapped;
use folkmoot_engine::scenario::Term;
use std::sync::LazyLock;

/// The first word of every path, which tells these keys from a scenario's.
const ROOT: &str = "experiment";

/// The keys of an experiment file: each key's path, a valid example line, and its meaning. `axes`
/// and `design` describe what both `[levers]` and `[worlds]` hold.
#[rustfmt::skip]
const KEYS: &[(&str, &str, &str)] = &[
    ("schema", "schema = 1", "Version of the file format."),
    ("question", r#"question = "How long should the review window be?""#, "The question that the experiment asks."),
    ("scenario", r#"scenario = "partnership.toml""#,
        "Path of the scenario, relative to the experiment file. A list of paths compares rule sets: the files become the values \
         of a first lever, `scenario`, each labelled by its title."),
    ("set", r#"set = { adversary = "none", captured = "none" }"#,
        "Values that replace the scenario's at every design point, like `--set`."),
    ("replicates", "replicates = 50", "Runs of each design point, or a table with a stopping rule. Default: 100."),
    ("seed", "seed = 7", "Replaces the scenario's seed. It is rejected if `seed` is also an axis."),
    ("metrics", r#"metrics = ["harm_passed_share", "delay_p90_days"]"#,
        "The metrics to report and plot; the tables hold all others too, except what a side can stop or withdraw, such as \
         `stop_share_funders`. Default: `harm_passed_share`, `good_blocked_share`, \
         `delay_median_days` and `decisive_share_top`."),
    ("summary", r#"summary = "reported""#,
        "Which metrics have rows in `summary.csv`: `all`, or only the `reported` ones. Every row repeats all axes, so this keeps a \
         sweep with many axes small; `runs.csv` still holds all metrics. Default: `all`."),
    ("baseline", r#"baseline = { window = "72 hours" }"#, "Reports each setting as a difference from this one."),
    ("cases", r#"cases = "drained_share > 15%""#,
        "A condition on a run, or several with `and` between them. The report gives the ranges of inputs in which it holds, as `folkmoot discover` does."),
    ("constraints", r#"constraints = ["window <= 14 days"]"#,
        "Keeps only the design points that meet every comparison of an axis with a value or another axis, by `<`, `<=`, `>` or \
         `>=`."),
    ("report_every", r#"report_every = "30 days""#,
        "Records the reported metrics over time at this interval, in `series.csv` and a plot."),
    ("names", r#"names = { window = "days to object" }"#, "Labels for levers in plots."),
    ("linked", r#"linked = { window = ["decisions.strategy.route.review.optimistic.window"] }"#,
        "Further paths that take the values of an axis, for a right that is written in several places. The axis's own path \
         names the column."),
    ("levers", r#"levers = { "people.core.count" = [4, 5] }"#,
        "The axes that the organisation can choose, such as a quorum, with their `design`. Each key is a dotted path into the \
         scenario, as `--set` takes it; elsewhere in the file, the end of that path is enough to name the axis. A combination of \
         lever values is a setting."),
    ("worlds", r#"worlds = { "people.core.context" = [0.4, 0.8] }"#,
        "The axes that nobody controls, such as turnout, written like `levers`. Every setting is run in every world, and each \
         world has its own seed."),

    ("replicates.min", "min = 40", "The fewest runs of a design point, from 2."),
    ("replicates.max", "max = 1000", "The most runs of a design point."),
    ("replicates.batch", "batch = 20", "Runs between two checks. Default: half of `min`."),
    ("replicates.until", r#"until = { metric = "captured", half_width = 0.05 }"#,
        "The target. A design point stops once its interval meets the target at two checks in a row."),
    ("replicates.until.metric", r#"metric = "captured""#, "The metric whose interval is checked."),
    ("replicates.until.half_width", "half_width = 0.05", "The largest half-width of the interval, in the unit of the metric."),
    ("replicates.until.level", "level = 0.9", "Confidence level of the interval, below 1. Default: 0.95."),

    ("axes.list", r#""bodies.core.meets.every" = ["7 days", "30 days"]"#,
        "These values. They may be whole tables or lists, so an axis can swap one rule for another."),
    ("axes.control", r#""exit" = ["none", "unchanged"]"#,
        "`none` removes anything that a file may omit, such as a quorum, a kind of decision or a step; a key with a default then \
         has that default. `unchanged` keeps it."),
    ("axes.range", r#""bodies.core.meets.every" = { from = "1 day", to = "1 week", step = "2 days" }"#,
        "The values from `from` up to `to`, `step` apart: numbers, or quantities with units."),
    ("axes.distribution", r#""people.core.context" = { uniform = [0.1, 0.6] }"#,
        "For a sampled design: `uniform`, `normal`, `lognormal`, `exponential` or `pareto`, written as in a scenario."),
    ("axes.whole", r#""people.core.count" = { uniform = [4, 8], whole = true }"#, "Draws whole numbers."),
    ("axes.unit", r#""bodies.core.meets.every" = { uniform = [1, 21], whole = true, unit = "days" }"#, "The unit of a range or a distribution."),
    ("axes.bound", r#""adversary.insiders.seats" = { from = 1, to = "core.count", step = 1 }"#,
        "A bound of a range or of a uniform distribution may name an earlier axis of the same table."),

    ("design.grid", r#"design = "grid""#, "Every combination, to compare a few values of a few axes. This is the default."),
    ("design.zip", r#"design = "zip""#, "The first values together, then the second, and so on, to list particular combinations."),
    ("design.table", r#"design = { table = "points.csv" }"#,
        "The rows of a table whose header names the paths, to run a design from another program. It takes no other axes."),
    ("design.random", "design = { random = { samples = 64 } }", "Independent draws, to sample uncertain inputs."),
    ("design.latin_hypercube", "design = { latin_hypercube = { samples = 64 } }", "A Latin hypercube, to cover many axes evenly."),
    ("design.sobol", "design = { sobol = { samples = 64 } }",
        "A scrambled Sobol' sequence, to cover many axes evenly. `samples` is a power of two."),
    ("design.morris", "design = { morris = { walks = 20 } }",
        "Morris trajectories, to screen many inputs for influence. Each walk has one point more than there are axes."),
    ("design.saltelli", "design = { saltelli = { samples = 256 } }",
        "Saltelli blocks, to estimate each input's share of the variance. `samples` is a power of two, and each has two points \
         more than there are axes."),
];

const REQUIRED: [&str; 8] = [
    "schema",
    "question",
    "scenario",
    "replicates.min",
    "replicates.max",
    "replicates.until",
    "replicates.until.metric",
    "replicates.until.half_width",
];

static TERMS: LazyLock<Vec<Term>> = LazyLock::new(|| {
    let term = |&(path, example, meaning): &(&str, &str, &str)| Term {
        name: path.rsplit('.').next().unwrap_or(path).to_owned(),
        path: format!("{ROOT}.{path}"),
        meaning: meaning.to_owned(),
        required: REQUIRED.contains(&path),
        forms: vec![example.to_owned()],
        ..Term::default()
    };
    KEYS.iter().map(term).collect()
});

/// Returns the keys that have this name or path, and those below them. A plural and its singular
/// are the same name.
pub(crate) fn look_up(name: &str) -> Vec<&'static Term> {
    let name = if name == "axis" { "axes" } else { name };
    let singular = |path: &str| format!(".{path}.").replace("s.", ".");
    TERMS.iter().filter(|term| singular(&term.path).contains(&singular(name))).collect()
}

pub(crate) fn top_level_keys<'k>() -> impl Iterator<Item = &'k str> {
    KEYS.iter().map(|(path, ..)| *path).filter(|path| !path.contains('.'))
}

pub(crate) fn render(terms: &[&Term]) -> String {
    let entry = |term: &&Term| {
        let meaning = format!("{}{}", term.meaning, if term.required { " Required." } else { "" });
        format!("\n{}\n{}    {}\n", term.path, wrapped(&meaning, "  "), term.forms[0])
    };
    let entries: String = terms.iter().map(entry).collect();
    format!(
        "Keys of an experiment file; `folkmoot new --experiment` writes one to start from.\n{entries}"
    )
}
