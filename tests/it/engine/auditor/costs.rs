//! Checks that fixed costs fall due on time, and come before proposals.

use super::books::Books;
use super::calendar::period_number;
use super::report::{Promise, Report};
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::scenario::Pays;

#[derive(Default)]
pub struct Bills {
    billed: u64,
    paid: u64,
    owed: u64,
}

impl Bills {
    pub fn check(&mut self, books: &Books, event: &Event, report: &mut Report) {
        match *event {
            Event::CostsPaid(paid, owed) => {
                self.paid += paid.0;
                self.owed = owed.0;
            }
            Event::Decided(proposal, Outcome::Executed) if self.owed > 0 => {
                let source = books.source_of(proposal);
                let is_from_pool =
                    source.pays == Pays::AtOnce && books.rules.wallet_of(source).is_none();
                let is_kept = !is_from_pool || books.proposals[&proposal].cost == 0;
                report.check(Promise::FixedCosts, is_kept, || {
                    format!("{event:?} with {} owed", self.owed)
                });
            }
            _ => {}
        }
    }

    pub fn end_day(&mut self, books: &Books, report: &mut Report) {
        if let Some(costs) = books.rules.organisation.treasury.costs {
            let period = |tick| period_number(costs.every, books.rules, tick);
            if books.today == 0 || period(books.today) > period(books.today - 1) {
                self.billed += costs.amount.0;
            }
        }

        if self.billed > 0 || self.paid > 0 {
            report.check(Promise::FixedCosts, self.paid + self.owed == self.billed, || {
                format!("{} paid and {} owed of {}", self.paid, self.owed, self.billed)
            });
        }
    }
}
