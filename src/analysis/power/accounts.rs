//! Follows the money of one run, so that a staged dispute can be compared with its calm run.

use folkmoot_base::units::{Money, PartyId, share_of};
use folkmoot_engine::control::bands;
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::scenario::{Followers, Pays};
use folkmoot_engine::world::World;
use std::collections::{BTreeMap, BTreeSet};

/// The index of a request's stream and its arrival number there, which are the same under any
/// behaviour.
type RequestId = (usize, u32);

/// A row of the table of who decides what: the index of a kind of decision, and the index of a band
/// of cost in its route.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RowId {
    pub kind: usize,
    pub band: usize,
}

/// The money of the work and purchases of one row, in major units.
#[derive(Default)]
struct RowAccounts {
    requested: f64,
    /// What was paid for each request that was carried out.
    carried_out: BTreeMap<RequestId, f64>,
}

/// What a side stops of one row in one replicate.
#[derive(Clone, Copy, Debug)]
pub(super) struct RowShare {
    pub row: RowId,
    /// The row's share of the money requested in the calm run.
    pub weight: f64,
    /// The share of the row that is stopped.
    pub stopped: f64,
}

/// Returns the share of all money requested that is stopped; `None` without rows.
pub(super) fn total_stopped(rows: &[RowShare]) -> Option<f64> {
    // The weights add up to 1 but for rounding, which must not keep a full veto from being 1.
    let stopped = rows.iter().fold(0.0, |sum, row| sum + row.weight * row.stopped);
    share_of(stopped, rows.iter().map(|row| row.weight).sum())
}

/// What became of the money in one run, in major units.
#[derive(Default)]
pub(super) struct Accounts {
    rows: BTreeMap<RowId, RowAccounts>,
    /// The useful work, if that is the metric that the run has measured.
    pub work: Option<f64>,
    /// The requests that were rejected, lapsed, were withdrawn or are still open.
    refused: BTreeSet<RequestId>,
    paid_in: f64,
    refunds: Vec<Refund>,
}

/// What a member was paid on leaving, in major units.
struct Refund {
    party: PartyId,
    group: String,
    money: f64,
}

impl Accounts {
    /// Notes the refunds of a tick, and at the horizon what became of the requests.
    pub(super) fn observe(&mut self, world: &World, events: &[Event]) {
        let scenario = world.scenario();
        for event in events {
            if let Event::Left(party, _, refund) = *event
                && refund > Money(0)
            {
                let group = &scenario.groups[world.parties().group()[party.idx()].idx()];
                self.refunds.push(Refund {
                    party,
                    group: group.name.clone(),
                    money: refund.major(),
                });
            }
        }
        if world.now().0 == scenario.horizon.0 {
            self.close(world);
        }
    }

    fn close(&mut self, world: &World) {
        self.paid_in = world.treasury().paid_in().major();

        let kinds = &world.scenario().kinds;
        let bands: Vec<_> = kinds.iter().map(|kind| bands(&kind.route)).collect();

        let table = world.proposals();
        for at in 0..table.count() {
            let id = (table.source()[at].idx(), table.arrival()[at]);
            let source = &world.scenario().sources[id.0];
            if !matches!(source.pays, Pays::AtOnce | Pays::Work(_)) || source.refills.is_some() {
                continue;
            }

            // Nobody can stop what a cap bars anyway.
            let cost = table.cost()[at];
            let rules = world.scenario().version(table.version()[at]);
            if table.outcome()[at] != Some(Outcome::Executed)
                && rules.bars(&rules.sources[id.0], cost)
            {
                continue;
            }
            let kind = source.kind.idx();
            let band = bands[kind]
                .iter()
                .position(|band| band.contains(cost))
                .expect("every cost has a band");
            let row = self.rows.entry(RowId { kind, band }).or_default();
            row.requested += cost.major();

            match table.outcome()[at] {
                Some(Outcome::Executed) => {
                    let paid = cost.major() - table.withheld()[at].major();
                    *row.carried_out.entry(id).or_default() += paid;
                }
                Some(Outcome::Unfunded) => {}
                _ => _ = self.refused.insert(id),
            }
        }

        self.rows.retain(|_, row| row.requested > 0.0);
        self.refused.retain(|id| self.rows.values().all(|row| !row.carried_out.contains_key(id)));
    }

