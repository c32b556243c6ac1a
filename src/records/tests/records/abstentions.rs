//! An abstention in a home-made poll is cast, for no option.

use crate::{import, rows, store};
use folkmoot_records::{Record, recount};

/// Returns the options of the only poll, and the choice on each ballot.
fn poll(table: &str, mapping: &str) -> (String, Vec<String>) {
    let imported = import(&[("chair.csv", table), ("map.toml", mapping)]);
    let cell = |row: &String, at: usize| row.split(',').nth(at).unwrap_or_default().to_owned();
    let choices = rows(&imported, "ballots.csv").iter().map(|row| cell(row, 2)).collect();
    (cell(&rows(&imported, "proposals.csv")[0], 4), choices)
}

#[test]
fn an_abstention_is_no_option_in_any_layout() {
    let long = |cells: [&str; 3]| {
        let [ada, bo, cy] = cells;
        format!("proposal,voter,choice\nChair,Ada,{ada}\nChair,Bo,{bo}\nChair,Cy,{cy}\n")
    };
    let marks = "proposal,voter,choice,n\nChair,Ada,Oak,1\nChair,Ada,Abstain,2\nChair,Ada,Pine,3\n\
                 Chair,Bo,Pine,1\nChair,Cy,Abstain,1\n";
    let german = "ballots.polls = true\nwords.abstain = 'Enthaltung'";

    for (table, mapping, first) in [
        (long(["Oak", "Pine", "Abstain"]), "ballots.polls = true", "1"),
        (long(["Oak", "Pine", "enthaltung."]), german, "1"),
        (long(["Oak;Abstain", "Pine", "Abstain"]), "ballots.separator = ';'", "1"),
        (long(["Oak > Abstain > Pine", "Pine", "Abstain"]), "ballots.separator = '>'", "1>2"),
        (long(["Oak > Pine = Abstain", "Pine", "Abstain"]), "ballots.separator = '>'", "1>2"),
        (marks.to_owned(), "ballots = { repeats = 'marks', ignore = 'n' }", "1+2"),
        (marks.to_owned(), "[ballots]\nvoter = 'voter'\nrank = 'n'", "1>2"),
        (
            "Name,Oak,Pine,Abstain\nAda,x,,\nBo,,x,\nCy,,,x\n".to_owned(),
            "ballots = { voter = 'Name', grid = 'ticks' }",
            "1",
        ),
        (
            "Name,1st choice,2nd choice\nAda,Oak,Pine\nBo,Pine,Abstain\nCy,Abstain,\n".to_owned(),
            "ballots.voter = 'Name'",
            "1>2",
        ),
    ] {
        let (options, choices) = poll(&table, mapping);
        assert_eq!(options, "Oak|Pine", "{table}");
        assert_eq!(choices, [first, "2", "invalid"], "{table}");
    }
}

#[test]
fn a_listed_option_stays_an_option() {
    let table = |options: &str| {
        format!("proposal,options,voter,choice\nChair,{options},Ada,Oak\nChair,,Bo,Abstain\n")
    };
    let mapping = "ballots.polls = true";
    assert_eq!(poll(&table("Oak|Pine|Abstain"), mapping).1, ["1", "3"]);
    assert_eq!(poll(&table("Oak|Pine"), mapping).1, ["1", "invalid"]);
}

#[test]
fn a_number_abstains_unless_it_is_the_position_of_an_option() {
    let table = |last| format!("proposal,voter,choice\nChair,Ada,1\nChair,Bo,{last}\n");
    let mapping = |last| format!("ballots.polls = true\nwords = {{ yes = 1, abstain = {last} }}");
    assert_eq!(poll(&table(3), &mapping(3)).1, ["1", "3"]);
    assert_eq!(poll(&table(0), &mapping(0)).1, ["1", "invalid"]);
}

#[test]
fn a_ballot_that_declines_to_choose_is_for_no_option() {
    for word in [
        "Blank",
        "No opinion",
        "Don't know",
        "Don\u{2019}t know",
        "not sure.",
        "Spoilt",
        "Spoiled ballot",
        "(no answer)",
        "I don't know",
    ] {
        for (table, mapping) in [
            (
                format!("proposal,voter,choice\nHall,Ada,Oak\nHall,Bo,Pine\nHall,Cy,{word}\n"),
                "ballots.polls = true",
            ),
            (
                format!("Name,Oak,Pine,{word}\nAda,x,,\nBo,,x,\nCy,,,x\n"),
                "ballots = { voter = 'Name', grid = 'ticks' }",
            ),
            (
                format!("Name,1st choice,2nd choice\nAda,Oak,\nBo,Pine,\nCy,{word},\n"),
                "ballots.voter = 'Name'",
            ),
        ] {
            let (options, choices) = poll(&table, mapping);
            assert_eq!(options, "Oak|Pine", "{table}");
            assert_eq!(choices, ["1", "2", "invalid"], "{table}");
        }
    }
}

#[test]
fn a_stored_option_called_blank_keeps_its_ballots() {
    let table = "proposal,voter,choice\nChair,Ada,Oak\nChair,Bo,Blank\nChair,Cy,Blank\n";
    let mapping = "ballots = { polls = true, keep = 'Blank' }";
    assert_eq!(
        poll(table, mapping),
        ("Oak|Blank".to_owned(), ["1", "2", "2"].map(String::from).into())
    );

    let imported = import(&[("chair.csv", table), ("map.toml", mapping)]);
    let folder = store(&imported);
    let (stored, _) = Record::open(folder.path()).expect("the record opens");
    let polls =
        |record| format!("{:?}", recount(record, None, false).expect("it is counted").polls);
    assert_eq!(polls(&stored), polls(&imported.record));
}

#[test]
fn a_dash_in_a_poll_is_no_ballot() {
    let table = "proposal,voter,choice\nHall,Ada,Oak\nHall,Bo,-\nHall,Cy,N/A\nHall,Di,None\n";
    let (options, choices) = poll(table, "ballots.polls = true");
    assert_eq!(options, "Oak|None");
    assert_eq!(choices, ["1", "2"]);
}
