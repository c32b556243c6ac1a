//! Thefts are suspected, reported and discovered, and cost trust.

use crate::behaviour;
use crate::event::Event;
use crate::world::attitudes::vigilance::Passed;
use crate::world::{Slot, World};
use folkmoot_base::units::{Money, PartyId, ProposalId};

impl World<'_> {
    /// Pays for a due audit and examines the hidden thefts. Where meetings order audits, it waits
    /// for that order. Skips an audit that the free pool cannot pay for, or that is free and can
    /// find nothing.
    pub(super) fn hold_due_audit(&mut self) {
        let Some(audit) = self.run.in_force.organisation.audit else { return };
        let now = self.run.now.0;
        let is_due =
            now > 0 && now.is_multiple_of(audit.every.ticks(self.run.in_force.clock).0.max(1));
        if !self.attention.take_audit_order(&self.run, is_due) {
            return;
        }
        let thoroughness = audit.share.value() * audit.finds.value();
        let is_nominal = thoroughness <= 0.0 && audit.cost == Money(0);
        if is_nominal || !self.finance.treasury.try_pay_for_audit(audit.cost) {
            return;
        }
        self.events.push(Event::Audited(audit.cost));
        self.attack.audit_hidden_thefts(&self.run, &self.decisions, thoroughness);
    }

    /// Exposes the thefts that are discovered today: cancels their instalments, lets members react,
    /// and reports them for sanctions.
    pub(super) fn discover_due_thefts(&mut self) {
        while let Some(found) = self.attack.take_discovered_theft(&self.run, &self.decisions) {
            self.decisions.proposals.mark_suspected(found, true);
            self.events.push(Event::Discovered(found));
            self.cancel_instalments(|_, proposal| proposal == found);
            self.react_to_found_theft(found);
            self.members.report_discovery(&self.run, &self.decisions, found);
        }
    }

    /// Raises others' distrust of a party, and the doubt about its open proposals, so that silent
    /// readers look at them again. `by` is the strength of the rise, capped at 1.
    pub(super) fn reduce_trust(&mut self, party: PartyId, by: f64) {
        let by = by.min(1.0);
        self.attitudes.raise_distrust(&mut self.members, party, by);
        if by > 0.0 {
            self.decisions.doubt_proposals_of(party, by);
        }
    }

    /// Applies the members' reaction to a discovered theft. The proposer loses trust, and all but
    /// the insiders lose satisfaction for what was taken, less what they had feared already.
    fn react_to_found_theft(&mut self, proposal: ProposalId) {
        let law = &self.run.in_force.organisation.vigilance;
        let taken = self.decisions.diverted_treasury_share(proposal.idx());
        let thief = self.decisions.proposals.proposer()[proposal.idx()];
        let severity = behaviour::trust::severity_of_theft(taken, law.materiality.value());
        self.reduce_trust(thief, law.reaction.0 * severity);
        self.attack.await_answer(&self.run, proposal, thief, severity);
        let felt = behaviour::satisfaction::loss_from_theft(
            law.reaction.0,
            self.run.in_force.value.diversion_loss.0,
            taken,
        );
        self.attitudes.feel_theft(&mut self.members, proposal, felt);
        self.bodies
            .hold_to_account(&self.run, &self.decisions, proposal, &|approval, _| approval - felt);
    }

    /// Spreads a party's warning that a proposal would divert money. The first warning raises the
    /// proposal's salience and the readers' doubt; later warnings do nothing.
    pub(super) fn spread_theft_warning(&mut self, party: PartyId, slot: Slot) {
        let proposal = self.decisions.states[slot.idx()].proposal;
        if self.decisions.proposals.note_warning(proposal) {
            self.events.push(Event::Warned(party, proposal));
            self.attention.raise_salience(&self.run, &self.bodies, &mut self.decisions, slot);
        }
    }

    /// Lets a body's members hear that it has passed a proposal, so that they can warn of a theft.
    /// Does nothing if `vigilance.candour` is 0.
    pub(super) fn announce_passed_proposal(&mut self, passed: Passed) {
        if self.run.in_force.organisation.vigilance.candour.num > 0 {
            self.attitudes.concerns.note_passed(passed);
        }
    }

    /// Forgets the passed proposals, once their readers have had the chance to warn.
    pub(crate) fn forget_passed_proposals(&mut self) {
        self.attitudes.concerns.forget_passed();
    }

    /// Lets the members who missed a meeting read in its minutes that a proposal has passed its
    /// last stage there, so that they too can warn of a theft. What goes on to a further stage is
    /// read there, at each member's usual pace.
    pub(super) fn publish_minutes(&mut self, slot: Slot) {
        if let Some(body) = self.decisions.states[slot.idx()].audience
            && self.run.in_force.organisation.vigilance.candour.num > 0
        {
            self.attention.read_minutes(
                &self.run,
                &self.members,
                &self.bodies,
                &mut self.events,
                &mut self.decisions,
                slot,
                body,
            );
        }
    }
}
