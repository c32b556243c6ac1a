//! An experiment while it is drafted. The scenario's own reader says which values are valid, and
//! which mean the same, so `72 hours` and `3 days` make one point.

use crate::command_line::{Edit, file_name, honest_edits};
use crate::plan::removed_part;
use crate::plots::survey::STOP_SHARES;
use crate::rights::DisputeMetrics;
use crate::runs::Identity;
use folkmoot_model::metrics::{REQUEST_WAIT, id};
use folkmoot_model::scenario::{NONE, Problem, Problems, Scenario, UNCHANGED, number, split_path};
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicBool;
use toml::{Table, Value};

/// The replicates of a drafted sweep. They measure what a side can stop to within about two
/// percentage points.
const N_REPLICATES: u32 = 40;

/// The longest present value that is written out. A longer value, such as a whole stage, is listed
/// as `unchanged`.
const MAX_VALUE_LENGTH: usize = 40;

pub(super) struct Draft {
    file: PathBuf,
    /// The scenario after `fixed`.
    pub scenario: Scenario,
    pub question: String,
    pub metrics: Vec<&'static str>,
    /// The experiment's `set`.
    fixed: Vec<Edit>,
    levers: Vec<(String, Value)>,
}

impl Draft {
    /// Starts an experiment without levers on the scenario in `file`. With `has_attack` it measures
    /// theft; otherwise it removes any adversary and measures power. Both add value and wait.
    pub(super) fn new(file: &Path, has_attack: bool) -> Result<Draft, Problems> {
        let (scenario, _) = Scenario::load_of_any_size_with_warnings(file, &[])?;
        let mut draft = Draft {
            file: file.to_owned(),
            scenario,
            question: String::new(),
            metrics: vec![id::DRAINED_SHARE],
            fixed: Vec::new(),
            levers: Vec::new(),
        };

        if !has_attack {
            if draft.scenario.organisation.adversary.is_some() {
                draft.set(&honest_edits().map(|(part, _)| (part, toml_string(NONE))))?;
            }
            draft.metrics = measures_of_power(&draft.scenario);
        }
        draft.metrics.extend([id::DELIVERED_VALUE_PER_MONTH, REQUEST_WAIT]);
        Ok(draft)
    }

    /// Makes some edits at every point. If they are invalid, the draft stays as it was.
    pub(super) fn set(&mut self, edits: &[Edit]) -> Result<(), Problems> {
        self.scenario = self.load_with(edits)?;
        self.fixed.extend_from_slice(edits);
        Ok(())
    }

    /// Loads the scenario with some further edits.
    pub(super) fn load_with(&self, edits: &[Edit]) -> Result<Scenario, Problems> {
        let edits = [&self.fixed, edits].concat();
        Ok(Scenario::load_of_any_size_with_warnings(&self.file, &edits)?.0)
    }

    /// Returns the id of the design point that has `value` at `path`; `None` if that value is
    /// invalid.
    fn point_with(&self, path: &str, value: &Value) -> Option<String> {
        let edit = match removed_part(path, &shown(value)) {
            Some(part) => (part.to_owned(), NONE.to_owned()),
            None => (path.to_owned(), value.to_string()),
        };
        Some(Identity::of(&self.load_with(&[edit]).ok()?.resolved).point)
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

    /// Adds a lever with the candidates that the scenario allows, and its present value. Returns
    /// false, and adds none, if that leaves nothing to compare.
    pub(super) fn try_lever(&mut self, path: &str, candidates: &[Value]) -> bool {
        let mut points = Vec::new();
        let mut values = Vec::new();
        for value in candidates {
            if let Some(point) = self.point_with(path, value)
                && !points.contains(&point)
            {
                points.push(point);
                values.push(value.clone());
            }
        }

        self.insert_present_value(path, &mut values);
        if values.len() < 2 {
            return false;
        }
        self.levers.push((path.to_owned(), Value::Array(values)));
        true
    }

    /// Adds an axis of the user's, which replaces a rule's lever with the same path.
    pub(super) fn add_axis(&mut self, path: &str, mut axis: Value) {
        // An empty list stays the error that it is in a file.
        if let Value::Array(values) = &mut axis
            && !values.is_empty()
        {
            self.insert_present_value(path, values);
        }

        match self.levers.iter_mut().find(|(known, _)| known == path) {
            Some((_, drafted)) => *drafted = axis,
            None => self.levers.push((path.to_owned(), axis)),
        }
    }

    /// Puts the present value before the first larger one, unless the list has it in some form.
    fn insert_present_value(&self, path: &str, values: &mut Vec<Value>) {
        let present_point = Some(Identity::of(&self.scenario.resolved).point);
        let is_present = |value: &Value| self.point_with(path, value) == present_point;
        if values.iter().any(is_present) {
            return;
        }

        let forms = self.present_value(path).into_iter().chain([NONE.into(), UNCHANGED.into()]);
        let mut short_forms = forms.filter(|form| shown(form).len() <= MAX_VALUE_LENGTH);
        let Some(present) = short_forms.find(is_present) else { return };

        let size = |value: &Value| number(&shown(value));
        let larger = values.iter().position(|value| size(value) > size(&present));
        values.insert(larger.unwrap_or(values.len()), present);
    }

    /// Returns the problem of a rule that this scenario cannot vary.
    pub(super) fn refusal(&self, message: &str, hint: &str) -> Problems {
        Problem::of_file(&self.file.display().to_string(), message).hint(hint).into()
    }

    /// Returns the text of an experiment file that lies beside the scenario.
    pub(super) fn text(&self) -> String {
        let mut lines = vec![
            "schema     = 1".to_owned(),
            format!("question   = {}", toml_string(&self.question)),
            format!("scenario   = {}", toml_string(&file_name(&self.file))),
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
        for (path, axis) in &self.levers {
            lines.push(format!("{} = {axis}", toml_edit::Key::new(path)));
        }
        lines.join("\n") + "\n"
    }
}

/// Returns the metrics of what each side can stop, or voting power where no dispute can be staged.
fn measures_of_power(scenario: &Scenario) -> Vec<&'static str> {
    let never = AtomicBool::new(false);

    let mut ids = STOP_SHARES.to_vec();
    ids.retain(|id| DisputeMetrics::new(scenario, [&(*id).to_owned()], &never).n_runs() > 0);
    if ids.is_empty() {
        ids.push(id::FORMAL_POWER_TOP);
    }
    ids
}

/// Writes a value as tables show it: a text has no quotes.
pub(super) fn shown(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

pub(super) fn toml_string(text: &str) -> String {
    Value::from(text).to_string()
}
