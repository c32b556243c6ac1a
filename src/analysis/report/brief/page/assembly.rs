//! Generates the brief's sentences from the results, qualified by their uncertainty.

use super::context::Context;
use super::handout::NO_FORECAST;
use super::researchers::tables;
use super::researchers::thefts::Thefts;
use super::{Handout, finding, robustness, timeline};
use crate::report::form::ComparisonForm;

/// The labels of a brief, and its level of detail.
#[derive(Clone, Debug, Default)]
pub struct PageOptions {
    /// The name of each rule set, in the order of the scenarios.
    pub names: Vec<String>,
    /// Whether to add the pages for researchers.
    pub for_researchers: bool,
    /// The command that reproduces the page, for its footer.
    pub command: String,
    /// What stands above the title, such as the organisation's name and the date.
    pub heading: String,
    /// Whether the reader has named priorities, so that the page says which rule set they choose.
    pub has_priorities: bool,
    /// Whether to run the named attacks of [`crate::stress`] against each rule set.
    pub tries_thefts: bool,
    /// What the page says under "Check against your minutes."; empty to leave that out.
    pub habits: String,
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
    let scenarios = context.scenarios;
    let unit =
        if options.for_researchers { scenarios[0].describe_value_unit() } else { String::new() };

    let who_gains = context.main_view().who_gains;

    Handout {
        heading: options.heading.clone(),
        finding: finding::title(context),
        choice: finding::describe_choice(context, has_priorities),
        thefts: context.thefts.as_ref().map(Thefts::table),
        sheets: sheets(context, form),
        shows_choice: has_priorities,
        habits: options.habits.clone(),
        names: options.names.clone(),
        sure: if has_priorities || options.for_researchers {
            robustness::describe_certainty(context)
        } else {
            robustness::describe_check(context)
        },
        decide: [Some(finding::describe_priorities(context)), who_gains]
            .into_iter()
            .flatten()
            .collect::<Vec<_>>()
            .join(" "),
        timeline: timeline::timeline_rows(context),
        tables: if options.for_researchers { tables::tables(context) } else { Vec::new() },
        note: format!("{NO_FORECAST} {unit}").trim_end().to_owned(),
        again: format!("Folkmoot {}: {}", env!("CARGO_PKG_VERSION"), options.command),
        find_out_first: robustness::first_question(context)
            .and_then(|it| it.describe())
            .unwrap_or_default(),
    }
}
