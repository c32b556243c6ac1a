//! Applies `--set path=value` edits to the TOML document, before it is deserialised.
//!
//! A key that is absent is added, and so are the tables on the way to it; deserialisation checks
//! them later. New groups, bodies, cells, streams and kinds are never made on the way, so that a
//! misspelt name does not add one.
//!
//! Two values let a study state its control case: `none` removes whatever a file may omit (a key, a
//! table, a stage of a route, a move of a plan), and `unchanged` leaves what is there. A path that
//! ends in `+` adds to the end of a list. A change that is set to `none` stays, so that other
//! changes can name it, and never begins. A part of a path that contains dots goes in quotes.

use crate::diagnostics::key_examples::Presence;
use crate::diagnostics::{error_messages, key_examples};
use crate::edits::{NONE, split_path};
use crate::problem::Problems;
use crate::syntax::document::{Document, Node, name_of, name_stages, position};
use folkmoot_base::written::Length;
use std::borrow::Cow;
use std::ops::Range;
use toml::Spanned;
use toml::de::{DeArray, DeTable, DeValue};

pub(crate) use crate::edits::SECTIONS;

/// Top-level tables whose keys are fixed.
pub const SETTINGS: [&str; 19] = [
    "space",
    "value",
    "hours",
    "exit",
    "feelings",
    "vigilance",
    "leverage",
    "adversary",
    "prices",
    "captured",
    "fair",
    "reputation",
    "protest",
    "treasury",
    "sanctions",
    "audit",
    "blocs",
    "ranges",
    "facts",
];

/// The value with which an edit leaves its key as it is.
pub const UNCHANGED: &str = "unchanged";

/// The text before the path when a message quotes an edit.
const SET_FLAG_PREFIX: &str = "--set ";

/// The most parts that a path may have. No scenario has a path half as long.
const MAX_DEPTH: usize = 20;

/// Writes `value` at the dotted `path`. A value that is not TOML is taken as a text.
pub fn set<'t>(document: &mut Document<'t>, path: &'t str, value: &'t str) -> Result<(), Problems> {
    // This key has a flag of its own.
    let (prefix, sign) = if path == "under" { ("--", ' ') } else { (SET_FLAG_PREFIX, '=') };
    let start = document.add_set(format!("{prefix}{path}{sign}{value}"));
    let value_start = start + prefix.len() + path.len() + 1;
    let value = match DeValue::parse(value) {
        Ok(parsed) => shift_spans(parsed, value_start),
        Err(_) => {
            Spanned::new(value_start..value_start + value.len(), DeValue::String(value.into()))
        }
    };

    let offset = start + prefix.len();
    let words = split_path(path).count();
    if words > MAX_DEPTH {
        let problem = document.problem(
            Some(offset..offset + path.len()),
            format!("expected a path of at most {MAX_DEPTH} parts, found {words}"),
        );
        return Err(problem
            .hint("`folkmoot check FILE --resolved` shows the keys that can be changed")
            .into());
    }

    let segments: Vec<PathSegment> = split_path(path)
        .map(|(at, text)| PathSegment { text, span: offset + at..offset + at + text.len() })
        .collect();
    let mut root = std::mem::take(&mut document.root);
    let outcome = insert_at_path(&mut root, &segments, 0, value);
    // No other edit can add a stage or take away its name.
    if segments[0].text == "decisions" {
        name_stages(&mut root);
    }
    document.root = root;

    outcome.map_err(|lost| {
        let problem = document.problem(Some(lost.span), lost.message);
        Problems::from(if let Some(hint) = lost.hint { problem.hint(hint) } else { problem })
    })
}

/// One part of a dotted path, and its place in the text of the edit.
struct PathSegment<'p> {
    text: &'p str,
    span: Range<usize>,
}

/// Parses a text and applies `(path, value)` edits as `--set` does.
///
/// # Errors
/// When the text is not TOML, or a path leads nowhere.
pub fn edited<'t>(
    shown: &'t str,
    text: &'t str,
    sets: &'t [(String, String)],
) -> Result<Document<'t>, Problems> {
    with_edits(Document::parse(shown, text)?, sets)
}

