//! How the brief's recommendation depends on simulation noise and assumptions.

use super::context::{Context, HALF_A_DAY};
use super::numbers::{duration_words, format_wait, of_hundred};
use super::verdict::Verdict;
use crate::experiment::brief::{Asker, Brief, Inquiry, Means, Reply, Row, Switch};
use crate::export::brief::{Alternative, Doubt};
use crate::report::number_format::distinct;
use crate::story::words;

/// The most assumptions that get a chart.
const MAX_CHARTS: usize = 2;

/// Fills `answers` into the condition `when`, and adds the assumed value if `steps` has it as a percentage.
fn format_condition(when: &str, answers: &str, steps: &[Reply]) -> String {
    // The verb agrees with a single thief.
    let when = if answers == "one" { when.replace(" steal", " steals") } else { when.to_owned() };
    let assumed = steps.iter().find(|step| step.assumed).and_then(|step| step.words.strip_suffix(" % (assumed)"));
    let assumed = assumed.map_or_else(String::new, |assumed| format!(" instead of {assumed} %"));
    when.replace("{}", &format!("{answers}{assumed}"))
}

/// States the nearest value on each side of the assumption that reverses the recommendation.
///
/// Pass the switch's `steps` to mention the assumed value too, or none if a chart shows it.
fn reversing_condition(switch: &Switch, steps: &[Reply]) -> String {
    let assumed = switch.steps.iter().position(|step| step.assumed).unwrap_or(0);
    let reverses = |step: &&Reply| step.best == nearest_reversal(switch).best;
    let (below, above) = (switch.steps[..assumed].iter().rfind(reverses), switch.steps[assumed..].iter().find(reverses));
    let answers: Vec<String> = below.into_iter().chain(above).map(|step| describe_reversing_value(switch, step)).collect();
    format!("if {}", format_condition(&switch.when, &answers.join(" or "), steps))
}

/// States the single nearest value that reverses the recommendation.
pub fn nearest_reversing_condition(switch: &Switch) -> String {
    format_condition(&switch.when, &describe_reversing_value(switch, nearest_reversal(switch)), &[])
}

/// Describes a reversing value. It is marked "exactly" if a more extreme value changes the choice again, so it is not a threshold.
fn describe_reversing_value(switch: &Switch, step: &Reply) -> String {
    let place = |predicate: &dyn Fn(&Reply) -> bool| switch.steps.iter().position(predicate).unwrap_or(0);
    let (assumed, here) = (place(&|step| step.assumed), place(&|other| std::ptr::eq(other, step)));
    let beyond = if here > assumed { &switch.steps[here..] } else { &switch.steps[..here] };
    let turns_back = beyond.iter().any(|further| further.best != step.best);
    format!("{}{}", if turns_back { "exactly " } else { "" }, step.words)
}

/// Returns the value nearest to the assumption that reverses the recommendation.
fn nearest_reversal(switch: &Switch) -> &Reply {
    &switch.steps[switch.nearest]
}

/// Returns the reversing assumptions that get a chart: the first few that readers can judge.
pub fn charted_switches(brief: &Brief) -> impl Iterator<Item = &Switch> {
    brief.switches.iter().filter(|switch| switch.asker.is_no_modeller()).take(MAX_CHARTS)
}

/// Returns the rule set that wins in the first charted case, and all conditions under which it wins.
fn alternative_winner(brief: &Brief) -> Option<(usize, Vec<String>)> {
    let other = nearest_reversal(charted_switches(brief).next()?).best;
    let is_other = |switch: &&Switch| nearest_reversal(switch).best == other;
    Some((other, brief.switches.iter().filter(is_other).map(|switch| reversing_condition(switch, &[])).collect()))
}

/// Says when another rule set is the better choice.
pub fn describe_condition(context: &Context) -> String {
    let Some((other, mut cases)) = alternative_winner(context.brief) else { return String::new() };
    // A single further case is named, because counting it would take as much space.
    if cases.len() > MAX_CHARTS + 1 {
        let more = cases.split_off(MAX_CHARTS).len() as u32;
        cases.push(format!("in {} more cases", words::count(more)));
    }
    format!("{} is better {}.", context.name(other), cases.join(", or "))
}

