//! Turns finished rows into final tables, plots and the page of a brief.
//!
//! Nothing here simulates, and no number waits for a plot.

pub mod answers;
pub mod brief;
mod drawing;
mod final_outputs;
#[cfg(feature = "plots")]
mod plot;
mod plot_data;
mod plot_formats;
mod rule_set;
pub mod survey;
pub mod sweep;

pub use drawing::Drawing;
pub use final_outputs::finish;
pub use plot_data::{
    Bar, BarEnd, Beside, Chart, Dot, Effect, Head, Influence, Peel, Picture, Plane, Ranking, RecountChart, Region, Side, Spot,
    Track,
};
pub use plot_formats::Plots;
pub use rule_set::RuleSetSummary;
