//! The points of one Saltelli block or Morris walk are one observation, in `discover` and in
//! `summarize`.

use crate::support::Place;
use folkmoot::report::{DiscoveryReport, SummaryReport};
use folkmoot_base::discovery::{Criterion, PeelOptions, Search};
use folkmoot_base::random::{Key, Purpose, RandomSource};
use folkmoot_runs::tables::Tables;

const N_BLOCKS: usize = 32;
const N_INPUTS: usize = 4;
const N_STUDIES: u64 = 10;

/// Writes the tables of a Saltelli design in `section`, whose input `a` is 0 or 1. An outcome is
/// the luck of its block, plus the `effect` of its inputs.
fn saltelli(seed: u64, section: &str, effect: fn(&[f64]) -> f64) -> Place {
    let mut dice = RandomSource::new(seed, 0).stream(Purpose::Design, Key::NONE, Key::NONE, 0);
    let mut points = "point,a,b,c,d,seed\n".to_owned();
    let mut runs = "point,replicate,outcome\n".to_owned();
    for block in 0..N_BLOCKS {
        let mut draw = || [dice.uniform().round(), dice.uniform(), dice.uniform(), dice.uniform()];
        let [first, second] = [draw(), draw()];
        let luck = dice.uniform();

        let mut rows = vec![first, second];
        for input in (0..N_INPUTS).filter(|input| (first[*input] - second[*input]).abs() > 0.0) {
            let mut mixed = first;
            mixed[input] = second[input];
            rows.push(mixed);
        }
        for (at, row) in rows.iter().enumerate() {
            let cells = row.map(|value| value.to_string()).join(",");
            points += &format!("p{block}_{at},{cells},{block}\n");
            runs += &format!("p{block}_{at},0,{}\n", luck + effect(row));
        }
    }

    let role = section.trim_end_matches('s');
    let roles = ["a", "b", "c", "d"].map(|axis| format!("points.csv,{axis},{role}\n"));
    let place = Place::new();
    place.write("experiment.toml", format!("{section}.design.saltelli.samples = {N_BLOCKS}"));
    place.write("columns.csv", format!("file,column,role\n{}", roles.concat()));
    place.write("points.csv", points);
    place.write("runs.csv", runs);
    place
}

fn tables(place: &Place) -> Tables {
    Tables::open(&place.path(""), &[]).expect("they are tables")
}

/// Returns the inputs that the first box limits, and the input of the tree's first split.
fn discovered_inputs(place: &Place, condition: &str) -> Vec<usize> {
    let search = Search {
        patience: PeelOptions { alpha: 0.05, least: 0.05 },
        wanted: Criterion::Balance,
        most: 1,
        held_back: 0.3,
        level: 0.05,
        seed: 1,
    };
    let tables = tables(place);
    let Ok(report) = DiscoveryReport::new(&tables, &place.path(""), condition, &[], search) else {
        panic!("no search for `{condition}`");
    };

    let limited = report.found.boxes.iter().flat_map(|found| found.bounds.restricted());
    limited.chain(report.tree.parting.map(|split| split.input)).collect()
}

#[test]
fn discover_seldom_finds_anything_in_the_luck_of_blocks() {
    for section in ["levers", "worlds"] {
        let finds_something = |seed: &u64| {
            !discovered_inputs(&saltelli(*seed, section, |_| 0.0), "outcome > 0.5").is_empty()
        };
        let n_found = (0..N_STUDIES).filter(finds_something).count();
        assert!(n_found <= 2, "{section}: {n_found} of {N_STUDIES}");
    }
}

#[test]
fn discover_finds_an_effect_among_blocks() {
    let place = saltelli(1, "levers", |inputs| if inputs[1] > 0.6 { 1.0 } else { 0.0 });
    assert_eq!(discovered_inputs(&place, "outcome > 1"), [1, 1]);
}

#[test]
fn summarize_seldom_tells_settings_apart_by_the_luck_of_blocks() {
    let is_significant = |seed: &u64| {
        let place = saltelli(*seed, "levers", |_| 0.0);
        let tables = tables(&place);
        let report = SummaryReport::new(&tables, &[], &["a".to_owned()], &[], 0.01).unwrap();
        report.answers[0].contrasts[1].and_then(|it| it.p_holm).expect("both have blocks") < 0.05
    };
    let n_found = (0..100).filter(is_significant).count();
    assert!(n_found <= 5, "{n_found} of 100");
}

#[test]
fn a_walk_of_a_sweep_is_one_observation_with_or_without_worlds() {
    let walks = "design.morris.walks = 5\n\
                 'people.core.count' = [4, 5]\n\
                 'people.core.context' = { uniform = [0.3, 0.9] }\n\
                 'people.strategic_partners.context' = { uniform = [0.3, 0.9] }\n\
                 'people.lead_funder.context' = { uniform = [0.3, 0.9] }\n\
                 'people.core.exit_threshold' = { uniform = [-9, -8] }";
    for worlds in ["", "[worlds]\nhorizon = ['30 days', '45 days']"] {
        let place = Place::new().with_plots("none");
        let head = "schema = 1\nquestion = 'Which?'\nscenario = 'small.toml'\nreplicates = 1";
        let metrics = "metrics = ['decisions_per_month']";
        place.write("e.toml", format!("{head}\n{metrics}\n[levers]\n{walks}\n{worlds}"));
        place.exits("sweep e.toml --out out", 0);

        // Every walk changes the count once, and so has both of its values.
        let found = place.json(&["summarize", "out", "--by", "count"]);
        for setting in [0, 1] {
            assert_eq!(found["settings"][setting]["metrics"]["decisions_per_month"]["n"], 5);
        }
    }
}
