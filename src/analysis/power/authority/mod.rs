//! The table of who decides what, with results from the runs: the figures of each row, and the
//! voting power by seat.

mod files;
pub mod honest_runs;
mod voting_power;

pub(crate) use voting_power::others_of;
pub use voting_power::{Bar, Segment};

use folkmoot_base::units::{Money, share_of};
use folkmoot_engine::metrics::CountedPeriod;
use folkmoot_engine::metrics::report_scope::{ReportScope, RowSum, ScopeMetric};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::{AuthorityTable, Row};
use folkmoot_runs::requests::is_notably_put_off;
use serde::Serialize;

/// Requests that lapse, or find no money, are shown apart from this share on.
pub(crate) const MIN_NOTABLE_FAILURES: f64 = 0.03;

/// A lookup of a metric's mean over the honest runs, by index of the rule set and id of the metric.
pub type MeanOf<'a> = &'a dyn Fn(usize, &str) -> Option<f64>;

/// The fewest requests, over all runs, for which a row shows figures instead of a dash.
pub(crate) const MIN_REQUESTS: u64 = 30;

/// The table of who decides what under some rule sets, with the simulated results of each row.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Authority {
    /// The rows and their steps.
    #[serde(flatten)]
    pub table: AuthorityTable,
    /// The simulated figures, by row and rule set; `None` for motions, and without runs.
    pub figures: Vec<Vec<Option<RowFigures>>>,
    /// The voting power over the rows in scope, by segment of the members; empty if no row has a
    /// measure of power.
    pub say: Vec<Segment>,
}

/// The counted requests of a row, as ratios of sums over all runs.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct RowFigures {
    /// The honest requests after the warm-up, counted or not.
    pub n_requests: u64,
    pub(crate) requests_per_year: f64,
    /// The money that the counted requests ask for in a year.
    pub money_per_year: f64,
    /// The mean wait of a request, in days.
    pub wait_days: Option<f64>,
    /// The share of the decided requests that were not approved, for whatever reason.
    pub refused_share: Option<f64>,
    /// The requests decided in a year. This field and the later ones are `None` if read from a
    /// results folder that predates them.
    pub decided_per_year: Option<f64>,
    /// The share of the decided requests that were turned down or withdrawn, although they could
    /// have been paid.
    pub rejected_share: Option<f64>,
    pub(crate) lapsed_share: Option<f64>,
    /// The share of the decided requests that were approved but not funded, or turned down when
    /// they could not be paid.
    pub no_money_share: Option<f64>,
    /// The length of the period after the warm-up in which requests are counted.
    pub counted_days: Option<f64>,
    /// The wait in days that reports show: weighted by amount within a run, and a mean over runs.
    pub weighted_wait_days: Option<f64>,
    /// The part of `wait_days` for which requests are put off.
    pub put_off_days: Option<f64>,
    /// The part of `weighted_wait_days` for which requests are put off.
    pub weighted_put_off_days: Option<f64>,
}

impl Authority {
    /// Returns the table of some rule sets without figures.
    pub fn of_rules(scenarios: &[&Scenario]) -> Authority {
        let table = AuthorityTable::of(scenarios);
        let figures = vec![vec![None; scenarios.len()]; table.rows.len()];
        Authority { table, figures, say: Vec::new() }
    }

    /// Builds the table with its figures. `n_runs` holds the number of finished runs of each rule
    /// set. Rule sets without a scope get no figures.
    pub fn new(scenarios: &[&Scenario], n_runs: &[u64], mean: MeanOf) -> Authority {
        let mut authority = Authority::of_rules(scenarios);
        let Some(scope) = scenarios[0].scope.as_deref() else { return authority };

        for (row, figures) in authority.table.rows.iter().zip(&mut authority.figures) {
            let Some(at) = place_in(scope, row) else { continue };
            for (set, figures) in figures.iter_mut().enumerate() {
                let sum = |sum| mean(set, &ScopeMetric::Row(at, sum).id());
                *figures = RowFigures::new(scenarios[set], row, n_runs[set], &sum);
                if let Some(figures) = figures {
                    let of_runs = |metric: ScopeMetric| {
                        share_of(mean(set, &metric.id())?, sum(RowSum::RunsWithWait)?)
                    };
                    figures.weighted_wait_days = of_runs(ScopeMetric::RowWait(at));
                    figures.weighted_put_off_days = of_runs(ScopeMetric::RowPutOff(at));
                }
            }
        }
        authority.say = voting_power::segments(scenarios, scope, mean);
        authority
    }

    /// Returns the ids of the metrics that [`Authority::new`] asks for.
    pub fn metric_ids(scenario: &Scenario) -> Vec<String> {
        let details = scenario.scope.iter().flat_map(|scope| scope.details());
        details.map(ScopeMetric::id).collect()
    }

    /// Returns the indices of the rows that pay or, if none does, of all rows but those of motions.
    pub(crate) fn counted_rows(&self) -> Vec<usize> {
        let rows = &self.table.rows;
        let pays = rows.iter().any(|row| row.pays);
        (0..rows.len()).filter(|at| !rows[*at].is_motion && rows[*at].pays == pays).collect()
    }

    /// Returns the requests of a kind that are decided in a year under the first rule set, times a
    /// share of each row; `None` without figures.
    pub(crate) fn decided_per_year(
        &self,
        kind: &str,
        share: fn(&RowFigures) -> Option<f64>,
    ) -> Option<f64> {
        let mut sum = None;
        for (row, figures) in self.table.rows.iter().zip(&self.figures) {
            if row.kind == kind {
                let own = figures[0]?;
                *sum.get_or_insert(0.0) += own.decided_per_year? * share(&own).unwrap_or(0.0);
            }
        }
        sum
    }

