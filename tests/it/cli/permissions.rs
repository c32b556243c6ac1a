//! Files and folders that the user may not read or write. Nothing is forbidden to root, so as root
//! these tests start the program under another user id. They read no file of the project, because
//! the gate also runs them as that user.

use crate::runs::folders::assert_answers_without_writing;
use crate::support::{Place, code, stderr};
use expect_test::expect;
use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::{PermissionsExt, chown};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

/// The user and group id of `nobody`.
const NOBODY: u32 = 65_534;

const EXPERIMENT: &str = "schema = 1\nquestion = '?'\nscenario = 'small.toml'\nreplicates = 6\nset.horizon = '30 days'\n\
    [levers]\n'decisions.operational.route.review.optimistic.window' = ['24 hours', '7 days']\n";

/// An ordinary user, who owns a folder with `small.toml` and `what.toml`.
struct User {
    place: Place,
    program: PathBuf,
    /// `None` if the tests themselves run as an ordinary user.
    id: Option<u32>,
}

impl User {
    fn new() -> User {
        let program = crate::support::program().to_owned();
        let user = if rustix::process::geteuid().is_root() {
            // Both `TMPDIR` and the build folder may be closed to other users.
            let place = Place::within(Path::new("/tmp"));
            let copy = place.path("folkmoot");
            // Another process copies it: a file cannot be executed while a fork of this one holds
            // it open for writing.
            let copied =
                Command::new("install").args(["-m", "755"]).args([&program, &copy]).status();
            assert!(copied.expect("there is `install`").success());
            User { place, program: copy, id: Some(NOBODY) }
        } else {
            User { place: Place::new(), program, id: None }
        };
        user.place.write("what.toml", EXPERIMENT);
        for (name, mode) in [("", 0o700), ("small.toml", 0o600), ("what.toml", 0o600)] {
            user.owns(name, mode);
        }
        user
    }

    fn owns(&self, name: &str, mode: u32) {
        chown(self.place.path(name), self.id, self.id).expect("the owner can be set");
        fs::set_permissions(self.place.path(name), fs::Permissions::from_mode(mode))
            .expect("the mode can be set");
    }

    fn folkmoot(&self, args: &[&str]) -> Output {
        let mut command = self.place.command_of(&self.program, args);
        if let Some(id) = self.id {
            command.uid(id).gid(id);
        }
        command.output().expect("the program starts")
    }
}

#[test]
fn a_folder_that_may_not_be_written_is_said_to_be_so() {
    let user = User::new();
    fs::create_dir(user.place.path("locked")).expect("a folder can be made");
    user.owns("locked", 0o555);
    for [subcommand, file] in [["run", "small.toml"], ["sweep", "what.toml"]] {
        let output = user.folkmoot(&[subcommand, file, "--out", "locked"]);
        expect![[r#"
            error: could not lock: Permission denied (os error 13)
              --> locked
            hint: no file is half-written; check disk space and permissions, then repeat the command (with `--resume`, if it has that option)
        "#]]
        .assert_eq(&stderr(&output));
        assert_eq!(code(&output), 1);
    }
}

#[test]
fn a_folder_that_may_not_be_written_still_answers() {
    let user = User::new();
    let done = user.folkmoot(&["sweep", "what.toml", "--out", "swept"]);
    assert_eq!(code(&done), 0, "{}", stderr(&done));
    user.owns("swept", 0o555);
    assert_answers_without_writing(|args| user.folkmoot(args));
    user.owns("swept", 0o755);
}

#[test]
fn a_scenario_that_may_not_be_read_is_said_to_be_so() {
    let user = User::new();
    user.owns("small.toml", 0o200);
    let output = user.folkmoot(&["run", "small.toml"]);
    assert!(
        code(&output) == 2 && stderr(&output).contains("found one without read permission"),
        "{}",
        stderr(&output)
    );
}

#[test]
fn a_read_only_scenario_is_not_edited() {
    let user = User::new();
    user.owns("small.toml", 0o400);
    let output = user.folkmoot(&["edit", "small.toml", "--set", "horizon=30 days"]);
    assert!(
        code(&output) == 2 && stderr(&output).contains("a read-only file"),
        "{}",
        stderr(&output)
    );
}

/// Returns the mode of each file in a folder and in its `plots`.
fn modes(user: &User, folder: &str) -> BTreeMap<String, u32> {
    let mut modes = BTreeMap::new();
    for folder in [folder.to_owned(), format!("{folder}/plots")] {
        for entry in fs::read_dir(user.place.path(&folder)).into_iter().flatten().flatten() {
            let name = format!("{folder}/{}", entry.file_name().to_string_lossy());
            let found = entry.metadata().expect("the file is there");
            if found.is_file() {
                modes.insert(name, found.permissions().mode() & 0o777);
            }
        }
    }
    modes
}

#[test]
fn replaced_results_keep_their_permissions() {
    let user = User::new();
    for command in ["run small.toml", "sweep what.toml"] {
        let folder = &command[..3];
        let start = |options: &str| {
            let line = format!("{command} --out {folder} {options}");
            let done = user.folkmoot(&line.split(' ').collect::<Vec<_>>());
            assert_eq!(code(&done), 0, "{}", stderr(&done));
        };
        start("--replicates 2");

        for (at, options) in
            ["--replicates 2 --force", "--replicates 3 --resume"].iter().enumerate()
        {
            let mut expected = modes(&user, folder);
            let choices = [0o600, 0o640, 0o664].into_iter().cycle().skip(at);
            for ((name, mode), chosen) in expected.iter_mut().zip(choices) {
                *mode = chosen;
                user.owns(name, chosen);
            }
            start(options);
            assert_eq!(modes(&user, folder), expected, "{command} {options}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_private_stress_test_stays_private() {
    let user = User::new();
    let start = || {
        let line = "stress small.toml --replicates 10 --plots none --out out --force";
        let done = user.folkmoot(&line.split(' ').collect::<Vec<_>>());
        assert_eq!(code(&done), 0, "{}", stderr(&done));
        modes(&user, "out")
    };

    let first = start();
    assert!(first.contains_key("out/changes.csv"));
    first.keys().for_each(|name| user.owns(name, 0o600));
    assert_eq!(start(), first.into_keys().map(|name| (name, 0o600)).collect());
}
