//! The crate `folkmoot-base`. Most of its tests are beside its code.

mod discovery_oracle;
