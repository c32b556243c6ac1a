//! Laws on how reports read a route. They need no run, and hold for every way to join two or three
//! stages.

use super::assert_silent;
use crate::engine::random;
use crate::support::{edited, parse, try_edited};
use folkmoot_analysis::report::form::{FormSection, sections_from_rules};
use folkmoot_base::rules::majority::Majority;
use folkmoot_base::rules::route::{self, Ending, Guard, Next, Route, Step};
use folkmoot_base::rules::{Mechanism, Stage};
use folkmoot_base::units::{Money, Ratio, StageId};
use folkmoot_engine::control::procedures;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::AuthorityTable;

/// Three bodies vote in turn. Each vote has a quorum, so it can end in all three ways.
pub const THREE_VOTES: &str = r#"
schema = 1
question = "Who decides?"
horizon = "1 year"
people.staff = { archetype = "core_team_member", count = 3, seats = ["office"] }
people.trustees = { archetype = "domain_expert", count = 5, seats = ["board"] }
people.funders = { archetype = "institutional_funder", count = 7, pledge = 900_000, seats = ["assembly"] }
bodies.office.kind = "council"
bodies.board.kind = "council"
bodies.assembly.kind = "stakeholder_group"
proposals.grants = { body = "office", kind = "grant", pays = "at_once", arrivals = "4 per month", size = { lognormal = { median = 10_000, sigma = 0.7 } } }
decisions.grant.route = [
  { name = "office", vote = { body = "office", period = "7 days", quorum.participation = "50%" } },
  { name = "board", vote = { body = "board", period = "7 days", quorum.participation = "50%" } },
  { name = "assembly", vote = { body = "assembly", period = "7 days", quorum.participation = "50%" } },
]
"#;

const LIMIT: Money = Money(10_000 * Money::MAJOR);
const COSTS: [Money; 2] = [LIMIT, Money(LIMIT.0 + 1)];

/// Returns every version of the stage at `at` of a route of `n_stages`.
fn versions(stage: &Stage, at: usize, n_stages: usize) -> Vec<Stage> {
    let mut ways = vec![Next::Continue, Next::Accept, Next::Reject];
    ways.extend((at + 1..n_stages).map(|later| Next::Escalate(StageId::at(later))));

    let mut all = Vec::new();
    for &on_pass in ways.iter().filter(|next| **next != Next::Reject) {
        for &on_block in &ways {
            for &on_lapse in &ways {
                for optional in [None, Some(Ratio::HALF)] {
                    for cost_at_most in [None, Some(LIMIT)] {
                        let guard = Guard { cost_at_most, ..Guard::default() };
                        let own = stage.clone();
                        all.push(Stage { on_pass, on_block, on_lapse, optional, guard, ..own });
                    }
                }
            }
        }
    }
    all
}

/// Returns every `stride`th route of `n_stages`, in which all stages but the last vary.
pub fn routes(n_stages: usize, stride: usize) -> Vec<Scenario> {
    let base = parse(THREE_VOTES);
    let stages = &base.kinds[0].route[..n_stages];

    let mut all: Vec<Route> = vec![Vec::new()];
    for (at, stage) in stages[..n_stages - 1].iter().enumerate() {
        let own = versions(stage, at, n_stages);
        all = all
            .iter()
            .flat_map(|start| {
                own.iter().map(move |it| [&start[..], std::slice::from_ref(it)].concat())
            })
            .collect();
    }

    let whole = |start: Route| try_route(&[start, vec![stages[n_stages - 1].clone()]].concat());
    let valid: Vec<Scenario> = all.into_iter().step_by(stride).filter_map(whole).collect();
    assert!(valid.len() >= 30, "only {} routes are valid", valid.len());
    valid
}

