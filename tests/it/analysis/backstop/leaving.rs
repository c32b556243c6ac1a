//! Whether an outvoted funder can leave in time: the rules' answer against a theft in the engine.

use super::Edits;
use crate::engine::accountability::values;
use crate::support::edited;
use folkmoot_base::units::Money;
use folkmoot_explain::leaving::Grace;

/// Six of ten equal partners vote themselves nine tenths of the money.
const PARTNERS: &str = r#"
schema = 1
question = "Can the outvoted leave before the money goes?"
horizon = "1 year"
people.partners = { archetype = "institutional_funder", count = 10, seats = ["partners"], pledge = 100_000, attention = "1 per day" }
bodies.partners = { kind = "stakeholder_group" }
cells.builders = { members = 4, work = { arrivals = "1 per year", size = 1_000 } }
decisions.operational.route = [
    { name = "vote", vote = { body = "partners", period = "7 days", majority = { above_of_all = "50%" } } },
    { name = "grace", timelock = { delay = "14 days" } },
]
exit = { takes = "pro_rata", notice = { length = "14 days" } }
adversary.insiders = { group = "partners", seats = 6 }
adversary.plan = [{ self_deal = { share_of_pool = "90%", diverted = "100%", from = "30 days", every = "1 year" } }]
captured.drained_above = "10%"
"#;

const DELAY: &str = "decisions.operational.route.grace.timelock.delay";
const HELD: (&str, &str) = ("decisions.operational.route.grace.timelock.held_by_protest", "true");

/// Checks that the rules promise a way out exactly if the outvoted save their money in the runs,
/// and returns whether they do.
fn escapes(edits: Edits) -> bool {
    let scenario = edited(PARTNERS, edits);
    let grace = Grace::of(&scenario.kinds[0].route, Money(900_000 * Money::MAJOR));
    let is_promised = grace.and_then(|it| it.escape(&scenario)).is_some();

    let stolen = values(&scenario, "drained_share", 4).into_iter().fold(1.0, f64::min);
    assert_eq!(is_promised, stolen < 0.75, "{edits:?}: {stolen} is stolen");
    is_promised
}

fn days(n_days: u32) -> String {
    format!("{n_days} days")
}

#[test]
fn a_notice_must_end_a_day_before_the_payment() {
    for notice in [1, 3, 14, 30] {
        for delay in [notice, notice + 1] {
            let edits = [("exit.notice.length", &*days(notice)), (DELAY, &days(delay))];
            assert_eq!(escapes(&edits), delay > notice);
        }
    }
    assert!(!escapes(&[(DELAY, "30 days"), ("exit.takes", "nothing")]));
}

#[test]
fn a_fork_is_in_time_if_it_is_short_or_holds_the_payment() {
    let fork = ("exit.fork", "{ above = '20%', window = '7 days' }");

    assert!(escapes(&[fork, (DELAY, "8 days")]));
    assert!(!escapes(&[fork, (DELAY, "7 days")]));
    assert!(escapes(&[fork, (DELAY, "2 days"), HELD]));
}

#[test]
fn a_protest_helps_only_if_it_holds_the_payment() {
    let protest = ("protest", "{ body = 'partners', first_seal = '5%', second_seal = '30%' }");
    let tokens = ("people.partners.tokens", "100");
    let with = |more: Edits| escapes(&[&[protest, (DELAY, "3 days")], more].concat());

    assert!(!with(&[tokens]));
    assert!(!with(&[HELD]), "a protest counts tokens");
    assert!(with(&[tokens, HELD]));
    assert!(with(&[tokens, HELD, ("exit.notice.length", "200 days")]));
}
