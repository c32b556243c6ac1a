//! The fewest newcomers who gain control against all present members, and what they pay.
//!
//! Only a group with `joins` is open. A stream that `admits` opens nothing, since the members
//! decide.

use super::fewest_enough;
use super::rows::{Control, OpenRows};
use crate::power::control::{Opposition, Start};
use folkmoot_base::format::distinct;
use folkmoot_base::units::{GroupId, Money, Ticks};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;

/// The most newcomers who are tried for each present member. Nine outvote a majority of 90 %.
const MAX_PER_MEMBER: usize = 16;

/// The most newcomers who are tried, unless there are more present members.
const MAX_NEWCOMERS: usize = 100_000;

/// Some people who join one group together.
pub(super) struct Newcomers {
    /// The fewest who gain control, or else the most who were tried.
    pub n_people: u32,
    /// How they gain control, counted from their joining; `None` if they do not.
    pub control: Option<Control>,
    /// The time until they can vote.
    pub wait: Ticks,
    /// What all of them pledge, and their dues until they have control.
    pub pledges: Money,
    pub dues: Money,
}

impl Newcomers {
    /// Returns the fewest newcomers to any group; `None` if joining gives no votes.
    pub(super) fn count(rows: &OpenRows) -> Option<Newcomers> {
        let mut all = Vec::new();
        for group in (0..rows.world.scenario().groups.len()).map(GroupId::at) {
            let waits = distinct(rows.waits_of(group).into_iter().flatten());
            all.extend(waits.into_iter().map(|wait| Newcomers::to_group(rows, group, wait)));
        }
        all.into_iter().min_by_key(|it| (it.control.is_none(), it.n_people, it.wait))
    }

    /// Counts the newcomers on the rows on which they can vote after a `wait`.
    fn to_group(rows: &OpenRows, group: GroupId, wait: Ticks) -> Newcomers {
        let rules = rows.world.scenario();
        let is_due = |own: Option<Ticks>| own.is_some_and(|own| own <= wait);
        let chosen: Vec<bool> = rows.waits_of(group).into_iter().map(is_due).collect();
        let is_enough = |n_people: usize| control_by(rows, &chosen, group, n_people).is_some();

        let majority = rows.n_present_beside(group) + 1;
        let most = (MAX_PER_MEMBER * majority).min(MAX_NEWCOMERS).max(majority);
        let n_people = if is_enough(majority) {
            fewest_enough(majority, majority, &is_enough)
        } else if is_enough(most) {
            fewest_enough(2 * majority, most, &is_enough)
        } else {
            most
        };

        let control = control_by(rows, &chosen, group, n_people);
        let control = control.map(|it| Control { after: wait + it.after, ..it });
        let [pledge, dues] = price_of_one(rules, group, control.map_or(wait, |it| it.after));
        let for_all = |each: Money| Money(each.0.saturating_mul(n_people as u64));
        Newcomers {
            n_people: n_people as u32,
            control,
            wait,
            pledges: for_all(pledge),
            dues: for_all(dues),
        }
    }
}

/// Returns how some newcomers gain control of the `chosen` rows once they can vote; `None` if they
/// do not.
fn control_by(
    rows: &OpenRows,
    chosen: &[bool],
    group: GroupId,
    n_people: usize,
) -> Option<Control> {
    let (joined, side) = rows.world.scenario().with_newcomers(group, n_people as u32);
    let start = Simulation::new(&joined, 0);
    rows.in_world(start.world(), chosen).control_by(&side, Start::Soonest, Opposition::All)
}

/// Returns the pledge of one newcomer, and its dues within some time. The first is due on joining.
fn price_of_one(rules: &Scenario, id: GroupId, time: Ticks) -> [Money; 2] {
    let group = &rules.groups[id.idx()];
    let pledge = group.pledge.moments().0.max(0.0) * Money::MAJOR as f64;
    let dues = group.dues.map_or(0, |dues| {
        dues.amount.0.saturating_mul(dues.every.n_within(time, rules.clock).max(1).into())
    });
    [Money(pledge.round() as u64), Money(dues)]
}
