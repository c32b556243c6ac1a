//! People in the model behave like people: what shipped scenarios give is within a factor of two of
//! what others measured, but for what the table in `docs/validation.md` marks.

#[path = "../../../benches/published/mod.rs"]
mod published;

use published::{STUDIES, Standing};

#[test]
#[ignore = "gate"]
fn shipped_scenarios_come_near_to_what_was_measured() {
    for study in STUDIES {
        for (anchor, here) in study.anchors.iter().zip(study.measure(study.runs / 5)) {
            let ratio = anchor.ratio(here.expect("it comes up in a fifth of the runs"));
            let is_far = matches!(anchor.standing, Standing::Far(_));
            assert_eq!(
                !(0.5..=2.0).contains(&ratio),
                is_far,
                "{} {ratio:.2} times in {}",
                anchor.told(),
                study.told()
            );
        }
    }
}

#[test]
fn the_documentation_has_every_row() {
    let documentation = std::fs::read_to_string("docs/validation.md").expect("the page exists");
    for anchor in STUDIES.iter().flat_map(|study| study.anchors) {
        assert!(
            documentation.contains(&anchor.told()),
            "`cargo bench --bench anchors` prints {}",
            anchor.told()
        );
    }
}
