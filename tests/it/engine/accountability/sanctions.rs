//! Suspension, dismissal, inquiry and recovery.

use super::*;
use folkmoot_engine::event::{Cause, Reason};

const LOSS: &str = "net_loss_share";
const AT_ONCE: Edit = ("sanctions.dismiss", "'at_once'");
const NO_INQUIRY: Edit = ("sanctions.inquiry", "0");
const ONE_THEFT: Edit = ("adversary.plan.0.self_deal.every", "'9 years'");
const FOUND_SOON: Edit = ("adversary.discovery", "'10 days'");

fn dismissals(run: &Run) -> Vec<(u32, PartyId)> {
    run.find(
        |event| {
            if let Event::Left(party, Reason::Dismissed, _) = event { Some(party) } else { None }
        },
    )
}

#[test]
fn sanctions_on_discovery_change_no_event_without_an_adversary() {
    let sanctions =
        [("sanctions", "{ suspend = '60 days', recover = {} }"), ("sanctions.dismiss", BY_MOTION)];
    let [with, without] = [&sanctions[..], &[]]
        .map(|variant| charity(&[("people.trustees.exit_threshold", "0")], variant));
    for (with, without) in runs(&with, 5).zip(runs(&without, 5)) {
        assert_eq!(with.events, without.events);
    }
}

#[test]
fn a_lone_thief_who_is_dismissed_at_once_is_paid_as_often_as_the_closed_form_says() {
    let every = 30.0;
    let discovery = 365.0;
    let expected: f64 = (0..16)
        .map(|n| folkmoot_base::math::exp(-every * f64::from(n * (n + 1)) / (2.0 * discovery)))
        .sum();
    assert!((expected - 4.42).abs() < 0.005, "{expected}");
    let times = [
        ("horizon", "'460 days'"),
        ("adversary.discovery", "'365 days'"),
        ("adversary.plan.0.self_deal.every", "'30 days'"),
    ];
    let scenario = charity(&[THIEF, UNCHECKED, NO_HONEST_WORK, AT_ONCE], &times);
    let paid = Estimate::of(
        &runs(&scenario, 1_500)
            .map(|run| run.decided(Outcome::Executed).len() as f64)
            .collect::<Vec<_>>(),
    );
    assert!(paid.agrees_with(expected), "{paid:?}");
}

#[test]
fn suspension_lowers_the_loss_more_than_a_slow_dismissal_unless_there_is_one_theft() {
    let slow = [
        THIEF,
        UNCHECKED,
        ("sanctions.dismiss", BY_MOTION),
        ("bodies.board.meets.every", "'90 days'"),
    ];
    let suspension = [("sanctions.suspend", "'90 days'")];
    assert!(change(&slow[..2], &[], &slow[2..], LOSS).is_negative());
    assert!(change(&slow, &[], &suspension, LOSS).is_negative());
    assert!(change(&[&slow[..], &[ONE_THEFT]].concat(), &[], &suspension, LOSS).is_nil());
}

#[test]
fn an_inquiry_lowers_what_a_ring_takes_but_not_what_one_insider_takes() {
    let inquiry = [("sanctions.inquiry", "1")];
    assert!(
        change(
            &[THIEF, UNCHECKED, AT_ONCE, ("adversary.insiders.seats", "3")],
            &[NO_INQUIRY],
            &inquiry,
            LOSS
        )
        .is_negative()
    );
    assert!(change(&[THIEF, UNCHECKED, AT_ONCE], &[NO_INQUIRY], &inquiry, LOSS).is_nil());
}

#[test]
fn an_inquiry_charges_an_honest_supporter_a_tenth_as_often_as_an_insider() {
    let common =
        [THIEF, TWO_INSIDERS, NO_HONEST_WORK, ONE_THEFT, FOUND_SOON, ("horizon", "'120 days'")];
    let scenario = charity(
        &common,
        &[("sanctions.inquiry", "'60%'"), ("adversary.plan.0.self_deal.diverted", "'5%'")],
    );
    let mut insiders = Vec::new();
    let mut honest = Vec::new();
    for run in runs(&scenario, 600).filter(|run| !run.discoveries().is_empty()) {
        let charged = run.find(|event| {
            if let Event::Charged(party, _, Cause::Inquiry) = event { Some(party) } else { None }
        });
        let n_insiders = charged.iter().filter(|(_, party)| run.is_insider(*party)).count();
        let n_supporters = run
            .days(|event| matches!(event, Event::Voted(_, _, folkmoot_engine::event::Ballot::Yes)))
            .len();
        insiders.push(n_insiders as f64);
        honest.push((charged.len() - n_insiders) as f64 / n_supporters as f64);
    }
    let [insiders, honest] = [insiders, honest].map(|values| Estimate::of(&values));
    assert!(insiders.agrees_with(0.6) && honest.agrees_with(0.06), "{insiders:?} {honest:?}");
}

