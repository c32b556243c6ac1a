//! How many take part in some steps: as a lever, and as the scale of a lever's values.

use super::draft::{Draft, shown};
use super::rules::percentage;
use folkmoot_analysis::amendments::steps::{MoneyStep, QuorumKey, StepQuorum, meetings_path};
use folkmoot_base::format::distinct;
use folkmoot_base::rules::quorum::Quorum;
use folkmoot_base::units::share_of;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::{Scenario, number};
use folkmoot_engine::world::World;
use folkmoot_runs::plan::group_path;

/// The multiples of a crowd's usual turnout that a sweep tries as thresholds.
pub(super) const PARTS_OF_THE_TURNOUT: [f64; 4] = [0.5, 0.75, 1.0, 1.25];

/// The most percentage points by which the stated attendance is moved either way.
const ATTENDANCE_STEP: f64 = 20.0;

/// The votes or meetings that give a turnout to within a few points, and the most runs for them.
const N_OCCASIONS: usize = 40;
const MAX_PILOT_RUNS: u64 = 4;

/// Simulates the percentages that count towards the quorum of some steps, at some meetings or
/// votes.
pub(super) fn simulate_turnouts(
    rules: &Scenario,
    steps: &[MoneyStep],
    key: &QuorumKey,
) -> Vec<f64> {
    let mut percentages = Vec::new();
    for replicate in (0..MAX_PILOT_RUNS).filter(|_| rules.too_large.is_none()) {
        let mut simulation = Simulation::new(rules, replicate).without_pivots();
        while percentages.len() < N_OCCASIONS && simulation.step() {
            let shares = match key.quorum {
                StepQuorum::OfMeeting(_) => attendances(rules, simulation.events(), &steps[0]),
                StepQuorum::OfVote(quorum) => turnouts(simulation.world(), steps, quorum),
            };
            percentages.extend(shares.into_iter().map(|share| 100.0 * share));
        }
    }
    percentages
}

/// Returns the shares of the seats that were taken at today's meetings of a step's body.
fn attendances(rules: &Scenario, events: &[Event], step: &MoneyStep) -> Vec<f64> {
    let n_seats = f64::from(step.body.seats(&rules.groups));

    let mut shares = Vec::new();
    for event in events {
        if let Event::Met(body, n_present, _) = event
            && rules.bodies[body.idx()].name == step.body.name
        {
            shares.extend(share_of(f64::from(*n_present), n_seats));
        }
    }
    shares
}

/// Returns the shares of the weight that counted towards the quorum in today's votes of some steps.
fn turnouts(world: &World, steps: &[MoneyStep], quorum: Quorum) -> Vec<f64> {
    let rules = world.scenario();
    let counts_support = matches!(
        quorum,
        Quorum::For(_) | Quorum::ForWeight(_) | Quorum::GrowsWithOpposition { .. }
    );

    let mut shares = Vec::new();
    for closing in world.closings() {
        let source = world.proposals().source()[closing.proposal.idx()];
        let kind = &rules.kinds[rules.sources[source.idx()].kind.idx()];
        if steps.iter().any(|step| step.id == closing.stage && step.kind.name == kind.name) {
            let counted = if counts_support { closing.count.yes } else { closing.count.cast() };
            shares.extend(share_of(counted.weight.0 as f64, closing.electorate.weight.0 as f64));
        }
    }
    shares
}

/// Varies the attendance or the turnout by which most members take part in some steps, wherever the
/// scenario states that value.
pub(super) fn vary_attendance(draft: &mut Draft, scenario: &Scenario, steps: &[MoneyStep]) {
    let mut stated = Vec::new();
    for MoneyStep { stage, body, .. } in steps {
        for group in body.groups.iter().map(|id| &scenario.groups[id.idx()]) {
            let path = if group.turnout_in(body).is_some() {
                group_path(scenario, &group.name, "turnout")
            } else if stage.at_meeting {
                meetings_path(scenario, body) + ".attendance"
            } else {
                continue;
            };
            if let Some(share) = draft.present_value(&path).and_then(|it| number(&shown(&it))) {
                stated.push(Participation { path, percent: 100.0 * share, n_members: group.count });
            }
        }
    }

    // One lever gives all its paths the same value, which would level unequal turnouts.
    let alike =
        |percent: f64| stated.iter().filter(move |it| it.percent.total_cmp(&percent).is_eq());
    let n_alike = |percent: &f64| alike(*percent).map(|it| it.n_members).sum::<u32>();
    let Some(present) = stated.iter().map(|it| it.percent).max_by_key(n_alike) else { return };

    let step = ATTENDANCE_STEP.min(present / 2.0);
    let values = [present - step, present + step]
        .map(|it| percentage(((10.0 * it).round() / 10.0).min(100.0)));
    draft.try_lever(&distinct(alike(present).map(|it| it.path.clone())), &values);
}

/// The stated attendance or turnout of one group.
struct Participation {
    path: String,
    percent: f64,
    n_members: u32,
}
