//! Changes to texts that keep their shape: TOML, JSON, tables and conditions are all values behind
//! keys, on lines.

use crate::engine::random::Choices;
use std::collections::BTreeMap;
use std::ops::Range;

/// What files write behind each key, and the sections that they have: material for other files.
pub struct Pool {
    values: BTreeMap<String, Vec<String>>,
    sections: Vec<String>,
}

impl Pool {
    /// All that stands in these texts.
    pub fn of<'t>(texts: impl Iterator<Item = &'t str>) -> Pool {
        let mut pool = Pool { values: BTreeMap::new(), sections: Vec::new() };
        for text in texts {
            for Value { key, place } in values(text) {
                pool.values.entry(key.to_owned()).or_default().push(text[place].to_owned());
            }
            pool.sections.extend(sections(text).into_iter().map(|place| text[place].to_owned()));
        }
        pool
    }
}

/// Numbers at which something ends: types, floats, what people write.
const NUMBERS: [&str; 32] = [
    "0",
    "1",
    "2",
    "3",
    "7",
    "40",
    "250",
    "1_000",
    "20000",
    "1000000",
    "0.5",
    "0.01",
    "0.999999",
    "1.5",
    "-1",
    "-0.0",
    "-0.5",
    "1e-300",
    "1e16",
    "1e308",
    "1e999",
    "nan",
    "inf",
    "-inf",
    "65536",
    "2147483648",
    "4294967295",
    "4294967296",
    "1000000000000000",
    "9223372036854775807",
    "9223372036854775808",
    "18446744073709551616",
];

/// Values of other kinds than expected, and texts that harm whoever prints or draws them.
const STRANGERS: [&str; 28] = [
    "true",
    "[]",
    "{}",
    "\"\"",
    "\" \"",
    "[[]]",
    "{ a = 1 }",
    "{ \"a\": null }",
    "null",
    "\"2/3\"",
    "\"1/0\"",
    "\"101 %\"",
    "\"-3 days\"",
    "\"1 day\"",
    "\"0 days\"",
    "\"10000000000000 years\"",
    "\"1e-9 hours\"",
    "\"5 per day\"",
    "\"1e300 per hour\"",
    "\"é\"",
    "\"Zoë Łęcka 😀\"",
    "\"\\u0007\\u001b[31mred\"",
    "\"\\u202e\\u0000\"",
    "\"=1+1\"",
    "\"a.b\"",
    "\"../..\"",
    "1979-05-27",
    "'it''s'",
];

const UNITS: [&str; 12] = [
    "hours",
    "days",
    "weeks",
    "months",
    "years",
    "day",
    "hour",
    "%",
    "per day",
    "per month",
    "seats",
    "per_seat",
];

/// Changes a text once or a few times. Two in three of the changed texts still say something that
/// may make sense.
pub fn mutate(c: &mut Choices, text: &str, pool: &Pool) -> String {
    let mut text = text.to_owned();
    let wild = c.chance(0.35);
    for _ in 0..[1, 1, 1, 2, 2, 3, 5][c.index(7)] {
        text = if wild && c.chance(0.6) { break_one(c, text, pool) } else { vary(c, text, pool) };
    }
    text
}

/// A change after which the text may well make sense.
fn vary(c: &mut Choices, text: String, pool: &Pool) -> String {
    match c.between(0, 9) {
        0..=4 => {
            let found = values(&text);
            let among: Vec<&Value> = found.iter().filter(|value| !value.key.is_empty()).collect();
            let Some(Value { key, place }) = c.one(&among) else { return number(c, text) };
            let others = pool.values.get(*key).map_or(&[][..], Vec::as_slice);
            let new = c.one(others).cloned().unwrap_or_default();
            replaced(&text, place.clone(), &new)
        }
        5..=7 => number(c, text),
        8 => {
            let found: Vec<Range<usize>> =
                UNITS.iter().flat_map(|unit| places(&text, unit)).collect();
            let Some(place) = c.one(&found).cloned() else { return text };
            let unit = c.pick(&UNITS);
            replaced(&text, place, unit)
        }
        _ => {
            let new = c.one(&pool.sections).cloned().unwrap_or_default();
            let at = c.one(&sections(&text)).map_or(text.len(), |section| section.start);
            replaced(&text, at..at, &new)
        }
    }
}

