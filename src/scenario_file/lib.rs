//! The scenario file: its format, reading and writing it, its messages, and the tables beside it.
//! Programs reach all of it through `folkmoot-engine`; the paths here are not part of the library's
//! interface.
//!
//! The crate exists to keep builds short. No run waits for this code, so it is optimised less than
//! the engine. That holds only while the functions that read and write are not generic: a generic
//! function is compiled in the crate that calls it.
//!
//! Start with `file::ScenarioFile`, which is the format, and `load::read_scenario`, which reads it.
//! A scenario passes through these modules:
//!
//! 1. `input` reads the bytes within a size limit and decodes them.
//! 2. `syntax` parses the text into a `Document`, in which every value knows its place. It applies
//!    the edits of `--set`, and then reads the document into a `ScenarioFile`.
//! 3. `register` and `requests` read the tables of members and of requests that the scenario names,
//!    both through `table`.
//! 4. `defaults` fills in what the author left out.
//! 5. `syntax::write` writes the *resolved* text: the scenario with every default spelt out.
//!
//! Two more modules define parts of the format: `settings` has the tables that the engine uses
//! nearly as written, and `attack` has the adversary's moves. `problem`, `report` and `diagnostics`
//! build the error messages. `schema` and `parameters` describe the keys as data.
//!
//! The doc comments of the format's types are shown to users: they become the JSON Schema and the
//! catalogue of keys.

pub mod attack;

pub mod ambiguous_numbers;
pub mod defaults;
mod deserializer;
pub mod diagnostics;
pub mod edits;
pub mod file;
pub mod former_defaults;
pub mod input;
pub mod load;
pub mod parameters;
pub mod problem;
pub mod quantity;
pub mod register;
pub mod report;
pub mod requests;
pub mod schema;
pub mod settings;
pub mod syntax;
pub mod table;
pub mod versions;
