//! Presents the objects of a list in JSON or JSON Lines as rows. Numbers keep all their digits.
//!
//! `lists` finds the lists, `page` says which objects are replies of a server, and `nested` reaches
//! the lists inside rows.

mod lists;
mod nested;
mod page;

use lists::Paging;
pub(crate) use lists::find_tables;

use super::{Body, Table, Visitor};
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::is_blank;
use serde::de::{Deserialize, Deserializer, MapAccess};
use serde_json::value::RawValue;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The JSON objects that form the rows of one table.
#[derive(Default)]
pub(crate) struct Rows<'t> {
    /// The objects, each with its key if they come from an object of objects.
    objects: Vec<(Option<Cow<'t, str>>, &'t RawValue)>,
    /// The key under which the list was found.
    key: Option<Cow<'t, str>>,
    /// The object that holds the list, unless that object is a row itself.
    parent: Option<&'t RawValue>,
    /// If it is given, the rows are the items of lists inside the objects.
    nesting: Option<nested::Nesting>,
    paging: Paging,
}

impl Rows<'_> {
    pub(crate) fn is_empty(&self) -> bool {
        self.objects.is_empty()
    }
}

impl Table<'_> {
    /// Returns the JSON key under which its rows are listed.
    pub(crate) fn list_key(&self) -> Option<&str> {
        if let Body::Json(rows) = &self.body { rows.key.as_deref() } else { None }
    }

    /// Returns what is known of the page on which the rows stand; nothing unless they are JSON.
    pub(crate) fn paging(&self) -> Paging {
        if let Body::Json(rows) = &self.body { rows.paging } else { Paging::default() }
    }

    /// Returns the rows of a JSON list as they are written.
    pub(crate) fn json_rows(&self) -> impl Iterator<Item = &str> {
        let objects = if let Body::Json(rows) = &self.body { &rows.objects[..] } else { &[] };
        objects.iter().map(|(_, object)| object.get())
    }
}

/// The column of the keys of an object of objects.
const KEY_COLUMN: &str = "key";

/// Keys under which APIs wrap their answers.
const WRAPPERS: [&str; 6] = ["data", "result", "votes", "proposals", "proposal", "pageInfo"];

/// The most levels of JSON nesting that are followed.
const MAX_DEPTH: usize = 6;

/// The longest path, in bytes, of an object that is flattened into columns. One with a longer path
/// stays a single value, since each column inside it would repeat the path.
const MAX_PREFIX: usize = 500;

/// The most distinct paths that the objects of one list may have.
const MAX_COLUMNS: usize = 100_000;

/// A key, which is copied only if it has escapes.
#[derive(serde::Deserialize)]
struct Key<'t>(#[serde(borrow)] Cow<'t, str>);

/// A key of an object, with its value.
type Entry<'t> = (Cow<'t, str>, &'t RawValue);

/// The entries of an object, in the order of the file.
struct Entries<'t>(Vec<Entry<'t>>);

impl<'t> Deserialize<'t> for Entries<'t> {
    fn deserialize<D: Deserializer<'t>>(deserializer: D) -> Result<Entries<'t>, D::Error> {
        struct InOrder;
        impl<'t> serde::de::Visitor<'t> for InOrder {
            type Value = Entries<'t>;

            fn expecting(&self, out: &mut std::fmt::Formatter) -> std::fmt::Result {
                out.write_str("an object")
            }

            fn visit_map<M: MapAccess<'t>>(self, mut map: M) -> Result<Entries<'t>, M::Error> {
                let mut entries = Vec::with_capacity(8);
                while let Some((Key(key), value)) = map.next_entry()? {
                    entries.push((key, value));
                }
                Ok(Entries(entries))
            }
        }
        deserializer.deserialize_map(InOrder)
    }
}

fn is_object(value: &RawValue) -> bool {
    value.get().starts_with('{')
}

fn is_list(value: &RawValue) -> bool {
    value.get().starts_with('[')
}

fn entries(value: &RawValue) -> Vec<Entry<'_>> {
    serde_json::from_str(value.get()).map_or_else(|_| Vec::new(), |Entries(entries)| entries)
}

fn elements(text: &str) -> Vec<&RawValue> {
    serde_json::from_str(text).unwrap_or_default()
}

/// Returns a string without its quotes, nothing for null, and any other value as it is written.
fn text_of(value: &RawValue) -> Cow<'_, str> {
    match value.get() {
        "null" => "".into(),
        text if !text.starts_with('"') => text.into(),
        text if !text.contains('\\') => text[1..text.len() - 1].trim_matches(is_blank).into(),
        text => serde_json::from_str::<String>(text)
            .unwrap_or_default()
            .trim_matches(is_blank)
            .to_owned()
            .into(),
    }
}

