//! Disciplinary cases: from a finding, through suspension, to dismissal or clearance. Also the recovery of stolen money.
//!
#![doc = include_str!("../../description/sanctions.md")]

mod suspensions;

use crate::event::{Cause, Event, Outcome, Reason};
use crate::reuse::reusable;
use crate::scenario::{Complaints, Dismissal, Sanctions, Trigger};
use crate::world::World;
use crate::world::attention::readers::Flags;
use crate::world::decisions::motions::{Motion, Stance, Subject};
use folkmoot_base::dice::{Key, Purpose};
use folkmoot_base::units::{GroupId, Money, PartyId, ProposalId, SourceId, Tick, Ticks};
use suspensions::Suspension;

/// Merit of a motion against an insider, and the prior of one against the proposer of a discovered theft; assumed.
const GUILT_MERIT: f64 = 2.0;
/// How much less likely an inquiry is to charge an honest supporter than an insider; assumed.
const HONEST_INQUIRY_DIVISOR: f64 = 10.0;

/// An open case against one member.
#[derive(Clone, Copy)]
struct Case {
    accused: PartyId,
    suspension: Suspension,
    /// The motion to dismiss, while it is undecided.
    motion: Option<ProposalId>,
    /// Whether it was opened over a complaint that is true.
    is_founded: bool,
}

impl Case {
    fn new(accused: PartyId, is_founded: bool) -> Case {
        Case { accused, suspension: Suspension::None, motion: None, is_founded }
    }

    /// Returns whether anything is still to happen in it.
    fn is_open(&self) -> bool {
        self.suspension != Suspension::None || self.motion.is_some()
    }

    /// Returns the motions that it waits for.
    fn motions(&self) -> impl Iterator<Item = ProposalId> + use<> {
        self.motion.into_iter().chain(self.suspension.motion())
    }
}

/// Open cases, and what will open or follow one.
#[derive(Default)]
pub(in crate::world) struct Cases {
    open: Vec<Case>,
    /// What has been found since the last morning: against whom, in which proposal, and how.
    findings: Vec<(PartyId, ProposalId, Cause)>,
    /// Supporters of undiscovered thefts, each with the level of `inquiry` above which it is charged.
    supporters: Vec<(ProposalId, PartyId, f64)>,
    recoveries: Vec<(Tick, ProposalId, Money)>,
    /// Those who were dismissed today over a complaint that is true.
    justly_dismissed: Vec<PartyId>,
    /// The days on which suspensions began, in order.
    suspension_starts: Vec<Tick>,
}

reusable!(Cases: open, findings, supporters, recoveries, justly_dismissed, suspension_starts);

impl Cases {
    pub fn is_charged(&self, party: PartyId) -> bool {
        self.open.iter().any(|case| case.accused == party)
    }

    pub fn is_suspended(&self, party: PartyId) -> bool {
        self.suspended().any(|suspended| suspended == party)
    }

    pub fn suspended(&self) -> impl Iterator<Item = PartyId> + '_ {
        self.open.iter().filter(|case| case.suspension.is_in_force()).map(|case| case.accused)
    }

    /// A member moves to another row with all that is pending against it.
    pub fn transfer(&mut self, from: PartyId, to: PartyId) {
        let accused =
            self.open.iter_mut().map(|case| &mut case.accused).chain(self.findings.iter_mut().map(|finding| &mut finding.0));
        accused
            .chain(self.supporters.iter_mut().map(|supporter| &mut supporter.1))
            .filter(|party| **party == from)
            .for_each(|party| *party = to);
    }

    /// Returns whether a verdict or a recovery is still to come.
    pub fn has_pending(&self) -> bool {
        !(self.open.is_empty() && self.findings.is_empty() && self.recoveries.is_empty())
    }
}

