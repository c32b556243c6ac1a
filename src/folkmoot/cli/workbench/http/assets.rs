//! The files of the page, which are embedded in the program. Nothing is served from the disk.

use crate::export::brief::FONTS;
use axum::http::{StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};

macro_rules! embedded {
    ($($name:literal),*) => { [$(($name, include_bytes!(concat!("../web/", $name)).as_slice())),*] };
}

#[rustfmt::skip]
const FILES: &[(&str, &[u8])] = &embedded![
    "index.html", "icon.svg", "base.css", "editor.css", "results.css", "pages.css", "meeting.css", "main.js", "api.js", "dom.js", "store.js", "controls.js",
    "editor.js", "route.js", "results.js", "panels.js", "story.js", "toolbar.js", "dialogs.js", "start.js",
    "meeting.js", "map.js", "what_ifs.js", "figures.js", "watch.js", "forms.js", "jobs.js"
];

pub(crate) async fn serve(uri: Uri) -> Response {
    let name = Some(uri.path().trim_start_matches('/'))
        .filter(|name| !name.is_empty())
        .unwrap_or("index.html");
    let fonts = [("regular.ttf", FONTS[0].1), ("bold.ttf", FONTS[1].1)];
    let Some((_, bytes)) = FILES.iter().chain(&fonts).find(|(known, _)| *known == name) else {
        return StatusCode::NOT_FOUND.into_response();
    };
    let kind = match name.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("svg") => "image/svg+xml",
        _ => "font/ttf",
    };
    ([(header::CONTENT_TYPE, kind)], *bytes).into_response()
}
