//! The backstop in words. Screens, pages, slides and plots all take their texts from here.

use super::{Backstop, BackstopFigures, Replacement};
use crate::amendments::two_digits;
use crate::power::control::describe_time;
use folkmoot_base::format::distinct;
use folkmoot_base::text::{capital, is_plural, verb_ending_after};
use folkmoot_base::units::DAYS_PER_YEAR;
use folkmoot_runs::quantity::{duration_words, rounded_money};

const NOT_COMPUTED: &str = "not computed";

impl Backstop {
    /// Returns the question: `What can the funders do if the core team turns against them?`
    pub fn title(&self) -> String {
        let turns = match self.only_body() {
            Some(body) => format!("the {body} turn{}", verb_ending_after(body)),
            None => "those who decide turn".to_owned(),
        };
        format!("What can {} do if {turns} against {}?", self.side, self.pronoun("them", "it"))
    }

    /// Answers that question under a rule set, in two sentences.
    pub fn describe(&self, set: usize) -> String {
        let figures = &self.by_rule_set[set];
        let they = self.pronoun("They", "It");
        let them = self.pronoun("them", "it");
        let whom =
            figures.body.as_ref().map_or("those who decide".to_owned(), |it| format!("the {it}"));

        let right = match figures.replacement {
            Replacement::NotNeeded => return format!("{they} can block all ordinary spending."),
            Replacement::NotComputed => {
                return "That cannot be counted from these rules.".to_owned();
            }
            Replacement::TooFewVotes => {
                format!(
                    "{they} cannot replace {whom} by {} own votes.",
                    self.pronoun("their", "its")
                )
            }
            // Many files just leave the election out, so "never" could be untrue of the real body.
            Replacement::NoRight => format!("These rules give {them} no right to replace {whom}."),
            Replacement::Amendment => {
                format!("{they} can take this power from {whom} {}.", figures.describe_way())
            }
            Replacement::Election
            | Replacement::Recall
            | Replacement::Removal
            | Replacement::AfterTheft => {
                format!("{they} can replace {whom} {}.", figures.describe_way())
            }
        };
        if figures.unpreventable_spending.is_none() {
            return right;
        }

        let until = if figures.days_to_replace.is_some() { "until then " } else { "" };
        let spending = format!(
            "{until}{whom} can spend {} on ordinary requests without {them}.",
            figures.describe_unchecked()
        );
        format!("{right} {}", capital(&spending))
    }

    /// Returns the question that [`BackstopFigures::describe_unchecked`] answers.
    pub fn spending_question(&self) -> String {
        format!("How much can {} spend without {}?", self.deciders(), self.side)
    }

    /// Returns the label of the first line: `The funders can replace the core team`.
    pub fn replacement_label(&self) -> String {
        format!("{} can replace {}", capital(&self.side), self.deciders())
    }

    /// Returns the label of the sum over a whole run.
    pub fn spending_label(&self) -> String {
        let time = duration_words(self.by_rule_set[0].horizon);
        format!("Spent without {} in {time}", self.side)
    }

    /// Returns the length of a rule set's bar: its sum as a share of the largest.
    pub fn bar(&self, set: usize) -> Option<f64> {
        let sums = self.by_rule_set.iter().filter_map(|it| it.unpreventable_spending);
        Some(self.by_rule_set[set].unpreventable_spending? / sums.fold(f64::MIN_POSITIVE, f64::max))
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

    fn deciders(&self) -> String {
        self.only_body().map_or("those who decide".to_owned(), |body| format!("the {body}"))
    }

    fn pronoun<'p>(&self, plural: &'p str, singular: &'p str) -> &'p str {
        if is_plural(&self.side) { plural } else { singular }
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

    /// Words what is spent until the body is replaced, or in a year if no run lasts until then:
    /// `about €28 000`, `about €210 000 a year`.
    pub fn describe_unchecked(&self) -> String {
        let Some(sum) = self.unpreventable_spending.filter(|sum| *sum > 0.0) else {
            return self.describe_spending();
        };
        if self.reaches_all(sum) {
            return "all the money".to_owned();
        }

        let about =
            |sum: f64| format!("about {}", rounded_money(&self.currency, two_digits(sum) as f64));
        if self.days_to_replace.is_some_and(|days| days <= self.horizon) {
            about(sum)
        } else if self.horizon < DAYS_PER_YEAR {
            format!("{} in {}", about(sum), duration_words(self.horizon))
        } else {
            about(sum * DAYS_PER_YEAR / self.horizon) + " a year"
        }
    }

    /// Returns whether a sum is all the money, as it is or once it is rounded.
    fn reaches_all(&self, sum: f64) -> bool {
        self.funds.is_some_and(|funds| sum.max(two_digits(sum) as f64) >= funds.floor())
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
            Replacement::NoRight => "no such right in these rules".to_owned(),
            Replacement::NotComputed => NOT_COMPUTED.to_owned(),
        }
    }
}
