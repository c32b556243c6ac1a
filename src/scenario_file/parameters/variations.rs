//! Lists alternative values for every parameter of a scenario. The resolved text is traversed with
//! the JSON Schema, so parameters, including new ones, are recognised by their shape.
//!
//! Numbers and quantities are doubled and halved, options go to the next, booleans are flipped,
//! lists of options lose one, and in a table of shares, which may have to add up, half of one goes
//! to the next. What the shape calls a text (names, questions, references to a name) is left alone.

use crate::file::ratio_of;
use crate::schema::{SCHEMA, Way, ways};
use folkmoot_base::units::Ratio;
use serde_json::{Map, Value};

/// Name of the schema definition of a whole file, where the traversal begins.
const ROOT_DEFINITION: &str = "ScenarioFile";

/// Keys that do not affect a single run: the format's version and the number of runs.
pub const METADATA_KEYS: [&str; 2] = ["schema", "replicates"];

/// One parameter of a scenario, and other values to try.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variation {
    /// Dotted path, as in `--set`.
    pub path: String,
    /// The current value as TOML; empty if the key is absent.
    pub found: String,
    /// Alternative values as TOML. The scenario may refuse some of them.
    pub others: Vec<String>,
    /// Schema paths that contain the parameter, such as `Vote.quorum`, the outermost first.
    pub places: Vec<String>,
}

/// Returns a variation for every parameter of a resolved scenario, in the order of the schema's
/// names. With `absent`, it includes omitted keys that a single value can fill.
pub fn knobs(resolved: &str, absent: bool) -> Vec<Variation> {
    let mut said: Value = toml::from_str(resolved).expect("a resolved scenario is TOML");
    if let Some(keys) = said.as_object_mut() {
        keys.remove("ranges");
        keys.remove("facts");
    }

    let mut walk = VariationCollector { includes_absent_keys: absent, variations: Vec::new() };
    walk.visit_value(&SCHEMA, &said, &Location { path: String::new(), schema_paths: Vec::new() });
    walk.variations
        .retain(|knob| !knob.others.is_empty() && !METADATA_KEYS.contains(&knob.path.as_str()));
    walk.variations
}

/// Returns every schema path that accepts something other than free text, sorted.
pub fn places() -> Vec<String> {
    let mut places = Vec::new();
    collect_schema_paths(ROOT_DEFINITION, &SCHEMA, &mut places);
    for (name, shape) in SCHEMA["$defs"].as_object().into_iter().flatten() {
        collect_schema_paths(name, shape, &mut places);
    }
    places.sort();
    places.dedup();
    places
}

/// Adds the paths of the keys in the definition `owner` to `places`, except keys of free text.
fn collect_schema_paths(owner: &str, shape: &'static Value, places: &mut Vec<String>) {
    for way in ways(shape).iter().filter(|way| way.of.is_none()) {
        for (key, shape) in way.shape["properties"].as_object().into_iter().flatten() {
            let place = format!("{owner}.{key}");
            collect_schema_paths(&place, shape, places);
            if has_non_text_values(shape, 0) {
                places.push(place);
            }
        }
    }
}

/// Returns whether a shape accepts anything other than free text. `depth` ends the search in shapes
/// that contain themselves.
fn has_non_text_values(shape: &'static Value, depth: u8) -> bool {
    let within = |shape| has_non_text_values(shape, depth + 1);
    depth < 8
        && ways(shape).iter().any(|way| match schema_keyword(way.shape, "type") {
            "string" => way.shape.get("pattern").is_some() || !enum_values(way.shape).is_empty(),
            "array" => within(&way.shape["items"]),
            "object" => {
                let fields = way.shape["properties"].as_object().into_iter().flat_map(Map::values);
                fields
                    .chain(
                        way.shape.get("additionalProperties").filter(|others| others.is_object()),
                    )
                    .any(within)
            }
            "null" => false,
            _ => true,
        })
}

/// The current position of the traversal, in the scenario and in the schema.
struct Location {
    path: String,
    /// The enclosing schema paths, the innermost last.
    schema_paths: Vec<String>,
}

impl Location {
    fn child(&self, segment: &str) -> Location {
        let path = if self.path.is_empty() {
            segment.to_owned()
        } else {
            format!("{}.{segment}", self.path)
        };
        Location { path, schema_paths: self.schema_paths.clone() }
    }

