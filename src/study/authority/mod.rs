//! The table of who decides what, with what the runs say of it: the figures of each row, and the
//! say by seat.

mod files;
pub(crate) mod honest_runs;
mod voting_power;

pub(crate) use voting_power::others_of;
pub use voting_power::{Bar, Segment};

use folkmoot_base::units::share_of;
use folkmoot_model::metrics::CountedPeriod;
use folkmoot_model::metrics::report_scope::{ReportScope, RowSum, ScopeMetric};
use folkmoot_model::scenario::Scenario;
use folkmoot_model::story::authority::{AuthorityTable, Row};
use serde::Serialize;

const DAYS_PER_YEAR: f64 = 365.0;

/// Requests that lapse, or find no money, are shown apart from this share on.
pub(crate) const MIN_NOTABLE_FAILURES: f64 = 0.03;

/// Returns the mean over the honest runs of a rule set's metric, by its id.
pub type MeanOf<'a> = &'a dyn Fn(usize, &str) -> Option<f64>;

/// Who decides what under some rule sets, and what came of it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Authority {
    #[serde(flatten)]
    pub table: AuthorityTable,
    /// By row and rule set; `None` for motions, and without runs.
    pub figures: Vec<Vec<Option<RowFigures>>>,
    /// The say over the scope; empty if no row has a measure of power.
    pub say: Vec<Segment>,
}

/// The counted requests of a row, as ratios of sums over all runs.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct RowFigures {
    /// The honest requests after the warm-up, counted or not.
    pub n_requests: u64,
    pub requests_per_year: f64,
    /// The money that they ask for.
    pub money_per_year: f64,
    pub wait_days: Option<f64>,
    /// Of the decided ones, those that were not approved, for whatever reason.
    pub refused_share: Option<f64>,
    /// This and the rest are `None` in a folder that is older than them.
    pub decided_per_year: Option<f64>,
    /// Turned down or withdrawn, although they could have been paid.
    pub rejected_share: Option<f64>,
    pub lapsed_share: Option<f64>,
    /// Approved but not funded, or turned down when they could not be paid.
    pub no_money_share: Option<f64>,
    /// For how long after the warm-up requests count.
    pub counted_days: Option<f64>,
}

impl Authority {
    /// Returns the table of some rule sets without figures.
    pub fn of_rules(scenarios: &[&Scenario]) -> Authority {
        let table = AuthorityTable::of(scenarios);
        let figures = vec![vec![None; scenarios.len()]; table.rows.len()];
        Authority { table, figures, say: Vec::new() }
    }

    /// Returns the table with the results of so many finished runs of each rule set. Rule sets
    /// without a scope have none.
    pub fn new(scenarios: &[&Scenario], n_runs: &[u64], mean: MeanOf) -> Authority {
        let mut authority = Authority::of_rules(scenarios);
        let Some(scope) = scenarios[0].scope.as_deref() else { return authority };

        for (row, figures) in authority.table.rows.iter().zip(&mut authority.figures) {
            let Some(at) = place_in(scope, row) else { continue };
            for (set, figures) in figures.iter_mut().enumerate() {
                let sum = |sum| mean(set, &ScopeMetric::Row(at, sum).id());
                *figures = RowFigures::new(scenarios[set], &row.kind, n_runs[set], &sum);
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

    /// Returns the wait under the first rule set if a single row pays, or is the only one with requests.
    pub fn wait_of_only_row(&self) -> Option<f64> {
        let pays = self.table.rows.iter().any(|row| row.pays);
        let rows = self.table.rows.iter().zip(&self.figures);
        let counted: Vec<_> = rows.filter(|(row, _)| !row.is_motion && row.pays == pays).collect();
        let [(_, figures)] = counted[..] else { return None };
        figures[0]?.wait_days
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

    pub(crate) fn n_sets(&self) -> usize {
        self.table.differences.len()
    }

    /// Returns the places of the rows with requests that a rule set changes.
    pub(crate) fn changed_rows(&self) -> Vec<usize> {
        let rows = &self.table.rows;
        (0..rows.len()).filter(|at| rows[*at].is_ever_changed() && !rows[*at].is_motion).collect()
    }

    /// Returns whether the scope is all rows.
    pub(crate) fn is_whole(&self) -> bool {
        let n_rows = self.table.rows.iter().filter(|row| !row.is_motion).count();
        [0, n_rows].contains(&self.changed_rows().len())
    }

    /// Says what the say is about, to follow "over".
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

fn place_in(scope: &ReportScope, row: &Row) -> Option<usize> {
    scope.rows.iter().position(|own| own.kind == row.kind && own.band == row.band)
}

impl RowFigures {
    fn new(
        scenario: &Scenario,
        kind: &str,
        n_runs: u64,
        mean: &dyn Fn(RowSum) -> Option<f64>,
    ) -> Option<RowFigures> {
        let kind = scenario.kinds.iter().position(|it| it.name == kind);
        let period = kind.map(|at| CountedPeriod::of(scenario, at).years(scenario));
        // A rule set that lacks the kind has no such request in any period.
        let years = period.unwrap_or(1.0);

        let n = mean(RowSum::Requests)?;
        let n_decided = mean(RowSum::Decided)?;
        Some(RowFigures {
            n_requests: (mean(RowSum::Submitted)? * n_runs as f64).round() as u64,
            requests_per_year: share_of(n, years)?,
            money_per_year: share_of(mean(RowSum::Money)?, years)?,
            wait_days: share_of(mean(RowSum::DaysWaited)?, n),
            refused_share: share_of(mean(RowSum::Refused)?, n_decided),
            decided_per_year: share_of(n_decided, years),
            rejected_share: share_of(mean(RowSum::Rejected)?, n_decided),
            lapsed_share: share_of(mean(RowSum::Lapsed)?, n_decided),
            no_money_share: share_of(mean(RowSum::NoMoney)?, n_decided),
            counted_days: period.map(|years| (DAYS_PER_YEAR * years * 1e6).round() / 1e6),
        })
    }
}

/// Returns what tables call one of so many rule sets.
pub fn side_name(set: usize, n_sets: usize) -> String {
    match (set, n_sets) {
        (0, _) => "now".to_owned(),
        (_, 2) => "proposed".to_owned(),
        _ => format!("option {set}"),
    }
}
