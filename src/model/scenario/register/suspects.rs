//! Rows that are no members: sums, means and notes that people keep among them, and names that are there twice.

use super::faults::Fault;
use super::figure::Figure;
use super::{Cell, NAMED_TWICE, Register, repeated};
use crate::scenario::problem::Severity;
use std::collections::BTreeSet;
use std::sync::LazyLock;

/// What is expected of a row.
const MEMBER: &str = "a member in every row";

/// What spreadsheets and people call a row that sums up others, in many languages.
const SUMS: &str = "
    total, totals, grand total, sub total, subtotal, subtotals, total supply, total members, total votes, total tokens
    sum, sums, count, average, averages, avg, mean, median
    summe, summen, gesamt, gesamtsumme, insgesamt, zwischensumme, endsumme, mittelwert, durchschnitt, anzahl
    somme, total général, sous total, moyenne
    suma, total general, promedio, somma, totale, totali, subtotale, soma, totais
    totaal, subtotaal, gemiddelde, summa, totalt, i alt, yhteensä
    razem, celkem, toplam, итого, всего, 合計
";

impl Register {
    /// Refuses names that are there twice.
    pub fn check_names(&mut self, column: usize) {
        let names: Vec<&str> = self.rows.iter().map(|row| row[column].text.as_str()).collect();
        let twice = repeated(&names);
        // A list of transfers instead of holders has most names again.
        let ends: Vec<usize> = self.source.text.match_indices('\n').map(|(end, _)| end).collect();
        for (first, again) in twice {
            let line = 1 + ends.partition_point(|end| *end < self.rows[first][column].span.start);
            let name = self.text(again, column);
            let message = format!("expected every name once, found `{name}` again, as in line {line}");
            self.note_row("every name once", self.place(again, column), message, NAMED_TWICE);
        }
    }

    /// Refuses rows that sum up others, and tells those that look like a note.
    ///
    /// * `name`, `amounts`: columns.
    pub fn check_members(&mut self, name: Option<usize>, amounts: &[usize]) {
        let n_members = self.rows.len() - usize::from(self.check_total(name, amounts));
        let says_only_its_name = |row: &[Cell]| self.figures.iter().all(|column| row[*column].is_blank());
        let bare: Vec<bool> = self.rows.iter().map(|row| says_only_its_name(row)).collect();
        let nameless: Vec<bool> = self.rows.iter().map(|row| name.is_some_and(|name| row[name].is_blank())).collect();
        let few = |rows: &[bool]| 2 * rows.iter().filter(|row| **row).count() <= rows.len();
        let (few_bare, few_nameless) = (few(&bare), few(&nameless));
        for row in 0..n_members {
            let first = self.rows[row].iter().position(|cell| !cell.is_blank()).unwrap_or(0);
            let column = name.filter(|_| !nameless[row]).unwrap_or(first);
            let (place, text) = (self.place(row, column), self.text(row, column).to_owned());
            if is_sum(&text) {
                let hint = "take the row out; a member who is really called so needs another name";
                self.note_row(MEMBER, place, format!("expected {MEMBER}, found `{text}`"), hint);
            } else if bare[row] && (nameless[row] || (name.is_none() && !self.figures.is_empty())) {
                let hint = "take the row out if it is a note, else say who it is";
                self.note_row(MEMBER, place, format!("expected {MEMBER}, found only `{text}`"), hint);
            } else if bare[row] && few_bare {
                let message = format!("`{text}` has a name and nothing else, and counts as a member");
                self.warn_row("bare", place, message, "take the row out if it is a note; a member gets what its group has");
            } else if nameless[row] && few_nameless {
                let message = "this row has no name, as others have, and counts as a member".to_owned();
                self.warn_row("nameless", place, message, "take the row out if it sums up others, else name the member");
            }
        }
    }

    /// Refuses amounts of several currencies in one column: their sum means nothing.
    pub fn check_currencies(&mut self) {
        for column in self.figures.clone() {
            let signed = |row: usize| Figure::currency(self.text(row, column)).map(|sign| (row, sign));
            let mut signs = (0..self.rows.len()).filter_map(signed);
            let Some((first, sign)) = signs.next() else { continue };
            if let Some((row, _)) = signs.find(|(_, other)| *other != sign) {
                let (found, above) = (self.text(row, column), self.text(first, column));
                let message = format!("expected one currency in a column, found `{found}` below `{above}`");
                self.note(self.place(row, column), message, "tell all amounts in the same currency");
            }
        }
    }

    /// Looks for a last row that is the sum of all above, as spreadsheets have it. Returns whether it was refused.
    fn check_total(&mut self, name: Option<usize>, amounts: &[usize]) -> bool {
        let Some(column) = amounts.iter().copied().find(|column| self.ends_in_sum(*column)) else { return false };
        let last = self.rows.len() - 1;
        let place = self.place(last, column);
        let who = name.map_or("", |name| self.rows[last][name].text.as_str());
        let named = name.is_some_and(|name| self.rows[..last].iter().all(|row| !row[name].is_blank()));
        if (who.is_empty() && named) || is_sum(who) {
            self.note(place, format!("expected {MEMBER}, found the sum of all above"), "take the last row out");
            return true;
        }
        let message = if who.is_empty() { "this is as much".to_owned() } else { format!("`{who}` has as much") };
        let (message, hint) = (message + " as all above together", "if the row is their sum, take it out".to_owned());
        self.faults.push(Fault { kind: None, place, message, hint, severity: Severity::Warning });
        false
    }

    /// Whether the last number of a column is the sum of two or more above.
    fn ends_in_sum(&self, column: usize) -> bool {
        let value = |row: &Vec<Cell>| Figure::read(&row[column].text)?.under(self.mark)?.parse::<f64>().ok();
        let Some((last, above)) = self.rows.split_last() else { return false };
        let sum: f64 = above.iter().filter_map(value).sum();
        above.len() > 1 && sum > 0.0 && value(last).is_some_and(|stated| (stated - sum).abs() <= 1e-9 * sum)
    }
}

/// Whether a name says that the row sums up others: `Total`, `Summe:`, `TOTAL 2026`, `Sub-total (EUR)`.
fn is_sum(name: &str) -> bool {
    let name = name.to_lowercase().replace(['-', '_'], " ");
    let inked = |text: &str| text.trim_matches(|c: char| !c.is_alphabetic()).split_whitespace().collect::<Vec<_>>().join(" ");
    static LISTED: LazyLock<BTreeSet<&str>> = LazyLock::new(|| SUMS.split([',', '\n']).map(str::trim).collect());
    let is_listed = |name: String| !name.is_empty() && LISTED.contains(name.as_str());
    inked(&name).split([':', '(', '=']).next().is_some_and(|name| is_listed(inked(name)))
}
