//! The scenario file: its format, reading and writing it, its messages, and the tables beside it.
//! Programs reach all of it through `folkmoot-engine`; the paths here are not part of the library's
//! interface.
//!
//! The crate exists to keep builds short. No run waits for this code, so it is optimised less than
//! the engine. That holds only while the functions that read and write are not generic: a generic
//! function is compiled in the crate that calls it.

pub mod attack;

#[doc(hidden)]
pub mod ambiguous_numbers;
#[doc(hidden)]
pub mod defaults;
mod deserializer;
#[doc(hidden)]
pub mod diagnostics;
#[doc(hidden)]
pub mod edits;
#[doc(hidden)]
pub mod file;
#[doc(hidden)]
pub mod input;
#[doc(hidden)]
pub mod load;
#[doc(hidden)]
pub mod parameters;
#[doc(hidden)]
pub mod problem;
#[doc(hidden)]
pub mod quantity;
#[doc(hidden)]
pub mod register;
#[doc(hidden)]
pub mod report;
#[doc(hidden)]
pub mod schema;
#[doc(hidden)]
pub mod settings;
#[doc(hidden)]
pub mod syntax;
#[doc(hidden)]
pub mod table;
#[doc(hidden)]
pub mod versions;
