//! The settings that a run reads in the same form as the file has them, with names replaced by ids.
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
mod recurring;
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
