//! The table of who decides what, for the terminal.

use super::lines::{lines_of, padded};
use crate::cli::trace_text::{wrapped, wrapped_after};
use folkmoot_analysis::power::authority_text::{Authority, ShownRow, ShownTable};
use folkmoot_base::text::{visible, width};
use folkmoot_explain::authority::Cell;

const LINE_WIDTH: usize = 100;
const MAX_LABEL_WIDTH: usize = 22;
const MIN_WAY_WIDTH: usize = 20;
const HEADING: &str = "Who decides what";

/// The widths of the columns.
struct Widths {
    label: usize,
    side: usize,
    way: usize,
    figures: Vec<usize>,
}

impl Widths {
    fn of(table: &ShownTable) -> Widths {
        let lines = || table.rows.iter().flat_map(|row| &row.lines);
        let figure = |(at, heading): (usize, &&str)| {
            lines().map(|line| width(&line.figures[at])).fold(width(heading), usize::max)
        };
        let figures: Vec<usize> = table.headings.iter().enumerate().map(figure).collect();

        let labels = table.rows.iter().map(|row| width(&visible(&label(row))));
        let label = labels.fold(0, usize::max).min(MAX_LABEL_WIDTH);
        let side = lines().map(|line| width(&line.side)).fold(0, usize::max);
        let side = if side > 0 { side + 2 } else { 0 };

        let taken = 2 + label + 2 + side + figures.iter().map(|width| width + 2).sum::<usize>();
        Widths { label, side, way: LINE_WIDTH.saturating_sub(taken).max(MIN_WAY_WIDTH), figures }
    }

    fn figures(&self, texts: &[impl AsRef<str>]) -> String {
        let cell = |(text, room): (&str, &usize)| " ".repeat(2 + room - width(text)) + text;
        texts.iter().map(AsRef::as_ref).zip(&self.figures).map(cell).collect()
    }
}

fn label(row: &ShownRow) -> String {
    if row.costs.is_empty() { row.name.clone() } else { format!("{}, {}", row.name, row.costs) }
}

/// Joins cells, with a star before those that differ.
fn joined(cells: &[Cell], joint: &str) -> String {
    let marked = |cell: &Cell| format!("{}{}", if cell.is_changed { "*" } else { "" }, cell.text);
    cells.iter().map(marked).collect::<Vec<String>>().join(joint)
}

fn render_row(row: &ShownRow, widths: &Widths) -> String {
    let mut labels = lines_of(&visible(&label(row)), widths.label);
    if labels.len() > 1 && !row.costs.is_empty() {
        labels =
            [&row.name, &row.costs].map(|part| lines_of(&visible(part), widths.label)).concat();
    }

    let mut ways = Vec::new();
    for line in &row.lines {
        let parts = lines_of(&visible(&joined(&line.cells, " \u{2192} ")), widths.way);
        for (at, part) in parts.iter().enumerate() {
            let side = if at == 0 { line.side.as_str() } else { "" };
            let figures = if at == 0 { widths.figures(&line.figures) } else { String::new() };
            ways.push(padded(side, widths.side) + &padded(part, widths.way) + &figures);
        }
    }

    let line = |at: usize| {
        let [label, way] = [&labels, &ways].map(|all| all.get(at).map_or("", String::as_str));
        format!("  {}  {way}", padded(label, widths.label)).trim_end().to_owned() + "\n"
    };
    (0..labels.len().max(ways.len())).map(line).collect()
}

/// Renders the heading and the rows; nothing if there is no kind of decision.
pub(crate) fn render_rows(table: &ShownTable) -> String {
    if table.rows.is_empty() {
        return String::new();
    }
    let widths = Widths::of(table);
    let mut cells = table.rows.iter().flat_map(|row| &row.lines).flat_map(|line| &line.cells);
    let key = if cells.any(|cell| cell.is_changed) { " (* differs)" } else { "" };

    let heading = padded(&format!("{HEADING}{key}"), 4 + widths.label + widths.side + widths.way);
    let mut text = (heading + &widths.figures(&table.headings)).trim_end().to_owned() + "\n";
    text.extend(table.rows.iter().map(|row| render_row(row, &widths)));
    if !table.note.is_empty() {
        text += &wrapped(&table.note, "  ");
    }
    text
}

/// Renders the lines of the bodies.
fn render_bodies(table: &ShownTable) -> String {
    let lines =
        table.bodies.iter().map(|body| format!("{}: {}.", body.name, joined(&body.parts, "; ")));
    lines.map(|line| wrapped_after("  ", &visible(&line), "    ")).collect()
}

/// Renders the whole table of a rule set, without figures.
pub(crate) fn render_rules(authority: &Authority) -> String {
    let table = authority.shown(usize::MAX);
    let below = render_bodies(&table);
    render_rows(&table) + if below.is_empty() { "" } else { "\n" } + &below
}
