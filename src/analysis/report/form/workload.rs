//! How many requests some rows of who decides what have in the runs.

use super::Subject;
use crate::power::authority::Authority;
use crate::power::authority_text::count_in_words;
use folkmoot_base::format::whole_percent;
use folkmoot_base::units::{Money, share_of};
use folkmoot_engine::scenario::{Pays, Scenario};
use folkmoot_explain::authority::Row;

#[derive(Clone, Copy)]
pub(super) struct Workload {
    pub requests_per_year: f64,
    /// The rows' share of all spending that is requested; `None` if they spend nothing.
    pub share_of_money: Option<f64>,
}

impl Workload {
    /// Counts the requests in the rows `about`; `None` without any.
    pub(super) fn of(
        about: &[Subject],
        sets: &[&Scenario],
        authority: &Authority,
    ) -> Option<Workload> {
        let rows = || authority.table.rows.iter().zip(&authority.figures);

        // A kind that the present rules lack counts under the first rule set that has it.
        for (at, set) in sets.iter().enumerate() {
            let [mut requests_per_year, mut money, mut all_money] = [0.0; 3];
            for (row, figures) in rows().filter_map(|(row, figures)| Some((row, figures[at]?))) {
                let spending = if is_spending(set, row) { figures.money_per_year } else { 0.0 };
                all_money += spending;
                if about.iter().any(|subject| includes(subject, row)) {
                    requests_per_year += figures.requests_per_year;
                    money += spending;
                }
            }

            if requests_per_year > 0.0 {
                let share_of_money = if money > 0.0 { share_of(money, all_money) } else { None };
                return Some(Workload { requests_per_year, share_of_money });
            }
        }
        None
    }
}

/// Describes the requests in the rows `about`: `13 a year, 42 % of the money`.
/// Empty without figures.
pub(super) fn describe_workload(
    about: &[Subject],
    sets: &[&Scenario],
    authority: &Authority,
) -> String {
    let Some(workload) = Workload::of(about, sets, authority) else { return String::new() };

    let mut text = format!("{} a year", count_in_words(workload.requests_per_year));
    if let Some(share) = workload.share_of_money {
        text += &format!(", {} of the money", whole_percent(share));
    }
    text
}

fn includes(subject: &Subject, row: &Row) -> bool {
    let Subject::Row { kind, cost_above, cost_at_most } = subject else { return false };
    let top = row.band.at_most.map_or(f64::INFINITY, Money::major);
    *kind == row.kind
        && *cost_above <= row.band.above.map(Money::major)
        && top <= cost_at_most.unwrap_or(f64::INFINITY)
}

/// Returns whether the money of a row leaves the organisation, which that of a budget does not.
fn is_spending(scenario: &Scenario, row: &Row) -> bool {
    let mut streams =
        scenario.sources.iter().filter(|it| scenario.kinds[it.kind.idx()].name == row.kind);
    streams.any(|it| {
        !it.is_attack() && matches!(it.pays, Pays::AtOnce | Pays::Work(_)) && it.refills.is_none()
    })
}
