//! `check`, `power` and `--under` where rules and members change.

use crate::support::{Place, stderr, stdout};
use folkmoot::report::power::PowerReport;
use folkmoot_base::rules::Flaw;
use folkmoot_engine::control::NO_MEMBERS;
use folkmoot_engine::scenario::{Problem, Scenario};
use folkmoot_explain::drafting;
use serde_json::json;

/// Six trustees, of whom four decide, a chair, and a crew that is not there at first.
const TRUST: &str = r#"schema = 1
question = "Do its changes work?"
horizon = "360 days"
people.founder = { archetype = "domain_expert", count = 1, seats = ["board"], attention = 2, pledge = 9_000_000 }
people.trustees = { archetype = "domain_expert", count = 5, seats = ["board"], attention = 2, pledge = 1_000 }
people.chair = { archetype = "core_team_member", count = 1, seats = ["office"], attention = 2 }
people.crew = { archetype = "core_team_member", count = 3, seats = ["crew"], attention = 2, later = true }
bodies = { board.kind = "council", office.kind = "council", crew.kind = "council" }
proposals.grants = { body = "office", kind = "grant", pays = "at_once", arrivals = "1 per 10 days", size = 10_000 }
decisions.grant.route = [{ name = "board", council = { body = "board", approvals = 4 }, lapses_after = "14 days" }]
changes.hiring = { at = "30 days", does = [{ joins = { group = "crew" } }] }
"#;

/// Words that stand for longer text in a case.
const WORDS: [(&str, &str); 8] = [
    (
        "RULES",
        "decisions.rules={ route = [{ name = 'board', council = { body = 'board', approvals = 4 }, lapses_after = '20 days' }] }",
    ),
    ("MOVED", "proposed = { body = 'board', kind = 'rules' }"),
    ("EASIER", "set = { 'decisions.grant.route.board.council.approvals' = 2 }"),
    ("HARDER", "set = { 'decisions.grant.route.board.council.approvals' = 5 }"),
    ("SHOCK", "does = [{ loses = '1%' }]"),
    ("THEFT", "when = [{ thefts_found = { above = 0 } }]"),
    ("QUEUE", "when = [{ backlog = { above = 3 } }]"),
    (
        "THIEF",
        "adversary={ kind = 'grant', insiders = { group = 'chair', seats = 1 }, plan = [{ self_deal = { share_of_pool = '5%', every = '60 days' } }] }",
    ),
];

/// Turns a case into edits: `&` stands between two, and `x` for the change `changes.x`.
fn edits(case: &str) -> Vec<(String, String)> {
    let case = WORDS.iter().fold(case.to_owned(), |case, (word, text)| case.replace(word, text));
    let edit = |edit: &str| {
        let (path, value) = edit.trim().split_once('=').expect("an edit has a value");
        let is_change = path == "x" || path.starts_with("x.");
        (if is_change { format!("changes.{path}") } else { path.to_owned() }, value.to_owned())
    };
    case.split('&').filter(|edit| !edit.trim().is_empty()).map(edit).collect()
}

fn scenario(case: &str) -> Scenario {
    Scenario::parse_with("trust", TRUST, &edits(case))
        .unwrap_or_else(|problems| panic!("{case}\n{problems}"))
        .0
}

fn warnings(case: &str) -> Vec<Problem> {
    let place = Place::new();
    place.write("trust.toml", TRUST);
    drafting::review(&place.path("trust.toml"), &edits(case))
        .unwrap_or_else(|problems| panic!("{case}\n{problems}"))
        .1
}

