//! Attention: which members read which open proposals, when, and at which meetings.

pub(super) mod ballot_review;
pub(super) mod fixed_turnout;
pub(super) mod independent_readers;
pub(super) mod meetings;
mod participation;
pub(super) mod read_schedule;
pub(super) mod readers;
pub(super) mod reading;
pub(super) mod reading_queue;
#[cfg(test)]
pub(super) mod reference_model;
pub(super) mod scrutiny;
mod special_meetings;
pub(super) mod vigilance;
