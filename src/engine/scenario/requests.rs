//! When a stream's requests come, and which requests are expected of it.

use super::{Dates, RequestList, Scenario, Source};
use folkmoot_base::units::{DAYS_PER_YEAR, Money};
use std::sync::Arc;

/// The most ideas that a selective proposer considers for one request. It submits the first that it
/// likes, or else the last.
pub(crate) const MAX_IDEAS: u32 = 16;

/// The number of equally likely costs that stand for a distribution of costs.
const N_COST_QUANTILES: usize = 200;

/// When the requests of a stream come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RequestDates {
    /// At random, as a Poisson process with the stream's rate.
    Rate,
    /// One on each of these dates.
    Months(Dates),
    /// On the days of a table, which also gives their sums and who asks.
    Listed(Arc<RequestList>),
}

impl RequestDates {
    /// Returns the dates of a stream that follows `months`; `None` for any other.
    pub fn months(&self) -> Option<&Dates> {
        match self {
            RequestDates::Months(dates) => Some(dates),
            RequestDates::Rate | RequestDates::Listed(_) => None,
        }
    }
}

/// A cost that a stream's requests have, and how often.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ExpectedRequest {
    /// The cost of one such request.
    pub cost: Money,
    /// The mean number of such requests a day.
    pub per_day: f64,
}

impl ExpectedRequest {
    /// Returns the money that such requests ask for, in major units a day.
    pub fn money_per_day(&self) -> f64 {
        self.per_day * self.cost.major()
    }
}

impl Source {
    /// Returns the stream's listed requests; `None` if its requests are drawn.
    #[inline]
    pub fn list(&self) -> Option<&RequestList> {
        match &self.dates {
            RequestDates::Listed(list) => Some(list),
            RequestDates::Rate | RequestDates::Months(_) => None,
        }
    }

    /// Returns the requests that the stream is expected to make: each row of a list, or else
    /// equally likely quantiles of its costs. There is at least one, and their rates add up to
    /// `per_day`.
    pub fn expected(&self) -> impl ExactSizeIterator<Item = ExpectedRequest> + Clone + '_ {
        let n_costs = self.list().map_or(N_COST_QUANTILES, |list| list.requests().len());
        (0..n_costs).map(move |at| {
            let cost = match self.list() {
                Some(list) => list.requests()[at].cost,
                None => {
                    let major = self.cost.quantile((at as f64 + 0.5) / n_costs as f64);
                    Money((major.max(0.0) * Money::MAJOR as f64) as u64)
                }
            };
            ExpectedRequest { cost, per_day: self.per_day / n_costs as f64 }
        })
    }

    /// Returns the mean number of requests in a year.
    pub fn per_year(&self) -> f64 {
        self.per_day * DAYS_PER_YEAR
    }
}

impl Scenario {
    /// Returns the streams that bring honest requests of the kind of decision with this name, if
    /// there are some and all are lists. Their requests can then be counted without a run.
    pub fn listed_streams(&self, kind: &str) -> Option<Vec<&Source>> {
        let mut streams = Vec::new();
        for (at, source) in self.sources.iter().enumerate() {
            let asks = || self.all_versions().any(|(.., rules)| rules.sources[at].per_day > 0.0);
            if self.kinds[source.kind.idx()].name == kind && asks() {
                source.list()?;
                streams.push(source);
            }
        }
        (!streams.is_empty()).then_some(streams)
    }
}