/// The flaw, words of its message, a case that has it, and the edit that makes it quiet.
#[rustfmt::skip]
const PLANTED: &[(Flaw, &str, &str, &str)] = &[
    (Flaw::IdleChange, "360 days at the earliest", "x={ at = '360 days', SHOCK }", "x.at=359 days"),
    (Flaw::IdleChange, "counting its prerequisites", "x={ after = ['hiring'], wait = '330 days', SHOCK }", "x.wait=329 days"),
    (Flaw::IdleChange, "400 days at the earliest", "x={ at = '201 days', every = '200 days', SHOCK }", "x.at=200 days"),
    (Flaw::IdleChange, "can never begin", "x={ at = '400 days', SHOCK } & changes.y={ after = ['x'], SHOCK }", "x=none"),
    (Flaw::IdleChange, "no thefts to find", "x={ THEFT, SHOCK }", "THIEF & captured.by_harm=true"),
    (Flaw::IdleChange, "no thefts to find", "x={ THEFT, SHOCK }", "x.when.+={ backlog = { above = 3 } }"),
    (Flaw::IdleChange, "at most 3", "x={ when = [{ members = { of = 'crew', above = 3 } }], SHOCK }", "people.crew.joins=1 per month"),
    (Flaw::IdleChange, "at most 10", "x={ when = [{ members = { above = 10 } }], SHOCK }", "x.when.0.members.above=9"),
    (Flaw::IdleChange, "`chance` is 0", "x={ chance = 0, SHOCK }", "x.chance=1 per year"),
    (Flaw::IdleChange, "nobody can bring", "RULES & x={ MOVED, HARDER } & x.proposed.body=crew & changes.hiring.after=['x']", "changes.hiring.after=[]"),
    (Flaw::IdleChange, "no `set` and no `does`", "x={ at = '9 days' }", "changes.hiring.after=['x']"),
    (Flaw::IdleChange, "repeat the rules", "x={ HARDER } & decisions.grant.route.board.council.approvals=5", "decisions.grant.route.board.council.approvals=4"),
    (Flaw::WeakAmendment, "three members can pass `x`", "RULES & x={ MOVED, EASIER } & decisions.rules.route.board.council.approvals=3", "decisions.rules.route.board.council.approvals=4"),
    (Flaw::LastingPower, "never ends", "x={ QUEUE, EASIER }", "x={ QUEUE, HARDER }"),
    (Flaw::LastingPower, "two members instead of four", "x={ QUEUE, EASIER }", "x.when=[]"),
    (Flaw::LastingPower, "outlives its 60 days", "x={ QUEUE, EASIER, lasts = '60 days' }", "x.pending=restart"),
    (Flaw::LateConfirmation, "may take 20 days", "RULES & x={ MOVED, HARDER, lasts = '90 days', confirm = '70 days' }", "x.confirm=69 days"),
    (Flaw::BlindVote, "nothing to gain", "RULES & x={ MOVED, SHOCK }", "x.proposed.merit=1"),
    (Flaw::BlindVote, "nothing to gain", "RULES & x={ MOVED, SHOCK }", "x={ MOVED, SHOCK, HARDER }"),
    (Flaw::UnreachableStage, "is ever proposed", "proposals.grants.arrivals=0 & RULES & x={ MOVED, SHOCK } & x.proposed.merit=1", "changes.hiring.set={ 'proposals.grants.arrivals' = '1 per 10 days' }"),
    (Flaw::IdleControl, "with `x` in force, no rule acts", "x={ set = { audit = { every = '90 days' } } }", "changes.y={ after = ['x'], set = { sanctions = { suspend = '60 days' } } }"),
    (Flaw::ShortWindow, "with `x` in force, after 1 day", "people.trustees.attention=0.05 & decisions.grant.route.board={ name = 'board', optimistic = { body = 'board', window = '90 days', objections = { seats = 3 } } } & x={ set = { 'decisions.grant.route.board.optimistic.window' = '1 day' } } & changes.y={ after = ['x'], set = { 'treasury.reserve' = 1 } }", "x=none"),
    (Flaw::ShortRunway, "the money would last", "people.founder.pledge=400_000 & x={ at = '30 days', set = { 'proposals.grants.arrivals' = '1 per day' } }", "x.lasts=10 days"),
];

