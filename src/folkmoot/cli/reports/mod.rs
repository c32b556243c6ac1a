//! Text reports that several commands share.
//!
//! Most functions here take a typed report, from `crate::report` or a study, and return a `String`
//! for the command to print. Start with `run_summary`, the first screen of `run`. `run_text` is the
//! long form, for `run --all` and `replay`. The other parts are:
//!
//! - `folder_readme`: the first screen of `run` as a file, with a list of the folder's tables.
//! - `authority_text`: the table of who decides what.
//! - `rights_text`: the power balance by side, and `balance_text`: by group.
//! - `rule_effect`: what the rule under study and the attack do.
//! - `stage_table`: what each stage passed and stopped.
//! - `timeline_text`: when changes began, and the recovery from them.
//! - `habits_text`: simulated habits beside known facts.
//!
//! `form_text` lays out the grids of `run`, `compare`, `brief`, `stress` and `explain`, and
//! `sweep_findings` opens `sweep` and `summarize`. `trace_text` narrates a run, and has `wrapped`,
//! which breaks prose at 100 columns with the help of `lines`. Only `trace_text` and `habits_text`
//! start runs of their own.

pub(super) mod balance_text;
pub(super) mod folder_readme;
pub(super) mod form_text;
pub(super) mod habits_text;
mod lines;
pub(crate) mod rights_text;
pub(super) mod rule_effect;
pub(super) mod run_summary;
pub(super) mod run_text;
pub(super) mod stage_table;
pub(crate) mod sweep_findings;
pub(super) mod timeline_text;
pub(super) mod trace_text;