/// Applies `(path, value)` edits like [`edited`], to a document that is already parsed.
pub(crate) fn with_edits<'t>(
    mut document: Document<'t>,
    sets: &'t [(String, String)],
) -> Result<Document<'t>, Problems> {
    let mut problems = Vec::new();
    for (path, value) in sets {
        problems.extend(
            set(&mut document, path, value).err().into_iter().flat_map(|problems| problems.0),
        );
    }
    if problems.is_empty() { Ok(document) } else { Err(Problems(problems)) }
}

/// Why an edit cannot be applied, with the place of the part of its path that is at fault.
struct PathError {
    span: Range<usize>,
    message: String,
    hint: Option<String>,
}

impl PathError {
    fn segment(segment: &PathSegment, known: &[&str], place: &str) -> PathError {
        PathError {
            span: segment.span.clone(),
            message: format!("there is no `{}` in {place}", segment.text),
            hint: error_messages::nearest_or_all(segment.text, known),
        }
    }

    /// Returns the error for a name that a section lacks. A name like no other may be a new one.
    fn unknown_name(section: &str, name: &PathSegment, known: &[&str]) -> PathError {
        let mut error = PathError::segment(name, known, &format!("`{section}`"));
        if error_messages::did_you_mean(name.text, known).is_none() {
            let to_add =
                format!("to add it, give all its keys at once: `{section}.{}={{ … }}`", name.text);
            error.hint = Some(match error.hint {
                Some(expected) => format!("{expected}; {to_add}"),
                None => to_add,
            });
        }
        error
    }
}

fn insert_at_path<'t>(
    table: &mut DeTable<'t>,
    path: &[PathSegment<'t>],
    depth: usize,
    value: Node<'t>,
) -> Result<(), PathError> {
    let here = &path[depth];
    let is_last = depth + 1 == path.len();
    let is_optional = || presence(path) == Some(Presence::Optional);
    let is_word = |word| is_string_equal(&value, word);

    if is_last && is_word(UNCHANGED) && (table.contains_key(here.text) || is_optional()) {
        return check_name_known(table, path, depth);
    }
    if is_last && is_word(NONE) && depth <= 1 && path[0].text == "changes" {
        return switch_off_changes(table, path);
    }
    if is_last && is_word(NONE) && !takes_word_none(path) && presence(path).is_some() {
        return remove_key(table, path);
    }
    // A table is not made just to leave a key out of it.
    if depth >= 2
        && is_word(NONE)
        && !table.contains_key(here.text)
        && is_optional()
        && !takes_word_none(path)
    {
        return Ok(());
    }

    remove_exclusive_keys(table, &path[..depth], here.text);
    if is_last {
        // The old entry goes first, or its key would keep its old place.
        table.remove(here.text);
        table.insert(Spanned::new(here.span.clone(), here.text.into()), value);
        return Ok(());
    }

    if !table.contains_key(here.text) {
        check_key_creatable(table, path, depth)?;
        let empty = Spanned::new(here.span.clone(), DeValue::Table(DeTable::new()));
        table.insert(Spanned::new(here.span.clone(), here.text.into()), empty);
    }
    let next = table.get_mut(here.text).expect("inserted above if it was not there");
    set_in_node(next, path, depth, value)
}

fn presence(path: &[PathSegment]) -> Option<Presence> {
    // The commonest edits need no look at the schema.
    if matches!(path, [only] if SETTINGS.contains(&only.text)) {
        Some(Presence::Optional)
    } else {
        key_examples::presence(&segment_names(path))
    }
}

/// Returns whether `none` is a value of this key, and so does not remove it.
fn takes_word_none(path: &[PathSegment]) -> bool {
    match segment_names(path)[..] {
        ["under"] | ["people" | "proposals", _, "columns", _] => true,
        ["cells", _, "work", "columns", _] | [.., "only", _] => true,
        [_] => false,
        ref names => key_examples::whole_words(names).contains(&NONE),
    }
}

