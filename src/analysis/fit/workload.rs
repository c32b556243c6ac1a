//! The sentence of "Check against your minutes." on how many requests are decided, and how many
//! fail.

use super::rate_words::{odds, yearly};
use super::tally::Tally;
use super::words::requests;
use crate::power::authority::{Authority, MIN_NOTABLE_FAILURES};
use folkmoot_base::units::share_of;
use folkmoot_engine::scenario::{Kind, Scenario};

/// The simulated requests of one kind, where no fact says how many pass.
#[derive(Clone, Copy, Debug)]
pub(super) struct Workload {
    kind: usize,
    is_count_stated: bool,
    decided_per_year: f64,
    /// The share of the decided requests that is not approved. `rejected` is the share that
    /// somebody turns down on its merits.
    failed: f64,
    rejected: f64,
}

/// Says what a table cannot show if it lists no refusal; `None` without such a table.
pub(super) fn describe_table_without_refusals(scenario: &Scenario) -> Option<String> {
    let lacks_refusals = |kind: &Kind| {
        let mut facts = scenario.facts.iter().filter(|(name, _)| *name == kind.name);
        scenario.listed_streams(&kind.name).is_some() && facts.all(|(_, it)| it.passed.is_none())
    };
    let text = "The table lists no refused request, so it cannot show what a check would stop.";
    scenario.kinds.iter().any(lacks_refusals).then(|| text.to_owned())
}

impl Workload {
    /// Returns the simulated workload of a kind of decision; `None` if no request of it is decided.
    pub(super) fn of(tally: &Tally, kind: usize, is_count_stated: bool) -> Option<Workload> {
        let counts = &tally.counts.kinds[kind];
        Some(Workload {
            kind,
            is_count_stated,
            decided_per_year: tally.decided_per_year(kind)?,
            failed: 1.0 - counts.passed_share()?,
            // Only the table knows why they failed.
            rejected: 0.0,
        })
    }

    /// Returns the workload with its figures taken from the table of who decides what; `None` if
    /// the table has none.
    pub(super) fn in_table(self, scenario: &Scenario, table: &Authority) -> Option<Workload> {
        let kind = &scenario.kinds[self.kind].name;
        let n = table.decided_per_year(kind, |_| Some(1.0))?;
        Some(Workload {
            decided_per_year: n,
            failed: share_of(table.decided_per_year(kind, |it| it.refused_share)?, n)?,
            rejected: share_of(table.decided_per_year(kind, |it| it.rejected_share)?, n)?,
            ..self
        })
    }

    /// Returns the workload for a sentence that has no number of requests.
    pub(super) fn without_count(self) -> Workload {
        Workload { is_count_stated: true, ..self }
    }

    pub(super) fn describe(&self, scenario: &Scenario) -> String {
        let requests = requests(scenario, self.kind);
        let are_rejected =
            self.rejected > 0.0 && self.failed - self.rejected < MIN_NOTABLE_FAILURES;
        let share = odds(if are_rejected { self.rejected } else { self.failed });

        let count = match yearly(self.decided_per_year).as_str() {
            "1" => format!("The simulation decides about one of the {requests} a year"),
            number => format!("The simulation decides about {number} {requests} a year"),
        };
        match (self.is_count_stated, are_rejected) {
            (true, true) => format!("The simulation rejects {share} of the {requests}."),
            (true, false) => format!("In the simulation, {share} of the {requests} fail."),
            (false, true) => format!("{count}, and rejects {share}."),
            (false, false) => format!("{count}, of which {share} fail."),
        }
    }
}
