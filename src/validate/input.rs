//! Reads a test vector's inputs by name and type. A missing, mistyped or unused input is an error
//! with its location.

use super::VectorError;
use super::exact_numbers::{self, Signed};
use super::read::{describe_value, malformed};
use folkmoot_base::units::Ratio;
use serde_json::Value;
use std::cell::RefCell;
use std::collections::BTreeSet;

/// A value in a test vector's inputs, with its JSON path for error messages.
pub(crate) struct Input<'v> {
    json_path: String,
    value: &'v Value,
    /// The paths that have been read, so that an unused input can be refused.
    accessed_paths: &'v RefCell<BTreeSet<String>>,
}

/// The largest integer input. Rules add several such integers in 64 bits.
const MAX_INTEGER: u64 = 1 << 60;

/// The largest token amount, in the token's smallest units. Rules add a million such amounts, or
/// take millionths of one, in 128 bits.
const MAX_TOKEN_UNITS: u128 = 10_u128.pow(32);

const SHAPES_HINT: &str = "`shapes` in the published file lists the keys and types of every kind";
const RANGE_HINT: &str =
    "larger numbers are not supported: divide all values by a common power of ten";

/// Numbers names from 0, in order of first mention.
#[derive(Default)]
pub(crate) struct Names(pub Vec<String>);

impl Names {
    /// Returns the number of `name`. A new name gets the next number.
    pub(crate) fn number(&mut self, name: &str) -> u32 {
        let place = self.0.iter().position(|known| known == name).unwrap_or_else(|| {
            self.0.push(name.to_owned());
            self.0.len() - 1
        });
        u32::try_from(place).expect("a file names fewer")
    }
}

/// A function that computes a test vector's outputs from its inputs.
pub(crate) type Answer = fn(&Input) -> Result<Value, VectorError>;

impl<'v> Input<'v> {
    /// Calls `answer` on the inputs, and checks that it has read all of them.
    ///
    /// # Errors
    /// Any error of `answer`, or an input that it never read: a rule that ignores an input answers
    /// a different question.
    pub(crate) fn read_fully(
        place: &str,
        inputs: &'v Value,
        answer: Answer,
    ) -> Result<Value, VectorError> {
        let asked = RefCell::new(BTreeSet::new());
        let answered =
            answer(&Input { json_path: place.to_owned(), value: inputs, accessed_paths: &asked })?;
        match first_unread_key(place, inputs, &asked.borrow()) {
            None => Ok(answered),
            Some((place, value)) => {
                let hint = "the rule does not use this input; correct the name or remove it";
                Err(malformed(&place, &describe_value(Some(value)), "no such input", hint))
            }
        }
    }

    /// Calls `answer` on the inputs, and allows it to leave some unread.
    pub(crate) fn read_partially<T>(
        place: &str,
        inputs: &Value,
        answer: impl FnOnce(&Input) -> Result<T, VectorError>,
    ) -> Result<T, VectorError> {
        let asked = RefCell::new(BTreeSet::new());
        answer(&Input { json_path: place.to_owned(), value: inputs, accessed_paths: &asked })
    }

    /// Returns an error that shows this value and its path.
    pub(crate) fn refused(&self, expected: &str, hint: &str) -> VectorError {
        malformed(&self.json_path, &describe_value(Some(self.value)), expected, hint)
    }

    /// Returns an error at this place unless the condition holds.
    pub(crate) fn require(
        &self,
        condition: bool,
        expected: &str,
        hint: &str,
    ) -> Result<(), VectorError> {
        if condition { Ok(()) } else { Err(self.refused(expected, hint)) }
    }

    fn type_error(&self, expected: &str) -> VectorError {
        self.refused(expected, SHAPES_HINT)
    }

