//! The files of the page, which are embedded in the program. Nothing is served from the disk.

use crate::cli::take_home::FILES;
use axum::http::{StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use folkmoot_study::brief::page::FONTS;

/// The files that the served page needs in addition to those of the take-home page.
const OWN_FILES: [(&str, &str); 2] = [
    ("index.html", include_str!("../web/index.html")),
    ("icon.svg", include_str!("../web/icon.svg")),
];

pub(crate) async fn serve(uri: Uri) -> Response {
    let name = Some(uri.path().trim_start_matches('/'))
        .filter(|name| !name.is_empty())
        .unwrap_or("index.html");
    let fonts = [("regular.ttf", FONTS[0].1), ("bold.ttf", FONTS[1].1)];
    let texts = FILES.iter().chain(&OWN_FILES).map(|(name, text)| (*name, text.as_bytes()));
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
