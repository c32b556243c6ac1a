//! Drafting errors: planted ones are found and mended, their sound neighbours are left alone, and
//! what is claimed happens in runs.

use crate::support::{Place, stderr, stdout};
use expect_test::expect;
use folkmoot_base::rules::{Ending, Flaw};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::{Problem, Problems, Scenario};
use folkmoot_explain::drafting;
use std::fs;
use std::path::{Path, PathBuf};

/// Nine trustees who read a paper in two days, a chair, and forty members who read one in a month.
const CLUB: &str = r#"schema = 1
question = "Is it well drafted?"
horizon = "360 days"
people.founder = { archetype = "domain_expert", count = 1, seats = ["board"], attention = 0.5, pledge = 90_000_000, tokens = 10 }
people.trustees = { archetype = "domain_expert", count = 8, seats = ["board"], attention = 0.5, tokens = 10 }
people.chair = { archetype = "core_team_member", count = 1, seats = ["office"] }
people.members = { archetype = "community_member", count = 40, seats = ["assembly"], attention = "1 per month" }
bodies.board = { kind = "council", meets = { every = "30 days", attendance = "90%" } }
bodies.office.kind = "council"
bodies.assembly.kind = "community"
[proposals.grants]
body = "office"
kind = "grant"
pays = "at_once"
arrivals = "1 per 10 days"
size = { lognormal = { median = 10_000, sigma = 0.8 } }
[decisions.grant]
"#;

/// Rules that cases name by a word.
const RULES: [(&str, &str); 5] = [
    ("CHAIR", "executive = { body = 'office' }"),
    ("VOTE", "vote = { body = 'board', period = '7 days' }"),
    ("POLL", "vote = { body = 'assembly', period = '14 days' }"),
    ("VETO", "optimistic = { body = 'board', window = '7 days', objections = { seats = 2 } }"),
    ("SIGN", "council = { body = 'board', approvals = 5 }, at = 'meeting'"),
];

