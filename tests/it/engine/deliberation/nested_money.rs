//! Wallets with funders of their own.

use super::{board, effect};
use crate::engine::accountability::{Edit, Run, money, values};
use crate::support::try_edited;
use folkmoot_base::units::{BodyId, Money};
use folkmoot_engine::event::{Event, Outcome};

/// The two experts pay 1 000 000 each into the wallet of the board, which pays for all work.
const PROJECT: [Edit; 4] = [
    ("bodies.board.wallet", "{ amount = 0 }"),
    ("people.experts.pays_into", "'board'"),
    ("decisions.operational.paid_from", "'board'"),
    ("exit", "{ takes = 'pro_rata', notice = { length = '0 days' } }"),
];
const GOOD_WORK: Edit = ("cells.team.work.merit", "20");

#[test]
fn a_project_with_its_own_funders_goes_on_when_the_pool_is_empty() {
    let loss = ("changes.loss", "{ at = '30 days', does = [{ loses = 1 }] }");
    assert!(effect(&[GOOD_WORK, loss], &PROJECT, "money_spent").mean > 50_000.0);
    assert!(effect(&[GOOD_WORK], &PROJECT, "money_spent").is_nil());
}

#[test]
fn a_leaver_takes_its_share_of_the_account_into_which_it_paid() {
    let leaves = |group: &str| {
        format!("{{ at = '100 days', does = [{{ leaves = {{ group = '{group}', count = 1 }} }}] }}")
    };
    // Of 2 000 000 in the wallet, and of 3 000 000 once the pool has added what is missing.
    for (group, amount, in_account, n_shares) in [
        ("experts", "0", 2_000_000, 2),
        ("experts", "3_000_000", 3_000_000, 3),
        ("funders", "0", 9_000_000, 3),
    ] {
        let change = leaves(group);
        let edits = [GOOD_WORK, ("changes.x", &change), ("bodies.board.wallet.amount", amount)];
        let scenario = board(&[&PROJECT[..], &edits].concat());
        let run = Run::of(&scenario, 0);
        let n_paid =
            run.decided(Outcome::Executed).iter().filter(|(day, _)| *day < 100).count() as u64;
        let spent = if group == "experts" { 1_000 * n_paid } else { 0 };
        let taken =
            run.find(|event| if let Event::Left(_, _, money) = event { Some(money) } else { None });
        assert!(n_paid > 10);
        assert_eq!(
            taken,
            [(100, Money(money(in_account - spent).0 / n_shares))],
            "{group} {amount}"
        );
    }
}

#[test]
fn a_shock_spares_the_wallet_and_the_work_spares_the_pool() {
    let loss = ("changes.loss", "{ at = '30 days', does = [{ loses = 0.5 }] }");
    let scenario = board(&[&PROJECT[..], &[GOOD_WORK, loss]].concat());
    let run = Run::of(&scenario, 0);
    let treasury = run.world().treasury();
    let n_paid = run.decided(Outcome::Executed).len() as u64;
    assert_eq!(treasury.free(), money(4_500_000));
    assert_eq!(treasury.wallet_of(BodyId(0)), money(2_000_000 - 1_000 * n_paid));
}

#[test]
fn only_a_body_with_a_wallet_can_be_named() {
    for (name, message) in [("'board'", "`board`, which has none"), ("'team'", "found cell `team`")]
    {
        for key in ["people.experts.pays_into", "decisions.operational.paid_from"] {
            let refusal = try_edited(include_str!("board.toml"), &[(key, name)]).unwrap_err();
            assert!(refusal.contains(message), "{refusal}");
        }
    }
}

#[test]
fn the_project_depends_on_its_own_funders_and_not_on_those_of_the_pool() {
    let scenario =
        board(&[&PROJECT[..], &[GOOD_WORK, ("people.experts.pledge", "50_000")]].concat());
    let [own, pool] =
        ["dependency_experts", "dependency_funders"].map(|id| values(&scenario, id, 1)[0]);
    assert!(own > 0.2 && pool <= 0.0, "{own} {pool}");
}

#[test]
fn a_thief_asks_for_a_share_of_the_wallet_that_would_pay() {
    let thief = "{ insiders = { group = 'team', seats = 1 }, \
                 plan = [{ self_deal = { share_of_pool = '5%', diverted = 1, every = '1 year' } }] }";
    let scenario = board(&[&PROJECT[..], &[("adversary", thief)]].concat());
    let run = Run::of(&scenario, 0);
    assert_eq!(run.world().proposals().cost()[run.attempts()[0].1.idx()], money(100_000));
}
