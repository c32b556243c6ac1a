//! Thefts from payment to discovery, and the audits that bring a discovery forward.
//!
#![doc = include_str!("../../description/audits.md")]

use crate::behaviour::trust::chance_to_find_in_books;
use crate::world::{Attack, Decisions, Members, Run};
use folkmoot_base::math;
use folkmoot_base::random::{Key, Purpose};
use folkmoot_base::units::{BodyId, KindId, Money, PartyId, ProposalId, Tick, share_of};

/// The most days until a theft is discovered, once somebody has reported it.
const MAX_DAYS_AFTER_TIP_OFF: f64 = 3.0;

/// The most days that a look into an exposed thief's other payments takes to find a theft; assumed.
const MAX_DAYS_TO_OPEN_BOOKS: f64 = 30.0;

/// Diverted money that nobody has noticed yet.
pub(super) struct UndiscoveredTheft {
    proposal: ProposalId,
    pub discovered_at: Tick,
    is_audited: bool,
}

impl Attack {
    /// Draws the day on which an executed proposal is discovered, if it is a theft. Returns whether
    /// it is one.
    pub(crate) fn hide_theft(
        &mut self,
        run: &Run,
        decisions: &Decisions,
        proposal: ProposalId,
    ) -> bool {
        let at = proposal.idx();
        let is_theft = decisions.proposals.diverted()[at] > Money(0);
        let Some(adversary) = run.in_force.organisation.adversary.as_ref().filter(|_| is_theft)
        else {
            return false;
        };
        let u =
            run.rng.uniform(Purpose::Discovery, decisions.proposals.lineage()[at].0, Key::NONE, 0);
        let days = -math::ln(u) * adversary.discovery.in_days();
        let days =
            if decisions.proposals.told()[at] { days.min(MAX_DAYS_AFTER_TIP_OFF) } else { days };
        let ticks = (days / run.in_force.clock.days_per_tick()).min(f64::from(u32::MAX / 2)) as u32;
        let discovered_at = Tick(run.now.0.saturating_add(ticks + 1));
        self.hidden_thefts.push(UndiscoveredTheft { proposal, discovered_at, is_audited: false });
        true
    }

    /// Audits each hidden theft that no audit has seen. It is discovered today with the probability
    /// `thoroughness` times the diverted share of its cost.
    pub(crate) fn audit_hidden_thefts(
        &mut self,
        run: &Run,
        decisions: &Decisions,
        thoroughness: f64,
    ) {
        for at in 0..self.hidden_thefts.len() {
            let theft = &mut self.hidden_thefts[at];
            if !std::mem::replace(&mut theft.is_audited, true) {
                let proposal = theft.proposal;
                self.examine_payment(run, decisions, proposal, thoroughness, Purpose::Audit, 0);
            }
        }
    }

    /// Examines a payment, and discovers a theft in it today with the probability `thoroughness`
    /// times the diverted share.
    ///
    /// `purpose` and `draw` address the random number.
    pub(crate) fn examine_payment(
        &mut self,
        run: &Run,
        decisions: &Decisions,
        proposal: ProposalId,
        thoroughness: f64,
        purpose: Purpose,
        draw: u32,
    ) {
        let Some(theft) = self.hidden_thefts.iter_mut().find(|theft| theft.proposal == proposal)
        else {
            return;
        };
        let proposals = &decisions.proposals;
        let at = proposal.idx();
        let diverted_share =
            share_of(proposals.diverted()[at].major(), proposals.cost()[at].major()).unwrap_or(0.0);
        if run.rng.uniform(purpose, proposals.lineage()[at].0, Key::NONE, draw.into())
            < thoroughness * diverted_share
        {
            theft.discovered_at = run.now;
        }
    }

    /// Removes and returns the next hidden theft that is discovered today. Exposes its proposer,
    /// whose other payments are then examined.
    pub(crate) fn take_discovered_theft(
        &mut self,
        run: &Run,
        decisions: &Decisions,
    ) -> Option<ProposalId> {
        let at = self.hidden_thefts.iter().position(|theft| theft.discovered_at <= run.now)?;
        let found = self.hidden_thefts.remove(at).proposal;
        let thief = decisions.proposals.proposer()[found.idx()];
        self.track_records.expose(thief);
        self.past_outcomes.last_discovery = Some(run.now);
        self.open_books(run, decisions, thief);
        Some(found)
    }

    /// Examines the hidden thefts of an exposed thief, which may bring their discovery forward. A
    /// theft has one random number for this, so a second look finds nothing new.
    fn open_books(&mut self, run: &Run, decisions: &Decisions, thief: PartyId) {
        let chance = chance_to_find_in_books(run.in_force.organisation.vigilance.reaction.0);
        for theft in &mut self.hidden_thefts {
            let at = theft.proposal.idx();
            if decisions.proposals.proposer()[at] != thief {
                continue;
            }
            let luck =
                run.rng.uniform(Purpose::Books, decisions.proposals.lineage()[at].0, Key::NONE, 0);
            if luck < chance {
                let ticks = luck / chance * MAX_DAYS_TO_OPEN_BOOKS / run.days_per_tick;
                let shows_on = Tick(run.now.0.saturating_add(ticks.ceil() as u32));
                theft.discovered_at = theft.discovered_at.min(shows_on);
            }
        }
    }

    /// Returns whether a party may no longer propose a kind of decision, because it is an exposed
    /// thief.
    pub(crate) fn is_barred(&self, run: &Run, kind: KindId, party: PartyId) -> bool {
        run.in_force.kinds[kind.idx()].admission.bars_thieves && self.is_exposed(party)
    }

    /// Returns how much electors and listeners distrust a member, 0 to 1. A discovered theft is not
    /// forgotten.
    pub(crate) fn distrust_of(&self, run: &Run, members: &Members, party: PartyId) -> f64 {
        let reaction = run.in_force.organisation.vigilance.reaction.0.min(1.0);
        members.table.distrust()[party.idx()].max(if self.is_exposed(party) {
            reaction
        } else {
            0.0
        })
    }

    /// Returns whether anybody still believes what a member says.
    pub(crate) fn is_believed(&self, run: &Run, members: &Members, party: PartyId) -> bool {
        self.distrust_of(run, members, party) < 1.0
    }

    /// Returns the facilitator and the liaison of a body, in that order; `None` for an unfilled
    /// role. A fully distrusted member holds no role.
    pub(crate) fn role_holders(
        &self,
        run: &Run,
        members: &Members,
        body: BodyId,
    ) -> [Option<PartyId>; 2] {
        members.role_holders(run, body, |party| self.is_believed(run, members, party))
    }
}
