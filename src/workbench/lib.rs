//! The workbench as a library: edits the text of a scenario, and describes the difference that an
//! edit makes.
//!
//! A session holds two rule sets, called its *sides*: the *baseline* (the present rules, index 0)
//! and the *draft* (the proposed rules, index 1). After each request from the page that changes the
//! session, the editor's view is published again. If the *revision* has changed too, the host
//! starts new simulations, whose results are published as they become ready.
//!
//! ```text
//! app --> session (texts, undo, saving) --> editor (map, controls) ---> JSON for the page
//!  ^         ^ edit                     \-> results (runs, sentences) -/  or take_home
//!  |
//! the server, or browser
//! ```
//!
//! Start with `app.rs`, which answers the page's requests and defines the `Host` trait that the
//! server and the browser implement. Then read `session`. The other main modules are:
//!
//! - `edit`: changes TOML text while keeping its comments and layout.
//! - `editor`: the left half of the page, and the operations that it offers.
//! - `results`: the right half, which compares the sides on common random numbers.
//! - `start`: turns the answers on the start page into a scenario.
//! - `take_home`: saves a meeting as one HTML file.
//! - `page`: the scripts and styles, which only lay out what the other modules supply.
//! - `browser`: the host for a page without a server.
//! - `jobs`, `brief` and `export`: the long searches, the brief, and the downloads.
//! - `keys`: tells whether a job, a stored figure or a download is still current.
//!
//! The scenario texts are the only state of the rules. Nothing here opens a socket or reads the
//! clock, so the crate also runs in a browser. The caller decides when to stop.
//!
//! The modules serve Folkmoot's own front ends, such as `folkmoot serve`, and are not part of the
//! library's stable interface.

pub mod app;
pub mod brief;
pub mod browser;
pub mod edit;
pub mod editor;
pub mod export;
pub mod jobs;
pub mod keys;
pub mod opened_folder;
pub mod page_files;
pub mod rejection;
pub mod results;
pub mod roles;
pub mod session;
pub mod start;
pub mod take_home;
