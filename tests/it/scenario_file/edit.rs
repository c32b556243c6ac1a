//! `folkmoot edit` changes a file as `--set` changes a scenario, and keeps everything else.

use crate::support::{Place, code, stderr, stdout};
use folkmoot_engine::scenario::{Scenario, knobs};
use std::fs;

const WEEK: &str = "decisions.operational.route.review.optimistic.window=\"7 days\"";

type Encode = fn(&str) -> Vec<u8>;

#[test]
fn a_scenario_in_a_code_page_is_read_with_a_note() {
    let place = Place::new();
    let text = place.read("small.toml").replace('€', "EUR");
    // The comment "Совет партнёров решает" in Windows-1251.
    let comment =
        b"# \xD1\xEE\xE2\xE5\xF2 \xEF\xE0\xF0\xF2\xED\xB8\xF0\xEE\xE2 \xF0\xE5\xF8\xE0\xE5\xF2\n";
    place.write("a.toml", [comment, text.as_bytes()].concat());
    let (_, notes) = Scenario::load_with(place.path("a.toml"), &[]).unwrap();
    assert!(notes.iter().any(|note| note.message == "reading the file as windows-1251"));
}

#[test]
fn one_value_changes_in_every_usual_encoding_and_line_ending() {
    let place = Place::new();
    let text = place.read("small.toml");
    let plain: Encode = |text| text.into();
    let windows: Encode = |text| text.replace('\n', "\r\n").into();
    let marked: Encode = |text| format!("\u{FEFF}{}", text.replace('\n', "\r\n")).into();
    let utf16: Encode =
        |text| format!("\u{FEFF}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let western: Encode =
        |text| text.chars().map(|letter| if letter == '€' { 0x80 } else { letter as u8 }).collect();

    for (before, after) in [(plain, plain), (marked, windows), (utf16, plain), (western, western)] {
        place.write("a.toml", before(&text));
        let output = place.folkmoot(&["edit", "a.toml", "--set", WEEK]);
        assert_eq!((code(&output), stdout(&output).lines().count()), (0, 2), "{}", stderr(&output));
        assert!(stderr(&output).contains("note: the question in line 11 still mentions 72 hours"));
        assert!(
            fs::read(place.path("a.toml")).unwrap()
                == after(&text.replace("\"72 hours\"", "\"7 days\""))
        );
    }
}

#[test]
fn a_dry_run_or_an_invalid_edit_leaves_the_file_alone() {
    let place = Place::new();
    let before = fs::read(place.path("small.toml")).unwrap();
    for (options, expected) in [
        (["--set", WEEK, "--dry-run"], 0),
        (["--set", WEEK, "--set=people.core.count=many"], 2),
        (["--set", "people.cor.count=3", "--json"], 2),
    ] {
        assert_eq!(
            code(&place.folkmoot(&[&["edit", "small.toml"], &options[..]].concat())),
            expected,
            "{options:?}"
        );
        assert!(fs::read(place.path("small.toml")).unwrap() == before);
    }
}

#[cfg(unix)]
#[test]
fn a_link_stays_a_link_and_its_target_keeps_its_permissions() {
    use std::os::unix::fs::{PermissionsExt, symlink};
    let place = Place::new();
    fs::set_permissions(place.path("small.toml"), fs::Permissions::from_mode(0o600)).unwrap();
    symlink("small.toml", place.path("link.toml")).unwrap();
    place.printed(&["edit", "link.toml", "--set", "seed=8"]);
    assert!(
        place.path("link.toml").is_symlink()
            && Scenario::load(place.path("small.toml")).unwrap().seed == 8
    );
    assert_eq!(fs::metadata(place.path("small.toml")).unwrap().permissions().mode() & 0o777, 0o600);
}

#[test]
#[ignore = "slow"]
fn an_edited_file_means_what_the_same_set_means_and_keeps_its_comments() {
    let place = Place::new();
    let mut n_edits = 0;
    let folders =
        ["scenarios", "scenarios/mechanisms", "scenarios/parts", "scenarios/library/organisations"];
    let files = folders
        .into_iter()
        .flat_map(|folder| fs::read_dir(folder).unwrap())
        .map(|entry| entry.unwrap().path());
    for (number, path) in
        files.filter(|path| path.extension().is_some_and(|it| it == "toml")).enumerate()
    {
        let text = fs::read_to_string(&path).unwrap();
        let Ok(scenario) = Scenario::parse("a", &text) else { continue };
        let all = knobs(&scenario.resolved, true);
        let sample = all
            .iter()
            .skip(number % 7)
            .step_by(all.len() / 8)
            .map(|knob| (knob.path.clone(), knob.others[0].clone()));
        for edit in sample {
            let Ok((expected, _)) = Scenario::parse_with("a", &text, std::slice::from_ref(&edit))
            else {
                continue;
            };
            place.write("a.toml", &text);
            let output =
                place.folkmoot(&["edit", "a.toml", "--set", &format!("{}={}", edit.0, edit.1)]);
            let edited = place.read("a.toml");
            let content = |scenario: &Scenario| scenario.resolved.parse::<toml::Table>().unwrap();
            assert!(
                content(&Scenario::parse("a", &edited).unwrap()) == content(&expected),
                "{path:?} {edit:?} {}",
                stderr(&output)
            );
            assert_eq!(edited.matches('#').count(), text.matches('#').count(), "{path:?} {edit:?}");
            n_edits += 1;
        }
    }
    assert!(n_edits > 300, "{n_edits}");
}
