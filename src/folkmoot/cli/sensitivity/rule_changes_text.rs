//! Text output of `sensitivity --rules`: which rule to change first, what that gains and what it
//! costs.

use crate::cli::command_line::Line;
use crate::cli::number_format::{aligned_table, difference_suffix};
use crate::cli::trace_text::{wrapped, wrapped_after};
use crate::report::rule_changes::{
    RuleChangeReport, describe_drawbacks, describe_shift, format_value,
};
use folkmoot_analysis::sensitivity::reform::{FINAL_FACTOR, ReformRequest, Reforms, RuleEffect};
use folkmoot_base::format::{self, count_of};
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::{Column, Unit};

/// Renders the report; `again` is the command that reproduces it.
pub(crate) fn render(request: &ReformRequest, report: &RuleChangeReport, again: &str) -> String {
    let mut text = wrapped(&report.text, "");
    for (letter, reform) in ('A'..).zip(&report.found.finalists) {
        let doubt = match reform.effects[0].and_then(|effect| effect.is_gain) {
            _ if reform.helps() => "",
            Some(true) => " Little or no change.",
            Some(false) | None => " No significant improvement.",
        };
        text += "\n";
        text += &wrapped_after(
            &format!("{letter}  "),
            &format!("{}.{doubt}", capital(&reform.change.words)),
            "   ",
        );
        let goal = reform.effects[0].map(|effect| goal_row(&request.metrics[0], effect));
        text += &aligned_table(goal);
        text.extend(describe_drawbacks(reform).map(|drawback| wrapped(&drawback, "   ")));
        text += &format!("  {}\n", Line(String::new()).sets(&reform.change.edits).0);
    }
    let method = wrapped(&describe_method(request, &report.found), "");
    format!("{text}\n{}\nAll differences are in sensitivity.csv.\nTo reproduce: {again}\n", method)
}

/// Describes the method and its limits.
fn describe_method(request: &ReformRequest, found: &Reforms) -> String {
    let ReformRequest { scenario, metrics, replicates, .. } = *request;
    let n = found.screening.len();
    let runs = count_of(replicates, "run");
    let mut text = format!("The goal is {}. {} ", metrics[0].id, metrics[0].definition);
    text += &format!(
        "{n} single rule changes were screened on {runs} each, with common random numbers, seed {}.",
        scenario.seed
    );

    let finals = format!(
        "The numbers above come from {} new runs of each of the most promising changes. In brackets: 95 % intervals \
             of the difference, simultaneous over these changes. Gains and drawbacks are those of \
         `folkmoot compare --honest` with as many runs, which also gives their verdicts.",
        FINAL_FACTOR * replicates
    );
    let turnout = "Where `turnout` is set, the length of the window does not affect turnout.";

    for (holds, remark) in [
        (
            found.n_stalling > 0,
            format!(
                "Changes excluded because they leave more proposals undecided: {}.",
                found.n_stalling
            ),
        ),
        (
            found.n_laxer > 0,
            format!(
                "Changes excluded because fewer people could pay themselves, or take more: {}.",
                found.n_laxer
            ),
        ),
        (!found.finalists.is_empty(), finals),
        (scenario.groups.iter().any(|group| group.turnout.is_some()), turnout.to_owned()),
        (
            metrics.iter().any(|metric| metric.unit == Unit::MeritPerMonth),
            scenario.describe_value_unit(),
        ),
        (found.runs_failed > 0, format!("Failed runs, not counted: {}.", found.runs_failed)),
    ] {
        text.extend(holds.then(|| format!(" {remark}")));
    }
    text
}

fn goal_row(metric: &Column, effect: RuleEffect) -> [String; 4] {
    let signed = |number: f64| format::signed(&format_value(metric.unit, number));
    let interval = effect.interval.map(|[low, high]| {
        format!("({} to {}{})", signed(low), signed(high), difference_suffix(metric.unit))
    });

    [
        "   goal".to_owned(),
        folkmoot_engine::metrics::name(&metric.id),
        describe_shift(metric.unit, effect),
        interval.unwrap_or_default(),
    ]
}
