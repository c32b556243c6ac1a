//! Checks who acts and counts in a stage, and that a body which can decide does.

use super::books::{Books, Roll};
use super::report::{Promise, Report};
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::weight::Measure;
use folkmoot_base::rules::{Asks, Council, Ending, Mechanism, Stage};
use folkmoot_base::units::{BodyId, PartyId, ProposalId, StageId};
use folkmoot_engine::event::{Ballot, Event};
use folkmoot_engine::scenario::{Length, Scenario};
use folkmoot_engine::world::{Closing, Subject};
use std::collections::{BTreeMap, BTreeSet};

/// Meetings that may pass over a proposal: a special or reconvened one takes up only the business
/// for which it was called.
const MEETINGS_OF_GRACE: u32 = 2;

/// A stage in which a body is asked.
struct OpenStage<'s> {
    stage: &'s Stage,
    body: BodyId,
    opened: u32,
    /// Who held a seat at the opening.
    on_record: Roll,
    /// Who has been accused since then.
    accused: BTreeSet<PartyId>,
    ballots: BTreeMap<PartyId, Ballot>,
    objectors: BTreeSet<PartyId>,
    deputies: BTreeSet<PartyId>,
    was_tabled: bool,
    n_passed_over: u32,
    n_days_concluded: u32,
}

pub struct Stages<'s> {
    open: BTreeMap<ProposalId, OpenStage<'s>>,
    /// The longest notice of business that the scenario names anywhere.
    longest_notice: u32,
    /// Of each body's last meeting.
    meetings: BTreeMap<BodyId, Meeting>,
    /// Of the meeting that is about to begin.
    n_represented: u32,
}

#[derive(Clone, Copy, Default)]
struct Meeting {
    n_present: u32,
    n_represented: u32,
    is_quorate: bool,
}

fn council(stage: &Stage) -> Option<&Council> {
    if let Mechanism::Council(rule) = &stage.mechanism { Some(rule) } else { None }
}

