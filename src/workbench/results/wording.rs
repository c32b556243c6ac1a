//! The values of the criteria and their differences in words.

use super::findings::Contrast;
use folkmoot_base::format;
use folkmoot_base::stats::t_interval;
use folkmoot_model::scenario::Scenario;
use folkmoot_study::experiment::brief::{Criterion, Trials, bounds};
use folkmoot_study::export::brief::numbers::{describe_shortfall_period, money};

/// Formats the values of some trials.
pub(crate) struct Wording<'t> {
    trials: &'t Trials,
    scenario: &'t Scenario,
    /// The value delivered that is shown as 100; `None` if it is near zero or negative.
    value_base: Option<f64>,
}

impl<'t> Wording<'t> {
    /// The first rule set of the trials is the baseline.
    pub(crate) fn new(trials: &'t Trials, scenario: &'t Scenario) -> Wording<'t> {
        Wording { trials, scenario, value_base: trials.value_base(0) }
    }

    /// Returns the small print below a criterion's label.
    pub(crate) fn note(&self, row: Criterion) -> String {
        match row {
            Criterion::Value if self.value_base.is_some() => {
                "useful work; baseline = 100".to_owned()
            }
            Criterion::Shortfall => describe_shortfall_period(&[self.scenario]),
            _ => row.note().to_owned(),
        }
    }

    /// Formats the mean under a rule set, with the digits that its interval supports.
    pub(crate) fn mean(&self, set: usize, row: Criterion) -> String {
        let Some(mean) = self.trials.typical(set, row) else { return "\u{2013}".to_owned() };
        match (row, self.value_base) {
            (Criterion::Taken, _) => {
                let interval = t_interval(&self.trials.values(set, row), 0.95);
                money(&self.scenario.currency, mean, interval.map_or(0.0, |it| it.half_width()))
            }
            (Criterion::Value, Some(base)) => format::fixed(100.0 * mean / base, 1),
            (Criterion::Value, None) => format::significant(mean),
            (Criterion::Wait | Criterion::Long, _) => {
                format!("{} days", format::fixed(mean, usize::from(mean < 99.95)))
            }
            (Criterion::Blockers, _) => format::trimmed(mean, 1),
            _ => format::percent(mean),
        }
    }

    /// Formats a difference of this contrast without its unit, except for money.
    fn number(&self, contrast: &Contrast, difference: f64) -> String {
        let (low, high) = bounds(&contrast.paired);
        let factor = match (contrast.row, self.value_base) {
            (Criterion::Taken, _) => {
                return money(&self.scenario.currency, difference, (high - low) / 2.0)
                    .replace("under ", "");
            }
            (Criterion::Value, Some(base)) => 100.0 / base,
            (Criterion::Value | Criterion::Wait | Criterion::Long | Criterion::Blockers, _) => 1.0,
            _ => 100.0,
        };
        let size = factor * low.abs().max(high.abs());
        format::fixed(factor * difference, format::places(size, &[9.95, 0.195]))
    }

    /// Returns `€11 000 less`, `3.4 days longer` or the like.
    pub(crate) fn difference(&self, contrast: &Contrast) -> String {
        let words = match contrast.row {
            // The draft does net harm, and a percentage beyond the whole would only puzzle.
            Criterion::Value if self.value_base.is_some() && contrast.paired.b < 0.0 => {
                return "over 100 % less".to_owned();
            }
            Criterion::Value if self.value_base.is_some() => ["% less", "% more"],
            Criterion::Taken | Criterion::Value => ["less", "more"],
            Criterion::Wait | Criterion::Long => ["days shorter", "days longer"],
            Criterion::Blockers => ["fewer", "more"],
            _ => ["points lower", "points higher"],
        };
        let difference = contrast.paired.difference;
        let number = self.number(contrast, difference.abs());
        let number = if number == "0.00" { "under 0.01" } else { &number };
        format!("{number} {}", words[usize::from(difference > 0.0)])
    }

    /// Returns the 95 % interval: of the size of a significant difference, and otherwise with
    /// signs.
    pub(crate) fn interval(&self, contrast: &Contrast) -> String {
        let (low, high) = bounds(&contrast.paired);
        let ends = match contrast.is_significant {
            true => [low.abs().min(high.abs()), low.abs().max(high.abs())]
                .map(|end| self.number(contrast, end)),
            false => [low, high].map(|end| format::signed(&self.number(contrast, end))),
        };
        if ends[0] == ends[1] { String::new() } else { ends.join(" to ") }
    }

    /// Returns what the draft does, to follow "The draft" or "It".
    pub(crate) fn clause(&self, contrast: &Contrast) -> String {
        let has_audits = (0..self.trials.sets())
            .flat_map(|set| self.trials.control_values(set, "control_cost"))
            .any(|it| it > Some(0.0));
        let audits =
            if contrast.row == Criterion::Taken && has_audits { " and audits" } else { "" };
        contrast.row.words().effect.replace("{}", &self.difference(contrast)) + audits
    }
}
