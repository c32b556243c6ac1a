//! Writes out the defaults of earlier models, so that what they stored keeps its meaning.
//!
//! | before model | table | key | former default |
//! |---|---|---|---|
//! | 0.14.0 | a stream of proposals | `pays` | `"nothing"` |
//! | 0.14.0 | `meets` | `attendance` | `"100%"` |
//! | 0.14.0 | `elected` | `ballot` | `"single"` |
//! | 0.14.0 | a stage with a `council` whose body meets | `at` | `"meeting"` |
//! | 0.18.0 | `elected` | `by_election` | `"none"` |
//! | 0.18.0 | a cell | `day_rate` | `150` |
//! | 0.18.0 | a group, or a cell's `people` | `leaves_over` | `"anything"` |
//!
//! Such a table can also be the value of an edit: in a change, an attack or an experiment. An edit
//! of one key can make such a table too, and then gets further edits beside it.

use crate::edits::{NONE, SECTIONS, split_path};
use toml_edit::{DocumentMut, InlineTable, Item, TableLike, Value, value};

/// The three numbers of a model version.
type Version = [u32; 3];

/// The first model in which requests are paid, and members miss meetings, by default.
const MODEL_0_14: Version = [0, 14, 0];

/// The first model with today's defaults.
const MODEL_0_18: Version = [0, 18, 0];

/// Returns whether a model version is older than `first`. What was stored without a version is
/// older than all.
pub fn is_before(model_version: Option<&str>, first: Version) -> bool {
    let parts = model_version.unwrap_or_default().split('.');
    parts.map(|part| part.parse().unwrap_or(0)).lt(first)
}

/// Returns whether any default has changed since a model version.
pub fn applied_in(model_version: Option<&str>) -> bool {
    is_before(model_version, MODEL_0_18)
}

/// Returns the text of a scenario with the defaults of a model version wherever it states no value.
/// A text that is not TOML is returned unchanged.
pub fn in_scenario(text: &str, model_version: Option<&str>) -> String {
    if !applied_in(model_version) {
        return text.to_owned();
    }

    let Ok(mut scenario) = text.parse::<DocumentMut>() else { return text.to_owned() };
    Filler::new(&scenario, &scenario, model_version).fill_table(scenario.as_table_mut(), &[]);
    scenario.to_string()
}

/// Returns the text of an experiment with the defaults of a model version in its edits, and in the
/// scenarios that it contains. `scenario` is the text of its first scenario.
pub fn in_experiment(text: &str, scenario: &str, model_version: Option<&str>) -> String {
    let Ok(mut experiment) = text.parse::<DocumentMut>() else { return text.to_owned() };
    let filler = Filler::new(&scenario.parse().unwrap_or_default(), &experiment, model_version);

    let listed = experiment.get_mut("scenario").and_then(Item::as_array_mut).into_iter();
    for entry in listed.flat_map(|list| list.iter_mut()).filter_map(Value::as_inline_table_mut) {
        if let Some(text) = entry.get("text").and_then(Value::as_str) {
            entry.insert("text", in_scenario(text, model_version).into());
        }
    }

    let mut further = Vec::new();
    for (name, item) in experiment.iter_mut() {
        let Some(table) = item.as_table_like_mut() else { continue };
        match name.get() {
            "set" | "baseline" => further.extend(filler.fill_edits(table)),
            "levers" | "worlds" => further.extend(filler.fill_axes(table)),
            _ => {}
        }
    }

    let varied = edits_in(experiment.as_table());
    for Edit { path, former } in further {
        if !varied.iter().any(|(own, _)| *own == path) {
            let set = experiment.entry("set").or_insert_with(toml_edit::table);
            set[&path] = value(former);
        }
    }
    experiment.to_string()
}

/// A former default, under its key or its whole path.
#[derive(Clone, PartialEq)]
struct Edit {
    path: String,
    former: Former,
}

/// The value of a former default.
#[derive(Clone, Copy, PartialEq)]
enum Former {
    Text(&'static str),
    Number(i64),
}

impl From<Former> for Value {
    fn from(former: Former) -> Value {
        match former {
            Former::Text(text) => text.into(),
            Former::Number(number) => number.into(),
        }
    }
}

/// Fills in the former defaults, knowing the rules of a scenario's first day.
struct Filler<'v> {
    scenario: DocumentMut,
    /// The paths that some edit sets to `none`.
    removed: Vec<String>,
    model_version: Option<&'v str>,
}

