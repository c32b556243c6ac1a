//! Metrics of rules and members that change. A scenario has their columns only if it uses the keys
//! that they are about.
//!
//! A change that is switched off still counts as a use, and the adversary's plan never does, so
//! that the points of a sweep and the plans of a search all have the same columns.

use super::treasury::flow;
use super::{Better, Family, Metric, Topic, Unit, Value, id};
use crate::event::{Event, Outcome};
use crate::scenario::{Change, ChangeSet, Effect, Pending, Scenario};
use crate::world::Treasury;
use crate::world::{Subject, World};
use folkmoot_base::units::{ChangeId, GroupId, Tick, share_of};

/// The changes of rules, members and cells in one run.
#[derive(Clone, Debug, Default)]
pub(super) struct EvolutionRecord {
    /// The tick on which each change first began.
    first_began: Vec<Option<Tick>>,
    /// The number of ticks after the warm-up for which each change was in force.
    ticks_in_force: Vec<u32>,
    in_force: ChangeSet,
    n_amendments: u32,
    n_amendments_failed: u32,
    n_joined: u32,
    /// The number of members in each group at the last reporting date.
    n_members: Vec<usize>,
    n_cells_open: usize,
}

impl EvolutionRecord {
    pub(crate) fn new(scenario: &Scenario) -> EvolutionRecord {
        let n = scenario.changes.len();
        EvolutionRecord {
            first_began: vec![None; n],
            ticks_in_force: vec![0; n],
            ..EvolutionRecord::default()
        }
    }

    /// Records a tick's changes, amendments and newcomers. `counts`: whether the warm-up is over.
    pub(crate) fn observe(&mut self, world: &World, events: &[Event], now: Tick, counts: bool) {
        for event in events {
            match *event {
                Event::ChangeBegan(change) => _ = self.first_began[change.idx()].get_or_insert(now),
                Event::Joined(_) if counts => self.n_joined += 1,
                Event::Decided(motion, outcome) if counts => {
                    if let Some(Subject::Change(_)) = world.proposals().subject()[motion.idx()] {
                        *(if outcome == Outcome::Executed {
                            &mut self.n_amendments
                        } else {
                            &mut self.n_amendments_failed
                        }) += 1;
                    }
                }
                _ => {}
            }
        }
        self.in_force = world.changes_in_force();
        self.in_force
            .iter()
            .for_each(|change| self.ticks_in_force[change.idx()] += u32::from(counts));
    }

    /// Counts members and cells; called at reporting dates.
    pub(crate) fn take_stock(&mut self, world: &World) {
        self.n_members.clear();
        self.n_members.extend(
            (0..world.scenario().groups.len())
                .map(|group| world.members_of(GroupId::at(group)).count()),
        );
        self.n_cells_open = world.teams().iter().filter(|team| team.is_open).count();
    }
}

const SOURCE: &str = "SuperBenefit, Multi-Stakeholder Governance: organisational evolution";
const METRIC_DEFAULTS: Metric = Metric::with_defaults(Topic::Change, SOURCE);

/// A metric or family, with a function that says whether a scenario has its columns.
pub(crate) type Optional<M> = (M, fn(&Scenario) -> bool);

