//! Executes the adversary's plan through its insiders and the ordinary routes, and models its detection.
//!
#![doc = include_str!("../../description/adversary.md")]

pub(super) mod capture;
mod collusion;
mod discovery;
mod exposure;
mod ledger;
mod market;
mod office;
mod outlook;

pub use ledger::Ledger;

use super::decisions::motions::Stance;
use super::{Idea, Slot, Subject, World};
use crate::attack::{Escort, Experience, Lookout, Request, Scheme};
use crate::event::Outcome;
use crate::reuse::reusable;
use crate::scenario::{Adversary, Approvers};
use folkmoot_base::dice::{Lineage, Purpose};
use folkmoot_base::math;
use folkmoot_base::rules::route::{self, Step};
use folkmoot_base::units::{BodyId, ChangeId, Money, PartyId, Point, ProposalId, SourceId};

/// All that the adversary has, knows and hides.
#[derive(Default)]
pub(in crate::world) struct AdversaryState {
    ledger: Ledger,
    position: market::TokenPosition,
    collusion: collusion::Colluders,
    officers: office::Officers,
    past_outcomes: Experience,
    hidden_thefts: Vec<discovery::UndiscoveredTheft>,
    track_records: exposure::TrackRecords,
    /// Proposals so far, harmless ones among them.
    n_proposals: u32,
    /// Whether the insiders oppose what others bring today.
    blocking: bool,
    /// Whether the insiders have begun to name self-dealing.
    accuses: bool,
}

reusable!(AdversaryState: collusion, officers, hidden_thefts, track_records);

impl AdversaryState {
    /// Whether a theft of this party's has come out.
    pub fn is_exposed(&self, party: PartyId) -> bool {
        self.track_records.is_exposed(party)
    }

    /// Whether the insiders name self-dealing when they oppose a proposal.
    pub fn accuses(&self) -> bool {
        self.accuses
    }
}