/// A case is its stages, `;` between two, and behind `&` edits, where a path from a number on is
/// that of a stage. Its mend is the table in which what the hint quotes is written, or words of the
/// hint and behind `&` the edit that they mean.
#[rustfmt::skip]
const PLANTED: &[(Flaw, &[(&str, &str)])] = &[
    (Flaw::GapOrOverlap, &[
        ("CHAIR, when.cost_at_most = 10000; VOTE, when.cost_above = 20000", "0.when"),
        ("VETO; CHAIR, when.cost_at_most = 10000; VOTE, when.cost_above = 20000", "1.when"),
        ("CHAIR, when.cost_at_most = 20000; VOTE, when.cost_above = 10000", "1.when"),
        ("CHAIR, when.cost_at_most = 5000; VETO, when.cost_at_most = 20000; VOTE, when.cost_above = 20000", "1.when"),
        ("CHAIR, when.cost_at_most = 5000; VETO, when.cost_above = 3000; VOTE, when.cost_above = 20000", "1.when"),
        ("VOTE, when.cost_at_most = 5000000", "remove `cost_at_most` & 0.when={}"),
        ("CHAIR; VOTE, when = { cost_above = 5000, cost_at_most = 20000 }",
            "remove `cost_at_most` & 1.when={ cost_above = 5000 }"),
        ("VETO, on_block.escalate = 'vote'; VOTE, only = 'escalated', when.cost_above = 5000", "remove `when` & 1.when={}"),
    ]),
    (Flaw::RoundedThreshold, &[
        ("VOTE & 0.vote.weight=tokens & people.founder.tokens=20 & people.trustees.count=10 & 0.vote.approval=66.7%",
            "2/3 & 0.vote.approval=2/3"),
        ("VOTE & 0.vote.majority.at_least=66.7%", "`\"2/3\"` & 0.vote.majority.at_least=2/3"),
        ("SIGN & bodies.board.meets.quorum=67%", "`\"2/3\"` & bodies.board.meets.quorum=2/3"),
        ("VOTE & 0.vote.weight=tokens & 0.vote.approval=66.7%", "`\"2/3\"` & 0.vote.approval=2/3"),
        ("VOTE, recuse = 'proposer' & proposals.grants.body=board & people.trustees.count=9 & 0.vote.approval=66.7%",
            "`\"2/3\"` & 0.vote.approval=2/3"),
        ("SIGN & bodies.board.meets.quorum=34%", "1/3 & bodies.board.meets.quorum=1/3"),
        ("SIGN & bodies.board.meets.quorum=90%", "bodies.board.meets"),
        ("VETO & 0.optimistic.objections.weight=33.4%", "1/3 & 0.optimistic.objections.weight=1/3"),
        ("POLL & people.members.count=101 & 0.vote.majority.at_least=51%", "`above` & 0.vote.majority={ above = '50%' }"),
    ]),
    (Flaw::UnmetQuorum, &[
        ("POLL & 0.vote.quorum.participation=75%", "0.vote"),
        ("POLL & 0.vote.quorum.for=50%", "0.vote"),
        ("POLL & 0.vote.majority.above_of_all=50%", "0.vote"),
        ("POLL & people.members.turnout=40% & 0.vote.quorum.participation=60%", "0.vote"),
        ("POLL & people.members.tokens=5 & 0.vote.weight=tokens & 0.vote.quorum.participation_weight=150", "0.vote"),
        ("choice = { body = 'assembly', every = '30 days', quorum = '90%' }", "0.choice"),
        ("vote = { body = 'board' } & bodies.board.meets.attendance=40% & bodies.board.meets.quorum=75%", "bodies.board.meets"),
        ("SIGN & bodies.board.meets.attendance=45% & 0.council.approvals=8", "0.council"),
        ("SIGN, recuse = 'proposer' & proposals.grants.body=board & 0.council.approvals=9", "at most 8 & 0.council.approvals=8"),
        ("POLL & 0.vote.quorum.participation=75% & proposals.grants.arrivals=1 per 9 years", "0.vote"),
        ("CHAIR; POLL, when.cost_above = 90000 & 1.vote.quorum.participation=75%", "1.vote"),
        ("VETO, on_block.escalate = 'vote'; POLL, only = 'escalated' & 0.optimistic.objections.seats=7 & 0.optimistic.window=21 days \
          & proposals.grants.merit=3 & 1.vote.quorum.participation=90%",
            "1.vote"),
        ("POLL, on_lapse.escalate = 'executive'; CHAIR, only = 'escalated' & 0.vote.quorum.participation=75%",
            "goes to `executive` & 0.vote.quorum.participation=15%"),
        ("POLL, on_lapse.escalate = 'again'; POLL, name = 'again', only = 'escalated' & people.members.turnout=40% \
          & 0.vote.quorum.participation=40% & 1.vote.quorum.participation=40%",
            "attracts no new voters & 1.vote.quorum.participation=20%"),
        ("council = { body = 'assembly', approvals = 35 } & proposals.grants.merit=3 & vigilance.signs_within=1 year",
            "fewer responses & 0.council.approvals=3"),
    ]),
    (Flaw::UnreachableStage, &[
        ("VETO; VOTE, only = 'escalated'", "0"),
        ("VETO, on_lapse.escalate = 'vote'; VOTE, only = 'escalated'", "0"),
        ("VOTE, on_lapse.escalate = 'executive'; CHAIR, only = 'escalated'", "0"),
        ("CHAIR, on_pass.escalate = 'vote'; VETO; VOTE", "0"),
        ("CHAIR; VOTE, when.cost_above = 2000000", "1.when"),
        ("CHAIR; VOTE, when.cost_at_most = 20", "1.when"),
        ("VOTE & proposals.grants.arrivals=0 per month", "proposals.grants"),
        ("CHAIR; VOTE, when.cost_above = 900000", "keep the step if it guards & 1.when.cost_above=20000"),
        ("timelock.delay = '2 years'; VOTE", "shorten it & 0.timelock.delay=2 days"),
        ("SIGN & bodies.board.meets.every=2 years", "shorten it & bodies.board.meets.every=30 days"),
    ]),
    (Flaw::DecisiveSeat, &[
        ("SIGN & 0.council.approvals=1 & 0.council.committees=2", "unless that is intended & people.founder.count=3"),
        ("vote = { body = 'board' } & people.trustees.count=4 & bodies.board.meets.attendance=40%", "bodies.board.meets"),
        ("VOTE & 0.vote.weight=contribution", "0.vote"),
        ("VOTE & 0.vote.weight=tokens & people.founder.tokens=50 & 0.vote.majority.at_least=2/3", "0.vote"),
        ("VOTE & 0.vote.weight=tokens & people.founder.tokens=70 & 0.vote.quorum.participation=60%", "0.vote"),
        ("VETO & 0.optimistic.weight=tokens & people.founder.tokens=40 & 0.optimistic.objections.weight=30%", "0.optimistic"),
        ("VOTE & 0.vote.majority.at_least=90%", "0.vote"),
        ("VETO & 0.optimistic.objections.groups=[{ count = 1, each = '50%' }]", "0.optimistic"),
    ]),
    (Flaw::ShortWindow, &[
        ("council = { body = 'assembly', approvals = 0, vetoes = 5, veto_for = '1 day' }", "0.council"),
        ("VETO & 0.optimistic.body=assembly & people.members.count=12 & 0.optimistic.window=1 day", "0.optimistic"),
        ("POLL & 0.vote.period=1 day", "0.vote"),
        ("jury = { body = 'assembly', period = '2 days' }", "0.jury"),
        ("consent = { body = 'board' }, at = 'any_day', lapses_after = '1 day'", "0"),
        ("VOTE, lapses_after = '3 days'", "0"),
        ("SIGN, lapses_after = '7 days'", "0"),
        ("POLL & 0.vote.period=1 day & proposals.grants.arrivals=1 per 9 years", "0.vote"),
        ("VETO, judging = '30 days', lapses_after = '14 days' & 0.optimistic.judged_by=office",
            "shorten `judging` & 0.judging=2 days"),
    ]),
    (Flaw::OfficeAtMeeting, &[
        ("executive = { body = 'board' }, at = 'meeting'", "0"),
        ("SIGN & 0.council.approvals=1", "0"),
        ("consent = { body = 'office' } & bodies.office.meets.every=30 days", "0"),
        ("VETO & 0.optimistic.judged_by=office & bodies.office.meets.every=30 days", "0"),
    ]),
    (Flaw::UnheldWeight, &[
        ("POLL & 0.vote.weight=tokens & people.trustees.seats=['assembly']", "0.vote"),
        ("dispute = { body = 'board', bond = 10, window = '7 days' } & people.trustees.purse=9000",
            "larger `purse` & people.chair.purse=9000"),
        ("POLL & 0.vote.weight=tokens", "0.vote"),
        ("conviction = { body = 'assembly', weight = 'contribution' }", "0.conviction"),
        ("VOTE & decisions.grant.holding=500", "decisions.grant"),
        ("VOTE & 0.vote.weight=tokens & people.founder.tokens=0 & bodies.board.federation=proportional", "0.vote"),
    ]),
    (Flaw::FutileObjections, &[
        ("VETO & 0.optimistic.objections.seats=10", "at most 9 & 0.optimistic.objections.seats=9"),
        ("consent = { body = 'board', blocked_by = 9 }, recuse = 'proposer' & proposals.grants.body=board",
            "at most 8 & 0.consent.blocked_by=8"),
        ("SIGN & 0.council.vetoes=10", "at most 9 & 0.council.vetoes=9"),
        ("VETO & bodies.board.drawn.seats=6 & 0.optimistic.objections.votes=7", "0.optimistic"),
        ("VETO & 0.optimistic.grounds=[]", "0.optimistic"),
        ("VETO & 0.optimistic.judged_by=office & 0.optimistic.bond=50 & people.founder.purse=100", "0.optimistic"),
        ("VETO, on_block = 'continue'", "0"),
        ("VETO, on_block.escalate = 'vote'; VOTE, only = 'escalated', on_block = 'continue'", "1"),
        ("VETO & 0.optimistic.body=assembly & people.members.turnout=20% & 0.optimistic.objections.seats=20",
            "fewer objections & 0.optimistic.objections.seats=4"),
        ("VOTE, on_block = 'continue'", "0"),
        ("VETO, on_block.escalate = 'timelock'; timelock.delay = '3 days'", "0"),
        ("VETO & 0.optimistic.body=assembly & people.members.turnout=20% & 0.optimistic.objections.seats=20 \
          & proposals.grants.arrivals=1 per 2 years",
            "fewer objections & 0.optimistic.objections.seats=4"),
    ]),
    (Flaw::ShortRunway, &[
        ("round = { body = 'board', every = '30 days', budget = 50000, by = 'greedy' } & people.founder.pledge=150000",
            "money paid in during the run & people.founder.pledge=900000"),
        ("CHAIR & proposals.grants.size=10000 & proposals.grants.selective=false & people.founder.pledge=105000",
            "during the run by 260 000, & people.founder.pledge=365000"),
        ("CHAIR & people.founder.pledge=800000 & people.founder.tranches={ count = 8, every = '1 year' }",
            "money paid in during the run & people.founder.tranches.every=30 days"),
        ("CHAIR & proposals.grants.size=10000 & people.founder.pledge=400000 & people.founder.tranches={ count = 2, every = '355 days' }",
            "people.founder.tranches"),
        ("CHAIR & cells.team={ members = 3, budget = { amount = 90000000, every = '1 year' } }",
            "budgets reserve 90 000 000, & cells.team.budget.amount=1000"),
    ]),
];

