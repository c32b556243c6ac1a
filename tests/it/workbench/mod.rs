//! The crate `folkmoot-workbench`, and its server.

#[cfg(all(unix, feature = "serve"))]
mod serve;
mod what_ifs;
