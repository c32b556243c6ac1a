//! The exports that need no mapping.

use super::{json, refusal, rows, with_files};

#[test]
fn a_snapshot_report_takes_its_labels_and_type_from_the_proposal() {
    let basic = "address,choice,voting_power,timestamp,author_ipfs_hash,reason\n\
                 0xAA,2,1.5,1700000000,h,\"she said \"no, never\"\n0xbb,1,2,1700000001,h,\"\"\n0xaa,1,1.5,1700000002,h,\"\"\n";
    let ranked = "address,choice.1,choice.2,choice.3,voting_power,timestamp,author_ipfs_hash,reason\n\
                  0xaa,3,1,2,4,1700100000,h,\"\"\n0xbb,,,,2,1700100001,h,\"\"\n";
    let proposals = r#"{"data": {"proposals": [
        {"id": "0x01", "type": "basic", "state": "closed", "choices": ["Against", "For"], "scores": [3.5, 0], "quorum": 3, "votes": 2},
        {"id": "0x02", "type": "ranked-choice", "state": "closed", "choices": ["A", "B", "C"], "votes": 3},
        {"id": "0x03", "type": "weighted", "state": "active", "choices": ["A", "B"]}]}}"#;
    let votes = r#"[{"voter": "0xcc", "created": 1700200000, "choice": {"2": 1, "1": 3}, "vp": 1e-7, "proposal": {"id": "0x03"}}]"#;
    let names =
        ["snapshot-votes-report-0x01.csv", "snapshot-votes-report-0x02.csv", "p.json", "v.json"];
    let place =
        with_files(&names.into_iter().zip([basic, ranked, proposals, votes]).collect::<Vec<_>>());
    assert!(refusal(&place, &format!("import {} --out r", names[1])).contains("snapshot_type"));
    let summary = json(&place, &format!("import {} --out r", names.join(" ")));
    assert_eq!(
        ["replaced", "open", "without_choice", "incomplete"].map(|key| &summary[key]),
        [1; 4]
    );
    let ballots = [
        "0x01,0xbb,no,2,2023-11-14T22:13:21Z",
        "0x01,0xaa,no,1.5,2023-11-14T22:13:22Z",
        "0x02,0xaa,3>1>2,4,2023-11-16T02:00:00Z",
        "0x02,0xbb,,2,2023-11-16T02:00:01Z",
        "0x03,0xcc,1=3 2=1,0.0000001,2023-11-17T05:46:40Z",
    ];
    assert_eq!(rows(&place, "r/ballots.csv"), ballots);
    assert_eq!(rows(&place, "r/proposals.csv")[0], "0x01,,,basic,Against|For,3,,0,3.5,");
    assert_eq!(
        json(&place, "recount r")["left_out"]["incomplete"],
        1,
        "the record remembers that a ballot is missing"
    );
}

#[test]
fn governor_events_keep_every_digit_and_small_amounts_are_votes() {
    let header =
        "block_number,transaction_index,log_index,voter,proposal_id,support,votes,reason\n";
    let tokens = format!(
        "{header}10,0,0,0xa,7,1,60410651581027066697650761,\"two\nlines\"\n11,0,0,0xb,7,2,0,\n"
    );
    let created = "id,proposer,start_block,end_block\n7,0xa,9,20\n8,0xa,21,30\n";
    let mixed = r#"{"event": "VoteCast", "blockNumber": 5, "args": {"voter": "0xa", "proposalId": "1", "support": false, "weight": "3.5"}}
                   {"event": "ProposalCanceled", "args": {"proposalId": "1"}}"#;
    let place = with_files(&[
        ("VoteCast.csv", &tokens),
        ("c.csv", created),
        ("ProposalExecuted.csv", "id\n7\n"),
        ("e.jsonl", mixed),
    ]);
    json(&place, "import VoteCast.csv c.csv ProposalExecuted.csv --out r");
    assert_eq!(
        rows(&place, "r/ballots.csv"),
        ["7,0xa,yes,60410651.581027066697650761,block 10", "7,0xb,abstain,0,block 11"]
    );
    assert_eq!(
        rows(&place, "r/proposals.csv"),
        ["7,block 9,block 20,,,,,,,passed", "8,block 21,block 30,,,,,,,"]
    );
    assert_eq!(
        json(&place, "recount r")["left_out"]["incomplete"],
        1,
        "no ballots are no zero turnout"
    );
    assert_eq!(json(&place, "import e.jsonl --out nfts")["cancelled"], 1);
    assert_eq!(rows(&place, "nfts/ballots.csv"), ["1,0xa,no,3.5,block 5"]);
}

