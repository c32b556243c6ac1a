//! The tables as the tab-separated text that spreadsheets copy and paste.

use super::edits::{read_cell, read_value};
use super::faults::Faults;
use super::margins;
use super::payments::Payments;
use super::tables::{Band, Field, Kind, OWN_TEAM, Row, Tables, is_same_name, refusal};
use super::values::{allowed, in_lower_case, read_money, spelled, tidy};
use crate::rejection::Rejection;
use folkmoot_base::format::{distinct, exact_money, joined};
use folkmoot_base::text::{guarded, unguarded};
use folkmoot_base::units::Money;

const MAX_ROWS: usize = 500;
const MAX_DECISIONS: usize = 100;
const MAX_CELL_LETTERS: usize = 1_000;

const TITLES: [&str; 2] = ["who is there?", "who decides what?"];
const CURRENCY_SIGNS: &str = "$€£¥₹₽₩₪₺₦₱฿₫₴";

pub(super) fn copy(tables: &Tables) -> String {
    let values = |row: &Row, fields: &[Field]| -> Vec<String> {
        fields.iter().map(|field| row.get(*field).trim().to_owned()).collect()
    };
    let headings = |fields: &[Field]| -> Vec<String> {
        fields.iter().map(|field| field.heading().to_owned()).collect()
    };

    let mut lines = Vec::new();
    for field in Field::ABOVE_TABLES {
        lines.push([headings(&[field]), values(&tables.general, &[field])].concat());
    }

    lines.extend([Vec::new(), headings(&Field::OF_PEOPLE)]);
    lines.extend(tables.people.iter().map(|row| values(row, &Field::OF_PEOPLE)));

    lines.extend([Vec::new(), [headings(&Field::OF_DECISIONS), tables.columns.clone()].concat()]);
    for kind in &tables.kinds {
        for band in &kind.bands {
            let mut row = kind.row.clone();
            if let Some(above) = band.above {
                row = Row::default();
                row.set(Field::Decision, kind.row.name());
                row.set(Field::Above, exact_money(tables.currency(), above));
            }
            let cell = |column| band.cells.get(column).map(ToString::to_string).unwrap_or_default();
            let cells = tables.columns.iter().map(cell).collect();
            lines.push([values(&row, &Field::OF_DECISIONS), cells].concat());
        }
    }

    let line = |cells: &Vec<String>| {
        cells.iter().map(|cell| as_cell(cell)).collect::<Vec<_>>().join("\t") + "\n"
    };
    lines.iter().map(line).collect()
}

fn as_cell(text: &str) -> String {
    let text = guarded(text);
    if text.contains(['"', '\t', '\n']) {
        format!("\"{}\"", text.replace('"', "\"\""))
    } else {
        text.into_owned()
    }
}

/// Parses pasted tables. A row keeps the scenario path of the row with its name in `old`. An absent
/// column counts as empty, except that aims and yearly counts are kept. A wrong layout, column
/// heading or row name fails at once; errors in other cells are collected in the result's `faults`.
pub(super) fn paste(text: &str, old: &Tables) -> Result<Tables, Rejection> {
    let sheet = Sheet::read(text)?;
    let mut tables =
        Tables { general: old.general.clone(), faults: sheet.faults.clone(), ..Tables::default() };
    if let Some(sign) = sheet.currency_sign() {
        tables.general.set(Field::Currency, sign);
    }

    let mut general = sheet.general.clone();
    general.sort();
    for (field, typed) in general {
        let value = read_value(&tables, &old.general, field, &typed);
        if let Some(value) = tables.faults.note("", value) {
            tables.general.set(field, value);
        }
    }

    // Nothing more can be read below a wrong heading or name.
    let read = read_people(&mut tables, &sheet.people, old)
        .and_then(|()| read_decisions(&mut tables, &sheet.decisions, old));
    if tables.faults.note("", read).is_none() {
        tables.faults.check()?;
    }
    Ok(tables)
}

