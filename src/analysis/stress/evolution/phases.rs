//! The versions of the rules that an adversary can wait for, and when each begins at the earliest.

use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{ChangeId, GroupId, Ticks};
use folkmoot_engine::scenario::{ChangeSet, Conditions, Effect, Movement, Scenario};

/// The rules once a change and its prerequisites have begun; or those of day 0.
pub(crate) struct Phase<'s> {
    pub rules: &'s Scenario,
    /// The earliest time at which the phase begins.
    pub start: Ticks,
    /// Whether the phase may begin later, since it waits for a condition, for chance or for a
    /// decision.
    pub is_uncertain: bool,
    /// Whether a theft can trigger the phase.
    pub follows_theft: bool,
    /// The change and its prerequisites.
    pub changes: ChangeSet,
}

impl<'s> Phase<'s> {
    /// Returns day 0, then a phase for each change that can begin within the horizon; the earliest
    /// first.
    pub(crate) fn all(scenario: &'s Scenario) -> Vec<Phase<'s>> {
        let starts = scenario.earliest_starts().into_iter().enumerate();
        let changes = starts.filter_map(|(at, start)| {
            Phase::after(
                scenario,
                ChangeId::at(at),
                start.filter(|start| start.0 < scenario.horizon.0)?,
            )
        });
        let mut phases: Vec<Phase> =
            std::iter::once(Phase::first(scenario)).chain(changes).collect();
        phases.stable_sort_by_key(|phase| phase.start);
        phases
    }

    /// Returns whether a group exists in this phase.
    pub(crate) fn has_group(&self, scenario: &Scenario, group: GroupId) -> bool {
        let brings = |effect: &Effect| match *effect {
            Effect::Joins(Movement { group: joining, .. }) => joining == group,
            Effect::Splits { into, .. } => scenario.cells[into.idx()].group == group,
            _ => false,
        };
        !scenario.groups[group.idx()].membership.later
            || self
                .changes
                .iter()
                .flat_map(|change| &scenario.changes[change.idx()].effects)
                .any(brings)
    }

    fn first(rules: &'s Scenario) -> Phase<'s> {
        Phase {
            rules,
            start: Ticks(0),
            is_uncertain: false,
            follows_theft: false,
            changes: ChangeSet::default(),
        }
    }

    fn after(scenario: &'s Scenario, id: ChangeId, start: Ticks) -> Option<Phase<'s>> {
        let changes = scenario.with_prerequisites(id);
        let all = || changes.iter().map(|change| &scenario.changes[change.idx()]);
        let counts_thefts = |entry: &Conditions| {
            [entry.thefts_found, entry.suspected]
                .iter()
                .flatten()
                .any(|count| count.above.is_some())
        };
        Some(Phase {
            rules: scenario.version(scenario.version_under(changes)?),
            start,
            is_uncertain: all().any(|change| {
                !change.when.is_empty() || change.chance.is_some() || change.proposed.is_some()
            }),
            follows_theft: scenario.changes[id.idx()].when.iter().any(counts_thefts),
            changes,
        })
    }
}
