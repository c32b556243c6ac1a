//! Finds a browser that can print without a window, and runs it under a time limit.

use crate::cli::signals::STOP;
use crate::cli::{Failure, terminal::environment_variable};
use folkmoot_runs::Stopwatch;
use std::env::consts::OS;
use std::ffi::OsString;
use std::io;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::atomic::Ordering;
use std::time::Duration;

/// The environment variable that names the one browser to use, or `none`.
pub(crate) const BROWSER_VARIABLE: &str = "FOLKMOOT_BROWSER";

/// The environment variable that sets the time limit of one call of the browser, in seconds.
const TIMEOUT_ENV_VAR: &str = "FOLKMOOT_BROWSER_TIMEOUT";

const DEFAULT_TIMEOUT: Duration = Duration::from_secs(30);

/// Programs that are looked for on the `PATH`.
const BROWSER_NAMES: [&str; 7] = [
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
    "chrome",
    "microsoft-edge",
    "msedge",
];

/// The browsers to try, in order.
pub(crate) struct Browsers {
    /// Names on the `PATH`, or paths.
    pub programs: Vec<PathBuf>,
    /// Whether the user chose the program, so that its absence deserves a warning.
    pub is_chosen: bool,
    timeout: Duration,
}

/// Why a call of a browser gave no file.
#[derive(Debug, thiserror::Error)]
pub(crate) enum BrowserError {
    /// The browser could not be started.
    #[error("could not be started: {0}")]
    NotStarted(io::Error),
    /// The browser exited with an error.
    #[error("failed ({0})")]
    Failed(ExitStatus),
    /// The browser was killed after this time limit.
    #[error("did not finish within {} s ({TIMEOUT_ENV_VAR} sets the limit)", .0.as_secs_f64())]
    TimedOut(Duration),
    /// The browser exited successfully without writing the file.
    #[error("wrote no file")]
    NoOutput,
    /// The user stopped Folkmoot.
    #[error("was interrupted")]
    Interrupted,
}

impl Browsers {
    /// Reads the choice of browser and the time limit from the environment.
    ///
    /// # Errors
    /// When the time limit is not a positive number.
    pub(crate) fn from_environment() -> Result<Browsers, Failure> {
        let timeout =
            environment_variable(TIMEOUT_ENV_VAR).map_or(Ok(DEFAULT_TIMEOUT), |text| {
                let text = text.to_string_lossy();
                let wrong = |_| {
                    Failure::wrong(
                        TIMEOUT_ENV_VAR,
                        &format!("`{text}`"),
                        "seconds above 0",
                        "write a number such as `30`",
                    )
                };
                crate::cli::run_options::parse_seconds(&text).map_err(wrong)
            })?;

        let chosen = environment_variable(BROWSER_VARIABLE);
        let programs = match &chosen {
            Some(program) if program == "none" => Vec::new(),
            Some(program) => vec![program.into()],
            None => {
                [BROWSER_NAMES.map(PathBuf::from).to_vec(), install_paths(OS, environment_variable)]
                    .concat()
            }
        };
        Ok(Browsers { programs, is_chosen: chosen.is_some(), timeout })
    }

    /// Runs a browser without a window and waits for it to end.
    ///
    /// # Errors
    /// When it does not start, fails, exceeds the time limit or is interrupted. It is no longer
    /// running then.
    pub(crate) fn run(&self, program: &Path, args: &[OsString]) -> Result<(), BrowserError> {
        let mut command = Command::new(program);
        command
            .args(common_flags(is_root()))
            .args(args)
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(Stdio::null());
        // A browser is often a script that starts several processes: they share a group, so that
        // all of them can be killed.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);

        let mut child = command.spawn().map_err(BrowserError::NotStarted)?;
        let clock = Stopwatch::start();
        let fault = loop {
            match child.try_wait() {
                Ok(Some(status)) => {
                    return if status.success() {
                        Ok(())
                    } else {
                        Err(BrowserError::Failed(status))
                    };
                }
                Err(error) => break BrowserError::NotStarted(error),
                Ok(None) if STOP.load(Ordering::Relaxed) => break BrowserError::Interrupted,
                Ok(None) if clock.elapsed() > self.timeout => {
                    break BrowserError::TimedOut(self.timeout);
                }
                Ok(None) => std::thread::sleep(Duration::from_millis(10)),
            }
        };

        kill_process_tree(&mut child);
        Err(fault)
    }
}

/// Returns the places where the installers of Chrome, Chromium and Edge put them on systems that
/// keep them off the `PATH`.
fn install_paths(system: &str, variable: impl Fn(&str) -> Option<OsString>) -> Vec<PathBuf> {
    let (folders, programs): (Vec<PathBuf>, _) = match system {
        "macos" => {
            let home = variable("HOME").map(|home| Path::new(&home).join("Applications"));
            let program = |name| format!("{name}.app/Contents/MacOS/{name}");
            let folders = ["/Applications".into()].into_iter().chain(home).collect();
            (folders, ["Google Chrome", "Chromium", "Microsoft Edge"].map(program))
        }
        "windows" => (
            ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"]
                .into_iter()
                .filter_map(variable)
                .map(PathBuf::from)
                .collect(),
            [(r"Google\Chrome", "chrome"), ("Chromium", "chrome"), (r"Microsoft\Edge", "msedge")]
                .map(|(folder, name)| format!(r"{folder}\Application\{name}.exe")),
        ),
        _ => return Vec::new(),
    };
    programs
        .iter()
        .flat_map(|program| folders.iter().map(move |folder| folder.join(program)))
        .collect()
}

/// Returns the flags of every call. Chromium refuses to run as root with its sandbox; everybody
/// else keeps it.
fn common_flags(is_root: bool) -> impl Iterator<Item = &'static str> {
    ["--headless", "--disable-gpu", "--no-first-run", "--hide-scrollbars"]
        .into_iter()
        .chain(is_root.then_some("--no-sandbox"))
}

#[cfg(unix)]
fn is_root() -> bool {
    rustix::process::geteuid().is_root()
}

#[cfg(not(unix))]
fn is_root() -> bool {
    false
}

/// Kills a browser and, on Unix, the processes that it started. An error means that it has ended
/// already.
fn kill_process_tree(child: &mut Child) {
    #[cfg(unix)]
    let _ = rustix::process::kill_process_group(
        rustix::process::Pid::from_child(child),
        rustix::process::Signal::KILL,
    );
    let _ = child.kill();
    let _ = child.wait();
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_root_gives_up_the_sandbox() {
        assert_eq!(
            [true, false].map(|is_root| common_flags(is_root).any(|flag| flag == "--no-sandbox")),
            [true, false]
        );
    }

    #[test]
    fn chrome_and_edge_are_found_where_macos_and_windows_install_them() {
        for (system, path) in [
            ("macos", "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"),
            ("macos", "HOME/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge"),
            ("windows", "ProgramFiles/Google/Chrome/Application/chrome.exe"),
            ("windows", "LOCALAPPDATA/Google/Chrome/Application/chrome.exe"),
            ("windows", "ProgramFiles(x86)/Microsoft/Edge/Application/msedge.exe"),
        ] {
            let found = install_paths(system, |name| Some(name.into()));
            assert!(
                found.iter().any(|found| found.to_string_lossy().replace('\\', "/") == path),
                "{path}"
            );
        }
    }
}
