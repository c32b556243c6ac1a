//! The crate `folkmoot-workbench`, and its server.

#[cfg(all(unix, feature = "serve"))]
mod map;
mod saved_meetings;
mod serve;
mod what_ifs;
