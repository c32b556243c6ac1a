//! The results that every section of the brief reads, and the differences that several sections quote.

use super::numbers::{money, of_hundred, round_to_interval};
use super::verdict::Verdict;
use crate::experiment::brief::{Brief, LEVEL, Row, Trials, bounds};
use crate::scenario::Scenario;
use crate::stats::t_interval;

/// The shortest difference in waiting time that is mentioned, in days.
pub const HALF_A_DAY: f64 = 0.5;

/// The rule sets and their results. A rule set is identified by its index.
pub struct Context<'a> {
    pub scenarios: &'a [Scenario],
    pub names: &'a [String],
    pub brief: &'a Brief,
    /// The runs with unchanged assumptions.
    pub trials: &'a Trials,
    /// The recommended rule set.
    pub best: usize,
    /// The runner-up.
    pub next: usize,
    pub verdict: Verdict,
    /// The metrics of the sanctions, audits and instalments that any rule set has.
    pub controls: Vec<&'static str>,
}

impl<'a> Context<'a> {
    pub fn new(scenarios: &'a [Scenario], names: &'a [String], brief: &'a Brief) -> Self {
        let Brief { trials, choice, .. } = brief;
        let controls = crate::metrics::control_metrics(scenarios);
        Context { scenarios, names, brief, trials, best: choice.best, next: choice.next, verdict: Verdict::new(brief), controls }
    }

    /// Returns the word for the money of [`Row::Taken`]. With controls it is net of recovery and includes the cost of audits.
    pub fn lost(&self) -> &'static str {
        if self.controls.is_empty() { "stolen" } else { "lost" }
    }

    /// Returns the name of a rule set in quotation marks.
    pub fn name(&self, set: usize) -> String {
        format!("\u{2018}{}\u{2019}", self.names[set])
    }

    /// Formats an amount in the scenarios' currency, rounded to what an interval of this half-width supports.
    pub fn money(&self, amount: f64, half_width: f64) -> String {
        money(&self.scenarios[0].currency, amount, half_width)
    }

    /// Returns by how much the first rule set exceeds the second, if that is significant and above the tie threshold.
    pub fn material_excess(&self, row: Row, pair: [usize; 2]) -> Option<f64> {
        self.trials.surely_more(row, pair).filter(|more| *more > self.trials.matters(row))
    }

    /// Returns the half-width of the interval of the mean amount stolen.
    pub fn stolen_half_width(&self, set: usize) -> f64 {
        t_interval(&self.trials.values(set, Row::Taken), LEVEL).map_or(0.0, |interval| interval.half_width())
    }

    /// Returns the mean amount stolen, rounded as in the comparison table.
    pub fn rounded_stolen(&self, set: usize) -> f64 {
        round_to_interval(self.trials.typical(set, Row::Taken).unwrap_or(0.0), self.stolen_half_width(set))
    }

    /// Formats how much more is stolen under the second rule set than under the first.
    ///
    /// This is the difference of the rounded amounts in the table, so that a reader who subtracts them gets the same result, unless
    /// rounding moves it outside the interval.
    pub fn stolen_difference(&self, pair: [usize; 2]) -> String {
        let shown = self.rounded_stolen(pair[1]) - self.rounded_stolen(pair[0]);
        let paired = self.trials.apart(Row::Taken, pair);
        if shown > 0.0 && paired.as_ref().map(bounds).is_none_or(|(low, high)| (low..=high).contains(&shown)) {
            return self.money(shown, 0.0);
        }
        paired.map_or_else(String::new, |paired| self.money(paired.difference, paired.interval.map_or(0.0, |it| it.half_width())))
    }

    /// Formats the first rule set's `excess` in percentage points: the difference of the rounded shares in the table, if positive.
    pub fn percent_difference(&self, row: Row, pair: [usize; 2], excess: f64) -> String {
        let [first, second] = pair.map(|set| (100.0 * self.trials.typical(set, row).unwrap_or(0.0)).round());
        if first > second { format!("{:.0}", first - second) } else { of_hundred(excess) }
    }
}
