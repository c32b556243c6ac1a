//! Uses every public path, function, method, field and variant of commit 4d92d106, with its type.
//! If one changes, this file no longer compiles. `cargo semver-checks` cannot do this: it takes an
//! item that has moved to another crate, or become an alias, for removed.
#![allow(
    dead_code,
    deprecated,
    irrefutable_let_patterns,
    unused,
    clippy::all,
    reason = "generated code, which only has to compile"
)]

use folkmoot as fm;

fn is<T: ?Sized>(_: &T) {}

include!("released-4d92d106.in");
