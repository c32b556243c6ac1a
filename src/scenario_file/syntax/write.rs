//! Writes a filled scenario as readable TOML: one table per name, one line per setting.

use crate::file::{MemberFile, ScenarioFile};
use crate::settings::Feelings;
use crate::syntax::set::SETTINGS;
use serde::Serialize;
use toml_edit::{Array, ArrayOfTables, DocumentMut, Item, KeyMut, Table, Value};

/// Returns the TOML text of a filled scenario, with every default written out.
pub fn write(mut file: ScenarioFile) -> String {
    // As a document tree, a member would take a kilobyte. One stays to keep the place of the list,
    // which is written directly.
    let lists = file.people.0.iter_mut().filter(|(_, group)| !group.members.is_empty());
    let lists: Vec<(String, Vec<MemberFile>)> = lists
        .map(|(name, group)| {
            (name.clone(), std::mem::replace(&mut group.members, vec![MemberFile::default()]))
        })
        .collect();
    let mut document = inline(&file);
    for (name, members) in lists {
        let mut text = String::new();
        let mut list = Array::new();
        members
            .serialize(toml::ser::ValueSerializer::new(&mut text))
            .expect("every field has a form in the file format");
        drop(members);
        list.set_trailing(&text[1..text.len() - 1]);
        document["people"][&name]["members"] = toml_edit::value(list);
    }
    laid_out(document)
}

/// Serialises the scenario as a document whose tables are all inline.
pub fn inline(file: &ScenarioFile) -> DocumentMut {
    let mut document =
        toml_edit::ser::to_document(file).expect("every field has a form in the file format");
    // Only amendments read `say`.
    if file.changes.0.is_empty() && file.feelings.say == Feelings::default().say {
        document["feelings"].as_table_like_mut().and_then(|feelings| feelings.remove("say"));
    }
    document
}

/// Returns the text of an [`inline`] document, with a header for each group, body, cell and stage.
pub fn laid_out(mut document: DocumentMut) -> String {
    for section in ["people", "bodies", "proposals", "blocs", "facts"] {
        expand_section(&mut document, section, |_| {});
    }

    expand_section(&mut document, "cells", |cell| {
        for part in ["people", "work", "motivation"] {
            let part = cell.remove(part).map(|item| (part, Item::Table(into_table(item))));
            cell.extend(part);
        }
    });

    expand_section(&mut document, "decisions", |kind| {
        if let Some(Item::Value(Value::Array(route))) = kind.remove("route") {
            kind.set_implicit(!route.is_empty() && kind.is_empty());
            kind.insert("route", route_as_tables(route));
        }
    });

    expand_section(&mut document, "changes", |change| {
        let edits = change.remove("set").map(|edits| ("set", Item::Table(into_table(edits))));
        change.extend(edits);
    });

    for settings in SETTINGS {
        let item =
            document.remove(settings).map(into_table).filter(|settings| !settings.is_empty());
        document.extend(item.map(|item| (settings, Item::Table(item))));
    }
    document.to_string()
}

/// Gives each entry of a section a table of its own; drops the section if it has none.
fn expand_section(document: &mut DocumentMut, section: &str, each: fn(&mut Table)) {
    let Some(Item::Value(Value::InlineTable(entries))) = document.remove(section) else { return };
    if entries.is_empty() {
        return;
    }
    let mut spread = Table::new();
    spread.set_implicit(true);
    for (name, entry) in entries {
        let mut entry = into_table(Item::Value(entry));
        each(&mut entry);
        spread.insert(&name, Item::Table(entry));
    }
    document.insert(section, Item::Table(spread));
}

fn route_as_tables(route: Array) -> Item {
    // An array of tables cannot be empty.
    if route.is_empty() {
        return Item::Value(Value::Array(route));
    }
    let stages = route.into_iter().map(|stage| into_table(Item::Value(stage)));
    Item::ArrayOfTables(stages.collect::<ArrayOfTables>())
}

fn into_table(item: Item) -> Table {
    item.into_table().unwrap_or_default()
}

