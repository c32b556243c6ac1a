//! Divides pasted text into the cells of the two tables, and of the lines above them.

use super::faults::Faults;
use super::margins;
use super::tables::{Field, Tables, is_same_name, quoted, refusal};
use super::values::{in_lower_case, spelled, tidy};
use crate::rejection::Rejection;
use folkmoot_base::format::joined;
use folkmoot_base::text::unguarded;

const MAX_ROWS: usize = 500;
const MAX_CELL_LETTERS: usize = 1_000;

const TITLES: [&str; 2] = ["who is there?", "who decides what?"];
const CURRENCY_SIGNS: &str = "$€£¥₹₽₩₪₺₦₱฿₫₴";

/// The cells of a pasted text, by table.
#[derive(Default)]
pub(super) struct Sheet {
    pub general: Vec<(Field, String)>,
    pub people: Grid,
    pub decisions: Grid,
    pub faults: Faults,
    /// A phrase that names each column of remarks and each row of totals that the paste ignores.
    left_out: Vec<String>,
}

#[derive(Default)]
pub(super) struct Grid {
    pub headings: Vec<String>,
    pub rows: Vec<Vec<String>>,
}

impl Grid {
    /// Returns the cells of a column, which are empty if it is missing.
    pub(super) fn column(&self, field: Field) -> impl Iterator<Item = &str> {
        let at = self.headings.iter().position(|it| find_field(it, &[field]).is_some());
        self.rows.iter().map(move |row| at.and_then(|at| row.get(at)).map_or("", String::as_str))
    }
}

impl Sheet {
    pub(super) fn read(text: &str) -> Result<Sheet, Rejection> {
        let mut sheet = Sheet::default();
        let mut is_in_decisions = None;

        for (at, cells) in lines_of(text)?.into_iter().enumerate() {
            let filled: Vec<&String> = cells.iter().filter(|cell| !cell.is_empty()).collect();
            let Some(first) = filled.first().map(|cell| in_lower_case(cell)) else { continue };
            let has = |field| cells.iter().any(|cell| find_field(cell, &[field]).is_some());

            if has(Field::Name) && has(Field::People) && sheet.people.headings.is_empty() {
                sheet.people.headings = cells;
                is_in_decisions = Some(false);
            } else if has(Field::Decision) && has(Field::AskedBy) {
                sheet.decisions.headings = cells;
                is_in_decisions = Some(true);
            } else if let Some(field) = find_field(&first, &Field::ABOVE_TABLES)
                && (is_in_decisions.is_none() || is_line_of(field, &filled))
            {
                if sheet.general.iter().any(|(earlier, _)| *earlier == field) {
                    let expected = "another name, since this one begins a line above the tables";
                    return Err(refusal(filled[0], "name", expected, filled[0]));
                }
                if let Some(third) = filled.get(2) {
                    let stray = refusal("", field.heading(), "nothing after its value", third);
                    sheet.faults.note::<()>("", Err(stray));
                }
                let value = filled.get(1).map(|cell| (*cell).clone());
                sheet.general.push((field, value.unwrap_or_default()));
            } else if !TITLES.contains(&first.as_str()) {
                match is_in_decisions {
                    Some(true) => sheet.decisions.rows.push(cells),
                    Some(false) => sheet.people.rows.push(cells),
                    None if at == 0 && filled.len() == 1 && is_title(&first) => {}
                    None if filled.len() == 2 => {
                        let headings = Field::ABOVE_TABLES.map(|field| quoted(field.heading()));
                        let unknown =
                            refusal("", "above the tables", &joined(&headings, "or"), filled[0]);
                        sheet.faults.note::<()>("", Err(unknown));
                    }
                    None => {
                        return Err(missing_headings(&quoted(filled[0])));
                    }
                }
            }
        }

        sheet.left_out = margins::strip(&mut sheet.people, &mut sheet.decisions);
        if sheet.people.rows.is_empty() || sheet.decisions.rows.is_empty() {
            return Err(missing_headings("no more than one table"));
        }
        Ok(sheet)
    }

    /// Returns a sentence that names the remarks and totals that are skipped; `None` if there are
    /// none.
    pub(super) fn describe_left_out(&self) -> Option<String> {
        (!self.left_out.is_empty()).then(|| format!("Left out: {}.", joined(&self.left_out, "and")))
    }

    /// Returns the currency that the sheet states in a line of its own.
    pub(super) fn currency(&self) -> Option<&str> {
        let (_, currency) = self.general.iter().find(|(field, _)| *field == Field::Currency)?;
        Some(currency)
    }

    /// Takes the `old` currency out of all sums. If some sum is in the `new` one, the others may be
    /// meant as they stand, so all stay.
    pub(super) fn change_currency(&mut self, old: &str, new: &str) {
        let mut sums = self.cells_mut();
        sums.retain(|(field, _)| Field::SUMS.contains(field));
        if !new.is_empty() && sums.iter().any(|(_, cell)| cell.contains(new)) {
            return;
        }
        for (_, cell) in sums {
            *cell = cell.replace(old, "");
        }
    }

    /// Returns whether a row is there. That of a decision is the one without a limit.
    pub(super) fn has_row(&self, field: Field, name: &str) -> bool {
        let grid = self.grid(field);
        let is_first = |above: &str| !above.contains(|it| matches!(it, '1'..='9'));
        let mut rows = grid.column(field).zip(grid.column(Field::Above));
        rows.any(|(own, above)| is_same_name(own, name) && is_first(above))
    }

