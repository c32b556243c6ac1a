//! Writes out the defaults of the models before 0.14.0, so that what they stored keeps its meaning.
//!
//! | table | key | former default |
//! |---|---|---|
//! | a stream of proposals | `pays` | `"nothing"` |
//! | `meets` | `attendance` | `"100%"` |
//! | `elected` | `ballot` | `"single"` |
//! | a stage with a `council` whose body meets | `at` | `"meeting"` |
//!
//! Such a table can also be the value of an edit: in a change, an attack or an experiment. An edit
//! of one key can make such a table too, and then gets a second edit beside it.

use crate::edits::{NONE, split_path};
use toml_edit::{DocumentMut, Item, TableLike, Value, value};

/// The first model version with today's defaults.
const FIRST_WITH_NEW_DEFAULTS: [u32; 3] = [0, 14, 0];

/// Returns whether the former defaults applied in a model version. What was stored without one is
/// older than all versions.
pub fn applied_in(model_version: Option<&str>) -> bool {
    let parts = model_version.unwrap_or_default().split('.');
    parts.map(|part| part.parse().unwrap_or(0)).lt(FIRST_WITH_NEW_DEFAULTS)
}

/// Returns the text of a scenario with the former defaults wherever it states no value. A text that
/// is not TOML is returned unchanged.
pub fn in_scenario(text: &str) -> String {
    let Ok(mut scenario) = text.parse::<DocumentMut>() else { return text.to_owned() };
    Filler::new(&scenario, &scenario).fill_table(scenario.as_table_mut(), &[]);
    scenario.to_string()
}

