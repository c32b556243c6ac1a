//! The requests of a table on the days of a run, which plays their years in order and repeats them.

use super::years::YEAR_DAYS;
use crate::file::requests::{RequestFile, lists_refusal};
use crate::settings::DayOfYear;
use folkmoot_base::format;
use folkmoot_base::units::{DAY_MS, Money};

/// One request of a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ListedRequest {
    /// The day on which a run makes the request, from 0 at the start of the first year.
    pub day: u32,
    /// The day that the table records, counted likewise: that of the request, or else that of its
    /// decision.
    pub recorded_day: u32,
    /// The sum.
    pub cost: Money,
    /// The number of the member who asks, from 1; `None` if the proposer is drawn.
    pub asker: Option<u32>,
}

/// The requests of one stream, in the order in which they are made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestList {
    years: Vec<i32>,
    /// At least one request.
    requests: Vec<ListedRequest>,
    has_refusal: bool,
}

impl RequestList {
    /// Places the requests of some `years`, given in ascending order; `None` if there are none.
    pub fn new(rows: &[RequestFile], years: &[i32], starts_on: DayOfYear) -> Option<RequestList> {
        let mut dated = Vec::new();
        let mut undated = Vec::new();
        for row in rows {
            let Some(recorded) = row.recorded() else { continue };
            let Ok(year) = years.binary_search(&recorded.year(starts_on)) else { continue };

            let day = year as u32 * YEAR_DAYS + recorded.days_into_year(starts_on);
            let request =
                ListedRequest { day, recorded_day: day, cost: row.cost(), asker: row.asker };
            if row.date.is_some() { dated.push(request) } else { undated.push(request) }
        }

        undated.sort_unstable();
        spread_before_decisions(&mut undated);
        let mut requests = [dated, undated].concat();
        requests.sort_unstable();

        if requests.is_empty() {
            return None;
        }
        Some(RequestList { years: years.to_vec(), requests, has_refusal: lists_refusal(rows) })
    }

    /// Returns the requests, in the order in which they are made.
    pub fn requests(&self) -> &[ListedRequest] {
        &self.requests
    }

    /// Returns the years that are played, in order.
    pub fn years(&self) -> &[i32] {
        &self.years
    }

    /// Returns whether the table says of any request that it was refused.
    pub fn has_refusal(&self) -> bool {
        self.has_refusal
    }

    /// Returns the days after which the list starts again.
    pub fn cycle_days(&self) -> u32 {
        self.years.len() as u32 * YEAR_DAYS
    }

    /// Returns the sum of all requests.
    pub fn money(&self) -> Money {
        Money(self.requests.iter().map(|request| request.cost.0).fold(0, u64::saturating_add))
    }

    /// Describes the list: `59 requests of 2026 ($99 583)`.
    pub fn describe(&self, currency: &str) -> String {
        let years: Vec<String> = self.years.iter().map(i32::to_string).collect();
        format!(
            "{} of {} ({})",
            format::count_of(self.requests.len(), "request"),
            format::list(&years),
            format::money(currency, self.money())
        )
    }

    /// Returns a run's request `number`, from 0.
    #[inline]
    pub fn nth(&self, number: u32) -> &ListedRequest {
        &self.requests[number as usize % self.requests.len()]
    }

    /// Returns when a run's request `number` is made, in milliseconds from its start. That is the
    /// last millisecond of its day, as for requests by `months`.
    #[inline]
    pub fn time_ms(&self, number: u32) -> u64 {
        let n_cycles = u64::from(number) / self.requests.len() as u64;
        let day = n_cycles * u64::from(self.cycle_days()) + u64::from(self.nth(number).day);
        (day + 1).saturating_mul(DAY_MS) - 1
    }

    /// Returns how many requests a run makes in its first `ms` milliseconds.
    pub fn n_within(&self, ms: u64) -> u64 {
        let days = ms / DAY_MS;
        let cycle = u64::from(self.cycle_days());
        let n_in_last = self.requests.partition_point(|it| u64::from(it.day) < days % cycle);
        days / cycle * self.requests.len() as u64 + n_in_last as u64
    }
}

/// Spreads the requests of each day of decisions evenly over the days since the one before, or
/// since its year began. Made on the day of their decision, they would never wait for a meeting.
fn spread_before_decisions(sorted: &mut [ListedRequest]) {
    let mut after_last_decision = 0;
    for batch in sorted.chunk_by_mut(|one, other| one.recorded_day == other.recorded_day) {
        let decided = batch[0].recorded_day;
        let first = after_last_decision.max(decided - decided % YEAR_DAYS);
        let n_days = (decided + 1 - first) as usize;
        let n_requests = batch.len();

        for (at, request) in batch.iter_mut().enumerate() {
            request.day = first + (n_days * (2 * at + 1) / (2 * n_requests)) as u32;
        }
        after_last_decision = decided + 1;
    }
}
