//! Counting polls by each method.

use crate::{import, rows, store};
use folkmoot_records::{Poll, Record, Rules, recount};

/// Counts one poll under a rule. Each ballot is a weight and a choice, and `terms` are added to the
/// poll's entry in the manifest.
pub(crate) fn count(ballots: &[(&str, &str)], terms: &str, rule: &str) -> Result<Poll, String> {
    let lines = ballots
        .iter()
        .zip(1..)
        .map(|((weight, choice), voter)| format!("p,v{voter},{choice},{weight}\n"));
    let folder = store(&import(&[(
        "votes.csv",
        &format!("proposal,voter,choice,weight\n{}", lines.collect::<String>()),
    )]));
    let manifest = folder.path().join(Record::MANIFEST);
    let rule_file = folder.path().join("new.toml");
    std::fs::write(&manifest, std::fs::read_to_string(&manifest).expect("the file exists") + terms)
        .expect("the test's input is valid");
    std::fs::write(&rule_file, rule).expect("the file can be written");
    let (record, _) = Record::open(folder.path()).expect("the test's input is valid");
    let report = recount(
        &record,
        Some(&Rules::load(&rule_file, None).expect("the test's input is valid")),
        false,
    );
    report.map(|report| report.polls[0].clone()).map_err(|problems| problems.to_string())
}

pub(crate) fn scores(poll: &Poll) -> String {
    poll.scores[1]
        .iter()
        .map(|(option, score)| format!("{option}={score}"))
        .collect::<Vec<_>>()
        .join(" ")
}

#[test]
fn points_are_added_and_shares_are_scaled() {
    let imported =
        import(&[("votes.csv", "proposal,voter,choice\nHall,Ash,1:9 2:5\nHall,Elm,2:2\n")]);
    assert_eq!(rows(&imported, "ballots.csv"), ["Hall,Ash,1:9 2:5,,", "Hall,Elm,2:2,,"]);
    assert_eq!(
        scores(&count(&[("1", "1:9 2:6"), ("1", "2:2")], "", "method = 'sum'").unwrap()),
        "1=9 2=8"
    );
    assert_eq!(
        scores(&count(&[("1", "1=9 2=6"), ("1", "2=2")], "", "method = 'sum'").unwrap()),
        "2=1.4 1=0.6"
    );
}

#[test]
fn each_method_counts_the_same_rankings_in_its_own_way() {
    let ballots = [("4", "1>2>3"), ("3", "3>2>1"), ("2", "2>1>3")];
    for (method, expected) in [
        ("sum", "1=4 3=3 2=2"),
        ("run_off", "1=6 3=3 2=0"),
        ("borda", "2=20 1=19 3=15"),
        ("copeland_with_ties", "2=6 1=3 3=0"),
        // What snapshot.js gives for these ballots.
        ("copeland", "2=5.740741 1=3.037037 3=0.222222"),
    ] {
        assert_eq!(
            scores(&count(&ballots, "", &format!("method = '{method}'")).unwrap()),
            expected,
            "{method}"
        );
    }
}

#[test]
fn a_minority_wins_a_seat_by_transferable_vote_and_none_by_points() {
    for weights in [["6", "4"], ["0.6", "0.4"]] {
        let poll = count(
            &[(weights[0], "1>2>3"), (weights[1], "3>2>1")],
            "method = 'stv'\nseats = 2",
            "method = 'borda'",
        )
        .unwrap();
        assert_eq!(
            (poll.leaders, poll.is_changed),
            ([vec![1, 3], vec![1, 2]], true),
            "{weights:?}"
        );
    }
}

#[test]
fn equal_shares_fund_a_minority_that_the_greedy_rule_passes_over() {
    let ballots = [("6", "1+2"), ("4", "3")];
    let terms = "budget = 100\ncosts = [50, 50, 40]";
    assert_eq!(
        count(&ballots, terms, "method = 'equal_shares'").unwrap().leaders,
        [[1, 2], [1, 3]]
    );
    assert_eq!(count(&ballots, terms, "budget = 99").unwrap().leaders, [[1, 2], [1, 3]]);
    assert_eq!(count(&ballots, terms, "budget = 89").unwrap().leaders[1], [1]);
    let thirds = [("1", "1"), ("1", "1+2"), ("1", "1+3")];
    for (cost, funded) in [("100", &[1][..]), ("100.01", &[])] {
        let terms = format!("budget = 100\ncosts = [{cost}, 99, 99]");
        assert_eq!(
            count(&thirds, &terms, "method = 'equal_shares'").unwrap().leaders[1],
            funded,
            "{cost}"
        );
    }
}

#[test]
fn a_method_that_does_not_fit_is_refused() {
    for (choice, terms, rule, cause) in [
        ("1+2", "", "method = 'stv'", "expected ranked polls"),
        ("1>2", "", "method = 'equal_shares'", "expected polls with a budget"),
        ("1>2", "", "budget = 5", "for `budget`"),
        ("1>2", "seats = 2", "method = 'run_off'", "one seat, not 2"),
        ("1+2", "budget = 5\ncosts = [1]", "method = 'greedy'", "option 2 has no cost"),
    ] {
        let message = count(&[("1", choice)], terms, rule).unwrap_err();
        assert!(message.contains(cause), "{message}");
    }
}
