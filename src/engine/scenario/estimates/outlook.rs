//! Estimates, before any run, whether the cells' capacity and the money cover all that they submit.

use crate::behaviour::capability::effective_members;
use crate::scenario::{ChangeSet, Effect, Group, Movement, Pays, Scenario, Source};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{BodyId, CellId, ChangeId, DAYS_PER_MONTH, GroupId, Ticks};

/// Loads and runway if everything that is submitted were approved, and every change began once, as
/// early as it can.
#[derive(Clone, Debug, PartialEq)]
pub struct Outlook {
    /// For each cell, the work asked of it divided by its capacity at motivation 1; above 1 its
    /// queue grows for ever. Where rules change, the busiest version counts.
    pub loads: Vec<f64>,
    /// Months until requests and fixed costs have used the money of a run down to the reserve;
    /// `None` where no money limits anything, or nothing costs any.
    pub runway_months: Option<f64>,
    /// The length of the run, in months of 30 days.
    pub horizon_months: f64,
}

impl Scenario {
    /// Estimates the cells' loads and the runway if every honest proposal were approved.
    ///
    /// A cell's load is its requests a day, times their mean cost, over day rate, members
    /// and skill.
    pub fn outlook(&self) -> Outlook {
        let starts = self.earliest_starts();
        let loads =
            (0..self.cells.len()).map(|cell| self.cell_utilisation(cell, &starts)).collect();
        let periods = self.spending_periods(&starts);
        let mut left = self.spendable_funds();
        let runway_days = periods.iter().enumerate().find_map(|(at, &(from, daily))| {
            let lasts = left / daily;
            let length = periods.get(at + 1).map_or(f64::INFINITY, |(until, _)| until - from);
            left -= daily * length;
            (daily > 0.0 && lasts <= length).then_some(from + lasts)
        });
        let runway_months =
            runway_days.filter(|_| self.expected_funds() > 0.0).map(|days| days / DAYS_PER_MONTH);
        Outlook {
            loads,
            runway_months,
            horizon_months: self.clock.days(self.horizon) / DAYS_PER_MONTH,
        }
    }

    /// Estimates the honest requests for work and purchases plus the fixed costs of a run, in major
    /// units, if each change begins at its earliest.
    pub fn expected_requests(&self) -> f64 {
        let periods = self.spending_periods(&self.earliest_starts());
        let ends =
            periods.iter().skip(1).map(|(from, _)| *from).chain([self.clock.days(self.horizon)]);
        periods.iter().zip(ends).map(|((from, daily), until)| daily * (until - from)).sum()
    }

    /// Returns the first day of each period between changes, from day 0, with the period's requests
    /// and fixed costs in major units a day. `starts` gives the start of each change.
    fn spending_periods(&self, starts: &[Option<Ticks>]) -> Vec<(f64, f64)> {
        let end = |at: usize| Some(starts[at]? + self.changes[at].lasts?);
        let mut moments: Vec<_> =
            (0..starts.len()).flat_map(|at| [starts[at], end(at)]).flatten().collect();
        moments.retain(|moment| *moment < self.horizon);
        moments.push(Ticks(0));
        moments.sort_unstable();
        moments.dedup();

        let daily = |now: Ticks| {
            let is_in_force = |at: usize| {
                starts[at].is_some_and(|start| start <= now) && end(at).is_none_or(|end| now < end)
            };
            let in_force = (0..starts.len())
                .fold(ChangeSet::default(), |set, at| set.with(ChangeId::at(at), is_in_force(at)));
            let rules = self.rules_under(in_force);
            let is_staffed = |body: BodyId| {
                rules.bodies[body.idx()].groups.iter().any(|id| self.is_there(*id, starts, now))
            };
            let costs = |source: &&Source| {
                matches!(source.pays, Pays::Work(_) | Pays::AtOnce)
                    && is_staffed(source.body)
                    && is_staffed(source.own_body)
            };
            let requested =
                rules.sources.iter().filter(costs).map(|source| rules.daily_requested_cost(source));
            requested.sum::<f64>() + rules.daily_costs()
        };

        moments.into_iter().map(|now| (self.clock.days(now), daily(now))).collect()
    }

