//! Makes one change to a TOML text. A value is replaced by its span; `toml_edit` adds, moves and
//! removes keys and tables.

use super::tree::{Difference, Tree, origins};
use toml_edit::{
    Array, ArrayOfTables, Decor, Document, DocumentMut, InlineTable, Item, RawString, Table, Value,
};

/// Edits the text towards the new value of a difference. In a list, elements are only added,
/// removed and reordered, so differences inside them can remain. Returns `None` if the edit cannot
/// be made, as when the text lacks the parent of the path.
pub(crate) fn remove_difference(text: &str, difference: &Difference) -> Option<String> {
    let lists =
        difference.old.and_then(Tree::elements).zip(difference.new.and_then(Tree::elements));
    match (value_span(text, difference), difference.new) {
        (Some((span, _)), Some(new)) if lists.is_none() => {
            return Some([&text[..span.start], &new.inline(), &text[span.end..]].concat());
        }
        (Some((span, true)), None) => {
            let start = text[..span.start].rfind('\n').map_or(0, |at| at + 1);
            return Some(
                [&text[..start], text[span.end..].split_once('\n').map_or("", |(_, rest)| rest)]
                    .concat(),
            );
        }
        _ => {}
    }

    let mut document: DocumentMut = text.replace("\r\n", "\n").parse().ok()?;
    let banners = detach_banners(document.as_table_mut());
    let ((key, _), way) = difference.steps.split_last()?;
    let parent =
        way.iter().try_fold(document.as_item_mut(), |item, (word, index)| match index {
            Some(index) => item.get_mut(*index),
            None => item.get_mut(word),
        })?;

    match (lists, parent) {
        (Some((old, new)), parent) => match parent.get_mut(key)? {
            Item::ArrayOfTables(tables) if !new.is_empty() => {
                rearrange_tables(tables, &origins(old, new), new)?
            }
            Item::Value(Value::Array(values)) => rearrange_values(values, &origins(old, new), new)?,
            other => *other = Item::Value(Array::new().into()),
        },
        (None, Item::Value(Value::InlineTable(table))) => set_inline(table, key, difference.new)?,
        (None, Item::Table(table)) => match difference.new {
            Some(new) => drop(table.insert(
                key,
                item(new, way.is_empty() || table.is_implicit() && !table.is_dotted())?,
            )),
            None => drop(table.remove(key)),
        },
        (None, _) => return None,
    }

    attach_banners(&mut document, banners);
    Some(with_line_ends_of(text, &document))
}

/// Moves the table `key` of a section above its table `other`, with their comments. Returns `None`
/// if the text lacks either.
pub(crate) fn move_above(text: &str, section: &str, key: &str, other: &str) -> Option<String> {
    let mut document: DocumentMut = text.replace("\r\n", "\n").parse().ok()?;
    let banners = detach_banners(document.as_table_mut());
    let section = document.get_mut(section)?.as_table_mut()?;

    // Headers with the same position are written in the order of their keys.
    let position = section.get(other)?.as_table().and_then(Table::position);
    if let Some(table) = section.get_mut(key)?.as_table_mut() {
        visit_headers(table, &mut |table| table.set_position(position));
    }
    let mut order: Vec<String> = section.iter().map(|(key, _)| key.to_owned()).collect();
    order.retain(|it| it != key);
    order.insert(order.iter().position(|it| it == other)?, key.to_owned());
    let rank = |key: &str| order.iter().position(|it| it == key);
    section.sort_values_by(|one, _, next, _| rank(one).cmp(&rank(next)));

    attach_banners(&mut document, banners);
    Some(with_line_ends_of(text, &document))
}

fn with_line_ends_of(text: &str, document: &DocumentMut) -> String {
    if text.contains("\r\n") {
        document.to_string().replace('\n', "\r\n")
    } else {
        document.to_string()
    }
}

/// Returns the byte range of the old value if it is written in one piece, and whether its entry has
/// its lines to itself.
fn value_span(text: &str, difference: &Difference) -> Option<(std::ops::Range<usize>, bool)> {
    let document = Document::parse(text).ok()?;
    let (item, has_own_lines) = difference.steps.iter().try_fold(
        (document.as_item(), false),
        |(item, _), (word, index)| {
            Some((index.map_or_else(|| item.get(word), |index| item.get(index))?, item.is_table()))
        },
    )?;
    Some((
        item.as_value()
            .filter(|value| !value.as_inline_table().is_some_and(InlineTable::is_dotted))?
            .span()?,
        has_own_lines,
    ))
}

