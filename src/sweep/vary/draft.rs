//! An experiment while it is drafted. The scenario's own reader says which values are valid, and
//! which mean the same, so `72 hours` and `3 days` make one point.

use folkmoot_analysis::power::{Backstop, sweep_metrics};
use folkmoot_base::format::{distinct, joined};
use folkmoot_engine::metrics::{REQUEST_WAIT, SideAction, id};
use folkmoot_engine::scenario::{NONE, Problem, Problems, Scenario, UNCHANGED, number, split_path};
use folkmoot_plots::survey::is_quorum;
use folkmoot_runs::Identity;
use folkmoot_runs::command_line::{Edit, file_name, honest_edits};
use folkmoot_runs::plan::{closing_instead_of_deleting, path_of, removed_part};
use std::path::{Path, PathBuf};
use toml::{Table, Value};

/// The replicates of a drafted sweep. They measure what a side can stop to within about two
/// percentage points.
const N_REPLICATES: u32 = 40;

/// The longest present value that is written out. A longer value, such as a whole stage, is listed
/// as `unchanged`.
const MAX_VALUE_LENGTH: usize = 40;

/// The most values of a user's list that all count in choosing the sides. Of more, the two ends
/// count.
const MAX_COMPARED_VALUES: usize = 5;

/// A drafted value within this share of the present one is left out.
const MAX_GAP_TO_PRESENT: f64 = 0.03;

const MAX_SUGGESTED_PATHS: usize = 3;

pub(super) struct Draft {
    file: PathBuf,
    /// The text of the file after the user's edits; `None` without any.
    edited: Option<String>,
    /// The scenario after `fixed`.
    pub scenario: Scenario,
    pub question: String,
    metrics: Vec<String>,
    /// The experiment's `set`.
    fixed: Vec<Edit>,
    levers: Vec<Lever>,
    /// The experiment's `names`: a lever's path, and what to call it.
    pub names: Vec<(String, String)>,
    /// Whether the scenario has an attack that the draft takes out.
    pub omits_attack: bool,
}

/// An axis of the draft. Its first path names it, and the others take the same values.
struct Lever {
    paths: Vec<String>,
    axis: Value,
    /// The values that count in choosing the sides.
    compared: Vec<Value>,
}

impl Lever {
    fn is_exit_term(&self) -> bool {
        split_path(&self.paths[0]).next().is_some_and(|(_, key)| key == "exit")
    }
}

impl Draft {
    /// Starts an experiment without levers on the scenario in `file`, or on its `edited` text.
    /// Unless `has_attack`, it removes any adversary.
    pub(super) fn new(
        file: &Path,
        edited: Option<String>,
        has_attack: bool,
    ) -> Result<Draft, Problems> {
        let mut draft = Draft {
            scenario: load(file, edited.as_deref(), &[])?,
            file: file.to_owned(),
            edited,
            question: String::new(),
            metrics: Vec::new(),
            fixed: Vec::new(),
            levers: Vec::new(),
            names: Vec::new(),
            omits_attack: false,
        };

        if !has_attack && draft.scenario.organisation.adversary.is_some() {
            draft.set(&honest_edits().map(|(part, _)| (part, toml_string(NONE))))?;
            draft.omits_attack = true;
        }
        Ok(draft)
    }

    /// Makes some edits at every point. If they are invalid, the draft stays as it was.
    pub(super) fn set(&mut self, edits: &[Edit]) -> Result<(), Problems> {
        self.scenario = self.load_with(edits)?;
        // A TOML table has each key once, and the later edit wins.
        self.fixed.retain(|(path, _)| edits.iter().all(|(later, _)| later != path));
        self.fixed.extend_from_slice(edits);
        Ok(())
    }

    /// Loads the scenario with some further edits.
    pub(super) fn load_with(&self, edits: &[Edit]) -> Result<Scenario, Problems> {
        load(&self.file, self.edited.as_deref(), &[&self.fixed, edits].concat())
    }

