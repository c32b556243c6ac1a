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

/// The root of the catalogue. It stands for a whole file, so its settings are the top-level keys
/// and tables.
pub static CATALOGUE: LazyLock<Term> = LazyLock::new(|| Term::from_schema("", "", &SCHEMA, false));

/// The placeholders used in [`Term::forms`], each with an example value and a note for the user.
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
    /// The key or option as it is written in a file.
    pub name: String,
    /// Dotted path; `*` stands for a name that the author chooses, or for a position in a list.
    pub path: String,
    /// Description of the key or option, with unit and range.
    pub meaning: String,
    /// Further description of the value; may be empty.
    pub details: String,
    /// Whether the key must be present in its table.
    pub required: bool,
    /// What applies if the key is omitted, as a sentence that begins with `Default:` or `Absent:`;
    /// may be empty.
    pub default: String,
    /// Ways to write the value in TOML, with [`PLACEHOLDERS`]. The form of a table shows only its
    /// required keys.
    pub forms: Vec<String>,
    /// The options from which the value is chosen.
    pub options: Vec<Term>,
    /// The keys inside the value, if it is a table. Required keys come first.
    pub settings: Vec<Term>,
    /// Label of the key in a form, in everyday words.
    pub label: String,
    /// Sensible values for a slider, in ascending order, as `--set` takes them; may be empty.
    pub stops: &'static [&'static str],
    /// Whether people often change it, so that a form shows it first.
    pub common: bool,
    /// Whether its value is an amount of money.
    #[serde(skip)]
    pub is_money: bool,
    /// Whether an omitted key has no default value, so that `default` begins with `Absent:`.
    #[serde(skip)]
    pub is_absent_by_default: bool,
    /// Whether its default is an assumption.
    #[serde(skip)]
    pub is_assumed: bool,
}

impl Term {
    /// Returns the term's options, followed by its settings.
    pub fn parts(&self) -> impl Iterator<Item = &Term> {
        self.options.iter().chain(&self.settings)
    }

    /// Returns all terms below this one, breadth first.
    pub fn descendants(&self) -> Vec<&Term> {
        let mut all: Vec<&Term> = self.parts().collect();
        let mut done = 0;
        while let Some(&term) = all.get(done) {
            all.extend(term.parts());
            done += 1;
        }
        all
    }

    /// Looks up the term at a dotted path. A `*` in the term's path matches any segment.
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

    /// Returns whether the value can be a probability distribution. All such keys have the same
    /// options.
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
        // The documentation of a key marks its default with these words. Only this place reads
        // them.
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

    /// Adds the options and settings of the schema `shape` to this term, and returns the forms in
    /// which the value can be written.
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
                "string" if way.shape["const"].is_string() => {
                    forms.push(way.shape["const"].to_string())
                }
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

/// Formats a value of the TOML document `text` on one line, keeping the order of its keys and the
/// spelling of its numbers.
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

/// Returns a sentence that lists the trait values that the archetype `name` fills in.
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

    /// Returns example values of a term that cover each of its forms and those of all terms below
    /// it.
    fn values(term: &Term, forms: &[String]) -> Vec<toml::Value> {
        let read = |form: &String| {
            // These texts are parsed as they are read.
            let form = match term.name.as_str() {
                "year_starts" => form.replace("TEXT", "\"6 April\""),
                "covers" => form.replace("TEXT", "\"5 months\""),
                "date" | "decided" => form.replace("TEXT", "\"2026-03-04\""),
                "demands" | "favours" => form.replace("TEXT", "\"all\""),
                // Its keys are checked together as they are read: `members` stands alone, and the
                // others need a `share`.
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
