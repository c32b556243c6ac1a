//! Formats numbers, names and enums for use in sentences.

use folkmoot_base::format;
pub use folkmoot_base::format::{joined, list};
use folkmoot_base::rules::choice::Mark;
use folkmoot_base::rules::dual_governance::machine::State;
use folkmoot_base::rules::optimistic::Ground;
pub use folkmoot_base::text::{count, counted, number};
use folkmoot_base::units::{Clock, Money, Tick, Ticks, Weight};
use folkmoot_engine::control::by_body::payment_per_member;
use folkmoot_engine::event::{Means, Outcome, Reason};
use folkmoot_engine::scenario::Scenario;

/// The most names that a sentence lists; more are counted instead.
const MAX_LISTED_NAMES: usize = 4;

/// Returns a verb phrase for how a ballot marks a proposal. `s` is the verb's ending: `s` for one
/// voter, empty for several.
pub fn mark(mark: Mark, s: &str) -> String {
    match mark {
        Mark::PassedOver => format!("prefer{s} others"),
        Mark::Named => format!("choose{s} it"),
        Mark::Place(place) => format!("put{s} it in place {place}"),
        Mark::Points(points) => format!("give{s} it {}", counted(points.into(), "point")),
        Mark::Part(thousandths) => {
            format!("give{s} it {} percent of a ballot", number(f64::from(thousandths) / 10.0))
        }
    }
}

/// Describes the state of a protest in a clause.
pub fn protest(state: State) -> &'static str {
    match state {
        State::Normal => "it is over",
        State::VetoSignalling => "members signal, and nothing is carried out",
        State::VetoSignallingDeactivation => "it seems to be over",
        State::VetoCooldown => "what was decided before it is carried out",
        State::RageQuit => "those who protest leave",
    }
}

/// Formats an amount in major units with grouped thousands: `18 000`. An amount below a hundred
/// keeps its hundredths.
pub fn money(amount: Money) -> String {
    format::money("", amount)
}

/// Formats an amount as a rule states it, to the hundredth: `€499 999.99`.
pub fn exact_money(currency: &str, amount: Money) -> String {
    format::exact_money(currency, amount)
}

/// Formats a weight as a number of votes, at `per_vote` units a vote. Fewer than a hundred votes
/// keep up to two decimals.
pub fn weight(weight: Weight, per_vote: f64) -> String {
    let votes = weight.0 as f64 / per_vote;
    format::trimmed(votes, if votes < 100.0 { 2 } else { 0 })
}

/// Words a number of people, with `nobody` for 0.
pub fn people(n: u32) -> String {
    if n == 0 { "nobody".to_owned() } else { count(n) }
}

/// Words how often something happened: `never`, `once`, `three times`.
pub fn times(n: u32) -> String {
    match n {
        0 => "never".to_owned(),
        1 => "once".to_owned(),
        _ => format!("{} times", count(n)),
    }
}

/// Formats a duration in days: `3 days`.
pub fn length(clock: Clock, length: Ticks) -> String {
    format::with_noun(format::trimmed(clock.days(length), 2), "day")
}

/// Returns whether a group's name takes no article: it is capitalised, and belongs to a single
/// funder, such as `Northtown`.
pub fn has_proper_name(scenario: &Scenario, key: &str) -> bool {
    let Some(at) = scenario.groups.iter().position(|group| group.name == key) else { return false };
    scenario.groups[at].count == 1
        && payment_per_member(scenario)[at] > 0.0
        && !scenario.people(at).starts_with(char::is_lowercase)
}

/// Words a delay: `the same day` or `after 3 days`.
pub fn after(clock: Clock, time: Ticks) -> String {
    if time == Ticks(0) {
        "the same day".to_owned()
    } else {
        format!("after {}", length(clock, time))
    }
}

/// Formats a tick as the number of its day, counted from 0.
pub fn day(clock: Clock, at: Tick) -> String {
    number(clock.days(at.since(Tick(0))))
}

/// Lists up to four names, and counts more with the noun `what`: `five members`.
pub fn few(names: &[String], what: &str) -> String {
    if names.len() <= MAX_LISTED_NAMES {
        list(names)
    } else {
        counted(u32::try_from(names.len()).unwrap_or(u32::MAX), what)
    }
}

