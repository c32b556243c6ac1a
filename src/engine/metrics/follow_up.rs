//! Follows the requests of a run beyond its horizon, so that a delay does not count as a loss.
//!
//! A clinical trial stops enrolling, and then follows its patients. Likewise the run goes on
//! unchanged, with new requests, so that rounds keep their competition. Only the value and the
//! money of the earlier requests are recorded; every other metric stays as it was at the horizon.
//!
//! A slower rule must not gain from being followed for longer. So a request gets the time of a
//! stage only once it is in that stage, and extra time never adds money or working days.
//!
#![doc = include_str!("../description/observation.md")]

use super::{History, Recorder, id};

use crate::event::Outcome;
use crate::scenario::{Dates, Pays, Source};
use crate::world::{World, instalments_for};
use folkmoot_base::units::{
    Clock, DAYS_PER_YEAR, Money, ProposalId, StageId, Tick, Ticks, share_of,
};

/// The days that bodies and teams get to clear their backlog. With much more, an overloaded one
/// would catch up, and its backlog would cost nothing.
pub(super) const DAYS_TO_CATCH_UP: f64 = 90.0;

/// The most days after the horizon within which a request must be decided.
pub(super) const MAX_DAYS_TO_DECIDE: f64 = DAYS_PER_YEAR;

/// The most days that are added for a schedule of instalments.
pub(super) const MAX_DAYS_TO_PAY: f64 = 3.0 * DAYS_PER_YEAR;

/// Returns whether the metric with this id has a value only if the run goes on beyond its horizon.
pub fn needs_follow_up(id: &str) -> bool {
    [id::FOLLOWED_VALUE_PER_MONTH, id::VALUE_FOR_MONEY, id::FOLLOWED_UNSPENT_SHARE].contains(&id)
}

/// A request for money that is neither finished nor stopped when a run reaches its horizon.
struct Request {
    /// The request's place among the proposals.
    at: usize,
    /// The stage in which it was last seen.
    stage: Option<StageId>,
    /// When it must be decided. Each stage that it enters moves this on.
    decide_by: Tick,
    /// How much longer than `decide_by` its payments and its work are awaited.
    time_to_finish: Ticks,
    /// Whether it was still undecided at `decide_by`. Whatever becomes of it then is left out.
    is_abandoned: bool,
}

/// The requests that are followed beyond the horizon, and what they may use.
pub struct FollowUp {
    /// The requests, in the order of their submission.
    requests: Vec<Request>,
    horizon: Tick,
    /// The uncommitted money at the horizon; `None` if money is not limited.
    money_left: Option<Money>,
    /// By cell, the person-days that it could work from the first day until `DAYS_TO_CATCH_UP`
    /// after the horizon; empty until then.
    capacities: Vec<f64>,
    /// The longest time for which the run goes on.
    pub limit: Ticks,
}

impl FollowUp {
    /// Takes note of the world after a tick, and returns whether any request is still awaited.
    /// Thefts count too, or a mere delay of large sums would look like a saving.
    pub fn observe(&mut self, world: &World) -> bool {
        let clock = world.scenario().clock;
        if world.now() == self.horizon + in_ticks(DAYS_TO_CATCH_UP, clock) {
            self.capacities = world.teams().iter().map(|team| team.total_capacity).collect();
        }

        let latest = self.horizon + in_ticks(MAX_DAYS_TO_DECIDE, clock);
        for (proposal, stage) in world.open_stages() {
            let Ok(place) = self.requests.binary_search_by_key(&proposal.idx(), |it| it.at) else {
                continue;
            };
            let request = &mut self.requests[place];
            if request.stage != Some(stage) {
                let rules = world.scenario().version(world.proposals().version()[request.at]);
                let route = &rules.kinds[world.kind_of(proposal).idx()].route;
                request.stage = Some(stage);
                request.decide_by =
                    latest.min(request.decide_by + rules.max_stage_duration(&route[stage.idx()]));
            }
        }

        let mut is_any_awaited = false;
        for request in &mut self.requests {
            let is_undecided = world.proposals().outcome()[request.at].is_none();
            request.is_abandoned |= is_undecided && world.now() >= request.decide_by;
            is_any_awaited |= !request.is_abandoned
                && is_under_way(world, request.at)
                && world.now() < request.decide_by + request.time_to_finish;
        }
        is_any_awaited
    }