/// Converts a `Tree` to a `toml_edit` item. A table is inline unless `has_header` is set. It then
/// gets a header line, or, if it holds only tables, each of them does.
fn item(new: &Tree, has_header: bool) -> Option<Item> {
    let (Tree::Table(entries), true) = (new, has_header) else {
        return in_lines(new).parse().ok().map(Item::Value);
    };
    let mut table = Table::new();
    let is_section =
        !entries.is_empty() && entries.iter().all(|(_, value)| matches!(value, Tree::Table(_)));
    table.set_implicit(is_section);
    for (key, value) in entries {
        table.insert(key, item(value, is_section)?);
    }
    Some(Item::Table(table))
}

/// Writes a value as TOML. A list of named tables, such as a route, gets a line for each table; any
/// other value is written inline.
fn in_lines(value: &Tree) -> String {
    let elements = value.elements().unwrap_or_default();
    if elements.is_empty() || elements.iter().any(|element| element.name().is_none()) {
        return value.inline();
    }
    let lines = elements.iter().map(|element| format!("  {},\n", element.inline()));
    format!("[\n{}]", lines.collect::<String>())
}

fn set_inline(table: &mut InlineTable, key: &str, new: Option<&Tree>) -> Option<()> {
    let old: Vec<String> = table.iter().map(|(key, _)| key.to_owned()).collect();
    let mut gaps: Vec<String> = table
        .iter_mut()
        .map(|(key, _)| text_or_empty(key.leaf_decor().prefix()).to_owned())
        .collect();
    gaps.push(
        table
            .iter()
            .last()
            .map_or(" ", |(_, last)| text_or_empty(last.decor().suffix()))
            .to_owned()
            + text_or_empty(Some(table.trailing())),
    );

    match new {
        Some(new) => {
            drop(table.insert(key, new.inline().parse::<Value>().ok()?.decorated(" ", "")))
        }
        None => drop(table.remove(key)),
    }

    let origins: Vec<_> =
        table.iter().map(|(key, _)| old.iter().position(|old| old == key)).collect();
    let mut gaps = rearrange_gaps(&gaps, &origins, " ");
    let closing = gaps.pop()?;
    let is_dotted = table.is_dotted();
    for ((mut key, value), gap) in table.iter_mut().zip(gaps) {
        key.leaf_decor_mut().set_prefix(gap);
        value.decor_mut().set_suffix("");
    }

    // Dotted keys have no brace of their own.
    if is_dotted {
        table
            .iter_mut()
            .last()
            .into_iter()
            .for_each(|(_, last)| last.decor_mut().set_suffix(&closing));
    } else {
        table.set_trailing(closing);
    }
    Some(())
}

fn rearrange_values(values: &mut Array, origins: &[Option<usize>], new: &[Tree]) -> Option<()> {
    let old: Vec<Value> = values.iter().cloned().collect();
    let mut gaps: Vec<String> =
        old.iter().map(|value| text_or_empty(value.decor().prefix()).to_owned()).collect();
    gaps.push(
        old.last().map_or("", |last| text_or_empty(last.decor().suffix())).to_owned()
            + text_or_empty(Some(values.trailing())),
    );

    let mut gaps = rearrange_gaps(&gaps, origins, "");
    values.clear();
    values.set_trailing(gaps.pop()?);
    for ((origin, element), gap) in origins.iter().zip(new).zip(gaps) {
        let value =
            origin.map_or_else(|| element.inline().parse().ok(), |from| old.get(from).cloned())?;
        values.push_formatted(value.decorated(gap, ""));
    }
    Some(())
}