    /// Returns the mean of the waits that reports show for a kind's rows under the first rule set,
    /// weighted by the money that is approved there.
    pub(crate) fn wait_of_kind(&self, kind: &str) -> Option<f64> {
        let mut days = 0.0;
        let mut all_weight = 0.0;
        for (row, figures) in self.table.rows.iter().zip(&self.figures) {
            let Some(it) = figures[0].filter(|_| row.kind == kind) else { continue };
            let Some(wait) = it.weighted_wait_days else { continue };

            let asked = if row.pays { it.money_per_year } else { it.requests_per_year };
            let weight = asked * (1.0 - it.rejected_share.unwrap_or(0.0));
            days += weight * wait;
            all_weight += weight;
        }
        share_of(days, all_weight)
    }

    /// Returns whether a row is put off for so long, under any rule set, that reports show it.
    pub(crate) fn is_put_off(&self, row: usize) -> bool {
        self.figures[row].iter().flatten().any(RowFigures::is_put_off)
    }

    pub(crate) fn n_sets(&self) -> usize {
        self.table.differences.len()
    }

    /// Returns the indices of the rows that any rule set changes, apart from rows of motions.
    pub(crate) fn changed_rows(&self) -> Vec<usize> {
        let rows = &self.table.rows;
        (0..rows.len()).filter(|at| rows[*at].is_ever_changed() && !rows[*at].is_motion).collect()
    }

    /// Returns whether the scope is all rows.
    pub(crate) fn is_whole(&self) -> bool {
        let n_rows = self.table.rows.iter().filter(|row| !row.is_motion).count();
        [0, n_rows].contains(&self.changed_rows().len())
    }

    /// Names the requests in scope, to follow "voting power over" in a sentence.
    pub fn scope_in_words(&self) -> &'static str {
        if !self.is_whole() {
            "these requests"
        } else if self.table.rows.iter().any(|row| row.pays) {
            "spending"
        } else {
            "all requests"
        }
    }
}

pub(super) fn place_in(scope: &ReportScope, row: &Row) -> Option<usize> {
    scope.rows.iter().position(|own| own.kind == row.kind && own.band == row.band)
}

impl RowFigures {
    /// Returns whether the runs have enough requests in this row for reports to show its figures.
    pub(crate) fn has_enough_requests(&self) -> bool {
        self.n_requests >= MIN_REQUESTS
    }

    /// Returns the wait in days, if reports show it.
    pub fn shown_wait(&self) -> Option<f64> {
        if self.has_enough_requests() { self.weighted_wait_days } else { None }
    }

    /// Returns whether the requests are put off for so long that reports show it.
    pub(crate) fn is_put_off(&self) -> bool {
        let days = self.weighted_put_off_days.zip(self.shown_wait());
        days.is_some_and(|(put_off, wait)| is_notably_put_off(put_off, wait))
    }

    fn new(
        scenario: &Scenario,
        row: &Row,
        n_runs: u64,
        mean: &dyn Fn(RowSum) -> Option<f64>,
    ) -> Option<RowFigures> {
        let kind = scenario.kinds.iter().position(|it| it.name == row.kind);
        let period = kind.map(|at| CountedPeriod::of(scenario, at));
        // A rule set that lacks the kind has no such request in any period.
        let years = period.map_or(1.0, |period| period.years(scenario));

        let n = mean(RowSum::Requests)?;
        let n_decided = mean(RowSum::Decided)?;
        let figures = RowFigures {
            n_requests: (mean(RowSum::Submitted)? * n_runs as f64).round() as u64,
            requests_per_year: share_of(n, years)?,
            money_per_year: share_of(mean(RowSum::Money)?, years)?,
            wait_days: share_of(mean(RowSum::DaysWaited)?, mean(RowSum::Waiting)?),
            refused_share: share_of(mean(RowSum::Refused)?, n_decided),
            decided_per_year: share_of(n_decided, years),
            rejected_share: share_of(mean(RowSum::Rejected)?, n_decided),
            lapsed_share: share_of(mean(RowSum::Lapsed)?, n_decided),
            no_money_share: share_of(mean(RowSum::NoMoney)?, n_decided),
            counted_days: period.map(|period| (period.days(scenario) * 1e6).round() / 1e6),
            weighted_wait_days: None,
            put_off_days: share_of(mean(RowSum::DaysPutOff)?, mean(RowSum::Waiting)?),
            weighted_put_off_days: None,
        };
        let Some(streams) = scenario.listed_streams(&row.kind) else { return Some(figures) };

        // A table is counted whole, whichever part of it the runs had time for.
        let mut listed = RowFigures { requests_per_year: 0.0, money_per_year: 0.0, ..figures };
        for list in streams.iter().filter_map(|source| source.list()) {
            let costs = list.requests().iter().map(|request| request.cost);
            let costs = costs.filter(|cost| row.band.contains(*cost));
            let hundredths: f64 = costs.clone().map(|cost| cost.0 as f64).sum();
            let n_years = list.cycle_years();
            listed.requests_per_year += costs.count() as f64 / n_years;
            listed.money_per_year += hundredths / Money::MAJOR as f64 / n_years;
        }
        listed.decided_per_year =
            Some(listed.requests_per_year * share_of(n_decided, n).unwrap_or(0.0));
        Some(listed)
    }
}

/// Returns the label of rule set `set` in tables: "now", "proposed" or "option N".
pub fn side_name(set: usize, n_sets: usize) -> String {
    match (set, n_sets) {
        (0, _) => "now".to_owned(),
        (_, 2) => "proposed".to_owned(),
        _ => format!("option {set}"),
    }
}
