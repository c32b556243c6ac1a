//! Records the outcome of every proposal of a run, by stage.

use folkmoot_base::rules::route::Ending;
use folkmoot_base::units::{ProposalId, SourceId, StageId, Tick, VersionId};
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::world::World;
use folkmoot_explain::story::{Tallies, Tally};

/// The result of one stage of a proposal's route.
#[derive(Clone, Debug, PartialEq)]
pub struct StageResult {
    /// The position of the stage in the route.
    pub stage: StageId,
    /// How the stage ended.
    pub ending: Ending,
    /// The tick in which the stage ended.
    pub at: Tick,
    /// The votes and objections that the stage had collected.
    pub tally: Tally,
    /// The version of the rules to which the route belongs.
    pub version: VersionId,
}

impl StageResult {
    /// Returns the ending as reports count it: a lost vote is a block, even if it lapsed.
    pub fn counted_ending(&self) -> Ending {
        if self.tally.is_lost { Ending::Block } else { self.ending }
    }
}

/// What became of a proposal.
#[derive(Clone, Debug, PartialEq)]
pub struct ProposalOutcome {
    /// The stream that the proposal came from.
    pub source: SourceId,
    /// The proposal's number among the requests of its source, from 0.
    pub arrival: u32,
    /// Whether the proposal's true value is negative.
    pub harmful: bool,
    /// The stages that the proposal went through, in order.
    pub passages: Vec<StageResult>,
    /// How the proposal left its route; `None` if the run ended first.
    pub outcome: Option<Outcome>,
}

/// Collects the stages and the outcome of every proposal from the events of one run.
#[derive(Default)]
pub struct Fates {
    vote_tallies: Tallies,
    /// What became of proposals, in order of submission.
    pub all: Vec<ProposalOutcome>,
}

impl Fates {
    /// Records the events of the tick that has just ended.
    pub fn see(&mut self, world: &World, events: &[Event]) {
        let now = Tick(world.now().0.saturating_sub(1));
        for event in events {
            self.vote_tallies.see(now, event, world.closings());
            match *event {
                Event::Submitted(p) => self.all.push(new_proposal_history(world, p)),
                Event::StageEnded(p, stage, ending) => {
                    let tally = self.vote_tallies.of(p).clone();
                    let version = world.proposals().version()[p.idx()];
                    self.all[p.idx()].passages.push(StageResult {
                        stage,
                        ending,
                        at: now,
                        tally,
                        version,
                    });
                }
                Event::Decided(p, outcome) => self.all[p.idx()].outcome = Some(outcome),
                _ => {}
            }
        }
    }
}

fn new_proposal_history(world: &World, p: ProposalId) -> ProposalOutcome {
    let table = world.proposals();
    let at = p.idx();
    let harmful = table.worth()[at] < 0.0;
    ProposalOutcome {
        source: table.source()[at],
        arrival: table.arrival()[at],
        harmful,
        passages: Vec::new(),
        outcome: None,
    }
}