/// What looks like one of those, and is none.
const SOUND: &[&str] = &[
    "CHAIR; VETO; SIGN; VOTE; POLL",
    "CHAIR, when.cost_at_most = 5000; VETO, when.cost_above = 5000; VOTE, when.cost_above = 20000",
    "VOTE & people.trustees.count=9 & 0.vote.approval=66.7%",
    "POLL & people.members.turnout=80% & 0.vote.period=1 day & 0.vote.quorum.participation=75%",
    "POLL & 0.vote.quorum.participation=75% & 0.vote.delegation={} & people.members.trusts=[{ to = 'trustees' }] \
     & people.trustees.seats=['board', 'assembly']",
    "POLL & people.members.count=400 & 0.vote.period=3 days",
    "SIGN; VETO & 1.optimistic.window=1 day & people.trustees.attention=0.01",
    "VETO, on_block.escalate = 'vote'; VOTE, only = 'escalated' & 0.optimistic.objections.weight=10%",
    "VOTE & 0.vote.majority.at_least=100%",
    "VETO & 0.optimistic.objections.seats=1",
    "SIGN, recuse = 'proposer' & proposals.grants.body=board & 0.council.approvals=8 & bodies.board.meets.attendance=100%",
    "executive = { body = 'board' }",
    "vote = { body = 'board' } & people.trustees.count=4 & bodies.board.meets.attendance=70%",
    "POLL, on_block = 'continue'; VOTE",
    "VOTE & 0.vote.majority.at_least=51% & bodies.board.meets.quorum=100%",
    "VETO, when.cost_above = 5000, on_block.escalate = 'vote'; VOTE, only = 'escalated', when.cost_above = 5000; CHAIR",
    // Alone on a desk, or known from a meeting, a rare proposal is read in time.
    "POLL & 0.vote.quorum.participation=40% & proposals.grants.arrivals=1 per 9 years",
    "SIGN; VETO & 1.optimistic.window=1 day & people.trustees.attention=0.01 & proposals.grants.arrivals=1 per 9 years",
];

