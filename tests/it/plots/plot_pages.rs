//! The plots of power and throughput, and the size of every plot.

use crate::support::{Place, code, stderr};
use folkmoot_base::format::whole_percent;
use std::fs;

/// Returns the texts of an SVG in the order in which they are drawn.
fn texts(svg: &str) -> Vec<String> {
    let text = |element: &str| {
        Some(element.split_once('>')?.1.split_once("</text>")?.0.trim().replace('\u{a0}', " "))
    };
    svg.split("<text").skip(1).filter_map(text).collect()
}

/// Asserts that a folder has exactly these SVG files, and that each fits on an A4 page at a width
/// of 17 cm.
#[track_caller]
fn assert_pages(place: &Place, folder: &str, stems: &[&str]) {
    let files =
        fs::read_dir(place.path(&format!("{folder}/plots"))).expect("there are plots").flatten();
    let mut found: Vec<String> = files
        .filter_map(|file| Some(file.file_name().to_str()?.strip_suffix(".svg")?.to_owned()))
        .collect();
    found.sort();
    assert_eq!(found, stems, "{folder}");
    for stem in stems {
        let svg = place.read(&format!("{folder}/plots/{stem}.svg"));
        let size = |name: &str| {
            svg.split_once(&format!(" {name}=\""))?.1.split_once('"')?.0.parse::<f64>().ok()
        };
        let (width, height) = size("width").zip(size("height")).expect("it has a size");
        assert!(height <= 1.45 * width, "{folder}/{stem}: {width} by {height}");
    }
}

#[test]
#[ignore = "gate"]
fn no_plot_of_a_run_of_several_runs_or_of_a_sweep_is_taller_than_a_page() {
    let place = Place::new();
    place.exits("run small.toml --replicates 2 --out one", 0);
    assert_pages(&place, "one", &["money", "power", "throughput"]);
    place.exits(&format!("plot {}--out several", "one ".repeat(16)), 0);
    assert_pages(&place, "several", &["front", "power"]);
    let metrics = r#"["formal_power_top", "delivered_value_per_month", "exits", "backlog", "delay_median_days", "participation"]"#;
    let lever = "\"decisions.operational.route.review.optimistic.window\" = [\"1 day\", \"2 days\", \"3 days\", \"4 days\", \"5 days\"]";
    let head = "schema = 1\nquestion = \"What if?\"\nscenario = \"small.toml\"\nreplicates = 2\nreport_every = \"30 days\"";
    place.write("what.toml", format!("{head}\nmetrics = {metrics}\n[levers]\n{lever}\n"));
    place.exits("sweep what.toml --out sweep", 0);
    assert_pages(&place, "sweep", &["front", "levers", "time"]);
    assert!(
        texts(&place.read("sweep/plots/levers.svg"))
            .join(" ")
            .contains("participation. See folkmoot plot --metrics.")
    );
}

#[test]
fn the_plots_of_a_run_are_those_of_its_honest_runs_and_only_money_adds_the_attack() {
    let place = Place::new();
    place.exits("run small.toml --replicates 2 --out attacked", 0);
    place.exits("run small.toml --replicates 2 --out honest --honest", 0);
    let drawn = |out: &str, name: &str| texts(&place.read(&format!("{out}/plots/{name}.svg")));

    for name in ["power", "throughput"] {
        assert_eq!(drawn("attacked", name), drawn("honest", name), "{name}");
    }
    let has_attack = |out| drawn(out, "money").join(" ").contains("of the core team overcharge");
    assert_eq!(["attacked", "honest"].map(has_attack), [true, false]);
}

#[test]
#[ignore = "slow"]
fn plot_does_not_draw_the_means_of_a_sweep_a_second_time() {
    let place = Place::new();
    let head = "schema = 1\nquestion = \"What if?\"\nscenario = \"small.toml\"\nreplicates = 3";
    place.write("what.toml", format!("{head}\n[levers]\n\"people.core.count\" = [4, 5, 6]\n"));
    place.exits("sweep what.toml --out sweep", 0);
    place.exits("plot sweep", 0);
    assert_pages(&place, "sweep", &["ecdf", "front", "levers"]);
    let refused = place.folkmoot(&["plot", "sweep", "sweep"]);
    assert!(
        code(&refused) == 2 && stderr(&refused).contains("expected the runs of one scenario"),
        "{}",
        stderr(&refused)
    );
}

#[test]
fn the_numbers_in_the_power_plot_are_those_of_the_table_of_sides() {
    let place = Place::new();
    place.exits("run small.toml --replicates 3 --out one --honest", 0);
    let drawn = texts(&place.read("one/plots/power.svg"));
    // The objectors are the funders again, and are drawn once.
    let mut sides = place.rows("one/sides.csv");
    sides.retain(|row| row["role"] != "objectors");
    assert_eq!(sides.len(), 3);

    for (heading, column) in
        [("Spending it can stop", "stop_share"), ("Money it can withdraw", "withdraw_share")]
    {
        let labels = &drawn[drawn.iter().position(|it| it == heading).expect(heading) + 1..];
        let shares: Vec<f64> = sides.iter().filter_map(|row| row[column].parse().ok()).collect();
        assert!(shares.len() >= 2, "{column}");
        for (label, share) in labels.iter().zip(shares) {
            assert!(label.starts_with(&whole_percent(share)), "{share} in {drawn:?}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn results_without_formal_power_are_drawn_under_the_names_of_what_they_have() {
    let place = Place::new();
    place.exits("run small.toml --replicates 3 --honest --plots none --out old", 0);
    let runs = place.read("old/runs.csv");
    let renamed =
        ["formal_power", "swung_share", "money_share", "funder_dependence"].iter().zip(0..);
    place.write(
        "old/runs.csv",
        renamed.fold(runs, |runs, (id, n)| runs.replace(id, &format!("x{n}"))),
    );
    place.exits("plot old old --out both", 0);
    let [power, front] = ["power", "front"]
        .map(|stem| texts(&place.read(&format!("both/plots/{stem}.svg"))).join(" "));
    assert!(
        power.contains("Decisive")
            && power.contains("Reserves short")
            && front.contains("most decisive group")
    );
    assert!(!(power + &front).to_lowercase().contains("voting power"));
}

#[test]
fn the_plot_of_power_says_what_is_left_if_requests_are_split() {
    let place = Place::new();
    place.exits("run small.toml --replicates 2 --honest --out out", 0);

    let drawn = texts(&place.read("out/plots/power.svg"));
    let notes: Vec<&String> = drawn.iter().filter(|text| text.contains("split")).collect();
    assert_eq!(notes, ["0 % if requests are split"]);
}

#[test]
fn the_plot_of_power_cuts_no_long_label() {
    let name = "Standing committee of the working members of the northern and western regions";
    let place = Place::new();
    let named = format!("--set=names.core={}", name.to_lowercase());
    place.printed(&["run", "small.toml", "--replicates=2", "--honest", "--out=out", &named]);

    let drawn = texts(&place.read("out/plots/power.svg")).join(" ");
    assert!(drawn.contains(name), "{drawn}");
}