    /// Returns whether a group has arrived by `now`, and has not since been sent away, whole and
    /// without notice, by a change that is certain. `starts` gives the start of each change.
    fn is_there(&self, group: GroupId, starts: &[Option<Ticks>], now: Ticks) -> bool {
        let came = self
            .arrivals(group, starts)
            .into_iter()
            .map(|(at, _)| at)
            .filter(|at| *at <= now)
            .max();
        let sends_away = |(at, start): (usize, &Option<Ticks>)| {
            let mut needed = self
                .with_prerequisites(ChangeId::at(at))
                .iter()
                .map(|change| &self.changes[change.idx()]);
            start.is_some_and(|start| Some(start) >= came && start <= now)
                && self.changes[at].effects.contains(&Effect::Leaves(Movement {
                    group,
                    count: None,
                    notice: false,
                }))
                && needed.all(|change| {
                    change.when.is_empty() && change.chance.is_none() && change.proposed.is_none()
                })
        };
        came.is_some() && !starts.iter().enumerate().any(sends_away)
    }

    /// Returns the times within a run at which founders or changes bring members to a group, each
    /// with their number. Newcomers from the group's own `joins` rate are left out.
    fn arrivals(&self, id: GroupId, starts: &[Option<Ticks>]) -> Vec<(Ticks, u32)> {
        let group = &self.groups[id.idx()];
        let brought = self.changes.iter().zip(starts).filter_map(|(change, start)| {
            let founds = change.effects.contains(&Effect::Joins(Movement {
                group: id,
                count: None,
                notice: false,
            }));
            Some(((*start)?, self.n_brought(change, id)))
                .filter(|(at, count)| *at < self.horizon && (founds || *count > 0))
        });
        (!group.membership.later)
            .then_some((Ticks(0), group.count))
            .into_iter()
            .chain(brought)
            .collect()
    }

    /// Returns the mean time of arrival and the expected number of the newcomers that a group's
    /// `joins` rate brings; `None` without that rate, or if the group never forms.
    fn expected_newcomers(&self, group: &Group, arrivals: &[(Ticks, u32)]) -> Option<(Ticks, f64)> {
        let rate = group.membership.joins?;
        let from = arrivals.iter().map(|(at, _)| at.0).min()?;
        let time = Ticks(self.horizon.0.saturating_sub(from));
        Some((Ticks(from + time.0 / 2), rate.per_day() * self.clock.days(time)))
    }

    fn cell_utilisation(&self, idx: usize, starts: &[Option<Ticks>]) -> f64 {
        let cell = &self.cells[idx];
        let own = |source: &&Source| source.cell().map(CellId::idx) == Some(idx);
        let group = &self.groups[cell.group.idx()];
        let arrivals = self.arrivals(cell.group, starts);
        // A cell that never forms is asked for nothing.
        let Some(first) = arrivals.iter().map(|(at, _)| *at).min() else { return 0.0 };

        let asked_under = |rules: &Scenario| {
            rules
                .sources
                .iter()
                .filter(own)
                .map(|source| rules.daily_requested_cost(source))
                .sum::<f64>()
        };

        let members = |arrivals: &[(Ticks, u32)]| {
            arrivals.iter().map(|(_, count)| f64::from(*count)).sum::<f64>()
        };
        let newcomers =
            self.expected_newcomers(group, &arrivals).map_or(0.0, |(_, count)| count / 2.0);
        let lent = self.groups.iter().enumerate().filter_map(|(at, lender)| {
            let days = lender.lends.filter(|lends| lends.cell.idx() == idx)?.days.per_day();
            self.is_there(GroupId::at(at), starts, first).then(|| days * f64::from(lender.count))
        });
        let workers = effective_members((members(&arrivals) + newcomers).max(1.0), cell.returns);
        let own_capacity = cell.day_rate * cell.skill * workers;

        let honest = self
            .all_versions()
            .filter(|(_, changes, _)| changes.iter().all(|change| starts[change.idx()].is_some()));
        let asked =
            honest.map(|(.., rules)| asked_under(rules)).reduce(f64::max).unwrap_or_default();
        asked / (own_capacity + cell.day_rate * lent.sum::<f64>())
    }