fn file(stages: &str) -> String {
    let stages =
        RULES.iter().fold(stages.to_owned(), |stages, (word, rule)| stages.replace(word, rule));
    format!(
        "{CLUB}route = [\n{}]\n",
        stages.split("; ").map(|stage| format!("{{ {stage} }},\n")).collect::<String>()
    )
}

/// The scenario of a case, and its drafting errors.
fn review(case: &str) -> (Scenario, Vec<Problem>) {
    let place = Place::new();
    let mut parts = case.split(" & ");
    place.write("club.toml", file(parts.next().expect("a case has stages")));
    let edit = |edit: &str| {
        let (path, value) = edit.split_once('=').expect("an edit has a value");
        let route = if path.starts_with(char::is_numeric) { "decisions.grant.route." } else { "" };
        (format!("{route}{}", path.trim()), value.trim().to_owned())
    };
    let sets: Vec<(String, String)> = parts.map(edit).collect();
    let (scenario, warnings, _) = drafting::review(&place.path("club.toml"), &sets)
        .unwrap_or_else(|wrong| panic!("{case}\n{wrong}"));
    (scenario, warnings.into_iter().filter(|warning| warning.flaw.is_some()).collect())
}

fn is_found_and_mended(flaw: Flaw, case: &str, mend: &str) -> Result<(), String> {
    let found = review(case).1;
    let [Problem { message, hint: Some(hint), span: Some(_), .. }] = &found[..] else {
        return Err(Problems(found).to_string());
    };
    println!("{message}\n    {hint}");
    let edit = match mend.split_once(" & ") {
        Some((words, edit)) => hint.contains(words).then(|| edit.to_owned()),
        None => hint
            .split('`')
            .find(|quote| quote.contains(" = "))
            .map(|quote| format!("{mend}.{quote}")),
    };
    let edit =
        edit.filter(|_| found[0].flaw == Some(flaw)).ok_or_else(|| found[0].render(false))?;
    let left = review(&format!("{case} & {edit}")).1;
    if left.is_empty() { Ok(()) } else { Err(format!("after {edit}: {}", Problems(left))) }
}

