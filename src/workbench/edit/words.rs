//! Replaces the words by which a scenario names things: in keys, in values and in dotted paths.

use folkmoot_engine::scenario::split_path;
use toml_edit::{DocumentMut, Item, TableLike, Value};

/// Keys whose values name no part of the scenario, whatever words they contain.
const PLAIN_VALUE_KEYS: [&str; 7] =
    ["currency", "months", "question", "starts_on", "summary", "title", "year_starts"];

/// Returns the replacement of a word, if it has one. The first argument holds the keys that lead to
/// the word, as they were written.
pub(crate) type Replace<'r> = &'r mut dyn FnMut(&[String], &str) -> Option<String>;

/// Offers `replace` each key and text of a scenario, and each word of those that are dotted paths.
/// Leaves out prose, display names and the lists of members. Keys keep their order.
pub(crate) fn replace_words(document: &mut DocumentMut, replace: Replace) {
    Walk { way: Vec::new(), replace }.table(document.as_table_mut());
}

struct Walk<'r> {
    /// The keys that lead to the present place.
    way: Vec<String>,
    replace: Replace<'r>,
}

impl Walk<'_> {
    fn table(&mut self, table: &mut dyn TableLike) {
        let depth = self.way.len();
        let mut keys = Vec::new();
        for (key, item) in table.iter_mut() {
            let new = self.replace_path(key.get());
            self.way.extend(split_path(key.get()).map(|(_, word)| word.to_owned()));
            self.item(item);
            self.way.truncate(depth);
            keys.push((key.get().to_owned(), new));
        }
        if keys.iter().all(|(old, new)| old == new) {
            return;
        }

        // All keys go first, because one may take the old name of another.
        let items: Vec<Item> = keys.iter().filter_map(|(old, _)| table.remove(old)).collect();
        for ((_, new), item) in keys.iter().zip(items) {
            table.insert(new, item);
        }
    }

    fn item(&mut self, item: &mut Item) {
        if let Some(table) = item.as_table_like_mut() {
            return self.table(table);
        }

        let key = self.way.last().map_or("", String::as_str);
        let is_display_name = self.way.first().is_some_and(|first| first == "names");
        if is_display_name || key == "members" || PLAIN_VALUE_KEYS.contains(&key) {
            return;
        }
        match item {
            Item::ArrayOfTables(tables) => tables.iter_mut().for_each(|table| self.table(table)),
            Item::Value(value) => self.value(value),
            Item::Table(_) | Item::None => {}
        }
    }

    fn value(&mut self, value: &mut Value) {
        match value {
            Value::InlineTable(table) => self.table(table),
            Value::Array(values) => values.iter_mut().for_each(|value| self.value(value)),
            Value::String(text) => {
                let new = self.replace_text(text.value());
                if new != *text.value() {
                    *value = new.into();
                }
            }
            Value::Integer(_) | Value::Float(_) | Value::Boolean(_) | Value::Datetime(_) => {}
        }
    }

    fn replace_text(&mut self, text: &str) -> String {
        if self.way != ["under"] {
            return self.replace_path(text);
        }
        let changes = text.split(',').map(|change| self.replace_path(change.trim()));
        changes.collect::<Vec<_>>().join(",")
    }

    fn replace_path(&mut self, path: &str) -> String {
        // A name may have a dot of its own.
        if let Some(new) = (self.replace)(&self.way, path) {
            return new;
        }

        let depth = self.way.len();
        let mut replaced = String::new();
        let mut end = 0;
        for (start, word) in split_path(path) {
            if let Some(new) = (self.replace)(&self.way, word) {
                replaced += &path[end..start];
                replaced += &new;
                end = start + word.len();
            }
            self.way.push(word.to_owned());
        }
        self.way.truncate(depth);
        replaced + &path[end..]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::edit::Tree;

    #[test]
    fn a_word_is_replaced_wherever_it_names_a_part() {
        for (before, after) in [
            ("[people.old]\nseats = ['old', 'older']", "[people.new]\nseats = ['new', 'older']"),
            ("fair = { old = 1, new = 2 }", "fair = { new = 1, old = 2 }"),
            ("[[a.route]]\nvote.body = 'old'", "[[a.route]]\nvote.body = 'new'"),
            ("set = { 'people.old.seats' = ['old'] }", "set = { 'people.new.seats' = ['new'] }"),
            ("without = 'a.\"old\".b'", "without = 'a.\"new\".b'"),
            ("under = 'a, old'", "under = 'a,new'"),
            ("title = 'old'\nnames.old = 'old'", "title = 'old'\nnames.new = 'old'"),
            ("a.members = [{ name = 'old' }]", "a.members = [{ name = 'old' }]"),
        ] {
            let mut document = before.parse().expect("it is TOML");
            replace_words(&mut document, &mut |_, word| match word {
                "old" => Some("new".to_owned()),
                "new" => Some("old".to_owned()),
                _ => None,
            });
            assert_eq!(Tree::parse("", &document.to_string()), Tree::parse("", after), "{before}");
        }
    }
}
