//! A user's text file, which is written back with the permissions that it had, and in its code page
//! if that can represent the new text.

use folkmoot_engine::scenario::{Problem, Problems, unreadable};
use folkmoot_runs::error::{Error, refusal};
use folkmoot_runs::folder::{Existing, Writer, folder_and_name};
use folkmoot_scenario_file::input::interrupted::read_whole;
use folkmoot_scenario_file::input::{Limit, decode, read_toml};
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

/// Returns whether a path has the extension of an HTML page.
pub fn is_page(path: &Path) -> bool {
    path.extension()
        .is_some_and(|it| it.eq_ignore_ascii_case("html") || it.eq_ignore_ascii_case("htm"))
}

/// Rejects an existing file with the extension `html` or `htm` where a scenario is expected, with a
/// hint on how to open the page.
pub fn refuse_page(path: &Path) -> Result<(), Problems> {
    if !is_page(path) || !path.is_file() {
        return Ok(());
    }

    let name = path.display().to_string();
    let problem =
        Problem::of_file(&name, "expected a scenario file, found a page, such as a saved meeting");
    let command = format!("folkmoot serve {}", folkmoot_base::text::quoted(&name));
    Err(problem
        .hint(format!(
            "`{command}` opens a meeting, and writes its present rules into a scenario file"
        ))
        .into())
}

/// A scenario file's text and raw bytes, as last read or written.
pub struct TextFile {
    /// The decoded content of the file.
    pub text: String,
    path: PathBuf,
    bytes: Vec<u8>,
}

impl TextFile {
    /// Reads the scenario file at `path`, keeping both its text and its raw bytes.
    ///
    /// # Errors
    /// When the file cannot be read, is too large, is not text or is named as an HTML page.
    pub fn read(path: &Path) -> Result<TextFile, Problems> {
        refuse_page(path)?;
        let read = || {
            Ok(TextFile {
                bytes: Limit::of_toml(path).read(path)?,
                text: read_toml(path)?.text,
                path: path.to_owned(),
            })
        };
        read_whole(&[path], read)
            .flatten()
            .map_err(|error| unreadable(&path.display().to_string(), &error).into())
    }

    /// Creates a `TextFile` that holds `text` and has no path on disk.
    pub fn in_memory(text: &str) -> TextFile {
        TextFile { text: text.to_owned(), path: PathBuf::new(), bytes: Vec::new() }
    }

    /// Returns the bytes that were read or last written; empty for a file that is only in memory.
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// Atomically replaces the file's content with `text`, provided that it still has the bytes
    /// `seen`, and returns whether it did. A link is followed. `seen` is `None` for a file that was
    /// missing or not text.
    ///
    /// # Errors
    /// When the file is read-only or cannot be written. It is then unchanged.
    pub fn write_if_unchanged(&mut self, text: &str, seen: Option<&[u8]>) -> Result<bool, Error> {
        let target = self.path.canonicalize().unwrap_or_else(|_| self.path.clone());
        if fs::metadata(&target).is_ok_and(|found| !found.is_file()) {
            return Err(refusal(
                &self.path,
                "a folder, pipe or device",
                "a file that may be changed",
                "edit a copy",
            ));
        }

        // Renaming needs no right to write the file, so ask the system whether this user has it.
        if fs::File::options()
            .write(true)
            .open(&target)
            .is_err_and(|error| error.kind() == ErrorKind::PermissionDenied)
        {
            return Err(refusal(
                &self.path,
                "a read-only file",
                "a file that may be changed",
                "allow writing, or edit a copy",
            ));
        }

        let (folder, name) = folder_and_name(&target);
        let mut writer = Writer::create(folder)?;
        if TextFile::read(&self.path).ok().as_ref().map(TextFile::bytes) != seen {
            return Ok(false);
        }

        let bytes = self.encode(text);
        writer.put(name, &bytes, Existing::Overwrite)?;
        writer.commit()?;
        (self.text, self.bytes) = (text.to_owned(), bytes);
        Ok(true)
    }

    /// Encodes `text` in the file's code page. Uses UTF-8 if the file is in any form of Unicode, or
    /// if the code page lacks a letter.
    fn encode(&self, text: &str) -> Vec<u8> {
        let Ok(old) = decode(self.bytes.clone()) else { return text.into() };
        let (bytes, _, lacks_letter) = old.encoding.encode(text);
        if lacks_letter { text.into() } else { bytes.into_owned() }
    }
}
