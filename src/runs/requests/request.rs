//! One logged request: where it stayed, and how it ended.

use crate::fates::{ProposalOutcome, StageResult};
use folkmoot_base::rules::optimistic::Ground;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::{Asks, Stage};
use folkmoot_base::units::{BodyId, Money, Tick, Ticks};
use folkmoot_engine::event::Outcome;
use folkmoot_engine::metrics::{History, PutOffTime, Wait};
use folkmoot_engine::scenario::{Scenario, Source};
use serde::Serialize;

/// The logged history of one proposal other than a motion.
pub struct Request {
    /// The name of the source and the request's number in it, as a trace shows them.
    pub name: String,
    /// The stages that the request went through, and its outcome.
    pub fate: ProposalOutcome,
    /// The index of the proposer's group.
    pub proposer_group: usize,
    /// The money that the request asks for.
    pub cost: Money,
    /// The part of the cost that the proposer means to steal.
    pub diverted: Money,
    /// The tick of the submission.
    pub submitted: Tick,
    /// The tick of the decision; `None` if the request is still open.
    pub decided: Option<Tick>,
    /// The tick in which a theft was discovered, if it was.
    pub discovered: Option<Tick>,
    /// Each tick with an objection.
    pub objections: Vec<Tick>,
    /// The grounds of the objections, each once.
    pub grounds: Vec<Ground>,
    /// The uncommitted money after the decision.
    pub money_left: Money,
    /// The places in which the request waited, without a gap from its submission to its decision or
    /// the end of the run.
    pub stays: Vec<Stay>,
    /// How the request ended. The ending is attributed to the last stay.
    pub end: End,
    /// The request's wait; `None` if it has none.
    pub(super) wait: Option<Wait>,
    pub(super) put_off: PutOffTime,
    /// The request's weight in the mean wait by number; 0 if reports do not count it.
    pub(super) weight: f64,
    /// The request's weight in the mean wait by money; 0 if reports do not count it.
    pub(super) weight_by_money: f64,
}

/// The time that a request spends in one place. The days between two stages count with the later
/// stage.
pub struct Stay {
    /// Whom the request waits for.
    pub place: Place,
    /// The tick in which the stay begins.
    pub from: Tick,
    /// The tick in which the stay ends.
    pub to: Tick,
    /// The part of the stay for which the request is put off.
    pub put_off: Ticks,
}

/// Whom a request waits for, in a form that can be compared between rule sets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Place {
    /// The team that asks.
    OwnTeam,
    /// A body, by its name in the scenario file.
    Body(String),
    /// A delay in which nobody decides.
    Nobody,
    /// The time that a request takes apart from its steps. No stay is there.
    Preparation,
}

/// What becomes of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum End {
    /// The request was approved and carried out.
    Paid,
    /// The request was rejected or withdrawn.
    Rejected,
    /// Nobody decided in time.
    Unanswered,
    /// There was no money for the request.
    NoMoney,
    /// The request was undecided at the end of the run.
    Open,
}

impl Request {
    /// Lets the last stay last until a tick.
    pub(super) fn stay_until(&mut self, now: Tick) {
        if let Some((last, earlier)) = self.stays.split_last_mut() {
            let put_off_earlier: u32 = earlier.iter().map(|stay| stay.put_off.0).sum();
            last.put_off = Ticks(self.put_off.until(now).0 - put_off_earlier);
            last.to = now;
        }
    }

    /// Returns the stage of a passage, under the rules that the request then followed.
    pub fn stage<'s>(&self, scenario: &'s Scenario, passage: &StageResult) -> &'s Stage {
        let kind = scenario.sources[self.fate.source.idx()].kind;
        &scenario.version(passage.version).kinds[kind.idx()].route[passage.stage.idx()]
    }
}

impl Stay {
    /// Returns a stay that has just begun.
    pub(super) fn new(place: Place, from: Tick) -> Stay {
        Stay { place, from, to: from, put_off: Ticks(0) }
    }
}

impl Place {
    /// Returns who decides a stage for the requests of a source.
    pub(super) fn of(scenario: &Scenario, source: &Source, stage: &Stage) -> Place {
        if stage.mechanism.asks() == Asks::Nothing {
            return Place::Nobody;
        }
        if stage.decider == Decider::OwnCell && source.cell().is_some() {
            return Place::OwnTeam;
        }
        stage
            .decider
            .body(source.own_body)
            .map_or(Place::Nobody, |body| Place::of_body(scenario, body))
    }

    /// Returns the place of a body.
    pub fn of_body(scenario: &Scenario, body: BodyId) -> Place {
        Place::Body(scenario.bodies[body.idx()].name.clone())
    }

    /// Returns the display name of the place, to follow "the".
    pub(crate) fn called(&self, scenarios: &[&Scenario]) -> String {
        match self {
            Place::OwnTeam => "own team".to_owned(),
            Place::Nobody => "waiting period".to_owned(),
            Place::Preparation => "preparation".to_owned(),
            Place::Body(key) => {
                let naming = scenarios.iter().find(|it| it.names.contains_key(key));
                naming.unwrap_or(&scenarios[0]).called(key)
            }
        }
    }
}

impl End {
    pub(super) fn of(history: &History) -> End {
        match history.outcome {
            None => End::Open,
            Some(Outcome::Executed) => End::Paid,
            Some(Outcome::Lapsed) => End::Unanswered,
            Some(_) if history.found_no_money() => End::NoMoney,
            Some(_) => End::Rejected,
        }
    }
}