    /// Returns the expected requests for work and purchases plus the fixed costs, under these
    /// rules, in major units a day.
    pub(crate) fn daily_requests_and_costs(&self) -> f64 {
        let spends = |source: &&Source| matches!(source.pays, Pays::Work(_) | Pays::AtOnce);
        let requested = self.sources.iter().filter(spends).map(|it| self.daily_requested_cost(it));
        requested.sum::<f64>() + self.daily_costs()
    }

    fn daily_costs(&self) -> f64 {
        let costs = self.organisation.treasury.costs;
        costs.map_or(0.0, |costs| costs.amount.major() / costs.every.in_days())
    }

    /// Returns the money that a stream is expected to ask for, in major units a day.
    fn daily_requested_cost(&self, source: &Source) -> f64 {
        if source.per_day > 0.0 { source.per_day * source.cost.moments().0.max(0.0) } else { 0.0 }
    }

    /// Returns when founders and changes bring members to a group, and how many, if each change
    /// begins at its earliest. Newcomers from the group's `joins` rate are left out.
    fn earliest_arrivals(&self, id: GroupId) -> Vec<(Ticks, u32)> {
        // The starts are costly to work out, and matter only where a change brings members.
        let may_grow =
            self.is_absent(id) || self.changes.iter().any(|change| self.n_brought(change, id) > 0);
        let starts = if may_grow { self.earliest_starts() } else { Vec::new() };
        self.arrivals(id, &starts)
    }

    /// Returns the dues that a group is expected to pay within the horizon, in major units, if
    /// whoever leaves is replaced and all pay up.
    pub fn expected_dues(&self, id: GroupId) -> f64 {
        let Some(dues) = self.planned_dues(id) else { return 0.0 };
        let n_payments = |from: Ticks| {
            dues.every.n_within(Ticks(self.horizon.0.saturating_sub(from.0)), self.clock)
        };
        let arrivals = self.earliest_arrivals(id);
        let newcomers = self.expected_newcomers(&self.groups[id.idx()], &arrivals);
        let members = arrivals.iter().map(|(at, count)| (*at, f64::from(*count))).chain(newcomers);
        dues.amount.major()
            * members.map(|(at, count)| count * f64::from(n_payments(at))).sum::<f64>()
    }

    /// Returns the share of a pledge that falls due within the horizon, for a member of a group who
    /// arrives after some time.
    pub(crate) fn share_of_pledge_due(&self, group: &Group, arrival: Ticks) -> f64 {
        let Some(tranches) = group.tranches else { return 1.0 };
        let every = tranches.every.ticks(self.clock).0.max(1);
        let last = self.horizon.0.saturating_sub(arrival.0 + 1) / every;
        f64::from(tranches.count.min(last + 1)) / f64::from(tranches.count.max(1))
    }

    /// Returns the pledged money that a group is expected to pay in within the horizon, in major
    /// units. Members who replace others are not counted.
    pub fn expected_contribution(&self, group: &Group) -> f64 {
        let (mean, _) = group.pledge.moments();
        let listed: f64 = group.members.iter().map(|member| member.pledge.unwrap_or(mean)).sum();
        let whole = if group.members.is_empty() { f64::from(group.count) * mean } else { listed };

        let paid = |arrival: Ticks| self.share_of_pledge_due(group, arrival);
        if !group.membership.is_dynamic() || whole.max(mean) <= 0.0 {
            return whole.max(0.0) * paid(Ticks(0));
        }

        let id = self.groups.iter().position(|other| other.name == group.name).map(GroupId::at);
        let mut arrivals = id.map_or_else(Vec::new, |id| self.earliest_arrivals(id));
        arrivals.stable_sort_by_key(|(at, _)| *at);
        let mut pledges = group.members.iter().map(|member| member.pledge.unwrap_or(mean));
        let brought = arrivals.iter().map(|&(at, count)| {
            let listed: Vec<f64> = pledges.by_ref().take(count as usize).collect();
            (listed.iter().sum::<f64>() + (f64::from(count) - listed.len() as f64) * mean)
                * paid(at)
        });
        let newcomers =
            self.expected_newcomers(group, &arrivals).map(|(at, count)| count * mean * paid(at));
        brought.chain(newcomers).sum::<f64>().max(0.0)
    }
}
