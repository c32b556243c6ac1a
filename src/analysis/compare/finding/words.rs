//! Findings in words.

use super::{Finding, Scale, Theme};
use crate::compare::bounds;
use folkmoot_base::format;

/// The most digits that are added so that two levels read differently.
const MAX_FURTHER_DIGITS: i32 = 2;

impl Finding {
    /// Formats both levels, with the digits that it takes to show a difference that counts.
    pub fn levels(&self) -> [String; 2] {
        self.levels_with(self.further_digits())
    }

    fn levels_with(&self, further: i32) -> [String; 2] {
        [self.paired.a, self.paired.b].map(|it| self.quantity.level_with(it, self.base, further))
    }

    /// Returns the fewest extra digits that show a difference that counts; 0 if none would.
    fn further_digits(&self) -> i32 {
        let shows_difference = |further: &i32| {
            let [one, other] = self.levels_with(*further);
            one != other
        };
        (0..=MAX_FURTHER_DIGITS).find(shows_difference).filter(|_| self.counts()).unwrap_or(0)
    }

    /// Formats both levels for a sentence. A wait of some hours beside a wait of days reads `the
    /// same day`.
    fn levels_aloud(&self) -> [String; 2] {
        let mut levels = self.levels();
        if let Some(side) = self.side_without_wait() {
            levels[side] = "the same day".to_owned();
        }
        levels
    }

    fn side_without_wait(&self) -> Option<usize> {
        let days = [self.paired.a, self.paired.b];
        let is_wait =
            self.quantity.theme == Theme::Speed && self.quantity.scale == Scale::Time("day");
        (0..2).find(|side| is_wait && days[*side] < 0.5 && days[1 - side] >= 1.0)
    }

    /// Formats the change between the two levels briefly: `29 days to 4`.
    pub fn span(&self) -> String {
        let [from, to] = self.levels_aloud();
        if self.side_without_wait().is_some() {
            return format!("{from} to {to}");
        }

        let further = self.further_digits();
        match self.quantity.scale {
            Scale::OfHundred => {
                format!("{} to {to}", Scale::count_of_hundred(self.paired.a, further))
            }
            Scale::Time(_) => {
                format!("{from} to {}", Scale::time_without_unit(self.paired.b, further))
            }
            Scale::Share | Scale::Money(_) | Scale::Index | Scale::Number => {
                format!("{from} to {to}")
            }
        }
    }

    /// Words the finding as a clause: `the wait for a decision falls from 29 days to 4`. A finding
    /// that does not hold says `may fall`.
    pub fn clause(&self) -> String {
        let verb = if self.paired.difference > 0.0 { "rise" } else { "fall" };
        let verb = if self.may_hold() { format!("{verb}s") } else { format!("may {verb}") };
        let change = match (&self.quantity.scale, self.paired.relative_change()) {
            (Scale::Index, Some(change)) => format!(" by {}", format::whole_percent(change.abs())),
            (Scale::Index, None) => String::new(),
            _ => format!(" from {}", self.span()),
        };
        format!("{}{} {verb}{change}", self.quantity.article, self.quantity.label)
    }

    /// Returns the clause with the attack on which it rests, if any.
    pub fn clause_with_attack(&self) -> String {
        self.attack.iter().fold(self.clause(), |clause, attack| format!("{clause} if {attack}"))
    }

    /// Says why a lead is not counted as a gain; `None` if it is counted. `names` are the names of
    /// both rule sets.
    pub fn describe_missing_credit(&self, names: [&str; 2]) -> Option<String> {
        let (why, is_gain) = self.no_credit.zip(self.is_gain())?;
        Some(format!("{} {}", names[usize::from(is_gain)], why.reason()))
    }

    /// Formats a difference without its unit, with the digits that its interval needs.
    fn number(&self, difference: f64) -> String {
        let factor = match (&self.quantity.scale, self.base) {
            (Scale::Money(_), _) => return self.quantity.level(difference, None),
            (Scale::Index, Some(base)) => 100.0 / base,
            (Scale::Share | Scale::OfHundred, _) => 100.0,
            (Scale::Index | Scale::Time(_) | Scale::Number, _) => 1.0,
        };
        let (low, high) = bounds(&self.paired);
        let size = factor * low.abs().max(high.abs());
        format::fixed(factor * difference, format::places(size, &[9.95, 0.195]))
    }

    /// Formats the difference alone: `€11 000 less`, `3.4 days shorter`.
    pub fn difference(&self) -> String {
        let is_up = self.paired.difference > 0.0;
        let way = |down: &'static str, up: &'static str| if is_up { up } else { down };
        let number = self.number(self.paired.difference.abs());
        match (&self.quantity.scale, self.base) {
            (Scale::Index, Some(_)) => format!("{number} % {}", way("less", "more")),
            (Scale::Time(unit), _) => format!("{number} {unit}s {}", way("shorter", "longer")),
            (Scale::Share | Scale::OfHundred, _) => {
                format!("{number} points {}", way("lower", "higher"))
            }
            _ => format!("{number} {}", way("less", "more")),
        }
    }

    /// Formats the 95 % interval of the difference: unsigned if the difference is significant, and
    /// otherwise with signs. Empty if both ends read the same.
    pub fn interval(&self) -> String {
        let (low, high) = bounds(&self.paired);
        let ends = if self.is_significant {
            [low.abs().min(high.abs()), low.abs().max(high.abs())].map(|it| self.number(it))
        } else {
            [low, high].map(|end| format::signed(&self.number(end)))
        };
        if ends[0] == ends[1] { String::new() } else { ends.join(" to ") }
    }
}
