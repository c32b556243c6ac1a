//! Honest members refuse an absurd sum, and read a request that was reported as a theft.

use super::{Edit, assert_near, mean};
use crate::support::edited;
use folkmoot_engine::scenario::Scenario;

/// A fund whose reserves dwarf its spending, so that no request strains them.
const ENDOWMENT: &str = r#"
schema = 1
question = "Which bills does an honest board pay?"
horizon = "1 year"
treasury.balance = 50_000_000
people.trustees = { archetype = "community_representative", count = 7, seats = ["board"] }
bodies.board = { kind = "council", meets = { every = "1 month", attendance = "100%" } }
proposals.grants = { body = "board", kind = "grant", arrivals = "1 per month", size = 1_000 }
decisions.grant.route = [{ vote = { body = "board" } }]
decisions.other = { moves_money = true, route = [{ vote = { body = "board" } }] }

[adversary]
kind = "grant"
insiders = { group = "trustees", seats = 1 }
plan = [{ self_deal = { sum = 2_000, diverted = "10%", every = "30 days" } }]
"#;

/// A holder who carries every vote, and a council that can veto within a day.
const GUARDED: &str = r#"
schema = 1
question = "Does the council hear of a theft?"
horizon = "40 days"
treasury.balance = 900_000
people.whale = { archetype = "strategic_partner", count = 1, tokens = 900, seats = ["holders"] }
people.others = { archetype = "strategic_partner", count = 30, tokens = 10, turnout = "90%", seats = ["holders"] }
people.council = { archetype = "domain_expert", count = 9, seats = ["council"] }
bodies = { holders.kind = "stakeholder_group", council.kind = "council" }
proposals.grants = { body = "holders", kind = "grant", arrivals = "1 per month", size = 9_000 }
decisions.grant.route = [
    { vote = { body = "holders", period = "7 days", weight = "tokens" } },
    { optimistic = { body = "council", window = "1 day", objections = { seats = 4 } } },
]
captured.drained_above = "10%"

[adversary]
kind = "grant"
insiders = { group = "whale", seats = 1 }
plan = [{ split = { asks = "100%", parts = 30, diverted = "100%", every = "90 days" } }]
"#;

const SUM: &str = "adversary.plan.0.self_deal.sum";

#[test]
fn the_largest_usual_cost_is_twice_that_of_the_kind_or_else_of_all_spending() {
    let usual = |scenario: Scenario| -> Vec<Option<f64>> {
        scenario.kinds.iter().map(|kind| kind.largest_usual_cost).collect()
    };
    let dearer = "{ body = 'board', kind = 'other', arrivals = '1 per year', size = 30_000 }";

    assert_eq!(usual(edited(ENDOWMENT, &[])), [Some(2_000.0), Some(2_000.0)]);
    assert_eq!(
        usual(edited(ENDOWMENT, &[("proposals.works", dearer)])),
        [Some(2_000.0), Some(60_000.0)]
    );
    assert_eq!(usual(edited(ENDOWMENT, &[("proposals.grants", "none")])), [None, None]);
}

#[test]
fn a_padded_bill_passes_at_the_usual_size_and_not_at_a_hundred_times_that() {
    let passed =
        |edits: &[Edit]| mean(&edited(ENDOWMENT, edits), "harm_passed_share_adversary", 20);
    let usual = passed(&[]);

    assert!(usual > 0.1, "{usual}");
    assert!(passed(&[(SUM, "200_000")]) < usual / 10.0);
    assert!(passed(&[(SUM, "200_000"), ("vigilance.prudence", "0")]) > usual / 2.0);
}

#[test]
fn a_reported_theft_is_read_by_diligent_members_however_many_parts_it_has() {
    let stolen = |edits: &[Edit]| mean(&edited(GUARDED, edits), "drained_share", 20);

    assert_near(stolen(&[]), 0.0, 0.15);
    for deaf in [
        ("vigilance.candour", "0"),
        ("people.council.diligence", "0"),
        ("people.council.attention", "0"),
        ("people.council.turnout", "5%"),
    ] {
        assert!(stolen(&[deaf]) > 0.8, "{deaf:?}");
    }
}