    /// Returns the places of the requests that were funded in time, in the order of funding.
    fn funded(&self, world: &World) -> Vec<usize> {
        let table = world.proposals();
        let in_time = self.requests.iter().filter(|it| !it.is_abandoned).map(|it| it.at);
        let mut funded: Vec<usize> =
            in_time.filter(|at| table.outcome()[*at] == Some(Outcome::Executed)).collect();
        funded.sort_by_key(|at| table.decided()[*at]);
        funded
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

impl Recorder<'_> {
    /// Returns the requests to follow in a world that has reached its horizon.
    pub fn begin_follow_up(&self, world: &World) -> FollowUp {
        let mut requests = Vec::new();
        for (at, history) in self.histories.iter().enumerate() {
            if history.submitted >= self.warm_up && is_under_way(world, at) {
                requests.push(self.request_to_follow(world, at));
            }
        }

        let to_finish = requests.iter().map(|it| it.time_to_finish).max().unwrap_or_default();
        let treasury = world.treasury();
        FollowUp {
            requests,
            horizon: world.now(),
            money_left: treasury.is_limited().then(|| treasury.at_hand()),
            capacities: Vec::new(),
            limit: in_ticks(MAX_DAYS_TO_DECIDE, self.scenario.clock) + to_finish,
        }
    }

    /// Gives the request at this place its time after the horizon.
    fn request_to_follow(&self, world: &World, at: usize) -> Request {
        let clock = self.scenario.clock;
        let rules = self.scenario.version(world.proposals().version()[at]);
        let windows = rules.kinds[self.histories[at].kind.idx()].windows.as_ref();
        let for_window = clock.days(windows.map_or(Ticks(0), Dates::longest_gap));
        let to_decide = (DAYS_TO_CATCH_UP + for_window).min(MAX_DAYS_TO_DECIDE);

        // A team gets back the time for which it had no work, perhaps because of slow rules.
        let team = source_of(world, at).cell().map(|cell| &world.teams()[cell.idx()]);
        let idle_share = team.and_then(|team| share_of(team.total_unused, team.total_capacity));
        let idle_days = idle_share.unwrap_or(0.0) * clock.days(self.scenario.horizon);
        let to_pay = self.days_to_pay(world, at).min(MAX_DAYS_TO_PAY);

        Request {
            at,
            stage: None,
            decide_by: world.now() + in_ticks(to_decide, clock),
            time_to_finish: in_ticks(to_pay + idle_days, clock),
            is_abandoned: false,
        }
    }

    /// Records what the requests have delivered and used up by now. Until then, the metrics for
    /// which [`needs_follow_up`] holds have no value.
    pub fn end_follow_up(&mut self, follow_up: &FollowUp, world: &World) {
        let mut counted = follow_up.funded(world);
        let mut money_left = follow_up.money_left;
        if let Some(left) = &mut money_left {
            self.charge_money(&mut counted, left, world);
        }
        let unfinished = self.charge_work(&mut counted, &follow_up.capacities, world);

        let table = world.proposals();
        let finished = self.after_warm_up().filter(|it| it.completed.is_some());
        let by_horizon: f64 = finished.map(History::delivered).sum();
        let later: f64 = counted.iter().map(|at| self.value_by_now(world, *at)).sum();

        let mut money = 0.0;
        for (at, history) in self.histories.iter().enumerate() {
            let is_followed = follow_up.requests.binary_search_by_key(&at, |it| it.at).is_ok();
            if history.submitted >= self.warm_up && !is_followed {
                money += table.used_up(at).major();
            }
        }
        money += counted.iter().map(|at| table.used_up(*at).major()).sum::<f64>();
        money += unfinished.iter().map(|at| table.stolen()[*at].major()).sum::<f64>();

        let money_left = money_left.map(Money::major);
        self.returns = Some(Returns { value: by_horizon + later, money, money_left });
    }

    /// Charges the requests that were funded after the horizon to the money that was `left` then,
    /// and removes those that only later income has paid for. Otherwise a delay would keep the
    /// money and still get the work.
    fn charge_money(&self, funded: &mut Vec<usize>, left: &mut Money, world: &World) {
        funded.retain(|at| {
            let was_funded_by_horizon = self.histories[*at].outcome.is_some();
            let cost = if was_funded_by_horizon { Money(0) } else { world.proposals().cost()[*at] };
            let is_affordable = cost <= *left;
            if is_affordable {
                *left -= cost;
            }
            is_affordable
        });
    }

    /// Charges all finished work to the `capacities` of the cells. Removes the requests from
    /// `funded` for which those do not suffice, and returns them. Otherwise a team would use the
    /// time of a slow rule to clear its backlog.
    fn charge_work(
        &self,
        funded: &mut Vec<usize>,
        capacities: &[f64],
        world: &World,
    ) -> Vec<usize> {
        let mut days_left = capacities.to_vec();
        let mut charge = |at: usize| {
            let Some(cell) = source_of(world, at).cell() else { return true };
            let Some(left) = days_left.get_mut(cell.idx()) else { return true };

            let table = world.proposals();
            if table.completed()[at] != Tick::NEVER {
                let day_rate =
                    self.scenario.version(table.version()[at]).cells[cell.idx()].day_rate;
                *left -= table.paid_for_work(ProposalId::at(at)).major() / day_rate;
            }
            *left >= 0.0 || table.completed()[at] == Tick::NEVER
        };

        for (at, history) in self.histories.iter().enumerate() {
            if history.completed.is_some() {
                charge(at);
            }
        }
        funded.extract_if(.., |at| !charge(*at)).collect()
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
    matches!(source_of(world, at).pays, Pays::AtOnce | Pays::Work(_))
        && matches!(table.outcome()[at], None | Some(Outcome::Executed))
        && table.completed()[at] == Tick::NEVER
}

fn source_of<'s>(world: &World<'s>, at: usize) -> &'s Source {
    let table = world.proposals();
    &world.scenario().version(table.version()[at]).sources[table.source()[at].idx()]
}

pub(super) fn in_ticks(days: f64, clock: Clock) -> Ticks {
    Ticks((days / clock.days_per_tick()).round() as u32)
}
