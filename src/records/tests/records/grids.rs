//! Ballots that take several columns of a table.

use crate::{import, rows, try_import};
use folkmoot_records::Imported;

const RANKED: &str = "[ballots]\nvoter = 'Voter'\nranked = true";
const SCORES: &str = "[ballots]\nvoter = 'Voter'\ngrid = 'scores'";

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
        "Voter,Rank One,Rank Two,Rank Three\na,Oak,Pine,Yew\nb,Yew,Oak,\n",
        "Voter,FirstChoice,SecondChoice,ThirdChoice\na,Oak,Pine,Yew\nb,Yew,Oak,\n",
        "Voter,Choice No. 1,Choice No. 2,Choice No. 3\na,Oak,Pine,Yew\nb,Yew,Oak,\n",
        "Voter,Choice (1),Choice (2),Choice (3)\na,Oak,Pine,Yew\nb,Yew,Oak,\n",
        "Voter,chair Choice 1 (5),chair Choice 2 (50),chair Choice 3 (105)\na,Oak,Pine,Yew\nb,Yew,Oak,\n",
        "Voter,Choice 1 （7）,Choice 2 （8）,Choice 3 （9）\na,Oak,Pine,Yew\nb,Yew,Oak,\n",
        "Voter,1st Choice [7],2nd Choice [8],3rd Choice [9]\na,Oak,Pine,Yew\nb,Yew,Oak,\n",
        "Voter,chair [First],chair [Second],chair [Third]\na,Oak,Pine,Yew\nb,Yew,Oak,\n",
        "Voter,chair - First,chair - Second,chair - Third\na,Oak,Pine,Yew\nb,Yew,Oak,\n",
        "Voter,Pick 1,Pick 2,Pick 3\na,Oak,Pine,Yew\nb,Yew,Oak,\n",
        "Voter,Oak,Pine,Yew\na,1 (most preferred),2,3 - Last\nb,2,No opinion,1\n",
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

#[test]
fn a_number_in_brackets_that_tells_two_polls_apart_is_no_id() {
    let table = "Voter,Choice 1 (1),Choice 2 (1),Choice 1 (2),Choice 2 (2)\na,Oak,Yew,Elm,Ash\n";
    assert_eq!(ballots(&read(table, RANKED)), "1: Oak|Yew; 2: Elm|Ash = 1>2; 1>2");
}

#[test]
fn numbered_headings_above_ranks_are_options() {
    let table = "Voter,Option 1,Option 2\na,2,1\nb,1,2\n";
    assert_eq!(ballots(&read(table, RANKED)), "chair: Option 1|Option 2 = 2>1; 1>2");
}

#[test]
fn a_score_may_have_a_label() {
    let table = "Voter,Oak,Pine\na,5 - Excellent,Weak (2)\nb,3,4 stars\n";
    assert_eq!(ballots(&read(table, SCORES)), "chair: Oak|Pine = 1:5 2:2; 1:3 2:4");
}

#[test]
fn a_column_that_describes_the_voter_is_left_out_with_a_warning() {
    for (heading, one, other) in [
        ("precinct_id", "p1", "p2"),
        ("Table", "1", "3"),
        ("Class", "7", "8b"),
        ("Ballot Style", "1", "1"),
    ] {
        let imported =
            read(&format!("Voter,Oak,{heading},Pine\na,1,{one},2\nb,2,{other},1\n"), RANKED);
        assert_eq!(ballots(&imported), "chair: Oak|Pine = 1>2; 2>1", "{heading}");
        assert_eq!(imported.summary.warnings, 1, "{heading}");
    }
}

#[test]
fn such_a_heading_is_an_option_if_the_rankings_need_it() {
    for (table, expected) in [
        ("Voter,Table,Lamp,Sofa\na,1,2,3\nb,2,3,1\n", "chair: Table|Lamp|Sofa = 1>2>3; 3>1>2"),
        (
            "Voter,Park,Pool,Digital ID\na,1,2,3\nb,2,3,1\n",
            "chair: Park|Pool|Digital ID = 1>2>3; 3>1>2",
        ),
        ("Voter,Cash,Equity,Token\na,1,2,\nb,,,1\n", "chair: Cash|Equity|Token = 1>2; 3"),
        ("Voter,Oak,Elm,Page\na,2,2,1\n", "chair: Oak|Elm|Page = 3>1~2"),
    ] {
        assert_eq!(ballots(&read(table, RANKED)), expected);
    }
}

#[test]
fn a_candidate_called_ward_is_told_from_the_number_of_a_table() {
    let table = "Voter,Table,Oak,Ward,Elm\na,1,1,2,3\nb,1,2,1,3\nc,2,3,1,2\n";
    assert_eq!(ballots(&read(table, RANKED)), "chair: Oak|Ward|Elm = 1>2>3; 2>1>3; 2>3>1");
}

