//! Pilot runs for a rarely reached stage: one for rare or large decisions or appeals, or after a
//! stage that passes nothing.
//!
//! Proposals take the shortest path to it, whatever the earlier outcomes, and what is read on the
//! way stays read. They arrive singly and are never paid, so that the pilot does not fill reading
//! queues or drain the treasury.

use super::pilot::Observations;
use super::stage_context::StageContext;
use super::unused_stages::ways;
use folkmoot_base::rules::Next;
use folkmoot_base::rules::admission::Admission;
use folkmoot_base::units::{Money, Ticks};
use folkmoot_engine::control::{CostBand, bands};
use folkmoot_engine::scenario::{Distribution, Length, RequestCosts, RequestDates, Scenario};

/// The mean number of requests in one run of a rehearsal.
const REQUESTS_PER_RUN: f64 = 12.0;

/// The fewest days of a rehearsal run, unless the scenario's horizon is shorter. Members need time
/// to settle.
const MIN_DAYS: u64 = 365;

/// The merit of the proposals that stand in for motions, at which most readers support them.
const MOTION_MERIT: f64 = 2.0;

/// Returns a copy of the scenario for testing one stage; `None` if no way leads there. Of the
/// stage's kind, only the context's stream has requests. They have a fixed cost, go to the stage
/// whatever the earlier outcomes, and are rejected after it.
pub(crate) fn rehearsal(context: &StageContext, trial: &Observations) -> Option<Scenario> {
    let mut scenario = context.scenario.clone();
    let kind = &mut scenario.kinds[context.kind().idx()];

    let usual = scenario.sources[context.source.idx()].cost.median();
    let nearest = |band: CostBand| {
        // Half a hundredth keeps it within the band when it is rounded down.
        let within =
            |limit: Money, hundredths: f64| limit.major() + hundredths / Money::MAJOR as f64;
        let cost = usual.max(band.above.map_or(0.0, |limit| within(limit, 1.5)));
        let cost = band.at_most.map_or(cost, |limit| cost.min(within(limit, 0.5)));
        Some((cost, ways(&kind.route, band.cost()).swap_remove(context.id.idx())?))
    };
    let (cost, way) = bands(&kind.route)
        .into_iter()
        .filter(|band| !context.is_for_motions() || band.contains(Money(0)))
        .filter_map(nearest)
        .min_by(|one, other| (one.0 - usual).abs().total_cmp(&(other.0 - usual).abs()))?;

    for (id, next) in way.into_iter().chain([(context.id, Next::Reject)]) {
        let stage = &mut kind.route[id.idx()];
        (stage.on_pass, stage.on_block, stage.on_lapse, stage.one_per) = (next, next, next, None);
        (stage.optional, stage.is_skipped_if_urgent) = (None, false);
        stage.at_a_time =
            (id == context.id && !stage.at_meeting && !stage.mechanism.is_joint()).then_some(1);
        let seen = trial.stages.get(&StageContext { id, ..*context }.key());
        if id != context.id && seen.is_some_and(|sample| 2 * sample.n_ended < sample.n_opened) {
            stage.lapses_after = Some(Ticks(1));
        }
    }

    kind.admission = Admission::default();
    scenario
        .sources
        .iter_mut()
        .filter(|source| source.kind == context.kind())
        .for_each(|source| source.per_day = 0.0);

    scenario.horizon = needed_horizon(context, cost);
    let source = &mut scenario.sources[context.source.idx()];
    source.per_day = REQUESTS_PER_RUN / scenario.clock.days(scenario.horizon);
    source.cost = RequestCosts::Drawn(Distribution::Fixed(cost));
    source.dates = RequestDates::Rate;
    source.anticipates = false;
    if source.is_motion {
        source.merit = Distribution::Fixed(MOTION_MERIT);
    }
    Some(scenario)
}

/// Returns a horizon in which the requests of a rehearsal seldom have to wait for each other: at
/// least `MIN_DAYS`, but never more than the scenario's own horizon.
///
/// * `cost`: the cost of each request, in major units.
fn needed_horizon(context: &StageContext, cost: f64) -> Ticks {
    let scenario = context.scenario;
    let kind = &scenario.kinds[context.kind().idx()];
    let proposer = scenario.sources[context.source.idx()].body;
    let cost = Money((cost * Money::MAJOR as f64) as u64);
    let Ok(longest) = scenario.timing(kind, cost, &[proposer]).worst else {
        return scenario.horizon;
    };

    let needed = Ticks(longest.0.saturating_mul(2 * REQUESTS_PER_RUN as u32));
    needed.max(Length::days(MIN_DAYS).ticks(scenario.clock)).min(scenario.horizon)
}