impl World<'_> {
    /// Returns the members who are suspended now.
    pub fn suspended_members(&self) -> impl Iterator<Item = PartyId> + '_ {
        self.cases.suspended().filter(|party| self.parties.active[party.idx()])
    }

    /// Returns whether a member works for the adversary, or has been found to have stolen. Hidden from agents.
    pub fn is_guilty(&self, party: PartyId) -> bool {
        self.parties.bought[party.idx()] || self.adversary.is_exposed(party)
    }

    /// Returns whether a member is not guilty, and its open case or today's dismissal rests on no true complaint. Hidden from agents.
    pub(crate) fn is_innocent(&self, party: PartyId) -> bool {
        let is_founded = self.cases.open.iter().any(|case| case.accused == party && case.is_founded);
        !(self.is_guilty(party) || is_founded || self.cases.justly_dismissed.contains(&party))
    }

    pub(in crate::world) fn n_suspended_in(&self, group: GroupId) -> usize {
        self.suspended_members().filter(|party| self.parties.group[party.idx()] == group).count()
    }

    /// Returns whether nothing is paid for a proposal because its proposer is suspended.
    pub(in crate::world) fn is_payment_suspended(&self, proposal: ProposalId) -> bool {
        self.cases.is_suspended(self.proposals.proposer[proposal.idx()]) && self.proposals.subject[proposal.idx()].is_none()
    }

    /// A theft is paid: notes who could be charged with having supported it. Every insider does.
    pub(in crate::world) fn note_supporters(&mut self, theft: ProposalId) {
        if self.root.all_versions().all(|(.., rules)| rules.organisation.sanctions.is_none()) {
            return;
        }
        let at = theft.idx();
        for party in (0..self.parties.active.len()).map(PartyId::at).filter(|party| *party != self.proposals.proposer[at]) {
            let is_insider = self.parties.bought[party.idx()];
            if is_insider || self.states[self.proposals.slot[at].idx()].readers.has(party, Flags::APPROVED) {
                let draw = self.uniform_draw(party, Purpose::Inquiry, self.proposals.lineage[at].0);
                let level = if is_insider { draw } else { draw * HONEST_INQUIRY_DIVISOR };
                self.cases.supporters.extend((level < 1.0).then_some((theft, party, level)));
            }
        }
    }

    /// A theft has been discovered this morning.
    pub(in crate::world) fn report_discovery(&mut self, theft: ProposalId) {
        let thief = self.proposals.proposer[theft.idx()];
        self.note_cause_for_removal(thief);
        let Some(sanctions) = &self.scenario.organisation.sanctions else { return };
        if let Some(recovery) = sanctions.recover {
            let amount = Money(recovery.share.floor_of(self.proposals.stolen[theft.idx()].0));
            let due = self.now + recovery.takes.ticks(self.scenario.clock);
            self.cases.recoveries.extend((amount > Money(0)).then_some((due, theft, amount)));
        }
        let is_trigger = sanctions.on.contains(&Trigger::Discovery);
        let opens_case = is_trigger && self.parties.active[thief.idx()] && !self.cases.is_charged(thief);
        let Cases { findings, supporters, .. } = &mut self.cases;
        findings.extend(is_trigger.then_some((thief, theft, Cause::Discovery)));
        let supporters = supporters.extract_if(.., |(supported, ..)| *supported == theft);
        let charged = supporters.filter(|(.., level)| opens_case && *level < sanctions.inquiry.value());
        findings.extend(charged.map(|(_, party, _)| (party, theft, Cause::Inquiry)));
    }

    /// A proposal has been stopped, and somebody named self-dealing.
    pub(in crate::world) fn report_accusation(&mut self, proposal: ProposalId) {
        let is_trigger =
            self.scenario.organisation.sanctions.as_ref().is_some_and(|rules| rules.on.contains(&Trigger::Accusation));
        if is_trigger {
            self.cases.findings.push((self.proposals.proposer[proposal.idx()], proposal, Cause::Accusation));
        }
    }

    /// The morning, after all discoveries: suspensions run out, findings open cases, and recovered money arrives.
    pub(crate) fn update_cases(&mut self) {
        self.cases.justly_dismissed.clear();
        let takes_complaints = self.scenario.organisation.sanctions.as_ref().is_some_and(|rules| rules.complaints.is_some());
        if !self.cases.has_pending() && !takes_complaints {
            return;
        }
        let mut have_seats_changed = self.end_suspensions();
        if let Some(sanctions) = &self.scenario.organisation.sanctions {
            have_seats_changed |= self.open_cases(sanctions);
        }
        self.cases.findings.clear();
        self.cases.open.retain(Case::is_open);
        if have_seats_changed {
            self.update_seats(self.now);
        }
        let World { cases, treasury, events, now, .. } = self;
        for (_, theft, amount) in cases.recoveries.extract_if(.., |(due, ..)| due <= now) {
            treasury.recover(amount);
            events.push(Event::Recovered(theft, amount));
        }
    }

    /// The evening: carries out the verdicts of the day, and closes the cases of those who have left.
    pub(in crate::world) fn apply_verdicts(&mut self) {
        let verdict = |world: &Self, case: &Case| case.motion.and_then(|motion| world.proposals.outcome[motion.idx()]);
        let is_over = |world: &Self, case: &Case| verdict(world, case).is_some() || !world.parties.active[case.accused.idx()];
        while let Some(at) = self.cases.open.iter().position(|case| is_over(self, case)) {
            let case = self.cases.open.remove(at);
            let is_member = self.parties.active[case.accused.idx()];
            if is_member && verdict(self, &case) == Some(Outcome::Executed) {
                self.dismiss(case);
            } else if is_member {
                self.events.push(Event::Cleared(case.accused));
                self.events.extend(case.suspension.is_in_force().then_some(Event::Reinstated(case.accused)));
            }
            case.motions().for_each(|motion| self.void_proposals(|_, proposal| proposal == motion));
            self.update_seats(self.now + Ticks(1));
        }
        self.settle_suspension_motions();
        self.apply_removals();
        self.apply_confirmations();
    }

    /// Opens a case for each member with a finding and none open, and takes the first steps. Returns whether seats may have changed.
    fn open_cases(&mut self, sanctions: &Sanctions) -> bool {
        let (n_before, mut findings) = (self.cases.open.len(), std::mem::take(&mut self.cases.findings));
        findings.sort_unstable_by_key(|(party, proposal, cause)| (*party, *cause, *proposal));
        for (accused, proposal, cause) in findings.drain(..).filter(|(party, ..)| self.parties.active[party.idx()]) {
            match self.cases.open.iter().find(|case| case.accused == accused) {
                None => {
                    self.cases.open.push(Case::new(accused, false));
                    self.events.push(Event::Charged(accused, proposal, cause));
                }
                Some(case) if cause == Cause::Discovery => {
                    for motion in case.motions() {
                        let motion = self.states[self.proposals.slot[motion.idx()].idx()].motion.iter_mut();
                        motion.for_each(|motion| motion.prior = favouring(motion.subject, GUILT_MERIT));
                    }
                }
                Some(_) => {}
            }
        }
        self.cases.findings = findings;
        sanctions.complaints.into_iter().for_each(|rule| self.open_cases_on_complaints(rule));
        let new_cases = n_before..self.cases.open.len();
        for at in new_cases.clone() {
            if sanctions.dismiss == Some(Dismissal::AtOnce) {
                self.dismiss(self.cases.open[at]);
            } else if sanctions.suspend.is_some() && sanctions.suspension.proposed.is_none() {
                self.cases.open[at].suspension = Suspension::Due;
            }
        }
        // All are suspended before any motion is brought, so that none of them brings one.
        let has_suspended = self.begin_due_suspensions(sanctions);
        for at in new_cases.clone().filter(|_| sanctions.dismiss != Some(Dismissal::AtOnce)) {
            let case = self.cases.open[at];
            self.withdraw_from_open_stages(case.accused, |state| {
                state.motion.is_some_and(|motion| motion.subject.case_against().is_some())
            });
            if let Some(motion) =
                sanctions.suspension.proposed.and_then(|source| self.move_in_case(case, source, Subject::Suspension))
            {
                self.cases.open[at].suspension = Suspension::Proposed(motion);
            }
            if let Some(Dismissal::Proposed(source)) = sanctions.dismiss {
                self.cases.open[at].motion = self.move_in_case(case, source, Subject::Dismissal);
            }
        }
        has_suspended || !new_cases.is_empty()
    }

    /// Brings a motion about the accused; `None` if nobody is left to bring it.
    fn move_in_case(&mut self, case: Case, source: SourceId, subject: fn(PartyId) -> Subject) -> Option<ProposalId> {
        self.submit_motion(source, self.motion_against(case.accused, subject(case.accused), case.is_founded))
    }

    fn open_cases_on_complaints(&mut self, rule: Complaints) {
        for accused in (0..self.parties.active.len()).map(PartyId::at) {
            if self.parties.active[accused.idx()]
                && let Some(is_founded) = self.draw_complaint(accused, rule, Key::NONE)
                && !self.cases.is_charged(accused)
            {
                self.cases.open.push(Case::new(accused, is_founded));
                self.events.push(Event::Complaint(accused, None));
            }
        }
    }

    /// * `is_founded`: whether the motion follows a complaint that is true.
    pub(super) fn motion_against(&self, accused: PartyId, subject: Subject, is_founded: bool) -> Motion {
        let is_guilty = self.is_guilty(accused);
        let want_sanction = !is_guilty && self.adversary.accuses();
        Motion {
            subject,
            merit: favouring(subject, if is_guilty || is_founded { GUILT_MERIT } else { -GUILT_MERIT }),
            prior: if self.adversary.is_exposed(accused) { favouring(subject, GUILT_MERIT) } else { 0.0 },
            insiders: if want_sanction == matches!(subject, Subject::Reinstatement(_)) {
                Stance::Oppose
            } else {
                Stance::Support
            },
        }
    }

    fn dismiss(&mut self, Case { accused: party, is_founded, .. }: Case) {
        self.cases.justly_dismissed.extend(is_founded.then_some(party));
        if self.parties.bought[party.idx()] {
            self.charge_for_dismissal();
        }
        self.leave_at_once(party, Reason::Dismissed);
        let is_own = |world: &Self, proposal: ProposalId| {
            world.proposals.proposer[proposal.idx()] == party && world.proposals.subject[proposal.idx()].is_none()
        };
        self.void_proposals(is_own);
        self.cancel_instalments(is_own);
    }
}

/// Returns what a reason for a sanction says in favour of a motion, in units of merit.
fn favouring(subject: Subject, reason: f64) -> f64 {
    if matches!(subject, Subject::Reinstatement(_)) { -reason } else { reason }
}
