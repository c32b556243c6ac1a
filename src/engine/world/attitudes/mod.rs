//! Attitudes: what members expect, fear and resent, whom they distrust, and to whom they defer.
//!
//! This module keeps the state behind those attitudes and applies the formulas of `behaviour` to
//! it. Completed work, overruled objections, thefts and departures come in. Out come each member's
//! *exit margin* (how far it is above the threshold below which it leaves), distrust of proposers,
//! and the direction in which proposers aim their ideas.
//!
//! Read `satisfaction.rs` first: it updates satisfaction and computes the exit margins. Then:
//!
//! - `leaving.rs` says what of that can make a member leave.
//! - `vigilance.rs` handles distrust, discovered thefts and the fear of pending proposals.
//! - `objectors.rs` remembers who objected to each unfinished proposal.
//! - `funder_influence.rs` measures the dependency on each funder, and *bends* (shifts) the wishes
//!   of leaders towards the funders whom the organisation needs.
//! - `accommodation.rs` turns ideas towards the members who can stop them. A stage's *hold*, 0 to
//!   1, measures its power to stop an idea.
//! - `protest.rs` drives the dual-governance state machine.
//!
//! Members reconsider leaving or protesting only after `Sentiment::stir` has been called, so code
//! that changes an exit margin must call it. Satisfaction and distrust themselves are columns of
//! the member table.

mod accommodation;
mod funder_influence;
mod leaving;
mod objectors;
mod protest;
mod satisfaction;
pub(super) mod vigilance;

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

/// The members' attitudes to the organisation, apart from the columns `satisfaction` and `distrust`
/// of the member table.
#[derive(Default)]
pub(in crate::world) struct Attitudes {
    pub sentiment: Sentiment,
    pub concerns: Concerns,
    pub funder_influence: FunderInfluence,
    pub accommodation: Accommodation,
    protest_state: ProtestState,
}

impl Attitudes {
    /// Resets all attitudes for a new run, and gives every member its initial satisfaction.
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

    /// Adds to each party's entry in `gains` what the party gains if a rule change moves the
    /// organisation's purpose by `shift`.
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