    /// Returns the value of `key` and marks it as read; `None` if it is absent or `null`.
    pub(crate) fn find(&self, key: &str) -> Option<Input<'v>> {
        let json_path = format!("{}.{key}", self.json_path);
        self.accessed_paths.borrow_mut().insert(json_path.clone());
        let value = self.value.get(key).filter(|value| !value.is_null())?;
        Some(Input { json_path, value, accessed_paths: self.accessed_paths })
    }

    /// Returns the value of a required key.
    pub(crate) fn get(&self, key: &str) -> Result<Input<'v>, VectorError> {
        self.find(key).ok_or_else(|| {
            malformed(&format!("{}.{key}", self.json_path), "nothing", "a value", SHAPES_HINT)
        })
    }

    /// Reads the value of an optional key with `read`.
    pub(crate) fn optional<T>(
        &self,
        key: &str,
        read: impl FnOnce(&Input<'v>) -> Result<T, VectorError>,
    ) -> Result<Option<T>, VectorError> {
        self.find(key).map(|value| read(&value)).transpose()
    }

    /// Returns the entries of a list and marks them as read.
    pub(crate) fn list(&self) -> Result<Vec<Input<'v>>, VectorError> {
        let entries = self.value.as_array().ok_or_else(|| self.type_error("a list"))?;
        let entry = |(idx, value)| {
            let json_path = format!("{}[{idx}]", self.json_path);
            self.accessed_paths.borrow_mut().insert(json_path.clone());
            Input { json_path, value, accessed_paths: self.accessed_paths }
        };
        Ok(entries.iter().enumerate().map(entry).collect())
    }

    /// Reads each entry of a list with `read`.
    pub(crate) fn each<T>(
        &self,
        read: impl Fn(&Input<'v>) -> Result<T, VectorError>,
    ) -> Result<Vec<T>, VectorError> {
        self.list()?.iter().map(read).collect()
    }

    /// Returns the entries of an object with arbitrary keys, in order of key.
    pub(crate) fn entries(&self) -> Result<Vec<(&'v str, Input<'v>)>, VectorError> {
        let entries = self.value.as_object().ok_or_else(|| self.type_error("an object"))?;
        Ok(entries.keys().filter_map(|key| Some((key.as_str(), self.find(key)?))).collect())
    }

    /// Returns whether the value is `null`.
    pub(crate) fn is_null(&self) -> bool {
        self.value.is_null()
    }

    /// Reads an integer from 0 to 2^60.
    pub(crate) fn whole(&self) -> Result<u64, VectorError> {
        let whole = u64::try_from(self.tokens()?).ok().filter(|whole| *whole <= MAX_INTEGER);
        whole.ok_or_else(|| self.refused("a whole number up to 2^60", RANGE_HINT))
    }

    /// Reads a token amount from 0 to 10^32, in the token's smallest units. Some tokens have
    /// eighteen decimals.
    pub(crate) fn tokens(&self) -> Result<u128, VectorError> {
        let whole = self.signed().ok().filter(|number| number.den == 1 && !number.negative);
        let whole = whole.ok_or_else(|| self.type_error("a whole number of at least 0"))?.num;
        if whole <= MAX_TOKEN_UNITS {
            Ok(whole)
        } else {
            Err(self.refused("a whole number up to 10^32", RANGE_HINT))
        }
    }

    /// Reads the token amounts under these keys.
    pub(crate) fn tokens_at<const N: usize>(
        &self,
        keys: [&str; N],
    ) -> Result<[u128; N], VectorError> {
        let mut amounts = [0; N];
        for (amount, key) in amounts.iter_mut().zip(keys) {
            *amount = self.get(key)?.tokens()?;
        }
        Ok(amounts)
    }

    /// Reads a count of at most a million, for a computation that visits every item.
    pub(crate) fn count(&self) -> Result<u32, VectorError> {
        let few = u32::try_from(self.whole()?).ok().filter(|count| *count <= 1_000_000);
        few.ok_or_else(|| {
            self.refused("a whole number up to a million", "the computation visits every item")
        })
    }

    /// Reads a count of at most 10,000, for a computation that visits every pair.
    pub(crate) fn small_count(&self) -> Result<usize, VectorError> {
        let few = Some(self.count()? as usize).filter(|count| *count <= 10_000);
        few.ok_or_else(|| {
            self.refused("a whole number up to 10000", "the computation visits every pair")
        })
    }

    /// Reads a number as a float.
    pub(crate) fn real(&self) -> Result<f64, VectorError> {
        exact_numbers::float_from_json(self.value).ok_or_else(|| self.type_error("a number"))
    }

    /// Reads a number from 0 to 1.
    pub(crate) fn probability(&self) -> Result<f64, VectorError> {
        Some(self.real()?)
            .filter(|chance| (0.0..=1.0).contains(chance))
            .ok_or_else(|| self.type_error("a number from 0 to 1"))
    }

    /// Reads a non-negative integer, decimal or fraction without rounding.
    pub(crate) fn exact(&self) -> Result<Ratio, VectorError> {
        let signed = Some(self.signed()?)
            .filter(|signed| !signed.negative)
            .ok_or_else(|| self.type_error("a number of at least 0"))?;
        signed.ratio().ok_or_else(|| {
            self.refused("a number that fits in 64 bits", "larger numbers are not supported")
        })
    }

    /// Reads an integer, decimal or fraction of either sign without rounding.
    pub(crate) fn signed(&self) -> Result<Signed, VectorError> {
        exact_numbers::signed_from_json(self.value)
            .ok_or_else(|| self.type_error("a number or a fraction such as 3/11"))
    }

    /// Reads `true` or `false`.
    pub(crate) fn boolean(&self) -> Result<bool, VectorError> {
        self.value.as_bool().ok_or_else(|| self.type_error("true or false"))
    }

    /// Reads a string.
    pub(crate) fn text(&self) -> Result<&'v str, VectorError> {
        self.value.as_str().ok_or_else(|| self.type_error("text"))
    }

    /// Reads one of the listed words, and returns the value paired with it.
    pub(crate) fn word<T: Copy>(&self, words: &[(&str, T)]) -> Result<T, VectorError> {
        let found = words.iter().find(|(word, _)| Some(*word) == self.value.as_str());
        found.map(|(_, meaning)| *meaning).ok_or_else(|| {
            let known: Vec<String> = words.iter().map(|(word, _)| format!("`{word}`")).collect();
            self.type_error(&format!("one of {}", known.join(", ")))
        })
    }

    /// Reads a list of non-negative integers whose sum is at most 2^60.
    pub(crate) fn wholes(&self) -> Result<Vec<u64>, VectorError> {
        let wholes = self.each(Input::whole)?;
        let sum = wholes.iter().copied().fold(0, u64::saturating_add);
        if sum <= MAX_INTEGER {
            Ok(wholes)
        } else {
            Err(self.refused("whole numbers that add up to at most 2^60", RANGE_HINT))
        }
    }

    /// Reads a list of 64-bit voting weights. Voting games add them up in 128 bits.
    pub(crate) fn votes(&self) -> Result<Vec<u64>, VectorError> {
        self.each(|given| {
            let weight = u64::try_from(given.tokens()?);
            weight.map_err(|_| given.refused("a whole number below 2^64", RANGE_HINT))
        })
    }

    /// Reads a non-negative number as a float.
    pub(crate) fn amount(&self) -> Result<f64, VectorError> {
        Some(self.real()?)
            .filter(|amount| *amount >= 0.0)
            .ok_or_else(|| self.type_error("a number of at least 0"))
    }
}

fn first_unread_key<'v>(
    place: &str,
    value: &'v Value,
    asked: &BTreeSet<String>,
) -> Option<(String, &'v Value)> {
    let children: Vec<(String, &Value)> = match value {
        Value::Object(object) => {
            object.iter().map(|(key, value)| (format!("{place}.{key}"), value)).collect()
        }
        Value::Array(list) => {
            list.iter().enumerate().map(|(idx, value)| (format!("{place}[{idx}]"), value)).collect()
        }
        _ => return None,
    };
    children.into_iter().find_map(|(place, value)| {
        if asked.contains(&place) {
            first_unread_key(&place, value, asked)
        } else {
            Some((place, value))
        }
    })
}
