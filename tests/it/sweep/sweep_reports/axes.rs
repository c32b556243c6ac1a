//! An axis means what its label says, or the report warns.

use super::{ROUTE, assert_has, experiment, report};

#[test]
fn one_end_of_a_limit_gets_a_warning_that_names_the_other() {
    let [upper, lower] =
        ["cell.when.cost_at_most", "core.when.cost_above"].map(|end| format!("{ROUTE}.{end}"));
    let one_end = format!("[levers]\ndesign = 'zip'\n'{upper}' = [500, 2000]");

    let text = report(&experiment("'small.toml'", &one_end), "sweep e.toml");
    assert!(text.starts_with("warning: the limits of `cell` and `core` do not meet"), "{text}");
    assert_has(&text, &format!("and `{lower}` the same values"));

    let both_ends = experiment("'small.toml'", &format!("{one_end}\n'{lower}' = [500, 2000]"));
    assert!(!report(&both_ends, "sweep e.toml").contains("do not meet"));
}

#[test]
fn a_set_value_gets_a_warning_only_if_an_axis_erases_it() {
    for (values, is_erased) in
        [("{ takes = 'deposit' }, 'none'", true), ("'unchanged', 'none'", false)]
    {
        let place = experiment(
            "'club.toml'",
            &format!("set = {{ 'exit.penalty' = '10%' }}\nlevers.exit = [{values}]"),
        );
        let text = report(&place, "sweep e.toml");
        assert_eq!(text.starts_with("warning: the axis `exit` erases"), is_erased, "{text}");
    }
}

#[test]
fn a_drawn_amount_is_rounded_only_if_its_key_takes_whole_cents() {
    let keys = [
        ("treasury.balance", true),
        ("people.members.pledge", false),
        ("people.members.purse", false),
    ];
    let axes = keys.map(|(key, _)| format!("'{key}' = {{ uniform = [500, 2000] }}\n")).concat();
    let place =
        experiment("'club.toml'", &format!("[worlds]\ndesign.latin_hypercube.samples = 2\n{axes}"));
    place.exits("sweep e.toml --out out", 0);

    for row in place.rows("out/points.csv") {
        for (key, is_rounded) in keys {
            let n_decimals = row[key].split_once('.').map_or(0, |(_, decimals)| decimals.len());
            assert_eq!(n_decimals <= 2, is_rounded, "{key}: {}", row[key]);
        }
    }
}

#[test]
fn a_sample_of_a_small_grid_counts_distinct_settings_and_offers_the_grid() {
    let place = experiment(
        "'club.toml'",
        "[levers]\ndesign.latin_hypercube.samples = 4\n'people.members.count' = [8, 9]",
    );
    let text = place.exits("sweep e.toml --dry-run", 0);
    assert_has(&text, "2 settings of 1 lever: 4 points");
    assert_has(&text, "`design = \"grid\"`");
}

#[test]
fn a_key_that_takes_a_list_is_shown_a_list_of_lists() {
    let place = experiment("'club.toml'", "levers.'people.manager.seats' = ['office', 'meeting']");
    assert_has(&place.exits("sweep e.toml", 2), r#"`[["office"], ["meeting"]]`"#);
}

#[test]
fn no_insiders_are_one_point_without_an_attack() {
    let levers = "[levers]\n'adversary.insiders.seats' = [0, 4]\n'adversary.plan.0.self_deal.diverted' = ['50%', '90%']";
    let place = experiment("'small.toml'", levers);
    assert_has(
        &report(&place, "sweep e.toml --out out"),
        "an attack, which differs between the points",
    );

    let mut rows = place.rows("out/runs.csv");
    rows.retain(|row| row["adversary.insiders.seats"] == "0");
    assert_eq!(rows.iter().map(|row| row["drained_share"].as_str()).collect::<Vec<_>>(), ["0"; 3]);
}

#[test]
fn honest_equals_the_same_set_and_stays_with_the_folder() {
    let levers = "levers.'people.core.count' = [3, 4]";
    let by_flag = experiment("'small.toml'", levers);
    let by_set = experiment(
        "'small.toml'",
        &format!("set = {{ adversary = 'none', captured = 'none' }}\n{levers}"),
    );
    by_flag.exits("sweep e.toml --out out --honest", 0);
    by_set.exits("sweep e.toml --out out", 0);

    assert_eq!(by_flag.read("out/runs.csv"), by_set.read("out/runs.csv"));
    by_flag.exits("verify out", 0);
}

#[test]
fn honest_is_refused_beside_an_axis_of_the_attack() {
    let place = experiment("'small.toml'", "levers.'adversary.insiders.seats' = [1, 2]");
    assert_has(&place.exits("sweep e.toml --honest", 2), "remove this axis, or omit `--honest`");
}

#[test]
fn a_seed_beyond_the_integers_of_toml_is_refused() {
    let place = experiment("'club.toml'", "seed = 9223372036854775808");
    assert_has(&place.exits("sweep e.toml", 2), "write a smaller number");
}