/// Writes a route into the scenario; `None` if it is invalid.
fn try_route(route: &Route) -> Option<Scenario> {
    let next = |next: Next| match next {
        Next::Escalate(id) => format!("{{ escalate = \"{}\" }}", route[id.idx()].name),
        other => format!("\"{other:?}\"").to_lowercase(),
    };

    let mut stages = Vec::new();
    for stage in route {
        let Mechanism::Vote(vote) = &stage.mechanism else { panic!("all are votes") };
        let majority =
            if vote.majority == Majority::Half { "'half'" } else { "{ at_least = '100%' }" };
        let mut keys = vec![
            format!("name = '{}'", stage.name),
            format!(
                "vote = {{ body = '{}', period = '7 days', quorum.participation = '50%', majority = {majority} }}",
                stage.name
            ),
            format!("on_pass = {}", next(stage.on_pass)),
            format!("on_block = {}", next(stage.on_block)),
            format!("on_lapse = {}", next(stage.on_lapse)),
        ];
        keys.extend(stage.optional.map(|share| format!("optional = '{share}'")));
        keys.extend(
            stage.guard.cost_at_most.map(|it| format!("when.cost_at_most = {}", it.major())),
        );
        stages.push(format!("{{ {} }}", keys.join(", ")));
    }
    try_edited(THREE_VOTES, &[("decisions.grant.route", &format!("[{}]", stages.join(", ")))]).ok()
}

fn with_route(route: Route) -> Scenario {
    try_route(&route).expect("it is as valid as the route from which it was made")
}

pub fn describe(scenario: &Scenario) -> String {
    let stage = |it: &Stage| {
        let ways = (it.on_pass, it.on_block, it.on_lapse);
        format!("{ways:?} {:?} {:?}", it.optional, it.guard.cost_at_most)
    };
    scenario.kinds[0].route.iter().map(stage).collect::<Vec<_>>().join(" | ")
}

/// Tries all endings, as the engine would meet them.
fn can_enter(route: &Route, step: Step, cost: Money, wanted: StageId) -> bool {
    let (Step::Enter(id) | Step::Escalate(id)) = step else { return false };
    let onward = Ending::ALL.map(|ending| route::advance(route, id, ending, cost, u8::MAX));
    let mut next = onward.into_iter().chain(route::bypass(route, step, cost));
    id == wanted || next.any(|step| can_enter(route, step, cost, wanted))
}

fn majority_faults(scenario: &Scenario) -> Vec<String> {
    let route = &scenario.kinds[0].route;

    let mut faults = Vec::new();
    for at in 1..route.len() {
        let mut stricter = route.clone();
        let Mechanism::Vote(vote) = &mut stricter[at].mechanism else { panic!("all are votes") };
        vote.majority = Majority::AtLeast(Ratio { num: 1, den: 1 });

        let [changes, _] = sections_from_rules(&[scenario, &with_route(stricter)]);
        let is_listed = changes.lines.iter().any(|it| it.cells[1].text.contains("no vote against"));
        let is_entered = COSTS
            .into_iter()
            .any(|cost| can_enter(route, route::begin(route, cost), cost, StageId::at(at)));
        if is_listed != is_entered {
            faults.push(format!("stage {at}: listed {is_listed}, entered {is_entered}"));
        }
    }
    faults
}

fn advice_faults(scenario: &Scenario) -> Vec<String> {
    let route = &scenario.kinds[0].route;
    let place = |ending| match route::advance(route, StageId(0), ending, LIMIT, u8::MAX) {
        // Only a request that comes in order can skip an optional stage.
        Step::Escalate(id) if route[id.idx()].optional.is_none() => Step::Enter(id),
        step => step,
    };
    let is_advice = place(Ending::Pass) == place(Ending::Block);

    let table = AuthorityTable::of(&[scenario]);
    let [who_decides, rules] = sections_from_rules(&[scenario]);
    let office = rules.lines.iter().find(|it| it.label.starts_with("Office:"));
    let said = [
        ("the table", table.rows[0].ways[0][0].text.contains("office gives advice")),
        (
            "the form",
            who_decides.lines[0].cells[0].text.contains("office gives advice, which binds nobody"),
        ),
        ("the step", office.is_some_and(|it| it.cells[0].note.contains("advice only"))),
    ];
    let wrong = said.into_iter().filter(|(_, says)| *says != is_advice);
    wrong.map(|(place, says)| format!("{place} calls it advice: {says}")).collect()
}

/// Returns a route with each `continue` that an escalation can replace, written as one.
fn with_escalations(route: &Route) -> Route {
    let mut twin = route.clone();
    for at in 0..route.len() - 1 {
        let next = &route[at + 1];
        if next.guard != Guard::default() || next.optional.is_some() {
            continue;
        }

        let stage = &mut twin[at];
        for way in [&mut stage.on_pass, &mut stage.on_block, &mut stage.on_lapse] {
            if *way == Next::Continue {
                *way = Next::Escalate(StageId::at(at + 1));
            }
        }
    }
    twin
}

