//! How the brief's recommendation depends on simulation noise and assumptions.

use super::context::Context;
use super::verdict::Verdict;
use super::{Alternative, Doubt};
use super::{criteria, finding};
use crate::experiment::brief::{AssumptionResult, Brief, Criterion, DecisiveAssumption, LostLead};
use folkmoot_base::format;
use folkmoot_base::format::distinct;
use folkmoot_base::sort::StableSort;
use folkmoot_model::story::words;

/// The most reversing assumptions that are named beside the one in the chart.
const MAX_LISTED_REVERSALS: usize = 2;

/// Fills `answers` into the condition `when`, and adds the assumed value if `steps` has it as a
/// percentage.
fn format_condition(when: &str, answers: &str, steps: &[AssumptionResult]) -> String {
    // The verb agrees with a single thief.
    let when = if answers == "one" {
        when.replace(" are dishonest", " is dishonest")
    } else {
        when.to_owned()
    };
    let assumed = steps
        .iter()
        .find(|step| step.assumed)
        .and_then(|step| step.words.strip_suffix(" % (assumed)"));
    let assumed = assumed.map_or_else(String::new, |assumed| format!(" instead of {assumed} %"));
    when.replace("{}", &format!("{answers}{assumed}"))
}

/// States the nearest value on each side of the assumption that reverses the recommendation.
///
/// Pass the switch's `steps` to mention the assumed value too, or none if a chart shows it.
fn reversing_condition(switch: &DecisiveAssumption, steps: &[AssumptionResult]) -> String {
    let assumed = switch.steps.iter().position(|step| step.assumed).unwrap_or(0);
    let reverses = |step: &&AssumptionResult| step.best == nearest_reversal(switch).best;
    let (below, above) = (
        switch.steps[..assumed].iter().rfind(reverses),
        switch.steps[assumed..].iter().find(reverses),
    );
    let answers: Vec<String> =
        below.into_iter().chain(above).map(|step| describe_reversing_value(switch, step)).collect();
    format!("if {}", format_condition(&switch.when, &answers.join(" or "), steps))
}

/// States the single nearest value that reverses the recommendation.
pub fn nearest_reversing_condition(switch: &DecisiveAssumption) -> String {
    format_condition(&switch.when, &describe_reversing_value(switch, nearest_reversal(switch)), &[])
}

/// Describes a reversing value. It is marked "exactly" if a more extreme value changes the choice
/// again, so it is not a threshold.
fn describe_reversing_value(switch: &DecisiveAssumption, step: &AssumptionResult) -> String {
    let place = |predicate: &dyn Fn(&AssumptionResult) -> bool| {
        switch.steps.iter().position(predicate).unwrap_or(0)
    };
    let (assumed, here) = (place(&|step| step.assumed), place(&|other| std::ptr::eq(other, step)));
    let beyond = if here > assumed { &switch.steps[here..] } else { &switch.steps[..here] };
    let turns_back = beyond.iter().any(|further| further.best != step.best);
    format!("{}{}", if turns_back { "exactly " } else { "" }, step.words)
}

/// Returns the value nearest to the assumption that reverses the recommendation.
fn nearest_reversal(switch: &DecisiveAssumption) -> &AssumptionResult {
    &switch.steps[switch.nearest]
}

/// Returns the reversing assumption that gets a chart: the first that readers can judge.
pub fn charted_switch(brief: &Brief) -> Option<&DecisiveAssumption> {
    brief.switches.iter().find(|switch| switch.asker.is_no_modeller())
}

/// Says when another rule set is the better choice, by the charted assumption; empty without one.
pub fn describe_condition(context: &Context) -> String {
    let Some(switch) = charted_switch(context.brief) else { return String::new() };
    format!(
        "{} is better {}.",
        context.name(nearest_reversal(switch).best),
        reversing_condition(switch, &[])
    )
}

/// Says how far the recommendation depends on simulation noise and, unless `quick`, on assumptions.
pub fn describe_certainty(context: &Context, quick: bool) -> String {
    let Context { brief: brief @ Brief { switches, asked, choice, .. }, verdict, .. } = *context;
    let noise = match verdict {
        Verdict::Equivalent | Verdict::NoQuorum => "More runs would hardly change the answer.",
        Verdict::Inconclusive => "More runs might show a winner.",
        Verdict::Better(_) if choice.is_sure => "More runs would not change the answer.",
        Verdict::Better(_) => "It is close: more runs might change the answer.",
    };
    let varied = format!("We varied {} assumptions", format::count(asked.len()));
    let lost = lost_leads(context);
    let assumptions = match switches.len() {
        _ if quick => "We did not test other assumptions.".to_owned(),
        0 if verdict.is_clear() && lost.is_empty() => {
            format!("{varied}; none changed the choice or removed a lead named at the top.")
        }
        0 if verdict.is_clear() => format!("{varied}; none changed the choice."),
        0 => format!("{varied}; none speaks against {}.", context.name(context.best)),
        n => format!("{varied}; {} changed the choice.", words::count(n as u32)),
    };
    let is_charted = |switch: &DecisiveAssumption| {
        charted_switch(brief).is_some_and(|charted| std::ptr::eq(charted, switch))
    };
    let listed: Vec<&DecisiveAssumption> =
        switches.iter().filter(|switch| !is_charted(switch)).take(MAX_LISTED_REVERSALS).collect();
    let listed = listed
        .chunk_by(|one, other| nearest_reversal(one).best == nearest_reversal(other).best)
        .map(|same| {
            let cases: Vec<String> =
                same.iter().map(|switch| reversing_condition(switch, &switch.steps)).collect();
            format!(
                "{} is better {}.",
                context.name(nearest_reversal(same[0]).best),
                cases.join(", or ")
            )
        });
    let greater_loss = describe_greater_loss(context)
        .filter(|_| lost.iter().all(|(_, lead)| lead.criterion != Criterion::Taken));
    let lost = distinct(lost.iter().map(|(case, _)| case)).into_iter().map(|case| {
        let leads = lost.iter().filter(|(other, _)| other == case).map(|(_, lead)| *lead);
        describe_case(context, case, &Vec::from_iter(leads))
    });
    let sentences =
        [noise.to_owned(), assumptions].into_iter().chain(listed).chain(lost).chain(greater_loss);
    sentences.collect::<Vec<String>>().join(" ")
}