#[test]
#[ignore = "slow"]
fn each_planted_flaw_is_reported_once_and_its_counterpart_is_quiet() {
    let mut failed = String::new();
    for (flaw, words, case, fix) in PLANTED {
        let messages = |found: Vec<Problem>| {
            found.into_iter().map(|it| (it.flaw, it.message)).collect::<Vec<_>>()
        };
        let found = messages(warnings(case));
        let left = messages(warnings(&format!("{case} & {fix}")));
        if !matches!(&found[..], [(kind, message)] if *kind == Some(*flaw) && message.contains(words))
            || !left.is_empty()
        {
            failed += &format!("{case}\n  {found:?}\n  after {fix}: {left:?}\n");
        }
    }
    assert!(failed.is_empty(), "{failed}");
}

#[test]
fn a_body_that_comes_later_is_judged_when_it_is_there() {
    let route = |seats| {
        format!(
            "decisions.grant.route.+={{ optimistic = {{ body = 'crew', window = '7 days', objections = {{ seats = {seats} }} }} }}"
        )
    };
    assert_eq!(warnings(&route(2)), []);
    let found = warnings(&format!("{} & decisions.grant.route.1.optimistic.grounds=[]", route(2)));
    assert!(
        matches!(&found[..], [only] if only.message.starts_with("with `hiring` in force, no ground")),
        "{found:?}"
    );
}

#[test]
fn a_flaw_that_needs_two_changes_is_reported_at_an_edit() {
    let vote = "decisions.grant.route.board={ name = 'board', vote = { body = 'board', period = '7 days' } }";
    let weights = "x={ set = { 'decisions.grant.route.board.vote.weight' = 'contribution' } } & people.founder.pledge=1_000";
    let case = format!(
        "{vote} & {weights} & people.chair.pledge=9_000_000 & changes.y={{ set = {{ 'people.chair.seats' = ['office', 'board'] }} }}"
    );
    let found = warnings(&case);
    assert!(
        matches!(&found[..], [only] if only.message.contains("`x` and `y` in force, `chair`") && only.text.starts_with("--set changes.x=")),
        "{found:?}"
    );
    assert_eq!(warnings(&format!("{case} & changes.y=none")), []);
}

#[test]
fn estimates_follow_the_changes() {
    let months = |case: &str| scenario(case).outlook().runway_months.expect("money is spent");
    let start = "proposals.grants.arrivals=0 & changes.hiring.set={ 'proposals.grants.arrivals' = '1 per 10 days' }";
    assert!((months(start) - months("") - 1.0).abs() < 1e-9);
    assert!((scenario(start).demand.proposals() - 33.0).abs() < 1e-9);
    let cell = "cells.makers={ members = 2, work = { kind = 'grant', arrivals = '1 per month', size = 9_000 } }";
    let load = |more: &str| scenario(&format!("{cell} & {more}")).outlook().loads[0];
    assert!(
        (load("x={ set = { 'cells.makers.work.arrivals' = '3 per month' } }") / load("") - 3.0)
            .abs()
            < 1e-9
    );
    assert!(
        (load("people.chair.lends={ cell = 'makers', days = 2 }") / load("") - 0.5).abs() < 1e-9
    );
}

#[test]
fn power_has_a_table_for_day_0_and_for_each_change_that_alters_it() {
    let crew =
        "decisions.grant.route.+={ name = 'crew', council = { body = 'crew', approvals = 2 } }";
    let changes = "x={ after = ['hiring'], MOVED, HARDER } & changes.y={ SHOCK, set = { 'treasury.reserve' = 0 } }";
    let leaving = "changes.z={ after = ['hiring'], does = [{ leaves = { group = 'founder' } }] }";
    let report = PowerReport::new(&scenario(&format!("RULES & {crew} & {changes} & {leaving}")));
    assert_eq!(report.whole_way[0].no_power_because, Some(NO_MEMBERS));
    let sizes = |route: &folkmoot::report::power::routes::RoutePower| {
        route
            .power
            .as_ref()
            .map(|game| [game.parties.len(), game.carry.smallest.len(), game.stop.smallest.len()])
    };
    assert!(report.whole_way[1].motion.as_ref().is_some_and(|motion| motion.is_amendment));
    assert_eq!((report.whole_way.len(), sizes(&report.whole_way[1])), (2, Some([6, 4, 3])));
    let tables: Vec<_> =
        report.changes.iter().map(|change| (&*change.under, sizes(&change.whole_way[0]))).collect();
    assert_eq!(
        tables,
        [("hiring", Some([9, 6, 2])), ("x", Some([9, 7, 2])), ("z", Some([8, 6, 2]))]
    );
}

