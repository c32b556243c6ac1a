//! A browsable tree of all scenario keys. It is generated from the schema, which derives from the
//! parsed types, so a new rule, move or key appears automatically with its documentation.

use super::labels;
use crate::file::archetype::Archetype;
use crate::schema::{SCHEMA, Way, type_placeholder, ways};
use crate::syntax::document::{Node, entries};
use folkmoot_base::sort::StableSort;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::sync::LazyLock;
use toml::de::DeValue;

/// A whole file; its settings are the keys and tables at the top.
pub static CATALOGUE: LazyLock<Term> = LazyLock::new(|| Term::from_schema("", "", &SCHEMA, false));

/// What stands for a value in [`Term::forms`], a value that may take its place, and what else there
/// is to know.
pub const PLACEHOLDERS: [(&str, &str, &str); 8] = [
    ("TEXT", "\"board\"", "a name or other text, in quotes"),
    ("COUNT", "3", "a whole number"),
    ("NUMBER", "2_500", "or 0.4; currency units are euros, dollars or the like, not cents"),
    (
        "SHARE",
        "\"2/3\"",
        "or \"40%\" or 0.4, compared exactly; a threshold can be strict: \"> 50%\"",
    ),
    ("TIME", "\"7 days\"", "or hours, weeks, months, years"),
    ("RATE", "\"2 per month\"", "or \"1 per 90 days\", or a number per day"),
    ("FLAG", "true", "or false"),
    (
        "DISTRIBUTION",
        "{ lognormal = { median = 3_000, sigma = 0.6 } }",
        "see `folkmoot rules distribution`",
    ),
];

/// A key of a scenario file, or one of the options that a key has.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Term {
    /// The word itself.
    pub name: String,
    /// Dotted path; `*` stands for a name of the author's, or for a place in a list.
    pub path: String,
    /// What it means, with unit and range.
    pub meaning: String,
    /// What else is said of its value; may be empty.
    pub details: String,
    /// Whether its table must have it.
    pub required: bool,
    /// What holds where it is left out, as a sentence that begins with `Default:` or `Absent:`; may
    /// be empty.
    pub default: String,
    /// Ways to write its value in TOML, with [`PLACEHOLDERS`]; of a table, the keys that it must
    /// have.
    pub forms: Vec<String>,
    /// What its value is chosen from.
    pub options: Vec<Term>,
    /// Keys of its table, those that it must have first.
    pub settings: Vec<Term>,
    /// Its name in a form, in everyday words.
    pub label: String,
    /// Sensible values for a slider, in ascending order, as `--set` takes them; may be empty.
    pub stops: &'static [&'static str],
    /// Whether people often change it, so that a form shows it first.
    pub common: bool,
    /// Whether its value is an amount of money.
    #[doc(hidden)]
    #[serde(skip)]
    pub is_money: bool,
    /// Whether it has no value where it is left out, and something else holds instead.
    #[doc(hidden)]
    #[serde(skip)]
    pub is_absent_by_default: bool,
    /// Whether its default is an assumption.
    #[doc(hidden)]
    #[serde(skip)]
    pub is_assumed: bool,
}

impl Term {
    /// Its options and settings.
    pub fn parts(&self) -> impl Iterator<Item = &Term> {
        self.options.iter().chain(&self.settings)
    }

    /// Everything below it, what is nearest first.
    pub fn descendants(&self) -> Vec<&Term> {
        let mut all: Vec<&Term> = self.parts().collect();
        let mut done = 0;
        while let Some(&term) = all.get(done) {
            all.extend(term.parts());
            done += 1;
        }
        all
    }

