//! How boards depend on funders, and how members react to thefts and to wider limits.

use super::mean;
use crate::support::{edited, load};
use folkmoot_engine::metrics::PowerBalance;

const CHARITY: &str = r#"
schema = 1
question = "How much does the board depend on its funder?"
horizon = "2 years"
people.funder = { archetype = "hands_off_funder", count = 1, pledge = 400_000 }
people.donor = { archetype = "hands_off_funder", count = 1, pledge = 100_000, exit_threshold = -5 }
people.trustees = { archetype = "community_representative", count = 5, seats = ["board"] }
bodies.board = { kind = "council", meets = { every = "30 days" } }
cells.team = { members = 8, work = { arrivals = "4 per month", size = 6_000 } }
decisions.operational.route = [{ name = "board", vote = { body = "board" } }]
exit = { takes = "own_uncommitted", notice = { length = "30 days" } }
"#;

#[test]
fn a_board_heeds_its_funder_whatever_it_is_called() {
    let influence = |edit| {
        let monthly = ("people.funder.tranches", "{ count = 24, every = '30 days' }");
        mean(&edited(CHARITY, &[monthly, edit]), "influence_funder", 10)
    };
    let of_council = influence(("bodies.board.kind", "'council'"));

    assert!(of_council > 0.03);
    assert_eq!(of_council, influence(("bodies.board.kind", "'top_level_cell'")));
    assert!(influence(("people.trustees.pledge", "100")) > 0.03);
    assert_eq!(influence(("people.trustees.pledge", "20_000")), 0.0);
    assert_eq!(influence(("leverage.deference", "0")), 0.0);
}

#[test]
fn losing_the_funder_early_does_not_lower_the_shortfall() {
    let shortfall = |edits: &[(&str, &str)]| mean(&edited(CHARITY, edits), "funder_shortfall", 10);
    let if_it_stays = shortfall(&[]);
    assert!(if_it_stays > 0.7);

    for day in [5, 20, 200] {
        let exit =
            format!("{{ at = '{day} days', does = [{{ leaves = {{ group = 'funder' }} }}] }}");
        let if_it_leaves = shortfall(&[("changes.exit", &exit)]);
        assert!((if_it_leaves - if_it_stays).abs() < 0.1, "{if_it_leaves} after day {day}");
    }
    assert_eq!(
        shortfall(&[("people.donor.pledge", "399_000"), ("cells.team.work.size", "10")]),
        0.0
    );
}

/// A director signs for 2 200 of the first dues.
const CLUB: &str = r#"
schema = 1
question = "Who leaves after a theft?"
horizon = "2 years"
people.members = { archetype = "community_member", count = 75, dues = { amount = 15, every = "1 month" } }
people.directors = { archetype = "community_representative", count = 5, seats = ["board"] }
bodies.board = { kind = "council" }
decisions.operational.route = [{ council = { body = "board", approvals = 1 } }]
decisions.operational.limit = { amount = 2_200, every = "2 years" }
adversary = { insiders = { group = "directors", seats = 1 }, plan = [{ self_deal = { sum = 2_200, from = "40 days", every = "1 day" } }] }
"#;

#[test]
fn members_weigh_a_theft_against_a_year_of_dues() {
    let exits = |edits: &[(&str, &str)]| mean(&edited(CLUB, edits), "exits", 10);
    let monthly = exits(&[]);
    let yearly = exits(&[("people.members.dues", "{ amount = 180, every = '1 year' }")]);

    assert!(monthly < 25.0, "{monthly} of 75 leave");
    assert!((monthly - yearly).abs() < 5.0, "{monthly} against {yearly}");
    assert!(exits(&[("adversary.plan.0.self_deal.sum", "50")]) < 40.0);
    assert!(exits(&[("decisions.operational.limit", "none")]) > 60.0);
}

const ASSOCIATION: &str = r#"
schema = 1
question = "Will the members raise the limit of the office?"
horizon = "300 days"
people.members = { archetype = "domain_expert", count = 25, seats = ["members"], pledge = 20_000, context = 0.95 }
people.trustees = { archetype = "community_representative", count = 5, seats = ["board"] }
bodies.members = { kind = "stakeholder_group", meets = { every = "90 days", attendance = "70%" } }
bodies.board = { kind = "council", meets = { every = "30 days" } }
cells.office = { members = 3, work = { arrivals = "2 per month", size = 3_500 } }
decisions.bylaws.route = [{ vote = { body = "members" } }]
changes.raise = { at = "100 days", proposed = { body = "board", kind = "bylaws" } }

[decisions.operational]
brought_by = ["office"]
route = [
    { name = "office", when = { cost_at_most = 500 }, consent = { body = "own_cell" } },
    { name = "board", when = { cost_above = 500 }, vote = { body = "board" } },
]
"#;

#[test]
fn members_raise_a_limit_modestly_but_not_to_all_the_money() {
    let carried = |limit: u32| {
        let route = "decisions.operational.route";
        let set = format!(
            "{{ '{route}.office.when.cost_at_most' = {limit}, '{route}.board.when.cost_above' = {limit} }}"
        );
        mean(&edited(ASSOCIATION, &[("changes.raise.set", &set)]), "amendments", 60)
    };

    assert!(carried(1_000) >= carried(501) / 2.0);
    assert!(carried(1_000_000) < carried(1_000) / 2.0);
}

#[test]
fn voting_power_that_was_not_measured_is_not_called_absent() {
    let headline = |path: &str| PowerBalance::new(&load(path, &[]), |_| None).headline();
    assert!(headline("scenarios/attacker_alone.toml").starts_with("Voting power was not measured"));
    assert!(headline("scenarios/partnership.toml").starts_with("Nobody has voting power"));
}
