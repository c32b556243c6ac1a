//! Describes the adversary's plan, using each move's own text.

use super::words::{count, weight};
use crate::attack::{Move, Pick, Wording, recruit::Recruit};
use crate::scenario::{Adversary, ChangeSet, Scenario};
use folkmoot_base::format;
use folkmoot_base::units::ChangeId;

const WITH_ACCOMPLICES: &str = " with accomplices";

/// Who the insiders are, and what each move does; `None` where nobody attacks.
pub fn plan_in_words(scenario: &Scenario) -> Option<(String, Vec<String>)> {
    let adversary = scenario.organisation.adversary.as_ref()?;
    let (people, size) = scenario.insider_pool()?;
    let seats = adversary.insiders.1;
    let who = match size {
        _ if seats == 0 => format!("newcomers to the {people}"),
        1 => format!("the {people}"),
        2 if seats == 2 => format!("both of the {people}"),
        all if all == seats => format!("all {} of the {people}", count(all)),
        _ => format!("{} of the {people}", count(seats)),
    };
    let who = match adversary.office {
        Some(office) if seats > 0 && office.successors => format!("{who} of the day"),
        Some(_) if seats > 0 => format!("{who} first in office"),
        _ => who,
    };
    let with = if first_recruits(adversary).next().is_some() { WITH_ACCOMPLICES } else { "" };
    // A move that follows a limit follows the amended one.
    let amendments = (0..scenario.changes.len()).filter(|at| scenario.changes[*at].is_attack);
    let amended = scenario.version_under(
        amendments.fold(ChangeSet::default(), |set, at| set.with(ChangeId::at(at), true)),
    );
    let adversary = amended
        .and_then(|version| scenario.version(version).organisation.adversary.as_ref())
        .unwrap_or(adversary);
    let told = |wording: &Wording| adversary.plan.iter().map(|step| step.told(wording)).collect();
    Some((who + with, with_wording(scenario, told)))
}

/// Names the insiders and their first recruits: `the director and two of the board`.
#[doc(hidden)]
pub fn ring_in_words(scenario: &Scenario) -> Option<String> {
    let (who, _) = plan_in_words(scenario)?;
    let recruits = first_recruits(scenario.organisation.adversary.as_ref()?);
    let recruits =
        with_wording(scenario, |wording| recruits.map(|it| it.who(wording)).collect::<Vec<_>>());
    let insiders = who.trim_end_matches(WITH_ACCOMPLICES).to_owned();
    Some(format::list(&[vec![insiders], recruits].concat()))
}

/// Returns the recruitments that do not wait for a need.
fn first_recruits(adversary: &Adversary) -> impl Iterator<Item = &Recruit> {
    adversary.plan.iter().filter_map(|step| match step {
        Move::Recruit(recruit) if recruit.if_left.is_none() => Some(recruit),
        _ => None,
    })
}

fn with_wording<T>(scenario: &Scenario, words: impl FnOnce(&Wording) -> T) -> T {
    words(&Wording {
        money: &|amount| format::money(&scenario.currency, amount),
        votes: &|tokens| weight(tokens, scenario.per_token),
        called: &|name| scenario.called(name),
    })
}

/// Says who the insiders are and how they are chosen: `one of the staff, drawn by lot in each run`;
/// `None` where nobody attacks.
pub fn describe_insiders(scenario: &Scenario) -> Option<String> {
    let adversary = scenario.organisation.adversary.as_ref()?;
    let (_, size) = scenario.insider_pool()?;
    let seats = adversary.insiders.1;
    let choice = match adversary.pick {
        _ if seats == 0 || seats >= size => "",
        None => ", drawn by lot in each run",
        Some(Pick::Cheapest) => ", picked for having the least to lose",
        Some(Pick::Richest) => ", picked for the largest pledges and holdings",
        Some(Pick::First) => ", picked in seat order",
    };
    let succession = adversary.office.map_or("", |office| if office.successors {
"; when the office changes hands, the former holder stops taking part and the adversary buys the successor"
} else {
"; when the office changes hands, the first holder remains an insider and the successor is honest"
});
    Some(plan_in_words(scenario)?.0 + choice + succession)
}
