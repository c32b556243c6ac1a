//! Loomio's types of poll, weights, secret ballots and requirements.

use crate::{import, rows, try_import};
use folkmoot_records::{Imported, Recount, recount};

const AGREE: &str = r#""name": "Agree""#;
const DISAGREE: &str = r#""name": "Disagree""#;
const TREES: [&str; 3] = [r#""name": "Oak""#, r#""name": "Pine""#, r#""name": "Yew""#];

fn line(table: &str, fields: &str) -> String {
    format!("{{\"table\": \"{table}\", \"record\": {{{fields}}}}}\n")
}

/// Returns the export of a closed poll. A ballot is its scores in the order of the options, `-` for
/// none, and then further fields.
fn poll(id: u32, fields: &str, options: &[&str], ballots: &[&str]) -> String {
    let mut text =
        line("polls", &format!(r#""id": {id}, "closed_at": "2026-03-09T09:00:00Z", {fields}"#));
    for (option, at) in options.iter().zip(0..) {
        text += &line(
            "poll_options",
            &format!(r#""id": {id}{at}, "poll_id": {id}, "priority": {at}, {option}"#),
        );
    }

    for (ballot, voter) in ballots.iter().zip(1..) {
        let (scores, more) = ballot.split_at(ballot.find(',').unwrap_or(ballot.len()));
        let given = scores.split_whitespace().zip(0..).filter(|(score, _)| *score != "-");
        let scores = given
            .map(|(score, at)| format!(r#""{id}{at}": {score}"#))
            .collect::<Vec<_>>()
            .join(", ");
        let cast = if ballot.starts_with("- -,") && !more.contains("none") {
            "null"
        } else {
            "\"2026-03-03T10:00:00Z\""
        };
        let own = format!(
            r#""id": {id}0{voter}, "poll_id": {id}, "participant_id": {voter}, "cast_at": {cast}"#
        );
        text += &line("stances", &format!(r#"{own}, "option_scores": {{{scores}}}{more}"#));
    }

    text
}

fn group(text: &str) -> Imported {
    import(&[("group.json", text)])
}

fn counted(imported: &Imported) -> Recount {
    recount(&imported.record, None, false).unwrap_or_else(|problems| panic!("{problems}"))
}

fn said(imported: &Imported, words: &str) -> bool {
    imported.notes.iter().any(|note| note.message.contains(words))
}

#[test]
fn the_type_of_a_poll_decides_what_its_scores_mean() {
    let of_type = |kind: &str| {
        group(&poll(1, &format!(r#""poll_type": "{kind}""#), &TREES, &["1 2 3", "1 2 3", "2 1 3"]))
    };
    for (kind, leader) in
        [("stv", 1), ("ranked_choice", 3), ("score", 3), ("dot_vote", 3), ("meeting", 3)]
    {
        assert_eq!(counted(&of_type(kind)).polls[0].leaders[0], [leader], "{kind}");
    }
    assert!(rows(&of_type("stv"), "ballots.csv")[2].contains(",2>1>3,"));
    assert!(said(&of_type("condorcet"), "`condorcet`"));
    assert!(said(&group(&poll(1, r#""poll_type": "score""#, &TREES, &["-1 2 3"])), "negative"));
    let scored = group(&poll(1, r#""poll_type": "score""#, &[AGREE, DISAGREE], &["1 0", "0 0"]));
    assert_eq!(
        (scored.summary.polls, scored.summary.ballots),
        (1, 2),
        "points never make a decision between yes and no"
    );
}

#[test]
fn an_election_fills_its_seats_and_is_compared_with_the_stated_winners() {
    let ballots = [["1 2 3"; 4].as_slice(), &["3 2 1"; 3]].concat();
    let election = |second: u32| {
        let result = format!(
            r#"{{"stv_results": {{"elected": [{{"poll_option_id": 10}}, {{"poll_option_id": {second}}}]}}}}"#
        );
        group(&poll(
            1,
            &format!(r#""poll_type": "stv", "stv_seats": 2, "custom_fields": {result}"#),
            &TREES,
            &ballots,
        ))
    };
    assert_eq!(counted(&election(12)).polls[0].leaders[0], [1, 3]);
    assert_eq!([12, 11].map(|second| election(second).summary.differing_results.len()), [0, 1]);
    assert!(said(
        &group(&poll(1, r#""poll_type": "stv", "stv_method": "warren""#, &TREES, &ballots)),
        "`warren`"
    ));
}

#[test]
fn every_figure_of_an_option_is_compared() {
    let motion = [AGREE, DISAGREE, r#""name": "Block""#];
    let icons = [
        r#""name": "Ja", "icon": "agree""#,
        r#""name": "Nee", "icon": "disagree""#,
        r#""name": "Tja", "icon": "abstain""#,
    ];
    let ticks = ["1", "1", "- 1"];
    let ranks = ["1 2", "1", "2 1"];
    let points = ["9 0", "1 2", "0 0"];

    for (kind, labels, ballots, counts, key, figures, expected) in [
        ("proposal", motion, ticks, "[2, 1, 0]", "total_score", [2, 1, 0], ""),
        ("proposal", motion, ticks, "[]", "total_score", [2, 0, 1], "option_2 option_3"),
        ("proposal", motion, ticks, "[3, 1, 0]", "total_score", [2, 1, 0], "yes"),
        ("proposal", motion, ticks, "[2, 1, 0]", "total_score", [3, 1, 0], "yes"),
        ("proposal", motion, ticks, "[3, 1, 0]", "voter_count", [2, 1, 0], "yes"),
        ("proposal", motion, ticks, "[]", "voter_count", [5, 1, 0], "option_1_voters"),
        ("proposal", icons, ticks, "[]", "total_score", [2, 1, 4], "abstain"),
        ("stv", TREES, ranks, "[4, 3, 0]", "voter_count", [3, 2, 0], ""),
        ("stv", TREES, ranks, "[]", "total_score", [4, 5, 0], "option_2"),
        ("score", TREES, points, "[10, 2, 0]", "voter_count", [3, 1, 0], ""),
        (
            "score",
            TREES,
            points,
            "[10, 3, 0]",
            "voter_count",
            [1, 3, 0],
            "option_2 option_1_voters",
        ),
    ] {
        let options = [0, 1, 2].map(|at| format!(r#"{}, "{key}": {}"#, labels[at], figures[at]));
        let fields = format!(r#""poll_type": "{kind}", "stance_counts": {counts}"#);
        let text = poll(1, &fields, &options.each_ref().map(String::as_str), &ballots);
        for text in [text.repeat(2), text] {
            let found: Vec<_> =
                group(&text).summary.discrepancies.into_iter().map(|it| it.total).collect();
            assert_eq!(found.join(" "), expected, "{kind} {counts} {key} {figures:?}");
        }
    }

    let unknown = |ballot| {
        said(
            &group(&poll(1, r#""poll_type": "poll""#, &TREES, &[ballot])),
            "options that the export lacks",
        )
    };
    assert_eq!(["1 - 1", "1 - - 1"].map(unknown), [false, true]);
}

#[test]
fn weights_decide_the_tally_and_people_the_quorum() {
    let options = [
        r#""name": "Agree", "total_score": "2.33""#,
        r#""name": "Disagree", "total_score": "0.5""#,
    ];
    let ballots = [
        r#"1 -, "weight": "2.33""#,
        r#"- 1, "weight": "0.5""#,
        r#"- 1, "weight": "0.0""#,
        r#"- -, "weight": "90.0""#,
    ];
    let weighted = |id, quorum| {
        poll(
            id,
            &format!(r#""poll_type": "proposal", "voters_count": 4, "quorum_pct": {quorum}"#),
            &options,
            &ballots,
        )
    };
    let equal = poll(
        3,
        r#""poll_type": "proposal", "voters_count": 3, "quorum_pct": 34"#,
        &[AGREE, DISAGREE],
        &["1 -"],
    );

    let imported = group(&(weighted(1, 75) + &weighted(2, 76) + &equal));
    let report = counted(&imported);
    let found: Vec<_> = report
        .decisions
        .iter()
        .map(|it| (it.counts[0].yes.to_string(), it.counts[0].passes))
        .collect();

    assert_eq!(
        found,
        [("2.33".to_owned(), true), ("2.33".to_owned(), false), ("1".to_owned(), false)]
    );
    assert!(
        rows(&imported, "proposals.csv")[0].contains(",3,92.83,"),
        "three people, of an electorate that weighs 92.83"
    );

    assert_eq!(
        group(&weighted(1, 0).replace("weight", "power")).summary.incomplete,
        1,
        "the totals reveal an unknown field"
    );
}

#[test]
fn secret_ballots_are_counted_and_never_named() {
    let mut text = poll(
        2,
        r#""poll_type": "proposal", "voters_count": 4, "undecided_voters_count": 1"#,
        &[AGREE, DISAGREE],
        &[],
    );
    for (ballot, option) in [("a", 21), ("b", 20), ("c", 21)] {
        text += &line(
            "anonymous_ballot_choices",
            &format!(
                r#""anonymous_ballot_id": "{ballot}", "poll_option_id": {option}, "score": 1"#
            ),
        );
        text += &line("anonymous_ballots", &format!(r#""id": "{ballot}", "poll_id": 2"#));
        text += &line("anonymous_poll_voters", r#""id": 1, "poll_id": 2, "voter_id": 7"#);
    }

    let imported = group(&text);
    assert_eq!(
        rows(&imported, "ballots.csv"),
        ["2,anonymous 2-1,no,,", "2,anonymous 2-2,yes,,", "2,anonymous 2-3,no,,"]
    );
    assert_eq!(imported.summary.warnings, 0);

    assert!(said(
        &group(&(text + &line("proxy_votes", r#""id": 1, "poll_id": 2"#))),
        "`proxy_votes`"
    ));
}

#[test]
fn a_required_share_becomes_the_rule_or_leaves_the_decision_out() {
    // Three agree, one abstains, one disagrees and nobody blocks, of ten.
    let ballots = ["1", "1", "1", "- 1", "- - 1"];

    for (n_options, at, operator, percent, against, passes) in [
        (3, 0, "gte", 60, "score", Some(true)),
        (3, 0, "gte", 61, "score", Some(false)),
        (3, 0, "gte", 30, "voter", Some(true)),
        (3, 0, "gte", 31, "voter", Some(false)),
        (3, 2, "lte", 20, "score", Some(true)),
        (3, 2, "lte", 19, "score", Some(false)),
        (3, 2, "lte", 10, "voter", Some(true)),
        (3, 2, "lte", 0, "voter", Some(false)),
        (4, 3, "lte", 0, "score", Some(true)),
        (4, 2, "lte", 0, "score", Some(false)),
        (3, 1, "lte", 30, "score", None),
        (3, 0, "gt", 30, "score", None),
    ] {
        let mut options =
            [AGREE, r#""name": "Abstain""#, DISAGREE, r#""name": "Block""#].map(str::to_owned);
        options[at] += &format!(
            r#", "test_operator": "{operator}", "test_percent": {percent}, "test_against": "{against}_percent""#
        );
        let options = options.each_ref().map(String::as_str);

        let imported = group(&poll(
            1,
            r#""poll_type": "proposal", "voters_count": 10"#,
            &options[..n_options],
            &ballots,
        ));
        let found = (imported.summary.unsupported == 0)
            .then(|| counted(&imported).decisions[0].counts[0].passes);
        assert_eq!(found, passes, "{}", options[at]);
    }
}

#[test]
fn a_limit_on_blocks_cannot_be_applied_beside_other_votes_against() {
    let block = r#""name": "Block", "test_operator": "lte", "test_percent": 0, "test_against": "score_percent""#;
    let imported = group(&poll(
        1,
        r#""poll_type": "proposal""#,
        &[AGREE, DISAGREE, block],
        &["1", "- 1", "- - 1"],
    ));
    assert!(said(&imported, "`Block` cannot be applied"));
}

#[test]
fn meek_passes_votes_through_a_winner_and_the_scottish_rules_do_not() {
    // Oak wins at once. Yew's voters name it next, so under Meek's method it keeps less of every
    // ballot, and Pine gains by that.
    let ballots =
        [vec!["1 2"; 12], vec!["- 1"; 6], vec!["2 - 1 3"; 3], vec!["- - - 1"; 6]].concat();
    let options = [TREES[0], TREES[1], TREES[2], r#""name": "Elm""#];
    let election = |more: &str| {
        group(&poll(
            1,
            &format!(r#""poll_type": "stv", "stv_seats": 2, {more}"#),
            &options,
            &ballots,
        ))
    };
    assert_eq!(counted(&election(r#""stv_method": "scottish""#)).polls[0].leaders[0], [1, 4]);
    let meek = counted(&election(r#""stv_method": "meek""#)).polls.remove(0);
    assert_eq!(meek.leaders[0], [1, 2]);
    // Of 15 ballots, Oak keeps the quota of 9 and passes on two fifths.
    for ((_, found), right) in meek.scores[0].iter().zip([10.8, 9.0, 7.2, 0.0]) {
        assert!((found.votes() - right).abs() < 1e-5, "{found} for {right}");
    }
    assert!(said(&election(r#""stv_quota": "hare""#), "`hare`"));
}

#[test]
fn icons_give_the_answers_of_a_proposal_in_any_language() {
    let options =
        [r#""name": "Dagegen", "icon": "disagree""#, r#""name": "Dafür", "icon": "agree""#];
    let text = poll(1, r#""poll_type": "proposal""#, &options, &["- 1"]);
    for text in [text.replace("cast_at", "updated_at"), text] {
        assert_eq!(counted(&group(&text)).passed[0], 1);
    }
}

#[test]
fn none_of_the_above_is_a_ballot() {
    let fields = r#""poll_type": "poll", "voters_count": 2, "undecided_voters_count": 0"#;
    let summary =
        group(&poll(1, fields, &TREES, &["1", r#"- -, "none_of_the_above": true"#])).summary;
    assert_eq!((summary.ballots, summary.without_choice, summary.incomplete), (2, 0, 0));
}

/// Returns the CSV export of a poll between Hall and Barn, from the rank and total of each and the
/// ballots.
fn csv([hall, barn]: [&str; 2], ballots: &[&str]) -> String {
    let head = format!(
        "poll\nid,closed_at,decided_voters_count\n1,2026-03-08 09:00:00 UTC,{}\n",
        ballots.len()
    );
    let results = format!(
        "poll_options\nid,name,rank,score\n11,Barn,{barn}\n10,Hall,{hall}\n-1,undecided,,0\n"
    );
    let votes =
        ballots.iter().zip(1..).map(|(scores, voter)| format!("{voter},1,{voter},md,{scores}\n"));
    head + &results
        + "votes\nid,poll_id,voter_id,reason_format,Hall,Barn\n"
        + &votes.collect::<String>()
}

#[test]
fn the_stated_result_of_a_csv_tells_ranks_from_points() {
    let leader = |results, ballots: &[&str]| {
        let imported = import(&[("poll.csv", &csv(results, ballots))]);
        (imported.summary.unsupported == 0).then(|| counted(&imported).polls[0].leaders[0].clone())
    };
    assert_eq!(leader(["1,18", "2,12"], &["9,5", "9,5", "0,2"]), Some(vec![1]));
    assert_eq!(leader(["1,10", "2,7"], &["9,5", "0,0", "1,2"]), Some(vec![1]));
    let ranks = ["1,2", "1,2", "2,1"];
    assert_eq!(leader(["1,4", ",5"], &ranks), Some(vec![1]));
    assert_eq!(leader(["2,4", "1,5"], &ranks), Some(vec![2]));
    assert_eq!(leader([",4", ",5"], &ranks), None);
    assert_eq!(leader(["1,4", "2,5"], &ranks), None);
    assert_eq!(import(&[("poll.csv", &csv(["1,19", "2,5"], &["9,5"]))]).summary.incomplete, 1);
    assert_eq!(
        rows(&import(&[("poll.csv", &csv(["2,9", "1,5"], &["9,5"]))]), "problems.csv"),
        ["1,winner_differs,Barn,Hall"]
    );
}

#[test]
fn the_export_of_the_group_comes_before_that_of_a_poll_and_one_id_names_one_poll() {
    let json =
        poll(1, r#""poll_type": "stv""#, &[r#""name": "Hall""#, r#""name": "Barn""#], &["1 2"]);
    let json = ("group.json", json.as_str());
    let csv = csv([",1", ",2"], &["1,2"]);
    for files in [[json, ("poll.csv", &csv)], [("poll.csv", &csv), json]] {
        assert_eq!(rows(&import(&files), "ballots.csv"), ["1,1,1>2,,2026-03-03T10:00:00Z"]);
    }
    assert!(try_import(&[json, ("other.json", &json.1.replace("Hall", "Shed"))]).is_err());
}
