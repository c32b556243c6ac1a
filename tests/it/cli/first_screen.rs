//! What `run` prints by default fits one screen, and leads with what happens when nobody is
//! dishonest.

use crate::support::board::{board, group, vote};
use crate::support::{Place, stdout};
use std::fs;

/// Runs a scenario, and returns its summary after checking that it fits.
fn summary(place: &Place, args: &[&str]) -> String {
    let text = place.printed(&[&["run", "--force", "--out", "out"], args].concat());
    let n_lines = text.lines().count();
    assert!(n_lines < 40, "{args:?} prints {n_lines} lines:\n{text}");
    text
}

#[test]
fn the_summary_has_power_throughput_rings_loss_and_the_folder_in_that_order() {
    let place = Place::new();
    let text = summary(&place, &["small.toml"]).split_whitespace().collect::<Vec<_>>().join(" ");
    let parts = [
        "Power balance in a dispute",
        "Spending the core team can stop",
        "The funders can replace the core team (rules)",
        "Throughput, if all are honest",
        "Who can pay themselves (rules)",
        "Effect of the right to object",
        "Money stolen if three of the core team overcharge",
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

    // The title and the grids on power, throughput and rings are those of the honest runs.
    let [attacked, honest] = [&attacked, &honest].map(|it| it.split("\n\n").collect::<Vec<_>>());
    assert_eq!(attacked[..4], honest[..4]);
}

#[test]
#[ignore = "gate"]
fn many_groups_and_a_long_question_still_fit() {
    let place = Place::new().with_plots("none");
    let group = |n| {
        format!(
            "people.partner_{n}={{ archetype = 'domain_expert', count = 1, seats = ['stakeholders'] }}"
        )
    };
    let others =
        [format!("question='{}'", "Why? ".repeat(200)), "names.stakeholders='partners'".into()];
    let edits: Vec<_> = (0..20).map(group).chain(others).collect();
    let args: Vec<_> = edits
        .iter()
        .flat_map(|edit| ["--set", edit])
        .chain(["small.toml", "--replicates", "3"])
        .collect();
    let text = summary(&place, &args);
    assert!(
        text.contains("the funders can stop") && text.contains("the partners can stop"),
        "{text}"
    );
}

#[test]
#[ignore = "slow"]
fn every_shipped_scenario_fits() {
    let place = Place::new().with_plots("none");
    let paths = crate::support::shipped_scenarios("scenarios".as_ref());
    assert!(paths.len() > 120);
    for path in paths {
        summary(
            &place,
            &[&std::path::absolute(path).expect("a path").to_string_lossy(), "--replicates", "3"],
        );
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
fn the_partnership_has_every_row_that_pays_within_32_lines() {
    let place = Place::new().with_plots("none");
    let scenario = concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/partnership.toml");
    let text = summary(&place, &[scenario, "--replicates", "6"]);

    assert_eq!(text.matches("\n Operational, ").count(), 3, "{text}");
    assert!(text.lines().count() <= 32, "{text}");
}

/// Returns the words of the grid on who can pay themselves, line by line; none without that grid.
fn rings(screen: &str) -> Vec<String> {
    let grid = screen.split("\n\n").find(|part| part.starts_with("Who can pay themselves"));
    let lines = grid.into_iter().flat_map(|grid| grid.lines().skip(1));
    lines.map(|line| line.split_whitespace().collect::<Vec<_>>().join(" ")).collect()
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
        ["The treasurer, alone up to €500 €1 000", "Three of the board above €500 all"]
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
    for screen in [of_run, of_stress] {
        assert!(rings(&screen).contains(&"Three of the trustees above 400 all".into()), "{screen}");
    }
}

/// Checks that the first ring of `run` is the first of `stress`. Returns whether there is any.
fn has_first_ring_of_stress(place: &Place, file: &str) -> bool {
    let of_run = rings(&summary(place, &[file, "--replicates", "2"]));
    let stress = ["stress", file, "--replicates=10", "--no-mitigations", "--force", "--out=stress"];
    let of_stress = rings(&stdout(&place.folkmoot(&stress)));

    // The columns are as wide as their widest line, so a long cell may break elsewhere.
    let ends = |line: &String| {
        let words: Vec<&str> = line.split(' ').collect();
        (words[..2].join(" "), words[words.len() - 1].to_owned())
    };
    assert_eq!(of_run.first().map(ends), of_stress.first().map(ends), "{file}");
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
    assert!(text.contains("Voting power") && !text.contains("pay themselves"), "{text}");
    assert!(!text.contains("folkmoot stress"), "{text}");
}