    /// Loads the scenario with `value` at all of some paths; `None` if that value is invalid.
    pub(super) fn load_at(&self, paths: &[String], value: &Value) -> Option<Scenario> {
        let edit = |path: &String| match removed_part(path, &shown(value)) {
            Some(part) => (part.to_owned(), NONE.to_owned()),
            None => (path.clone(), value.to_string()),
        };
        let edits: Vec<Edit> = paths.iter().map(edit).collect();
        let load = |edits: &[Edit]| self.load_with(edits);
        load(&edits).ok().or_else(|| load(&closing_instead_of_deleting(&edits, &load)?).ok())
    }

    /// Returns the id of the design point that has `value` at some paths; `None` if that value is
    /// invalid.
    fn point_with(&self, paths: &[String], value: &Value) -> Option<String> {
        Some(Identity::of(&self.load_at(paths, value)?.resolved).point)
    }

    /// Returns the scenario's value at a key path, defaults included.
    pub(super) fn present_value(&self, path: &str) -> Option<Value> {
        let root = Value::Table(self.scenario.resolved.parse::<Table>().ok()?);

        let mut node = &root;
        for (_, key) in split_path(path) {
            let has_name = |it: &&Value| it.get("name").and_then(Value::as_str) == Some(key);
            node = match node {
                Value::Array(all) => {
                    all.iter().find(has_name).or_else(|| all.get(key.parse::<usize>().ok()?))?
                }
                _ => node.get(key)?,
            };
        }
        Some(node.clone())
    }

    /// Adds a lever with the candidates that the scenario allows, and its present value, which
    /// replaces a candidate right beside it. Returns false, and adds none, if that leaves nothing
    /// to compare.
    pub(super) fn try_lever(&mut self, paths: &[String], candidates: &[Value]) -> bool {
        let mut points = Vec::new();
        let mut values = Vec::new();
        for value in candidates {
            if let Some(point) = self.point_with(paths, value)
                && !points.contains(&point)
            {
                points.push(point);
                values.push(value.clone());
            }
        }

        if let Some(present) = self.insert_present_value(paths, &mut values) {
            values.retain(|value| *value == present || !is_beside(value, &present));
        }
        if values.len() < 2 {
            return false;
        }
        let axis = Value::Array(values.clone());
        self.levers.push(Lever { paths: paths.to_vec(), axis, compared: values });
        true
    }

    /// Lets one more value of the last lever count in choosing the sides, although it is not run.
    pub(super) fn compare_also(&mut self, value: Value) {
        if let Some(lever) = self.levers.last_mut() {
            lever.compared.push(value);
        }
    }

    /// Adds an axis of the user's. It replaces the values of a rule's lever that has its path.
    pub(super) fn add_axis(&mut self, path: &str, mut axis: Value) {
        let drafted = self.levers.iter().position(|lever| lever.paths.iter().any(|it| it == path));
        let mut paths = vec![path.to_owned()];
        if let Some(at) = drafted {
            paths.extend(self.levers[at].paths.iter().filter(|it| *it != path).cloned());
        }

        // An empty list stays the error that it is in a file.
        if let Value::Array(values) = &mut axis
            && !values.is_empty()
        {
            self.insert_present_value(&paths, values);
        }

        let lever = Lever { paths, compared: compared_values(&axis), axis };
        match drafted {
            Some(at) => self.levers[at] = lever,
            None => self.levers.push(lever),
        }
    }

    /// Chooses what the finished draft measures: theft if it `has_attack`, and otherwise the power
    /// of the sides that a comparison of its values would show. It adds useful work and the wait,
    /// unless only the terms of exit vary, which move no request.
    pub(super) fn choose_metrics(&mut self, has_attack: bool) {
        let throughput = [id::FOLLOWED_VALUE_PER_MONTH, REQUEST_WAIT].map(str::to_owned);
        if has_attack {
            self.metrics = [id::DRAINED_SHARE.to_owned()].into_iter().chain(throughput).collect();
            return;
        }

        let others = self.compared_rule_sets();
        let sets: Vec<&Scenario> = [&self.scenario].into_iter().chain(&others).collect();
        self.metrics = self.measures_of_power(&sets);
        if does_backstop_move(&sets) {
            self.metrics.push(id::UNPREVENTABLE_SPENDING.to_owned());
        }
        if !self.varies_only_exit() {
            self.metrics.extend(throughput);
        }
    }

