//! Fills `[facts]` from the outcomes and dates of listed requests.

use super::years::YEAR_DAYS;
use crate::file::requests::RequestFile;
use crate::file::{FactsFile, Length, ScenarioFile};
use crate::syntax::document::Document;
use crate::table::outcomes::Outcome;
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::quantile;
use folkmoot_base::units::{DAY_MS, Ratio};

/// What the lists of one kind of decision say.
#[derive(Default)]
struct Counts {
    /// The years of the longest list.
    n_years: usize,
    /// The requests that were decided in a year.
    decided_per_year: f64,
    n_passed: u64,
    n_refused: u64,
    /// The days from each request to its decision.
    waits: Vec<f64>,
}

impl Counts {
    fn add(&mut self, requests: &[RequestFile], n_years: usize) {
        // Where a table states no outcome at all, every request counts as decided.
        let has_outcomes = requests.iter().any(|request| request.outcome.is_some());
        let is_decided = |request: &&RequestFile| match request.outcome {
            Some(Outcome::Passed | Outcome::Failed) => true,
            Some(Outcome::Open | Outcome::Cancelled) => false,
            None => !has_outcomes,
        };

        self.n_years = self.n_years.max(n_years);
        for request in requests.iter().filter(is_decided) {
            self.decided_per_year += 1.0 / n_years as f64;
            self.n_passed += u64::from(request.outcome == Some(Outcome::Passed));
            self.n_refused += u64::from(request.outcome == Some(Outcome::Failed));
            if let (Some(made), Some(decided)) = (request.date, request.decided) {
                self.waits.push((decided.0 - made.0).num_days() as f64);
            }
        }
    }

    /// Writes what `facts` lacks. `is_stated` tells whether the author has written a key.
    fn fill(mut self, facts: &mut FactsFile, is_stated: &dyn Fn(&str) -> bool) {
        if !is_stated("decided") {
            if !is_stated("over") {
                facts.over = Length(self.n_years as u64 * u64::from(YEAR_DAYS) * DAY_MS);
            }
            let n_years = facts.over.in_days() / f64::from(YEAR_DAYS);
            facts.decided = (self.decided_per_year * n_years).round().max(1.0) as u32;
        }

        // A table of awards says nothing of the requests that were refused.
        if facts.passed.is_none() && self.n_refused > 0 {
            facts.passed = Ratio::new(self.n_passed, self.n_passed + self.n_refused);
        }

        sort_numbers(&mut self.waits);
        let wait = quantile(&self.waits, 0.5).filter(|days| *days > 0.0);
        facts.wait = facts.wait.or(wait.map(|days| Length((days * DAY_MS as f64) as u64)));
    }
}

/// Fills the facts of each kind of decision whose streams are all listed.
pub(crate) fn fill(file: &mut ScenarioFile, document: &Document) {
    for (kind, _) in &file.decisions.0 {
        let Some(counts) = count_kind(file, kind) else { continue };
        let stated = file.facts.0.iter().position(|(name, _)| name == kind);
        // The number of rows alone would only be checked against itself.
        if stated.is_none() && counts.n_passed + counts.n_refused == 0 && counts.waits.is_empty() {
            continue;
        }

        let at = stated.unwrap_or_else(|| {
            file.facts.0.push((kind.clone(), FactsFile::default()));
            file.facts.0.len() - 1
        });
        counts.fill(&mut file.facts.0[at].1, &|key| document.says(&format!("facts.{kind}.{key}")));
    }
}

/// Counts the requests of a kind; `None` unless all its streams are lists, and some request was
/// decided.
fn count_kind(file: &ScenarioFile, kind: &str) -> Option<Counts> {
    let work = file.cells.0.iter().filter_map(|(_, cell)| cell.work.as_ref());
    let work = work.map(|work| (&work.kind, &work.requests, &work.years));
    let streams = file.proposals.0.iter().map(|(_, it)| (&it.kind, &it.requests, &it.years));

    let mut counts = Counts::default();
    for (_, requests, years) in work.chain(streams).filter(|(own, ..)| *own == kind) {
        if requests.is_empty() {
            return None;
        }
        counts.add(requests, years.len().max(1));
    }
    (counts.decided_per_year > 0.0).then_some(counts)
}
