//! Which assumption a number of a scenario belongs to, and the words for it.

use crate::compare::questions::{KNOWN_PATHS, QUESTIONS, Question, matches_pattern};
use folkmoot_base::text::is_plural;
use folkmoot_engine::scenario::Scenario;

/// Path patterns of numbers that do not vary, in addition to `KNOWN_PATHS`: facts, rules, and the
/// tactics of an attack, which are tuned to the rules and which `stress` varies.
const FURTHER_KNOWN_PATHS: [&str; 14] = [
    "adversary.plan*",
    "cells.*.budget*",
    "decisions.*.preparation*",
    ".purse",
    "people.*.dues.lapses_after",
    "people.*.members*",
    "people.*.trusts*",
    "people.*.decimals",
    "people.*.up_to",
    "proposals.*.day",
    "sanctions*",
    "starts_on",
    "names*",
    "value.unit",
];

/// Returns the path by which a number is classified: a value that a change sets has the path that
/// it is set at, and a name with dots becomes one word.
pub(super) fn key_of(path: &str) -> String {
    match path.split_once(".set.").filter(|(change, _)| change.starts_with("changes.")) {
        Some((_, set)) => set.replace('"', ""),
        None => {
            let parts = path.split('"').enumerate();
            parts.map(|(at, part)| part.replace('.', if at % 2 == 1 { "_" } else { "." })).collect()
        }
    }
}

/// Returns the question that the number with this key answers; `None` for a rule or a fact.
pub(super) fn question_of(key: &str) -> Option<&'static Question> {
    QUESTIONS.iter().find(|it| it.paths.iter().any(|pattern| matches_pattern(pattern, key)))
}

/// The assumptions that records, minutes or a survey can settle.
#[rustfmt::skip]
const OBSERVABLE: [&str; 22] = [
    ".attendance", ".turnout", ".arrivals", ".joins", ".turnover", ".replaced_after", ".arrears", ".paid_up_after",
    ".day_rate", ".optional", ".urgent.share", ".complaints.rate", ".insiders.seats", ".voices", "hours*",
    "cells.*.work.size*", "proposals.*.size*", "people.*.pledge*", "people.*.dues.amount", "treasury.income.amount",
    "treasury.balance", ".special.called",
];

/// Returns whether somebody can find out the number at this path.
pub(super) fn is_observable(path: &str) -> bool {
    let key = key_of(path);
    let is_spread = QUESTIONS[0].paths.iter().any(|pattern| matches_pattern(pattern, &key));
    !is_spread && OBSERVABLE.iter().any(|pattern| matches_pattern(pattern, &key))
}

/// Returns whether the number with this key is a rule or a fact, unless a question claims it.
pub(super) fn is_known(key: &str) -> bool {
    KNOWN_PATHS.iter().chain(&FURTHER_KNOWN_PATHS).any(|pattern| matches_pattern(pattern, key))
}

/// Puts the group or body of a number into the text of its question.
pub(super) fn with_owner(text: &str, scenario: &Scenario, key: &str) -> String {
    let mut parts = key.split('.');
    let section = parts.next();
    let name = parts.next().unwrap_or_default();
    let group = scenario.groups.iter().position(|group| group.name == name);
    let who = match (section, group) {
        (Some("cells"), _) => "teams".to_owned(),
        (Some("people"), Some(group)) => scenario.people(group),
        _ => scenario.called(name),
    };
    let [does, s] = if is_plural(&who) { ["do", ""] } else { ["does", "s"] };
    let text = if who.ends_with("meeting") {
        text.replace("a meeting of the", "the")
    } else {
        text.to_owned()
    };
    text.replace("{does}", does).replace("{s}", s).replace("{who}", &who)
}