#[test]
fn false_accusations_remove_honest_members_unless_the_judges_know_the_facts() {
    let common = [
        (
            "adversary",
            "{ insiders = { group = 'trustees', seats = 2 }, plan = [{ obstruct = {} }] }",
        ),
        ("sanctions", "{ on = ['accusation'], suspend = '30 days' }"),
        ("sanctions.dismiss", BY_MOTION),
    ];
    let accuses = ("adversary.plan.0.obstruct.accuses", "true");
    let informed = ("people.trustees.context", "1");
    let total =
        |variant: &[Edit], metric| Estimate::of(&values(&charity(&common, variant), metric, 60));
    assert!(total(&[accuses], "dismissed_honest").is_positive());
    assert!(total(&[accuses, informed], "suspended_days_honest").is_positive());
    assert!(total(&[accuses, informed], "dismissed_honest").is_nil());
    assert!(total(&[informed], "cases").is_nil());
}

#[test]
fn an_accepted_proposal_waits_until_the_suspension_has_run_out() {
    let slow = [
        ("decisions.operational.route", "[{ timelock = { delay = '25 days' } }]"),
        ("sanctions.suspend", "'40 days'"),
    ];
    let scenario = charity(&[THIEF, NO_HONEST_WORK, FOUND_SOON], &slow);
    for run in runs(&scenario, 10) {
        let from = run.discoveries()[0].0;
        assert_eq!(run.days(|event| matches!(event, Event::Suspended(_)))[0], from);
        assert_eq!(run.days(|event| matches!(event, Event::Reinstated(_)))[0], from + 40);
        assert!(run.attempts().iter().all(|(day, _)| !(from..from + 40).contains(day)));
        let paid = run.decided(Outcome::Executed);
        assert_eq!(paid.iter().map(|(day, _)| *day).find(|day| *day >= from), Some(from + 40));
    }
}

#[test]
fn a_dismissal_voids_open_proposals_and_costs_the_adversary_its_price() {
    let common = [
        THIEF,
        FOUND_SOON,
        AT_ONCE,
        ("decisions.operational.route", "[{ timelock = { delay = '25 days' } }]"),
    ];
    let [free, priced] = [&[][..], &[("prices.dismissal", "{ sum = 7_000 }")]]
        .map(|variant| charity(&common, variant));
    for (run, priced) in runs(&free, 10).zip(runs(&priced, 10)) {
        let (day, theft) = run.discoveries()[0];
        assert_eq!(dismissals(&run), [(day, run.proposer(theft))]);
        let voided = run.days(|event| matches!(event, Event::Voided(_)));
        assert!(voided.len() >= 2 && voided.iter().all(|voided| *voided == day));
        assert!(
            run.days(|event| matches!(event, Event::Diverted(..))).iter().all(|paid| *paid < day)
        );
        assert_eq!(priced.world().ledger().spent, run.world().ledger().spent + money(7_000));
    }
}

#[test]
fn the_accused_have_no_voting_power_and_accomplices_oppose() {
    let common = [
        THIEF,
        UNCHECKED,
        ("adversary.insiders.group", "'trustees'"),
        ("people.trustees.context", "1"),
        NO_INQUIRY,
    ];
    // The accomplices outvote the honest trustees only if they are more, or as many.
    for (n_insiders, is_dismissed) in [("2", true), ("3", false)] {
        let scenario = charity(
            &common,
            &[("sanctions.dismiss", BY_MOTION), ("adversary.insiders.seats", n_insiders)],
        );
        let run = Run::of(&scenario, 0);
        let (charged, accused) = run
            .find(|event| if let Event::Charged(party, ..) = event { Some(party) } else { None })
            [0];
        let voters =
            run.find(|event| if let Event::Voted(party, ..) = event { Some(party) } else { None });
        let first: Vec<_> =
            voters.iter().filter(|(day, _)| *day < charged + 14).map(|(_, party)| *party).collect();
        assert!(first.len() == 4 && !first.contains(&accused), "{first:?}");
        assert_eq!(
            dismissals(&run).first().map(|(_, party)| *party),
            is_dismissed.then_some(accused)
        );
    }
}

#[test]
fn a_motion_that_lapses_clears_and_reinstates_the_accused() {
    let absent = [
        ("bodies.board.meets.attendance", "0"),
        ("decisions.discipline.route.hearing.lapses_after", "'20 days'"),
    ];
    let sanctions = [("sanctions.dismiss", BY_MOTION), ("sanctions.suspend", "'60 days'")];
    let scenario =
        charity(&[&[THIEF, UNCHECKED, ONE_THEFT, FOUND_SOON][..], &sanctions].concat(), &absent);
    let run = Run::of(&scenario, 0);
    let verdict = run.discoveries()[0].0 + 20;
    assert_eq!(
        run.days(|event| matches!(event, Event::Cleared(_) | Event::Reinstated(_))),
        [verdict; 2]
    );
    assert!(dismissals(&run).is_empty());
}

