//! A user's text file, which is written back in the encoding and with the permissions that it had.

use crate::error::{Error, refusal};
use crate::folder::write_new;
use crate::scenario::{Problems, unreadable};
use encoding_rs::{UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use folkmoot_model::input::{Limit, read_toml};
use std::fs;
use std::path::{Path, PathBuf};

/// A scenario file as it was read.
pub struct TextFile {
    pub text: String,
    path: PathBuf,
    bytes: Vec<u8>,
}

impl TextFile {
    /// # Errors
    /// When the file is missing, too large or no text.
    pub fn read(path: &Path) -> Result<TextFile, Problems> {
        let read = || Ok(TextFile { bytes: Limit::of_toml(path).read(path)?, text: read_toml(path)?, path: path.to_owned() });
        read().map_err(|error: std::io::Error| unreadable(&path.display().to_string(), &error).into())
    }

    /// Replaces the file atomically; if it is a link, its target.
    ///
    /// # Errors
    /// When the file is read-only or cannot be written. It is then unchanged.
    pub fn write(&mut self, text: &str) -> Result<(), Error> {
        let target = self.path.canonicalize().unwrap_or_else(|_| self.path.clone());
        let permissions = fs::metadata(&target).ok().map(|found| found.permissions());
        if permissions.as_ref().is_some_and(fs::Permissions::readonly) {
            return Err(refusal(&self.path, "a read-only file", "a file that may be changed", "allow writing, or edit a copy"));
        }
        let bytes = self.encode(text);
        write_new(&target, &bytes)?;
        (self.text, self.bytes) = (text.to_owned(), bytes);
        permissions
            .map_or(Ok(()), |permissions| fs::set_permissions(&target, permissions))
            .map_err(Error::io("write", &self.path))
    }

    /// Encodes a text in the first way that reproduces the old bytes from the old text, and can hold the new text; else as UTF-8.
    fn encode(&self, text: &str) -> Vec<u8> {
        let encode = |encoding, text: String| match encoding {
            _ if encoding == UTF_16LE => Some(text.encode_utf16().flat_map(u16::to_le_bytes).collect()),
            _ if encoding == UTF_16BE => Some(text.encode_utf16().flat_map(u16::to_be_bytes).collect()),
            encoding => Some(encoding_rs::Encoding::encode(encoding, &text)).filter(|it| !it.2).map(|it| it.0.into_owned()),
        };
        let mut ways =
            [UTF_8, UTF_16LE, UTF_16BE, WINDOWS_1252].into_iter().flat_map(|encoding| [(encoding, ""), (encoding, "\u{FEFF}")]);
        let way = ways.find(|(encoding, mark)| encode(*encoding, format!("{mark}{}", self.text)).as_ref() == Some(&self.bytes));
        way.and_then(|(encoding, mark)| encode(encoding, format!("{mark}{text}"))).unwrap_or_else(|| text.into())
    }
}
