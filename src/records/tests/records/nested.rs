//! JSON with ballots in nested lists, and with many keys.

use crate::{import, rows, try_import};

const ARAGON: &str = r#"{"data": {"votes": [
    {"id": "1", "startDate": "1700000000", "votingPower": "9e18", "yea": "3e18", "nay": "2e18", "castVotes": [
        {"id": "x", "voter": {"id": "0xa"}, "supports": true, "stake": "3e18"},
        {"id": "y", "voter": {"id": "0xb"}, "supports": false, "stake": "2e18"}]},
    {"castVotes": [], "id": "2", "startDate": "1700000001", "votingPower": "9e18", "yea": "0", "nay": "0"},
    {"castVotes": [{"voter": {"id": "0xb"}, "supports": true, "stake": "2e18"}],
     "id": "3", "startDate": "1700000002", "votingPower": "9e18", "yea": "2e18", "nay": "0"}]}}"#;

fn example(name: &str) -> String {
    std::fs::read_to_string(format!(
        "{}/../../tests/records/mappings/{name}.toml",
        env!("CARGO_MANIFEST_DIR")
    ))
    .expect("the test's input is valid")
}

#[test]
fn each_spelling_of_a_path_reaches_the_ballots() {
    let plain = example("aragon");
    let with_signs = plain.replace("castVotes.", "castVotes[].");
    let from_the_top = with_signs.replace("= \"", "= \"votes[].");
    for mapping in [plain, with_signs, from_the_top] {
        let imported = import(&[("votes.json", ARAGON), ("map.toml", &mapping)]);
        assert_eq!(rows(&imported, "ballots.csv"), ["1,0xa,yes,3,", "1,0xb,no,2,", "3,0xb,yes,2,"]);
        assert_eq!((imported.summary.proposals, imported.summary.incomplete), (3, 0));
    }
    let osx = r#"{"data": {"tokenVotingProposals": [{"id": "p", "startDate": "1700000000", "endDate": "1700000009", "yes": "1e18", "no": "0",
        "totalVotingPower": "2e18", "voters": [{"voter": {"address": "0xa"}, "voteOption": "Yes", "votingPower": "1e18"}]}]}}"#;
    assert_eq!(
        rows(&import(&[("osx.json", osx), ("map.toml", &example("aragon-osx"))]), "ballots.csv"),
        ["p,0xa,yes,1,"]
    );
}

#[test]
fn a_confirmation_of_a_safe_is_a_yes_towards_its_quorum() {
    let page = |hash: &str, owners: &[&str]| {
        let signed: Vec<_> = owners
            .iter()
            .map(|owner| format!(r#"{{"owner": "{owner}", "submissionDate": null}}"#))
            .collect();
        format!(
            r#"{{"count": 2, "next": null, "results": [{{"safeTxHash": "{hash}", "submissionDate": "2024-01-01T10:00:00.123456Z",
                 "isExecuted": {}, "confirmationsRequired": 2, "confirmations": [{}]}}]}}"#,
            owners.len() > 1,
            signed.join(",")
        )
    };
    let pages = [page("0x1", &["0xa", "0xb"]), page("0x2", &["0xa"])].join("\n");
    let imported = import(&[("safe.json", &pages), ("map.toml", &example("safe"))]);
    assert_eq!(rows(&imported, "ballots.csv"), ["0x1,0xa,yes,,", "0x1,0xb,yes,,", "0x2,0xa,yes,,"]);
    assert!(
        imported.notes.iter().all(|note| !note.message.contains("ignoring")),
        "{:?}",
        imported.notes
    );
    let report = folkmoot_records::recount(&imported.record, None, false).unwrap();
    assert_eq!((report.passed[0], report.left_out.open, report.decisive.len()), (1, 1, 2));
}

#[test]
fn lists_in_lists_have_the_fields_of_every_object_around_them() {
    let json = r#"{"body": "Board", "meetings": [{"weight": 2, "motions": [{"title": "Roof", "ayes": ["Ash", "Elm"]}]},
                                                 {"weight": 3, "motions": [{"ayes": ["Ash"], "title": "Hall"}]}]}"#;
    let mapping = "words.yes = 'Board'\n[ballots]\nproposal = 'meetings.motions.title'\nvoter = 'meetings.motions.ayes[]'\n\
                   choice = 'body'\nweight = 'meetings.weight'";
    let imported = import(&[("minutes.json", json), ("map.toml", mapping)]);
    assert_eq!(
        rows(&imported, "ballots.csv"),
        ["Roof,Ash,yes,2,", "Roof,Elm,yes,2,", "Hall,Ash,yes,3,"]
    );
}

#[test]
fn a_refusal_suggests_the_path() {
    let unmapped = try_import(&[("votes.json", ARAGON)]).unwrap_err();
    assert!(unmapped.contains("voter = \"castVotes.voter.id\""), "{unmapped}");
    let misspelt = try_import(&[
        ("votes.json", ARAGON),
        ("map.toml", &example("aragon").replace(".stake", ".stak")),
    ])
    .unwrap_err();
    assert!(misspelt.contains("did you mean `stake`"), "{misspelt}");
}

#[test]
#[ignore = "gate"]
fn a_key_that_first_appears_late_is_read_and_too_many_are_refused() {
    let early: String = (3..200_004)
        .map(|voter| format!(r#"{{"proposal":1,"voter":{voter},"choice":"y"}}"#))
        .collect();
    let late = format!(r#"{early}{{"proposal":1,"voter":2,"choice":"y","weight":5}}"#);
    assert!(
        try_import(&[("votes.jsonl", &late)]).unwrap_err().contains("a weight on every ballot")
    );
    let keys: String = (0..=100_000).map(|key| format!("{{\"k{key}\":1}}")).collect();
    assert!(
        try_import(&[("votes.jsonl", &keys)])
            .unwrap_err()
            .contains("at most 100000 different keys")
    );
}
