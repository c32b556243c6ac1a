//! Blocs and payoffs, each in a world so plain that the answer is a closed form.

use crate::engine::people::mean;
use crate::support::{Place, edited, try_edited};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::Scenario;

const WORLD: &str = r#"
schema = 1
question = "?"
horizon = "300 days"
report_every = "300 days"
vigilance = { materiality = 1, suspicion = 0, candour = 0, shared_error = 0, reaction = 0, prudence = 0, listening = 0, second_look = 0 }
value = { reference_cost = 1, trust_rate = 0, alarm = 1 }
bodies.board.kind = "council"
"#;

const PLAIN_MEMBER: &str = "archetype = 'domain_expert', context = 1, attention = 1_000, alone = true, stake = 0, rho = 0, \
    alpha = 0, exit_threshold = -1_000";
const IDEAS: &str =
    "kind = 'buy', pays = 'at_once', size = 1, merit = { normal = { mean = 0, sd = 1 } }";
const VOTE: &str = "decisions.buy.route.vote.vote";
const TEAMS: [&str; 5] = ["a", "b", "c", "d", "e"];

/// The share of its ideas that one of the five teams likes, Phi(1). It replaces the others.
const LIKED: f64 = 0.841;

fn group(name: &str, count: u32, traits: &str) -> String {
    let mut table: toml::Table =
        format!("it = {{ {PLAIN_MEMBER}, count = {count} }}").parse().expect("it is TOML");
    let own: toml::Table = format!("it = {{ {traits} }}").parse().expect("it is TOML");
    table["it"]
        .as_table_mut()
        .expect("it is a table")
        .extend(own["it"].as_table().expect("it is a table").clone());
    format!("people.{name} = {}\n", table["it"])
}

fn world(parts: &[String]) -> String {
    format!(
        "{WORLD}decisions.buy.route = [{{ name = 'vote', vote = {{ body = 'board', period = '2 days' }} }}]\n{}",
        parts.concat()
    )
}

/// A proposer without a seat, who withholds nothing.
fn outsider() -> String {
    let stream = format!(
        "proposals.ideas = {{ body = 'outside', arrivals = 1, selective = false, {IDEAS} }}"
    );
    format!(
        "{}bodies.outside.kind = 'community'\n{stream}\n",
        group("proposer", 1, "seats = ['outside']")
    )
}

pub fn five_teams() -> String {
    world(&TEAMS.map(|team| {
        let members = group(team, 1, &format!("seats = ['board', '{team}'], own_benefit = 1"));
        format!("{members}bodies.{team}.kind = 'council'\nproposals.{team} = {{ body = '{team}', arrivals = 0.3, {IDEAS} }}\n")
    }))
}

/// Ideas of merit 1, and money for a quarter of them.
pub fn five_poor_teams(income: &str) -> Scenario {
    let merits = TEAMS.map(|team| format!("proposals.{team}.merit"));
    let edits = merits.iter().map(|path| (path.as_str(), "1")).chain([("treasury.income", income)]);
    edited(&five_teams(), &edits.collect::<Vec<_>>())
}
pub const A_QUARTER: &str = "{ amount = 3, every = '8 days' }";

/// Sixty for and forty against, of whom 70 % turn out.
pub fn two_camps(quorum: &str) -> Scenario {
    let camp = |name, count, benefit: i32| {
        group(
            name,
            count,
            &format!(
                "seats = ['board'], turnout = 0.7, own_benefit = {benefit}, benefits_from = 'everything'"
            ),
        )
    };
    edited(
        &world(&[outsider(), camp("friends", 60, 9), camp("foes", 40, -9)]),
        &[(&format!("{VOTE}.quorum"), quorum)],
    )
}

/// Voters who see half of the truth, and expect nothing.
pub fn jury(count: u32, approval: &str) -> Scenario {
    let voters = group("voters", count, "seats = ['board'], context = 0.5, trust = 0");
    edited(&world(&[outsider(), voters]), &[(&format!("{VOTE}.approval"), approval)])
}

