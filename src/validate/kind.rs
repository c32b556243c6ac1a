//! A kind of test vector, and how it is computed.

use super::compare::Loose;
use super::input::Answer;
use super::simulation::Run;

/// What answers a kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Basis {
    /// The state machine, tally or index itself.
    Rule,
    /// An equilibrium or a closed form.
    Theory,
    /// A closed form, which a run of the engine confirms where there is one.
    Engine,
    /// Nothing.
    NotCovered(&'static str),
}

/// A kind of vector.
pub(crate) struct Kind {
    /// As the file names it.
    pub name: &'static str,
    /// How it is answered.
    pub answered: Basis,
    /// What answers; `None` where nothing does.
    pub answer: Option<Answer>,
    /// A run that must agree with the answer.
    pub run: Option<Run>,
    /// Outputs that are lists to be compared otherwise than one by one.
    pub loose: &'static [(&'static str, Loose)],
}

impl Kind {
    /// A kind that a rule answers.
    pub(crate) const fn rule(name: &'static str, answer: Answer) -> Kind {
        Kind { name, answered: Basis::Rule, answer: Some(answer), run: None, loose: &[] }
    }

    /// A kind that theory answers.
    pub(crate) const fn theory(name: &'static str, answer: Answer) -> Kind {
        Kind { name, answered: Basis::Theory, answer: Some(answer), run: None, loose: &[] }
    }

    /// A kind that theory answers and a run should confirm.
    pub(crate) const fn engine(name: &'static str, answer: Answer) -> Kind {
        Kind { name, answered: Basis::Engine, answer: Some(answer), run: None, loose: &[] }
    }

    /// The same with a run.
    pub(crate) const fn simulated_by(self, run: Run) -> Kind {
        Kind { run: Some(run), ..self }
    }

    /// The same with lists that are compared otherwise.
    pub(crate) const fn compared_loosely(self, loose: &'static [(&'static str, Loose)]) -> Kind {
        Kind { loose, ..self }
    }
}
