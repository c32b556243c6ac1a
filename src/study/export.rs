//! Turns finished rows into final tables, plots and the page of a brief.

// This file only gives public paths. No code in this crate imports through it.

pub use crate::brief::page as brief;

pub use crate::final_tables::{by_setting as answers, finish, sweep};
#[doc(hidden)]
pub use crate::plots::{Arrow, Course, LossRow, lacks_letters};
pub use crate::plots::{
    Bar, BarEnd, Chart, Dot, Drawing, Effect, FindingSpread, GainRow, Head, Influence, Peel,
    Picture, Plane, Plots, Ranking, RankingDetail, RecountChart, Region, RuleSetSummary, Side,
    Spot, Track, survey,
};

#[deprecated(note = "renamed to `RankingDetail`")]
#[doc(hidden)]
pub use RankingDetail as Beside;
