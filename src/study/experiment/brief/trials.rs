//! Runs several rule sets with common random numbers, keeping only what the brief compares.

use crate::error::Error;
use crate::runs::{Ensemble, Run, Status};
use folkmoot_base::stats::{Paired, mean, paired, quantile};
use folkmoot_base::text::snake_case;
use folkmoot_model::scenario::Scenario;
use std::ops::Range;
use std::sync::atomic::AtomicBool;

/// What is compared, in the order of the page. Less is better of each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Row {
    /// Money that was taken, major units.
    Taken,
    /// Dishonest requests that were paid, share of those made.
    Paid,
    /// Harmful requests in good faith that were paid, share of those made.
    Harmful,
    /// Good requests that were stopped, share of those made.
    Stopped,
    /// Requests that nobody had decided at the end, share of those made.
    Open,
    /// Accepted requests for which there was no money left, share of those accepted.
    Unpaid,
    /// Time within which half of all requests were decided, days; what is never decided has waited at least as long as the trial.
    Wait,
    /// The same for nine in ten.
    Long,
    /// Whether money, members or decisions were missing at the end, 1 or 0.
    Failed,
}

impl Row {
    /// All of them.
    pub const ALL: [Row; 9] =
        [Row::Taken, Row::Paid, Row::Harmful, Row::Stopped, Row::Open, Row::Unpaid, Row::Wait, Row::Long, Row::Failed];

    /// Whether it is a time.
    pub fn is_wait(self) -> bool {
        matches!(self, Row::Wait | Row::Long)
    }

    fn metric(self) -> &'static str {
        match self {
            Row::Taken => "money_diverted",
            Row::Paid => "harm_passed_share_adversary",
            Row::Harmful => "harm_passed_share_honest",
            Row::Stopped => "good_blocked_share",
            Row::Open => "open_at_horizon_share",
            Row::Unpaid => "unfunded_share",
            Row::Wait => "delay_median_censored_days",
            Row::Long => "delay_p90_censored_days",
            Row::Failed => "survived",
        }
    }
}

/// One number for each row, in the order of [`Row::ALL`]; `None` where there is none.
pub type Means = [Option<f64>; Row::ALL.len()];

/// What is kept of a trial; `None` where there is no value.
#[derive(Clone, Debug, PartialEq, serde::Serialize)]
struct Trial {
    rows: Means,
    /// Money that was paid in, major units.
    paid_in: f64,
    /// By group, share of decisions that would have gone another way without it.
    #[serde(rename = "decisive_shares")]
    turned: Vec<Option<f64>>,
}

/// Trials of several rule sets; number `r` of each met the same dice.
#[derive(Clone, Debug, Default, PartialEq, serde::Serialize)]
pub struct Trials {
    /// By rule set.
    #[serde(rename = "by_rule_set")]
    of: Vec<Vec<Trial>>,
    /// The kind of decision that [`Row::Wait`] is about, and the id of its wait; `None` for all kinds.
    wait: Option<(String, String)>,
}

/// The metric of the money that was paid in.
const PAID_IN: &str = "money_paid_in";

impl Trials {
    /// Runs these of each; `None` if it was stopped.
    ///
    /// # Errors
    /// When the machine has no room for the runs.
    pub fn run(scenarios: &[Scenario], trials: Range<u64>, threads: usize, stop: &AtomicBool) -> Result<Option<Trials>, Error> {
        Trials::run_with(wait_of_changed_kind(scenarios), scenarios, trials, threads, stop)
    }

    /// Runs like [`Trials::run`], and measures the wait of the given kind.
    pub(super) fn run_with(
        wait: Option<(String, String)>,
        scenarios: &[Scenario],
        trials: Range<u64>,
        threads: usize,
        stop: &AtomicBool,
    ) -> Result<Option<Trials>, Error> {
        let wait_id = wait.as_ref().map(|(_, id)| id.as_str());
        let common = Row::ALL.map(Row::metric).into_iter().chain([PAID_IN]).chain(wait_id).map(str::to_owned);
        let mut metrics: Vec<String> = common.chain(scenarios.iter().flat_map(decisive_shares)).collect();
        metrics.sort();
        metrics.dedup();
        let ensemble = Ensemble { scenarios: scenarios.iter().collect(), replicates: trials, metrics: &metrics, threads };
        let of = |runs: Vec<Run>| runs.iter().map(|run| trial(&scenarios[run.point], &metrics, wait_id, run)).collect();
        Ok(ensemble.rows(stop, || ())?.map(|rows| Trials { of: rows.into_iter().map(of).collect(), wait: wait.clone() }))
    }

    /// Returns the kind of decision that [`Row::Wait`] is about; `None` if it is about all kinds.
    pub fn kind_of_wait(&self) -> Option<&str> {
        self.wait.as_ref().map(|(kind, _)| kind.as_str())
    }

    /// Adds those that come after these.
    pub fn extend(&mut self, more: Trials) {
        self.wait = more.wait;
        self.of.resize(more.of.len(), Vec::new());
        self.of.iter_mut().zip(more.of).for_each(|(of, more)| of.extend(more));
    }

