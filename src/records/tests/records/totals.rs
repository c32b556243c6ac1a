//! Totals, former members and odd ids, by the rules that all tables share.

use crate::{import, rows, try_import};

fn n_ballots(files: &[(&str, &str)]) -> usize {
    rows(&import(files), "ballots.csv").len()
}

#[test]
fn a_row_called_total_is_a_voter_if_it_casts_a_ballot_of_its_own() {
    let votes = "proposal,voter,choice,weight\nRoof,Ada,yes,3\nRoof,Bo,yes,4\n";
    for (row, expected) in [
        ("Roof,Total,no,2", 3),
        ("Roof,Total,yes,2", 3),
        ("Roof,Total,yes,7", 2),
        (",Total,,7", 2),
        ("Roof,Total,yes,7\nRoof,Total,no,0", 2),
    ] {
        assert_eq!(n_ballots(&[("votes.csv", &format!("{votes}{row}\n"))]), expected, "{row}");
    }
}

#[test]
fn a_wide_table_may_have_a_voter_called_total() {
    for (row, expected) in [("Total,no,yes", 6), ("Total,2,1", 4)] {
        let table = format!("voter,Roof,Hall\nAda,yes,no\nBo,yes,yes\n{row}\n");
        let files = [("votes.csv", table.as_str()), ("map.toml", "ballots.voter = 'voter'")];
        assert_eq!(n_ballots(&files), expected, "{row}");
    }
}

#[test]
fn events_of_a_governor_may_have_a_voter_called_total() {
    let events = "voter,proposalId,support,votes,reason\nAda,7,1,30,\nTotal,7,0,20,\nTotal,,,50,\n";
    assert_eq!(n_ballots(&[("votes.csv", events)]), 2);
}

#[test]
fn a_register_keeps_a_holder_called_total_only_if_that_one_votes() {
    let register = ("holders.csv", "voter,weight\nAda,3\nBo,4\nTotal,7\n");
    for (voter, n_holders) in [("Total", 3), ("Bo", 2)] {
        let votes = format!("proposal,voter,choice\nRoof,Ada,yes\nRoof,{voter},no\n");
        let imported = import(&[("votes.csv", &votes), register]);
        assert_eq!(rows(&imported, "holders.csv").len(), n_holders, "{voter}");
    }
}

#[test]
fn a_register_leaves_out_former_members_and_asks_about_an_unknown_status() {
    let votes = ("votes.csv", "proposal,voter,choice\nRoof,Ada,yes\nRoof,Bo,no\n");
    let register =
        |status: &str| format!("voter,weight,Status\nAda,1,Active\nBo,1,\nCy,1,{status}\n");
    let n_holders = |files: &[(&str, &str)]| rows(&import(files), "holders.csv").len();

    assert_eq!(n_holders(&[votes, ("holders.csv", &register("Deceased"))]), 2);
    let expired = register("Expired");
    let error = try_import(&[votes, ("holders.csv", &expired)]).unwrap_err();
    assert!(error.contains("`only.Status = [\"\", \"Active\"]`"), "{error}");

    let mapping = ("map.toml", "[holders]\nonly.Status = ['', 'Active']");
    assert_eq!(n_holders(&[votes, ("holders.csv", &expired), mapping]), 2);
}

#[test]
fn an_invisible_character_splits_no_proposal() {
    let votes = "proposal,voter,choice\nRoof,Ada,yes\nRo\u{200B}of,Bo,no\n";
    assert_eq!(rows(&import(&[("votes.csv", votes)]), "proposals.csv").len(), 1);
}

#[test]
fn a_long_block_number_keeps_its_last_digit() {
    let votes = "proposal,voter,choice,time\nRoof,Ada,yes,block 9007199254740993\n";
    assert!(rows(&import(&[("votes.csv", votes)]), "ballots.csv")[0].contains("9007199254740993"));
}

#[test]
fn no_error_value_is_a_voter() {
    for value in ["#NULL!", "#CALC!", "#BUSY!"] {
        let votes = format!("proposal,voter,choice\nRoof,Ada,yes\nRoof,{value},no\n");
        assert!(try_import(&[("votes.csv", &votes)]).unwrap_err().contains(value));
    }
}
