//! Attitudes: what members expect, fear and resent, whom they distrust, and to whom they defer.

mod accommodation;
mod funder_influence;
mod objectors;
mod protest;
mod satisfaction;
mod vigilance;

use crate::reuse::emptied;
use crate::scenario::expected_merit::mean_submitted_merit;
use crate::world::{Members, Run};
use accommodation::Accommodation;
use folkmoot_base::units::PartyId;
use funder_influence::FunderInfluence;
use protest::ProtestState;
use satisfaction::Sentiment;
use vigilance::Concerns;

/// What members make of the organisation, besides the columns `satisfaction` and `distrust` of
/// their table.
#[derive(Default)]
pub(in crate::world) struct Attitudes {
    pub sentiment: Sentiment,
    pub concerns: Concerns,
    pub funder_influence: FunderInfluence,
    pub accommodation: Accommodation,
    protest_state: ProtestState,
}

impl Attitudes {
    /// Nothing has happened, and every member has its first satisfaction.
    pub(crate) fn restart(&mut self, run: &Run, members: &mut Members) {
        let scenario = run.day_zero;
        *self = Attitudes {
            protest_state: ProtestState::new(scenario.organisation.protest),
            ..emptied!(self as Attitudes: concerns, funder_influence; sentiment, accommodation)
        };
        self.accommodation.restart(scenario.groups.len());
        let submitted = mean_submitted_merit(scenario);
        self.sentiment
            .restart(scenario.groups.iter().map(|group| group.trust.unwrap_or(submitted)));

        (0..run.n_rows).for_each(|p| self.welcome(run, members, PartyId::at(p)));
    }
}