#[test]
fn any_other_stray_column_is_refused_with_the_line_that_leaves_it_out() {
    for (table, mapping, line) in [
        ("Voter,Hall,Oak,Pine\na,h1,1,2\nb,h2,2,1\n", RANKED, r#"ignore = "Hall""#),
        ("Voter,Hall,Oak,Pine\na,1,1,2\nb,1,2,1\n", RANKED, r#"ignore = "Hall""#),
        ("Voter,Hall,Oak,Pine\na,3,1,2\nb,9,2,1\n", RANKED, r#"ignore = "Hall""#),
        (
            "Voter,Hall,Oak,Pine,Wing\na,1,1,2,2\nb,1,2,1,1\n",
            RANKED,
            r#"ignore = ["Hall", "Wing"]"#,
        ),
        (
            "Voter,Hall,Oak,Pine,Wing\na,h1,1,2,W2\nb,h1,2,1,W1\n",
            RANKED,
            r#"ignore = ["Hall", "Wing"]"#,
        ),
        ("Voter,Acres,Oak,Pine\na,40,1,5\nb,3,2,1\n", SCORES, r#"ignore = "Acres""#),
        ("Voter,Finished,Oak,Pine\na,1,1,5\nb,1,2,1\n", SCORES, r#"ignore = "Finished""#),
        ("Voter,Table,Oak,Pine\na,9,1,2\nb,8,2,1\n", SCORES, r#"ignore = "Table""#),
        ("Voter,Hall,Oak,Pine\na,3 - North,1,2\nb,4 - South,2,1\n", SCORES, r#"ignore = "Hall""#),
        ("Voter,Hall,Oak,Pine\na,h1,1,2\nb,h2,2,1\n", SCORES, r#"ignore = "Hall""#),
    ] {
        let message = try_import(&[("chair.csv", table), ("map.toml", mapping)]).unwrap_err();
        assert!(message.contains(line), "{message}");

        let imported = read(table, &format!("{mapping}\n{line}"));
        assert!(ballots(&imported).starts_with("chair: Oak|Pine = "), "{table}");
    }
}

#[test]
fn keep_confirms_an_option_that_shares_ranks() {
    let table = "Voter,Elm,Oak,Pine\na,1,1,2\nb,1,2,1\n";
    let imported = read(table, &format!("{RANKED}\nkeep = 'Elm'"));
    assert_eq!(ballots(&imported), "chair: Elm|Oak|Pine = 1~2>3; 1~3>2");
}

#[test]
fn a_table_that_looks_like_a_grid_is_refused_with_the_line_that_reads_it() {
    for (table, line) in [
        ("Voter,chair [First],chair [Second]\na,Oak,Pine\nb,Pine,Oak\n", "ranked = true"),
        ("Voter,Pick 1,Pick 2\na,Oak,Pine\nb,Pine,Oak\n", "ranked = true"),
        ("Voter,Oak,Pine\na,1st choice,2nd choice\nb,2nd choice,1st choice\n", "ranked = true"),
        (
            "Voter,Oak,Pine\na,5 - Excellent,1 - Poor\nb,4 - Good,5 - Excellent\n",
            r#"grid = "scores""#,
        ),
        ("Voter,Oak,Pine\na,5 - Excellent,2\nb,3,4\n", r#"grid = "scores""#),
        (
            "Voter,Shares,chair [First],chair [Second]\na,5,Oak,Pine\nb,4,Pine,Oak\n",
            "ranked = true",
        ),
        ("Voter,Oak,Pine\na,x,\nb,x,x\n", r#"grid = "ticks""#),
    ] {
        let unmapped = try_import(&[("chair.csv", table)]).unwrap_err();
        assert!(unmapped.contains(r#"voter = "Voter""#) && unmapped.contains(line), "{unmapped}");

        let mapping = "[ballots]\nvoter = 'Voter'";
        let mapped = try_import(&[("chair.csv", table), ("map.toml", mapping)]).unwrap_err();
        assert!(mapped.contains(line) && !mapped.contains("polls = true"), "{mapped}");

        let imported = read(table, &format!("{mapping}\n{line}"));
        assert!(ballots(&imported).starts_with("chair: Oak|Pine = "), "{table}");
    }
}

#[test]
fn ranks_and_scores_are_not_taken_for_each_other() {
    for (table, mapping, line) in [
        ("Voter,Oak,Pine\na,2 - Good,1 - Poor\n", RANKED, r#"grid = "scores""#),
        ("Voter,Oak,Pine\na,2 - Worst,1 - Best\n", SCORES, "ranked = true"),
    ] {
        let message = try_import(&[("chair.csv", table), ("map.toml", mapping)]).unwrap_err();
        assert!(message.contains(line), "{message}");
    }
}

#[test]
fn numbered_motions_are_not_offered_as_ranks() {
    for headings in ["1,2", "Vote 1,Vote 2"] {
        let table = format!("Voter,{headings}\na,Ja,Ja\nb,Nein,Ja\n");
        let files = [("chair.csv", table.as_str()), ("map.toml", "ballots.voter = 'Voter'")];
        let message = try_import(&files).unwrap_err();
        assert!(!message.contains("ranked"), "{message}");
    }
}

#[test]
fn an_empty_heading_in_the_mapping_does_not_make_a_ballot_the_headings() {
    let table = "Voter,Oak,Pine,Yew\na,1,2,3\nb,,1,2\nc,3,2,1\n";
    let message = try_import(&[("chair.csv", table), ("map.toml", &RANKED.replace("Voter", ""))])
        .unwrap_err();
    assert!(message.contains("`Voter`, `Oak`"), "{message}");
}

#[test]
fn a_column_that_may_weigh_the_ballots_is_refused_with_both_readings() {
    let anonymous = "[ballots]\nanonymous = true";
    for (table, mapping, heading) in [
        ("Voter,Tokens,Oak,Pine\na,4,5,1\nb,2,1,5\n", SCORES, "Tokens"),
        ("Voter,Balance,Oak,Pine\na,4,1,2\nb,2,2,1\n", RANKED, "Balance"),
        ("1st choice,2nd choice,Count\nOak,Pine,4\nPine,Oak,2\n", anonymous, "Count"),
        ("Motion,Name,Votes,Choice\nRoof,a,4,yes\nRoof,b,2,no\n", "[ballots]", "Votes"),
    ] {
        let message = try_import(&[("chair.csv", table), ("map.toml", mapping)]).unwrap_err();
        for (key, is_weighed) in [("weight", true), ("ignore", false)] {
            let line = format!("{key} = \"{heading}\"");
            assert!(message.contains(&line), "{message}");

            let first = &rows(&read(table, &format!("{mapping}\n{line}")), "ballots.csv")[0];
            assert_eq!(first.split(',').nth(3) == Some("4"), is_weighed, "{first}");
        }
    }
}

#[test]
fn a_count_that_is_the_same_in_every_row_needs_no_word() {
    let table = "Voter,Count,Oak,Pine\na,1,1,2\nb,1,2,1\n";
    assert_eq!(ballots(&read(table, RANKED)), "chair: Oak|Pine = 1>2; 2>1");
}

#[test]
fn the_turnout_of_each_motion_is_no_weight() {
    let table = "Motion,Name,Voters,Choice\nRoof,a,2,yes\nRoof,b,2,no\nGate,a,1,yes\n";
    assert_eq!(read(table, "[ballots]").summary.ballots, 3);
}

#[test]
fn a_question_that_describes_the_usual_direction_is_read() {
    for (scale, mapping) in [
        ("1 = best", RANKED),
        ("1-2 = best to worst", RANKED),
        ("1 = lowest risk", RANKED),
        ("1 to 5 = poor to excellent", SCORES),
        ("5 = best", SCORES),
    ] {
        let table = format!("Voter,Q ({scale}) [Oak],Q ({scale}) [Elm]\na,1,2\n");
        assert!(ballots(&read(&table, mapping)).contains("Oak|Elm"), "{scale}");
    }
}

#[test]
fn an_option_may_get_nearly_all_of_a_fixed_number_of_points() {
    let table = "Voter,Oak,Pine,Yew\na,90,5,5\nb,85,10,5\nc,80,5,5\n";
    assert!(ballots(&read(table, SCORES)).starts_with("chair: Oak|Pine|Yew = "));
}

#[test]
fn a_layout_that_would_be_misread_is_refused_with_its_cause() {
    for (table, mapping, cause) in [
        ("Voter,Oak,Pine\na,5 - Poor,1 - Excellent\n", SCORES, "reverse the numbers"),
        ("Voter,Q (1 = best) [Oak],Q (1 = best) [Elm]\na,1,4\n", SCORES, "reverse the numbers"),
        ("Voter,Q (2 = best) [Oak],Q (2 = best) [Elm]\na,1,2\n", RANKED, r#"grid = "scores""#),
        ("Voter,Q [Oak],Q [Elm]\na,Agree,Disagree\n", SCORES, "`4 - Agree`"),
        ("Voter,Oak(1),Elm(1),Oak(2),Elm(2)\na,1,0,0,1\n", RANKED, "each option at each rank"),
        ("Voter,ID,Order\na,1,Oak;Elm;\nb,2,Elm;Oak;\n", RANKED, r#"separator = ";""#),
        ("Voter,Rank them,,\n,Oak,Elm,Yew\na,1,2,3\n", RANKED, "two rows"),
    ] {
        let message = try_import(&[("chair.csv", table), ("map.toml", mapping)]).unwrap_err();
        assert!(message.contains(cause), "{message}");
    }
}

#[test]
fn options_that_differ_only_by_an_id_get_a_warning() {
    for (other, n_warnings) in [("Oak", 1), ("Oak (4725)", 1), ("Yew (4725)", 0)] {
        let table = format!("Voter,Rank 1,Rank 2\na,Oak (5931),Pine\nb,{other},(blank)\n");
        assert_eq!(read(&table, RANKED).summary.warnings, n_warnings, "{other}");
    }
}
