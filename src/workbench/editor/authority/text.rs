//! The tables as the tab-separated text that spreadsheets copy and paste.

use super::edits::{read_cell, read_value};
use super::payments::Payments;
use super::sheet::{Grid, Sheet, find_field};
use super::tables::{Band, Field, Kind, OWN_TEAM, Row, Tables, is_same_name, refusal};
use super::values::{allowed, read_money};
use crate::rejection::Rejection;
use folkmoot_base::format::{distinct, exact_money, joined};
use folkmoot_base::text::guarded;
use folkmoot_base::units::Money;

const MAX_DECISIONS: usize = 100;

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
pub(super) fn paste(sheet: &Sheet, old: &Tables) -> Result<Tables, Rejection> {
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
    pub(super) fn of(Sheet { general, people, .. }: &Sheet) -> Option<EarlierForm> {
        let is_later = general.iter().any(|(field, _)| Field::OF_EXIT.contains(field))
            || people.headings.iter().any(|heading| find_field(heading, &[Field::Aims]).is_some())
            || people.column(Field::Pays).any(Payments::states_parts);
        let names = people.column(Field::Name).map(str::to_owned).collect();
        (!is_later).then_some(EarlierForm { names })
    }

    pub(super) fn has_row(&self, name: &str) -> bool {
        self.names.iter().any(|own| is_same_name(own, name))
    }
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
        if !row.has(Field::Name) {
            row.set(Field::Name, read_value(tables, &row, Field::Name, typed)?);
        }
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
    let name = kind.row.name().to_owned();

    for field in [Field::AskedBy, Field::AYear, Field::Typically] {
        let typed: Vec<&str> = lines.iter().filter_map(|(_, line)| line.get(field)).collect();
        let filled = typed.iter().filter(|cell| !cell.is_empty());
        let values: Vec<_> =
            filled.map(|cell| read_value(tables, &kind.row, field, cell)).collect();
        let values =
            distinct(values.into_iter().filter_map(|value| tables.faults.note(&name, value)));

        if let Some(second) = values.get(1) {
            let expected = "one value for all the rows of a decision";
            tables.faults.note::<()>(&name, Err(refusal(&name, field.heading(), expected, second)));
        }
        // Requests must come at some rate.
        if field != Field::AYear || !values.is_empty() {
            kind.row.set(field, values.concat());
        }
    }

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
