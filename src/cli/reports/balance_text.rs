//! The table of the balance of power, which `run`, `power` and `compare` print.

use crate::cli::number_format::{aligned_table, more_line};
use crate::cli::trace_text::wrapped;
use crate::metrics::{GroupBalance, PowerBalance};
use crate::scenario::Scenario;
use crate::story::plan_in_words;
use crate::text::message_line;
use folkmoot_base::format::whole_percent;

const MAX_ROWS: usize = 15;

/// What the columns mean.
pub const LEGEND: &str = "Formal power is what the rules give a group, weighted by the money that takes each route. A group swings a \
    decision that would have gone differently without it. Dependence is the share of planned spending that would be unfunded if the \
    group's largest funder left.";

/// Renders the sentence on who holds most formal power.
pub fn render_headline(balance: &PowerBalance) -> String {
    wrapped(&message_line(&balance.headline()), "")
}

/// Renders the notice that the runs include an attack; nothing if they do not.
pub fn render_attack_notice(scenario: &Scenario) -> String {
    let notice = |(who, _)| format!("These runs include an attack by {who}; `--honest` leaves it out.");
    plan_in_words(scenario).map(notice).map_or_else(String::new, |notice| wrapped(&message_line(&notice), ""))
}

/// Renders a row for each group; of very many, for those with most power or money.
pub fn render_table(balance: &PowerBalance) -> String {
    let size = |group: &GroupBalance| group.shares().into_iter().flatten().fold(0.0, f64::max);
    let mut shown: Vec<(usize, &GroupBalance)> = balance.groups.iter().enumerate().collect();
    shown.sort_by(|one, other| size(other.1).total_cmp(&size(one.1)));
    shown.truncate(MAX_ROWS);
    shown.sort_by_key(|(at, _)| *at);
    let row = |(_, group): &(usize, &GroupBalance)| {
        let members = if group.members > 1 { format!(" ({})", group.members) } else { String::new() };
        let shares = group.shares().map(|share| share.map_or_else(|| "-".to_owned(), whole_percent));
        Vec::from_iter([format!("  {}{members}", message_line(&group.name))].into_iter().chain(shares))
    };
    let head = Vec::from_iter(["  group (members)"].into_iter().chain(PowerBalance::LABELS).map(str::to_owned));
    aligned_table([head].into_iter().chain(shown.iter().map(row))) + &more_line(balance.groups.len(), shown.len(), "more groups")
}
