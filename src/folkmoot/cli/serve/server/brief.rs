//! Makes the brief on a thread of the server, so that it has the runs of the screen.

use crate::cli::brief::today;
use crate::cli::printing::{self, Browsers, PRINTED_FILES};
use folkmoot_runs::folder::write_outputs;
use folkmoot_workbench::brief::Brief;
use folkmoot_workbench::rejection::Rejection;
use folkmoot_workbench::results::Runner;
use folkmoot_workbench::take_home::Setup;
use serde_json::{Value, json};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};

pub(super) const PAGE: &str = "brief.html";
pub(super) const PDF: &str = PRINTED_FILES[0];

/// The tables that `folkmoot brief` writes beside its page, which would not belong to this one.
const TABLES: [&str; 2] = ["authority.csv", "say.csv"];

/// Writes the brief into the folder `out`, and returns the job's last status.
pub(super) fn run(
    mut status: Value,
    setup: &Setup,
    runner: &Runner,
    out: &Path,
    stop: &AtomicBool,
) -> Value {
    match write(setup, runner, out, stop) {
        Ok(brief) => {
            status["state"] = "done".into();
            status["page"] = json!(brief);
            status["has_pdf"] = out.join(PDF).is_file().into();
        }
        Err(_) if stop.load(Ordering::Relaxed) => status["state"] = "cancelled".into(),
        Err(Rejection(_, why)) => {
            status["state"] = "failed".into();
            status["messages"] = why.into();
        }
    }
    status
}

fn write(
    setup: &Setup,
    runner: &Runner,
    out: &Path,
    stop: &AtomicBool,
) -> Result<Brief, Rejection> {
    let browsers = Browsers::from_environment()?;
    let brief = Brief::make(setup, runner, &today()?, stop)?;

    // An empty content removes the file of an earlier brief.
    let mut files = vec![(PAGE, brief.html.clone().into_bytes())];
    files.extend(PRINTED_FILES.into_iter().chain(TABLES).map(|name| (name, Vec::new())));
    write_outputs(out, &files, true)?;

    printing::print(&browsers, &out.join(PAGE))?;
    Ok(brief)
}
