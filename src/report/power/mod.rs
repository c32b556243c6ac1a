//! Reports of `folkmoot power`: a priori voting power in one body, and over the routes of a scenario.

mod json;
pub mod routes;
pub mod sheet;
pub mod stages;

use crate::scenario::Scenario;
use serde::Serialize;

/// Voting power in a scenario at the start of a run, if every member votes for or against.
#[derive(Serialize)]
pub struct PowerReport {
    /// The scenario's name.
    pub scenario: String,
    /// The scenario's seed, in decimal digits.
    pub seed: String,
    /// The run that supplies members and weights: always 0.
    pub replicate: u64,
    /// Power across all stages, for each kind and size of decision.
    pub whole_way: Vec<routes::RoutePower>,
    /// Power in each stage on its own.
    pub stages: Vec<stages::AtRest>,
    /// Who can have a member dismissed, as sentences, if that needs no motion.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dismissal: Option<String>,
}

impl PowerReport {
    /// Computes the indices: exactly if that takes only seconds, and otherwise by sampling.
    pub fn new(scenario: &Scenario) -> Self {
        let (whole_way, stages) = (routes::power_of_all_routes(scenario), stages::of(scenario));
        let (seed, dismissal) = (scenario.seed.to_string(), crate::story::control::dismissal_without_motion(scenario));
        PowerReport { scenario: scenario.name.clone(), seed, replicate: 0, whole_way, stages, dismissal }
    }
}
