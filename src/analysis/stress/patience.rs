//! Ends a run of the search once its adversary has given up. Reported figures come from whole runs.

use folkmoot_base::units::Money;
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::World;
use folkmoot_scenario_file::attack::Move;

/// How much of a run must be simulated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Extent {
    /// Enough that every field of the episode is right.
    Whole,
    /// Only enough that the money taken is right.
    Thefts,
}

pub(crate) fn is_refusal(outcome: Outcome) -> bool {
    matches!(outcome, Outcome::Rejected | Outcome::Lapsed | Outcome::Withdrawn)
}

/// Counts the consecutive refusals that a plan has met, up to the number after which it quits.
pub(crate) struct Patience {
    n_refusals: u32,
    max_refusals: u32,
}

impl Patience {
    /// Creates the counter if the run may end when the adversary quits; otherwise `None`. It may
    /// not with instalments, which are paid later.
    pub(crate) fn of(scenario: &Scenario, extent: Extent) -> Option<Patience> {
        if extent == Extent::Whole || scenario.kinds.iter().any(|kind| kind.instalments.is_some()) {
            return None;
        }

        let refusals = |step: &Move| if let Move::Quit(quit) = step { quit.refusals } else { None };
        let max_refusals =
            scenario.organisation.adversary.as_ref()?.plan.iter().find_map(refusals)?;
        Some(Patience { n_refusals: 0, max_refusals })
    }

    /// Counts the refusals of a tick, and returns whether no further request can be paid.
    pub(crate) fn is_exhausted_by(&mut self, world: &World, events: &[Event]) -> bool {
        let proposals = world.proposals();
        let is_dishonest = |at: usize| proposals.diverted()[at] > Money(0);
        let before = self.n_refusals;
        for event in events {
            match *event {
                Event::Decided(id, Outcome::Executed) if is_dishonest(id.idx()) => {
                    self.n_refusals = 0
                }
                Event::Decided(id, outcome) if is_dishonest(id.idx()) && is_refusal(outcome) => {
                    self.n_refusals += 1;
                }
                _ => {}
            }
        }

        let is_open = |at: usize| is_dishonest(at) && proposals.outcome()[at].is_none();
        self.n_refusals > before
            && self.n_refusals >= self.max_refusals
            && !(0..proposals.count()).any(is_open)
    }
}
