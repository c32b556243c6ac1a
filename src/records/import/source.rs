//! Remembers the table and row of each ballot, so that a refusal can name both rows and the lines
//! of a mapping that settle it.

use super::key::{FILE, FOLDER, OWN, PATH, text_of_token};
use super::spreadsheet::Likeness;

/// A table that the import has read, with what messages need to know about it.
#[derive(Default)]
pub(crate) struct Source {
    pub file: String,
    /// The position before its first row.
    start: u32,
    /// The prefix of a row's place in messages, to which the row's number is appended.
    place: String,
    /// How the table's columns were read, if it is home-made.
    pub layout: Option<Layout>,
    pub has_anonymous: bool,
    /// The kind of multi-column ballot that the table seems to hold, although the mapping asks for
    /// none.
    pub likeness: Option<Likeness>,
}

/// The columns of a home-made table, as a mapping would name them.
#[derive(Default)]
pub(crate) struct Layout {
    pub proposal: Vec<String>,
    pub voter: Vec<String>,
    pub unread: Vec<String>,
    pub is_wide: bool,
    /// Whether a column speaks of proxies, so that a voter's later row may be somebody else's
    /// ballot.
    pub has_proxies: bool,
    /// The first unread column that tells two members of one name apart.
    pub personal: Option<String>,
}

/// Numbers the rows of all tables in one sequence.
#[derive(Default)]
pub(crate) struct Sources {
    tables: Vec<Source>,
    end: u32,
}

impl Sources {
    pub(crate) fn begin(&mut self, file: &str) {
        self.end = self.end.saturating_add(1);
        self.tables.push(Source { file: file.to_owned(), start: self.end, ..Source::default() });
    }

    /// Returns the table that is being read.
    pub(crate) fn current(&mut self) -> &mut Source {
        self.tables.last_mut().expect("a table begins before its rows")
    }

    /// Returns the position of a row of the current table. `prefix` gives the part of the row's
    /// place that comes before its number.
    pub(crate) fn position(&mut self, number: usize, prefix: &dyn Fn() -> String) -> u32 {
        let table = self.current();
        if table.place.is_empty() {
            table.place = prefix();
        }
        let position = table.start.saturating_add(number as u32);
        self.end = self.end.max(position);
        position
    }

    /// Returns the index of the table that contains the row at `position`.
    pub(crate) fn table_of(&self, position: u32) -> usize {
        self.tables.partition_point(|table| table.start <= position).saturating_sub(1)
    }

    pub(crate) fn of(&self, position: u32) -> &Source {
        &self.tables[self.table_of(position)]
    }

    pub(crate) fn place(&self, position: u32) -> String {
        let table = self.of(position);
        format!("{}{}", table.place, position - table.start)
    }
}

impl Source {
    pub(crate) fn is_wide(&self) -> bool {
        self.layout.as_ref().is_some_and(|layout| layout.is_wide)
    }

    /// Returns the line of `[ballots]` that puts a column or token before the ids of its proposals.
    pub(crate) fn proposal_line(&self, first: &str) -> String {
        let own = [OWN.to_owned()];
        let parts = self.layout.as_ref().map_or(&own[..], |layout| &layout.proposal);
        line("proposal", [first].into_iter().chain(parts.iter().map(String::as_str)))
    }

    /// Returns the token of an id that tells two files apart.
    pub(crate) fn token_against(&self, other: &Source) -> Option<&'static str> {
        [FILE, FOLDER, PATH]
            .into_iter()
            .find(|token| text_of_token(token, &self.file) != text_of_token(token, &other.file))
    }
}

/// Writes a key of a mapping whose value is one text or a list of them.
pub(crate) fn line<'p>(key: &str, parts: impl IntoIterator<Item = &'p str>) -> String {
    match &parts
        .into_iter()
        .map(|part| serde_json::Value::from(part).to_string())
        .collect::<Vec<_>>()[..]
    {
        [one] => format!("`{key} = {one}`"),
        several => format!("`{key} = [{}]`", several.join(", ")),
    }
}
