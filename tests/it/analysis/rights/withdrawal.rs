//! What funders withdraw if they decide to leave on an ordinary day, and what that costs.

use super::{Edits, figures_of, swept, swept_in};
use folkmoot_analysis::power::SideRole::Funders;

/// The fund spends its money evenly, and nearly all of it.
const FUND: &str = r#"
schema   = 1
question = "What can the funders withdraw?"
horizon  = "2 years"

people.funders = { archetype = "hands_off_funder", count = 5, pledge = 200_000 }
people.staff   = { archetype = "core_team_member", count = 1, seats = ["office"] }
bodies.office  = { kind = "council" }

proposals.grants      = { body = "office", kind = "grant", pays = "at_once", arrivals = "20 per month", size = 2_000, merit = 3 }
decisions.grant.route = [{ executive = { body = "office" } }]
exit = { takes = "pro_rata", notice = { length = "30 days" } }
"#;

const YEARLY: Edits = &[("exit.window", "{ every = '365 days', lasts = '14 days' }")];

/// Returns the share of the money that is left on a day.
fn left_on(day: f64) -> f64 {
    1.0 - day / 30.0 * 0.04
}

#[track_caller]
fn assert_near(found: Option<f64>, expected: f64) {
    assert!(found.is_some_and(|it| (it - expected).abs() < 0.03), "{found:?} is not {expected}");
}

#[test]
fn a_yearly_window_lowers_what_an_ordinary_day_withdraws_but_not_what_day_1_does() {
    for (edits, day_of_notice) in [(&[][..], 182.5), (YEARLY, 365.0)] {
        let figures = figures_of(Funders, FUND, edits, 8);
        assert_near(figures.withdraw_share, left_on(day_of_notice + 30.0));
        assert_near(figures.leave_share, left_on(31.0));
    }
}

#[test]
fn every_day_counts_alike_with_few_replicates() {
    assert_near(figures_of(Funders, FUND, &[], 2).withdraw_share, left_on(212.5));
}

#[test]
#[ignore = "gate"]
fn no_replicate_leans_to_early_or_late_days() {
    const N_SEEDS: u32 = 60;

    for replicate in [0, 3] {
        let mut sum = 0.0;
        for seed in 0..N_SEEDS {
            let edits = [("seed", &*seed.to_string())];
            sum +=
                swept_in("withdraw_share_funders", FUND, &edits, replicate..replicate + 1).unwrap();
        }

        // The first day and the last are each 18 points from the mean.
        let mean = sum / f64::from(N_SEEDS);
        assert!((mean - left_on(212.5)).abs() < 0.05, "{mean} in replicate {replicate}");
    }
}

#[test]
fn any_four_replicates_in_a_row_take_every_day() {
    for (seed, first) in [("1", 0), ("2", 1), ("3", 6), ("4", 11)] {
        let mean = swept_in("withdraw_share_funders", FUND, &[("seed", seed)], first..first + 4);
        assert_near(mean, left_on(212.5));
    }
}

#[test]
fn a_sweep_has_the_figure_of_a_report() {
    let reported = figures_of(Funders, FUND, &[], 4).withdraw_share.unwrap();
    assert!((swept("withdraw_share_funders", FUND, &[]).unwrap() - reported).abs() < 1e-9);
}

#[test]
fn one_of_several_equal_funders_leaves_with_its_part() {
    assert_near(swept("withdraw_share_lead", FUND, &[]), left_on(212.5) / 5.0);
    assert_eq!(swept("leave_share_lead", FUND, &[]), None);
}

#[test]
fn an_exit_costs_work_only_if_money_leaves() {
    let work = |edits: Edits| swept("work_after_exit_share", FUND, edits);
    assert!(work(&[]).unwrap() < 0.93);
    assert_near(work(&[("exit.takes", "nothing")]), 1.0);
}

#[test]
fn a_refund_leaves_the_dues_of_others_in_the_pool() {
    let donors = |payment| format!("{{ archetype = 'hands_off_funder', count = 8, {payment} }}");

    for payment in ["pledge = 100_000", "dues = { amount = 100_000, every = '3 years' }"] {
        let edits = [("people.funders.count", "1"), ("people.donors", &donors(payment))];
        assert_near(swept("withdraw_share_lead", FUND, &edits), left_on(212.5) / 5.0);
    }
}