#[test]
#[ignore = "gate"]
fn every_planted_error_is_found_alone_and_its_hint_mends_it() {
    assert!(PLANTED.len() == 10 && PLANTED.iter().all(|(_, cases)| cases.len() >= 3));
    let mut failed = String::new();
    for (flaw, cases) in PLANTED {
        for (case, mend) in *cases {
            failed.extend(
                is_found_and_mended(*flaw, case, mend)
                    .err()
                    .map(|said| format!("{case}\n{said}\n\n")),
            );
        }
    }
    assert!(failed.is_empty(), "{failed}");
}

#[test]
fn what_only_looks_like_an_error_is_left_alone() {
    for case in SOUND {
        assert_eq!(Problems(review(case).1).to_string(), "", "{case}");
    }
}

#[test]
fn a_stage_that_lets_nothing_pass_hides_no_other_error() {
    let case = "POLL; VETO & people.members.turnout=30% & 0.vote.quorum.participation=90% & 1.optimistic.window=0 days \
                & people.founder.pledge=250000";
    let found = review(case).1;
    let mut flaws: Vec<Flaw> = found.iter().filter_map(|warning| warning.flaw).collect();
    flaws.sort_unstable();
    assert_eq!(flaws, [Flaw::UnmetQuorum, Flaw::ShortWindow, Flaw::ShortRunway]);
}

/// The share of `true` among events, in other replicates than the trial runs.
fn frequency(scenario: &Scenario, replicates: u64, counts: fn(&Event) -> Option<bool>) -> f64 {
    let mut seen = Vec::new();
    for replicate in 1_000..1_000 + replicates {
        let mut sim = Simulation::new(scenario, replicate);
        while sim.step() {
            seen.extend(sim.events().iter().filter_map(counts));
        }
    }
    seen.iter().filter(|seen| **seen).count() as f64 / seen.len() as f64
}

