//! Finds the lists of objects in JSON or JSON Lines, and presents each object as a row. Numbers keep all their digits.

use super::Visitor;
use folkmoot_model::scenario::Problems;
use serde::de::{Deserialize, Deserializer, MapAccess};
use serde_json::value::RawValue;
use std::collections::BTreeMap;

/// Objects, each with its key if they come from an object of objects.
pub type Rows<'t> = Vec<(Option<String>, &'t RawValue)>;

/// The column of those keys.
const KEY_COLUMN: &str = "key";

/// Keys under which APIs wrap their answers.
const WRAPPERS: [&str; 6] = ["data", "result", "votes", "proposals", "proposal", "pageInfo"];

/// Levels of nesting that are followed.
const MAX_DEPTH: usize = 6;

/// Rows from which the columns are taken.
const COLUMN_SEARCH_ROWS: usize = 200_000;

/// The entries of an object, in the order of the file.
struct Entries<'t>(Vec<(String, &'t RawValue)>);

impl<'t> Deserialize<'t> for Entries<'t> {
    fn deserialize<D: Deserializer<'t>>(deserializer: D) -> Result<Entries<'t>, D::Error> {
        struct InOrder;
        impl<'t> serde::de::Visitor<'t> for InOrder {
            type Value = Entries<'t>;

            fn expecting(&self, out: &mut std::fmt::Formatter) -> std::fmt::Result {
                out.write_str("an object")
            }

            fn visit_map<M: MapAccess<'t>>(self, mut map: M) -> Result<Entries<'t>, M::Error> {
                std::iter::from_fn(|| map.next_entry().transpose()).collect::<Result<_, _>>().map(Entries)
            }
        }
        deserializer.deserialize_map(InOrder)
    }
}

fn is_object(value: &RawValue) -> bool {
    value.get().starts_with('{')
}

fn entries(value: &RawValue) -> Vec<(String, &RawValue)> {
    serde_json::from_str(value.get()).map_or_else(|_| Vec::new(), |Entries(entries)| entries)
}

fn elements(text: &str) -> Vec<&RawValue> {
    serde_json::from_str(text).unwrap_or_default()
}

/// Returns a string without its quotes, nothing for null, and any other value as it is written.
fn text_of(value: &RawValue) -> std::borrow::Cow<'_, str> {
    match value.get() {
        "null" => "".into(),
        text if !text.starts_with('"') => text.into(),
        text if !text.contains('\\') => text[1..text.len() - 1].trim().into(),
        text => serde_json::from_str::<String>(text).unwrap_or_default().trim().to_owned().into(),
    }
}

/// Returns the items of a cell that holds a list, as JSON or Python writes it.
pub fn parse_list(cell: &str) -> Vec<String> {
    let items = |text: &str| elements(text).into_iter().map(|item| text_of(item).into_owned()).collect::<Vec<String>>();
    Some(items(cell)).filter(|items| !items.is_empty()).unwrap_or_else(|| items(&cell.replace('\'', "\"")))
}

/// Returns the entries of the object in a cell, or of each object of the list in it.
pub fn parse_objects(cell: &str) -> Vec<BTreeMap<String, String>> {
    let objects = if cell.starts_with('[') { elements(cell) } else { Vec::from_iter(serde_json::from_str::<&RawValue>(cell)) };
    objects
        .into_iter()
        .map(|object| entries(object).into_iter().map(|(key, value)| (key, text_of(value).into_owned())).collect())
        .collect()
}

/// Returns the columns and rows of each table in the text.
pub fn find_tables<'t>(file: &str, text: &'t str) -> Result<Vec<(Vec<String>, Rows<'t>)>, Problems> {
    let values = serde_json::Deserializer::from_str(text).into_iter::<&RawValue>().collect::<Result<Vec<_>, _>>();
    let values = values.map_err(|error| {
        let (place, message) = (format!("{file}:{}:{}", error.line(), error.column()), error.to_string());
        match error.is_eof() {
            true => {
                crate::invalid(&place, "more JSON", "the end of the file", "the file is cut off: export or download it again")
            }
            false => {
                let found = format!("an error: {}", message.split(" at line ").next().unwrap_or_default());
                crate::invalid(&place, "valid JSON", &found, "correct it, or export the file again")
            }
        }
    })?;
    let mut tables = Vec::new();
    if let [value] = values[..] {
        collect(value, 0, &mut tables)
    } else {
        collect_list(values, 0, &mut tables)
    }
    Ok(tables.into_iter().map(|rows| (columns_of(&rows), rows)).collect())
}

