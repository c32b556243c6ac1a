//! The operations that change several parts of the world at once, as methods of `World`.
//!
//! A procedure calls the parts' methods in order, and writes no field itself. Logic that changes
//! only one part belongs to that part. The simulation calls the procedures in each tick. Start with
//! `stages`, which moves a proposal along its route.
//!
//! A proposal passes through these files:
//!
//! 1. `submission` turns an idea or a motion into a proposal.
//! 2. `stages` opens each stage, and `electorates` seats its members.
//! 3. `reading` and `meetings` put the proposal before them.
//! 4. `intents` applies their votes and objections, and `rally` adds late supporters.
//! 5. `stages` asks the rule for a verdict, unless `deferred_counts` finds that none can be due.
//!    `withdrawal` voids or restarts a proposal without one.
//! 6. `execution` funds an accepted proposal, `payments` releases its instalments (and collects
//!    dues), and `work` completes it.
//!
//! The other files are:
//!
//! - Time: `start` resets a run, and `tick` begins and ends a tick.
//! - Members: `membership` for arrivals, `exits` for departures, and `elections`.
//! - The adversary: `attack` for its turn, and `insiders` for recruits, bribes and tokens.
//! - Accountability: `thefts` for audits and discovery, and `cases` for sanctions.
//! - Changes of the rules: `changes`, and `transition` for the proposals under way.
//!
//! Whatever changes who holds a seat must be followed by `update_seats`, in `seats`. It takes the
//! tick from which the change counts: the current one at the start of a tick, and the next one at
//! its end.

mod approval;
mod attack;
mod cases;
mod changes;
mod deferred_counts;
mod elections;
mod electorates;
mod execution;
mod exits;
mod insiders;
mod intents;
mod meetings;
mod membership;
mod payments;
mod rally;
mod reading;

mod seats;
mod stages;
mod start;
mod submission;
mod thefts;
mod tick;
mod transition;
mod withdrawal;
mod work;