/// Says how far the recommendation and its savings depend on simulation noise and, unless `quick`, on assumptions.
pub fn describe_certainty(context: &Context, quick: bool) -> String {
    let Context { brief: Brief { switches, asked, .. }, verdict, .. } = *context;
    let [best, next] = [context.best, context.next].map(|set| context.name(set));
    let (many, varied, is_unclear) = (words::count(switches.len() as u32), asked.len(), !verdict.is_clear());
    let noise = match verdict {
        Verdict::Equivalent => "It is not luck: more trials would hardly show a difference that matters.".to_owned(),
        Verdict::Inconclusive => format!("It may be luck whether {best} or {next} came out better: more trials would tell."),
        Verdict::SlightlyBetter | Verdict::Better(..) => "It is not luck: more trials would not change the choice.".to_owned(),
    };
    let assumptions = match switches.len() {
        _ if quick => "What other assumptions would change was not looked at.".to_owned(),
        0 if is_unclear => format!("None of the {varied} assumptions that we varied makes another clearly better."),
        0 => format!("None of the {varied} assumptions that we varied changes the choice, {best}."),
        _ if is_unclear => {
            let better = distinct(switches.iter().map(|switch| context.name(nearest_reversal(switch).best)));
            format!("But with {many} of {varied} assumptions changed {} is clearly better.", words::list(&better))
        }
        _ => format!("But {many} of {varied} assumptions would."),
    };
    let robust = if is_unclear || quick { String::new() } else { describe_robustness(context) };
    let text = format!("{noise} {assumptions}{}{robust} {}", describe_uncharted(context), describe_lost_savings(context));
    text.trim_end().to_owned()
}

/// The most reversing assumptions without a chart that are listed individually.
const MAX_LISTED_REVERSALS: usize = 4;

/// Lists the reversing assumptions that have no chart.
fn describe_uncharted(context: &Context) -> String {
    let is_charted = |switch: &Switch| charted_switches(context.brief).any(|charted| std::ptr::eq(charted, switch));
    let mut left: Vec<&Switch> = context.brief.switches.iter().filter(|switch| !is_charted(switch)).collect();
    let more = left.split_off(left.len().min(MAX_LISTED_REVERSALS)).len() as u32;
    left.sort_by_key(|switch| nearest_reversal(switch).best);
    let also = left.chunk_by(|one, other| nearest_reversal(one).best == nearest_reversal(other).best).map(|same| {
        let gain = |switch: &Switch| describe_advantage(context, nearest_reversal(switch), context.best);
        let case = |switch: &&Switch| format!("{} ({})", reversing_condition(switch, &switch.steps), gain(switch));
        let cases: Vec<String> = same.iter().map(case).collect();
        format!(" {} is better, too, {}.", context.name(nearest_reversal(same[0]).best), cases.join(", or "))
    });
    let more = if more > 0 { format!(" So it is in {} more cases.", words::count(more)) } else { String::new() };
    also.collect::<String>() + &more
}

/// Lists the assumptions that a board asks about first and that leave the recommendation unchanged.
fn describe_robustness(context: &Context) -> String {
    let is_robust = |asked: &&Inquiry| asked.asker == Asker::Board && asked.steps.iter().all(|step| step.best == context.best);
    let case = |asked: &Inquiry| {
        let ends = [asked.steps.first(), asked.steps.last()].into_iter().flatten().filter(|step| !step.assumed);
        let ends: Vec<&str> = ends.map(|step| step.words.as_str()).collect();
        format!("if {}", format_condition(&asked.when, &ends.join(" or "), &[]))
    };
    let all: Vec<String> = context.brief.asked.iter().filter(is_robust).map(case).collect();
    if all.is_empty() { String::new() } else { format!(" The choice stays {}.", words::list(&all)) }
}

/// Gives an example in which the recommendation holds but saves no money.
fn describe_lost_savings(context: &Context) -> String {
    let Context { trials, best, next, .. } = *context;
    if !matches!(context.verdict, Verdict::Better(Row::Taken, _)) {
        return String::new();
    }
    let threshold = trials.matters(Row::Taken);
    let saves_nothing = |step: &&Reply| {
        let [own, other] = [best, next].map(|set| step.taken(set));
        step.best == best && own.max(other) > threshold && (step.loses || (other - own).abs() <= threshold / 2.0)
    };
    let answerable = context.brief.asked.iter().filter(|asked| asked.asker.is_no_modeller());
    let mut cases = answerable.flat_map(|asked| {
        asked.steps.iter().filter(saves_nothing).map(|step| format_condition(&asked.when, &step.words, &asked.steps))
    });
    cases.next().map_or_else(String::new, |case| format!("{} may save nothing, for example if {case}.", context.name(best)))
}

