//! The commands that wrote the samples of earlier releases still write every table, with
//! every column.

use super::stored::{V0_2, V0_3, V0_4, V0_5, V0_6, V0_7, release};
use super::stored_formats::EARLIER;
use crate::support::{Place, copy};
use std::fs;

fn header(place: &Place, table: &str) -> Vec<String> {
    let mut reader = csv::Reader::from_path(place.path(table))
        .unwrap_or_else(|error| panic!("{table}: {error}"));
    reader.headers().expect("there is a header").iter().map(str::to_owned).collect()
}

/// Checks that the folder `new` has every table of a stored folder with all its columns in
/// their order, and every key of its manifest.
#[track_caller]
fn assert_has_columns_of(place: &Place, stored: &str) {
    let names = fs::read_dir(place.path(stored))
        .expect("the sample is there")
        .map(|entry| entry.expect("readable").file_name());
    let tables: Vec<_> = names
        .map(|name| name.to_string_lossy().into_owned())
        .filter(|name| name.ends_with(".csv"))
        .collect();
    assert!(!tables.is_empty(), "{stored}");
    for table in tables {
        let [old, mut new] =
            [stored, "new"].map(|folder| header(place, &format!("{folder}/{table}")));
        new.retain(|column| old.contains(column));
        assert_eq!(new, old, "{stored}/{table}");
    }
    if place.path(stored).join("manifest.json").exists() {
        let [old, new] = [stored, "new"].map(|folder| place.manifest(folder));
        old.as_object()
            .expect("an object")
            .keys()
            .for_each(|key| assert!(new.get(key).is_some(), "{stored}: {key}"));
    }
}

/// Runs each command with `--out new`, and compares that with a stored folder.
fn assert_columns_are_kept(commit: &str, cases: &[(&str, &str)]) {
    let place = release(commit);
    for (stored, command) in cases {
        place.exits(&format!("{command} --out new"), if *stored == "gate" { 4 } else { 0 });
        assert_has_columns_of(&place, stored);
        fs::remove_dir_all(place.path("new")).expect("it can be removed");
    }
}

#[test]
#[ignore = "gate"]
fn runs_and_comparisons_keep_their_columns() {
    assert_columns_are_kept(
        EARLIER,
        &[
            ("run", "run partnership.toml --replicates 2 --plots none"),
            ("shock", "run small.toml --series raw --plots none"),
            ("sweep", "sweep w.toml --plots none"),
            ("compare", "compare partnership.toml board_approval.toml --replicates 2 --plots none"),
            ("power", "power small.toml"),
            ("tornado", "sensitivity small.toml --rules --replicates 2 --plots none"),
        ],
    );
}

#[test]
fn runs_and_comparisons_with_verdicts_keep_the_columns_of_0_2() {
    let slow = "slow:decisions.operational.route.board.vote.period=28days";
    assert_columns_are_kept(
        V0_2,
        &[
            ("run", "run small.toml --plots none"),
            ("sweep", "sweep w.toml --plots none"),
            ("compare", &format!("compare ranged.toml --with {slow} --replicates 10 --plots none")),
        ],
    );
}

#[test]
fn runs_with_an_attack_and_tactics_keep_the_columns_of_0_3() {
    let slow = "slow:decisions.purchase.route.council.vote.period=21days";
    assert_columns_are_kept(
        V0_3,
        &[
            ("run", "run new_keys.toml --plots none"),
            ("compare", &format!("compare camps.toml --with {slow} --replicates 10 --plots none")),
            ("tactics", "stress camps.toml --goal tactics --replicates 10 --plots none"),
        ],
    );
}

#[test]
fn runs_and_comparisons_keep_the_columns_of_0_4() {
    assert_columns_are_kept(
        V0_4,
        &[
            ("run", "run new_keys.toml --plots none"),
            ("sweep", "sweep w.toml --plots none"),
            ("compare", "compare matched.toml amended.toml --replicates 10 --plots none"),
        ],
    );
}

