//! Exhaustive tests of the rules' state machines: every action of a few accounts at every moment,
//! until no new state is found. Terminal states are never left, nothing deadlocks, and documented
//! delays hold on every path.
//!
//! | machine | where |
//! |---|---|
//! | dual governance, its signalling and its way back | [`protest`] |
//! | votes with what ends them early or late, councils, consent, one member's word, optimistic review, conviction | [`single_stage`] |
//! | verdicts before the deadline, under every way in which the other members could still act | `tests/it/base/early_verdicts.rs` |
//! | timelocks and retention, continuous approval | [`timelocks`] |
//! | routes: stages strung together | [`routes`] |
//! | bonds that double, what jurors share | [`disputes`] |
//! | councils of committees | [`committees`] |
//! | choices among proposals | [`choices`] |
//! | elections and recall | [`elections`] |
//! | exits, ragequits, forks | [`exits`] |

mod choices;
mod committees;
mod disputes;
mod elections;
mod exits;
mod protest;
mod routes;
mod single_stage;
mod timelocks;

use std::collections::BTreeSet;
use std::fmt::Debug;

/// Visits every state that is reached from `start`; `next` gives all that may follow a state.
pub(crate) fn explore<S: Debug>(start: S, next: impl Fn(&S) -> Vec<S>) -> usize {
    let mut seen = BTreeSet::from([format!("{start:?}")]);
    let mut waiting = vec![start];
    while let Some(state) = waiting.pop() {
        waiting.extend(next(&state).into_iter().filter(|state| seen.insert(format!("{state:?}"))));
    }
    seen.len()
}
