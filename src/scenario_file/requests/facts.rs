//! Fills `[facts]` from the outcomes and dates of listed requests.

use crate::defaults::payments::pays_listed_sums;
use crate::file::requests::{RequestFile, YEAR_DAYS, cycle_days, decided};
use crate::file::{FactsFile, Length, ScenarioFile};
use crate::syntax::document::Document;
use crate::table::outcomes::Outcome;
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::{mean, quantile};
use folkmoot_base::units::{DAY_MS, Ratio, share_of};

/// A share of the money is rounded to so many parts. Exact sums could tell of a single request.
const SHARE_PARTS: u64 = 1_000;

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
    /// The money of the requests that were approved, and of those that were refused or withdrawn,
    /// in hundredths a year.
    granted_per_year: f64,
    refused_per_year: f64,
    /// The days from each request that was not rejected to its decision.
    waits: Vec<f64>,
    /// The sum of those days, each times the money that its request spends, and that money.
    days_by_money: f64,
    money: f64,
}

impl Counts {
    /// Adds a list that covers `n_days`, and whose requests spend their sums if it `pays`.
    fn add(&mut self, requests: &[RequestFile], n_days: u32, pays: bool) {
        self.n_days = self.n_days.max(n_days);

        let per_year = |request: &RequestFile| {
            request.cost().0 as f64 * f64::from(YEAR_DAYS) / f64::from(n_days)
        };
        let withdrawn = requests.iter().filter(|it| it.outcome == Some(Outcome::Cancelled));
        self.refused_per_year += withdrawn.map(per_year).sum::<f64>();

        for (request, is_approved) in decided(requests) {
            if is_approved {
                self.granted_per_year += per_year(request);
            } else {
                self.refused_per_year += per_year(request);
            }
            self.decided_per_year += f64::from(YEAR_DAYS) / f64::from(n_days);
            self.has_outcomes |= request.outcome.is_some();
            self.n_passed += u64::from(is_approved);
            self.n_refused += u64::from(!is_approved);
            if is_approved && let Some((made, decided)) = request.date.zip(request.decided) {
                let days = (decided.0 - made.0).num_days() as f64;
                let money = request.amount.filter(|_| pays).map_or(0.0, |amount| amount.0);
                self.waits.push(days);
                self.days_by_money += days * money;
                self.money += money;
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

        // A share that the author states of the requests stands against the table, too.
        if facts.refused_money.is_none() && !is_stated("passed") && self.refused_per_year > 0.0 {
            let share = self.refused_per_year / (self.refused_per_year + self.granted_per_year);
            let n_parts = (SHARE_PARTS as f64 * share).round() as u64;
            facts.refused_money = Ratio::new(n_parts, SHARE_PARTS);
        }

        // A median that the author states stands against the whole table.
        if facts.wait.is_none() {
            sort_numbers(&mut self.waits);
            let mean = share_of(self.days_by_money, self.money).or_else(|| mean(&self.waits));
            facts.wait = quantile(&self.waits, 0.5).and_then(in_whole_hours);
            facts.mean_wait = facts.mean_wait.or(mean.and_then(in_whole_hours));
        }
    }
}

/// Rounds a number of days to hours; `None` if that leaves no time.
fn in_whole_hours(days: f64) -> Option<Length> {
    let n_hours = (24.0 * days).round() as u64;
    (n_hours > 0).then_some(Length(n_hours * (DAY_MS / 24)))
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
    let work = work.map(|work| (&work.kind, &work.requests, &work.years, work.covers, true));
    let streams = file.proposals.0.iter().map(|(_, stream)| stream);
    let streams = streams
        .map(|it| (&it.kind, &it.requests, &it.years, it.covers, pays_listed_sums(file, it)));

    let mut counts = Counts::default();
    for (_, requests, years, covers, pays) in work.chain(streams).filter(|(own, ..)| *own == kind) {
        if requests.is_empty() {
            return None;
        }
        counts.add(requests, cycle_days(requests, years, covers), pays);
    }
    (counts.decided_per_year > 0.0).then_some(counts)
}