    /// Returns the location of `key`, a field that the schema declares. `of` names the definition
    /// of its table, if that has one.
    fn field(&self, of: Option<&str>, key: &str) -> Location {
        let mut field = self.child(key);
        let owner = of.or(self.schema_paths.last().map(String::as_str)).unwrap_or(ROOT_DEFINITION);
        field.schema_paths.push(format!("{owner}.{key}"));
        field
    }
}

struct VariationCollector {
    includes_absent_keys: bool,
    variations: Vec<Variation>,
}

impl VariationCollector {
    fn visit_value(&mut self, shape: &'static Value, value: &Value, at: &Location) {
        let all = ways(shape);
        match value {
            Value::Object(table) => self.visit_table(&all, table, at),
            Value::Array(list) => self.visit_list(&all, list, at),
            Value::String(text) => self.add_knob(at, value, string_variations(&all, text)),
            Value::Number(number) => {
                let whole = !all.iter().any(|way| schema_keyword(way.shape, "type") == "number");
                self.add_knob(
                    at,
                    value,
                    doubled_and_halved(number.as_f64().unwrap_or_default(), whole),
                );
            }
            Value::Bool(flag) => self.add_knob(at, value, vec![(!flag).to_string()]),
            Value::Null => {}
        }
    }

    fn visit_table(&mut self, all: &[Way], table: &Map<String, Value>, at: &Location) {
        let fits = |way: &&Way| {
            let fields = way.shape["properties"].as_object();
            let known = |key: &String| fields.is_some_and(|fields| fields.contains_key(key));
            schema_keyword(way.shape, "type") == "object"
                && (way.shape["additionalProperties"].is_object() || table.keys().all(known))
        };
        let Some(way) = all.iter().find(fits) else { return };

        self.add_knob(
            at,
            &Value::Object(table.clone()),
            all_enum_values(all).iter().map(|word| toml_string(word)).collect(),
        );
        self.add_share_shifts(way, table, at);

        let fields = way.shape["properties"].as_object();
        for (key, value) in table {
            match fields.and_then(|fields| fields.get(key)) {
                Some(shape) => self.visit_value(shape, value, &at.field(way.of, key)),
                None => self.visit_value(&way.shape["additionalProperties"], value, &at.child(key)),
            }
        }

        if self.includes_absent_keys {
            for (key, shape) in
                fields.into_iter().flatten().filter(|(key, _)| !table.contains_key(*key))
            {
                let others = values_for_absent_key(&ways(shape));
                self.add_knob(&at.field(way.of, key), &Value::Null, others);
            }
        }
    }

    /// Adds variations of a table that holds only shares: each moves half of one share to the next,
    /// so the sum is unchanged. A number that cannot be written as a fraction, such as the mean of
    /// a distribution, is not a share.
    fn add_share_shifts(&mut self, way: &Way, table: &Map<String, Value>, at: &Location) {
        let shape = |key: &String| {
            way.shape["properties"].get(key).unwrap_or(&way.shape["additionalProperties"])
        };
        let is_text_too =
            |key: &String| ways(shape(key)).iter().any(|way| way.shape.get("pattern").is_some());
        let shares: Option<Vec<Ratio>> = table
            .iter()
            .map(|(key, value)| parse_share(value).filter(|_| is_text_too(key)))
            .collect();
        let Some(shares) = shares.filter(|shares| shares.len() > 1) else { return };

        let keys: Vec<&String> = table.keys().collect();
        for from in 0..shares.len() {
            let to = (from + 1) % shares.len();
            let Some([kept, grown]) = shift_half_share(shares[from], shares[to]) else { continue };
            let mut entries = table.clone();
            entries.insert(keys[from].clone(), Value::from(kept));
            entries.insert(keys[to].clone(), Value::from(grown));

            let mut schema_paths = at.schema_paths.clone();
            let named = [from, to]
                .into_iter()
                .filter(|idx| !way.shape["properties"][keys[*idx].as_str()].is_null());
            schema_paths
                .extend(named.filter_map(|idx| at.field(way.of, keys[idx]).schema_paths.pop()));
            let at = Location { path: at.path.clone(), schema_paths };
            self.add_knob(
                &at,
                &Value::Object(table.clone()),
                vec![inline_toml(&Value::Object(entries))],
            );
        }
    }

