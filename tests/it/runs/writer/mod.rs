//! Files that belong together are written completely or not at all, also by several commands at
//! once.

mod steps;

use crate::support::{Place, assert_same, code, stderr, stdout};
use folkmoot_runs::folder::{Existing, Writer};
use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::process::{Child, Output};

/// The content of each file below a folder.
type Files = BTreeMap<String, Vec<u8>>;

const FIT_OLD: &str = "fit old --out out/ours.toml --draws 100 --threads 1";
const FIT_NEW: &str = "fit new --out out/ours.toml --draws 100 --threads 1";

/// Returns a folder with the exports of two organisations, and their records `old` and `new`. Only
/// the first has a register.
fn two_records() -> Place {
    let place = Place::new();
    for (name, voters) in
        [("old.csv", ["North,yes,1", "South,no,2"]), ("new.csv", ["East,yes,300", "West,no,200"])]
    {
        let ballots = (1..=12).flat_map(|motion| {
            voters.iter().take(1 + motion % 2).map(move |it| format!("M{motion},{it}\n"))
        });
        place.write(name, format!("proposal,voter,choice,weight\n{}", ballots.collect::<String>()));
    }
    place.write("register.csv", "voter,weight\nNorth,1\nSouth,2\n");
    works(&place, "import old.csv register.csv --out old");
    works(&place, "import new.csv --out new");
    place
}

fn spawn(place: &Place, line: &str) -> Child {
    place.spawn(&line.split(' ').collect::<Vec<_>>())
}

fn run(place: &Place, line: &str) -> Output {
    spawn(place, line).wait_with_output().expect("it ends")
}

#[track_caller]
fn works(place: &Place, line: &str) -> Output {
    let done = run(place, line);
    assert_eq!(code(&done), 0, "{line}: {}", stderr(&done));
    done
}

fn at_once<const N: usize>(place: &Place, lines: [&str; N]) -> [Output; N] {
    lines.map(|line| spawn(place, line)).map(|child| child.wait_with_output().expect("it ends"))
}

#[test]
fn a_fit_that_meets_a_full_disk_leaves_both_old_files() {
    let place = two_records();
    works(&place, FIT_OLD);
    let before = place.results("out");
    assert!(before["ours_voters.csv"].len() < 512 && before["ours.toml"].len() > 1024);
    let done = place.shell(&format!("trap '' XFSZ; ulimit -f 1; exec folkmoot {FIT_NEW} --force"));
    assert_eq!(code(&done), 1, "{}", stderr(&done));
    assert_same(&place.results("out"), &before);
}

#[test]
fn the_register_of_an_earlier_record_is_removed_or_set_aside() {
    for (case, is_kept) in [("unchanged", false), ("edited", true), ("copied", true)] {
        let place = two_records();
        match case {
            "edited" => {
                place.write("old/holders.csv", "voter,weight\nNorth,1\nSouth,2\nCentre,1\n")
            }
            "copied" => fs::remove_file(place.path("old/.written")).unwrap(),
            _ => {}
        }
        let register = place.read("old/holders.csv");
        let done = works(&place, "import new.csv --out old --force");
        assert!(!place.path("old/holders.csv").exists(), "{case}");
        assert_eq!(stderr(&done).contains("kept: old/holders.kept.csv"), is_kept, "{case}");
        assert_eq!(
            fs::read_to_string(place.path("old/holders.kept.csv")).ok(),
            is_kept.then_some(register),
            "{case}"
        );
    }
}

#[test]
#[cfg(feature = "plots")]
fn the_plots_of_an_earlier_comparison_go_with_it() {
    let place = Place::new();
    for label in ["first", "second"] {
        works(
            &place,
            &format!(
                "compare small.toml --with {label}:people.core.count=5 --replicates 2 --out out --force"
            ),
        );
    }
    let names: Vec<_> = place.results("out").into_keys().collect();
    assert!(
        names.iter().any(|name| name.contains("second"))
            && !names.iter().any(|name| name.contains("first")),
        "{names:?}"
    );
}

#[test]
#[ignore = "gate"]
fn edits_at_once_are_all_made() {
    let place = Place::new();
    let original = place.read("small.toml");
    symlink("small.toml", place.path("link.toml")).unwrap();
    for _ in 0..10 {
        place.write("small.toml", &original);
        let done = at_once(
            &place,
            ["edit small.toml --set seed=11", "edit link.toml --set replicates=33"],
        );
        assert_eq!(done.each_ref().map(code), [0, 0]);
        let scenario = folkmoot_engine::scenario::Scenario::load(place.path("small.toml")).unwrap();
        assert_eq!((scenario.seed, scenario.replicates), (11, 33));
    }
    assert_eq!(place.results("").into_keys().collect::<Vec<_>>(), ["link.toml", "small.toml"]);
}

