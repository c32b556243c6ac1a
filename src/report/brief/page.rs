//! Generates the brief's sentences from the results, qualified by their uncertainty.

use super::comparison_table::comparison_rows;
use super::context::Context;
use super::numbers::{duration_words, format_wait, of_hundred};
use super::sensitivity::{self, nearest_reversing_condition};
use super::{appendix, finding, power, rule_sets, timeline};
use crate::experiment::brief::{Attempt, End, Remedy};
use crate::export::brief::{Episode, Handout};
use crate::text::capital;
use folkmoot_base::format;

/// An example must stand for at least this share of dishonest proposals.
const MIN_EXAMPLE_SHARE: f64 = 0.01;

/// An example must be this many times as frequent as the opposite outcome; otherwise it shows chance, not the rules.
const MIN_EXAMPLE_RATIO: f64 = 3.0;

/// The caveat for rule sets that face different attacks.
const DIFFERENT_ATTACKS_NOTE: &str = "Not all face the same attack: this compares organisations, not only rules.";

/// The labels of a brief, and its level of detail.
#[derive(Clone, Debug, Default)]
pub struct PageOptions {
    /// The name of each rule set, in the order of the scenarios.
    pub names: Vec<String>,
    /// For each rule set, the settings in which it differs from the first, shown if their rules read the same. May be empty strings.
    pub changes: Vec<String>,
    /// Whether to add the appendix for researchers.
    pub for_researchers: bool,
    /// The command that reproduces the page, for its footer.
    pub command: String,
}

/// Builds the page. `quick` says that no assumption was varied.
pub fn build_page(context: &Context, options: &PageOptions, quick: bool) -> Handout {
    let (finding, drawbacks) = finding::headline(context);
    let (common, is_same_attack, sets) = rule_sets::describe_rule_sets(context, &options.changes);
    let Context { brief, scenarios, .. } = *context;
    let days = scenarios[0].clock.days(scenarios[0].horizon);
    let example = brief.attempt.as_ref().filter(|it| it.often >= MIN_EXAMPLE_SHARE.max(MIN_EXAMPLE_RATIO * it.other_way));
    Handout {
        finding,
        price: if is_same_attack { drawbacks } else { format!("{drawbacks} {DIFFERENT_ATTACKS_NOTE}").trim_start().to_owned() },
        condition: sensitivity::describe_condition(context),
        common,
        sets,
        lines: comparison_rows(context),
        legend: format!(
            "Shorter is better. Bars: average of {} trials of {}, for waits the median; lines: nine in ten trials. Tick: the shortest; thin tick: may be as short.",
            format::count(brief.trials.n()),
            duration_words(days)
        ),
        attempt: example.filter(|_| is_same_attack).map(|attempt| describe_theft_attempt(attempt, context)),
        sure: sensitivity::describe_certainty(context, quick),
        questions: sensitivity::charted_switches(brief).map(|switch| sensitivity::assumption_chart(switch, context)).collect(),
        decide: sensitivity::describe_decision(context),
        change: brief.change.as_ref().map_or_else(|| describe_no_remedy(context), |change| describe_remedy(change, context)),
        power: power::power_page(context),
        timeline: timeline::timeline_rows(context),
        tables: if options.for_researchers { appendix::tables(context) } else { Vec::new() },
        note: "A simulation: it compares rules and does not forecast. The best choice is what lasts, then what keeps the money, leaves nothing undecided or unpaid, pays \
               good requests, stops bad ideas, is fast. Too little to count: 10 of 100 organisations, 1 % of the money, 5 of 100 requests (15 undecided or unpaid), a day."
            .to_owned(),
        again: format!("Folkmoot {}: {}", env!("CARGO_PKG_VERSION"), options.command),
    }
}

/// Describes one dishonest proposal and its outcome under each rule set.
fn describe_theft_attempt(attempt: &Attempt, context: &Context) -> Episode {
    let longest = attempt.ends.iter().map(|end| end.days).fold(1.0, f64::max);
    let amount = |money: crate::units::Money| context.money(money.major(), 0.02 * money.major());
    let timeline = |end: &End| {
        let day = format!("{:.0}", end.days);
        let remark = match (end.paid, end.noticed) {
            (true, Some(day)) if context.controls.is_empty() => format!("noticed on day {day:.0}, too late"),
            (true, Some(day)) => format!("noticed on day {day:.0}"),
            (true, None) => "nobody notices".to_owned(),
            (false, _) => end.why.clone(),
        };
        (0.96 * end.days.max(0.3) / longest, remark, format!("{} on day {day}", if end.paid { "Paid" } else { "Stopped" }))
    };
    let other_way =
        if attempt.other_way > 0.0 { format!(", {} the other way round", of_hundred(attempt.other_way)) } else { String::new() };
    Episode {
        told: format!(
            "One of the {} asks for {}. Of this, {} would go into private pockets. Of 100 dishonest requests made under {}, {} end like this{other_way}.",
            attempt.by,
            amount(attempt.cost),
            amount(attempt.diverted),
            if attempt.ends.len() == 2 { "both" } else { "all" },
            of_hundred(attempt.often)
        ),
        ways: attempt.ends.iter().map(timeline).collect(),
    }
}

/// Reports that the search for a helpful rule change found none; empty if there was no search.
fn describe_no_remedy(context: &Context) -> String {
    let Some(switch) = context.brief.sought().next() else { return String::new() };
    let (name, case) = (context.name(context.best), nearest_reversing_condition(switch));
    format!("We found none: no number in the rules of {name}, halved or doubled, makes them as safe if {case}.")
}

/// Describes a helpful rule change, with its savings and its effect on waiting time.
fn describe_remedy(change: &Remedy, context: &Context) -> String {
    let taken = |[before, after]: [f64; 2]| [after, before].map(|taken| context.money(taken, 0.05 * taken));
    let ([now, before], [then, otherwise]) = (taken(change.taken), taken(change.supposed));
    let lost = context.lost();
    let [wait, longer] = change.wait.map(format_wait);
    let delay = if wait == longer { "Half still wait no longer than".to_owned() } else { format!("Half wait {longer}, not") };
    format!(
        "\u{201c}{}\u{201d} Then {now} is {lost}, not {before}; if {}, {then}, not {otherwise}. {delay} {wait}.",
        capital(change.rule[1].trim_start_matches("Then, ")),
        nearest_reversing_condition(&context.brief.switches[change.switch])
    )
}
