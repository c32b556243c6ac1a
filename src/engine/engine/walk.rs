//! Walks an organisation's own requests through its rules, as if everybody approved at once.
//!
//! Which steps a request takes, and whether it is paid, depends on the requests before it: totals
//! fill, and wallets empty. A walk is therefore a run in which only the money moves. Nobody reads,
//! votes, steals or leaves, and the rules stay those of the first day.

use super::Simulation;
use crate::event::{Event, Outcome};
use crate::scenario::{RequestDates, Scenario};
use folkmoot_base::units::{DAY_MS, ProposalId, SourceId, StageId, Ticks};
use std::sync::Arc;

/// The days for which a walk goes on after the last request, which may wait for a yearly window.
const DAYS_AFTER_LAST_REQUEST: u64 = 370;

/// What becomes of one listed request if everybody approves.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Passage {
    /// The stages that it passes, in order.
    pub stages: Vec<StageId>,
    /// Whether it is carried out, and not stopped by a limit or for want of money.
    pub is_carried_out: bool,
}

/// Returns, for each stream of a scenario, the passages of its listed requests, in the order of
/// `RequestList::played_once`. Streams of drawn requests share the money and the totals as in the
/// first run, but have no passages.
pub fn walk_lists(scenario: &Scenario) -> Vec<Vec<Passage>> {
    let mut walked = scenario.clone();
    let mut passages = vec![Vec::new(); scenario.sources.len()];
    let mut last_day = 0;
    for (source, own) in walked.sources.iter_mut().zip(&mut passages) {
        let Some(list) = source.list().map(|list| list.played_once()) else { continue };
        last_day = list.requests().iter().map(|request| request.day).fold(last_day, u32::max);
        own.resize(list.requests().len(), Passage::default());
        source.dates = RequestDates::Listed(Arc::new(list));
    }
    let n_ticks = (u64::from(last_day) + DAYS_AFTER_LAST_REQUEST) * DAY_MS / walked.clock.tick_ms;
    walked.horizon = Ticks(u32::try_from(n_ticks).unwrap_or(u32::MAX));

    let mut n_open: usize = passages.iter().map(Vec::len).sum();
    let mut simulation = Simulation::new(&walked, 0).without_pivots().without_dependency();
    while n_open > 0 && simulation.world.now() < simulation.end {
        simulation.step_approving();
        for event in simulation.events() {
            let (Event::StageEnded(proposal, ..) | Event::Decided(proposal, _)) = event else {
                continue;
            };
            let Some(passage) = simulation.passage_of(*proposal, &mut passages) else { continue };
            match *event {
                Event::StageEnded(_, stage, _) => passage.stages.push(stage),
                _ => {
                    passage.is_carried_out = *event == Event::Decided(*proposal, Outcome::Executed);
                    n_open -= 1;
                }
            }
        }
    }
    passages
}

impl Simulation<'_> {
    /// Runs one tick in which each request is approved and paid before the next one comes.
    fn step_approving(&mut self) {
        self.world.begin_tick();
        self.world.receive_and_allot_money();
        self.world.admit_waiting();
        self.approve_and_settle();

        for source in (0..self.world.scenario().sources.len()).map(SourceId::at) {
            while let Some(idea) = self.world.next_idea(source) {
                self.submit_request(idea);
                self.approve_and_settle();
            }
        }
        self.world.end_tick();
    }

    fn approve_and_settle(&mut self) {
        self.world.pass_waiting_stages();
        self.world.settle_outcomes();
    }

    /// Returns the passage of a proposal; `None` if its stream has no list.
    fn passage_of<'p>(
        &self,
        proposal: ProposalId,
        passages: &'p mut [Vec<Passage>],
    ) -> Option<&'p mut Passage> {
        let table = self.world.proposals();
        let of_stream = &mut passages[table.source()[proposal.idx()].idx()];
        of_stream.get_mut(table.arrival()[proposal.idx()] as usize)
    }
}
