//! Words the assumptions that change the choice when they are halved or doubled.

use super::criteria;
use crate::report::brief::analysis::{AssumptionResult, Brief, DecisiveAssumption};
use crate::report::brief::page::context::Context;
use crate::report::brief::page::verdict::Verdict;
use crate::report::brief::page::{Alternative, Doubt};

/// Fills `answers` into the condition of `switch`, and sets them against the `assumed` share.
fn format_condition(
    switch: &DecisiveAssumption,
    answers: &[&AssumptionResult],
    assumed: Option<&str>,
) -> String {
    // The verb agrees with a single thief.
    let when = match (&switch.singular, answers) {
        (Some((at, singular)), [only]) if only.words == switch.steps[*at].words => singular,
        _ => &switch.when,
    };

    let answers: Vec<String> =
        answers.iter().map(|step| describe_reversing_value(switch, step)).collect();
    let assumed = assumed.map_or_else(String::new, |share| format!(" instead of {share}"));
    when.replace("{}", &format!("{}{assumed}", answers.join(" or ")))
}

/// States the nearest value on each side of the assumption that reverses the recommendation.
///
/// * `assumed_share`: the assumed value, to mention beside it; `None` if a chart shows it.
fn reversing_condition(switch: &DecisiveAssumption, assumed_share: Option<&str>) -> String {
    let assumed = switch.steps.iter().position(|step| step.assumed).unwrap_or(0);
    let reverses = |step: &&AssumptionResult| step.best == nearest_reversal(switch).best;
    let below = switch.steps[..assumed].iter().rfind(reverses);
    let above = switch.steps[assumed..].iter().find(reverses);
    let answers: Vec<_> = below.into_iter().chain(above).collect();
    format!("if {}", format_condition(switch, &answers, assumed_share))
}

/// States the single nearest value that reverses the recommendation.
pub(crate) fn nearest_reversing_condition(switch: &DecisiveAssumption) -> String {
    format_condition(switch, &[nearest_reversal(switch)], None)
}

/// Describes a reversing value. It is marked "exactly" if a more extreme value changes the choice
/// again, so it is not a threshold.
fn describe_reversing_value(switch: &DecisiveAssumption, step: &AssumptionResult) -> String {
    let place = |predicate: &dyn Fn(&AssumptionResult) -> bool| {
        switch.steps.iter().position(predicate).unwrap_or(0)
    };
    let assumed = place(&|step| step.assumed);
    let here = place(&|other| std::ptr::eq(other, step));
    let beyond = if here > assumed { &switch.steps[here..] } else { &switch.steps[..here] };
    let turns_back = beyond.iter().any(|further| further.best != step.best);
    format!("{}{}", if turns_back { "exactly " } else { "" }, step.words)
}

/// Returns the value nearest to the assumption that reverses the recommendation.
fn nearest_reversal(switch: &DecisiveAssumption) -> &AssumptionResult {
    &switch.steps[switch.nearest]
}

/// Returns the reversing assumption that gets a chart: the first that readers can judge.
pub(crate) fn charted_switch(brief: &Brief) -> Option<&DecisiveAssumption> {
    brief.switches.iter().find(|switch| switch.asker.is_no_modeller())
}

/// Says when another rule set is the better choice.
pub(crate) fn describe_condition(switch: &DecisiveAssumption, context: &Context) -> String {
    format!(
        "{} is better {}.",
        context.name(nearest_reversal(switch).best),
        reversing_condition(switch, None)
    )
}

/// Says in one line which assumptions reverse the recommendation.
pub(crate) fn summarise_assumptions(context: &Context) -> String {
    let [best, next] = [context.best, context.next].map(|set| context.name(set));
    let n = context.brief.asked.len();
    let choice = match context.verdict {
        Verdict::Equivalent => "no rule set is better by what matters".to_owned(),
        Verdict::NoQuorum => "no rule set can be recommended".to_owned(),
        Verdict::Inconclusive => format!("neither {best} nor {next} is clearly better"),
        Verdict::Better(_) => format!("{best} is the best choice"),
    };
    match context.brief.switches.as_slice() {
        [] => format!("{choice}, whichever of {n} assumptions is halved or doubled"),
        reversals => {
            let when: Vec<String> = reversals
                .iter()
                .map(|switch| reversing_condition(switch, switch.assumed_share.as_deref()))
                .collect();
            format!(
                "{choice}; another is better {}; {} others do not matter",
                when.join(", or "),
                n - reversals.len()
            )
        }
    }
}

/// Builds the chart of one assumption: its values, and the best rule set at each.
pub(crate) fn assumption_chart(switch: &DecisiveAssumption, context: &Context) -> Doubt {
    let answer = |step: &AssumptionResult| Alternative {
        words: step.words.clone(),
        is_assumed: step.assumed,
        best: step.decided_by.map(|_| step.best),
        means: if std::ptr::eq(step, nearest_reversal(switch)) {
            describe_advantage(context, step)
        } else {
            String::new()
        },
    };
    Doubt { ask: switch.ask.clone(), answers: switch.steps.iter().map(answer).collect() }
}

/// Says on which criterion another rule set beats the recommendation at one value of an assumption.
fn describe_advantage(context: &Context, step: &AssumptionResult) -> String {
    let Some(row) = step.decided_by else { return String::new() };
    let shown =
        |set: usize| step.value(set, row).map(|value| criteria::format_value(context, row, value));
    let values = shown(step.best).zip(shown(context.best));
    values.map_or_else(String::new, |(own, other)| format!("{}: {own}, not {other}.", row.label()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::brief::analysis::Respondent;

    #[test]
    fn exactly_one_thief_takes_a_singular_verb() {
        let step = |words: &str, best| AssumptionResult {
            words: words.to_owned(),
            assumed: words == "two",
            best,
            means: Vec::new(),
            n: 0,
            loses: false,
            decided_by: None,
            lost_leads: Vec::new(),
        };
        let switch = DecisiveAssumption {
            ask: String::new(),
            when: "{} are dishonest".to_owned(),
            asker: Respondent::Board,
            steps: vec![step("none", 0), step("one", 1), step("two", 0)],
            nearest: 1,
            at_stake: 0.0,
            assumed_share: None,
            singular: Some((1, "{} is dishonest".to_owned())),
        };

        assert_eq!(nearest_reversing_condition(&switch), "exactly one is dishonest");
        assert_eq!(reversing_condition(&switch, None), "if exactly one is dishonest");
    }
}
