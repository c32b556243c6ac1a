//! The sentences about attacks, tactics and remedies that the terminal, the plots and the workbench
//! share.
//!
//! The input is the finished result of a search: `Vulnerabilities`, `Remedies` or `Tactics`.
//! `Wording` holds the scenario and the search options, which supply the names, the currency and
//! the goal. This file formats sums and damage.
//!
//! Start with `summary`, which builds the one `Summary` that the terminal, the page and the plot
//! lay out. `grids` fills the first screen of a report with lines, `rings` says who could take the
//! money, `menu` words the weakest way and its controls, and `lines` the thefts. `remedy`
//! words the remedy of any other report. `cards` arranges the same sentences for the workbench, and
//! `tactics` covers lawful tactics.
//!
//! Two sums are kept apart: a ring "can take" what the rules allow, and "takes" what the simulation
//! gives it. Simulated sums are rounded to two digits. A member is said to act "alone" only if the
//! rules need nobody else, not even their silence.

mod cards;
mod grids;
mod lines;
mod menu;
mod remedy;
mod rings;
mod summary;
pub mod tactics;

pub use cards::change_cards;
pub use lines::{describe_condition, describe_takers, leading_line};
pub(crate) use rings::{TAKERS, basis_of_rings, describe_first_rings, describe_wallet};
pub use summary::{APPROVALS_ONLY, Section, ShownAttack, Summary};

use super::{Attack, Goal, Mean, Row, SearchOptions, two_digits};
use crate::compare::finding::{Finding, Findings};
use folkmoot_base::format::{self, list, percent, short, whole_percent};
use folkmoot_base::text::capital;
use folkmoot_base::units::Money;
use folkmoot_engine::metrics::id;
use folkmoot_engine::scenario::Scenario;

/// If an attack works in less than this share of the runs, the report says how often it works.
const USUALLY: f64 = 0.9;

/// The thieves' own money is named from this share of a theft on.
const MIN_OWN_SHARE: f64 = 0.05;

/// The most drawbacks of a change that are reported.
const MAX_DRAWBACKS: usize = 2;

/// Puts the results of a stress test into words, with the names and currency of its scenario.
#[derive(Clone, Copy)]
pub struct Wording<'a> {
    /// The scenario that was attacked.
    pub scenario: &'a Scenario,
    /// The options of the search.
    pub terms: &'a SearchOptions,
}

impl Wording<'_> {
    /// Formats the loss from an attack: `€760 000`, or `76 %` if the goal is not money.
    pub fn loss(&self, attack: &Attack) -> String {
        if self.terms.goal == Goal::Money {
            self.approx(attack.taken)
        } else {
            whole_percent(attack.damage.mean)
        }
    }

    /// Says what an attack achieves: `takes about €760 000`, or for another goal `can stop 60 % of
    /// the good work`.
    pub fn describe_damage(&self, attack: &Attack) -> String {
        if self.terms.goal == Goal::Money {
            return format!("{} {}", takes(attack), self.describe_sum(attack, None));
        }
        self.damage_in_words(&self.loss(attack))
    }

    /// Words the sum that an attack takes, such as `about €760 000`, and names any notable part
    /// that is the thieves' own money.
    fn describe_sum(&self, attack: &Attack, bound: Option<f64>) -> String {
        let sum = self.sum_within(attack.taken, bound);
        match self.own_money(attack) {
            Some(own) => format!("about {sum}, including {own} of their own refundable money"),
            None if attack.taken > 0.0 => format!("about {sum}"),
            None => sum,
        }
    }

    /// Rounds a simulated sum, but not past a bound that it keeps.
    fn sum_within(&self, taken: f64, bound: Option<f64>) -> String {
        let rounded = Money(two_digits(taken * Money::MAJOR as f64));
        match bound {
            Some(most) if taken <= most && rounded.major() > most => {
                self.fmt_money(Money((most * Money::MAJOR as f64).round() as u64))
            }
            _ => self.sum(taken),
        }
    }

    /// Returns the part of a theft that the thieves could withdraw anyway; `None` if it is small.
    fn own_money(&self, attack: &Attack) -> Option<String> {
        let own = attack.taken - attack.taken_from_others;
        (own > MIN_OWN_SHARE * attack.taken).then(|| self.approx(own))
    }

    fn damage_in_words(&self, loss: &str) -> String {
        match self.terms.goal {
            Goal::Money => format!("take {loss}"),
            Goal::Harm => format!("can get a dishonest request paid in {loss} of runs"),
            Goal::Control => format!("can decide {loss} of other members' requests"),
            Goal::Standstill => format!("can stop {loss} of the good work"),
        }
    }

    /// Says what an attack achieves, with an interval: `takes about €760 000, 76 % of the money at
    /// stake (74 to 77)`.
    pub fn describe_damage_with_interval(&self, attack: &Attack) -> String {
        if self.terms.goal != Goal::Money {
            return self.damage_in_words(&with_interval(attack.damage, ""));
        }

        let share = with_interval(attack.share_of_stake, " of the money at stake");
        format!("{}, {share}", self.describe_damage(attack))
    }

    /// Says what an attack achieves and costs: `takes about €760 000, 76 % of the money at stake
    /// (74 to 77), at an assumed cost of €140 000`.
    pub fn describe_outcome(&self, attack: &Attack) -> String {
        let outcome = self.describe_damage_with_interval(attack);
        let recovered = if attack.recovered > 0.0 {
            format!(" ({} is later recovered)", self.approx(attack.recovered))
        } else {
            String::new()
        };
        format!("{outcome}, at an assumed cost of {}{recovered}", self.describe_attack_cost(attack))
    }

    /// Says what an attack did in the runs: `2 requests of about €900 paid (bills)`.
    pub fn describe_way(&self, attack: &Attack) -> String {
        let kinds = attack.through.as_ref().map_or_else(String::new, |kinds| format!(" ({kinds})"));
        if self.terms.goal.is_theft() {
            return format!("{}{kinds}", self.describe_requests(attack));
        }

        let mut text = format!("{}{kinds}", attack.name);
        if attack.adversary.plan.iter().any(super::rows::is_purchase) {
            text += &format!("; {} spent on votes", self.approx(attack.outlay));
        }
        text
    }

    /// Formats the cost of an attack, and adds the outlay up front if that is much larger.
    fn describe_attack_cost(&self, attack: &Attack) -> String {
        let price = self.approx(attack.price.mean);
        if attack.outlay > 1.2 * attack.price.mean {
            format!("{price} ({} up front)", self.approx(attack.outlay))
        } else {
            price
        }
    }

    /// Formats an amount in major units as money, rounded to two significant digits.
    pub fn approx(&self, major: f64) -> String {
        let sum = Money(two_digits(major * Money::MAJOR as f64));
        if sum.0.is_multiple_of(Money::MAJOR) {
            folkmoot_runs::quantity::rounded_money(&self.scenario.currency, sum.major())
        } else {
            self.fmt_money(sum)
        }
    }

    /// Formats an amount in the scenario's currency.
    pub fn fmt_money(&self, amount: Money) -> String {
        format::money(&self.scenario.currency, amount)
    }
}

