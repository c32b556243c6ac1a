//! The assumed rates under "Check against your minutes.", in words and as figures that can be
//! corrected.

use crate::edit::key_of;
use folkmoot_analysis::fit::{self, Habits};
use folkmoot_base::format::{trimmed, whole_percent};
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::Scenario;
use serde::Serialize;

#[derive(Clone, Default)]
pub(crate) struct Rates {
    pub words: String,
    /// The words for the readers of a brief.
    pub records: String,
    pub(super) rates: Vec<Rate>,
    pub(super) agreement: String,
}

#[derive(Clone, Serialize)]
pub(super) struct Rate {
    kind: String,
    path: String,
    label: String,
    /// The rate as display text: the value stated in the scenario's facts, or else the simulated
    /// value.
    text: String,
    /// The simulated value, if its text differs from `text`.
    simulated: Option<String>,
    is_guess: bool,
}

impl Rates {
    pub(crate) fn of(habits: &Habits, scenario: &Scenario) -> Rates {
        let differing =
            habits.facts.iter().zip(&habits.rows).filter(|(it, _)| it.agrees == Some(false));
        let differences = differing.map(|(_, [label, known, simulated, _])| {
            format!("{}: your minutes have {known}, the simulation {simulated}.", capital(label))
        });
        let agreement = if habits.has_disagreement() {
            differences.collect::<Vec<_>>().join(" ")
        } else {
            habits.agreement.clone()
        };
        Rates {
            words: habits.describe(),
            records: habits.describe_for_board(),
            rates: habits.rates.iter().map(|rate| Rate::of(rate, scenario)).collect(),
            agreement,
        }
    }

    /// Returns an empty list of rates, with a message to show in their place.
    pub(crate) fn none(message: String) -> Rates {
        Rates { words: message.clone(), agreement: message, ..Rates::default() }
    }
}

impl Rate {
    fn of(rate: &fit::Rate, scenario: &Scenario) -> Rate {
        let words = |n: f64| {
            if rate.is_share { whole_percent(n) } else { trimmed(n, usize::from(n < 3.0)) }
        };
        let simulated = words(rate.simulated);
        let text = stated(rate, scenario).map_or_else(|| simulated.clone(), words);
        Rate {
            kind: rate.kind.clone(),
            path: rate.path.clone(),
            label: capital(&rate.label),
            simulated: (simulated != text).then_some(simulated),
            text,
            is_guess: !rate.is_stated,
        }
    }
}

fn stated(rate: &fit::Rate, scenario: &Scenario) -> Option<f64> {
    let (_, facts) = scenario.facts.iter().find(|(kind, _)| *kind == rate.kind)?;
    let per_day = match rate.path.as_str() {
        "passed" => return facts.passed.map(|share| share.value()),
        "objected" => return facts.objected.map(|share| share.value()),
        "decided" if facts.decided_is_guess => return None,
        "decided" => f64::from(facts.decided) / facts.over.in_days(),
        path => facts.special_meetings.get(key_of(path))?.per_day(),
    };
    Some(365.0 * per_day)
}
