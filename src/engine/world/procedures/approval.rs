//! Passes stages without asking anybody, for a walk of the listed requests.

use crate::event::Event;
use crate::world::World;
use folkmoot_base::rules::Ending;
use folkmoot_base::rules::route::Step;

impl World<'_> {
    /// Leads each proposal that waits for a stage to the end of its route, as if all approved.
    pub(crate) fn pass_waiting_stages(&mut self) {
        while let Some((proposal, stage)) = self.decisions.stage_queues.take_first() {
            self.events.push(Event::StageEnded(proposal, stage, Ending::Pass));
            self.decisions.count_approval(&self.run, proposal, stage);

            match self.step_after(proposal, stage, Ending::Pass) {
                Step::Enter(next) | Step::Escalate(next) => {
                    self.decisions.stage_queues.join(proposal, next, self.run.now);
                }
                Step::Passed
                | Step::Revise(..)
                | Step::Rejected
                | Step::Lapsed
                | Step::Withdrawn => {
                    self.decisions.open_proposals.accept(proposal);
                }
            }
        }
    }
}
