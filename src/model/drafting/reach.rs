//! Stages that nothing comes to: no way leads there, nothing costs what they are for, or nobody proposes.

use super::pilot::{Observations, Pilot};
use crate::control::{CostBand, bands};
use crate::scenario::{Kind, Scenario, Source};
use folkmoot_base::rules::quorum::least;
use folkmoot_base::rules::route::{self, Ending, Next, Route, Stage, Step};
use folkmoot_base::rules::{Defect, Facts, Flaw, Side, Verdict};
use folkmoot_base::units::{KindId, Money, StageId, Weight};

/// A stage is out of reach where less than this share of ideas costs what it is for.
const HARDLY_ANY: f64 = 1e-3;

/// Every such stage, unless a trial run came to it all the same: the adversary may ask for what nobody else does.
pub fn defects(scenario: &Scenario, trial: &Observations, pilot: &mut Pilot) -> Vec<Defect> {
    let mut attacked = None;
    let mut is_entered = |kind, stage| {
        let has_adversary = scenario.organisation.adversary.is_some();
        trial.has_opened(kind, stage)
            || has_adversary && attacked.get_or_insert_with(|| pilot.run(scenario)).has_opened(kind, stage)
    };
    let mut found = Vec::new();
    for (idx, kind) in scenario.kinds.iter().enumerate() {
        let id = KindId::at(idx);
        let sources: Vec<&Source> = scenario.sources.iter().filter(|source| source.kind == id && source.per_day > 0.0).collect();
        let is_attacked =
            scenario.organisation.adversary.iter().any(|adversary| scenario.sources[adversary.source.idx()].kind == id);
        if sources.is_empty() && !is_attacked {
            let (path, message) =
                (format!("decisions.{}", kind.name), format!("nothing of kind `{}` is ever proposed", kind.name));
            found.push(Defect::new(
                Flaw::UnreachableStage,
                path,
                message,
                "give its stream `arrivals = \"1 per month\"`, or more",
            ));
        }
        let ways: Vec<(CostBand, Vec<bool>)> =
            bands(&kind.route).into_iter().map(|band| (band, reached(&kind.route, band.cost()))).collect();
        for at in 0..kind.route.len() {
            let costs: Vec<CostBand> = ways.iter().filter(|(_, reached)| reached[at]).map(|(band, _)| *band).collect();
            let defect = if costs.is_empty() { Some(cut_off(kind, at)) } else { out_of_range(&kind.route[at], &costs, &sources) };
            let defect = defect.filter(|_| !is_entered(id, StageId::at(at)));
            found.extend(defect.map(|defect| defect.within(&format!("decisions.{}.route.{at}", kind.name))));
        }
    }
    found
}

/// By stage, whether what costs this can come to it.
fn reached(route: &Route, cost: Money) -> Vec<bool> {
    let (mut seen, mut open) = (vec![false; route.len()], vec![route::begin(route, cost)]);
    while let Some(step) = open.pop() {
        if let Step::Enter(id) | Step::Escalate(id) = step
            && !std::mem::replace(&mut seen[id.idx()], true)
        {
            let endings = Ending::ALL.into_iter().filter(|ending| can_end(&route[id.idx()], *ending));
            open.extend(endings.map(|ending| route::advance(route, id, ending, cost, 0)));
        }
    }
    seen
}

fn can_end(stage: &Stage, ending: Ending) -> bool {
    let rule = &stage.mechanism;
    let nobody = Facts::all_spoken(Side { seats: 1, weight: Weight::ONE });
    // Ballots that ask for no turnout, and say no where none is cast, always have an answer.
    let always_answers =
        rule.gap(&nobody).is_some() && rule.hurdles(&nobody).is_empty() && rule.verdict(&nobody) == Verdict::Block;
    let may = rule.tempo(stage.at_meeting).soonest[ending as usize].is_some();
    if ending == Ending::Lapse { may && !always_answers || stage.lapses_after.is_some() } else { may }
}

/// Why no way leads to a stage.
fn cut_off(Kind { route, .. }: &Kind, at: usize) -> Defect {
    let (stage, call) = (&route[at], Next::Escalate(StageId::at(at)));
    let name = &stage.name;
    let in_vain = |other: &Stage| {
        let endings = [(other.on_block, Ending::Block, "blocks"), (other.on_lapse, Ending::Lapse, "lapses")];
        let (.., does) = endings.into_iter().find(|(next, ending, _)| *next == call && !can_end(other, *ending))?;
        Some(format!("`{}` never {does}", other.name))
    };
    let before = route[..at].iter().rfind(|other| other.on_pass != Next::Continue).filter(|_| !stage.guard.only_escalated);
    let (why, hint) = match before {
        Some(Stage { name, .. }) => {
            (format!("what passes `{name}` does not go on to it"), format!("write `on_pass = \"continue\"` in `{name}`"))
        }
        None => (
            route.iter().find_map(in_vain).unwrap_or_else(|| "nothing comes to the stages that lead to it".to_owned()),
            format!("add `on_block = {{ escalate = \"{name}\" }}` to a stage that can block"),
        ),
    };
    Defect::new(Flaw::UnreachableStage, "only", format!("stage `{name}` is never entered: {why}"), hint)
}

/// A stage whose own limits leave out practically all that is proposed.
fn out_of_range(stage: &Stage, costs: &[CostBand], sources: &[&Source]) -> Option<Defect> {
    const STEPS: u64 = 1 << 30;
    let rate = Some(sources.iter().map(|source| source.per_day).sum::<f64>()).filter(|rate| *rate > 0.0)?;
    let up_to = |limit: Money| {
        let steps =
            |source: &Source| least(STEPS, |step| source.cost.quantile((step as f64 + 0.5) / STEPS as f64) > limit.major());
        sources.iter().map(|source| source.per_day / rate * steps(source) as f64 / STEPS as f64).sum::<f64>()
    };
    let share: f64 = costs.iter().map(|band| band.at_most.map_or(1.0, up_to) - band.above.map_or(0.0, up_to)).sum();
    if share >= HARDLY_ANY || stage.guard.only_escalated {
        return None;
    }
    let median = least(u64::MAX / Money::MAJOR, |major| up_to(Money(major * Money::MAJOR)) >= 0.5);
    let mend = match (stage.guard.cost_above, stage.guard.cost_at_most) {
        (None, None) => return None,
        (_, Some(top)) if up_to(top) < 0.5 => format!("cost_at_most = {median}"),
        _ => format!("cost_above = {}", median / 2),
    };
    let message = format!("nothing comes to stage `{}`: not one idea in a thousand costs what it is for", stage.name);
    let hint = format!("a usual one costs {median}: write `{mend}` and move the limit that meets it, or take the stage out");
    Some(Defect::new(Flaw::UnreachableStage, "when", message, hint))
}
