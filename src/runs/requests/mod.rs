//! Where requests go: what happens to each in a few runs, and each body's part of the wait.
//!
//! ```text
//!   runs --> Log --> Selection of rows --> Waits by column --> plots/throughput | the workbench
//! ```

pub mod demand;
mod log;
mod request;
mod selection;
mod waits;

pub use log::{Incident, Log, LoggedRun};
pub use request::{End, Place, Request, Stay};
pub use selection::Selection;
pub use waits::{Column, SideWaits, Waits, is_notably_put_off, whole_days};