/// Returns the text of an experiment with the former defaults in its edits, and in the scenarios
/// that it contains. `scenario` is the text of its first scenario.
pub fn in_experiment(text: &str, scenario: &str) -> String {
    let Ok(mut experiment) = text.parse::<DocumentMut>() else { return text.to_owned() };
    let filler = Filler::new(&scenario.parse().unwrap_or_default(), &experiment);

    let listed = experiment.get_mut("scenario").and_then(Item::as_array_mut).into_iter();
    for entry in listed.flat_map(|list| list.iter_mut()).filter_map(Value::as_inline_table_mut) {
        if let Some(text) = entry.get("text").and_then(Value::as_str).map(in_scenario) {
            entry.insert("text", text.into());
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
    for (path, former) in further {
        if !varied.iter().any(|(own, _)| *own == path) {
            let set = experiment.entry("set").or_insert_with(toml_edit::table);
            set[&path] = value(former);
        }
    }
    experiment.to_string()
}

/// An edit that sets a former default: its path and its value.
type Edit = (String, &'static str);

/// Fills in the former defaults, knowing the rules of a scenario's first day.
struct Filler {
    scenario: DocumentMut,
    /// The paths that some edit sets to `none`.
    removed: Vec<String>,
}

impl Filler {
    /// Returns a filler for the tables of `document`, which is the `scenario` or edits it.
    fn new(scenario: &DocumentMut, document: &DocumentMut) -> Filler {
        let edits = edits_in(document.as_table()).into_iter();
        let removed = edits.filter(|(_, removes)| *removes).map(|(path, _)| path).collect();
        Filler { scenario: scenario.clone(), removed }
    }

    /// Fills the table at `path`, and all tables within it.
    fn fill_table(&self, table: &mut dyn TableLike, path: &[&str]) {
        if path.last() == Some(&"set") && matches!(path[0], "changes" | "adversary") {
            for (path, former) in self.fill_edits(table) {
                table.entry(&path).or_insert(value(former));
            }
            return;
        }

        for (key, item) in table.iter_mut() {
            // Lists of members are long, and have none of these keys.
            if key.get() != "members" || path.len() != 2 {
                self.fill_item(item, &[path, &[key.get()]].concat());
            }
        }

        let signers = table.get("council").and_then(|rule| rule.get("body")?.as_str());
        if let Some((key, former)) = self.former_default(path, signers) {
            table.entry(key).or_insert(value(former));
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
        let mut further = Vec::new();
        for (path, item) in edits.iter_mut() {
            self.fill_item(item, &parts_of(path.get()));
            further.extend(self.further_edit(path.get(), item.as_value()));
        }
        further
    }

    /// Fills each value of each axis, and returns the further edits that all points need.
    fn fill_axes(&self, axes: &mut dyn TableLike) -> Vec<Edit> {
        let mut further = Vec::new();
        for (path, item) in axes.iter_mut() {
            let Some(values) = item.as_array_mut() else { continue };
            values.iter_mut().for_each(|value| self.fill_value(value, &parts_of(path.get())));

            let needed: Vec<_> =
                values.iter().map(|value| self.further_edit(path.get(), Some(value))).collect();
            if needed.iter().all(|edit| *edit == needed[0]) {
                further.extend(needed.into_iter().flatten().next());
            }
        }
        further
    }

    /// Returns the edit that must accompany the edit of one key, if that makes a `meets` or an
    /// `elected` which the first day lacks, or gives a stage a `council`.
    fn further_edit(&self, path: &str, new: Option<&Value>) -> Option<Edit> {
        let parts = parts_of(path);
        let (last, table) = parts.split_last()?;
        if new.and_then(Value::as_str) == Some(NONE) {
            return None;
        }

        let signers = match new {
            Some(Value::InlineTable(rule)) if *last == "council" => rule.get("body")?.as_str(),
            _ => None,
        };
        let (key, former) = self.former_default(table, signers)?;
        let is_needed = match self.find(table) {
            Some(stated) => signers.is_some() && stated.get(key).is_none(),
            None => *last != key,
        };
        let (table_path, _) = path.rsplit_once('.')?;
        is_needed.then(|| (format!("{table_path}.{key}"), former))
    }

    /// Returns the key of the table at `path` whose default has changed, with its former value.
    /// `signers` is the body of the table's `council`.
    fn former_default(
        &self,
        path: &[&str],
        signers: Option<&str>,
    ) -> Option<(&'static str, &'static str)> {
        match path {
            ["proposals", _] => Some(("pays", "nothing")),
            ["bodies" | "cells", _, "meets"] => Some(("attendance", "100%")),
            ["bodies", _, "elected"] => Some(("ballot", "single")),
            ["decisions", _, "route", _] if self.always_meets(signers?) => Some(("at", "meeting")),
            _ => None,
        }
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
        let filler = Filler { scenario: text.parse().expect("it is TOML"), removed: Vec::new() };
        let found = filler.find(&path.split('/').collect::<Vec<_>>())?;
        found.as_str().map(str::to_owned)
    }

    #[test]
    fn only_models_before_the_change_had_the_former_defaults() {
        let versions = [None, Some("0.3.0"), Some("0.13.0"), Some("0.14.0"), Some("1.0.0")];
        assert_eq!(versions.map(applied_in), [true, true, true, false, false]);
    }

    #[test]
    fn a_scenario_gets_a_former_default_where_it_states_no_value() {
        let filled = in_scenario(SCENARIO);
        for (path, expected) in [
            ("bodies/board/meets/attendance", Some("100%")),
            ("bodies/board/elected/ballot", Some("single")),
            ("cells/team/meets/attendance", Some("60%")),
            ("proposals/grants/pays", Some("nothing")),
            ("decisions/grant/route/0/at", Some("meeting")),
            ("decisions/grant/route/1/at", None),
        ] {
            assert_eq!(text_at(&filled, path).as_deref(), expected, "{path}");
        }
        assert_eq!(in_scenario(&filled), filled);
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
        let filled = in_scenario(&format!("{SCENARIO}{change}"));
        for (path, expected) in [
            ("bodies.crowd.meets.attendance", Some("100%")),
            ("bodies.crowd.elected/ballot", Some("single")),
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
        let filled = in_scenario(&format!("{SCENARIO}{change}"));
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
        let filled = in_experiment(experiment, SCENARIO);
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
