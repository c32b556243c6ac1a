//! A model of bank runs.

use crate::math;

/// The best contract for those who do not know yet whether they will need their money early.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Contract {
    /// Payment per unit to a depositor who withdraws early.
    pub early: f64,
    /// Payment per unit to a depositor who waits.
    pub late: f64,
    /// Share of withdrawals above which waiting pays less than running; `None` where no run pays.
    pub tips_at: Option<f64>,
}

/// Returns the optimal contract, given the share `impatient` who need money early, the return
/// `grows` on deposits that stay, and constant relative risk aversion `gamma`.
///
/// `c1 = R / (t R + (1 - t) R^(1/gamma))`, `c2 = c1 R^(1/gamma)`. All running is an equilibrium iff
/// `c1 > 1`, that is iff `gamma > 1`; it tips above `(R - c1) / (c1 (R - 1))`. A claim pro rata has
/// no such equilibrium.
///
/// # Source
/// Diamond and Dybvig, "Bank Runs, Deposit Insurance, and Liquidity" (1983).
pub fn contract(impatient: f64, grows: f64, gamma: f64) -> Contract {
    let ratio = math::pow(grows, 1.0 / gamma);
    let early = grows / (impatient * grows + (1.0 - impatient) * ratio);
    let runs = early > 1.0 + 1e-12;
    let tips_at = runs.then(|| (grows - early) / (early * (grows - 1.0)));
    Contract { early, late: early * ratio, tips_at }
}
