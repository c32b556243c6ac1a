//! Finds unused stages (no path, no proposal in their cost range, or no proposer), and limits or
//! rejections that a route ignores.

use super::pilot::{Observations, Pilot};
use folkmoot_base::format::exact_money;
use folkmoot_base::rules::quorum::least;
use folkmoot_base::rules::route::{self, Ending, Next, Route, Stage, Step};
use folkmoot_base::rules::{Asks, Defect, Flaw};
use folkmoot_base::units::{KindId, Money, StageId};
use folkmoot_engine::control::{CostBand, bands};
use folkmoot_engine::scenario::{Kind, Scenario, Source};
use std::collections::VecDeque;

/// A stage counts as unreachable if less than this share of requests fall in its range of costs.
const NEGLIGIBLE_SHARE: f64 = 1e-3;

/// A path to a stage: the earlier stages, each with the transition that must be taken from it.
pub(crate) type Way = Vec<(StageId, Next)>;

/// Reports stages that no proposal reaches, and cost limits and blocks without effect. A stage that
/// a trial run entered counts as reachable, since the adversary may ask for what nobody else does.
/// Without a `pilot` the adversary is not tried.
pub(crate) fn defects(
    scenario: &Scenario,
    trial: &Observations,
    mut pilot: Option<&mut Pilot>,
) -> Vec<Defect> {
    let mut attacked = None;
    let mut is_entered = |kind, stage| {
        let pilot = pilot.as_mut().filter(|_| scenario.organisation.adversary.is_some());
        trial.has_opened(kind, stage)
            || pilot.is_some_and(|pilot| {
                attacked.get_or_insert_with(|| pilot.survey(scenario)).has_opened(kind, stage)
            })
    };

    let mut found = Vec::new();
    for (idx, kind) in scenario.kinds.iter().enumerate() {
        let id = KindId::at(idx);
        let sources: Vec<&Source> = scenario
            .sources
            .iter()
            .filter(|source| source.kind == id && source.per_day > 0.0)
            .collect();
        let is_attacked = scenario.sources.iter().any(|it| it.is_attack() && it.kind == id);
        let has_motions =
            scenario.sources.iter().any(|source| source.kind == id && source.is_motion);
        if sources.is_empty() && !is_attacked && !has_motions {
            let message = format!("nothing of kind `{}` is ever proposed", kind.name);
            let hint = "give its stream `arrivals = \"1 per month\"`, or more";
            found.push(Defect::new(
                Flaw::UnreachableStage,
                format!("decisions.{}", kind.name),
                message,
                hint,
            ));
        }

        let ways: Vec<(CostBand, Vec<Option<Way>>)> = bands(&kind.route)
            .into_iter()
            .map(|band| (band, ways(&kind.route, band.cost())))
            .collect();
        for at in 0..kind.route.len() {
            let costs: Vec<CostBand> =
                ways.iter().filter(|(_, ways)| ways[at].is_some()).map(|(band, _)| *band).collect();
            let defect = if costs.is_empty() {
                Some(unreachable_stage_defect(kind, at))
            } else if has_motions && costs.iter().any(|band| band.contains(Money(0))) {
                None
            } else {
                cost_range_defect(&kind.route[at], &costs, &sources, &scenario.currency)
            };

            let defect = defect.filter(|_| !is_entered(id, StageId::at(at)));
            let all = [
                defect,
                moot_cap(&kind.route[at], &costs),
                moot_end(&kind.route, StageId::at(at), &costs),
            ];
            found.extend(
                all.into_iter()
                    .flatten()
                    .map(|defect| defect.within(&format!("decisions.{}.route.{at}", kind.name))),
            );
        }
    }
    found
}

/// Returns, for each stage of a route, a shortest path by which a proposal of this cost reaches it;
/// `None` for a stage that the proposal cannot reach.
pub(crate) fn ways(route: &Route, cost: Money) -> Vec<Option<Way>> {
    let mut ways = vec![None; route.len()];
    let mut open = VecDeque::from([(route::begin(route, cost), Way::new())]);
    while let Some((step, way)) = open.pop_front() {
        let Some(id) = step.stage().filter(|id| ways[id.idx()].is_none()) else { continue };
        open.extend(
            route::bypass(route, step, cost)
                .map(|step| (step, [&way[..], &[(id, Next::Continue)]].concat())),
        );

        for ending in Ending::ALL.into_iter().filter(|ending| route[id.idx()].can_end(*ending)) {
            let step = route::advance(route, id, ending, cost, 0);
            let next = if let Step::Escalate(target) = step {
                Next::Escalate(target)
            } else {
                Next::Continue
            };
            open.push_back((step, [&way[..], &[(id, next)]].concat()));
        }

        if let Some(higher) = route[id.idx()].beyond {
            open.push_back((
                Step::Escalate(higher),
                [&way[..], &[(id, Next::Escalate(higher))]].concat(),
            ));
        }
        ways[id.idx()] = Some(way);
    }
    ways
}

/// Reports cost limits that have no effect, because only escalations reach the stage, and they
/// bring requests outside the limits too.
fn moot_cap(Stage { name, guard, .. }: &Stage, costs: &[CostBand]) -> Option<Defect> {
    let exceeds = |band: &CostBand| {
        band.above < guard.cost_above
            || guard.cost_at_most.is_some_and(|top| band.at_most.is_none_or(|most| most > top))
    };
    let message = format!(
        "this limit has no effect: an escalated request reaches `{name}` whatever it costs"
    );
    let hint = "remove `when` here; to escalate only some costs, use `when` to split the step that escalates";
    (guard.only_escalated && costs.iter().any(exceeds))
        .then(|| Defect::new(Flaw::GapOrOverlap, "when", message, hint))
}

