//! Deserialises a node of the document tree.
//!
//! The deserialiser of `toml` has four kinds of map, so every struct of the file format would be
//! compiled four times. This one has one kind, and borrows the tree. It gives the same messages.

use serde::de::value::StrDeserializer;
use serde::de::{self, DeserializeOwned, DeserializeSeed, Error as _, Visitor};
use std::fmt::Display;
use std::ops::Range;
use toml::Spanned;
use toml::de::{DeString, DeTable, DeValue};

type Node<'t> = Spanned<DeValue<'t>>;

/// Reads a value from a node.
pub(crate) fn from_node<T: DeserializeOwned>(node: &Node) -> Result<T, Error> {
    T::deserialize(NodeDeserializer(node))
}

/// A deserialisation error, with the span of the innermost node that is known.
#[derive(Debug, thiserror::Error)]
#[error("{message}")]
pub(crate) struct Error {
    pub message: String,
    pub span: Option<Range<usize>>,
}

impl Error {
    fn with_default_span(self, span: Range<usize>) -> Error {
        Error { span: self.span.or(Some(span)), ..self }
    }
}

impl de::Error for Error {
    fn custom<T: Display>(message: T) -> Error {
        Error { message: message.to_string(), span: None }
    }
}

#[derive(Clone, Copy)]
struct NodeDeserializer<'n, 't>(&'n Node<'t>);

impl NodeDeserializer<'_, '_> {
    fn error(self, message: impl Display) -> Error {
        Error::custom(message).with_default_span(self.0.span())
    }

    fn located<T>(self, result: Result<T, Error>) -> Result<T, Error> {
        result.map_err(|error| error.with_default_span(self.0.span()))
    }

    /// Serde has no dates: one is passed as the table with one entry that it serialises to.
    fn date_as_table(self, date: &toml::value::Datetime) -> DeTable<'static> {
        let table = serde_json::to_value(date).expect("a date can be serialised");
        let entry = |key: &String| {
            let text = DeValue::String(date.to_string().into());
            (Spanned::new(self.0.span(), key.clone().into()), Spanned::new(self.0.span(), text))
        };
        table.as_object().into_iter().flat_map(|table| table.keys()).map(entry).collect()
    }
}

impl<'de> de::Deserializer<'de> for NodeDeserializer<'_, '_> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.located(match self.0.get_ref() {
            DeValue::String(text) => visitor.visit_str(text),
            DeValue::Boolean(value) => visitor.visit_bool(*value),
            DeValue::Integer(number) => {
                match integer(number).map_err(|error| error.with_default_span(self.0.span()))? {
                    Integer::Signed(number) => visitor.visit_i64(number),
                    Integer::Unsigned(number) => visitor.visit_u64(number),
                    Integer::Wide(number) => visitor.visit_i128(number),
                    Integer::WideUnsigned(number) => visitor.visit_u128(number),
                }
            }
            DeValue::Float(number) => match float(number.as_str()) {
                Some(number) => visitor.visit_f64(number),
                None => Err(Error::custom("floating-point number overflowed")),
            },
            DeValue::Array(list) => visitor.visit_seq(Elements(list.iter())),
            DeValue::Table(table) => visitor.visit_map(Entries::of(table)),
            DeValue::Datetime(date) => visitor.visit_map(Entries::of(&self.date_as_table(date))),
        })
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.located(visitor.visit_some(self))
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value, Error> {
        self.located(visitor.visit_newtype_struct(self))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        self.located(match self.0.get_ref() {
            DeValue::String(word) => visitor.visit_enum(StrDeserializer::new(word)),
            DeValue::Table(table) => match (table.iter().next(), table.len()) {
                (Some((key, value)), 1) => visitor.visit_enum(Variant(key, value)),
                (None, _) => Err(Error::custom("wanted exactly 1 element, found 0 elements")),
                _ => Err(Error::custom("wanted exactly 1 element, more than 1 element")),
            },
            _ => Err(Error::custom("wanted string or table")),
        })
    }

    serde::forward_to_deserialize_any! {
        bool u8 u16 u32 u64 u128 i8 i16 i32 i64 i128 f32 f64 char str string seq bytes byte_buf map
        unit ignored_any unit_struct tuple_struct tuple identifier struct
    }
}

/// An integer in the first of these types that holds it.
enum Integer {
    Signed(i64),
    Unsigned(u64),
    Wide(i128),
    WideUnsigned(u128),
}

fn integer(number: &toml::de::DeInteger) -> Result<Integer, Error> {
    let digits = number.as_str();
    let radix = number.radix();
    i64::from_str_radix(digits, radix)
        .map(Integer::Signed)
        .or_else(|_| u64::from_str_radix(digits, radix).map(Integer::Unsigned))
        .or_else(|_| i128::from_str_radix(digits, radix).map(Integer::Wide))
        .or_else(|_| u128::from_str_radix(digits, radix).map(Integer::WideUnsigned))
        .map_err(|_| Error::custom("integer number overflowed"))
}

/// Parses a float; `None` if it overflows. Infinity must be written as `inf`.
fn float(text: &str) -> Option<f64> {
    text.parse().ok().filter(|number: &f64| !number.is_infinite() || text.contains("inf"))
}

type Key<'t> = Spanned<DeString<'t>>;

fn read_key<'de, S: DeserializeSeed<'de>>(seed: S, key: &Key) -> Result<S::Value, Error> {
    seed.deserialize(StrDeserializer::<Error>::new(key.get_ref()))
        .map_err(|error| error.with_default_span(key.span()))
}