/// Returns the words for the ground of an objection.
pub fn ground(ground: Ground) -> &'static str {
    match ground {
        Ground::OffPurpose => "off purpose",
        Ground::OverBudget => "over budget",
        Ground::SelfDealing => "self-dealing",
        Ground::TooRisky => "too risky",
        Ground::LowValue => "of low value",
        Ground::PrivateInterest => "against its interest",
    }
}

/// Returns a proposal's outcome as a participle, such as `carried out`.
pub fn outcome(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Executed => "carried out",
        Outcome::Unfunded => "accepted without money for it",
        Outcome::Rejected => "rejected",
        Outcome::Lapsed => "lapsed",
        Outcome::Withdrawn => "withdrawn",
    }
}

/// Returns a motion's outcome in words that can follow `is`.
pub(super) fn motion_outcome(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Executed | Outcome::Unfunded => "carried",
        Outcome::Lapsed => "left to lapse",
        Outcome::Rejected | Outcome::Withdrawn => self::outcome(outcome),
    }
}

/// Returns a member's main reason for leaving, as a clause that can follow `because`.
pub fn reason(reason: Reason) -> &'static str {
    match reason {
        Reason::Disappointed => "the results are disappointing",
        Reason::Estranged => "it disagrees with the organisation's position",
        Reason::Contagion => "others left",
        Reason::Impunity => "a known thief is still in office",
        Reason::Run => "it fears that earlier leavers will take all the money",
        Reason::Arrears => "its membership lapses over unpaid dues",
        Reason::Turnover => "it moves on for personal reasons",
        Reason::Planned => "a change sends it away",
        Reason::Expelled => "it was expelled",
        Reason::Dismissed => "it was dismissed",
    }
}

/// Describes the condition by which the organisation counts as captured.
pub fn means(means: Means) -> &'static str {
    match means {
        Means::Harm => "a harmful proposal of the adversary's was carried out",
        Means::Control => "the adversary was decisive in most decisions of the period",
        Means::Drain => "too much of the money was diverted",
    }
}

/// Names the decisions of a kind, given its display name: `operational decisions`, `decisions on
/// grants`.
pub fn decisions(kind: &str) -> String {
    match kind {
        _ if kind.contains("decisions") => kind.to_owned(),
        _ if kind.ends_with("request") => format!("{kind}s"),
        _ if kind.ends_with('s') => format!("decisions on {kind}"),
        _ => format!("{kind} decisions"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_read_as_people_write_them() {
        for (hundredths, text) in [
            (0, "0"),
            (5, "0.05"),
            (9_950, "99.50"),
            (10_050, "101"),
            (1_800_000, "18 000"),
            (123_456_789, "1 234 568"),
        ] {
            assert_eq!(money(Money(hundredths)), text);
        }
    }

    #[test]
    fn votes_are_exact_where_they_are_few() {
        for (millionths, text) in [
            (0, "0"),
            (1_500_000, "1.5"),
            (5_999_999, "6"),
            (99_990_000, "99.99"),
            (1_234_000_000, "1 234"),
        ] {
            assert_eq!(weight(Weight(millionths), 1e6), text);
        }
    }

    #[test]
    fn counts_are_words_until_they_are_long() {
        assert_eq!(
            [0, 1, 2, 12, 13].map(|n| counted(n, "objection")),
            [
                "no objections",
                "one objection",
                "two objections",
                "twelve objections",
                "13 objections"
            ]
        );
        assert_eq!((people(0), people(3)), ("nobody".to_owned(), "three".to_owned()));
    }

    #[test]
    fn few_are_named_and_many_counted() {
        let names = |n: usize| (1..=n).map(|k| format!("core {k}")).collect::<Vec<String>>();
        assert_eq!(few(&names(0), "party"), "nobody");
        assert_eq!(few(&names(1), "member"), "core 1");
        assert_eq!(few(&names(3), "member"), "core 1, core 2 and core 3");
        assert_eq!(few(&names(5), "member"), "five members");
    }

    #[test]
    fn days_have_the_digits_that_they_need() {
        let hours = Clock { tick_ms: 6 * 3_600_000 };
        assert_eq!((day(hours, Tick(4)), day(hours, Tick(5))), ("1".to_owned(), "1.25".to_owned()));
        assert_eq!(
            (length(hours, Ticks(4)), length(hours, Ticks(12))),
            ("1 day".to_owned(), "3 days".to_owned())
        );
    }
}
