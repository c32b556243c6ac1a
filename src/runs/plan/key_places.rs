//! Says where a key belongs that stands in the wrong part of an experiment.

use folkmoot_engine::scenario::{Document, Problem, Term};

/// The keys at the top of an experiment, but for the tables of axes.
const TOP_LEVEL_KEYS: &str = "schema question scenario replicates seed report_every metrics summary \
                              constraints cases names linked set baseline";

/// The hint for a top-level key that stands inside a table. TOML puts the last lines of a file into
/// its last table.
pub(super) const MOVE_TO_TOP: &str =
    "write it at the top of the experiment, above the first `[table]`";

pub(super) fn is_top_level(key: &str) -> bool {
    TOP_LEVEL_KEYS.split(' ').any(|known| known == key)
}

/// Returns where a key of a design belongs.
pub(super) fn design_key_hint(key: &str) -> Option<&'static str> {
    match key {
        "design" => Some("write it under `[levers]` or `[worlds]`"),
        "samples" => Some("it belongs in a design, as in `design = { sobol = { samples = 64 } }`"),
        "walks" => Some("it belongs in a design, as in `design = { morris = { walks = 20 } }`"),
        _ => None,
    }
}

/// Adds a hint on where a key belongs to a problem that marks a key at the top of the file, or in
/// `replicates`.
pub(super) fn with_place(document: &Document, problem: Problem) -> Problem {
    let rule = document.root.get("replicates").and_then(|node| node.get_ref().as_table());
    let mut keys = document.root.keys().chain(rule.into_iter().flat_map(|rule| rule.keys()));
    let Some(key) = keys.find(|key| Some(key.span()) == problem.span) else { return problem };
    let key: &str = key.get_ref();

    match key {
        "min" | "max" | "batch" | "until" | "metric" | "half_width" | "level" => problem.hint(
            "a stopping rule is written as `replicates = { min = 40, max = 1000, until = { metric = \"captured\", \
             half_width = 0.05 } }`; `metrics` at the top lists those to report",
        ),
        _ if is_top_level(key) && !document.root.contains_key(key) => problem.hint(MOVE_TO_TOP),
        _ if !is_top_level(key) && Term::at(key).is_some() => problem.hint(
            "this is a key of the scenario: vary it under `[levers]` or `[worlds]`, or fix it under `[set]`",
        ),
        _ => match design_key_hint(key) {
            Some(hint) => problem.hint(hint),
            None => problem,
        },
    }
}
