//! The folder of a record.

use crate::{import, rows, store, try_import};
use folkmoot_records::{Imported, Record, recount};
use std::fs;

fn motion_and_survey() -> Imported {
    import(&[
        ("proposals.csv", "id,type,labels\nRoof,motion,Yes|No\nSurvey,survey,Yes|No\n"),
        ("votes.csv", "motion,member,vote,shares\nRoof,Ash,Yes,1.125\nSurvey,Ash,Yes,1.125\n"),
        (
            "mapping.toml",
            "decimal_mark = '.'\nballots = { proposal = 'motion', voter = 'member', choice = 'vote', weight = 'shares' }\n\
             proposals = { proposal = 'id', options = 'labels', polls = { column = 'type', is = 'survey' } }",
        ),
    ])
}

#[test]
fn a_poll_with_yes_and_no_stays_a_poll() {
    let folder = store(&motion_and_survey());
    let (record, notes) = Record::open(folder.path()).unwrap();
    let report = recount(&record, None, false).unwrap();
    assert_eq!((report.decisions.len(), report.polls.len(), notes.len()), (1, 1, 0));
    assert_eq!(report.decisions[0].counts[0].yes.to_string(), "1.125");
    let copy = folkmoot_records::import(&[folder.path().to_owned()], None, None).unwrap();
    assert_eq!(copy.summary.polls, 1);
}

#[test]
fn what_differs_from_the_manifest_is_named() {
    for (name, text, warning) in [
        ("holders.csv", Some("voter,weight\nAsh,9\n"), "not imported with"),
        ("rule.toml", None, "going on without this file"),
        (
            "manifest.toml",
            Some("format_version = 2\npolls = [{ proposal = 'Gone' }]"),
            "lack the poll `Gone`",
        ),
    ] {
        let folder = store(&motion_and_survey());
        let path = folder.path().join(name);
        text.map_or_else(|| fs::remove_file(&path), |text| fs::write(&path, text)).unwrap();
        let (_, notes) = Record::open(folder.path()).unwrap();
        assert!(notes.iter().any(|note| note.message.contains(warning)), "{name}: {notes:?}");
    }
}

#[test]
fn exports_beside_a_record_are_named() {
    let folder = store(&motion_and_survey());
    fs::write(folder.path().join("new.csv"), "proposal,voter,choice\nLift,Bo,no\n").unwrap();
    let copy = folkmoot_records::import(&[folder.path().to_owned()], None, None).unwrap();
    assert_eq!(copy.summary.warnings, 1);
    assert!(copy.notes[0].message.ends_with("new.csv`"), "{:?}", copy.notes);
}

#[test]
fn a_later_format_and_a_damaged_manifest_are_refused() {
    for (text, cause) in [
        ("format_version = 4\nnew_key = 1", "found format 4"),
        ("format_version = 2\npols = []", "`pols`"),
        ("files = []", "format_version"),
    ] {
        let folder = store(&motion_and_survey());
        fs::write(folder.path().join(Record::MANIFEST), text).unwrap();
        let message = Record::open(folder.path()).unwrap_err().to_string();
        assert!(message.contains(cause), "{message}");
    }
}

#[test]
fn a_name_stays_text_in_a_spreadsheet_and_is_read_back() {
    let votes = "proposal,voter,choice\n-1,+442079460000,yes\n-1,x;=9+9,no\n";
    let imported = crate::import(&[("votes.csv", votes)]);
    assert_eq!(
        crate::rows(&imported, "ballots.csv"),
        ["'-1,'+442079460000,yes,,", "'-1,\"x;=9+9\",no,,"]
    );

    let folder = tempfile::tempdir().expect("a folder can be made");
    for (name, bytes) in imported.files().into_iter().filter(|(_, bytes)| !bytes.is_empty()) {
        std::fs::write(folder.path().join(name), bytes).expect("a file can be written");
    }
    let opened =
        folkmoot_records::import(&[folder.path().into()], None, None).expect("it is a record");
    assert_eq!(crate::rows(&opened, "ballots.csv"), crate::rows(&imported, "ballots.csv"));
}

#[test]
fn a_voter_of_an_export_who_is_called_total_is_kept() {
    let poll = "poll\nid,closed_at,decided_voters_count\n1,2026-03-08 09:00:00 UTC,2\n\
                poll_options\nid,name,rank,score\n11,Barn,2,6\n10,Hall,1,9\n\
                votes\nid,poll_id,voter_id,reason_format,Hall,Barn\n1,1,Total,md,9,5\n2,1,2,md,0,1\n";
    assert_eq!(rows(&import(&[("poll.csv", poll)]), "ballots.csv").len(), 2);
}

#[test]
fn a_block_that_could_not_be_stored_exactly_is_refused() {
    let votes = |block: &str| {
        let header = "block_number,log_index,voter,proposal_id,support,weight";
        format!("{header}\n{block},0,0xa1,7,1,1000000000000000000\n")
    };
    import(&[("VoteCast.csv", &votes("999999999999999"))]);

    let refusal = try_import(&[("VoteCast.csv", &votes("1000000000000000"))]).err();
    assert!(refusal.is_some_and(|message| message.contains("at most 15 digits")));
}

#[test]
fn an_invisible_character_in_the_name_of_a_chain_is_no_part_of_an_id() {
    let vote = |voter: &str, chain: &str| {
        let governor = format!(r#""governor": {{"id": "eip155:{chain}:0x1"}}"#);
        let proposal = format!(r#""proposal": {{"onchainId": "1", {governor}}}"#);
        format!(
            r#"{{"type": "for", "amount": "4", "voter": {{"address": "{voter}"}}, {proposal}}}"#
        )
    };
    let votes = [vote("0xa", "1"), vote("0xb", "\u{202e}1")].join("\n");
    assert_eq!(rows(&import(&[("votes.jsonl", &votes)]), "proposals.csv").len(), 1);
}