fn collect<'t>(value: &'t RawValue, depth: usize, tables: &mut Vec<Rows<'t>>) {
    if depth > MAX_DEPTH {
        return;
    } else if value.get().starts_with('[') {
        return collect_list(elements(value.get()), depth, tables);
    }
    let (entries, n_before) = (entries(value), tables.len());
    let is_keyed = |(key, value): &(String, &RawValue)| is_object(value) && !WRAPPERS.contains(&key.as_str());
    if !entries.is_empty() && entries.iter().all(is_keyed) {
        return tables.push(entries.into_iter().map(|(key, value)| (Some(key), value)).collect());
    }
    let is_row = entries.iter().any(|(key, _)| key == "id" || key == "onchainId");
    for (_, inner) in entries.iter().filter(|(key, _)| !is_row || WRAPPERS.contains(&key.as_str()) && key != "proposal") {
        collect(inner, depth + 1, tables);
    }
    if is_object(value) && (is_row || tables.len() == n_before) {
        tables.push(vec![(None, value)]);
    }
}

/// Takes a list of objects as a table, and looks into each page of a list of pages.
fn collect_list<'t>(items: Vec<&'t RawValue>, depth: usize, tables: &mut Vec<Rows<'t>>) {
    let is_page = |item: &&RawValue| {
        item.get().starts_with('[') || matches!(&entries(item)[..], [(key, _)] if WRAPPERS.contains(&key.as_str()))
    };
    if items.first().is_some_and(is_page) {
        items.into_iter().for_each(|page| collect(page, depth + 1, tables));
    } else if items.iter().all(|item| is_object(item)) {
        tables.push(items.into_iter().map(|item| (None, item)).collect());
    }
}

/// Visits each value of an object, and those of the objects in it, under its dotted path. An object whose keys are numbers is data,
/// such as a split ballot, and stays one value.
fn flatten<'t>(object: &'t RawValue, prefix: &str, visit: &mut dyn FnMut(&str, &'t RawValue)) {
    for (key, value) in entries(object).into_iter().filter(|(key, _)| prefix.is_empty() || key.parse::<u64>().is_err()) {
        let path = if prefix.is_empty() { key } else { format!("{prefix}.{key}") };
        visit(path.trim(), value);
        if is_object(value) && path.matches('.').count() < MAX_DEPTH {
            flatten(value, if path.is_empty() { "." } else { &path }, visit);
        }
    }
}

fn columns_of(rows: &Rows) -> Vec<String> {
    let mut columns = Vec::from_iter(rows.first().and_then(|(key, _)| key.as_ref()).map(|_| KEY_COLUMN.to_owned()));
    let mut known = std::collections::BTreeSet::from_iter(columns.clone());
    for (_, row) in rows.iter().take(COLUMN_SEARCH_ROWS) {
        flatten(row, "", &mut |path, _| {
            if !known.contains(path) {
                known.insert(path.to_owned());
                columns.push(path.to_owned());
            }
        });
    }
    columns
}

pub fn for_each(rows: &Rows, columns: &[String], cells: &mut [String], visit: Visitor) -> Result<(), Problems> {
    let positions: BTreeMap<&str, usize> = columns.iter().map(String::as_str).zip(0..).collect();
    for ((key, row), number) in rows.iter().zip(1..) {
        cells.iter_mut().for_each(String::clear);
        key.iter().for_each(|key| cells[0].push_str(key));
        flatten(row, "", &mut |path, value| {
            positions.get(path).into_iter().for_each(|at| text_of(value).as_ref().clone_into(&mut cells[*at]));
        });
        visit(cells, number)?;
    }
    Ok(())
}
