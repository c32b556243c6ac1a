//! The adversary's money, insiders and experience, and the detection of its thefts. `procedures`
//! carry out its plan.
//!
#![doc = include_str!("../../description/adversary.md")]

mod capture;
pub(super) mod collusion;
mod discovery;
mod exposure;
mod impunity;
mod ledger;
mod market;
mod office;
mod outlook;

pub use ledger::Ledger;

use crate::attack::{AdversaryView, Experience, Request};
use crate::event::Outcome;
use crate::reuse::emptied;
use crate::scenario::{Adversary, Source};
use crate::world::attention::attendance::known_absentees;
use crate::world::{Bodies, Decisions, Finance, Members, Run, Slot};
use folkmoot_base::rules::route::{self, Step};
use folkmoot_base::units::{BodyId, ChangeId, Money, PartyId, ProposalId, SourceId};

/// All that the adversary has, knows and hides.
#[derive(Default)]
pub(in crate::world) struct Attack {
    capture_monitor: capture::CaptureMonitor,
    ledger: Ledger,
    position: market::TokenPosition,
    collusion: collusion::Colluders,
    officers: office::Officers,
    past_outcomes: Experience,
    hidden_thefts: Vec<discovery::UndiscoveredTheft>,
    track_records: exposure::TrackRecords,
    unanswered_thefts: Vec<impunity::UnansweredTheft>,
    /// The number of the adversary's proposals so far, including harmless ones.
    n_proposals: u32,
    /// Whether the insiders oppose the proposals that other members submit today.
    blocking: bool,
    /// Whether the insiders give self-dealing as their ground when they oppose a proposal.
    accuses: bool,
    /// Whether the insiders stay away today, instead of voting against.
    boycotts: bool,
}

impl Attack {
    /// Resets the attack for a new run, and hires the first insiders as far as the budget goes. An
    /// adversary that targets an office hires later, in `hire_officers`.
    pub(crate) fn restart(&mut self, run: &Run, members: &mut Members) {
        *self = emptied!(self as Attack: capture_monitor, collusion, officers, hidden_thefts, track_records, unanswered_thefts);
        self.init_attack_ledger(run, members);
        if let Some(Adversary { insiders: (group, seats), pick, office: None, .. }) =
            run.day_zero.organisation.adversary
        {
            self.hire_first_insiders(run, members, group, seats, pick);
        }
    }

    /// Returns whether a theft by this party has been discovered.
    pub(crate) fn is_exposed(&self, party: PartyId) -> bool {
        self.track_records.is_exposed(party)
    }

    /// Returns whether the insiders name self-dealing when they oppose a proposal.
    pub(crate) fn accuses(&self) -> bool {
        self.accuses
    }

    /// Returns how many of an insider's dishonest proposals have failed in a row; `None` once the
    /// insider has given up.
    pub(crate) fn rejections(&self, party: PartyId) -> Option<u32> {
        self.track_records.rejections(party)
    }

    /// Ends yesterday's obstruction and boycott. A move must order them again each day.
    pub(crate) fn begin_turn(&mut self) {
        self.blocking = false;
        self.boycotts = false;
    }

    /// Makes the insiders boycott today's votes and meetings.
    pub(crate) fn boycott(&mut self) {
        self.boycotts = true;
    }

    /// Returns whether a member is an insider who boycotts today's votes and meetings.
    #[inline]
    pub(crate) fn is_boycotting(&self, members: &Members, party: PartyId) -> bool {
        self.boycotts && members.table.bought()[party.idx()]
    }

    /// Makes the insiders oppose what others propose today. With `accuses`, they name self-dealing
    /// from now on.
    pub(crate) fn obstruct(&mut self, accuses: bool) {
        self.blocking = true;
        self.accuses |= accuses;
    }

    /// Pays the insiders to oppose a new proposal, if they obstruct today, the proposer is not an
    /// insider and the budget allows. Returns whether the insiders oppose the proposal.
    pub(crate) fn try_obstruct_proposal(
        &mut self,
        run: &Run,
        members: &Members,
        proposer: PartyId,
    ) -> bool {
        self.blocking
            && !members.table.bought()[proposer.idx()]
            && self.try_pay_cost(run, self.price_of_request(run))
    }

    /// Returns whether a party is paid to support or to oppose an open proposal. Opposition does
    /// not count on a day on which the insiders boycott.
    pub(crate) fn is_paid_for(
        &self,
        members: &Members,
        decisions: &Decisions,
        party: PartyId,
        slot: Slot,
    ) -> bool {
        let state = &decisions.states[slot.idx()];
        let matters = decisions.is_from_adversary(slot)
            || decisions.proposals.obstructed()[state.proposal.idx()] && !self.boycotts;
        matters && (members.table.bought()[party.idx()] || self.is_bribed(party, state.proposal))
    }