/// Returns what readers get of a rule set without a run.
fn reports(scenario: &Scenario) -> (Vec<String>, [FormSection; 2]) {
    let table = AuthorityTable::of(&[scenario]);
    (table.rows.iter().map(|row| row.way_in_words(0)).collect(), sections_from_rules(&[scenario]))
}

fn spelling_faults(one: &Scenario, other: &Scenario) -> Vec<String> {
    let mut faults = Vec::new();
    let [own, others] = [one, other].map(reports);
    if own != others {
        let [own_lines, other_lines] =
            [&own, &others].map(|it| it.1.iter().flat_map(|it| &it.lines));
        let differing = own_lines.zip(other_lines).find(|(one, other)| one != other);
        faults.push(format!("the reports differ: {:?} and {:?}; {differing:?}", own.0, others.0));
    }

    let [changes, _] = sections_from_rules(&[one, other]);
    if AuthorityTable::of(&[one, other]).differs(1) || !changes.lines.is_empty() {
        faults.push("a comparison finds a change".to_owned());
    }
    faults
}

fn escalation_faults(scenario: &Scenario) -> Vec<String> {
    spelling_faults(scenario, &with_route(with_escalations(&scenario.kinds[0].route)))
}

fn assert_law(routes: &[Scenario], law: fn(&Scenario) -> Vec<String>) {
    assert_silent(routes.iter().map(|scenario| (describe(scenario), law(scenario))));
}

#[test]
#[ignore = "gate"]
fn a_changed_majority_is_listed_exactly_if_a_request_can_enter_its_stage() {
    assert_law(&routes(2, 1), majority_faults);
}

#[test]
#[ignore = "gate"]
fn a_stage_is_called_advice_exactly_if_a_pass_and_a_block_lead_to_the_same_place() {
    assert_law(&routes(2, 1), advice_faults);
}

#[test]
#[ignore = "gate"]
fn continuing_and_escalating_to_the_next_stage_read_alike() {
    assert_law(&routes(2, 3), escalation_faults);
}

#[test]
#[ignore = "slow"]
fn the_laws_of_routes_hold_for_three_stages() {
    // A prime stride, so that every key of both stages takes all its values.
    let routes = routes(3, 401);
    for law in [majority_faults, advice_faults, escalation_faults] {
        assert_law(&routes, law);
    }
}

#[test]
fn accepting_small_requests_reads_like_two_limits_of_cost() {
    let small = ("decisions.grant.route.office.when.cost_at_most", "10_000");
    let accepting =
        edited(THREE_VOTES, &[small, ("decisions.grant.route.office.on_pass", "accept")]);
    let limited = edited(
        THREE_VOTES,
        &[
            small,
            ("decisions.grant.route.board.when.cost_above", "10_000"),
            ("decisions.grant.route.assembly.when.cost_above", "10_000"),
        ],
    );
    assert_eq!(spelling_faults(&accepting, &limited), [""; 0]);
}

#[test]
#[ignore = "gate"]
fn no_run_and_no_voting_game_enters_a_stage_that_cannot_be_reached() {
    let mut n_entries = 0;
    for number in 0..100 {
        let scenario = parse(&random::static_scenario(number));
        for way in procedures(&scenario) {
            let reachable = route::reachable_or_referred(
                &scenario.kinds[way.kind.idx()].route,
                way.band.cost(),
            );
            assert!(
                way.stages.iter().all(|id| reachable.contains(id)),
                "the game of scenario {number}"
            );
        }

        let mut sim = Simulation::new(&scenario, 0);
        while sim.step() {
            for event in sim.events() {
                let Event::StageOpened(proposal, id) = *event else { continue };
                let cost = sim.world().proposals().cost()[proposal.idx()];
                let reachable = route::reachable_or_referred(sim.world().route_of(proposal), cost);
                assert!(reachable.contains(&id), "a run of scenario {number}");
                n_entries += 1;
            }
        }
    }
    assert!(n_entries > 1_000, "{n_entries}");
}
