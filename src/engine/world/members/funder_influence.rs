//! Funder influence: leaders lean towards a needed funder who could stop paying or leave.
//!
//! Not to renew is power without any right to leave; reserves and plurality free the organisation from it.
//!
#![doc = include_str!("../../description/leverage.md")]

use crate::reuse::{ReusableBuffer, reusable};
use crate::scenario::Tranches;
use crate::world::features::leans_towards_funders;
use crate::world::{Funder, World};
use folkmoot_base::rules::exit;
use folkmoot_base::units::{Money, Point, Ticks, VersionId, moved};

/// Where the leaders' wishes are drawn to: `(1 - weight) * own + pull`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct FunderPull {
    /// Share of the wish that is not their own, 0 to 1.
    weight: f64,
    /// Sum of the funders' ideal points, each times its share.
    ideal_sum: Point,
}

/// The hold that funders have on those who lead.
#[derive(Default)]
pub(in crate::world) struct FunderInfluence {
    bias: FunderPull,
    dependency_by_funder: Vec<f64>,
    /// What each funder would be paid if it left, in major units.
    payouts: Vec<f64>,
    /// What `payouts` were computed from; `None` if they must be computed again.
    payout_basis: Option<PayoutBasis>,
}

/// All that the payouts of leavers depend on, as long as nobody keeps the exit terms of other rules.
#[derive(Clone, Copy, PartialEq, Eq)]
struct PayoutBasis {
    treasury_revision: u64,
    n_gone: usize,
    version: VersionId,
    is_locked_up: bool,
}

reusable!(FunderInfluence: dependency_by_funder, payouts);

impl FunderInfluence {
    /// A point as it looks to somebody who leans.
    pub fn bend(&self, point: &Point) -> Point {
        std::array::from_fn(|axis| (1.0 - self.bias.weight) * point[axis] + self.bias.ideal_sum[axis])
    }
}

impl World<'_> {
    /// How much would be lost if a funder left, by row of [`crate::world::Treasury::funders`], 0 to 1: on every day where somebody leans towards
    /// funders, else on reporting dates.
    pub fn dependency(&self) -> &[f64] {
        &self.funder_influence.dependency_by_funder
    }

    /// Takes stock of who depends on whom this morning.
    pub(crate) fn update_funder_influence(&mut self) {
        let scenario = self.scenario;
        self.funder_influence.bias = FunderPull::default();
        // Who leans is moved every day; nobody else asks but metrics, at reporting dates.
        let leans = self.features.deference && (!self.evolves || leans_towards_funders(scenario));
        let is_reported = |end: u32| end.is_multiple_of(scenario.report_every.0.max(1)) || end >= scenario.horizon.0;
        if leans || is_reported(self.now.0 + 1) {
            self.update_payouts();
            if self.update_dependency() && leans {
                self.update_pull();
            }
        }
    }

    fn update_payouts(&mut self) {
        let basis = PayoutBasis {
            treasury_revision: self.treasury.revision(),
            n_gone: self.exits.n_gone(),
            version: self.version,
            is_locked_up: self.now.0 < self.scenario.organisation.exit.lock_up.0,
        };
        let basis = Some(basis).filter(|_| !self.evolves || self.exits.notices().is_empty());
        let payout = |world: &Self, funder| world.payout_if_leaving(funder).major();
        if std::mem::replace(&mut self.funder_influence.payout_basis, basis).is_none_or(|before| Some(before) != basis) {
            let mut payouts = self.funder_influence.payouts.emptied();
            payouts.extend((0..self.treasury.funders().len()).map(|funder| payout(self, funder)));
            self.funder_influence.payouts = payouts;
        }
        let fresh = (0..self.treasury.funders().len()).map(|funder| payout(self, funder));
        debug_assert!(fresh.eq(self.funder_influence.payouts.iter().copied()), "payouts are up to date");
    }

    /// Returns whether the organisation depends on any funder at all.
    fn update_dependency(&mut self) -> bool {
        let organisation = &self.scenario.organisation;
        let horizon = organisation.leverage.horizon.in_days();
        let mut dependency = self.funder_influence.dependency_by_funder.emptied();
        let mut promised = 0.0;
        if self.features.tranches {
            dependency.extend((0..self.treasury.funders().len()).map(|funder| self.promised_funding(funder).major()));
            promised = dependency.iter().sum();
        }
        dependency.resize(self.treasury.funders().len(), 0.0);
        let days = f64::from(self.now.0) * self.days_per_tick;
        let daily = (self.treasury.spent() + self.treasury.diverted()).major() / days.max(1.0);
        let income = organisation.treasury.income.map_or(0.0, |income| income.amount.major() * horizon / income.every.in_days());
        let dues =
            self.dues_between(self.now + Ticks(1), self.now + Ticks(((horizon / self.days_per_tick) as u32).min(u32::MAX / 2)));
        let coming = self.treasury.at_hand().major() + promised + income + dues;
        let (planned, mut is_dependent) = (coming.min(daily * horizon), false);
        for (dependency, payout) in dependency.iter_mut().zip(&self.funder_influence.payouts) {
            let left = coming - (*dependency + payout);
            let is_needed = left < planned && planned > 0.0;
            *dependency = if is_needed { (1.0 - left / planned).clamp(0.0, 1.0) } else { 0.0 };
            is_dependent |= is_needed;
        }
        self.funder_influence.dependency_by_funder = dependency;
        is_dependent
    }

    fn update_pull(&mut self) {
        let FunderInfluence { bias, dependency_by_funder, .. } = &mut self.funder_influence;
        let deference = self.scenario.organisation.leverage.deference.value();
        let total: f64 = dependency_by_funder.iter().sum::<f64>() * deference;
        let scale = if total > 1.0 { deference / total } else { deference };
        for (funder, dependency) in self.treasury.funders().iter().zip(&*dependency_by_funder).filter(|(_, own)| **own > 0.0) {
            let share = scale * dependency;
            bias.weight += share;
            bias.ideal_sum = moved(&bias.ideal_sum, &self.ideal_points.of(funder.party).map(|axis| share * axis));
        }
    }

    /// What a funder is still to pay within the planning horizon, and may keep.
    fn promised_funding(&self, funder: usize) -> Money {
        let scenario = self.scenario;
        let Funder { party, pledged, .. } = self.treasury.funders()[funder];
        let Some(Tranches { count, every }) = scenario.groups[self.parties.group[party.idx()].idx()].tranches else {
            return Money(0);
        };
        if !self.parties.active[party.idx()] {
            return Money(0);
        }
        let ticks = scenario.organisation.leverage.horizon.in_days() / scenario.clock.days_per_tick();
        let every = every.ticks(scenario.clock);
        // This morning's has been paid.
        let age = self.now.since(self.joined_at(party)).0;
        let (past, by_then) = (age / every.0.max(1), (f64::from(age) + ticks) / f64::from(every.0.max(1)));
        let due = (by_then as u32).min(count - 1).saturating_sub(past);
        Money(pledged.0 / u64::from(count) * u64::from(due))
    }

    /// What a funder would be paid if it left today: nothing while nobody may.
    pub(in crate::world) fn payout_if_leaving(&self, funder: usize) -> Money {
        let right = &self.scenario.organisation.exit;
        let is_there = self.parties.active[self.treasury.funders()[funder].party.idx()];
        if !is_there || self.now.0 < right.lock_up.0 {
            return Money(0);
        }
        let mut claims = [self.exit_claim(funder)];
        exit::settle(right.paid, self.treasury.free(), &mut claims);
        claims[0]
    }
}
