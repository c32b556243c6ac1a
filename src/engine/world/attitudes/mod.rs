//! Attitudes: what members expect, fear and resent, whom they distrust, and to whom they defer.

mod accommodation;
mod funder_influence;
mod objectors;
mod protest;
mod satisfaction;
mod vigilance;

use crate::behaviour::amendments::gain_from_purpose;
use crate::reuse::emptied;
use crate::scenario::expected_merit::mean_submitted_merit;
use crate::world::{Members, Run, Work};
use accommodation::Accommodation;
use folkmoot_base::units::{PartyId, Point};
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

    /// Adds to each party's gain from a change what it makes of the direction in which that moves the
    /// purpose.
    pub(crate) fn add_purpose_gains(
        &self,
        run: &Run,
        members: &Members,
        work: &Work,
        shift: Option<Point>,
        gains: &mut [f64],
    ) {
        let Some(shift) = shift else { return };
        for (p, gain) in gains.iter_mut().enumerate() {
            let own = members.ideal_points.of(PartyId::at(p));
            let ideal =
                if members.table.leads()[p] { self.funder_influence.bend(&own) } else { own };
            let stake = run.in_force.groups[members.table.group()[p].idx()].stake;
            *gain += gain_from_purpose(stake, &ideal, work.position.purpose(), &shift);
        }
    }
}
