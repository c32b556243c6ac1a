//! The results that every section of the brief reads, and the differences that several sections
//! quote.

use super::alerts::describe_alerts;
use super::numbers::{money, round_to_interval};
use super::verdict::Verdict;
use crate::experiment::brief::{Brief, Criterion, LEVEL, Trials, bounds};
use folkmoot_base::stats::t_interval;
use folkmoot_model::metrics::PowerBalance;
use folkmoot_model::scenario::Scenario;

/// The rule sets and their results. A rule set is identified by its index.
pub(crate) struct Context<'a> {
    pub scenarios: &'a [Scenario],
    pub names: &'a [String],
    pub brief: &'a Brief,
    /// The runs with unchanged assumptions.
    pub trials: &'a Trials,
    /// The recommended rule set.
    pub best: usize,
    /// The runner-up.
    pub next: usize,
    /// The rule set against which every gain and drawback is measured: the first, or the runner-up
    /// if the first is the best.
    pub reference: usize,
    pub verdict: Verdict,
    /// The metrics of the sanctions, audits and instalments that any rule set has.
    pub controls: Vec<&'static str>,
    /// By rule set, who gives the money and who holds power.
    pub balances: Vec<PowerBalance>,
}

impl<'a> Context<'a> {
    pub(crate) fn new(scenarios: &'a [Scenario], names: &'a [String], brief: &'a Brief) -> Self {
        let Brief { trials, choice, .. } = brief;
        let controls = folkmoot_model::metrics::control_metrics(scenarios);
        let balances = scenarios
            .iter()
            .enumerate()
            .map(|(set, scenario)| trials.power_balance(set, scenario))
            .collect();
        let (best, next, reference) = (choice.best, choice.next, choice.reference());
        Context {
            scenarios,
            names,
            brief,
            trials,
            best,
            next,
            reference,
            verdict: Verdict::new(brief),
            controls,
            balances,
        }
    }

    /// Returns the indices of the rule sets.
    pub(crate) fn sets(&self) -> std::ops::Range<usize> {
        0..self.scenarios.len()
    }

    /// Returns the recommended rule set; `None` if the best ones tie.
    pub(crate) fn recommended(&self) -> Option<usize> {
        self.verdict.is_clear().then_some(self.best)
    }

    /// Returns what the page says first: that the money runs out, or that meetings hardly ever
    /// reach their quorum.
    pub(crate) fn alerts(&self) -> Vec<String> {
        let names = Vec::from_iter(self.sets().map(|set| self.name(set)));
        describe_alerts(&Vec::from_iter(self.scenarios), &names, &|set, id| {
            self.trials.mean_of(set, id)
        })
    }

    /// Returns whether any rule set has an adversary.
    pub(crate) fn has_attack(&self) -> bool {
        self.scenarios.iter().any(|scenario| scenario.organisation.adversary.is_some())
    }

    /// Returns the word for the money of [`Criterion::Taken`]. With controls it is net of recovery
    /// and includes the cost of audits.
    pub(crate) fn lost(&self) -> &'static str {
        if self.controls.is_empty() { "stolen" } else { "lost" }
    }

    /// Returns the name of a rule set in quotation marks.
    pub(crate) fn name(&self, set: usize) -> String {
        format!("\u{2018}{}\u{2019}", self.names[set])
    }

    /// Formats an amount in the scenarios' currency, rounded to what an interval of this half-width
    /// supports.
    pub(crate) fn money(&self, amount: f64, half_width: f64) -> String {
        money(&self.scenarios[0].currency, amount, half_width)
    }

    /// Returns the half-width of the interval of the mean amount stolen.
    pub(crate) fn stolen_half_width(&self, set: usize) -> f64 {
        t_interval(&self.trials.values(set, Criterion::Taken), LEVEL)
            .map_or(0.0, |interval| interval.half_width())
    }

    /// Returns the mean amount stolen, rounded as in the comparison table.
    fn rounded_stolen(&self, set: usize) -> f64 {
        round_to_interval(
            self.trials.typical(set, Criterion::Taken).unwrap_or(0.0),
            self.stolen_half_width(set),
        )
    }

    /// Formats how much more is stolen under the second rule set than under the first.
    ///
    /// This is the difference of the rounded amounts in the table, so that a reader who subtracts
    /// them gets the same result, unless rounding moves it outside the interval.
    pub(crate) fn stolen_difference(&self, pair: [usize; 2]) -> String {
        let shown = self.rounded_stolen(pair[1]) - self.rounded_stolen(pair[0]);
        let paired = self.trials.apart(Criterion::Taken, pair);
        if shown > 0.0
            && paired.as_ref().map(bounds).is_none_or(|(low, high)| (low..=high).contains(&shown))
        {
            return self.money(shown, 0.0);
        }
        paired.map_or_else(String::new, |paired| {
            self.money(paired.difference, paired.interval.map_or(0.0, |it| it.half_width()))
        })
    }
}
