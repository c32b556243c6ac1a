//! Captures of real organisations fall as they did, and stand with a change. What does not come
//! out: `docs/validation.md`.

use crate::support::edited;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;

const VETO: &str =
    r#"{ optimistic = { body = "guardian", window = "2 days", objections = { seats = 3 } } }"#;
const WAIT_FIRST: &str = r#"[{ timelock = { delay = "2 days" } },
    { vote = { body = "community", period = "1 day", weight = "tokens", quorum = { for = "2/3" } } }]"#;

/// Of 200 runs.
fn captures(text: &str, edits: &[(&str, &str)]) -> usize {
    let scenario = edited(text, edits);
    assert!(
        scenario.kinds.iter().flat_map(|kind| &kind.route).all(|stage| !stage.name.is_empty()),
        "a new stage is named too"
    );
    let falls = |replicate: &u64| {
        let mut sim = Simulation::new(&scenario, *replicate);
        std::iter::from_fn(|| {
            sim.step().then(|| sim.events().iter().any(|event| matches!(event, Event::Captured(_))))
        })
        .any(|is| is)
    };
    (0..200).filter(falls).count()
}

/// Returns the cells of an organisation's row in the manual's table of case studies.
fn case_study(name: &str) -> Vec<String> {
    let page = std::fs::read_to_string("docs/validation.md").unwrap();
    let (_, section) = page.split_once("## Case studies").unwrap();
    let start = format!("| {}", name.split('_').next().unwrap());
    let row = section.lines().find(|line| line.to_lowercase().starts_with(&start)).unwrap();
    row.split('|').map(|cell| cell.trim().to_owned()).collect()
}

#[test]
fn six_organisations_fall_as_they_were_and_stand_with_a_change() {
    for (name, place, change) in [
        ("beanstalk", "", WAIT_FIRST),
        ("compound", ".delay", VETO),
        ("build_finance", ".vote.vote.quorum", r#"{ for = "10%" }"#),
        ("audius", ".+", VETO),
        ("swedish_committee", "bodies.committee.votes_after", "60 days"),
        ("detroit", ".+", r#"{ executive = { body = "direction" } }"#),
    ] {
        let text = std::fs::read_to_string(format!("scenarios/history/{name}.toml"))
            .expect("it is shipped");
        let path = if place.starts_with("bodies") {
            place.to_owned()
        } else {
            format!("decisions.operational.route{place}")
        };
        let before = captures(&text, &[]);
        let after = captures(&text, &[(&path, change)]);
        assert!(before > 100 && after < 20, "{name}: {before}, then {after}");

        let [before, after] = [before, after].map(|n| n as f64 / 2.0);
        let row = case_study(name);
        assert!(row[3] == format!("{before} %"), "{before}: {row:?}");
        assert!(row[4].split(';').next().unwrap().ends_with(&format!(": {after} %")), "{row:?}");
    }
}