/// Pasted tables in the form of version 0.5.0 and earlier, which could say less than today's.
///
/// A paste writes the differences from the present tables. So those are read in the same form, and
/// what that form cannot say stays as it is.
pub(super) struct EarlierForm {
    /// The names of the rows of "Who is there?".
    names: Vec<String>,
}

impl EarlierForm {
    /// Recognises the form, which has no terms of exit, no column "aims" and no pledge in parts.
    pub(super) fn of(text: &str) -> Option<EarlierForm> {
        let Sheet { general, people, .. } = Sheet::read(text).ok()?;
        if general.iter().any(|(field, _)| Field::OF_EXIT.contains(field)) {
            return None;
        }
        let columns = people.columns(&Field::OF_PEOPLE, &[]).ok()?;

        let mut names = Vec::new();
        for cells in &people.rows {
            let line = Line { columns: &columns, cells };
            let pays = line.get(Field::Pays).unwrap_or_default();
            if line.get(Field::Aims).is_some() || Payments::states_parts(pays) {
                return None;
            }
            names.extend(line.get(Field::Name).map(str::to_owned));
        }
        Some(EarlierForm { names })
    }

    pub(super) fn has_row(&self, name: &str) -> bool {
        self.names.iter().any(|own| is_same_name(own, name))
    }
}

/// Returns a sentence that names the remarks and totals that are skipped in pasted tables; `None`
/// if there are none, or the text cannot be read.
pub(crate) fn describe_left_out(text: &str) -> Option<String> {
    let left_out = Sheet::read(text).ok()?.left_out;
    (!left_out.is_empty()).then(|| format!("Left out: {}.", joined(&left_out, "and")))
}

/// The cells of a pasted text, by table.
#[derive(Default)]
struct Sheet {
    general: Vec<(Field, String)>,
    people: Grid,
    decisions: Grid,
    faults: Faults,
    /// A phrase that names each column of remarks and each row of totals that the paste ignores.
    left_out: Vec<String>,
}

#[derive(Default)]
pub(super) struct Grid {
    pub headings: Vec<String>,
    pub rows: Vec<Vec<String>>,
}

