//! Snapshot's types of vote, invalid ballots, stated results and rejection quorums.

use crate::{import, rows, store, try_import};
use folkmoot_records::{FitOptions, Imported, Recount, Rules, fit, recount};

const THREE: &str = r#""choices": ["North", "South", "East"]"#;
const BASIC: &str = r#""type": "basic", "choices": ["For", "Against", "Abstain"]"#;

/// Returns an export of closed proposals `0x1`, `0x2` and so on, each with its further fields and
/// its choices with their weights.
fn export(proposals: &[(String, Vec<(&str, u32)>)]) -> String {
    let mut listed = Vec::new();
    let mut votes = Vec::new();
    for ((fields, ballots), id) in proposals.iter().zip(1..) {
        listed.push(format!(r#"{{"id": "0x{id}", "state": "closed", {fields}}}"#));
        votes.extend(ballots.iter().zip(1..).map(|((choice, weight), voter)| {
            format!(r#"{{"voter": "0xa{voter}", "choice": {choice}, "vp": {weight}, "created": 1700000000, "proposal": {{"id": "0x{id}"}}}}"#)
        }));
    }
    format!(
        r#"{{"data": {{"proposals": [{}], "votes": [{}]}}}}"#,
        listed.join(","),
        votes.join(",")
    )
}

fn one(fields: &str, ballots: &[(&str, u32)]) -> Imported {
    import(&[("s.json", &export(&[(fields.to_owned(), ballots.to_vec())]))])
}

fn counted(imported: &Imported, rule: &str) -> Recount {
    let folder = store(imported);
    std::fs::write(folder.path().join("new.toml"), rule).expect("the file can be written");
    let rules = (!rule.is_empty())
        .then(|| Rules::load(&folder.path().join("new.toml"), None).expect("the rule is valid"));
    recount(&imported.record, rules.as_ref(), false).unwrap_or_else(|problems| panic!("{problems}"))
}

fn said(imported: &Imported, words: &str) -> bool {
    imported.notes.iter().any(|note| note.message.contains(words))
}

#[test]
fn an_invalid_ballot_counts_in_the_totals_and_for_no_option() {
    let ranked = ["[2]", "[2, 2, 1]", "[2, 1, 4]", "[]", "2"];
    let split =
        [r#"{"2": 9, "7": 1}"#, r#"{"2": 0}"#, r#"{"2": 2, "1": -1}"#, r#"{"0": 1}"#, "{}", "[2]"];
    let table: [(&str, &str, &[&str]); 5] = [
        ("single-choice", "1", &["4", "0", "-1", "1.5", "[2]"]),
        ("approval", "[1]", &["[2, 2]", "[2, 4]", "[0]", "2"]),
        ("ranked-choice", "[1, 2, 3]", &ranked),
        ("weighted", r#"{"1": 1}"#, &split),
        ("quadratic", r#"{"1": 1}"#, &split),
    ];

    for (kind, valid, invalid) in table {
        for choice in invalid {
            let fields = format!(
                r#""type": "{kind}", {THREE}, "scores": [3, 0, 0], "scores_total": 7, "votes": 2"#
            );
            let imported = one(&fields, &[(valid, 3), (choice, 4)]);
            assert_eq!(
                (imported.summary.invalid, imported.summary.incomplete),
                (1, 0),
                "{kind} {choice}"
            );
            assert_eq!(counted(&imported, "").polls[0].leaders[0], [1], "{kind} {choice}");
        }
    }

    let blank = one(
        &format!(r#""type": "approval", {THREE}, "scores": [3, 0, 0]"#),
        &[("[1]", 3), ("[]", 4)],
    )
    .summary;
    assert_eq!((blank.invalid, blank.without_choice, blank.incomplete), (0, 0, 0));
}

#[test]
fn copeland_compares_pairs_and_leaves_invalid_ballots_out_of_its_total() {
    let scores = r#""scores": [3.0370370370370368, 5.7407407407407405, 0.2222222222222222], "scores_total": 9"#;
    let ballots = [("[1, 2, 3]", 4), ("[3, 2, 1]", 3), ("[2, 1, 3]", 2), ("[1]", 5)];
    let imported = one(&format!(r#""type": "copeland", {THREE}, {scores}"#), &ballots);
    assert_eq!(counted(&imported, "").polls[0].leaders[0], [2]);
    assert!(!imported.summary.may_have_answers);
    for (kind, total, n_incomplete) in
        [("copeland", 9, 0), ("copeland", 500, 1), ("ranked-choice", 9, 1)]
    {
        let fields = format!(r#""type": "{kind}", {THREE}, "scores_total": {total}"#);
        assert_eq!(one(&fields, &ballots).summary.incomplete, n_incomplete, "{kind} {total}");
    }
}

#[test]
fn the_choices_of_a_basic_proposal_go_by_position_unless_a_label_or_the_mapping_says_otherwise() {
    for (kind, labels, mapping, choice) in [
        ("basic", r#""Ship it", "Veto", "Abstain""#, "", "no"),
        ("basic", r#""赞成", "反对""#, "", "no"),
        ("basic", r#""Against", "For""#, "", "yes"),
        ("basic", r#""Against", "Ship it""#, "", "2"),
        ("basic", r#""Ship it", "Veto""#, "ballots.polls = true", "2"),
        ("single-choice", r#""Ship it", "Veto""#, "", "2"),
    ] {
        let json = export(&[(
            format!(r#""type": "{kind}", "choices": [{labels}], "scores": [0, 1]"#),
            vec![("2", 1)],
        )]);
        let imported =
            import(&[("s.json", &json), ("m.toml", &format!("decimals = 0\n{mapping}"))]);
        assert_eq!(rows(&imported, "ballots.csv")[0].split(',').nth(2), Some(choice), "{labels}");
        assert_eq!(
            (imported.summary.incomplete, imported.summary.may_have_answers),
            (0, choice == "2"),
            "{labels}"
        );
    }
}

#[test]
fn a_report_without_choices_asks_for_the_json_and_never_replaces_it() {
    let report =
        "address,choice.1,choice.2,choice.3,voting_power,timestamp\n0xa1,,,,4,1700000000\n";
    let report = ("snapshot-votes-report-0x1.csv", report);
    assert!(said(&import(&[report]), "Copeland"));
    let json = export(&[(format!(r#""type": "copeland", {THREE}"#), vec![("[2, 1, 3]", 4)])]);
    let both = import(&[("s.json", &json), report]);
    assert!(rows(&both, "ballots.csv")[0].contains("2>1>3") && !said(&both, "Copeland"));
}

#[test]
fn an_unknown_type_is_left_out_by_name() {
    for choice in ["1", "[1, 2]", r#"{"1": 2}"#] {
        let imported = one(r#""type": "borda", "choices": ["For", "Against"]"#, &[(choice, 1)]);
        assert!(imported.summary.unsupported == 1 && said(&imported, "`borda`"), "{choice}");
    }
    assert!(said(
        &one(&format!(r#"{BASIC}, "quorum": 1, "quorumType": "for_only""#), &[("1", 1)]),
        "`for_only`"
    ));
    let report = ("r.csv", "address,choice.1,choice.2,voting_power\n0xa,1,3,4\n0xb,1,,9\n");
    assert!(said(&import(&[report, ("m.toml", "snapshot_type = 'borda'")]), "`borda`"));
    let scores = |kind: &str| {
        counted(&import(&[report, ("m.toml", &format!("snapshot_type = '{kind}'"))]), "").polls[0]
            .scores[0][0]
            .1
    };
    assert!(scores("weighted").to_string() == "10" && scores("quadratic") > scores("weighted"));
}

#[test]
fn only_final_scores_are_compared() {
    for (fields, n_incomplete) in [
        (r#""scores_state": "final""#, 1),
        (r#""scores_state": "pending""#, 0),
        (r#""privacy": "shutter""#, 0),
        (r#""privacy": """#, 1),
    ] {
        let imported = one(
            &format!(r#"{BASIC}, "scores": [0, 0, 0], "scores_total": 0, {fields}"#),
            &[("1", 2)],
        );
        assert_eq!(imported.summary.incomplete, n_incomplete, "{fields}");
    }
}

#[test]
fn an_invalid_ballot_helps_to_meet_the_quorum_and_can_be_decisive() {
    let fields = format!(
        r#"{BASIC}, "quorum": 7, "quorumType": "default", "scores": [3, 0, 0], "scores_total": 7"#
    );
    let report =
        counted(&one(&fields, &[("1", 3), ("9", 4)]), "threshold.counts = 'for_and_abstain'");
    assert_eq!(
        (report.passed, report.reproduction.stated, report.reproduction.differing.len()),
        ([1, 0], 1, 0)
    );
    assert_eq!(report.decisive.iter().map(|voter| voter.decisive).collect::<Vec<_>>(), [[1, 0]; 2]);
}

fn with_quorum(
    quorum_type: &str,
    quorum: u32,
    yes: u32,
    no: u32,
) -> (String, Vec<(&'static str, u32)>) {
    let totals = format!(r#""scores": [{yes}, {no}, 0], "scores_total": {}"#, yes + no);
    (
        format!(r#"{BASIC}, "quorum": {quorum}, "quorumType": "{quorum_type}", {totals}"#),
        vec![("1", yes), ("2", no)],
    )
}

#[test]
fn a_rejection_quorum_must_be_exceeded_and_can_be_varied() {
    let mut proposals = [(100, 10, 30), (100, 200, 101), (100, 10, 100), (0, 9, 1)]
        .map(|(q, yes, no)| with_quorum("rejection", q, yes, no))
        .to_vec();
    proposals.extend([with_quorum("default", 100, 60, 39), with_quorum("default", 100, 60, 40)]);
    let imported = import(&[("s.json", &export(&proposals))]);
    let passes = |report: &Recount, rule: usize| {
        report.decisions.iter().map(|it| u8::from(it.counts[rule].passes)).collect::<Vec<_>>()
    };

    let stored = rows(&imported, "rule.toml").join("\n");
    let report = counted(
        &imported,
        &stored.replace(r#"counts = "against""#, r#"counts = "against", times = 0.5"#),
    );
    assert_eq!([passes(&report, 0), passes(&report, 1)], [[1, 0, 1, 0, 0, 1], [1, 0, 0, 0, 0, 1]]);
    assert_eq!((report.reproduction.stated, report.reproduction.differing.len()), (6, 0));

    let first = report.decisions[0].counts[0];
    assert_eq!(
        (first.quorum_reached, first.rejection_reached, first.is_rejected),
        (None, Some(0.3), false)
    );
    let decisive: Vec<_> =
        report.decisive.iter().map(|voter| (voter.voter.as_str(), voter.decisive[0])).collect();
    assert_eq!(decisive, [("0xa2", 3), ("0xa1", 1)]);

    assert_eq!(
        passes(&counted(&imported, "optimistic = true\nrejection.above = 39"), 1),
        [1, 0, 0, 1, 1, 0]
    );
    assert_eq!(
        passes(&counted(&imported, "rejection.above_of_cast = '39.5%'"), 1),
        [0, 1, 0, 1, 1, 0]
    );

    let swapped =
        r#""type": "basic", "choices": ["Against", "For"], "quorum": 1, "quorumType": "rejection""#;
    assert_eq!(one(swapped, &[("1", 1)]).summary.unsupported, 1);
}

#[test]
fn a_fit_leaves_out_decisions_with_a_rejection_quorum() {
    let mut proposals = vec![with_quorum("rejection", 100, 10, 30); 12];
    let options = FitOptions { draws: Some(100), threads: 1, ..FitOptions::default() };
    let refusal = fit(&import(&[("s.json", &export(&proposals))]).record, "v.csv", &options)
        .expect_err("none is left");
    assert!(refusal.to_string().contains("12 more have a rule"), "{refusal}");
    proposals.extend(vec![with_quorum("default", 0, 30, 10); 10]);
    let fitted = fit(&import(&[("s.json", &export(&proposals))]).record, "v.csv", &options)
        .expect("ten are left");
    assert_eq!((fitted.estimates.decisions, fitted.left_out.unsimulated), (10, 12));
}

#[test]
fn one_id_names_one_proposal() {
    let in_space = |space: &str| {
        export(&[(format!(r#"{BASIC}, "space": {{"id": "{space}"}}"#), vec![("1", 1)])])
    };
    let refusal = try_import(&[("a.json", &in_space("oak.eth")), ("b.json", &in_space("elm.eth"))])
        .expect_err("two spaces");
    assert!(refusal.contains("`oak.eth` and `elm.eth`"), "{refusal}");
    assert!(
        try_import(&[("v.csv", "space,proposal,voter,choice,vp\noak,1,0xa,1,1\nelm,1,0xb,1,1\n")])
            .is_err()
    );
    let closed = in_space("oak.eth");
    let other = in_space("oak.eth").replace("Abstain", "Later");
    assert!(try_import(&[("a.json", &closed), ("b.json", &other)]).is_err());
    assert_eq!(
        import(&[("a.json", &closed), ("b.json", &closed.replace("closed", "active"))])
            .summary
            .decided,
        1
    );
}

#[test]
fn votes_may_describe_their_own_proposal() {
    let votes = format!(
        r#"[{{"voter": "0xa", "choice": 2, "vp": 1, "proposal": {{"id": "0x1", {BASIC}}}}}]"#
    );
    assert_eq!(rows(&import(&[("v.json", &votes)]), "ballots.csv"), ["0x1,0xa,no,1,"]);
}
