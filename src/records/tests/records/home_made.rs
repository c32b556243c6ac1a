//! The margins of wide tables, and the options of home-made polls.

use crate::identity::{ballots, notes, settled};
use crate::{import, rows, try_import};

const WIDE: (&str, &str) = ("m.toml", "ballots.voter = 'Name'");
const POLLS: &str = "[ballots]\npolls = true";

#[test]
fn what_minutes_have_beside_the_ballots_is_named_and_left_out() {
    for (heading, cell) in [
        ("Present", "yes"),
        ("Proxy?", "no"),
        ("Present at the AGM", "yes"),
        ("Attendance 2024", "yes"),
        ("Start time", "3/14/24 10:00:00"),
        ("Folio", "1042"),
        ("Lots", "2"),
        ("E-mail", "a@b.example"),
    ] {
        let table = format!("Name,{heading},Roof\nAsh,{cell},yes\nIn favour,,1\n");
        assert_eq!(ballots(&[("v.csv", &table), WIDE]), ["Roof,Ash,yes,,"]);
        assert!(
            notes(&[("v.csv", &table), WIDE]).contains(&format!("`{heading}`, `In favour`")),
            "{heading}"
        );
    }

    let kept = [
        ("v.csv", "Name,Proxy,Roof\nAsh,no,yes\n"),
        ("m.toml", "[ballots]\nvoter = 'Name'\nkeep = 'Proxy'"),
    ];
    assert_eq!(ballots(&kept), ["Proxy,Ash,no,,", "Roof,Ash,yes,,"]);
    assert_eq!(notes(&kept), "");
}

#[test]
fn shares_are_weights_and_results_are_outcomes() {
    let by_member = [("v.csv", "Name,Shares,Roof\nAsh,100,yes\nElm,20,no\nResult,,yes\n"), WIDE];
    assert_eq!(ballots(&by_member), ["Roof,Ash,yes,100,", "Roof,Elm,no,20,"]);
    assert_eq!(rows(&import(&by_member), "proposals.csv"), ["Roof,,,,,,120,,,passed"]);

    let by_motion = [
        ("v.csv", "Motion,Ash,Result\nRoof,no,lost\nPresent,yes,\n"),
        ("m.toml", "ballots.proposal = 'Motion'"),
    ];
    assert_eq!(rows(&import(&by_motion), "proposals.csv"), ["Roof,,,,,,1,,,failed"]);

    let weighed = [
        ("v.csv", "Motion,Ash,Elm,Board decision\nRoof,yes,no,yes\nShares,100,20,\n"),
        by_motion[1],
    ];
    assert_eq!(ballots(&weighed), ["Roof,Ash,yes,100,", "Roof,Elm,no,20,"]);

    for (result, n_differing, is_known) in [
        ("Carried unanimously", 1, true),
        ("Not carried", 0, true),
        ("Noted", 0, false),
        ("3", 0, false),
    ] {
        let table = format!("Motion,Name,Vote,Result\nRoof,Ash,no,{result}\n");
        for mapping in [
            "ballots.proposal = 'Motion'",
            "ballots = { proposal = 'Motion', voter = 'Name', choice = 'Vote' }",
        ] {
            let files = [("v.csv", table.as_str()), ("m.toml", mapping)];
            assert_eq!(import(&files).summary.differing_results.len(), n_differing, "{result}");
            assert_eq!(notes(&files).contains("not checking"), !is_known, "{result}");
        }
    }
}

#[test]
fn a_wide_table_may_hold_several_meetings_and_a_pattern_fits_any_case() {
    let mapping = "[ballots]\nvoter = 'Name'\ncolumns = 'Motion {}'\nproposal = ['Year', '{}']";
    let table = "YEAR,NAME,Title,MOTION 1\n2023,Ash,Cook,yes\n2023,Elm,Clerk,\n2024,Ash,Cook,no\n";
    assert_eq!(
        ballots(&[("v.csv", table), ("m.toml", mapping)]),
        ["2023 / 1,Ash,yes,,", "2024 / 1,Ash,no,,"]
    );
}

