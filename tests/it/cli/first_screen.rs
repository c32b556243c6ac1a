//! What `run` prints by default answers fixed questions, and leads with what happens when nobody is
//! dishonest.

use crate::support::board::{board, group, vote};
use crate::support::{Place, stdout};
use std::fs;

const TAKERS: &str = "Who could take the money?";

/// Runs a scenario, and returns its summary.
fn summary(place: &Place, args: &[&str]) -> String {
    place.printed(&[&["run", "--force", "--out", "out"], args].concat())
}

#[test]
fn the_summary_has_steps_waits_power_rings_loss_and_the_folder_in_that_order() {
    let place = Place::new();
    let text = summary(&place, &["small.toml"]).split_whitespace().collect::<Vec<_>>().join(" ");
    let parts = [
        "Who decides?",
        "Requests a year",
        "How much of the spending can each side stop, if it opposes every request? (simulated)",
        "What can the funders do if the core team turns against them? (from the rules)",
        "How much can the funders take back or withhold by leaving? (simulated)",
        "Who could take the money? (from the rules; this accuses nobody)",
        "What does the right to object change? (simulated)",
        "Money stolen, if three of the core team overcharge",
        "What does this rest on?",
        "Results: out (start with README.txt)",
    ];
    let places =
        parts.map(|part| text.find(part).unwrap_or_else(|| panic!("`{part}` is missing:\n{text}")));
    assert!(places.is_sorted() && place.path("out/plots/power.svg").is_file(), "{text}");
    let all = stdout(&place.folkmoot(&["run", "small.toml", "--out", "out", "--resume", "--all"]));
    for part in [
        "What did each rule do?",
        "governance_hours_per_decision",
        "is captured in",
        "Here: step `review` of `operational`.",
    ] {
        assert!(all.contains(part) && !text.contains(part), "{part}");
    }
}

#[test]
#[ignore = "slow"]
fn a_long_list_of_effects_is_printed_whole() {
    let place = Place::new().with_plots("none");
    let scenario = concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/partnership.toml");
    // A theft that nobody asks about is large enough to have many effects.
    let text = place.printed(&[
        "run",
        scenario,
        "--replicates",
        "100",
        "--all",
        "--set=vigilance.second_look=0",
    ]);
    let attack = text
        .split("\n\n")
        .find(|it| it.starts_with("If three of the core team overcharge"))
        .expect("the attack has a paragraph");

    assert!(attack.matches(';').count() >= 3 && !attack.contains('…'), "{attack}");
}

#[test]
#[ignore = "gate"]
fn the_effect_with_nobody_dishonest_is_that_of_an_honest_run() {
    let place = Place::new().with_plots("none");
    let differences = |table: &str| {
        let table = fs::read_to_string(place.path("out").join(table)).expect("it is written");
        // The last columns are adjusted for the number of rows.
        table
            .lines()
            .map(|row| row.split(',').take(13).collect::<Vec<_>>().join(","))
            .collect::<Vec<_>>()
    };
    let attacked = summary(&place, &["small.toml"]);
    let found = differences("without_honest.csv");
    let under_attack = differences("without.csv");
    let honest = summary(&place, &["small.toml", "--honest"]);
    let expected = differences("without.csv");
    assert!(found.len() > 5 && found.iter().all(|row| expected.contains(row)), "{found:#?}");
    assert!(!found.iter().all(|row| under_attack.contains(row)));
    assert!(!place.path("out/without_honest.csv").exists());
    assert!(!honest.contains("attack"), "{honest}");

    // All from the title to the rings is that of the honest runs.
    let [attacked, honest] = [&attacked, &honest].map(|it| it.split("\n\n").collect::<Vec<_>>());
    let last = honest.iter().position(|part| part.starts_with(TAKERS)).unwrap();
    assert_eq!(attacked[..=last], honest[..=last]);
}

