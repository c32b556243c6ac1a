//! Money: the treasury, the payment of accepted proposals, and what members stake on disputes.

pub(super) mod commitments;
pub(super) mod dues;
pub(super) mod execution;
pub(super) mod instalments;
mod limits;
mod outlook;
pub(super) mod stakes;
pub(super) mod treasury;
