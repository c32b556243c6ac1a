//! Display names, taken from the scenario.
//!
//! A proposal is called by its source and which of the source's requests it is, from 1: `gardens-7`
//! is the seventh request of `gardens` under every rule set, whatever was kept back and whatever
//! else was submitted.

use folkmoot_base::format;
use folkmoot_base::rules::route::Stage;
use folkmoot_base::text;
use folkmoot_base::units::{BodyId, GroupId, Money, PartyId, ProposalId, StageId};
use folkmoot_engine::scenario::{Body, Group, Scenario, Source, SpendingControl};
use folkmoot_engine::world::World;

/// Looks up the display names of a scenario's members, groups, bodies and proposals.
#[derive(Clone)]
pub struct Names<'s> {
    /// The scenario from which the names are taken.
    pub scenario: &'s Scenario,
}

impl<'s> Names<'s> {
    /// Creates the look-up for a scenario.
    pub fn of(scenario: &'s Scenario) -> Names<'s> {
        Names { scenario }
    }

    /// Returns a member's display name: its own name, or its group's name with a number from 1.
    pub fn party(&self, party: PartyId) -> String {
        let group = &self.scenario.groups[self.scenario.group_of(party)];
        text::name(&group.name_of(group.place_of(party)))
    }

    /// Returns the display names of several members.
    pub fn parties(&self, parties: &[PartyId]) -> Vec<String> {
        parties.iter().map(|party| self.party(*party)).collect()
    }

    /// Finds a member by its full name or its display name.
    pub fn find_party(&self, name: &str) -> Option<PartyId> {
        let is_it = |own: String| own == name || text::name(&own) == name;
        let in_group = |group: &Group| {
            (0..group.n_rows())
                .find(|place| is_it(group.name_of(*place)))
                .map(|place| group.first.0 + place)
        };
        self.scenario.groups.iter().find_map(in_group).map(PartyId)
    }

    /// Formats an amount in the scenario's currency.
    pub(super) fn fmt_money(&self, amount: Money) -> String {
        format::money(&self.scenario.currency, amount)
    }

    /// Returns a group's name as the scenario file has it.
    pub fn group(&self, group: GroupId) -> &'s str {
        &self.scenario.groups[group.idx()].name
    }

    /// Returns the name of the bloc to which a member belongs, if any.
    pub(super) fn bloc(&self, party: PartyId) -> Option<String> {
        let group = GroupId::at(self.scenario.group_of(party));
        Some(self.scenario.organisation.bloc_of(group)?.name.clone())
    }

    /// Returns a body's name as the scenario file has it.
    pub fn body(&self, body: BodyId) -> &'s str {
        &self.scenario.bodies[body.idx()].name
    }

    /// Names a limit, a wallet or the reserve: `the limit of cell gardens`.
    pub(super) fn spending_control(&self, control: SpendingControl) -> String {
        match control {
            SpendingControl::Kind(kind) => {
                format!("the limit for {} decisions", self.scenario.kinds[kind.idx()].name)
            }
            SpendingControl::Cell(cell) => {
                format!("the limit of cell {}", self.scenario.cells[cell.idx()].name)
            }
            SpendingControl::Body(body) => format!("the limit of {}", self.body(body)),
            SpendingControl::Wallet(body) => format!("the wallet of {}", self.body(body)),
            SpendingControl::Reserve => "the reserve".to_owned(),
        }
    }

    /// Returns the source (stream) from which a proposal came.
    pub fn source(&self, world: &World, proposal: ProposalId) -> &'s Source {
        &self.scenario.sources[world.proposals().source()[proposal.idx()].idx()]
    }

    /// Returns a proposal's display name, such as `gardens-7`.
    pub fn proposal(&self, world: &World, proposal: ProposalId) -> String {
        let arrival = world.proposals().arrival()[proposal.idx()];
        format!("{}-{}", self.source(world, proposal).name, u64::from(arrival) + 1)
    }

    /// Returns a stage of a proposal's route, under the version of the rules that applies to the
    /// proposal.
    pub fn stage(&self, world: &World, proposal: ProposalId, stage: StageId) -> &'s Stage {
        let rules = self.scenario.version(world.proposals().version()[proposal.idx()]);
        &rules.kinds[world.kind_of(proposal).idx()].route[stage.idx()]
    }

    /// Returns the body that decides on a proposal in a stage; `None` if the stage only waits.
    pub fn decider(&self, world: &World, proposal: ProposalId, stage: &Stage) -> Option<&'s Body> {
        stage
            .decider
            .body(self.source(world, proposal).own_body)
            .map(|body| &self.scenario.bodies[body.idx()])
    }
}
