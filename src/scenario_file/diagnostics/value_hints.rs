//! Rewrites a refused value for the key that it was written for, so that the hint keeps its
//! meaning.

use super::bylaw_wording::{self, Share};
use super::error_messages::list;
use super::key_examples::{Presence, example, presence};
use super::shape::Shape;
use crate::ambiguous_numbers::has_two_meanings;
use crate::settings::calendar::MONTHS;
use folkmoot_base::units::Ratio;
use folkmoot_base::written::{Length, Rate};
use toml::de::DeValue;

/// Keys of one table that set the same threshold: as a share, and as a number.
const SHARE_AND_NUMBER: [(&str, &str); 5] = [
    ("participation", "participation_weight"),
    ("for", "for_weight"),
    ("share", "members"),
    ("weight", "seats"),
    ("weight", "votes"),
];

/// Keys whose lengths of time are more often months or years than days.
const LONG_TIMES: [&str; 5] = ["term", "horizon", "every", "returns_after", "bars_for"];

/// The largest number in place of a share that is more likely to count members than percent.
const MAX_HEADCOUNT: u64 = 20;

/// The longest value, in bytes, that a hint repeats.
const MAX_REPEATED_BYTES: usize = 100;

/// Returns what to write in place of the value at a path; `None` if its meaning is not clear.
pub(crate) fn value_hint(path: &[&str], value: &DeValue) -> Option<String> {
    let (key, table) = path.split_last()?;
    let shape = Shape::at(path);
    let table = Shape::at(table);
    let text = text_of(value).unwrap_or_default();

    if *key == "pledge" && value.is_array() && table.has("members") {
        let form = "members = [{ name = ..., pledge = ... }]";
        return Some(format!("for a pledge of each member, write `{form}`, or name a `table`"));
    }
    // An option is a table with one key, unlike a table of settings.
    let is_option = shape.has(&text) && shape.required_keys().is_none_or(|all| all == [&*text]);
    if value.is_str() && is_option && !shape.words().contains(&text.as_str()) {
        return Some(option_with_value_hint(path, &text));
    }

    let other_key = share_or_number_hint(key, &table, &text);
    if let Some(hint) = other_key.or_else(|| other_key_hint(key, &table, &text)) {
        return Some(hint);
    }
    if let Some(rewritten) = rewritten(key, &shape, value) {
        if Some(&rewritten) == as_toml(value).as_ref() {
            return None;
        }
        let is_element = table.is_list();
        let line = if is_element { rewritten } else { format!("{key} = {rewritten}") };
        return Some(format!("write `{line}`"));
    }

    if bylaw_wording::flag(&text) == Some(false)
        && shape.words().is_empty()
        && presence(path) == Some(Presence::Optional)
    {
        return Some(format!("for none, leave `{key}` out"));
    }
    other_quantity_hint(key, &shape, value)
}

/// Returns how to write an option that takes a value, and was written as a word alone.
fn option_with_value_hint(path: &[&str], option: &str) -> String {
    let value = match option {
        "escalate" => quoted("NAME OF A STEP"),
        "self_deal" => "{ share_of_pool = \"5%\", every = \"60 days\" }".to_owned(),
        _ => match Shape::at(&[path, &[option]].concat()).required_keys() {
            Some(keys) if keys.is_empty() => "{}".to_owned(),
            Some(keys) => format!("{{ {} = ... }}", keys.join(" = ..., ")),
            None => "...".to_owned(),
        },
    };
    format!("`{option}` takes a value: write `{{ {option} = {value} }}`")
}

/// Returns how the value at a path is written, where the schema tells more than an example would.
pub(crate) fn form_hint(path: &[&str]) -> Option<String> {
    let key = path.last()?;
    let shape = Shape::at(path);
    if example(path).is_some() || !shape.placeholders().is_empty() || shape.is_list() {
        return None;
    }

    if !shape.is_table() && !shape.words().is_empty() {
        let words: Vec<String> = shape.words().into_iter().map(quoted).collect();
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        return Some(format!("write {}", list(&words)));
    }

    let required = shape.required_keys()?;
    if required.is_empty() {
        return Some(format!("write its keys in braces: {}", list(&shape.keys())));
    }
    let entries: Vec<String> = required.iter().map(|key| format!("{key} = ...")).collect();
    let table = entries.join(", ");
    Some(format!("write `{key} = {{ {table} }}`; `folkmoot rules {key}` describes these keys"))
}

