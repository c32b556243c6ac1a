//! The golden hashes without the crates above the engine, for the gate's build with other
//! instructions. `cargo test` runs the same module in `tests/it`.

extern crate folkmoot_engine as folkmoot;

#[path = "../../../tests/it/engine/golden/mod.rs"]
#[allow(unreachable_pub, reason = "other modules of `tests/it` use these items")]
mod golden;
