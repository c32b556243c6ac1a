//! The part of a record about members and money: who was decisive, who left, what was taken, and
//! satisfaction.

use super::Pivots;
use crate::event::{Event, Means};
use crate::world::{Treasury, World};
use folkmoot_base::units::{Money, Tick, distance_squared, share_of};

/// The record of members' influence, departures and satisfaction, and of the money, over one run.
#[derive(Clone, Debug, Default)]
pub struct MemberRecord {
    /// The treasury as of the last reporting date.
    pub pool: Treasury,
    /// The treasury as of the end of the warm-up; `None` until then, or without a warm-up.
    pub(super) pool_at_warm_up: Option<Treasury>,
    /// The decisions in which a stage would have ended differently without each party, its own
    /// proposals excluded.
    pub decisive: Pivots,
    /// The decisions in which each party could have changed a stage's ending by acting otherwise,
    /// its own proposals excluded.
    pub pivotal: Pivots,
    /// The first tick on which each condition of capture was met, indexed by `Means`.
    capture_ticks: [Option<Tick>; 3],
    /// All that the attack had cost by the last reporting date.
    pub attack_cost: Money,
    /// What the attack had cost when a condition of capture was first met.
    pub cost_of_capture: Option<Money>,
    /// The tick of each departure after the warm-up, except by dismissal, turnover or unpaid dues.
    pub exits: Vec<Tick>,
    /// The number of `exits` by members who had paid in money.
    pub(super) n_funder_exits: u32,
    /// The number of members who had paid in any money by the last reporting date.
    pub(super) n_payers: usize,
    /// Seats that took part over seats entitled, summed over stages, and the number of stages.
    turnout_sum_and_count: (f64, f64),
    /// Three sums over the ticks after the warm-up: the distance of the organisation's position
    /// from the purpose, the open cells' mean motivation, and their mean distance from the purpose.
    health_sums: [f64; 3],
    /// The number of ticks that `health_sums` covers.
    n_ticks: f64,
    /// The largest dependency on a funder, summed over the reporting dates after the warm-up, and
    /// the number of those dates.
    dependency_sum_and_count: (f64, f64),
    /// The largest dependency on a funder at the last reporting date; `None` without funders.
    pub dependency_now: Option<f64>,
    /// The number of ticks after the warm-up with an open cell. Motivation and drift have a value
    /// only on such ticks.
    n_ticks_with_cells: f64,
    /// The number of funders, and how many of them are still members.
    pub funders: (usize, usize),
    /// The mean and standard deviation of the remaining members' satisfaction; `None` once all have
    /// left.
    pub satisfaction: Option<(f64, f64)>,
}

impl MemberRecord {
    /// Records an event about turnout, decisive members, a departure or capture. `counts`: whether
    /// the warm-up is over.
    #[inline]
    pub fn take_in(&mut self, world: &World, event: &Event, now: Tick, counts: bool) {
        match *event {
            Event::TookPart(_, part, entitled) if counts && entitled > 0 => {
                self.turnout_sum_and_count.0 += f64::from(part) / f64::from(entitled);
                self.turnout_sum_and_count.1 += 1.0;
            }
            // A proposer is not counted for its own proposal.
            Event::Decisive(party, proposal)
                if world.proposals().proposer()[proposal.idx()] != party =>
            {
                self.decisive.note(party.idx(), proposal);
            }
            Event::CouldTurn(party, proposal)
                if world.proposals().proposer()[proposal.idx()] != party =>
            {
                self.pivotal.note(party.idx(), proposal);
            }
            Event::Decided(proposal, _) => {
                self.decisive.decide(proposal, counts);
                self.pivotal.decide(proposal, counts);
            }
            Event::Left(party, reason, _) if counts && reason.counts_as_exit() => {
                self.exits.push(now);
                self.n_funder_exits += u32::from(world.payers().include(party));
            }
            Event::Captured(means) => {
                self.capture_ticks[means as usize].get_or_insert(now);
                self.cost_of_capture.get_or_insert(world.ledger().spent);
            }
            _ => {}
        }
    }

