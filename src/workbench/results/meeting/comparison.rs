//! The comparison of two rule sets, with the finding on their wait and their money formatted for
//! the meeting view.

use crate::results::course::Course;
use folkmoot_analysis::compare::comparison::Comparison;
use folkmoot_analysis::compare::finding::{Finding, attack_clause};
use folkmoot_analysis::compare::view::SignificanceTest;
use folkmoot_analysis::report::brief::analysis::Criterion;
use folkmoot_analysis::report::brief::page::alerts::describe_money_running_out;
use folkmoot_analysis::report::brief::page::numbers::money;
use folkmoot_base::stats::{mean, t_interval};
use folkmoot_engine::control::flows::asks_for_money;
use folkmoot_engine::metrics::report_scope::ScopeMetric;
use folkmoot_engine::metrics::{MONEY_RUNS_OUT_MONTH, REQUEST_WAIT, id};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::quantity::TimeToDecide;
use folkmoot_runs::requests::{Log, Selection, Waits};
use std::sync::Arc;

pub(crate) struct ComparedPair<'s> {
    pub scenarios: [&'s Scenario; 2],
    pub differs: bool,
    pub comparison: Comparison,
    pub courses: [Vec<Arc<Course>>; 2],
    /// The finding on the wait for a decision; `None` if no request is decided in time.
    pub wait: Option<Finding>,
    /// The logged requests of each rule set; `None` if the comparison was made without them, as for
    /// interim results.
    pub logs: Option<[Arc<Log>; 2]>,
}

/// The mean month in which the money runs out, and the share of runs in which it does.
#[derive(Clone, Copy)]
pub(crate) struct RunOut {
    pub month: f64,
    pub share_of_runs: f64,
}

pub(super) const NO_VALUE: &str = "\u{2013}";

impl<'s> ComparedPair<'s> {
    pub(crate) fn new(
        scenarios: [&'s Scenario; 2],
        comparison: Comparison,
        courses: [Vec<Arc<Course>>; 2],
    ) -> Self {
        let differs = scenarios[0].resolved != scenarios[1].resolved;
        ComparedPair {
            scenarios,
            differs,
            wait: wait_finding(&comparison, scenarios, differs),
            comparison,
            courses,
            logs: None,
        }
    }

    /// Returns the mean share of a body's meetings that miss their quorum under rule set `side`;
    /// `None` if no run has such a share.
    pub(super) fn missed_quorum(&self, side: usize, body: &str) -> Option<f64> {
        let at = self.scenarios[side].bodies.iter().position(|it| it.name == body)?;
        let shares =
            self.courses[side].iter().filter_map(|course| *course.missed_quorum.get(at)?);
        mean(&shares.collect::<Vec<_>>())
    }

    /// Splits the mean wait for a decision into the time spent at each body, and returns it with
    /// the selection of requests that it covers. Returns `None` if the requests have not been
    /// logged.
    pub(super) fn waits(&self) -> Option<(Selection, Waits)> {
        let n_sides = 1 + usize::from(self.differs);
        let logs = self.logs.as_ref()?.each_ref().map(Arc::as_ref);
        let scenarios = &self.scenarios[..n_sides];

        let finding = self.wait.as_ref();
        let is_of_scope = finding.is_some_and(|it| it.quantity.id != REQUEST_WAIT);
        let selection =
            if is_of_scope { Selection::of_scope(scenarios) } else { Selection::of_all(scenarios) };
        let levels = [finding.map(|it| it.paired.a), finding.map(|it| it.paired.b)];

        let waits = Waits::of(scenarios, &logs, &selection, &levels);
        Some((selection, waits))
    }

    /// Returns the mean of `of` over the runs of rule set `side`, and the half-width of its 95 %
    /// confidence interval; `None` if no run has a value.
    pub(crate) fn estimate(
        &self,
        side: usize,
        of: fn(&Course) -> Option<f64>,
    ) -> Option<(f64, f64)> {
        let values: Vec<_> = self.courses[side].iter().filter_map(|course| of(course)).collect();
        Some((mean(&values)?, t_interval(&values, 0.95).map_or(0.0, |it| it.half_width())))
    }

    /// Returns whether honest requests ask for money at all under the first rule set.
    pub(crate) fn is_about_spending(&self) -> bool {
        asks_for_money(self.scenarios[0])
    }

    pub(crate) fn spent_text(&self, side: usize) -> String {
        let text = |(mean, half)| money(&self.scenarios[side].currency, mean, half);
        self.estimate(side, |course| course.spent).map_or(NO_VALUE.to_owned(), text)
    }

    /// Formats the mean sum per run paid on dishonest requests under rule set `side`; `None` if it
    /// is zero or no run measures spending.
    pub(crate) fn dishonest_text(&self, side: usize) -> Option<String> {
        let (mean, half) = self.estimate(side, |it| it.spent.and(Some(it.dishonest.major())))?;
        (mean > 0.0).then(|| money(&self.scenarios[side].currency, mean, half))
    }

    /// Returns when and how often the money runs out under one rule set; `None` if that is rare.
    pub(crate) fn run_out(&self, side: usize) -> Option<RunOut> {
        let mean = |_, id: &str| self.comparison.mean(side, id);
        describe_money_running_out(&[self.scenarios[side]], &[], true, &mean)?;
        let share_of_runs = mean(side, id::ENDED_WITHOUT_MONEY)?;
        Some(RunOut { month: mean(side, MONEY_RUNS_OUT_MONTH)?, share_of_runs })
    }

    /// Returns when the money runs out under rule set `side`, if that is not rare, and is at least
    /// a month sooner or clearly more often than under the other rule set.
    pub(crate) fn sooner_run_out(&self, side: usize) -> Option<RunOut> {
        let own = self.run_out(side)?;
        let other = 1 - side;
        let share = self.comparison.mean(other, id::ENDED_WITHOUT_MONEY).unwrap_or(0.0);
        let is_sooner = self.run_out(other).is_some_and(|other| own.month <= other.month - 1.0);
        let is_likelier = own.share_of_runs - share > Criterion::RunsOut.threshold(0.0);
        (is_sooner || is_likelier).then_some(own)
    }
}

/// Returns the finding on the wait, as `folkmoot compare` has it. If the rule sets differ, it is
/// about the changed decisions, and its label names them.
fn wait_finding(
    comparison: &Comparison,
    scenarios: [&Scenario; 2],
    differs: bool,
) -> Option<Finding> {
    let attack = attack_clause(&scenarios);
    let findings = comparison.findings([0, 1], scenarios, attack.as_ref(), SignificanceTest::USUAL);

    // An event is about all requests, whatever scope its runs have measured.
    let has_scope = differs && scenarios.iter().all(|it| it.scope.is_some());
    if has_scope && let Some(finding) = findings.get(&ScopeMetric::Wait.id()) {
        let rows = Selection::name_scope(scenarios[0]);
        let time = TimeToDecide::of_scope(scenarios[0]);
        let mut finding = finding.clone();
        finding.quantity.label = match rows {
            Some(rows) => format!("{} for {rows}", time.noun()),
            None => time.name().to_owned(),
        };
        return Some(finding);
    }
    findings.get(REQUEST_WAIT).cloned()
}
