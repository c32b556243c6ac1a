//! A parameter's range in a tornado analysis: its plausible range if it has one, else half to
//! double, or as near as the scenario allows.

use folkmoot_engine::scenario::{Parameter, Scenario};
use folkmoot_runs::variants::Variant;
use rayon::iter::{IndexedParallelIterator, IntoParallelRefIterator, ParallelIterator};

/// The direction in which a tornado analysis moves a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// Towards half of the value, or the low end of its plausible range.
    Half,
    /// Towards twice the value, or the high end of its plausible range.
    Double,
}

impl Direction {
    /// Returns the direction's name in tables: `half` or `double`.
    pub fn name(self) -> &'static str {
        match self {
            Direction::Half => "half",
            Direction::Double => "double",
        }
    }

    /// Returns the factors to try on a parameter, the farthest first. The first that the scenario
    /// allows is used.
    fn factors(self) -> [f64; 4] {
        match self {
            Direction::Half => [0.5, 0.6, 0.75, 0.9],
            Direction::Double => [2.0, 1.5, 1.25, 1.1],
        }
    }
}

/// A scenario with one number moved.
pub(crate) struct Perturbation {
    /// The index of the assumption that was moved.
    pub assumption: usize,
    /// Whether the number was lowered or raised.
    pub side: Direction,
    /// The new value, as a scenario would write it, without quotes.
    pub to: String,
    /// The scenario with the new value.
    pub scenario: Scenario,
}

/// Returns the scenario with each assumption lowered and raised in turn, where that is valid.
pub(crate) fn perturbations(scenario: &Scenario, assumptions: &[Parameter]) -> Vec<Perturbation> {
    let both = |(assumption, parameter): (usize, &Parameter)| {
        let step = |side| {
            let (text, scenario) = moved(scenario, parameter, side)?;
            Some(Perturbation { assumption, side, to: text.trim_matches('"').to_owned(), scenario })
        };
        [Direction::Half, Direction::Double]
            .into_iter()
            .filter_map(step)
            .collect::<Vec<Perturbation>>()
    };
    assumptions.par_iter().enumerate().flat_map_iter(both).collect()
}

/// Moves a parameter by the farthest factor that gives a valid, different scenario. Returns the new
/// value as text and that scenario; `None` if no factor does.
fn moved(
    scenario: &Scenario,
    parameter: &Parameter,
    side: Direction,
) -> Option<(String, Scenario)> {
    for factor in side.factors() {
        for number in scaled_candidates(parameter, factor) {
            if (number - parameter.number).abs() <= 1e-9 * parameter.number.abs() {
                continue;
            }

            let text = parameter.with(number);
            if let Some(other) = Variant::new(scenario, &[(parameter.path.clone(), text.clone())])
                && other.scenario.resolved != scenario.resolved
            {
                return Some((text, other.scenario));
            }
        }
    }
    None
}

/// Multiplies a parameter by a factor in three ways, in the order to try them: exactly, capped as a
/// share, and rounded outwards. One that has a plausible range goes to its end instead.
fn scaled_candidates(parameter: &Parameter, factor: f64) -> [f64; 3] {
    if let Some([low, high]) = parameter.plausible_range() {
        return [if factor < 1.0 { low.min(parameter.number) } else { high.max(parameter.number) };
            3];
    }
    let exact = parameter.number * factor;
    let whole = if parameter.unit == "%" { 100.0 } else { 1.0 };
    let exceeds_whole = parameter.number < whole && exact > whole;
    [
        exact,
        if exceeds_whole { whole } else { exact },
        if factor < 1.0 { exact.floor() } else { exact.ceil() },
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_engine::scenario::PRESETS;

    #[test]
    fn numbers_are_moved_as_far_as_the_scenario_allows() {
        let scenario = Scenario::parse("partnership", PRESETS[0].text)
            .unwrap_or_else(|problems| panic!("{problems}"));
        let parameter = |path: &str, number: f64, unit: &str| Parameter {
            path: path.to_owned(),
            number,
            unit: unit.to_owned(),
            by_author: true,
        };
        let assumptions = [
            parameter("people.core.context", 0.6, ""),
            parameter("people.core.count", 4.0, ""),
            parameter("bodies.core.meets.attendance", 80.0, "%"),
            parameter("adversary.plan.0.self_deal.every", 30.0, " days"),
            parameter("people.core.tolerance", 0.0, ""),
        ];

        let found: Vec<(usize, &str, String)> = perturbations(&scenario, &assumptions)
            .into_iter()
            .map(|step| (step.assumption, step.side.name(), step.to))
            .collect();
        let expected = [
            (0, "half", "0.3"),
            (0, "double", "1"),
            // The adversary has three of the seats.
            (1, "half", "3"),
            (1, "double", "8"),
            (2, "half", "40%"),
            (2, "double", "100%"),
            (3, "half", "15 days"),
            (3, "double", "60 days"),
        ];
        assert_eq!(found, expected.map(|(idx, side, to)| (idx, side, to.to_owned())));
    }
}
