//! The settings that a run reads in the same form as the file has them, with names replaced by ids.
//!
//! A table belongs here if one type can serve both the file and the run. Tables that the engine has
//! to convert are in `file`. A type that refers to a body, group or cell is generic over the
//! reference: the file has `Instalments<String>`, and a run has `Instalments<BodyId>`, which is the
//! default. The docs of types that derive `JsonSchema` are the help that users see.
//!
//! The files are divided by subject. Start with `organisation`, which has the assumptions about how
//! members behave.
//!
//! - Money: `spending`, `dues`, and the adversary's `prices`.
//! - Bodies: `meetings` and `eligibility`, with yearly dates from `calendar`.
//! - Reactions to events: `accountability` (sanctions, audits, instalments) and `changes`.
//! - Reading and writing: `optional_keys` supplies defaults. `sanctions_file` holds the written
//!   form of the sanctions, which differs from their fields.
//!
//! This crate is optimised less than the engine, so the methods that a tick calls are `#[inline]`.

mod accountability;
pub mod calendar;
mod changes;
mod dues;
mod eligibility;
mod meetings;
mod optional_keys;
mod organisation;
mod prices;
mod sanctions_file;
mod spending;

pub use accountability::{
    Audit, CaseMotion, Complaints, Dismissal, Instalments, ProposedFile, Recovery, Sanctions,
    SuspensionProcedure, Trigger,
};
pub use calendar::{Dates, DayOfYear, PerCalendar};
pub use changes::{
    Among, Bounds, Conditions, Effect, Headcount, Movement, Pending, Recent, Survey, Training,
};
pub use dues::Dues;
pub use eligibility::{Inactivity, Incompatibility};
pub use meetings::{Convening, Meetings, Proxies, Reconvening, Schedule, SpecialMeetings};
pub(crate) use optional_keys::{default_days, default_percent, with_defaults};
pub use organisation::{
    BodyKind, Budget, CaptureConditions, Feelings, Identity, Lending, Leverage, Participation,
    Pays, Tranches, Vigilance,
};
pub use prices::{Price, Prices};
pub use spending::{Costs, Income, Limit, Period, TreasuryPolicy, Wallet};
