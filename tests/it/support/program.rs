//! Starts the program under test, and reads its output.

use expect_test::Expect;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};
use std::sync::LazyLock;

/// Returns the absolute path of the program under test. `FOLKMOOT_PROGRAM` names another build than
/// that of the tests, such as `target/release/folkmoot`.
#[expect(clippy::disallowed_methods, reason = "the gate chooses the program")]
pub fn program() -> &'static Path {
    static PROGRAM: LazyLock<PathBuf> = LazyLock::new(|| {
        let chosen = std::env::var_os("FOLKMOOT_PROGRAM");
        let path = chosen.map_or(env!("CARGO_BIN_EXE_folkmoot").into(), PathBuf::from);
        std::path::absolute(path).expect("the path is valid")
    });
    &PROGRAM
}

/// Prepares a command that captures its output, and that depends on neither the user's terminal nor
/// their browser.
pub fn command_of(program: &Path) -> Command {
    let mut command = Command::new(program);
    command.env_remove("NO_COLOR").env_remove("COLUMNS").env("FOLKMOOT_BROWSER", "none");
    command.env("SOURCE_DATE_EPOCH", "1798761600");
    command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
    command
}

/// Prepares a command of the program under test, in the repository.
pub fn command(args: &[&str]) -> Command {
    let mut command = command_of(program());
    command.args(args);
    command
}

/// Runs the program in the repository. A command that writes files belongs in a `Place`.
pub fn folkmoot(args: &[&str]) -> Output {
    command(args).output().expect("the program starts")
}

/// Runs a command that must succeed in the repository, and returns its standard output.
#[track_caller]
pub fn printed(args: &[&str]) -> String {
    succeeded(&folkmoot(args))
}

/// Prepares a shell script in a folder, with the program under test first on the path.
#[expect(clippy::disallowed_methods, reason = "the shell finds the program on the path")]
pub fn script(text: &str, folder: &Path) -> Command {
    let home = program().parent().expect("the program is in a folder");
    assert!(home.join("folkmoot").exists(), "{} has no program `folkmoot`", home.display());
    let path = format!("{}:{}", home.display(), std::env::var("PATH").unwrap_or_default());
    let mut command = command_of(Path::new("sh"));
    command.args(["-c", text]).env("PATH", path).current_dir(folder);
    command
}

/// Runs such a script.
pub fn shell(text: &str, folder: &Path) -> Output {
    script(text, folder).output().expect("there is a shell")
}

/// Returns the standard output of a command that must have succeeded.
#[track_caller]
pub fn succeeded(output: &Output) -> String {
    assert_eq!(code(output), 0, "{}", stderr(output));
    stdout(output)
}

pub fn code(output: &Output) -> i32 {
    output.status.code().unwrap_or(-1)
}

pub fn stdout(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned()
}

pub fn stderr(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

#[track_caller]
pub fn refused(output: &Output, message: &Expect) {
    message.assert_eq(&stderr(output));
    assert_eq!((code(output), stdout(output)), (2, String::new()));
}

/// Kills a child, and returns whether it died of that. One that has ended by itself must have
/// succeeded.
#[must_use = "a test of recovery checks nothing unless a kill arrives in time"]
#[track_caller]
pub fn kill(mut child: Child) -> bool {
    child.kill().expect("it is our child");
    let output = child.wait_with_output().expect("it has ended");
    #[cfg(unix)]
    let was_killed = std::os::unix::process::ExitStatusExt::signal(&output.status) == Some(9);
    #[cfg(not(unix))]
    let was_killed = !output.status.success() && !stderr(&output).contains("error");
    assert!(was_killed || output.status.success(), "{}: {}", output.status, stderr(&output));
    was_killed
}

pub fn signal(name: &str, child: &Child) {
    let sent = Command::new("kill")
        .args(["-s", name, &child.id().to_string()])
        .status()
        .expect("there is `kill`");
    assert!(sent.success());
}
