//! Vote delegation.

pub mod liquid;
