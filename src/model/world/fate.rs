//! How a proposal's life ends: it is carried out, or not; and what that does.

use super::World;
use super::teams::Package;
use crate::event::{Event, Outcome};
use crate::scenario::Pays;
use folkmoot_base::units::{Point, ProposalId, distance_squared, moved};

impl World<'_> {
    /// Carries out what was accepted today: money is committed, the course moves, work is queued. Frees the slots of all that is
    /// decided.
    pub(crate) fn execute(&mut self) {
        for at in 0..self.accepted.len() {
            let proposal = self.accepted[at];
            if self.fund(proposal) {
                let before = distance_squared(&self.course, &self.purpose);
                let step = self.proposals.step[proposal.idx()];
                self.move_course(&step);
                let gain = self.mean_stake * (before - distance_squared(&self.course, &self.purpose));
                let row = proposal.idx();
                self.proposals.delivered[row] = self.proposals.merit[row] + gain;
                self.stirred = true;
                self.decide(proposal, Outcome::Executed);
                if let Some(body) = self.scenario.sources[self.proposals.source[row].idx()].expels {
                    self.expel(body, self.proposals.proposer[row]);
                }
            } else {
                self.decide(proposal, Outcome::Unfunded);
            }
        }
        self.accepted.clear();
        let World { open, standings, proposals, .. } = self;
        open.retain(|slot| proposals.outcome[standings[slot.idx()].proposal.idx()].is_none());
        for at in 0..self.leaving.len() {
            self.free(self.leaving[at]);
        }
        self.leaving.clear();
    }

    /// Takes a step in the space of courses.
    fn move_course(&mut self, step: &Point) {
        self.course = moved(&self.course, step);
        let World { parties, ideals, course, .. } = self;
        ideals.distances(0..parties.off_course.len(), course, |some, apart| parties.off_course[some].copy_from_slice(apart));
    }

    /// Finds the money for an accepted proposal and sets it to its use; `false` if there is none.
    fn fund(&mut self, proposal: ProposalId) -> bool {
        let at = proposal.idx();
        let (cost, local) = (self.proposals.cost[at], self.proposals.local[at]);
        let cell = match self.scenario.sources[self.proposals.source[at].idx()].pays {
            Pays::Nothing => return true,
            Pays::Budgets => {
                self.fill_budgets(cost);
                return true;
            }
            Pays::Work(cell) => Some(cell),
            Pays::AtOnce => None,
        };
        if !self.treasury.commit(cost, cell, local) {
            return false;
        }
        self.divert(proposal);
        let honest = cost - self.proposals.diverted[at];
        if let Some(cell) = cell {
            let left = honest.major() / self.scenario.cells[cell.idx()].day_rate;
            self.teams[cell.idx()].queue.push_back(Package { proposal, left });
        } else {
            self.treasury.spend(honest);
        }
        true
    }

    /// The proposal leaves its route for good.
    pub(in crate::world) fn decide(&mut self, proposal: ProposalId, outcome: Outcome) {
        let at = proposal.idx();
        self.proposals.outcome[at] = Some(outcome);
        self.proposals.decided[at] = self.now;
        let source_id = self.proposals.source[at];
        let source = &self.scenario.sources[source_id.idx()];
        let stopped = matches!(outcome, Outcome::Rejected | Outcome::Lapsed | Outcome::Withdrawn);
        if stopped {
            self.arrivals[source_id.idx()].met.0 += 1;
            self.note_accusations(proposal);
        } else {
            self.arrivals[source_id.idx()].met.1 += 1;
        }
        if outcome != Outcome::Executed {
            // Objections to it were heard; nothing is left to resent.
            self.voices.retain(|voice| voice.proposal != proposal);
        }
        self.settle_fears(proposal, outcome == Outcome::Executed);
        self.settle_stakes(proposal, None, !stopped);
        if let Some(cell) = source.cell() {
            self.teams[cell.idx()].heard(self.proposals.local[at], stopped);
        }
        let slot = self.proposals.slot[at];
        self.leaving.push(slot);
        self.n_decided += 1;
        self.events.push(Event::Decided(proposal, outcome));
    }
}
