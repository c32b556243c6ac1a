//! The kinds of values in a mapping, other than headings.

use serde::{Deserialize, Deserializer, de::Error};

/// One value for all rows, or `{ column = "Seats" }`.
#[derive(Clone)]
pub(crate) enum Setting<T> {
    Value(T),
    Column { column: String },
}

impl<T> Setting<T> {
    pub(crate) fn heading(&self) -> Option<&str> {
        if let Setting::Column { column } = self { Some(column) } else { None }
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Setting<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Setting<T>, D::Error> {
        let value = toml::Value::deserialize(deserializer)?;
        match value
            .as_table()
            .filter(|table| table.len() == 1)
            .and_then(|table| table.get("column")?.as_str())
        {
            Some(column) => Ok(Setting::Column { column: column.to_owned() }),
            None => T::deserialize(value)
                .map(Setting::Value)
                .map_err(|error| D::Error::custom(error.message())),
        }
    }
}

/// A mapping value that selects everything (`true`) or a list of names.
#[derive(Clone, Default)]
pub(crate) struct Selection {
    is_all: bool,
    names: Words,
}

impl Selection {
    pub(crate) fn is_all(&self) -> bool {
        self.is_all
    }

    /// Returns whether the selection lists `name` explicitly. `true` for all lists no name.
    pub(crate) fn contains(&self, name: &str) -> bool {
        self.names.contains(name)
    }
}

impl<'de> Deserialize<'de> for Selection {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Selection, D::Error> {
        Ok(match toml::Value::deserialize(deserializer)? {
            toml::Value::Boolean(is_all) => Selection { is_all, names: Words::default() },
            names => Selection {
                is_all: false,
                names: Words::deserialize(names)
                    .map_err(|error| D::Error::custom(error.message()))?,
            },
        })
    }
}

/// A test that holds for a row whose `column` has one of the words in `is` and none of those in
/// `is_not`. Either list may be omitted.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Condition {
    pub column: String,
    is: Option<Words>,
    is_not: Option<Words>,
}

impl Condition {
    pub(crate) fn holds(&self, cell: &str) -> bool {
        self.is.as_ref().is_none_or(|words| words.contains(cell))
            && !self.is_not.as_ref().is_some_and(|words| words.contains(cell))
    }
}

/// One word or a list, in lower case. A file may write numbers and booleans without quotes.
#[derive(Clone, Default)]
pub(crate) struct Words(pub Vec<String>);

impl Words {
    /// Returns whether a cell is one of the words, in any case; `1.0` is the same as `1`.
    pub(crate) fn contains(&self, cell: &str) -> bool {
        !self.0.is_empty() && self.0.iter().any(|word| is_same_value(word, cell))
    }
}

pub(crate) fn is_same_value(one: &str, other: &str) -> bool {
    let number = |text: &str| {
        text.replace(',', ".").parse::<f64>().ok().filter(|number| number.abs() < 1e15)
    };
    one.to_lowercase() == other.to_lowercase()
        || number(one).is_some_and(|one| number(other) == Some(one))
}

impl<'de> Deserialize<'de> for Words {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Words, D::Error> {
        let word = |value| match value {
            toml::Value::String(word) => Ok(word.trim().to_lowercase()),
            toml::Value::Array(_) | toml::Value::Table(_) => {
                Err(D::Error::custom("expected a word or a list of words, found a table"))
            }
            other => Ok(other.to_string()),
        };
        match toml::Value::deserialize(deserializer)? {
            toml::Value::Array(values) => {
                values.into_iter().map(word).collect::<Result<_, _>>().map(Words)
            }
            value => word(value).map(|word| Words(vec![word])),
        }
    }
}
