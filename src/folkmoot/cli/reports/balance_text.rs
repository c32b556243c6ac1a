//! The table of the balance of power, which `run`, `power` and `compare` print.

use crate::cli::number_format::{aligned_table, more_line};
use crate::cli::trace_text::wrapped;
use folkmoot_base::format::whole_percent;
use folkmoot_base::text::{capital, message_line, visible};
use folkmoot_engine::metrics::{GroupBalance, PowerBalance};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::attack_plan::plan_in_words;

/// The most groups in a table.
pub(crate) const MAX_GROUPS: usize = 15;

/// Says what the columns mean.
pub(crate) fn legend(balance: &PowerBalance, with_reserves: bool) -> String {
    let (goal, stopped) = if balance.is_about_spending {
        ("a request paid", "money")
    } else {
        ("a request passed", "requests")
    };
    let mut text = format!("Voting power: a group\u{2019}s share in getting {goal}.");
    if balance.has_indirect_power() {
        text += " Indirectly: the same if electors hold the seats that they fill, and nobody delegates.";
    }
    text += &format!(" One member can stop: a share of the {stopped}.");
    if has_influence(balance) {
        text += " Influence on direction: share in what the work aims at; its level rests on `leverage.accommodation`, an assumption.";
    }
    text += " Decisions swung: those that would have gone differently without the group.";
    if with_reserves {
        text += &format!(
            " {}: the share of the spending planned for those days that would be unfunded if the group's largest funder left.",
            capital(&balance.reserves_label())
        );
    }
    text
}

fn has_influence(balance: &PowerBalance) -> bool {
    balance.groups.iter().any(|group| group.influence.is_some())
}

/// Renders the notes on what formal power leaves out, as one paragraph.
pub(crate) fn render_notes(notes: &[String], margin: &str) -> String {
    if notes.is_empty() { String::new() } else { wrapped(&visible(&notes.join(" ")), margin) }
}

/// Renders the sentence on who holds most formal power.
pub(crate) fn render_headline(balance: &PowerBalance) -> String {
    wrapped(&message_line(&balance.headline()), "")
}

/// Renders the notice that the runs include an attack; nothing if they do not.
pub(crate) fn render_attack_notice(scenario: &Scenario) -> String {
    let notice =
        |(who, _)| format!("These runs include an attack by {who}; `--honest` leaves it out.");
    plan_in_words(scenario)
        .map(notice)
        .map_or_else(String::new, |notice| wrapped(&message_line(&notice), ""))
}

/// Renders a row for each group; of more than `max_groups`, for those with most power or money.
pub(crate) fn render_table(
    balance: &PowerBalance,
    with_reserves: bool,
    max_groups: usize,
) -> String {
    let n_columns = if with_reserves { 6 } else { 5 };
    let [_, formal, swung, _] = PowerBalance::LABELS;
    let columns: [(&str, bool, fn(&GroupBalance) -> Option<f64>); 6] = [
        ("pays", true, |group| group.money_given),
        (formal, true, |group| group.formal_power),
        ("one member can stop", true, |group| group.veto_share),
        (PowerBalance::INFLUENCE_LABEL, has_influence(balance), |group| group.influence),
        (swung, true, |group| group.decisions_swung),
        ("reserves short", true, |group| group.dependence),
    ];
    let columns = || columns[..n_columns].iter().filter(|(_, is_shown, _)| *is_shown);

    let size = |group: &GroupBalance| {
        columns()
            .filter_map(|(.., share)| share(group))
            .chain(group.indirect_power)
            .fold(0.0, f64::max)
    };
    let mut shown: Vec<(usize, &GroupBalance)> = balance.groups.iter().enumerate().collect();
    shown.sort_by(|one, other| size(other.1).total_cmp(&size(one.1)));
    shown.truncate(max_groups);
    shown.sort_by_key(|(at, _)| *at);

    let row = |(_, group): &(usize, &GroupBalance)| {
        let members =
            if group.members > 1 { format!(" ({})", group.members) } else { String::new() };
        let shares = columns().map(|(label, _, share)| {
            let text = share(group).map_or_else(|| "-".to_owned(), whole_percent);
            match group.indirect_power.map(whole_percent) {
                Some(indirect)
                    if *label == formal && balance.has_indirect_power() && indirect != text =>
                {
                    format!("{text} ({indirect} indirectly)")
                }
                _ => text,
            }
        });
        [format!("  {}{members}", message_line(&group.name))]
            .into_iter()
            .chain(shares)
            .collect::<Vec<_>>()
    };

    let head: Vec<_> = ["  group (members)"]
        .into_iter()
        .chain(columns().map(|(label, ..)| *label))
        .map(str::to_owned)
        .collect();
    aligned_table([head].into_iter().chain(shown.iter().map(row)))
        + &more_line(balance.groups.len(), shown.len(), "more groups")
}
