//! Checks notices and departures against the exit terms.

use super::books::Books;
use super::report::{Promise, Report};
use folkmoot_base::rules::Exit;
use folkmoot_base::rules::dual_governance::machine::State;
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::units::{PartyId, ProposalId};
use folkmoot_engine::event::{Ballot, Event, Reason};
use folkmoot_engine::scenario::Effect;
use std::collections::{BTreeMap, BTreeSet};

/// A notice keeps the terms of its day.
struct Notice<'s> {
    given: u32,
    terms: &'s Exit,
    /// Whether a protest has turned into a departure, which has terms of its own.
    is_rage_quit: bool,
}

#[derive(Default)]
pub struct Notices<'s> {
    given: BTreeMap<PartyId, Notice<'s>>,
    /// Who has voted for which undecided proposal, and still holds the seat.
    supporters: BTreeSet<(ProposalId, PartyId)>,
}

impl<'s> Notices<'s> {
    /// * `earlier`: the events before it on the same day.
    pub fn check(
        &mut self,
        books: &Books<'s>,
        event: &Event,
        earlier: &[Event],
        report: &mut Report,
    ) {
        match *event {
            Event::Voted(party, proposal, Ballot::Yes) => {
                _ = self.supporters.insert((proposal, party))
            }
            Event::Decided(proposal, _) | Event::Restarted(proposal) => {
                self.supporters.retain(|(of, _)| *of != proposal)
            }
            Event::Transferred(from, to) => {
                let notice = self.given.remove(&from);
                self.given.extend(notice.map(|notice| (to, notice)));
            }
            Event::GaveNotice(party, _) => {
                let cause = earlier.iter().rfind(|event| !matches!(event, Event::GaveNotice(..)));
                let could_protest = !earlier.contains(&Event::Joined(party));
                self.check_notice(
                    books,
                    party,
                    could_protest && cause == Some(&Event::Protest(State::RageQuit)),
                    report,
                );
            }
            Event::TookBack(party) => {
                let is_allowed = self
                    .given
                    .remove(&party)
                    .is_some_and(|it| it.terms.notice.retractable && !it.is_rage_quit);
                report.check(Promise::NoticeAllowed, is_allowed, || format!("{event:?}"));
            }
            Event::Left(party, reason, money) => {
                self.check_departure(books, (party, reason, money.0), earlier, report)
            }
            _ => {}
        }
    }

    fn check_notice(
        &mut self,
        books: &Books<'s>,
        party: PartyId,
        is_rage_quit: bool,
        report: &mut Report,
    ) {
        let terms = &books.rules.organisation.exit;
        let today = books.today;
        let is_open = today >= terms.lock_up.0
            && terms.window.is_none_or(|window| today % window.every.0 < window.lasts.0);
        let is_bound =
            terms.bound_by_yes && self.supporters.iter().any(|(_, supporter)| *supporter == party);
        report.check(Promise::NoticeAllowed, is_rage_quit || is_open && !is_bound, || {
            format!("{party:?} under {terms:?}")
        });
        self.given.insert(party, Notice { given: today, terms, is_rage_quit });
    }

    fn check_departure(
        &mut self,
        books: &Books,
        left: (PartyId, Reason, u64),
        earlier: &[Event],
        report: &mut Report,
    ) {
        let (party, reason, money) = left;
        let notice = self.given.remove(&party);
        let has_run_out = notice.as_ref().is_some_and(|notice| {
            notice.is_rage_quit
                || notice.terms.fork.is_some()
                || books.today == notice.given + notice.terms.notice.length.0
        });
        let begun = earlier
            .iter()
            .filter_map(|event| if let Event::ChangeBegan(id) = event { Some(id) } else { None });
        let mut effects = begun.flat_map(|id| &books.root.changes[id.idx()].effects);
        let is_sent_away =
            effects.any(|effect| matches!(effect, Effect::Leaves(who) if !who.notice && who.group == books.group_of(party)));
        let may_leave = match reason {
            Reason::Expelled => return,
            Reason::Dismissed | Reason::Turnover | Reason::Arrears => true,
            Reason::Planned => is_sent_away || has_run_out,
            _ => has_run_out,
        };
        let terms = notice.as_ref().map_or(&books.rules.organisation.exit, |notice| notice.terms);
        let may_take =
            money == 0 || terms.takes != Takes::Nothing && terms.penalty.num < terms.penalty.den;
        report.check(Promise::ExitTerms, may_leave && may_take, || {
            format!("{left:?} under {terms:?}")
        });
    }

    /// The evening: nobody is kept beyond the notice.
    pub fn end_day(&self, books: &Books, report: &mut Report) {
        for (party, notice) in self
            .given
            .iter()
            .filter(|(_, notice)| !notice.is_rage_quit && notice.terms.fork.is_none())
        {
            let is_overdue = books.today == notice.given + notice.terms.notice.length.0;
            report.check(Promise::ExitTerms, !is_overdue, || {
                format!("{party:?} gave notice on {}", notice.given)
            });
        }
    }
}
