//! What honest members ask for in a band of cost, without a run.

use folkmoot_base::math::sqrt;
use folkmoot_engine::control::CostBand;
use folkmoot_engine::scenario::{Pays, RequestDates, RequestList, Scenario, Source};
use std::collections::BTreeMap;

/// The share of a stream's requests that its largest usual one covers.
const SHARE_OF_USUAL: f64 = 0.995;

/// What one standard deviation of margin adds to the busiest period of a table. A table shows only
/// the years that it lists, and the next may be busier.
const LISTED_SHARE_PER_MARGIN: f64 = 0.25;

/// The expected number of honest requests per day, and their cost per day in major units.
#[derive(Clone, Default)]
pub struct HonestDemand {
    /// The number of requests a day.
    pub requests: f64,
    /// The money that is requested in a day, in major units.
    pub money: f64,
    /// The cost of the largest usual request.
    pub largest: f64,
    /// The part of `money` whose requests are drawn.
    drawn_money: f64,
    /// The variance of the drawn money of one day.
    variance: f64,
    /// The cost of one request of each stream with `months`. A period can hold so much more than
    /// its share of those, but their number does not vary by chance.
    one_of_each_date: f64,
    /// The money of listed requests on each recorded day, by the days after which their lists
    /// repeat.
    listed: BTreeMap<usize, Vec<f64>>,
}

impl HonestDemand {
    /// Sums the honest streams that `includes` accepts, within a band of costs.
    pub fn of(rules: &Scenario, band: CostBand, includes: &dyn Fn(&Source) -> bool) -> Self {
        let mut demand = HonestDemand::default();
        for source in rules.sources.iter().filter(|it| !it.is_attack() && includes(it)) {
            demand.add(&HonestDemand::of_stream(source, band));
        }
        demand
    }

    /// Returns the demand of some streams at any cost; `None` if they ask for no money.
    pub fn of_money(rules: &Scenario, includes: impl Fn(&Source) -> bool) -> Option<Self> {
        let demand = HonestDemand::of(rules, CostBand { above: None, at_most: None }, &includes);
        (demand.money > 0.0).then_some(demand)
    }

    fn of_stream(source: &Source, band: CostBand) -> HonestDemand {
        let mut demand = HonestDemand::default();
        let mut squares = 0.0;
        let mut dearest: f64 = 0.0;
        for request in source.expected().filter(|request| band.contains(request.cost)) {
            let paid = if source.pays == Pays::Nothing { 0.0 } else { request.cost.major() };
            demand.requests += request.per_day;
            demand.money += request.per_day * paid;
            squares += request.per_day * paid * paid;
            dearest = dearest.max(paid);
        }
        if demand.money <= 0.0 {
            return demand;
        }

        if let RequestDates::Listed(list) = &source.dates {
            demand.largest = dearest;
            demand.listed.insert(list.cycle_days() as usize, money_by_day(list, band));
            return demand;
        }

        let top = band.at_most.map_or(f64::INFINITY, |cost| cost.major());
        demand.largest = source.cost.quantile(SHARE_OF_USUAL).min(top);
        demand.drawn_money = demand.money;
        if source.dates.months().is_some() {
            demand.one_of_each_date = demand.money / source.per_day;
        }
        demand.variance = (squares - demand.money * demand.one_of_each_date).max(0.0);
        demand
    }

    /// Adds the demand of other streams.
    pub fn add(&mut self, other: &HonestDemand) {
        self.requests += other.requests;
        self.money += other.money;
        self.largest = self.largest.max(other.largest);
        self.drawn_money += other.drawn_money;
        self.variance += other.variance;
        self.one_of_each_date += other.one_of_each_date;

        for (n_days, by_day) in &other.listed {
            let sums = self.listed.entry(*n_days).or_insert_with(|| vec![0.0; *n_days]);
            sums.iter_mut().zip(by_day).for_each(|(sum, money)| *sum += money);
        }
    }

    /// Returns a total for some days that honest requests seldom exceed, in major units. It covers
    /// at least the largest usual request.
    ///
    /// Drawn requests count with their mean plus `margin` standard deviations. Listed requests
    /// count with `1 + margin / 4` times their busiest period of that length.
    pub fn within(&self, days: f64, margin: f64) -> f64 {
        let usual = self.drawn_money * days + self.one_of_each_date;
        let drawn = usual + margin * sqrt(self.variance * days);

        let n_days = days.ceil() as usize;
        let busiest: f64 = self.listed.values().map(|by_day| busiest_period(by_day, n_days)).sum();
        (drawn + (1.0 + margin * LISTED_SHARE_PER_MARGIN) * busiest).max(self.largest)
    }
}

/// Returns the money of a list's requests within a band on each of its days, by their recorded
/// dates.
fn money_by_day(list: &RequestList, band: CostBand) -> Vec<f64> {
    let mut by_day = vec![0.0; list.cycle_days() as usize];
    for request in list.requests().iter().filter(|request| band.contains(request.cost)) {
        by_day[request.recorded_day as usize] += request.cost.major();
    }
    by_day
}

/// Returns the most money of `n_days` days in a row, where the last of `by_day` is followed by the
/// first.
fn busiest_period(by_day: &[f64], n_days: usize) -> f64 {
    let n_cycles = n_days / by_day.len();
    let rest = n_days % by_day.len();

    let mut window: f64 = by_day[..rest].iter().sum();
    let mut most = window;
    for (first, leaving) in by_day.iter().enumerate() {
        window += by_day[(first + rest) % by_day.len()] - leaving;
        most = most.max(window);
    }
    n_cycles as f64 * by_day.iter().sum::<f64>() + most
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_busiest_period_is_the_largest_of_all_periods_of_its_length() {
        let by_day = [5.0, 0.0, 1.0, 0.0, 0.0, 3.0, 4.0];
        for n_days in 0..20 {
            let from = |first| by_day.iter().cycle().skip(first).take(n_days).sum::<f64>();
            let most = (0..by_day.len()).map(from).fold(0.0, f64::max);
            assert!((busiest_period(&by_day, n_days) - most).abs() < 1e-9, "{n_days} days");
        }
    }
}
