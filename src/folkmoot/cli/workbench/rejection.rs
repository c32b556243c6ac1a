//! Why a request of the page was not carried out.

use crate::cli::Failure;
use crate::error::Error;
use crate::scenario::Problems;
use crate::text::capital;
use axum::http::StatusCode;

/// An HTTP status, and a sentence for the user.
#[derive(Debug)]
pub struct Rejection(pub StatusCode, pub String);

impl Rejection {
    pub fn invalid(message: impl Into<String>) -> Rejection {
        Rejection(StatusCode::BAD_REQUEST, message.into())
    }

    pub fn forbidden(message: impl Into<String>) -> Rejection {
        Rejection(StatusCode::FORBIDDEN, message.into())
    }
}

impl From<Problems> for Rejection {
    fn from(Problems(problems): Problems) -> Rejection {
        let sentences = problems.iter().take(1).flat_map(|first| [Some(&first.message), first.hint.as_ref()]).flatten();
        Rejection::invalid(Vec::from_iter(sentences.map(|text| capital(text) + ".")).join(" "))
    }
}

impl From<Error> for Rejection {
    fn from(error: Error) -> Rejection {
        match error {
            Error::Refused(it) => {
                Rejection::invalid(format!("Expected {}, found {}. {}.", it.expected, it.found, capital(&it.hint)))
            }
            other => Rejection(StatusCode::INTERNAL_SERVER_ERROR, capital(&other.to_string().replace("\n  -->", ":"))),
        }
    }
}

impl From<Failure> for Rejection {
    fn from(failure: Failure) -> Rejection {
        Rejection::invalid(failure.as_warning())
    }
}
