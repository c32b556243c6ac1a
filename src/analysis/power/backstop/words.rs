//! The backstop in words. Screens, pages, slides and plots all take their texts from here.

use super::{Backstop, BackstopFigures, Replacement};
use crate::amendments::two_digits;
use folkmoot_base::format::{distinct, trimmed, with_noun};
use folkmoot_base::text::{capital, counted, verb_ending_after};
use folkmoot_runs::quantity::{duration_words, rounded_money};

const DAYS_PER_YEAR: f64 = 365.0;

const NOT_COMPUTED: &str = "not computed";

impl Backstop {
    /// Returns the heading: `If the core team turns against the funders`.
    pub fn title(&self) -> String {
        let side = &self.side;
        match self.only_body() {
            Some(body) => format!("If the {body} turn{} against {side}", verb_ending_after(body)),
            None => format!("If those who decide turn against {side}"),
        }
    }

    /// Returns the label of the first line: `The funders can replace the core team`.
    pub fn replacement_label(&self) -> String {
        let whom = match self.only_body() {
            Some(body) => format!("the {body}"),
            None => "those who decide".to_owned(),
        };
        format!("{} can replace {whom}", capital(&self.side))
    }

    /// Returns the label of the second line.
    pub fn spending_label(&self) -> String {
        format!("Usual spending that {} cannot prevent", self.side)
    }

    /// Returns the cell of the first line under a rule set. It names its body if the title cannot.
    pub fn describe_replacement(&self, set: usize) -> String {
        let figures = &self.by_rule_set[set];
        match &figures.body {
            Some(body) if self.only_body().is_none() => {
                format!("{body}: {}", figures.describe_way())
            }
            _ => figures.describe_way(),
        }
    }

    /// Says what the sum is a part of, and what it assumes, to follow the sum.
    pub fn describe_terms(&self) -> String {
        let wholes = distinct(self.by_rule_set.iter().map(BackstopFigures::describe_whole));
        let whole = if let [only] = &wholes[..] { only } else { "over a whole run" };
        format!("{whole}, if they stay and act as one. Split requests or a theft can take more")
    }

    /// Returns those terms as a note below the two lines.
    pub fn note(&self) -> String {
        format!("{}.", capital(&self.describe_terms()))
    }

    /// Returns the body that all rule sets name; `None` if they name several, or none.
    fn only_body(&self) -> Option<&str> {
        match distinct(self.by_rule_set.iter().filter_map(|it| it.body.as_deref()))[..] {
            [only] => Some(only),
            _ => None,
        }
    }
}

impl BackstopFigures {
    /// Returns the sum, rounded to two digits: `€32 000`, `nothing` or `all`.
    pub fn describe_spending(&self) -> String {
        let Some(sum) = self.unpreventable_spending else { return NOT_COMPUTED.to_owned() };
        if sum <= 0.0 {
            "nothing".to_owned()
        } else if self.reaches_all(sum) {
            "all".to_owned()
        } else {
            rounded_money(&self.currency, two_digits(sum) as f64)
        }
    }

    /// Returns the sum with all the money beside it, unless it is none or all of that.
    pub(crate) fn describe_part_of_funds(&self) -> String {
        let sum = self.describe_spending();
        match (self.unpreventable_spending, self.funds) {
            (Some(part), Some(funds)) if part > 0.0 && !self.reaches_all(part) => {
                format!("{sum} of {}", rounded_money(&self.currency, funds))
            }
            _ => sum,
        }
    }

    /// Returns whether a sum is all the money, as it is or once it is rounded.
    fn reaches_all(&self, sum: f64) -> bool {
        self.funds.is_some_and(|funds| sum.max(two_digits(sum) as f64) >= funds.floor())
    }

    /// Returns the sum as a share of all money, 0 to 1; `None` if money is not limited.
    pub fn share_of_funds(&self) -> Option<f64> {
        let funds = self.funds.filter(|funds| *funds > 0.0)?;
        Some((self.unpreventable_spending? / funds).min(1.0))
    }

    /// Says when and how the body can be replaced: `within 30 days, by recall`.
    fn describe_way(&self) -> String {
        let within = |right: &str| {
            format!(
                "within {}, by {right}",
                describe_time(self.days_to_replace.unwrap_or_default())
            )
        };
        match self.replacement {
            Replacement::NotNeeded => "not needed".to_owned(),
            Replacement::Election => within("election"),
            Replacement::Recall => within("recall"),
            Replacement::Removal => within("removal"),
            Replacement::Amendment => within("amendment"),
            Replacement::AfterTheft => "only after a theft".to_owned(),
            Replacement::TooFewVotes => "not by their own votes".to_owned(),
            // Many files just leave the election out, so "never" could be untrue of the real body.
            Replacement::NoRight => "no such right in these rules".to_owned(),
            Replacement::NotComputed => NOT_COMPUTED.to_owned(),
        }
    }

    /// Names the money and the time that the sum refers to: `of €1 000 000 over two years`.
    fn describe_whole(&self) -> String {
        let time = duration_words(self.horizon);
        match self.funds {
            Some(funds) => format!("of {} over {time}", rounded_money(&self.currency, funds)),
            None => format!("over {time}"),
        }
    }
}

/// Words a time exactly, because "within" promises it: `30 days`, `a year`, `two years`.
fn describe_time(days: f64) -> String {
    let years = days / DAYS_PER_YEAR;
    match years.round() as u32 {
        _ if years.fract() > 0.0 => with_noun(trimmed(days.ceil(), 0), "day"),
        1 => "a year".to_owned(),
        n_years => counted(n_years, "year"),
    }
}