/// Reports a stage whose block changes nothing at any of these costs: the proposal is then accepted
/// without anybody being asked, or objections lead where silence does. A vote that advises a later
/// deciding stage is not reported.
fn moot_end(route: &Route, id: StageId, costs: &[CostBand]) -> Option<Defect> {
    let stage = &route[id.idx()];
    if stage.on_pass != Next::Continue || !stage.can_end(Ending::Block) {
        return None;
    }
    let is_pause = |id: &StageId| {
        route[id.idx()].mechanism.asks() == Asks::Nothing && !route[id.idx()].can_end(Ending::Block)
    };
    let takes_objections = matches!(stage.mechanism.asks(), Asks::Objection | Asks::Consent);

    let is_idle = |band: &CostBand| {
        let [yes, no] = [Ending::Pass, Ending::Block].map(|ending| {
            let mut step = route::advance(route, id, ending, band.cost(), 0);
            while let Some(pause) = step.stage().filter(is_pause) {
                step = route::advance(route, pause, Ending::Pass, band.cost(), 0);
            }
            step.stage().map_or(step, Step::Enter)
        });
        no == Step::Passed || takes_objections && no == yes
    };

    let what = if takes_objections { "objections stop" } else { "a no vote stops" };
    let message = format!(
        "{what} nothing in `{}`: a blocked request continues as if it had passed",
        stage.name
    );
    let hint = "unless the step is only meant to advise or delay, write `on_block = \"reject\"`";
    (!costs.is_empty() && costs.iter().all(is_idle))
        .then(|| Defect::new(Flaw::FutileObjections, "on_block", message, hint))
}

/// Reports a stage to which no path leads, with the reason.
fn unreachable_stage_defect(Kind { route, .. }: &Kind, at: usize) -> Defect {
    let stage = &route[at];
    let call = Next::Escalate(StageId::at(at));
    let name = &stage.name;
    let in_vain = |other: &Stage| {
        let endings =
            [(other.on_block, Ending::Block, "blocks"), (other.on_lapse, Ending::Lapse, "lapses")];
        let (.., does) = endings
            .into_iter()
            .find(|(next, ending, _)| *next == call && !other.can_end(*ending))?;
        Some(format!("`{}` never {does}", other.name))
    };

    let before = route[..at]
        .iter()
        .rfind(|other| other.on_pass != Next::Continue)
        .filter(|_| !stage.guard.only_escalated);
    let (why, hint) = match before {
        Some(Stage { name, .. }) => (
            format!("requests that pass `{name}` do not continue to it"),
            format!("write `on_pass = \"continue\"` in `{name}`"),
        ),
        None => (
            route
                .iter()
                .find_map(in_vain)
                .unwrap_or_else(|| "no request reaches the steps that lead to it".to_owned()),
            format!("add `on_block = {{ escalate = \"{name}\" }}` to a step that can block"),
        ),
    };

    Defect::new(
        Flaw::UnreachableStage,
        "only",
        format!("step `{name}` is never entered: {why}"),
        hint,
    )
}

/// Reports a stage whose cost limits exclude practically all honest proposals. Skips a stage that
/// only escalations reach, or that is closed on purpose by a limit of 0.
fn cost_range_defect(
    stage: &Stage,
    costs: &[CostBand],
    sources: &[&Source],
    currency: &str,
) -> Option<Defect> {
    let rate = Some(sources.iter().map(|source| source.per_day).sum::<f64>())
        .filter(|rate| *rate > 0.0)?;

    let up_to = |limit: Money| {
        let per_day = |source: &&Source| source.per_day * source.cost.share_at_most(limit.major());
        sources.iter().map(per_day).sum::<f64>() / rate
    };

    let share: f64 = costs
        .iter()
        .map(|band| band.at_most.map_or(1.0, up_to) - band.above.map_or(0.0, up_to))
        .sum();
    // A limit of 0 closes a stage on purpose.
    let is_closed = stage.guard.cost_at_most == Some(Money(0));
    if share >= NEGLIGIBLE_SHARE || stage.guard.only_escalated || is_closed {
        return None;
    }

    let quantile =
        |share| least(u64::MAX / Money::MAJOR, |major| up_to(Money(major * Money::MAJOR)) >= share);
    let median = quantile(0.5);
    let mend = match (stage.guard.cost_above, stage.guard.cost_at_most) {
        (None, None) => return None,
        (_, Some(top)) if up_to(top) < 0.5 => format!("write `cost_at_most = {median}`"),
        _ => format!(
            "keep the step if it guards against a large theft; if it is meant for the most expensive 10 % of \
                honest work, write `cost_above = {}`",
            quantile(0.9).saturating_sub(1)
        ),
    };

    let message = format!(
        "step `{}` is almost never reached: fewer than 1 in 1000 honest requests fall within its cost limits",
        stage.name
    );
    let median = exact_money(currency, Money(median * Money::MAJOR));
    let hint = format!(
        "the median request costs {median}: {mend} and adjust the adjacent step's limit to match"
    );
    Some(Defect::new(Flaw::UnreachableStage, "when", message, hint))
}