#[test]
#[ignore = "gate"]
fn among_many_groups_the_funders_and_their_body_each_have_a_line() {
    let place = Place::new().with_plots("none");
    let group = |n| {
        format!(
            "people.partner_{n}={{ archetype = 'domain_expert', count = 1, seats = ['stakeholders'] }}"
        )
    };
    let edits: Vec<_> =
        (0..20).map(group).chain(["names.stakeholders='partners'".into()]).collect();
    let args: Vec<_> = edits
        .iter()
        .flat_map(|edit| ["--set", edit])
        .chain(["small.toml", "--replicates", "3"])
        .collect();
    let text = summary(&place, &args);
    assert!(text.contains("\n The funders  ") && text.contains("\n The partners  "), "{text}");
}

#[test]
#[ignore = "slow"]
fn every_shipped_scenario_says_what_its_figures_rest_on() {
    let place = Place::new().with_plots("none");
    let paths = crate::support::shipped_scenarios("scenarios".as_ref());
    assert!(paths.len() > 120);
    for path in paths {
        let path = std::path::absolute(path).expect("a path");
        let text = summary(&place, &[&path.to_string_lossy(), "--replicates", "3"]);
        assert!(text.contains("\nWhat does this rest on?\n"), "{}: {text}", path.display());
    }
}

#[test]
fn the_readme_of_a_folder_has_the_screen_and_names_every_table() {
    let place = Place::new().with_plots("none");
    for options in [&["small.toml"][..], &["small.toml", "--honest"]] {
        let screen = summary(&place, options);
        let readme = place.read("out/README.txt");
        let (figures, _) = screen.split_once("Results: out").unwrap();
        assert!(readme.starts_with(figures), "{readme}");
        assert!(readme.contains("To reproduce: folkmoot run small.toml"), "{readme}");
        summary(&place, &[options, &["--threads", "1"]].concat());
        assert_eq!(place.read("out/README.txt"), readme);
        assert_eq!(readme.contains("With the attack"), options.len() == 1, "{readme}");

        for entry in fs::read_dir(place.path("out")).unwrap() {
            let name = entry.unwrap().file_name().into_string().unwrap();
            let is_table = name.ends_with(".csv") && name != "timing.csv";
            assert!(!is_table || readme.contains(&name), "{name}");
        }
    }

    place.exits("verify out", 0);
    fs::remove_file(place.path("out/README.txt")).unwrap();
    place.exits("verify out", 0);
}

#[test]
fn a_readme_of_the_user_stays() {
    let place = Place::new().with_plots("none");
    summary(&place, &["small.toml", "--replicates", "2"]);
    place.write("out/README.txt", "Our notes");
    for _ in 0..2 {
        let screen = summary(&place, &["small.toml", "--replicates", "2"]);
        assert!(!screen.contains("README"), "{screen}");
        assert_eq!(place.read("out/README.txt"), "Our notes");
    }
}

#[test]
fn the_partnership_has_every_row_that_pays() {
    let place = Place::new().with_plots("none");
    let scenario = concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/partnership.toml");
    let text = summary(&place, &[scenario, "--replicates", "6"]);

    let steps = text.split("\n\n").find(|part| part.starts_with("Who decides?")).unwrap();
    let labels = steps.lines().skip(1).filter_map(|line| line.split("  ").next());
    assert_eq!(
        labels.filter(|label| !label.is_empty()).collect::<Vec<_>>(),
        [" Requests up to €2 000", " Requests of €2 000 to €10 000", " Requests above €10 000"]
    );
}

/// Returns the sentences on who could take the money; none without that question.
fn rings(screen: &str) -> Vec<String> {
    let grid = screen.split("\n\n").find(|part| part.starts_with(TAKERS));
    let lines = grid.into_iter().flat_map(|grid| grid.lines().skip(1));
    let text = lines.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ");
    text.split_inclusive(". ").map(|sentence| sentence.trim_end().to_owned()).collect()
}

