//! Turns finished rows into final tables, plots and the page of a brief.

pub mod brief;

pub use crate::final_tables::{answers, finish, sweep};
pub use crate::plots::{
    Bar, BarEnd, Beside, Chart, Dot, Drawing, Effect, Head, Influence, Peel, Picture, Plane, Plots, Ranking, RecountChart,
    Region, RuleSetSummary, Side, Spot, Track, survey,
};
