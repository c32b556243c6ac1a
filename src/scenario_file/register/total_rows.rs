//! Rows that sum up others. A row is left out only if its label and its number agree that it is a
//! sum; either alone is reported.

use super::Register;
use super::names::EXPECTED_MEMBER;
use crate::problem::Severity;
use crate::table::RowLabel;

/// The amounts of one column, by row.
struct Amounts {
    values: Vec<f64>,
    /// The error that rounding to the displayed decimals can add for each row.
    round_error: f64,
}

impl Amounts {
    /// Returns these amounts with 0 in some rows.
    fn without(&self, rows: &[usize]) -> Amounts {
        let mut values = self.values.clone();
        for &row in rows {
            values[row] = 0.0;
        }
        Amounts { values, round_error: self.round_error }
    }

    fn is_sum(&self, row: usize, sum: f64, n_rows: usize) -> bool {
        sum > 0.0
            && (self.values[row] - sum).abs() <= 1e-9 * sum + self.round_error * (n_rows + 1) as f64
    }

    /// Returns which rows are labelled as sums and equal the members above them, back to an earlier
    /// sum, or those below them.
    fn find_labelled_sums(&self, labels: &[RowLabel]) -> Vec<bool> {
        let n = labels.len();
        // For each row, the sum and number of the members below it: up to the next label, and in
        // all.
        let mut below = vec![[(0.0, 0); 2]; n];
        for row in (1..n).rev() {
            let add = |(sum, n): (f64, usize)| (sum + self.values[row], n + 1);
            let [block, all] = below[row];
            below[row - 1] = if matches!(labels[row], RowLabel::Member | RowLabel::Name) {
                [add(block), add(all)]
            } else {
                [(0.0, 0), all]
            };
        }

        let mut found = vec![false; n];
        let mut starts = vec![(0.0, 0)];
        let mut so_far = (0.0, 0);
        for (row, label) in labels.iter().enumerate() {
            let least = if *label == RowLabel::Sum || starts.len() > 1 { 1 } else { 2 };
            let matches = |(sum, n): (f64, usize)| n >= least && self.is_sum(row, sum, n);
            let nearest = starts
                .partition_point(|start: &(f64, usize)| start.0 < so_far.0 - self.values[row]);
            let mut above = starts[nearest.saturating_sub(1)..starts.len().min(nearest + 1)]
                .iter()
                .map(|start| (so_far.0 - start.0, so_far.1 - start.1));

            found[row] = match label {
                RowLabel::Member | RowLabel::Statistic => false,
                RowLabel::Name => row + 1 == n && matches(so_far),
                RowLabel::Possible | RowLabel::Sum => {
                    above.any(matches) || below[row].into_iter().any(matches)
                }
            };

            if found[row] {
                starts.push(so_far);
            } else if !matches!(label, RowLabel::Sum | RowLabel::Statistic) {
                so_far = (so_far.0 + self.values[row], so_far.1 + 1);
            }
        }
        found
    }

    /// Returns the first row of each block, if the rows fall into blocks whose first row is the sum
    /// of the others, as in a pivot table.
    fn leading_subtotal_rows(&self, rows: &[usize]) -> Vec<usize> {
        let mut heads = Vec::new();
        let mut rest = rows;
        let mut longest = 0;
        while let [head, members @ ..] = rest {
            let mut sum = 0.0;
            let mut running = members.iter().zip(1..).map(|(row, n)| {
                sum += self.values[*row];
                (sum, n)
            });
            let Some((_, n)) = running.find(|(sum, n)| self.is_sum(*head, *sum, *n)) else {
                return Vec::new();
            };
            heads.push(*head);
            (rest, longest) = (&members[n..], longest.max(n));
        }
        if longest > 1 { heads } else { Vec::new() }
    }
}

