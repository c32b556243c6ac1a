//! Dispute rules: a claim is upheld unless somebody stakes money against it.

pub mod bonds;
pub mod claim;
pub mod jury;