    /// Returns the names of the people or decisions that `tables` lack.
    pub(super) fn new_names(&self, field: Field, tables: &Tables) -> Vec<String> {
        let mut names: Vec<String> = Vec::new();
        for name in self.grid(field).column(field).filter(|name| !name.is_empty()) {
            if tables.named(field, name).is_none() && !names.iter().any(|it| is_same_name(it, name))
            {
                names.push(name.to_owned());
            }
        }
        names
    }

    fn grid(&self, field: Field) -> &Grid {
        if field == Field::Name { &self.people } else { &self.decisions }
    }

    /// Writes `new` wherever a cell or a heading still names the row `old` of `tables`, whose name
    /// is in the column `named_in`.
    pub(super) fn rename(&mut self, tables: &Tables, named_in: Field, old: &str, new: &str) {
        for (field, cell) in self.cells_mut() {
            if field == named_in && is_same_name(cell, old) {
                new.clone_into(cell);
            } else if named_in == Field::Name
                && let Some(renamed) = tables.renamed_in(field, cell, [old, new])
            {
                *cell = renamed;
            }
        }
        if named_in != Field::Name {
            return;
        }

        // The bodies' columns follow the fixed ones, of which one may have the same heading.
        let headings = &mut self.decisions.headings;
        let has_column = headings.iter().any(|heading| is_same_name(heading, new));
        if !has_column && let Some(heading) = headings.iter_mut().rfind(|it| is_same_name(it, old))
        {
            new.clone_into(heading);
        }
    }

    /// Returns each cell of a fixed column, with that column.
    fn cells_mut(&mut self) -> Vec<(Field, &mut String)> {
        let mut cells: Vec<_> = self.general.iter_mut().map(|(field, it)| (*field, it)).collect();
        for (grid, fields) in
            [(&mut self.people, &Field::OF_PEOPLE[..]), (&mut self.decisions, &Field::OF_DECISIONS)]
        {
            for row in &mut grid.rows {
                for (heading, cell) in grid.headings.iter().zip(row) {
                    cells.extend(find_field(heading, fields).map(|field| (field, cell)));
                }
            }
        }
        cells
    }

    /// Infers the currency from the first of the `CURRENCY_SIGNS` found in a cell with a digit,
    /// outside the first column. Returns `None` if there is no such sign, or the sheet has a line
    /// for the currency.
    pub(super) fn currency_sign(&self) -> Option<char> {
        let rows = self.people.rows.iter().chain(&self.decisions.rows);
        let cells = rows.flat_map(|row| &row[1..]).chain(self.general.iter().map(|(_, it)| it));
        if self.currency().is_some() {
            return None;
        }
        let sums = cells.filter(|cell| cell.contains(|letter: char| letter.is_ascii_digit()));
        sums.flat_map(|cell| cell.chars()).find(|letter| CURRENCY_SIGNS.contains(*letter))
    }
}

/// Guesses whether a line inside a table, which starts with the heading of the general `field`,
/// states that field and is not a row of the table. `filled` holds the line's non-empty cells.
fn is_line_of(field: Field, filled: &[&String]) -> bool {
    if Field::OF_EXIT.contains(&field) {
        // A decision may be called `Refund`.
        return matches!(filled, [_, value] if spelled(field, value, "").is_some());
    }
    filled.len() <= 2
}

/// Guesses whether the only cell of the first line is a title. A cell that starts with `name` or a
/// heading of `Field::GENERAL` is taken for a row that has lost its tabs.
fn is_title(cell: &str) -> bool {
    !Field::GENERAL.iter().chain(&[Field::Name]).any(|field| cell.starts_with(field.heading()))
}

fn missing_headings(found: &str) -> Rejection {
    Rejection::invalid(format!(
        "Expected two tables, one with the columns \u{2018}name\u{2019} and \u{2018}people\u{2019} and one with \
         \u{2018}decision\u{2019} and \u{2018}asked by\u{2019}, found {found}. Copy them from a spreadsheet, so that \
         tabs separate the cells; \u{2018}Copy both tables\u{2019} gives the form."
    ))
}

fn lines_of(text: &str) -> Result<Vec<Vec<String>>, Rejection> {
    let mut builder = csv::ReaderBuilder::new();
    let text = text.trim_start_matches('\u{feff}');
    let reader =
        builder.delimiter(b'\t').has_headers(false).flexible(true).from_reader(text.as_bytes());

    let mut lines = Vec::new();
    for record in reader.into_records() {
        let record = record.map_err(|error| missing_headings(&error.to_string()))?;
        let cells: Vec<String> = record.iter().map(|cell| tidy(unguarded(cell))).collect();
        if let Some(at) = cells.iter().position(|cell| cell.chars().count() > MAX_CELL_LETTERS) {
            let start: String = cells[at].chars().take(20).chain(['\u{2026}']).collect();
            let expected = format!("at most {MAX_CELL_LETTERS} characters");
            return Err(refusal(
                &(lines.len() + 1).to_string(),
                &(at + 1).to_string(),
                &expected,
                &start,
            ));
        }
        if cells.iter().any(|cell| !cell.is_empty()) {
            lines.push(cells);
        }
        if lines.len() > MAX_ROWS {
            let message = format!(
                "Expected at most {MAX_ROWS} rows, found more. Give a row to each group, not to each member."
            );
            return Err(Rejection::invalid(message));
        }
    }
    Ok(lines)
}

pub(super) fn find_field(heading: &str, fields: &[Field]) -> Option<Field> {
    let heading = in_lower_case(heading).replace("organization", "organisation");
    fields.iter().copied().find(|field| field.heading() == heading.trim_end_matches(':'))
}
