//! The brief's headline: which rule set to choose, on what criterion and at what cost.

use super::context::{Context, HALF_A_DAY};
use super::numbers::{duration_words, format_wait, of_hundred};
use super::rule_sets::describe_theft;
use super::verdict::Verdict;
use crate::experiment::brief::{Row, Trials};
use folkmoot_base::format;

/// Returns the page's title, and the sentences on the recommendation's drawbacks that follow it.
pub fn headline(context: &Context) -> (String, String) {
    let Context { trials, best, next, .. } = *context;
    let pair = [best, next];
    let [a, b] = pair.map(|set| context.name(set));
    let n = format::count(trials.n());
    let (row, more) = match context.verdict {
        Verdict::Better(row, more) => (row, more),
        Verdict::Equivalent => {
            let drawbacks = format!("In {n} trials of each they cost the same money and the same time, as far as it matters.");
            return ("These rules make no difference here".to_owned(), drawbacks);
        }
        Verdict::SlightlyBetter => {
            let drawbacks = format!("In {n} trials of each they differ by less than matters.");
            return (format!("{a} is hardly better than {b}"), drawbacks);
        }
        Verdict::Inconclusive => {
            let drawbacks = format!("{n} trials of each do not tell which is the better choice: take the one that you prefer.");
            return (format!("{a} and {b} are too close to call"), drawbacks);
        }
    };
    let percent = |row: Row| pair.map(|set| of_hundred(trials.typical(set, row).unwrap_or(0.0)));
    let [own, other] = percent(row);
    let title = match row {
        Row::Taken => {
            let thefts = context.scenarios.iter().map(describe_theft);
            let when = thefts.reduce(|one, other| one.filter(|one| other.as_ref() == Some(one))).flatten();
            let when = when.map_or_else(String::new, |when| format!(" if {when}"));
            format!("{a} saves {}{when}", context.stolen_difference(pair))
        }
        Row::Failed | Row::Paid => format!("{a} is safer: {own} of 100 organisations stand still in the end, not {other}"),
        Row::Harmful => format!("{a} is better: it pays {own} of 100 bad ideas, not {other}"),
        Row::Stopped => format!("{a} is better: it stops {own} of 100 good requests, not {other}"),
        Row::Open => format!("{a} is better: it leaves {own} of 100 requests undecided, not {other}"),
        Row::Unpaid => format!("{a} is better: it has no money for {own} of 100 that it accepts, not {other}"),
        Row::Wait if trials.typical(next, Row::Taken) > Some(0.0) && trials.surely_more(Row::Taken, pair).is_none() => {
            format!("{a} protects the money as well as {b}, {} faster", duration_words(more))
        }
        Row::Wait => format!("{a} decides {} faster than {b}", duration_words(more)),
        Row::Long => {
            let [own, other] = pair.map(|set| format_wait(trials.typical(set, row).unwrap_or(0.0)));
            format!("With {a} one in ten waits {own}, with {b} {other}")
        }
    };
    let faster = context.material_excess(Row::Wait, [next, best]).filter(|_| row != Row::Wait);
    let also = faster.map(|days| format!("It also decides {} faster than {b}.", duration_words(days)));
    let also = also.or_else(|| (row == Row::Taken).then(|| format!("{b} loses that much more.")));
    // Amounts that the table rounds to the same number are not a drawback.
    let shown = pair.map(|set| context.rounded_stolen(set));
    let more_stolen = trials.surely_more(Row::Taken, pair).filter(|_| shown[0] > shown[1]).map(|more| {
        let little = if more < trials.matters(Row::Taken) { ", less than 1 % of the money" } else { "" };
        format!("But {} more is {}{little}.", context.stolen_difference([next, best]), context.lost())
    });
    let more_harmful = context.material_excess(Row::Harmful, pair).map(|_| {
        let [own, other] = percent(Row::Harmful);
        let (but, also) = if more_stolen.is_some() { ("", " also") } else { ("But ", "") };
        format!("{but}{a}{also} pays {own} of 100 bad ideas, not {other}.")
    });
    let slower = describe_delay(trials, pair, if more_stolen.is_some() || more_harmful.is_some() { "A" } else { "But a" });
    let drawbacks: Vec<String> = [
        also,
        super::control_costs::describe_vacancies(context).filter(|_| row == Row::Failed),
        more_stolen,
        more_harmful,
        slower,
        super::control_costs::describe_drawbacks(context),
        describe_third_rule_set(context),
    ]
    .into_iter()
    .flatten()
    .collect();
    (title, drawbacks.join(" "))
}

/// Returns the sentence on how much longer a decision takes under the first of two rule sets, if it does.
fn describe_delay(trials: &Trials, pair: [usize; 2], opening: &str) -> Option<String> {
    let days = trials.surely_more(Row::Wait, pair).filter(|days| *days >= HALF_A_DAY)?;
    let kind = trials.kind_of_wait().map_or_else(String::new, |kind| format!(" on \u{2018}{kind}\u{2019}"));
    Some(format!("{opening} decision{kind} takes {} longer.", duration_words(days)))
}

/// Compares the last of three rule sets with the recommendation, because it may be the one in force today.
fn describe_third_rule_set(context: &Context) -> Option<String> {
    let Context { trials, best, next, .. } = *context;
    let third = (0..trials.sets()).find(|set| ![best, next].contains(set)).filter(|_| trials.sets() == 3)?;
    let means = trials.means(0..trials.n());
    let row = trials.better_in([&means[best], &means[third]])?;
    let more = trials.surely_more(row, [third, best])?;
    let (name, percent) = (context.name(third), || context.percent_difference(row, [third, best], more));
    Some(match row {
        Row::Taken | Row::Paid => format!("{name} loses {} more.", context.stolen_difference([best, third])),
        Row::Failed => format!("With {name} {} more of 100 organisations stand still in the end.", percent()),
        Row::Open => format!("{name} leaves {} more of 100 requests undecided.", percent()),
        Row::Unpaid => format!("{name} has no money for {} more of 100 that it accepts.", percent()),
        Row::Stopped => format!("{name} stops {} more of 100 good requests.", percent()),
        Row::Harmful => format!("{name} pays {} more of 100 bad ideas.", percent()),
        Row::Wait => format!("{name} takes {} longer.", duration_words(more)),
        Row::Long => format!("With {name} one in ten waits {} longer.", duration_words(more)),
    })
}
