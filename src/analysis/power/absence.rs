//! How few members can stop a stage by staying away.

use folkmoot_base::rules::meeting_quorum::{Attendees, Presence};
use folkmoot_base::rules::route::Next;
use folkmoot_base::rules::{Asks, Count, Facts, GameForm, Side, Stage, Verdict};
use folkmoot_base::units::{SourceId, StageId, Ticks, Weight};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::{Body, Scenario, split_path};
use folkmoot_engine::world::World;
use std::cmp::Reverse;

/// Returns whether staying away could matter anywhere: a meeting has a quorum, or a vote is held.
pub(crate) fn has_quorum(scenario: &Scenario) -> bool {
    let mut stages = scenario.all_stages().into_iter().map(|(_, stage)| stage);
    scenario.bodies.iter().filter_map(|body| body.meets.as_ref()).any(|it| it.quorum.is_some())
        || stages.any(|stage| stage.meeting_quorum.is_some() || counts_turnout(stage))
}

/// Returns whether a ballot against can help a proposal, as under a participation quorum.
fn counts_turnout(stage: &Stage) -> bool {
    let side = |seats: u32| Side { seats, weight: Weight(u64::from(seats) * Weight::ONE.0) };
    let helps = |yes: u32, no: u32| {
        let with = Count { yes: side(yes), no: side(no), ..Count::default() };
        passes(stage, side(200), with) && !passes(stage, side(200), Count { no: side(0), ..with })
    };
    stage.mechanism.asks() == Asks::Ballot && (2..200).any(|yes| helps(yes, 1))
}

fn passes(stage: &Stage, electorate: Side, count: Count) -> bool {
    let elapsed = Ticks(u32::MAX);
    let tabled = stage.at_meeting;
    let facts = Facts { count, elapsed, tabled, ..Facts::all_spoken(electorate) };
    stage.mechanism.verdict(&facts) == Verdict::Pass
}

/// Returns a test of whether the absence of some members keeps a proposal from passing a stage,
/// although all others are for it.
pub(crate) fn absence_stops<'s>(
    world: &World<'s>,
    stage: &'s Stage,
    row: usize,
) -> impl Fn(Side) -> bool + use<'s> {
    let scenario = world.scenario();
    let seats = world.seats().row(row);
    let can_stop = can_absence_stop(scenario, stage);
    let electorate = seats.electorate;
    let meets = seats.body.and_then(|body| scenario.bodies[body.idx()].meets.as_ref());
    let meets = if stage.at_meeting { meets } else { None };
    let is_vote = stage.mechanism.play() == Ok(GameForm::Seats) && counts_turnout(stage);

    move |absent| {
        if !can_stop || absent.seats > electorate.seats {
            return false;
        }
        let yes = electorate - absent;
        let presence =
            Presence { present: Attendees::of_side(yes), all: Attendees::of_side(electorate) };
        meets.is_some_and(|meets| !meets.can_decide(stage, presence))
            || is_vote && !passes(stage, electorate, Count { yes, ..Count::default() })
    }
}

/// Returns the fewest members whose absence stops a stage; `None` if there is no quorum to miss, or
/// a missed one stops nothing.
pub(crate) fn fewest_absentees(world: &World, stage: &Stage, row: usize) -> Option<u32> {
    fewest_members(world, row, &absence_stops(world, stage, row))
}

/// Returns the body whose quorum a path sets, and the fewest absentees who can stop it: all of its
/// members if it has no quorum. Returns `None` for any other path, and where absence stops nothing.
pub fn absentees_under_quorum<'s>(scenario: &'s Scenario, path: &str) -> Option<(&'s Body, u32)> {
    let keys: Vec<&str> = split_path(path).map(|(_, key)| key).collect();

    for (source_id, source) in (0..).map(SourceId::at).zip(&scenario.sources) {
        let kind = &scenario.kinds[source.kind.idx()];
        for (at, stage) in kind.route.iter().enumerate() {
            let Some(body) = stage.decider.body(source.own_body) else { continue };
            let body = &scenario.bodies[body.idx()];

            let is_bound = match keys[..] {
                ["bodies" | "cells", name, "meets", "quorum", ..] => {
                    name == body.name && stage.at_meeting && stage.meeting_quorum.is_none()
                }
                ["decisions", name, "route", step, "meeting_quorum", ..]
                | ["decisions", name, "route", step, "vote", "quorum", ..] => {
                    name == kind.name && step == stage.name
                }
                _ => false,
            };
            if is_bound && does_lapse_stop(stage) {
                if let Some(size) = scenario.panel(stage, 0) {
                    return Some((body, fewest_absentees_from_panel(stage, size)?));
                }
                let start = Simulation::new(scenario, 0);
                let row = start.world().seats().row_of(source_id, StageId::at(at));
                return Some((body, fewest_absentees_or_all(start.world(), stage, row)?));
            }
        }
    }
    None
}

/// Counts like [`fewest_absentees`], but also where too few votes in favour are left, or nobody is.
fn fewest_absentees_or_all(world: &World, stage: &Stage, row: usize) -> Option<u32> {
    let electorate = world.seats().row(row).electorate;
    let misses_quorum = absence_stops(world, stage, row);
    let is_vote = stage.mechanism.asks() == Asks::Ballot && !stage.at_meeting;

    fewest_members(world, row, &|absent| {
        let count = Count { yes: electorate - absent, ..Count::default() };
        count.yes.seats == 0
            || misses_quorum(absent)
            || is_vote && !passes(stage, electorate, count)
    })
}

/// Returns whether a lapse stops a proposal at a stage whose members are known in advance.
fn can_absence_stop(scenario: &Scenario, stage: &Stage) -> bool {
    does_lapse_stop(stage) && scenario.panel(stage, 0).is_none()
}

fn does_lapse_stop(stage: &Stage) -> bool {
    matches!(stage.on_lapse, Next::Reject | Next::Revise { .. })
}

/// Counts like [`fewest_absentees_or_all`] for a drawn panel, whose seats weigh alike.
fn fewest_absentees_from_panel(stage: &Stage, size: u32) -> Option<u32> {
    let side = |seats: u32| Side { seats, weight: Weight(u64::from(seats) * Weight::ONE.0) };
    (1..=size).find(|n_absent| {
        let count = Count { yes: side(size - n_absent), ..Count::default() };
        count.yes.seats == 0 || !passes(stage, side(size), count)
    })
}

/// Returns the fewest members of a row of seats who satisfy `is_enough`, taking the heaviest first;
/// `None` if even all do not.
fn fewest_members(world: &World, row: usize, is_enough: &dyn Fn(Side) -> bool) -> Option<u32> {
    let n_seats = world.seats().row(row).electorate.seats as usize;
    let holders = world.seats().holders(row, world.parties().active());
    let mut weights: Vec<_> = holders.take(n_seats).map(|(.., it)| it).collect();
    weights.sort_unstable_by_key(|weight| Reverse(*weight));

    let mut side = Side::default();
    for weight in weights {
        side.add(weight);
        if is_enough(side) {
            return Some(side.seats);
        }
    }
    None
}
