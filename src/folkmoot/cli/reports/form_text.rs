//! Lays out grids for the terminal. The columns shrink until a grid fits a line. Its blocks stand
//! one below another if it does not fit even then.

use super::lines::{lines_of, padded};
use crate::cli::trace_text::wrapped_after;
use folkmoot_analysis::report::form::{ComparisonForm, Grid};
use folkmoot_base::format::words;
use folkmoot_base::text::{visible, width};

const LINE_WIDTH: usize = 100;
/// The spaces between two columns.
const GAP: usize = 2;
/// A word that is wider than this is broken, if its column must shrink.
const MAX_WHOLE_WORD: usize = 16;

/// A label beside a sentence is not wrapped unless it is wider than this.
const MAX_WHOLE_LABEL: usize = 36;

/// Renders the names of the rule sets, with their authors' summaries.
pub(crate) fn render_columns(form: &ComparisonForm) -> String {
    let name = |side: &str, name: &str| format!("{side}: \u{2018}{name}\u{2019}.");
    let names: Vec<String> = form.columns.iter().map(|it| name(&it.side, &it.name)).collect();
    let mut text = paragraph("", &names.join(" "));

    for column in &form.columns {
        for (at, line) in column.summary.lines().enumerate() {
            let start = if at == 0 { format!("{}: ", column.side) } else { "  ".to_owned() };
            text += &paragraph(&start, line);
        }
    }
    text
}

/// Renders some grids, each after an empty line.
pub(crate) fn render_grids(grids: &[Grid]) -> String {
    grids.iter().map(|grid| format!("\n{}", render_grid(grid))).collect()
}

pub(super) fn render_grid(grid: &Grid) -> String {
    let basis = if grid.basis.is_empty() { String::new() } else { format!(" ({})", grid.basis) };
    let mut text = paragraph("", &format!("{}{basis}", grid.title));
    text.extend(grid.warnings.iter().map(|warning| paragraph(" ", warning)));

    let table = Table::of(grid);
    if table.fits() {
        text += &table.render();
    } else {
        text.extend(grid.stacked().iter().map(|part| Table::of(part).render()));
    }

    text.extend(grid.notes.iter().map(|note| paragraph(" ", note)));
    text
}

fn paragraph(start: &str, text: &str) -> String {
    let margin = if start == " " { " " } else { "  " };
    wrapped_after(start, &visible(text), margin)
}

/// The texts of a grid with the width of each column. The labels are the first column.
struct Table<'g> {
    grid: &'g Grid,
    /// The texts of each cell of each row. The headings of the columns are a row too. A row with a
    /// single cell is the heading of the rows below it.
    rows: Vec<Vec<Vec<String>>>,
    widths: Vec<usize>,
    /// The spaces before a row that is no heading.
    margin: usize,
}

