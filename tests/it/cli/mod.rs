//! The command line: messages, exit codes, signals and whatever else concerns every command.

mod bounds;
#[cfg(unix)]
mod browser;
#[cfg(all(unix, feature = "plots"))]
#[cfg(target_os = "linux")]
mod first_figures;
mod first_screen;
mod formats;
mod fuzz;
#[cfg(unix)]
mod help_examples;
mod late_saves;
#[cfg(unix)]
mod permissions;
mod power;
mod refusals;
mod run;
pub mod shipped;
mod short_help;
#[cfg(unix)]
mod signals;
mod small_figures;
#[cfg(all(target_os = "linux", debug_assertions))]
mod unoptimised;
mod words;
