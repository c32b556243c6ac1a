//! Laws on figures that a delay, a vacancy, an earlier step or a fit must not distort.

use crate::engine::random;
use crate::support::{Place, form, parse};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::metrics::{Columns, Recorder};
use folkmoot_engine::scenario::Scenario;

const CLUB: &str = r#"
schema   = 1
question = "Does a slower board look better?"
horizon  = "2 years"

people.members  = { archetype = "community_member", count = 10, exit_threshold = -9 }
people.trustees = { archetype = "domain_expert", count = 5, seats = ["board"], exit_threshold = -9 }
people.staff    = { archetype = "core_team_member", count = 3, seats = ["staff"], exit_threshold = -9 }
bodies.board    = { kind = "council", meets = { every = "1 month" } }
bodies.staff    = { kind = "council" }

proposals.grants      = { body = "staff", kind = "grant", pays = "at_once", arrivals = "4 per month", size = 5_000 }
decisions.grant.route = [{ name = "board", vote = { body = "board" } }]
"#;

const SIGNERS: &str = r#"
schema   = 1
question = "Should all three trustees sign?"
horizon  = "2 years"

treasury.balance  = 2_000_000
people.trustees   = { archetype = "strategic_partner", count = 3, seats = ["trustees"], turnover = "1 per 2 years", replaced_after = "42 days", exit_threshold = -9 }
people.applicants = { archetype = "community_member", count = 20, seats = ["applicants"] }
bodies.trustees.kind   = "council"
bodies.applicants.kind = "community"

proposals.grants      = { body = "applicants", kind = "grant", pays = "at_once", arrivals = "2 per month", size = 5_000 }
decisions.grant.route = [{ name = "sign", council = { body = "trustees", approvals = 3 } }]
"#;

const PASSIVE_MEMBERS: &str = r#"
schema   = 1
question = "What can members stop who seldom take part?"
horizon  = "2 years"

people.active  = { archetype = "domain_expert", count = 16, pledge = 40_000, seats = ["members"], turnout = "80%" }
people.passive = { archetype = "hands_off_funder", count = 12, pledge = 40_000, seats = ["members"], turnout = "15%" }
bodies.members = { kind = "stakeholder_group" }
cells.research = { members = 8, day_rate = 500, work = { arrivals = "1.5 per month", size = 30_000 } }

decisions.operational.route = [
    { name = "earlier", timelock = { delay = "1 day" } },
    { name = "veto", optimistic = { body = "members", window = "1 day", objections = { seats = 4 } } },
]
"#;

const BUSY_FUNDERS: &str = r#"
schema   = 1
question = "Does a veto that is hardly ever used still steer the work?"
horizon  = "1 year"

people.funders = { archetype = "hands_off_funder", count = 4, pledge = 2_000_000, seats = ["funders"] }
cells.research = { members = 9, work = { arrivals = "1 per 2 months", size = { uniform = [400, 600] } } }
bodies.funders = { kind = "stakeholder_group" }

decisions.operational.route = [{ name = "veto", optimistic = { body = "funders", window = "7 days", objections = { seats = 2 } } }]
"#;

fn place_with(text: &str) -> Place {
    let place = Place::new().with_plots("none");
    place.write("rules.toml", text);
    place
}

/// Returns the mean of each metric over some replicates, as a sweep of one point measures it.
fn means<const N: usize>(
    text: &str,
    edits: &[(&str, &str)],
    ids: [&str; N],
    n_runs: u32,
) -> [f64; N] {
    let place = place_with(&crate::support::edited(text, edits).resolved);
    let head = "schema = 1\nquestion = 'How much?'\nscenario = 'rules.toml'";
    place.write("point.toml", format!("{head}\nreplicates = {n_runs}\nmetrics = {ids:?}\n"));

    let report = place.json(&["sweep", "point.toml"]);
    ids.map(|id| report["points"][0]["metrics"][id]["mean"].as_f64().expect("it has a value"))
}

/// Returns the figures that `compare` prints on the line with this label, without their units.
fn shown(screen: &str, label: &str) -> Vec<f64> {
    let line = screen.lines().find(|it| it.trim_start().starts_with(label)).expect("it is shown");
    let cells = line.trim_start().split("  ").skip(1);
    cells.filter_map(|cell| cell.split(' ').find_map(|word| word.parse().ok())).collect()
}

