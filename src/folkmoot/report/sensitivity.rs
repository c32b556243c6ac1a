//! The report of `folkmoot sensitivity` for a sweep.

use super::number_format::{difference_suffix, value};
use super::{evidence::missing_values_warning, json};
use folkmoot_analysis::sensitivity::indices::{Dependence, Sensitivity};
use folkmoot_base::stats::sensitivity::{Estimate, Measure};
use folkmoot_engine::metrics::Unit;
use folkmoot_explain::words::list;
use folkmoot_runs::plan::DesignKind;
use serde::{Serialize, Serializer};
use serde_json::{Value, json};

/// The inputs that each metric of a sweep depends on, as
/// [`sensitivity`](folkmoot_analysis::sensitivity::indices::sensitivity) estimates them from a
/// result folder.
pub struct SensitivityReport<'a>(pub &'a Sensitivity);

impl Serialize for SensitivityReport<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Sensitivity { swept, way, findings, left_out, .. } = self.0;
        let design = match way {
            DesignKind::Walks(_) => "morris",
            DesignKind::Blocks => "saltelli",
            DesignKind::Given => "given",
        };
        let object = json!({
            "design": design,
            "command": swept.manifest.command,
            "seed": json::seed(swept.manifest.seed),
            "model_version": swept.manifest.model_label(),
            "runs": swept.manifest.runs.total(),
            "runs_failed": swept.manifest.runs.failed(),
            "answers": findings.iter().map(|finding| finding_json(self.0, finding)).collect::<Value>(),
            "left_out": left_out.iter().map(|(metric, why)| json!({ "metric": metric, "why": why })).collect::<Value>(),
        });
        object.serialize(serializer)
    }
}

fn finding_json(answer: &Sensitivity, finding: &Dependence) -> Value {
    let path = |input: &usize| answer.inputs[*input].path.as_str();
    let estimates = finding.estimates.iter().map(|Estimate { input, measure, value, interval, how, n }| {
        let input = input.as_ref().map(path);
        let measure = measure.name();
        let (low, high) = interval.unzip();
        json!({ "input": input, "measure": measure, "estimate": value, "low": low, "high": high, "method": how.name(), "n": n })
    });
    json!({
        "metric": finding.metric.id,
        "at": finding.at,
        "text": describe_finding(answer, finding).trim_end(),
        "ranking": finding.ranking.iter().map(path).collect::<Value>(),
        "told": finding.ranking.iter().filter(|input| finding.told(**input).is_some()).map(path).collect::<Value>(),
        "together": finding.together.iter().map(|group| group.iter().map(path).collect::<Value>()).collect::<Value>(),
        "runs": finding.runs[1],
        "runs_with_value": finding.runs[0],
        "warnings": finding_warnings(answer, finding),
        "estimates": estimates.collect::<Value>(),
    })
}

/// States in one line which inputs a metric depends on.
pub(crate) fn describe_finding(answer: &Sensitivity, finding: &Dependence) -> String {
    let significant: Vec<(usize, &Estimate)> =
        finding.ranking.iter().filter_map(|&input| Some((input, finding.told(input)?))).collect();
    let n = answer.inputs.len();
    let id = &finding.metric.id;
    let at = setting_clause(finding);

    let Some((first, estimate)) = significant.first() else {
        let most = finding
            .estimates
            .iter()
            .filter(|estimate| estimate.measure.ranks())
            .map(|estimate| estimate.n)
            .max();
        return match most {
            None if finding.runs[0] < finding.runs[1] => {
                format!(
                    "{id}{at}: too few {} have values to estimate its sensitivity\n",
                    answer.size.1
                )
            }
            _ => format!(
                "{id}{at} depends significantly on none of the {n} inputs{}\n",
                sample_size_clause(answer, most)
            ),
        };
    };

    // Inputs that move together are named once.
    let named = |place: usize| {
        finding
            .fellows(significant[place].0)
            .any(|other| significant[..place].iter().any(|(before, _)| *before == other))
    };
    let runners_up = (1..significant.len()).filter(|&place| !named(place)).take(2);
    let then: Vec<String> =
        runners_up.map(|at| input_name(answer, finding, significant[at].0)).collect();
    let then =
        if then.is_empty() { String::new() } else { format!("; then on {}", then.join(" and ")) };

    let rest = match n - significant.len() {
        0 => String::new(),
        1 => format!("; 1 of {n} inputs has no significant effect"),
        silent => format!("; {silent} of {n} inputs have no significant effect"),
    };
    let best =
        format_effect_size(finding, estimate) + &sample_size_clause(answer, Some(estimate.n));
    format!(
        "{id}{at} depends most on {}: {best}{then}{rest}\n",
        input_name(answer, finding, *first)
    )
}

