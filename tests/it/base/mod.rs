//! The crate `folkmoot-base`. Most of its tests are beside its code, where they are not optimised.
//! Those that compute much are here.

mod discovery_oracle;
mod early_verdicts;
mod sampled_power;
mod sensitivity_oracles;
