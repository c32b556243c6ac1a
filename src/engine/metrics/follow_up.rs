//! Follows the requests of a run beyond its horizon, so that a delay does not count as a loss.
//!
//! A clinical trial stops enrolling, and then follows its patients. Likewise the run goes on
//! unchanged, with new requests, so that rounds keep their competition. Only the value and the
//! money of the earlier requests are recorded; every other metric stays as it was at the horizon.
//!
#![doc = include_str!("../description/observation.md")]

use super::{History, Recorder, id};

use crate::event::Outcome;
use crate::scenario::Pays;
use crate::world::{World, instalments_for};
use folkmoot_base::units::{DAYS_PER_YEAR, Money, Tick, Ticks, share_of};

/// The days that work gets beyond the longest way through a route. With much more, an overloaded
/// team would catch up, and its backlog would cost nothing.
const DAYS_TO_FINISH: f64 = 90.0;

/// The most days that are added for a schedule of instalments.
const MAX_DAYS_TO_PAY: f64 = 3.0 * DAYS_PER_YEAR;

/// Returns whether the metric with this id has a value only if the run goes on beyond its horizon.
#[doc(hidden)]
pub fn needs_follow_up(id: &str) -> bool {
    [id::FOLLOWED_VALUE_PER_MONTH, id::VALUE_FOR_MONEY, id::FOLLOWED_UNSPENT_SHARE].contains(&id)
}

/// The requests for money that are neither finished nor stopped when a run reaches its horizon.
#[doc(hidden)]
pub struct FollowUp {
    /// The requests' places among the proposals.
    requests: Vec<usize>,
    /// The uncommitted money at the horizon; `None` if money is not limited.
    money_left: Option<Money>,
    /// The longest time for which the run goes on.
    pub limit: Ticks,
}

impl FollowUp {
    /// Returns whether any of the requests is still under way. Thefts count too, or a mere delay of
    /// large sums would look like a saving.
    pub fn is_open(&self, world: &World) -> bool {
        self.requests.iter().any(|at| is_under_way(world, *at))
    }
}

/// What has come of the requests between the warm-up and the horizon, once they have been followed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Returns {
    /// The value that they have delivered.
    pub(super) value: f64,
    /// The money that they have used up, in major units.
    pub(super) money: f64,
    /// The uncommitted money of the horizon that they leave, in major units; `None` if money is not
    /// limited.
    pub(super) money_left: Option<f64>,
}

/// The result of charging the followed requests to the money of the horizon.
struct Charges {
    money_left: Option<Money>,
    /// The places of the requests that only later income has paid for.
    unaffordable: Vec<usize>,
}

impl Recorder<'_> {
    /// Returns the requests to follow in a world that has reached its horizon.
    #[doc(hidden)]
    pub fn begin_follow_up(&self, world: &World) -> FollowUp {
        let mut requests: Vec<usize> = (0..self.histories.len()).collect();
        requests
            .retain(|at| self.histories[*at].submitted >= self.warm_up && is_under_way(world, *at));

        let treasury = world.treasury();
        let money_left = treasury.is_limited().then(|| treasury.at_hand());
        FollowUp { limit: self.longest_follow_up(&requests, world), requests, money_left }
    }

    /// Records what the requests have delivered and used up by now. Until then, the metrics for
    /// which [`needs_follow_up`] holds have no value.
    #[doc(hidden)]
    pub fn end_follow_up(&mut self, follow_up: &FollowUp, world: &World) {
        let finished = self.after_warm_up().filter(|it| it.completed.is_some());
        let by_horizon: f64 = finished.map(History::delivered).sum();

        let Charges { money_left, unaffordable } = self.charge(follow_up, world);
        let counted = follow_up.requests.iter().filter(|at| !unaffordable.contains(at));
        let later: f64 = counted.map(|at| self.value_by_now(world, *at)).sum();

        let mut money = 0.0;
        for (at, history) in self.histories.iter().enumerate() {
            if history.submitted >= self.warm_up && !unaffordable.contains(&at) {
                money += world.proposals().used_up(at).major();
            }
        }

        let money_left = money_left.map(Money::major);
        self.returns = Some(Returns { value: by_horizon + later, money, money_left });
    }

    /// Charges the requests that were funded after the horizon to the money that was left then, in
    /// the order of funding. Otherwise a delay would keep the money and still get the work.
    fn charge(&self, follow_up: &FollowUp, world: &World) -> Charges {
        let mut charges = Charges { money_left: follow_up.money_left, unaffordable: Vec::new() };
        let Some(left) = &mut charges.money_left else { return charges };

        let table = world.proposals();
        let mut funded = follow_up.requests.clone();
        funded.retain(|at| {
            self.histories[*at].outcome.is_none() && table.outcome()[*at] == Some(Outcome::Executed)
        });
        funded.sort_by_key(|at| table.decided()[*at]);

        for at in funded {
            let cost = table.cost()[at];
            if cost <= *left {
                *left -= cost;
            } else {
                charges.unaffordable.push(at);
            }
        }
        charges
    }

    /// Returns the time that the requests at these places get after the horizon.
    fn longest_follow_up(&self, requests: &[usize], world: &World) -> Ticks {
        let clock = self.scenario.clock;
        let routes = requests.iter().map(|at| self.longest_route(&self.histories[*at]));
        let days = clock.days(routes.max().unwrap_or_default()) + DAYS_TO_FINISH;
        let to_pay = requests.iter().map(|at| self.days_to_pay(world, *at)).fold(0.0, f64::max);

        let days = days.min(DAYS_PER_YEAR) + to_pay.min(MAX_DAYS_TO_PAY);
        Ticks((days / clock.days_per_tick()).round() as u32)
    }

    /// Returns the most days from the first to the last instalment of the request at this place, in
    /// any version of the rules.
    fn days_to_pay(&self, world: &World, at: usize) -> f64 {
        let clock = self.scenario.clock;
        let kind = self.histories[at].kind;
        let cost = world.proposals().cost()[at];

        let mut longest: f64 = 0.0;
        for (.., rules) in self.scenario.all_versions() {
            if let Some(terms) = instalments_for(&rules.kinds[kind.idx()], cost) {
                let interval = clock.days(terms.every.ticks(clock));
                longest = longest.max(f64::from(terms.count - 1) * interval);
            }
        }
        longest
    }

    /// Returns the value of the request at this place, as revised and reviewed by now; 0 unless it
    /// is finished.
    fn value_by_now(&self, world: &World, at: usize) -> f64 {
        let table = world.proposals();
        if table.completed()[at] == Tick::NEVER {
            return 0.0;
        }

        let withheld = share_of(table.withheld()[at].major(), table.cost()[at].major());
        let worth = table.worth()[at];
        History { worth, withheld_share: withheld.unwrap_or(0.0), ..self.histories[at] }.delivered()
    }
}

/// Returns whether the proposal at this place pays for work or a purchase, and is neither finished
/// nor stopped.
fn is_under_way(world: &World, at: usize) -> bool {
    let table = world.proposals();
    let source = &world.scenario().version(table.version()[at]).sources[table.source()[at].idx()];
    matches!(source.pays, Pays::AtOnce | Pays::Work(_))
        && matches!(table.outcome()[at], None | Some(Outcome::Executed))
        && table.completed()[at] == Tick::NEVER
}
