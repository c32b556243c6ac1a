//! Admits only the page that the user has opened: other sites in the same browser can reach the
//! port too.
//!
//! The link holds a single-use code, which the page exchanges for the token of all later calls.
//! There is no cookie, because cookies are shared between ports.

use super::HttpError;
use crate::cli::messages;
use crate::cli::serve::server::worker::lock;
use axum::extract::{Request, State};
use axum::http::{HeaderValue, Method, StatusCode};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use rand::TryRng;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};

const RESPONSE_HEADERS: [(&str, &str); 5] = [
    (
        "content-security-policy",
        "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; img-src 'self'; connect-src 'self'; \
         base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
    ),
    ("x-content-type-options", "nosniff"),
    ("referrer-policy", "no-referrer"),
    ("cache-control", "no-store"),
    ("cross-origin-resource-policy", "same-origin"),
];

pub(crate) struct Guard {
    /// The address and port, as a browser writes them.
    host: String,
    token: String,
    code: Mutex<String>,
}

impl Guard {
    pub(crate) fn new(address: SocketAddr) -> std::io::Result<Guard> {
        let host =
            if address.port() == 80 { address.ip().to_string() } else { address.to_string() };
        Ok(Guard { host, token: new_secret()?, code: Mutex::new(new_secret()?) })
    }

    pub(crate) fn link(&self) -> String {
        format!("http://{}/#{}", self.host, lock(&self.code))
    }

    /// Returns the token for the current code, and prints a link with a new one.
    pub(crate) fn exchange(&self, code: &str) -> Result<&str, HttpError> {
        let next = new_secret()
            .map_err(|error| HttpError(StatusCode::INTERNAL_SERVER_ERROR, error.to_string()))?;
        match lock(&self.code) {
            mut current if are_equal(code, &current) => *current = next,
            _ => {
                return Err(forbidden(
                    "This link has been used. Open the newest link in the terminal.",
                ));
            }
        }
        messages::say(&format!("Link for a further tab: {}", self.link()));
        Ok(&self.token)
    }

    fn admit(&self, request: &Request) -> Result<(), HttpError> {
        let header = |name: &str| {
            request.headers().get(name).map(|value| value.to_str().unwrap_or_default())
        };
        let path = request.uri().path();
        let is_post = request.method() == Method::POST;

        // A site that has made its own name resolve to this machine sends that name.
        if header("host") != Some(&self.host) {
            return Err(forbidden("The Host header is not that of the workbench."));
        }
        if header("origin")
            .map_or(is_post, |origin| origin.strip_prefix("http://") != Some(&self.host))
        {
            return Err(forbidden("The Origin header is not that of the workbench."));
        }

        if is_post
            && header("content-type").and_then(|kind| kind.split(';').next())
                != Some("application/json")
        {
            return Err(HttpError(
                StatusCode::UNSUPPORTED_MEDIA_TYPE,
                "The body must be application/json.".to_owned(),
            ));
        }

        let token = header("authorization")
            .and_then(|value| value.strip_prefix("Bearer "))
            .unwrap_or_default();
        if path.starts_with("/api/") && path != "/api/session" && !are_equal(token, &self.token) {
            return Err(HttpError(
                StatusCode::UNAUTHORIZED,
                "Open the newest link in the terminal.".to_owned(),
            ));
        }
        Ok(())
    }
}

/// Rejects a request that the guard does not admit, and adds the security headers to every
/// response. This middleware wraps every route.
pub(crate) async fn check(
    State(guard): State<Arc<Guard>>,
    request: Request,
    next: Next,
) -> Response {
    let mut response = match guard.admit(&request) {
        Ok(()) => next.run(request).await,
        Err(rejection) => rejection.into_response(),
    };
    for (name, value) in RESPONSE_HEADERS {
        response.headers_mut().insert(name, HeaderValue::from_static(value));
    }
    response
}

fn forbidden(message: &str) -> HttpError {
    HttpError(StatusCode::FORBIDDEN, message.to_owned())
}

/// Returns 256 random bits in hexadecimal.
fn new_secret() -> std::io::Result<String> {
    let mut bytes = [0; 32];
    rand::rngs::SysRng
        .try_fill_bytes(&mut bytes)
        .map_err(|error| std::io::Error::other(error.to_string()))?;
    Ok(bytes.map(|byte| format!("{byte:02x}")).concat())
}

/// Compares two secrets in a time that does not depend on where they differ.
fn are_equal(one: &str, other: &str) -> bool {
    one.len() == other.len()
        && one
            .bytes()
            .zip(other.bytes())
            .fold(0, |bits, (a, b)| std::hint::black_box(bits | (a ^ b)))
            == 0
}
