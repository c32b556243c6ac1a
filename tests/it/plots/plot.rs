//! `folkmoot plot`: pictures from tables alone, each with its finding as title, and every wrong
//! request refused.

use crate::support::{Place, code, refused, stderr, stdout};
use expect_test::expect;
use serde_json::Value;
use std::fs;

/// A folder `table` with two levers of three values, a dozen runs each: `x` falls with the window,
/// `y` rises with it, `z` is luck.
fn grid() -> Place {
    let mut points = "point,route.window,seats\n".to_owned();
    let mut runs = "point,replicate,decisions_per_month,harm_passed_share,z\n".to_owned();
    for (number, (window, seats)) in
        [1, 3, 7].into_iter().flat_map(|window| [1, 2, 3].map(|seats| (window, seats))).enumerate()
    {
        points += &format!("p{number},{window} days,{seats}\n");
        for replicate in 0..12 {
            let luck = f64::from(replicate % 4) / 10.0;
            let luck_of_point = (number * 5 + replicate as usize * 3) % 7;
            let x = 9.0 - f64::from(window) + luck;
            let y = 0.1 * f64::from(seats) + 0.01 * luck;
            runs += &format!("p{number},{replicate},{x},{y},{luck_of_point}\n");
        }
    }
    table(&points, &runs)
}

fn table(points: &str, runs: &str) -> Place {
    let place = Place::new();
    fs::create_dir(place.path("table")).expect("a folder can be made");
    place.write("table/points.csv", points);
    place.write("table/runs.csv", runs);
    place
}

#[track_caller]
fn drawn(place: &Place, args: &[&str]) -> Value {
    let done = place.folkmoot(&[&["plot", "table", "--json"], args].concat());
    assert_eq!(code(&done), 0, "{}", stderr(&done));
    serde_json::from_str(&stdout(&done)).expect("one object")
}

/// The title of a picture that was drawn.
#[track_caller]
fn title(place: &Place, kind: &str) -> String {
    let svg = place.read(&format!("table/plots/{kind}.svg"));
    assert!(!svg.contains("NaN") && !svg.contains("inf"), "{kind}");
    let dots = fs::read(place.path(&format!("table/plots/{kind}.png"))).expect("it was drawn");
    assert!(dots.starts_with(b"\x89PNG"));
    let (_, rest) = svg.split_once("<title>").expect("a title");
    rest.split_once("</title>").expect("an end").0.to_owned()
}

#[test]
#[ignore = "slow"]
fn whatever_fits_is_drawn_with_its_finding_as_title() {
    let place = grid();
    let found = drawn(&place, &["--metrics", "harm_passed_share,decisions_per_month"]);
    let skipped: Vec<&str> = found["skipped"]
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(|one| one["kind"].as_str())
        .collect();
    assert_eq!(skipped, ["ribbon", "map", "intervals", "multiples", "front", "ecdf", "time"]);
    assert_eq!(found["written"].as_array().map(Vec::len), Some(2));
    for (kind, told) in [
        ("map", "Harmful or dishonest requests passed: 10 % to 30 %"),
        ("multiples", "Harmful or dishonest requests passed: 10 % to 30 %"),
        (
            "front",
            "Window = 1 days, seats = 1 leads in decisions a month and harmful or dishonest requests passed",
        ),
    ] {
        let front = ["--front", "decisions_per_month,harm_passed_share", "--kind", kind];
        drawn(
            &place,
            &[&["--metrics", "harm_passed_share,decisions_per_month"], &front[..]].concat(),
        );
        assert_eq!(title(&place, kind), told);
    }
}

#[test]
fn one_lever_of_numbers_makes_a_ribbon_and_lines_of_runs() {
    let place = grid();
    drawn(
        &place,
        &["--by", "window", "--metrics", "decisions_per_month", "--kind", "ribbon,ecdf,intervals"],
    );
    assert_eq!(
        title(&place, "ribbon"),
        "Decisions a month: lowest with window = 7 days, and highest with window = 1 days"
    );
    assert_eq!(
        title(&place, "ecdf"),
        "Decisions a month in the median run: 2.15 with window = 7 days; 8.15 with window = 1 days"
    );
    assert_eq!(title(&place, "intervals"), title(&place, "ribbon"));
}

#[test]
fn luck_is_not_drawn_as_a_finding() {
    let place = grid();
    drawn(&place, &["--by", "seats", "--metrics", "z", "--kind", "intervals"]);
    assert!(!title(&place, "intervals").contains("highest"), "{}", title(&place, "intervals"));
    let same: String = (0..6)
        .map(|row| format!("p{},{},{}\n", row % 2, row / 2, [0, 1, 2, 0, 1, 3][row]))
        .collect();
    let place = table(
        "point,rule\np0,old\np1,new\n",
        &format!("point,replicate,harm_passed_share\n{same}"),
    );
    drawn(&place, &["--kind", "intervals"]);
    assert!(title(&place, "intervals").ends_with("but the differences are not reliable"));
}

#[test]
fn a_sampled_design_is_drawn_axis_by_axis() {
    let mut points = "point,a,b,rule\n".to_owned();
    let mut runs = "point,replicate,harm_passed_share\n".to_owned();
    for point in 0..200_u32 {
        let a = point * 37 % 200;
        let b = point * 91 % 200;
        points +=
            &format!("p{point},0.{a:03}1,{b},{}\n", if point % 3 == 0 { "old" } else { "new" });
        runs +=
            &format!("p{point},0,{}\n", f64::from(a) / 400.0 + f64::from(point * 7 % 11) / 100.0);
    }
    let place = table(&points, &runs);
    let found = drawn(&place, &[]);
    assert_eq!(found["written"].as_array().map(Vec::len), Some(2));
    let told = title(&place, "multiples");
    assert!(
        told.starts_with("\u{2018}a\u{2019} explains 9")
            && told.ends_with(
                "of the variance of \u{2018}harmful or dishonest requests passed\u{2019}, more than any other"
            ),
        "{told}"
    );
}