fn with_bloc(scenario: &Scenario, bloc: &str) -> Scenario {
    edited(&scenario.resolved, &[("blocs.ours", bloc)])
}

/// Returns how often each of some events happens in 20 runs.
fn counts<const N: usize>(scenario: &Scenario, kinds: [&dyn Fn(&Event) -> bool; N]) -> [f64; N] {
    let mut counts = [0.0; N];
    for replicate in 0..20 {
        let mut sim = Simulation::new(scenario, replicate);
        while sim.step() {
            for (count, is_one) in counts.iter_mut().zip(kinds) {
                *count += sim.events().iter().filter(|it| is_one(it)).count() as f64;
            }
        }
    }
    counts
}

/// Returns the share of all requests that pass, those kept back included.
fn pass_rate(scenario: &Scenario) -> f64 {
    let [passed, all] = counts(
        scenario,
        [&|it| matches!(it, Event::Decided(_, folkmoot_engine::event::Outcome::Executed)), &|it| {
            matches!(it, Event::Decided(..) | Event::KeptBack(_))
        }],
    );
    passed / all
}

/// Returns the relative change in the benefit of some groups together.
fn gain(before: &Scenario, after: &Scenario, groups: &[&str]) -> f64 {
    let total =
        |it| groups.iter().map(|group| mean(it, &format!("benefit_{group}"), 60)).sum::<f64>();
    total(after) / total(before) - 1.0
}

#[track_caller]
fn assert_near(found: f64, expected: f64, tolerance: f64) {
    assert!((found - expected).abs() <= tolerance, "{found} is not {expected}");
}

#[test]
fn benefit_is_value_delivered_plus_a_group_s_own_stakes() {
    let voters = |name, traits: &str| group(name, 1, &format!("seats = ['board'], {traits}"));
    let stakes = [
        voters("plain", "stake = 2"),
        voters("paid", "stake = 2, own_benefit = 1, benefits_from = 'everything'"),
        voters("wary", "stake = 2, rho = 1"),
    ];
    let sides =
        [voters("east", "stake = 2, ideal = [1]"), voters("west", "stake = 2, ideal = [-1]")];
    let scenario = edited(
        &world(&[outsider(), stakes.concat(), sides.concat()]),
        &[
            ("people.proposer.stake", "2"),
            ("proposals.ideas.risk", "0.25"),
            ("people.proposer.pledge", "9_999"),
        ],
    );
    let of = |id: &str| mean(&scenario, id, 3);
    let value = of("delivered_value_per_month");
    let size = of("money_spent") / 10.0;
    assert_near(of("benefit_plain"), value, 1e-9);
    assert!(size > 5.0);
    assert_near(of("benefit_paid"), value + size, 1e-9);
    assert_near(of("benefit_wary"), value - 0.25 * size, 1e-9);

    // Either side lies at a distance of 1 from the work, with a stake of 2.
    let less_misfit = value - 2.0 * 0.3 * size;
    assert_near(of("benefit_east") + of("benefit_west"), 2.0 * less_misfit, 1e-9);
    assert!((of("benefit_east") - less_misfit).abs() > 1e-3);
    assert_near(of("spending_share_proposer"), 1.0, 1e-12);
    assert_near(of("spending_share_plain"), 0.0, 1e-12);
}

#[test]
fn a_boycott_defeats_a_participation_quorum() {
    let sincere = two_camps("{ participation = '50%' }");
    let boycott = with_bloc(&sincere, "{ groups = ['foes'], boycotts = true }");
    assert_near(pass_rate(&sincere), 0.998, 0.003);
    assert_near(pass_rate(&boycott), 0.014, 0.006);
    let [ballots, votes] = counts(
        &boycott,
        [&|it| matches!(it, Event::Voted(..)), &|it| matches!(it, Event::StageOpened(..))],
    );
    assert_near(ballots / votes, 42.0, 0.5);
}

