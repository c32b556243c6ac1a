//! Experiments over a list of scenarios, and values that an experiment sets in all of them.

use crate::support::{Place, assert_same, owned};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::plan::{Overrides, Plan};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

const LIST: &str = "scenario = [\"in/club.toml\", \"in/firm.toml\"]\n";

fn scenario(top: &str, group: &str, members: &str) -> String {
    format!(
        "schema = 1\nquestion = \"?\"\n{top}\n[people.{group}]\narchetype = \"strategic_partner\"\n{members}\nseats = [\"all\"]\n\
         pledge = 50_000\n[bodies.all]\nkind = \"community\"\n[proposals.work]\nbody = \"all\"\nkind = \"spending\"\n\
         arrivals = \"2 per week\"\nsize = 1_000\n[[decisions.spending.route]]\nname = \"vote\"\n\
         vote = {{ body = \"all\", period = \"3 days\" }}\n"
    )
}

/// A place with two scenarios that have different groups. One has a title, and the other a table of
/// members.
fn place() -> Place {
    let place = Place::new().with_plots("none");
    fs::create_dir(place.path("in")).expect("the file is there");
    let club = scenario(
        "title = \"The \\\"club\\\", '''as is'''\"\nhorizon = \"30 days\"\nseed = 7",
        "members",
        "count = 5",
    );
    let firm = scenario("horizon = \"30 days\"\nseed = 7", "owners", "table = \"owners.csv\"");
    for (name, text) in
        [("club.toml", club.as_str()), ("firm.toml", &firm), ("owners.csv", "name\nA\nB\nC\n")]
    {
        fs::write(place.path("in").join(name), text).expect("the file is there");
    }
    place
}

fn write_experiment(place: &Place, rest: &str) {
    place.write("e.toml", format!("schema = 1\nquestion = \"?\"\nreplicates = 3\n{rest}"));
}

fn plan(place: &Place, rest: &str) -> Result<Plan, String> {
    write_experiment(place, rest);
    Plan::load(&place.path("e.toml"), Overrides::default()).map_err(|problems| problems.to_string())
}

#[track_caller]
fn succeed(place: &Place, line: &str) -> String {
    place.printed(&line.split(' ').collect::<Vec<_>>())
}

fn rows(folder: &Path) -> Vec<BTreeMap<String, String>> {
    csv::Reader::from_path(folder.join("runs.csv"))
        .expect("there are runs")
        .deserialize()
        .map(|row| row.expect("a row"))
        .collect()
}

/// Asserts that a sweep has every row of the results of `run`, with its id and all its values.
pub fn assert_point_equals_run(sweep: &Path, run: &Path) {
    let swept = rows(sweep);
    let alone = rows(run);
    assert!(!alone.is_empty());
    for row in alone {
        let found = swept.iter().find(|other| other["run_id"] == row["run_id"]);
        let found = found.unwrap_or_else(|| panic!("the sweep lacks a run of {}", run.display()));
        row.iter().for_each(|(column, cell)| {
            assert_eq!(&found[column], cell, "{column} of {}", run.display())
        });
    }
}

#[test]
fn listed_scenarios_run_as_they_do_alone_and_leave_the_columns_of_others_empty() {
    let place = place();
    write_experiment(
        &place,
        &format!(
            "{LIST}set = {{ proposals.work.size = 2_000 }}\nbaseline = {{ scenario = \"firm\" }}"
        ),
    );
    assert!(succeed(&place, "sweep e.toml --out swept").contains("scenario = firm"));
    for name in ["club", "firm"] {
        succeed(
            &place,
            &format!(
                "run in/{name}.toml --set proposals.work.size=2000 --replicates 3 --out {name}"
            ),
        );
        assert_point_equals_run(&place.path("swept"), &place.path(name));
    }
    let rows = rows(&place.path("swept"));
    let cells =
        |row: usize| (rows[row]["scenario"].as_str(), rows[row]["money_share_owners"].is_empty());
    assert_eq!([cells(0), cells(3)], [("The \"club\", '''as is'''", true), ("firm", false)]);
}

#[test]
#[ignore = "gate"]
fn a_result_folder_needs_none_of_the_listed_files() {
    let place = place();
    let levers = "report_every = \"10 days\"\nmetrics = [\"delivered_value_per_month\", \"money_share_owners\"]\n\
                  [levers]\ndesign = { table = \"in/points.csv\" }";
    place.write("in/points.csv", "proposals.work.size\n500\n900\n");
    write_experiment(
        &place,
        &format!(
            "scenario = [\"in/club.toml\"]\n{}",
            levers.replace(", \"money_share_owners\"", "")
        ),
    );
    succeed(&place, "sweep e.toml --out extended");
    write_experiment(&place, &format!("{LIST}{levers}"));
    for options in ["whole", "extended --resume", "parts --shard 0/2", "parts --shard 1/2"] {
        succeed(&place, &format!("sweep e.toml --out {options}"));
    }
    fs::remove_dir_all(place.path("in")).unwrap();
    succeed(&place, "merge parts --out merged");
    succeed(&place, "sweep whole/experiment.toml --out again");
    for folder in ["extended", "merged", "again"] {
        assert_same(&place.results(folder), &place.results("whole"));
    }
    let last = rows(&place.path("whole")).pop().unwrap();
    assert!(
        succeed(&place, &format!("replay {} whole", last["run_id"])).contains("scenario = firm")
    );
    succeed(&place, "verify whole");
    assert!(succeed(&place, "summarize whole").contains("firm"));
}