impl<'v> Filler<'v> {
    /// Returns a filler for the tables of `document`, which is the `scenario` or edits it.
    fn new(
        scenario: &DocumentMut,
        document: &DocumentMut,
        model_version: Option<&'v str>,
    ) -> Filler<'v> {
        let edits = edits_in(document.as_table()).into_iter();
        let removed = edits.filter(|(_, removes)| *removes).map(|(path, _)| path).collect();
        Filler { scenario: scenario.clone(), removed, model_version }
    }

    /// Fills the table at `path`, and all tables within it.
    fn fill_table(&self, table: &mut dyn TableLike, path: &[&str]) {
        if path.last() == Some(&"set") && matches!(path[0], "changes" | "adversary") {
            for Edit { path, former } in self.fill_edits(table) {
                table.entry(&path).or_insert(value(former));
            }
            return;
        }
        if matches!(path, ["cells", _]) {
            table.entry("people").or_insert(value(InlineTable::new()));
        }

        for (key, item) in table.iter_mut() {
            // Lists of members are long, and have none of these keys.
            if key.get() != "members" || path.len() != 2 {
                self.fill_item(item, &[path, &[key.get()]].concat());
            }
        }

        let signers = table.get("council").and_then(|rule| rule.get("body")?.as_str());
        for Edit { path: key, former } in self.former_defaults(path, signers) {
            table.entry(&key).or_insert(value(former));
        }
    }

    fn fill_item(&self, item: &mut Item, path: &[&str]) {
        match item {
            Item::Table(table) => self.fill_table(table, path),
            Item::ArrayOfTables(tables) => {
                let path = [path, &["*"]].concat();
                tables.iter_mut().for_each(|table| self.fill_table(table, &path));
            }
            Item::Value(value) => self.fill_value(value, path),
            Item::None => {}
        }
    }

    fn fill_value(&self, value: &mut Value, path: &[&str]) {
        match value {
            Value::InlineTable(table) => self.fill_table(table, path),
            Value::Array(list) => {
                let path = [path, &["*"]].concat();
                list.iter_mut().for_each(|element| self.fill_value(element, &path));
            }
            _ => {}
        }
    }

    /// Fills the values of a table of edits, and returns the further edits that they need.
    fn fill_edits(&self, edits: &mut dyn TableLike) -> Vec<Edit> {
        let mut all = Vec::new();
        for (path, item) in edits.iter_mut() {
            // TOML reads a path without quotes as nested tables.
            if SECTIONS.contains(&path.get()) {
                collect_leaves(path.get().to_owned(), item, &mut all);
            } else {
                all.push((path.get().to_owned(), item));
            }
        }

        let mut further = Vec::new();
        for (path, item) in &mut all {
            self.fill_item(item, &parts_of(path));
            further.extend(self.further_edits(path, item.as_value()));
        }
        further.retain(|edit| all.iter().all(|(path, _)| *path != edit.path));
        further
    }

    /// Fills each value of each axis, and returns the further edits that all points need.
    fn fill_axes(&self, axes: &mut dyn TableLike) -> Vec<Edit> {
        let mut further = Vec::new();
        for (path, item) in axes.iter_mut() {
            let Some(values) = item.as_array_mut() else { continue };
            values.iter_mut().for_each(|value| self.fill_value(value, &parts_of(path.get())));

            let needed: Vec<_> =
                values.iter().map(|value| self.further_edits(path.get(), Some(value))).collect();
            if needed.iter().all(|edits| *edits == needed[0]) {
                further.extend(needed.into_iter().next().unwrap_or_default());
            }
        }
        further
    }

    /// Returns the edits that must accompany the edit of one key, if that makes a table which the
    /// first day lacks, or gives a stage a `council`.
    fn further_edits(&self, path: &str, new: Option<&Value>) -> Vec<Edit> {
        let parts = parts_of(path);
        let (Some((last, table)), Some((table_path, _))) =
            (parts.split_last(), path.rsplit_once('.'))
        else {
            return Vec::new();
        };
        if new.and_then(Value::as_str) == Some(NONE) {
            return Vec::new();
        }

        let signers = match new {
            Some(Value::InlineTable(rule)) if *last == "council" => {
                rule.get("body").and_then(Value::as_str)
            }
            _ => None,
        };
        let mut edits = self.former_defaults(table, signers);
        edits.retain(|Edit { path: key, .. }| match self.find(table) {
            Some(stated) => signers.is_some() && stated.get(key).is_none(),
            None => last != key,
        });
        for edit in &mut edits {
            edit.path = format!("{table_path}.{}", edit.path);
        }
        edits
    }

    /// Returns the keys of the table at `path` whose defaults have changed, with their former
    /// values. `signers` is the body of the table's `council`.
    fn former_defaults(&self, path: &[&str], signers: Option<&str>) -> Vec<Edit> {
        use Former::{Number, Text};
        let changed: &[(Version, &str, Former)] = match path {
            ["proposals", _] => &[(MODEL_0_14, "pays", Text("nothing"))],
            ["bodies" | "cells", _, "meets"] => &[(MODEL_0_14, "attendance", Text("100%"))],
            ["bodies", _, "elected"] => {
                &[(MODEL_0_14, "ballot", Text("single")), (MODEL_0_18, "by_election", Text(NONE))]
            }
            ["decisions", _, "route", _] if signers.is_some_and(|it| self.always_meets(it)) => {
                &[(MODEL_0_14, "at", Text("meeting"))]
            }
            ["cells", _] => &[(MODEL_0_18, "day_rate", Number(150))],
            ["people", _] | ["cells", _, "people"] => {
                &[(MODEL_0_18, "leaves_over", Text("anything"))]
            }
            _ => &[],
        };

        let applied = changed.iter().filter(|(since, ..)| is_before(self.model_version, *since));
        applied.map(|&(_, key, former)| Edit { path: key.to_owned(), former }).collect()
    }

    /// Returns whether a deciding body meets, whatever the edits. A stage that is decided at the
    /// meetings of a body without any would be refused.
    fn always_meets(&self, body: &str) -> bool {
        let meets = |section: &str, name: &str| {
            self.find(&[section, name, "meets"]).is_some()
                && !self.removed.contains(&format!("{section}.{name}.meets"))
        };
        if body != "own_cell" {
            return meets("bodies", body) || meets("cells", body);
        }

        let cells = self.scenario.get("cells").and_then(Item::as_table_like);
        cells.is_some_and(|cells| {
            !cells.is_empty() && cells.iter().all(|(name, _)| meets("cells", name))
        })
    }

    /// Returns what the scenario states at `path`. A stage goes by its place, its name or its rule.
    fn find(&self, path: &[&str]) -> Option<&Item> {
        let mut item = self.scenario.as_item();
        for key in path {
            let mut elements = (0..).map_while(|place: usize| item.get(place)).enumerate();
            let listed = elements.find(|(place, element)| {
                let name = element.get("name").and_then(Item::as_str);
                place.to_string() == *key
                    || name.map_or(element.get(key).is_some(), |it| it == *key)
            });
            item = listed.map(|(_, element)| element).or_else(|| item.get(key))?;
        }
        Some(item)
    }
}