    /// What stands at a path, in which anything may take the place of a `*`.
    pub fn at(path: &str) -> Option<&'static Term> {
        let begins = |term: &&Term| {
            let mut words = path.split('.');
            term.path
                .split('.')
                .all(|own| words.next().is_some_and(|word| own == "*" || own == word))
        };
        let mut way =
            std::iter::successors(Some(&*CATALOGUE), |term| term.parts().find(begins)).skip(1);
        way.find(|term| term.path.split('.').count() == path.split('.').count())
    }

    /// Whether its options are the laws of chance, which are the same everywhere.
    pub fn is_random(&self) -> bool {
        self.forms.iter().any(|form| form == "DISTRIBUTION")
    }

    fn from_schema(within: &str, name: &str, shape: &'static Value, required: bool) -> Term {
        let path = if within.is_empty() { name.to_owned() } else { format!("{within}.{name}") };
        let text = description(shape);
        let (meaning, default) =
            text.split_at(text.find("Default:").or(text.find("Absent:")).unwrap_or(text.len()));
        let [name, meaning, default] = [name, meaning.trim(), default].map(str::to_owned);
        let mut term =
            Term { name, path: path.clone(), meaning, default, required, ..Term::default() };
        term.is_money = shape["x-unit"] == "money";
        // The documentation of a key marks its default with these words. Only this place reads them.
        term.is_absent_by_default = term.default.starts_with("Absent:");
        term.is_assumed = term.default.contains("assumed");

        term.forms = term.collect_syntax_forms(&path, shape);
        let form = term.forms.first().map_or("", String::as_str);
        let (label, stops, common) = labels::presentation(&path, form);
        let is_quantity = ["TIME", "SHARE", "COUNT", "NUMBER", "RATE"].contains(&form);
        (term.label, term.stops, term.common) =
            (label, stops, common.unwrap_or(required && is_quantity));
        term
    }

    /// Notes the options and settings of a value, and gives its forms.
    fn collect_syntax_forms(&mut self, path: &str, shape: &'static Value) -> Vec<String> {
        let mut forms = Vec::new();
        for way in ways(shape) {
            let kind =
                way.shape["type"].as_str().or(way.shape["type"][0].as_str()).unwrap_or("null");
            let is_option = way.of.is_some_and(|name| SCHEMA["$defs"][name]["oneOf"].is_array());
            let mut each = |key: &str| {
                self.collect_syntax_forms(&format!("{path}.*"), &way.shape[key]).into_iter()
            };
            match kind {
                "null" => {}
                "string" | "object" if is_option => forms.extend(self.add_option(path, &way)),
                "array" => {
                    let n = way.shape["minItems"].as_u64().unwrap_or(1) as usize;
                    forms.extend(
                        each("items").map(|form| format!("[{}]", vec![form; n].join(", "))),
                    );
                }
                "object" if way.shape["additionalProperties"].is_object() => {
                    forms.extend(
                        each("additionalProperties").map(|form| format!("{{ NAME = {form} }}")),
                    );
                }
                "object" if path == "ranges" => {
                    forms.push("{ \"vigilance.candour\" = [SHARE, SHARE] }".to_owned())
                }
                "object" if path == "facts.*.fitted" => {
                    forms.push("{ \"people.NAME.theta\" = [NUMBER, NUMBER] }".to_owned())
                }
                // A table of edits takes any path and value; this form stands for all.
                "object" if way.shape["additionalProperties"] == true => {
                    forms.push("{ \"exit.notice.length\" = TIME }".to_owned())
                }
                "object" => forms.push(self.add_settings(path, way.shape)),
                _ => forms.extend(type_placeholder(kind, way.shape).map(str::to_owned)),
            }
        }
        if forms.iter().any(|form| form == "SHARE" || form == "RATE") {
            forms.retain(|form| form != "NUMBER");
        }
        forms.dedup();
        forms
    }

    fn add_option(&mut self, path: &str, way: &Way) -> Vec<String> {
        let entry = way.shape["properties"].as_object().and_then(|keys| keys.iter().next());
        let word = way.shape["const"].as_str().unwrap_or_default();
        let (name, shape) =
            entry.map_or((word, &Value::Null), |(key, value)| (key.as_str(), value));
        let mut option = Term::from_schema(path, name, shape, false);
        option.meaning = description(way.shape);
        option.forms = match entry {
            Some((key, _)) => {
                option.forms.iter().map(|form| format!("{{ {key} = {form} }}")).collect()
            }
            None => vec![format!("\"{word}\"")],
        };
        if way.of == Some("Archetype") {
            option.details = archetype_defaults_text(&way.shape["const"]).unwrap_or_default();
        }
        let forms = if way.of == Some("LawTable") {
            vec!["DISTRIBUTION".to_owned()]
        } else {
            option.forms.clone()
        };
        // A key that takes one option or a list of them has each only once.
        if self.options.iter().all(|known| known.name != option.name) {
            self.options.push(option);
        }
        forms
    }

    fn add_settings(&mut self, path: &str, shape: &'static Value) -> String {
        let place = |key: &str| {
            shape["required"]
                .as_array()
                .and_then(|keys| keys.iter().position(|required| required == key))
        };
        for (key, value) in shape["properties"].as_object().into_iter().flatten() {
            self.settings.push(Term::from_schema(path, key, value, place(key).is_some()));
        }
        self.settings.stable_sort_by_key(|setting| place(&setting.name).unwrap_or(usize::MAX));
        self.details = description(shape);
        let required = self.settings.iter().filter(|setting| setting.required);
        inline_table(
            required
                .filter_map(|setting| {
                    Some(format!("{} = {}", setting.name, setting.forms.first()?))
                })
                .collect(),
        )
    }
}