#[test]
fn the_probability_of_a_quorum_is_that_of_the_engine() {
    let meeting: fn(&Event) -> _ =
        |event| if let Event::Met(.., quorate) = event { Some(*quorate) } else { None };
    let vote: fn(&Event) -> _ = |event| {
        if let Event::StageEnded(.., ending) = event {
            Some(*ending != Ending::Lapse)
        } else {
            None
        }
    };
    let daily =
        "CHAIR & bodies.board.meets={ every = '1 day', attendance = '40%', quorum = '75%' }";
    // Three standard errors: of 14 400 meetings, and of 200 votes.
    for (case, counts, within) in [
        (daily, meeting, 0.005),
        (&format!("{daily} & people.founder.turnout=100%"), meeting, 0.006),
        ("POLL & people.members.turnout=40% & 0.vote.quorum.participation=55%", vote, 0.04),
        ("POLL & 0.vote.quorum.participation=45%", vote, 0.04),
    ] {
        let (scenario, found) = review(case);
        let told: f64 = found[0]
            .message
            .rsplit(' ')
            .nth(1)
            .and_then(|percent| percent.parse().ok())
            .expect("it ends in a percentage");
        let seen = frequency(&scenario, 40, counts);
        assert!(
            seen > 0.0 && (told / 100.0 - seen).abs() < within,
            "{case}: {told} %, and {seen} in runs"
        );
    }
}

#[test]
fn futile_objections_stop_nothing_in_the_engine() {
    let stops: fn(&Event) -> _ = |event| {
        if let Event::Decided(_, how) = event {
            Some(*how == folkmoot_engine::event::Outcome::Rejected)
        } else {
            None
        }
    };
    let stopped = |case: &str| {
        let hated = "proposals.grants.merit=-5 & people.trustees.theta=-9 & proposals.grants.selective=false";
        frequency(
            &review(&format!("{case} & {hated} & proposals.grants.arrivals=1 per 10 days")).0,
            3,
            stops,
        )
    };
    assert!(stopped("VETO") > 0.9);
    // A council also refuses by not approving.
    let futile = PLANTED
        .iter()
        .filter(|(flaw, _)| *flaw == Flaw::FutileObjections)
        .flat_map(|(_, cases)| *cases);
    futile
        .filter(|(case, _)| !case.starts_with("SIGN"))
        .for_each(|(case, _)| assert!(stopped(case) <= 0.0, "{case}"));
}