/// Rewrites a value as TOML in the form that a key of this shape takes, which may leave it
/// unchanged; `None` if no such form is found.
pub(crate) fn rewritten(key: &str, shape: &Shape, value: &DeValue) -> Option<String> {
    let written = as_toml(value)?;
    if let Some(text) = text_of(value) {
        if let Some(word) = shape.words().iter().find(|word| word.eq_ignore_ascii_case(&text)) {
            return Some(quoted(word));
        }

        let quantities: Vec<String> =
            shape.placeholders().iter().filter_map(|it| quantity(it, shape, value)).collect();
        if quantities.contains(&written) {
            return Some(written);
        }
        if let Some(found) = quantities.into_iter().next().or_else(|| table_of(key, shape, &text)) {
            return Some(found);
        }

        // A misspelt option or a yes would otherwise pass for a name in a list or a table.
        if !shape.words().is_empty() || bylaw_wording::flag(&text).is_some() {
            return None;
        }
    }

    if shape.is_list() {
        if value.is_array() {
            return Some(written);
        }
        return Some(format!("[{}]", rewritten(key, &shape.element(), value)?));
    }

    // A value alone stands for the one key that the table cannot do without.
    let main = match shape.required_keys()?[..] {
        [only] => only,
        [] if shape.has("every") && !shape.has("amount") => "every",
        [] if key == "treasury" => "balance",
        _ => return None,
    };
    Some(format!("{{ {main} = {} }}", rewritten(main, &shape.key(main), value)?))
}

/// Rewrites a scalar value in the form of a placeholder such as `SHARE` or `TIME`, if it can be
/// read as one.
fn quantity(placeholder: &str, shape: &Shape, value: &DeValue) -> Option<String> {
    let text = text_of(value)?;
    let is_number = text.parse::<f64>().is_ok_and(f64::is_finite);
    match placeholder {
        "TEXT" if value.is_str() => Some(quoted(&text)),
        "FLAG" => {
            let digit = ["0", "1"].iter().position(|digit| *digit == text).map(|at| at == 1);
            bylaw_wording::flag(&text).or(digit).map(|flag| flag.to_string())
        }
        "NUMBER" | "RATE" if is_number && !value.is_str() => Some(text),
        "NUMBER" if is_number && !has_two_meanings(&text) => Some(text),
        "NUMBER" | "COUNT" => bylaw_wording::count(&text).map(|count| count.to_string()),
        // A sign before a share is refused only where the key's own message says why.
        "SHARE" if text.starts_with(['>', '≥']) => Some(quoted(&text)),
        "SHARE" if !value.is_str() => bylaw_wording::share(&text).and(Some(text)),
        "SHARE" => share_for(shape, bylaw_wording::share(&text)?),
        "TIME" if Length::parse(&text).is_some() => Some(quoted(&text)),
        "TIME" => bylaw_wording::length(&text).map(|length| quoted(&length)),
        "RATE" if Rate::parse(&text).is_some() => Some(quoted(&text)),
        "RATE" => bylaw_wording::rate(&text).map(|rate| quoted(&rate)),
        _ => None,
    }
}

fn share_for(shape: &Shape, Share { ratio, is_strict }: Share) -> Option<String> {
    if !is_strict {
        return Some(format!("\"{ratio}\""));
    }
    shape.is_threshold().then(|| format!("\"> {ratio}\""))
}

/// Returns the table that a single value stands for: a majority, a threshold or a regular payment.
fn table_of(key: &str, shape: &Shape, text: &str) -> Option<String> {
    if key == "majority" && shape.has("at_least") {
        return majority(text);
    }

    if shape.has("amount") && shape.has("every") {
        let (amount, every) = bylaw_wording::frequency(text)?;
        return Some(format!("{{ amount = {amount}, every = \"{every}\" }}"));
    }

    let (share_key, number_key) = threshold_keys(shape)?;
    if let Some(count) = bylaw_wording::count(text) {
        return Some(format!("{{ {number_key} = {count} }}"));
    }
    let share = share_for(&shape.key(share_key), bylaw_wording::share(text)?)?;
    Some(format!("{{ {share_key} = {share} }}"))
}

fn majority(text: &str) -> Option<String> {
    let text = text.to_lowercase();
    let is_percent = text.parse::<f64>().is_ok_and(|number| number >= 50.0);
    let Share { ratio, is_strict } =
        bylaw_wording::share(&if is_percent { format!("{text}%") } else { text.clone() })?;

    let base = majority_base(&text);
    let lets_tie_pass =
        ["least", "less than", "or more", "=", "≥"].iter().any(|it| text.contains(it));
    if base.is_empty() && ratio == Ratio::HALF && !lets_tie_pass {
        return Some(quoted("half"));
    }
    let comparison = if is_strict { "above" } else { "at_least" };
    Some(format!("{{ {comparison}{base} = \"{ratio}\" }}"))
}

/// Returns the ending of a majority's key that says of whom it is a share.
fn majority_base(text: &str) -> &'static str {
    let words: Vec<&str> = text.split(|sign: char| !sign.is_alphabetic()).collect();
    let says = |any: &[&str]| any.iter().any(|word| words.contains(word));

    // "Voting members" have the right to vote, and "members voting" use it.
    let counts_votes = says(&["cast", "ballots", "votes"])
        || ["voting", "who vote"].iter().any(|end| text.trim_end().ends_with(end));
    let counts_seats = text.contains(" of ") && bylaw_wording::count(text).is_some();

    if counts_votes {
        ""
    } else if says(&["present", "attendance", "attending"]) {
        "_of_cast"
    } else if counts_seats
        || says(&["absolute", "all", "every", "entire", "members", "directors", "board"])
    {
        "_of_all"
    } else {
        ""
    }
}

