//! What tests share. Only this module starts the program.

pub mod board;
pub mod criteria;
pub mod form;
mod place;
mod program;
mod scenarios;
#[cfg(all(unix, feature = "serve"))]
pub mod server;
pub mod workbook;

pub use place::{Place, Row, SEATS, WINDOW, assert_same, copy};
pub use program::{
    code, command, folkmoot, kill, printed, program, refused, script, shell, signal, stderr,
    stdout, succeeded,
};
pub use scenarios::{edited, load, owned, parse, shipped_scenarios, try_edited};
