//! Exhaustive tests of the rules' state machines: every action of a few accounts at every moment, until no new state is found.
//! Terminal states are never left, nothing deadlocks, and documented delays hold on every path.
//!
//! | machine | where |
//! |---|---|
//! | dual governance, its signalling and its way back | [`protest`] |
//! | votes with what ends them early or late, councils, consent, one member's word, optimistic review, conviction | [`questions`] |
//! | verdicts before the deadline, under every way in which the other members could still act | [`early`] |
//! | timelocks and retention, continuous approval | [`clocks`] |
//! | routes: stages strung together | [`routes`] |
//! | bonds that double, what jurors share | [`disputes`] |
//! | councils of committees | [`committees`] |
//! | choices among proposals | [`choices`] |
//! | elections and recall | [`offices`] |
//! | exits, ragequits, forks | [`leaving`] |

mod choices;
mod clocks;
mod committees;
mod disputes;
mod early;
mod leaving;
mod offices;
mod protest;
mod questions;
mod routes;

use std::collections::BTreeSet;
use std::fmt::Debug;

/// Visits every state that is reached from `start`; `next` gives all that may follow a state.
pub fn explore<S: Debug>(start: S, next: impl Fn(&S) -> Vec<S>) -> usize {
    let mut seen = BTreeSet::from([format!("{start:?}")]);
    let mut waiting = vec![start];
    while let Some(state) = waiting.pop() {
        waiting.extend(next(&state).into_iter().filter(|state| seen.insert(format!("{state:?}"))));
    }
    seen.len()
}
