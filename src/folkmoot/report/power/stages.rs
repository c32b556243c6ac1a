//! Converts each stage of a scenario to a static voting body, as at the start of a run.

use super::sheet::{Group, Sheet, Unit};
use folkmoot_base::power::{Seat, at_rest};
use folkmoot_base::random::Key;
use folkmoot_base::rules::Stage;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::units::{BodyId, PartyId, SourceId, StageId, Weight};
use folkmoot_engine::control::without_casting_vote;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::World;
use folkmoot_explain::rules::describe;

/// Voting power in one stage of a kind of decision, for one deciding body, at the start of a run.
#[derive(serde::Serialize)]
pub struct AtRest {
    /// The name of the kind of decision.
    pub kind: String,
    /// The name of the stage.
    pub stage: String,
    /// The name of the deciding body; `None` if time alone decides, or the deciding cell has not
    /// formed yet.
    pub body: Option<String>,
    /// The keyword of the stage's mechanism in a scenario file.
    pub mechanism: &'static str,
    /// What the numbers leave out.
    pub notes: Vec<&'static str>,
    /// The power indices, or the reason why the stage has none.
    #[serde(flatten, serialize_with = "super::json::power_or_reason")]
    pub found: Result<Sheet, &'static str>,
}

impl AtRest {
    /// Returns the names that identify it: kind, stage and body.
    pub fn names(&self) -> Vec<&str> {
        vec![&self.kind, &self.stage, self.body.as_deref().unwrap_or_default()]
    }
}

/// Computes the power in every stage of every kind of decision that somebody proposes, in file
/// order. A stage in which cells decide their own proposals has one entry per cell.
pub fn of(scenario: &Scenario) -> Vec<AtRest> {
    let sim = Simulation::new(scenario, 0);
    let mut all = Vec::new();
    for (idx, kind) in scenario.kinds.iter().enumerate() {
        for (place, stage) in kind.route.iter().enumerate() {
            let stage_id = StageId(u8::try_from(place).expect("a route has at most 256 stages"));
            let mut seen = std::collections::BTreeSet::new();
            for (source, _) in
                (0..=u16::MAX).zip(&scenario.sources).filter(|(_, source)| source.kind.idx() == idx)
            {
                let row = sim.world().seats().row_of(SourceId(source), stage_id);
                let body = sim.world().seats().row(row).body;

                // Cells that have not formed share one entry, and need none once any has.
                let is_waiting = |body: &BodyId| {
                    stage.decider == Decider::OwnCell && is_empty(sim.world(), *body)
                };
                let has_formed = || {
                    scenario
                        .sources
                        .iter()
                        .any(|it| it.kind.idx() == idx && !is_waiting(&it.own_body))
                };
                if body.is_some_and(|body| is_waiting(&body)) && (has_formed() || !seen.is_empty())
                {
                    continue;
                }

                if seen.insert(body) {
                    all.push(stage_power(scenario, sim.world(), stage, row, &kind.name));
                }
            }
        }
    }
    all
}

fn is_empty(world: &World, body: BodyId) -> bool {
    world.scenario().evolves() && world.seats().members(body).next().is_none()
}

fn stage_power(
    scenario: &Scenario,
    world: &World,
    stage: &Stage,
    row: usize,
    kind: &str,
) -> AtRest {
    let seats = world.seats();
    let body = seats.row(row).body;
    let is_waiting = body.is_some_and(|body| is_empty(world, body));
    let runs = body.map_or(&[][..], |body| seats.runs(body));

    let holders: Vec<(usize, PartyId, Weight)> =
        seats.holders(row, world.parties().active()).collect();
    let place_of = |at: usize| holders.partition_point(|(run, ..)| *run < at);
    let group_names = runs.iter().map(|run| scenario.groups[run.group].name.clone());
    let groups = group_names
        .enumerate()
        .map(|(at, name)| Group { name, seats: place_of(at)..place_of(at + 1) });
    let names = holders.iter().map(|(run, party, _)| {
        let group = &scenario.groups[runs[*run].group];
        group.name_of(group.place_of(*party))
    });
    let voters: Vec<Seat> =
        holders.iter().map(|(group, _, weight)| Seat { group: *group, weight: *weight }).collect();
    let groups = groups.filter(|group| !scenario.evolves() || !group.seats.is_empty());

    let body = body
        .filter(|_| !is_waiting || stage.decider != Decider::OwnCell)
        .map(|body| scenario.bodies[body.idx()].name.clone());
    let address = format!("{kind}/{}/{}", stage.name, body.as_deref().unwrap_or_default());

    let per_vote = scenario.per_vote(stage);
    let unit = if (per_vote - Weight::ONE.0 as f64).abs() < 1.0 {
        Unit::Millionths
    } else {
        Unit::Parts(per_vote)
    };

    let game = if is_waiting {
        Err("the body has no members yet")
    } else {
        at_rest(&stage.mechanism, &voters, scenario.panel(stage, 0))
    };
    let found = game.map(|game| {
        let weights =
            voters.iter().map(|seat| without_casting_vote(stage, seat.weight).0).collect();
        let casting_vote =
            voters.iter().position(|seat| without_casting_vote(stage, seat.weight) != seat.weight);
        let sheet =
            Sheet::of(names.collect(), weights, unit, game, (scenario.seed, Key::of(&address)));
        Sheet { groups: groups.collect(), casting_vote, ..sheet }
    });

    let notes = stage_caveats(scenario, stage);
    AtRest {
        kind: kind.to_owned(),
        stage: stage.name.clone(),
        body,
        mechanism: stage.mechanism.key(),
        notes,
        found,
    }
}

fn stage_caveats(scenario: &Scenario, stage: &Stage) -> Vec<&'static str> {
    let is_elected = matches!(stage.decider, Decider::Body(body) if scenario.bodies[body.idx()].elected.is_some());
    let mut notes = Vec::new();
    notes.extend(
        scenario
            .panel(stage, 0)
            .map(|_| "each panel is drawn from these seats with equal probability"),
    );
    notes.extend(is_elected.then_some("seats as first elected"));
    notes.extend(stage.mechanism.delegation().map(|_| "no votes are delegated"));
    notes.extend(describe(&stage.mechanism).remarks());
    notes.extend(stage.mechanism.weighting().cap.map(|_| "weights are capped"));
    notes.extend(stage.recuses_proposer.then_some("for a proposer from outside this body"));
    notes.extend(stage.recuses_beneficiaries.then_some("before any beneficiary stands aside"));
    notes.extend(
        (!stage.recused_groups.is_empty()).then_some("before the recused groups stand aside"),
    );
    notes
}
