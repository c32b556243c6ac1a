//! A Governor's events, and Tally's copy of them.

use crate::{import, rows, store, try_import};
use folkmoot_records::{Imported, Recount, Rules, recount};

const VOTES: &str = "block_number,log_index,voter,proposal_id,support,weight,params\n";
const CREATED: &str = "proposal_id,proposer,voting_module,proposal_data,start_block,end_block\n";

fn count(imported: &Imported) -> Recount {
    recount(&imported.record, None, false).expect("the test's input is valid")
}

/// Returns each decision's id, yes, no and abstain.
fn tallies(report: &Recount) -> Vec<String> {
    let counts = report.decisions.iter().map(|it| (&it.proposal, &it.counts[1]));
    counts.map(|(id, count)| format!("{id} {} {} {}", count.yes, count.no, count.abstain)).collect()
}

fn says(imported: &Imported, text: &str) -> bool {
    format!("{:?}", imported.notes).contains(text)
}

fn words(numbers: &[u128]) -> String {
    numbers.iter().map(|number| format!("{number:064x}")).collect()
}

fn options(numbers: &[u128]) -> String {
    words(&[32, numbers.len() as u128]) + &words(numbers)
}

/// Encodes the data of the approval module for the options `A`, `B` and `C`. Without costs it has
/// the first version's layout.
fn approval(criterion: u128, value: u128, budget: u128, costs: Option<[u128; 3]>) -> String {
    let option = |at: usize| {
        let head = costs.map_or_else(
            || words(&[128, 160, 192, 224]),
            |costs| words(&[costs[at], 160, 192, 224, 256]),
        );
        head + &words(&[0, 0, 0, 1]) + &format!("{:0<64}", format!("{:x}", 0x41 + at))
    };
    let size = option(0).len() as u128 / 2;
    words(&[192, 3, criterion, 1, value, budget, 3, 96, 96 + size, 96 + 2 * size])
        + &(0..3).map(option).collect::<String>()
}

#[test]
fn an_override_moves_weight_in_one_file_or_in_several() {
    let events = [
        ("VoteReduced", "delegate", "0xd1,1,1,40"),
        ("OverrideVoteCast", "voter", "0xa1,1,0,40\n0xd1,2,1,20"),
        ("VoteCast", "voter", "0xd1,1,1,100\n0xd2,1,0,30\n0xd1,2,1,50\n0xd2,2,0,60"),
    ];
    let files = events.map(|(event, who, rows)| {
        (format!("{event}.csv"), format!("{who},proposalId,support,weight\n{rows}\n"))
    });
    let mixed: String = events
        .iter()
        .flat_map(|(event, _, rows)| rows.lines().map(move |row| format!("{event},{row}\n")))
        .collect();
    let mixed = format!("event,voter,proposalId,support,weight\n{mixed}");
    for files in [
        &files.each_ref().map(|(name, text)| (name.as_str(), text.as_str()))[..],
        &[("events.csv", &mixed)],
    ] {
        assert_eq!(tallies(&count(&import(files))), ["1 60 70 0", "2 70 60 0"]);
    }
    let without_votes = import(&[(&files[0].0, &files[0].1), (&files[1].0, &files[1].1)]);
    assert_eq!(count(&without_votes).left_out.unsupported, 1);
}

#[test]
fn partial_votes_add_up_to_one_divided_ballot_and_a_second_download_adds_nothing() {
    let packed =
        |no: u128, yes: u128, abstain: u128| format!("0x{no:032x}{yes:032x}{abstain:032x}");
    let first = packed(1, 3 * 10_u128.pow(18), 0);
    let second = packed(10_u128.pow(18), 0, 10_u128.pow(18));
    let lines = format!(
        "5,0,0xa,1,255,3000000000000000001,{first}\n6,0,0xa,1,1,9e18,{second}\n6,1,0xa,1,1,9e18,{second}\n"
    );
    let all = format!("{VOTES}{lines}7,0,0xb,1,0,5e17,0x\n");
    let overlap = format!("{VOTES}{lines}");
    let imported = import(&[("a.csv", &all), ("b.csv", &overlap)]);
    assert_eq!(
        rows(&imported, "ballots.csv")[0],
        "1,0xa,yes=3 no=2.000000000000000001 abstain=2,7.000000000000000001,block 5"
    );
    assert_eq!(imported.summary.repeated, 3);
    let report = count(&imported);
    assert_eq!(tallies(&report), ["1 3 2.500000000000000001 2"]);
    assert_eq!(report.decisive.iter().map(|it| &it.voter).collect::<Vec<_>>(), ["0xa"]);
}