#[test]
fn check_shows_the_place_and_names_the_kind() {
    let place = Place::new();
    let text =
        file("vote = { body = 'assembly', period = '14 days', quorum.participation = '75%' }");
    place.write("club.toml", text);
    expect![[r#"
        warning: enough members take part in 0 of 337 pilot votes in `vote`: a probability below 1.1 %
          --> club.toml:19:51
           |
        19 | { vote = { body = 'assembly', period = '14 days', quorum.participation = '75%' } },
           |                                                   ^^^^^^
        hint: give the members a higher `attention`, `diligence` or `turnout` if more would take part, or write `quorum = { participation = "12%" }`: on average 23 % of the votes take part
    "#]]
    .assert_eq(&stderr(&place.folkmoot(&["check", "club.toml"])));
    assert!(
        stdout(&place.folkmoot(&["check", "club.toml", "--json"]))
            .replace(' ', "")
            .contains(r#""kind":"unmet_quorum""#)
    );
    let help = stdout(&place.folkmoot(&["check", "--help"]));
    for name in PLANTED.iter().map(|(flaw, _)| serde_json::json!(flaw).to_string().replace('"', ""))
    {
        assert!(help.contains(&name), "{name}");
    }
}

#[test]
fn check_reports_queues_of_what_it_could_not_try_and_of_a_kind_that_nobody_wrote() {
    for (stages, set, words) in [
        ("SIGN", "bodies.board.meets.slots=1", "per meeting of `board`, which handles 1"),
        ("VOTE, one_per = '60 days'", "seed=1", "are still queued for `vote`"),
        ("POLL", "horizon=10 days", "not tested: participation in `decisions.grant.route.vote`"),
        (
            "VOTE",
            "cells.team={ members = 3, budget = { amount = 90000000, every = '1 year' } }",
            "not all of that money is available",
        ),
        (
            "VOTE",
            "cells.team={ members = 3, work = { arrivals = '1 per month', size = 9 } }",
            "`kind = \"grant\"`",
        ),
    ] {
        let place = Place::new();
        place.write("club.toml", file(stages));
        let done = place.folkmoot(&["check", "club.toml", "--set", set]);
        let said = stderr(&done) + &stdout(&done);
        assert!(said.contains(words), "{said}");
    }
}

#[test]
fn a_run_does_not_look_safe_because_nothing_is_paid() {
    let place = Place::new();
    let more = "[cells.team]\nmembers = 3\nbudget = { amount = 90000000, every = '1 year' }\n[adversary]\nkind = 'grant'\n\
                insiders = { group = 'team', seats = 1 }\nplan = [{ self_deal = { share_of_pool = '3%', diverted = '50%', every = '60 days' } }]";
    place.write("club.toml", file("VOTE") + more);
    let done = place.folkmoot(&["run", "club.toml", "--replicates", "1"]);
    let said = stderr(&done) + &stdout(&done);
    assert!(
        said.contains("% of all requests fail for lack of money")
            && said.contains("no dishonest request is made"),
        "{said}"
    );
}

fn files(path: &Path) -> Vec<PathBuf> {
    let Ok(folder) = fs::read_dir(path) else { return vec![path.to_owned()] };
    folder.flat_map(|entry| files(&entry.expect("the folder can be read").path())).collect()
}

/// An answer is a comment `# check warns (KIND): why it stays` among those right above the line.
/// None is left without its warning.
#[test]
#[ignore = "slow"]
fn every_warning_on_a_shipped_scenario_is_answered_there() {
    let mut failed = String::new();
    let mut n_scenarios = 0;
    for path in files(Path::new("scenarios"))
        .into_iter()
        .filter(|path| path.extension().is_some_and(|end| end == "toml"))
    {
        let text = fs::read_to_string(&path).expect("the file can be read");
        if !text.parse::<toml::Table>().expect("it is TOML").contains_key("decisions") {
            continue;
        }
        n_scenarios += 1;
        let (_, warnings, _) =
            drafting::review(&path, &[]).unwrap_or_else(|wrong| panic!("{wrong}"));
        let is_answered = |warning: &Problem| {
            let answer =
                format!("# check warns ({}): ", warning.json()["kind"].as_str().unwrap_or("load"));
            let above =
                text[..warning.span.as_ref().map_or(0, |span| span.start)].rsplit('\n').skip(1);
            above.take_while(|line| line.starts_with('#')).any(|line| line.starts_with(&answer))
        };
        if !warnings.iter().all(is_answered)
            || text.matches("# check warns").count() != warnings.len()
        {
            failed += &format!("{}\n{}\n\n", path.display(), Problems(warnings));
        }
    }
    assert!(failed.is_empty() && n_scenarios > 80, "{failed}");
}

#[test]
fn pilot_runs_end_once_a_quorum_is_surely_out_of_reach() {
    let place = crate::support::Place::new();
    place.write(
        "absent.toml",
        r#"
        schema = 1
        question = "?"
        horizon = "1 year"
        people.members = { archetype = "community_member", count = 40, turnout = 0.2, seats = ["all"] }
        bodies.all = { kind = "stakeholder_group" }
        proposals.ideas = { body = "all", kind = "idea", arrivals = "1 per month", size = 0, anticipates = false }
        decisions.idea.route = [{ vote = { body = "all", period = "7 days", quorum = { participation = "90%" } } }]
        "#,
    );
    let said = crate::support::stderr(&place.folkmoot(&["check", "absent.toml"]));

    let count =
        said.split_once(" in 0 of ").and_then(|(_, rest)| rest.split(' ').next()?.parse().ok());
    let n_votes: u32 = count.unwrap_or_else(|| panic!("{said}"));
    assert!((40..200).contains(&n_votes), "{said}");
}
