//! Exhaustive tests of doubling bonds and juror payouts.

use super::explore;
use crate::rules::dispute::bonds::{Answer, pay_out};
use crate::rules::dispute::jury::rewards;

/// Returns the total payout of the bonds and a bounty of 5, with a fee of one part in `kept`.
fn paid(history: &[Answer], answer: u32, kept: u128) -> u128 {
    let mut paid = 0;
    pay_out(
        history,
        answer,
        5,
        |bond| bond.checked_div(kept).unwrap_or(0),
        |_, amount| paid += amount,
    );
    paid
}

/// Three who answer a question, two answers, bonds up to 8: whatever the order, what is paid is
/// what came in, less the fees.
#[test]
fn every_history_of_bonds_pays_out_what_came_in() {
    let next = |history: &Vec<Answer>| {
        assert!(history.len() <= 4, "1, 2, 4, 8: no fifth answer is paid for with 8");
        let money: u128 = history.iter().map(|answer| answer.bond).sum();
        for answer in 0..2 {
            let all =
                if history.iter().any(|given| given.answer == answer) { money + 5 } else { 0 };
            assert_eq!(paid(history, answer, 0), all, "{history:?} {answer}");
            assert!(paid(history, answer, 2) <= all, "{history:?} {answer}");
        }
        let least = history.last().map_or(1, |last| 2 * last.bond);
        let answers = (0..3).flat_map(|who| {
            (0..2).flat_map(move |answer| (least..9).map(move |bond| Answer { who, answer, bond }))
        });
        answers.map(|answer| [&history[..], &[answer]].concat()).collect()
    };
    assert!(explore(Vec::new(), next) > 1_000);
}

/// All numbers of up to four jurors who were right: no tokens and no fees are made, and none are
/// lost but for what rounding leaves.
#[test]
fn a_round_pays_out_no_more_than_it_took() {
    for (n, n_right) in (0..5_u64).flat_map(|n| (0..=n).map(move |n_right| (n, n_right))) {
        for is_tied in [false, true] {
            let lost = if is_tied { 0 } else { 10 * u128::from(n - n_right) };
            let sharing = u128::from(if is_tied { n } else { n_right });
            let (tokens, fees) = rewards(lost, 30, (n_right, n), is_tied);
            for (each, all) in [(tokens, lost), (fees, 30)] {
                assert!(each * sharing <= all, "{n_right} of {n}");
                assert!(sharing == 0 || all - each * sharing < sharing, "{n_right} of {n}");
            }
        }
    }
}
