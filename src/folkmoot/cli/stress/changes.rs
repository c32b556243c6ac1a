//! The list of all remedies that `stress --all` prints.

use super::text::{Renderer, paragraph};
use crate::cli::number_format::aligned_table;
use folkmoot_analysis::stress::words::{row_label, verb};
use folkmoot_analysis::stress::{Remedies, Remedy, Row, Vulnerabilities};
use folkmoot_base::format::count_of;
use folkmoot_base::text::capital;

/// Returns the present rules, labelled `now`, and then every remedy with its letter.
pub(crate) fn lettered(remedies: &Remedies) -> impl Iterator<Item = (String, &Remedy)> + Clone {
    let changes = ('A'..).map(String::from).zip(&remedies.changes);
    std::iter::once(("now".to_owned(), &remedies.baseline)).chain(changes)
}

pub(crate) fn name(remedy: &Remedy) -> String {
    if remedy.change.edits.is_empty() {
        "Current rules".to_owned()
    } else {
        capital(&remedy.change.words)
    }
}

impl Renderer<'_> {
    /// Tabulates what each number of attackers achieves under each remedy. A report with lines has
    /// its lines instead.
    fn table_of_rows(&self, remedies: &Remedies) -> String {
        let rows = [Row::One, Row::Two, Row::More, Row::Stranger];
        let line = |(letter, remedy): (String, &Remedy)| {
            let own = |row| remedy.rows.iter().find(|it| it.row == row);
            let losses =
                rows.map(|row| own(row).map_or("-".to_owned(), |it| self.words().loss(it)));
            [letter].into_iter().chain(losses).collect::<Vec<String>>()
        };
        let head = [""].into_iter().chain(rows.map(row_label)).map(str::to_owned).collect();

        format!(
            "\nWhat each row {}, where that is more than fewer people do:\n{}",
            verb(self.terms.goal),
            aligned_table([head].into_iter().chain(lettered(remedies).map(line)))
        )
    }
    pub(super) fn render_rule_changes(
        &self,
        found: &Vulnerabilities,
        remedies: &Remedies,
    ) -> String {
        let mut text = String::new();
        if found.lines.is_empty() {
            text += &self.table_of_rows(remedies);
        }
        text += "\n";
        for (letter, remedy) in lettered(remedies).skip(1) {
            let words =
                format!("{}. {}", name(remedy), self.words().describe_remedy(found, remedy));
            text += &paragraph(&words, &format!("{letter}  "));
        }

        if self.terms.has_lines() {
            return text;
        }

        let basis = format!(
            "Tried: {}. Left out: {} that stop or delay too much honest work, and {} \
             that let one of several members halt it.",
            count_of(remedies.n_tried, "change"),
            remedies.n_too_costly,
            remedies.n_obstructable
        );
        text + &paragraph(&basis, "")
    }
}
