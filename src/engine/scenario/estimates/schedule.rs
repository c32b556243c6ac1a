//! When changes begin at the earliest, and who is there by then.

use crate::scenario::{Change, ChangeSet, Effect, Scenario};
use folkmoot_base::units::{BodyId, ChangeId, GroupId, Money, SourceId, Ticks};

impl Scenario {
    /// Returns a change together with all that must have begun before it, directly or through
    /// others.
    pub fn with_prerequisites(&self, change: ChangeId) -> ChangeSet {
        let mut all = ChangeSet::default().with(change, true);
        loop {
            let more = all
                .iter()
                .fold(all, |all, change| ChangeSet(all.0 | self.changes[change.idx()].after.0));
            if std::mem::replace(&mut all, more) == more {
                return all;
            }
        }
    }

    /// Returns the changes that are neither the adversary's nor switched off, and have no such
    /// change as a prerequisite. Each comes after its prerequisites.
    pub fn live_changes(&self) -> Vec<ChangeId> {
        let is_live =
            |id: ChangeId| !self.changes[id.idx()].never && !self.changes[id.idx()].is_attack;
        let mut live: Vec<_> = (0..self.changes.len()).map(ChangeId::at).collect();
        live.retain(|change| self.with_prerequisites(*change).iter().all(is_live));
        live.sort_by_cached_key(|change| self.with_prerequisites(*change).iter().count());
        live
    }

    /// Returns the rules while these changes are in force; those of day 0 if they never are
    /// together.
    pub fn rules_under(&self, in_force: ChangeSet) -> &Scenario {
        self.version_under(in_force).map_or(self, |version| self.version(version))
    }

    /// Returns, by change, the first tick at whose start it can begin if its conditions hold;
    /// `None` for a change that is not among `live_changes`.
    pub fn earliest_starts(&self) -> Vec<Option<Ticks>> {
        let mut starts: Vec<Option<Ticks>> = vec![None; self.changes.len()];
        for id in self.live_changes() {
            let change = &self.changes[id.idx()];
            let anchor = change.after.iter().filter_map(|other| starts[other.idx()]).max();
            let wait = u64::from(change.wait.0).max(anchor.is_some().into());
            let at = u64::from(change.at.0);
            let from = u64::from(anchor.unwrap_or_default().0);
            // Reviews count from the prerequisites, which may begin later and so fall on `at`.
            let trigger = match change.every.map(|every| u64::from(every.0.max(1))) {
                Some(every) if anchor.is_none() => at.max(1).next_multiple_of(every),
                Some(every) => at.max(from + wait.next_multiple_of(every)),
                None => at.max(from + wait),
            };
            let start =
                trigger + self.shortest_motion(change).map_or(0, |takes| u64::from(takes.0) + 1);
            starts[id.idx()] = Some(Ticks(u32::try_from(start).unwrap_or(u32::MAX)));
        }
        starts
    }

    /// Returns the least time that the motion for a change takes to pass in any version of the
    /// rules; 0 if it can never pass, and `None` if the change needs no motion.
    fn shortest_motion(&self, change: &Change) -> Option<Ticks> {
        let source = &self.sources[change.proposed?.idx()];
        let routes = self
            .all_versions()
            .filter(|(version, ..)| self.route_version(*version, source.kind) == *version);
        let best = |rules: &Scenario| {
            rules.timing(&rules.kinds[source.kind.idx()], Money(0), &[source.body]).best
        };
        Some(routes.filter_map(|(.., rules)| best(rules)).min().unwrap_or_default())
    }

    /// Returns how many members a change brings to a group each time that it begins.
    pub fn n_brought(&self, change: &Change, group: GroupId) -> u32 {
        let count = self.groups[group.idx()].count;
        let brought = change.effects.iter().map(|effect| match *effect {
            Effect::Joins(joining) if joining.group == group => joining.count.unwrap_or(count),
            Effect::Splits { into, .. } if self.cells[into.idx()].group == group => count,
            _ => 0,
        });
        brought.fold(0, u32::saturating_add)
    }

    /// Returns whether a group has no members on day 0.
    pub fn is_absent(&self, group: GroupId) -> bool {
        let group = &self.groups[group.idx()];
        group.membership.later || group.count == 0
    }

    /// Returns whether a body has no members on day 0; always `false` unless the scenario's rules
    /// or membership can change.
    pub fn is_unstaffed(&self, body: BodyId) -> bool {
        self.evolves() && self.bodies[body.idx()].groups.iter().all(|group| self.is_absent(*group))
    }

    /// Returns whether a stream lacks members to propose or to do the work on day 0; always `false`
    /// unless the scenario's rules or membership can change.
    pub fn is_dormant(&self, source: SourceId) -> bool {
        let source = &self.sources[source.idx()];
        self.is_unstaffed(source.body) || self.is_unstaffed(source.own_body)
    }

    /// Returns the change whose motions a stream carries.
    pub fn change_moved_by(&self, source: SourceId) -> Option<&Change> {
        self.changes.iter().find(|change| change.proposed == Some(source))
    }

    /// Returns the members that a group has on day 0.
    pub fn n_founders(&self, group: GroupId) -> u32 {
        if self.is_absent(group) { 0 } else { self.groups[group.idx()].count }
    }
}

impl Change {
    /// Returns whether the change edits the rules or moves members.
    pub fn alters_organisation(&self) -> bool {
        !self.edits.is_empty() || self.moves_members()
    }

    /// Returns whether the change makes members join, leave or move between cells.
    pub fn moves_members(&self) -> bool {
        self.effects.iter().any(|effect| {
            matches!(effect, Effect::Joins(_) | Effect::Leaves(_) | Effect::Splits { .. })
        })
    }
}
