//! What honest members ask for in a band of cost, without a run.

use folkmoot_base::math::sqrt;
use folkmoot_engine::control::CostBand;
use folkmoot_engine::scenario::{Pays, Scenario, Source};

/// Moments are estimated from so many quantiles, since a heavy-tailed distribution may have none.
const N_QUANTILES: u32 = 50;

/// The share of a stream's requests that its largest usual one covers.
const SHARE_OF_USUAL: f64 = 0.995;

/// The expected number of honest requests per day, and their cost per day in major units.
#[derive(Clone, Copy, Default)]
pub struct HonestDemand {
    /// The number of requests a day.
    pub requests: f64,
    /// The money that is requested in a day, in major units.
    pub money: f64,
    /// The cost of the largest usual request.
    pub largest: f64,
    /// The variance of the money of one day.
    variance: f64,
    /// The cost of one request of each stream with fixed dates. A period can hold so much more than
    /// its share of those, but their number does not vary by chance.
    one_of_each_date: f64,
}

impl HonestDemand {
    /// Sums the honest streams that `includes` accepts, within a band of costs.
    pub fn of(rules: &Scenario, band: CostBand, includes: &dyn Fn(&Source) -> bool) -> Self {
        let mut demand = HonestDemand::default();
        for source in rules.sources.iter().filter(|it| !it.is_attack() && includes(it)) {
            demand.add(HonestDemand::of_stream(source, band));
        }
        demand
    }

    /// Returns the demand of some streams at any cost; `None` if they ask for no money.
    pub fn of_money(rules: &Scenario, includes: impl Fn(&Source) -> bool) -> Option<Self> {
        let demand = HonestDemand::of(rules, CostBand { above: None, at_most: None }, &includes);
        (demand.money > 0.0).then_some(demand)
    }

    fn of_stream(source: &Source, band: CostBand) -> HonestDemand {
        let low = band.above.map_or(f64::NEG_INFINITY, |it| it.major());
        let high = band.at_most.map_or(f64::INFINITY, |it| it.major());
        let requests = source.per_day / f64::from(N_QUANTILES);

        let mut demand = HonestDemand::default();
        let steps = (0..N_QUANTILES).map(|at| (f64::from(at) + 0.5) / f64::from(N_QUANTILES));
        for cost in steps.map(|it| source.cost.quantile(it)).filter(|it| *it > low && *it <= high) {
            let paid = if source.pays == Pays::Nothing { 0.0 } else { cost.max(0.0) };
            demand.requests += requests;
            demand.money += requests * paid;
            demand.variance += requests * paid * paid;
        }
        if demand.money <= 0.0 {
            return demand;
        }

        demand.largest = source.cost.quantile(SHARE_OF_USUAL).min(high);
        if source.dates.is_some() {
            demand.one_of_each_date = demand.money / source.per_day;
            demand.variance = (demand.variance - demand.money * demand.one_of_each_date).max(0.0);
        }
        demand
    }

    /// Adds the demand of other streams.
    pub fn add(&mut self, other: HonestDemand) {
        self.requests += other.requests;
        self.money += other.money;
        self.largest = self.largest.max(other.largest);
        self.variance += other.variance;
        self.one_of_each_date += other.one_of_each_date;
    }

    /// Returns the mean money asked for in some days plus `margin` standard deviations. The result
    /// covers at least the largest usual request.
    pub fn within(self, days: f64, margin: f64) -> f64 {
        let usual = self.money * days + self.one_of_each_date;
        (usual + margin * sqrt(self.variance * days)).max(self.largest)
    }
}