/// Another number in the place of one: near it, or where something ends.
fn number(c: &mut Choices, text: String) -> String {
    let found = numbers(&text);
    let Some(place) = c.one(&found).cloned() else { return text };
    let old = text[place.clone()].replace('_', "").parse::<f64>().unwrap_or(1.0);
    let new = match c.between(0, 5) {
        0 => (old + 1.0).to_string(),
        1 => (old - 1.0).to_string(),
        2 => (old * 10.0).to_string(),
        3 => (old / 2.0).to_string(),
        _ => c.pick(&NUMBERS).to_owned(),
    };
    replaced(&text, place, &new)
}

/// A change that nobody makes on purpose.
fn break_one(c: &mut Choices, text: String, pool: &Pool) -> String {
    let found = values(&text);
    let lines = lines(&text);
    let (Some(value), Some(line), Some(other)) =
        (c.one(&found), c.one(&lines).cloned(), c.one(&lines).cloned())
    else {
        return c.pick(&STRANGERS).to_owned();
    };
    let place = value.place.clone();
    match c.between(0, 13) {
        0..=2 => replaced(&text, place, c.pick(&STRANGERS)),
        3 => {
            let keys: Vec<&Vec<String>> = pool.values.values().collect();
            let new = c.one(&keys).and_then(|values| c.one(values)).cloned().unwrap_or_default();
            replaced(&text, place, &new)
        }
        4 => replaced(&text, line, ""),
        5 => replaced(&text, other.start..other.start, &text[line]),
        6 => {
            let keys: Vec<&String> = pool.values.keys().collect();
            let new = c.one(&keys).map_or("", |key| key);
            value.key_place(&text).map_or(text.clone(), |place| replaced(&text, place, new))
        }
        7 => {
            let (open, close) =
                [("[", "]"), ("{a=", "}"), ("{\"a\":", "}"), ("(", ")")][c.index(4)];
            let deep = 10_usize.pow(c.between(1, 5));
            let inner = text[place.clone()].to_owned();
            replaced(&text, place, &(open.repeat(deep) + &inner + &close.repeat(deep)))
        }
        8 => replaced(
            &text,
            place,
            &format!(
                "\"{}\"",
                ["x", "é", "9", " ", "\\n"][c.index(5)].repeat(10_usize.pow(c.between(2, 5)))
            ),
        ),
        9 => {
            let at = boundary(c, &text);
            text[..at].to_owned()
        }
        10 => {
            let at = boundary(c, &text);
            let stray = [
                "\0", "\u{1b}", "\u{7f}", "\"", "é", "\r", "\u{feff}", ",", "=", "\n", "\n\n", "#",
                "]", "}", ";", ".",
            ];
            replaced(&text, at..at, c.pick(&stray))
        }
        11 => text.replace('\n', c.pick(&["\r\n", "\r", "\n\n", " \n", ""])),
        12 => "\u{feff}".to_owned() + &text,
        _ => text.replace(',', c.pick(&[";", "\t", ", ", ",,", "\",\""])),
    }
}

/// A value and the key it stands behind; tables have no keys.
struct Value<'t> {
    key: &'t str,
    place: Range<usize>,
}

impl Value<'_> {
    fn key_place(&self, text: &str) -> Option<Range<usize>> {
        let start = text[..self.place.start].rfind(self.key).filter(|_| !self.key.is_empty())?;
        Some(start..start + self.key.len())
    }
}

