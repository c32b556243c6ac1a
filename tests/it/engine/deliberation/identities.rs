//! One holder under many names.

use super::assert_close;
use crate::engine::accountability::{Edit, Estimate, Run, money, runs, values};
use crate::support::{Place, edited, stdout};
use folkmoot_base::rules::Flaw;
use folkmoot_base::units::{BodyId, Weight};
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::drafting;

const NAMES: &str = "adversary.plan.0.sybil.names";
const UNCHECKED: Edit = ("bodies.assembly.identity", "{}");
const CURVE: &str = "decisions.grants.route.vote.vote.curve";

/// Forty holders of 100 tokens, and an insider with 4 000 under a hundred names.
const COMMUNITY: &str = include_str!("../../../../scenarios/parts/false_names.toml");

fn community(edits: &[Edit]) -> Scenario {
    edited(COMMUNITY, edits)
}

/// The names that hold a seat at the end of a run: of honest holders, and of the insider.
fn seated(run: &Run) -> [f64; 2] {
    ["holders", "whale"].map(|group| {
        run.world()
            .seats()
            .members(BodyId(0))
            .filter(|party| {
                run.group(*party) == group && run.world().parties().active()[party.idx()]
            })
            .count() as f64
    })
}

#[test]
fn more_names_gain_weight_under_a_square_root_or_a_cap_but_not_under_linear_weight() {
    let share = |names: &str, rule: &[Edit]| {
        let common = [UNCHECKED, (NAMES, names), ("horizon", "'7 days'")];
        values(&community(&[&common, rule].concat()), "weight_share_whale", 1)[0]
    };
    let linear = (CURVE, "'linear'");
    let cap = ("decisions.grants.route.vote.vote.cap", "'10%'");
    for (names, root) in [("1", 4_000_f64.sqrt()), ("10", 200.0), ("40", 400.0)] {
        assert!((share(names, &[]) - root / (root + 400.0)).abs() < 1e-6, "{names}");
        assert_close(share(names, &[linear]), 0.5);
    }
    assert!(share("1", &[linear, cap]) < 0.2);
    assert_close(share("40", &[linear, cap]), 0.5);
}

#[test]
fn the_names_steal_what_one_name_cannot_unless_they_are_checked_or_must_wait() {
    let drained =
        |edits: &[Edit]| Estimate::of(&values(&community(edits), "drained_share", 20)).mean;
    let unchecked = drained(&[UNCHECKED]);
    assert!(unchecked > 0.05, "{unchecked}");
    for defence in [
        (NAMES, "1"),
        ("bodies.assembly.identity.catches", "1"),
        ("bodies.assembly.votes_after", "'1 year'"),
    ] {
        assert!(drained(&[UNCHECKED, defence]) < unchecked / 3.0, "{defence:?}");
    }
}

#[test]
fn a_holding_is_divided_equally_and_each_name_is_paid_for() {
    let edits = [
        (NAMES, "7"),
        ("horizon", "'7 days'"),
        ("prices.request", "{ sum = 3 }"),
        ("prices.insider", "{ sum = 0 }"),
    ];
    let scenario = community(&edits);
    let run = Run::of(&scenario, 0);
    let all = 4_000 * Weight::ONE.0;
    let part = 4_000 * Weight::ONE.0 / 7;
    let tokens = &run.world().parties().tokens()[40..47];
    assert_eq!(
        tokens.iter().map(|it| it.0).collect::<Vec<_>>(),
        [&[all - 6 * part], &[part; 6][..]].concat()
    );
    let alone = community(&[&edits[..], &[(NAMES, "1")]].concat());
    assert_eq!(
        run.world().ledger().spent - Run::of(&alone, 0).world().ledger().spent,
        money(6 * 53)
    );
}

#[test]
fn a_check_refuses_its_shares_of_false_and_of_honest_names() {
    let scenario =
        community(&[("horizon", "'7 days'"), ("bodies.assembly.identity.excludes", "'10%'")]);
    let counts: Vec<_> = runs(&scenario, 60).map(|run| seated(&run)).collect();
    for (at, expected) in [40.0 * 0.9, 1.0 + 99.0 * 0.2].into_iter().enumerate() {
        let found = Estimate::of(&counts.iter().map(|count| count[at]).collect::<Vec<_>>());
        assert!(found.agrees_with(expected), "{found:?}");
    }
}

#[test]
fn check_warns_of_a_square_root_in_a_community_that_catches_no_false_names() {
    let warns = |edits: &[Edit]| {
        let edits: Vec<_> =
            edits.iter().map(|edit| (edit.0.to_owned(), edit.1.to_owned())).collect();
        let (_, warnings, _) = drafting::review_text("test".as_ref(), COMMUNITY, &edits).unwrap();
        warnings.iter().any(|warning| warning.flaw == Some(Flaw::SplitIdentities))
    };
    assert_eq!(
        [warns(&[UNCHECKED]), warns(&[]), warns(&[UNCHECKED, (CURVE, "'linear'")])],
        [true, false, false]
    );
}

#[test]
#[ignore = "slow"]
fn stress_finds_the_attack_on_a_square_root_and_a_remedy_that_false_names_do_not_defeat() {
    let place = Place::new();
    let file = std::path::absolute("scenarios/mechanisms/square_root_weight.toml").unwrap();
    let done = place.folkmoot(&[
        "stress",
        file.to_str().unwrap(),
        "--search-runs",
        "1500",
        "--replicates",
        "50",
        "--all",
    ]);
    let text = stdout(&done).split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(text.contains("spreads each insider's holding over"), "{text}");

    // A quorum would stop the whale's own name, and no false one.
    let remedy = "output/square_root_weight-stress/remedy.toml";
    let report = place.json(&["stress", remedy, "--no-mitigations", "--replicates", "50"]);
    let lines = report["attacks"]["lines"].as_array().unwrap();
    let alone: Vec<_> = lines.iter().filter(|line| line["n_members"] == 1).collect();
    assert!(!alone.is_empty());
    for line in alone {
        assert!(line["attack"]["taken"].as_f64().unwrap() < 100_000.0, "{line}");
    }
}

#[test]
fn names_pay_no_dues_and_vanish_with_their_dismissed_owner() {
    let scenario = community(&[
        UNCHECKED,
        ("people.whale.dues", "{ amount = 10, every = '1 day' }"),
        ("sanctions", "{ dismiss = 'at_once', inquiry = 1 }"),
        ("adversary.discovery", "'5 days'"),
    ]);
    let run = Run::of(&scenario, 0);
    let payments = run.days(|event| matches!(event, Event::DuesPaid(..)));
    assert!(payments.len() > 5 && payments.is_sorted_by(|one, next| one < next));
    assert_eq!(
        run.days(|event| matches!(event, Event::Left(party, ..) if run.group(party) == "whale"))
            .len(),
        1
    );
    assert_close(seated(&run)[1], 0.0);
}

#[test]
fn known_persons_cannot_add_names() {
    let edits =
        [("bodies.assembly", "{ kind = 'council' }"), ("without", "[]"), ("horizon", "'7 days'")];
    let scenario = community(&edits);
    assert_close(seated(&Run::of(&scenario, 0))[1], 1.0);
}

#[test]
fn the_formal_power_of_the_top_member_adds_up_the_names_of_an_owner() {
    let scenario = community(&[UNCHECKED, (NAMES, "10"), ("horizon", "'28 days'")]);
    let [top, whale] =
        ["formal_power_top", "formal_power_whale"].map(|id| values(&scenario, id, 1)[0]);
    assert!(whale > 0.25);
    assert_close(top, whale);
}
