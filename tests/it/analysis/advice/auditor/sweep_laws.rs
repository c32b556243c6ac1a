//! Laws on what `--vary` drafts: it moves a right wherever that is written, and has the sides of a
//! comparison.

use super::assert_silent;
use super::route_laws::{THREE_VOTES, describe, routes};
use super::twins::{TIERED_FUND, Twin, cut_row, members_singly, rewritten, shapes, twin_of};
use crate::support::{Place, edited, parse};
use folkmoot_analysis::amendments::steps::{NewStep, must_go_first};
use folkmoot_analysis::power::Side;
use folkmoot_base::rules::route::{self, Ending, Route, Step};
use folkmoot_base::rules::{Asks, Mechanism};
use folkmoot_base::units::Money;
use folkmoot_engine::metrics::SideAction;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::AuthorityTable;
use folkmoot_runs::plan::{Overrides, Plan};

fn drafted(text: &str, option: &str) -> Option<Plan> {
    let place = Place::new();
    place.write("rules.toml", text);
    folkmoot_sweep::vary(
        &place.path("rules.toml"),
        None,
        &[option.to_owned()],
        Overrides::default(),
        false,
    )
    .ok()
}

/// Checks that the sweeps of a scenario and of its twin have the same rules, or the same number of
/// thieves, at each setting.
fn twin_faults(scenario: &Scenario, twin: Twin, rule: &str) -> Option<Vec<String>> {
    let own = drafted(&rewritten(scenario).resolved, rule)?;
    let others = drafted(&twin_of(scenario, twin)?.resolved, rule)?;
    if own.points.len() != others.points.len() {
        return Some(vec![format!("{} settings became {}", own.points.len(), others.points.len())]);
    }

    let mut faults = Vec::new();
    for (one, other) in own.points.iter().zip(&others.points) {
        let sets = [&one.scenario, &other.scenario];
        let rows = AuthorityTable::of(&sets).rows;
        let is_same = rows.iter().flat_map(|row| &row.ways).flatten().all(|cell| !cell.is_changed);

        let thieves = sets.map(|it| it.organisation.adversary.as_ref().map(|it| it.insiders.1));
        if !is_same || thieves[0] != thieves[1] {
            faults.push(format!("{:?} differs from {:?}", one.values, other.values));
        }
    }
    Some(faults)
}

fn assert_twins(scenarios: &[(String, Scenario)], at_least: usize) {
    let mut checked = Vec::new();
    for (name, scenario) in scenarios {
        let laws: [(&str, Twin); 3] =
            [("veto", cut_row), ("quorum", cut_row), ("capture", members_singly)];
        for (rule, twin) in laws {
            checked.extend(
                twin_faults(scenario, twin, rule).map(|it| (format!("{name}, {rule}"), it)),
            );
        }
    }
    assert!(checked.len() >= at_least, "only {} sweeps were checked", checked.len());
    assert_silent(checked.into_iter());
}

#[test]
fn a_twin_has_the_same_sweep() {
    assert_twins(&[("three votes".to_owned(), parse(THREE_VOTES))], 3);
}

#[test]
#[ignore = "slow"]
fn the_twins_of_every_shape_have_the_same_sweeps() {
    assert_twins(&shapes(), 15);
}

#[test]
fn a_setting_moves_every_tier_of_a_veto_and_the_control_removes_them_all() {
    let other_window = [("decisions.grant.route.small.optimistic.window", "2 days")];
    let plan =
        drafted(&edited(TIERED_FUND, &other_window).resolved, "veto").expect("it has a veto");

    let mut windows = Vec::new();
    for point in &plan.points {
        let vetoes = point.scenario.kinds.iter().flat_map(|kind| &kind.route);
        let vetoes = vetoes.filter(|stage| matches!(stage.mechanism, Mechanism::Optimistic(_)));
        windows
            .push(vetoes.filter_map(|it| it.mechanism.clock()).map(|it| it.0).collect::<Vec<_>>());
    }
    windows.dedup();
    assert_eq!(windows, [&[][..], &[2, 7], &[1, 1], &[3, 3], &[7, 7], &[14, 14]]);
    assert!(plan.present_setting.is_some());
}

/// Returns whether a request can be paid without having entered a stage that takes objections.
fn can_avoid_veto(route: &Route, step: Step, cost: Money) -> bool {
    let Some(id) = step.stage() else { return step == Step::Passed };
    let onward = Ending::ALL.map(|ending| route::advance(route, id, ending, cost, u8::MAX));
    let mut next = onward.into_iter().chain(route::bypass(route, step, cost));
    route[id.idx()].mechanism.asks() != Asks::Objection
        && next.any(|it| can_avoid_veto(route, it, cost))
}

#[test]
#[ignore = "gate"]
fn every_paid_request_can_be_stopped_where_a_new_step_is_put() {
    let veto = parse(TIERED_FUND)
        .kinds
        .iter()
        .flat_map(|it| it.route.clone())
        .find(|it| it.name == "small");
    let veto =
        folkmoot_base::rules::Stage { guard: Default::default(), ..veto.expect("it is a stage") };

    assert_silent(routes(3, 97).iter().map(|scenario| {
        let kind = &scenario.kinds[0];
        let route = [&kind.route[..], std::slice::from_ref(&veto)].concat();
        let is_avoided = [Money(1), Money(u64::MAX)]
            .into_iter()
            .any(|cost| can_avoid_veto(&route, route::begin(&route, cost), cost));
        let is_wrong = is_avoided && !must_go_first(scenario, kind, NewStep::LetsPass);
        (
            describe(scenario),
            Vec::from_iter(is_wrong.then(|| "the last place is avoided".to_owned())),
        )
    }));
}

