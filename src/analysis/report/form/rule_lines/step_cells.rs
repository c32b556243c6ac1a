//! Puts the counts of one step into words, for one line and for four.

use crate::report::form::FormCell;
use crate::report::form::rules::steps::StepOnWay;
use folkmoot_explain::authority::row_way::RowWay;

use crate::power::step_counts::{Absence, Fewest, StepCounts};
use folkmoot_base::format::{count, exact_money, verb_ending};
use folkmoot_base::rules::{Asks, Ending};
use folkmoot_base::units::BodyId;
use folkmoot_engine::control::step_seats::members;

/// What the form can say of one step under one rule set.
#[derive(Clone, PartialEq)]
pub(super) struct StepCells {
    pub counts: StepCounts,
    pub summary: FormCell,
    /// A cell for each of the four counts; `None` for a step that needs no votes in favour.
    pub by_count: Option<[FormCell; 4]>,
}

impl StepCells {
    pub(super) fn of_review(way: &RowWay, body: BodyId) -> StepCells {
        let counts = StepCounts::of_review(members(way.world, body).len() as u32);
        let mut summary = count_cell(counts.to_block, Some(counts.n_seats));
        summary.text += " can cancel the later instalments, if all vote";

        if let Some(floor) = way.kind.instalments.and_then(|terms| terms.cost_above) {
            summary.note =
                format!("only above {}", exact_money(&way.world.scenario().currency, floor));
        }
        if counts.n_seats == 0 {
            summary = FormCell::not_computed();
        }
        StepCells { counts, summary, by_count: None }
    }
}

impl StepOnWay<'_> {
    pub(super) fn cells(&self) -> StepCells {
        let (counts, _) = self.counts();
        if self.seats.stage.mechanism.asks() == Asks::Objection {
            return StepCells { counts, summary: self.objection(counts), by_count: None };
        }

        let cell = |fewest: Fewest, of: Option<u32>, remark: Option<String>| FormCell {
            note: join_notes([self.name_heaviest(fewest), remark]),
            ..count_cell(fewest, of)
        };
        let then = |ending| self.sequel(ending).map(|sequel| format!("then {sequel}"));
        let mut absences = cell(counts.absences, None, then(Ending::Lapse));
        if !self.seats.is_weighted() || counts.absences == Fewest::Members(counts.n_seats) {
            absences.note = join_notes([then(Ending::Lapse)]);
        }

        let by_count = [
            cell(counts.to_approve, Some(counts.n_seats), self.conditions()),
            cell(counts.at_lowest_turnout, counts.lowest_turnout, None),
            cell(counts.to_block, None, then(Ending::Block)),
            absences,
        ];
        StepCells { counts, summary: self.summary(counts), by_count: Some(by_count) }
    }

    fn summary(&self, counts: StepCounts) -> FormCell {
        let text = match (counts.to_approve, counts.to_block) {
            _ if counts.n_seats == 0 => "has no voters on the first day".to_owned(),
            (Fewest::Impossible, _) => "cannot approve, even if all agree".to_owned(),
            (Fewest::Members(1), _) if counts.n_seats == 1 => "one person decides".to_owned(),
            (Fewest::Members(yes), Fewest::Members(no)) => {
                let lowest = match counts.at_lowest_turnout {
                    Fewest::Members(fewer) if fewer == yes => String::new(),
                    fewest => format!(" ({} at the lowest turnout)", count_cell(fewest, None).text),
                };
                let approvers = count_cell(counts.to_approve, Some(counts.n_seats)).text;
                let blockers = self.describe_blockers(no, counts.absences);
                format!("{approvers} approve{}{lowest}; {blockers}", verb_ending(yes))
            }
            (_, Fewest::Impossible) => "passes, even if all are against".to_owned(),
            _ => return FormCell::not_computed(),
        };

        let note = join_notes([
            self.conditions(),
            self.name_heaviest(counts.to_approve).map(|names| format!("to approve: {names}")),
            self.sequel(Ending::Block).map(|sequel| format!("if blocked, {sequel}")),
            self.sequel(Ending::Lapse).map(|sequel| format!("if undecided, {sequel}")),
        ]);
        FormCell { note, ..FormCell::of_text(text) }
    }

    /// Says how few block the step: by their votes, or by staying away if that takes fewer.
    fn describe_blockers(&self, n_votes: u32, absences: Fewest) -> String {
        let stage = self.seats.stage;
        let stalls = stage.at_meeting && Absence::of_missed_meetings(stage) == Absence::Stalls;
        let does_absence_block =
            !self.way.is_advice(self.seats.id) && (stalls || self.sequel(Ending::Lapse).is_none());

        match absences {
            Fewest::Members(n) if n < n_votes && does_absence_block => {
                format!(
                    "{} block{} by staying away, or {} by voting",
                    count(n),
                    verb_ending(n),
                    count(n_votes)
                )
            }
            _ => format!("{} block{}", count(n_votes), verb_ending(n_votes)),
        }
    }

    fn objection(&self, counts: StepCounts) -> FormCell {
        let n_objectors = match counts.to_block {
            Fewest::Members(n_objectors) => n_objectors,
            Fewest::Impossible => return FormCell::of_text("passes, even if all object"),
            Fewest::NotComputed => return FormCell::not_computed(),
        };

        let mut cell = count_cell(counts.to_block, Some(counts.n_seats));
        cell.text = format!("passes unless {} object{}", cell.text, verb_ending(n_objectors));
        cell.text.extend(self.sequel(Ending::Block).map(|sequel| format!("; then {sequel}")));
        cell.note = join_notes([self.conditions(), self.name_heaviest(counts.to_block)]);
        cell
    }
}

fn count_cell(fewest: Fewest, of: Option<u32>) -> FormCell {
    match (fewest, of) {
        (Fewest::Members(n), Some(all)) => {
            FormCell::of_value(n.into(), format!("{} of {}", count(n), count(all)))
        }
        (Fewest::Members(n), None) => FormCell::of_value(n.into(), count(n)),
        (Fewest::Impossible, _) => FormCell::of_text("no number is enough"),
        (Fewest::NotComputed, _) => FormCell::not_computed(),
    }
}

fn join_notes(notes: impl IntoIterator<Item = Option<String>>) -> String {
    notes.into_iter().flatten().collect::<Vec<_>>().join("; ")
}
