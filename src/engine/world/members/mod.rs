//! Members: their traits and seats, how their voting weight and satisfaction change, and when they protest or leave.

pub(super) mod activity;
pub(super) mod appointments;
mod candidacy;
pub(super) mod cases;
mod complaints;
pub(super) mod delegated_votes;
pub(super) mod drawn_panels;
mod election_turnout;
pub(super) mod elections;
pub(super) mod exits;
pub(super) mod funder_influence;
pub(super) mod ideal_points;
pub(super) mod member_table;
mod objectors;
pub(super) mod protest;
mod recall;
pub(super) mod removals;
pub(super) mod reputation;
pub(super) mod roster;
pub(super) mod row_layout;
pub(super) mod satisfaction;
pub(super) mod seat_run;
pub(super) mod seats;
pub(super) mod vacancies;
pub(super) mod weight_snapshots;
