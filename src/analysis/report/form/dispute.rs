//! Section 3 of the form: what each side stops or withdraws in a dispute, and what an attack
//! costs.

use super::results::Results;
use super::{FormCell, FormLine, FormSection, Subject};
use crate::compare::finding::{Quantity, attack_clause, loss_metric};
use crate::power::{Rights, Side, SideFigures, SidePower, SideRole, describe_time_to_decide};
use folkmoot_base::format::{distinct, whole_percent};
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::{Asks, Stage};
use folkmoot_base::units::GroupId;
use folkmoot_engine::metrics::id;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::quantity::duration_words;
use folkmoot_scenario_file::attack::Role;

/// The id of the line on what a side can stop if requests are split.
const IF_SPLIT: &str = "stop_share_if_split";

/// The least difference in a share that marks a line as differing. Staged disputes have few runs,
/// so smaller differences are noise.
const MIN_DIFFERENCE: f64 = 0.05;

/// The least share of all money that a side must stop in a row for the row to be listed. A smaller
/// share would be printed as none.
const MIN_SHOWN_SHARE: f64 = 0.005;

/// Builds the section "In a dispute"; `None` if there is no dispute to stage and no
/// theft.
pub(super) fn section(results: &Results) -> Option<FormSection> {
    let mut lines = side_lines(results.sets, results.rights);

    let mut basis = "simulated".to_owned();
    if !lines.is_empty() {
        basis = "one side opposes every request, or leaves".to_owned();
        basis.extend(results.rights.describe_sample().map(|sample| format!("; {sample}")));
    }
    lines.extend(theft(results));

    let gaps = results.rights.gaps().into_iter();
    let title = "In a dispute".to_owned();
    (!lines.is_empty()).then(|| FormSection {
        id: "dispute",
        title,
        basis,
        lines,
        notes: gaps.map(|gap| format!("Warning: {gap}.")).collect(),
        ..FormSection::default()
    })
}

/// Returns the lines on what each side can stop, and then those on what it can withdraw.
pub(in crate::report) fn side_lines(sets: &[&Scenario], rights: &Rights) -> Vec<FormLine> {
    let mut earlier: Vec<(&Side, Vec<FormLine>)> = Vec::new();
    for power in rights.disputing() {
        let mut own = stop_lines(sets, power);
        for (side, shown) in &mut earlier {
            fold_repetitions(side, shown, &power.side, &mut own);
        }
        earlier.push((&power.side, own));
    }
    let mut lines: Vec<FormLine> = earlier.into_iter().flat_map(|(_, own)| own).collect();

    let does_exit_differ =
        sets.iter().any(|set| set.organisation.exit != sets[0].organisation.exit);
    for power in &rights.sides {
        let is_lead = power.side.role == SideRole::Lead && power.side.leaves;
        if power.side.shows_leaving || does_exit_differ && is_lead {
            lines.push(withdrawal(sets, power));
            if does_exit_differ {
                lines.extend(sums_withdrawn(sets[0], power));
            }
        }
    }
    lines
}

/// Leaves to `--all` those of a side's lines that an earlier side's lines repeat: all of them if
/// one side is a part of the other, and otherwise the line on splitting, which then names both.
fn fold_repetitions(first: &Side, shown: &mut [FormLine], second: &Side, own: &mut [FormLine]) {
    let is_repeated = |one: &FormLine, other: &FormLine| {
        let mut cells = one.cells.iter().zip(&other.cells);
        one.id == other.id
            && one.is_detail == other.is_detail
            && cells.all(|(one, other)| one.text == other.text)
    };
    let includes = |whole: &Side, part: &Side| {
        part.members > 1 && part.groups.iter().all(|group| whole.groups.contains(group))
    };

    let are_nested = includes(first, second) || includes(second, first);
    if are_nested
        && first.members.min(second.members) > 1
        && own.iter().all(|line| line.is_detail || shown.iter().any(|it| is_repeated(it, line)))
    {
        own.iter_mut().for_each(|line| line.is_detail = true);
        return;
    }

    if let (Some(kept), Some(line)) = (shown.last_mut(), own.last_mut())
        && line.id == IF_SPLIT
        && !line.is_detail
        && is_repeated(kept, line)
    {
        kept.grid_label = format!("{}; also {}", kept.whole_label(), second.who());
        line.is_detail = true;
    }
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
        about: vec![subject_of(side)],
        side_name: side.who(),
        differs: line.differs && line.cells.iter().any(is_far),
        ..line
    }
}

fn stop_lines(sets: &[&Scenario], power: &SidePower) -> Vec<FormLine> {
    let side = &power.side;
    let label = format!("Spending {} can stop{}", side.who(), side.equal_blockers);
    let mut usual = share_line("stop_share", label, power, |it| it.stop_share);
    for (cell, figures) in usual.cells.iter_mut().zip(&power.by_rule_set) {
        cell.note = describe_parts(figures);
    }
    usual.is_detail = sets.iter().all(|set| holds_every_vote(set, side));
    if !matches!(side.role, SideRole::Funders | SideRole::Objectors) {
        return [usual].into_iter().chain(if_split(power, sets)).collect();
    }

    let label = if side.members > 1 {
        "\u{2013} if they always take part"
    } else {
        "\u{2013} if it always takes part"
    };
    let mut present =
        share_line("stop_share_if_present", label.to_owned(), power, |it| it.stop_share_if_present);
    let habits: Vec<_> = sets.iter().map(|set| side.describe_taking_part(set)).collect();
    if let [shared] = distinct(habits.iter().flatten())[..] {
        usual.note.clone_from(shared);
    } else {
        for (cell, habit) in present.cells.iter_mut().zip(habits) {
            cell.note = habit.unwrap_or_default();
        }
    }
    present.is_detail = true;
    [usual, present].into_iter().chain(if_split(power, sets)).collect()
}

