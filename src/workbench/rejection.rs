//! Why a request of the page was not carried out.

use folkmoot_analysis::stress::Halt;
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::Problems;
use folkmoot_runs::error::Error;

/// Why a request is rejected.
#[derive(Clone, Copy, Debug)]
pub enum Cause {
    /// The request is at fault.
    Invalid,
    /// The request would reach something that the workbench must not touch.
    Forbidden,
    /// There is no such request.
    Unknown,
    /// The work failed for a reason other than the request, or was interrupted.
    Failed,
}

/// A refused or failed request: the cause, and a sentence for the user.
#[derive(Debug)]
pub struct Rejection(pub Cause, pub String);

impl Rejection {
    /// Returns the rejection of a request whose work was stopped before its end.
    pub(crate) fn interrupted() -> Rejection {
        Rejection(Cause::Failed, "It was interrupted.".to_owned())
    }

    /// Rejects a request that is at fault.
    pub fn invalid(message: impl Into<String>) -> Rejection {
        Rejection(Cause::Invalid, message.into())
    }

    /// Rejects a request for something that the workbench must not touch.
    pub fn forbidden(message: impl Into<String>) -> Rejection {
        Rejection(Cause::Forbidden, message.into())
    }
}

impl From<Problems> for Rejection {
    fn from(Problems(problems): Problems) -> Rejection {
        let sentences = problems
            .iter()
            .take(1)
            .flat_map(|first| [Some(&first.message), first.hint.as_ref()])
            .flatten();
        Rejection::invalid(sentences.map(|text| capital(text) + ".").collect::<Vec<_>>().join(" "))
    }
}

impl From<Error> for Rejection {
    fn from(error: Error) -> Rejection {
        match error {
            Error::Refused(it) => Rejection::invalid(format!(
                "Expected {}, found {}. {}.",
                it.expected,
                it.found,
                capital(&it.hint)
            )),
            other => Rejection(Cause::Failed, capital(&other.to_string().replace("\n  -->", ":"))),
        }
    }
}

/// `None` stands for work that was interrupted.
impl From<Option<Error>> for Rejection {
    fn from(error: Option<Error>) -> Rejection {
        error.map_or_else(Rejection::interrupted, Rejection::from)
    }
}

impl From<Halt> for Rejection {
    fn from(halt: Halt) -> Rejection {
        match halt {
            Halt::Fault(error) => error.into(),
            Halt::Interruption => None.into(),
        }
    }
}
