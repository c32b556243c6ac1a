//! `sweep SCENARIO --vary`: drafts the text of an experiment, which then loads like any other.
//!
//! ```text
//!   veto, quorum, exit, capture --> its steps and values --+
//!   PATH=AXIS ---------------------------------------------+--> present values, sides --> text
//! ```
//!
//! Each named rule has a module. It moves a right in every step where that is written.

mod capture;
mod draft;
mod exit;
mod quorum;
mod rules;
mod turnout;
mod veto;

pub use exit::NOTICE_DAYS;
pub use quorum::QUORUM_PERCENTAGES;
pub use veto::WINDOW_DAYS;

use draft::Draft;
use folkmoot_base::format::list;
use folkmoot_engine::scenario::{Problem, Problems, split_path};
use folkmoot_runs::command_line::honest_edits;
use folkmoot_runs::plan::{Overrides, Plan, axis_names, is_experiment};
use rules::NamedRule;
use std::collections::BTreeMap;
use std::path::Path;
use toml::Value;

/// The file name under which problems in the drafted text are reported.
const DRAFT_NAME: &str = "experiment drafted by --vary";

const AXIS_EXAMPLE: &str = "`--vary 'exit.notice.length=[\"30 days\", \"90 days\"]'`";

/// The values of all `--vary` options.
#[derive(Default)]
struct Variations {
    rule: Option<NamedRule>,
    /// Paths, each with its axis.
    axes: Vec<(String, Value)>,
}

/// Drafts an experiment on a scenario file from the values of `--vary`, and loads it.
///
/// `edited` replaces the file's text, and must name no other file.
///
/// # Errors
/// When the scenario or a value is wrong, or the scenario has no such rule to vary.
pub fn vary(
    file: &Path,
    edited: Option<String>,
    options: &[String],
    instead: Overrides,
    is_honest: bool,
) -> Result<Plan, Problems> {
    let variations = Variations::parse(options)?;
    if is_experiment(file) {
        let message = "expected a scenario beside `--vary`, found an experiment";
        let problem = Problem::of_file(&file.display().to_string(), message);
        return Err(problem.hint("name its scenario instead, or omit `--vary`").into());
    }
    if is_honest && variations.has_attack() {
        let message = "expected an attack to vary, found `--honest`, which takes it out";
        return Err(option_problem(message, "omit `--honest`"));
    }

    let draft = variations.draft(file, edited)?;
    let path = file.with_file_name(format!("{}.toml", variations.experiment_name(file)));
    let plan = Plan::load_draft(&path, DRAFT_NAME, &draft.text(), instead)?;
    Ok(Plan { is_drafted: true, omits_attack: draft.omits_attack && !is_honest, ..plan })
}

impl Variations {
    fn parse(options: &[String]) -> Result<Variations, Problems> {
        let mut variations = Variations::default();
        for option in options {
            match option.split_once('=') {
                Some((path, axis)) => variations.add_axis(path.trim(), axis.trim())?,
                None => variations.add_rule(option)?,
            }
        }
        Ok(variations)
    }

    fn add_rule(&mut self, word: &str) -> Result<(), Problems> {
        if word.split(',').count() > 1
            && word.split(',').all(|it| NamedRule::of(it.trim()).is_some())
        {
            let message = format!("expected one named rule, found `{word}`");
            return Err(option_problem(&message, "make one sweep for each rule"));
        }
        let Some(rule) = NamedRule::of(word) else {
            let choices = NamedRule::ALL.map(|rule| format!("`{}`", rule.word())).join(", ");
            return Err(option_problem(
                &format!("expected {choices} or PATH=AXIS, found `{word}`"),
                &format!("name one of these rules, or give a key its values: {AXIS_EXAMPLE}"),
            ));
        };

        if let Some(first) = self.rule.replace(rule) {
            let message = format!("expected one named rule, found `{}` and `{word}`", first.word());
            return Err(option_problem(&message, "make one sweep for each rule"));
        }
        Ok(())
    }

    fn add_axis(&mut self, path: &str, text: &str) -> Result<(), Problems> {
        let Ok(axis @ (Value::Array(_) | Value::Table(_))) = text.parse::<Value>() else {
            let message =
                format!("expected a list or a range of values for `{path}`, found `{text}`");
            return Err(option_problem(&message, &hint_for_axis(path, text)));
        };
        if self.axes.iter().any(|(known, _)| known == path) {
            let message = format!("expected each path once, found `{path}` twice");
            return Err(option_problem(&message, "put all its values into one list"));
        }

        self.axes.push((path.to_owned(), axis));
        Ok(())
    }

    /// Returns whether the attack is what is varied. Any other sweep is made with nobody dishonest.
    fn has_attack(&self) -> bool {
        let mut sections = self.axes.iter().filter_map(|(path, _)| path.split('.').next());
        self.rule == Some(NamedRule::Capture)
            || sections.any(|section| honest_edits().iter().any(|(part, _)| part == section))
    }

    fn draft(&self, file: &Path, edited: Option<String>) -> Result<Draft, Problems> {
        let mut draft = Draft::new(file, edited, self.has_attack())?;

        // No key of `[exit]` can be set by itself. These terms are what its absence means.
        let varies_exit = self.rule == Some(NamedRule::Exit)
            || self.axes.iter().any(|(path, _)| path.starts_with("exit."));
        if varies_exit && draft.present_value("exit").is_none() {
            draft.set(&[("exit".to_owned(), "{ takes = \"nothing\" }".to_owned())])?;
        }

        if let Some(rule) = self.rule {
            rule.add_to(&mut draft)?;
        } else {
            let paths: Vec<&str> = self.axes.iter().map(|(path, _)| path.as_str()).collect();
            let names = list(&axis_names(&paths, &draft.scenario.names, &BTreeMap::new()));
            draft.question = format!("What changes with the {names}?");
        }

        for (path, axis) in &self.axes {
            draft.check_path(path)?;
            draft.add_axis(path, axis.clone());
        }
        draft.choose_metrics(self.has_attack());
        Ok(draft)
    }

    /// Returns the name of the result folder: `ours-veto`, or `ours-every` by the end of a path.
    fn experiment_name(&self, file: &Path) -> String {
        let mut words = vec![file.file_stem().unwrap_or_default().to_string_lossy().into_owned()];
        words.extend(self.rule.map(|rule| rule.word().to_owned()));
        for (_, key) in self.axes.iter().filter_map(|(path, _)| split_path(path).last()) {
            words.push(key.replace(|letter: char| !letter.is_alphanumeric(), "_"));
        }
        words.join("-")
    }
}

/// Says how to write the values that follow a path as a list.
fn hint_for_axis(path: &str, text: &str) -> String {
    if text.starts_with(['[', '{']) || text.is_empty() {
        return format!("keep the shell from removing quotes, as in {AXIS_EXAMPLE}");
    }

    let value = |word: &str| word.parse::<Value>().unwrap_or_else(|_| word.into());
    let values: Vec<Value> = text.split(',').map(str::trim).map(value).collect();
    format!("put the values in brackets: `--vary '{path}={}'`", Value::from(values))
}

fn option_problem(message: &str, hint: &str) -> Problems {
    Problem::of_file("--vary", message).hint(hint).into()
}