    /// Returns what a staged run stops of each row of this calm run. Where the calm run pays
    /// nothing for a row, `can_block` says whether the side could stop it by the rules.
    pub(super) fn stopped_in(
        &self,
        staged: &Accounts,
        can_block: &dyn Fn(RowId) -> bool,
    ) -> Vec<RowShare> {
        let requested: f64 = self.rows.values().map(|row| row.requested).sum();

        let mut shares = Vec::new();
        for (&row, calm) in &self.rows {
            let spent: f64 = calm.carried_out.values().sum();
            let still_spent: f64 =
                staged.rows.get(&row).map_or(0.0, |it| it.carried_out.values().sum());
            let refused = staged.refused.iter().filter_map(|id| calm.carried_out.get(id));

            // Where money is short, other requests take the place of refused ones, and nothing
            // falls. A refused budget or a cancelled instalment shows only in the fall.
            let lost = refused.fold(0.0, |sum, cost| sum + cost).max(spent - still_spent);
            let stopped = share_of(lost, spent).unwrap_or_else(|| f64::from(can_block(row)));
            shares.push(RowShare { row, weight: calm.requested / requested, stopped });
        }
        shares
    }

    /// Returns the rows of this calm run with nothing stopped.
    pub(super) fn unopposed(&self) -> Vec<RowShare> {
        self.stopped_in(self, &|_| false)
    }

    /// Returns the useful work of a staged run over that of this calm run; `None` unless the
    /// latter is positive.
    pub(super) fn work_kept_in(&self, staged: &Accounts) -> Option<f64> {
        let calm = self.work?;
        (calm > 0.0).then_some(staged.work? / calm)
    }

    /// Returns the refunds in this run to the `leavers` among the members of some groups.
    pub(super) fn refunds_of(&self, groups: &[String], leavers: Followers) -> f64 {
        let is_own = |it: &&Refund| groups.contains(&it.group) && leavers.include(it.party);
        self.refunds.iter().filter(is_own).fold(0.0, |sum, it| sum + it.money)
    }

    /// Returns the money that a side withdraws in a staged run: its `refund`, plus what is paid in
    /// during this calm run but not there.
    pub(super) fn money_withdrawn_in(&self, staged: &Accounts, refund: f64) -> f64 {
        (refund + (self.paid_in - staged.paid_in)).clamp(0.0, self.paid_in)
    }

    /// Returns a sum as a share of what is paid in during this run; `None` if nothing is.
    pub(super) fn share_of_paid_in(&self, money: f64) -> Option<f64> {
        share_of(money, self.paid_in)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(band: usize, requested: f64, carried_out: &[(u32, f64)]) -> (RowId, RowAccounts) {
        let carried_out = carried_out.iter().map(|(at, cost)| ((0, *at), *cost)).collect();
        (RowId { kind: 0, band }, RowAccounts { requested, carried_out })
    }

    fn accounts(carried_out: &[(u32, f64)], refused: &[u32]) -> Accounts {
        Accounts {
            rows: [row(0, 140.0, carried_out)].into(),
            refused: refused.iter().map(|at| (0, *at)).collect(),
            ..Accounts::default()
        }
    }

    #[test]
    fn a_row_weighs_what_is_requested_there_however_little_of_that_passes() {
        let staged = accounts(&[(0, 140.0)], &[1]);
        for (passed, can_block, share) in [
            (&[(1, 420.0)][..], false, 0.75),
            (&[(1, 1.0)], false, 0.75),
            (&[], true, 0.75),
            (&[], false, 0.0),
        ] {
            let mut calm = accounts(&[(0, 140.0)], &[]);
            calm.rows.extend([row(1, 420.0, passed)]);
            assert_eq!(total_stopped(&calm.stopped_in(&staged, &|_| can_block)), Some(share));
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
            assert_eq!(total_stopped(&calm.stopped_in(&staged, &|_| false)), Some(share), "{case}");
        }
        assert_eq!(total_stopped(&Accounts::default().unopposed()), None);
    }
}
