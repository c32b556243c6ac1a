//! The workbench and the meeting view as one HTML file: for `serve`, `brief` and `check`.

use super::library::library_with_texts;
use super::run_options::STOP;
use super::terminal::environment_variable;
use super::variant::Alternative;
use super::{Failure, run_options};
use folkmoot_engine::scenario::{Problem, Problems, Scenario, portable, unreadable};
use folkmoot_scenario_file::input::{Limit, decode};
use folkmoot_workbench::edit::{TextFile, apply};
use folkmoot_workbench::editor::MAX_NAMED_PROPOSALS;
use folkmoot_workbench::page_files::FILES;
use folkmoot_workbench::rejection::Rejection;
use folkmoot_workbench::results::MAX_TRIALS;
use folkmoot_workbench::take_home::{Extent, Page, Setup, Shell, check_size, read_page};
use std::io;
use std::path::Path;
use std::sync::OnceLock;
use std::sync::atomic::Ordering;

/// The WebAssembly module, compressed with gzip; empty if the build has none.
const BUILT_ENGINE: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/engine.wasm.gz"));

const ENGINE_VARIABLE: &str = "FOLKMOOT_WEB_ENGINE";

/// The WebAssembly module that `FOLKMOOT_WEB_ENGINE` names at run time. It replaces the built-in
/// module.
static GIVEN_ENGINE: OnceLock<Vec<u8>> = OnceLock::new();

/// Reads the WebAssembly module that `FOLKMOOT_WEB_ENGINE` names, if the variable is set.
///
/// # Errors
/// When the file cannot be read or is not compressed with gzip.
pub(crate) fn load_engine() -> Result<(), Failure> {
    const GZIP_MAGIC: [u8; 2] = [0x1f, 0x8b];
    let Some(path) = environment_variable(ENGINE_VARIABLE) else { return Ok(()) };

    let bytes = Limit::STORED.read(Path::new(&path)).unwrap_or_default();
    if !bytes.starts_with(&GZIP_MAGIC) {
        return Err(Failure::wrong(
            ENGINE_VARIABLE,
            &format!("`{}`", path.to_string_lossy()),
            "the path that `src/web/build.sh` prints",
            "run that script again, or unset the variable",
        ));
    }
    GIVEN_ENGINE.get_or_init(|| bytes);
    Ok(())
}

pub(crate) fn engine() -> &'static [u8] {
    GIVEN_ENGINE.get().map_or(BUILT_ENGINE, Vec::as_slice)
}

pub(crate) fn shell() -> Shell {
    let with_ending =
        |ending| FILES.iter().copied().filter(move |(name, _)| name.ends_with(ending));
    // `offline.js` takes the place of the server.
    let modules = with_ending(".js").map(|(name, text)| {
        (name, if name == "api.js" { "export * from './offline.js'" } else { text })
    });
    let style: String = with_ending(".css").map(|(_, text)| text).collect();
    Shell::new(&style, &modules.collect::<Vec<_>>(), engine(), &library_with_texts)
}

/// Returns the meeting of a saved page.
///
/// # Errors
/// When the file cannot be read, has no meeting, or has one of a later format.
pub(crate) fn read(path: &Path) -> Result<Setup, Failure> {
    let name = path.display().to_string();
    let text = Limit::STORED.read(path).and_then(|bytes| {
        decode(bytes).map_err(|found| io::Error::new(io::ErrorKind::InvalidData, found))
    });
    let html = text.map_err(|error| Problems::from(unreadable(&name, &error)))?.text;
    let setup = read_page(&name, &html)?;
    setup.notice().map_err(|rejection| failure(&name, rejection))?;
    Ok(setup)
}

/// Turns the workbench's sentence about some rules into the error of a command.
pub(crate) fn failure(place: &str, Rejection(_, message): Rejection) -> Failure {
    if STOP.load(Ordering::Relaxed) {
        run_options::nothing_written()
    } else {
        Problems::from(Problem::of_file(place, message)).into()
    }
}

/// Returns the page for rule sets of the command line: the present rules first, then the proposal.
///
/// # Errors
/// When there are too many rule sets or runs, or it is interrupted.
pub(crate) fn of_variants(
    variants: &[Alternative],
    extent: Extent,
    threads: usize,
) -> Result<Page, Failure> {
    if variants.len() > 1 + MAX_NAMED_PROPOSALS {
        let found = format!("{} rule sets", variants.len());
        let hint = "leave some out, or omit --interactive";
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
    if extent.is_interactive {
        let scenarios: Vec<&Scenario> = variants.iter().map(|it| &it.scenario).collect();
        check_size(&scenarios).map_err(|rejection| failure(&variants[0].label, rejection))?;
    }

    load_engine()?;
    let texts = variants.iter().map(own_text).collect::<Result<Vec<String>, _>>()?;
    let others = variants.iter().map(Alternative::title).zip(texts.clone()).skip(1);
    let setup = Setup::new([&texts[0], texts.get(1).unwrap_or(&texts[0])], others.collect());
    run_options::install_handlers();
    Page::new(setup, extent, &shell(), threads, &STOP)
        .map_err(|rejection| failure(&variants[0].label, rejection))
}

/// Returns the author's text with the edits, and with its tables of members written out.
fn own_text(variant: &Alternative) -> Result<String, Problems> {
    let (path, edits) = variant.source();
    let text = apply(&path.display().to_string(), &TextFile::read(path)?.text, &edits)?;
    Ok(portable(&text, &variant.scenario.resolved))
}
