//! The usual words for what became of a proposal or a request.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What a record says became of a request.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// The request was accepted.
    Passed,
    /// The request was voted down, or missed its quorum.
    Failed,
    /// The vote had not ended.
    Open,
    /// The request was withdrawn or cancelled.
    Cancelled,
}

/// What a known word says of an outcome.
#[derive(Clone, Copy)]
pub enum OutcomeWord {
    /// The word names this outcome.
    States(Outcome),
    /// The word leaves the outcome open, as `closed` does.
    StatesNothing,
}

/// Each meaning with its usual words.
const USUAL_WORDS: [(OutcomeWord, &str); 5] = [
    (
        OutcomeWord::States(Outcome::Passed),
        "passed|pass|accepted|approved|adopted|carried|enacted|succeeded|queued|executed|paid|\
         funded|awarded|granted|successful",
    ),
    (
        OutcomeWord::States(Outcome::Failed),
        "failed|fail|rejected|defeated|lost|lapsed|declined|refused|denied|unsuccessful",
    ),
    (OutcomeWord::States(Outcome::Open), "open|active|pending|draft"),
    (OutcomeWord::States(Outcome::Cancelled), "cancelled|canceled|withdrawn"),
    (OutcomeWord::StatesNothing, "|closed|finished"),
];

/// Words that change no outcome, as in `Motion carried unanimously`.
const BESIDE_OUTCOMES: [&str; 11] = [
    "",
    "motion",
    "resolution",
    "unanimously",
    "by",
    "a",
    "majority",
    "as",
    "amended",
    "nem",
    "con",
];

/// Words for a step after acceptance: a proposal that is `not paid` may still have passed.
const AFTER_ACCEPTANCE: [&str; 4] = ["queued", "executed", "enacted", "paid"];

impl Outcome {
    /// Returns the outcome's word in tables, such as `passed`.
    pub fn word(self) -> &'static str {
        ["passed", "failed", "open", "cancelled"][self as usize]
    }

    /// Reads what minutes write, such as `Carried unanimously`, `Lost (2-5)` or `Not carried`.
    pub fn of_phrase(text: &str) -> Option<Outcome> {
        let text = text.to_lowercase();
        let outcome = |word| OutcomeWord::usual(word)?.stated();
        let words = text.split(|c: char| !c.is_alphabetic());
        let words: Vec<&str> = words.filter(|word| !BESIDE_OUTCOMES.contains(word)).collect();

        match words[..] {
            [word] => outcome(word),
            ["not", word] if !AFTER_ACCEPTANCE.contains(&word) => {
                (outcome(word)? == Outcome::Passed).then_some(Outcome::Failed)
            }
            _ => None,
        }
    }
}

impl OutcomeWord {
    /// Returns the usual meaning of a word, in any letter case; `None` if it has none.
    pub fn usual(word: &str) -> Option<OutcomeWord> {
        let has_word = |words: &str| words.split('|').any(|it| it.eq_ignore_ascii_case(word));
        USUAL_WORDS.iter().find(|(_, words)| has_word(words)).map(|(meaning, _)| *meaning)
    }

    /// Returns the outcome that the word names, if any.
    pub fn stated(self) -> Option<Outcome> {
        match self {
            OutcomeWord::States(outcome) => Some(outcome),
            OutcomeWord::StatesNothing => None,
        }
    }
}
