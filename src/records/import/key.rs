//! The ids of proposals and voters, which may be made of several columns, the file and the day.

use crate::table::{Row, Table};
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::moment::Moment;
use serde::{Deserialize, Deserializer, de::Error};
use std::borrow::Cow;
use std::path::Path;

/// The token in an id that stands for the file's name without its extension.
pub(crate) const FILE: &str = "{file}";
/// The token in an id that stands for the name of the file's folder.
pub(crate) const FOLDER: &str = "{folder}";
/// The token in an id that stands for the file's path, as the user gave it.
pub(crate) const PATH: &str = "{path}";
/// The token in an id that stands for the date of the row's time.
pub(crate) const DAY: &str = "{day}";
/// The token that stands for the id that would be read without the key, such as the heading of a
/// wide table's column.
pub(crate) const OWN: &str = "{}";

/// What stands between the parts of a proposal's id.
pub(crate) const BETWEEN: &str = " / ";

/// The headings and tokens of which an id is made; none if the mapping does not say.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Key(pub Vec<String>);

impl<'de> Deserialize<'de> for Key {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Key, D::Error> {
        let wrong = |found: &toml::Value| {
            D::Error::custom(format!("expected a heading or a list of headings, found `{found}`"))
        };
        let heading =
            |value: &toml::Value| value.as_str().map(str::to_owned).ok_or_else(|| wrong(value));
        match toml::Value::deserialize(deserializer)? {
            toml::Value::Array(values) if !values.is_empty() => {
                values.iter().map(heading).collect::<Result<_, _>>().map(Key)
            }
            value => Ok(Key(vec![heading(&value)?])),
        }
    }
}

/// Returns what a token stands for, if it is a part of the file's path.
pub(crate) fn text_of_token<'f>(token: &str, file: &'f str) -> Option<&'f str> {
    let part = match token {
        // A sheet of a workbook is called `book.xlsx[Sheet]`.
        FILE if file.ends_with(']') => Path::new(file).file_name(),
        FILE => Path::new(file).file_stem(),
        FOLDER => Path::new(file).parent().and_then(Path::file_name),
        PATH => return Some(file),
        _ => return None,
    };
    Some(part.and_then(|part| part.to_str()).unwrap_or_default())
}

impl Key {
    pub(crate) fn of(heading: &str) -> Key {
        Key(vec![heading.to_owned()])
    }

    pub(crate) fn headings(&self) -> impl Iterator<Item = &str> {
        self.0
            .iter()
            .map(String::as_str)
            .filter(|part| ![FILE, FOLDER, PATH, DAY, OWN].contains(part))
    }

    pub(crate) fn has(&self, token: &str) -> bool {
        self.0.iter().any(|part| part == token)
    }

    /// Returns whether this key defines a whole id: it is not empty, and does not merely extend the
    /// default id `{}`.
    pub(crate) fn is_whole(&self) -> bool {
        !self.0.is_empty() && !self.has(OWN)
    }

    /// Returns this key with `{}` replaced by the default heading `own`. An empty key becomes `own`
    /// alone.
    pub(crate) fn around(&self, own: &str) -> Key {
        let parts =
            self.0.iter().map(|part| if part == OWN { own.to_owned() } else { part.clone() });
        if self.0.is_empty() { Key::of(own) } else { Key(parts.collect()) }
    }

    /// Returns the prefix, made from parts of the file's path, that this key puts before the ids of
    /// a known export.
    pub(crate) fn prefix(&self, file: &str) -> String {
        let parts =
            self.0.iter().filter(|_| self.has(OWN)).filter_map(|part| text_of_token(part, file));
        parts.filter(|part| !part.is_empty()).flat_map(|part| [part, BETWEEN]).collect()
    }
}

enum Part<'t> {
    Column(usize),
    Text(&'t str),
    Day,
    Own,
}

/// What an id names.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Role {
    Proposal,
    Voter,
}

/// A key whose columns have been found in a table.
pub(crate) struct IdReader<'t> {
    parts: Vec<Part<'t>>,
    role: Role,
}

impl<'t> IdReader<'t> {
    pub(crate) fn new(key: &Key, role: Role, table: &Table<'t>) -> IdReader<'t> {
        let part = |part: &String| match part.as_str() {
            DAY => Some(Part::Day),
            OWN => Some(Part::Own),
            other => text_of_token(other, table.file)
                .map(Part::Text)
                .or_else(|| table.column(other).map(Part::Column)),
        };
        IdReader { parts: key.0.iter().filter_map(part).collect(), role }
    }

    pub(crate) fn columns(&self) -> impl Iterator<Item = usize> {
        self.parts
            .iter()
            .filter_map(|part| if let Part::Column(column) = part { Some(*column) } else { None })
    }

    /// Reads a row's id by joining the key's parts. Some cells of a voter's id may be empty, such
    /// as a middle name, but not all.
    pub(crate) fn read<'r>(
        &'r self,
        row: &'r Row,
        own: &'r str,
        time: Option<Moment>,
    ) -> Result<Cow<'r, str>, Problems> {
        let (what, between) =
            if self.role == Role::Voter { ("a voter", " ") } else { ("a proposal", BETWEEN) };
        let may_be_empty = |column: usize| {
            self.role == Role::Voter
                && row.text(column).is_empty()
                && self.columns().any(|other| !row.text(other).is_empty())
        };

        let mut id = Cow::Borrowed("");
        for part in &self.parts {
            let text: Cow<str> = match *part {
                Part::Column(column) if may_be_empty(column) => continue,
                Part::Column(column) => row.name(column, what)?.into(),
                Part::Text("") => continue,
                Part::Text(text) => text.into(),
                Part::Day => day_of(time, row)?.into(),
                Part::Own => own.into(),
            };
            id = if id.is_empty() { text } else { format!("{id}{between}{text}").into() };
        }

        if id.is_empty() {
            return Err(crate::invalid(
                &row.place(),
                what,
                "an empty id",
                "name a column, or `{file}`, in the mapping",
            ));
        }
        Ok(id)
    }
}

fn day_of(time: Option<Moment>, row: &Row) -> Result<String, Problems> {
    let Some(Moment::Time(seconds)) = time else {
        let hint = "fill it in, or name its column in the mapping: `time` for ballots, `opens` for proposals";
        return Err(crate::invalid(&row.place(), "a date for `{day}`", "none", hint));
    };
    Ok(Moment::Time(seconds - seconds.rem_euclid(86_400)).to_string())
}