/// Takes a key out, unless it is required. `table` holds the last part of `path`.
fn remove_key(table: &mut DeTable, path: &[PathSegment]) -> Result<(), PathError> {
    let (here, around) = path.split_last().expect("a path has a part");
    if presence(path) == Some(Presence::Required) {
        let whole =
            format!(", or remove all of `{0}` with `{0}=none`", segment_names(around).join("."));
        let hint = format!(
            "give it a value{}",
            if presence(around) == Some(Presence::Required) || around.is_empty() {
                ""
            } else {
                &whole
            }
        );
        let message = format!(
            "expected a key that can be left out, found `{}`, which is required",
            here.text
        );
        return Err(PathError { span: here.span.clone(), message, hint: Some(hint) });
    }
    check_name_known(table, path, around.len())?;
    table.remove(here.text);
    Ok(())
}

/// Refuses a name that a section does not have, so that a slip in it does not pass in silence.
fn check_name_known(table: &DeTable, path: &[PathSegment], depth: usize) -> Result<(), PathError> {
    if depth == 1 && !table.contains_key(path[depth].text) {
        check_key_creatable(table, path, depth)
    } else {
        Ok(())
    }
}

/// Marks a change, or all of them, as never beginning. `table` holds the last part of `path`.
fn switch_off_changes<'t>(
    table: &mut DeTable<'t>,
    path: &[PathSegment<'t>],
) -> Result<(), PathError> {
    let here = &path[path.len() - 1];
    let switch_off = |change: &mut Node<'t>| {
        if let DeValue::Table(change) = change.get_mut() {
            change.insert(
                Spanned::new(here.span.clone(), "never".into()),
                Spanned::new(here.span.clone(), DeValue::Boolean(true)),
            );
        }
    };
    match (table.get_mut(here.text), path.len()) {
        (Some(changes), 1) => {
            if let DeValue::Table(changes) = changes.get_mut() {
                changes.iter_mut().for_each(|(_, change)| switch_off(change));
            }
        }
        (Some(change), _) => switch_off(change),
        (None, _) => return check_key_creatable(table, path, path.len() - 1),
    }
    Ok(())
}

/// Removes the keys of `table` that cannot stand beside the key `new`, such as another kind of
/// majority.
fn remove_exclusive_keys(table: &mut DeTable, path: &[PathSegment], new: &str) {
    if path.is_empty() || table.contains_key(new) {
        return;
    }
    let is_stream = matches!(segment_names(path)[..], ["proposals", _] | ["cells", _, "work"]);
    let alternatives: &[&str] = match (path[path.len() - 1].text, new) {
        ("meets", "every") => &["months", "day"],
        ("meets", "months") => &["every"],
        ("limit", "every") => &["per", "year_starts", "within"],
        ("limit", "per") => &["every", "within"],
        ("limit", "within") => &["every", "per", "year_starts"],
        (_, "arrivals") if is_stream => {
            &["months", "day", "table", "columns", "only", "sign", "years", "covers", "requests"]
        }
        (_, "months") if is_stream => {
            &["arrivals", "table", "columns", "only", "sign", "years", "covers", "requests"]
        }
        (_, "table") if is_stream => {
            &["arrivals", "months", "day", "size", "requests", "years", "covers"]
        }
        (_, "requests") if is_stream => &[
            "arrivals", "months", "day", "size", "table", "columns", "only", "sign", "years",
            "covers",
        ],
        ("insiders", "office") => &["group"],
        ("insiders", "group") => &["office", "successors"],
        _ => &[],
    };
    alternatives.iter().for_each(|old| drop(table.remove(*old)));

    let may_have = |keys: &[&str]| key_examples::may_have(&segment_names(path), keys);
    let keys = table.keys().map(|key| key.get_ref().to_string());
    let old: Vec<String> = keys
        .filter(|old| {
            may_have(&[old.as_str()]) && may_have(&[new]) && !may_have(&[old.as_str(), new])
        })
        .collect();
    old.iter().for_each(|old| drop(table.remove(old.as_str())));
}

fn segment_names<'p>(path: &[PathSegment<'p>]) -> Vec<&'p str> {
    path.iter().map(|segment| segment.text).collect()
}

