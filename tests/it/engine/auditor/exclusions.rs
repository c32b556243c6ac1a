//! Checks how members lose their seats for a time and get them back: suspensions, removals and
//! arrears.

use super::books::Books;
use super::report::{Promise, Report};
use folkmoot_base::units::{BodyId, PartyId};
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::world::Subject;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub struct Exclusions {
    /// Those whose suspension a motion has ordered.
    ordered: BTreeSet<PartyId>,
    /// The day on which each suspension began.
    began: Vec<u32>,
    /// The day on which a suspension runs out.
    runs_out: BTreeMap<PartyId, u32>,
    /// The first day on which a removed member may return; absent if never.
    bar_ends: BTreeMap<(PartyId, BodyId), u32>,
    in_arrears_since: BTreeMap<PartyId, u32>,
}

impl Exclusions {
    pub fn check(&mut self, books: &Books, event: &Event, report: &mut Report) {
        let today = books.today;
        match *event {
            Event::Decided(motion, Outcome::Executed) => {
                if let Some(Subject::Suspension(party)) = books.proposals[&motion].subject {
                    self.ordered.insert(party);
                }
            }
            Event::Suspended(party) => self.check_suspension(books, party, report),
            Event::Removed(party, body) => {
                let length = books.rules.bodies[body.idx()].eligibility.removal_bars_for;
                self.bar_ends.extend(length.map(|length| ((party, body), today + 1 + length.0)));
            }
            Event::BarEnded(party, body) => {
                report.check(
                    Promise::ExclusionTerms,
                    self.bar_ends.remove(&(party, body)) == Some(today),
                    || format!("{event:?}"),
                );
            }
            Event::DuesMissed(party, _) => _ = self.in_arrears_since.entry(party).or_insert(today),
            Event::ArrearsPaid(party, _) => _ = self.in_arrears_since.remove(&party),
            _ => {}
        }
    }

    fn check_suspension(&mut self, books: &Books, party: PartyId, report: &mut Report) {
        let today = books.today;
        let clock = books.root.clock;
        self.began.push(today);
        let was_ordered = self.ordered.remove(&party);
        let rules =
            books.rules.organisation.sanctions.as_ref().filter(|rules| rules.suspend.is_some());
        let is_allowed = rules.is_some_and(|rules| {
            let is_within_cap = rules.suspension.at_most.is_none_or(|cap| {
                self.began.iter().filter(|day| today - **day < cap.within.ticks(clock).0).count()
                    as f64
                    <= cap.count
            });
            is_within_cap && (was_ordered || rules.suspension.proposed.is_none())
        });
        report.check(Promise::ExclusionTerms, is_allowed, || format!("{party:?} is suspended"));
        self.runs_out.extend(
            rules
                .and_then(|rules| rules.suspend)
                .map(|longest| (party, today + longest.ticks(clock).0)),
        );
    }

    /// The evening: no suspension outlasts its term, and nobody keeps a seat in spite of arrears.
    pub fn end_day(&self, books: &Books, report: &mut Report) {
        for party in books.suspended.iter().filter(|party| books.members.contains_key(party)) {
            report.check(
                Promise::ExclusionTerms,
                self.runs_out.get(party) != Some(&books.today),
                || format!("{party:?} stays out"),
            );
        }
        for body in books.bodies() {
            let Some(grace) = books.rules.bodies[body.idx()]
                .eligibility
                .inactive
                .and_then(|rule| rule.in_arrears)
            else {
                continue;
            };
            let overdue = self
                .in_arrears_since
                .iter()
                .filter(|(_, since)| **since + grace.ticks(books.root.clock).0 <= books.today);
            for (party, since) in overdue {
                report.check(Promise::Arrears, !books.sits(*party, body), || {
                    format!("{party:?} in {body:?} owes since {since}")
                });
            }
        }
    }
}
