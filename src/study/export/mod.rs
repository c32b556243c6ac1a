//! Turns finished rows into final tables, plots and the page of a brief.
//!
//! This module is mostly the public path of code that lives elsewhere, so that released names stay
//! the same:
//!
//! - `finish`, `sweep` and `answers` come from `final_tables`, which summarises the rows of a
//!   result folder once all runs are done.
//! - The charts, from `Picture` to `survey`, come from `plots`.
//!
//! Only `brief` has its source here. It words the results of `experiment::brief` and renders them
//! as an HTML page; start with its overview. To change a table or a plot, open the module that
//! defines it. To change which rule set is recommended, open `experiment::brief`.

pub mod brief;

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