fn set_in_node<'t>(
    node: &mut Node<'t>,
    path: &[PathSegment<'t>],
    depth: usize,
    value: Node<'t>,
) -> Result<(), PathError> {
    let next = &path[depth + 1];
    if matches!(node.get_ref(), DeValue::String(_))
        && key_examples::may_have(&segment_names(&path[..=depth]), &[next.text])
    {
        // A word such as `half` makes room too, and a length of time that is short for
        // `{ for = ... }` moves into the table.
        let mut table = DeTable::new();
        if node.get_ref().as_str().and_then(Length::parse).is_some()
            && key_examples::may_have(&segment_names(&path[..=depth]), &["for"])
        {
            table.insert(Spanned::new(node.span(), "for".into()), node.clone());
        }
        // A quorum that gets further terms keeps its share.
        let has_share =
            key_examples::may_have(&segment_names(&path[..=depth]), &["members", "at_most"]);
        if has_share && next.text != "members" {
            table.insert(Spanned::new(node.span(), "share".into()), node.clone());
        }
        *node.get_mut() = DeValue::Table(table);
    }

    match node.get_mut() {
        DeValue::Table(table) => insert_at_path(table, path, depth + 1, value),
        DeValue::Array(array) if next.text == "+" && depth + 2 == path.len() => {
            array.push(value);
            Ok(())
        }
        DeValue::Array(array) => {
            let names: Vec<String> = array.iter().filter_map(name_of).map(str::to_owned).collect();
            let known: Vec<&str> = names.iter().map(String::as_str).collect();
            let found = position(array, next.text).ok_or_else(|| {
                PathError::segment(next, &known, &format!("`{}`", path[depth].text))
            })?;
            set_in_array(array, found, path, depth + 1, value)
        }
        other => Err(PathError {
            span: next.span.clone(),
            message: format!(
                "`{}` is not a table: its value is {}",
                path[depth].text,
                with_article(other.type_str())
            ),
            hint: Some(format!("set `{}` as a whole", path[depth].text)),
        }),
    }
}

fn set_in_array<'t>(
    array: &mut DeArray<'t>,
    idx: usize,
    path: &[PathSegment<'t>],
    depth: usize,
    value: Node<'t>,
) -> Result<(), PathError> {
    if depth + 1 == path.len() && is_string_equal(&value, NONE) {
        let others = array.iter().enumerate().filter(|(place, _)| *place != idx);
        *array = others.map(|(_, other)| other.clone()).collect();
        return Ok(());
    }
    let node = array.get_mut(idx).expect("the position was found in this array");
    if depth + 1 == path.len() {
        if !is_string_equal(&value, UNCHANGED) {
            *node = value;
        }
        return Ok(());
    }
    set_in_node(node, path, depth, value)
}

fn is_string_equal(value: &Node, word: &str) -> bool {
    value.get_ref().as_str() == Some(word)
}

fn check_key_creatable(
    table: &DeTable,
    path: &[PathSegment],
    depth: usize,
) -> Result<(), PathError> {
    let known: Vec<&str> = table.keys().map(|key| key.get_ref().as_ref()).collect();
    let here = &path[depth];
    match depth {
        0 if SECTIONS.contains(&here.text) || SETTINGS.contains(&here.text) => Ok(()),
        0 => Err(PathError::segment(here, &[&SECTIONS[..], &SETTINGS[..]].concat(), "a scenario")),
        1 if SECTIONS.contains(&path[0].text) => {
            Err(PathError::unknown_name(path[0].text, here, &known))
        }
        _ => Ok(()),
    }
}

fn with_article(kind: &str) -> String {
    let vowel = kind.starts_with(['a', 'e', 'i', 'o', 'u']);
    format!("{} {kind}", if vowel { "an" } else { "a" })
}

/// Returns `node` with all its spans moved `by` bytes to the right.
fn shift_spans<'t>(node: Node<'t>, by: usize) -> Node<'t> {
    let moved = |span: Range<usize>| span.start + by..span.end + by;
    let span = moved(node.span());
    let value = match node.into_inner() {
        DeValue::Array(array) => {
            let mut elements = DeArray::new();
            array.iter().cloned().for_each(|element| elements.push(shift_spans(element, by)));
            DeValue::Array(elements)
        }
        DeValue::Table(table) => {
            let entry = |(key, value): (Spanned<Cow<'t, str>>, Node<'t>)| {
                (Spanned::new(moved(key.span()), key.into_inner()), shift_spans(value, by))
            };
            DeValue::Table(table.into_iter().map(entry).collect())
        }
        leaf => leaf,
    };
    Spanned::new(span, value)
}
