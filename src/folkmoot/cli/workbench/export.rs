//! The files that the page offers for download.

use super::jobs::{JobKind, job_folder};
use crate::cli::explain::render_markdown;
use crate::cli::run_options::STOP;
use crate::cli::take_home;
use crate::error::Error;
use crate::story::constitution::chapters;
use folkmoot_workbench::rejection::Rejection;
use folkmoot_workbench::results::trials_csv;
use folkmoot_workbench::session::Pair;
use folkmoot_workbench::take_home::Setup;

#[derive(Clone, Copy, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Format {
    Scenario,
    /// Numbered articles, as `explain --markdown` prints them.
    Rules,
    Trials,
    BriefHtml,
    BriefPdf,
    TakeHome,
}

/// Takes the rule sets without the events and with them.
pub(crate) fn download(
    format: Format,
    [pair, staged]: [&Pair; 2],
    setup: Setup,
    threads: usize,
) -> Result<Vec<u8>, Rejection> {
    let draft = &pair.sides[1];
    let brief = |name: &str| {
        let path = job_folder(JobKind::Brief, pair)?.join(name);
        if !super::folder::contains(&path) || !path.is_file() {
            return Err(Rejection::invalid("Make the brief first."));
        }
        Ok(std::fs::read(&path).map_err(Error::io("read", &path))?)
    };
    match format {
        Format::Scenario => Ok(draft.text.clone().into_bytes()),
        Format::Rules => {
            Ok(render_markdown(&draft.scenario, &chapters(&draft.scenario)).into_bytes())
        }
        Format::Trials => trials_csv(staged, threads, &STOP),
        Format::TakeHome => Ok(take_home::write(setup, take_home::USUAL, threads)?.1.into_bytes()),
        Format::BriefHtml => brief("brief.html"),
        Format::BriefPdf => brief("brief.pdf"),
    }
}
