//! The key `set` of an experiment: values that replace those of the scenario at every design point,
//! as `--set` does.
//!
//! ```toml
//! set = { adversary = "none", "people.core.count" = 5 }
//! ```

use super::key_places::{MOVE_TO_TOP, is_top_level};
use super::value::value;
use folkmoot_engine::scenario::{Document, Node, Problems, Term, entries};
use std::ops::Range;

/// A path of the scenario and the value that it has at every point.
pub(crate) struct FixedValue {
    /// The dotted key path in the scenario.
    pub path: String,
    /// The value, in TOML.
    pub text: String,
    /// The byte range of the path in the experiment file.
    pub span: Range<usize>,
}

/// Keys of a scenario that the experiment has too.
const TOP_LEVEL_KEYS: [&str; 4] = ["schema", "seed", "replicates", "report_every"];

/// Reads `set` from an experiment with this `text`.
///
/// # Errors
/// When it is no table, or has a key that belongs at the top of the experiment.
pub(crate) fn read(document: &Document, text: &str) -> Result<Vec<FixedValue>, Problems> {
    let Some(node) = document.root.get("set") else { return Ok(Vec::new()) };
    if node.get_ref().as_table().is_none() {
        let problem =
            document.problem(Some(node.span()), "expected a table of paths and their values");
        return Err(problem.hint("for example `set = { adversary = \"none\" }`").into());
    }
    let mut found = Vec::new();
    collect(document, text, "", node, &mut found)?;
    let is_misplaced = |path: &str| {
        TOP_LEVEL_KEYS.contains(&path) || is_top_level(path) && Term::at(path).is_none()
    };
    if let Some(fixed) = found.iter().find(|fixed| is_misplaced(&fixed.path)) {
        let problem = document.problem(
            Some(fixed.span.clone()),
            format!("`{}` does not belong in `set`", fixed.path),
        );
        return Err(problem.hint(MOVE_TO_TOP).into());
    }
    Ok(found)
}

/// Flattens `table` into key paths and values, and appends them to `found`. A table in braces is a
/// value; any other comes from a dotted key or a header, and is part of a path.
fn collect(
    document: &Document,
    text: &str,
    prefix: &str,
    table: &Node,
    found: &mut Vec<FixedValue>,
) -> Result<(), Problems> {
    for (key, node) in entries(table) {
        let path = format!("{prefix}{}", key.get_ref());
        if node.get_ref().as_table().is_some()
            && !text.get(node.span()).is_some_and(|written| written.starts_with('{'))
        {
            collect(document, text, &format!("{path}."), node, found)?;
        } else {
            found.push(FixedValue { path, text: value(document, node)?.text, span: key.span() });
        }
    }
    Ok(())
}
