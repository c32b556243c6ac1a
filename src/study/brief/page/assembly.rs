//! Generates the brief's sentences from the results, qualified by their uncertainty.

use super::appendix::sensitivity::{self, nearest_reversing_condition};
use super::context::Context;
use super::numbers::{duration_words, format_wait};
use super::released::comparison_table::comparison_rows;
use super::released::overview;
use crate::form::ComparisonForm;

use super::appendix::tables;
use super::released::{power, rule_sets};
use super::{Episode, Handout, finding, robustness, timeline};
use crate::brief::analysis::{Attempt, End, Remedy};
use folkmoot_base::format;

/// An example must stand for at least this share of dishonest proposals.
const MIN_EXAMPLE_SHARE: f64 = 0.01;

/// An example must be this many times as frequent as the opposite outcome; otherwise it shows
/// chance, not the rules.
const MIN_EXAMPLE_RATIO: f64 = 3.0;

/// The labels of a brief, and its level of detail.
#[derive(Clone, Debug, Default)]
pub struct PageOptions {
    /// The name of each rule set, in the order of the scenarios.
    pub names: Vec<String>,
    /// For each rule set, the settings in which it differs from the first, shown if their rules
    /// read the same. May be empty strings.
    pub changes: Vec<String>,
    /// Whether to add the appendix for researchers.
    pub for_researchers: bool,
    /// The command that reproduces the page, for its footer.
    pub command: String,
    /// What stands above the title, such as the organisation's name and the date.
    pub heading: String,
    /// Whether the reader has named priorities, so that the page says which rule set they choose.
    pub has_priorities: bool,
    /// Whether to run the named attacks of [`crate::stress`] against each rule set.
    pub tries_thefts: bool,
    /// What the page says under "Check against your records:"; empty to leave that out.
    pub habits: String,
    /// Whether the first rule set differs from a stated fact. [`Handout::price`] then says so.
    pub differs_from_facts: bool,
}

/// Returns the form, or for several amendments an overview and then a form for each.
fn sheets(context: &Context, form: &ComparisonForm) -> Vec<ComparisonForm> {
    if context.sets().len() == 2 {
        return vec![form.clone()];
    }

    let mut sheets = vec![form.only(&["dispute", "throughput", "assumptions"])];
    sheets.extend(context.sets().skip(1).map(|set| form.of_amendment(&context.compared, set)));
    sheets
}

pub(crate) fn build_page(
    context: &Context,
    options: &PageOptions,
    form: &ComparisonForm,
) -> Handout {
    let has_priorities = context.compared.judges_power;
    let (common, is_same_attack, sets) = rule_sets::describe_rule_sets(context, &options.changes);
    let Context { brief, scenarios, .. } = *context;
    let days = scenarios[0].clock.days(scenarios[0].horizon);
    let example = brief
        .attempt
        .as_ref()
        .filter(|it| it.often >= MIN_EXAMPLE_SHARE.max(MIN_EXAMPLE_RATIO * it.other_way));
    let example = if is_same_attack && options.for_researchers { example } else { None };
    // Halving and doubling is about the choice under the stated assumptions.
    let shows_halving =
        options.for_researchers && context.recommended() == Some(brief.stated_choice.best);
    let switch = sensitivity::charted_switch(brief).filter(|_| shows_halving);
    let unit =
        if options.for_researchers { scenarios[0].describe_value_unit() } else { String::new() };

    let who_gains = context.main_view().who_gains;

    let mut lead = Vec::new();
    for set in context.sets().skip(1) {
        lead.extend((context.sets().len() > 2).then(|| format!("{}:", context.name(set))));
        lead.push(form.list_differences([0, set]));
    }
    if options.differs_from_facts {
        lead.push("The simulation of the present rules differs from your minutes.".to_owned());
    }

    Handout {
        heading: options.heading.clone(),
        finding: finding::title(context),
        price: lead.join(" "),
        choice: finding::describe_choice(context, has_priorities),
        overview: overview::overview(context),
        sheets: sheets(context, form),
        shows_choice: has_priorities,
        habits: options.habits.clone(),
        condition: switch
            .map_or_else(String::new, |it| sensitivity::describe_condition(it, context)),
        common,
        sets,
        lines: comparison_rows(context),
        legend: format!(
            "Averages of {} runs of {}.",
            format::count(brief.trials.n()),
            duration_words(days)
        ),
        attempt: example.map(|attempt| describe_theft_attempt(attempt, context)),
        sure: if has_priorities || options.for_researchers {
            robustness::describe_certainty(context)
        } else {
            robustness::describe_check(context)
        },
        questions: Vec::from_iter(switch.map(|it| sensitivity::assumption_chart(it, context))),
        decide: [Some(finding::describe_priorities(context)), who_gains]
            .into_iter()
            .flatten()
            .collect::<Vec<_>>()
            .join(" "),
        change: brief
            .change
            .as_ref()
            .filter(|_| shows_halving)
            .map_or_else(String::new, |change| describe_remedy(change, context)),
        power: Some(power::power_chart(context))
            .filter(|chart| chart.sets[0].len() > usize::from(chart.scope.is_empty())),
        timeline: timeline::timeline_rows(context),
        tables: if options.for_researchers { tables::tables(context) } else { Vec::new() },
        note: format!("A simulation, not a forecast. {unit}").trim_end().to_owned(),
        again: format!("Folkmoot {}: {}", env!("CARGO_PKG_VERSION"), options.command),
        find_out_first: robustness::first_question(context)
            .and_then(|it| it.describe())
            .unwrap_or_default(),
    }
}

/// Describes one dishonest proposal and its outcome under each rule set.
fn describe_theft_attempt(attempt: &Attempt, context: &Context) -> Episode {
    let longest = attempt.ends.iter().map(|end| end.days).fold(1.0, f64::max);
    let amount =
        |money: folkmoot_base::units::Money| context.money(money.major(), 0.02 * money.major());

    let timeline = |end: &End| {
        let day = format!("{:.0}", end.days);
        let remark = match (end.paid, end.noticed) {
            (true, Some(day)) if context.controls.is_empty() => {
                format!("noticed on day {day:.0}, too late")
            }
            (true, Some(day)) => format!("noticed on day {day:.0}"),
            (true, None) => "nobody notices".to_owned(),
            (false, _) => end.why.clone(),
        };
        (
            0.96 * end.days.max(0.3) / longest,
            remark,
            format!("{} on day {day}", if end.paid { "Paid" } else { "Stopped" }),
        )
    };

    Episode {
        told: format!(
            "A dishonest request asks for {}, of which {} would be stolen. {} of such requests end this way.",
            amount(attempt.cost),
            amount(attempt.diverted),
            format::whole_percent(attempt.often)
        ),
        ways: attempt.ends.iter().map(timeline).collect(),
    }
}

/// Describes a helpful rule change, with its savings and its effect on waiting time.
fn describe_remedy(change: &Remedy, context: &Context) -> String {
    let taken =
        |[before, after]: [f64; 2]| [after, before].map(|taken| context.money(taken, 0.05 * taken));
    let [then, otherwise] = taken(change.supposed);
    let [wait, longer] = change.wait.map(format_wait);
    let delay =
        if wait == longer { String::new() } else { format!(" The typical wait becomes {longer}.") };
    format!(
        "\u{201c}{}\u{201d} Then, if {}, {then} is {}, not {otherwise}.{delay}",
        change.rule[1],
        nearest_reversing_condition(&context.brief.switches[change.switch]),
        context.lost()
    )
}
