//! Says what a page of a download is: one reply of a server, which holds rows or has failed.
//!
//! Scripts save replies as files of their own, as a list or as JSON Lines. A failed page looks like
//! valid JSON, and a count without its ballots could have another outcome. So this is decided here,
//! before any reader sees a row.

use super::{Entry, WRAPPERS, entries, is_list, is_object, text_of};
use folkmoot_base::text::shortened;
use folkmoot_engine::scenario::Problems;
use serde_json::value::RawValue;

/// The keys under which a reply says that it has failed.
pub(super) const ERROR_KEYS: [&str; 2] = ["error", "errors"];

/// The keys of a server's own words on a failure.
const MESSAGE_KEYS: [&str; 3] = ["error_description", "message", "detail"];

/// Further keys of replies that have no rows.
const STATUS_KEYS: [&str; 7] =
    ["status", "statusCode", "code", "success", "jsonrpc", "id", "extensions"];

/// The keys under which a reply states the number of rows on all pages.
const TOTAL_KEYS: [&str; 3] = ["total_row_count", "totalCount", "total_count"];

/// The most characters of a server's message that are repeated.
const MAX_MESSAGE_LENGTH: usize = 200;

/// What an object in a download is.
pub(super) enum Page {
    /// A reply with lists of rows, which may be empty.
    Answered,
    /// A reply that is not whole, with the server's message.
    Failed(String),
    /// A row, or an object that may be one.
    Unknown,
}

impl Page {
    /// Classifies an object by its entries. `is_reply`: whether its position shows that it is no
    /// row, so that an `error` in it is the server's.
    pub(super) fn of(entries: &[Entry], is_reply: bool) -> Page {
        let has = |key: &str| value_of(entries, key).is_some();
        let has_status_only = entries.iter().all(|(key, _)| is_about_status(key));
        let n_other_keys = entries.iter().filter(|(key, _)| !is_beside_answer(key)).count();
        let is_answer = n_other_keys == 1 && WRAPPERS.into_iter().any(has)
            || has("next") && has("results")
            || has("execution_id");

        let error = ERROR_KEYS.iter().find_map(|key| filled(entries, key));
        let message = MESSAGE_KEYS.iter().find_map(|key| filled(entries, key));
        let has_failed = match error {
            Some(_) => is_reply || is_answer || has_status_only,
            None => has_status_only && message.is_some(),
        };
        if has_failed {
            let texts: Vec<String> = error.into_iter().chain(message).map(words_of).collect();
            return Page::Failed(texts.join(": "));
        }

        if !is_answer {
            return Page::Unknown;
        }
        match entries {
            [(key, value)] if key == "data" && value.get() == "null" => {
                Page::Failed("no data".to_owned())
            }
            _ => Page::Answered,
        }
    }
}

/// Returns the error for a page that has failed.
pub(super) fn failure(place: &str, message: &str) -> Problems {
    let found = format!("a failed request: `{}`", shortened(message, MAX_MESSAGE_LENGTH));
    let hint = "download this page again, and put it in the place of the failed one";
    crate::invalid(place, "a whole page of the download", &found, hint)
}

/// Returns whether an entry of an object describes the reply, and so holds no rows.
pub(super) fn describes_reply(key: &str, entries: &[Entry]) -> bool {
    key == "pageInfo"
        || is_beside_answer(key)
        || key == "metadata" && value_of(entries, "rows").is_some()
}

/// Returns the number of rows that an object's list has over all pages, if the object states it.
pub(super) fn stated_rows(entries: &[Entry]) -> Option<usize> {
    let number = |entries: &[Entry], key: &str| text_of(value_of(entries, key)?).parse().ok();
    let total = |entries: &[Entry]| TOTAL_KEYS.iter().find_map(|key| number(entries, key));

    if entries.iter().filter(|(key, value)| is_list(value) && !is_beside_answer(key)).count() != 1 {
        return None;
    }
    if value_of(entries, "next").is_some() {
        return number(entries, "count");
    }
    total(entries).or_else(|| total(&super::entries(value_of(entries, "metadata")?)))
}

/// Returns whether GraphQL allows a key beside `data`.
fn is_beside_answer(key: &str) -> bool {
    key == "extensions" || ERROR_KEYS.contains(&key)
}

fn is_about_status(key: &str) -> bool {
    ERROR_KEYS.contains(&key) || MESSAGE_KEYS.contains(&key) || STATUS_KEYS.contains(&key)
}

fn value_of<'t>(entries: &[Entry<'t>], wanted: &str) -> Option<&'t RawValue> {
    entries.iter().find(|(key, _)| key == wanted).map(|(_, value)| *value)
}

/// Returns the value of a key, unless it is one by which servers say "none".
fn filled<'t>(entries: &[Entry<'t>], key: &str) -> Option<&'t RawValue> {
    let value = value_of(entries, key)?;
    let inside = value.get().trim_matches(|c: char| c.is_whitespace() || "[]{}\"".contains(c));
    if ["", "null", "false", "0"].contains(&inside) { None } else { Some(value) }
}

/// Returns the message of an error, or of the first in a list.
fn words_of(error: &RawValue) -> String {
    let first = super::elements(error.get()).into_iter().next().unwrap_or(error);
    let message = if is_object(first) { value_of(&entries(first), "message") } else { None };
    text_of(message.unwrap_or(first)).into_owned()
}
