//! Ballots that give one rank to several options.

use crate::polls::{count, scores};
use crate::{import, rows};
use folkmoot_records::Imported;

const RANKED: &str = "[ballots]\nvoter = 'Voter'\nranked = true";
const LISTS: &str = "[ballots]\npolls = true\nseparator = '>'";

/// Option 2 beats both others, but only on the ballots that rank it equal first.
const BALLOTS: [(&str, &str); 3] = [("3", "1~2>3"), ("2", "3>2>1"), ("1", "2>1>3")];

fn choices(imported: &Imported) -> Vec<String> {
    let choice = |row: String| row.split(',').nth(2).map(str::to_owned);
    rows(imported, "ballots.csv").into_iter().filter_map(choice).collect()
}

fn method(name: &str) -> String {
    format!("method = '{name}'")
}

#[test]
fn every_layout_keeps_equal_ranks() {
    for (table, mapping) in [
        ("Voter,Oak,Pine,Yew\na,1,2,3\nb,1,1,2\nc,3,1,3\n", RANKED),
        (
            "Voter,Rank 1,Rank 2,Rank 3\na,Oak,Pine,Yew\nb,Pine = Oak,Yew,Oak\nc,Pine,Oak|Yew,\n",
            RANKED,
        ),
        (
            "proposal,voter,choice\np,a,Oak>Pine>Yew\np,b,Oak = Pine > Yew\np,c,Pine>Yew=Oak\n",
            LISTS,
        ),
        ("proposal,voter,choice\np,a,1>2>3\np,b,1=2>3\np,c,2>1=3\n", LISTS),
        ("proposal,voter,choice\np,a,1>2>3\np,b,2~1>3\np,c,2>1~3\n", "ballots.polls = true"),
        (
            "proposal,voter,choice\np,a,1. Oak 2. Pine 3. Yew\np,b,1. Oak 1. Pine 3. Yew\np,c,1. Pine 2. Oak 2. Yew\n",
            "ballots.polls = true",
        ),
        (
            "proposal,voter,choice,n\np,a,1,1\np,a,2,2\np,a,3,3\np,b,1,1\np,b,2,1\np,b,3,2\np,c,1,2\np,c,2,1\np,c,3,2\n",
            "ballots.rank = 'n'",
        ),
        ("3 1\n1 1 2 3 0\n1 2=1 3 0\n1 2 1=3 0\n0\nOak\nPine\nYew\nChair\n", "[words]\nyes = 'J'"),
    ] {
        let imported = import(&[("chair.csv", table), ("map.toml", mapping)]);
        assert_eq!(choices(&imported), ["1>2>3", "1~2>3", "2>1~3"], "{table}");
    }
}

#[test]
fn a_label_with_an_equals_sign_stays_one_option() {
    let table = "proposal,voter,choice\np,a,Dues = 5 > Dues = 9\n";
    assert_eq!(choices(&import(&[("v.csv", table), ("map.toml", LISTS)])), ["1>2"]);
}

#[test]
fn only_a_record_with_equal_ranks_has_format_3() {
    for (choice, version) in [("1>2", 2), ("1~2", 3)] {
        let table = format!("proposal,voter,choice\np,a,2>1\np,b,{choice}\n");
        let manifest = rows(&import(&[("v.csv", &table)]), "manifest.toml");
        assert!(manifest.contains(&format!("format_version = {version}")), "{manifest:?}");
    }
}

#[test]
fn pairs_and_points_count_a_ballot_whole() {
    for name in ["copeland", "copeland_with_ties", "borda"] {
        let poll = count(&BALLOTS, "", &method(name)).unwrap();
        assert_eq!((&poll.leaders[1], poll.cut_ballots[1]), (&vec![2], 0), "{name}");
    }
}

#[test]
fn options_of_equal_rank_do_not_beat_each_other() {
    let poll = count(&[("9", "1~2>3")], "", &method("copeland")).unwrap();
    assert_eq!(poll.leaders[1], [1, 2]);
}

#[test]
fn options_of_equal_rank_share_the_points_of_their_places() {
    let poll = count(&[("1", "4>1~2>3")], "", &method("borda")).unwrap();
    assert_eq!(scores(&poll), "4=4 1=2.5 2=2.5 3=1");
}

#[test]
fn the_other_methods_count_as_if_a_ballot_ended_before_equal_ranks() {
    let whole = [("9", "1~2>3"), ("4", "3>2>1"), ("3", "2>1>3"), ("2", "1>2~4>3")];
    let cut = [("9", "invalid"), ("4", "3>2>1"), ("3", "2>1>3"), ("2", "1")];
    let with_fourth = |ballots: &[(&'static str, &'static str)]| [ballots, &[("1", "4")]].concat();

    for (name, n_cut) in [("run_off", 2), ("stv", 2), ("meek", 2), ("sum", 1)] {
        let found = count(&with_fourth(&whole), "", &method(name)).unwrap();
        let expected = count(&with_fourth(&cut), "", &method(name)).unwrap();
        assert_eq!((scores(&found), found.cut_ballots[1]), (scores(&expected), n_cut), "{name}");
    }
}

#[test]
fn an_import_warns_only_if_the_rule_in_force_cuts_ballots() {
    let table = ("v.csv", "proposal,voter,choice\np,a,1~2>3\n");
    for (name, n_warnings) in [("run_off", 1), ("copeland", 0)] {
        let imported = import(&[table, ("map.toml", &format!("[rule]\n{}", method(name)))]);
        assert_eq!(imported.summary.warnings, n_warnings, "{name}");
    }
}

#[test]
fn a_poll_whose_ballots_are_all_cut_at_the_first_rank_is_counted() {
    for name in ["run_off", "sum", "stv", "meek"] {
        let poll = count(&[("1", "1~2>3")], "", &method(name)).unwrap();
        assert!(poll.scores[1].iter().all(|(_, score)| score.to_string() == "0"), "{name}");
    }
}
