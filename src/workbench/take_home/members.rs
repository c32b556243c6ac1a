//! Stores each list of members or requests of a saved meeting once, and limits the members.

use crate::rejection::Rejection;
use folkmoot_base::format::count;
use folkmoot_engine::scenario::Scenario;
use std::ops::Range;
use toml_edit::{Document, Item};

/// The most listed members in a saved meeting. This many take about 800 MB to prepare and to edit.
const MAX_LISTED_MEMBERS: usize = 20_000;

/// The most bytes to which the lists in one scenario text may unpack.
const MAX_LIST_BYTES: usize = 100_000_000;

/// Replaces each inline value of `members` or `requests` in a scenario text with the result of
/// `replace`, which gets the value and its text. A value stays if the result is `None`. Invalid
/// TOML is returned unchanged.
fn replace_lists(text: &str, replace: &mut dyn FnMut(&Item, &str) -> Option<String>) -> String {
    let Ok(document) = Document::parse(text) else { return text.to_owned() };
    let parts = |section| {
        let section = document.get(section).and_then(Item::as_table_like);
        section.into_iter().flat_map(|it| it.iter()).map(|(_, part)| part)
    };
    let streams = parts("cells").filter_map(|cell| cell.get("work")).chain(parts("proposals"));
    let members = parts("people").filter_map(|group| group.get("members"));
    let lists = members.chain(streams.filter_map(|stream| stream.get("requests")));

    let mut replacements = Vec::new();
    for list in lists.filter(|list| list.is_value()) {
        if let Some(span) = list.span() {
            replacements.extend(replace(list, &text[span.clone()]).map(|new| (span, new)));
        }
    }
    spliced(text, replacements)
}

fn spliced(text: &str, mut replacements: Vec<(Range<usize>, String)>) -> String {
    replacements.sort_unstable_by_key(|(span, _)| span.start);
    let mut result = String::new();
    let mut end = 0;
    for (span, new) in replacements {
        result += &text[end..span.start];
        result += &new;
        end = span.end;
    }
    result + &text[end..]
}

/// Moves a scenario text's inline lists into `tables`, where equal lists share an entry.
/// Returns the text with each list replaced by its index there.
pub(super) fn without_lists(text: &str, tables: &mut Vec<String>) -> String {
    replace_lists(text, &mut |_, list| {
        let at = tables.iter().position(|known| known == list).unwrap_or_else(|| {
            tables.push(list.to_owned());
            tables.len() - 1
        });
        Some(at.to_string())
    })
}

/// Replaces the indices in a packed scenario text with their lists. Stops at
/// `MAX_LIST_BYTES`, so that a small file cannot unpack to a huge one.
pub(super) fn with_lists(text: &str, tables: &[String]) -> String {
    let mut n_bytes = 0;
    replace_lists(text, &mut |place, _| {
        let list = tables.get(usize::try_from(place.as_integer()?).ok()?)?;
        n_bytes += list.len();
        (n_bytes <= MAX_LIST_BYTES).then(|| list.clone())
    })
}

fn n_listed(scenarios: &[&Scenario]) -> usize {
    scenarios
        .iter()
        .map(|scenario| scenario.groups.iter().map(|it| it.members.len()).sum())
        .max()
        .unwrap_or(0)
}

/// Returns an error if any of the scenarios lists more than `MAX_LISTED_MEMBERS` individual
/// members, too many for a saved meeting.
pub fn check_size(scenarios: &[&Scenario]) -> Result<(), Rejection> {
    let n = n_listed(scenarios);
    if n <= MAX_LISTED_MEMBERS {
        return Ok(());
    }
    Err(Rejection::invalid(format!(
        "Expected a meeting with at most {} members in its tables, found {}. List the largest, and give the rest as a \
         group with a count.",
        count(MAX_LISTED_MEMBERS),
        count(n)
    )))
}
