//! What changes several parts of the world. A procedure calls the parts' methods in order, and
//! writes no field itself.

mod attack;
mod cases;
mod changes;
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
