//! Checking what a source states against its ballots.

use crate::{import, rows};
use folkmoot_records::{Imported, recount};

/// Imports a Snapshot proposal with three options, and its ballots: each a choice and a weight.
fn snapshot(kind: &str, labels: &str, scores: &str, ballots: &[(&str, u32)]) -> Imported {
    let proposal = format!(
        r#"[{{"id": "0x1", "type": "{kind}", "state": "closed", "choices": {labels}, "scores": {scores}}}]"#
    );
    let vote = |((choice, vp), n): (&(&str, u32), u32)| {
        format!(
            r#"{{"voter": "0xa{n}", "choice": {choice}, "vp": {vp}, "proposal": {{"id": "0x1"}}}}"#
        )
    };
    let votes = format!("[{}]", ballots.iter().zip(1..).map(vote).collect::<Vec<_>>().join(","));
    import(&[("proposals.json", &proposal), ("votes.json", &votes)])
}

const PLACES: &str = r#"["North", "South", "East"]"#;

#[test]
fn each_option_is_compared_with_its_stated_score() {
    let ballots = [("[1, 2]", 3), ("[2]", 2)];
    let agreeing = snapshot("approval", PLACES, "[3, 5, 0]", &ballots);
    assert_eq!((rows(&agreeing, "problems.csv").len(), agreeing.summary.warnings), (0, 0));
    let differing = snapshot("approval", PLACES, "[3, 5, 6]", &ballots);
    assert_eq!(
        (rows(&differing, "problems.csv"), differing.summary.warnings),
        (vec!["0x1,option_3_differs,6,0".to_owned()], 1)
    );
    assert!(recount(&differing.record, None, false).is_err());
}

#[test]
fn abstentions_are_compared_too() {
    for (scores, expected) in [
        ("[3, 0, 7]", "0x1,abstain_differs,7,2"),
        ("[3, 0]", ""),
        ("[4, 0]", "0x1,yes_differs,4,3"),
        ("[3, 0, 2, 5]", "0x1,option_4_differs,5,0"),
    ] {
        let imported =
            snapshot("basic", r#"["For", "Against", "Abstain"]"#, scores, &[("1", 3), ("3", 2)]);
        assert_eq!(rows(&imported, "problems.csv").concat(), expected);
    }
}

#[test]
fn a_copeland_poll_keeps_its_tie_if_its_scores_show_one() {
    let cycle = [("[1, 2, 3]", 3), ("[2, 3, 1]", 4), ("[3, 1, 2]", 2)];
    for (scores, leaders) in [
        ("[2.962962962962963, 3.0740740740740735, 2.962962962962963]", &[2][..]),
        ("[3, 3, 3]", &[1, 2, 3]),
    ] {
        let imported = snapshot("copeland", PLACES, scores, &cycle);
        assert_eq!(recount(&imported.record, None, false).unwrap().polls[0].leaders[0], leaders);
    }
}

#[test]
fn an_outcome_that_the_ballots_do_not_give_is_reported_and_still_counted() {
    let table = "proposal,voter,choice,outcome\nRoof,Ash,no,passed\nWall,Ash,no,failed\n";
    let imported = import(&[("votes.csv", table)]);
    assert_eq!(rows(&imported, "problems.csv"), ["Roof,outcome_differs,passed,failed"]);
    assert_eq!(imported.summary.warnings, 1);
    assert_eq!(recount(&imported.record, None, false).unwrap().decisions.len(), 2);
}

#[test]
fn outcomes_that_are_all_passes_confirm_no_rule() {
    let caution = |last: &str| {
        let table = format!(
            "proposal,voter,choice,weight,outcome\n1,Ash,yes,500,passed\n2,Ash,yes,200,\n3,Ash,no,200,{last}\n"
        );
        folkmoot_records::recount(&import(&[("v.csv", &table)]).record, None, false)
            .unwrap()
            .caution
    };
    assert!(
        caution("")
            .unwrap()
            .ends_with("at most 200 votes in favour, and the recorded passes at least 500.")
    );
    assert_eq!(caution("failed"), None);
}
