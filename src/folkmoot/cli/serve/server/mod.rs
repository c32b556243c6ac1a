//! The workbench: a local web page on which people edit a scenario and watch the results change.
//!
//! ```text
//!   page --POST--> http --> api
//!     api --> session (texts, undo, save) --> editor (map, what-ifs) --+
//!     api --> results (trials, on a thread) ---------------------------+--> board --stream--> page
//!     api --> jobs (child processes) ----------------------------------+
//! ```
//!
//! The requests, `session`, `editor` and `results` are in the crate `folkmoot-workbench`, and
//! compute every number and sentence. This module gives them a server, threads and an `autosave`;
//! that crate's `page` only lays out.

mod api;
mod autosave;
mod board;
mod brief;
mod folder;
mod http;
mod jobs;
mod start;
mod worker;

use crate::cli::run_options::{STOP, install_handlers};
use crate::cli::{Failure, messages};
use api::Workbench;
use folkmoot_runs::error::Error;
use std::net::{Ipv4Addr, TcpListener};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

/// How often the open file and the stop signal are checked.
const POLL_INTERVAL: Duration = Duration::from_millis(250);

/// Serves a file or a folder until a signal stops the program. Port 0 stands for any free one.
///
/// # Errors
/// When the path cannot be opened or the port is in use.
pub(crate) fn run(
    path: &Path,
    port: u16,
    opens_browser: bool,
    threads: usize,
) -> Result<(), Failure> {
    let program =
        crate::cli::embedding::program().map_err(Error::io("find", Path::new("folkmoot")))?;
    let file = folder::enter(path)?;
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map_err(|error| {
        Failure::wrong(
            "--port",
            &format!("{port} ({error})"),
            "a free port",
            "choose another, or omit --port to use any",
        )
    })?;

    install_handlers();
    let workbench = Arc::new(Workbench::new(program, threads));
    if let Some(file) = file {
        let answer = workbench.open_file(&file, "")?;
        answer["notice"].as_str().filter(|it| !it.is_empty()).into_iter().for_each(messages::say);
        workbench.app.host.board.publish("opened", &answer);
    }

    let link =
        http::start(listener, workbench.clone()).map_err(Error::io("start the server in", path))?;
    messages::print(&format!("{link}\n"))?;
    if opens_browser {
        open_in_browser(&link);
    }
    messages::say(
        "The workbench is running. If no browser shows it, open the link above. Press Ctrl-C to stop.",
    );

    while !STOP.load(Ordering::Relaxed) {
        std::thread::sleep(POLL_INTERVAL);
        workbench.app.check_file();
    }
    workbench.jobs.stop_and_wait();
    if let Some(last_words) = workbench.finish_autosave() {
        messages::say(&last_words);
    }
    Ok(())
}

/// Starts the system's opener. If there is none, the user still has the link.
fn open_in_browser(link: &str) {
    let (program, options): (_, &[&str]) = match std::env::consts::OS {
        "macos" => ("open", &[]),
        "windows" => ("rundll32", &["url.dll,FileProtocolHandler"]),
        _ => ("xdg-open", &[]),
    };
    let mut command = Command::new(program);
    command
        .args(options)
        .arg(link)
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(Stdio::null());
    // Ctrl-C must not close a browser that the opener has started.
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(&mut command, 0);
    std::thread::spawn(move || command.status());
}
