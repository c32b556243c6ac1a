//! Follows the money of one run, so that a staged dispute can be compared with its calm run.

use crate::runs::{Run, Status, Worker};
use folkmoot_base::units::share_of;
use folkmoot_model::event::{Event, Outcome};
use folkmoot_model::scenario::Pays;
use folkmoot_model::world::World;
use std::collections::{BTreeMap, BTreeSet};

/// The stream of a request and its place there, which are the same under any behaviour.
type RequestId = (usize, u32);

/// What became of the money in one run, in major units.
#[derive(Default)]
pub(super) struct Accounts {
    /// The cost of each piece of work and each purchase that was carried out.
    carried_out: BTreeMap<RequestId, f64>,
    /// Those that were rejected, lapsed, were withdrawn or are still open.
    refused: BTreeSet<RequestId>,
    paid_in: f64,
    /// By group.
    refunds: BTreeMap<String, f64>,
}

impl Accounts {
    /// Runs a replicate, and returns its accounts, or the run if it failed; `None` if it was given up.
    pub(super) fn of(worker: &mut Worker, replicate: u64) -> Option<Result<Accounts, Run>> {
        let mut accounts = Accounts::default();
        let run =
            worker.run_watched(replicate, &mut |world, events| accounts.observe(world, events))?;
        Some(if run.status == Status::Ok { Ok(accounts) } else { Err(run) })
    }

    fn observe(&mut self, world: &World, events: &[Event]) {
        let scenario = world.scenario();
        for event in events {
            if let Event::Left(party, _, refund) = event {
                let group = &scenario.groups[world.parties().group()[party.idx()].idx()];
                *self.refunds.entry(group.name.clone()).or_default() += refund.major();
            }
        }
        if world.now().0 == scenario.horizon.0 {
            self.close(world);
        }
    }

    fn close(&mut self, world: &World) {
        self.paid_in = world.treasury().paid_in().major();

        let table = world.proposals();
        for at in 0..table.count() {
            let id = (table.source()[at].idx(), table.arrival()[at]);
            let source = &world.scenario().sources[id.0];
            if !matches!(source.pays, Pays::AtOnce | Pays::Work(_)) || source.refills.is_some() {
                continue;
            }

            match table.outcome()[at] {
                Some(Outcome::Executed) => {
                    let paid = table.cost()[at].major() - table.withheld()[at].major();
                    *self.carried_out.entry(id).or_default() += paid;
                }
                Some(Outcome::Unfunded) => {}
                _ => _ = self.refused.insert(id),
            }
        }
        self.refused.retain(|id| !self.carried_out.contains_key(id));
    }

    /// Returns the share of this run's spending that another run stops; `None` without spending.
    pub(super) fn share_stopped_in(&self, staged: &Accounts) -> Option<f64> {
        let spent: f64 = self.carried_out.values().sum();

        // Where money is short, other requests take the place of refused ones, and nothing falls. A
        // refused budget or a cancelled instalment shows only in the fall.
        let refused = staged.refused.iter().filter_map(|id| self.carried_out.get(id));
        let fall = spent - staged.carried_out.values().sum::<f64>();
        share_of(refused.fold(0.0, |sum, cost| sum + cost).max(fall), spent)
    }

    /// Returns the refunds of some groups in another run, and what is no longer paid in there.
    pub(super) fn money_withdrawn_in(&self, staged: &Accounts, groups: &[String]) -> f64 {
        let refunds: f64 = groups.iter().filter_map(|group| staged.refunds.get(group)).sum();
        (refunds + (self.paid_in - staged.paid_in)).clamp(0.0, self.paid_in)
    }

    /// Returns that money as a share of what is paid in during this run; `None` if nothing is.
    pub(super) fn share_withdrawn_in(&self, staged: &Accounts, groups: &[String]) -> Option<f64> {
        share_of(self.money_withdrawn_in(staged, groups), self.paid_in)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn accounts(carried_out: &[(u32, f64)], refused: &[u32]) -> Accounts {
        Accounts {
            carried_out: carried_out.iter().map(|(at, cost)| ((0, *at), *cost)).collect(),
            refused: refused.iter().map(|at| (0, *at)).collect(),
            ..Accounts::default()
        }
    }

    #[test]
    fn a_side_stops_the_larger_of_what_it_refuses_and_what_is_not_spent() {
        let calm = accounts(&[(0, 75.0), (1, 25.0)], &[2]);
        for (case, staged, share) in [
            ("nothing differs", accounts(&[(0, 75.0), (1, 25.0)], &[2]), 0.0),
            ("another takes its place", accounts(&[(0, 75.0), (2, 40.0)], &[1]), 0.25),
            ("its budget is refused", accounts(&[(1, 25.0)], &[]), 0.75),
            ("an instalment is cancelled", accounts(&[(0, 25.0), (1, 25.0)], &[]), 0.5),
            ("all are refused", accounts(&[], &[0, 1, 2]), 1.0),
        ] {
            assert_eq!(calm.share_stopped_in(&staged), Some(share), "{case}");
        }
        assert_eq!(Accounts::default().share_stopped_in(&calm), None);
    }
}