/// Adds each value below `item` that is no table with keys, under its whole path.
fn collect_leaves<'i>(path: String, item: &'i mut Item, leaves: &mut Vec<(String, &'i mut Item)>) {
    if item.as_table_like().is_none_or(TableLike::is_empty) {
        return leaves.push((path, item));
    }

    for (key, inner) in item.as_table_like_mut().into_iter().flat_map(TableLike::iter_mut) {
        collect_leaves(format!("{path}.{}", key.get()), inner, leaves);
    }
}

fn parts_of(path: &str) -> Vec<&str> {
    split_path(path).map(|(_, part)| part).collect()
}

/// Lists the keys of a table and of all tables within it, among which are the paths of its edits.
/// Each comes with whether one of its values is `none`.
fn edits_in(table: &dyn TableLike) -> Vec<(String, bool)> {
    let mut edits = Vec::new();
    for (key, item) in table.iter().filter(|(key, _)| *key != "people") {
        let elements = (0..).map_while(|place: usize| item.get(place));
        let values: Vec<&Item> = elements.chain([item]).collect();
        edits.push((key.to_owned(), values.iter().any(|it| it.as_str() == Some(NONE))));

        let tables = values.iter().filter_map(|it| it.as_table_like());
        edits.extend(tables.flat_map(edits_in));
    }
    edits
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCENARIO: &str = r#"
bodies.board = { meets = { every = "1 month" }, elected = { seats = 3 } }
bodies.crowd = { kind = "community" }
cells.team.meets = { every = "7 days", attendance = "60%" }
proposals.grants = { size = 100 }
decisions.grant.route = [{ council = { body = "board" } }, { name = "poll", vote = { body = "crowd" } }]
"#;

    /// Returns the text at a path whose parts are divided by `/`.
    fn text_at(text: &str, path: &str) -> Option<String> {
        let scenario = text.parse().expect("it is TOML");
        let filler = Filler::new(&scenario, &scenario, None);
        let found = filler.find(&path.split('/').collect::<Vec<_>>())?;
        found.as_str().map(str::to_owned)
    }

    #[test]
    fn only_models_before_a_change_had_the_former_default() {
        for (model, has_ballot, has_by_election) in [
            (None, true, true),
            (Some("0.13.0"), true, true),
            (Some("0.14.0"), false, true),
            (Some("0.17.0"), false, true),
            (Some("0.18.0"), false, false),
            (Some("1.0.0"), false, false),
        ] {
            let filled = in_scenario(SCENARIO, model);
            let has = |key| text_at(&filled, &format!("bodies/board/elected/{key}")).is_some();
            assert_eq!([has("ballot"), has("by_election")], [has_ballot, has_by_election]);
        }
    }

    #[test]
    fn an_edit_without_quotes_gets_no_default_beside_a_table_that_exists() {
        let change =
            "changes.reform.set = { cells.team.members = 9, bodies.board.elected.seats = 5 }";
        let filled = in_scenario(&format!("{SCENARIO}{change}"), None);
        assert!(filled.trim_end().ends_with(change), "{filled}");
    }

    #[test]
    fn a_scenario_gets_a_former_default_where_it_states_no_value() {
        let filled = in_scenario(SCENARIO, None);
        for (path, expected) in [
            ("bodies/board/meets/attendance", Some("100%")),
            ("bodies/board/elected/ballot", Some("single")),
            ("bodies/board/elected/by_election", Some("none")),
            ("cells/team/people/leaves_over", Some("anything")),
            ("cells/team/meets/attendance", Some("60%")),
            ("proposals/grants/pays", Some("nothing")),
            ("decisions/grant/route/0/at", Some("meeting")),
            ("decisions/grant/route/1/at", None),
        ] {
            assert_eq!(text_at(&filled, path).as_deref(), expected, "{path}");
        }
        assert_eq!(in_scenario(&filled, None), filled);
    }

    #[test]
    fn the_edits_of_a_change_get_the_former_defaults() {
        let change = r#"
[changes.reform.set]
"bodies.crowd.meets.every" = "1 year"
"bodies.crowd.elected" = { seats = 5 }
"bodies.board.meets.every" = "7 days"
"decisions.grant.route.poll.council" = { body = "team" }
"#;
        let filled = in_scenario(&format!("{SCENARIO}{change}"), None);
        for (path, expected) in [
            ("bodies.crowd.meets.attendance", Some("100%")),
            ("bodies.crowd.elected/ballot", Some("single")),
            ("bodies.crowd.elected/by_election", Some("none")),
            ("bodies.board.meets.attendance", None),
            ("decisions.grant.route.poll.at", Some("meeting")),
        ] {
            let found = text_at(&filled, &format!("changes/reform/set/{path}"));
            assert_eq!(found.as_deref(), expected, "{path}");
        }
    }

    #[test]
    fn signers_whose_meetings_an_edit_removes_are_not_tied_to_them() {
        let change = "changes.reform.set = { \"bodies.board.meets\" = \"none\" }";
        let filled = in_scenario(&format!("{SCENARIO}{change}"), None);
        assert_eq!(text_at(&filled, "decisions/grant/route/0/at"), None);
    }

    #[test]
    fn the_axes_and_scenarios_of_an_experiment_get_the_former_defaults() {
        let experiment = r#"
scenario = [{ name = "a", text = "proposals.grants = { size = 100 }" }]

[levers]
"bodies.board.meets" = [{ every = "7 days" }, { every = "1 month", attendance = "50%" }]
"bodies.crowd.meets.every" = ["90 days", "1 year"]
"#;
        let filled = in_experiment(experiment, SCENARIO, None);
        for (path, expected) in [
            ("levers/bodies.board.meets/0/attendance", "100%"),
            ("levers/bodies.board.meets/1/attendance", "50%"),
            ("set/bodies.crowd.meets.attendance", "100%"),
        ] {
            assert_eq!(text_at(&filled, path).as_deref(), Some(expected), "{path}");
        }

        let listed = text_at(&filled, "scenario/0/text").expect("the scenario is still there");
        assert_eq!(text_at(&listed, "proposals/grants/pays").as_deref(), Some("nothing"));
    }
}
