//! The requests that a wait is about: some rows of the table of who decides what.

use super::{Place, Request};
use folkmoot_base::format::{count_of, distinct, list};
use folkmoot_base::rules::Stage;
use folkmoot_base::rules::route::{self, Visit};
use folkmoot_engine::control::CostBand;
use folkmoot_engine::metrics::report_scope::ScopeRow;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::{AuthorityTable, RequestNames, Row};

/// The largest number of rows that are listed by name. More rows are only counted.
const MAX_NAMED_ROWS: usize = 2;

/// The rows of the table of who decides what over which a wait is measured.
pub struct Selection {
    /// The selected rows.
    pub rows: Vec<Row>,
    /// Whether the wait weighs each request by its money.
    pub is_by_money: bool,
    /// What the rows are called; `None` if they are all that reports count.
    pub name: Option<String>,
}

impl Selection {
    /// Returns the rows that pay, or all if none does. Their wait is `request_wait_days`.
    pub fn of_all(scenarios: &[&Scenario]) -> Selection {
        let mut rows = AuthorityTable::of(scenarios).rows;
        let pays = rows.iter().any(|row| row.pays);
        rows.retain(|row| !row.is_motion && row.pays == pays);
        Selection { rows, is_by_money: pays, name: None }
    }

    /// Returns the rows that the findings on some rule sets count. Their wait is `scope_wait_days`.
    pub fn of_scope(scenarios: &[&Scenario]) -> Selection {
        let Some(scope) = &scenarios[0].scope else { return Selection::of_all(scenarios) };
        let counted = scope.counted_rows();

        let mut rows = AuthorityTable::of(scenarios).rows;
        rows.retain(|row| {
            counted.iter().any(|(_, it)| it.kind == row.kind && it.band.contains(row.band.cost()))
        });
        Selection { rows, is_by_money: scope.pays(), name: Selection::name_scope(scenarios[0]) }
    }

    /// Names the rows in the scope of a rule set; `None` if they are all that reports count.
    pub fn name_scope(scenario: &Scenario) -> Option<String> {
        let scope = scenario.scope.as_deref()?;
        let pays = scope.rows.iter().any(|row| row.pays);
        if scope.rows.iter().all(|row| row.is_included || row.pays != pays) {
            return None;
        }

        let rows: Vec<&ScopeRow> = scope.counted_rows().into_iter().map(|(_, row)| row).collect();
        let mut names = Vec::new();
        for adjacent in
            rows.chunk_by(|one, next| one.kind == next.kind && one.band.at_most == next.band.above)
        {
            let band = CostBand {
                above: adjacent[0].band.above,
                at_most: adjacent[adjacent.len() - 1].band.at_most,
            };
            names.push(RequestNames::of(&[scenario], &adjacent[0].kind).in_band(band));
        }

        if names.len() > MAX_NAMED_ROWS {
            return Some(format!("the {}", count_of(rows.len(), "changed row")));
        }
        Some(list(&names))
    }

    /// Returns the index in `rows` of a request's row; `None` if that row is not selected.
    pub fn row_of(&self, scenario: &Scenario, request: &Request) -> Option<usize> {
        let kind = &scenario.kinds[scenario.sources[request.fate.source.idx()].kind.idx()];
        self.rows.iter().position(|row| row.kind == kind.name && row.band.contains(request.cost))
    }

    /// Returns the stages that the requests of a row must pass on day 0, each with whoever decides
    /// it.
    pub fn way<'s>(scenario: &'s Scenario, row: &Row) -> Vec<(Place, &'s Stage)> {
        let mut way = Vec::new();
        for source in scenario.sources.iter().filter(|it| !it.is_motion && !it.is_attack()) {
            let kind = &scenario.kinds[source.kind.idx()];
            if kind.name != row.kind {
                continue;
            }

            for Visit { stage, .. } in route::if_all_pass(&kind.route, row.band.cost()) {
                way.push((Place::of(scenario, source, stage), stage));
            }
        }
        distinct(way)
    }
}
