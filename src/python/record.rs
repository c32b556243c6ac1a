//! The tables of one run: its events, its proposals and its members.

use folkmoot_base::units::{PartyId, ProposalId, StageId, Tick};
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::{ObserverView, StageWeights, World};
use folkmoot_explain::names::Names;
use folkmoot_explain::story::{facts, outcome_word};
use pyo3::prelude::*;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The columns of a table by name, in order.
pub(crate) type Table = Vec<(&'static str, Column)>;

#[derive(IntoPyObject)]
pub(crate) enum Column {
    Texts(Vec<Option<String>>),
    /// The bytes of 64-bit floats, with NaN where undefined.
    Numbers(Vec<u8>),
}

fn texts<T: Into<Option<String>>>(rows: &[usize], of: impl Fn(usize) -> T) -> Column {
    Column::Texts(rows.iter().map(|at| of(*at).into()).collect())
}

fn numbers<T: Into<f64>>(rows: &[usize], of: impl Fn(usize) -> T) -> Column {
    Column::Numbers(rows.iter().flat_map(|at| of(*at).into().to_ne_bytes()).collect())
}

/// The optional tables to collect in a run, besides the final proposals and members.
#[derive(Clone, Copy, FromPyObject)]
pub(crate) struct Wanted {
    /// Whether to collect the events, which takes ten times as long as the run itself.
    pub events: bool,
    /// Whether to collect the table of members at each reporting date.
    series: bool,
}

#[derive(Default, IntoPyObject)]
pub(crate) struct Tables {
    /// The events as a JSON list of objects; `None` unless they were requested.
    events: Option<String>,
    proposals: Table,
    members: Table,
    series: Vec<(f64, Table)>,
}

/// The stage of a proposal that opened last.
struct OpenStage {
    id: StageId,
    /// The stage's `stage_opened` event.
    opening: Value,
    weights: StageWeights,
}

pub(crate) struct RunRecord<'s> {
    names: Names<'s>,
    wanted: Wanted,
    events: Vec<Value>,
    stages: BTreeMap<ProposalId, OpenStage>,
    departures: BTreeMap<PartyId, Tick>,
    /// Each member's attention on joining. It is kept because a member who has left has none.
    attention: BTreeMap<PartyId, f64>,
    tables: Tables,
}

