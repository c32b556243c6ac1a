//! Plots: what each one shows, and how it is drawn.
//!
//! ```text
//!   data  rule_set  survey  -->  draw (feature `draw`)  -->  drawing (SVG or PNG)
//! ```
//!
//! A caller describes a plot as a `Picture`: a title, a caption and a `Chart` that holds the
//! numbers. `Picture::draw` turns it into a `Drawing`, which is an SVG that can be rasterised to
//! PNG. Start with `data`.
//!
//! - `data` defines `Picture` and the data of each kind of chart.
//! - `rule_set` summarises the power balance and throughput of a rule set.
//! - `survey` prepares the plots of a sweep. A survey holds the metrics by lever setting.
//! - `draw` lays out and draws all plots.
//! - `drawing` has the methods that render a plot, and `formats` selects the files to write.
//!
//! Only `draw` needs the feature `draw`. Without it, the data types still exist, and an attempt to
//! draw returns an error. Nothing here simulates, and no result depends on a plot.

mod data;
#[cfg(feature = "draw")]
pub mod draw;
mod drawing;
mod formats;
mod rule_set;
pub mod survey;

pub use data::{
    Arrow, BackstopChart, BackstopRow, Bar, BarEnd, Chart, Course, Dot, Effect, FindingSpread,
    GainRow, Head, Influence, LossRow, Peel, Picture, Plane, Ranking, RankingDetail, RecountChart,
    Region, Side, Spot, Track,
};
pub use drawing::{Drawing, lacks_letters};
pub use formats::Plots;
pub use rule_set::RuleSetSummary;
