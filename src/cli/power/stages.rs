//! Converts each stage of a scenario to a static voting body, as at the start of a run.

use super::sheet::{Group, Sheet, Unit};
use crate::dice::Key;
use crate::engine::Simulation;
use crate::power::{Seat, at_rest};
use crate::rules::Stage;
use crate::rules::route::Decider;
use crate::scenario::Scenario;
use crate::units::{BodyId, PartyId, SourceId, StageId, Weight};
use crate::world::World;

/// A stage of a kind of decision, before one body.
pub struct AtRest {
    /// Kind of decision.
    pub kind: String,
    /// Stage.
    pub stage: String,
    /// Body; `None` where time alone decides.
    pub body: Option<String>,
    /// The rule's word in a scenario file.
    pub mechanism: &'static str,
    /// What the numbers leave out.
    pub notes: Vec<&'static str>,
    /// Power, or why nobody has any.
    pub found: Result<Sheet, &'static str>,
}

impl AtRest {
    /// What tells it from others: kind, stage and body.
    pub fn names(&self) -> Vec<&str> {
        vec![&self.kind, &self.stage, self.body.as_deref().unwrap_or_default()]
    }
}

/// Every stage of every kind that somebody proposes, in the order of the file; one for each cell where cells decide themselves.
pub fn of(scenario: &Scenario) -> Vec<AtRest> {
    let sim = Simulation::new(scenario, 0);
    let mut all = Vec::new();
    for (idx, kind) in scenario.kinds.iter().enumerate() {
        let sources = || scenario.sources.iter().enumerate().filter(|(_, source)| source.kind.idx() == idx);
        for (place, stage) in kind.route.iter().enumerate() {
            let mut seen: Vec<Option<BodyId>> = Vec::new();
            for (source, _) in sources() {
                let source = SourceId(u16::try_from(source).expect("sources are counted in u16"));
                let stage_id = StageId(u8::try_from(place).expect("a route has at most 256 stages"));
                let row = sim.world().seats().row_of(source, stage_id);
                let body = sim.world().seats().row(row).body;
                if !seen.contains(&body) {
                    seen.push(body);
                    all.push(look(scenario, sim.world(), stage, row, &kind.name));
                }
            }
        }
    }
    all
}

fn look(scenario: &Scenario, world: &World, stage: &Stage, row: usize, kind: &str) -> AtRest {
    let seats = world.seats();
    let body = seats.row(row).body;
    let runs = body.map_or(&[][..], |body| seats.runs(body));
    let holders: Vec<(usize, PartyId, Weight)> = seats.holders(row, world.parties().active()).collect();
    let place_of = |at: usize| holders.partition_point(|(run, ..)| *run < at);
    let groups = runs
        .iter()
        .enumerate()
        .map(|(at, run)| Group { name: scenario.groups[run.group].name.clone(), seats: place_of(at)..place_of(at + 1) });
    let names = holders.iter().map(|(run, party, _)| {
        let group = &scenario.groups[runs[*run].group];
        group.name_of(group.place_of(*party))
    });
    let chairs: Vec<Seat> = holders.iter().map(|(group, _, weight)| Seat { group: *group, weight: *weight }).collect();
    let body = body.map(|body| scenario.bodies[body.idx()].name.clone());
    let address = format!("{kind}/{}/{}", stage.name, body.as_deref().unwrap_or_default());
    let per_vote = scenario.per_vote(stage);
    let unit = if (per_vote - Weight::ONE.0 as f64).abs() < 1.0 { Unit::Millionths } else { Unit::Parts(per_vote) };
    let found = at_rest(&stage.mechanism, &chairs, scenario.panel(stage, 0)).map(|game| {
        let weights = chairs.iter().map(|seat| seat.weight.0).collect();
        let sheet = Sheet::of(names.collect(), weights, unit, game, (scenario.seed, Key::of(&address)));
        Sheet { groups: groups.collect(), ..sheet }
    });
    AtRest {
        kind: kind.to_owned(),
        stage: stage.name.clone(),
        body,
        mechanism: stage.mechanism.key(),
        notes: notes(scenario, stage),
        found,
    }
}

fn notes(scenario: &Scenario, stage: &Stage) -> Vec<&'static str> {
    let mut notes = Vec::new();
    if scenario.panel(stage, 0).is_some() {
        notes.push("each panel is drawn from these seats with equal probability");
    }
    if matches!(stage.decider, Decider::Body(body) if scenario.bodies[body.idx()].elected.is_some()) {
        notes.push("seats as first elected");
    }
    if stage.mechanism.delegation().is_some() {
        notes.push("no votes are delegated");
    }
    notes.extend(stage.mechanism.remarks());
    if stage.mechanism.weighting().cap.is_some() {
        notes.push("weights are capped");
    }
    if stage.recuses_proposer {
        notes.push("for a proposer from outside this body");
    }
    notes
}
