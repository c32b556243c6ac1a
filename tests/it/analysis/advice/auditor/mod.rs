//! An auditor of advice. It shares no logic with what it checks: it reads the program's text, JSON
//! and SVG for eight organisations, and for changes of them that must not matter.

mod authority;
mod blocking_law;
mod changes;
pub mod edits;
mod one_answer;
pub mod reading;
mod ring_laws;
mod route_laws;
mod shapes;
mod side_laws;
mod stated_figures;
mod stress;
mod sweep_laws;
pub mod twins;
mod unreported;

use crate::engine::random;
use crate::support::{Place, code, form, stderr};
use changes::{CHANGES, worsened};
use expect_test::expect_file;
use reading::{line_faults, plot_faults};
use serde_json::Value;
use shapes::{AMENDED, SHAPES, Shape};
use toml::Table;

const RUNS: [&str; 2] = ["--replicates", "30"];

/// A folder with the present rules in `now.toml`, and the amended ones in `new.toml`.
struct Audit {
    shape: &'static Shape,
    place: Place,
    present: Table,
}

impl Audit {
    fn new(shape: &'static Shape, change: changes::Change) -> Audit {
        let place = Place::new();
        let mut rule_sets = shape.rule_sets();
        for (rules, file) in rule_sets.iter_mut().zip(["now.toml", "new.toml"]) {
            change(rules, shape.kind);
            place.write(file, rules.to_string());
        }
        let [present, _] = rule_sets;
        Audit { shape, place, present }
    }

    fn printed(&self, line: &str) -> String {
        self.place.printed(&[&line.split(' ').collect::<Vec<_>>()[..], &RUNS].concat())
    }

    fn json(&self, line: &str) -> Value {
        serde_json::from_str(&self.printed(&format!("{line} --json"))).expect("it is JSON")
    }

    /// Checks that a brief of these files chooses the shorter wait.
    fn choice_faults(&self, files: &str) -> Vec<String> {
        let brief = self.json(&format!("brief {files} --quick --priority speed --out choice"));
        let expected = if self.shape.shortens() {
            AMENDED
        } else {
            self.present["title"].as_str().expect("it has a title")
        };
        let advice = &brief["recommendation"];
        if advice["rule_set"] == expected {
            return Vec::new();
        }
        vec![format!("brief {files}: {advice}")]
    }

    /// Checks that the form of `compare` has the known effect, and that the brief follows it.
    fn effect_faults(&self) -> Vec<String> {
        let screen = self.printed("compare now.toml new.toml");
        let report = self.json("compare now.toml new.toml");
        let wait = form::line(&report, "mean_wait");
        let days = form::values(wait);

        let is_told = (days[1] < days[0]) == self.shape.shortens()
            && !["little", "either_way"].contains(&form::remark(wait));
        let untold = (!is_told).then(|| format!("compare does not tell the effect: {wait}"));
        untold
            .into_iter()
            .chain(line_faults(&screen))
            .chain(self.choice_faults("now.toml new.toml"))
            .collect()
    }

    /// Checks that neither the order of the options nor a worse one changes the choice.
    fn option_faults(&self) -> Vec<String> {
        self.place.write("worse.toml", worsened(&self.present, self.shape.kind).to_string());
        ["new.toml now.toml", "now.toml worse.toml new.toml"]
            .iter()
            .flat_map(|files| self.choice_faults(files))
            .collect()
    }

    /// Checks that the screen, its JSON, its plot and the brief give the same waits under the same
    /// label, and that `run` has the figures of the present rules.
    fn agreement_faults(&self) -> Vec<String> {
        let find = |all: &Value, key: &str, wanted: &str| {
            let is_it =
                |it: &&Value| it[key].as_str().is_some_and(|own| own.eq_ignore_ascii_case(wanted));
            all.as_array().and_then(|all| all.iter().find(is_it)).cloned().unwrap_or_default()
        };
        let compared = self.json("compare now.toml new.toml");
        let finding = find(&compared["pairs"][0]["findings"], "id", "scope_wait_days");
        let [label, before, after] =
            [&finding["label"], &finding["levels"][0], &finding["levels"][1]]
                .map(|it| it.as_str().unwrap_or("nothing"));

        let screen = self.printed("compare now.toml new.toml --out compared");
        let is_in_form = |report| form::texts(form::line(report, "mean_wait")) == [before, after];
        let brief = self.json("brief now.toml new.toml --quick");
        let line = find(&brief["findings"], "label", label);
        let run = self.printed("run now.toml --out ran");
        let ran = self.json("run now.toml --out ran --resume");
        let present = |report: &Value| {
            let rows = report["authority"]["figures"].as_array().expect("it has rows");
            rows.iter()
                .map(|row| row[0]["wait_days"].as_f64().map(|it| format!("{it:.6}")))
                .collect::<Vec<_>>()
        };

        let plots = self.place.results("compared");
        let is_in_plot = |(name, svg): (&String, &Vec<u8>)| {
            let svg = String::from_utf8_lossy(svg).replace('\u{a0}', " ");
            name.contains("contrasts_") && svg.contains(before) && svg.contains(after)
        };
        let agree = [
            ("the form", is_in_form(&compared) && is_in_form(&brief)),
            ("the screen", form::screen_faults(&compared, &screen).is_empty()),
            ("the brief", line["levels"] == finding["levels"]),
            ("the plot", plots.iter().any(is_in_plot)),
            ("run", present(&ran) == present(&compared)),
        ];
        let others = agree
            .iter()
            .filter(|(_, agrees)| !agrees)
            .map(|(place, _)| format!("{place} lacks `{label}`: {before}, {after}"));

        let plots = plots
            .into_iter()
            .chain(self.place.results("ran"))
            .filter(|(name, _)| name.ends_with(".svg"));
        let unreadable = plots.flat_map(|(name, svg)| {
            plot_faults(&String::from_utf8_lossy(&svg))
                .into_iter()
                .map(move |fault| format!("{name}: {fault}"))
        });
        others.chain(line_faults(&run)).chain(unreadable).collect()
    }
}

