//! The brief's block on dishonest members: the lines of `stress` under each rule set.

use crate::compare::finding::Finding;
use crate::power::authority::side_name;
use crate::report::brief::analysis::{BriefRequest, LEVEL};
use crate::stress::words::describe_takers;
use crate::stress::{ComparedRow, Halt, LineComparison, Row, TheftLine};
use folkmoot_base::stats::paired;
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::id;
use folkmoot_engine::scenario::Scenario;
use serde::Serialize;
use std::sync::atomic::AtomicBool;

/// The share of the larger loss from which a difference counts. Two searches of one rule set differ
/// by less.
const MIN_DIFFERENCE: f64 = 0.25;

const NEARLY_ALL: f64 = 0.9;

/// What dishonest members and a stranger can take, in words.
#[derive(Clone, Serialize)]
pub struct TheftTable {
    /// What the table calls each rule set, such as `Now`.
    pub sides: Vec<String>,
    /// One row for each kind of thief.
    pub rows: Vec<TheftRow>,
    /// The assumptions and limits of the figures.
    pub note: String,
}

/// What one kind of thief takes under each rule set.
#[derive(Clone, Serialize)]
pub struct TheftRow {
    /// The kind of thief.
    pub label: String,
    /// Who steals under the first rule set; may be empty.
    pub note: String,
    /// The loss under the first rule set.
    pub now: String,
    /// For each other rule set, the loss and how it differs.
    pub others: Vec<[String; 2]>,
}

/// What dishonest people take under each rule set.
pub(crate) struct Thefts<'s> {
    scenarios: &'s [Scenario],
    lines: LineComparison<'s>,
}

impl<'s> Thefts<'s> {
    /// Runs the attacks; `None` if a rule set has no money, or pays nobody.
    pub(crate) fn find(
        request: &BriefRequest<'s>,
        stop: &AtomicBool,
    ) -> Result<Option<Self>, Halt> {
        let scenarios = request.scenarios;
        if !scenarios.iter().all(LineComparison::can_be_robbed) {
            return Ok(None);
        }

        let lines = LineComparison::find(
            &Vec::from_iter(scenarios),
            request.trials,
            request.threads,
            stop,
        )?;
        Ok(Some(Thefts { scenarios, lines }))
    }

    fn loss(&self, line: Option<&TheftLine>) -> String {
        line.map_or("nothing".to_owned(), |it| self.lines.words().approx(it.taken()))
    }

    /// Returns the finding on the money stolen in a row's attack. Rings of different sizes are not
    /// compared.
    fn finding(&self, row: &ComparedRow, pair: [usize; 2]) -> Option<Finding> {
        let [one, other] = pair.map(|set| row.by_set[set]);
        if row.row == Row::More && one?.n_members != other?.n_members {
            return None;
        }

        let nothing = vec![0.0; self.lines.words().terms.replicates as usize];
        let attacks = [one, other].map(|line| line?.attack.as_ref());
        let [before, after] = attacks.map(|it| it.map_or(&nothing, |it| &it.taken_by_run));
        let scenarios = pair.map(|set| &self.scenarios[set]);
        let paired = paired(before, after, LEVEL)?;
        let finding = Finding::new(id::MONEY_DIVERTED, &scenarios, paired, self.lines.at_stake);
        let threshold = finding.threshold.max(MIN_DIFFERENCE * paired.a.max(paired.b));
        Some(Finding { attack: None, threshold, ..finding })
    }

    pub(crate) fn table(&self) -> TheftTable {
        let n_sets = self.scenarios.len();
        TheftTable {
            sides: (0..n_sets).map(|set| capital(&side_name(set, n_sets))).collect(),
            rows: self.rows(),
            note: self.note(),
        }
    }

    fn rows(&self) -> Vec<TheftRow> {
        let mut listed = Vec::new();
        for row in &self.lines.rows() {
            let cell = |set: usize| [self.loss(row.by_set[set]), self.describe_cell(row, set)];
            listed.push(TheftRow {
                label: capital(row.label),
                note: row.by_set[0]
                    .map_or_else(String::new, |it| format!("now: {}", describe_takers(it))),
                now: self.loss(row.by_set[0]),
                others: (1..row.by_set.len()).map(cell).collect(),
            });
        }
        listed
    }

    /// Describes how the loss under rule set `set` differs from the first rule set's, and names the
    /// thieves if they are other people.
    fn describe_cell(&self, row: &ComparedRow, set: usize) -> String {
        let mut parts = Vec::new();
        if let Some(finding) = self.finding(row, [0, set]) {
            let [now, then] = [0, set].map(|at| row.by_set[at].map_or(0.0, TheftLine::taken));
            parts.push(if finding.counts() {
                finding.difference()
            } else if now.min(then) >= NEARLY_ALL * self.lines.at_stake {
                // The sums are equal because the money runs out, not because the rules are equally
                // tight.
                "nearly all the money under both; how fast is not compared".to_owned()
            } else if now.min(then) < NEARLY_ALL * now.max(then) {
                "no clear difference".to_owned()
            } else {
                "about the same".to_owned()
            });
        }

        let [now, then] = [0, set].map(|at| row.by_set[at].map(describe_takers));
        if then != now {
            parts.extend(then);
        }
        parts.join("; ")
    }

    fn note(&self) -> String {
        format!(
            "{} This covers approvals only, not cash, cards or access to the bank.",
            self.lines.note()
        )
    }
}