#[test]
#[ignore = "gate"]
fn a_delay_or_rarer_meetings_raise_neither_useful_work_nor_the_money_left() {
    let delay = "delay:decisions.grant.route.+={ name = 'wait', timelock.delay = '60 days' }";
    let twice = "twice:bodies.board.meets={ months = ['January', 'July'] }";

    for money in [
        "treasury.balance=240_000",
        "treasury.balance=600_000",
        "people.members.dues={ amount = 12_000, every = '1 year' }",
        "people.members.dues={ amount = 30_000, every = '1 year' }",
        "people.members.dues={ amount = 1_000, every = '1 month' }",
        "people.members.dues={ amount = 2_500, every = '1 month' }",
    ] {
        let line = ["compare", "rules.toml", "--set", money, "--with", delay, "--with", twice];
        let screen =
            place_with(CLUB).printed(&[&line[..], &["--replicates", "30", "--all"]].concat());

        for label in ["Value of the useful work", "Money left"] {
            let [now, slower @ ..]: [f64; 3] =
                shown(&screen, label).try_into().expect("three columns");
            assert!(slower.iter().all(|it| *it <= now + 5.0), "{money}: {label} {now}, {slower:?}");
        }
    }
}

/// Draws a team that gets a quarter to three times as much work as it can do, with ample money.
fn busy_team(number: u64) -> String {
    let mut choices = random::Choices::of("busy team", number);
    let members = choices.between(2, 6);
    let per_year = members * choices.between(3, 30);
    let horizon = choices.pick(&["1 year", "2 years"]);
    format!(
        r#"
schema   = 1
question = "Does a slower rule look like more work?"
horizon  = "{horizon}"

treasury.balance = 50_000_000
people.board = {{ archetype = "community_representative", count = 5, seats = ["board"], exit_threshold = -9 }}
bodies.board = {{ kind = "council", meets = {{ every = "1 month" }} }}
cells.team   = {{ members = {members}, people.exit_threshold = -9, work = {{ arrivals = "{per_year} per year", size = 6_000 }} }}

decisions.operational.route = [{{ vote = {{ body = "board" }} }}]
"#
    )
}

#[test]
#[ignore = "gate"]
fn instalments_or_a_delay_never_raise_the_useful_work_of_a_team() {
    for number in 0..8 {
        let text = busy_team(number);
        let [now] = means(&text, &[], ["followed_value_per_month"], 20);
        for slower in [
            ("decisions.operational.instalments", "{ count = 4, every = '90 days' }"),
            ("decisions.operational.instalments", "{ count = 2, every = '1 year' }"),
            ("decisions.operational.route.+", "{ name = 'wait', timelock.delay = '180 days' }"),
        ] {
            let [then] = means(&text, &[slower], ["followed_value_per_month"], 20);
            assert!(then <= 1.03 * now, "team {number}, {slower:?}: {now} to {then}");
        }
    }
}

#[test]
fn a_long_step_that_no_request_reaches_gives_a_busy_board_no_more_time() {
    let busy = [("bodies.board.meets.slots", "1"), ("treasury.balance", "5_000_000")];
    let step = "{ name = 'wait', when.cost_above = 1_000_000, timelock.delay = '200 days' }";
    let longer = [busy[0], busy[1], ("decisions.grant.route.+", step)];

    let [now, then] =
        [&busy[..], &longer].map(|edits| means(CLUB, edits, ["followed_value_per_month"], 4)[0]);
    assert_eq!(now.to_bits(), then.to_bits());
}

/// Returns the longest time from a request to its end, and the waits among the metrics; `None` if
/// a request is still open.
fn longest_time_and_waits(
    scenario: &Scenario,
    replicate: u64,
) -> Option<(f64, Vec<(String, f64)>)> {
    let mut simulation = Simulation::new(scenario, replicate);
    let mut record = Recorder::new(scenario).without_formal_power();
    while simulation.step() {
        record.observe(simulation.world(), simulation.events());
    }

    let table = simulation.world().proposals();
    let mut longest: f64 = 0.0;
    for at in 0..table.count() {
        table.outcome()[at]?;
        longest =
            longest.max(scenario.clock.days(table.decided()[at].since(table.submitted()[at])));
    }

    let columns = Columns::of(scenario);
    let is_wait =
        |id: &str| id.contains("wait") && id.ends_with("_days") || id.contains("censored");
    let waits = columns.all().filter(|column| is_wait(&column.id));
    Some((longest, waits.filter_map(|it| Some((it.id.clone(), it.value(&record)?))).collect()))
}

