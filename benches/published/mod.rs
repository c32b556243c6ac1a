//! What others measured in real organisations, and how the same is measured in runs of shipped
//! scenarios.

use folkmoot_base::rules::Asks;
use folkmoot_base::stats::{mean, quantile};
use folkmoot_base::units::{PartyId, ProposalId, share_of};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::metrics::{History, Recorder, Unit};
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::{Closing, World};
use rayon::prelude::*;
use std::collections::BTreeSet;
use std::ops::Range;

/// A scenario, and what is measured in it.
pub(crate) struct Study {
    /// File below `scenarios`, without its ending.
    scenario: &'static str,
    /// What is set in it.
    sets: &'static [(&'static str, &'static str)],
    /// Runs behind the table.
    pub runs: u64,
    /// Rows of the table.
    pub anchors: &'static [Anchor],
}

/// A published number, and how to come by its counterpart.
pub(crate) struct Anchor {
    what: &'static str,
    published: f64,
    unit: Unit,
    source: &'static str,
    measured: Measured,
    /// Whether here is within a factor of two of it, and what else must be known.
    pub standing: Standing,
}

/// What each run shows, any number of times, and what sums up all of it.
enum Measured {
    Mean(fn(&Run) -> Vec<f64>),
    Median(fn(&Run) -> Vec<f64>),
}
use Measured::{Mean, Median};

/// How a row is to be read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Standing {
    /// It comes out within a factor of two.
    Near,
    /// The same, because a number of the scenario was chosen for it.
    PutIn,
    /// It does not, and why.
    Far(&'static str),
}
use Standing::{Far, Near, PutIn};

/// Everything that is measured, in the order of the table.
pub(crate) const STUDIES: &[Study] = &[
    Study {
        scenario: "token_vote",
        sets: &[("adversary", "none")],
        runs: 20,
        anchors: &[
            Anchor {
                what: "turnout, token vote, less than 1 % of the money at stake",
                published: 0.05,
                unit: Unit::Share,
                source: "four protocols, Falk and others 2024",
                measured: Mean(|run| turnout(run, 0.0..0.01)),
                standing: PutIn,
            },
            Anchor {
                what: "votes in favour, of those for and against",
                published: 0.894,
                unit: Unit::Share,
                source: "Compound, Messias and others 2023",
                measured: Mean(in_favour),
                standing: Near,
            },
            Anchor {
                what: "proposals approved, of their own people",
                published: 0.92,
                unit: Unit::Share,
                source: "five protocols 2024, second-hand",
                measured: Mean(approved),
                standing: Near,
            },
        ],
    },
    Study {
        scenario: "token_vote",
        sets: &[("adversary.plan.1.self_deal.diverted", "100%")],
        runs: 20,
        anchors: &[Anchor {
            what: "turnout, token vote, 5 % of the money at stake",
            published: 0.132,
            unit: Unit::Share,
            source: "Compound, proposal 289, 2024",
            measured: Mean(|run| turnout(run, 0.04..0.06)),
            standing: Near,
        }],
    },
    Study {
        scenario: "parts/association",
        sets: &[],
        runs: 50,
        anchors: &[
            Anchor {
                what: "turnout, members' association, little at stake",
                published: 0.04,
                unit: Unit::Share,
                source: "Nationwide 2024: less than that",
                measured: Mean(|run| turnout(run, 0.0..0.01)),
                standing: PutIn,
            },
            Anchor {
                what: "turnout, members' association, everything at stake",
                published: 0.63,
                unit: Unit::Share,
                source: "Bradford & Bingley 1999",
                measured: Mean(|run| turnout(run, 0.99..1.01)),
                standing: Near,
            },
        ],
    },
    Study {
        scenario: "all_honest",
        sets: &[],
        runs: 100,
        anchors: &[Anchor {
            what: "turnout, small body of peers",
            published: 0.774,
            unit: Unit::Share,
            source: "Python's core developers 2019 to 2022",
            measured: Mean(|run| turnout(run, 0.0..1.01)),
            standing: Near,
        }],
    },
    Study {
        scenario: "parts/foundation",
        sets: &[("bodies.board.meets.every", "30 days")],
        runs: 100,
        anchors: &[
            Anchor {
                what: "grants approved, of outsiders",
                published: 0.72,
                unit: Unit::Share,
                source: "Optimism 2022",
                measured: Mean(approved),
                standing: Near,
            },
            Anchor {
                what: "median time to decide, monthly committee",
                published: 20.0,
                unit: Unit::Days,
                source: "EA Funds, year not given",
                measured: Median(delays),
                standing: Near,
            },
        ],
    },
    Study {
        scenario: "parts/foundation",
        sets: &[],
        runs: 100,
        anchors: &[Anchor {
            what: "main funders of ten lost in three years, nobody dishonest",
            published: 2.71,
            unit: Unit::Count,
            source: "trade associations renew 90 % a year, Marketing General 2019",
            measured: Mean(funders_lost),
            standing: Far("funders here leave only if they are dissatisfied"),
        }],
    },
    Study {
        scenario: "mechanisms/veto_becomes_vote",
        sets: &[],
        runs: 1000,
        anchors: &[Anchor {
            what: "stopped, of what objections have brought to a vote",
            published: 0.421,
            unit: Unit::Share,
            source: "Swiss optional referendum 1874 to 2024",
            measured: Mean(stopped),
            standing: Near,
        }],
    },
    Study {
        scenario: "partnership",
        sets: &[
            ("adversary.plan.0.self_deal.diverted", "77%"),
            ("adversary.plan.0.self_deal.share_of_pool", "0.5%"),
        ],
        runs: 100,
        anchors: &[
            Anchor {
                what: "frauds found by a tip, of those found",
                published: 0.43,
                unit: Unit::Share,
                source: "ACFE 2024",
                measured: Mean(tips),
                standing: Near,
            },
            Anchor {
                what: "median time from the first theft until one is found",
                published: 365.0,
                unit: Unit::Days,
                source: "ACFE 2024 (2020: 14 months)",
                measured: Median(time_to_find),
                standing: Far("whoever sees a theft here tells within days"),
            },
        ],
    },
];