#[test]
#[ignore = "gate"]
fn the_power_balance_and_the_lines_keep_the_columns_of_0_5() {
    assert_columns_are_kept(
        V0_5,
        &[
            ("run", "run fund.toml --plots none"),
            ("sweep", "sweep w.toml --honest --plots none"),
            ("compare", "compare fund.toml weaker.toml --replicates 10 --plots none"),
            ("stress", "stress fund.toml --replicates 10 --plots none"),
        ],
    );
}

#[test]
#[ignore = "gate"]
fn the_measures_of_exit_and_the_bounds_of_rings_keep_the_columns_of_0_6() {
    assert_columns_are_kept(
        V0_6,
        &[
            ("run", "run fund.toml --plots none"),
            ("sweep", "sweep sweep/experiment.toml --plots none"),
            ("compare", "compare fund.toml weaker.toml --replicates 10 --plots none"),
            ("stress", "stress fund.toml --replicates 10 --plots none"),
        ],
    );
}

#[test]
#[ignore = "gate"]
fn the_sides_and_the_followed_requests_keep_the_columns_of_0_7() {
    assert_columns_are_kept(
        V0_7,
        &[
            ("run", "run fund.toml --plots none"),
            ("sweep", "sweep linked.toml --plots none"),
            ("compare", "compare fund.toml stricter.toml --replicates 10 --plots none"),
            ("stress", "stress fund.toml --replicates 10 --plots none"),
        ],
    );
}

#[test]
fn analyses_of_new_and_stored_sweeps_keep_their_columns() {
    let place = release(EARLIER);
    let analyse = || {
        place.exits("summarize new", 0);
        place.exits("sensitivity new --plots none", 0);
        place.exits("discover new --where delay_median_days>14 --plots none", 0);
        assert_has_columns_of(&place, "sampled");
    };
    place.exits("sweep sampled.toml --plots none --out new", 0);
    analyse();
    fs::remove_dir_all(place.path("new")).expect("it can be removed");
    copy(&place.path("sampled"), &place.path("new"));
    for derived in ["settings.csv", "contrasts.csv", "sensitivity.csv", "boxes.csv", "peeling.csv"]
    {
        fs::remove_file(place.path("new").join(derived)).expect("it is there");
    }
    analyse();
}

/// `stored_formats` compares the tables of `recount`, cell by cell.
#[test]
fn imported_records_keep_their_columns() {
    let of_both = [
        ("records/record", "import records/votes.csv"),
        (
            "records/minutes",
            "import records/minutes.csv records/motions.csv records/register.csv --map records/minutes.toml",
        ),
        ("records/polls", "import records/snapshot_proposals.json records/snapshot_votes.json"),
    ];
    let governor =
        "import records/VoteCast.csv records/ProposalCreated.csv records/ProposalCanceled.csv";
    assert_columns_are_kept(EARLIER, &[&of_both[..], &[("records/governor", governor)]].concat());
    let newer = [
        ("records/election", "import records/election.blt"),
        ("records/budget", "import records/budget.pb"),
    ];
    assert_columns_are_kept(V0_2, &[&of_both[..], &newer].concat());
}

#[test]
#[ignore = "gate"]
fn briefs_and_gates_keep_their_columns() {
    assert_columns_are_kept(
        EARLIER,
        &[
            (
                "brief",
                "brief small.toml --with slow:decisions.operational.route.board.vote.period=28days --quick --trials 20 --for researchers",
            ),
            (
                "gate",
                "stress small.toml --runs 600 --replicates 20 --moves self_deal,recruit --gate limits.toml --plots none",
            ),
        ],
    );
}

#[test]
#[ignore = "slow"]
fn attack_searches_keep_their_columns() {
    let place = release(V0_2);
    let search = "stress small.toml --runs 600 --replicates 20 --moves self_deal --plots none";
    place.exits(&format!("{search} --out new"), 0);
    assert_has_columns_of(&place, "stress");
    for commit in [EARLIER, V0_3, V0_4] {
        copy(&release(commit).path("stress"), &place.path(commit));
        assert_has_columns_of(&place, commit);
    }
}
