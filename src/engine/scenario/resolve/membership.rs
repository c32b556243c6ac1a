//! Resolves how members join and leave a group, and how many party ids must be reserved for
//! newcomers.

use super::Resolver;
use crate::attack::Move;
use crate::scenario::file::{AdversaryFile, ChangeFile, Rate};
use crate::scenario::{Effect, Group, Membership, Movement};
use folkmoot_base::math;
use folkmoot_base::rules::weight::Measure;

impl Resolver<'_, '_> {
    /// Returns how members join and leave the group or cell with this name, with enough spare party
    /// ids for its newcomers and the insiders' false names.
    pub(super) fn membership(&self, name: &str) -> Membership {
        let (count, written) = self.written_membership(name);
        let arrivals = self.max_arrivals(name, count, written, true);
        let newcomers = (arrivals - f64::from(count)).ceil().max(0.0);
        Membership { spare_rows: (newcomers + self.max_false_names(name)) as u32, ..written }
    }

    /// Returns the most false names that the adversary's insiders can add to the group called
    /// `name`.
    fn max_false_names(&self, name: &str) -> f64 {
        let Some(AdversaryFile { insiders, plan, .. }) = &self.file.adversary else { return 0.0 };
        let people = self.file.people.0.iter().find(|(group, _)| group == name);
        let sits_in =
            |body: &str| people.is_some_and(|(_, people)| self.ever_sits(name, people, body));
        let is_first = people.is_some() && insiders.group == name
            || insiders.office.as_deref().is_some_and(sits_in);
        let mut n_insiders = if is_first { f64::from(insiders.seats) } else { 0.0 };
        let mut n_each = 0.0;
        for step in plan {
            match step {
                Move::Recruit(recruit) if sits_in(&recruit.body) => {
                    n_insiders += f64::from(recruit.seats)
                }
                Move::Join(join) if join.group == name => n_insiders += f64::from(join.count),
                Move::Sybil(sybil) => n_each += f64::from(sybil.names.saturating_sub(1)),
                _ => {}
            }
        }
        n_insiders * n_each
    }

    /// Checks each group's `replaced_after`, warns of a `later` group that no change brings, and
    /// refuses pledges in a cell that splits.
    pub(super) fn check_memberships(&mut self, groups: &[Group]) {
        for (at, group) in groups.iter().enumerate() {
            let name = group.name.as_str();
            let Membership { later, replaced_after, .. } = group.membership;
            let path = format!(
                "{}.{name}",
                if at < self.file.people.0.len() { "people" } else { "cells" }
            );
            replaced_after
                .into_iter()
                .for_each(|wait| _ = self.durations.ticks(&format!("{path}.replaced_after"), wait));

            let brings = |effect: &Effect<String, String, _, String>| match effect {
                Effect::Joins(Movement { group, .. }) | Effect::Splits { into: group, .. } => {
                    group == name
                }
                Effect::Leaves(_)
                | Effect::Purpose(_)
                | Effect::Loses(_)
                | Effect::Election(_)
                | Effect::Trains(_) => false,
            };
            if later && self.is_fully_parsed && !self.effects().any(|(_, effect)| brings(effect)) {
                let hint = format!(
                    "give a change `does = [{{ joins = {{ group = \"{name}\" }} }}]`, or remove `later`"
                );
                self.warn(
                    &format!("{path}.later"),
                    format!("`{name}` never comes: no change brings it"),
                    hint,
                );
            }

            let splits = self
                .effects()
                .any(|(_, effect)| matches!(effect, Effect::Splits { cell, .. } if cell == name));
            if splits && super::weight::may_have_weight(group, Measure::Contribution) {
                let hint = "move the pledges to a group under `[people]`";
                self.error_hint(
                    &format!("{path}.people.pledge"),
                    "the members of a cell that splits cannot be funders",
                    hint,
                );
            }
        }
    }

    fn effects(
        &self,
    ) -> impl Iterator<Item = (&ChangeFile, &Effect<String, String, Vec<crate::scenario::Number>, String>)>
    {
        self.file
            .changes
            .0
            .iter()
            .flat_map(|(_, change)| change.does.iter().map(move |effect| (change, effect)))
    }