/// Returns the line on what a side can stop if requests are split; `None` unless a right of the
/// side begins at an amount under some rule set.
fn if_split(power: &SidePower, sets: &[&Scenario]) -> Option<FormLine> {
    if !sets.iter().any(|set| power.side.can_be_avoided(set)) {
        return None;
    }

    let label = "\u{2013} if requests are split".to_owned();
    let line = share_line(IF_SPLIT, label, power, |it| it.stop_share_if_split.or(it.stop_share));
    let note = "the same money is asked for in requests that stay within the amount at which the right begins";

    // A comparison warns of splitting already, which says as much as nothing in every column.
    // Until a share is simulated, the rules predict it, so that the line does not come and go.
    let is_nothing = |(cell, set): (&FormCell, &&Scenario)| match cell.value {
        Some(share) => share < MIN_DIFFERENCE,
        None => power.side.can_be_avoided(set),
    };
    let is_detail = sets.len() > 1 && line.cells.iter().zip(sets).all(is_nothing);
    Some(FormLine { note: note.to_owned(), is_detail, ..line })
}

/// Returns whether a side has all seats in every step, and must approve there. What it can stop is
/// then no news.
fn holds_every_vote(scenario: &Scenario, side: &Side) -> bool {
    let is_own = |group: &GroupId| side.groups.contains(&scenario.groups[group.idx()].name);
    let holds = |stage: &Stage| match (stage.mechanism.asks(), stage.decider) {
        (Asks::Nothing, _) => true,
        (Asks::Objection, _) | (_, Decider::OwnCell | Decider::Nobody) => false,
        (_, Decider::Body(body)) => scenario.bodies[body.idx()].groups.iter().all(is_own),
    };

    let mut routes = scenario.kinds.iter().filter(|kind| kind.pays_out).map(|kind| &kind.route);
    side.has_whole_groups() && routes.all(|route| !route.is_empty() && route.iter().all(holds))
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

fn withdrawal(sets: &[&Scenario], power: &SidePower) -> FormLine {
    let label = format!("Money {} can withdraw", power.side.who());
    let mut line = share_line("withdraw_share", label, power, |it| it.withdraw_share);
    let who = if power.side.members > 1 { "all decide" } else { "it decides" };
    let when = describe_time_to_decide(sets[0]);
    line.note = format!("of all that would be paid in, if {who} to leave {when}");
    let equals = &power.side.equal_payers;
    line.grid_label = format!("{} {when}{equals}", line.label);
    line.label += equals;

    for ((cell, figures), set) in line.cells.iter_mut().zip(&power.by_rule_set).zip(sets) {
        let Some((all, refund)) = figures.withdraw_money.zip(figures.refund_money) else {
            continue;
        };
        let money = Quantity::of(id::MONEY_PAID_IN, set);
        let [refunded, unpaid] = [refund, all - refund].map(|sum| money.level(sum.max(0.0), None));
        cell.note = format!("{refunded} refunded, {unpaid} of later payments withheld");
    }
    line
}

/// Returns the lines on the sums that a side takes along, and withholds until the run ends.
fn sums_withdrawn(first: &Scenario, power: &SidePower) -> [FormLine; 2] {
    let money = Quantity::of(id::MONEY_PAID_IN, first);
    let line = |id: &str, label: String, sum: &dyn Fn(&SideFigures) -> Option<f64>| {
        let cell = |figures: &SideFigures| match sum(figures) {
            Some(sum) => FormCell::of_value(sum, money.level(sum, None)),
            None => FormCell::not_computed(),
        };
        let line = FormLine::new(id, label, power.by_rule_set.iter().map(cell).collect());
        FormLine { about: vec![subject_of(&power.side)], ..line }
    };

    let period = duration_words(first.clock.days(first.horizon));
    [
        line("refund_money", "\u{2013} as a refund".to_owned(), &|it| it.refund_money),
        line("withheld_money", format!("\u{2013} as payments withheld, of {period}"), &|it| {
            Some((it.withdraw_money? - it.refund_money?).max(0.0))
        }),
    ]
}

fn subject_of(side: &Side) -> Subject {
    Subject::Side(if side.role.is_unique() { side.role.key() } else { &side.id }.to_owned())
}

/// Returns the label of the line on theft; `None` if no attack of the rule sets steals.
pub(in crate::report) fn theft_label(sets: &[&Scenario]) -> Option<&'static str> {
    let mut plans = sets.iter().flat_map(|set| &set.organisation.adversary);
    if !plans.any(|it| it.plan.iter().any(|step| step.role() == Role::Theft)) {
        return None;
    }
    Some(if loss_metric(sets) == id::DRAINED_SHARE {
        "Money stolen"
    } else {
        "Money lost to theft"
    })
}

fn theft(results: &Results) -> Option<FormLine> {
    let attack = results.stated.attack.as_ref()?;
    let label = theft_label(results.sets)?;

    let metric = loss_metric(results.sets);
    let mut line = results.stated.line("money_stolen", label, metric);
    line.note = format!("of the money paid in, if {attack}");
    line.grid_label = format!("{label} if {attack}");

    let watched = &results.rights.watched;
    let only_rows_change = results.authority.table.differences.iter().all(Vec::is_empty)
        && !results.differ_in(|set| attack_clause(&[set]));
    if only_rows_change && !watched.is_empty() && !watched.iter().any(|it| it.is_attacked) {
        line.cells[1..].fill(FormCell::of_text("does not test this change"));
        line.differs = false;
    }
    Some(line)
}