impl World<'_> {
    /// Before the first tick: the insiders are hired, as far as the budget goes.
    pub(in crate::world) fn init_adversary(&mut self) {
        self.init_attack_ledger();
        if let Some(Adversary { insiders: (group, seats), pick, office: None, .. }) = self.scenario.organisation.adversary {
            self.hire_first_insiders(group, seats, pick);
        }
    }

    /// The adversary's turn: its moves, in the order of its plan.
    pub(crate) fn run_adversary_turn(&mut self) {
        let Some(adversary) = &self.scenario.organisation.adversary else { return };
        self.adversary.blocking = false;
        self.repay_token_loan();
        self.review_officers(adversary);
        let lookout = self.adversary_view(adversary);
        let mut does = |scheme| match scheme {
            Scheme::Steal(request) => _ = self.submit_theft_request(adversary, request),
            Scheme::Distract(cost) => _ = self.submit_decoy_proposal(adversary, cost),
            Scheme::Obstruct => self.adversary.blocking = true,
            Scheme::Accuse => (self.adversary.blocking, self.adversary.accuses) = (true, true),
            Scheme::Amend(change) => self.propose_amendment(change),
            Scheme::Join(group, count) => self.plant_insiders(group, count),
            Scheme::Recruit(body, seats, pick) => self.recruit_insiders((body, seats, pick)),
            Scheme::Buy { tokens, price } => self.buy_tokens(tokens, price),
            Scheme::Sell(tokens) => self.sell_tokens(tokens),
        };
        adversary.plan.iter().for_each(|step| step.turn(&lookout, &mut does));
    }

    /// Whether the insiders oppose a proposal that another brings now; they are paid for it.
    pub(in crate::world) fn try_obstruct_proposal(&mut self, proposer: PartyId) -> bool {
        self.adversary.blocking && !self.parties.bought[proposer.idx()] && self.try_pay_cost(self.price_of_request())
    }

    /// Returns whether a party is paid to support or to oppose an open proposal.
    pub(in crate::world) fn is_paid_for(&self, party: PartyId, slot: Slot) -> bool {
        let state = &self.states[slot.idx()];
        let is_supported = state.motion.is_some_and(|motion| motion.insiders == Stance::Support);
        let matters =
            is_supported || self.proposals.adversary[state.proposal.idx()] || self.proposals.obstructed[state.proposal.idx()];
        matters && (self.parties.bought[party.idx()] || self.is_bribed(party, state.proposal))
    }

    /// The adversary learns what became of a proposal, if it was a dishonest request.
    pub(in crate::world) fn record_attack_outcome(&mut self, proposal: ProposalId, outcome: Outcome) {
        if self.proposals.diverted[proposal.idx()] == Money(0) {
            return;
        }
        let AdversaryState { past_outcomes: experience, track_records, .. } = &mut self.adversary;
        let proposer = self.proposals.proposer[proposal.idx()];
        experience.n_open -= 1;
        match outcome {
            Outcome::Executed => {
                track_records.note_paid(proposer);
                experience.n_paid += 1;
                experience.setbacks = experience.setbacks.saturating_sub(1);
            }
            Outcome::Rejected | Outcome::Lapsed | Outcome::Withdrawn => {
                track_records.note_rejected(proposer);
                experience.n_stopped += 1;
                experience.setbacks += 1;
                experience.last_rejection = Some(self.now);
            }
            Outcome::Unfunded => {}
        }
        self.settle_bribes(proposal, outcome == Outcome::Executed);
    }

    /// The adversary learns that the motion for a change has been decided.
    pub(in crate::world) fn record_amendment_decided(&mut self, change: ChangeId) {
        let decided = &mut self.adversary.past_outcomes.decided_amendments;
        *decided = decided.with(change, true);
    }

    /// An insider brings the motion for the adversary's change, unless that has been done or none can.
    fn propose_amendment(&mut self, change: ChangeId) {
        let Some(id) = self.root.changes[change.idx()].proposed.filter(|_| self.is_change_waiting(change)) else { return };
        let Some(proposer) = self.choose_insider_proposer(id, true, Money(0)) else { return };
        if self.has_token_backing(self.scenario.sources[id.idx()].kind, true) && self.try_pay_cost(self.price_of_request()) {
            self.move_change(Subject::Change(change), proposer);
        }
    }

    fn adversary_view(&self, adversary: &Adversary) -> Lookout {
        let treasury = &self.treasury;
        Lookout {
            now: self.now,
            clock: self.scenario.clock,
            free: treasury.free(),
            within_reach: self.money_within_reach(&self.scenario.sources[adversary.source.idx()]),
            paid_in: treasury.paid_in(),
            taken: treasury.diverted(),
            experience: self.adversary.past_outcomes,
        }
    }

    /// Makes a dishonest request as all moves shape it, with all that goes with it; `None` if it is not made.
    fn submit_theft_request(&mut self, adversary: &Adversary, request: Request) -> Option<ProposalId> {
        let (lookout, source) = (self.adversary_view(adversary), &self.scenario.sources[adversary.source.idx()]);
        let request = apply_moves(adversary, &lookout, request).filter(|_| self.scenario.kinds[source.kind.idx()].moves_money)?;
        let front = self.choose_insider_proposer(adversary.source, request.takes_turns, request.cost)?;
        let request = request.cut_to(self.largest_allowed_cost(source, front, request.cost))?;
        if let Some(away) = request.needs_away {
            self.poorly_attended_body(adversary, request.cost, away)?;
        }
        let escorts = || adversary.plan.iter().filter_map(|step| step.escort());
        for escort in escorts() {
            if let Escort::Loan(tokens, lasts) = escort {
                self.borrow_tokens(tokens, lasts);
            }
        }
        let proposal = self.submit_as_adversary(adversary.source, front, request.cost, request.diverted)?;
        // A limit may have rejected it already.
        let is_open = self.proposals.outcome[proposal.idx()].is_none();
        for escort in escorts().filter(|_| is_open) {
            if let Escort::Bribe { to, each, on_success } = escort {
                self.offer_bribes(proposal, to, each, on_success);
            }
        }
        self.process_confessions(proposal);
        Some(proposal)
    }

    fn submit_decoy_proposal(&mut self, adversary: &Adversary, cost: Money) -> Option<ProposalId> {
        let cost = cost.min(
            self.scenario
                .limits_on(&self.scenario.sources[adversary.source.idx()], Approvers::default())
                .filter_map(|(_, limit)| limit.request)
                .min()
                .unwrap_or(cost),
        );
        self.submit_as_adversary(
            adversary.source,
            self.choose_insider_proposer(adversary.source, false, Money(0))?,
            cost,
            Money(0),
        )
    }

    /// The insider who asks: of those in the body that it asks through who may do so today, the first, or the least suspected.
    /// An exposed insider whose proposals are rejected comes last, and in the end gives up. Under a limit for each member, those
    /// come first who have the most room for this cost.
    fn choose_insider_proposer(&self, source: SourceId, takes_turns: bool, cost: Money) -> Option<PartyId> {
        let source = &self.scenario.sources[source.idx()];
        let is_open = self.accepts_submissions()
            && source.cell().is_none_or(|cell| self.teams[cell.idx()].is_open)
            && self.scenario.kinds[source.kind.idx()].admission.is_open_to(source.body);
        if !is_open || self.remaining_attack_budget() < self.price_of_request() {
            return None;
        }
        let is_insider = |party: &PartyId| self.parties.bought[party.idx()] && self.parties.active[party.idx()];
        let may_ask = |party: &PartyId| self.can_admit(source.kind, *party) && !self.is_barred(source.kind, *party);
        let able = self.seats.members(source.body).filter(is_insider).filter(may_ask);
        let distrust = |party: PartyId| if takes_turns { self.parties.distrust[party.idx()] } else { 0.0 };
        let rank = |party| Some((self.excess_for_member(source, party, cost), self.adversary.track_records.rejections(party)?));
        let willing = able.filter_map(|party| Some((rank(party)?, distrust(party), party)));
        willing.min_by(|one, other| one.0.cmp(&other.0).then(one.1.total_cmp(&other.1))).map(|(.., party)| party)
    }

    /// The body that takes up a request of this cost at a meeting today, if so many honest members are known to miss that.
    fn poorly_attended_body(&self, adversary: &Adversary, cost: Money, away: u32) -> Option<BodyId> {
        let source = &self.scenario.sources[adversary.source.idx()];
        let route = &self.scenario.kinds[source.kind.idx()].route;
        let Step::Enter(stage) = route::begin(route, cost) else { return None };
        let body = route[stage.idx()].decider.body(source.own_body).filter(|_| route[stage.idx()].at_meeting)?;
        let is_insider = |party: &PartyId| self.parties.bought[party.idx()];
        let honest = self.known_absentees(body)?.filter(|party| !is_insider(party)).count();
        let known = if self.seats.members(body).any(|party| is_insider(&party)) { honest } else { 0 };
        let n_honest = self.seats.members(body).filter(|party| !is_insider(party)).count();
        (known >= n_honest.min(away as usize)).then_some(body)
    }

    /// A proposal of the adversary's, if it holds the tokens and has the money for one.
    fn submit_as_adversary(&mut self, id: SourceId, proposer: PartyId, cost: Money, diverted: Money) -> Option<ProposalId> {
        let source = &self.scenario.sources[id.idx()];
        if !self.has_token_backing(source.kind, true) || !self.try_pay_cost(self.price_of_request()) {
            return None;
        }
        let number = self.adversary.n_proposals;
        self.adversary.n_proposals += 1;
        self.adversary.past_outcomes.n_made += u32::from(diverted > Money(0));
        self.adversary.past_outcomes.n_open += u32::from(diverted > Money(0));
        let arrivals = &mut self.arrivals[id.idx()];
        let mut draw = |purpose| arrivals.draw_uniform(purpose, number);
        let merit = if diverted == Money(0) { DECOY_MERIT } else { source.merit.drawn(|| draw(Purpose::Merit)) };
        let idea = Idea {
            source: id,
            lineage: Lineage::of(source.key, number),
            arrival_number: number,
            merit,
            proposer,
            cost,
            size: cost.major() / self.scenario.value.size_one(),
            risk: source.risk.drawn(|| draw(Purpose::Risk)).max(0.0),
            step: Point::default(),
            step_fraction: 0.0,
            motion: None,
            shared_error: math::normal_quantile(draw(Purpose::SharedError)),
        };
        Some(self.submit_proposal(&idea, diverted, true))
    }
}

/// What all moves make of a request; `None` if one holds it back, or nothing is left to divert.
fn apply_moves(adversary: &Adversary, lookout: &Lookout, request: Request) -> Option<Request> {
    let request = adversary.plan.iter().try_fold(request, |request, step| step.shape(lookout, request));
    request.filter(|request| request.diverted > Money(0))
}

/// Merit of a proposal that only uses up attention: it does no harm.
const DECOY_MERIT: f64 = 0.1;
