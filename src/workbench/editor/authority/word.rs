//! Parses and formats the decision rules in the cells of "Who decides what?", such as "two sign",
//! and recognises them in a scenario's stages.

use super::shares::{read_seats_of, read_share, share_in_words};
use super::values::{USUAL_PERIOD, in_lower_case, read_count, read_time};
use crate::edit::Tree;
use folkmoot_base::text::count;
use folkmoot_engine::scenario::MECHANISMS;
use std::fmt;

pub(super) const ALLOWED_WORDS: &str = "\u{2018}one signs\u{2019}, \u{2018}two sign\u{2019} or another \
    number, \u{2018}majority\u{2019}, a larger share of the votes such as \u{2018}two thirds\u{2019}, \
    \u{2018}two thirds of all\u{2019}, \u{2018}all agree\u{2019}, \
    \u{2018}two can object\u{2019}, \u{2018}advises\u{2019}, \u{2018}decides alone\u{2019} or nothing";

/// The objection windows that the menu offers for a cell that already holds an objection rule.
const WINDOWS: [&str; 4] = ["3 days", USUAL_PERIOD, "14 days", "30 days"];

pub(super) const RECUSAL: &str = "not one\u{2019}s own request";

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Word {
    pub rule: Rule,
    /// Whether the proposer is excluded from the decision.
    pub recuses: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Rule {
    Sign(u32),
    Majority,
    Share(Threshold),
    AllAgree,
    /// This many objections stop a request. The second value is the objection window that the cell
    /// states, if any, such as `14 days`.
    Object(u32, Option<String>),
    Advises,
    Alone,
    /// A rule that no word of the tables can express, shown as "see Details". Holds the stage's
    /// name, or an empty string if the rule was parsed from typed text.
    Other(String),
}

/// The share of votes that a request needs.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Threshold {
    /// The share as a scenario writes it, such as `2/3` or `60%`.
    pub share: String,
    /// Whether the votes must exceed the share, and not only reach it.
    is_strict: bool,
    /// Whether the share is of all members, and not of the votes cast.
    is_of_all: bool,
}

impl Threshold {
    /// Returns the threshold's key under `vote.majority`, such as `at_least_of_all`.
    pub(super) fn key(&self) -> String {
        let start = if self.is_strict { "above" } else { "at_least" };
        format!("{start}{}", if self.is_of_all { "_of_all" } else { "" })
    }

    fn of_table(majority: &Tree) -> Option<Rule> {
        let [(key, share)] = majority.entries() else { return None };
        let (start, end) =
            key.strip_suffix("_of_all").map_or((key.as_str(), ""), |it| (it, " of all"));
        match start {
            "at_least" => Threshold::read(&format!("{}{end}", share.plain())),
            "above" => Threshold::read(&format!("more than {}{end}", share.plain())),
            _ => None,
        }
    }

    fn read(text: &str) -> Option<Rule> {
        let text = text.trim_end_matches(" members").trim_start_matches("at least ");
        let of_all = text.strip_suffix(" of all");
        let text = match of_all.unwrap_or(text) {
            "majority" | "a majority" | "simple majority" => "more than half",
            other => other,
        };
        let strict = text.strip_prefix("more than ");
        let share = read_share(strict.unwrap_or(text))?;

        // A bare 1 could mean one signature as well as everybody.
        if text == "1" || share.value < 0.5 || share.value <= 0.5 && strict.is_none() {
            return None;
        }
        if share.value <= 0.5 && of_all.is_none() {
            return Some(Rule::Majority);
        }
        Some(Rule::Share(Threshold {
            share: share.toml,
            is_strict: strict.is_some(),
            is_of_all: of_all.is_some(),
        }))
    }
}

impl fmt::Display for Threshold {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let end = if self.is_of_all { " of all" } else { "" };
        match self.share.as_str() {
            "50%" => write!(out, "majority{end}"),
            share if self.is_strict => write!(out, "more than {}{end}", share_in_words(share)),
            share => write!(out, "{}{end}", share_in_words(share)),
        }
    }
}

