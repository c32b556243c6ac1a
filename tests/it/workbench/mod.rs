//! The crate `folkmoot-workbench`, and its server.

#[cfg(all(unix, feature = "serve"))]
mod autosave;
mod charters;
mod for_others;
mod kept_what_ifs;
mod law_of_edits;
mod levers;
mod map;
mod nothing_lost;
mod one_event;
#[cfg(all(unix, feature = "serve"))]
mod one_figure;
mod one_verdict;
mod only_the_edit;
mod only_what_is;
#[cfg(all(unix, feature = "serve"))]
mod operations;
#[cfg(feature = "serve")]
mod own_requests;
mod partnerships;
mod paste_is_typing;
mod random_edits;
mod requests;
mod same_bylaws;
mod saved_meetings;
#[cfg(all(unix, feature = "serve"))]
mod serve;
mod slides;
mod tables;
mod undo;
mod what_an_edit_says;
mod what_ifs;
