//! One logged request: where it stayed, and how it ended.

use crate::runs::fates::{ProposalOutcome, StageResult};
use folkmoot_base::rules::optimistic::Ground;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::{Asks, Stage};
use folkmoot_base::units::{BodyId, Money, Tick};
use folkmoot_model::event::Outcome;
use folkmoot_model::metrics::History;
use folkmoot_model::scenario::{Scenario, Source};
use serde::Serialize;

/// The logged history of one proposal other than a motion.
pub struct Request {
    /// The name of the source and the request's number in it, as a trace shows them.
    pub name: String,
    pub fate: ProposalOutcome,
    pub proposer_group: usize,
    pub cost: Money,
    /// The part of the cost that the proposer means to steal.
    pub diverted: Money,
    pub submitted: Tick,
    pub decided: Option<Tick>,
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
    /// The request's weight in the mean wait by number; 0 if reports do not count it.
    pub(super) weight: f64,
    /// The request's weight in the mean wait by money; 0 if reports do not count it.
    pub(super) weight_by_money: f64,
}

/// The time that a request spends in one place. The days between two stages count with the later
/// stage.
pub struct Stay {
    pub place: Place,
    pub from: Tick,
    pub to: Tick,
}

/// Whom a request waits for, in a form that can be compared between rule sets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Place {
    OwnTeam,
    /// A body, by its name in the scenario file.
    Body(String),
    /// A delay in which nobody decides.
    Nobody,
}

/// What becomes of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum End {
    Paid,
    /// The request was rejected or withdrawn.
    Rejected,
    /// Nobody decided in time.
    Unanswered,
    NoMoney,
    Open,
}

impl Request {
    pub fn stage<'s>(&self, scenario: &'s Scenario, passage: &StageResult) -> &'s Stage {
        let kind = scenario.sources[self.fate.source.idx()].kind;
        &scenario.version(passage.version).kinds[kind.idx()].route[passage.stage.idx()]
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

    pub fn of_body(scenario: &Scenario, body: BodyId) -> Place {
        Place::Body(scenario.bodies[body.idx()].name.clone())
    }

    /// Returns the display name of the place, to follow "the".
    pub(crate) fn called(&self, scenarios: &[&Scenario]) -> String {
        match self {
            Place::OwnTeam => "own team".to_owned(),
            Place::Nobody => "waiting period".to_owned(),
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
