//! Chapters that go on where the README ends. What they show of the program a test writes down.

#[doc = include_str!("writing.md")]
pub mod writing {}

#[doc = include_str!("comparing.md")]
pub mod comparing {}

#[doc = include_str!("stressing.md")]
pub mod stressing {}

#[doc = include_str!("sweeping.md")]
pub mod sweeping {}

#[doc = include_str!("asking.md")]
pub mod asking {}

#[doc = include_str!("trusting.md")]
pub mod trusting {}

#[doc = include_str!("explaining.md")]
pub mod explaining {}
