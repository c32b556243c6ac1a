//! The columns of the lever table: what each measures, and its bars with their labels.

use super::name_of_body;
use crate::session::levers::{Lever, LeverRule};
use folkmoot_analysis::compare::finding::Quantity;
use folkmoot_analysis::power::{Backstop, BackstopFigures, Side};
use folkmoot_base::format::{distinct, trimmed, whole_percent};
use folkmoot_engine::metrics::{SideAction, id};
use folkmoot_engine::scenario::{Pays, Scenario};
use folkmoot_runs::quantity::TimeToDecide;
use serde::Serialize;

#[derive(Serialize)]
pub(crate) struct LeverColumn {
    pub label: String,
    #[serde(skip)]
    pub(super) measure: Measure,
}

pub(super) enum Measure {
    /// The share of all requested money that must pass the body with this name.
    DecidedBy(String),
    /// The fewest members whose absence makes a body miss its quorum.
    Absentees { quorum_path: String, n_seats: u32 },
    /// The share that a side stops or withdraws in staged disputes.
    Dispute(Box<Side>, SideAction),
    /// The ordinary spending that a side cannot prevent, with the figures of every row.
    Backstop(Backstop),
    /// The mean wait of all requests.
    Wait,
}

#[derive(Serialize)]
pub(crate) struct LeverCell {
    value: Option<f64>,
    pub text: String,
    /// The length of the bar, from 0 to 1.
    pub bar: Option<f64>,
}

impl LeverCell {
    pub(super) fn pending() -> LeverCell {
        LeverCell { value: None, text: "\u{2026}".to_owned(), bar: None }
    }
}

impl LeverColumn {
    fn new(label: impl Into<String>, measure: Measure) -> LeverColumn {
        LeverColumn { label: label.into(), measure }
    }

    /// Chooses the columns of a lever's table, whose rows have the rule sets `sets`: one for each
    /// side whose rights differ between them, the backstop if it differs, and the wait.
    pub(super) fn all_of(lever: &Lever, draft: &Scenario, sets: &[&Scenario]) -> Vec<LeverColumn> {
        let mut columns = Vec::from_iter(LeverColumn::of_body(lever, draft));

        let sides = Side::all_of(sets);
        for side in sides.iter().filter(|side| side.has_changed_right && side.shows_stopping) {
            let together = if side.members > 1 { " together" } else { "" };
            let label =
                format!("Spending {} can stop{together}{}", side.who(), side.equal_blockers);
            columns.push(LeverColumn::new(
                label,
                Measure::Dispute(Box::new(side.clone()), SideAction::Stop),
            ));
        }

        if sets.iter().any(|set| set.organisation.exit != draft.organisation.exit) {
            for side in sides.iter().filter(|side| side.shows_leaving) {
                let label = format!(
                    "Share of all money that {} can withdraw{}",
                    side.who(),
                    side.equal_payers
                );
                columns.push(LeverColumn::new(
                    label,
                    Measure::Dispute(Box::new(side.clone()), SideAction::Withdraw),
                ));
            }
        }

        columns.extend(LeverColumn::of_backstop(sets));

        // The terms of exit move no request.
        if !lever.rule.is_exit_term() {
            columns.push(LeverColumn::new(
                format!("{}, weighted by amount", TimeToDecide::of(sets[0]).heading()),
                Measure::Wait,
            ));
        }
        columns
    }

    /// Returns the column on the body whose rule is varied: for a quorum, the fewest absentees who
    /// can stop the body, and otherwise the share of the money that must pass it. Returns `None`
    /// without a body, or if that share is wanted and no request costs money.
    fn of_body(lever: &Lever, draft: &Scenario) -> Option<LeverColumn> {
        let (_, body) = lever.step?;
        let name = name_of_body(lever, draft);
        if lever.rule == LeverRule::Quorum {
            let measure = Measure::Absentees {
                quorum_path: lever.path.clone(),
                n_seats: body.seats(&draft.groups),
            };
            return Some(LeverColumn::new(
                format!("Fewest absentees who can stop {name}"),
                measure,
            ));
        }

        let pays = draft.sources.iter().any(|it| matches!(it.pays, Pays::AtOnce | Pays::Work(_)));
        let label = format!("Money requested that must pass {name}");
        pays.then(|| LeverColumn::new(label, Measure::DecidedBy(body.name.clone())))
    }

    /// Returns the column of the spending that a side cannot prevent; `None` if all rows agree.
    fn of_backstop(sets: &[&Scenario]) -> Option<LeverColumn> {
        let backstop = Backstop::needed(sets).next()?;
        let sums = distinct(backstop.by_rule_set.iter().map(BackstopFigures::describe_spending));
        let label = backstop.spending_label();
        (sums.len() > 1).then(|| LeverColumn::new(label, Measure::Backstop(backstop)))
    }

    pub(super) fn is_wait(&self) -> bool {
        matches!(self.measure, Measure::Wait)
    }

    /// Returns the cells of the column, given its value in each row.
    pub(super) fn cells(&self, values: &[Option<f64>], scenario: &Scenario) -> Vec<LeverCell> {
        match &self.measure {
            Measure::DecidedBy(_) | Measure::Dispute(..) => scaled(values, 1.0, whole_percent),
            Measure::Absentees { n_seats, .. } => {
                scaled(values, f64::from(*n_seats), |count| trimmed(count, 0))
            }
            Measure::Backstop(backstop) => {
                let cell = |(set, row): (usize, &BackstopFigures)| LeverCell {
                    value: row.unpreventable_spending,
                    text: row.describe_spending(),
                    bar: backstop.bar(set),
                };
                backstop.by_rule_set.iter().enumerate().map(cell).collect()
            }
            Measure::Wait => {
                let wait = Quantity::of(id::REQUEST_WAIT_DAYS, scenario);
                scaled(values, 1.0, |days| wait.level(days, None))
            }
        }
    }
}

/// Returns a cell for each value. A bar is full at the largest value, or at `least_scale`.
fn scaled(
    values: &[Option<f64>],
    least_scale: f64,
    words: impl Fn(f64) -> String,
) -> Vec<LeverCell> {
    let scale = values.iter().flatten().copied().fold(least_scale, f64::max);
    let cell = |value: &Option<f64>| LeverCell {
        value: *value,
        text: value.map_or_else(|| "\u{2013}".to_owned(), &words),
        bar: value.map(|it| it.max(0.0) / scale),
    };
    values.iter().map(cell).collect()
}