#[test]
fn two_of_five_stop_a_meeting_by_staying_away_unless_it_is_reconvened() {
    let directors =
        [outsider(), group("many", 3, "seats = ['board']"), group("few", 2, "seats = ['board']")];
    let rate = |meets: &str, boycotts: bool| {
        let meets =
            format!("{{ every = '3 days', attendance = 1, quorum = '2/3', slots = 999{meets} }}");
        let bloc = format!("{{ groups = ['few'], demands = 'all', boycotts = {boycotts} }}");
        let edits = [
            ("bodies.board.meets", meets.as_str()),
            (&format!("{VOTE}.period"), "none"),
            ("blocs.ours", &bloc),
            ("horizon", "90 days"),
            ("report_every", "90 days"),
        ];
        let passed =
            |it: &Event| matches!(it, Event::Decided(_, folkmoot_engine::event::Outcome::Executed));
        counts(
            &edited(&world(&directors), &edits),
            [&passed, &|it| matches!(it, Event::StayedAway(..))],
        )
        .map(|n| n > 0.0)
    };
    assert_eq!(rate("", false), [true, false]);
    assert_eq!(rate("", true), [false, true]);
    assert_eq!(rate(", reconvene = { after = '1 day', quorum = 0 }", true), [true, true]);
}

#[test]
#[ignore = "slow"]
fn teams_in_a_bloc_trade_votes() {
    let sincere = edited(&five_teams(), &[]);
    let sincere_rate = pass_rate(&sincere);
    assert_near(sincere_rate, 0.5 / LIKED, 0.015);
    let benefit = |scenario: &Scenario, team: &str| mean(scenario, &format!("benefit_{team}"), 60);
    let sincere_benefits = TEAMS.map(|team| benefit(&sincere, team));

    // The ideas of a bloc of n pass with the probability Phi(1 / n).
    for (n, phi, expected) in
        [(2, 0.5, 0.0), (3, 0.6306, 0.026), (4, 0.5987, 0.020), (5, 0.5793, 0.016)]
    {
        let bloc = with_bloc(&sincere, &format!("{{ groups = {:?} }}", &TEAMS[..n]));
        assert_near(pass_rate(&bloc) - sincere_rate, (phi - 0.5) / LIKED * n as f64 / 5.0, 0.01);

        let before: f64 = sincere_benefits[..n].iter().sum();
        let after: f64 = TEAMS[..n].iter().map(|team| benefit(&bloc, team)).sum();
        assert_near(after / before - 1.0, expected, 0.003);
    }
}

#[test]
#[ignore = "slow"]
fn everybody_loses_if_all_back_all() {
    let sincere = edited(&five_teams(), &[]);
    let universal = with_bloc(&sincere, &format!("{{ groups = {TEAMS:?}, favours = 'all' }}"));
    assert_near(pass_rate(&universal), 1.0, 0.001);
    assert_near(gain(&sincere, &universal, &TEAMS), -0.178, 0.012);
}

#[test]
#[ignore = "slow"]
fn a_standing_majority_takes_all_of_scarce_money() {
    let sincere = five_poor_teams(A_QUARTER);
    // The requests of one day are paid in the order of the teams, so both sides get early and late ones.
    let majority = with_bloc(&sincere, "{ groups = ['a', 'c', 'e'], demands = 'all' }");
    assert_near(gain(&sincere, &majority, &["a", "c", "e"]), 0.111, 0.007);
    // A team that had the share s of the money loses s / (1 + s), which is 16.7 % for a fifth.
    let share =
        (mean(&sincere, "spending_share_b", 20) + mean(&sincere, "spending_share_d", 20)) / 2.0;
    assert_near(share, 0.2, 0.02);
    assert_near(gain(&sincere, &majority, &["b", "d"]), -share / (1.0 + share), 0.007);
    assert!(mean(&majority, "spending_share_d", 3) <= 0.0);
}

#[test]
fn lenient_voters_do_better_under_unanimity() {
    let sincere = jury(6, "100%");
    let lenient = with_bloc(&sincere, "{ groups = ['voters'], demands = -0.5 }");
    assert_near(pass_rate(&sincere), 1.0 / 7.0, 0.015);
    assert_near(pass_rate(&lenient), 0.414, 0.02);
    assert_near(gain(&sincere, &lenient, &["voters"]), 0.71, 0.06);
}

