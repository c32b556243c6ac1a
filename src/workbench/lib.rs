//! The workbench as a library: edits the text of a scenario, and words the difference that an edit
//! makes.
//!
//! ```text
//!   app --> session (texts, undo, saving) --> editor (map, what-ifs, controls) --> JSON for the page
//!    ^         ^ edit                     \-> results (runs, sentences) -------/   or take_home
//!    |
//!   the server, or browser
//! ```
//!
//! The text of the draft is the only state of the rules. Nothing here opens a socket or reads the
//! clock, so the crate also runs in a browser. The caller decides when to stop.
//!
//! The modules serve Folkmoot's own front ends, such as `folkmoot serve`, and are not part of the
//! library's stable interface.

#[doc(hidden)]
pub mod app;
#[doc(hidden)]
pub mod browser;
#[doc(hidden)]
pub mod edit;
#[doc(hidden)]
pub mod editor;
#[doc(hidden)]
pub mod export;
#[doc(hidden)]
pub mod jobs;
#[doc(hidden)]
pub mod opened_folder;
#[doc(hidden)]
pub mod rejection;
#[doc(hidden)]
pub mod results;
#[doc(hidden)]
pub mod roles;
#[doc(hidden)]
pub mod session;
#[doc(hidden)]
pub mod start;
#[doc(hidden)]
pub mod take_home;
