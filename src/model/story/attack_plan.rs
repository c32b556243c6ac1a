//! Describes the adversary's plan, using each move's own text.

use super::words::{count, weight};
use crate::attack::{Move, Wording};
use crate::scenario::Scenario;
use folkmoot_base::format;

/// Who the insiders are, and what each move does; `None` where nobody attacks.
pub fn plan_in_words(scenario: &Scenario) -> Option<(String, Vec<String>)> {
    let adversary = scenario.organisation.adversary.as_ref()?;
    let (group, seats) = adversary.insiders;
    let people = scenario.people(group.idx());
    let who = match scenario.groups[group.idx()].count {
        1 => format!("the {people}"),
        2 if seats == 2 => format!("both of the {people}"),
        all if all == seats => format!("all {} of the {people}", count(all)),
        _ => format!("{} of the {people}", count(seats)),
    };
    let recruits = adversary.plan.iter().any(|step| matches!(step, Move::Recruit(recruit) if recruit.if_left.is_none()));
    let with = if recruits { " with accomplices" } else { "" };
    let wording = Wording {
        money: &|amount| format::money(&scenario.currency, amount),
        votes: &|tokens| weight(tokens, scenario.per_token),
        called: &|name| scenario.called(name),
    };
    Some((who + with, adversary.plan.iter().map(|step| step.told(&wording)).collect()))
}
