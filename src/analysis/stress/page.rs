//! Renders the report of a stress test as a page, through `templates/stress.html`.

use super::words::Summary;
use crate::grid_html::grids_html;
use crate::typeset::typeset;
use askama::Template;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use folkmoot_base::text::capital;
use folkmoot_runs::fonts::FONTS;

#[derive(Template)]
#[template(path = "stress.html")]
struct StressTemplate<'a> {
    summary: &'a Summary,
    /// The HTML of the summary's grids.
    grids: String,
    /// The HTML of the steps that the recommendation changes.
    changed_steps: String,
    /// The loss of the longest bar.
    largest: f64,
    basis: &'a str,
    again: String,
}

/// Renders the report of a stress test as self-contained HTML, with a note on what it rests on
/// (`basis`) and the command that reproduces it.
pub fn stress_html(summary: &Summary, basis: &str, command: &str) -> String {
    let losses = summary.rows().flat_map(|row| &row.losses);
    let largest = losses.map(|(_, loss)| *loss).fold(f64::MIN_POSITIVE, f64::max);
    let again = format!("Folkmoot {}: {command}", env!("CARGO_PKG_VERSION"));
    let grids = grids_html(summary.grids.clone());
    let changed_steps = grids_html(summary.changed_steps.iter().cloned().collect());
    StressTemplate { summary, grids, changed_steps, largest, basis, again }.to_string()
}
