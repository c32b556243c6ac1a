//! Lays out grids for the terminal. The columns shrink until a grid fits a line. Its blocks stand
//! one below another if that takes fewer lines.

use super::lines::{lines_of, padded};
use crate::cli::trace_text::wrapped_after;
use folkmoot_analysis::report::form::{ComparisonForm, FROM_THE_RULES, Grid, GridCell};
use folkmoot_base::format::words;
use folkmoot_base::text::{visible, width};

const LINE_WIDTH: usize = 100;
/// The spaces between two columns.
const GAP: usize = 2;
/// A word that is wider than this is broken, if its column must shrink.
const MAX_WHOLE_WORD: usize = 16;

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
    let mut text = String::new();
    if grid.lines.is_empty() {
        text += &paragraph("", &grid.title);
    } else {
        let stacked =
            grid.stacked().iter().map(|part| Table::of(part).render()).collect::<String>();
        let table = Table::of(grid);
        let layouts = [table.fits().then(|| table.render()), Some(stacked), render_as_list(grid)];
        text.extend(layouts.into_iter().flatten().min_by_key(|layout| layout.lines().count()));
    }

    text.extend(grid.warnings.iter().map(|warning| paragraph("! ", warning)));
    text.extend(grid.notes.iter().map(|note| paragraph(" ", note)));
    text
}

/// Renders a grid of sentences with each rule set's text below the last; `None` for any other grid.
fn render_as_list(grid: &Grid) -> Option<String> {
    if grid.id != "clauses" || grid.blocks.len() < 2 {
        return None;
    }

    let room = grid.blocks.iter().map(|block| width(&block.title)).max()?;
    let mut text = paragraph("", &grid.title);
    for line in &grid.lines {
        let mut label = format!("{}. ", line.label);
        for (block, cell) in grid.blocks.iter().zip(&line.cells).filter(|(_, it)| it.is_changed) {
            let start = format!(" {}", padded(&visible(&block.title.to_lowercase()), room + GAP));
            let sentences = std::mem::take(&mut label) + &cell.texts.join(" ");
            text += &wrapped_after(&start, &visible(&sentences), &" ".repeat(width(&start)));
        }
    }
    Some(text)
}

fn paragraph(start: &str, text: &str) -> String {
    let margin = if start == " " { " " } else { "  " };
    wrapped_after(start, &visible(text), margin)
}

/// The texts of a grid with the width of each column. The labels are the first column.
struct Table<'g> {
    grid: &'g Grid,
    /// The texts of each cell of each row. The headings of the columns are a row too.
    rows: Vec<Vec<Vec<String>>>,
    widths: Vec<usize>,
}

impl<'g> Table<'g> {
    fn of(grid: &'g Grid) -> Table<'g> {
        let mut rows = Vec::new();
        if grid.has_column_headings() {
            let headings = [&grid.corner].into_iter().chain(grid.columns());
            rows.push(headings.map(|text| vec![visible(text).into_owned()]).collect());
        }
        for line in &grid.lines {
            let cells = line.cells.iter().enumerate().map(|(at, cell)| texts_of(grid, at, cell));
            rows.push([vec![visible(&line.label).into_owned()]].into_iter().chain(cells).collect());
        }

        let mut table = Table { grid, rows, widths: Vec::new() };
        table.widths = table.measure(&|text| width(text).min(LINE_WIDTH));
        table.shrink();
        table.make_room_for_title();
        table
    }

    /// Widens the labels so that the title needs no line of its own, if the table then still fits.
    fn make_room_for_title(&mut self) {
        let missing = width(&title_of(self.grid)).saturating_sub(1 + self.widths[0]);
        if span(&self.widths) + missing < LINE_WIDTH {
            self.widths[0] += missing;
        }
    }

    /// Returns the width of each column in which all its texts, and the title of its block, take
    /// the room that `room_of` gives them.
    fn measure(&self, room_of: &dyn Fn(&str) -> usize) -> Vec<usize> {
        let mut widths = vec![1; 1 + self.grid.columns().count()];
        for row in &self.rows {
            for (most, texts) in widths.iter_mut().zip(row) {
                *most = texts.iter().map(|text| room_of(text)).fold(*most, usize::max);
            }
        }

        let mut first = 1;
        for block in &self.grid.blocks {
            let own = &mut widths[first..first + block.columns.len()];
            let title = width(&visible(&block.title)).min(LINE_WIDTH / 4);
            own[0] += title.saturating_sub(span(own));
            first += block.columns.len();
        }
        widths
    }

    fn fits(&self) -> bool {
        span(&self.widths) < LINE_WIDTH
    }

    /// Narrows the columns until the table fits: each time the one that adds the fewest lines for
    /// the room that it gives, and of equals the widest.
    fn shrink(&mut self) {
        let longest_word = |text: &str| words(text).into_iter().map(width).max().unwrap_or(0);
        let least = self.measure(&|text| longest_word(text).min(MAX_WHOLE_WORD));

        while !self.fits() {
            let height = self.height(&self.widths);
            let excess = span(&self.widths) + 1 - LINE_WIDTH;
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
        self.rows.iter().filter_map(of_row).sum()
    }

    fn render(&self) -> String {
        let mut text = self.render_titles();
        for row in &self.rows {
            let cells: Vec<Vec<String>> =
                row.iter().zip(&self.widths).map(|(texts, room)| wrap(texts, *room)).collect();
            for at in 0..cells.iter().map(Vec::len).max().unwrap_or(0) {
                let mut line = " ".to_owned();
                for (cell, room) in cells.iter().zip(&self.widths) {
                    line += &padded(cell.get(at).map_or("", String::as_str), room + GAP);
                }
                text += &format!("{}\n", line.trim_end());
            }
        }
        text
    }

    /// Renders the title of the grid and those of its blocks. A long title gets a line of its own.
    fn render_titles(&self) -> String {
        let title = title_of(self.grid);
        let room = 1 + self.widths[0] + GAP;
        let mut text = if width(&title) < room {
            padded(&title, room)
        } else {
            paragraph("", &title) + &" ".repeat(room)
        };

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

/// Returns the title of a grid with its basis.
fn title_of(Grid { title, basis, .. }: &Grid) -> String {
    let basis = if basis == FROM_THE_RULES { "rules" } else { basis };
    let title = visible(title);
    if basis.is_empty() { title.into_owned() } else { format!("{title} ({basis})") }
}

/// Returns the texts of a cell in a column. The verdicts of a column begin at the same place.
fn texts_of(grid: &Grid, column: usize, cell: &GridCell) -> Vec<String> {
    if cell.is_joined {
        return vec!["as above".to_owned()];
    }

    let mut texts: Vec<String> = cell.texts.iter().map(|text| visible(text).into_owned()).collect();
    if let Some(last) = texts.last_mut().filter(|_| !cell.verdict.is_empty()) {
        let judged =
            grid.lines.iter().map(|it| &it.cells[column]).filter(|it| !it.verdict.is_empty());
        let room = judged.flat_map(|it| &it.texts).map(|text| width(text)).max().unwrap_or(0);
        *last = padded(last, room + GAP) + &cell.verdict;
    }
    texts
}

/// Returns the width of some columns with the gaps between them.
fn span(widths: &[usize]) -> usize {
    widths.iter().sum::<usize>() + GAP * (widths.len() - 1)
}

/// Breaks some texts into lines of at most `room` columns. Each text begins a line.
fn wrap(texts: &[String], room: usize) -> Vec<String> {
    texts.iter().flat_map(|text| lines_of(text, room)).collect()
}
