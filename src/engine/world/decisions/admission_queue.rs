//! The admission queue: proposals that wait until their proposer may submit another, or a window
//! opens. The wait counts as delay.

use super::askers::Asker;
use crate::event::Event;
use crate::reuse::reusable;
use crate::world::{Attack, Bodies, Decisions, Members, Run};
use folkmoot_base::rules::admission::Applicant;
use folkmoot_base::rules::route::{self, Step};
use folkmoot_base::units::{KindId, PartyId, ProposalId};

/// The proposals that await admission, and each proposer's standing against the admission limits.
#[derive(Default)]
pub(in crate::world) struct AdmissionQueue {
    waiting: Vec<ProposalId>,
    /// Each proposer's open proposals and last rejection, by kind and member; empty until the first
    /// proposal is counted.
    applicants: Vec<Applicant>,
    /// The same of the askers of listed requests, in the order of their kinds and numbers.
    listed_applicants: Vec<ListedApplicant>,
}

reusable!(AdmissionQueue: waiting, applicants, listed_applicants);

struct ListedApplicant {
    kind: KindId,
    number: u32,
    applicant: Applicant,
}

impl AdmissionQueue {
    /// Returns the place of a listed asker's record, or else the place at which it belongs.
    fn place_of_listed(&self, kind: KindId, number: u32) -> Result<usize, usize> {
        self.listed_applicants.binary_search_by_key(&(kind, number), |it| (it.kind, it.number))
    }
}

impl<'s> Decisions<'s> {
    /// Starts a new proposal on its route, or queues it if it cannot be admitted yet.
    pub(crate) fn admit_or_enqueue(
        &mut self,
        run: &Run<'s>,
        events: &mut Vec<Event>,
        members: &Members,
        bodies: &Bodies,
        proposal: ProposalId,
    ) {
        if !self.try_admit_proposal(run, events, members, bodies, proposal) {
            self.admission_queue.waiting.push(proposal);
            events.extend(
                next_window(run, self.kind_of(run, proposal))
                    .filter(|_| !self.is_urgent(run, proposal))
                    .map(|opens| Event::AwaitsWindow(proposal, opens)),
            );
        }
    }

    /// Admits waiting proposals at the start of the tick, oldest first, as far as their proposers'
    /// limits and the windows for submission allow.
    pub(crate) fn admit_waiting(
        &mut self,
        run: &Run<'s>,
        events: &mut Vec<Event>,
        members: &Members,
        bodies: &Bodies,
    ) {
        if self.admission_queue.waiting.is_empty() {
            return;
        }
        let mut waiting = std::mem::take(&mut self.admission_queue.waiting);
        waiting
            .retain(|proposal| !self.try_admit_proposal(run, events, members, bodies, *proposal));
        self.admission_queue.waiting = waiting;
    }

    /// Returns whether the admission limits allow a person another proposal of this kind today.
    pub(crate) fn can_admit(&self, run: &Run, kind: KindId, asker: Asker) -> bool {
        let queue = &self.admission_queue;
        let applicant = match asker {
            Asker::Member(party) => queue.applicants.get(applicant_idx(run, kind, party)).copied(),
            Asker::Listed(number) => {
                let place = queue.place_of_listed(kind, number).ok();
                place.map(|at| queue.listed_applicants[at].applicant)
            }
        };
        run.in_force.kinds[kind.idx()].admission.has_room(applicant.unwrap_or_default(), run.now)
    }

    /// Returns whether a passed proposal is void: it lacks the required token backing, or it is no
    /// motion and its proposer is now barred as an exposed thief.
    pub(crate) fn is_proposal_void(
        &self,
        run: &Run,
        members: &Members,
        attack: &Attack,
        proposal: ProposalId,
    ) -> bool {
        let kind = self.kind_of(run, proposal);
        let at = proposal.idx();
        let is_barred = self.proposals.subject[at].is_none()
            && attack.is_barred(run, kind, self.proposals.proposer[at]);
        is_barred || !members.has_token_backing(run, kind, self.proposals.adversary[at])
    }

