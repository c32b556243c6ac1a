//! Checks the quorums of meetings, the calls for special ones, and stages that follow at the same one.

use super::books::Books;
use super::report::{Promise, Report};
use folkmoot_base::rules::Stage;
use folkmoot_base::rules::meeting_quorum::MeetingQuorum;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::units::{BodyId, ProposalId, StageId};
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::Meetings as Rules;
use std::collections::BTreeMap;

#[derive(Default)]
pub struct Meetings {
    n_represented: u32,
    /// The day of each body's last meeting.
    last_met: BTreeMap<BodyId, u32>,
    /// The day on which each proposal last left a stage at a meeting of that day.
    left_meeting: BTreeMap<ProposalId, u32>,
}

/// Returns whether so many of the members meet a quorum; `None` if that depends on who they are.
pub fn is_met(quorum: MeetingQuorum, n_present: u32, n_members: usize) -> Option<bool> {
    let MeetingQuorum { share, terms } = quorum;
    if n_present < terms.at_least {
        return Some(false);
    }
    if terms.at_most.is_some_and(|most| n_present >= most) || n_present as usize == n_members {
        return Some(true);
    }

    let has_share =
        u128::from(n_present) * u128::from(share.den) >= n_members as u128 * u128::from(share.num);
    terms.weight.is_none().then_some(has_share)
}

impl Meetings {
    pub fn check(&mut self, books: &Books, event: &Event, later: &[Event], report: &mut Report) {
        let rules = |body: BodyId| books.rules.bodies[body.idx()].meets.as_ref();
        match *event {
            Event::Represented(body, n_represented) => {
                self.n_represented = n_represented;
                let may_count = rules(body).is_some_and(|meets| meets.counted_proxies().is_some());
                let precedes_meeting =
                    matches!(later.first(), Some(Event::Met(met, 1.., _)) if *met == body);
                report.check(Promise::MeetingQuorum, may_count && precedes_meeting, || {
                    format!("{event:?}")
                });
            }
            Event::Met(body, n_in_person, is_quorate) => {
                self.last_met.insert(body, books.today);
                let n_present = n_in_person + std::mem::take(&mut self.n_represented);
                let n_members = books.sitting(body).len();
                let is_kept = n_present as usize <= n_members
                    && rules(body)
                        .is_some_and(|meets| may_be_found(meets, is_quorate, n_present, n_members));
                report.check(Promise::MeetingQuorum, is_kept, || {
                    format!("{event:?}: {n_present} of {n_members}")
                });
            }
            Event::MeetingCalled(body, proposal, ..) => {
                let special = rules(body).and_then(|meets| meets.convening.special.as_ref());
                let by_insiders = books.rules.organisation.adversary.is_some();
                let is_kept = special.is_some_and(|special| special.called.num > 0 || by_insiders);
                report.check(Promise::SpecialCalls, is_kept, || format!("for {proposal:?}"));
            }
            Event::StageEnded(proposal, stage, _) => {
                if self.is_at_meeting_today(books, proposal, stage) {
                    self.left_meeting.insert(proposal, books.today);
                } else {
                    self.left_meeting.remove(&proposal);
                }
            }
            Event::Revised(proposal) | Event::Restarted(proposal) => {
                _ = self.left_meeting.remove(&proposal)
            }
            Event::StageOpened(proposal, stage) => {
                self.check_opening(books, proposal, stage, report)
            }
            _ => {}
        }
    }

    fn check_opening(
        &mut self,
        books: &Books,
        proposal: ProposalId,
        id: StageId,
        report: &mut Report,
    ) {
        let Some(left) = self.left_meeting.remove(&proposal) else { return };
        let stage = stage_of(books, proposal, id);
        let has_met_then = body_of(books, proposal, stage)
            .is_some_and(|body| self.last_met.get(&body) == Some(&left));

        let must_follow = stage.is_at_same_meeting && has_met_then;
        report.check(Promise::SameMeeting, must_follow == (left == books.today), || {
            format!("`{}` opens for {proposal:?} after the meeting of day {left}", stage.name)
        });
    }

    fn is_at_meeting_today(&self, books: &Books, proposal: ProposalId, id: StageId) -> bool {
        let stage = stage_of(books, proposal, id);
        let last_met = body_of(books, proposal, stage).and_then(|body| self.last_met.get(&body));
        stage.at_meeting && last_met == Some(&books.today)
    }
}

/// Returns whether a first or a reconvened meeting could be found to have its quorum, or not to.
fn may_be_found(meets: &Rules, is_quorate: bool, n_present: u32, n_members: usize) -> bool {
    // The books do not tell how many seats are vacant.
    if meets.convening.counts_vacancies && !is_quorate {
        return true;
    }

    let findings = [meets.first_quorum(), meets.second_quorum()]
        .map(|quorum| quorum.map_or(Some(true), |quorum| is_met(quorum, n_present, n_members)));
    findings.iter().any(|finding| *finding != Some(!is_quorate))
}

fn stage_of<'s>(books: &Books<'s>, proposal: ProposalId, id: StageId) -> &'s Stage {
    let rules = books.root.version(books.proposals[&proposal].version);
    &rules.kinds[books.source_of(proposal).kind.idx()].route[id.idx()]
}

fn body_of(books: &Books, proposal: ProposalId, stage: &Stage) -> Option<BodyId> {
    match stage.decider {
        Decider::Body(body) => Some(body),
        Decider::OwnCell => Some(books.source_of(proposal).own_body),
        Decider::Nobody => None,
    }
}
