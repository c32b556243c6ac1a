//! One sentence for everything that can happen, without its full stop. `it` is the proposal that
//! the sentence is about.
//!
//! # Why
//! There is no arm for "anything else": whoever adds an event is told by the compiler that it needs
//! a sentence.

use super::change_sentences::describe_reading;
use super::control_sentences::describe_charge;
use super::event_grouping::Moment;
use super::meeting_sentences::{describe_agenda_item, describe_meeting, describe_ruling};
use super::scene::Scene;
use super::stage_outcome;
use super::stage_tally::Tally;
use crate::change_conditions::the_group;
use crate::words::{self, count, counted, few};
use folkmoot_base::format::{distinct, list};
use folkmoot_base::rules::{Asks, Ending, Stage};
use folkmoot_base::units::{CellId, GroupId, Money, PartyId, ProposalId, SourceId, StageId, Tick};
use folkmoot_engine::event::Obstacle;
use folkmoot_engine::event::{Ballot, Event, Reason, Speech};
use folkmoot_engine::scenario::SpendingControl;

impl Scene<'_> {
    /// Returns the sentence that narrates a moment, without its full stop.
    #[expect(
        clippy::too_many_lines,
        reason = "one arm for each event, so that the compiler finds a missing one"
    )]
    pub fn sentence(&self, moment: &Moment) -> String {
        let who = few(&self.names.parties(&moment.parties), "member");
        // A verb in the present tense has an `s` for one and none for many.
        let (s, are) = if moment.parties.len() == 1 { ("s", "is") } else { ("", "are") };
        let each = if moment.parties.len() == 1 { "" } else { " each" };
        let money = |amount| self.names.fmt_money(amount);
        let day = |tick| format!("day {}", words::day(self.names.scenario.clock, Tick(tick)));

        match moment.event {
            Event::KeptBack(source) => self.describe_unsubmitted(source, moment.times),
            Event::Submitted(p) => self.describe_submission(p),
            Event::StageOpened(p, stage) => self.describe_opening(p, stage),
            Event::Read(..) => format!("{who} read{s} it"),
            Event::Met(body, present, quorate) => {
                describe_meeting(self.names.body(body), present, quorate)
            }
            Event::MeetingCalled(body, _, by, n, on) => {
                let by = if n > 0 {
                    format!(" by {} of {}", counted(n, "member"), self.names.body(by))
                } else {
                    String::new()
                };
                format!(
                    "a special meeting of {} is called{by}, to take it up on {}",
                    self.names.body(body),
                    day(on)
                )
            }
            Event::Represented(body, n) => {
                format!(
                    "{} of {} will be present by proxy",
                    counted(n, "member"),
                    self.names.body(body)
                )
            }
            Event::CostsPaid(paid, Money(0)) => format!("fixed costs of {} are paid", money(paid)),
            Event::CostsPaid(Money(0), owed) => {
                format!("fixed costs cannot be paid, and {} is owed", money(owed))
            }
            Event::CostsPaid(paid, owed) => format!(
                "fixed costs of {} are paid, and {} is still owed",
                money(paid),
                money(owed)
            ),
            Event::NoticeWaived(body, _) => {
                format!("all members of {} waive the notice", self.names.body(body))
            }
            Event::Adjourned(body, on) => {
                format!("the meeting of {} is adjourned to {}", self.names.body(body), day(on))
            }
            Event::StageQuorumMissed(body, _) => {
                format!(
                    "too few members of {} are present for the quorum of its stage",
                    self.names.body(body)
                )
            }
            Event::PutOff(_, obstacle) => format!("it is put off, {}", describe_obstacle(obstacle)),
            Event::AwaitsWindow(_, on) => {
                format!("it waits for the window that opens on {}", day(on))
            }
            Event::SeatForfeited(_, body) => {
                format!("{who} lose{s} the seat in {} for missing meetings", self.names.body(body))
            }
            Event::Tabled(body, _, n) => describe_agenda_item(self.names.body(body), n),
            Event::Facilitated(..) => format!("{who} facilitates the discussion"),
            Event::SatIn(..) => format!("{who} attend{s} without a vote"),
            Event::Spoke(_, _, Speech::Opinion) => format!("{who} speak{s} on it"),
            Event::Spoke(_, _, Speech::Report) => format!("{who} reports on it as the liaison"),
            Event::Spoke(_, _, Speech::Lie) => format!("{who} speak{s} on it, and lie{s}"),
            Event::Persuaded(_, _, true) => format!("the discussion moves {who} in its favour"),
            Event::Persuaded(_, _, false) => format!("the discussion turns {who} against it"),
            Event::FollowedBloc(_, _, true) => {
                format!("{who} back{s} it only for {}", self.bloc_names(moment))
            }
            Event::FollowedBloc(_, _, false) => {
                format!("{who} turn{s} against it only for {}", self.bloc_names(moment))
            }
            Event::Boycotted(..) => {
                format!("{who} boycott{s} the vote for {}", self.bloc_names(moment))
            }
            Event::StayedAway(_, body) => format!(
                "{who} stay{s} away from the meeting of {} for {}",
                self.names.body(body),
                self.bloc_names(moment)
            ),
            Event::Voted(_, p, choice) => {
                format!("{who} {}", self.describe_ballot(p, moment.tally.stage, choice, s))
            }
            Event::Marked(_, _, mark) => format!("{who} {}", words::mark(mark, s)),
            Event::Objected(_, _, ground) => format!("{who} object{s} ({})", words::ground(ground)),
            Event::Judged(_, p, upheld, judges) => describe_ruling(
                &who,
                moment.parties.len(),
                upheld,
                judges,
                self.dismissal_reason(p, &moment.tally),
            ),
            Event::StageEnded(p, stage, how) => self.describe_ending(p, stage, how, &moment.tally),
            Event::Escalated(p, stage) => {
                format!("it is escalated to {}", self.names.stage(self.world, p, stage).name)
            }
            Event::Revised(p) => self.describe_revision(p),
            Event::Decided(p, outcome) => self.describe_outcome(p, outcome),
            Event::Completed(p, cell) => self.describe_delivery(p, cell),
            Event::Diverted(_, amount) => {
                format!("{} of its money is diverted, unnoticed so far", money(amount))
            }
            Event::Discovered(_) => "the diversion of its money is discovered".to_owned(),
            Event::Decisive(..) => format!("{who} {are} decisive"),
            Event::CouldTurn(..) => format!("{who} could have changed the outcome"),
            Event::GroupDecisive(group, _) => {
                format!("without {} the outcome would have been different", self.group_name(group))
            }
            Event::AdversaryDecisive(_) => "the adversary's insiders are decisive".to_owned(),
            Event::GaveNotice(_, reason) => {
                format!("{who} give{s} notice: {}", words::reason(reason))
            }
            Event::TookBack(_) => format!("{who} withdraw{s} the notice"),
            Event::Left(party, reason, amount) => {
                self.describe_departure(moment, party, reason, amount)
            }
            Event::DuesPaid(_, amount) => format!("{who} pay{s} dues of {}{each}", money(amount)),
            Event::DuesMissed(_, owed) => {
                format!("{who} fail{s} to pay dues, and {are} {} in arrears{each}", money(owed))
            }
            Event::ArrearsPaid(_, amount) => {
                format!("{who} pay{s} up arrears of {}", money(amount))
            }
            Event::InsiderDropped(_) => {
                format!("{who} no longer work{s} for the adversary, having left office")
            }
            Event::Skipped(_) => {
                format!("{who} withhold{s} a payment that is due{}", self.shared_grievance(moment))
            }
            Event::Chose(_) => format!("{who} fill{s} in a ballot"),
            Event::Bought(amount) => format!("the adversary buys votes for {}", money(amount)),
            Event::Borrowed(fee) => {
                format!("the adversary borrows votes for a fee of {}", money(fee))
            }
            Event::Sold(amount) => format!("the adversary sells votes for {}", money(amount)),
            Event::Recruited(_, price) => {
                format!("the adversary recruits {who} for {}", money(price))
            }
            Event::Confessed(_) => format!("{who} expose{s} the adversary"),
            Event::Bribed(_, _, amount) => {
                format!("{who} agree{s} to support it for {}", money(amount))
            }
            Event::Voided(p) => format!("it is void: {}", self.void_reason(p)),
            Event::OverLimit(p, control) => self.describe_excess(p, control),
            Event::BeyondLimit(p, body) => self.describe_excess(p, SpendingControl::Body(body)),
            Event::Reviewed(_, body, _, 0) => {
                format!("nobody of {} reviews it before its next instalment", self.names.body(body))
            }
            Event::Reviewed(_, body, n_opposed, n_reviewers) => format!(
                "{} reviews it before its next instalment, and {n_opposed} of {n_reviewers} now oppose it",
                self.names.body(body)
            ),
            Event::Locked(source, stage) => self.describe_lock(source, stage),
            Event::Unlocked(source, stage) => {
                format!("{} is no longer locked", self.stage_name(source, stage))
            }
            Event::Captured(means) => {
                format!("the organisation counts as captured: {}", words::means(means))
            }
            Event::Drawn(..) => format!("{who} {are} drawn for it"),
            Event::Elected(_, body) => format!("{who} {are} elected to {}", self.names.body(body)),
            Event::Rallied(..) => format!("{who} turn{s} out because the quorum is not yet met"),
            Event::Warned(..) => format!("{who} warn{s} others that its money would be diverted"),
            Event::Protest(state) => format!("the protest: {}", words::protest(state)),
            Event::Staked(_, _, amount) => format!("{who} stake{s} {}", money(amount)),
            Event::PaidBack(_, _, amount) => {
                format!("{who} {are} paid {} for what was staked", money(amount))
            }
            Event::ElectionHeld(body, n_seats, n_candidates, n_voters) => {
                let [seats, candidates, voters] =
                    [(n_seats, "seat"), (n_candidates, "candidate"), (n_voters, "voter")]
                        .map(|(n, what)| counted(n, what));
                format!(
                    "the election for {seats} in {} has {candidates} and {voters}",
                    self.names.body(body)
                )
            }
            Event::ElectionPostponed(body, n_present, on) => {
                let body = self.names.body(body);
                let present = counted(n_present, "elector");
                format!(
                    "the election of {body} is postponed to {}: with {present} present, the meeting has no quorum",
                    day(on)
                )
            }
            Event::BarEnded(_, body) => {
                format!("{who} may hold a seat in {} again", self.names.body(body))
            }
            Event::Recalled(body) => {
                format!("the members of {} are recalled", self.names.body(body))
            }
            Event::Charged(_, _, cause) => describe_charge(&who, cause),
            Event::Suspended(_) => format!("{who} {are} suspended"),
            Event::Reinstated(_) => format!("{who} {are} reinstated"),
            Event::Cleared(_) => format!("{who} {are} cleared"),
            Event::Removed(_, body) => {
                format!("{who} {are} removed from {}", self.names.body(body))
            }
            Event::Bypassed(p, stage) => {
                format!("it skips {}", self.names.stage(self.world, p, stage).name)
            }
            Event::Urgent(_) => "it is an emergency".to_owned(),
            Event::BecameInactive(_, body, true) => {
                format!("{who} ask{s} to be inactive in {}", self.names.body(body))
            }
            Event::BecameInactive(_, body, false) => {
                let cause = match moment
                    .parties
                    .iter()
                    .filter(|party| self.world.is_overdue(**party, body))
                    .count()
                {
                    0 => "absence",
                    n if n == moment.parties.len() => "arrears of dues",
                    _ => "absence or arrears of dues",
                };
                format!("{who} {are} now inactive in {}, for {cause}", self.names.body(body))
            }
            Event::BecameActive(_, body) => {
                format!("{who} {are} active again in {}", self.names.body(body))
            }
            Event::Disqualified(_, body) => {
                format!(
                    "{who} {are} no longer eligible for {}, and leave{s} it",
                    self.names.body(body)
                )
            }
            Event::StoodIn(_, body) => format!("{who} stand{s} in as {}", self.names.body(body)),
            Event::BallotLapsed(..) => {
                format!("{who} no longer hold{s} a seat, so what they said on it no longer counts")
            }
            Event::Deputised(..) => {
                format!("{who} act{s} as deputy, because the holder of the office stands aside")
            }
            Event::SteppedDown(_, body) => {
                format!("{who} step{s} down from {}", self.names.body(body))
            }
            Event::Complaint(_, None) => {
                format!("a complaint of misconduct opens a case against {who}")
            }
            Event::Complaint(_, Some(body)) => {
                format!("a complaint is made against {who} of {}", self.names.body(body))
            }
            Event::AuditOrdered(body) => {
                format!("the meeting of {} orders the audit", self.names.body(body))
            }
            Event::Recovered(_, amount) => {
                format!("{} of the stolen money is recovered", money(amount))
            }
            Event::Audited(Money(0)) => "the accounts are audited".to_owned(),
            Event::Audited(fee) => format!("the accounts are audited for {}", money(fee)),
            Event::Checked(_) => "it is checked before its next instalment".to_owned(),
            Event::Released(_, amount) => format!("an instalment of {} is paid", money(amount)),
            Event::Cancelled(p, _) => self.describe_cancellation(p),
            Event::Observed(_, indicator, value) => describe_reading(indicator, value),
            Event::Surveyed(change, unhappy, answered) => {
                self.describe_survey(change, unhappy, answered)
            }
            Event::ChangeBegan(change) => format!("change {} begins", self.change_name(change)),
            Event::ChangeExpired(change) => format!("change {} expires", self.change_name(change)),
            Event::ChangeConfirmed(change) => self.describe_confirmation(change),
            Event::Restarted(_) => "it starts again, under the rules now in force".to_owned(),
            Event::Joined(_) => self.describe_arrival(&moment.parties),
            Event::Transferred(from, to) => self.describe_split(from, to, moment.times),
            Event::CellOpened(cell) => format!("cell {} forms", self.cell_name(cell)),
            Event::CellClosed(cell) => format!("cell {} closes", self.cell_name(cell)),
            Event::Trained(group, _, fee) => {
                format!(
                    "a course is held for {}, at {}",
                    the_group(self.names.scenario, group),
                    money(fee)
                )
            }
            Event::TrainingUnfunded(group, fee) => {
                let group = the_group(self.names.scenario, group);
                format!(
                    "the course for {group} is not held: its fee of {} cannot be paid",
                    money(fee)
                )
            }
            Event::AliasCreated(_, owner) => {
                format!("{} splits its holding, and also appears as {who}", self.names.party(owner))
            }
            Event::AliasClosed(_) => format!(
                "{who} vanish{} with the owner of the name",
                if s.is_empty() { "" } else { "es" }
            ),
            Event::MoneyLost(amount) => {
                format!("{} of the uncommitted money is lost", money(amount))
            }
            Event::TookPart(_, part, entitled) => {
                format!("{} of {} took part", words::people(part), count(entitled))
            }
        }
    }

    /// Names the blocs of a moment's members: `the bloc sciences`.
    fn bloc_names(&self, moment: &Moment) -> String {
        let names = distinct(moment.parties.iter().filter_map(|party| self.names.bloc(*party)));
        format!("the bloc{} {}", if names.len() == 1 { "" } else { "s" }, list(&names))
    }

    fn describe_departure(
        &self,
        moment: &Moment,
        first: PartyId,
        reason: Reason,
        amount: Money,
    ) -> String {
        let who = few(&self.names.parties(&moment.parties), "member");
        let money = self.names.fmt_money(amount);
        let with = if amount == Money(0) { String::new() } else { format!(" with {money}") };
        match reason {
            Reason::Planned if moment.times > 1 => {
                let group = the_group(self.names.scenario, self.group_of(first));
                let each = if with.is_empty() { "" } else { " each" };
                format!("{} leave {group}{with}{each}", counted(moment.times, "member"))
            }
            Reason::Dismissed if amount == Money(0) => format!("{who} is dismissed"),
            Reason::Dismissed => format!("{who} is dismissed and leaves{with}"),
            _ => format!("{who} leaves{with}: {}", words::reason(reason)),
        }
    }

    fn describe_opening(&self, p: ProposalId, stage: StageId) -> String {
        let stage = self.names.stage(self.world, p, stage);
        let body = self.names.decider(self.world, p, stage).map(|body| body.name.as_str());
        format!(
            "{} opens: {}",
            stage.name,
            stage_outcome::announced(stage, body, self.now, self.names.scenario.clock)
        )
    }

    fn describe_ending(
        &self,
        p: ProposalId,
        stage: StageId,
        ending: Ending,
        tally: &Tally,
    ) -> String {
        let stage = self.names.stage(self.world, p, stage);
        stage_outcome::told(self.names.scenario, stage, tally, ending, self.now)
            + &self.pivotal_note(p, stage, tally)
    }

    fn describe_delivery(&self, p: ProposalId, cell: CellId) -> String {
        format!("cell {} delivers it {}", self.cell_name(cell), self.time_since_submission(p))
    }

    fn describe_lock(&self, source: SourceId, stage: StageId) -> String {
        let seats = self.world.seats();
        let left = counted(seats.row(seats.row_of(source, stage)).electorate.seats, "seat");
        format!(
            "{} is locked: with {left} left, nothing can pass even if all agree",
            self.stage_name(source, stage)
        )
    }

    fn stage_name(&self, source: SourceId, stage: StageId) -> String {
        let kind = &self.world.rules().kinds[self.names.scenario.sources[source.idx()].kind.idx()];
        format!("stage {} of {}", kind.route[stage.idx()].name, kind.name)
    }

    fn describe_unsubmitted(&self, source: SourceId, n_requests: u32) -> String {
        let name = &self.names.scenario.sources[source.idx()].name;
        format!("{} of {name} cannot be submitted", counted(n_requests, "request"))
    }

    fn describe_ballot(
        &self,
        p: ProposalId,
        stage: Option<StageId>,
        choice: Ballot,
        s: &str,
    ) -> String {
        let rule = stage.map(|stage| &self.names.stage(self.world, p, stage).mechanism);
        match choice {
            Ballot::Yes if rule.is_some_and(|rule| rule.asks() == Asks::Consent) => {
                format!("consent{s}")
            }
            Ballot::Yes => format!("vote{s} in favour"),
            Ballot::No => format!("vote{s} against"),
            Ballot::Veto => format!("vote{s} no with veto"),
            Ballot::Abstain => format!("abstain{s}"),
        }
    }

    /// Explains why an objection was dismissed without going before a judge.
    fn dismissal_reason(&self, p: ProposalId, tally: &Tally) -> &'static str {
        let is_tested =
            |stage: StageId| !self.names.stage(self.world, p, stage).mechanism.tests().is_empty();
        if tally.stage.is_some_and(is_tested) {
            "it fails a test, or its ground does not count"
        } else {
            "it is not on the list of grounds"
        }
    }

    /// Returns a clause that names the members and groups who were decisive in a stage; empty if
    /// there were none.
    fn pivotal_note(&self, p: ProposalId, stage: &Stage, tally: &Tally) -> String {
        let mut who = self.names.parties(&tally.decisive);
        if who.len() > 4 {
            who = vec![count(u32::try_from(who.len()).unwrap_or(u32::MAX)) + " members"];
        }

        // A group is not worth naming if one of its members was decisive alone.
        let group_of = |party: &PartyId| self.world.parties().group()[party.idx()];
        let new = |group: &&GroupId| !tally.decisive.iter().any(|party| group_of(party) == **group);
        // A group that makes up the whole body is trivially decisive.
        let is_part =
            self.names.decider(self.world, p, stage).is_some_and(|body| body.groups.len() > 1);
        who.extend(
            tally
                .groups
                .iter()
                .filter(|_| is_part)
                .filter(new)
                .map(|group| self.group_name(*group)),
        );
        if tally.adversary {
            who.push("the adversary's insiders".to_owned());
        }

        if who.is_empty() {
            return String::new();
        }
        format!("; without {} the outcome would have been different", words::joined(&who, "or"))
    }

    fn group_name(&self, group: GroupId) -> String {
        format!("all of {}", self.names.group(group))
    }
}

fn describe_obstacle(obstacle: Obstacle) -> &'static str {
    match obstacle {
        Obstacle::Attendance => "because too few attend",
        Obstacle::FullAgenda => "because the agenda is full",
        Obstacle::Queue => "until its turn comes",
    }
}