#[test]
fn an_adjusted_weight_is_divided_like_the_ballot() {
    let imported = import(&[(
        "votes.csv",
        "proposal,voter,choice,weight\n1,Ash,yes=75 no=25,100\n1,Elm,no,16\n",
    )]);
    let folder = store(&imported);
    std::fs::write(folder.path().join("new.toml"), "weight = 'per_seat'").unwrap();
    let rules = Rules::load(&folder.path().join("new.toml"), None).unwrap();
    assert_eq!(
        tallies(&recount(&imported.record, Some(&rules), false).unwrap()),
        ["1 0.75 1.25 0"]
    );
}

#[test]
fn unknown_events_are_named_and_one_with_a_vote_leaves_its_proposal_out() {
    let events = "event,voter,proposalId,support,weight\nVoteCast,0xa,1,1,5\nVoteCast,0xa,2,1,5\nRefundableVote,0xa,1,,\n\
                  VoteCastUndone,0xa,2,1,5\nProposalCancelRequested,,1,,\n";
    let imported = import(&[("events.csv", events)]);
    assert_eq!(tallies(&count(&imported)), ["1 5 0 0"]);
    assert!(says(&imported, "`ProposalCancelRequested`, `RefundableVote`, `VoteCastUndone`"));
}

#[test]
fn the_approval_module_elects_by_its_criterion() {
    for (data, support, winners) in [
        (approval(1, 2, 0, Some([0; 3])), 1, vec![3, 1]),
        (approval(1, 1, 0, None), 0, vec![3]),
        (approval(0, 50, 0, Some([0; 3])), 1, vec![3, 1]),
        (approval(0, 51, 0, Some([0; 3])), 1, vec![3]),
        (approval(0, 56, 0, Some([0; 3])), 1, vec![]),
        (approval(1, 3, 10, Some([5, 1, 6])), 1, vec![3]),
        (approval(1, 2, 12, Some([5, 1, 6])), 1, vec![3, 1]),
    ] {
        let ballots =
            [("0xa", 50, options(&[0])), ("0xb", 30, options(&[1, 2])), ("0xc", 25, options(&[2]))];
        let lines = ballots
            .map(|(voter, weight, params)| format!("1,,{voter},7,{support},{weight},{params}\n"))
            .concat();
        let votes = format!("{VOTES}{lines}2,,0xd,7,{},99,\n", support + 1);
        let report = count(&import(&[
            ("v.csv", &votes),
            ("p.csv", &format!("{CREATED}7,0xf,0x0d,{data},1,9\n")),
        ]));

        assert!(report.decisions.is_empty());
        assert_eq!(
            (report.polls[0].options.concat().as_str(), &report.polls[0].leaders[0]),
            ("ABC", &winners)
        );
    }
}

#[test]
fn the_optimistic_module_rejects_at_its_threshold() {
    let threshold = 10_u128.pow(20);
    for (against, passed) in [(threshold - 1, 1), (threshold, 0)] {
        let created = format!("{CREATED}7,0xf,0x0d,{},1,9\n", words(&[threshold, 0]));
        let imported =
            import(&[("p.csv", &created), ("v.csv", &format!("{VOTES}1,0,0xa,7,0,{against},\n"))]);
        assert_eq!(count(&imported).passed[0], passed);
    }
}

#[test]
fn a_module_or_params_that_are_not_understood_leave_the_proposal_out() {
    for (module, vote, reason) in [
        ("0x0d,00".to_owned(), format!("1,5,{}", options(&[0])), "`0x0d` is not known"),
        (format!("0x0d,{}", words(&[1200, 1])), "0,5,".to_owned(), "share of the supply"),
        (
            format!("0x0d,{}", approval(1, 1, 0, Some([0; 3]))),
            format!("1,5,{}", options(&[3])),
            "no list of its options",
        ),
        (",".to_owned(), format!("1,5,{}", options(&[0])), "list options"),
        (",".to_owned(), "1,5,0xbeef".to_owned(), "not understood"),
        (",".to_owned(), "3,5,".to_owned(), "`support` 3"),
    ] {
        let created = format!("{CREATED}7,0xf,{module},1,9\n8,0xf,0x0000,,1,9\n");
        let imported = import(&[
            ("p.csv", &created),
            ("v.csv", &format!("{VOTES}1,0,0xa,7,{vote}\n2,0,0xa,8,1,5,\n")),
        ]);
        assert_eq!(tallies(&count(&imported)), ["8 5 0 0"]);
        assert!(rows(&imported, "problems.csv").concat().contains(reason), "{reason}");
    }
}