    fn visit_list(&mut self, all: &[Way], list: &[Value], at: &Location) {
        let Some(way) = all.iter().find(|way| schema_keyword(way.shape, "type") == "array") else {
            return;
        };

        let items = ways(&way.shape["items"]);
        let is_number = items.iter().any(|item| schema_keyword(item.shape, "type") == "number");
        let whole = Value::Array(list.to_vec());
        let words = all_enum_values(&items);

        if list.is_empty() && is_number {
            self.add_knob(at, &whole, vec!["[1]".into()]);
        } else if !words.is_empty() {
            let without = (0..list.len()).filter(|_| list.len() > 1).map(|gone| {
                let kept = list
                    .iter()
                    .enumerate()
                    .filter(|(idx, _)| *idx != gone)
                    .map(|(_, word)| inline_toml(word));
                format!("[{}]", kept.collect::<Vec<_>>().join(", "))
            });
            let instead = words.iter().map(|word| format!("[{}]", toml_string(word)));
            self.add_knob(at, &whole, without.chain(instead).collect());
        } else {
            for (idx, item) in list.iter().enumerate() {
                let name = item
                    .get("name")
                    .and_then(Value::as_str)
                    .map_or_else(|| idx.to_string(), str::to_owned);
                self.visit_value(&way.shape["items"], item, &at.child(&name));
            }
        }
    }

    fn add_knob(&mut self, at: &Location, found: &Value, others: Vec<String>) {
        let found = if found.is_null() { String::new() } else { inline_toml(found) };
        let others = others.into_iter().filter(|other| *other != found).collect();
        self.variations.push(Variation {
            path: at.path.clone(),
            found,
            others,
            places: at.schema_paths.clone(),
        });
    }
}

fn schema_keyword<'v>(shape: &'v Value, key: &str) -> &'v str {
    shape[key].as_str().or(shape[key][0].as_str()).unwrap_or_default()
}

/// Returns the words that a shape allows through `const` or `enum`.
fn enum_values(shape: &Value) -> Vec<&str> {
    let listed = shape["enum"].as_array().into_iter().flatten();
    shape.get("const").into_iter().chain(listed).filter_map(Value::as_str).collect()
}

fn all_enum_values(all: &[Way]) -> Vec<&'static str> {
    all.iter().flat_map(|way| enum_values(way.shape)).collect()
}

/// Returns alternatives to a string: for an option the other options, the next one first; for a
/// quantity its double and half; for free text none.
fn string_variations(all: &[Way], text: &str) -> Vec<String> {
    let words = all_enum_values(all);
    if let Some(here) = words.iter().position(|word| *word == text) {
        return (1..words.len())
            .map(|step| toml_string(words[(here + step) % words.len()]))
            .collect();
    }
    if !all.iter().any(|way| way.shape.get("pattern").is_some()) {
        return Vec::new();
    }

    let (sign, text) = text.strip_prefix("> ").map_or(("", text), |share| ("> ", share));
    let end =
        text.find(|c: char| !c.is_ascii_digit() && c != '.' && c != '_').unwrap_or(text.len());
    let (number, unit) = text.split_at(end);
    let Ok(number) = number.replace('_', "").parse::<f64>() else { return Vec::new() };

    let mut others = doubled_and_halved(number, false);
    let whole = doubled_and_halved(number, true)
        .into_iter()
        .filter(|whole| whole != "0" && !others.contains(whole));
    others.extend(whole.collect::<Vec<_>>());
    others.iter().map(|number| toml_string(&format!("{sign}{number}{unit}"))).collect()
}

/// Returns the double and the half of a number, or two small values if it is zero.
fn doubled_and_halved(number: f64, whole: bool) -> Vec<String> {
    match (number.abs() < f64::MIN_POSITIVE, whole) {
        (true, true) => vec!["1".into(), "2".into()],
        (true, false) => vec!["1".into(), "0.5".into()],
        (false, true) => vec![(number * 2.0).to_string(), (number / 2.0).floor().to_string()],
        (false, false) => vec![(number * 2.0).to_string(), (number / 2.0).to_string()],
    }
}

