//! What the auditor is shown of a run: events, plain facts about proposals, the published tallies
//! and the counting metrics.

use folkmoot_base::units::{PartyId, ProposalId, SourceId, VersionId};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::metrics::{Columns, Recorder};
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::{Closing, Subject, World};

/// Plain facts about a proposal.
#[derive(Clone, Copy, Debug)]
pub struct Facts {
    pub source: SourceId,
    /// The version of the rules whose route it follows.
    pub version: VersionId,
    pub proposer: PartyId,
    pub cost: u64,
    pub subject: Option<Subject>,
}

/// One tick.
#[derive(Clone, Debug, Default)]
pub struct Day {
    pub events: Vec<Event>,
    /// Of the proposals that were submitted, entered a stage or were decided.
    pub facts: Vec<(ProposalId, Facts)>,
    /// One for each stage that ended, in order.
    pub tallies: Vec<Closing>,
}

/// A whole run.
#[derive(Clone, Debug)]
pub struct Run {
    pub days: Vec<Day>,
    pub metrics: Vec<(String, f64)>,
}

impl Run {
    pub fn of(scenario: &Scenario, replicate: u64) -> Run {
        let columns = Columns::of(scenario);
        let counted =
            || columns.all().filter(|column| super::counts::is_audited(scenario, &column.id));
        let mut record = Recorder::for_final_values(scenario, counted().map(|column| &*column.id));
        let mut sim = Simulation::new(scenario, replicate).without_pivots();
        let mut days = Vec::new();
        while sim.step() {
            record.observe(sim.world(), sim.events());
            let facts =
                sim.events().iter().filter_map(|event| facts_of(sim.world(), event)).collect();
            days.push(Day {
                events: sim.events().to_vec(),
                facts,
                tallies: sim.world().closings().to_vec(),
            });
        }
        let metrics = counted()
            .filter_map(|column| Some((column.id.to_string(), column.value(&record)?)))
            .collect();
        Run { days, metrics }
    }
}

fn facts_of(world: &World, event: &Event) -> Option<(ProposalId, Facts)> {
    let (Event::Submitted(id) | Event::StageOpened(id, _) | Event::Decided(id, _)) = *event else {
        return None;
    };
    let table = world.proposals();
    let at = id.idx();
    let facts = Facts {
        source: table.source()[at],
        version: table.version()[at],
        proposer: table.proposer()[at],
        cost: table.cost()[at].0,
        subject: table.subject()[at],
    };
    Some((id, facts))
}
