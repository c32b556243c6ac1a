//! The labels of the criteria, and their values and differences in words.

use super::findings::Contrast;
use crate::experiment::brief::{Row, Trials, bounds};
use crate::report::brief::numbers::money;
use crate::scenario::Scenario;
use crate::stats::t_interval;
use folkmoot_base::format;

/// Returns the label of a criterion, its small print, and what the draft does; `{}` stands for the difference.
pub fn texts(row: Row) -> [&'static str; 3] {
    match row {
        Row::Power => ["Power of the top member", "share of the formal power", "makes the top member\u{2019}s power {}"],
        Row::Blockers => ["Groups that can block all work", "", "has {} groups that can block all work"],
        Row::Autonomy => {
            ["Decisions that teams take alone", "of their own requests", "makes the share that teams decide alone {}"]
        }
        Row::Dependence => ["Dependence on one funder", "plans unfunded if it leaves", "makes dependence on one funder {}"],
        Row::Value => ["Value delivered", "useful work completed", "delivers {} value"],
        Row::Open => ["Requests left undecided", "at the end", "makes the share of undecided requests {}"],
        Row::Unpaid => ["Approved but unfunded", "of approved requests", "makes the share of unfunded requests {}"],
        Row::Stopped => ["Good requests rejected", "of all good requests", "makes the share of good requests rejected {}"],
        Row::Harmful => ["Bad ideas funded", "of honest but harmful requests", "makes the share of bad ideas funded {}"],
        Row::Failed => ["Chance of a standstill", "no money, members or decisions", "makes the chance of a standstill {}"],
        Row::Taken => ["Money lost", "to theft and audits", "loses {} to theft"],
        Row::Paid => ["Dishonest requests paid", "of those made", "makes the share of dishonest requests paid {}"],
        Row::Left => ["Funders who leave", "of all funders", "makes the share of funders who leave {}"],
        Row::Wait => ["Typical wait", "half are decided within", "makes the typical wait {}"],
        Row::Long => ["Long wait", "nine in ten are decided within", "makes the long wait {}"],
    }
}

/// Formats the values of some trials.
pub struct Wording<'t> {
    trials: &'t Trials,
    currency: &'t str,
    /// The value delivered that is shown as 100; `None` unless it is clearly positive.
    value_base: Option<f64>,
}

impl<'t> Wording<'t> {
    /// `base` is the rule set whose value delivered is shown as 100.
    pub fn new(trials: &'t Trials, base: usize, scenario: &'t Scenario) -> Wording<'t> {
        let largest =
            (0..trials.sets()).filter_map(|set| trials.typical(set, Row::Value)).fold(0.0, |most, it| it.abs().max(most));
        let value_base = trials.typical(base, Row::Value).filter(|value| *value > largest / 10.0);
        Wording { trials, currency: &scenario.currency, value_base }
    }

    pub fn note(&self, row: Row) -> &'static str {
        if row == Row::Value && self.value_base.is_some() { "useful work; baseline = 100" } else { texts(row)[1] }
    }

    /// Formats the mean under a rule set, with the digits that its interval supports.
    pub fn mean(&self, set: usize, row: Row) -> String {
        let Some(mean) = self.trials.typical(set, row) else { return "\u{2013}".to_owned() };
        match (row, self.value_base) {
            (Row::Taken, _) => {
                let interval = t_interval(&self.trials.values(set, row), 0.95);
                money(self.currency, mean, interval.map_or(0.0, |it| it.half_width()))
            }
            (Row::Value, Some(base)) => format::fixed(100.0 * mean / base, 1),
            (Row::Value, None) => format::significant(mean),
            (Row::Wait | Row::Long, _) => format!("{} days", format::fixed(mean, usize::from(mean < 99.95))),
            (Row::Blockers, _) => format::trimmed(mean, 1),
            _ => format::percent(mean),
        }
    }

    /// Formats a difference of this contrast without its unit, except for money.
    fn number(&self, contrast: &Contrast, difference: f64) -> String {
        let (low, high) = bounds(&contrast.paired);
        let factor = match (contrast.row, self.value_base) {
            (Row::Taken, _) => return money(self.currency, difference, (high - low) / 2.0).replace("under ", ""),
            (Row::Value, Some(base)) => 100.0 / base,
            (Row::Value | Row::Wait | Row::Long | Row::Blockers, _) => 1.0,
            _ => 100.0,
        };
        let size = factor * low.abs().max(high.abs());
        format::fixed(factor * difference, [9.95, 0.195].into_iter().filter(|bound| size < *bound).count())
    }

    /// Returns `€11 000 less`, `3.4 days longer` or the like.
    pub fn difference(&self, contrast: &Contrast) -> String {
        let words = match contrast.row {
            // The draft does net harm, and a percentage beyond the whole would only puzzle.
            Row::Value if self.value_base.is_some() && contrast.paired.b < 0.0 => return "over 100 % less".to_owned(),
            Row::Value if self.value_base.is_some() => ["% less", "% more"],
            Row::Taken | Row::Value => ["less", "more"],
            Row::Wait | Row::Long => ["days shorter", "days longer"],
            Row::Blockers => ["fewer", "more"],
            _ => ["points lower", "points higher"],
        };
        let difference = contrast.paired.difference;
        let number = self.number(contrast, difference.abs());
        let number = if number == "0.00" { "under 0.01" } else { &number };
        format!("{number} {}", words[usize::from(difference > 0.0)])
    }

    /// Returns the 95 % interval: of the size of a significant difference, and otherwise with signs.
    pub fn interval(&self, contrast: &Contrast) -> String {
        let (low, high) = bounds(&contrast.paired);
        let ends = match contrast.is_significant {
            true => [low.abs().min(high.abs()), low.abs().max(high.abs())].map(|end| self.number(contrast, end)),
            false => [low, high].map(|end| format::signed(&self.number(contrast, end))),
        };
        if ends[0] == ends[1] { String::new() } else { ends.join(" to ") }
    }

    /// Returns what the draft does, to follow "The draft" or "It".
    pub fn clause(&self, contrast: &Contrast) -> String {
        let has_audits =
            (0..self.trials.sets()).flat_map(|set| self.trials.control_values(set, "control_cost")).any(|it| it > Some(0.0));
        let audits = if contrast.row == Row::Taken && has_audits { " and audits" } else { "" };
        texts(contrast.row)[2].replace("{}", &self.difference(contrast)) + audits
    }
}
