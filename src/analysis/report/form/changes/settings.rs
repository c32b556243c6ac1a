//! The settings that are not rules, such as behaviour, compared key by key in the resolved files.
//!
//! The lists here name the keys that have sentences elsewhere, so that a new key is shown, not
//! lost.

use folkmoot_base::format::distinct;
use folkmoot_base::text::{Prose, counted};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::plain::{Owner, Topic};
use folkmoot_runs::sha256;
use std::collections::{BTreeMap, BTreeSet};
use toml::{Table, Value};

/// These keys describe the study, and not the organisation.
const METADATA: &[&str] = &[
    "schema",
    "question",
    "title",
    "summary",
    "currency",
    "without",
    "under",
    "replicates",
    "seed",
    "names",
    "ranges",
    "facts",
    "report_every",
];
const WORDED_RULES: &[&str] = &[
    "bodies",
    "decisions",
    "changes",
    "treasury",
    "exit",
    "protest",
    "reputation",
    "sanctions",
    "audit",
    "judging",
];
const WORDED_OF_GROUP: &[&str] = &[
    "count",
    "seats",
    "dues",
    "tranches",
    "earmark",
    "pays_into",
    "in_kind",
    "lends",
    "later",
    "joins",
    "turnover",
    "replaced_after",
    "meets",
    "budget",
    "limit",
    "wallet",
];
const WORDED_OF_STREAM: &[&str] = &[
    "body", "kind", "arrivals", "months", "day", "years", "covers", "expels", "admits", "refills",
    "done_by",
];

/// The most differing settings that are listed; the rest are only counted. Two registers can differ
/// in thousands of entries.
const MAX_LISTED_SETTINGS: usize = 24;

/// The settings of one rule set.
pub(super) struct Settings {
    /// Whether the file has terms of exit.
    pub states_exit: bool,
    owners: Vec<(Owner, Values)>,
}

/// The display text of each setting's value, by the display text of its key.
type Values = BTreeMap<String, String>;

/// Returns whether a scenario has a cell of this name, and states its day rate.
fn states_day_rate(scenario: &Scenario, name: &str) -> bool {
    scenario.cells.iter().any(|cell| cell.name == name)
        && scenario.cells_with_default_day_rate.iter().all(|cell| cell != name)
}

impl Settings {
    /// Reads the settings from a scenario's resolved file. The reference cost and a day rate are
    /// included only if one of the rule sets `all` states them.
    pub(super) fn of(scenario: &Scenario, all: &[&Scenario]) -> Settings {
        let mut file: Table = scenario.resolved.parse().unwrap_or_default();
        let mut settings = Settings { states_exit: file.contains_key("exit"), owners: Vec::new() };
        if file.is_empty() {
            // A later version of the rules has no file, so nothing is known to be assumed.
            return Settings { states_exit: true, ..settings };
        }

        for (name, group) in take(&mut file, "people").into_iter().chain(take(&mut file, "cells")) {
            let Value::Table(mut group) = group else { continue };
            settings.add_stream(&name, take(&mut group, "work"));
            let traits = take(&mut group, "people");
            group.extend(traits);
            if !all.iter().any(|set| states_day_rate(set, &name)) {
                group.remove("day_rate");
            }

            // A plain amount has its sentence, but a distribution or a register does not.
            group.retain(|key, value| {
                !["members", "pledge", "tokens"].contains(&key)
                    || value.is_table()
                    || value.is_array()
            });
            settings.add(Owner::Group(name), group, WORDED_OF_GROUP);
        }
        for (name, stream) in take(&mut file, "proposals") {
            if let Value::Table(stream) = stream {
                settings.add_stream(&name, stream);
            }
        }

        let mut attack = take(&mut file, "adversary");
        let mut prices = take(&mut file, "prices");
        if !attack.is_empty() {
            if let Some(Value::Table(insiders)) = attack.get_mut("insiders") {
                insiders.retain(|key, _| !["group", "seats"].contains(&key));
            }

            // Comparisons set the base of prices and the unit of value themselves.
            prices.remove("funds");
            attack.insert("prices".to_owned(), Value::Table(prices));
            settings.add(Owner::Attack, attack, &[]);
        }
        if let Some(Value::Table(value)) = file.get_mut("value") {
            value.remove("unit");
            if all.iter().all(|set| set.has_default_reference_cost) {
                value.remove("reference_cost");
            }
        }
        if scenario.constituents.len() == scenario.groups.len() {
            file.insert("constituents".to_owned(), "everybody".into());
        }
        settings.add(Owner::Organisation, file, &[METADATA, WORDED_RULES].concat());
        settings
    }