#[test]
fn a_sweep_and_its_tables_give_the_same_curves() {
    let place = Place::new().with_plots("all");
    let levers = "[levers]\n\"decisions.operational.route.review.optimistic.window\" = [\"24 hours\", \"7 days\"]\n\
        \"decisions.operational.route.review.optimistic.objections.seats\" = [1, 3]\n";
    let head = "schema = 1\nquestion = \"What if?\"\nscenario = \"small.toml\"\nreplicates = 6\nmetrics = [\"harm_passed_share\"]\n";
    place.write("what.toml", format!("{head}{levers}"));
    place.folkmoot(&["sweep", "what.toml", "--out", "table"]);
    let done = place.folkmoot(&["plot", "table", "--kind", "curves"]);
    assert_eq!(
        (code(&done), stderr(&done).as_str()),
        (0, "written: table/plots/curves.svg, table/plots/curves.png\n")
    );

    let [again, first] = ["curves", "levers"].map(|stem| {
        let svg = place.read(&format!("table/plots/{stem}.svg"));
        svg.lines().filter(|line| line.starts_with("<circle")).collect::<String>()
    });
    assert!(!first.is_empty() && again == first);
}

#[test]
fn a_kind_that_does_not_fit_says_what_it_needs() {
    let place = grid();
    refused(
        &place.folkmoot(&["plot", "table", "--kind", "ribbon"]),
        &expect![[r#"
            error: expected one numeric lever with three or more values, found 9 settings of window and seats
              --> ribbon of table
            hint: `--by PATH,...` chooses the levers to group by; without `--kind`, every plot that fits the design is drawn
        "#]],
    );
    assert!(!place.path("table/plots").exists());
}

#[test]
#[ignore = "slow"]
fn the_plots_option_chooses_the_files_and_changes_no_table() {
    let place = Place::new().with_plots("all");
    let run = ["run", "small.toml", "--resume", "--out", "out"];
    let compare =
        ["compare", "small.toml", "--with", "two:people.core.count=5", "--force", "--out", "pair"];
    for (command, out) in [(&run[..], "out"), (&compare[..], "pair")] {
        // Later commands add replicates to the same folder, so a plot that stayed behind would be
        // stale.
        for (replicates, plots, extensions) in
            [("2", None, "png svg"), ("3", Some("svg"), "svg"), ("4", Some("none"), "")]
        {
            let plots: Vec<&str> = plots.into_iter().flat_map(|plots| ["--plots", plots]).collect();
            place.printed(&[command, &["--replicates", replicates], &plots].concat());
            let files = place.results(out).into_keys();
            let found: std::collections::BTreeSet<String> = files
                .filter(|name| name.starts_with("plots"))
                .map(|name| name[name.len() - 3..].to_owned())
                .collect();
            assert_eq!(Vec::from_iter(found).join(" "), extensions, "{out} {plots:?}");
        }
    }
    place.folkmoot(&["run", "small.toml", "--replicates", "4", "--plots", "svg", "--out", "drawn"]);
    let mut drawn = place.results("drawn");
    drawn.retain(|name, _| !name.starts_with("plots"));
    crate::support::assert_same(&place.results("out"), &drawn);
}

#[test]
#[ignore = "gate"]
fn letters_that_a_png_lacks_get_a_warning() {
    let place = Place::new().with_plots("all");
    let warns = |name: &str| {
        let done = place.folkmoot(&[
            "run",
            "small.toml",
            "--replicates",
            "2",
            "--force",
            "--set",
            &format!("names.core={name}"),
        ]);
        String::from_utf8_lossy(&done.stderr).contains("use the SVG plots")
    };
    assert!(warns("\u{7406}\u{4e8b}\u{4f1a}") && !warns("\u{e9}quipe?"));
}

#[test]
fn a_second_figure_goes_to_a_folder_of_its_own() {
    let place = grid();
    drawn(&place, &["--metrics", "harm_passed_share", "--out", "second", "--force"]);

    assert!(place.path("second/plots/curves.svg").is_file());
    assert!(!place.path("table/plots").exists());
}

#[test]
fn levers_without_an_effect_add_no_lines_and_no_labels() {
    let mut points = "point,route.window,seats,notice\n".to_owned();
    let mut runs = "point,replicate,decisions_per_month,harm_passed_share\n".to_owned();
    for number in 0..24 {
        let window = [1, 3, 7, 14][number / 6];
        points += &format!("p{number},{window} days,{},{} weeks\n", 1 + number % 3, 2 + number % 2);
        for replicate in 0..4 {
            let luck = f64::from(replicate) / 100.0;
            let [speed, harm] = [20.0 - f64::from(window) + luck, 0.5 / f64::from(window)];
            runs += &format!("p{number},{replicate},{speed},{harm}\n");
        }
    }
    let place = table(&points, &runs);
    let front = "decisions_per_month:up,harm_passed_share:down";
    drawn(&place, &["--kind", "curves,front", "--front", front]);

    let curves = place.read("table/plots/curves.svg");
    assert!(curves.contains("Equal lines") && !curves.contains("seats: "), "{curves}");
    let front = place.read("table/plots/front.svg");
    assert!(front.contains("window: 7 days") && !front.contains("\n6 settings"), "{front}");
}