#[test]
fn tally_gives_the_quorum_the_totals_and_the_outcome() {
    let votes = r#"{"data": {"votes": {"nodes": [
        {"id": "1", "type": "for", "amount": "3000000000000000000", "voter": {"address": "0xA"}, "proposal": {"id": "9"},
         "block": {"timestamp": "2024-05-01T10:00:00Z", "number": 5}},
        {"id": "2", "type": "abstain", "amount": "2000000000000000000", "voter": {"address": "0xB"}, "proposal": {"id": "9"}}
    ], "pageInfo": {"count": 2}}}}"#;
    let proposal = r#"{"data": {"proposal": {"id": "9", "onchainId": "4", "status": "executed", "quorum": "5000000000000000000",
        "start": {"timestamp": "2024-05-01T00:00:00Z"}, "voteStats": [{"type": "for", "votesCount": "3000000000000000000"}]}}}"#;
    let place = with_files(&[("v.json", votes), ("p.json", proposal)]);
    json(&place, "import v.json p.json --out r");
    assert_eq!(rows(&place, "r/proposals.csv"), ["9,2024-05-01,,,,5,,3,,passed"]);
    assert_eq!(json(&place, "recount r")["passed"][0], 1, "abstentions count towards the quorum");
}

#[test]
fn loomio_gives_the_latest_cast_stances_and_no_names() {
    let poll = "poll\nid,title,created_at,closed_at,decided_voters_count,voters_count\n5,Roof,2024-01-01 09:00:00 UTC,2024-01-08 09:00:00 UTC,2,3\n\
        poll_options\nid,poll_id,name\n1,5,agree\nvotes\n\
        id,poll_id,voter_id,voter_name,member_title,delegate,created_at,updated_at,reason,reason_format,agree,abstain,disagree,block\n\
        1,5,11,Private Name,,false,,2024-01-02T00:00:00Z,\"a\nb\",html,1,,,\n2,5,12,Other Name,,false,,2024-01-03T00:00:00Z,,html,,,,1\n\
        3,5,13,Third Name,,false,,,,html,,,,\n";
    let group = r#"{"table": "users", "record": {"id": 11, "name": "Private Name"}}
{"table": "stances", "record": {"id": 1, "poll_id": 5, "participant_id": 11, "latest": false, "cast_at": "2024-01-01T12:00:00Z", "option_scores": {"2": 1}}}
{"table": "stances", "record": {"id": 2, "poll_id": 5, "participant_id": 11, "latest": true, "cast_at": "2024-01-02T00:00:00Z", "option_scores": {"1": 1}}}
{"table": "stances", "record": {"id": 3, "poll_id": 5, "participant_id": 12, "latest": true, "cast_at": "2024-01-03T00:00:00Z", "option_scores": {"2": 1}}}
{"table": "stances", "record": {"id": 4, "poll_id": 5, "participant_id": 13, "latest": true, "cast_at": null, "option_scores": {}}}
{"table": "stances", "record": {"id": 5, "poll_id": 5, "participant_id": 14, "latest": true, "cast_at": "2024-01-03T00:00:00Z", "revoked_at": "2024-01-04T00:00:00Z", "option_scores": {"1": 1}}}
{"table": "poll_options", "record": {"id": 2, "poll_id": 5, "name": "disagree", "priority": 1}}
{"table": "poll_options", "record": {"id": 1, "poll_id": 5, "name": "agree", "priority": 0}}
{"table": "polls", "record": {"id": 5, "poll_type": "proposal", "closed_at": "2024-01-08T09:00:00Z"}}"#;
    let place = with_files(&[
        ("poll.csv", poll),
        ("group.json", group),
        ("group.csv", "Export for Us\n\nStances (1)\nId,Poll\n1,5\n"),
    ]);
    for file in ["poll.csv", "group.json"] {
        json(&place, &format!("import {file} --out r --force"));
        assert_eq!(
            rows(&place, "r/ballots.csv"),
            ["5,11,yes,,2024-01-02", "5,12,no,,2024-01-03"],
            "{file}"
        );
        assert!(
            rows(&place, "r/proposals.csv")[0].ends_with(",3,,,"),
            "{file}: three members were asked"
        );
    }
    assert!(
        refusal(&place, "import group.csv --out other")
            .contains("export the whole group as JSON, or each poll as CSV")
    );
}