/// A value of a TOML text in one line, with its keys in the order and its numbers in the spelling
/// of that text.
pub fn inline(node: &Node, text: &str) -> String {
    match node.get_ref() {
        DeValue::Table(_) => inline_table(
            entries(node)
                .map(|(key, value)| format!("{} = {}", &text[key.span()], inline(value, text)))
                .collect(),
        ),
        DeValue::Array(all) => format!(
            "[{}]",
            all.iter().map(|value| inline(value, text)).collect::<Vec<_>>().join(", ")
        ),
        _ => text[node.span()].to_owned(),
    }
}

fn inline_table(entries: Vec<String>) -> String {
    if entries.is_empty() { "{ }".to_owned() } else { format!("{{ {} }}", entries.join(", ")) }
}

fn description(shape: &Value) -> String {
    shape["description"]
        .as_str()
        .unwrap_or_default()
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ")
}

/// The numbers that an archetype fills in.
fn archetype_defaults_text(name: &Value) -> Option<String> {
    let traits = toml_edit::ser::to_document(&Archetype::deserialize(name).ok()?.traits()).ok()?;
    let is_its_own = |key: &str| {
        description(&SCHEMA["$defs"]["GroupFile"]["properties"][key]).contains("archetype's")
    };
    let own = traits
        .iter()
        .filter(|(key, _)| is_its_own(key))
        .map(|(key, value)| format!("{key} = {value}"));
    Some(format!("Assumed: {}.", own.collect::<Vec<_>>().join(", ")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::file::ScenarioFile;

    fn is_quorum(term: &Term) -> bool {
        ["members", "at_least"].iter().all(|name| term.settings.iter().any(|it| it.name == *name))
    }

    /// Values of a term in which each form of it, and of all below it, stands once.
    fn values(term: &Term, forms: &[String]) -> Vec<toml::Value> {
        let read = |form: &String| {
            // These texts are parsed as they are read.
            let form = match term.name.as_str() {
                "year_starts" => form.replace("TEXT", "\"6 April\""),
                "demands" | "favours" => form.replace("TEXT", "\"all\""),
                // Its keys are checked together as they are read: `members` stands alone, and the others
                // need a `share`.
                _ if is_quorum(term) => form.replace("{ }", "{ share = \"50%\" }"),
                _ => form.clone(),
            };
            let filled =
                PLACEHOLDERS.iter().fold(form, |form, (name, value, _)| form.replace(name, value));
            filled.parse::<toml::Value>().unwrap_or_else(|error| panic!("{}: {error}", term.path))
        };
        assert!(!forms.is_empty() && !term.meaning.is_empty(), "{}", term.path);
        let mut all: Vec<toml::Value> = forms.iter().map(read).collect();
        for setting in &term.settings {
            for value in values(setting, &setting.forms) {
                let mut whole = all
                    .iter()
                    .find(|form| !form.is_str())
                    .expect("a form has the settings")
                    .clone();
                let table = match &mut whole {
                    toml::Value::Array(list) => &mut list[0],
                    named if named.get("NAME").is_some() => &mut named["NAME"],
                    table => table,
                };
                let table = table.as_table_mut().expect("settings are a table's");
                if is_quorum(term) && setting.name == "members" {
                    table.clear();
                }
                table.insert(setting.name.clone(), value);
                all.push(whole);
            }
        }
        all
    }

    #[test]
    fn every_form_in_the_catalogue_is_read() {
        let files = values(&CATALOGUE, &CATALOGUE.forms);
        assert!(files.len() > 400, "{}", files.len());
        for file in files {
            assert_eq!(ScenarioFile::deserialize(file.clone()).err(), None, "{file}");
        }
    }
}