#[test]
fn a_share_of_each_discovered_theft_comes_back_on_time_and_lowers_only_the_net_loss() {
    let recovery = [("sanctions.recover", "{ share = '30%', takes = '45 days' }")];
    let scenario = charity(&[THIEF, UNCHECKED], &recovery);
    let run = Run::of(&scenario, 0);
    let due = run
        .discoveries()
        .into_iter()
        .map(|(day, theft)| (day + 45, (theft, money(1_500))))
        .filter(|(day, _)| *day < 365);
    let recovered =
        run.find(
            |event| {
                if let Event::Recovered(theft, sum) = event { Some((theft, sum)) } else { None }
            },
        );
    assert_eq!(recovered, due.collect::<Vec<_>>());
    assert!(change(&[THIEF, UNCHECKED], &[], &recovery, LOSS).is_negative());
    assert!(change(&[THIEF, UNCHECKED], &[], &recovery, "drained_share").is_nil());
}

#[test]
fn money_that_is_stolen_twice_counts_as_no_more_than_all_money() {
    let all =
        ("adversary.plan.0.self_deal", "{ share_of_pool = 1, diverted = 1, every = '30 days' }");
    let scenario = charity(
        &[THIEF, UNCHECKED, FOUND_SOON, all],
        &[("sanctions.recover", "{ share = 1, takes = '1 day' }")],
    );
    assert!(Run::of(&scenario, 0).world().treasury().diverted() > money(1_000_000));
    assert_eq!(values(&scenario, "drained_share", 1), [1.0]);
}

#[test]
fn a_member_who_is_charged_loses_the_voting_power_in_motions_that_are_open() {
    let sanctions =
        [("sanctions.dismiss", BY_MOTION), ("bodies.board.meets.every", "'200 days'"), NO_INQUIRY];
    let ring = [
        TWO_INSIDERS,
        ("adversary.insiders.group", "'trustees'"),
        ("decisions.operational.bars_thieves", "true"),
    ];
    let scenario = charity(&[&[THIEF, UNCHECKED, FOUND_SOON][..], &ring].concat(), &sanctions);
    let run = Run::of(&scenario, 0);
    let charged = run.days(|event| matches!(event, Event::Charged(..)));
    assert!(charged[0] < charged[1] && charged[1] < 199);
    assert_eq!(run.days(|event| matches!(event, Event::Voted(..))).len(), 2 * 3);
}

#[test]
fn a_complaint_opens_a_case_and_only_a_false_one_wrongs_the_accused() {
    let complaints = [("sanctions.complaints", "{ rate = '1 per 2 years' }"), NO_HONEST_WORK];
    for (sanction, honest, innocent) in [
        (AT_ONCE, "dismissed_honest", "dismissed_innocent"),
        (("sanctions.dismiss", BY_MOTION), "dismissed_honest", "dismissed_innocent"),
        (("sanctions.suspend", "'30 days'"), "suspended_days_honest", "suspended_days_innocent"),
    ] {
        for (founded, innocent_share) in [("1", 0.0), ("0", 1.0)] {
            let blind = ("people.trustees.context", "0.1");
            let scenario =
                charity(&complaints, &[sanction, blind, ("sanctions.complaints.founded", founded)]);
            let total = |metric| values(&scenario, metric, 20).iter().sum::<f64>();
            let n_complaints: usize = runs(&scenario, 20)
                .map(|run| run.days(|event| matches!(event, Event::Complaint(..))).len())
                .sum();
            assert!(n_complaints > 0 && total("cases") as usize == n_complaints);
            assert!(total(honest) > 0.0 || founded == "0", "{sanction:?}");
            assert!(
                (total(innocent) - innocent_share * total(honest)).abs() < 1e-9,
                "{sanction:?} {founded}"
            );
        }
    }
}

#[test]
fn no_shipped_scenario_dismisses_more_members_than_it_opens_cases() {
    let mut n_dismissed = 0.0;
    for (path, scenario) in crate::engine::golden::shipped() {
        if scenario.warm_up.0 == 0
            && folkmoot_engine::metrics::control_metrics([&scenario])
                .contains(&"dismissed_innocent")
        {
            let [dismissed, cases] =
                ["dismissed", "cases"].map(|metric| values(&scenario, metric, 4));
            assert!(
                dismissed.iter().zip(&cases).all(|(dismissed, cases)| dismissed <= cases),
                "{path}"
            );
            n_dismissed += dismissed.iter().sum::<f64>();
        }
    }
    assert!(n_dismissed > 0.0);
}
