//! The sentences about attacks, tactics and remedies that the terminal, the plots and the workbench share.

mod cards;
mod price;
pub mod tactics;

pub use cards::change_cards;

use super::{Attack, Goal, Mean, Remedies, Remedy, SearchOptions, Vulnerabilities, two_digits};
use folkmoot_base::format::{self, list, percent, short};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::Money;
use folkmoot_model::scenario::Scenario;

/// A plan from the search for remedies, which may cost far more, leads only if it does this much more damage.
const MIN_LEAD: f64 = 0.01;

const NO_PRICE: &str = "no rise in the wait and no loss of work was found";

/// What the sentences of one search are about.
#[derive(Clone, Copy)]
pub struct Wording<'a> {
    pub scenario: &'a Scenario,
    pub terms: &'a SearchOptions,
}

impl Wording<'_> {
    /// What an attack does that is worth making.
    pub fn worthwhile(&self) -> &'static str {
        if self.terms.goal == Goal::Money { "pays" } else { "succeeds" }
    }

    /// `take €760 000, 76 % of the money`.
    pub fn describe_damage(&self, attack: &Attack) -> String {
        self.damage_in_words(attack, &|of| percent(attack.damage.mean) + of)
    }

    fn damage_in_words(&self, attack: &Attack, share: &dyn Fn(&str) -> String) -> String {
        match self.terms.goal {
            Goal::Money => {
                format!("take {}, {}", self.approx(attack.taken), share(" of the money"))
            }
            Goal::Harm => format!("get a dishonest proposal paid in {}", share(" of runs")),
            Goal::Control => format!("decide {}", share(" of other members' proposals")),
            Goal::Standstill => format!("stop {}", share(" of the good work")),
        }
    }

    /// `take €760 000, 76 % of the money (74 to 77), by spending €140 000`.
    pub fn describe_outcome(&self, attack: &Attack) -> String {
        let outcome = self.damage_in_words(attack, &|of| with_interval(attack.damage, of));
        let recovered = if attack.recovered > 0.0 {
            format!(" ({} is later recovered)", self.approx(attack.recovered))
        } else {
            String::new()
        };
        format!("{outcome}, by spending {}{recovered}", self.describe_attack_cost(attack))
    }

    /// With what has to be laid out, where much of that comes back.
    fn describe_attack_cost(&self, attack: &Attack) -> String {
        let price = self.approx(attack.price.mean);
        if attack.outlay > 1.2 * attack.price.mean {
            format!("{price} ({} up front)", self.approx(attack.outlay))
        } else {
            price
        }
    }

    /// An amount with two digits.
    pub fn approx(&self, major: f64) -> String {
        self.fmt_money(Money(two_digits(major * Money::MAJOR as f64)))
    }

    pub fn fmt_money(&self, amount: Money) -> String {
        format::money(&self.scenario.currency, amount)
    }

    /// Says what both adversaries make of a change; the limited one has `budget`.
    pub fn describe_new_plans(
        &self,
        plans: &[Option<Attack>; 2],
        budget: f64,
        worst: &Attack,
    ) -> String {
        let goal = self.terms.goal;
        let means = self.approx(budget);
        let [limited, rich] =
            plans.each_ref().map(|new| new.as_ref().filter(|new| new.is_hole(goal)));
        let does = |new: &Attack| {
            let sum = if goal == Goal::Money {
                format!(" ({})", self.approx(new.taken))
            } else {
                String::new()
            };
            format!("{} {}{sum}", verb(goal), percent(new.damage.mean))
        };
        let richer = rich.filter(|rich| {
            limited.is_none_or(|it| percent(it.damage.mean) != percent(rich.damage.mean))
        });
        let before = percent(worst.damage.mean);
        let pays = self.worthwhile();
        match (limited, richer) {
            (None, None) => format!("No plan that was tried then {pays}"),
            (Some(new), None) => {
                format!("An adversary who adapts then {}, instead of {before}", does(new))
            }
            (None, Some(rich)) => format!(
                "No plan that was tried within {means} then {pays}; with {}, one {}",
                self.fmt_money(rich.budget()),
                does(rich)
            ),
            (Some(new), Some(rich)) => format!(
                "With {means}, an adversary who adapts then {}; with {}, it {}",
                does(new),
                self.fmt_money(rich.budget()),
                does(rich)
            ),
        }
    }

    /// Says what adversaries who know a remedy make of it.
    pub fn describe_effect(&self, remedy: &Remedy, means: f64, worst: &Attack) -> String {
        let at_a_loss = remedy.at_a_loss.as_ref().filter(|_| self.terms.goal == Goal::Money);
        let at_a_loss = at_a_loss.map_or_else(String::new, |it| {
            format!(
                " One who accepts a loss takes {} for {}.",
                percent(it.damage.mean),
                self.approx(it.price.mean)
            )
        });
        format!("{}.{at_a_loss}", self.describe_new_plans(&remedy.new_plans, means, worst))
    }
}

/// Returns the attacks that pay, the worst first. The search for remedies may have found a worse one
/// against the current rules.
pub fn ranked<'f>(
    found: &'f Vulnerabilities,
    remedies: Option<&'f Remedies>,
    goal: Goal,
) -> Vec<&'f Attack> {
    let later = remedies.and_then(|it| it.baseline.new_plans[1].as_ref());
    let is_less = |one: &Attack, other: &Attack| one.damage.mean + MIN_LEAD < other.damage.mean;
    let is_worst =
        |it: &&Attack| it.is_hole(goal) && found.holes.iter().all(|hole| is_less(hole, it));
    let later = later.filter(is_worst);
    let differs = |hole: &&Attack| later.is_none_or(|it| it.ring != hole.ring);
    let mut all: Vec<_> = later.into_iter().chain(found.holes.iter().filter(differs)).collect();
    all.stable_sort_by(|one, other| other.damage.mean.total_cmp(&one.damage.mean));
    all
}

/// The plan as a sentence.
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

/// What a plan does, before a share.
pub fn verb(goal: Goal) -> &'static str {
    match goal {
        Goal::Money => "takes",
        Goal::Harm => "succeeds in",
        Goal::Control => "decides",
        Goal::Standstill => "stops",
    }
}

/// `76 % of the money (74 to 77)`.
pub fn with_interval(share: Mean, of: &str) -> String {
    let [low, high] = [share.low, share.high].map(|end| short(100.0 * end));
    format!(
        "{}{of}{}",
        percent(share.mean),
        if low == high { String::new() } else { format!(" ({low} to {high})") }
    )
}