/// Returns the items of a cell that holds a list, as JSON or Python writes it.
pub(crate) fn parse_list(cell: &str) -> Vec<String> {
    let items = |text: &str| {
        elements(text).into_iter().map(|item| text_of(item).into_owned()).collect::<Vec<String>>()
    };
    Some(items(cell))
        .filter(|items| !items.is_empty())
        .unwrap_or_else(|| items(&cell.replace('\'', "\"")))
}

/// Returns the entries of the object in a cell, or of each object of the list in it.
pub(crate) fn parse_objects(cell: &str) -> Vec<BTreeMap<String, String>> {
    let objects = if cell.starts_with('[') {
        elements(cell)
    } else {
        Vec::from_iter(serde_json::from_str::<&RawValue>(cell))
    };
    objects
        .into_iter()
        .map(|object| {
            entries(object)
                .into_iter()
                .map(|(key, value)| (key.into_owned(), text_of(value).into_owned()))
                .collect()
        })
        .collect()
}

/// Visits each value of an object, and those of the objects in it, under its dotted path after
/// `path`, which is left as it was. An object whose keys are numbers is data, such as a split
/// ballot, and stays one value.
fn flatten<'t>(
    object: &'t RawValue,
    path: &mut String,
    depth: usize,
    visit: &mut dyn FnMut(&str, &'t RawValue),
) {
    let start = path.len();
    for (key, value) in
        entries(object).into_iter().filter(|(key, _)| depth == 0 || key.parse::<u64>().is_err())
    {
        path.push_str(key.trim());
        visit(path, value);
        if is_object(value) && depth < MAX_DEPTH && path.len() <= MAX_PREFIX {
            path.push('.');
            flatten(value, path, depth + 1, visit);
        }
        path.truncate(start);
    }
}

/// Columns in the order in which they first appear.
#[derive(Default)]
struct Columns {
    names: Vec<String>,
    positions: BTreeMap<String, usize>,
    /// The position after the last that was found: most objects have the same keys in the same
    /// order.
    expected: usize,
}

impl Columns {
    fn position(&mut self, path: &str) -> Option<usize> {
        let expected = if self.expected < self.names.len() { self.expected } else { 0 };
        let is_expected = self.names.get(expected).is_some_and(|name| name == path);
        let position = if is_expected { expected } else { *self.positions.get(path)? };
        self.expected = position + 1;
        Some(position)
    }

    fn add(&mut self, path: &str) {
        if self.position(path).is_none() && self.names.len() <= MAX_COLUMNS {
            self.positions.insert(path.to_owned(), self.names.len());
            self.names.push(path.to_owned());
        }
    }

    fn check(&self, file: &str) -> Result<(), Problems> {
        let Some(last) = self.names.get(MAX_COLUMNS) else { return Ok(()) };
        let expected = format!("at most {MAX_COLUMNS} different keys in a list");
        let found = format!("more, such as `{last}`");
        Err(crate::invalid(
            file,
            &expected,
            &found,
            "export names and ids as values rather than as keys, or leave them out",
        ))
    }
}

fn columns_of(file: &str, objects: &[(Option<Cow<str>>, &RawValue)]) -> Result<Columns, Problems> {
    let mut columns = Columns::default();
    let mut path = String::new();
    if matches!(objects, [(Some(_), _), ..]) {
        columns.add(KEY_COLUMN);
    }
    for (_, object) in objects {
        flatten(object, &mut path, 0, &mut |path, _| columns.add(path));
        columns.check(file)?;
    }
    Ok(columns)
}

fn fill(cell: &mut String, value: &RawValue) {
    text_of(value).as_ref().clone_into(cell);
}

pub(crate) fn for_each(
    rows: &Rows,
    names: &[String],
    cells: &mut [String],
    visit: Visitor,
) -> Result<(), Problems> {
    if let Some(nesting) = &rows.nesting {
        return nesting.for_each(rows, cells, visit);
    }

    let mut columns = Columns::default();
    let mut path = String::new();
    let mut filled = Vec::<usize>::new();
    names.iter().for_each(|name| columns.add(name));

    for ((key, object), number) in rows.objects.iter().zip(1..) {
        // Clearing every cell would take rows times columns steps where each object has its own
        // keys.
        filled.drain(..).for_each(|at| cells[at].clear());
        key.iter().for_each(|key| key.as_ref().clone_into(&mut cells[0]));
        flatten(object, &mut path, 0, &mut |path, value| {
            if let Some(at) = columns.position(path) {
                fill(&mut cells[at], value);
                filled.push(at);
            }
        });
        visit(cells, number)?;
    }
    Ok(())
}
