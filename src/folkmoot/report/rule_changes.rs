//! The report of `folkmoot sensitivity --rules`.

use super::number_format::{distinct, unit_suffix, value};
use super::{invalid, json};
use folkmoot_analysis::sensitivity::reform::{Reform, ReformRequest, Reforms, RuleEffect};
use folkmoot_base::format;
use folkmoot_engine::metrics::{Better, Column, Columns, Unit, id, name};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::words::list;
use folkmoot_runs::MODEL_VERSION;
use folkmoot_runs::error::Error;
use serde::Serialize;

/// The metrics reported for every change. The first is the default goal, because it cannot be
/// maximised by passing every proposal or by stopping every proposal.
const DEFAULT_METRICS: [&str; 6] = [
    id::DECISION_QUALITY,
    id::DRAINED_SHARE,
    id::HARM_PASSED_SHARE,
    id::GOOD_BLOCKED_SHARE,
    id::DELAY_MEDIAN_CENSORED_DAYS,
    id::GOVERNANCE_HOURS_PER_DECISION,
];

/// Which rule of a scenario to change first, and what that gains and costs.
#[derive(Serialize)]
pub struct RuleChangeReport<'a> {
    /// The scenario's name.
    pub scenario: &'a str,
    /// The random seed.
    #[serde(serialize_with = "json::serialize_seed")]
    pub seed: u64,
    /// The number of runs of each change in the screening.
    pub replicates: u64,
    /// The version of the model.
    pub model_version: &'a str,
    /// The recommendation, in sentences.
    pub text: String,
    /// The ids of the metrics, the goal first.
    pub metrics: Vec<&'a str>,
    /// The changes and their effects.
    #[serde(flatten)]
    pub found: Reforms,
}

impl<'a> RuleChangeReport<'a> {
    /// Reports what [`reforms`](folkmoot_analysis::sensitivity::reform::reforms) returned for a
    /// request.
    pub fn new(request: &ReformRequest<'a>, found: Reforms) -> Self {
        let ReformRequest { scenario: Scenario { name, seed, .. }, metrics, replicates, .. } =
            *request;
        let text = recommendation(request, &found);
        let metrics = metrics.iter().map(|metric| metric.id.as_str()).collect();
        RuleChangeReport {
            scenario: name,
            seed: *seed,
            replicates,
            model_version: MODEL_VERSION,
            text,
            metrics,
            found,
        }
    }
}

/// Returns the metrics for judging rule changes: the named ones that the scenario has, then the
/// usual ones. The first is the goal.
///
/// # Errors
/// When neither higher nor lower values of the goal are better.
pub fn rule_change_metrics(scenario: &Scenario, named: &[String]) -> Result<Vec<Column>, Error> {
    let usual = DEFAULT_METRICS
        .into_iter()
        .filter(|id| *id != id::DRAINED_SHARE || scenario.organisation.adversary.is_some());
    let ids = distinct(named.iter().map(String::as_str).chain(usual));
    let columns = Columns::of(scenario);
    let metrics: Vec<Column> = ids
        .iter()
        .filter_map(|id| columns.all().find(|column| column.id == *id).cloned())
        .collect();
    if metrics[0].better == Better::Neither {
        let hint = format!("name the goal first: `--metrics {},{}`", DEFAULT_METRICS[0], ids[0]);
        return Err(invalid(
            "the command line",
            &format!("`{}`", ids[0]),
            "a metric for which higher or lower is better",
            &hint,
        ));
    }
    Ok(metrics)
}

/// Writes the recommendation: which change to make first, what it gains and what its drawbacks are.
fn recommendation(request: &ReformRequest, found: &Reforms) -> String {
    let goal = name(&request.metrics[0].id);
    if found.screening.iter().all(|reform| reform.effects[0].is_none()) {
        let hint = "`folkmoot run` shows whether anything gets decided; `--metrics` sets another goal, such as `backlog`.";
        return format!(
            "No change can be evaluated: under the current rules no run has a value for {goal}. {hint}"
        );
    }

    let is_attacked = request.scenario.organisation.adversary.is_some();
    let scope = if is_attacked {
        "This applies to the attack in the scenario; `folkmoot stress` lets the adversary adapt. "
    } else {
        ""
    };
    let Some(best) = found.finalists.first().filter(|best| best.helps()) else {
        let condition = if found.n_laxer > 0 { " without making misuse easier" } else { "" };
        return format!(
            "{scope}None of {} single rule changes significantly improves {goal}{condition}.",
            found.screening.len()
        );
    };

    let shift = best.effects[0]
        .map_or_else(String::new, |effect| describe_shift(request.metrics[0].unit, effect));
    let mut text =
        format!("{scope}Change this first ({}): {goal} goes {shift}.", best.change.words);
    if let Some(drawback) = describe_drawbacks(best) {
        text += &format!(" {drawback}");
    }

    let reach = |reform: &Reform| reform.effects[0].and_then(|effect| effect.interval);
    let overlaps = |other: &Reform| {
        reach(best).zip(reach(other)).is_some_and(|(a, b)| a[0] <= b[1] && b[0] <= a[1])
    };
    let rivals =
        ('B'..).zip(&found.finalists[1..]).filter(|(_, other)| other.helps() && overlaps(other));
    let rivals: Vec<String> = rivals.map(|(letter, _)| letter.into()).collect();
    if !rivals.is_empty() {
        text += &format!(" {} may be as good.", list(&rivals));
    }

    let warnings = |edits| {
        Scenario::parse_with("", &request.scenario.resolved, edits)
            .map(|(_, all)| all)
            .unwrap_or_default()
    };
    let known = warnings(&[]);
    if let Some(new) = warnings(&best.change.edits)
        .iter()
        .find(|new| known.iter().all(|old| old.message != new.message))
    {
        text += &format!(" After this change, `check` warns: {}.", new.message);
    }
    text
}

pub(crate) fn describe_shift(unit: Unit, effect: RuleEffect) -> String {
    format!(
        "from {} to {}{}",
        format_value(unit, effect.before),
        format_value(unit, effect.after),
        unit_suffix(unit)
    )
}

/// Formats a metric's value. Scores get three decimals, because they often differ only in the
/// third.
pub(crate) fn format_value(unit: Unit, number: f64) -> String {
    if unit == Unit::Score { format::fixed(number, 3) } else { value(unit, number) }
}

/// Describes a change's gains and drawbacks when everybody is honest. Returns `None` if they were
/// not measured or there are none.
pub(crate) fn describe_drawbacks(reform: &Reform) -> Option<String> {
    let findings = reform.findings.as_ref().filter(|it| it.iter().next().is_some())?;
    Some(format!("If everybody is honest: {}", findings.list_differences()))
}
