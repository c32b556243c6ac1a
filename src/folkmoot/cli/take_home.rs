//! The meeting view as one HTML file, for `brief` and for the workbench.

use super::run_options::STOP;
use super::variant::Alternative;
use super::{Failure, run_options};
use crate::scenario::{Problems, portable};
use folkmoot_workbench::edit::{TextFile, apply};
use folkmoot_workbench::editor::MAX_NAMED_PROPOSALS;
use folkmoot_workbench::rejection::Rejection;
use folkmoot_workbench::results::{MAX_TRIALS, TRIALS_BEFORE_CHECK};
use folkmoot_workbench::session::{NamedProposal, Settings};
use folkmoot_workbench::take_home::{Assets, Extent, Page, Setup};
use std::sync::atomic::Ordering;

macro_rules! web {
    ($name:literal) => {
        include_str!(concat!("workbench/web/", $name))
    };
}

/// `offline.js` takes the place of the server.
const ASSETS: Assets = Assets {
    styles: &[web!("base.css"), web!("meeting.css")],
    modules: &[
        ("api.js", web!("offline.js")),
        ("offline.js", "export * from './api.js'"),
        ("dom.js", web!("dom.js")),
        ("figures.js", web!("figures.js")),
        ("home.js", web!("home.js")),
        ("map.js", web!("map.js")),
        ("meeting.js", web!("meeting.js")),
        ("store.js", web!("store.js")),
        ("watch.js", web!("watch.js")),
        ("what_ifs.js", web!("what_ifs.js")),
    ],
    engine: include_bytes!(concat!(env!("OUT_DIR"), "/engine.wasm.gz")),
};

/// What the workbench exports.
pub(crate) const USUAL: Extent =
    Extent { n_runs: TRIALS_BEFORE_CHECK, has_verdicts: true, is_interactive: true };

/// Returns the results of a page, and its file.
pub(crate) fn write(
    setup: Setup,
    extent: Extent,
    threads: usize,
) -> Result<(Page, String), Rejection> {
    let page = Page::new(setup, extent, threads, &STOP)?;
    let html = page.html(&ASSETS)?;
    Ok((page, html))
}

/// As [`write`], for rule sets of the command line: the present rules first, then the proposal.
///
/// # Errors
/// When there are too many rule sets or runs, or it is interrupted.
pub(crate) fn of_variants(
    variants: &[Alternative],
    extent: Extent,
    threads: usize,
) -> Result<(Page, String), Failure> {
    if variants.len() > 1 + MAX_NAMED_PROPOSALS {
        let (found, hint) =
            (format!("{} rule sets", variants.len()), "leave some out, or omit --interactive");
        return Err(Failure::wrong(
            "--interactive",
            &found,
            "the present rules and up to three others",
            hint,
        ));
    }
    if extent.n_runs > MAX_TRIALS {
        let expected = format!("at most {MAX_TRIALS} for this page");
        return Err(Failure::wrong(
            "--replicates",
            &extent.n_runs.to_string(),
            &expected,
            "omit the option",
        ));
    }
    let texts = variants.iter().map(own_text).collect::<Result<Vec<String>, _>>()?;
    let named = |(variant, text): (&Alternative, &String)| NamedProposal {
        name: variant.title(),
        texts: [texts[0].clone(), text.clone()],
    };
    let others = variants.iter().zip(&texts).skip(1).filter(|_| variants.len() > 2);
    let setup = Setup {
        named: others.map(named).collect(),
        texts: [texts[0].clone(), texts.get(1).unwrap_or(&texts[0]).clone()],
        events: Settings::new(),
    };
    run_options::install_handlers();
    write(setup, extent, threads).map_err(|Rejection(_, message)| {
        match STOP.load(Ordering::Relaxed) {
            true => run_options::nothing_written(),
            false => Failure::wrong(
                &variants[0].label,
                &message,
                "rules that can be run",
                "try `folkmoot check`",
            ),
        }
    })
}

/// Returns the author's text with the edits, and with its tables of members written out.
fn own_text(variant: &Alternative) -> Result<String, Problems> {
    let (path, edits) = variant.source();
    let text = apply(&path.display().to_string(), &TextFile::read(path)?.text, &edits)?;
    Ok(portable(&text, &variant.scenario.resolved))
}
