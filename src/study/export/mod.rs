//! Turns finished rows into final tables, plots and the page of a brief.
//!
//! Nothing here simulates, and no number waits for a plot.

pub mod answers;
pub mod brief;
mod drawing;
mod finish;
mod picture;
#[cfg(feature = "plots")]
mod plot;
mod plots;
pub mod survey;
pub mod sweep;

pub use drawing::Drawing;
pub use finish::finish;
pub use picture::{
    Bar, BarEnd, Beside, Chart, Dot, Effect, Head, Influence, Peel, Picture, Plane, Ranking, Region, Side, Spot, Track,
};
pub use plots::Plots;
