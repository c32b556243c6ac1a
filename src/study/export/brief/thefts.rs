//! The brief's block on dishonest members: the named attacks of `stress` against each rule set.

use super::finding_tables::describe_worth;
use super::overview::ListedFinding;
use crate::comparison::finding::Finding;
use crate::experiment::brief::{BriefRequest, LEVEL};
use crate::stress::rows::attack_of;
use crate::stress::words::{Wording, row_label};
use crate::stress::{Attack, Halt, NamedAttacks, PlanEvaluator, Row, SearchOptions, named_attacks};
use folkmoot_base::stats::paired;
use folkmoot_base::text::capital;
use folkmoot_model::scenario::Scenario;
use std::sync::atomic::AtomicBool;

/// The held-out runs of each attack.
const N_RUNS: u64 = 50;

/// A difference counts from this share of the larger loss on: two searches of one rule set differ by less.
const MIN_DIFFERENCE: f64 = 0.25;

/// What the named attacks take under each rule set.
pub(crate) struct Thefts<'s> {
    scenarios: &'s [Scenario],
    terms: SearchOptions,
    found: Vec<NamedAttacks>,
}

/// Says who does what, to follow the label of a row.
fn describe_attack(attack: &Attack) -> String {
    if attack.row == Row::Stranger {
        format!("({})", attack.name)
    } else {
        format!("({}: {})", attack.ring, attack.name)
    }
}

impl<'s> Thefts<'s> {
    /// Runs the attacks; `None` if a rule set has no money, or pays nobody.
    pub(crate) fn find(
        request: &BriefRequest<'s>,
        stop: &AtomicBool,
    ) -> Result<Option<Self>, Halt> {
        let scenarios = request.scenarios;
        let replicates = N_RUNS.min(request.trials);
        let terms = SearchOptions { runs: 0, replicates, ..SearchOptions::usual(&scenarios[0]) };
        let can_be_robbed =
            |it: &Scenario| terms.check(it).is_ok() && it.kinds.iter().any(|kind| kind.pays_out);
        if !scenarios.iter().all(can_be_robbed) {
            return Ok(None);
        }

        let mut found = Vec::new();
        for scenario in scenarios {
            let mut lab = PlanEvaluator::new(scenario, request.threads, stop, &|_| ())?;
            found.push(named_attacks(&mut lab, scenario, &terms)?);
        }
        Ok(Some(Thefts { scenarios, terms, found }))
    }

    fn attack(&self, set: usize, row: Row) -> Option<&Attack> {
        attack_of(&self.found[set].holes, row)
    }

    /// Returns the most money that is at stake under any rule set.
    fn at_stake(&self) -> f64 {
        self.found.iter().map(|it| it.at_stake).fold(0.0, f64::max)
    }

    fn words(&self) -> Wording<'_> {
        Wording { scenario: &self.scenarios[0], terms: &self.terms }
    }

    fn loss(&self, set: usize, row: Row) -> String {
        self.attack(set, row).map_or("nothing".to_owned(), |it| self.words().loss(it))
    }

    /// Returns the finding on the money that a row takes. Rings of different sizes are not compared.
    fn finding(&self, row: Row, pair: [usize; 2]) -> Option<Finding> {
        let [one, other] = pair.map(|set| self.attack(set, row));
        if row == Row::More && one?.n_members != other?.n_members {
            return None;
        }

        let nothing = vec![0.0; self.terms.replicates as usize];
        let [before, after] = [one, other].map(|it| it.map_or(&nothing, |it| &it.taken_by_run));
        let scenarios = pair.map(|set| &self.scenarios[set]);
        let paired = paired(before, after, LEVEL)?;
        let finding = Finding::new("money_diverted", &scenarios, paired, self.at_stake());
        let threshold = finding.threshold.max(MIN_DIFFERENCE * paired.a.max(paired.b));
        Some(Finding { attack: None, threshold, ..finding })
    }

    /// Returns the findings on a pair of rule sets, in the order of the rows.
    pub(crate) fn findings(&self, pair: [usize; 2]) -> Vec<Finding> {
        Row::ALL.into_iter().filter_map(|row| self.finding(row, pair)).collect()
    }

    /// Tells of the first row in which a rule set differs from the first; `None` if none does.
    pub(crate) fn describe_difference(&self, set: usize) -> Option<String> {
        let differs = |row: &Row| self.finding(*row, [0, set]).is_some_and(|it| it.counts());
        let row = [Row::One, Row::Stranger, Row::Two].into_iter().find(differs)?;
        let who = match row {
            Row::One => "One dishonest member",
            Row::Two => "Two dishonest members",
            _ => "A stranger with money",
        };
        Some(format!("{who} could take {} instead of {}.", self.loss(set, row), self.loss(0, row)))
    }

    /// Returns a line for each row that has an attack of its own under some rule set.
    pub(crate) fn rows(&self) -> Vec<ListedFinding> {
        let first_attack =
            |row: Row| self.found.iter().flat_map(|it| &it.holes).find(|it| it.row == row);
        let listed = |row: Row| {
            let first = first_attack(row);
            if first.is_none() && row != Row::One {
                return None;
            }

            let cell = |set: usize| [self.loss(set, row), self.describe_cell(set, row, first)];
            Some(ListedFinding {
                label: capital(row_label(row)),
                note: first.map_or_else(String::new, describe_attack),
                now: self.loss(0, row),
                others: (1..self.found.len()).map(cell).collect(),
            })
        };
        Row::ALL.into_iter().filter_map(listed).collect()
    }

    /// Says what a difference is worth, and who does it if those are other people.
    fn describe_cell(&self, set: usize, row: Row, first: Option<&Attack>) -> String {
        let worth = match self.finding(row, [0, set]) {
            Some(finding) if finding.counts() => Some(describe_worth(&finding)),
            Some(_) => Some("about the same".to_owned()),
            None => None,
        };
        let own =
            self.attack(set, row).filter(|it| first.is_some_and(|first| first.ring != it.ring));
        worth.into_iter().chain(own.map(|it| it.ring.clone())).collect::<Vec<String>>().join("; ")
    }

    pub(crate) fn note(&self) -> String {
        format!(
            "The most that a few plain plans took, of {} at stake; others may take more. This covers approvals only, \
             not cash, cards or access to the bank.",
            self.words().approx(self.at_stake())
        )
    }
}
