//! Finds overloaded teams, meetings and stages.

use super::pilot::{FEWEST, Observations, StageSample};
use super::stage_context::StageContext;
use super::{Finding, meeting_path};
use folkmoot_base::format::percent;
use folkmoot_base::math;
use folkmoot_base::units::BodyId;
use folkmoot_engine::scenario::Scenario;

/// The share of its capacity above which a cell is overloaded, because its queue grows in every bad
/// month. Also the target load of a suggested agenda.
const MAX_LOAD: f64 = 0.9;

/// Warns of bodies without special meetings that get significantly more proposals than their
/// agendas have slots, and of stages that still have a long queue when the pilot runs end.
pub(crate) fn queues(scenario: &Scenario, trial: &Observations) -> Vec<Finding> {
    let mut found: Vec<_> = (0..scenario.bodies.len())
        .filter_map(|idx| full_agenda_warning(scenario, BodyId::at(idx), trial))
        .collect();
    let contexts = StageContext::all(scenario);
    found.extend(
        contexts
            .iter()
            .filter_map(|context| queue_warning(context, trial.stages.get(&context.key())?)),
    );
    found
}

/// Warns of each cell whose expected work exceeds `MAX_LOAD` of its capacity.
pub(crate) fn cells(scenario: &Scenario) -> Vec<Finding> {
    let busy =
        scenario.cells.iter().zip(scenario.outlook().loads).filter(|(_, load)| *load > MAX_LOAD);
    let warning = |name: &str, load| {
        let message = format!(
            "team `{name}` is loaded to {} of its capacity, so its queue will grow",
            percent(load)
        );
        let hint = "give it a higher `day_rate`, more `members` or smaller `work`, or expect long delays; for grants \
             that others carry out, use a stream with `pays = \"at_once\"`";
        Finding { flaw: None, path: format!("cells.{name}.work"), message, hint: hint.to_owned() }
    };
    busy.map(|(cell, load)| warning(&cell.name, load)).collect()
}

fn full_agenda_warning(scenario: &Scenario, id: BodyId, trial: &Observations) -> Option<Finding> {
    let body = &scenario.bodies[id.idx()];
    let (slots, every) = {
        // Special meetings take what the regular ones leave.
        let meets = body.meets.as_ref().filter(|meets| meets.convening.special.is_none())?;
        (meets.slots?, meets.every)
    };

    let of_body = trial.stages.iter().filter(|((.., body), _)| *body == Some(id));
    let tabled = of_body
        .filter(|((kind, stage, _), _)| scenario.kinds[kind.idx()].route[stage.idx()].at_meeting);
    let n_items: f64 = tabled.map(|(_, sample)| f64::from(sample.n_opened)).sum();
    let n_meetings = trial.n_ticks as f64 / f64::from(every.0);

    // Two standard errors: chance alone brings some more in a few runs.
    (n_items - 2.0 * math::sqrt(n_items) > f64::from(slots) * n_meetings).then(|| {
        let each = n_items / n_meetings;
        let message = format!(
            "about {each:.1} requests arrive per meeting of `{}`, which handles {slots}",
            body.name
        );
        let hint = format!(
            "write `slots = {}`, meet more often, or expect many to stay undecided",
            (each / MAX_LOAD).ceil()
        );
        Finding { flaw: None, path: meeting_path(body, "slots"), message, hint }
    })
}

fn queue_warning(context: &StageContext, sample: &StageSample) -> Option<Finding> {
    let stage = context.stage();
    let n_queued = sample.n_queued;
    let n_sent = sample.n_opened + sample.n_queued;
    (n_queued >= FEWEST && 5 * n_queued >= n_sent).then(|| {
        let message = format!(
            "{n_queued} of {n_sent} requests are still queued for `{}` when the pilot runs end",
            stage.name
        );
        let key = if stage.one_per.is_some() { "one_per" } else { "at_a_time" };
        let hint = "admit more requests, or expect many to stay undecided".to_owned();
        Finding { flaw: None, path: context.path(key), message, hint }
    })
}
