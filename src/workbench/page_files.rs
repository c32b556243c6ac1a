//! The files of the folder `page`, embedded for the server and for saved meetings.

use folkmoot_analysis::report::form;

macro_rules! embedded {
    ($($name:literal),*) => {
        [("form.css", form::STYLE), $(($name, include_str!(concat!("page/", $name)))),*]
    };
}

/// The styles and scripts of the page, which the server has too.
#[rustfmt::skip]
pub const FILES: &[(&str, &str)] = &embedded![
    "base.css", "editor.css", "results.css", "pages.css", "meeting.css", "main.js", "api.js", "dom.js", "store.js", "controls.js",
    "editor.js", "route.js", "results.js", "bars.js", "story.js", "toolbar.js", "dialogs.js", "start.js", "meeting.js", "map.js",
    "what_ifs.js", "figures.js", "requests.js", "forms.js", "jobs.js", "link.js", "memory.js", "refusal.js", "offline.js", "page.js",
    "form.js", "paging.js", "stored.js", "workers.js", "tables.css", "tables.js", "slides.css", "slides.js",
    "requests.css", "clock.js", "frames.js", "saving.js", "lever.css", "lever.js", "autosave.js", "own_requests.js",
    "keys.js", "answers.js", "paste.js"
];

/// The files that the served page needs in addition to those of the take-home page.
pub const SERVED_FILES: [(&str, &str); 2] =
    [("index.html", include_str!("page/index.html")), ("icon.svg", include_str!("page/icon.svg"))];
