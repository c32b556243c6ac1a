//! `folkmoot serve`: opens the workbench in a browser.

#[cfg(feature = "serve")]
mod server;

use super::Failure;
use std::num::NonZeroUsize;
use std::path::PathBuf;

const EXAMPLES: &str = "\
Examples:
  folkmoot serve                    describe an organisation, or choose an example or a file
  folkmoot serve partnership.toml   open a scenario
  folkmoot serve meeting.html       continue a saved meeting

The workbench runs until you press Ctrl-C. It listens on 127.0.0.1 only and needs no internet. It
reads files in the opened folder, and writes only scenarios and `output/` there. It keeps each edit
in `output/workbench/`, and offers to continue that meeting. The printed link works once; when it
has been used, a new one is printed for a further tab.

With --out, nothing is served: the whole workbench is written as one HTML file, which opens on the
given scenario or meeting, or else on the start page. That needs a build with the engine for
browsers.";

/// Change rules in a browser and see the results at once
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// A scenario file, a saved meeting, or a folder of them
    #[arg(value_name = "FILE|DIR", default_value = ".")]
    path: PathBuf,
    /// The port to listen on [default: any free one]
    #[arg(long, value_name = "N")]
    port: Option<u16>,
    /// Print the link without opening a browser
    #[arg(long)]
    no_open: bool,
    /// Write the workbench as one HTML file, instead of serving it
    #[arg(long, value_name = "FILE", conflicts_with_all = ["port", "no_open"])]
    out: Option<PathBuf>,
    /// Overwrite that file
    #[arg(long, requires = "out")]
    force: bool,
    /// Number of threads; does not affect results [default: one per core]
    #[arg(long, value_name = "T")]
    threads: Option<NonZeroUsize>,
}

/// Serves the workbench until a signal stops it.
///
/// # Errors
/// When the path cannot be opened or the port is in use.
#[cfg(feature = "serve")]
pub(crate) fn run(args: &Args) -> Result<(), Failure> {
    let threads = super::run_options::thread_count(args.threads);
    super::take_home::load_engine()?;
    if let Some(out) = &args.out {
        return write_page(args, out, threads);
    }
    server::run(&args.path, args.port.unwrap_or(0), !args.no_open, threads)
}

#[cfg(feature = "serve")]
fn write_page(args: &Args, out: &std::path::Path, threads: usize) -> Result<(), Failure> {
    use super::{messages, run_options, scenario, take_home};
    use folkmoot_workbench::edit::TextFile;
    use folkmoot_workbench::export::USUAL_EXTENT;
    use folkmoot_workbench::take_home::{Page, Setup, check_size, is_page};

    let shell = take_home::shell();
    let name = out.display().to_string();
    if shell.engine.is_empty() {
        let hint = "in a clone, `src/web/build.sh folkmoot.html` builds it and writes the file; `folkmoot brief --interactive` writes a page without it";
        return Err(Failure::wrong("--out", "a build without it", "the engine for browsers", hint));
    }
    if !is_page(out) {
        return Err(Failure::wrong(
            "--out",
            &format!("`{name}`"),
            "a name that ends in `.html`",
            "for example `--out folkmoot.html`",
        ));
    }
    if out.exists() && !args.force {
        return Err(Failure::wrong(
            &name,
            "a file that exists",
            "a new name",
            "choose another, or overwrite it with `--force`",
        ));
    }
    let setup = match &args.path {
        path if path.is_dir() => None,
        path if is_page(path) => Some(take_home::read(path)?),
        path => {
            let scenario = scenario::load(path, &[])?;
            check_size(&[&scenario])
                .map_err(|it| take_home::failure(&path.display().to_string(), it))?;
            let text = folkmoot_engine::scenario::portable(
                &TextFile::read(path)?.text,
                &scenario.resolved,
            );
            Some(Setup::new([&text, &text], Vec::new()))
        }
    };
    run_options::install_handlers();
    let page = setup
        .map(|setup| Page::new(setup, USUAL_EXTENT, &shell, threads, &run_options::STOP))
        .transpose();
    let page =
        page.map_err(|rejection| take_home::failure(&args.path.display().to_string(), rejection))?;
    folkmoot_runs::folder::write_new(
        out,
        page.map_or_else(|| shell.start_page(), |page| page.html).as_bytes(),
    )?;
    messages::print(&format!("{name}\n"))
}

#[cfg(not(feature = "serve"))]
pub(crate) fn run(_: &Args) -> Result<(), Failure> {
    Err(Failure::wrong(
        "serve",
        "a build without it",
        "a build with the workbench",
        "install with the default feature `serve`",
    ))
}
