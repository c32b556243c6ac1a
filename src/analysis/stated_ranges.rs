//! Reads a scenario's `[ranges]`.

use folkmoot_base::written::{Length, Rate, ratio_of};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::error::{Error, Refusal};

/// What a number measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dimension {
    Plain,
    /// From 0 to 1.
    Share,
    PerDay,
    Days,
}

/// Reads a value as a scenario writes it.
pub(crate) fn magnitude(value: &toml::Value) -> Option<(f64, Dimension)> {
    let text = match value {
        toml::Value::Integer(number) => return Some((*number as f64, Dimension::Plain)),
        toml::Value::Float(number) => {
            return number.is_finite().then_some((*number, Dimension::Plain));
        }
        other => other.as_str()?,
    };
    let share = ratio_of(text).map(|it| (it.value(), Dimension::Share));
    share
        .or_else(|| Some((Rate::parse(text)?.per_day(), Dimension::PerDay)))
        .or_else(|| Some((Length::parse(text)?.in_days(), Dimension::Days)))
}

/// One entry of a scenario's `[ranges]`.
pub(crate) struct Override {
    /// A path, which covers all below it. `*` stands for any name.
    pub pattern: String,
    /// The ends as they are written, and their magnitudes; `None` for `"known"`.
    pub ends: Option<[(toml::Value, f64, Dimension); 2]>,
    scenario: String,
}

impl Override {
    /// Returns the entries, the most specific first.
    pub(crate) fn read_all(scenario: &Scenario) -> Result<Vec<Override>, Error> {
        let mut entries = Vec::new();
        scenario.ranges.0.iter().for_each(|(key, value)| flatten(key, value, &mut entries));

        let read = |(pattern, value): (String, &toml::Value)| {
            let entry = Override { pattern, ends: None, scenario: scenario.name.clone() };
            let end = |end: &toml::Value| magnitude(end).map(|(size, of)| (end.clone(), size, of));
            let ends = match value.as_array().map(Vec::as_slice) {
                None if value.as_str() == Some("known") => return Ok(entry),
                Some([low, high]) => end(low).zip(end(high)),
                _ => None,
            };
            let Some(ends) = ends else {
                let hint = "write the ends as the key takes them, such as `[0.2, 0.4]`, \
                    `[\"40%\", \"70%\"]` or `[\"7 days\", \"30 days\"]`";
                let expected = "two ends of a range, or `\"known\"`";
                return Err(entry.refusal(format!("`{value}`"), expected, hint));
            };
            Ok(Override { ends: Some(ends.into()), ..entry })
        };

        let mut all = entries.into_iter().map(read).collect::<Result<Vec<Override>, Error>>()?;
        all.sort_by_key(|entry| {
            std::cmp::Reverse(entry.pattern.split('.').filter(|part| *part != "*").count())
        });
        Ok(all)
    }

    /// Returns whether this entry applies to the number with this key. A range applies to the level
    /// of a distribution, unless its pattern names the spread.
    pub(crate) fn covers(&self, key: &str) -> bool {
        let is_spread =
            |path: &str| [".sd", ".sigma", ".pareto.alpha"].iter().any(|it| path.ends_with(it));
        is_below(&self.pattern, key)
            && (self.ends.is_none() || is_spread(key) == is_spread(&self.pattern))
    }

    pub(crate) fn refusal(&self, found: String, expected: &str, hint: &str) -> Error {
        let place = format!("`{}` in [ranges] of `{}`", self.pattern, self.scenario);
        Error::Refused(Refusal {
            place,
            found,
            expected: expected.to_owned(),
            hint: hint.to_owned(),
        })
    }
}

/// Returns whether the entries allow the value at `path` to change from `old` to `new`: nothing
/// marked as known changes, and no number moves further out of its range.
pub(crate) fn allows(entries: &[Override], path: &str, [old, new]: [&toml::Value; 2]) -> bool {
    let below = |word: &str, pair| allows(entries, &format!("{path}.{word}"), pair);
    if let (Some(old), Some(new)) = (old.as_table(), new.as_table()) {
        return old.iter().all(|(key, old)| new.get(key).is_none_or(|new| below(key, [old, new])));
    }
    if let (Some(old), Some(new)) = (old.as_array(), new.as_array()) {
        return old
            .iter()
            .zip(new)
            .enumerate()
            .all(|(at, pair)| below(&at.to_string(), pair.into()));
    }

    let Some(entry) = entries.iter().find(|entry| entry.covers(path)) else { return true };
    let Some(((before, _), (after, _))) = magnitude(old).zip(magnitude(new)) else {
        return old == new || entry.ends.is_some();
    };
    let [low, high] = entry.ends.as_ref().map_or([before; 2], |[low, high]| [low.1, high.1]);
    (low.min(before)..=high.max(before)).contains(&after)
}

/// Returns whether a path is the one of a pattern, or lies below it.
pub(crate) fn is_below(pattern: &str, path: &str) -> bool {
    let mut parts = path.split('.');
    pattern
        .split('.')
        .all(|wanted| parts.next().is_some_and(|part| wanted == "*" || wanted == part))
}

/// Collects the values of nested tables under dotted paths, because TOML reads an unquoted path as
/// nested tables.
fn flatten<'v>(path: &str, value: &'v toml::Value, entries: &mut Vec<(String, &'v toml::Value)>) {
    match value.as_table().filter(|table| !table.is_empty()) {
        Some(table) => {
            table.iter().for_each(|(key, value)| flatten(&format!("{path}.{key}"), value, entries));
        }
        None => entries.push((path.to_owned(), value)),
    }
}
