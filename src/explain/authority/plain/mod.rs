//! The rules in short, plain sentences that can stand side by side with those of another rule set.
//!
//! The text for adoption repeats facts: the size of a group recurs in every body and step. Here a
//! fact has one place, a step or a [`Topic`], so that one edit changes one sentence.

mod bodies;
mod organisation;
mod rule;
mod steps;

pub(crate) use bodies::body_details;
pub use organisation::{LaterChange, later_changes};
pub use rule::describe_step;
pub use steps::describe_limits;
pub(crate) use steps::describe_way;

use crate::authority::Account;
use crate::constitution::TextRenderer;
use crate::rules::without;
use folkmoot_base::text::Prose;
use folkmoot_base::units::BodyId;
use folkmoot_engine::scenario::Scenario;

/// All that a rule set says on one subject other than the steps of a request.
#[derive(Clone, Debug)]
pub struct Topic {
    /// What the sentences are about.
    pub owner: Owner,
    /// The words that name the owner after the aspect: `of the board`; empty for the organisation.
    pub name: String,
    /// The subject, such as `meetings`. With the owner, it identifies the topic.
    pub aspect: &'static str,
    /// What the rule set says, one fact in each sentence.
    pub sentences: Vec<String>,
    /// The sentence to show if there is no other.
    pub otherwise: &'static str,
    /// The terms that bear on steps, seats, weights, quorums, limits or exit. They are compared
    /// between rule sets, but never shown.
    pub counted_terms: Vec<String>,
    /// Whether a change of one sentence needs all others beside it.
    pub is_indivisible: bool,
    /// The account whose terms the topic states, if any.
    pub account: Option<Account>,
}

/// What a topic belongs to, by its name in the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Owner {
    /// A group of members.
    Group(String),
    /// The adversary's plan.
    Attack,
    /// A body.
    Body(String),
    /// A kind of decision.
    Kind(String),
    /// A stream of proposals.
    Stream(String),
    /// A change during the run.
    Change(String),
    /// The terms on which members leave.
    Exit,
    /// The organisation as a whole.
    Organisation,
}

impl Topic {
    /// Creates a topic with the sentences of `prose`, and no `counted_terms`.
    pub fn new(owner: &Owner, name: &str, aspect: &'static str, prose: Prose) -> Topic {
        Topic {
            owner: owner.clone(),
            name: name.to_owned(),
            aspect,
            sentences: prose.0,
            otherwise: "No such rule.",
            counted_terms: Vec::new(),
            is_indivisible: false,
            account: None,
        }
    }

    /// Sets the sentence to show if the topic has no sentences.
    pub fn or(self, otherwise: &'static str) -> Topic {
        Topic { otherwise, ..self }
    }

    fn counted(self) -> Topic {
        Topic { counted_terms: self.sentences.clone(), ..self }
    }

    fn on_account(self, account: Account) -> Topic {
        Topic { account: Some(account), ..self }
    }

    fn indivisible(self) -> Topic {
        Topic { is_indivisible: true, ..self }
    }
}

/// Returns the topics of the rules of the first day.
pub fn topics(scenario: &Scenario, states_exit: bool) -> Vec<Topic> {
    let text = TextRenderer { scenario };
    [
        text.group_topics(),
        text.body_topics(),
        text.kind_topics(),
        vec![text.exit_topic(states_exit)],
        text.general_topics(),
        text.stream_topics(),
    ]
    .concat()
}

/// Returns each account that has any terms, with those terms in words.
pub(crate) fn accounts(scenario: &Scenario) -> Vec<(Account, Vec<String>)> {
    let text = TextRenderer { scenario };

    let mut accounts = Vec::new();
    for (at, body) in scenario.bodies.iter().enumerate() {
        accounts.push((Account::OfBody(body.name.clone()), text.plain_funds(BodyId::at(at)).0));
    }
    for clause in text.treasury_chapter().clauses {
        if clause.subject == "reserve" {
            accounts.push((Account::Reserve, clause.sentences.0));
        }
    }

    accounts.retain(|(_, terms)| !terms.is_empty());
    accounts
}