impl OpenStage<'_> {
    /// Approvals, consent, meetings and office holders have no record date, unless an unelected
    /// body votes by tokens.
    fn has_record_date(&self, books: &Books) -> bool {
        let body = &books.rules.bodies[self.body.idx()];
        match self.stage.mechanism {
            Mechanism::Council(_) | Mechanism::Consent(_) | Mechanism::Executive(_) => false,
            Mechanism::Dispute(_) | Mechanism::Jury(_) => true,
            _ if body.elected.is_some() => false,
            _ => {
                let is_by_tokens = self.stage.mechanism.weighting().basis.reads(Measure::Tokens);
                is_by_tokens || !self.stage.at_meeting && body.eligibility.among.is_empty()
            }
        }
    }

    /// Returns whether a party is in office, or a deputy who was called in and is still one.
    fn has_seat(&self, books: &Books, party: PartyId) -> bool {
        let deputy = books.rules.bodies[self.body.idx()]
            .eligibility
            .deputy
            .filter(|_| self.deputies.contains(&party));
        books.sits(party, deputy.unwrap_or(self.body))
    }

    fn is_on_record(&self, books: &Books, party: PartyId) -> bool {
        self.on_record.contains(&party)
            && books.belongs(party, self.body)
            && !books.suspended.contains(&party)
    }

    /// Returns whether all who sit are asked, and not a panel or the first of them.
    fn asks_all(&self, books: &Books) -> bool {
        books.rules.bodies[self.body.idx()].drawn.is_none()
            && self.deputies.is_empty()
            && !matches!(self.stage.mechanism, Mechanism::Executive(_) | Mechanism::Jury(_))
    }

    fn keeps_approvals(&self) -> bool {
        council(self.stage).is_some_and(|rule| rule.keeps_approvals)
    }

    fn counts(&self, books: &Books, roll: &Roll, party: PartyId, ballot: Ballot) -> bool {
        let is_kept =
            self.has_record_date(books) || self.keeps_approvals() && ballot == Ballot::Yes;
        is_kept
            || roll.contains(&party)
            || self.deputies.contains(&party) && self.has_seat(books, party)
    }

    fn n_ballots(&self, books: &Books, roll: &Roll, is_counted: impl Fn(Ballot) -> bool) -> u32 {
        self.ballots
            .iter()
            .filter(|(party, ballot)| {
                is_counted(**ballot) && self.counts(books, roll, **party, **ballot)
            })
            .count() as u32
    }

    fn must_stand_aside(&self, books: &Books, proposal: ProposalId, party: PartyId) -> bool {
        let facts = books.proposals[&proposal];
        let is_concerned = match facts.subject {
            Some(
                Subject::Dismissal(accused)
                | Subject::Suspension(accused)
                | Subject::Reinstatement(accused)
                | Subject::Removal(accused, _)
                | Subject::Appointment(accused, _),
            ) => party == accused,
            Some(_) => false,
            None => self.stage.recuses_proposer && party == facts.proposer,
        };
        is_concerned || self.stage.recused_groups.contains(&books.group_of(party))
    }

    /// Includes those of whom the events do not tell: beneficiaries, and others who are accused.
    fn may_stand_aside(&self, books: &Books, proposal: ProposalId, party: PartyId) -> bool {
        let gains = books.rules.groups[books.group_of(party).idx()].own_benefit > 0.0;
        let subject = books.proposals[&proposal].subject;
        let is_case = matches!(
            subject,
            Some(Subject::Dismissal(_) | Subject::Suspension(_) | Subject::Reinstatement(_))
        );
        let is_fixed = self.has_record_date(books) || self.stage.mechanism.clock().is_some();
        self.must_stand_aside(books, proposal, party)
            || self.stage.recuses_beneficiaries && gains
            || is_case
                && (books.accused.contains(&party) || is_fixed && self.accused.contains(&party))
    }

    /// Returns whether a meeting has the quorum for this stage; `None` if the events do not tell.
    fn has_quorum(&self, books: &Books, meeting: Meeting) -> Option<bool> {
        let Some(quorum) = self.stage.own_quorum() else { return Some(meeting.is_quorate) };
        let n_present = meeting.n_present + meeting.n_represented;
        super::meetings::is_met(quorum, n_present, books.sitting(self.body).len())
    }

    /// Returns the number of those in office who may have no say left.
    fn n_silenced(&self, books: &Books, proposal: ProposalId) -> u32 {
        let has_spoken =
            |party: &PartyId| self.ballots.contains_key(party) || self.objectors.contains(party);
        let has_spoken = |party: &PartyId| {
            has_spoken(party) || self.has_record_date(books) && !self.is_on_record(books, *party)
        };
        books
            .sitting(self.body)
            .iter()
            .filter(|p| has_spoken(p) || self.may_stand_aside(books, proposal, **p))
            .count() as u32
    }
}

