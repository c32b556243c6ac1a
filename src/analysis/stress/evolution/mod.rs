//! Attacks on an organisation whose rules or members change, and the remedies that answer them.
//! Nothing here adds a plan or a remedy to a scenario without elections, changes and open groups.

mod elections;
mod openings;
mod phases;
mod safeguards;
mod weakenings;

pub(crate) use elections::add_election_openings;
pub(crate) use openings::{Family, Opening, add_openings};
pub(crate) use phases::Phase;
pub(crate) use safeguards::{is_overwritten, safeguards};

use folkmoot_engine::scenario::Scenario;

/// Returns whether a scenario has changes, or a group that newcomers can join.
pub fn has_changes_or_open_groups(scenario: &Scenario) -> bool {
    !scenario.changes.is_empty()
        || scenario.groups.iter().any(|group| group.membership.joins.is_some())
}