/// Every word, quoted text and bracket with all that is in it, from left to right as they end.
fn values(text: &str) -> Vec<Value<'_>> {
    let mut found = Vec::new();
    let mut open = Vec::new();
    let mut key = "";
    let mut at = 0;
    while let Some(first) = text[at..].chars().next() {
        let start = at;
        at += first.len_utf8();
        match first {
            '#' => at = text[at..].find('\n').map_or(text.len(), |end| at + end),
            '[' | '{' => open.push((std::mem::take(&mut key), start)),
            ']' | '}' => {
                found.extend(open.pop().map(|(key, start)| Value { key, place: start..at }))
            }
            _ if first == '"' || in_word(first) => {
                at = if first == '"' {
                    quoted(text, at)
                } else {
                    text[at..].find(|c| !in_word(c)).map_or(text.len(), |end| at + end)
                };
                if text[at..].trim_start_matches(' ').starts_with(['=', ':']) {
                    key = text[start..at].trim_matches('"');
                    key = key.rsplit('.').next().unwrap_or(key);
                } else {
                    found.push(Value { key: std::mem::take(&mut key), place: start..at });
                }
            }
            _ => {}
        }
    }
    found
}

fn in_word(c: char) -> bool {
    c.is_alphanumeric() || "_-+.%/".contains(c)
}

/// Where a quoted text ends that began before `at`.
fn quoted(text: &str, at: usize) -> usize {
    let mut escaped = false;
    for (idx, c) in text[at..].char_indices() {
        match c {
            '"' if !escaped => return at + idx + 1,
            '\n' => return at + idx,
            _ => escaped = c == '\\' && !escaped,
        }
    }
    text.len()
}

/// Runs of digits, in quoted texts too, but not inside words.
fn numbers(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut at = 0;
    while let Some(start) = text[at..].find(|c: char| c.is_ascii_digit()).map(|start| at + start) {
        at = text[start..]
            .find(|c: char| !c.is_ascii_digit() && !"._".contains(c))
            .map_or(text.len(), |end| start + end);
        if !text[..start].ends_with(|c: char| c.is_alphanumeric() || c == '_') {
            found.push(start..at);
        }
    }
    found
}

fn places(text: &str, word: &str) -> Vec<Range<usize>> {
    text.match_indices(word).map(|(start, _)| start..start + word.len()).collect()
}

/// Lines with their ends.
fn lines(text: &str) -> Vec<Range<usize>> {
    let mut at = 0;
    let line = |line: &str| {
        at += line.len();
        at - line.len()..at
    };
    text.split_inclusive('\n').map(line).collect()
}

/// What stands between one `[header]` and the next.
fn sections(text: &str) -> Vec<Range<usize>> {
    let mut starts: Vec<usize> = lines(text)
        .into_iter()
        .map(|line| line.start)
        .filter(|at| text[*at..].starts_with('['))
        .collect();
    starts.push(text.len());
    starts.windows(2).map(|pair| pair[0]..pair[1]).collect()
}

fn boundary(c: &mut Choices, text: &str) -> usize {
    let at = c.index(text.len() + 1);
    (0..=at).rev().find(|at| text.is_char_boundary(*at)).unwrap_or(0)
}

fn replaced(text: &str, place: Range<usize>, new: &str) -> String {
    format!("{}{new}{}", &text[..place.start], &text[place.end..])
}

#[test]
fn values_are_found_with_their_keys() {
    let told = |text| {
        values(text)
            .iter()
            .map(|value| format!("{}: {}", value.key, &text[value.place.clone()]))
            .collect::<Vec<_>>()
    };
    for (text, expected) in [
        ("a.b = 3 # no = 1", vec!["b: 3"]),
        (
            "route = [{ name = \"x y\", n = 1 }]",
            vec![
                "name: \"x y\"",
                "n: 1",
                ": { name = \"x y\", n = 1 }",
                "route: [{ name = \"x y\", n = 1 }]",
            ],
        ),
        ("{\"a\": \"b\", \"c\": 5%}", vec!["a: \"b\"", "c: 5%", ": {\"a\": \"b\", \"c\": 5%}"]),
        ("Ada,30\nBo,", vec![": Ada", ": 30", ": Bo"]),
    ] {
        assert_eq!(told(text), expected);
    }
}