#[test]
fn every_scenario_meets_every_setting_and_shares_the_seed_of_each_world() {
    let axes = "[levers]\ndesign = \"zip\"\n\"work.size\" = [1, 2, 3]\n\"work.arrivals\" = [\"1 per day\", \"2 per day\", \"3 per day\"]\n\
                [worlds]\ndesign = { random = { samples = 2 } }\n\"decisions.spending.route.vote.vote.period\" = \
                { uniform = [1, 99], whole = true, unit = \"days\" }";
    let plan =
        plan(&place(), &format!("{LIST}{}", axes.replace("\"work.", "\"proposals.work."))).unwrap();
    let seeds: Vec<u64> = plan.points.iter().map(|point| point.scenario.seed).collect();
    assert!(seeds[0] != seeds[1] && seeds == seeds[..2].repeat(2 * 3), "{seeds:?}");
}

#[test]
fn a_list_that_would_mislead_is_refused_with_a_way_out() {
    let place = place();
    let write = |name: &str, top: &str| place.write(name, scenario(top, "members", "count = 4"));
    write("seeded.toml", "horizon = \"30 days\"\nseed = 8");
    write("long.toml", "horizon = \"60 days\"\nseed = 7");
    write("titled.toml", "title = \"firm\"\nhorizon = \"30 days\"\nseed = 7");
    write("pounds.toml", "currency = \"£\"\nhorizon = \"30 days\"\nseed = 7");
    let with = |other: &str| format!("scenario = [\"in/firm.toml\", {other}]\n");
    for (rest, message) in [
        ("scenario = []".to_owned(), "expected at least one scenario, found none"),
        (with("3"), "expected the path of a scenario, found a value of type integer"),
        (with("\"gone.toml\""), "expected a scenario, found nothing at"),
        (with("\"in/../in/firm.toml\""), "`firm` is listed twice"),
        (with("\"titled.toml\""), "expected a title of its own, found `firm`, as in `firm`"),
        (with("\"seeded.toml\""), "expected the seed of `firm`, 7, found 8"),
        (with("\"long.toml\""), "expected the horizon of `firm`, 30 days, found 60 days"),
        (
            format!("{LIST}[levers]\n\"people.members.count\" = [3]"),
            "there is no `members` in `people` (in `firm`)",
        ),
        (
            format!("{LIST}set = {{ \"people.members.count\" = 3 }}"),
            "there is no `members` in `people` (in `firm`)",
        ),
        (format!("{LIST}set = {{ seed = 3 }}"), "`seed` does not belong in `set`"),
        (format!("{LIST}set = 3"), "expected a table of paths and their values"),
        (
            format!("{LIST}set.exit = \"none\"\n[levers]\nexit = [\"none\"]"),
            "the path `exit` is both set and varied",
        ),
        (format!("{LIST}[levers]\nscenario = [\"long.toml\"]"), "`scenario` cannot be varied"),
        (
            format!("{LIST}[levers]\ndesign = {{ random = {{ samples = 2 }} }}\nseed = [1, 2]"),
            "found a sample",
        ),
        (
            format!("{LIST}baseline = {{ scenario = \"in/firm.toml\" }}"),
            "a scenario is named by its title",
        ),
    ] {
        let error = plan(&place, &rest).err().unwrap_or_else(|| panic!("accepted: {rest}"));
        assert!(error.contains(message) && error.contains("e.toml:"), "{rest}\n{error}");
    }
    for rest in [
        with("\"seeded.toml\"") + "seed = 1",
        with("\"long.toml\"") + "set = { horizon = \"9 days\" }",
    ] {
        assert_eq!(plan(&place, &rest).map(|plan| plan.points.len()), Ok(2), "{rest}");
    }
    let warnings = plan(&place, &with("\"pounds.toml\"")).unwrap().warnings;
    assert!(
        warnings
            .iter()
            .any(|warning| warning.message.starts_with("expected the currency of `firm`"))
    );
}

#[test]
fn a_stage_with_a_display_name_and_a_delegation_can_be_removed() {
    let load = |path: &str, edits: &[(&str, &str)]| {
        let edits = owned(edits);
        Scenario::load_with(path, &edits)
            .map(|(scenario, _)| scenario)
            .map_err(|problems| problems.to_string())
    };
    let named = load(
        "scenarios/partnership.toml",
        &[("names", "{ review = \"objections\", core = \"core team\" }")],
    )
    .unwrap();
    let removed = ["review", "vote", "core"]
        .map(|stage| (format!("decisions.operational.route.{stage}"), "none".to_owned()));
    let removed =
        [&removed[..], &[("decisions.operational.route.cell.when".to_owned(), "{}".to_owned())]]
            .concat();
    let (without, _) = Scenario::parse_with("named", &named.resolved, &removed)
        .unwrap_or_else(|problems| panic!("{problems}"));
    assert_eq!(without.names.keys().collect::<Vec<_>>(), ["core"], "a group has that name too");
    assert!(
        load("scenarios/partnership.toml", &[("names", "{ reveiw = \"objections\" }")]).is_err()
    );

    let liquid = "scenarios/library/models/liquid_democracy.toml";
    let delegation = "decisions.strategy.route.vote.vote.delegation";
    let count = |edits| load(liquid, edits).unwrap().resolved.matches("delegation").count();
    assert_eq!(count(&[(delegation, "none")]), count(&[]) - 1);
}
