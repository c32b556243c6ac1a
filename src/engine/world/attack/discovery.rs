//! Thefts from payment to discovery, and the audits that bring a discovery forward.
//!
#![doc = include_str!("../../description/audits.md")]

use crate::world::{Attack, Decisions, Members, Run};
use folkmoot_base::math;
use folkmoot_base::random::{Key, Purpose};
use folkmoot_base::units::{KindId, Money, PartyId, ProposalId, Tick, share_of};

/// Days after which a theft shows at the latest that somebody has told of.
const MAX_DAYS_AFTER_TIP_OFF: f64 = 3.0;

/// Diverted money that nobody has noticed yet.
pub(super) struct UndiscoveredTheft {
    proposal: ProposalId,
    pub discovered_at: Tick,
    is_audited: bool,
}

impl Attack {
    /// A proposal is carried out. If it is a theft, that will show after a while. Returns whether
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

    /// Examines the thefts that no audit has seen.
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
                self.examine_payment(run, decisions, proposal, thoroughness, (Purpose::Audit, 0));
            }
        }
    }

    /// A theft in this proposal is discovered today with the probability `thoroughness` times its
    /// diverted share.
    ///
    /// * `address`: the purpose and position of the random number.
    pub(crate) fn examine_payment(
        &mut self,
        run: &Run,
        decisions: &Decisions,
        proposal: ProposalId,
        thoroughness: f64,
        address: (Purpose, u32),
    ) {
        let Some(theft) = self.hidden_thefts.iter_mut().find(|theft| theft.proposal == proposal)
        else {
            return;
        };
        let (proposals, at) = (&decisions.proposals, proposal.idx());
        let diverted_share =
            share_of(proposals.diverted()[at].major(), proposals.cost()[at].major()).unwrap_or(0.0);
        if run.rng.uniform(address.0, proposals.lineage()[at].0, Key::NONE, address.1.into())
            < thoroughness * diverted_share
        {
            theft.discovered_at = run.now;
        }
    }

    /// Returns the next theft that shows today. Its proposer is exposed.
    pub(crate) fn take_discovered_theft(
        &mut self,
        run: &Run,
        decisions: &Decisions,
    ) -> Option<ProposalId> {
        let at = self.hidden_thefts.iter().position(|theft| theft.discovered_at <= run.now)?;
        let found = self.hidden_thefts.remove(at).proposal;
        self.track_records.expose(decisions.proposals.proposer()[found.idx()]);
        self.past_outcomes.last_discovery = Some(run.now);
        Some(found)
    }

    /// Whether a party may ask no more, since a theft of its own has come out.
    pub(crate) fn is_barred(&self, run: &Run, kind: KindId, party: PartyId) -> bool {
        run.in_force.kinds[kind.idx()].admission.bars_thieves && self.is_exposed(party)
    }

    /// Returns how much electors distrust a candidate, 0 to 1. A discovered theft is not forgotten.
    pub(crate) fn distrust_of(&self, run: &Run, members: &Members, candidate: PartyId) -> f64 {
        let reaction = run.in_force.organisation.vigilance.reaction.0.min(1.0);
        members.table.distrust()[candidate.idx()].max(if self.is_exposed(candidate) {
            reaction
        } else {
            0.0
        })
    }
}
