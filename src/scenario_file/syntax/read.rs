//! Deserialises the document tree. Each group, body, cell, stream and stage is read separately and
//! reports all its errors.

use crate::deserializer::from_node;
use crate::diagnostics::error_messages::nearest;
use crate::diagnostics::key_examples::example;
use crate::file::{ByName, DecisionFile, ScenarioFile, StageFile};
use crate::problem::{Problem, Problems, Severity};
use crate::report;
use crate::syntax::document::{Document, MOST_STAGES, Node, entries, entry_around};
use crate::syntax::set::{SECTIONS, SETTINGS};
use crate::syntax::{counts, scenario_errors};
use serde::de::DeserializeOwned;
use std::ops::Range;
use toml::Spanned;
use toml::de::{DeArray, DeTable, DeValue};

/// The format that this version reads.
const SCHEMA_VERSION: u64 = 1;

/// Stands in for required keys that could not be read, so that the rest is still looked at.
const PLACEHOLDER_TOML: &str = "schema = 1\nquestion = \"-\"\nhorizon = \"1 day\"";

/// The most names that a section may have. With more, a table of results would have thousands of
/// columns.
const MAX_NAMES_PER_SECTION: usize = 1000;

/// The most entries of any list but `members` and `requests`, and the most keys of any table but
/// `[names]`. Some checks compare every pair of entries, and a table is read again after each
/// error.
const MAX_ENTRIES: usize = 2 * MAX_NAMES_PER_SECTION;

/// Deserialises as much of a scenario as can be read, and returns it with the problems of the rest.
/// Fails at once if the file has another schema version or a list that is too long.
pub fn read(document: &Document) -> Result<(ScenarioFile, Vec<Problem>), Problems> {
    check_schema_version(document)?;
    check_list_lengths(document)?;

    let mut reader = SectionReader { document, problems: Vec::new() };
    let mut file = reader.read_top_level();
    // Whatever refers to a name in a section that is not known would be blamed for it.
    let is_table = |node: &Node| matches!(node.get_ref(), DeValue::Table(_));
    let lost = document
        .root
        .iter()
        .any(|(key, node)| is_table(node) && !is_section_or_settings(key.get_ref()));
    if lost && !reader.problems.is_empty() {
        return Err(Problems(reader.problems));
    }

    file.people = reader.read_section("people");
    file.bodies = reader.read_section("bodies");
    file.cells = reader.read_section("cells");
    file.proposals = reader.read_section("proposals");
    file.decisions = reader.read_decisions();
    file.changes = reader.read_section("changes");
    file.blocs = reader.read_section("blocs");

    file.space = reader.read_settings("space").unwrap_or_default();
    file.value = reader.read_settings("value").unwrap_or_default();
    file.hours = reader.read_settings("hours").unwrap_or_default();
    file.treasury = reader.read_settings("treasury");
    file.sanctions = reader.read_settings("sanctions");
    file.audit = reader.read_settings("audit");
    file.exit = reader.read_settings("exit");
    file.feelings = reader.read_settings("feelings").unwrap_or_default();
    file.vigilance = reader.read_settings("vigilance").unwrap_or_default();
    file.leverage = reader.read_settings("leverage").unwrap_or_default();
    file.adversary = reader.read_settings("adversary");
    file.prices = reader.read_settings("prices");
    file.captured = reader.read_settings("captured").unwrap_or_default();
    file.fair = reader.read_settings("fair").unwrap_or_default();
    file.ranges = reader.read_settings("ranges").unwrap_or_default();
    match counts::facts_without_kind(document) {
        Some(problem) => reader.add_problem(problem),
        None => file.facts = reader.read_section("facts"),
    }
    file.reputation = reader.read_settings("reputation");
    file.protest = reader.read_settings("protest");

    if reader.is_error_list_full() {
        Err(Problems(reader.problems))
    } else {
        Ok((file, reader.problems))
    }
}

fn check_schema_version(document: &Document) -> Result<(), Problems> {
    if document.root.contains_key("scenario") {
        let problem = document.at("scenario", "expected a scenario, found an experiment file");
        return Err(problem.hint("`folkmoot sweep` runs an experiment; other commands take the scenario that it names").into());
    }
    let Some(schema) = document.root.get("schema") else {
        let problem = document.problem(None, "missing key `schema`");
        return Err(problem
            .hint(format!("put `schema = {SCHEMA_VERSION}` at the top of the file"))
            .into());
    };

    let number =
        schema.get_ref().as_integer().and_then(|number| number.as_str().parse::<u64>().ok());
    if number == Some(SCHEMA_VERSION) {
        return Ok(());
    }

    let found =
        number.map_or_else(|| schema.get_ref().type_str().to_owned(), |number| number.to_string());
    let problem = document.at("schema", format!("expected schema {SCHEMA_VERSION}, found {found}"));
    let hint = "this version reads one format: convert the file to `schema = 1` (`folkmoot new` writes an example), or use the \
                version that the file was written for";
    Err(problem.hint(hint).into())
}