/// Returns each lead of the title and the sentences below it that some assumption removes, with one
/// such case: the nearest value of the first assumption that readers can judge.
fn lost_leads(context: &Context) -> Vec<(String, LostLead)> {
    let mut asked = Vec::from_iter(&context.brief.asked);
    asked.stable_sort_by_key(|asked| asked.asker);
    let case = |row: Criterion| {
        asked.iter().find_map(|asked| {
            let assumed = asked.steps.iter().position(|step| step.assumed)?;
            let lead = |step: &AssumptionResult| {
                step.lost_leads.iter().copied().find(|lead| lead.criterion == row)
            };
            let found = asked
                .steps
                .iter()
                .enumerate()
                .filter_map(|(at, step)| Some((at.abs_diff(assumed), step, lead(step)?)));
            let (_, step, lead) = found.min_by_key(|(distance, ..)| *distance)?;
            Some((format_condition(&asked.when, &step.words, &asked.steps), lead))
        })
    };
    finding::gains(context).into_iter().filter_map(case).collect()
}

/// Says what becomes of these leads in one case, and how many other assumptions remove any of them.
fn describe_case(context: &Context, case: &str, leads: &[LostLead]) -> String {
    let outcomes =
        words::list(&Vec::from_iter(leads.iter().map(|lead| describe_lost_lead(context, *lead))));
    let removes = |step: &AssumptionResult| {
        step.lost_leads.iter().any(|lost| leads.iter().any(|lead| lead.criterion == lost.criterion))
    };
    let which = if leads.len() == 1 { "that advantage" } else { "an advantage" };
    let others =
        match context.brief.asked.iter().filter(|asked| asked.steps.iter().any(removes)).count() {
            0 | 1 => String::new(),
            2 => format!("; one other assumption also removes {which}"),
            n => format!("; {} other assumptions also remove {which}", words::count(n as u32 - 1)),
        };
    format!("If {case}, {outcomes}{others}.")
}

fn describe_lost_lead(context: &Context, LostLead { criterion, is_reversed }: LostLead) -> String {
    let [same, better] = match criterion {
        Criterion::Value => ["both options deliver about the same", "delivers more"],
        Criterion::Taken => ["both options lose about as much money", "loses less"],
        Criterion::Wait | Criterion::Long => ["both take about as long", "is faster"],
        _ => {
            let label = criterion.name();
            let who = if is_reversed {
                format!("{} leads", context.name(context.reference))
            } else {
                "neither leads".to_owned()
            };
            return format!("{who} on \u{201c}{label}\u{201d}");
        }
    };
    if is_reversed {
        format!("{} {better}", context.name(context.reference))
    } else {
        same.to_owned()
    }
}

/// Gives a case in which the recommendation holds, but loses more money to the attack than its
/// reference.
fn describe_greater_loss(context: &Context) -> Option<String> {
    let Context { trials, best, reference, verdict, .. } = *context;
    if !verdict.is_clear() || !context.has_attack() || trials.loses([best, reference]) {
        return None;
    }
    let loses = |step: &&AssumptionResult| {
        step.best == best
            && step.loses
            && step.taken(best) - step.taken(reference) > trials.matters(Criterion::Taken)
    };
    let mut answerable = context.brief.asked.iter().filter(|asked| asked.asker.is_no_modeller());
    let case = answerable.find_map(|asked| {
        Some(format_condition(&asked.when, &asked.steps.iter().find(loses)?.words, &asked.steps))
    })?;
    Some(format!(
        "But if {case}, {} loses more money than {}.",
        context.name(best),
        context.name(reference)
    ))
}

/// Says in one line which assumptions reverse the recommendation.
pub fn summarise_assumptions(context: &Context) -> String {
    let [best, next] = [context.best, context.next].map(|set| context.name(set));
    let n = context.brief.asked.len();
    let choice = match context.verdict {
        Verdict::Equivalent => "no rule set is better by what matters".to_owned(),
        Verdict::NoQuorum => "no rule set can be recommended".to_owned(),
        Verdict::Inconclusive => format!("{best} and {next} are too close to call"),
        Verdict::Better(_) => format!("{best} is the best choice"),
    };
    match context.brief.switches.as_slice() {
        [] => format!("{choice}, whichever of {n} assumptions is halved or doubled"),
        reversals => {
            let when: Vec<String> =
                reversals.iter().map(|switch| reversing_condition(switch, &switch.steps)).collect();
            format!(
                "{choice}; another is better {}; {} others do not matter",
                when.join(", or "),
                n - reversals.len()
            )
        }
    }
}

/// Builds the chart of one assumption: its values, and the best rule set at each.
pub fn assumption_chart(switch: &DecisiveAssumption, context: &Context) -> Doubt {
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
    let half_width =
        |value: f64| (0.05 * value).max(0.1 * context.trials.matters(Criterion::Taken));
    let shown = |set: usize| {
        step.value(set, row)
            .map(|value| criteria::format_value(context, row, value, half_width(value)))
    };
    let values = shown(step.best).zip(shown(context.best));
    values.map_or_else(String::new, |(own, other)| format!("{}: {own}, not {other}.", row.label()))
}
