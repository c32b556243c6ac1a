//! Checks how members lose their seats for a time and get them back: suspensions and removals.

use super::books::Books;
use super::report::{Promise, Report};
use folkmoot::event::Event;
use folkmoot::units::{BodyId, PartyId};
use std::collections::BTreeMap;

#[derive(Default)]
pub struct Exclusions {
    /// The day on which a suspension runs out.
    runs_out: BTreeMap<PartyId, u32>,
    /// The first day on which a removed member may return; absent if never.
    bar_ends: BTreeMap<(PartyId, BodyId), u32>,
}

impl Exclusions {
    pub fn check(&mut self, books: &Books, event: &Event, report: &mut Report) {
        let today = books.today;
        match *event {
            Event::Suspended(party) => self.check_suspension(books, party, report),
            Event::Removed(party, body) => {
                let length = books.rules.bodies[body.idx()].eligibility.removal_bars_for;
                self.bar_ends.extend(length.map(|length| ((party, body), today + 1 + length.0)));
            }
            Event::BarEnded(party, body) => {
                report
                    .check(Promise::ExclusionTerms, self.bar_ends.remove(&(party, body)) == Some(today), || format!("{event:?}"));
            }
            _ => {}
        }
    }

    fn check_suspension(&mut self, books: &Books, party: PartyId, report: &mut Report) {
        let (today, clock) = (books.today, books.root.clock);
        let rules = books.rules.organisation.sanctions.as_ref().filter(|rules| rules.suspend.is_some());
        report.check(Promise::ExclusionTerms, rules.is_some(), || format!("{party:?} is suspended"));
        self.runs_out.extend(rules.and_then(|rules| rules.suspend).map(|longest| (party, today + longest.ticks(clock).0)));
    }

    /// The evening: no suspension outlasts its term.
    pub fn end_day(&self, books: &Books, report: &mut Report) {
        for party in books.suspended.iter().filter(|party| books.members.contains_key(party)) {
            report.check(Promise::ExclusionTerms, self.runs_out.get(party) != Some(&books.today), || {
                format!("{party:?} stays out")
            });
        }
    }
}