/// Parses a share from 0 to 1 as a resolved scenario writes it. Returns `None` for anything else.
fn parse_share(value: &Value) -> Option<Ratio> {
    let ratio = match value {
        Value::String(text) => ratio_of(text),
        Value::Number(number) => ratio_of(&number.to_string()),
        Value::Null | Value::Bool(_) | Value::Array(_) | Value::Object(_) => None,
    };
    ratio.filter(|ratio| ratio.num <= ratio.den)
}

/// Returns two shares, as fractions, after moving half of `from` to `to`; `None` on overflow.
fn shift_half_share(from: Ratio, to: Ratio) -> Option<[String; 2]> {
    let halved = from.den.checked_mul(2)?;
    let whole = halved.checked_mul(to.den)?;
    let grown = to.num.checked_mul(halved)?.checked_add(from.num.checked_mul(to.den)?)?;
    Some([format!("{}/{halved}", from.num), format!("{grown}/{whole}")])
}

/// Returns values to try for an omitted key. A quantity is tried in every unit, and the scenario
/// refuses the wrong ones.
fn values_for_absent_key(all: &[Way]) -> Vec<String> {
    let filling = |way: &Way| match schema_keyword(way.shape, "type") {
        "boolean" => vec!["true".to_owned(), "false".to_owned()],
        "integer" => ["1", "2", "3"].map(str::to_owned).to_vec(),
        "number" => ["0.1", "0.5", "1", "3", "1000000"].map(str::to_owned).to_vec(),
        "string" if way.shape.get("pattern").is_some() => {
            ["10%", "60%", "2 days", "10 days", "60 days", "1 per 10 days"]
                .map(toml_string)
                .to_vec()
        }
        _ => enum_values(way.shape).into_iter().map(toml_string).collect(),
    };
    all.iter().flat_map(filling).collect()
}

/// Formats a value as TOML on one line.
fn inline_toml(value: &Value) -> String {
    match value {
        Value::String(text) => toml_string(text),
        Value::Array(list) => {
            format!("[{}]", list.iter().map(inline_toml).collect::<Vec<_>>().join(", "))
        }
        Value::Object(table) => {
            let entries =
                table.iter().map(|(key, value)| format!("{key} = {}", inline_toml(value)));
            format!("{{ {} }}", entries.collect::<Vec<_>>().join(", "))
        }
        Value::Number(_) | Value::Bool(_) | Value::Null => value.to_string(),
    }
}

fn toml_string(text: &str) -> String {
    Value::from(text).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::load::partnership;

    fn of(path: &str) -> Option<Variation> {
        knobs(&partnership(&[]), false).into_iter().find(|knob| knob.path == path)
    }

    #[test]
    fn every_kind_of_value_has_others() {
        for (path, others) in [
            ("people.core.count", &["8", "2"] as &[&str]),
            ("people.core.alone", &["true"]),
            ("people.core.omega", &["\"10%\"", "\"2.5%\"", "\"2%\""]),
            ("people.core.exit_threshold.normal.mean", &["-1", "-0.25"]),
            ("people.core.pledge", &["1", "0.5"]),
            ("people.core.ideal", &["[1]"]),
            ("space.course.0", &["1", "0.25"]),
            (
                "decisions.operational.route.vote.vote.period",
                &["\"14 days\"", "\"3.5 days\"", "\"3 days\""],
            ),
            ("decisions.operational.route.vote.vote.quorum", &["\"none\""]),
            ("draw_people", &["\"once\""]),
        ] {
            let found = of(path).unwrap_or_else(|| panic!("no `{path}`"));
            assert_eq!(found.others, others, "{path}");
        }
    }

    #[test]
    fn a_distribution_is_no_table_of_shares() {
        let all = knobs(&partnership(&[]), false);
        let merit = |knob: &&Variation| knob.path.contains("merit.normal");
        assert!(all.iter().any(|knob| merit(&knob)), "its mean and its deviation are varied");
        assert!(
            all.iter().filter(merit).all(|knob| !knob.path.ends_with("normal")),
            "not one for the other"
        );
    }

    #[test]
    fn texts_are_left_alone() {
        let kept = ["question", "schema", "replicates", "proposals.plans.kind"];
        for path in
            kept.into_iter().chain(["constituents", "decisions.operational.route.vote.name"])
        {
            assert_eq!(of(path), None, "{path}");
        }
    }
}
