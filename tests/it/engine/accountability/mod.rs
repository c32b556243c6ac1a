//! What follows a payment or a discovered theft, tested through the engine on variants of one small
//! organisation.

mod behaviour;
mod budgets;
mod judgement;
mod limits;
mod no_harm;
mod notice;
mod offices;
mod payments;
mod sanctions;
mod spending;
mod suspensions;

use crate::support::{edited, try_edited};
use folkmoot_base::units::{Money, PartyId, ProposalId};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::metrics::{Columns, Recorder};
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::World;

/// A path and its value, as `--set` takes them.
pub type Edit<'a> = (&'a str, &'a str);

/// A fund of one million, a board of five and a staff of four. Nobody resigns.
const CHARITY: &str = r#"
schema = 1
question = "What follows a payment?"
horizon = "1 year"
[people.donors]
archetype = "hands_off_funder"
count = 2
pledge = 500_000
exit_threshold = -99
[people.trustees]
archetype = "community_representative"
count = 5
seats = ["board"]
exit_threshold = -99
[bodies.board]
kind = "council"
meets = { every = "14 days", attendance = 1 }
[cells.staff]
members = 4
people = { exit_threshold = -99 }
work = { arrivals = "2 per month", size = 5_000, selective = false }
[[decisions.operational.route]]
name = "board"
vote = { body = "board" }
[[decisions.discipline.route]]
name = "hearing"
vote = { body = "board" }
"#;

/// Every proposal is accepted on the day on which it is submitted.
const UNCHECKED: Edit = ("decisions.operational.route", "[{ timelock = { delay = '0 days' } }]");
const NO_HONEST_WORK: Edit = ("cells.staff.work.arrivals", "'0 per month'");
/// One employee diverts 5 000 every ten days.
const THIEF: Edit = (
    "adversary",
    "{ insiders = { group = 'staff', seats = 1 }, discovery = '90 days', \
     plan = [{ self_deal = { sum = 10_000, diverted = '50%', every = '10 days' } }] }",
);
const TWO_INSIDERS: Edit = ("adversary.insiders.seats", "2");
const BY_MOTION: &str = "{ proposed = { body = 'board', kind = 'discipline' } }";

/// The charity with common edits, and then those of one variant.
fn charity(common: &[Edit], variant: &[Edit]) -> Scenario {
    edited(CHARITY, &[common, variant].concat())
}

pub fn money(major: u64) -> Money {
    Money(major * Money::MAJOR)
}

/// A finished run with its events, each with its day.
pub struct Run<'s> {
    sim: Simulation<'s>,
    pub events: Vec<(u32, Event)>,
}

impl<'s> Run<'s> {
    pub fn of(scenario: &'s Scenario, replicate: u64) -> Run<'s> {
        let mut sim = Simulation::new(scenario, replicate);
        let mut events = Vec::new();
        while sim.step() {
            events.extend(sim.events().iter().map(|event| (sim.world().now().0 - 1, *event)));
        }
        Run { sim, events }
    }

    pub fn world(&self) -> &World<'s> {
        self.sim.world()
    }

    /// What `pick` finds in the events, with the day of each.
    pub fn find<T>(&self, pick: impl Fn(Event) -> Option<T>) -> Vec<(u32, T)> {
        self.events.iter().filter_map(|(day, event)| Some((*day, pick(*event)?))).collect()
    }

    pub fn days(&self, is_wanted: impl Fn(Event) -> bool) -> Vec<u32> {
        self.events.iter().filter(|(_, event)| is_wanted(*event)).map(|(day, _)| *day).collect()
    }

    pub fn decided(&self, outcome: Outcome) -> Vec<(u32, ProposalId)> {
        self.find(|event| {
            if let Event::Decided(proposal, how) = event {
                (how == outcome).then_some(proposal)
            } else {
                None
            }
        })
    }

    /// The adversary's proposals, by day of submission.
    pub fn attempts(&self) -> Vec<(u32, ProposalId)> {
        let is_dishonest =
            |proposal: &ProposalId| self.world().proposals().adversary()[proposal.idx()];
        self.find(|event| {
            if let Event::Submitted(proposal) = event {
                Some(proposal).filter(is_dishonest)
            } else {
                None
            }
        })
    }

    pub fn discoveries(&self) -> Vec<(u32, ProposalId)> {
        self.find(
            |event| if let Event::Discovered(proposal) = event { Some(proposal) } else { None },
        )
    }

    pub fn proposer(&self, proposal: ProposalId) -> PartyId {
        self.world().proposals().proposer()[proposal.idx()]
    }

    pub fn group(&self, party: PartyId) -> &'s str {
        let scenario = self.world().scenario();
        &scenario.groups[scenario.group_of(party)].name
    }

    pub fn is_insider(&self, party: PartyId) -> bool {
        self.world().parties().bought()[party.idx()]
    }
}

pub fn runs(scenario: &Scenario, n: u64) -> impl Iterator<Item = Run<'_>> {
    (0..n).map(|replicate| Run::of(scenario, replicate))
}

/// A metric in each of the first `n` runs; 0 where it has no value.
pub fn values(scenario: &Scenario, metric: &str, n: u64) -> Vec<f64> {
    let columns = Columns::of(scenario);
    let column = columns.all().find(|column| column.id == metric).expect("there is such a metric");
    let mut sim = Simulation::new(scenario, 0).without_pivots();
    let mut record = Recorder::new(scenario);
    let value = |replicate| {
        sim.reset(replicate);
        record.reset();
        while sim.step() {
            record.observe(sim.world(), sim.events());
        }
        column.value(&record).unwrap_or(0.0)
    };
    (0..n).map(value).collect()
}

/// A mean and its standard error.
#[derive(Clone, Copy, Debug)]
pub struct Estimate {
    pub mean: f64,
    pub error: f64,
}

impl Estimate {
    pub fn of(values: &[f64]) -> Estimate {
        let n = values.len() as f64;
        let mean = values.iter().sum::<f64>() / n;
        let variance =
            values.iter().map(|value| (value - mean) * (value - mean)).sum::<f64>() / (n - 1.0);
        Estimate { mean, error: (variance / n).sqrt() }
    }

    pub fn of_change(before: &[f64], after: &[f64]) -> Estimate {
        Estimate::of(
            &after.iter().zip(before).map(|(after, before)| after - before).collect::<Vec<_>>(),
        )
    }

    pub fn is_positive(self) -> bool {
        self.mean > 3.0 * self.error
    }

    pub fn is_negative(self) -> bool {
        self.mean < -3.0 * self.error
    }

    /// Whether every value was 0.
    pub fn is_nil(self) -> bool {
        self.mean.abs() + self.error < 1e-12
    }

    pub fn agrees_with(self, expected: f64) -> bool {
        (self.mean - expected).abs() < 3.0 * self.error
    }
}

/// How a metric changes from one variant of the charity to another, under common random numbers.
fn change(common: &[Edit], before: &[Edit], after: &[Edit], metric: &str) -> Estimate {
    let [before, after] =
        [before, after].map(|variant| values(&charity(common, variant), metric, 60));
    let change = Estimate::of_change(&before, &after);
    println!("{metric}: {:?} changes by {change:?}", Estimate::of(&before));
    change
}