/// Says in one line which assumptions reverse the recommendation.
pub fn summarise_assumptions(context: &Context) -> String {
    let [best, next] = [context.best, context.next].map(|set| context.name(set));
    let n = context.brief.asked.len();
    let choice = match context.verdict {
        Verdict::Equivalent => "no rule set is better by what matters".to_owned(),
        Verdict::Inconclusive => format!("{best} and {next} are too close to call"),
        Verdict::SlightlyBetter | Verdict::Better(..) => format!("{best} is the best choice"),
    };
    match context.brief.switches.as_slice() {
        [] => format!("{choice}, whichever of {n} assumptions is halved or doubled"),
        reversals => {
            let when: Vec<String> = reversals.iter().map(|switch| reversing_condition(switch, &switch.steps)).collect();
            format!("{choice}; another is better {}; {} others do not matter", when.join(", or "), n - reversals.len())
        }
    }
}

/// Builds the chart of one assumption: its values, and the best rule set at each.
pub fn assumption_chart(switch: &Switch, context: &Context) -> Doubt {
    let (best, other) = (context.best, nearest_reversal(switch).best);
    let answer = |step: &Reply| Alternative {
        words: step.words.clone(),
        is_assumed: step.assumed,
        // A recommendation that simulation noise may explain is shown as no clear choice.
        best: Some(step.best).filter(|set| *set != best || context.verdict.is_clear()),
        means: describe_advantage(context, step, if step.best == best { other } else { best }),
    };
    Doubt { ask: switch.ask.clone(), answers: switch.steps.iter().map(answer).collect() }
}

/// Describes the advantage of the best rule set over `other` at one value of an assumption.
fn describe_advantage(context: &Context, step: &Reply, other: usize) -> String {
    let pair = [step.best, other].map(|set| &step.means[set]);
    let Some(row) = context.trials.better_in(pair) else { return "as good as the other".to_owned() };
    let [own, other] = pair.map(|means| match (row, means[row as usize]) {
        (_, None) => "none".to_owned(),
        (Row::Taken, Some(mean)) => format_stolen(context, mean),
        (Row::Wait | Row::Long, Some(mean)) => format_wait(mean),
        (_, Some(mean)) => of_hundred(mean),
    });
    let better = match row {
        Row::Taken | Row::Paid => return format!("{own} {}, not {other}", context.lost()),
        Row::Failed => return format!("{own} of 100 stand still, not {other}"),
        Row::Harmful => format!("{own} of 100 bad ideas paid, not {other}"),
        Row::Stopped => format!("{own} of 100 good requests stopped, not {other}"),
        Row::Open => format!("{own} of 100 left undecided, not {other}"),
        Row::Unpaid => format!("no money for {own} of 100, not {other}"),
        Row::Wait => format!("{own}, not {other}"),
        Row::Long => format!("one in ten waits {own}, not {other}"),
    };
    // Theft is stated first even if another criterion decides.
    format!("{}; {better}", compare_stolen(context, pair))
}

fn format_stolen(context: &Context, mean: f64) -> String {
    context.money(mean, (0.05 * mean).max(0.1 * context.trials.matters(Row::Taken)))
}

/// Compares the money stolen under two rule sets when another criterion decides.
fn compare_stolen(context: &Context, pair: [&Means; 2]) -> String {
    let taken = pair.map(|means| means[Row::Taken as usize].unwrap_or(0.0));
    let [own, other] = taken.map(|mean| format_stolen(context, mean));
    match taken {
        [0.0, 0.0] => "as safe".to_owned(),
        _ if own == other => format!("{own} {} either way", context.lost()),
        // Quoting two nearly equal amounts would suggest that one rule set is safer.
        [one, two] if (one - two).abs() <= 0.1 * one.max(two) => {
            format!("about {} {} either way", if one > two { own } else { other }, context.lost())
        }
        _ => format!("{own} {}, not {other}", context.lost()),
    }
}