#[track_caller]
fn assert_silent(faults: impl Iterator<Item = (String, Vec<String>)>) {
    let all: Vec<_> = faults
        .flat_map(|(case, faults)| faults.into_iter().map(move |fault| format!("{case}: {fault}")))
        .collect();
    assert!(all.is_empty(), "{} faults:\n{}", all.len(), all.join("\n"));
}

/// Applies the changes that `is_chosen` by the numbers of the shape and of the change.
fn audit_changes(is_chosen: fn(usize, usize) -> bool) {
    let cases =
        (0..SHAPES.len()).flat_map(|shape| (0..CHANGES.len()).map(move |change| (shape, change)));
    assert_silent(cases.filter(|(shape, change)| is_chosen(*shape, *change)).map(
        |(shape, change)| {
            let shape = &SHAPES[shape];
            let (name, change) = CHANGES[change];
            (format!("{} with {name}", shape.name), Audit::new(shape, change).effect_faults())
        },
    ));
}

/// Checks that every command ends with a result or a reason on these random scenarios.
fn audit_endings(numbers: std::ops::Range<u64>) {
    let lines = [
        "check s.toml",
        "explain s.toml",
        "power s.toml --replicates 2",
        "run s.toml --replicates 2 --force --all",
        "run s.toml --replicates 2 --resume",
        "trace s.toml --json",
        "compare s.toml --with other:horizon=\"40days\" --replicates 2",
        "brief s.toml --with other:horizon=\"40days\" --replicates 2 --quick",
        "stress s.toml --search-runs 100 --replicates 10 --no-mitigations --plots none",
    ];
    assert_silent(numbers.map(|number| {
        let place = Place::new();
        place.write("s.toml", random::scenario(number));
        let fault = |line: &str| {
            let done = place.folkmoot(&line.split(' ').collect::<Vec<_>>());
            let has_reason = code(&done) == 2 && stderr(&done).contains("hint:");
            (code(&done) != 0 && !has_reason).then(|| format!("{line}: {}", stderr(&done)))
        };
        (format!("scenario {number}"), lines.into_iter().filter_map(fault).collect())
    }));
}

#[test]
#[ignore = "slow"]
fn every_front_end_gives_the_same_waits_and_every_plot_can_be_read() {
    assert_silent(
        SHAPES
            .iter()
            .map(|shape| (shape.name.to_owned(), Audit::new(shape, |_, _| ()).agreement_faults())),
    );
}

#[test]
#[ignore = "slow"]
fn the_known_effect_is_reported_and_chosen_whatever_the_other_options() {
    assert_silent(SHAPES.iter().map(|shape| {
        let audit = Audit::new(shape, |_, _| ());
        (shape.name.to_owned(), [audit.effect_faults(), audit.option_faults()].concat())
    }));
}

/// Whoever changes a snapshot reads the difference as that organisation's board would.
#[test]
#[ignore = "slow"]
fn each_shape_opens_as_its_snapshot_does() {
    let openings = SHAPES.iter().map(|shape| {
        let audit = Audit::new(shape, |_, _| ());
        let opening = |line: &str| {
            let text = audit.printed(line);
            format!(
                "$ {line}\n{}\n",
                text.split("\n\n").take(2).map(str::trim_end).collect::<Vec<_>>().join("\n")
            )
        };
        let lines = [
            "run now.toml --plots none",
            "compare now.toml new.toml",
            "brief now.toml new.toml --quick",
        ];
        format!("# {}\n{}\n", shape.name, lines.map(opening).concat())
    });
    expect_file!["openings.txt"].assert_eq(&openings.collect::<String>());
}

#[test]
#[ignore = "slow"]
fn one_change_of_each_shape_leaves_the_advice_alone() {
    audit_changes(|shape, change| (shape + 2) % CHANGES.len() == change);
}

#[test]
#[ignore = "slow"]
fn every_command_ends_on_a_few_random_scenarios() {
    audit_endings(0..2);
}

#[test]
#[ignore = "slow"]
fn every_change_of_every_shape_leaves_the_advice_alone() {
    audit_changes(|_, _| true);
}

#[test]
#[ignore = "slow"]
fn every_command_ends_on_many_random_scenarios() {
    #[expect(clippy::disallowed_methods, reason = "how many scenarios run is the caller's")]
    let asked = std::env::var("FOLKMOOT_AUDITED_SCENARIOS").ok();
    audit_endings(2..asked.map_or(40, |n| n.parse().expect("it is a number of scenarios")));
}

#[test]
fn the_auditor_speaks_up() {
    let text = |x: u32, words: &str| {
        format!(r#"<text x="{x}" y="10" text-anchor="start" font-size="10">{words}</text>"#)
    };
    let svg = format!(
        r#"<svg viewBox="0 0 100 50">{}{}{}</svg>"#,
        text(0, "long words"),
        text(20, "over"),
        text(90, "outside")
    );
    assert_eq!(plot_faults(&svg), ["`over` overlaps `long words`", "`outside` leaves the canvas"]);
    assert_eq!(line_faults("lasts: none, delay_days\n").len(), 2);
    assert_eq!(line_faults(&"word ".repeat(21)).len(), 1);
}