    /// Adds a tick to the means of distance from the purpose, motivation and drift, if the warm-up
    /// is over (`counts`).
    #[inline]
    pub fn observe(&mut self, world: &World, counts: bool) {
        if counts {
            let apart = |point| folkmoot_base::math::sqrt(distance_squared(point, world.purpose()));
            let open = || world.teams().iter().filter(|team| team.is_open);
            let n_open = open().count();
            let cells = n_open.max(1) as f64;
            self.health_sums[0] += apart(world.course());
            self.health_sums[1] += open().map(|team| team.motivation).sum::<f64>() / cells;
            self.health_sums[2] += open().map(|team| apart(&team.position)).sum::<f64>() / cells;
            self.n_ticks += 1.0;
            self.n_ticks_with_cells += f64::from(n_open > 0);
        }
    }

    /// Records the largest dependency on a funder; called at every reporting date.
    pub(super) fn note_dependency(&mut self, world: &World, counts: bool) {
        self.dependency_now = world.dependency().iter().copied().reduce(f64::max);
        if counts {
            self.dependency_sum_and_count.0 += self.dependency_now.unwrap_or(0.0);
            self.dependency_sum_and_count.1 += 1.0;
        }
    }

    /// Updates the treasury, the attack's cost, satisfaction and the figures on funders; called at
    /// reporting dates. `counts`: whether the warm-up is over.
    pub fn take_stock(&mut self, world: &World, counts: bool) {
        self.note_dependency(world, counts);
        self.attack_cost = world.ledger().spent;
        self.n_payers = world.payers().count();
        self.pool.clone_from(world.treasury());

        let parties = world.parties();
        let there = || {
            parties
                .active()
                .iter()
                .zip(parties.satisfaction())
                .filter(|(active, _)| **active)
                .map(|(_, s)| *s)
        };
        let n = parties.active().iter().filter(|active| **active).count() as f64;
        self.satisfaction = (n > 0.0).then(|| {
            let mean = there().sum::<f64>() / n;
            let variance = there().map(|s| (s - mean) * (s - mean)).sum::<f64>() / n;
            (mean, folkmoot_base::math::sqrt(variance))
        });

        let funders = world.treasury().funders();
        let left = funders.iter().filter(|funder| parties.active()[funder.party.idx()]).count();
        self.funders = (funders.len(), left);
    }

    /// Notes the treasury's totals, whose growth from now on is what metrics count.
    pub(super) fn end_warm_up(&mut self, world: &World) {
        self.pool_at_warm_up = Some(world.treasury().clone());
    }

    /// Returns the first tick on which the organisation was captured by these means, or by any
    /// means if `means` is `None`.
    pub fn captured(&self, means: Option<Means>) -> Option<Tick> {
        means.map_or_else(
            || self.capture_ticks.iter().flatten().min().copied(),
            |means| self.capture_ticks[means as usize],
        )
    }

    /// Returns the mean share of the entitled seats that took part in a stage after the warm-up;
    /// `None` without such a stage.
    pub fn participation(&self) -> Option<f64> {
        share_of(self.turnout_sum_and_count.0, self.turnout_sum_and_count.1)
    }

    /// Returns the mean distance between the organisation's position and its purpose after the
    /// warm-up.
    pub fn purpose_distance(&self) -> Option<f64> {
        share_of(self.health_sums[0], self.n_ticks)
    }

    /// Returns the open cells' mean motivation and mean distance from the purpose after the
    /// warm-up; `None` if no cell was open in that time.
    pub fn cells(&self) -> Option<(f64, f64)> {
        share_of(self.health_sums[1], self.n_ticks_with_cells)
            .zip(share_of(self.health_sums[2], self.n_ticks_with_cells))
    }

    /// Returns the mean, over the reporting dates after the warm-up, of the largest dependency on a
    /// funder; `None` without a funder or such a date.
    pub fn dependency(&self) -> Option<f64> {
        share_of(self.dependency_sum_and_count.0, self.dependency_sum_and_count.1)
            .filter(|_| self.funders.0 > 0)
    }
}