impl Rule {
    /// Returns the rules that a cell's menu offers for a body of `n_seats` seats, given the cell's
    /// `present` rule.
    pub(super) fn offered(n_seats: u32, present: Option<&Rule>) -> Vec<Rule> {
        let signatures = (1..=n_seats.min(4)).map(Rule::Sign);
        let shares =
            ["2/3", "3/4", "majority of all", "2/3 of all"].into_iter().filter_map(Threshold::read);
        let window =
            if let Some(Rule::Object(_, window)) = present { window.clone() } else { None };
        let mut objections: Vec<Rule> =
            (1..=n_seats.min(3)).map(|n| Rule::Object(n, window.clone())).collect();
        if let Some(Rule::Object(n, _)) = present {
            let others = WINDOWS
                .into_iter()
                .filter(|time| *time != window.as_deref().unwrap_or(USUAL_PERIOD));
            objections.extend(others.map(|time| Rule::Object(*n, Some(time.to_owned()))));
        }

        let mut rules: Vec<Rule> = signatures.collect();
        rules.push(Rule::Majority);
        rules.extend(shares);
        rules.push(Rule::AllAgree);
        rules.extend(objections);
        rules.push(Rule::Advises);
        rules
    }

    /// Returns the scenario key of the rule's mechanism, such as `vote`; empty for `Other`.
    pub(super) fn mechanism(&self) -> &'static str {
        match self {
            Rule::Sign(_) => "council",
            Rule::Majority | Rule::Share(_) | Rule::Advises => "vote",
            Rule::AllAgree => "consent",
            Rule::Object(..) => "optimistic",
            Rule::Alone => "executive",
            Rule::Other(_) => "",
        }
    }

    fn read(text: &str) -> Option<Rule> {
        match text {
            "all agree" | "unanimous" | "consent" => return Some(Rule::AllAgree),
            "advises" | "advise" => return Some(Rule::Advises),
            "decides alone" => return Some(Rule::Alone),
            "see details" => return Some(Rule::Other(String::new())),
            _ => {}
        }

        if let Some((number, rest)) = text.split_once(" can object") {
            let window = if rest.is_empty() {
                None
            } else {
                Some(read_time(rest.strip_prefix(" within ")?)?)
            };
            return Some(Rule::Object(read_count(number)?, window));
        }
        if let Some((number, "sign" | "signs" | "signature" | "signatures")) = text.rsplit_once(' ')
        {
            return read_count(number).map(Rule::Sign);
        }

        // `4 of 6` counts seats, however many of them vote.
        match read_seats_of(text.trim_start_matches("at least ").trim_end_matches(" members")) {
            Some(fraction) => Threshold::read(&format!("{fraction} of all")),
            None => Threshold::read(text),
        }
    }

    fn of_stage(stage: &Tree) -> Option<Rule> {
        let (key, rule) = mechanism_of(stage)?;
        let number = |path: &str| rule.text_at(path)?.parse().ok();

        if stage.has("optional") || stage.text_at("on_pass").is_some_and(|it| it != "continue") {
            return None;
        }
        if stage.text_at("on_block") == Some("continue") {
            return Some(Rule::Advises);
        }

        match key {
            "council" if stage.text_at("at") == Some("meeting") => None,
            "council" if !rule.has("committees") && !rule.has("vetoes") => {
                number("approvals").map(Rule::Sign)
            }
            "consent" if !rule.has("blocked_by") => Some(Rule::AllAgree),
            "optimistic" => Some(Rule::Object(number("objections.seats")?, window_of(stage))),
            "executive" => Some(Rule::Alone),
            "vote" if rule.child("majority").is_none_or(|it| it.plain() == "half") => {
                Some(Rule::Majority)
            }
            "vote" => Threshold::of_table(rule.child("majority")?),
            _ => None,
        }
    }
}

