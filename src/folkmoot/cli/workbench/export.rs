//! The files that the page offers for download.

use super::jobs::{JobKind, job_folder};
use super::rejection::Rejection;
use super::results::MAX_TRIALS;
use super::session::Pair;
use crate::cli::explain::render_markdown;
use crate::cli::run_options::STOP;
use crate::error::Error;
use crate::experiment::brief::{Row, Trials};
use crate::folder::csv_table;
use crate::story::constitution::chapters;

#[derive(Clone, Copy, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Format {
    Scenario,
    /// Numbered articles, as `explain --markdown` prints them.
    Rules,
    Trials,
    BriefHtml,
    BriefPdf,
}

pub fn download(format: Format, pair: &Pair, threads: usize) -> Result<Vec<u8>, Rejection> {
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
        Format::Rules => Ok(render_markdown(&draft.scenario, &chapters(&draft.scenario)).into_bytes()),
        Format::Trials => trials_csv(pair, threads),
        Format::BriefHtml => brief("brief.html"),
        Format::BriefPdf => brief("brief.pdf"),
    }
}

/// Returns one row per replicate and rule set, with the criteria of the results table.
fn trials_csv(pair: &Pair, threads: usize) -> Result<Vec<u8>, Rejection> {
    let mut rows = vec![Vec::from_iter(
        ["rule_set", "replicate"].into_iter().chain(Row::EVERY.iter().map(|row| row.id())).map(str::to_owned),
    )];
    for (name, scenario) in ["baseline", "draft"].into_iter().zip(pair.scenarios()) {
        let trials = Trials::run(std::slice::from_ref(scenario), 0..MAX_TRIALS as u64, threads, &STOP)?.unwrap_or_default();
        rows.extend((0..trials.n()).map(|at| {
            let values =
                Row::EVERY.iter().map(|row| trials.value(0, at, *row).map_or_else(String::new, |value| value.to_string()));
            [name.to_owned(), at.to_string()].into_iter().chain(values).collect()
        }));
    }
    Ok(csv_table(rows))
}