impl<'s> RunRecord<'s> {
    pub(crate) fn new(scenario: &'s Scenario, wanted: Wanted) -> RunRecord<'s> {
        RunRecord {
            names: Names::of(scenario),
            wanted,
            events: Vec::new(),
            stages: BTreeMap::new(),
            departures: BTreeMap::new(),
            attention: BTreeMap::new(),
            tables: Tables::default(),
        }
    }

    /// Records the tick that has just ended, and builds the final tables after the last tick.
    pub(crate) fn observe(&mut self, world: &World, events: &[Event]) {
        let now = world.now();
        let scenario = world.scenario();
        let tick = Tick(now.0 - 1);

        let attention = |party| (party, ObserverView(world).attention(party));
        if tick.0 == 0 {
            self.attention =
                (0..world.parties().group().len()).map(PartyId::at).map(attention).collect();
        }

        for event in events {
            match *event {
                Event::Joined(party) | Event::Transferred(_, party) => {
                    self.attention.extend([attention(party)])
                }
                Event::Left(party, ..) => self.departures.extend([(party, tick)]),
                _ => {}
            }
            if self.wanted.events {
                self.add_event(world, tick, event);
            }
        }

        let is_over = now.0 == scenario.horizon.0;
        if self.wanted.series && (is_over || now.0.is_multiple_of(scenario.report_every.0.max(1))) {
            self.tables.series.push((day(world, now), self.members(world)));
        }
        if is_over {
            (self.tables.proposals, self.tables.members) =
                (self.proposals(world), self.members(world));
        }
    }

    pub(crate) fn finish(self) -> Tables {
        Tables {
            events: self.wanted.events.then(|| Value::Array(self.events).to_string()),
            ..self.tables
        }
    }

    fn add_event(&mut self, world: &World, tick: Tick, event: &Event) {
        let view = ObserverView(world);
        let mut row = facts(&self.names, world, tick, event);

        match *event {
            Event::StageOpened(proposal, id) => {
                let weights = view
                    .counted_weights(proposal, id)
                    .unwrap_or_else(|| view.present_weights(proposal, id));
                self.stages.insert(proposal, OpenStage { id, opening: row.clone(), weights });
            }
            Event::Voted(party, proposal, _) | Event::Objected(party, proposal, _) => {
                if let Some(stage) = self.stages.get_mut(&proposal) {
                    let counted = view.counted_weights(proposal, stage.id);
                    if let Some(weights) = counted.filter(|it| it.of(party).is_some()) {
                        stage.weights = weights;
                    } else if stage.weights.of(party).is_none() {
                        // The stage has opened and ended within this tick.
                        stage.weights = view.present_weights(proposal, stage.id);
                    }
                    ["stage", "body"]
                        .into_iter()
                        .for_each(|key| row[key] = stage.opening[key].clone());
                    row["weight"] = json!(stage.weights.of(party).map(|it| it.votes()));
                }
            }
            _ => {}
        }

        self.events.push(row);
    }

    fn proposals(&self, world: &World) -> Table {
        let table = world.proposals();
        let names = &self.names;
        let id = ProposalId::at;
        let rows = &(0..table.count()).collect::<Vec<_>>();

        vec![
            ("proposal", texts(rows, |at| names.proposal(world, id(at)))),
            ("source", texts(rows, |at| names.source(world, id(at)).name.clone())),
            (
                "kind",
                texts(rows, |at| world.scenario().kinds[world.kind_of(id(at)).idx()].name.clone()),
            ),
            ("proposer", texts(rows, |at| names.party(table.proposer()[at]))),
            ("cost", numbers(rows, |at| table.cost()[at].major())),
            ("worth", numbers(rows, |at| table.worth()[at])),
            ("risk", numbers(rows, |at| table.risk()[at])),
            ("adversary", numbers(rows, |at| table.adversary()[at])),
            ("stolen", numbers(rows, |at| table.stolen()[at].major())),
            ("revisions", numbers(rows, |at| table.revisions()[at])),
            (
                "outcome",
                texts(rows, |at| table.outcome()[at].map(|it| outcome_word(it).to_owned())),
            ),
            ("submitted_day", numbers(rows, |at| day(world, table.submitted()[at]))),
            ("decided_day", numbers(rows, |at| day(world, table.decided()[at]))),
            ("completed_day", numbers(rows, |at| day(world, table.completed()[at]))),
        ]
    }

    fn members(&self, world: &World) -> Table {
        let table = world.parties();
        let id = PartyId::at;
        let rows = &(0..table.group().len()).collect::<Vec<_>>();

        vec![
            ("member", texts(rows, |at| self.names.party(id(at)))),
            ("group", texts(rows, |at| self.names.group(table.group()[at]).to_owned())),
            ("active", numbers(rows, |at| table.active()[at])),
            ("insider", numbers(rows, |at| table.bought()[at])),
            ("pledge", numbers(rows, |at| table.pledge()[at].major())),
            ("tokens", numbers(rows, |at| table.tokens()[at].votes())),
            ("satisfaction", numbers(rows, |at| table.satisfaction()[at])),
            ("context", numbers(rows, |at| table.context()[at])),
            ("attention", numbers(rows, |at| self.attention[&id(at)])),
            ("theta", numbers(rows, |at| table.judging()[at].theta)),
            ("exit_threshold", numbers(rows, |at| table.exit_threshold()[at])),
            (
                "left_day",
                numbers(rows, |at| {
                    self.departures.get(&id(at)).map_or(f64::NAN, |it| day(world, *it))
                }),
            ),
        ]
    }
}

fn day(world: &World, tick: Tick) -> f64 {
    if tick == Tick::NEVER { f64::NAN } else { world.scenario().clock.days(tick.since(Tick(0))) }
}