/// Poses the question that readers must judge for themselves, and says what to choose for each answer.
pub fn describe_decision(context: &Context) -> String {
    let Context { trials, best, verdict, .. } = *context;
    let Some((other, cases)) = alternative_winner(context.brief) else { return describe_trade_off(context) };
    let name = context.name(other);
    // The alternative's drawbacks under unchanged assumptions.
    let more = |row: Row| context.material_excess(row, [other, best]);
    let slower = trials.surely_more(Row::Wait, [other, best]).filter(|days| *days >= HALF_A_DAY);
    // The alternative may also be slower in the cases that favour it.
    let is_slower = |switch: &Switch| {
        let wait = |set: usize| nearest_reversal(switch).means[set][Row::Wait as usize].unwrap_or(f64::INFINITY);
        wait(other) >= wait(best) + HALF_A_DAY
    };
    let always =
        slower.filter(|_| context.brief.switches.iter().filter(|switch| nearest_reversal(switch).best == other).all(is_slower));
    let but = always.map_or_else(String::new, |days| format!("; decisions then take {} longer", duration_words(days)));
    let percent = |row: Row, more: f64| context.percent_difference(row, [other, best], more);
    let costs = [
        slower.filter(|_| always.is_none()).map(|days| format!("{} more of waiting", duration_words(days))),
        more(Row::Long).filter(|_| slower.is_none()).map(|days| format!("{} more for the slowest tenth", duration_words(days))),
        more(Row::Stopped).map(|more| format!("{} more of 100 good requests stopped", percent(Row::Stopped, more))),
        more(Row::Open).map(|more| format!("{} more of 100 requests left undecided", percent(Row::Open, more))),
        more(Row::Unpaid).map(|more| format!("no money for {} more of 100 that are accepted", percent(Row::Unpaid, more))),
        more(Row::Harmful).map(|more| format!("{} more of 100 bad ideas paid", percent(Row::Harmful, more))),
        more(Row::Failed).map(|more| format!("{} more of 100 organisations at a standstill", percent(Row::Failed, more))),
        more(Row::Taken).map(|_| format!("{} more {}", context.stolen_difference([best, other]), context.lost())),
    ];
    let costs: Vec<String> = costs.into_iter().flatten().collect();
    if !verdict.is_clear() && !is_ever_better(context, [best, other]) {
        return format!("Choose {name}: it is better {}, and nothing that we tried speaks against it.", cases.join(", or "));
    }
    let if_not = match verdict {
        Verdict::Equivalent => "it makes no difference".to_owned(),
        Verdict::Inconclusive => "take the one that you prefer".to_owned(),
        Verdict::SlightlyBetter | Verdict::Better(..) => format!("we recommend {}", context.name(best)),
    };
    // Drawbacks are listed with the savings, and only if there is a clear recommendation.
    let saves = trials.surely_more(Row::Taken, [best, other]).map(|_| context.stolen_difference([other, best]));
    let saves = saves.map_or_else(String::new, |less| format!(", but {less} less {}", context.lost()));
    let is_shown = !costs.is_empty() && verdict.is_clear();
    let then = if is_shown { format!(": {name} would mean {}{saves}", words::list(&costs)) } else { String::new() };
    if let [case] = cases.as_slice() {
        let case = case.trim_start_matches("if ");
        return format!("Is it likely that {case}? If so, choose {name}{but}. If not, {if_not}{then}.");
    }
    let n = words::count(cases.len() as u32);
    // The section is cited only if the page's opening does not list every case.
    let place = if cases.len() > MAX_CHARTS + 1 { " under \u{2018}How sure is this?\u{2019}" } else { "" };
    format!("Is one of the {n} cases{place} likely in which {name} is better? If so, choose it{but}. If not, {if_not}{then}.")
}

/// Returns whether the first rule set beats the second under any varied assumption.
fn is_ever_better(context: &Context, [one, other]: [usize; 2]) -> bool {
    let Brief { trials, asked, .. } = &context.brief;
    let is_better = |step: &Reply| !step.assumed && trials.better_in([&step.means[one], &step.means[other]]).is_some();
    asked.iter().any(|asked| asked.steps.iter().any(is_better))
}

/// Names a criterion for a sentence that weighs two of them.
fn criterion_name(row: Row) -> &'static str {
    match row {
        Row::Failed => "organisations that stand still",
        Row::Taken | Row::Paid => "money that is stolen",
        Row::Stopped => "good requests that are stopped",
        Row::Harmful => "bad ideas that are paid",
        Row::Open => "requests that nobody decides",
        Row::Unpaid => "requests without money",
        Row::Wait | Row::Long => "waiting",
    }
}

/// Describes the trade-off if the runner-up is significantly better on another criterion.
fn describe_trade_off(context: &Context) -> String {
    let Context { trials, best, next, .. } = *context;
    let Verdict::Better(won, _) = context.verdict else { return String::new() };
    let is_lost = |row: &&Row| context.material_excess(**row, [best, next]).is_some();
    let lost = [Row::Taken, Row::Stopped, Row::Open, Row::Unpaid, Row::Harmful, Row::Wait].iter().find(is_lost);
    let (name, won) = (context.name(next), criterion_name(won));
    if let Some(lost) = lost.copied().map(criterion_name) {
        return format!("What matters more: {won}, or {lost}? We put the first before the second. If you do not, choose {name}.");
    }
    trials.surely_more(Row::Taken, [best, next]).map_or_else(String::new, |_| {
        let more = context.stolen_difference([next, best]);
        format!("Does {more} matter more to you than {won}? We count less than 1 % of the money as nothing. If it does, choose {name}.")
    })
}