    /// Trials of each rule set.
    pub fn n(&self) -> usize {
        self.of.first().map_or(0, Vec::len)
    }

    /// Rule sets.
    pub fn sets(&self) -> usize {
        self.of.len()
    }

    /// The values of a row under a rule set, of those trials that have one.
    pub fn values(&self, set: usize, row: Row) -> Vec<f64> {
        self.of[set].iter().filter_map(|trial| trial.rows[row as usize]).collect()
    }

    /// The value of a row in a trial under a rule set.
    pub fn value(&self, set: usize, trial: usize, row: Row) -> Option<f64> {
        self.of[set][trial].rows[row as usize]
    }

    /// What is typical of them: the mean, of waits the middle one; `None` without any.
    pub fn typical(&self, set: usize, row: Row) -> Option<f64> {
        typical(row, self.values(set, row))
    }

    /// What is typical of all rows over these trials, by rule set.
    pub fn means(&self, trials: impl Iterator<Item = usize> + Clone) -> Vec<Means> {
        let of = |lived: &Vec<Trial>| {
            Row::ALL.map(|row| typical(row, trials.clone().filter_map(|trial| lived[trial].rows[row as usize]).collect()))
        };
        self.of.iter().map(of).collect()
    }

    /// Mean money that was paid in under a rule set.
    pub fn paid_in(&self, set: usize) -> f64 {
        mean(&self.of[set].iter().map(|trial| trial.paid_in).collect::<Vec<f64>>()).unwrap_or(0.0)
    }

    /// Mean share of decisions that would have gone another way without a group, by its number; `None` where no trial has a value.
    pub fn turned(&self, set: usize, group: usize) -> Option<f64> {
        mean(&self.of[set].iter().filter_map(|trial| trial.turned[group]).collect::<Vec<f64>>())
    }

    /// The second rule set less the first, trial by trial; `None` where no trial has a value under both.
    pub fn apart(&self, row: Row, [a, b]: [usize; 2]) -> Option<Paired> {
        let both = self.of[a].iter().zip(&self.of[b]).filter_map(|(a, b)| a.rows[row as usize].zip(b.rows[row as usize]));
        let (one, other): (Vec<f64>, Vec<f64>) = both.unzip();
        paired(&one, &other, super::LEVEL)
    }
}

/// The mean; of waits the middle one, which a few organisations that stand still do not move.
fn typical(row: Row, mut values: Vec<f64>) -> Option<f64> {
    if !row.is_wait() {
        return mean(&values);
    }
    values.sort_by(f64::total_cmp);
    quantile(&values, 0.5)
}

/// Returns the name of the only kind of decision whose route differs between the scenarios, and the id of its wait.
pub(super) fn wait_of_changed_kind(scenarios: &[Scenario]) -> Option<(String, String)> {
    let route = |set: usize, name: &str| scenarios[set].kinds.iter().find(|kind| kind.name == name).map(|kind| &kind.route);
    let mut waits = folkmoot_model::metrics::waits_by_kind(&Vec::from_iter(scenarios));
    waits.retain(|(kind, _)| (1..scenarios.len()).any(|set| route(set, kind) != route(0, kind)));
    waits.pop().filter(|_| waits.is_empty()).map(|(kind, id)| (kind.to_owned(), id))
}

/// By group, the id of the metric that says what it turned.
fn decisive_shares(scenario: &Scenario) -> impl Iterator<Item = String> {
    scenario.groups.iter().map(|group| format!("decisive_share_{}", snake_case(&group.name)))
}

/// What is kept of a run with these metrics.
fn trial(scenario: &Scenario, metrics: &[String], wait_id: Option<&str>, run: &Run) -> Trial {
    let value = |id: &str| run.metrics[metrics.iter().position(|metric| metric == id)?];
    let mut rows = Row::ALL.map(|row| value(row.metric()));
    for row in [Row::Wait, Row::Long].map(|row| row as usize) {
        rows[row] = rows[row].or((run.status == Status::Ok).then_some(scenario.clock.days(scenario.horizon)));
    }
    rows[Row::Wait as usize] = wait_id.map_or(rows[Row::Wait as usize], value);
    rows[Row::Failed as usize] = rows[Row::Failed as usize].map(|survived| 1.0 - survived);
    Trial { rows, paid_in: value(PAID_IN).unwrap_or(0.0), turned: decisive_shares(scenario).map(|id| value(&id)).collect() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_group_turned_is_found_however_its_name_is_written() {
        let text = std::fs::read_to_string("../../scenarios/partnership.toml")
            .expect("a shipped scenario")
            .replace("lead_funder", "Lead-Funder");
        let scenario = Scenario::parse("names", &text).expect("a shipped scenario with another name in it");
        let group = scenario.groups.iter().position(|group| group.name == "Lead-Funder").expect("it is there");
        let trials = Trials::run(&[scenario], 0..1, 1, &AtomicBool::new(false)).expect("there is room");
        assert!(trials.expect("nobody stops it").turned(0, group).is_some());
    }
}
