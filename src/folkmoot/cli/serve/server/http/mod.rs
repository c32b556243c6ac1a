//! The HTTP server: its connections, limits and routes. It has one thread; requests that compute
//! run on others.

mod assets;
mod guard;

use super::api::{Reply, Workbench};
use super::start;
use crate::cli::library::library;
use axum::Router;
use axum::body::{Body, Bytes, to_bytes};
use axum::extract::{Path, Request, State};
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use folkmoot_workbench::app::parse;
use folkmoot_workbench::rejection::{Cause, Rejection};
use guard::Guard;
use hyper::server::conn::http1;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use serde_json::{Value, json};
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::sync::Semaphore;

const MAX_HEADER_BYTES: usize = 16 * 1024;
/// The size limit of a request body, in MB. Uploads of votes or requests have `MAX_UPLOAD_MB`.
const MAX_BODY_MB: usize = 1;
const MAX_UPLOAD_MB: usize = 40;
const MAX_CONNECTIONS: usize = 32;

/// The time allowed for the headers of a request, and again for its body.
const READ_TIMEOUT: Duration = Duration::from_secs(5);

/// Starts serving on a new thread, and returns the link that opens the page.
pub(crate) fn start(
    listener: std::net::TcpListener,
    workbench: Arc<Workbench>,
) -> std::io::Result<String> {
    let guard = Arc::new(Guard::new(listener.local_addr()?)?);
    let link = guard.link();

    let router = Router::new()
        .route("/api/session", post(exchange_code).with_state(guard.clone()))
        .route("/api/library", get(async || answer(|| Ok(Reply::Json(library()))).await))
        .route("/api/files", get(async || answer(|| Ok(Reply::Json(start::files()))).await))
        .route(
            "/api/records",
            get(async || answer(|| Ok(Reply::Json(json!(start::record::records())))).await),
        )
        .route("/api/events", get(stream_events))
        .route("/api/{*action}", post(act))
        .fallback(get(assets::serve))
        .with_state(workbench)
        .layer(axum::middleware::from_fn_with_state(guard, guard::check));

    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    listener.set_nonblocking(true)?;
    let listener = runtime.block_on(async { TcpListener::from_std(listener) })?;
    std::thread::spawn(move || runtime.block_on(accept_connections(listener, router)));
    Ok(link)
}

async fn accept_connections(listener: TcpListener, router: Router) {
    let slots = Arc::new(Semaphore::new(MAX_CONNECTIONS));
    let mut protocol = http1::Builder::new();
    protocol
        .timer(TokioTimer::new())
        .header_read_timeout(READ_TIMEOUT)
        .max_buf_size(MAX_HEADER_BYTES);

    loop {
        let Ok((stream, _)) = listener.accept().await else {
            // Such as too many open files, which retrying at once would not cure.
            tokio::time::sleep(Duration::from_millis(100)).await;
            continue;
        };
        let Ok(slot) = slots.clone().try_acquire_owned() else { continue };
        let _ = stream.set_nodelay(true);
        let connection = protocol
            .serve_connection(TokioIo::new(stream), TowerToHyperService::new(router.clone()));
        tokio::spawn(async move { drop((connection.await, slot)) });
    }
}

async fn read_body(request: Request, max_mb: usize) -> Result<Bytes, HttpError> {
    let read =
        tokio::time::timeout(READ_TIMEOUT, to_bytes(request.into_body(), max_mb * 1_000_000)).await;
    let read = read.map_err(|_| {
        HttpError(StatusCode::REQUEST_TIMEOUT, "The request took too long to arrive.".to_owned())
    })?;
    read.map_err(|_| {
        HttpError(StatusCode::PAYLOAD_TOO_LARGE, format!("The request is larger than {max_mb} MB."))
    })
}

async fn exchange_code(
    State(guard): State<Arc<Guard>>,
    request: Request,
) -> Result<Reply, HttpError> {
    let body: Value = parse(&read_body(request, MAX_BODY_MB).await?)?;
    Ok(Reply::Json(json!({ "token": guard.exchange(body["code"].as_str().unwrap_or_default())? })))
}

async fn act(
    State(workbench): State<Arc<Workbench>>,
    Path(action): Path<String>,
    request: Request,
) -> Result<Reply, HttpError> {
    let is_upload = action == "import" || action == "requests";
    let body = read_body(request, if is_upload { MAX_UPLOAD_MB } else { MAX_BODY_MB }).await?;
    answer(move || workbench.post(&action, &body)).await
}

/// Computes an answer on another thread. A panic fails only this request.
async fn answer(
    work: impl FnOnce() -> Result<Reply, Rejection> + Send + 'static,
) -> Result<Reply, HttpError> {
    let failed = |_| {
        HttpError(
            StatusCode::INTERNAL_SERVER_ERROR,
            "Folkmoot failed here; the terminal has the details.".to_owned(),
        )
    };
    Ok(tokio::task::spawn_blocking(work).await.map_err(failed)??)
}

async fn stream_events(State(workbench): State<Arc<Workbench>>) -> Response {
    let lines =
        futures_util::stream::unfold(workbench.app.host.board.subscribe(), async |mut reader| {
            Some((Ok::<_, Infallible>(reader.next().await?), reader))
        });
    ([(header::CONTENT_TYPE, "application/x-ndjson")], Body::from_stream(lines)).into_response()
}

impl IntoResponse for Reply {
    fn into_response(self) -> Response {
        match self {
            Reply::Json(value) => {
                ([(header::CONTENT_TYPE, "application/json")], value.to_string()).into_response()
            }
            Reply::File(bytes) => {
                ([(header::CONTENT_TYPE, "application/octet-stream")], bytes).into_response()
            }
        }
    }
}

/// An error response: the HTTP status, and a sentence for the user.
pub(crate) struct HttpError(StatusCode, String);

impl From<Rejection> for HttpError {
    fn from(Rejection(cause, message): Rejection) -> HttpError {
        let status = match cause {
            Cause::Invalid => StatusCode::BAD_REQUEST,
            Cause::Forbidden => StatusCode::FORBIDDEN,
            Cause::Unknown => StatusCode::NOT_FOUND,
            Cause::Failed => StatusCode::INTERNAL_SERVER_ERROR,
        };
        HttpError(status, message)
    }
}

impl IntoResponse for HttpError {
    fn into_response(self) -> Response {
        (self.0, Reply::Json(json!({ "error": self.1 }))).into_response()
    }
}