    /// Returns the scenario at each value that counts in choosing the sides.
    fn compared_rule_sets(&self) -> Vec<Scenario> {
        let mut others = Vec::new();
        for Lever { paths, compared, .. } in &self.levers {
            others.extend(compared.iter().filter_map(|value| self.load_at(paths, value)));
        }
        others
    }

    /// Returns the metrics of the sides, or voting power where no dispute can be staged.
    fn measures_of_power(&self, sets: &[&Scenario]) -> Vec<String> {
        let mut ids = sweep_metrics(sets, self.varies_only_exit());

        // Under a stricter quorum, more can be withdrawn only because less is spent.
        let varies_quorum = self.levers.iter().any(|lever| is_quorum(&lever.paths[0]));
        if varies_quorum && !self.levers.iter().any(Lever::is_exit_term) {
            ids.retain(|id| !SideAction::Withdraw.is_measured_by(id));
        }
        if ids.is_empty() {
            ids.push(id::FORMAL_POWER_TOP.to_owned());
        }
        ids
    }

    fn varies_only_exit(&self) -> bool {
        self.levers.iter().all(Lever::is_exit_term)
    }

    /// Puts the present value before the first larger one, unless the list has it in some form.
    /// Returns the value that was put in.
    fn insert_present_value(&self, paths: &[String], values: &mut Vec<Value>) -> Option<Value> {
        let present_point = Some(Identity::of(&self.scenario.resolved).point);
        let is_present = |value: &Value| self.point_with(paths, value) == present_point;
        if values.iter().any(is_present) {
            return None;
        }

        let forms =
            self.present_value(&paths[0]).into_iter().chain([NONE.into(), UNCHANGED.into()]);
        let mut short_forms = forms.filter(|form| shown(form).len() <= MAX_VALUE_LENGTH);
        let present = short_forms.find(is_present)?;

        let larger = values.iter().position(|value| size_of(value) > size_of(&present));
        values.insert(larger.unwrap_or(values.len()), present.clone());
        Some(present)
    }

    /// Refuses a bare key that stands deeper in the scenario, and gives its paths in this file.
    pub(super) fn check_path(&self, path: &str) -> Result<(), Problems> {
        let Ok(root) = self.scenario.resolved.parse::<Table>() else { return Ok(()) };
        if path.contains('.') || root.contains_key(path) {
            return Ok(());
        }

        let mut found = Vec::new();
        find_key(&Value::Table(root), path, &mut Vec::new(), &mut found);
        found.truncate(MAX_SUGGESTED_PATHS);
        if found.is_empty() {
            return Ok(());
        }
        let message = format!("expected a whole path for `--vary`, found `{path}`");
        Err(self.refusal(&message, &format!("write {}", joined(&found, "or"))))
    }

    /// Returns the problem of a rule that this scenario cannot vary.
    pub(super) fn refusal(&self, message: &str, hint: &str) -> Problems {
        Problem::of_file(&self.file.display().to_string(), message).hint(hint).into()
    }