#[test]
fn without_an_open_request_no_wait_exceeds_the_longest_time_to_an_end() {
    let generated = (0..60).map(|number| (random::scenario(number), 0));
    let with_vacancies = (0..10).map(|replicate| (SIGNERS.to_owned(), replicate));

    let mut n_checked = 0;
    for (at, (text, replicate)) in generated.chain(with_vacancies).enumerate() {
        let Some((longest, waits)) = longest_time_and_waits(&parse(&text), replicate) else {
            continue;
        };
        for (id, days) in waits {
            assert!(
                days <= longest + 1e-9,
                "case {at}: {id} is {days}, the longest time {longest}"
            );
            n_checked += 1;
        }
    }
    assert!(n_checked >= 30, "only {n_checked} waits were checked");
}

#[test]
#[ignore = "gate"]
fn every_report_says_that_vacancies_lock_a_step_and_only_then() {
    let place = place_with(SIGNERS);
    let said = |line: &str| {
        let text = place.exits(&format!("{line} --replicates 10"), 0);
        text.split_whitespace().collect::<Vec<_>>().join(" ").contains("acancies lock a step")
    };

    let two = "decisions.grant.route.sign.council.approvals=2";
    assert!(said("run rules.toml"));
    assert!(said(&format!("compare rules.toml --with two:{two}")));
    assert!(said(
        "sweep rules.toml --vary decisions.grant.route.sign.council.approvals=[2,3] --out swept"
    ));
    assert!(!said("run rules.toml --set people.trustees.turnover=none --out steady"));

    place.exits(
        &format!("brief rules.toml --with two:{two} --quick --replicates 10 --out brief"),
        0,
    );
    assert!(place.read("brief/brief.html").contains("acancies lock a step"));
}

#[test]
fn check_warns_if_turnover_will_probably_lock_a_step_for_good() {
    let place = place_with(SIGNERS);
    let warns = |edits: &str| {
        let output =
            place.folkmoot(&format!("check rules.toml{edits}").split(' ').collect::<Vec<_>>());
        crate::support::stderr(&output).contains("nobody replaces those who leave")
    };

    let unreplaced = " --set people.trustees.replaced_after=none";
    assert!(warns(unreplaced));
    assert!(!warns(""));
    assert!(!warns(&format!("{unreplaced} --set people.trustees.count=20")));
}

#[test]
fn what_was_read_in_an_earlier_step_does_not_override_a_turnout() {
    let stopped = |earlier: &str| {
        let route = format!(
            "[{earlier} {{ name = 'veto', optimistic = {{ body = 'members', window = '1 day', objections.seats = 4 }} }}]"
        );
        let edits = [("decisions.operational.route", &*route)];
        means(PASSIVE_MEMBERS, &edits, ["stop_share_of_passive"], 8)[0]
    };

    let alone = stopped("");
    let vote = "{ name = 'vote', vote = { body = 'members', period = '7 days' } },";
    for earlier in
        [vote.to_owned(), format!("{vote} {{ name = 'delay', timelock.delay = '30 days' }},")]
    {
        let after = stopped(&earlier);
        assert!((after - alone).abs() < 0.05, "{earlier}: {after}, and {alone} without it");
    }
}

const BUDGET: &str = r#"
[proposals.budget]
body = "staff"
kind = "budget"
size = 50_000

[[decisions.budget.route]]
vote = { body = "board" }
"#;

/// Returns the row of the budgets in the table of who decides what.
fn budget_row(edits: &[&str], n_runs: &str) -> serde_json::Value {
    let place = place_with(&format!("{CLUB}{BUDGET}"));
    let mut line = vec!["run", "rules.toml", "--replicates", n_runs, "--out", "out"];
    line.extend(edits.iter().flat_map(|edit| ["--set", edit]));
    place.printed(&line);

    let rows = place.rows("out/authority.csv");
    let row = rows.iter().find(|row| row["kind"] == "budget").expect("budgets have a row");
    serde_json::json!(row)
}

fn number(row: &serde_json::Value, column: &str) -> f64 {
    row[column].as_str().and_then(|cell| cell.parse().ok()).unwrap_or_else(|| panic!("{row}"))
}

#[test]
fn a_request_by_the_calendar_is_refused_no_more_often_than_one_that_arises_by_chance() {
    let refused = |edit| number(&budget_row(&[edit], "30"), "rejected_share");
    let by_calendar = refused("proposals.budget.months=['January', 'July']");
    let by_chance = refused("proposals.budget.arrivals='2 per year'");
    assert!(by_calendar <= by_chance, "{by_calendar} against {by_chance}");
}