impl Register {
    /// Leaves out the rows that sum up others, and reports those that may be sums or notes.
    ///
    /// `name` is the column of names, and `amounts` are the columns that a total would add up.
    pub fn check_members(&mut self, name: Option<usize>, amounts: &[usize]) {
        let rows = 0..self.n_rows();
        let is_nameless = |row: usize| self.is_nameless(row, name);
        let few_nameless = 2 * rows.clone().filter(|row| is_nameless(*row)).count() <= rows.len();
        let label =
            |row: usize| match RowLabel::classify(self.text(row, self.label_column(row, name))) {
                RowLabel::Member if few_nameless && is_nameless(row) => RowLabel::Possible,
                label => label,
            };
        let labels: Vec<RowLabel> = rows.clone().map(label).collect();

        // A program that writes a workbook may store a formula without its value.
        let is_formula =
            |row| amounts.iter().any(|column| self.text(row, *column).starts_with("=SUM("));
        let mut is_sum: Vec<bool> =
            rows.clone().map(|row| labels[row] == RowLabel::Sum && is_formula(row)).collect();
        let amounts: Vec<Amounts> =
            amounts.iter().map(|column| self.column_amounts(*column)).collect();
        if labels.iter().any(|label| *label != RowLabel::Member) {
            // A total may count the rows that are no members, or leave them out.
            let non_members = self.row_sorter().map(|mut it| self.find_non_members(&mut it).rows());
            let non_members = non_members.unwrap_or_default();
            for column in &amounts {
                let with = column.find_labelled_sums(&labels);
                let without = column.without(&non_members).find_labelled_sums(&labels);
                for row in rows.clone() {
                    is_sum[row] |= with[row] || without[row];
                }
            }
        }

        // Look for subtotals without a label, above or below their blocks.
        let is_derived = |row: usize| matches!(labels[row], RowLabel::Sum | RowLabel::Statistic);
        let mut members: Vec<usize> =
            rows.clone().filter(|row| !is_sum[*row] && !is_derived(*row)).collect();
        let mut suspects = Vec::new();
        for column in &amounts {
            let first = column.leading_subtotal_rows(&members);
            members.reverse();
            let heads =
                if first.is_empty() { column.leading_subtotal_rows(&members) } else { first };
            members.reverse();
            let sum = heads.iter().map(|row| column.values[*row]).sum();

            // A grand total that counts every block once confirms them.
            match rows
                .clone()
                .find(|row| labels[*row] == RowLabel::Sum && column.is_sum(*row, sum, heads.len()))
            {
                Some(total) => heads.into_iter().chain([total]).for_each(|row| is_sum[row] = true),
                None if suspects.is_empty() => suspects = heads,
                None => {}
            }
        }

        (1..rows.end)
            .for_each(|row| is_sum[row] |= labels[row] == RowLabel::Statistic && is_sum[row - 1]);
        self.report_suspect_rows(name, &labels, &is_sum, suspects);

        let sums: Vec<usize> = rows.clone().filter(|row| is_sum[*row]).collect();
        let rejected: Vec<usize> = rows.filter(|row| is_sum[*row] || is_derived(*row)).collect();
        self.warn_dropped_rows(
            &sums,
            "is a total of other rows",
            "if it is a member, give it another name",
        );
        self.remove_rows(&rejected);
        self.check_incomplete_rows(name);
    }

    fn column_amounts(&self, column: usize) -> Amounts {
        let mut decimals = 0;
        let value = |row| {
            let number = self.plain_digits(self.text(row, column))?;
            decimals =
                decimals.max(number.split_once('.').map_or(0, |(_, fraction)| fraction.len()));
            number.parse().ok()
        };
        let values = (0..self.n_rows()).map(value).map(|value| value.unwrap_or(0.0)).collect();
        Amounts {
            values,
            round_error: if decimals < 2 {
                0.0
            } else {
                (0..decimals.min(20)).fold(0.5, |half, _| half / 10.0)
            },
        }
    }

    /// Reports rows that may not be members, where only one sign suggests so: the label, the number
    /// or the position.
    fn report_suspect_rows(
        &mut self,
        name: Option<usize>,
        labels: &[RowLabel],
        is_sum: &[bool],
        suspects: Vec<usize>,
    ) {
        let mut report =
            |row: usize, kind, severity, message: &dyn Fn(&str) -> String, hint: &str| {
                let column = self.label_column(row, name);
                self.add_problem(
                    Some(kind),
                    severity,
                    self.place(row, column),
                    message(self.text(row, column)),
                    hint,
                );
            };

        for row in (0..labels.len()).filter(|row| {
            !is_sum[*row] && matches!(labels[*row], RowLabel::Sum | RowLabel::Statistic)
        }) {
            let hint = match labels[row] {
                RowLabel::Sum => {
                    "it is not the sum of the other rows: check that none is missing, then remove it; a member needs another name"
                }
                _ => "remove the row; a member needs another name",
            };
            report(
                row,
                EXPECTED_MEMBER,
                Severity::Error,
                &|label| format!("expected {EXPECTED_MEMBER}, found `{label}`"),
                hint,
            );
        }

        for row in suspects {
            let message = |label: &str| {
                format!("`{label}` equals the sum of the rows next to it, and counts as a member")
            };
            report(row, "sum", Severity::Warning, &message, "remove the row if it is their sum");
        }

        let after_total = is_sum
            .iter()
            .rposition(|is_sum| *is_sum)
            .filter(|last| is_sum.iter().position(|is_sum| !is_sum) < Some(*last));
        for row in after_total
            .filter(|last| labels.len() - last <= 4)
            .map_or(0..0, |last| last + 1..labels.len())
        {
            let message = |label: &str| {
                format!("`{label}` comes after the last total, and counts as a member")
            };
            report(
                row,
                "after",
                Severity::Warning,
                &message,
                "remove the row if it is not a member",
            );
        }
    }
}
