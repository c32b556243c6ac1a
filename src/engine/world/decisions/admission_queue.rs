//! The admission queue: proposals that wait until their proposer may submit another, or a window opens. The wait counts as delay.

use crate::event::{Event, Outcome};
use crate::reuse::reusable;
use crate::world::World;
use folkmoot_base::rules::admission::Applicant;
use folkmoot_base::rules::route::{self, Step};
use folkmoot_base::units::{KindId, PartyId, ProposalId};

/// What waits, and how everybody's requests stand.
#[derive(Default)]
pub(in crate::world) struct AdmissionQueue {
    waiting: Vec<ProposalId>,
    /// By kind and party; empty until a kind with limits is asked for.
    applicants: Vec<Applicant>,
}

reusable!(AdmissionQueue: waiting, applicants);

impl World<'_> {
    /// A new proposal enters its route, or waits; one that is too large is rejected.
    pub(in crate::world) fn admit_or_enqueue(&mut self, proposal: ProposalId) {
        if let Some(control) = self.exceeded_request_limit(self.source_of(proposal), self.proposals.cost[proposal.idx()]) {
            self.events.push(Event::OverLimit(proposal, control));
            // The limit overrules its proposers: they have decided nothing for themselves.
            self.proposals.local[proposal.idx()] = false;
            self.finalize_proposal(proposal, Outcome::Rejected);
        } else if !self.try_admit_proposal(proposal) {
            self.admission_queue.waiting.push(proposal);
            self.events.extend(
                self.next_window(self.kind_of(proposal))
                    .filter(|_| !self.is_urgent(proposal))
                    .map(|opens| Event::AwaitsWindow(proposal, opens)),
            );
        }
    }

    /// The morning: what has waited enters, the oldest first, as far as there is room.
    pub(crate) fn admit_waiting(&mut self) {
        if self.admission_queue.waiting.is_empty() {
            return;
        }
        let mut waiting = std::mem::take(&mut self.admission_queue.waiting);
        waiting.retain(|proposal| !self.try_admit_proposal(*proposal));
        self.admission_queue.waiting = waiting;
    }

    /// Whether a party has room for another request today.
    pub(in crate::world) fn can_admit(&self, kind: KindId, party: PartyId) -> bool {
        let applicant = self.admission_queue.applicants.get(self.applicant_idx(kind, party)).copied().unwrap_or_default();
        self.scenario.kinds[kind.idx()].admission.has_room(applicant, self.now)
    }

    /// Whether enough tokens stand behind a request: the insiders put theirs together, and for honest work any one holder stands in.
    pub(crate) fn has_token_backing(&self, kind: KindId, is_adversary: bool) -> bool {
        self.scenario.kinds[kind.idx()].admission.holding.is_none_or(|least| {
            let mut held = self.parties.on_side(is_adversary).map(|p| self.parties.tokens[p].0);
            if is_adversary { held.sum::<u64>() >= least.0 } else { held.any(|tokens| tokens >= least.0) }
        })
    }

    /// Whether a party may ask no more, since a theft of its own has come out.
    pub(in crate::world) fn is_barred(&self, kind: KindId, party: PartyId) -> bool {
        self.scenario.kinds[kind.idx()].admission.bars_thieves && self.adversary.is_exposed(party)
    }

    /// Whether a proposal that has passed is void, since it could not be made any more.
    pub(in crate::world) fn is_proposal_void(&self, proposal: ProposalId) -> bool {
        let (kind, at) = (self.kind_of(proposal), proposal.idx());
        let is_barred = self.proposals.subject[at].is_none() && self.is_barred(kind, self.proposals.proposer[at]);
        is_barred || !self.has_token_backing(kind, self.proposals.adversary[at])
    }

    /// A proposal has left its route.
    pub(in crate::world) fn release_admission(&mut self, proposal: ProposalId, is_stopped: bool) {
        let now = self.now;
        if !self.states[self.proposals.slot[proposal.idx()].idx()].is_admitted {
            self.admission_queue.waiting.retain(|waiting| *waiting != proposal);
        } else if let Some(applicant) = self.applicant(proposal) {
            applicant.n_open -= 1;
            applicant.last_stopped = if is_stopped { Some(now) } else { applicant.last_stopped };
        }
    }

    /// Returns the tick on which a kind's next window opens; `None` if proposals can enter its route today.
    fn next_window(&self, kind: KindId) -> Option<u32> {
        let opens = self.scenario.kinds[kind.idx()].windows.as_ref()?.next(self.now.0.into());
        Some(u32::try_from(opens).unwrap_or(u32::MAX)).filter(|opens| *opens > self.now.0)
    }

    fn try_admit_proposal(&mut self, proposal: ProposalId) -> bool {
        let kind = self.kind_of(proposal);
        if !self.can_admit(kind, self.proposals.proposer[proposal.idx()])
            || self.next_window(kind).is_some() && !self.is_urgent(proposal)
        {
            return false;
        }
        if let Some(applicant) = self.applicant(proposal) {
            applicant.n_open += 1;
        }
        self.states[self.proposals.slot[proposal.idx()].idx()].is_admitted = true;
        self.enter_route(proposal);
        true
    }

    /// A proposal begins the route that is in force this morning.
    pub(super) fn enter_route(&mut self, proposal: ProposalId) {
        self.proposals.version[proposal.idx()] = self.root.route_version(self.version, self.kind_of(proposal));
        self.routes[self.proposals.slot[proposal.idx()].idx()] = self.route_of(proposal);
        let first = route::begin(self.route_of(proposal), self.proposals.cost[proposal.idx()]);
        match self.skip_stages(proposal, first) {
            Step::Enter(stage) => self.stage_queues.join(proposal, stage, self.now),
            _ => self.open_proposals.accept(proposal),
        }
    }

    /// `None` where nobody counts.
    fn applicant(&mut self, proposal: ProposalId) -> Option<&mut Applicant> {
        let kind = self.kind_of(proposal);
        // A change may bring in a limit while proposals are open, so they are counted from the start.
        (self.evolves || self.scenario.kinds[kind.idx()].admission.is_paced()).then(|| {
            let idx = self.applicant_idx(kind, self.proposals.proposer[proposal.idx()]);
            self.admission_queue.applicants.resize(self.scenario.kinds.len() * self.parties.group.len(), Applicant::default());
            &mut self.admission_queue.applicants[idx]
        })
    }

    /// A member moves to another row with its proposals, open and past.
    pub(in crate::world) fn transfer_proposals(&mut self, from: PartyId, to: PartyId) {
        self.proposals.proposer.iter_mut().filter(|proposer| **proposer == from).for_each(|proposer| *proposer = to);
        for kind in (0..self.scenario.kinds.len()).map(KindId::at) {
            let (from, to) = (self.applicant_idx(kind, from), self.applicant_idx(kind, to));
            if !self.admission_queue.applicants.is_empty() {
                self.admission_queue.applicants.swap(from, to);
            }
        }
    }

    fn applicant_idx(&self, kind: KindId, party: PartyId) -> usize {
        kind.idx() * self.parties.group.len() + party.idx()
    }
}