#[test]
fn a_module_without_its_data_leaves_the_proposal_out_wherever_it_is_named() {
    let votes = "voter,proposalId,support,weight\n0xa,7,1,5\n0xa,8,1,5\n";
    for column in ["voting_module_name", "counting_module", "proposal_type"] {
        let created = format!(
            "proposal_id,proposer,start_block,{column}\n7,0xf,1,APPROVAL\n8,0xf,1,STANDARD\n"
        );
        assert_eq!(
            tallies(&count(&import(&[("p.csv", &created), ("v.csv", votes)]))),
            ["8 5 0 0"],
            "{column}"
        );
    }
    let joined = import(&[(
        "v.csv",
        "voter,proposalId,support,weight,voting_module\n0xa,7,1,5,0x0d\n0xa,8,1,5,\n",
    )]);
    assert_eq!(
        (tallies(&count(&joined)), joined.summary.without_choice),
        (vec!["8 5 0 0".to_owned()], 0)
    );
}

#[test]
fn contracts_and_chains_keep_their_ids_apart() {
    for column in ["contract_address", "chain_id"] {
        let votes = format!(
            "{column},voter,proposalId,support,votes\n1,0xa,1,true,40\n2,0xa,1,false,45\n2,0xa,2,true,5\n"
        );
        let imported = import(&[("v.csv", &votes), ("ProposalCanceled.csv", "id\n2\n")]);
        assert_eq!(tallies(&count(&imported)), ["1:1 40 0 0", "2:1 0 45 0"]);
        let refusal =
            try_import(&[("v.csv", &votes), ("ProposalCanceled.csv", "id\n1\n")]).unwrap_err();
        assert!(refusal.contains("several of them use"), "{refusal}");
    }
    let twice = format!("{CREATED}1,0xf,,,1,9\n1,0xf,,,50,59\n");
    assert!(
        try_import(&[("p.csv", &twice)]).unwrap_err().contains("one `ProposalCreated` for `1`")
    );
}

#[test]
fn tally_joins_votes_to_the_proposal_of_their_governor_and_checks_abstentions() {
    let vote = |governor: u8, kind: &str| {
        format!(
            r#"{{"type": "{kind}", "amount": "4", "voter": {{"address": "0xa"}},
                 "proposal": {{"onchainId": "1", "governor": {{"id": "eip155:1:0x{governor}"}}}}}}"#
        )
    };
    let proposal = |governor: u8, kind: &str, abstaining: u8| {
        format!(
            r#"{{"id": "90{governor}", "onchainId": "1", "governor": {{"id": "eip155:1:0x{governor}", "type": "{kind}"}},
                 "voteStats": [{{"type": "abstain", "votesCount": "{abstaining}"}}]}}"#
        )
    };

    let votes = [vote(1, "for"), vote(2, "abstain"), vote(3, "abstain"), vote(4, "for")].join("\n");
    let proposals = [
        proposal(1, "hub", 0),
        proposal(2, "hub", 4),
        proposal(3, "hub", 5),
        proposal(4, "memberelection", 0),
    ]
    .join("\n");

    let report = count(&import(&[("v.jsonl", &votes), ("p.jsonl", &proposals)]));
    assert_eq!(tallies(&report), ["901 4 0 0", "902 0 0 4"]);
    assert_eq!((report.left_out.incomplete, report.left_out.unsupported), (1, 1));

    for (n_voters, n_incomplete) in [(1, 0), (5, 1)] {
        let stats =
            format!(r#""for", "votersCount": {n_voters}}}, {{"type": "against", "votersCount": 0"#);
        let proposal = proposal(1, "governoralpha", 0).replace(r#""abstain""#, &stats);
        let [votes, proposals] = [vote(1, "for"), proposal].map(|object| format!("[{object}]"));
        assert_eq!(
            import(&[("v.json", &votes), ("p.json", &proposals)]).summary.incomplete,
            n_incomplete
        );
    }
}
