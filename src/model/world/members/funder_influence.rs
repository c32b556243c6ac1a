//! Funder influence: leaders lean towards a needed funder who could stop paying or leave.
//!
//! Not to renew is power without any right to leave; reserves and plurality free the organisation from it.
//!
#![doc = include_str!("../../odd/leverage.md")]

use crate::reuse::reusable;
use crate::scenario::{BodyKind, Tranches};
use crate::world::{Funder, World};
use folkmoot_base::rules::exit;
use folkmoot_base::units::{Money, Point, Tick};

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
}

reusable!(FunderInfluence: dependency_by_funder);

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
        let law = &scenario.organisation.leverage;
        self.funder_influence.bias = FunderPull::default();
        // Who leans is moved every day; nobody else asks but metrics, at reporting dates.
        let leans = law.deference.num > 0 && scenario.bodies.iter().any(|body| body.kind == BodyKind::TopLevelCell);
        let reported = (self.now.0 + 1).is_multiple_of(scenario.report_every.0.max(1)) || self.now.0 + 1 >= scenario.horizon.0;
        if !leans && !reported {
            return;
        }
        let mut dependency = std::mem::take(&mut self.funder_influence.dependency_by_funder);
        dependency.clear();
        dependency.extend((0..self.treasury.funders().len()).map(|funder| self.promised_funding(funder).major()));
        let days = scenario.clock.days(self.now.since(Tick(0)));
        let daily = (self.treasury.spent() + self.treasury.diverted()).major() / days.max(1.0);
        let income = scenario.organisation.treasury.income;
        let income = income.map_or(0.0, |income| income.amount.major() * law.horizon.in_days() / income.every.in_days());
        let coming = self.treasury.at_hand().major() + dependency.iter().sum::<f64>() + income;
        let planned = coming.min(daily * law.horizon.in_days());
        for (funder, withheld) in dependency.iter_mut().enumerate() {
            *withheld += self.payout_if_leaving(funder).major();
            *withheld = if planned > 0.0 { (1.0 - (coming - *withheld) / planned).clamp(0.0, 1.0) } else { 0.0 };
        }
        self.funder_influence.dependency_by_funder = dependency;
        if !leans {
            return;
        }
        let deference = law.deference.value();
        let total: f64 = self.funder_influence.dependency_by_funder.iter().sum::<f64>() * deference;
        let scale = if total > 1.0 { deference / total } else { deference };
        for (funder, dependency) in self.treasury.funders().iter().zip(&self.funder_influence.dependency_by_funder) {
            let share = scale * dependency;
            let ideal = self.ideal_points.of(funder.party);
            self.funder_influence.bias.weight += share;
            self.funder_influence.bias.ideal_sum.iter_mut().zip(ideal).for_each(|(pull, axis)| *pull += share * axis);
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
    fn payout_if_leaving(&self, funder: usize) -> Money {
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
