//! The four counts of every shipped step, against an enumeration and against simulated votes.

use crate::support::{load, shipped_scenarios};
use folkmoot_analysis::power::counts_of_step;
use folkmoot_base::rules::meeting_quorum::{Attendees, Presence};
use folkmoot_base::rules::quorum::Quorum;
use folkmoot_base::rules::{Asks, Count, Ending, Facts, GameForm, Mechanism, Side, Stage};
use folkmoot_base::units::{SourceId, StageId, Ticks, Weight};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::{Meetings, Scenario};
use std::collections::BTreeSet;
use std::path::Path;

const MAX_SEATS: u32 = 12;

fn shipped() -> impl Iterator<Item = (String, Scenario)> {
    let paths = shipped_scenarios(&Path::new(env!("CARGO_MANIFEST_DIR")).join("scenarios"));
    paths.into_iter().map(|path| (path.display().to_string(), load(path, &[])))
}

/// Returns whether all seats of a stage have a say, and are counted one by one.
fn is_plain(scenario: &Scenario, stage: &Stage) -> bool {
    stage.mechanism.play() == Ok(GameForm::Seats)
        && !stage.recuses_groups()
        && scenario.panel(stage, 0).is_none()
}

/// Returns whether a stage's quorum moves away from its level of the first day.
fn has_moving_quorum(stage: &Stage) -> bool {
    let Mechanism::Vote(vote) = &stage.mechanism else { return false };
    matches!(vote.quorum, Quorum::FollowsTurnout { .. })
}

fn passes(stage: &Stage, meetings: Option<&Meetings>, all: Side, yes: Side, no: Side) -> bool {
    let presence = Presence { present: Attendees::of_side(yes + no), all: Attendees::of_side(all) };
    let has_quorum =
        stage.mechanism.is_alone() || meetings.is_none_or(|it| it.can_decide(stage, presence));
    if stage.at_meeting && (!has_quorum || presence.present.heads == 0) {
        return false;
    }

    let is_ballot = stage.mechanism.asks() == Asks::Ballot;
    let count = Count { yes, no: if is_ballot { no } else { Side::default() }, ..Count::default() };
    let facts = Facts {
        count,
        objections: no,
        tabled: stage.at_meeting,
        elapsed: Ticks(u32::MAX),
        ..Facts::all_spoken(all)
    };
    stage.ending(&facts) == Some(Ending::Pass)
}

/// Returns the four counts from every way in which the seats can say yes, say no or stay away.
fn enumerate(weights: &[Weight], passes: &dyn Fn(Side, Side) -> bool) -> [Option<u32>; 4] {
    let mut tallies = BTreeSet::from([(Side::default(), Side::default())]);
    for &weight in weights {
        let seat = Side { seats: 1, weight };
        for (yes, no) in tallies.clone() {
            tallies.extend([(yes + seat, no), (yes, no + seat)]);
        }
    }

    let mut fewest: [Option<u32>; 4] = [None; 4];
    for (yes, no) in tallies {
        let n_absent = weights.len() as u32 - yes.seats - no.seats;
        let is_passed = passes(yes, no);
        let found = [
            (is_passed && n_absent == 0).then_some(yes.seats),
            is_passed.then_some(yes.seats),
            (!is_passed && n_absent == 0).then_some(no.seats),
            (!is_passed && no.seats == 0).then_some(n_absent),
        ];
        for (known, new) in fewest.iter_mut().zip(found) {
            *known = known.iter().copied().chain(new).min();
        }
    }
    fewest
}

#[test]
fn the_counts_of_every_small_step_equal_an_enumeration() {
    let mut n_checked = 0;
    for (path, scenario) in shipped() {
        let start = Simulation::new(&scenario, 0);
        let world = start.world();
        for (source_id, source) in (0..).map(SourceId::at).zip(&scenario.sources) {
            for (id, stage) in (0..).map(StageId::at).zip(&scenario.kinds[source.kind.idx()].route)
            {
                let row = world.seats().row_of(source_id, id);
                let all = world.seats().row(row).electorate;
                if !is_plain(&scenario, stage) || !(1..=MAX_SEATS).contains(&all.seats) {
                    continue;
                }

                let holders = world.seats().holders(row, world.parties().active());
                let weights: Vec<Weight> =
                    holders.take(all.seats as usize).map(|it| it.2).collect();
                let body = world.seats().row(row).body;
                let meetings = body.and_then(|it| scenario.bodies[it.idx()].meets.as_ref());

                let expected =
                    enumerate(&weights, &|yes, no| passes(stage, meetings, all, yes, no));
                assert_eq!(
                    counts_of_step(world, source_id, id),
                    expected,
                    "{path}: {}",
                    stage.name
                );
                n_checked += 1;
            }
        }
    }
    assert!(n_checked > 100, "{n_checked}");
}

#[test]
#[ignore = "slow"]
fn no_simulated_vote_passes_with_fewer_than_at_the_lowest_turnout() {
    let mut n_checked = 0;
    for (path, scenario) in shipped() {
        let n_members: u32 = scenario.groups.iter().map(|group| group.count).sum();

        // Changes and attacks move votes away from those of the first day.
        if !scenario.changes.is_empty()
            || scenario.organisation.adversary.is_some()
            || n_members > 200
        {
            continue;
        }

        let start = Simulation::new(&scenario, 0);
        let seats = start.world().seats();
        let mut run = Simulation::new(&scenario, 0).without_pivots();
        while run.step() {
            for closing in run.world().closings() {
                let source = run.world().proposals().source()[closing.proposal.idx()];
                let stage = &scenario.kinds[scenario.sources[source.idx()].kind.idx()].route
                    [closing.stage.idx()];

                // Whoever abstains helps to make a quorum, and the counts have no abstentions.
                let is_comparable = is_plain(&scenario, stage)
                    && stage.mechanism.asks() == Asks::Ballot
                    && stage.mechanism.delegation().is_none()
                    && closing.count.abstain.seats == 0
                    && !has_moving_quorum(stage)
                    && run.world().parties().tokens() == start.world().parties().tokens()
                    && closing.electorate
                        == seats.row(seats.row_of(source, closing.stage)).electorate;
                let passed = Event::StageEnded(closing.proposal, closing.stage, Ending::Pass);
                if is_comparable && run.events().contains(&passed) {
                    let [_, fewest, ..] = counts_of_step(start.world(), source, closing.stage);
                    assert!(
                        Some(closing.count.yes.seats) >= fewest,
                        "{path}: {closing:?}, {fewest:?}"
                    );
                    n_checked += 1;
                }
            }
        }
    }
    assert!(n_checked > 100, "{n_checked}");
}