#[test]
fn an_added_veto_meets_every_request_of_every_kind_and_is_not_the_present_rules() {
    let scenario = edited(
        TIERED_FUND,
        &[
            ("decisions.grant.route.small", "none"),
            ("decisions.grant.route.large", "none"),
            ("decisions.bill.route.desk.on_pass", "accept"),
        ],
    );
    let plan = drafted(&scenario.resolved, "veto").expect("it has funders");

    for point in &plan.points {
        let is_avoided =
            |route: &Route| can_avoid_veto(route, route::begin(route, Money(1)), Money(1));
        let n_avoided = point.scenario.kinds.iter().filter(|kind| is_avoided(&kind.route)).count();
        assert_eq!(n_avoided, if Some(point.lever) == plan.present_setting { 2 } else { 0 });
    }
}

#[test]
fn drafted_values_surround_the_present_one_in_its_own_unit() {
    let one_vote =
        [("decisions.grant.route.office", "none"), ("decisions.grant.route.board", "none")];
    let quorum = [("decisions.grant.route.assembly.vote.quorum.participation", "4%")];
    let veto = [(
        "decisions.grant.route.+",
        r#"{ optimistic = { body = "assembly", window = "3 days", objections.weight = "0.5%" } }"#,
    )];

    for (edit, rule, axis, expected) in [
        (quorum, "quorum", 0, "0% 2% 4% 6% 8% 50% 75% 100%"),
        (veto, "veto", 2, "none 0.25% 0.5% 0.75% 1%"),
    ] {
        let text = edited(THREE_VOTES, &[&one_vote[..], &edit].concat()).resolved;
        let plan = drafted(&text, rule).expect("it can be varied");
        let values =
            folkmoot_base::format::distinct(plan.points.iter().map(|it| it.values[axis].as_str()));
        assert_eq!(values.join(" "), expected);
    }
}

/// Amendments of the tiered fund, as a path and a value.
const AMENDMENTS: [(&str, &str); 3] = [
    ("decisions.grant.route.large.optimistic.objections.seats", "1"),
    ("bodies.board.meets.quorum", "\"100%\""),
    ("exit.takes", "\"pro_rata\""),
];

#[test]
fn a_sweep_of_two_values_names_every_line_of_their_comparison() {
    for (path, value) in AMENDMENTS {
        let plan = drafted(TIERED_FUND, &format!("{path}=[{value}]")).expect("it is valid");
        let sets = [parse(TIERED_FUND), edited(TIERED_FUND, &[(path, value)])];
        let sets = [&sets[0], &sets[1]];

        let mut n_lines = 0;
        for side in Side::all_of(&sets) {
            let stops = side.shows_stopping && !path.starts_with("exit");
            for (is_shown, action) in
                [(stops, SideAction::Stop), (side.shows_leaving, SideAction::Withdraw)]
            {
                let id = action.metric_id(&side.id);
                assert!(!is_shown || plan.column(&id).is_some(), "{path}: no `{id}`");
                n_lines += usize::from(is_shown);
            }
        }
        assert!(n_lines >= 2, "{path}");
    }
}

#[test]
#[ignore = "gate"]
fn a_sweep_of_two_values_has_the_figures_of_their_comparison() {
    let place = Place::new().with_plots("none");
    place.write("rules.toml", TIERED_FUND);

    for (at, (path, value)) in AMENDMENTS.into_iter().enumerate() {
        let with = format!("amended:{path}={value}");
        let compared =
            place.json(&["compare", "rules.toml", "--with", &with, "--quick", "--replicates", "4"]);
        let [axis, out] = [format!("{path}=[{value}]"), at.to_string()];
        let swept = place.json(&[
            "sweep",
            "rules.toml",
            "--vary",
            &axis,
            "--replicates",
            "4",
            "--out",
            &out,
        ]);

        let mut n_figures = 0;
        for side in compared["rights"]["sides"].as_array().expect("it has sides") {
            for key in ["stop_share", "withdraw_share"] {
                let id = format!("{key}_{}", side["id"].as_str().expect("it has an id"));
                let of_points = swept["points"].as_array().expect("it has points").iter();
                let mut means = of_points
                    .filter_map(|it| it["metrics"][&id]["mean"].as_f64())
                    .collect::<Vec<_>>();
                let mut figures = (0..2)
                    .filter_map(|set| side["by_rule_set"][set][key].as_f64())
                    .collect::<Vec<_>>();

                means.sort_by(f64::total_cmp);
                figures.sort_by(f64::total_cmp);
                assert!(
                    means.iter().zip(&figures).all(|(one, other)| (one - other).abs() < 1e-6),
                    "{id}: {means:?}, {figures:?}"
                );
                n_figures += means.len();
            }
        }
        assert!(n_figures >= 4, "{path}");
    }
}

#[test]
fn one_member_with_a_veto_stops_what_the_same_member_cannot_outvote() {
    let place = Place::new().with_plots("none");
    let early = [
        ("people.funders.turnout", "100%"),
        ("decisions.grant.route.small.optimistic.objections.seats", "1"),
    ];
    place.write("rules.toml", edited(TIERED_FUND, &early).resolved);

    let axis = "decisions.grant.route.large.optimistic.objections.seats=[1]";
    let swept = place.json(&["sweep", "rules.toml", "--vary", axis, "--replicates", "2"]);
    let share = |point: usize| {
        swept["points"][point]["metrics"]["stop_share_one_of_funders"]["mean"].as_f64()
    };
    assert!(
        share(0) > Some(0.9) && share(1).is_some_and(|it| it < 0.4),
        "{:?}",
        [share(0), share(1)]
    );
}