    /// Frees the place that a finished proposal took in its proposer's limit, or in the queue if it
    /// was never admitted. With `is_stopped`, an admitted proposal is recorded as the proposer's
    /// latest rejection.
    pub(super) fn release_admission(&mut self, run: &Run, proposal: ProposalId, is_stopped: bool) {
        let now = run.now;
        if !self.states[self.proposals.slot[proposal.idx()].idx()].is_admitted {
            self.admission_queue.waiting.retain(|waiting| *waiting != proposal);
        } else if let Some(applicant) = self.applicant(run, proposal) {
            applicant.n_open -= 1;
            applicant.last_stopped = if is_stopped { Some(now) } else { applicant.last_stopped };
        }
    }

    fn try_admit_proposal(
        &mut self,
        run: &Run<'s>,
        events: &mut Vec<Event>,
        members: &Members,
        bodies: &Bodies,
        proposal: ProposalId,
    ) -> bool {
        let kind = self.kind_of(run, proposal);
        if !self.can_admit(run, kind, self.asker_of(run, proposal))
            || next_window(run, kind).is_some() && !self.is_urgent(run, proposal)
        {
            return false;
        }
        if let Some(applicant) = self.applicant(run, proposal) {
            applicant.n_open += 1;
        }
        self.states[self.proposals.slot[proposal.idx()].idx()].is_admitted = true;
        self.enter_route(run, events, members, bodies, proposal);
        true
    }

    /// Starts a proposal on the route that is now in force. A proposal with no stage to enter is
    /// accepted.
    pub(super) fn enter_route(
        &mut self,
        run: &Run<'s>,
        events: &mut Vec<Event>,
        members: &Members,
        bodies: &Bodies,
        proposal: ProposalId,
    ) {
        self.proposals.version[proposal.idx()] =
            run.day_zero.route_version(run.version, self.kind_of(run, proposal));
        self.routes[self.proposals.slot[proposal.idx()].idx()] = self.route_of(run, proposal);
        let first = route::begin(self.route_of(run, proposal), self.proposals.cost[proposal.idx()]);
        match self.skip_stages(run, events, members, bodies, proposal, first) {
            Step::Enter(stage) => self.stage_queues.join(proposal, stage, run.now),
            _ => self.open_proposals.accept(proposal),
        }
    }

    /// Returns the admission record of a proposal's proposer; `None` if its kind does not limit how
    /// often a member proposes, and neither rules nor members can change.
    fn applicant(&mut self, run: &Run, proposal: ProposalId) -> Option<&mut Applicant> {
        let kind = self.kind_of(run, proposal);
        // A change may bring in a limit while proposals are open, so they are counted from the
        // start.
        if !run.evolves && !run.in_force.kinds[kind.idx()].admission.is_paced() {
            return None;
        }

        let asker = self.asker_of(run, proposal);
        let queue = &mut self.admission_queue;
        match asker {
            Asker::Member(party) => {
                queue
                    .applicants
                    .resize(run.in_force.kinds.len() * run.n_rows, Applicant::default());
                Some(&mut queue.applicants[applicant_idx(run, kind, party)])
            }
            Asker::Listed(number) => {
                let at = queue.place_of_listed(kind, number).unwrap_or_else(|at| {
                    let new = ListedApplicant { kind, number, applicant: Applicant::default() };
                    queue.listed_applicants.insert(at, new);
                    at
                });
                Some(&mut queue.listed_applicants[at].applicant)
            }
        }
    }

    /// Reassigns all proposals, open and past, and the admission records of a member who moves to
    /// another row.
    pub(crate) fn transfer_proposals(&mut self, run: &Run, from: PartyId, to: PartyId) {
        self.proposals
            .proposer
            .iter_mut()
            .filter(|proposer| **proposer == from)
            .for_each(|proposer| *proposer = to);
        for kind in (0..run.in_force.kinds.len()).map(KindId::at) {
            let from = applicant_idx(run, kind, from);
            let to = applicant_idx(run, kind, to);
            if !self.admission_queue.applicants.is_empty() {
                self.admission_queue.applicants.swap(from, to);
            }
        }
    }
}

/// Returns the tick on which a kind's next window opens; `None` if proposals can enter its route
/// today.
fn next_window(run: &Run, kind: KindId) -> Option<u32> {
    let opens = run.in_force.kinds[kind.idx()].windows.as_ref()?.next(run.now.0.into());
    Some(u32::try_from(opens).unwrap_or(u32::MAX)).filter(|opens| *opens > run.now.0)
}

fn applicant_idx(run: &Run, kind: KindId, party: PartyId) -> usize {
    kind.idx() * run.n_rows + party.idx()
}