fn poll(cells: &[&str]) -> String {
    let rows = cells
        .iter()
        .zip(1..)
        .map(|(cell, voter)| format!("Board,{voter},\"{}\"\n", cell.replace('"', "\"\"")));
    format!("proposal,voter,choice\n{}", rows.collect::<String>())
}

fn choices(rows: &[String]) -> String {
    rows.iter().filter_map(|row| row.split(',').nth(2)).collect::<Vec<_>>().join(", ")
}

#[test]
fn a_list_is_refused_until_the_mapping_gives_its_separator() {
    for (cells, separator, read) in [
        (["34,35", "36"], ",", "34+35, 36"),
        (["Oak, Pine", "Yew, Oak"], ",", "1+2, 3+1"),
        (["Oak; Pine", "Yew"], ";", "1+2, 3"),
        (["Oak > Pine", "Pine"], ">", "1>2, 2"),
        (["Oak + Pine", "Pine"], "+", "1+2, 2"),
        ([r#"["Oak","Pine"]"#, r#"["Pine"]"#], ",", "1+2, 2"),
    ] {
        let line = format!("separator = \"{separator}\"");
        assert_eq!(
            choices(&settled(&[("v.csv", &poll(&cells))], POLLS, &[cells[0], "v.csv:2"], &line)),
            read
        );
    }

    for (cells, read) in [
        (["1. Oak 2. Yew", "1) Yew, 2) Oak", "1. Yew"], "1>2, 2>1, 2"),
        (["1. Oak", "2. Yew", "Oak"], "1, 2, 3"),
    ] {
        assert_eq!(choices(&ballots(&[("v.csv", &poll(&cells)), ("m.toml", POLLS)])), read);
    }

    let names = poll(&["Oak, Ann", "Oak, Bo"]);
    assert_eq!(choices(&settled(&[("v.csv", &names)], POLLS, &[], "separator = \"\"")), "1, 2");
    assert_eq!(
        choices(&ballots(&[
            ("v.csv", &names),
            ("m.toml", "[ballots]\nseparator = ','\nranked = true")
        ])),
        "1>2, 1>3"
    );

    assert!(
        notes(&[("v.csv", &poll(&["Oak, Ann", "Yew, Bo"])), ("m.toml", POLLS)])
            .contains("as one option each")
    );
}

#[test]
fn numbers_beside_labels_are_labels() {
    for cells in [["Oak", "1"], ["2025", "1"], ["0", "1"], ["10:30", "11:00"]] {
        let imported = import(&[("v.csv", &poll(&cells)), ("m.toml", POLLS)]);
        assert_eq!(choices(&rows(&imported, "ballots.csv")), "1, 2");
        assert!(rows(&imported, "proposals.csv")[0].contains(&cells.join("|")));
    }
}

#[test]
fn an_option_twice_or_beyond_the_options_is_an_error_with_its_row() {
    for (options, cell, expected) in [
        ("Oak|Yew", "2+2", "each option once"),
        ("Oak|Yew", "1>3", "options from 1 to 2"),
        ("Oak|Yew", "3", "one of the 2 options"),
        ("Oak|Yew", "Oka", "one of the 2 options"),
        ("Yes|No", "3", "options from 1 to 2"),
    ] {
        let proposals = format!("proposal,options\nBoard,{options}\n");
        let message = try_import(&[("p.csv", &proposals), ("v.csv", &poll(&["1", cell]))])
            .err()
            .unwrap_or_default();
        assert!(message.contains(expected) && message.contains("v.csv:3"), "{cell}: {message}");
    }
    assert_eq!(choices(&ballots(&[("v.csv", &poll(&["1+2", "Spoilt"]))])), "1+2, invalid");
}

#[test]
fn a_poll_has_at_most_a_thousand_options() {
    let labels: Vec<_> = (0..1001).map(|number| format!("w{number}")).collect();
    let of = |n: usize| {
        try_import(&[
            ("v.csv", &poll(&labels[..n].iter().map(String::as_str).collect::<Vec<_>>())),
            ("m.toml", POLLS),
        ])
    };
    assert!(of(1000).is_ok());
    assert!(of(1001).is_err_and(|message| message.contains("at most 1000 options")));
}

#[test]
fn a_row_for_each_mark_gives_approvals_rankings_or_points() {
    let table =
        ("v.csv", "proposal,voter,choice,n\nBoard,Ash,Oak,2\nBoard,Ash,Yew,1\nBoard,Elm,Yew,3\n");
    assert_eq!(choices(&settled(&[table], POLLS, &["`Ash`"], "repeats = \"marks\"")), "1+2, 2");
    assert_eq!(choices(&ballots(&[table, ("m.toml", "ballots.rank = 'n'")])), "2>1, 2");
    assert_eq!(choices(&ballots(&[table, ("m.toml", "ballots.score = 'n'")])), "1:2 2:1, 2:3");
    let refused = try_import(&[
        ("v.csv", &format!("{}Board,Ash,Oak,3\n", table.1)),
        ("m.toml", "ballots.rank = 'n'"),
    ]);
    assert!(
        refused.is_err_and(|message| message.contains("each option once")
            && message.contains("v.csv:2 and v.csv:5"))
    );
}

#[test]
fn a_mapping_gives_the_method_the_seats_and_the_winners() {
    let mapping = "[proposals]\nproposal = 'Poll'\nmethod = 'stv'\nseats = { column = 'Seats' }\nstated_winner = 'Won'";
    for (winners, n_differing) in [("Oak|Yew", 0), ("Oak|Fir", 1)] {
        let proposals = format!("Poll,Seats,Won\nBoard,2,{winners}\n");
        let votes = poll(&["Oak", "Oak", "Oak", "Yew", "Yew", "Fir"]);
        let imported = import(&[("p.csv", &proposals), ("v.csv", &votes), ("m.toml", mapping)]);
        assert_eq!(imported.summary.differing_results.len(), n_differing);
    }
}

#[test]
fn marks_with_times_of_their_own_are_no_changes_of_mind() {
    let table = "proposal,voter,choice,time\nBoard,Ash,Oak,2024-03-12 10:00\nBoard,Ash,Yew,2024-03-12 10:01\n\
                 Board,Elm,Oak,2024-03-12 11:00\nBoard,Elm,Fir,2024-03-12 11:01\n";
    assert_eq!(
        choices(&settled(
            &[("v.csv", table)],
            POLLS,
            &["v.csv:2 and v.csv:3"],
            "repeats = \"marks\""
        )),
        "1+2, 1+3"
    );
}

#[test]
fn columns_that_no_word_explains_are_named() {
    let any_other = [
        ("v.csv", "Name,Town,Roof,Van\nAsh,Ayr,J,N\nElm,Ely,N,N\n"),
        ("m.toml", "ballots.voter = 'Name'\nwords = { yes = 'J', no = '*' }"),
    ];
    assert_eq!(
        ballots(&any_other),
        ["Roof,Ash,yes,,", "Roof,Elm,no,,", "Van,Ash,no,,", "Van,Elm,no,,"]
    );
    assert!(notes(&any_other).contains("`Town`"));
    assert!(
        notes(&[("v.csv", "Name,Lots,Chair\nAsh,5,1\n"), WIDE])
            .contains("numbers under `Lots`, `Chair`")
    );
}

#[test]
fn a_cell_that_is_no_number_does_not_drop_the_shares() {
    for cell in ["#N/A", "tbc", "no", "approx. 30"] {
        let table = format!("Name,Shares,Roof\nElm,{cell},\nAsh,900,Yes\n");
        let message =
            try_import(&[("v.csv", &table), ("m.toml", "[ballots]\nvoter = 'Name'")]).unwrap_err();
        assert!(message.contains(&format!("found `{cell}`")), "{message}");
    }
}

#[test]
fn the_other_events_of_a_log_are_skipped() {
    let log = "event,id,who,supports\nStartVote,0,,\nCastVote,0,Ash,true\nExecuteVote,0,,\n";
    let mapping = "[ballots]\nproposal = 'id'\nvoter = 'who'\nchoice = 'supports'";
    assert_eq!(
        rows(&import(&[("log.csv", log), ("m.toml", mapping)]), "ballots.csv"),
        ["0,Ash,yes,,"]
    );
}