/// Returns the whitespace and comments before each element of a rearranged list or inline table,
/// and before the closing bracket. `old` holds these gaps before the change, and `origins` each
/// element's old index. An element keeps the comment on its line and the comment lines above it.
fn rearrange_gaps(old: &[String], origins: &[Option<usize>], opening: &str) -> Vec<String> {
    let split = |at: usize| old[at].split_at(old[at].find('\n').unwrap_or(0));
    let n_old = old.len() - 1;
    let indent = (0..n_old).find_map(|at| old[at].rfind('\n').map(|start| &old[at][start..]));
    let gap = |at: usize| {
        let line_end =
            if at == 0 { split(0).0 } else { origins[at - 1].map_or("", |from| split(from + 1).0) };
        let own =
            if at == origins.len() { Some(n_old) } else { origins[at] }.map(|from| split(from).1);
        let lead = match own {
            Some(own) if own.contains('\n') || at == origins.len() && !line_end.contains('#') => {
                own
            }
            None if indent.is_some() => indent.unwrap_or_default(),
            _ if line_end.contains('#') => indent.unwrap_or("\n"),
            _ if at > 0 => " ",
            _ => old[..n_old].first().map_or(opening, |_| split(0).1),
        };
        format!("{line_end}{lead}")
    };
    (0..=origins.len()).map(gap).collect()
}

fn rearrange_tables(
    tables: &mut ArrayOfTables,
    origins: &[Option<usize>],
    new: &[Tree],
) -> Option<()> {
    let mut old: Vec<Table> = tables.iter().cloned().collect();
    let mut positions = Vec::new();
    old.iter_mut()
        .for_each(|table| visit_headers(table, &mut |table| positions.extend(table.position())));
    positions.sort_unstable();

    // Headers are written in the order of their positions, and those with the same position in the
    // order of the list.
    let mut last = None;
    let mut positions = positions.into_iter().peekable();
    tables.clear();
    for (origin, element) in origins.iter().zip(new) {
        let fresh = || {
            element
                .inline()
                .parse::<Value>()
                .ok()?
                .as_inline_table()
                .cloned()
                .map(InlineTable::into_table)
        };
        let mut table = origin.map_or_else(fresh, |from| old.get(from).cloned())?;
        visit_headers(&mut table, &mut |table| {
            last = if origin.is_some() {
                positions.next()
            } else {
                last.or(positions.peek().copied())
            }
            .or(last);
            table.set_position(last);
        });
        tables.push(table);
    }
    Some(())
}

/// Calls `visit` on each table that has a header line, among `table` and its descendants.
fn visit_headers(table: &mut Table, visit: &mut dyn FnMut(&mut Table)) {
    if !table.is_implicit() && !table.is_dotted() {
        visit(table);
    }
    for (_, item) in table.iter_mut() {
        match item {
            Item::Table(table) => visit_headers(table, visit),
            Item::ArrayOfTables(tables) => {
                tables.iter_mut().for_each(|table| visit_headers(table, visit))
            }
            Item::None | Item::Value(_) => {}
        }
    }
}

/// Takes out the comments that a blank line separates from the next header, with the position of
/// that header. They describe a section of the file, so they stay in place when a table is moved or
/// removed.
fn detach_banners(root: &mut Table) -> Vec<(isize, String)> {
    let mut banners = Vec::new();
    visit_headers(root, &mut |table| {
        let prefix = text_or_empty(table.decor().prefix()).to_owned();
        let end = prefix.rfind("\n\n").map(|at| at + 1).filter(|end| prefix[..*end].contains('#'));
        if let Some((end, position)) = end.zip(table.position()) {
            banners.push((position, prefix[..end].to_owned()));
            table.decor_mut().set_prefix(&prefix[end..]);
        }
    });
    banners.sort();
    banners
}

/// Puts back the section comments that `detach_banners` took out: each before the first table
/// header at or after its old position, or else at the end of the file.
fn attach_banners(document: &mut DocumentMut, banners: Vec<(isize, String)>) {
    let mut positions = Vec::new();
    visit_headers(document.as_table_mut(), &mut |table| positions.extend(table.position()));
    for (position, banner) in banners.into_iter().rev() {
        let mut target = positions.iter().copied().filter(|at| *at >= position).min();
        let mut banner = Some(banner);
        visit_headers(document.as_table_mut(), &mut |table| {
            if target.take_if(|at| table.position() == Some(*at)).is_some() {
                let own = table.decor().prefix().map_or("\n", |prefix| text_or_empty(Some(prefix)));
                let prefix = banner.take().unwrap_or_default() + own;
                *table.decor_mut() = Decor::new(prefix, text_or_empty(table.decor().suffix()));
            }
        });
        if let Some(banner) = banner {
            document.set_trailing(banner + text_or_empty(Some(document.trailing())));
        }
    }
}

fn text_or_empty(text: Option<&RawString>) -> &str {
    text.and_then(RawString::as_str).unwrap_or_default()
}