impl fmt::Display for Rule {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Rule::Sign(1) => write!(out, "one signs"),
            Rule::Sign(n) => write!(out, "{} sign", count(*n)),
            Rule::Majority => write!(out, "majority"),
            Rule::Share(threshold) => threshold.fmt(out),
            Rule::AllAgree => write!(out, "all agree"),
            Rule::Object(n, None) => write!(out, "{} can object", count(*n)),
            Rule::Object(n, Some(window)) => {
                write!(out, "{} can object within {window}", count(*n))
            }
            Rule::Advises => write!(out, "advises"),
            Rule::Alone => write!(out, "decides alone"),
            Rule::Other(_) => write!(out, "see Details"),
        }
    }
}

impl Word {
    /// Parses a filled cell; `None` if its text names no known rule.
    pub(super) fn read(typed: &str) -> Option<Word> {
        let text = in_lower_case(typed).replace('\'', "\u{2019}");
        let rule = text.strip_suffix(RECUSAL).map(|rest| rest.trim_end_matches([',', ';', ' ']));
        Some(Word { rule: Rule::read(rule.unwrap_or(&text))?, recuses: rule.is_some() })
    }

    pub(super) fn of_stage(stage: &Tree) -> Word {
        let recuses = stage.text_at("recuse") == Some("proposer");
        match Rule::of_stage(stage) {
            Some(rule) => Word { rule, recuses },
            None => {
                let name = stage.name().unwrap_or_default().to_owned();
                Word { rule: Rule::Other(name), recuses: false }
            }
        }
    }

    /// Copies the objection window from the cell's `earlier` rule, if this is an objection rule
    /// that names no window. A window of `USUAL_PERIOD` becomes `None`.
    pub(super) fn with_window_of(mut self, earlier: Option<&Word>) -> Word {
        if let Rule::Object(_, window) = &mut self.rule {
            if let (None, Some(Rule::Object(_, kept))) = (&window, earlier.map(|word| &word.rule)) {
                window.clone_from(kept);
            }
            window.take_if(|time| time == USUAL_PERIOD);
        }
        self
    }

    /// Returns the text of the word with its objection window, even if that is the usual one.
    pub(super) fn in_full(&self) -> String {
        let mut word = self.clone();
        if let Rule::Object(_, window) = &mut word.rule {
            window.get_or_insert_with(|| USUAL_PERIOD.to_owned());
        }
        word.to_string()
    }

    pub(super) fn is_fixed(&self) -> bool {
        matches!(self.rule, Rule::Other(_))
    }
}

impl fmt::Display for Word {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        if self.recuses { write!(out, "{}, {RECUSAL}", self.rule) } else { self.rule.fmt(out) }
    }
}

/// Returns a stage's objection window as text. Returns `None` if the stage has none, or the window
/// is `USUAL_PERIOD` or cannot be written in a cell.
pub(super) fn window_of(stage: &Tree) -> Option<String> {
    read_time(stage.text_at("optimistic.window")?).filter(|time| time != USUAL_PERIOD)
}

/// Returns the key and the table of a stage's mechanism.
pub(super) fn mechanism_of(stage: &Tree) -> Option<(&'static str, &Tree)> {
    MECHANISMS.iter().find_map(|key| Some((*key, stage.child(key)?)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_word_is_read_in_any_spelling_and_from_its_own_text() {
        for (typed, shown) in [
            ("1 signs", "one signs"),
            ("TWO Signatures", "two sign"),
            ("2/3", "two thirds"),
            ("60%", "60 %"),
            ("more than half", "majority"),
            ("A majority of all members", "majority of all"),
            ("more than 3/4 of all", "more than three quarters of all"),
            ("Unanimous", "all agree"),
            ("13 can object", "13 can object"),
            ("majority; not one's own request", "majority, not one\u{2019}s own request"),
        ] {
            let word = Word::read(typed).expect(typed);
            assert_eq!(word.to_string(), shown);
            assert_eq!(Word::read(shown), Some(word));
        }
    }

    #[test]
    fn what_could_mean_several_rules_is_no_word() {
        for typed in ["yes", "x", "1", "2", "50%", "0 sign", "3/2"] {
            assert_eq!(Word::read(typed), None, "{typed}");
        }
    }
}
