//! The questions that a report answers, in the order in which every report has them.
//!
//! To show a new fact, give its line a [`Question`]. A new question needs a variant of [`Topic`],
//! whose place in that list is its place on screens and pages.

use super::FROM_THE_RULES;

/// The basis of all that comes from runs.
pub(in crate::report) const SIMULATED: &str = "simulated";

/// What a question is about. Reports have the topics in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    /// Who decides, or what changes.
    Steps,
    /// The main figures of several amendments.
    Overall,
    /// Waits, effort and outcomes.
    Cost,
    /// What each side can stop.
    Stopping,
    /// The say of those who pay.
    Say,
    /// The backstop.
    Backstop,
    /// Who can change the rules.
    Amending,
    /// What a side can take along.
    Leaving,
    /// Who could take the money.
    Takers,
    /// Who could take control by election.
    Takeover,
    /// How many can pass or block the requests of a changed row.
    Counts,
    /// What the stated attack takes.
    Theft,
    /// What the figures rest on.
    Basis,
}

impl Topic {
    /// Returns the id of the topic's grids.
    pub(crate) fn id(self) -> &'static str {
        match self {
            Topic::Steps => "steps",
            Topic::Overall => "overall",
            Topic::Cost => "throughput",
            Topic::Stopping => "dispute",
            Topic::Say => "say",
            Topic::Backstop => "backstop",
            Topic::Amending => "amending",
            Topic::Leaving => "leaving",
            Topic::Takers => "rings",
            Topic::Takeover => "takeover",
            Topic::Counts => "counts",
            Topic::Theft => "theft",
            Topic::Basis => "assumptions",
        }
    }

    /// Returns whether the answers are sentences, and not figures.
    pub(super) fn has_sentences(self) -> bool {
        matches!(
            self,
            Topic::Steps
                | Topic::Say
                | Topic::Backstop
                | Topic::Amending
                | Topic::Takers
                | Topic::Takeover
                | Topic::Basis
        )
    }

    /// Returns whether a difference in the topic's figures gets a verdict.
    pub(super) fn has_verdicts(self) -> bool {
        matches!(self, Topic::Overall | Topic::Cost | Topic::Theft)
    }
}

/// The title of a grid. Lines with equal questions share one.
#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    /// What the question is about.
    pub topic: Topic,
    /// The question itself.
    pub title: String,
    /// Where the answer comes from.
    pub basis: &'static str,
}

impl Question {
    pub(in crate::report) fn from_rules(topic: Topic, title: impl Into<String>) -> Question {
        Question { topic, title: title.into(), basis: FROM_THE_RULES }
    }

    pub(in crate::report) fn simulated(topic: Topic, title: impl Into<String>) -> Question {
        Question { topic, title: title.into(), basis: SIMULATED }
    }
}
