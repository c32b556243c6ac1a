//! `--supervised`: lets another program follow a long command and cancel it, without leaving an
//! orphan if that program dies.

use crate::cli::messages;
use crate::cli::signals::STOP;
use indicatif::ProgressBar;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

static IS_SUPERVISED: AtomicBool = AtomicBool::new(false);

const REPORT_INTERVAL: Duration = Duration::from_millis(200);

/// The option of commands that another program may run as a job.
#[derive(clap::Args)]
pub(crate) struct SupervisorArgs {
    /// For other programs: run at low priority, print progress as {done, total} and answers as
    /// {cards, list} lines on standard error, and stop when standard input closes
    #[arg(long)]
    supervised: bool,
}

impl SupervisorArgs {
    /// Applies the option. Call it before starting threads, which inherit the priority.
    pub(crate) fn start(&self) {
        if !self.supervised {
            return;
        }
        // The call fails if the priority is already lower.
        #[cfg(unix)]
        let _ = rustix::process::setpriority_process(None, 10);
        report_to_parent();
    }
}

/// Reports progress from now on, and stops the command when standard input closes.
pub(crate) fn report_to_parent() {
    IS_SUPERVISED.store(true, Ordering::Relaxed);
    std::thread::spawn(|| {
        let _ = std::io::copy(&mut std::io::stdin(), &mut std::io::sink());
        STOP.store(true, Ordering::Relaxed);
    });
}

/// Reports answers that a page can show as cards, in place of any earlier ones on this topic, if
/// the command is supervised.
pub(crate) fn report_cards(topic: &str, list: serde_json::Value) {
    if IS_SUPERVISED.load(Ordering::Relaxed) {
        messages::say_json(&serde_json::json!({ "cards": topic, "list": list }));
    }
}

/// Reports the position of a bar until it is finished, if the command is supervised.
pub(crate) fn follow(bar: &ProgressBar) {
    if !IS_SUPERVISED.load(Ordering::Relaxed) {
        return;
    }
    let bar = bar.clone();
    std::thread::spawn(move || {
        while !bar.is_finished() {
            messages::say_json(
                &serde_json::json!({ "done": bar.position(), "total": bar.length() }),
            );
            std::thread::sleep(REPORT_INTERVAL);
        }
    });
}