#[test]
#[ignore = "gate"]
fn of_two_commands_at_once_only_one_writes_new_files() {
    let place = two_records();
    for lines in
        [["import old.csv register.csv --out out", "import new.csv --out out"], [FIT_OLD, FIT_NEW]]
    {
        let alone = lines.map(|line| {
            works(&place, line);
            let files = place.results("out");
            fs::remove_dir_all(place.path("out")).unwrap();
            files
        });
        for _ in 0..5 {
            let done = at_once(&place, lines);
            let winner = usize::from(code(&done[0]) != 0);
            assert_eq!([code(&done[winner]), code(&done[1 - winner])], [0, 2], "{lines:?}");
            assert_eq!(stdout(&done[1 - winner]), "");
            assert_same(&place.results("out"), &alone[winner]);
            fs::remove_dir_all(place.path("out")).unwrap();
        }
    }
}

#[test]
#[ignore = "gate"]
fn a_record_that_is_replaced_while_it_is_read_is_the_old_or_the_new_one() {
    use folkmoot_records::Record;
    let place = two_records();
    let open = |name: &str| {
        let (record, _) = Record::open(&place.path(name)).unwrap();
        format!("{record:?}").replace(&*place.path(name).to_string_lossy(), "")
    };
    let whole = [open("old"), open("new")];
    let mut n_reads = 0;
    works(&place, "import new.csv --out out");
    for line in
        ["import old.csv register.csv --out out --force", "import new.csv --out out --force"]
            .repeat(10)
    {
        let mut import = spawn(&place, line);
        while import.try_wait().unwrap().is_none() {
            assert!(whole.contains(&open("out")));
            n_reads += 1;
        }
        assert!(import.wait().unwrap().success());
    }
    assert!(n_reads > 20);
}

#[test]
fn a_replaced_file_keeps_its_permissions_and_no_folder_or_target_of_a_link_is_replaced() {
    let place = two_records();
    works(&place, FIT_OLD);
    let force = format!("{FIT_NEW} --force");
    fs::set_permissions(place.path("out/ours.toml"), fs::Permissions::from_mode(0o600)).unwrap();
    fs::remove_file(place.path("out/ours_voters.csv")).unwrap();
    symlink("../register.csv", place.path("out/ours_voters.csv")).unwrap();
    works(&place, &force);
    assert_eq!(
        fs::metadata(place.path("out/ours.toml")).unwrap().permissions().mode() & 0o777,
        0o600
    );
    assert!(
        place.read("register.csv").contains("North")
            && place.read("out/ours_voters.csv").contains("East")
    );
    fs::remove_file(place.path("out/ours_voters.csv")).unwrap();
    fs::create_dir(place.path("out/ours_voters.csv")).unwrap();
    place.write("out/ours_voters.csv/notes", "mine");
    let before = place.results("out");
    assert_eq!(code(&run(&place, &force)), 1);
    assert_same(&place.results("out"), &before);
}

#[test]
fn a_write_that_fails_among_its_renames_is_taken_back() {
    let place = Place::new();
    ["a.csv", "b.csv", "c.csv"].iter().for_each(|name| place.write(name, name));
    let before = place.results("");
    let mut writer = Writer::lock(&place.path("")).unwrap();
    // The first file is placed last, and a file is in the way of its folder.
    writer.put("small.toml/first.csv", b"new", Existing::Remove).unwrap();
    for (name, existing) in
        [("a.csv", Existing::Remove), ("b.csv", Existing::Overwrite), ("c.csv", Existing::SetAside)]
    {
        writer.put(name, b"new", existing).unwrap();
    }
    assert!(writer.commit().is_err());
    assert_same(&place.results(""), &before);
}

#[test]
fn a_journal_that_leads_out_of_its_folder_is_refused() {
    let place = two_records();
    symlink("..", place.path("old/up")).unwrap();
    fs::create_dir(place.path("old/.folkmoot.tmp")).unwrap();
    place.write("old/.folkmoot.tmp/old-0", "foreign");
    for name in ["../planted", "up/planted"] {
        place.write(
            "old/.folkmoot.tmp/journal.json",
            format!(r#"[{{"name":"{name}","hash":null,"old":"removed"}}]"#),
        );
        assert_eq!(code(&run(&place, "import new.csv --out old --force")), 2);
        assert!(!place.path("planted").exists());
    }
}
