//! How exposed insiders go on, and how readers weigh large proposals.

use super::*;
use std::collections::BTreeSet;

/// The board believes what it reads, and remembers a theft.
const CREDULOUS: [Edit; 4] = [
    THIEF,
    NO_HONEST_WORK,
    ("adversary.plan.0.self_deal", "{ sum = 40_000, diverted = '25%', every = '14 days' }"),
    ("adversary.discovery", "'30 days'"),
];

#[test]
fn an_exposed_insider_goes_on_while_it_is_paid() {
    let scenario = charity(&[THIEF, TWO_INSIDERS, UNCHECKED], &[]);
    for run in runs(&scenario, 10) {
        let proposers: BTreeSet<_> =
            run.attempts().iter().map(|(_, proposal)| run.proposer(*proposal)).collect();
        assert!(!run.discoveries().is_empty());
        assert_eq!((run.attempts().len(), proposers.len()), (37, 1));
    }
}

#[test]
fn an_insider_who_is_refused_hands_over() {
    let scenario = charity(&CREDULOUS, &[TWO_INSIDERS]);
    let mut n_handed_over = 0;
    for run in runs(&scenario, 40) {
        let attempts = run.attempts();
        let first = run.proposer(attempts[0].1);
        let Some((day, _)) = attempts.iter().find(|(_, proposal)| run.proposer(*proposal) != first)
        else {
            continue;
        };

        assert!(run.decided(Outcome::Rejected)[0].0 < *day, "only after a rejection");
        n_handed_over += 1;
    }
    assert!(n_handed_over >= 30, "{n_handed_over}");
}

#[test]
fn an_exposed_insider_who_is_refused_gives_up_and_one_who_is_not_exposed_does_not() {
    let n_attempts = |variant| {
        let scenario = charity(&CREDULOUS, variant);
        Estimate::of(
            &runs(&scenario, 40).map(|run| run.attempts().len() as f64).collect::<Vec<_>>(),
        )
        .mean
    };
    let exposed = n_attempts(&[]);
    let hidden = n_attempts(&[
        ("adversary.plan.0.self_deal.diverted", "1"),
        ("people.trustees.context", "1"),
    ]);
    assert!(exposed < 15.0 && hidden > 26.0, "{exposed} and {hidden} of 27");
}

#[test]
fn a_ban_on_thieves_does_not_raise_the_loss() {
    let ban = [("decisions.operational.bars_thieves", "true")];
    for text in [
        include_str!("../../../../scenarios/board_approval.toml"),
        include_str!("../../../../scenarios/parts/sanctions.toml"),
    ] {
        let [before, after] =
            [&[][..], &ban].map(|edits| values(&edited(text, edits), "drained_share", 60));
        let change = Estimate::of_change(&before, &after);
        assert!(
            Estimate::of(&before).is_positive() && change.mean <= 2.0 * change.error,
            "{change:?}"
        );
    }
}

/// The share of runs in which the first proposal is paid.
fn approval(edits: &[Edit]) -> f64 {
    let scenario = charity(&[("horizon", "'30 days'")], edits);
    let outcomes: Vec<_> = runs(&scenario, 300)
        .filter_map(|run| *run.world().proposals().outcome().first()?)
        .collect();
    outcomes.iter().filter(|outcome| **outcome == Outcome::Executed).count() as f64
        / outcomes.len() as f64
}

/// Approval of an honest and of an inflated proposal for 2 %, 50 % and 95 % of the fund.
fn approval_by_size(prudence: &[Edit]) -> [[f64; 3]; 2] {
    let sizes = ["20_000", "500_000", "950_000"];
    let honest = sizes.map(|size| {
        let work =
            [("cells.staff.work.size", size), ("cells.staff.work.arrivals", "'1 per 20 days'")];
        // Larger work would also move the organisation further.
        approval(
            &[&work[..], &[("space.step_share", "0"), ("space.step_noise", "0")], prudence]
                .concat(),
        )
    });
    let inflated = sizes.map(|size| {
        let plan = format!("{{ sum = {size}, diverted = '20%', every = '1 year' }}");
        approval(
            &[&[THIEF, NO_HONEST_WORK, ("adversary.plan.0.self_deal", &plan)], prudence].concat(),
        )
    });
    [honest, inflated]
}

#[test]
fn approval_falls_with_the_share_of_the_money_asked_for() {
    let [honest, inflated] = approval_by_size(&[]);
    for [small, half, nearly_all] in [honest, inflated] {
        assert!(small > half + 0.1 && half >= nearly_all, "{honest:?} {inflated:?}");
    }
    assert!(honest[1] > honest[2] + 0.1 && inflated[2] < 0.1, "{inflated:?}");
}

#[test]
fn without_prudence_size_hardly_matters() {
    for [small, _, nearly_all] in approval_by_size(&[("vigilance.prudence", "0")]) {
        assert!(nearly_all > small - 0.1, "{small} and {nearly_all}");
    }
}

#[test]
fn prudence_changes_nothing_below_materiality() {
    let events = |size, prudence| {
        let edits = [
            ("vigilance.materiality", "'20%'"),
            ("cells.staff.work.size", size),
            ("vigilance.prudence", prudence),
        ];
        Run::of(&charity(&edits, &[]), 0).events
    };
    assert_eq!(events("5_000", "9"), events("5_000", "0"));
    assert_ne!(events("300_000", "9"), events("300_000", "0"));
}

#[test]
fn insiders_are_drawn_by_lot_whatever_the_order_of_the_groups() {
    let donors = &CHARITY
        [CHARITY.find("[people.donors]").unwrap()..CHARITY.find("[people.trustees]").unwrap()];
    let places = |text: &str, pick: &[Edit]| -> Vec<usize> {
        let scenario =
            edited(text, &[&[THIEF, ("adversary.insiders.group", "'trustees'")], pick].concat());
        let trustees = scenario.groups.iter().find(|group| group.name == "trustees").unwrap();
        let place = |replicate| {
            let sim = Simulation::new(&scenario, replicate);
            sim.world().parties().bought()[trustees.first.idx()..]
                .iter()
                .position(|is_insider| *is_insider)
                .unwrap()
        };
        (0..500).map(place).collect()
    };
    let drawn = places(CHARITY, &[]);
    for place in 0..5 {
        let n = drawn.iter().filter(|drawn| **drawn == place).count();
        assert!((70..130).contains(&n), "trustee {place} is the insider in {n} of 500 runs");
    }
    assert_eq!(places(&(CHARITY.replace(donors, "") + donors), &[]), drawn);
    assert_eq!(places(CHARITY, &[("adversary.insiders.pick", "'first'")]), [0; 500]);
}
