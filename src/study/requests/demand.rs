//! What honest members ask for in a band of cost, without a run.

use folkmoot_model::control::CostBand;
use folkmoot_model::scenario::{Pays, Scenario, Source};

const N_QUANTILES: u32 = 50;

/// The expected number of honest requests per day, and their cost per day in major units.
#[derive(Clone, Copy, Default)]
pub(crate) struct HonestDemand {
    pub requests: f64,
    pub money: f64,
}

impl HonestDemand {
    pub(crate) fn of(rules: &Scenario, band: CostBand, includes: &dyn Fn(&Source) -> bool) -> Self {
        let low = band.above.map_or(f64::NEG_INFINITY, |it| it.major());
        let high = band.at_most.map_or(f64::INFINITY, |it| it.major());

        let mut demand = HonestDemand::default();
        for source in rules.sources.iter().filter(|it| !it.is_attack() && includes(it)) {
            let requests = source.per_day / f64::from(N_QUANTILES);
            let steps = (0..N_QUANTILES).map(|at| (f64::from(at) + 0.5) / f64::from(N_QUANTILES));
            for cost in
                steps.map(|step| source.cost.quantile(step)).filter(|it| *it > low && *it <= high)
            {
                let paid = if source.pays == Pays::Nothing { 0.0 } else { cost.max(0.0) };
                demand.add(HonestDemand { requests, money: requests * paid });
            }
        }
        demand
    }

    pub(crate) fn add(&mut self, other: HonestDemand) {
        self.requests += other.requests;
        self.money += other.money;
    }
}
