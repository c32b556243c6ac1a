//! Exhaustive tests of exits: in any order and number, leavers never get what belongs to those who
//! stay.

use super::explore;
use crate::rules::exit::{self, Exit, PaidOut, Window, part_of};
use crate::rules::fork::Fork;
use crate::units::{Money, Tick, Ticks};

#[test]
fn no_fork_takes_more_than_its_part() {
    for (supply, in_escrow) in
        (0..8_u128).flat_map(|supply| (0..=supply).map(move |escrow| (supply, escrow)))
    {
        for (threshold_bps, treasury) in [0, 2_000, 5_000, 10_000]
            .into_iter()
            .flat_map(|bps| (0..20_u128).map(move |t| (bps, t)))
        {
            let fork = Fork { adjusted_supply: supply, in_escrow, threshold_bps };
            let sent = fork.sent(treasury);
            assert!(
                sent * supply.max(1) <= treasury * in_escrow,
                "who stays is no poorer for it: {fork:?} {treasury}"
            );
            assert_eq!(
                fork.executable(),
                in_escrow > supply * u128::from(threshold_bps) / 10_000,
                "{fork:?}"
            );
            assert!(threshold_bps < 10_000 || !fork.executable());
        }
    }
}

/// Three members with these shares, and what is in the bank: all orders of leaving, with all or a
/// part of the shares.
#[test]
fn every_order_of_ragequits_leaves_the_rest_their_part() {
    let start = ([3_u128, 2, 1], 17);
    let worth =
        |shares: &[u128; 3], bank: u128, own: u128| bank * own / shares.iter().sum::<u128>().max(1);

    let next = |(shares, bank): &([u128; 3], u128)| {
        let total: u128 = shares.iter().sum();
        let mut reached = Vec::new();
        for (who, burnt) in (0..3).flat_map(|who| (1..=shares[who]).map(move |burnt| (who, burnt)))
        {
            let paid = part_of(*bank, burnt, total);
            assert!(paid <= *bank && paid * total <= bank * burnt, "no more than its part");
            let mut after = (*shares, bank - paid);
            after.0[who] -= burnt;
            for stays in 0..3 {
                let kept = worth(&after.0, after.1, after.0[stays]);
                assert!(
                    stays == who || kept >= worth(shares, *bank, shares[stays]),
                    "who stays is no poorer: {shares:?} {after:?}"
                );
            }
            assert!(after.0.iter().sum::<u128>() > 0 || after.1 == 0, "the last one takes all");
            reached.push(after);
        }
        reached
    };

    assert!(explore(start, next) >= 4 * 3 * 2);
}

/// All claims of three who leave on one day: together they get no more than there is, and nobody
/// more than it claims.
#[test]
fn a_day_of_leavers_is_paid_from_what_is_free() {
    for free in 0..12_u64 {
        for code in 0..6_u64.pow(3) {
            let claims = [code % 6, code / 6 % 6, code / 36].map(Money);
            let total: u64 = claims.iter().map(|claim| claim.0).sum();
            for rule in [PaidOut::Batch, PaidOut::FirstCome] {
                let mut paid = claims;
                exit::settle(rule, Money(free), &mut paid);
                let sum: u64 = paid.iter().map(|paid| paid.0).sum();
                assert!(
                    paid.iter().zip(&claims).all(|(paid, claim)| paid <= claim) && sum <= free,
                    "{rule:?} {free} {claims:?}"
                );
                match rule {
                    PaidOut::FirstCome => assert_eq!(sum, total.min(free), "{free} {claims:?}"),
                    PaidOut::Batch => assert!(
                        sum + 3 > total.min(free),
                        "but for what rounding leaves: {free} {claims:?}"
                    ),
                }
            }
        }
    }
}

/// Every day, lock-up and window: whoever waits can give notice, and no later than a period of
/// windows after the lock-up.
#[test]
fn the_way_out_opens_again() {
    let rights = (0..4).flat_map(|lock_up| {
        (1..5).flat_map(move |every| (1..=every).map(move |lasts| (lock_up, every, lasts)))
    });
    for (lock_up, every, lasts) in rights {
        let window = Some(Window { every: Ticks(every), lasts: Ticks(lasts) });
        let right = Exit { lock_up: Ticks(lock_up), window, ..Exit::resigning(Ticks(3)) };
        for day in 0..10 {
            let waits =
                (day..).position(|day| right.takes_notice(Tick(day))).expect("it opens") as u32;
            assert!(
                waits <= lock_up.saturating_sub(day) + every - lasts,
                "{right:?} {day}: {waits}"
            );
            assert!(day >= lock_up || !right.takes_notice(Tick(day)));
        }
    }
}