fn check_list_lengths(document: &Document) -> Result<(), Problems> {
    let too_many = |path: &str, what: &str, most: usize, found: usize| -> Result<(), Problems> {
        let problem =
            || document.at(path, format!("expected at most {most} {what}, found {found}"));
        if found > most { Err(problem().hint("merge similar entries").into()) } else { Ok(()) }
    };

    for section in SECTIONS {
        too_many(section, "names", MAX_NAMES_PER_SECTION, document.names(section).len())?;
    }

    for (name, kind) in document.root.get("decisions").into_iter().flat_map(entries) {
        let route =
            kind.get_ref().as_table().and_then(|kind| kind.get("route")?.get_ref().as_array());
        too_many(
            &format!("decisions.{}.route", name.get_ref()),
            "stages",
            MOST_STAGES,
            route.map_or(0, |route| route.len()),
        )?;
    }

    let too_long = oversized_list_error("", &(0..0), document.root.len(), "keys");
    match too_long.or_else(|| {
        document.root.iter().find_map(|(key, node)| find_oversized_list(key.get_ref(), node))
    }) {
        Some((span, message)) => Err(document
            .problem(Some(span), message)
            .hint("remove what is repeated or not needed")
            .into()),
        None => Ok(()),
    }
}

/// Returns the place and message for the first list or table in `node` that exceeds
/// [`MAX_ENTRIES`].
fn find_oversized_list(key: &str, node: &Node) -> Option<(Range<usize>, String)> {
    match node.get_ref() {
        DeValue::Table(table) => oversized_list_error(key, &node.span(), table.len(), "keys")
            .or_else(|| {
                table.iter().find_map(|(key, node)| find_oversized_list(key.get_ref(), node))
            }),
        DeValue::Array(list) => oversized_list_error(key, &node.span(), list.len(), "entries")
            .or_else(|| list.iter().find_map(|node| find_oversized_list("", node))),
        _ => None,
    }
}

fn oversized_list_error(
    key: &str,
    span: &Range<usize>,
    found: usize,
    what: &str,
) -> Option<(Range<usize>, String)> {
    let is_exempt = matches!((key, what), ("members" | "requests", "entries") | ("names", "keys"));
    (found > MAX_ENTRIES && !is_exempt)
        .then(|| (span.clone(), format!("expected at most {MAX_ENTRIES} {what}, found {found}")))
}

struct SectionReader<'d, 't> {
    document: &'d Document<'t>,
    problems: Vec<Problem>,
}

impl<'d, 't> SectionReader<'d, 't> {
    fn is_error_list_full(&self) -> bool {
        report::is_full(&self.problems, Severity::Error)
    }

    fn add_problem(&mut self, problem: Problem) {
        report::add(&mut self.problems, problem);
    }

    /// Reads the keys at the top of the file. Each required key that is missing is reported and
    /// replaced by a placeholder.
    fn read_top_level(&mut self) -> ScenarioFile {
        let keys =
            self.document.root.iter().filter(|(key, _)| !is_section_or_settings(key.get_ref()));
        let mut table: DeTable = keys.map(|(key, value)| (key.clone(), value.clone())).collect();
        let stand_in = stand_ins();
        for (key, value) in stand_in.clone() {
            if !table.contains_key(key.get_ref().as_ref()) {
                if table.keys().any(|other| nearest(other.get_ref(), &[key.get_ref()]).is_some()) {
                    // The key is only misspelt, and will be reported as unknown.
                    table.insert(key, value);
                    continue;
                }
                let problem =
                    self.document.problem(None, format!("missing key `{}`", key.get_ref()));
                let example = example(&[key.get_ref().as_ref()]).unwrap_or_default();
                self.add_problem(
                    problem.hint(format!("write it at the top of the file: `{example}`")),
                );
                table.insert(key, value);
            }
        }

        let file = self.collect_errors(Spanned::new(0..0, DeValue::Table(table)), &stand_in);
        // The stand-ins replace every required key, so reading fails only where it stopped at too
        // many errors.
        file.unwrap_or_else(|| {
            from_node(Spanned::new(0..0, DeValue::Table(stand_in)))
                .expect("the stand-in has every required key")
        })
    }

    fn read_section<T: DeserializeOwned>(&mut self, section: &str) -> ByName<T> {
        let tables = self.named_entries(section).into_iter();
        ByName(
            tables
                .filter_map(|(name, node)| {
                    Some((name, self.collect_errors(node.clone(), &DeTable::new())?))
                })
                .collect(),
        )
    }

    fn read_settings<T: DeserializeOwned>(&mut self, key: &str) -> Option<T> {
        let node = self.document.root.get(key)?;
        self.collect_errors(node.clone(), &DeTable::new())
    }