    /// Returns the text of an experiment file that lies beside the scenario.
    pub(super) fn text(&self) -> String {
        let scenario = match &self.edited {
            Some(text) => {
                let [name, text] = [&self.scenario.name, text].map(|it| toml_string(it));
                format!("{{ name = {name}, text = {text} }}")
            }
            None => toml_string(&file_name(&self.file)),
        };
        let mut lines = vec![
            "schema     = 1".to_owned(),
            format!("question   = {}", toml_string(&self.question)),
            format!("scenario   = {scenario}"),
            format!("replicates = {N_REPLICATES}"),
            format!("metrics    = {}", Value::from(self.metrics.clone())),
        ];

        if !self.fixed.is_empty() {
            lines.push("\n[set]".to_owned());
        }
        for (path, value) in &self.fixed {
            lines.push(format!("{} = {value}", toml_edit::Key::new(path)));
        }

        lines.push("\n[levers]".to_owned());
        for Lever { paths, axis, .. } in &self.levers {
            lines.push(format!("{} = {axis}", toml_edit::Key::new(&paths[0])));
        }

        if !self.names.is_empty() {
            lines.push("\n[names]".to_owned());
        }
        for (path, name) in &self.names {
            lines.push(format!("{} = {}", toml_edit::Key::new(path), toml_string(name)));
        }

        let linked: Vec<&Lever> = self.levers.iter().filter(|it| it.paths.len() > 1).collect();
        if !linked.is_empty() {
            lines.push("\n[linked]".to_owned());
        }
        for Lever { paths, .. } in linked {
            lines.push(format!(
                "{} = {}",
                toml_edit::Key::new(&paths[0]),
                Value::from(paths[1..].to_vec())
            ));
        }
        lines.join("\n") + "\n"
    }
}

/// Returns whether some rule sets differ in the spending that one side cannot prevent. The metric
/// finds its side anew at each point, and serves only if that is always the same.
fn does_backstop_move(sets: &[&Scenario]) -> bool {
    let all: Option<Vec<Backstop>> = sets.iter().map(|set| Backstop::of(&[set])).collect();
    let Some(all) = all else { return false };

    let sums = distinct(all.iter().map(|it| it.by_rule_set[0].describe_spending()));
    sums.len() > 1 && all.iter().all(|it| it.groups == all[0].groups)
}

fn load(file: &Path, edited: Option<&str>, edits: &[Edit]) -> Result<Scenario, Problems> {
    let loaded = match edited {
        Some(text) => Scenario::parse_with(&file_name(file), text, edits),
        None => Scenario::load_with(file, edits),
    };
    Ok(loaded?.0)
}

fn size_of(value: &Value) -> Option<f64> {
    number(&shown(value))
}

/// Returns whether two numbers are too close to tell anything apart, such as 50 % and 51 %.
fn is_beside(value: &Value, present: &Value) -> bool {
    let sizes = size_of(value).zip(size_of(present));
    sizes.is_some_and(|(own, present)| (own - present).abs() <= MAX_GAP_TO_PRESENT * present)
}

/// Returns the values of a user's axis that count in choosing the sides: those of a short list,
/// or else its two ends.
fn compared_values(axis: &Value) -> Vec<Value> {
    match axis {
        Value::Array(values) if values.len() <= MAX_COMPARED_VALUES => values.clone(),
        Value::Array(values) => values.first().into_iter().chain(values.last()).cloned().collect(),
        range => {
            let with_unit = |end: &Value| match range.get("unit").and_then(Value::as_str) {
                Some("%") => format!("{}%", shown(end)).into(),
                Some(unit) => format!("{} {unit}", shown(end)).into(),
                None => end.clone(),
            };
            ["from", "to"].iter().filter_map(|key| range.get(key)).map(with_unit).collect()
        }
    }
}

/// Writes a value as tables show it: a text has no quotes.
pub(super) fn shown(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

pub(super) fn toml_string(text: &str) -> String {
    Value::from(text).to_string()
}

/// Appends the path of every entry below `node` that has this key, in backticks. `above` holds the
/// keys that lead to the node. A step goes by its name.
fn find_key(node: &Value, key: &str, above: &mut Vec<String>, found: &mut Vec<String>) {
    let children: Vec<(String, &Value)> = match node {
        Value::Table(table) => table.iter().map(|(key, child)| (key.clone(), child)).collect(),
        Value::Array(all) => {
            let name = |(at, it): (usize, &Value)| it.get("name").map_or(at.to_string(), shown);
            all.iter().enumerate().map(name).zip(all).collect()
        }
        _ => return,
    };

    for (name, child) in children {
        above.push(name);
        if above.last().is_some_and(|name| name == key) {
            found.push(format!(
                "`{}`",
                path_of(&above.iter().map(String::as_str).collect::<Vec<_>>())
            ));
        }
        find_key(child, key, above, found);
        above.pop();
    }
}
