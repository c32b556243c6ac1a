//! The backstop: how soon a side can replace those who decide, and what is spent until then.

mod against_runs;
mod amends;
mod laws;
mod leaving;
mod reports;
mod sides;

use crate::engine::random::Choices;
use crate::support::edited;
use folkmoot_analysis::power::{Backstop, BackstopFigures, Replacement};

type Edits<'a> = &'a [(&'a str, &'a str)];

/// Five funders, and a board of four that approves €1 000 a day. Nobody elects the board.
const FUND: &str = r#"
schema = 1
question = "What can the funders do about the board?"
horizon = "2 years"
currency = "€"
people.funders = { archetype = "institutional_funder", count = 5, pledge = 200_000, seats = ["funders"] }
people.directors = { archetype = "core_team_member", count = 4, seats = ["board"] }
people.staff = { archetype = "core_team_member", count = 3, seats = ["staff"] }
bodies.funders = { kind = "stakeholder_group" }
bodies.board = { kind = "council" }
bodies.staff = { kind = "council" }
proposals.grants = { body = "staff", kind = "grant", pays = "at_once", arrivals = "1 per 10 days", size = 10_000 }
decisions.grant.route = [{ name = "board", vote = { body = "board", period = "7 days" } }]
decisions.motion.route = [{ name = "funders", vote = { body = "funders", period = "21 days" } }]
"#;

const ELECTED: Edits = &[
    ("people.directors.count", "12"),
    ("bodies.board.elected", "{ by = 'funders', seats = 4, ballot = 'block', term = '2 years' }"),
];

const MOTION: &str = "{ body = 'funders', kind = 'motion' }";

fn figures(text: &str, edits: Edits) -> BackstopFigures {
    let mut backstop = Backstop::of(&[&edited(text, edits)]).expect("the rules have a side");
    backstop.by_rule_set.remove(0)
}

/// Returns the words of both lines.
fn lines(text: &str, edits: Edits) -> [String; 2] {
    let backstop = Backstop::of(&[&edited(text, edits)]).expect("the rules have a side");
    [backstop.describe_replacement(0), backstop.by_rule_set[0].describe_spending()]
}

/// Returns a random variant of `FUND`. Its board is elected in two of three.
fn association(number: u64) -> String {
    let c = &mut Choices::of("random association", number);
    let mut edits = vec![
        ("people.funders.count", c.between(2, 9).to_string()),
        ("people.directors.count", c.between(7, 12).to_string()),
        ("proposals.grants.size", "{ lognormal = { median = 6_000, sigma = 0.7 } }".to_owned()),
    ];
    if !number.is_multiple_of(3) {
        let election = format!(
            "{{ by = 'funders', seats = {}, ballot = '{}', term = '{} days'{} }}",
            c.between(3, 5),
            c.pick(&["block", "single", "stv", "ranked"]),
            c.pick(&["90", "180", "360", "720"]),
            c.pick(&["", ", staggered = 2", ", staggered = 3"])
        );
        edits.push(("bodies.board.elected", election));
    }

    let board = c.pick(&[
        "{ name = 'board', vote = { body = 'board', period = '7 days' } }",
        "{ name = 'board', consent.body = 'board' }",
        "{ name = 'board', vote = { body = 'board', period = '7 days', majority.at_least = '2/3' } }",
    ]);
    let funders = c.pick(&[
        "",
        ", { when.cost_above = 10_000, vote = { body = 'funders', period = '7 days' } }",
        ", { when.cost_above = 5_000, optimistic = { body = 'funders', window = '7 days', \
         objections.seats = 2 } }",
    ]);
    edits.push(("decisions.grant.route", format!("[{board}{funders}]")));

    let edits: Vec<_> = edits.iter().map(|(path, value)| (*path, value.as_str())).collect();
    edited(FUND, &edits).resolved
}

#[test]
fn each_right_has_its_words_and_its_sum() {
    let elected = |more: Edits| lines(FUND, &[ELECTED, more].concat());
    let recall = ("bodies.board.elected.recall", "{ share = '> 50%', every = '30 days' }");
    let approval = ("decisions.grant.route.board.vote.body", "funders");

    assert_eq!(lines(FUND, &[approval]), ["not needed", "nothing"]);
    assert_eq!(lines(FUND, &[]), ["no such right in these rules", "€730 000"]);
    assert_eq!(lines(FUND, &[("bodies.board.removal", MOTION)])[0], "only after a theft");
    assert_eq!(elected(&[]), ["within two years, by election", "€730 000"]);
    assert_eq!(elected(&[recall]), ["within 30 days, by recall", "€30 000"]);
}

#[test]
fn a_minority_of_the_electors_cannot_replace_the_board() {
    // The funders stay the side, because they also approve the largest requests.
    let edits = [
        ("bodies.assembly", "{ kind = 'stakeholder_group' }"),
        ("bodies.board.elected.by", "assembly"),
        ("people.funders.count", "2"),
        ("people.funders.seats", "['funders', 'assembly']"),
        ("people.staff.seats", "['staff', 'assembly']"),
        (
            "decisions.grant.route.+",
            "{ name = 'large', when.cost_above = 50_000, vote = { body = 'funders', period = '7 days' } }",
        ),
    ];
    let outvoted = figures(FUND, &[ELECTED, &edits].concat());

    assert_eq!(outvoted.replacement, Replacement::TooFewVotes);
    assert_eq!(outvoted.days_to_replace, None);
}

#[test]
fn directors_who_pay_dues_are_not_named_among_those_who_can_replace_them() {
    let dues = "{ amount = 100, every = '1 month' }";
    let edits = [
        ("people.funders.dues", dues),
        ("people.directors.dues", dues),
        ("people.funders.pledge", "0"),
    ];
    let backstop = Backstop::of(&[&edited(FUND, &edits)]).expect("the rules have a side");

    assert_eq!(backstop.side, "the paying members");
}

#[test]
fn a_funding_round_counts_if_one_side_has_all_its_seats() {
    let round = |body: &str| {
        format!(
            "[{{ round = {{ body = '{body}', every = '90 days', budget = 1e6, by = 'greedy' }} }}]"
        )
    };
    let route = "decisions.grant.route";
    let mixed = ("people.funders.seats", "['funders', 'board']");

    assert_eq!(lines(FUND, &[(route, &round("funders"))]), ["not needed", "nothing"]);
    assert_eq!(lines(FUND, &[(route, &round("board"))])[0], "no such right in these rules");
    assert_eq!(lines(FUND, &[(route, &round("board")), mixed]), ["not computed"; 2]);
}

#[test]
fn money_that_is_pledged_to_a_wallet_pays_for_no_request_to_the_pool() {
    let city = "{ archetype = 'institutional_funder', count = 1, pledge = 500_000, seats = ['funders'], pays_into = 'funders' }";
    let edits = [
        ("people.funders.pledge", "10_000"),
        ("bodies.funders.wallet", "{ amount = 0 }"),
        ("people.city", city),
    ];
    assert_eq!(lines(FUND, &edits)[1], "€50 000");
}