    fn read_decisions(&mut self) -> ByName<DecisionFile> {
        let document = self.document;
        let mut kinds = Vec::new();
        for (name, node) in self.named_entries("decisions") {
            let Some(table) = node.get_ref().as_table() else {
                self.add_problem(
                    document.problem(Some(node.span()), "expected a table with a `route`"),
                );
                continue;
            };

            let stages = table.get("route").and_then(|route| route.get_ref().as_array());
            let mut without_stages = table.clone();
            if stages.is_some() {
                let none = Spanned::new(node.span(), DeValue::Array(DeArray::new()));
                without_stages.insert(Spanned::new(node.span(), "route".into()), none);
            }
            let kind: Option<DecisionFile> = self.collect_errors(
                Spanned::new(node.span(), DeValue::Table(without_stages)),
                &DeTable::new(),
            );

            let stages: Vec<Option<StageFile>> = stages
                .into_iter()
                .flat_map(|stages| stages.iter())
                .map(|stage| self.collect_errors(stage.clone(), &DeTable::new()))
                .collect();

            // A route is understood as a whole or not at all: stages refer to each other by their
            // place.
            if let (Some(kind), Some(route)) = (kind, stages.into_iter().collect()) {
                kinds.push((name, DecisionFile { route, ..kind }));
            }
        }

        ByName(kinds)
    }

    /// Returns the entries of a section with their names, and reports the names that are invalid.
    fn named_entries(&mut self, section: &str) -> Vec<(String, &'d Node<'t>)> {
        let document = self.document;
        let Some(node) = document.root.get(section) else { return Vec::new() };
        if node.get_ref().as_table().is_none() {
            let message = format!("expected a table of names, found {}", node.get_ref().type_str());
            let example = format!("write one table for each, as in `[{section}.name]`");
            self.add_problem(self.document.problem(Some(node.span()), message).hint(example));
        }
        let misnamed =
            entries(node).filter(|(key, _)| !is_valid_name(key.get_ref())).map(|(key, _)| {
                let problem = document.problem(
                    Some(key.span()),
                    format!("`{}` cannot be a name here", key.get_ref()),
                );
                problem
                    .hint("use letters, digits, `_` and `-`; a dot separates the parts of a path")
            });
        report::extend(&mut self.problems, Severity::Error, misnamed);
        entries(node).map(|(key, node)| (key.get_ref().to_string(), node)).collect()
    }

    /// Deserialises a table and reports all its errors, by reading it again without each key that
    /// was wrong. A removed key is replaced from `stand_in`, if that has the key.
    ///
    /// Returns `None` after an error, unless the only errors were unknown keys or `stand_in`
    /// supplies every required key.
    fn collect_errors<T: DeserializeOwned>(
        &mut self,
        node: Node<'t>,
        stand_in: &DeTable<'static>,
    ) -> Option<T> {
        let span = node.span();
        let mut rest = node;
        let mut removed: Vec<String> = Vec::new();
        let mut lost = false;

        while !self.is_error_list_full() {
            let error = match from_node(rest.clone()) {
                Ok(read) => return (!lost || !stand_in.is_empty()).then_some(read),
                Err(error) => error,
            };
            if removed.iter().any(|key| error.message() == format!("missing field `{key}`")) {
                return None;
            }

            let at = error.span().unwrap_or(span.clone());
            let problem = scenario_errors::reworded(self.document, error.message(), &at);
            self.add_problem(problem);

            let around = error.span().filter(|error| *error != span);
            let (key, _) = around
                .as_ref()
                .and_then(|error| entry_around(rest.get_ref().as_table()?, error))?;
            let DeValue::Table(table) = rest.get_mut() else { return None };
            let unknown = table
                .get_key_value(key.as_str())
                .is_some_and(|(key, _)| Some(key.span()) == around);
            lost |= !(unknown && error.message().starts_with("unknown field"));

            table.remove(key.as_str());
            if let Some((needed, value)) = stand_in.get_key_value(key.as_str()) {
                table.insert(needed.clone(), value.clone());
            }
            removed.push(key);
        }
        None
    }
}

/// Returns the entries of [`PLACEHOLDER_TOML`] without their spans, which would be taken for places
/// in the file.
fn stand_ins() -> DeTable<'static> {
    let table = DeTable::parse(PLACEHOLDER_TOML).expect("the text is TOML").into_inner();
    let mut stand_ins = DeTable::new();
    for (key, value) in table {
        stand_ins
            .insert(Spanned::new(0..0, key.into_inner()), Spanned::new(0..0, value.into_inner()));
    }
    stand_ins
}

fn is_section_or_settings(key: &str) -> bool {
    SECTIONS.contains(&key) || SETTINGS.contains(&key)
}

fn is_valid_name(name: &str) -> bool {
    !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_' || c == '-')
}
