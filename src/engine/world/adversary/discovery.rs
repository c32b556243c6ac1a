//! Thefts from payment to discovery, and the audits that bring a discovery forward.
//!
#![doc = include_str!("../../description/audits.md")]

use crate::event::Event;
use crate::world::World;
use folkmoot_base::dice::{Key, Purpose};
use folkmoot_base::math;
use folkmoot_base::units::{Money, ProposalId, Tick, share_of};

/// Days after which a theft shows at the latest that somebody has told of.
const MAX_DAYS_AFTER_TIP_OFF: f64 = 3.0;

/// Diverted money that nobody has noticed yet.
pub(super) struct UndiscoveredTheft {
    proposal: ProposalId,
    pub discovered_at: Tick,
    is_audited: bool,
}

impl World<'_> {
    /// A proposal is carried out. If it is a theft, that will show after a while.
    pub(in crate::world) fn hide_theft(&mut self, proposal: ProposalId) {
        let at = proposal.idx();
        let is_theft = self.proposals.diverted[at] > Money(0);
        let Some(adversary) = self.scenario.organisation.adversary.as_ref().filter(|_| is_theft) else { return };
        let u = self.rng.uniform(Purpose::Discovery, self.proposals.lineage[at].0, Key::NONE, 0);
        let days = -math::ln(u) * adversary.discovery.in_days();
        let days = if self.proposals.told[at] { days.min(MAX_DAYS_AFTER_TIP_OFF) } else { days };
        let ticks = (days / self.scenario.clock.days_per_tick()).min(f64::from(u32::MAX / 2)) as u32;
        let discovered_at = Tick(self.now.0.saturating_add(ticks + 1));
        self.adversary.hidden_thefts.push(UndiscoveredTheft { proposal, discovered_at, is_audited: false });
        self.note_supporters(proposal);
    }

    /// Holds the audit that is due, if there is money for it.
    pub(crate) fn hold_due_audit(&mut self) {
        let Some(audit) = self.scenario.organisation.audit else { return };
        if !self.take_audit_order(self.now.0 > 0 && self.is_due(audit.every)) {
            return;
        }
        let thoroughness = audit.share.value() * audit.finds.value();
        let is_nominal = thoroughness <= 0.0 && audit.cost == Money(0);
        if is_nominal || !self.treasury.try_pay_for_audit(audit.cost) {
            return;
        }
        self.events.push(Event::Audited(audit.cost));
        for at in 0..self.adversary.hidden_thefts.len() {
            let theft = &mut self.adversary.hidden_thefts[at];
            if !std::mem::replace(&mut theft.is_audited, true) {
                let proposal = theft.proposal;
                self.examine_payment(proposal, thoroughness, (Purpose::Audit, 0));
            }
        }
    }

    /// A theft in this proposal is discovered today with the probability `thoroughness` times its diverted share.
    ///
    /// * `address`: the purpose and position of the random number.
    pub(in crate::world) fn examine_payment(&mut self, proposal: ProposalId, thoroughness: f64, address: (Purpose, u32)) {
        let Some(theft) = self.adversary.hidden_thefts.iter_mut().find(|theft| theft.proposal == proposal) else { return };
        let (table, at) = (&self.proposals, proposal.idx());
        let diverted_share = share_of(table.diverted[at].major(), table.cost[at].major()).unwrap_or(0.0);
        if self.rng.uniform(address.0, table.lineage[at].0, Key::NONE, address.1.into()) < thoroughness * diverted_share {
            theft.discovered_at = self.now;
        }
    }

    /// What shows today.
    pub(crate) fn discover_due_thefts(&mut self) {
        while let Some(at) = self.adversary.hidden_thefts.iter().position(|secret| secret.discovered_at <= self.now) {
            let found = self.adversary.hidden_thefts.remove(at).proposal;
            self.adversary.track_records.expose(self.proposals.proposer[found.idx()]);
            self.adversary.past_outcomes.last_discovery = Some(self.now);
            self.proposals.suspected[found.idx()] = true;
            self.events.push(Event::Discovered(found));
            self.cancel_instalments(|_, proposal| proposal == found);
            self.react_to_found_theft(found);
            self.report_discovery(found);
        }
    }
}
