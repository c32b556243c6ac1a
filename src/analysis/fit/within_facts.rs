//! Keeps the sets of assumptions behind a verdict within what is known.

use super::fact::Fact;
use super::parameters::{FittedParameter, Values};
use super::search::{Aim, Search, edits_at};
use super::tally::{Counter, counted_replicates};
use super::words::honest;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::command_line::{Edit, honest_edits};
use folkmoot_runs::variants::{Halt, Variant};
use std::ops::Range;

/// The facts with which the first rule set agrees as it is stated. Only these facts filter the sets
/// of assumptions.
pub(crate) struct KnownFacts {
    parameters: Vec<FittedParameter>,
    pub has_differing_fact: bool,
}

impl KnownFacts {
    /// Simulates the scenario and keeps the facts with which it agrees; `None` if there are no such
    /// facts.
    pub(crate) fn of(scenario: &Scenario, counter: Counter) -> Result<Option<KnownFacts>, Halt> {
        let mut facts = Fact::all_of(scenario);
        if facts.is_empty() {
            return Ok(None);
        }

        let honest = honest(scenario)?;
        let tally = counter.tally(&honest, counted_replicates(scenario))?;
        let has_differing_fact = facts.iter().any(|fact| fact.check(&tally).agrees == Some(false));
        facts.retain(|fact| fact.check(&tally).agrees == Some(true));

        let parameters = FittedParameter::all_of(scenario, &Values::of(scenario), &facts);
        Ok((!parameters.is_empty()).then_some(KnownFacts { parameters, has_differing_fact }))
    }

    /// Moves the fitted parameters of all rule sets in one set of assumptions alike, until the
    /// first rule set agrees with the facts. Returns whether it does.
    pub(crate) fn match_all(
        &self,
        scenarios: &mut [(usize, Scenario)],
        replicates: Range<u64>,
        counter: Counter,
    ) -> Result<bool, Halt> {
        let first = &scenarios[0].1;
        let build = |edits: &[Edit]| {
            Some(Variant::new(first, &[edits, &honest_edits()].concat())?.scenario)
        };
        let search = Search {
            parameters: &self.parameters,
            values: &Values::of(first),
            build: &build,
            replicates,
            aim: Aim::Agreement,
        };
        let setting = search.run(&*honest(first)?, counter)?;
        if !setting.agrees || setting.offsets.iter().all(|offset| offset.abs() <= 0.0) {
            return Ok(setting.agrees);
        }

        for (_, scenario) in scenarios {
            let edits = edits_at(&Values::of(scenario), &self.parameters, &setting.offsets);
            let Some(moved) = Variant::new(scenario, &edits) else { return Ok(false) };
            *scenario = moved.scenario;
        }
        Ok(true)
    }
}