    fn add_stream(&mut self, name: &str, mut stream: Table) {
        if stream.is_empty() {
            return;
        }

        // The typical cost has its sentence.
        if let Some(Value::Table(law)) =
            stream.get_mut("size").and_then(|it| it.get_mut("lognormal"))
        {
            law.remove("median");
        }
        stream.retain(|key, value| key != "size" || value.is_table());

        // A list has its sentence too, but two lists can have the same number and sum.
        if let Some(requests) = stream.remove("requests") {
            let digest = sha256(requests.to_string().as_bytes());
            stream.insert("checksum_of_the_table".to_owned(), digest[..8].into());
        }
        self.add(Owner::Stream(name.to_owned()), stream, WORDED_OF_STREAM);
    }

    fn add(&mut self, owner: Owner, mut table: Table, worded: &[&str]) {
        table.retain(|key, _| !worded.contains(&key));
        let mut values = Values::new();
        flatten("", &Value::Table(table), &mut values);
        self.owners.push((owner, values));
    }

    /// Returns a topic for each owner, with the settings that differ among the rule sets that have
    /// that owner.
    pub(super) fn topics(&self, scenario: &Scenario, all: &[Settings]) -> Vec<Topic> {
        let mut topics = Vec::new();
        for (owner, own) in &self.owners {
            let owners = all.iter().flat_map(|it| &it.owners);
            let versions: Vec<&Values> =
                owners.filter(|(it, _)| it == owner).map(|(_, values)| values).collect();
            let mut keys: BTreeSet<&String> = versions.iter().flat_map(|it| it.keys()).collect();
            keys.retain(|key| distinct(versions.iter().map(|it| it.get(*key))).len() > 1);

            let mut prose = Prose::default();
            for key in keys.iter().take(MAX_LISTED_SETTINGS) {
                let value = own.get(*key).map_or("not stated", String::as_str);
                prose = prose.and(format!("{key}: {value}"));
            }
            if keys.len() > MAX_LISTED_SETTINGS {
                let n_more = (keys.len() - MAX_LISTED_SETTINGS) as u32;
                prose =
                    prose.and(format!("the files differ in {}", counted(n_more, "further value")));
            }

            let (name, aspect) = match owner {
                Owner::Group(name) => {
                    let group = scenario.groups.iter().position(|it| it.name == *name);
                    let name =
                        group.map_or_else(|| scenario.called(name), |at| scenario.people(at));
                    (format!("on the {name}"), "assumptions")
                }
                Owner::Stream(name) => {
                    (format!("({})", scenario.called(name)), "assumptions on requests")
                }
                Owner::Attack => (String::new(), "settings of the attack"),
                _ => (String::new(), "assumptions"),
            };
            topics.push(Topic { is_indivisible: true, ..Topic::new(owner, &name, aspect, prose) });
        }
        topics
    }
}

/// Returns whether the key at a dotted path has a sentence among the rules.
pub(in crate::report::form) fn is_worded(path: &str) -> bool {
    let keys: Vec<&str> = path.split('.').collect();
    match keys[..] {
        ["proposals", _, key, ..] | ["cells", _, "work", key, ..] => {
            WORDED_OF_STREAM.contains(&key)
        }
        ["people" | "cells", _, key, ..] => WORDED_OF_GROUP.contains(&key),
        _ => WORDED_RULES.contains(&keys[0]),
    }
}

/// Removes a table from its parent and returns it; empty if there is none.
fn take(parent: &mut Table, key: &str) -> Table {
    match parent.remove(key) {
        Some(Value::Table(table)) => table,
        _ => Table::new(),
    }
}

/// Adds every value at or below a path. An entry of a list goes by its name, or else by its number.
fn flatten(path: &str, value: &Value, values: &mut Values) {
    let below = |key: &str| if path.is_empty() { key.to_owned() } else { format!("{path}, {key}") };
    match value {
        Value::Table(table) => {
            for (key, value) in table {
                flatten(&below(&key.replace('_', " ")), value, values);
            }
        }
        Value::Array(entries) if entries.iter().any(Value::is_table) => {
            for (number, entry) in (1_usize..).zip(entries) {
                let name = entry.get("name").map_or_else(|| number.to_string(), in_words);
                flatten(&below(&name), entry, values);
            }
        }
        _ => {
            let key = match path {
                "size, lognormal, sigma" => "spread of the costs (sigma)",
                "merit, normal, mean" => "mean merit",
                "merit, normal, sd" => "spread of the merit (sd)",
                _ => path,
            };
            values.insert(key.to_owned(), in_words(value));
        }
    }
}

fn in_words(value: &Value) -> String {
    match value {
        Value::String(text) => text.replace('_', " "),
        Value::Boolean(true) => "yes".to_owned(),
        Value::Boolean(false) => "no".to_owned(),
        Value::Array(entries) if entries.is_empty() => "none".to_owned(),
        Value::Array(entries) => entries.iter().map(in_words).collect::<Vec<_>>().join(", "),
        _ => value.to_string(),
    }
}