fn camps_that_elect(ballot: &str) -> Scenario {
    let camp = |name, count, ideal: i32| {
        group(name, count, &format!("seats = ['board', 'all_members'], ideal = [{ideal}]"))
    };
    let elected =
        format!("{{ by = 'all_members', seats = 5, term = '1 year', ballot = '{ballot}' }}");
    let parts = [
        outsider(),
        camp("large", 30, 1),
        camp("small", 20, -1),
        "bodies.all_members.kind = 'community'".to_owned(),
    ];
    edited(
        &world(&parts),
        &[("bodies.board.elected", &elected), ("horizon", "7 days"), ("report_every", "7 days")],
    )
}

#[test]
fn a_bloc_wins_every_seat_by_block_vote_and_its_share_otherwise() {
    for (ballot, n_seats) in [("block", 5.0), ("stv", 3.0), ("single", 3.0)] {
        let scenario = with_bloc(&camps_that_elect(ballot), "{ groups = ['large'] }");
        let large = scenario.groups.iter().position(|it| it.name == "large").unwrap();
        let [won] = counts(
            &scenario,
            [&|it| matches!(*it, Event::Elected(who, _) if scenario.group_of(who) == large)],
        );
        assert_near(won / 20.0, n_seats, if ballot == "single" { 0.3 } else { 0.0 });
    }
}

#[test]
fn a_comparison_of_electoral_rules_names_its_blocs() {
    let place = Place::new();
    place.write("s.toml", camps_that_elect("block").resolved);
    let compare = "compare s.toml --with stv:bodies.board.elected.ballot=stv --replicates 5";
    let told = |more: &str| {
        place.printed(&compare.split(' ').chain(more.split_whitespace()).collect::<Vec<_>>())
    };
    assert!(!told("").contains("act as a bloc"));
    let with_bloc = told("--set blocs.ours.groups=['large']");
    assert!(with_bloc.contains("act as a bloc"), "{with_bloc}");
}

#[test]
fn check_explain_and_trace_name_blocs_and_absences() {
    let place = Place::new();
    let boycott = with_bloc(
        &two_camps("{ participation = '50%' }"),
        "{ groups = ['foes'], boycotts = true }",
    );
    place.write("boycott.toml", boycott.resolved);
    place.write(
        "trade.toml",
        with_bloc(&edited(&five_teams(), &[]), "{ groups = ['a', 'b', 'c'] }").resolved,
    );
    for (line, expected) in [
        (
            "check boycott.toml",
            "the members of the foes act as a bloc, staying away instead of voting no",
        ),
        ("explain trade.toml", "act as a bloc, trading votes"),
        ("trace boycott.toml --to 9", "boycott the vote for the bloc ours"),
        ("trace boycott.toml --to 9 --json", "\"bloc\":\"ours\""),
        ("trace trade.toml --to 60", "back it only for the bloc ours"),
    ] {
        let text = place.printed(&line.split(' ').collect::<Vec<_>>());
        assert!(
            text.split_whitespace().collect::<Vec<_>>().join(" ").contains(expected),
            "{line}: {text}"
        );
    }
}

#[test]
fn a_bloc_that_cannot_be_is_refused() {
    for (blocs, expected) in [
        ("{ x = { groups = [] } }", "expected at least one group"),
        ("{ x = { groups = ['z'] } }", "there is no group `z`"),
        ("{ x = { groups = ['a'] }, y = { groups = ['b', 'a'] } }", "found `a` in `x` already"),
        ("{ x = { groups = ['a'], demands = 'much' } }", "a number or \"all\""),
        ("{ x = { groups = ['a'], favours = nan } }", "expected a number"),
    ] {
        let refusal = try_edited(&five_teams(), &[("blocs", blocs)]).map(drop).unwrap_err();
        assert!(refusal.contains(expected), "{refusal}");
    }
}
