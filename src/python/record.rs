//! The tables of one run: its events, and its proposals and members at the end.

use folkmoot::event::Event;
use folkmoot::scenario::Scenario;
use folkmoot::story::{Names, facts, outcome_word};
use folkmoot::units::{PartyId, ProposalId, Tick, Weight};
use folkmoot::world::World;
use serde_json::{Value, json};

/// Collects the rows of the three tables.
pub(crate) struct RunRecord<'s> {
    names: Names<'s>,
    events: Vec<Value>,
    proposals: Vec<Value>,
    members: Vec<Value>,
}

impl<'s> RunRecord<'s> {
    pub(crate) fn new(scenario: &'s Scenario) -> RunRecord<'s> {
        let names = Names::of(scenario);
        RunRecord { names, events: Vec::new(), proposals: Vec::new(), members: Vec::new() }
    }

    /// Takes in the tick that has just ended.
    pub(crate) fn observe(&mut self, world: &World, events: &[Event]) {
        let tick = Tick(world.now().0 - 1);
        self.events.extend(events.iter().map(|event| facts(&self.names, world, tick, event)));
        if world.now().0 == world.scenario().horizon.0 {
            let proposal = |at| self.proposal(world, ProposalId::at(at));
            self.proposals = (0..world.proposals().count()).map(proposal).collect();
            let member = |at| self.member(world, PartyId::at(at));
            self.members = (0..world.parties().group().len()).map(member).collect();
        }
    }

    /// Returns the events, proposals and members, each as a JSON list of objects.
    pub(crate) fn finish(self) -> [String; 3] {
        [self.events, self.proposals, self.members].map(|rows| Value::Array(rows).to_string())
    }

    fn proposal(&self, world: &World, proposal: ProposalId) -> Value {
        let (table, at, scenario) = (world.proposals(), proposal.idx(), world.scenario());
        let day =
            |tick: Tick| (tick != Tick::NEVER).then(|| scenario.clock.days(tick.since(Tick(0))));
        json!({
            "proposal": self.names.proposal(world, proposal),
            "source": self.names.source(world, proposal).name,
            "kind": scenario.kinds[world.kind_of(proposal).idx()].name,
            "proposer": self.names.party(table.proposer()[at]),
            "cost": table.cost()[at].major(),
            "worth": table.worth()[at],
            "risk": table.risk()[at],
            "adversary": table.adversary()[at],
            "stolen": table.stolen()[at].major(),
            "revisions": table.revisions()[at],
            "outcome": table.outcome()[at].map(outcome_word),
            "submitted_day": day(table.submitted()[at]),
            "decided_day": day(table.decided()[at]),
            "completed_day": day(table.completed()[at]),
        })
    }

    fn member(&self, world: &World, member: PartyId) -> Value {
        let (table, at) = (world.parties(), member.idx());
        json!({
            "member": self.names.party(member),
            "group": self.names.group(table.group()[at]),
            "active": table.active()[at],
            "insider": table.bought()[at],
            "pledge": table.pledge()[at].major(),
            "tokens": table.tokens()[at].0 as f64 / Weight::ONE.0 as f64,
            "satisfaction": table.satisfaction()[at],
        })
    }
}
