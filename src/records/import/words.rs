//! Interprets the words for choices and outcomes, by the mapping or else by their usual meaning.

use super::mapping::{ChoiceWords, Mapping, OutcomeWords, Words};
use crate::ballot::Answer;
use folkmoot_scenario_file::table::outcomes::{Outcome, OutcomeWord};

/// In a list of the mapping, stands for every word that no list has.
const ANY_OTHER: &str = "*";

/// What a cell says of a member and a proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Meaning {
    Cast(Answer),
    Absent,
    NotAMember,
}

const MEANINGS: [Meaning; 5] = [
    Meaning::Cast(Answer::Yes),
    Meaning::Cast(Answer::No),
    Meaning::Cast(Answer::Abstain),
    Meaning::Absent,
    Meaning::NotAMember,
];

/// The usual words for each of [`MEANINGS`]. Numbers are not among them: choice 1 need not mean
/// yes.
const USUAL_CHOICES: [&str; 5] = [
    "yes|y|for|aye|yea|yae|yay|in favor|in favour|approve|agree|consent|true",
    "no|n|against|nay|reject|disagree|block|object|objection|false",
    "abstain|abstained|abstention|abstains|abstaining|abstentions|i abstain",
    "absent|did not vote|not voted|not participated|apologies",
    "not a member|not a member yet",
];

const OUTCOMES: [OutcomeWord; 5] = [
    OutcomeWord::States(Outcome::Passed),
    OutcomeWord::States(Outcome::Failed),
    OutcomeWord::States(Outcome::Open),
    OutcomeWord::States(Outcome::Cancelled),
    OutcomeWord::StatesNothing,
];

fn listed(lists: [&Words; 5], word: &str) -> Option<usize> {
    lists.iter().position(|list| list.contains(word))
}

fn usual(lists: [&str; 5], word: &str) -> Option<usize> {
    lists.iter().position(|list| list.split('|').any(|usual| usual.eq_ignore_ascii_case(word)))
}

impl ChoiceWords {
    fn lists(&self) -> [&Words; 5] {
        [&self.yes, &self.no, &self.abstain, &self.absent, &self.not_a_member]
    }

    /// Returns whether the mapping has words for yes or no.
    pub(crate) fn names_answers(&self) -> bool {
        !self.yes.0.is_empty() || !self.no.0.is_empty()
    }

    /// Returns the meaning that the mapping lists for a word, or else its usual one.
    pub(crate) fn known(&self, word: &str) -> Option<Meaning> {
        listed(self.lists(), word).or_else(|| usual(USUAL_CHOICES, word)).map(|at| MEANINGS[at])
    }

    /// Returns the meaning that the mapping gives to all unlisted words through `*`, if any.
    pub(crate) fn of_other_words(&self) -> Option<Meaning> {
        listed(self.lists(), ANY_OTHER).map(|at| MEANINGS[at])
    }

    /// Returns the answer that each label means, if exactly one means yes, at least one means no,
    /// and the rest are abstentions. A label may count by a first word that punctuation sets off,
    /// as in `Yes, fund it`.
    pub(crate) fn answers_of(&self, labels: &[String]) -> Option<Vec<Answer>> {
        let answer = |(label, number): (&String, u32)| {
            let start = label.trim_start_matches(|c: char| !c.is_alphanumeric());
            let (word, rest) =
                start.split_at(start.find(|c: char| !c.is_alphanumeric()).unwrap_or(start.len()));
            let is_set_off =
                !rest.trim_start().starts_with(|c: char| c.is_alphanumeric() || c == '/');
            let first_word = if is_set_off && word.len() > 1 { word } else { label };
            let by_number = || listed(self.lists(), &number.to_string()).map(|at| MEANINGS[at]);
            match self.known(label).or_else(|| self.known(first_word)).or_else(by_number)? {
                Meaning::Cast(answer) => Some(answer),
                Meaning::Absent | Meaning::NotAMember => None,
            }
        };
        let answers: Vec<Answer> = labels.iter().zip(1..).map(answer).collect::<Option<_>>()?;
        let count = |wanted| answers.iter().filter(|answer| **answer == wanted).count();
        (count(Answer::Yes) == 1 && count(Answer::No) > 0).then_some(answers)
    }
}

impl OutcomeWords {
    /// Returns the meaning of a word; `None` if it is not known.
    pub(crate) fn meaning(&self, word: &str) -> Option<OutcomeWord> {
        let lists = [&self.passed, &self.failed, &self.open, &self.cancelled, &self.unknown];
        let mapped = |word| listed(lists, word).map(|at| OUTCOMES[at]);
        mapped(word)
            .or_else(|| OutcomeWord::usual(word))
            .or_else(|| mapped(ANY_OTHER))
            .or_else(|| Outcome::of_phrase(word).map(OutcomeWord::States))
    }
}

impl Mapping {
    /// Interprets a cell that states an outcome in a table of ballots. Words for yes and no count
    /// as passed and failed.
    pub(crate) fn outcome(&self, text: &str) -> Option<OutcomeWord> {
        self.outcomes.meaning(text).or_else(|| match self.words.known(text)? {
            Meaning::Cast(Answer::Yes) => Some(OutcomeWord::States(Outcome::Passed)),
            Meaning::Cast(Answer::No) => Some(OutcomeWord::States(Outcome::Failed)),
            _ => None,
        })
    }
}