#[test]
fn a_contribution_in_kind_gives_the_power_of_a_larger_pledge() {
    let vote = "decisions.grant.route.board={ vote = { body = 'board', period = '7 days', weight = 'contribution' } }";
    let power = |case: &str| {
        json!(PowerReport::new(&scenario(&format!(
            "{vote} & people.founder.pledge=6_000 & {case}"
        ))))
    };
    assert_eq!(power("people.trustees.in_kind=2_000"), power("people.trustees.pledge=3_000"));
    assert_ne!(power("people.trustees.in_kind=2_000"), power(""));
}

#[test]
fn a_task_is_decided_by_the_cell_that_does_it() {
    let task = "cells.makers={ members = 4 } & proposals.grants={ body = 'office', kind = 'grant', done_by = 'makers', arrivals = '1 per month', size = 900 }";
    let report = PowerReport::new(&scenario(&format!(
        "{task} & decisions.grant.route=[{{ consent = {{ body = 'own_cell' }} }}]"
    )));
    let route = &report.whole_way[0];
    assert_eq!(
        (route.team.as_deref(), route.power.as_ref().map(|game| game.parties.len())),
        (Some("makers"), Some(4))
    );
}

#[test]
fn under_freezes_a_version_and_its_errors_point_at_the_flag() {
    let place = Place::new();
    place.write("trust.toml", TRUST);
    let run = |line: &str| place.folkmoot(&line.split(' ').collect::<Vec<_>>());
    assert!(stdout(&run("check trust.toml --under hiring")).contains("10 members"));
    assert!(stdout(&run("check trust.toml --under none")).contains("7 members"));
    for verb in [
        "check",
        "explain",
        "run",
        "power",
        "trace",
        "stress",
        "sensitivity",
        "compare trust.toml",
        "brief trust.toml",
    ] {
        let told = stderr(&run(&format!("{verb} trust.toml --under hirng")));
        assert!(
            told.contains("| --under hirng") && told.contains("did you mean `hiring`?"),
            "{verb}: {told}"
        );
    }
}

#[test]
fn a_misspelt_key_of_a_change_gets_a_suggestion() {
    for (case, meant) in [
        ("x={ last = '9 days' }", "lasts"),
        ("x={ when = [{ theft_found = { above = 0 } }] }", "thefts_found"),
        ("x={ does = [{ join = { group = 'crew' } }] }", "joins"),
    ] {
        let told = Scenario::parse_with("trust", TRUST, &edits(case))
            .expect_err("the key is unknown")
            .to_string();
        assert!(told.contains(&format!("did you mean `{meant}`?")), "{told}");
    }
}

#[test]
fn under_a_split_has_the_members_of_a_run() {
    let text = |n: u32| {
        format!(
            "schema = 1\nquestion = '?'\nhorizon = '30 days'\nunder = 'split'\n\
             cells.old = {{ members = {n}, work = {{ arrivals = '1 per month', size = 100 }} }}\n\
             cells.young = {{ members = 4, later = true }}\n\
             changes.split = {{ at = '9 days', does = [{{ splits = {{ cell = 'old', into = 'young' }} }}] }}\n\
             decisions.operational.route = [{{ executive.body = 'own_cell' }}]"
        )
    };
    for (n, expected) in [(1, [1, 0]), (2, [1, 1]), (5, [3, 2]), (8, [4, 4])] {
        let scenario = crate::support::parse(&text(n));
        let present =
            scenario.groups.iter().map(|it| if it.membership.later { 0 } else { it.count });
        assert_eq!(present.collect::<Vec<_>>(), expected, "{n}");
    }
}