/// Returns the keys by which a table sets its threshold as a share, and as a number.
fn threshold_keys(table: &Shape) -> Option<(&'static str, &'static str)> {
    SHARE_AND_NUMBER.into_iter().find(|(share, number)| has_pair(table, share, number))
}

fn has_pair(table: &Shape, share_key: &str, number_key: &str) -> bool {
    table.key(share_key).takes("SHARE") && table.has(number_key)
}

/// Returns the hint for a threshold that was given as a number where it may be a share, or the
/// reverse.
fn share_or_number_hint(key: &str, table: &Shape, text: &str) -> Option<String> {
    let count = bylaw_wording::count(text).filter(|count| *count > 1);
    let is_bare = text.trim().parse::<u64>().is_ok();
    let both = |count: u64, as_number: String, as_share: String| {
        if !is_bare || count > 100 {
            return format!("write `{as_number}`");
        }
        format!(
            "for {count} members or votes, write `{as_number}`; for {count} percent, `{as_share}`"
        )
    };

    if let Some((share_key, number_key)) = threshold_keys(&table.key(key)) {
        let count = count?;
        let as_number = format!("{key} = {{ {number_key} = {count} }}");
        let as_share = format!("{key} = {{ {share_key} = \"{count}%\" }}");
        return Some(both(count, as_number, as_share));
    }

    let is_ours = |&(share, number): &(&str, &str)| {
        [share, number].contains(&key) && has_pair(table, share, number)
    };
    let (share_key, number_key) = SHARE_AND_NUMBER.into_iter().find(is_ours)?;
    if key == share_key {
        let count = count?;
        let as_share = format!("{share_key} = \"{count}%\"");
        return Some(both(count, format!("{number_key} = {count}"), as_share));
    }
    if bylaw_wording::count(text).is_some() {
        return None;
    }
    let share = share_for(&table.key(share_key), bylaw_wording::share(text)?)?;
    Some(format!("for a share, write `{share_key} = {share}` in place of `{key}`"))
}

/// Returns the hint for a value that another key of the same table takes.
fn other_key_hint(key: &str, table: &Shape, text: &str) -> Option<String> {
    if ["members", "seats"].contains(&key) && table.key(key).is_list() && table.has("count") {
        let count = bylaw_wording::count(text)?;
        return Some(format!("for the size of the group, write `count = {count}`"));
    }

    if key == "pledge" && table.has("dues") && text.contains(" per ") {
        let form = "dues = { amount = ..., every = ... }";
        return Some(format!("a pledge is paid once; for a regular payment, write `{form}`"));
    }

    let (month, _) = MONTHS.iter().find(|(month, _)| month.eq_ignore_ascii_case(text))?;
    (key == "every" && table.has("months"))
        .then(|| format!("write `months = [\"{month}\"]` in place of `{key}`"))
}

/// Returns the hint for a number that lacks its unit, or has one that the key does not take.
fn other_quantity_hint(key: &str, shape: &Shape, value: &DeValue) -> Option<String> {
    let text = text_of(value)?;
    let Some(count) = bylaw_wording::count(&text) else {
        let is_share = text.parse::<f64>().is_err() && bylaw_wording::share(&text).is_some();
        return (is_share && shape.takes("COUNT"))
            .then(|| format!("`{key}` takes a number and no share: write how many that is"));
    };

    if shape.takes("TIME") && LONG_TIMES.contains(&key) {
        let [years, months, days] =
            ["year", "month", "day"].map(|unit| folkmoot_base::format::with_noun(count, unit));
        return Some(format!("write the unit too: `\"{years}\"`, `\"{months}\"` or `\"{days}\"`"));
    }

    let counts_members = shape.is_threshold() || ["attendance", "turnout"].contains(&key);
    (counts_members && (2..=MAX_HEADCOUNT).contains(&count)).then(|| {
        format!(
            "for {count} of N members, write `\"{count}/N\"`; for {count} percent, `\"{count}%\"`"
        )
    })
}

/// Returns a single value without its quotes.
fn text_of(value: &DeValue) -> Option<String> {
    let text = match value {
        DeValue::String(text) => text.to_string(),
        DeValue::Integer(number) => number.to_string(),
        DeValue::Float(number) => number.as_str().to_owned(),
        DeValue::Boolean(flag) => flag.to_string(),
        DeValue::Datetime(_) | DeValue::Array(_) | DeValue::Table(_) => return None,
    };
    (text.len() <= MAX_REPEATED_BYTES).then_some(text)
}

/// Returns a single value, or a short list of them, in TOML.
pub(crate) fn as_toml(value: &DeValue) -> Option<String> {
    match value {
        DeValue::String(_) => Some(quoted(&text_of(value)?)),
        DeValue::Array(all) if all.len() <= 10 => {
            let all: Option<Vec<String>> = all.iter().map(|it| as_toml(it.get_ref())).collect();
            Some(format!("[{}]", all?.join(", ")))
        }
        _ => text_of(value),
    }
}

/// Quotes a text as a one-line TOML string, by using JSON's escaping.
pub(crate) fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}