impl Study {
    /// What so many runs give for each of its anchors; `None` for what never came up.
    pub(crate) fn measure(&self, runs: u64) -> Vec<Option<f64>> {
        let path = format!("{}/scenarios/{}.toml", env!("CARGO_MANIFEST_DIR"), self.scenario);
        let sets: Vec<_> = self
            .sets
            .iter()
            .map(|(path, value)| ((*path).to_owned(), (*value).to_owned()))
            .collect();
        let (scenario, _) =
            Scenario::load_with(path, &sets).unwrap_or_else(|problems| panic!("{problems}"));
        let seen: Vec<Vec<Vec<f64>>> =
            (0..runs).into_par_iter().map(|replicate| self.live(&scenario, replicate)).collect();
        let sum_up = |(at, anchor): (usize, &Anchor)| {
            let mut all: Vec<f64> = seen.iter().flat_map(|run| run[at].iter().copied()).collect();
            all.sort_by(f64::total_cmp);
            if let Median(_) = anchor.measured { quantile(&all, 0.5) } else { mean(&all) }
        };
        self.anchors.iter().enumerate().map(sum_up).collect()
    }

    fn live(&self, scenario: &Scenario, replicate: u64) -> Vec<Vec<f64>> {
        let mut sim = Simulation::new(scenario, replicate);
        let mut record = Recorder::new(scenario);
        let mut events = Vec::new();
        let mut closings = Vec::new();
        while sim.step() {
            record.observe(sim.world(), sim.events());
            events.extend(sim.events().iter().map(|event| (record.days(), *event)));
            closings.extend_from_slice(sim.world().closings());
        }
        let run = Run { scenario, world: sim.world(), record, events, closings };
        let show = |anchor: &Anchor| match anchor.measured {
            Mean(shown) | Median(shown) => shown(&run),
        };
        self.anchors.iter().map(show).collect()
    }

    /// What was run, as the table has it.
    pub(crate) fn told(&self) -> String {
        let sets: String =
            self.sets.iter().map(|(path, value)| format!(" `{path}={value}`")).collect();
        format!("`{}`{sets}, {} runs", self.scenario, self.runs)
    }
}