    /// Updates the adversary's experience and settles its bribes, if a decided proposal was
    /// dishonest.
    pub(crate) fn record_attack_outcome(
        &mut self,
        run: &Run,
        decisions: &Decisions,
        proposal: ProposalId,
        outcome: Outcome,
    ) {
        if decisions.proposals.diverted()[proposal.idx()] == Money(0) {
            return;
        }

        let Attack { past_outcomes: experience, track_records, .. } = self;
        let proposer = decisions.proposals.proposer()[proposal.idx()];
        experience.n_open -= 1;
        match outcome {
            Outcome::Executed => {
                track_records.note_paid(proposer);
                experience.n_paid += 1;
                experience.n_stopped_in_a_row = 0;
                experience.setbacks = experience.setbacks.saturating_sub(1);
            }
            Outcome::Rejected | Outcome::Lapsed | Outcome::Withdrawn => {
                track_records.note_rejected(proposer);
                experience.n_stopped += 1;
                experience.n_stopped_in_a_row += 1;
                experience.setbacks += 1;
                experience.last_rejection = Some(run.now);
            }
            Outcome::Unfunded => {}
        }

        self.settle_bribes(proposal, outcome == Outcome::Executed);
    }

    /// Records in the adversary's experience that the motion for a change has been decided.
    pub(crate) fn record_amendment_decided(&mut self, change: ChangeId) {
        let decided = &mut self.past_outcomes.decided_amendments;
        *decided = decided.with(change, true);
    }

    pub(crate) fn adversary_view(
        &self,
        run: &Run,
        finance: &Finance,
        source: SourceId,
    ) -> AdversaryView {
        let treasury = &finance.treasury;
        let source = &run.in_force.sources[source.idx()];
        let account = run.features.nested_money.then(|| run.in_force.account_of(source)).flatten();
        let wallet = run.in_force.wallet_of(source).filter(|body| account != Some(*body));
        AdversaryView {
            now: run.now,
            clock: run.in_force.clock,
            // Money that moves into a wallet must not make the thief want less.
            free: if wallet.is_some() { treasury.at_hand() } else { treasury.balance(account) },
            wallet: wallet.map(|body| finance.wallet_for_a_year(run, body)),
            within_reach: finance.money_within_reach(run, source),
            paid_in: treasury.paid_in(),
            taken: treasury.diverted(),
            experience: self.past_outcomes,
        }
    }

    /// Counts a new proposal by the adversary, and returns its serial number, from 0. A proposal
    /// that diverts money also counts as an open attempt at theft.
    pub(crate) fn count_proposal(&mut self, diverted: Money) -> u32 {
        let number = self.n_proposals;
        self.n_proposals += 1;
        self.past_outcomes.n_made += u32::from(diverted > Money(0));
        self.past_outcomes.n_open += u32::from(diverted > Money(0));
        number
    }

    /// Returns whether a member is committed to an open proposal: as an insider or for a bribe if
    /// it is the adversary's, and otherwise as a proposer who backs its own proposals. Proposing a
    /// motion commits nobody.
    pub(crate) fn is_behind(
        &self,
        run: &Run,
        members: &Members,
        decisions: &Decisions,
        party: PartyId,
        slot: Slot,
    ) -> bool {
        let state = &decisions.states[slot.idx()];
        if decisions.is_from_adversary(slot) {
            members.table.bought()[party.idx()] || self.is_bribed(party, state.proposal)
        } else {
            decisions.proposals.proposer()[state.proposal.idx()] == party
                && state.motion.is_none()
                && members.backs_own_proposals(run, party)
        }
    }
}

/// Returns the body that takes up a request of this cost at a regular meeting today, if the
/// insiders know that at least `away` honest members, or all of them, will be absent. Absences are
/// known only if an insider sits in the body.
pub(in crate::world) fn poorly_attended_body(
    run: &Run,
    members: &Members,
    bodies: &Bodies,
    attack: &Attack,
    source: &Source,
    cost: Money,
    away: u32,
) -> Option<BodyId> {
    let route = &run.in_force.kinds[source.kind.idx()].route;
    let Step::Enter(stage) = route::begin(route, cost) else { return None };
    let body = route[stage.idx()]
        .decider
        .body(source.own_body)
        .filter(|_| route[stage.idx()].at_meeting)?;
    let is_insider = |party: &PartyId| members.table.bought()[party.idx()];
    let honest = known_absentees(run, members, bodies, attack, body)?
        .filter(|party| !is_insider(party))
        .count();
    let known = if bodies.seats.members(body).any(|party| is_insider(&party)) { honest } else { 0 };
    let n_honest = bodies.seats.members(body).filter(|party| !is_insider(party)).count();
    (known >= n_honest.min(away as usize)).then_some(body)
}

/// Lets each move of the plan reshape a request; `None` if a move holds it back, or nothing is left
/// to divert.
pub(in crate::world) fn apply_moves(
    adversary: &Adversary,
    view: &AdversaryView,
    request: Request,
) -> Option<Request> {
    let request =
        adversary.plan.iter().try_fold(request, |request, step| step.shape(view, request));
    request.filter(|request| request.diverted > Money(0))
}
