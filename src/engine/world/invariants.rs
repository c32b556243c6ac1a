//! Invariants checked as a run proceeds, in release builds too.

use crate::behaviour::motivation::MOTIVATION_RANGE;
use crate::world::{CellState, World};
use folkmoot_base::rules::Side;
use folkmoot_base::units::{Point, moved};

/// An invariant that does not hold.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Breach {
    /// Money appeared or vanished.
    #[error("the treasury does not balance")]
    Treasury,
    /// Staked money appeared or vanished.
    #[error("what is staked does not add up")]
    Stakes,
    /// A stage's tally has more seats or more weight than its electorate.
    #[error("a stage counts more seats or more weight than it has")]
    Electorate,
    /// A position in issue space, or a level of trust, is infinite or NaN.
    #[error("a position or a level of trust is not a finite number")]
    NotFinite,
    /// A cell's motivation left its bounds.
    #[error("a cell's motivation is out of bounds")]
    Motivation,
    /// The list of open proposals does not match the proposals without an outcome.
    #[error("open proposals and undecided proposals differ")]
    Lost,
}

impl World<'_> {
    /// Checks only that money is conserved, in the treasury and in members' stakes.
    pub(crate) fn check_money(&self) -> Result<(), Breach> {
        if !self.finance.treasury.is_money_conserved() {
            return Err(Breach::Treasury);
        }
        if self.finance.stakes.is_money_conserved(self.members.table.purse()) {
            Ok(())
        } else {
            Err(Breach::Stakes)
        }
    }

    /// Checks all invariants: money is conserved, numbers are in bounds, no tally exceeds its
    /// electorate, and the open proposals are exactly the undecided ones.
    ///
    /// # Errors
    /// The first invariant that does not hold.
    pub fn check(&self) -> Result<(), Breach> {
        self.check_money()?;

        // Zero times a number is zero, unless that is infinite or not a number: so one test serves
        // for all.
        let add_zeroed = |sums: Point, point: &Point| moved(&sums, &point.map(|axis| 0.0 * axis));
        let start = add_zeroed(add_zeroed(Point::default(), self.course()), self.purpose());
        let zeros =
            self.work.cells.iter().fold(start, |sums, team| add_zeroed(sums, &team.position));
        if self
            .attitudes
            .sentiment
            .trust()
            .iter()
            .fold(zeros.iter().sum::<f64>(), |sum, trust| sum + 0.0 * trust)
            .is_nan()
        {
            return Err(Breach::NotFinite);
        }

        let motivated = |team: &CellState| {
            !team.is_open || (MOTIVATION_RANGE.0..=MOTIVATION_RANGE.1).contains(&team.motivation)
        };
        if !self.work.cells.iter().all(motivated) {
            return Err(Breach::Motivation);
        }

        for slot in self.decisions.open_proposals.open() {
            let state = &self.decisions.states[slot.idx()];
            debug_assert!(
                std::ptr::eq(
                    self.decisions.routes[slot.idx()],
                    self.decisions.route_of(&self.run, state.proposal)
                ),
                "the slot has its proposal's route"
            );

            // Vetoes are among the ballots against.
            let objections = if state.stage_state.takes_vetoes {
                Side::default()
            } else {
                state.stage_state.objections
            };
            let acted = state.stage_state.count.cast() + objections + state.stage_state.pending;
            let entitled = state.stage_state.electorate;
            if state.stage_state.live
                && (acted.seats > entitled.seats || acted.weight > entitled.weight)
            {
                return Err(Breach::Electorate);
            }
            if self.decisions.proposals.outcome()[state.proposal.idx()].is_some() {
                return Err(Breach::Lost);
            }
        }

        let undecided =
            self.decisions.proposals.count() - self.decisions.open_proposals.n_decided();
        if undecided != self.decisions.open_proposals.open().len() {
            Err(Breach::Lost)
        } else {
            Ok(())
        }
    }
}