/// Returns the scenario `text` with each reference to a table replaced by its members or requests,
/// so that it needs no other file. They are taken from `resolved`, the resolved text of the same
/// scenario.
pub fn portable(text: &str, resolved: &str) -> String {
    let parsed = text.parse::<DocumentMut>().ok().zip(resolved.parse::<DocumentMut>().ok());
    let Some((mut document, resolved)) = parsed else { return text.to_owned() };

    list_members(&mut document, &resolved);
    for (name, stream) in entries_of(&mut document, "proposals") {
        list_requests(stream, resolved.get("proposals").and_then(|all| all.get(name.get())));
    }
    for (name, cell) in entries_of(&mut document, "cells") {
        if let Some(work) = cell.as_table_like_mut().and_then(|cell| cell.get_mut("work")) {
            list_requests(
                work,
                resolved.get("cells").and_then(|it| it.get(name.get())?.get("work")),
            );
        }
    }
    document.to_string()
}

/// Returns the named entries of a section, if the document has it.
fn entries_of<'d>(
    document: &'d mut DocumentMut,
    section: &str,
) -> impl Iterator<Item = (KeyMut<'d>, &'d mut Item)> + use<'d> {
    let section = document.get_mut(section).and_then(Item::as_table_like_mut);
    section.into_iter().flat_map(|section| section.iter_mut())
}

/// Replaces a stream's table by the requests of its `resolved` form.
fn list_requests(stream: &mut Item, resolved: Option<&Item>) {
    let Some(stream) = stream.as_table_like_mut() else { return };
    let Some(requests) = resolved.and_then(|resolved| resolved.get("requests")) else { return };
    if stream.remove("table").is_some() {
        stream.remove("columns");
        stream.remove("only");
        stream.remove("sign");
        stream.insert("requests", requests.clone());
    }
}

/// Replaces each table of members by the members of the `resolved` scenario.
fn list_members(document: &mut DocumentMut, resolved: &DocumentMut) {
    for (name, group) in entries_of(document, "people") {
        let Some(group) = group.as_table_like_mut() else { continue };
        let members =
            resolved.get("people").and_then(|people| people.get(name.get())?.get("members"));
        if let (Some(_), Some(members)) = (group.remove("table"), members) {
            group.remove("columns");
            group.remove("only");
            group.remove("repeats");
            let mut members = members.clone();
            let rows = members
                .as_array_mut()
                .into_iter()
                .flat_map(Array::iter_mut)
                .filter_map(Value::as_inline_table_mut);
            rows.flat_map(|row| row.iter_mut()).for_each(|(_, value)| add_fourth_decimal(value));
            group.insert("members", members);
        }
    }
}

/// Appends a zero to a number such as `1.559`, so that it is not taken for thousands.
fn add_fourth_decimal(value: &mut Value) {
    let digits = value.as_float().map(|number| number.to_string());
    if let Some(Ok(mut padded)) = digits
        .filter(|it| crate::ambiguous_numbers::has_two_meanings(it))
        .map(|it| (it + "0").parse::<Value>())
    {
        *padded.decor_mut() = value.decor().clone();
        *value = padded;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::document::Document;
    use crate::syntax::read;

    #[test]
    fn members_are_written_as_the_document_tree_would_write_them() {
        let text = r#"
            schema = 1
            question = "?"
            horizon = "1 year"
            [people.a]
            archetype = "domain_expert"
            decimals = 0
            members = [{ name = "Zoë \"Z\" O'Neil\\", tokens = 1.5e-7, attention = "1 per week" }, { name = "a\r\nb", pledge = 2.5 },
                       { name = "", context = 0.25, theta = -1e15, tokens = "123456789012345678901234567890" }]"#;
        let (file, problems) =
            read::read(&Document::parse("", text).expect("it is TOML")).expect("it is a scenario");
        assert_eq!((problems, file.people.0[0].1.members.len()), (Vec::new(), 3));
        assert_eq!(write(file.clone()), laid_out(inline(&file)));
    }
}
