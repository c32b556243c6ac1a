//! Finds the lists of objects in JSON or JSON Lines, on each page of a download.

use super::page::{self, ERROR_KEYS, Page};
use super::{
    Entry, MAX_DEPTH, Rows, WRAPPERS, columns_of, elements, entries, is_list, is_object, text_of,
};
use folkmoot_engine::scenario::Problems;
use serde_json::value::RawValue;

/// What is known of the page on which a list stands.
#[derive(Clone, Copy, Default)]
pub(crate) struct Paging {
    /// The number of the page in its file, from 1; `None` if the file is no list of pages.
    pub page: Option<usize>,
    /// The number of rows on all pages, if the reply states it.
    pub n_stated: Option<usize>,
    /// The number of items that are `null`, and so no rows.
    pub n_nulls: usize,
}

/// Returns the columns and rows of each table in the text.
///
/// # Errors
/// When the text is no JSON, and when a page has failed.
pub(crate) fn find_tables<'t>(
    file: &str,
    text: &'t str,
) -> Result<Vec<(Vec<String>, Rows<'t>)>, Problems> {
    let values = parse(file, text)?;
    let mut search = Search { file, page: None, tables: Vec::new() };
    match values[..] {
        [value] => search.page(value, 0)?,
        _ => search.list(values, 0)?,
    }

    let mut tables = Vec::new();
    for rows in search.tables {
        let columns = columns_of(file, &rows.objects)?.names;
        if rows.key.is_none() && columns.iter().any(|it| ERROR_KEYS.contains(&it.as_str())) {
            refuse_failure_among(file, &rows)?;
        }
        tables.push((columns, rows));
    }
    Ok(tables)
}

/// Returns the one value of JSON, or the values of JSON Lines.
fn parse<'t>(file: &str, text: &'t str) -> Result<Vec<&'t RawValue>, Problems> {
    let values = serde_json::Deserializer::from_str(text)
        .into_iter::<&RawValue>()
        .collect::<Result<Vec<_>, _>>();
    values.map_err(|error| {
        let place = format!("{file}:{}:{}", error.line(), error.column());
        let message = error.to_string();
        if error.is_eof() {
            crate::invalid(
                &place,
                "more JSON",
                "the end of the file",
                "the file is cut off: export or download it again",
            )
        } else {
            let found =
                format!("an error: {}", message.split(" at line ").next().unwrap_or_default());
            crate::invalid(&place, "valid JSON", &found, "correct it, or export the file again")
        }
    })
}

/// Refuses a failed reply that a script has saved between the rows of the other pages.
fn refuse_failure_among(file: &str, rows: &Rows) -> Result<(), Problems> {
    for ((_, object), number) in rows.objects.iter().zip(1..) {
        if let Page::Failed(message) = Page::of(&entries(object), false) {
            return Err(page::failure(&format!("{file}, entry {number}"), &message));
        }
    }
    Ok(())
}

/// The search of one file for lists.
struct Search<'f, 't> {
    file: &'f str,
    /// The number of the page that is being searched.
    page: Option<usize>,
    tables: Vec<Rows<'t>>,
}

impl<'t> Search<'_, 't> {
    /// Collects the tables of a whole file, or of one item in a list of pages.
    fn page(&mut self, value: &'t RawValue, depth: usize) -> Result<(), Problems> {
        if is_list(value) {
            return self.value(value, depth);
        }
        if !is_object(value) {
            return Err(self.failure(&text_of_scalar(value)));
        }

        let entries = entries(value);
        match Page::of(&entries, true) {
            Page::Failed(message) => Err(self.failure(&message)),
            Page::Answered | Page::Unknown => self.object(value, entries, depth),
        }
    }

    fn failure(&self, message: &str) -> Problems {
        match self.page {
            Some(number) => page::failure(&format!("{}, page {number}", self.file), message),
            None => page::failure(self.file, message),
        }
    }

    fn value(&mut self, value: &'t RawValue, depth: usize) -> Result<(), Problems> {
        if depth > MAX_DEPTH {
            Ok(())
        } else if is_list(value) {
            self.list(elements(value.get()), depth)
        } else if is_object(value) {
            self.object(value, entries(value), depth)
        } else {
            Ok(())
        }
    }

    /// Collects the tables inside an object. One that has an id, or no table, is a row itself.
    fn object(
        &mut self,
        object: &'t RawValue,
        entries: Vec<Entry<'t>>,
        depth: usize,
    ) -> Result<(), Problems> {
        let is_keyed = |(key, value): &Entry| is_object(value) && !WRAPPERS.contains(&key.as_ref());
        if !entries.is_empty() && entries.iter().all(is_keyed) {
            let objects = entries.into_iter().map(|(key, value)| (Some(key), value)).collect();
            self.add(Rows { objects, ..Rows::default() });
            return Ok(());
        }

        let n_before = self.tables.len();
        let n_stated = page::stated_rows(&entries);
        let is_row = entries.iter().any(|(key, _)| key == "id" || key == "onchainId");
        for (key, inner) in &entries {
            let is_field = is_row && (key == "proposal" || !WRAPPERS.contains(&key.as_ref()));
            if is_field || page::describes_reply(key, &entries) {
                continue;
            }

            let n_found = self.tables.len();
            self.value(inner, depth + 1)?;
            if is_list(inner)
                && let [rows] = &mut self.tables[n_found..]
            {
                rows.key = Some(key.clone());
                rows.parent = if is_row { None } else { Some(object) };
                rows.paging.n_stated = n_stated;
            }
        }

        if is_row || self.tables.len() == n_before {
            self.add(Rows { objects: vec![(None, object)], ..Rows::default() });
        }
        Ok(())
    }

    /// Takes a list of objects as a table, and looks into each page of a list of pages.
    fn list(&mut self, mut items: Vec<&'t RawValue>, depth: usize) -> Result<(), Problems> {
        let first = items.iter().find(|item| !is_null(item));
        let has_pages = first.is_some_and(|first| match Page::of(&entries(first), false) {
            Page::Answered => true,
            // Deeper in a file, objects with nothing but a message are comments or the like.
            Page::Failed(_) => depth == 0,
            Page::Unknown => is_list(first),
        });
        if has_pages {
            return self.pages(&items, depth);
        }

        let n_items = items.len();
        items.retain(|item| !is_null(item));
        if items.iter().all(|item| is_object(item)) {
            let paging = Paging { n_nulls: n_items - items.len(), ..Paging::default() };
            let objects = items.into_iter().map(|item| (None, item)).collect();
            self.add(Rows { objects, paging, ..Rows::default() });
        }
        Ok(())
    }

    fn pages(&mut self, pages: &[&'t RawValue], depth: usize) -> Result<(), Problems> {
        for (page, number) in pages.iter().zip(1..) {
            // A table takes far more memory than an empty page takes bytes.
            let is_empty = page.get().bytes().all(|byte| b"[]{}, \t\r\n".contains(&byte));
            if is_empty && number > 1 {
                continue;
            }

            // Only a file's own list holds replies. Inner ones may be any data.
            if depth == 0 {
                self.page = Some(number);
                self.page(page, depth + 1)?;
            } else {
                self.value(page, depth + 1)?;
            }
        }
        Ok(())
    }

    fn add(&mut self, mut rows: Rows<'t>) {
        rows.paging.page = self.page;
        self.tables.push(rows);
    }
}

fn is_null(value: &RawValue) -> bool {
    value.get() == "null"
}

fn text_of_scalar(value: &RawValue) -> String {
    if is_null(value) { "null".to_owned() } else { text_of(value).into_owned() }
}
