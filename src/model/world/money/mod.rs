//! Money: the treasury, the payment of accepted proposals, and what members stake on disputes.

pub(super) mod execution;
pub(super) mod instalments;
pub(super) mod limits;
mod outlook;
pub(super) mod stakes;
pub(super) mod treasury;
