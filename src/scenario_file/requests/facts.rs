//! Fills `[facts]` from the outcomes and dates of listed requests.

use crate::file::requests::{Covers, RequestFile, YEAR_DAYS, cycle_days, decided};
use crate::file::{FactsFile, Length, ScenarioFile};
use crate::syntax::document::Document;
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::quantile;
use folkmoot_base::units::{DAY_MS, Ratio};

/// What the lists of one kind of decision say.
#[derive(Default)]
struct Counts {
    /// The days that the longest list covers.
    n_days: u32,
    /// The requests that were decided in a year.
    decided_per_year: f64,
    has_outcomes: bool,
    n_passed: u64,
    n_refused: u64,
    /// The days from each request to its decision.
    waits: Vec<f64>,
}

impl Counts {
    fn add(&mut self, requests: &[RequestFile], years: &[i32], covers: Option<Covers>) {
        let n_days = cycle_days(requests, years, covers);
        self.n_days = self.n_days.max(n_days);

        for (request, is_approved) in decided(requests) {
            self.decided_per_year += f64::from(YEAR_DAYS) / f64::from(n_days);
            self.has_outcomes |= request.outcome.is_some();
            self.n_passed += u64::from(is_approved);
            self.n_refused += u64::from(!is_approved);
            if let (Some(made), Some(decided)) = (request.date, request.decided) {
                self.waits.push((decided.0 - made.0).num_days() as f64);
            }
        }
    }

    /// Writes what `facts` lacks. `is_stated` tells whether the author has written a key.
    fn fill(mut self, facts: &mut FactsFile, is_stated: &dyn Fn(&str) -> bool) {
        if !is_stated("decided") {
            if !is_stated("over") {
                facts.over = Length(u64::from(self.n_days) * DAY_MS);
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
        // The number of rows only says how precise the other facts are.
        if stated.is_none() && !counts.has_outcomes && counts.waits.is_empty() {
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
    let work = work.map(|work| (&work.kind, &work.requests, &work.years, work.covers));
    let streams = file.proposals.0.iter().map(|(_, stream)| stream);
    let streams = streams.map(|it| (&it.kind, &it.requests, &it.years, it.covers));

    let mut counts = Counts::default();
    for (_, requests, years, covers) in work.chain(streams).filter(|(own, ..)| *own == kind) {
        if requests.is_empty() {
            return None;
        }
        counts.add(requests, years, covers);
    }
    (counts.decided_per_year > 0.0).then_some(counts)
}