impl Anchor {
    /// The first cells of its row, which do not depend on a run.
    pub(crate) fn told(&self) -> String {
        format!("| {} | {} | {} |", self.what, self.shown(self.published), self.source)
    }

    /// A value in its unit.
    pub(crate) fn shown(&self, value: f64) -> String {
        match self.unit {
            Unit::Share => format!("{:.0} %", 100.0 * value),
            Unit::Days => format!("{value:.0} days"),
            _ => format!("{value:.1}"),
        }
    }

    /// How many times the published number this is.
    pub(crate) fn ratio(&self, here: f64) -> f64 {
        here / self.published
    }
}

/// A run that has come to its end.
struct Run<'s> {
    scenario: &'s Scenario,
    world: &'s World<'s>,
    record: Recorder<'s>,
    /// Days from the start, and what happened.
    events: Vec<(f64, Event)>,
    closings: Vec<Closing>,
}

/// Votes that took place outside meetings.
fn ballots<'r>(run: &'r Run<'r>) -> impl Iterator<Item = &'r Closing> {
    run.closings.iter().filter(|closing| {
        let stage = &run.scenario.kinds[run.world.kind_of(closing.proposal).idx()].route
            [closing.stage.idx()];
        stage.mechanism.asks() == Asks::Ballot && !stage.at_meeting
    })
}

/// Weight cast in each ballot on this share of the money at hand / weight entitled.
fn turnout(run: &Run, stakes: Range<f64>) -> Vec<f64> {
    let about = |closing: &&Closing| {
        stakes.contains(&run.world.proposals().stakes()[closing.proposal.idx()])
    };
    let share = |closing: &Closing| {
        share_of(closing.count.cast().weight.0 as f64, closing.electorate.weight.0 as f64)
    };
    ballots(run).filter(about).filter_map(share).collect()
}

fn in_favour(run: &Run) -> Vec<f64> {
    let sides = ballots(run)
        .map(|closing| (closing.count.yes.weight.0 as f64, closing.count.no.weight.0 as f64));
    sides.filter_map(|(yes, no)| share_of(yes, yes + no)).collect()
}

/// 1 for what was approved, whether or not there was money for it, else 0.
fn approval(lineage: &History) -> f64 {
    f64::from(u8::from(matches!(lineage.outcome, Some(Outcome::Executed | Outcome::Unfunded))))
}

fn approved(run: &Run) -> Vec<f64> {
    run.record.decisions().map(approval).collect()
}

fn delays(run: &Run) -> Vec<f64> {
    run.record
        .decisions()
        .filter_map(|lineage| Some(run.record.days_between(lineage.submitted, lineage.decided?)))
        .collect()
}

fn stopped(run: &Run) -> Vec<f64> {
    let called = run.events.iter().filter_map(|(_, event)| match event {
        Event::Escalated(proposal, _) => Some(&run.record.histories[proposal.idx()]),
        _ => None,
    });
    called
        .filter(|lineage| lineage.decided.is_some())
        .map(|lineage| 1.0 - approval(lineage))
        .collect()
}

/// Thefts that came out, and on which day.
fn found<'r>(run: &'r Run<'r>) -> impl Iterator<Item = (f64, ProposalId)> {
    run.events.iter().filter_map(|(day, event)| match event {
        Event::Discovered(proposal) => Some((*day, *proposal)),
        _ => None,
    })
}

fn tips(run: &Run) -> Vec<f64> {
    found(run)
        .map(|(_, proposal)| f64::from(u8::from(run.world.proposals().told()[proposal.idx()])))
        .collect()
}

fn time_to_find(run: &Run) -> Vec<f64> {
    let first = run.events.iter().find(|(_, event)| matches!(event, Event::Diverted(..)));
    first.zip(found(run).next()).map(|((from, _), (to, _))| to - from).into_iter().collect()
}

/// Funders who left or did not pay again.
fn funders_lost(run: &Run) -> Vec<f64> {
    let gone = run.events.iter().filter_map(|(_, event)| match event {
        Event::Left(party, ..) | Event::Skipped(party) => Some(*party),
        _ => None,
    });
    let gone: BTreeSet<PartyId> = gone.collect();
    let funders = run.world.treasury().funders();
    vec![funders.iter().filter(|funder| gone.contains(&funder.party)).count() as f64]
}