#[test]
fn a_small_limit_of_the_first_ring_does_not_hide_those_who_can_take_all() {
    let place = Place::new().with_plots("none");
    place.write(
        "club.toml",
        r#"schema = 1
question = "Who can pay?"
currency = "€"
horizon = "1 year"
treasury.balance = 50_000
people.treasurer = { archetype = "core_team_member", count = 1, seats = ["treasurer", "board"] }
people.directors = { archetype = "core_team_member", count = 4, seats = ["board"] }
bodies.treasurer = { kind = "council", limit = { amount = 1_000, every = "1 year" } }
bodies.board = { kind = "council" }
proposals.bills = { body = "board", kind = "bill", arrivals = "2 per month", size = 400 }
decisions.bill.route = [
    { name = "one", when.cost_at_most = 500, executive = { body = "treasurer" } },
    { name = "all", when.cost_above = 500, council = { body = "board", approvals = 3 } },
]
"#,
    );

    let lines = rings(&summary(&place, &["club.toml", "--replicates", "2"]));
    assert_eq!(
        lines,
        [
            "The treasurer alone could take €1 000 in one year with repeated requests up to €500.",
            "Three of the board could take all of it with requests above €500."
        ]
    );
}

#[test]
fn however_many_can_pay_small_sums_both_screens_name_those_who_can_take_all() {
    let mut text = "schema = 1\nquestion = 'Who can pay?'\nhorizon = '1 year'\n\
        treasury.balance = 900_000\n\
        people.trustees = { archetype = 'domain_expert', count = 5, seats = ['trustees'] }\n\
        bodies.trustees = { kind = 'council' }\n\
        cells.staff = { members = 3, work = { arrivals = '1 per month', size = 300 } }\n"
        .to_owned();
    let mut route = Vec::new();
    for level in 1..=4 {
        let name = format!("officer_{level}");
        text += &format!(
            "people.{name} = {{ archetype = 'domain_expert', count = 1, seats = ['{name}'] }}\n\
             bodies.{name} = {{ kind = 'council', limit = {{ amount = {level}000, every = '1 year' }} }}\n"
        );
        let when = format!("cost_above = {}, cost_at_most = {}", 100 * (level - 1), 100 * level);
        route
            .push(format!("{{ name = '{name}', when = {{ {when} }}, executive.body = '{name}' }}"));
    }
    route.push("{ when.cost_above = 400, council = { body = 'trustees', approvals = 3 } }".into());
    let place = Place::new().with_plots("none");
    place.write("fund.toml", format!("{text}decisions.operational.route = [{}]", route.join(", ")));

    let of_run = summary(&place, &["fund.toml", "--replicates", "2"]);
    let of_stress = place.printed(&["stress", "fund.toml", "--replicates=10", "--no-mitigations"]);
    let expected = "Three of the trustees could take all of it with requests above 400.".to_owned();
    for screen in [of_run, of_stress] {
        assert!(rings(&screen).contains(&expected), "{screen}");
    }
}

/// Checks that the first ring of `run` is the first of `stress`. Returns whether there is any.
fn has_first_ring_of_stress(place: &Place, file: &str) -> bool {
    let of_run = rings(&summary(place, &[file, "--replicates", "2"]));
    let stress = ["stress", file, "--replicates=10", "--no-mitigations", "--force", "--out=stress"];
    let of_stress = rings(&stdout(&place.folkmoot(&stress)));

    assert_eq!(of_run.first(), of_stress.first(), "{file}");
    !of_run.is_empty()
}

#[test]
#[ignore = "gate"]
fn the_first_ring_is_that_of_stress() {
    assert!(has_first_ring_of_stress(&Place::new().with_plots("none"), "small.toml"));
}

#[test]
fn a_scenario_without_money_has_no_ring_and_no_advice_to_look_for_thefts() {
    let place = Place::new().with_plots("none");
    let people = group("members", &[1, 1, 1], "");
    place.write("board.toml", board(&people, &vote("majority = 'half'"), ""));

    let text = summary(&place, &["board.toml", "--replicates", "1"]);
    assert!(text.contains("Who decides?") && !text.contains(TAKERS), "{text}");
    assert!(!text.contains("folkmoot stress"), "{text}");
}
