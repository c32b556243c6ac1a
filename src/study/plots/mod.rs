//! Plots: what each one shows, and how it is drawn. [`crate::export`] has the public items.
//!
//! ```text
//!   data  rule_set  survey  -->  draw (feature `plots`)  -->  drawing (SVG or PNG)
//! ```
//!
//! Nothing here simulates, and no number waits for a plot.

mod data;
#[cfg(feature = "plots")]
pub(crate) mod draw;
mod drawing;
mod formats;
mod rule_set;
pub mod survey;

#[doc(hidden)]
pub use data::{Arrow, Course, LossRow};
pub use data::{
    Bar, BarEnd, Chart, Dot, Effect, FindingSpread, GainRow, Head, Influence, Peel, Picture, Plane,
    Ranking, RankingDetail, RecountChart, Region, Side, Spot, Track,
};
pub use drawing::Drawing;
#[doc(hidden)]
pub use drawing::lacks_letters;
pub use formats::Plots;
pub use rule_set::RuleSetSummary;