/// Returns "take" in the form that follows the people of an attack.
fn takes(attack: &Attack) -> &'static str {
    if attack.n_members <= 1 || attack.row == Row::Stranger { "takes" } else { "take" }
}

/// Returns what a table calls a row.
pub fn row_label(row: Row) -> &'static str {
    match row {
        Row::One => "one member",
        Row::Two => "two members",
        Row::More => "more members",
        Row::Stranger => "a stranger with money",
    }
}

fn largest_drawbacks(findings: &Findings) -> impl Iterator<Item = &Finding> {
    // Missed quorums are reported through the wait that they cause.
    let is_drawback =
        |it: &&Finding| it.is_gain() == Some(false) && it.quantity.id != id::MISSED_QUORUM_SHARE;
    findings.quotable().filter(is_drawback).take(MAX_DRAWBACKS)
}

/// Says what a change does if everybody is honest: its two largest drawbacks, and its largest gain.
pub fn describe_drawbacks(findings: &Findings) -> String {
    let drawbacks: Vec<String> = largest_drawbacks(findings).map(Finding::clause).collect();
    let gain = findings.largest(true).map(Finding::clause);

    let text = match (drawbacks.is_empty(), gain) {
        (true, None) => "there is no notable drawback".to_owned(),
        (true, Some(gain)) => format!("there is no notable drawback, and {gain}"),
        (false, None) => drawbacks.join(", and "),
        (false, Some(gain)) => format!("{}; but {gain}", drawbacks.join(", and ")),
    };
    capital(&format!("if everybody is honest, {text}."))
}

/// Describes the moves of an attack in one sentence.
pub fn plan_text(attack: &Attack) -> String {
    let way = attack
        .through
        .as_ref()
        .map_or_else(String::new, |kind| format!("using {kind} proposals, "));
    let moves = if attack.moves.iter().any(|step| step.contains(" and ")) {
        attack.moves.join("; ")
    } else {
        list(&attack.moves)
    };
    format!("{way}the adversary {moves}.")
}

/// Returns the verb that precedes the damage of a goal, such as `takes` or `stops`.
pub fn verb(goal: Goal) -> &'static str {
    match goal {
        Goal::Money => "takes",
        Goal::Harm => "succeeds in",
        Goal::Control => "decides",
        Goal::Standstill => "stops",
    }
}

/// Formats a share with its interval: `76 % of the money (74 to 77)`.
pub fn with_interval(share: Mean, of: &str) -> String {
    let [low, high] = [share.low, share.high].map(|end| short(100.0 * end));
    format!(
        "{}{of}{}",
        percent(share.mean),
        if low == high { String::new() } else { format!(" ({low} to {high})") }
    )
}