impl<'g> Table<'g> {
    fn of(grid: &'g Grid) -> Table<'g> {
        let shown = |text: &String| visible(text).into_owned();
        let headings = |texts: Vec<&String>| texts.into_iter().map(|it| vec![shown(it)]).collect();

        let mut rows: Vec<Vec<Vec<String>>> = Vec::new();
        if grid.has_column_headings() {
            rows.push(headings([&grid.corner].into_iter().chain(grid.columns()).collect()));
        } else if grid.has_block_titles() {
            let titles = grid.blocks.iter().map(|block| &block.title);
            rows.push(headings([&grid.corner].into_iter().chain(titles).collect()));
        }
        for line in &grid.lines {
            let cells = line.cells.iter().map(|cell| cell.texts.iter().map(shown).collect());
            rows.push([vec![shown(&line.label)]].into_iter().chain(cells).collect());
        }

        let margin = if rows.iter().any(|row| row.len() == 1) { 3 } else { 1 };
        let mut table = Table { grid, rows, widths: Vec::new(), margin };
        table.widths = table.measure(&|text| width(text).min(LINE_WIDTH));
        table.shrink();
        table
    }

    /// Returns whether the titles of the blocks need a line above the headings of their columns.
    fn has_spanning_titles(&self) -> bool {
        self.grid.has_column_headings() && self.grid.has_block_titles()
    }

    /// Returns the width of a row. Without labels, the first column takes no room.
    fn width_of_row(&self) -> usize {
        let unused = if self.widths[0] == 0 { GAP } else { 0 };
        (self.margin + span(&self.widths)).saturating_sub(unused)
    }

    /// Returns the width of each column in which all its texts, and the title of its block, take
    /// the room that `room_of` gives them.
    fn measure(&self, room_of: &dyn Fn(&str) -> usize) -> Vec<usize> {
        let mut widths = vec![0; 1 + self.grid.columns().count()];
        for row in self.rows.iter().filter(|row| row.len() > 1) {
            for (most, texts) in widths.iter_mut().zip(row) {
                *most = texts.iter().map(|text| room_of(text)).fold(*most, usize::max);
            }
        }

        let mut first = 1;
        for block in self.grid.blocks.iter().filter(|_| self.has_spanning_titles()) {
            let own = &mut widths[first..first + block.columns.len()];
            let title = width(&visible(&block.title)).min(LINE_WIDTH / 3);
            own[0] += title.saturating_sub(span(own));
            first += block.columns.len();
        }
        widths
    }

    fn fits(&self) -> bool {
        self.width_of_row() <= LINE_WIDTH
    }

    /// Narrows the columns until the table fits: each time the one that adds the fewest lines for
    /// the room that it gives, and of equals the widest.
    fn shrink(&mut self) {
        let longest_word = |text: &str| words(text).into_iter().map(width).max().unwrap_or(0);
        let mut least = self.measure(&|text| longest_word(text).min(MAX_WHOLE_WORD));
        if self.widths.len() == 2 {
            least[0] = self.widths[0].min(MAX_WHOLE_LABEL);
        }

        while !self.fits() {
            let height = self.height(&self.widths);
            let excess = self.width_of_row() - LINE_WIDTH;
            let mut best: Option<(f64, usize, usize)> = None;
            for (column, now) in self.widths.iter().enumerate() {
                for step in [1, 3, 8, 20].map(|step: usize| step.min(excess)) {
                    if *now < least[column] + step {
                        continue;
                    }

                    let mut widths = self.widths.clone();
                    widths[column] -= step;
                    let added = self.height(&widths).saturating_sub(height) as f64;
                    let cost = (added + 0.5) / step as f64 / *now as f64;
                    if best.is_none_or(|(lowest, ..)| cost < lowest) {
                        best = Some((cost, column, step));
                    }
                }
            }

            let Some((_, column, step)) = best else { return };
            self.widths[column] -= step;
        }
    }

    fn height(&self, widths: &[usize]) -> usize {
        let of_row = |row: &Vec<Vec<String>>| {
            row.iter().zip(widths).map(|(texts, room)| wrap(texts, *room).len()).max()
        };
        self.rows.iter().filter(|row| row.len() > 1).filter_map(of_row).sum()
    }

    fn render(&self) -> String {
        let mut text =
            if self.has_spanning_titles() { self.render_titles() } else { String::new() };
        for row in &self.rows {
            text += &match &row[..] {
                [heading] => paragraph(" ", &heading[0]),
                _ => self.render_row(row),
            };
        }
        text
    }

    fn render_row(&self, row: &[Vec<String>]) -> String {
        let mut cells = Vec::new();
        for (texts, room) in row.iter().zip(&self.widths).filter(|(_, room)| **room > 0) {
            cells.push((wrap(texts, *room), room + GAP));
        }

        let mut text = String::new();
        for at in 0..cells.iter().map(|(lines, _)| lines.len()).max().unwrap_or(0) {
            let mut line = " ".repeat(self.margin);
            for (lines, room) in &cells {
                line += &padded(lines.get(at).map_or("", String::as_str), *room);
            }
            text += &format!("{}\n", line.trim_end());
        }
        text
    }

    /// Renders the title of each block, with a rule over all its columns.
    fn render_titles(&self) -> String {
        let mut text = " ".repeat(self.margin + self.widths[0] + GAP);
        let mut first = 1;
        for block in &self.grid.blocks {
            let room = span(&self.widths[first..first + block.columns.len()]);
            let title = wrap(&[visible(&block.title).into_owned()], room).remove(0);
            let start = if title.is_empty() || width(&title) == room { title } else { title + " " };
            text += &format!("{start}{}  ", "\u{2500}".repeat(room.saturating_sub(width(&start))));
            first += block.columns.len();
        }
        format!("{}\n", text.trim_end())
    }
}

/// Returns the width of some columns with the gaps between them.
fn span(widths: &[usize]) -> usize {
    widths.iter().sum::<usize>() + GAP * (widths.len() - 1)
}

/// Breaks some texts into lines of at most `room` columns. Each text begins a line.
fn wrap(texts: &[String], room: usize) -> Vec<String> {
    texts.iter().flat_map(|text| lines_of(text, room.max(1))).collect()
}
