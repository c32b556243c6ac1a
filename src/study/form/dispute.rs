//! Section 3 of the form: what each side stops or withdraws in a dispute, and what an attack takes.

use super::results::Results;
use super::{FormCell, FormLine, FormSection, Subject};
use crate::comparison::finding::{Quantity, attack_clause, loss_metric};
use crate::rights::{SideFigures, SidePower, SideRole, describe_time_to_decide};
use folkmoot_base::format::{distinct, whole_percent};
use folkmoot_model::attack::Role;
use folkmoot_model::metrics::id;

/// The least difference in a share that marks a line as differing. Staged disputes have few runs,
/// so smaller differences are noise.
const MIN_DIFFERENCE: f64 = 0.05;

/// The least share of all money that a side must stop in a row for the row to be listed. A smaller
/// share would be printed as none.
const MIN_SHOWN_SHARE: f64 = 0.005;

/// Builds the section "Power balance in a dispute"; `None` if there is no dispute to stage and no
/// theft.
pub(super) fn section(results: &Results) -> Option<FormSection> {
    let mut lines = Vec::new();
    for power in results.rights.disputing() {
        lines.extend(stop_lines(results, power));
    }
    for power in results.rights.sides.iter().filter(|power| power.side.shows_leaving) {
        lines.push(withdrawal(results, power));
    }

    let mut basis = "simulated".to_owned();
    if !lines.is_empty() {
        basis += ": one side opposes every request, or leaves";
        basis.extend(results.rights.describe_sample().map(|sample| format!("; {sample}")));
    }
    lines.extend(theft(results));

    let title = "Power balance in a dispute".to_owned();
    (!lines.is_empty()).then(|| FormSection {
        id: "dispute",
        title,
        basis,
        lines,
        notes: Vec::new(),
    })
}

/// Returns a line with one share of a side under each rule set.
fn share_line(
    id: &str,
    label: String,
    power: &SidePower,
    share: fn(&SideFigures) -> Option<f64>,
) -> FormLine {
    let cell = |figures: &SideFigures| match share(figures) {
        Some(share) => {
            FormCell { bar: Some(share), ..FormCell::of_value(share, whole_percent(share)) }
        }
        None => FormCell::not_computed(),
    };

    let side = &power.side;
    let line = FormLine::new(id, label, power.by_rule_set.iter().map(cell).collect());
    let is_far = |cell: &FormCell| {
        cell.value
            .zip(line.cells[0].value)
            .is_none_or(|(own, first)| (own - first).abs() >= MIN_DIFFERENCE)
    };
    FormLine {
        about: vec![Subject::Side(
            if side.role.is_unique() { side.role.key() } else { &side.id }.to_owned(),
        )],
        differs: line.differs && line.cells.iter().any(is_far),
        ..line
    }
}

fn stop_lines(results: &Results, power: &SidePower) -> Vec<FormLine> {
    let side = &power.side;
    let label = format!("Spending {} can stop", side.who());
    let mut usual = share_line("stop_share", label, power, |it| it.stop_share);
    for (cell, figures) in usual.cells.iter_mut().zip(&power.by_rule_set) {
        cell.note = describe_parts(figures);
    }
    if !matches!(side.role, SideRole::Funders | SideRole::Objectors) {
        return vec![usual];
    }

    let label = if side.members > 1 {
        "\u{2013} if they always take part"
    } else {
        "\u{2013} if it always takes part"
    };
    let mut present =
        share_line("stop_share_if_present", label.to_owned(), power, |it| it.stop_share_if_present);
    let habits: Vec<_> = results.sets.iter().map(|set| side.describe_taking_part(set)).collect();
    if let [shared] = distinct(habits.iter().flatten())[..] {
        usual.note.clone_from(shared);
    } else {
        for (cell, habit) in present.cells.iter_mut().zip(habits) {
            cell.note = habit.unwrap_or_default();
        }
    }
    vec![usual, present]
}

/// Lists the rows behind a share; empty if the share is the same in all of them.
fn describe_parts(figures: &SideFigures) -> String {
    if distinct(figures.rows.iter().map(|row| whole_percent(row.stopped))).len() < 2 {
        return String::new();
    }

    let mut parts = Vec::new();
    for row in figures.rows.iter().filter(|row| row.stopped * row.weight >= MIN_SHOWN_SHARE) {
        let [stopped, weight] = [row.stopped, row.weight].map(whole_percent);
        parts.push(format!("{} ({weight} of the money): {stopped}", row.label));
    }
    parts.join("; ")
}

fn withdrawal(results: &Results, power: &SidePower) -> FormLine {
    let label = format!("Money {} can withdraw", power.side.who());
    let mut line = share_line("withdraw_share", label, power, |it| it.withdraw_share);
    let who = if power.side.members > 1 { "all decide" } else { "it decides" };
    line.note = format!(
        "of all that would be paid in, if {who} to leave {}",
        describe_time_to_decide(results.sets[0])
    );

    for ((cell, figures), set) in line.cells.iter_mut().zip(&power.by_rule_set).zip(results.sets) {
        let Some((all, refund)) = figures.withdraw_money.zip(figures.refund_money) else {
            continue;
        };
        let money = Quantity::of(id::MONEY_PAID_IN, set);
        let [refunded, unpaid] = [refund, all - refund].map(|sum| money.level(sum.max(0.0), None));
        cell.note = format!("{refunded} refunded, {unpaid} of later payments withheld");
    }
    line
}

fn theft(results: &Results) -> Option<FormLine> {
    let attack = results.stated.attack.as_ref()?;
    let mut plans = results.sets.iter().flat_map(|set| &set.organisation.adversary);
    if !plans.any(|it| it.plan.iter().any(|step| step.role() == Role::Theft)) {
        return None;
    }

    let mut line = results.stated.line("money_stolen", "Money stolen", loss_metric(results.sets));
    line.note = format!("of the money paid in, if {attack}");

    let watched = &results.rights.watched;
    let only_rows_change = results.authority.table.differences.iter().all(Vec::is_empty)
        && !results.differ_in(|set| attack_clause(&[set]));
    if only_rows_change && !watched.is_empty() && !watched.iter().any(|it| it.is_attacked) {
        line.cells[1..].fill(FormCell::of_text("does not test this change"));
        line.differs = false;
    }
    Some(line)
}
