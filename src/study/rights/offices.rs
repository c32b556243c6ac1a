//! Who holds an elected office of one seat in a staged dispute: the side that has most of its electors.
//!
//! An officer who signs can stop everything, and simulated electors do not know who is in dispute. A mean
//! over their elections would describe neither a side with the office nor one without it.

use super::Side;
use super::sides::deciding_body_ids;
use folkmoot_base::format::{distinct, list};
use folkmoot_base::units::{BodyId, GroupId};
use folkmoot_model::engine::Simulation;
use folkmoot_model::scenario::Scenario;
use std::cmp::Ordering;

const OPEN_CAVEAT: &str = "What a side can stop is a mean over elections: \
    it can be far less while none of its members holds an office that decides.";

/// The deciding offices of one seat for which both a side and others stand.
#[derive(Default)]
pub(super) struct ContestedOffices {
    pub won: Vec<BodyId>,
    pub lost: Vec<BodyId>,
    /// Whether any is left to its election, because its electors are evenly split or weighted.
    has_open: bool,
}

impl ContestedOffices {
    pub(super) fn of(scenario: &Scenario, side: &Side) -> ContestedOffices {
        let is_own = |group: usize| side.groups.contains(&scenario.groups[group].name);
        let stands = |id: &GroupId| is_own(id.idx());

        let mut offices = ContestedOffices::default();
        for id in distinct(deciding_body_ids(scenario)) {
            let body = &scenario.bodies[id.idx()];
            let Some(election) = body.elected else { continue };
            let is_contested = body.groups.iter().any(stands) && !body.groups.iter().all(stands);
            if !is_contested || body.seats(&scenario.groups) != 1 {
                continue;
            }

            let start = Simulation::new(scenario, 0);
            let electors = start.world().seats().members(election.by);
            let n_own = electors.clone().filter(|party| is_own(scenario.group_of(*party))).count();
            match (election.weight, (2 * n_own).cmp(&electors.count())) {
                (None, Ordering::Greater) => offices.won.push(id),
                (None, Ordering::Less) => offices.lost.push(id),
                _ => offices.has_open = true,
            }
        }
        offices
    }
}

impl Side {
    /// Returns sentences on the elected offices with which, or without which, it stops spending.
    pub fn describe_offices(&self, scenario: &Scenario) -> Vec<String> {
        let ContestedOffices { won, lost, has_open } = ContestedOffices::of(scenario, self);
        let called = |id: &BodyId| scenario.called(&scenario.bodies[id.idx()].name);

        let mut sentences = Vec::new();
        for (offices, with, whose) in
            [(won, "with", "this side has"), (lost, "without", "others have")]
        {
            let names: Vec<String> = offices.iter().map(called).collect();
            let noun = match names.len() {
                0 => continue,
                1 => "office",
                _ => "offices",
            };
            sentences.push(format!(
                "What the {} can stop is counted {with} the {noun} of {}, for which {whose} most votes.",
                self.name,
                list(&names)
            ));
        }

        sentences.extend(has_open.then(|| OPEN_CAVEAT.to_owned()));
        sentences
    }
}
