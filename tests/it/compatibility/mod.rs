//! Programs, command lines and vectors written for earlier releases keep working. Fix a failure here in the library, not in the test.

mod flags;
mod long_amounts;
mod old_programs;
mod paths;
mod user_program;
