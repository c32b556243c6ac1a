//! Lists the plausible range of every assumption for `explain --defaults`.

use super::layout::hanging;
use crate::cli::number_format::distinct;
use folkmoot_analysis::compare::robustness::{ListedRange, Ranges};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::error::Error;

/// The most numbers that are listed under one question with one reason.
const MAX_LISTED: usize = 50;

const INTRODUCTION: &str = "Findings are checked across these ranges, which are assumed too. The numbers \
    under one question move together. To narrow or fix one, write `\"PATH\" = [LOW, HIGH]` or `\"PATH\" \
    = \"known\"` under `[ranges]`. Rules, head counts and the tactics of an attack do not vary.";

/// Renders the ranges by question.
///
/// # Errors
/// What is wrong with the scenario's `[ranges]`.
pub(crate) fn render(scenario: &Scenario) -> Result<String, Error> {
    let listed = Ranges::of(std::slice::from_ref(scenario))?.listed;
    let line = |ListedRange { path, stated, ends, .. }: &ListedRange| {
        let range = ends.as_ref().map_or_else(|| "stays".to_owned(), |ends| ends.join(" to "));
        hanging("      ", &format!("{path} = {stated}: {range}"))
    };
    let mut text = format!("\nPlausible ranges\n{}", hanging("  ", INTRODUCTION));
    for question in distinct(listed.iter().map(|it| &it.question)) {
        text += &hanging("  - ", question);
        let own = || listed.iter().filter(|it| it.question == *question);
        for reason in distinct(own().map(|it| &it.reason)) {
            let numbers: Vec<_> = own().filter(|it| it.reason == *reason).collect();
            text += &hanging("    ", reason);
            text.extend(numbers.iter().take(MAX_LISTED).map(|it| line(it)));
            if numbers.len() > MAX_LISTED {
                text += &format!("      and {} more\n", numbers.len() - MAX_LISTED);
            }
        }
    }
    Ok(text)
}