impl Sheet {
    fn read(text: &str) -> Result<Sheet, Rejection> {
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
                        let headings = Field::ABOVE_TABLES
                            .map(|field| format!("\u{2018}{}\u{2019}", field.heading()));
                        let unknown =
                            refusal("", "above the tables", &joined(&headings, "or"), filled[0]);
                        sheet.faults.note::<()>("", Err(unknown));
                    }
                    None => {
                        return Err(missing_headings(&format!("\u{2018}{}\u{2019}", filled[0])));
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

    /// Infers the currency from the first of the `CURRENCY_SIGNS` found in a cell with a digit,
    /// outside the first column. Returns `None` if there is no such sign, or the sheet has a line
    /// for the currency.
    fn currency_sign(&self) -> Option<char> {
        let rows = self.people.rows.iter().chain(&self.decisions.rows);
        let cells = rows.flat_map(|row| &row[1..]).chain(self.general.iter().map(|(_, it)| it));
        let is_stated = self.general.iter().any(|(field, _)| *field == Field::Currency);
        if is_stated {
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

/// The meaning of a pasted column: a fixed field, a body's decision rules, or nothing if it has no
/// heading.
#[derive(Clone, PartialEq)]
enum Column {
    Field(Field),
    Body(String),
    Blank,
}

impl Grid {
    /// Matches each heading to one of `fields` or else one of `bodies`, using each at most once. An
    /// empty heading gives a blank column. Fails if any other heading is left without a match.
    fn columns(&self, fields: &[Field], bodies: &[String]) -> Result<Vec<Column>, Rejection> {
        let mut columns = Vec::new();
        for heading in &self.headings {
            let field = find_field(heading, fields).map(Column::Field);
            let name = heading.trim_end_matches(['\u{2192}', ' ']);
            let body =
                bodies.iter().find(|body| is_same_name(body, name)).cloned().map(Column::Body);
            let free = field.into_iter().chain(body).find(|column| !columns.contains(column));

            match free {
                Some(column) => columns.push(column),
                None if heading.is_empty() => columns.push(Column::Blank),
                None => {
                    let headings = fields.iter().map(|field| field.heading().to_owned());
                    let all: Vec<String> = headings.chain(bodies.iter().cloned()).collect();
                    let expected = format!("each of these at most once: {}", joined(&all, "and"));
                    return Err(refusal("headings", heading, &expected, heading));
                }
            }
        }
        Ok(columns)
    }
}

/// The cells of one pasted row, with the meaning of each column.
struct Line<'g> {
    columns: &'g [Column],
    cells: &'g [String],
}

impl Line<'_> {
    /// Returns this row's cell in a column; `None` if the table lacks the column.
    fn cell(&self, column: &Column) -> Option<&str> {
        let at = self.columns.iter().position(|own| own == column)?;
        Some(self.cells.get(at).map_or("", String::as_str))
    }

    fn get(&self, field: Field) -> Option<&str> {
        self.cell(&Column::Field(field))
    }

    fn refuse_strays(&self, name: &str) -> Result<(), Rejection> {
        for (at, cell) in self.cells.iter().enumerate() {
            if !cell.is_empty() && self.columns.get(at).is_none_or(|it| *it == Column::Blank) {
                let column = (at + 1).to_string();
                return Err(refusal(name, &column, "nothing where there is no heading", cell));
            }
        }
        Ok(())
    }
}

fn read_people(tables: &mut Tables, grid: &Grid, old: &Tables) -> Result<(), Rejection> {
    let columns = grid.columns(&Field::OF_PEOPLE, &[])?;
    let lines: Vec<Line> =
        grid.rows.iter().map(|cells| Line { columns: &columns, cells }).collect();

    // A row may name a later one, so all names come first.
    for line in &lines {
        let typed = line.get(Field::Name).unwrap_or_default();
        let mut row = old.person(typed).cloned().unwrap_or_default();
        if tables.person(typed).is_some() {
            return Err(refusal(typed, "name", "a name that no other row has", typed));
        }
        row.set(Field::Name, read_value(tables, &row, Field::Name, typed)?);
        tables.faults.note(row.name(), line.refuse_strays(row.name()));
        tables.people.push(row);
    }

    for (at, line) in lines.iter().enumerate() {
        let mut row = tables.people[at].clone();
        for field in &Field::OF_PEOPLE[1..] {
            // Tables that were copied before they had this column must not erase the aims.
            if *field == Field::Aims && line.get(*field).is_none() {
                continue;
            }
            let typed = line.get(*field).unwrap_or_default();
            let value = read_value(tables, &row, *field, typed);
            if let Some(value) = tables.faults.note(row.name(), value) {
                row.set(*field, value);
            }
        }
        tables.people[at] = row;
    }
    Ok(())
}

fn read_decisions(tables: &mut Tables, grid: &Grid, old: &Tables) -> Result<(), Rejection> {
    let names = tables.people.iter().map(|row| row.name().to_owned());
    let bodies: Vec<String> = names.chain([OWN_TEAM.to_owned()]).collect();
    let columns = grid.columns(&Field::OF_DECISIONS, &bodies)?;
    for column in &columns {
        if let Column::Body(name) = column {
            tables.columns.push(name.clone());
        }
    }

    // As in the view, a row without a name continues the one above.
    let mut lines: Vec<(String, Line)> = Vec::new();
    for cells in &grid.rows {
        let line = Line { columns: &columns, cells };
        let name = match (line.get(Field::Decision).unwrap_or_default(), lines.last()) {
            ("", Some((above, _))) => above.clone(),
            (name, _) => name.to_owned(),
        };
        tables.faults.note(&name, line.refuse_strays(&name));
        lines.push((name, line));
    }

    let names = distinct(lines.iter().map(|(name, _)| name.to_lowercase()));
    if names.len() > MAX_DECISIONS.max(old.kinds.len()) {
        let expected =
            format!("at most {MAX_DECISIONS} decisions; join those that take the same way");
        return Err(refusal("", "decision", &expected, &names.len().to_string()));
    }

    for name in names {
        let own: Vec<_> = lines.iter().filter(|(other, _)| is_same_name(other, &name)).collect();
        let kind = read_kind(tables, &own, old.kind(&name))?;
        tables.kinds.push(kind);
    }
    Ok(())
}

fn read_kind(
    tables: &mut Tables,
    lines: &[&(String, Line)],
    old: Option<&Kind>,
) -> Result<Kind, Rejection> {
    let mut kind = Kind { bands: Vec::new(), ..old.cloned().unwrap_or_default() };
    kind.row.set(Field::Decision, read_value(tables, &kind.row, Field::Decision, &lines[0].0)?);

    for field in [Field::AskedBy, Field::AYear, Field::Typically] {
        let typed: Vec<&str> = lines.iter().filter_map(|(_, line)| line.get(field)).collect();
        let filled = typed.iter().filter(|cell| !cell.is_empty());
        let values: Vec<_> =
            filled.map(|cell| read_value(tables, &kind.row, field, cell)).collect();
        let values = distinct(
            values.into_iter().filter_map(|value| tables.faults.note(kind.row.name(), value)),
        );

        if let Some(second) = values.get(1) {
            let expected = "one value for all the rows of a decision";
            tables.faults.note::<()>(
                kind.row.name(),
                Err(refusal(kind.row.name(), field.heading(), expected, second)),
            );
        }
        // Requests must come at some rate.
        if field != Field::AYear || !values.is_empty() {
            kind.row.set(field, values.concat());
        }
    }

    let name = kind.row.name().to_owned();
    for (_, line) in lines {
        let above = read_limit(tables, &kind, line);
        let Some(above) = tables.faults.note(&name, above) else { continue };

        let cost = Money(above.map_or(1, |above| above.0 + 1));
        let mut band = Band { above, ..Band::default() };
        for column in &tables.columns {
            let typed = line.cell(&Column::Body(column.clone())).unwrap_or_default();
            let known = old.and_then(|old| {
                let same = old.bands.iter().find(|band| band.above == above);
                same.unwrap_or(&old.bands[old.band_of(cost)]).cells.get(column)
            });
            let word =
                tables.faults.note(&name, read_cell([&name, column], typed, known)).flatten();
            band.cells.extend(word.map(|word| (column.clone(), word)));
        }
        kind.bands.push(band);
    }

    kind.bands.sort_by_key(|band| band.above);
    if kind.bands.first().is_some_and(|band| band.above == Some(Money(0))) {
        kind.bands[0].above = None;
    } else if kind.bands.first().is_none_or(|band| band.above.is_some()) {
        kind.bands.insert(0, Band::default());
    }
    Ok(kind)
}

/// Parses the "above" cell of a pasted row: the cost above which its band begins. Returns `None`
/// for an empty cell, or for zero if `kind` has no band yet. Fails if a filled cell is no amount,
/// or `kind` has that band already.
fn read_limit(tables: &Tables, kind: &Kind, line: &Line) -> Result<Option<Money>, Rejection> {
    let typed = line.get(Field::Above).unwrap_or_default();
    let refused = |expected: &str| refusal(kind.row.name(), "above", expected, typed);

    let mut above = read_money(typed, tables.currency());
    if above.is_none() && !typed.is_empty() {
        return Err(refused(&allowed(Field::Above, tables.currency())));
    }
    above.take_if(|sum| sum.0 == 0 && kind.bands.is_empty());

    if kind.bands.iter().any(|band| band.above == above) {
        return Err(refused("another sum in each row of a decision"));
    }
    Ok(above)
}
