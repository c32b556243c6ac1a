//! Counts events as the definitions of the metrics say.

use super::books::Books;
use super::report::{Promise, Report};
use folkmoot_engine::event::{Event, Outcome, Reason};
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::{Closing, Subject};
use std::collections::BTreeMap;

const PLAIN: [&str; 9] = [
    "exits",
    "cases",
    "dismissed",
    "joined",
    "amendments",
    "amendments_failed",
    "money_recovered",
    "control_cost",
    "money_lost",
];

pub fn is_audited(scenario: &Scenario, id: &str) -> bool {
    let is_of_group = |name: &str| scenario.groups.iter().any(|group| group.name == name);
    PLAIN.contains(&id)
        || id.strip_prefix("exits_").or(id.strip_prefix("members_")).is_some_and(is_of_group)
        || id
            .strip_prefix("decisions_")
            .is_some_and(|name| scenario.kinds.iter().any(|kind| kind.name == name))
}

#[derive(Default)]
pub struct Counts(BTreeMap<String, f64>);

impl Counts {
    fn add(&mut self, id: &str, amount: f64) {
        *self.0.entry(id.to_owned()).or_default() += amount;
    }

    /// Counts an event, unless it falls in the warm-up.
    pub fn enter(&mut self, books: &Books, event: &Event, tallies: &[Closing]) {
        let one = f64::from(books.today >= books.root.warm_up.0);
        match *event {
            Event::Left(_, Reason::Dismissed, _) => self.add("dismissed", one),
            Event::Left(party, reason, _)
                if !matches!(reason, Reason::Turnover | Reason::Arrears) =>
            {
                self.add("exits", one);
                self.add(
                    &format!("exits_{}", books.root.groups[books.group_of(party).idx()].name),
                    one,
                );
            }
            Event::Joined(_) => self.add("joined", one),
            Event::Charged(..) | Event::Complaint(_, None) => self.add("cases", one),
            Event::Recovered(_, money) => self.add("money_recovered", one * money.major()),
            Event::Audited(fee) | Event::Trained(_, _, fee) => {
                self.add("control_cost", one * fee.major())
            }
            Event::MoneyLost(money) => self.add("money_lost", one * money.major()),
            Event::Decided(proposal, outcome) => {
                let is_accepted = matches!(outcome, Outcome::Executed | Outcome::Unfunded);
                // What a locked stage refuses by itself is no decision.
                if is_accepted
                    || !tallies
                        .iter()
                        .rfind(|tally| tally.proposal == proposal)
                        .is_some_and(|tally| tally.locked)
                {
                    self.add(
                        &format!(
                            "decisions_{}",
                            books.root.kinds[books.source_of(proposal).kind.idx()].name
                        ),
                        one,
                    );
                }
                if let Some(Subject::Change(_)) = books.proposals[&proposal].subject {
                    self.add(if is_accepted { "amendments" } else { "amendments_failed" }, one);
                }
            }
            _ => {}
        }
    }

    pub fn check(mut self, books: &Books, metrics: &[(String, f64)], report: &mut Report) {
        for party in books.members.keys() {
            self.add(
                &format!("members_{}", books.root.groups[books.group_of(*party).idx()].name),
                1.0,
            );
        }
        for (id, value) in metrics {
            let counted = self.0.get(id).copied().unwrap_or(0.0);
            let is_equal = (value - counted).abs() <= 1e-9 * counted;
            report.check(Promise::MetricCounts, is_equal, || {
                format!("`{id}` is {value}, and the events give {counted}")
            });
        }
    }
}
