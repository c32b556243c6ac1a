//! Ballots that take several columns of a table.

use crate::{import, rows, try_import};
use folkmoot_records::Imported;

const RANKED: &str = "[ballots]\nvoter = 'Voter'\nranked = true";

fn read(table: &str, mapping: &str) -> Imported {
    import(&[("chair.csv", table), ("map.toml", mapping)])
}

/// Returns each poll with its options, and the choice of each ballot.
fn ballots(imported: &Imported) -> String {
    let cells = |table: &str, columns: &[usize]| {
        let picked = |row: String| {
            columns.iter().filter_map(|at| row.split(',').nth(*at)).collect::<Vec<_>>().join(": ")
        };
        rows(imported, table).into_iter().map(picked).collect::<Vec<_>>().join("; ")
    };
    format!("{} = {}", cells("proposals.csv", &[0, 4]), cells("ballots.csv", &[2]))
}

#[test]
fn every_layout_gives_the_same_rankings() {
    for table in [
        "Voter,1st Choice,2nd Choice,3rd Choice\na,Oak,Pine,Yew\nb,Yew,,oak\nc,,,\n",
        "Voter,Rank 2,Rank 1,Rank 3\na,Pine,Oak,Yew\nb,undervote,Yew,Oak\n",
        "Voter,1,2,3\na,Oak,Pine,Yew\nb,Yew,Yew,Oak\n",
        "Voter,Oak,Pine,Yew\na,1,2,3\nb,3,,1\n",
        "Voter,Oak,Pine,Yew\na,1.0,2.0,3.0\nb,2.0,,1.0\n",
        "Voter,Remarks,chair [Oak],chair [Pine],chair [Yew]\na,late,First choice,2nd,3\nb,,2nd,N/A,1st\n",
        "Voter,chair - Oak,chair - Pine,chair - Yew\na,1,2,3\nb,2,-,1\n",
    ] {
        assert_eq!(ballots(&read(table, RANKED)), "chair: Oak|Pine|Yew = 1>2>3; 3>1", "{table}");
    }
}

#[test]
fn a_form_may_have_several_polls_and_a_motion() {
    let table = "Voter,Chair [1st choice],Chair [2nd choice],Dues,Clerk [Ash],Clerk [Elm]\na,Oak,Yew,yes,2,1\n";
    assert_eq!(
        ballots(&read(table, RANKED)),
        "Dues: ; Chair: Oak|Yew; Clerk: Ash|Elm = yes; 1>2; 2>1"
    );
}

#[test]
fn a_ballot_counts_up_to_an_overvote_with_a_warning() {
    let table = "Voter,Choice 1,Choice 2,Choice 3\na,Oak,overvote,Yew\nb,overvote,Oak,\n";
    let imported = read(table, RANKED);
    assert!(ballots(&imported).ends_with("= 1; invalid") && imported.summary.warnings == 1);
}

#[test]
fn grids_of_scores_and_ticks_are_one_poll() {
    let mapping = |kind: &str| format!("[ballots]\nvoter = 'Voter'\ngrid = '{kind}'");
    assert_eq!(
        ballots(&read("Voter,Oak,Pine\na,50,0\nb,,2.5\n", &mapping("scores"))),
        "chair: Oak|Pine = 1:50 2:0; 2:2.5"
    );
    assert_eq!(
        ballots(&read("Voter,Oak,Pine\na,x,yes\nb,0,1\n", &mapping("ticks"))),
        "chair: Oak|Pine = 1+2; 2"
    );
    let others = "Voter,Ballot,Park - north,Park - south,Pool,Dues\na,1,x,,x,yes\n";
    assert_eq!(
        ballots(&read(others, &mapping("ticks"))),
        "Dues: ; chair: Park - north|Park - south|Pool = yes; 1+3"
    );
}

#[test]
fn what_is_no_ranking_is_refused() {
    for (table, cause) in [
        ("Voter,Oak,Pine\na,1,3\n", "a rank from 1 to 2 in the column `Pine`, found `3`"),
        ("Voter,Oak,Pine\na,0,1\n", "found `0`"),
        ("Voter,Choice 1,Choice 2\na,Oak,#REF!\n", "found `#REF!`"),
        ("Voter,Favourite,Second choice\na,Oak,Yew\n", "a column for rank 1"),
        ("Voter,1,2\na,2,1\n", "numbers above numbers"),
        ("Voter,Choice 1,Choice 2\na,Oak,Pine\nb,Pine.,\n", "the spelling `pine`"),
        ("Voter,Choice 1,Choice 2\na,Oak,Pine\nb,Oak;Pine,\n", "expected one option"),
    ] {
        let message = try_import(&[("chair.csv", table), ("map.toml", RANKED)]).unwrap_err();
        assert!(message.contains(cause), "{message}");
    }
}

#[test]
fn rows_that_look_ranked_get_the_key_as_a_hint() {
    let imported =
        read("Voter,Oak,Pine\na,1,2\nb,2,1\nc,1,2\n", "[ballots]\nvoter = 'Voter'\npolls = true");
    assert!(
        imported.summary.warnings == 1
            && format!("{:?}", imported.notes).contains("`ranked = true`")
    );
}
