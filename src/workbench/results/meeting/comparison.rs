//! Two rule sets side by side, with each criterion as a level that a funder knows.

use crate::results::course::Course;
use crate::results::findings::{MIN_TRIALS, findings_of, level};

use folkmoot_base::stats::{mean, t_interval};
use folkmoot_model::metrics::{MONEY_RUNS_OUT_MONTH, last_month};
use folkmoot_model::scenario::Scenario;
use folkmoot_study::experiment::brief::{Criterion, Trials};
use folkmoot_study::experiment::finding::{Finding, Findings};
use folkmoot_study::experiment::robustness::{Verdict, Worlds};
use folkmoot_study::export::brief::alerts::describe_money_running_out;
use folkmoot_study::export::brief::numbers::money;
use std::sync::Arc;

pub(crate) struct Comparison<'s> {
    pub scenarios: [&'s Scenario; 2],
    pub differs: bool,
    pub trials: Trials,
    pub courses: [Vec<Arc<Course>>; 2],
    pub findings: Findings,
}

/// When the money runs out, as the brief reports it.
#[derive(Clone, Copy)]
pub(crate) struct RunOut {
    pub month: f64,
    pub n_months: f64,
    pub share_of_runs: f64,
}

const NO_VALUE: &str = "\u{2013}";

impl<'s> Comparison<'s> {
    pub(crate) fn new(
        scenarios: [&'s Scenario; 2],
        trials: Trials,
        courses: [Vec<Arc<Course>>; 2],
        worlds: Option<&Worlds>,
    ) -> Self {
        let differs = scenarios[0].resolved != scenarios[1].resolved;
        Comparison {
            scenarios,
            differs,
            findings: findings_of(&trials, scenarios, worlds),
            trials,
            courses,
        }
    }

    /// Returns a mean over the runs, and half the width of its interval.
    pub(crate) fn estimate(
        &self,
        side: usize,
        of: fn(&Course) -> Option<f64>,
    ) -> Option<(f64, f64)> {
        let values: Vec<_> = self.courses[side].iter().filter_map(|course| of(course)).collect();
        Some((mean(&values)?, t_interval(&values, 0.95).map_or(0.0, |it| it.half_width())))
    }

    /// Returns whether honest requests ask for money at all.
    pub(crate) fn is_about_spending(&self) -> bool {
        self.trials.power_balance(0, self.scenarios[0]).is_about_spending
    }

    pub(crate) fn spent_text(&self, side: usize) -> String {
        let text = |(mean, half)| money(&self.scenarios[side].currency, mean, half);
        self.estimate(side, |course| course.spent).map_or(NO_VALUE.to_owned(), text)
    }

    /// Formats what is paid on dishonest requests; `None` if nothing is.
    pub(crate) fn dishonest_text(&self, side: usize) -> Option<String> {
        let (mean, half) = self.estimate(side, |it| it.spent.and(Some(it.dishonest.major())))?;
        (mean > 0.0).then(|| money(&self.scenarios[side].currency, mean, half))
    }

    pub(crate) fn paid_in_text(&self) -> String {
        let paid_in = self.trials.paid_in(0);
        money(&self.scenarios[0].currency, paid_in, paid_in / 2_000.0)
    }

    /// `None` if that is rare.
    pub(crate) fn run_out(&self, side: usize) -> Option<RunOut> {
        let mean = |_, id: &str| self.trials.mean_of(side, id);
        describe_money_running_out(&[self.scenarios[side]], &[], true, &mean)?;
        let share_of_runs = self.trials.typical(side, Criterion::RunsOut)?;
        let n_months = last_month(self.scenarios[side]);
        Some(RunOut { month: mean(side, MONEY_RUNS_OUT_MONTH)?, n_months, share_of_runs })
    }

    /// Returns when the money runs out on one side, if that is a month sooner or clearly more often
    /// than on the other.
    pub(crate) fn sooner_run_out(&self, side: usize) -> Option<RunOut> {
        let own = self.run_out(side)?;
        let other = 1 - side;
        let share = self.trials.typical(other, Criterion::RunsOut).unwrap_or(0.0);
        let is_sooner = self.run_out(other).is_some_and(|other| own.month <= other.month - 1.0);
        let is_likelier = own.share_of_runs - share > self.trials.matters(Criterion::RunsOut);
        (is_sooner || is_likelier).then_some(own)
    }

    pub(crate) fn level(&self, side: usize, row: Criterion) -> String {
        level(&self.trials, self.scenarios[1], &self.findings, (side, row))
    }

    /// Says in a few words what a difference is worth.
    pub(crate) fn verdict(&self, finding: &Finding) -> String {
        let side = if finding.is_gain() == Some(true) { "better" } else { "worse" };
        match (
            finding.describe_missing_credit(["the present rule set", "the amendment"]),
            finding.remark(),
        ) {
            _ if self.trials.n() < MIN_TRIALS && !finding.is_identical() => {
                "too early to say".to_owned()
            }
            (_, remark) if !finding.counts() => remark,
            (Some(why), _) => format!("not counted: {why}"),
            (_, remark) if remark.is_empty() => format!("{side}, not yet checked"),
            (_, remark) if finding.verdict() == Some(Verdict::Depends) => remark,
            (_, remark) if !finding.may_hold() => format!("probably {side}: {remark}"),
            (_, remark) => format!("{side}: {remark}"),
        }
    }
}
