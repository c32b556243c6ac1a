//! The output of a command: text or one line of JSON, and the accompanying tables and plots.
//!
//! ```text
//!   Output::new(args.json, || words, || object)
//!       .file("table.csv", bytes)
//!       .picture("stem", picture)
//!       .deliver(folder, folder)
//! ```

use crate::cli::{Failure, messages, plot_option, result_folders};
use folkmoot_plots::{Picture, Plots};
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::{Terms, refuse_results, write_outputs_on};
use serde::Serialize;
use std::path::Path;

/// A command's text, files and plots, collected before they are printed, written and drawn.
#[must_use]
pub(crate) struct Output<'a> {
    /// What goes to standard output.
    pub text: String,
    files: Vec<(String, Vec<u8>)>,
    plots: Vec<(String, Picture<'a>)>,
    earlier: &'static [&'static str],
    guard: Option<Guard<'a>>,
}

/// A check of the folder that can refuse the write.
type Guard<'a> = Box<dyn Fn() -> Result<(), Error> + 'a>;

impl<'a> Output<'a> {
    /// Creates an output whose text is `words()` or, with `json`, `object()` as one line of JSON.
    pub(crate) fn new<J: Serialize>(
        json: bool,
        words: impl FnOnce() -> String,
        object: impl FnOnce() -> J,
    ) -> Self {
        Self::from_text(if json {
            messages::offer_text(words);
            serde_json::to_string(&object()).expect("numbers and names are JSON") + "\n"
        } else {
            words()
        })
    }

    /// Creates an output with this text, and no files or plots.
    pub(crate) fn from_text(text: String) -> Self {
        Output { text, files: Vec::new(), plots: Vec::new(), earlier: &[], guard: None }
    }

    /// Adds a file to write, such as a table or a page. Empty `bytes` remove an earlier file of
    /// that name.
    pub(crate) fn file(mut self, name: &str, bytes: Vec<u8>) -> Self {
        self.files.push((name.to_owned(), bytes));
        self
    }

    /// Adds a plot, to be written as `plots/STEM.svg` and `.png` as far as `--plots` asks for them.
    pub(crate) fn picture(mut self, stem: &str, picture: Picture<'a>) -> Self {
        self.plots.extend(cfg!(feature = "plots").then(|| (format!("plots/{stem}"), picture)));
        self
    }

    /// Makes saving remove the files of an earlier output whose names begin with one of these
    /// prefixes, unless this output has them too.
    pub(crate) fn superseding(self, earlier: &'static [&'static str]) -> Self {
        Output { earlier, ..self }
    }

    /// Makes saving repeat a check while the folder is locked, since another command may have
    /// written there in the meantime.
    pub(crate) fn guarded(self, check: impl Fn() -> Result<(), Error> + 'a) -> Self {
        Output { guard: Some(Box::new(check)), ..self }
    }

    /// Draws the plots, and returns all files with their names relative to the result folder.
    pub(crate) fn draw(&mut self) -> &[(String, Vec<u8>)] {
        let files = |(stem, picture): (String, Picture)| match plot_option::chosen_plots() {
            // An empty file removes the one from an earlier run.
            Plots::None => {
                ["svg", "png"].map(|extension| (format!("{stem}.{extension}"), Vec::new())).to_vec()
            }
            Plots::Svg | Plots::All => result_folders::plot_files(&stem, picture.draw()),
        };
        self.files.extend(self.plots.drain(..).flat_map(files));
        &self.files
    }

    /// Prints the text.
    ///
    /// # Errors
    /// As [`messages::print`].
    pub(crate) fn print(&self) -> Result<(), Failure> {
        messages::print(&self.text)
    }

    /// Writes the files and plots into `folder`, replacing earlier ones, without printing the text.
    ///
    /// # Errors
    /// When the folder holds the results of a run or a sweep, and when the guard or the disk
    /// refuses; the old files are then still there.
    pub(crate) fn save(&mut self, folder: &Path) -> Result<(), Failure> {
        self.draw();
        let files: Vec<_> =
            self.files.iter().map(|(name, bytes)| (name.as_str(), bytes.as_slice())).collect();

        // A run may have taken the folder since the command chose it.
        let check = || {
            refuse_results(folder)?;
            self.guard.as_ref().map_or(Ok(()), |guard| guard())
        };

        // A search that saves in steps removes some old files before it writes the new ones.
        let original = files.iter().map(|(name, _)| folder.join(name)).find(|it| it.is_file());
        let terms = Terms {
            force: true,
            earlier: self.earlier,
            check: Some(&check),
            original: original.as_deref(),
        };
        let delivery = write_outputs_on(folder, &files, &terms)?;
        result_folders::report_set_aside(&delivery.aside);
        Ok(())
    }

    /// Prints the text, writes the files and plots into `folder`, and tells the user to look at
    /// `entry`.
    ///
    /// # Errors
    /// When nothing can be printed or the disk refuses; the old files are then still there.
    pub(crate) fn deliver(mut self, folder: &Path, entry: &Path) -> Result<(), Failure> {
        // An answer that may still be refused must not be printed first.
        if self.guard.is_none() {
            self.print()?;
        }
        self.save(folder)?;
        if self.guard.is_some() {
            self.print()?;
        }
        messages::say(&format!("results: {}", entry.display()));
        Ok(())
    }
}