#[test]
fn a_quarterly_request_comes_four_times_a_year_whatever_the_horizon() {
    let quarterly = "proposals.budget.months=['January', 'April', 'July', 'October']";
    for days in [300, 400, 500, 600, 700] {
        let row = budget_row(
            &[quarterly, &format!("horizon='{days} days'"), "bodies.board.meets.every='7 days'"],
            "1",
        );
        let per_year = number(&row, "requests_per_year");
        assert!((per_year - 4.0).abs() < 0.1, "{days} days: {per_year}");
    }
}

#[test]
fn busy_readers_win_fewer_concessions_however_their_step_is_cut() {
    let influence =
        |edits: &[(&str, &str)]| means(BUSY_FUNDERS, edits, ["influence_funders"], 3)[0];
    let busy = ("cells.research.work.arrivals", "40 per month");
    assert!(influence(&[busy]) < influence(&[]) / 2.0);

    let step = |name: &str, when: &str| {
        format!(
            "{{ name = '{name}', when.{when} = 500, optimistic = {{ body = 'funders', window = '7 days', objections.seats = 2 }} }}"
        )
    };
    let tiers = format!("[{}, {}]", step("small", "cost_at_most"), step("large", "cost_above"));
    let in_tiers = influence(&[busy, ("decisions.operational.route", &tiers)]);
    assert!((in_tiers - influence(&[busy])).abs() < 1e-3);
}

const LAX_BOARD: &str = r#"
schema   = 1
question = "Does a board that passes nearly everything have little to catch?"
horizon  = "2 years"

treasury.balance = 400_000
people.trustees  = { archetype = "community_representative", count = 5, seats = ["board"] }
cells.staff      = { members = 5, work = { arrivals = "3 per month", size = 2_000 } }
bodies.board     = { kind = "council", meets = { every = "1 month", attendance = "80%" } }

decisions.operational.route = [{ name = "board", vote = { body = "board" } }]
facts.operational = { over = "6 years", decided = 200, passed = "99%" }
"#;

/// Fits the board, and returns what `fit` prints and the comparison with a larger board.
fn fitted(text: &str) -> (String, serde_json::Value) {
    let place = place_with(text);
    let printed = place.exits("fit rules.toml --out fitted.toml", 0);
    let line =
        ["compare", "fitted.toml", "--with", "more:people.trustees.count=7", "--replicates", "60"];
    (printed, place.json(&line))
}

#[test]
#[ignore = "gate"]
fn a_fitted_pass_rate_leaves_the_harm_where_it_was() {
    let (_, counted) = fitted(&LAX_BOARD.replace(", passed = \"99%\"", ""));
    let (printed, matched) = fitted(LAX_BOARD);
    assert!(printed.contains("members look less closely"), "{printed}");

    let [before, after] =
        [&counted, &matched].map(|it| form::values(form::line(it, "harmful_approved"))[0]);
    assert!((0.7..1.3).contains(&(after / before)), "{before} became {after}");

    // The minutes tell how many requests pass, and nothing of their worth.
    let is_assumed = |id| form::line(&matched, id)["heading"] == "On assumed behaviour only";
    assert_eq!(
        ["not_approved", "followed_work", "value_for_money"].map(is_assumed),
        [false, true, true]
    );
}

#[test]
#[ignore = "gate"]
fn a_fit_keeps_a_context_that_is_known() {
    let (printed, _) = fitted(&format!("{LAX_BOARD}ranges.'people.trustees.context' = 'known'\n"));
    assert!(printed.contains("(ideas are better)"), "{printed}");
}

#[test]
fn value_for_money_is_never_printed_as_zero_and_its_base_has_no_interval() {
    let place = place_with(&format!("{CLUB}treasury.balance = 600_000\n"));

    let screen = place.exits("run rules.toml --replicates 3 --all", 0);
    let line = screen.lines().find(|it| it.contains("value_for_money")).expect("it is printed");
    let figure: f64 = line.split_whitespace().nth(1).unwrap().parse().unwrap();
    assert!(figure > 0.0, "{line}");

    place.write(
        "sweep.toml",
        "schema = 1\nquestion = 'How many?'\nscenario = 'rules.toml'\nreplicates = 8\n\
         metrics = ['value_for_money']\nlevers.'people.trustees.count' = [1, 5]\n",
    );
    let screen = place.exits("sweep sweep.toml", 0);
    assert!(!screen.contains("100 (") && screen.contains(" to "), "{screen}");
}
