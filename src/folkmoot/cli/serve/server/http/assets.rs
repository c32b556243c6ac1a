//! The files of the page, which are embedded in the program. Nothing is served from the disk.

use axum::http::{StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use folkmoot_runs::fonts::FONTS;
use folkmoot_workbench::page_files::{FILES, SERVED_FILES};

pub(crate) async fn serve(uri: Uri) -> Response {
    let name = Some(uri.path().trim_start_matches('/'))
        .filter(|name| !name.is_empty())
        .unwrap_or("index.html");
    let fonts = [("regular.ttf", FONTS[0].1), ("bold.ttf", FONTS[1].1)];
    let texts = FILES.iter().chain(&SERVED_FILES).map(|(name, text)| (*name, text.as_bytes()));
    let Some((_, bytes)) = texts.chain(fonts).find(|(known, _)| *known == name) else {
        return StatusCode::NOT_FOUND.into_response();
    };
    let kind = match name.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("svg") => "image/svg+xml",
        _ => "font/ttf",
    };
    ([(header::CONTENT_TYPE, kind)], bytes).into_response()
}
