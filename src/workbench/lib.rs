//! The workbench as a library: edits the text of a scenario, and words the difference that an edit
//! makes.
//!
//! ```text
//!   edit --> session (texts, undo, saving) --> editor (diagram, controls) --> JSON for the page
//!                                          \-> results <-- runs, from the caller
//! ```
//!
//! The text of the draft is the only state of the rules. Nothing here opens a socket, starts a
//! thread or reads the clock: the caller supplies the runs and decides when to stop.
//!
//! The modules serve Folkmoot's own front ends, such as `folkmoot serve`, and are not part of the
//! library's stable interface.

#[doc(hidden)]
pub mod edit;
#[doc(hidden)]
pub mod editor;
#[doc(hidden)]
pub mod opened_folder;
#[doc(hidden)]
pub mod rejection;
#[doc(hidden)]
pub mod results;
#[doc(hidden)]
pub mod session;