/// Names the setting of the axes that are held fixed.
fn setting_clause(finding: &Dependence) -> String {
    if finding.at.is_empty() { String::new() } else { format!(", where {},", finding.at) }
}

/// Returns the name of an input, followed by the names of the inputs that vary together with it.
fn input_name(answer: &Sensitivity, finding: &Dependence, input: usize) -> String {
    let fellows: Vec<&str> =
        finding.fellows(input).map(|other| answer.inputs[other].short.as_str()).collect();
    let with =
        if fellows.is_empty() { String::new() } else { format!(" with {}", fellows.join(" and ")) };
    answer.inputs[input].short.clone() + &with
}

/// Returns a clause such as ` in 8 of 10 points`, or an empty string if all walks, samples or
/// points have values.
fn sample_size_clause(answer: &Sensitivity, n: Option<usize>) -> String {
    let (all, what) = answer.size;
    n.filter(|n| *n < all).map_or_else(String::new, |n| format!(" in {n} of {all} {what}"))
}

/// Lists the limitations of a finding.
pub(crate) fn finding_warnings(answer: &Sensitivity, finding: &Dependence) -> Vec<String> {
    let together = |group: &Vec<usize>| {
        let names: Vec<String> =
            group.iter().map(|&input| answer.inputs[input].short.clone()).collect();
        let mind = "their effects cannot be separated, and each one's rank correlation is that of the whole group";
        format!("{} vary together: {mind}", list(&names))
    };

    let of = format!("{}{}", finding.metric.id, setting_clause(finding));
    // A regression needs more points than inputs.
    let least = answer.inputs.len() + 3;
    let n = finding
        .estimates
        .iter()
        .find(|estimate| estimate.measure == Measure::Pawn)
        .map(|estimate| estimate.n);
    let few = n
        .filter(|n| *n < least)
        .map(|n| format!("{of} has a value at {n} points: rank correlations need {least}"));

    let is_tested =
        finding.ranking.iter().all(|input| finding.of(Some(*input), Measure::Floor).is_some());
    let untested = (!is_tested).then(|| {
        format!(
            "with one run per point, effects on {of} cannot be distinguished from simulation noise"
        )
    });

    let warnings = [missing_values_warning(&of, finding.runs, ""), untested, few];
    warnings.into_iter().flatten().chain(finding.together.iter().map(together)).collect()
}

/// Formats the estimate that makes an input significant.
fn format_effect_size(finding: &Dependence, estimate: &Estimate) -> String {
    let describe = |unit: Unit, suffix: &str| {
        value(unit, estimate.value) + suffix + &interval_text(unit, estimate)
    };
    match estimate.measure {
        Measure::MuStar | Measure::Mu => describe(
            finding.unit(),
            &format!("{} over its range", difference_suffix(finding.unit())),
        ),
        Measure::TotalOrder => describe(Unit::Share, " % of the variance"),
        Measure::Pawn => describe(Unit::Score, " of 1 by PAWN"),
        _ => format!("rank correlation {}", describe(Unit::Score, "")),
    }
}

/// Formats the interval of an estimate, with a space before it.
pub(crate) fn interval_text(unit: Unit, estimate: &Estimate) -> String {
    let shown = |(low, high)| format!(" ({} to {})", value(unit, low), value(unit, high));
    estimate.interval.map_or_else(String::new, shown)
}