    /// Returns the initial size of a group or cell, and its membership without ids reserved for
    /// newcomers; 0 and the default for an unknown name.
    fn written_membership(&self, name: &str) -> (u32, Membership) {
        let membership = |later, joins, turnover, replaced_after| Membership {
            later,
            joins,
            turnover,
            replaced_after,
            spare_rows: 0,
        };

        let group = self.file.people.0.iter().find(|(group, _)| group == name).map(|(_, group)| {
            (
                group.count.unwrap_or(0),
                membership(group.later, group.joins, group.turnover, group.replaced_after),
            )
        });
        let cell = || self.file.cells.0.iter().find(|(cell, _)| cell == name).map(|(_, cell)| cell);
        let cell = || {
            cell().map(|cell| {
                (
                    cell.members,
                    membership(cell.later, cell.joins, cell.turnover, cell.replaced_after),
                )
            })
        };

        group.or_else(cell).unwrap_or_default()
    }

    /// Returns an upper bound on a cell's members when it splits. For a cell that was itself formed
    /// by a split, the bound is the sum over all cells.
    fn max_splitting(&self, cell: &str) -> f64 {
        let own = |cell: &str| {
            let (count, membership) = self.written_membership(cell);
            self.max_arrivals(cell, count, membership, false).max(count.into())
        };
        let is_offshoot = self
            .effects()
            .any(|(_, effect)| matches!(effect, Effect::Splits { into, .. } if into == cell));
        if is_offshoot {
            self.file.cells.0.iter().map(|(name, _)| own(name)).sum()
        } else {
            own(cell)
        }
    }

    /// Returns an upper bound on the number of people who are ever in a group during a run,
    /// founders included. It holds in all but about one run of a million.
    ///
    /// * `follows_splits`: whether to count the members who come from a cell that splits.
    fn max_arrivals(
        &self,
        name: &str,
        count: u32,
        membership: Membership,
        follows_splits: bool,
    ) -> f64 {
        let days = self.file.horizon.in_days();
        let tick = self.file.tick.in_days();

        let times = |change: &ChangeFile| {
            let cycle = change
                .again_after
                .map(|pause| pause.in_days() + change.lasts.map_or(0.0, |lasts| lasts.in_days()));
            cycle.map_or(1.0, |cycle| {
                (days / cycle.max(change.every.map_or(tick, |every| every.in_days()))).floor() + 1.0
            })
        };
        let brought = self.effects().map(|(change, effect)| match effect {
            Effect::Joins(joining) if joining.group == name => {
                times(change) * f64::from(joining.count.unwrap_or(count))
            }
            Effect::Splits { cell, into } if into == name && follows_splits => {
                self.max_splitting(cell) * if times(change) > 1.0 { 1.0 } else { 0.5 }
            }
            _ => 0.0,
        });

        let plan = self.file.adversary.iter().flat_map(|adversary| &adversary.plan);
        let planted = plan.map(|step| {
            if let Move::Join(join) = step
                && join.group == name
            {
                f64::from(join.count)
            } else {
                0.0
            }
        });
        let certain = if membership.later { 0.0 } else { f64::from(count) }
            + brought.sum::<f64>()
            + planted.sum::<f64>();

        let applications = self.shared.applications.iter().filter(|(group, _)| group == name);
        let applicants = applications.map(|(_, per_day)| per_day * days).reduce(f64::max);
        if membership.joins.is_none() && membership.replaced_after.is_none() && applicants.is_none()
        {
            return certain;
        }

        let expected = |rate: Option<Rate>| rate.map_or(0.0, |rate| rate.per_day() * days);
        // Besides turnover, every member may leave or be dismissed once.
        let replaced =
            membership.replaced_after.map_or(0.0, |_| expected(membership.turnover) + 1.0);
        let newcomers = expected(membership.joins) + applicants.unwrap_or(0.0);
        let random = newcomers + (certain + newcomers) * replaced;
        certain + random + 6.0 * math::sqrt(random) + 16.0
    }
}
