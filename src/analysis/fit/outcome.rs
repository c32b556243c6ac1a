//! Words what a fit has made of each fact. The verdict and the level are those of the fitted
//! scenario, so that every later report on it says the same.

use super::fact::{Check, Measure};
use super::parameters::{FittedParameter, Values};
use super::values::Movement;
use super::words;
use folkmoot_base::format::{count_of, significant};
use folkmoot_base::math::exp;
use folkmoot_engine::scenario::Scenario;

/// What became of the change that was to match a fact, with the offset of its parameter.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Change {
    Made(f64),
    /// It did not match the fact, and was taken back.
    Failed(f64),
    /// It took the simulation away from another fact, and was taken back.
    Harmful,
}

pub(super) fn describe(
    scenario: &Scenario,
    values: &Values,
    check: &Check,
    parameter: &FittedParameter,
    change: Change,
) -> String {
    let label = words::label(scenario, check);
    let [known, simulated] = words::levels(check);
    let Some(agrees) = check.agrees else {
        return format!(
            "Not matched here: {label}, because these rules send that body nothing. `compare` and `brief` match it \
             under an amendment that does."
        );
    };

    let (Change::Made(offset) | Change::Failed(offset)) = change else {
        let verdict = if agrees && !check.is_far_off() { "Near enough" } else { "Not matched" };
        return format!(
            "{verdict}: {label}, {known}; simulated {simulated}. Matching it would take the simulation away from another of your figures."
        );
    };
    // The search leaves a parameter at rest if moving it has no effect.
    let has_moved = offset.abs() > 0.0;
    let is_kept = has_moved && matches!(change, Change::Made(_));
    let how = describe_offset(parameter, offset);
    if agrees && check.is_far_off() {
        let after = if is_kept { format!(" ({how})") } else { String::new() };
        return format!(
            "Too few to tell: {label}, {known}; simulated {simulated}{after}. Chance can explain that in {}: count more years.",
            count_of(check.of.n_cases as u64, "request")
        );
    }

    let wanted = if has_moved { offset } else { parameter.limits[1] };
    if (has_moved || !agrees)
        && let Some(path) = values.first_held(&parameter.keys, wanted)
    {
        let verdict = if agrees { "Near enough" } else { "Cannot match" };
        return format!(
            "{verdict}: {label}, {known}; simulated {simulated}. `{path}` stays within what you state under [ranges]."
        );
    }

    if !agrees {
        let tried =
            if has_moved { format!(" A gap remains even if {how}.") } else { String::new() };
        let question = suggest_cause(check);
        format!("Cannot match: {label}, {known}; these rules give {simulated}.{tried} {question}")
    } else if is_kept {
        format!("Matched: {label}, {known}; now {simulated} ({how}).")
    } else {
        format!("Agrees as it is: {label}, {known}; simulated {simulated}.")
    }
}

fn describe_offset(parameter: &FittedParameter, offset: f64) -> String {
    let factor = significant((100.0 * exp(offset)).round() / 100.0);
    let rises = offset > 0.0;
    match parameter.fact.measure {
        Measure::Decided => format!("requests come {factor} times as often"),
        Measure::Turnout | Measure::Lapsed => {
            format!("{} members take part", if rises { "more" } else { "fewer" })
        }
        Measure::Passed if rises && parameter.keys.iter().any(|it| it.1 == Movement::Laxer) => {
            "ideas are better, and members look less closely".to_owned()
        }
        Measure::Passed => format!("ideas are {}", if rises { "better" } else { "worse" }),
        Measure::Objected => {
            format!("members are {} to object", if rises { "slower" } else { "quicker" })
        }
        Measure::SpecialMeetings(_) | Measure::Wait | Measure::MeanWait => {
            format!("people try to call one {} often", if rises { "more" } else { "less" })
        }
    }
}

pub(super) fn suggest_cause(check: &Check) -> &'static str {
    match check.of.measure {
        Measure::Wait | Measure::MeanWait => {
            "Are decisions also taken between meetings, or is a step often skipped?"
        }
        Measure::Decided => {
            "Does a limit, the money or the calendar hold requests back, or do they belong to another kind?"
        }
        Measure::Turnout | Measure::Lapsed => {
            "Are the quorum and the voting weights right, and do proxies count?"
        }
        Measure::Passed => "Are the quorum, the majority and the money right?",
        Measure::Objected => {
            "Are objections also made on grounds that the simulation lacks, or settled informally?"
        }
        Measure::SpecialMeetings(_) => "Are such meetings also called for other business?",
    }
}
