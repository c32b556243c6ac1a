//! Strips the columns of remarks and the rows of totals that people add to the tables in a
//! spreadsheet.

use super::sheet::Grid;
use super::tables::{Field, is_same_name, quoted};
use super::values::in_lower_case;
use folkmoot_base::format::distinct;
use folkmoot_scenario_file::table::is_total_label;

/// The headings, in the singular, of pasted columns that are ignored as remarks. Any other unknown
/// heading may be a misspelt rule.
const REMARKS: [&str; 7] =
    ["remark", "note", "comment", "description", "source", "article", "clause"];

/// Empties the columns of remarks and removes the rows of totals in both pasted tables. Returns the
/// phrases that name those columns and rows, without repeats.
pub(super) fn strip(people: &mut Grid, decisions: &mut Grid) -> Vec<String> {
    let mut left_out = people.strip_remarks(&[]);
    left_out.extend(decisions.strip_remarks(&Vec::from_iter(people.column(Field::Name))));

    // A group or a decision can be called `Total`. Some other row or heading then names it.
    let rows = people.rows.iter().chain(&decisions.rows);
    let others = rows.filter(|row| total_label(row).is_none()).flatten();
    let cells: Vec<String> = others.chain(&decisions.headings).cloned().collect();

    left_out.extend(people.strip_totals(&cells));
    left_out.extend(decisions.strip_totals(&cells));
    distinct(left_out)
}

/// Returns the label of a row of totals, whose only cell with letters is a word such as `Total`.
/// Returns `None` for any other row.
fn total_label(row: &[String]) -> Option<&String> {
    let mut texts = row.iter().filter(|cell| cell.contains(char::is_alphabetic));
    let label = texts.next()?;
    (texts.next().is_none() && is_total_label(label)).then_some(label)
}

/// Returns whether `name` is one of the parts of a cell split at `,`, `;`, `&`, `+` and ` and `,
/// ignoring case. A name that contains one of these separators never matches.
fn lists(cell: &str, name: &str) -> bool {
    let mut parts = cell.split([',', ';', '&', '+']).flat_map(|part| part.split(" and "));
    parts.any(|part| is_same_name(part.trim(), name))
}

impl Grid {
    /// Empties each column with a heading in `REMARKS`, unless one of the `bodies` has that name,
    /// and drops the rows that are then empty. Returns a phrase that names each emptied column.
    fn strip_remarks(&mut self, bodies: &[&str]) -> Vec<String> {
        let mut left_out = Vec::new();
        for (at, heading) in self.headings.iter_mut().enumerate() {
            let is_remark = REMARKS.contains(&in_lower_case(heading).trim_end_matches([':', 's']));
            if !is_remark || bodies.iter().any(|body| is_same_name(body, heading)) {
                continue;
            }

            left_out.push(format!("the column {}", quoted(heading)));
            heading.clear();
            self.rows.iter_mut().filter_map(|row| row.get_mut(at)).for_each(String::clear);
        }

        self.rows.retain(|row| row.iter().any(|cell| !cell.is_empty()));
        left_out
    }

    /// Removes the rows of totals that none of the `other_cells` names. Returns a phrase that names
    /// each removed row.
    fn strip_totals(&mut self, other_cells: &[String]) -> Vec<String> {
        let is_named = |label: &String| other_cells.iter().any(|cell| lists(cell, label));
        let totals =
            self.rows.extract_if(.., |row| total_label(row).is_some_and(|it| !is_named(it)));
        totals.filter_map(|row| Some(format!("the row {}", quoted(total_label(&row)?)))).collect()
    }
}