impl<'s> Stages<'s> {
    pub fn new(scenario: &Scenario) -> Stages<'s> {
        let after_key = scenario
            .resolved
            .split("notice")
            .skip(1)
            .filter_map(|rest| rest.trim_start_matches('"').strip_prefix(" = \""));
        let notices = after_key.filter_map(|rest| Length::parse(rest.split('"').next()?));
        let longest_notice =
            notices.map(|length| length.ticks(scenario.clock).0).max().unwrap_or(0);
        Stages {
            open: BTreeMap::new(),
            longest_notice,
            meetings: BTreeMap::new(),
            n_represented: 0,
        }
    }

    /// * `later`: the events that follow on the same day.
    pub fn check(
        &mut self,
        books: &Books<'s>,
        event: &Event,
        later: &[Event],
        report: &mut Report,
    ) {
        match *event {
            Event::StageOpened(proposal, stage) => self.open_stage(books, proposal, stage),
            Event::Restarted(proposal) | Event::Decided(proposal, _) => {
                _ = self.open.remove(&proposal)
            }
            Event::Voted(party, proposal, ballot) => {
                self.check_act(books, party, proposal, report)
                    .map(|open| open.ballots.insert(party, ballot));
            }
            Event::Objected(party, proposal, _) => {
                self.check_act(books, party, proposal, report)
                    .map(|open| open.objectors.insert(party));
            }
            // A consent round counts an objection that is struck as consent.
            Event::Judged(party, proposal, false, _) => {
                let consent = self
                    .open
                    .get_mut(&proposal)
                    .filter(|open| open.stage.mechanism.asks() == Asks::Consent);
                consent.map(|open| open.ballots.insert(party, Ballot::Yes));
            }
            Event::Drawn(party, proposal) | Event::Marked(party, proposal, _) => {
                _ = self.check_act(books, party, proposal, report)
            }
            Event::BallotLapsed(party, proposal) => {
                let Some(open) = self.open.get_mut(&proposal) else { return };
                let ballot = open.ballots.remove(&party).unwrap_or(Ballot::No);
                let is_due = !open.counts(books, books.sitting(open.body), party, ballot);
                open.objectors.remove(&party);
                report.check(Promise::CountsWithSeat, is_due, || {
                    format!("{event:?}, although it counts")
                });
            }
            Event::Deputised(party, proposal) => {
                let Some(open) = self.open.get_mut(&proposal) else { return };
                let n_asked = if matches!(open.stage.mechanism, Mechanism::Executive(_)) {
                    1
                } else {
                    usize::MAX
                };
                let mut asked = books.sitting(open.body).iter().take(n_asked);
                let is_needed = asked.all(|holder| open.may_stand_aside(books, proposal, *holder));
                open.deputies.insert(party);
                report.check(
                    Promise::ActsWithSeat,
                    is_needed && open.has_seat(books, party),
                    || format!("{event:?}"),
                );
            }
            Event::Suspended(party)
            | Event::BecameInactive(party, ..)
            | Event::Removed(party, _) => {
                let is_hit = |open: &&mut OpenStage| !matches!(*event, Event::BecameInactive(_, body, _) | Event::Removed(_, body) if body != open.body);
                let silent = self
                    .open
                    .values_mut()
                    .filter(is_hit)
                    .filter(|open| !open.ballots.contains_key(&party));
                silent.for_each(|open| _ = open.on_record.remove(&party));
            }
            Event::Charged(party, ..) | Event::Complaint(party, None) => {
                self.open.values_mut().for_each(|open| _ = open.accused.insert(party))
            }
            Event::Represented(_, n) => self.n_represented = n,
            Event::Met(body, n_present, is_quorate) => {
                let n_represented = std::mem::take(&mut self.n_represented);
                self.meetings.insert(body, Meeting { n_present, n_represented, is_quorate });
                let n_sitting = books.sitting(body).len() as u32;
                report.check(Promise::MeetingInOffice, n_present <= n_sitting, || {
                    format!("{event:?} of {n_sitting} in office")
                });
                if is_quorate {
                    self.check_agenda(books, body, later, report);
                }
            }
            Event::Tabled(_, proposal, n_with_voting_power) => {
                self.check_voting_power(books, proposal, n_with_voting_power, report)
            }
            _ => {}
        }
    }

    fn open_stage(&mut self, books: &Books<'s>, proposal: ProposalId, stage: StageId) {
        let source = books.source_of(proposal);
        let stage = &books.root.version(books.proposals[&proposal].version).kinds
            [source.kind.idx()]
        .route[stage.idx()];
        let body = match stage.decider {
            Decider::Body(body) => body,
            Decider::OwnCell => source.own_body,
            Decider::Nobody => return,
        };
        let open = OpenStage {
            stage,
            body,
            opened: books.today,
            on_record: books.sitting(body).clone(),
            accused: books.accused.clone(),
            ballots: BTreeMap::new(),
            objectors: BTreeSet::new(),
            deputies: BTreeSet::new(),
            was_tabled: false,
            n_passed_over: 0,
            n_days_concluded: 0,
        };
        if !matches!(stage.mechanism, Mechanism::Timelock(_)) {
            self.open.insert(proposal, open);
        }
    }

    fn check_act(
        &mut self,
        books: &Books,
        party: PartyId,
        id: ProposalId,
        report: &mut Report,
    ) -> Option<&mut OpenStage<'s>> {
        let Some(open) = self.open.get_mut(&id) else {
            report.check(Promise::ActsWithSeat, false, || {
                format!("{party:?} acts on {id:?}, which is before nobody")
            });
            return None;
        };
        let detail =
            || format!("{party:?} acts on {id:?} in `{}` of {:?}", open.stage.name, open.body);
        if open.has_record_date(books) {
            let is_entitled = open.is_on_record(books, party) || open.deputies.contains(&party);
            report.check(Promise::ActsByRecordDate, is_entitled, detail);
        } else {
            report.check(Promise::ActsWithSeat, open.has_seat(books, party), detail);
        }
        if open.stage.recuses_proposer
            || !open.stage.recused_groups.is_empty()
            || books.proposals[&id].subject.is_some()
        {
            report.check(Promise::StandsAside, !open.must_stand_aside(books, id, party), detail);
        }
        Some(open)
    }

    /// A meeting with a quorum and a free slot takes up what waits, if anybody present has a say in
    /// it.
    fn check_agenda(&mut self, books: &Books, body: BodyId, later: &[Event], report: &mut Report) {
        let held = self.meetings[&body];
        let meeting = || later.iter().take_while(|event| !matches!(event, Event::Met(..)));
        let n_items = meeting()
            .filter(|event| matches!(event, Event::Tabled(..) | Event::Judged(..)))
            .count() as u32;
        let is_full = books.rules.bodies[body.idx()]
            .meets
            .as_ref()
            .and_then(|meets| meets.slots)
            .is_some_and(|slots| n_items >= slots);
        for (id, open) in
            self.open.iter_mut().filter(|(_, open)| open.body == body && open.stage.at_meeting)
        {
            let is_due =
                open.opened + self.longest_notice <= books.today && !is_full && !open.was_tabled;
            let n_sitting = || books.sitting(body).len() as u32;
            let n_needed = || {
                if open.asks_all(books) {
                    open.n_silenced(books, *id) + 1
                } else {
                    n_sitting().max(1)
                }
            };
            let has_decider = || open.asks_all(books) || open.n_silenced(books, *id) == 0;
            if is_due
                && open.has_quorum(books, held) == Some(true)
                && held.n_present >= n_needed()
                && has_decider()
            {
                open.n_passed_over += u32::from(
                    !meeting()
                        .any(|event| matches!(event, Event::Tabled(_, item, _) if item == id)),
                );
                let is_kept = open.n_passed_over != MEETINGS_OF_GRACE + 1;
                report.check(Promise::BusinessTakenUp, is_kept, || {
                    format!("{id:?} waits for {body:?} since {}", open.opened)
                });
            }
        }
    }

    fn check_voting_power(
        &mut self,
        books: &Books,
        id: ProposalId,
        n_with_voting_power: u32,
        report: &mut Report,
    ) {
        let Some(open) = self.open.get_mut(&id) else { return };
        let held = self.meetings.get(&open.body).copied().unwrap_or_default();
        let has_quorum = open.has_quorum(books, held) != Some(false);
        report.check(Promise::MeetingInOffice, has_quorum, || {
            format!("{id:?} is taken up by only {}", held.n_present)
        });
        // Silence in an objection window leaves no event, so only the first meeting is known in
        // full.
        let is_known = !std::mem::replace(&mut open.was_tabled, true)
            || open.stage.mechanism.asks() == Asks::Ballot;
        if is_known && open.asks_all(books) {
            let is_kept = n_with_voting_power + open.n_silenced(books, id) >= held.n_present;
            report.check(Promise::MeetingInOffice, is_kept, || {
                format!("{n_with_voting_power} of {} have a say in {id:?}", held.n_present)
            });
        }
    }

    /// A stage has ended with this tally.
    pub fn check_tally(
        &mut self,
        books: &Books,
        tally: &Closing,
        ending: Ending,
        report: &mut Report,
    ) {
        let Some(open) = self.open.remove(&tally.proposal) else { return };
        let detail =
            || format!("{tally:?} after {:?} in {:?}", open.ballots, books.sitting(open.body));
        // A period that has run out belongs to those who were in office on its last day.
        let last_day = open
            .stage
            .mechanism
            .clock()
            .map(|period| (open.opened + period.0).min(books.today).saturating_sub(1));
        let rolls = || books.rolls_since(open.body, last_day.unwrap_or(u32::MAX));
        let n_yes = |roll: &Roll| open.n_ballots(books, roll, |ballot| ballot == Ballot::Yes);
        let n_cast = |roll: &Roll| open.n_ballots(books, roll, |_| true);
        let n_counted = tally.count.yes.seats + tally.count.no.seats + tally.count.abstain.seats;
        if matches!(&open.stage.mechanism, Mechanism::Vote(rule) if rule.delegation.is_some()) {
            let is_silent = |p: &&PartyId| {
                !open.ballots.contains_key(p) && !open.must_stand_aside(books, tally.proposal, **p)
            };
            let is_entitled =
                |party: &&PartyId| !open.has_record_date(books) || open.on_record.contains(party);
            let n_silent = |roll: &Roll| {
                roll.union(&open.deputies).filter(is_silent).filter(is_entitled).count() as u32
            };
            report.check(
                Promise::DelegatesWithSeat,
                rolls().any(|roll| n_counted <= n_cast(roll) + n_silent(roll)),
                detail,
            );
        } else if matches!(open.stage.mechanism.asks(), Asks::Ballot | Asks::Consent) {
            let is_kept = rolls()
                .any(|roll| tally.count.yes.seats <= n_yes(roll) && n_counted <= n_cast(roll));
            report.check(Promise::CountsWithSeat, is_kept, detail);
        }
        if let Some(rule) = council(open.stage).filter(|_| ending == Ending::Pass) {
            let n_yes = u64::from(n_yes(books.sitting(open.body)));
            let n_entitled = u64::from(tally.electorate.seats);
            let has_share = rule
                .or_share
                .is_some_and(|share| n_yes > 0 && n_yes * share.den >= n_entitled * share.num);
            report.check(
                Promise::EnoughApprovals,
                has_share || n_yes >= (rule.approvals * rule.committees.unwrap_or(1)).into(),
                detail,
            );
        }
        if !open.has_record_date(books) && open.asks_all(books) && !open.keeps_approvals() {
            let n_certain = |roll: &Roll| {
                roll.iter().filter(|p| !open.may_stand_aside(books, tally.proposal, **p)).count()
            };
            let n_entitled = tally.electorate.seats as usize;
            let is_kept = rolls().any(|roll| n_entitled >= n_certain(roll))
                && rolls().any(|roll| n_entitled <= roll.len());
            report.check(Promise::ElectorateInOffice, is_kept, detail);
        }
    }

    /// The evening: a council that had its answer yesterday evening has given it.
    pub fn end_day(&mut self, books: &Books, report: &mut Report) {
        for (id, open) in &mut self.open {
            let Some(rule) = council(open.stage).filter(|_| open.asks_all(books)) else { continue };
            let wait = rule.not_before.max(rule.veto_for).map_or(0, |wait| wait.0);
            let sitting = books.sitting(open.body);
            let is_approved = rule.committees.is_none()
                && open.n_ballots(books, sitting, |ballot| ballot == Ballot::Yes) >= rule.approvals;
            let have_all_spoken =
                !sitting.is_empty() && sitting.iter().all(|party| open.ballots.contains_key(party));
            let has_answer = (is_approved || have_all_spoken)
                && !open.ballots.is_empty()
                && books.today >= open.opened + wait;
            open.n_days_concluded = if has_answer { open.n_days_concluded + 1 } else { 0 };
            report.check(Promise::CouncilConcludes, open.n_days_concluded != 2, || {
                format!("{id:?} has {:?}", open.ballots)
            });
        }
    }
}