struct Elements<'n, 't>(std::slice::Iter<'n, Node<'t>>);

impl<'de> de::SeqAccess<'de> for Elements<'_, '_> {
    type Error = Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, Error> {
        let Some(node) = self.0.next() else { return Ok(None) };
        seed.deserialize(NodeDeserializer(node)).map(Some)
    }
}

struct Entries<'n, 't> {
    rest: toml::map::Iter<'n, Key<'t>, Node<'t>>,
    value: Option<NodeDeserializer<'n, 't>>,
}

impl<'n, 't> Entries<'n, 't> {
    fn of(table: &'n DeTable<'t>) -> Self {
        Entries { rest: table.iter(), value: None }
    }
}

impl<'de> de::MapAccess<'de> for Entries<'_, '_> {
    type Error = Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, Error> {
        let Some((key, value)) = self.rest.next() else { return Ok(None) };
        self.value = Some(NodeDeserializer(value));
        read_key(seed, key).map(Some)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, Error> {
        let value = self.value.take().expect("a key is read before its value");
        value.located(seed.deserialize(value))
    }
}

/// A variant that is written as a table with one entry.
struct Variant<'n, 't>(&'n Key<'t>, &'n Node<'t>);

impl<'de, 'n, 't> de::EnumAccess<'de> for Variant<'n, 't> {
    type Error = Error;
    type Variant = NodeDeserializer<'n, 't>;

    fn variant_seed<S: DeserializeSeed<'de>>(
        self,
        seed: S,
    ) -> Result<(S::Value, Self::Variant), Error> {
        Ok((read_key(seed, self.0)?, NodeDeserializer(self.1)))
    }
}

impl<'de> de::VariantAccess<'de> for NodeDeserializer<'_, '_> {
    type Error = Error;

    fn unit_variant(self) -> Result<(), Error> {
        match self.0.get_ref() {
            DeValue::Array(list) if list.is_empty() => Ok(()),
            DeValue::Table(table) if table.is_empty() => Ok(()),
            DeValue::Array(_) => Err(self.error("expected empty array")),
            DeValue::Table(_) => Err(self.error("expected empty table")),
            other => Err(self.error(format!("expected table, found {}", other.type_str()))),
        }
    }

    fn newtype_variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<S::Value, Error> {
        seed.deserialize(self)
    }

    fn tuple_variant<V: Visitor<'de>>(self, length: usize, visitor: V) -> Result<V::Value, Error> {
        match self.0.get_ref() {
            DeValue::Array(list) if list.len() == length => {
                visitor.visit_seq(Elements(list.iter()))
            }
            DeValue::Array(_) | DeValue::Table(_) => {
                Err(self.error(format!("expected tuple with length {length}")))
            }
            other => Err(self.error(format!("expected table, found {}", other.type_str()))),
        }
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        refuse_unknown_keys(self.0, fields)?;
        de::Deserializer::deserialize_any(self, visitor)
    }
}

fn refuse_unknown_keys(node: &Node, fields: &[&str]) -> Result<(), Error> {
    let keys = node.get_ref().as_table().into_iter().flat_map(DeTable::keys);
    let unknown: Vec<_> = keys.filter(|key| !fields.contains(&key.get_ref().as_ref())).collect();
    let Some(first) = unknown.first() else { return Ok(()) };
    let names = unknown.iter().map(|key| key.get_ref().as_ref()).collect::<Vec<_>>().join(", ");
    let message =
        format!("unexpected keys in table: {names}, available keys: {}", fields.join(", "));
    Err(Error { message, span: Some(first.span()) })
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde::Deserialize;
    use toml::de::ValueDeserializer;

    #[derive(Debug, Deserialize, PartialEq)]
    #[serde(rename_all = "snake_case")]
    enum Form {
        Unit,
        Newtype(Option<u8>),
        Tuple(f64, bool),
        Struct { names: Vec<String>, date: Option<toml::value::Datetime> },
        Any(toml::Value),
    }

    #[test]
    fn values_messages_and_places_are_those_of_toml() {
        let forms = ["unit", "newtype", "tuple", "struct", "any", "other"];
        let values = [
            "'unit'",
            "'newtype'",
            "true",
            "7",
            "-1",
            "0xff",
            "18446744073709551615",
            "99999999999999999999",
            "9999999999999999999999999999999999999999",
            "0.5",
            "-inf",
            "1e999",
            "2026-01-31",
            "[]",
            "[1, true]",
            "[1, 2]",
            "[['a'], 2026-01-31]",
            "{}",
            "{ names = ['a', 1] }",
            "{ names = [], date = 2026-01-31 }",
            "{ names = [], one = 1, other = 2 }",
        ];

        let wrapped = forms.iter().flat_map(|form| values.map(|it| format!("{{ {form} = {it} }}")));
        // `toml` also takes a table with the keys `0` and `1` for a tuple.
        let is_compared = |text: &String| !text.starts_with("{ tuple = { ");
        for text in values.map(String::from).into_iter().chain(wrapped).filter(is_compared) {
            let node = DeValue::parse(&text).expect("the text is TOML");
            let ours = from_node::<Form>(&node).map_err(|error| (error.message, error.span));
            let theirs = Form::deserialize(ValueDeserializer::from(node))
                .map_err(|error| (error.message().to_owned(), error.span()));
            assert_eq!(ours, theirs, "{text}");
        }
    }
}
