//! What is made of finished rows for people: the tables of the end, pictures, and the page of a brief.
//!
//! Nothing here runs anything, and no number waits for a picture.

pub mod answers;
pub mod brief;
mod finish;
mod picture;
#[cfg(feature = "plots")]
mod plot;
mod plots;
pub mod survey;
pub mod sweep;

pub use finish::finish;
pub use picture::{
    Bar, BarEnd, Beside, Chart, Dot, Drawing, Effect, Head, Influence, Peel, Picture, Plane, Ranking, Region, Side, Spot, Track,
};
pub use plots::Plots;