/// The optional metrics of amendments, restarts, newcomers, open cells and shocks.
pub(crate) const METRICS: &[Optional<Metric>] = &[
    (
        Metric {
            id: id::AMENDMENTS,
            name: "amendments passed",
            unit: Unit::Count,
            definition: "Number of motions to change the rules that passed, the adversary's included; confirmations are not \
                         counted. Only where a change is `proposed`.",
            value: Value::OfRun(|r| Some(r.evolution.n_amendments.into())),
            ..METRIC_DEFAULTS
        },
        has_amendments,
    ),
    (
        Metric {
            id: id::AMENDMENTS_FAILED,
            name: "amendments that failed",
            unit: Unit::Count,
            definition: "Number of motions to change the rules that were rejected, lapsed or were withdrawn; confirmations are \
                         not counted. Only where a change is `proposed`.",
            value: Value::OfRun(|r| Some(r.evolution.n_amendments_failed.into())),
            ..METRIC_DEFAULTS
        },
        has_amendments,
    ),
    (
        Metric {
            id: id::RESTARTED_SHARE,
            name: "requests restarted",
            unit: Unit::Share,
            better: Better::Down,
            definition: "Share of the requests submitted that had to begin again under other rules. Only where a change has \
                         `pending = \"restart\"`.",
            value: Value::OfRun(|r| {
                super::quality::share_that(r.after_warm_up(), |history| history.restarted)
            }),
            ..METRIC_DEFAULTS
        },
        |scenario| own_changes(scenario).any(|(_, change)| change.pending == Pending::Restart),
    ),
    (
        Metric {
            id: id::JOINED,
            name: "members who joined",
            unit: Unit::Count,
            definition: "Number of members who joined: newcomers, replacements and those whom a change brought. Only where \
                         members come and go.",
            value: Value::SoFar(|r| Some(r.evolution.n_joined.into())),
            ..METRIC_DEFAULTS
        },
        has_moving_members,
    ),
    (
        Metric {
            id: id::CELLS_OPEN,
            name: "open teams",
            unit: Unit::Count,
            definition: "Number of teams that have formed and not closed; for a run, at its end. Only where the members of a \
                         team come and go.",
            value: Value::SoFar(|r| Some(r.evolution.n_cells_open as f64)),
            ..METRIC_DEFAULTS
        },
        |scenario| scenario.cells.iter().any(|cell| is_moving(scenario, cell.group)),
    ),
    (
        Metric {
            id: id::MONEY_LOST,
            name: "money lost in shocks",
            unit: Unit::Money,
            better: Better::Down,
            definition: "Money destroyed by shocks. Only where a change `loses` money.",
            value: Value::SoFar(|r| flow(r, Treasury::lost)),
            ..METRIC_DEFAULTS
        },
        |scenario| effects(scenario).any(|effect| matches!(effect, Effect::Loses(_))),
    ),
];

pub(super) const IN_FORCE: Family = Family {
    id: "in_force_<change>",
    name: "time with <change> in force",
    unit: Unit::Share,
    better: Better::Neither,
    topic: Topic::Change,
    is_headline: false,
    definition: "Share of the days on which the change <change> was in force; in a time series, 1 if it is and 0 if not. A \
                 change without `lasts` stays in force.",
    source: SOURCE,
    value: Value::Apart {
        run: |r, change| {
            share_of(r.evolution.ticks_in_force[change].into(), r.now.since(r.warm_up).0.into())
        },
        at_date: |r, change| Some(r.evolution.in_force.contains(ChangeId::at(change)).into()),
    },
};

pub(super) const BEGAN_DAY: Family = Family {
    id: "began_day_<change>",
    name: "first day of <change>",
    unit: Unit::Days,
    definition: "Day on which the change <change> first began; no value in runs in which it did not.",
    value: Value::OfRun(|r, change| {
        Some(r.days_between(Tick(0), r.evolution.first_began[change]?))
    }),
    ..IN_FORCE
};

const MEMBERS: Family = Family {
    id: "members_<group>",
    name: "members of <group>",
    unit: Unit::Count,
    definition: "Number of members of <group>; for a run, at its end. Only where members come and go.",
    value: Value::SoFar(|r, group| Some(*r.evolution.n_members.get(group)? as f64)),
    ..IN_FORCE
};

/// The optional families: each change's time in force and first day, and each group's size.
pub(crate) const FAMILIES: &[Optional<Family>] =
    &[(IN_FORCE, |_| true), (BEGAN_DAY, |_| true), (MEMBERS, has_moving_members)];

/// Returns the changes that the file declares, with their indices: all but the adversary's.
pub(super) fn own_changes(scenario: &Scenario) -> impl Iterator<Item = (usize, &Change)> {
    scenario.changes.iter().enumerate().filter(|(_, change)| !change.is_attack)
}

fn effects(scenario: &Scenario) -> impl Iterator<Item = &Effect> {
    own_changes(scenario).flat_map(|(_, change)| &change.effects)
}

fn has_amendments(scenario: &Scenario) -> bool {
    own_changes(scenario).any(|(_, change)| change.proposed.is_some())
}

fn has_moving_members(scenario: &Scenario) -> bool {
    (0..scenario.groups.len()).any(|group| is_moving(scenario, GroupId::at(group)))
}

/// Returns whether a group has a key or an effect by which members come or go.
fn is_moving(scenario: &Scenario, group: GroupId) -> bool {
    let moves = |effect: &Effect| match effect {
        Effect::Joins(movement) | Effect::Leaves(movement) => movement.group == group,
        Effect::Splits { cell, into } => {
            [cell, into].iter().any(|cell| scenario.cells[cell.idx()].group == group)
        }
        Effect::Purpose(_) | Effect::Loses(_) | Effect::Election(_) | Effect::Trains(_) => false,
    };
    scenario.groups.get(group.idx()).is_some_and(|group| group.membership.is_dynamic())
        || effects(scenario).any(moves)
}
