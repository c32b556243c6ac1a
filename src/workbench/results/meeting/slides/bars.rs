//! The bars of a slide: a row for each rule set or side, and a column for each measure. Every
//! figure is a cell of the comparison form, or of the power balance.

use super::answers::{Answer, Answers};
use folkmoot_analysis::compare::finding::Remark;
use folkmoot_analysis::power::{Rights, Side, SideRole, leaving_verb};
use folkmoot_analysis::report::form::{ComparisonForm, FormCell, FormLine, SimulatedForm};
use folkmoot_base::format::{distinct, fixed, list, trimmed, whole_percent};
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::id::UNPREVENTABLE_SPENDING;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::quantity::TimeToDecide;
use serde::Serialize;

/// The index of useful work at which its bar is full, on every slide.
const FULL_WORK: f64 = 150.0;

/// The colours of rule sets that a page tells apart. Later amendments share the last.
pub(super) const N_COLOURS: usize = 4;

const WORK: &str = "followed_work";

#[derive(Clone, Default, Serialize)]
pub struct Bars {
    /// The sentences above the table.
    pub lines: Vec<String>,
    pub columns: Vec<String>,
    pub rows: Vec<BarRow>,
    /// The answers in words on which the rule sets differ, which have no column.
    pub differences: Vec<Difference>,
    /// The sentences below the table; may be empty.
    pub note: String,
    /// The column of the wait, with the days at which its bar is full on this slide. A page
    /// shortens those bars to the scale of the deck's longest wait.
    pub wait: Option<WaitScale>,
}

/// A question, with the answer of the present rules and of each amendment that has another.
#[derive(Clone, Serialize)]
pub struct Difference {
    pub question: String,
    /// The name of each rule set, and its answer.
    pub answers: Vec<[String; 2]>,
}

#[derive(Clone, Copy, Serialize)]
pub struct WaitScale {
    pub column: usize,
    pub days: f64,
}

#[derive(Clone, Serialize)]
pub struct BarRow {
    pub label: String,
    /// The colour: 0 for the present rules, an amendment's number, or `None` for grey.
    pub colour: Option<usize>,
    pub cells: Vec<BarCell>,
}

#[derive(Clone, Default, Serialize)]
pub struct BarCell {
    pub text: String,
    /// The length of the bar, from 0 to 1.
    pub bar: Option<f64>,
    /// How the figure differs from that of the present rules; may be empty.
    pub verdict: String,
}

impl BarCell {
    fn of_share(share: Option<f64>) -> BarCell {
        let text = share.map_or("\u{2013}".to_owned(), whole_percent);
        BarCell { text, bar: share, verdict: String::new() }
    }
}

impl Bars {
    /// Returns the bars of the present rules: what each side pays, can stop and can withdraw, and
    /// then the wait. Without a dispute, the present rules are the only row.
    pub(crate) fn of_today(form: &ComparisonForm, rights: &Rights, scenario: &Scenario) -> Bars {
        if !rights.has_dispute() {
            return Bars::of_rule_sets(form, &main_lines(form));
        }

        let leaving = format!("Money that it can {}", leaving_verb(&[scenario]));
        let mut bars = Bars {
            columns: vec![
                "Money that it pays".to_owned(),
                "Spending that it can stop".to_owned(),
                leaving,
            ],
            note: describe_taking_part(rights, scenario),
            ..Bars::default()
        };
        for power in rights.disputing() {
            let figures = &power.by_rule_set[0];
            let shares = [
                Some(power.side.money_share(scenario)),
                figures.stop_share,
                figures.withdraw_share,
            ];
            let cells = shares.map(BarCell::of_share).into();
            bars.rows.push(BarRow { label: capital(&power.side.name), colour: Some(0), cells });
        }

        let subject = TimeToDecide::of(scenario).choose(
            "A request waits",
            "The steps take",
            "Deciding takes",
        );
        for line in main_lines(form).iter().filter(|line| line.id == "mean_wait") {
            bars.lines.push(format!("{subject} {} on average.", line.cells[0].text));
        }
        bars
    }

    /// Returns the bars of all rule sets in a form that has only its section "Overall".
    /// `slides` has the answers on each amendment's own slide.
    pub(crate) fn side_by_side(form: &ComparisonForm, slides: &[Answers]) -> Bars {
        let lines: Vec<FormLine> = form.sections.iter().flat_map(|it| it.lines.clone()).collect();
        let mut bars = Bars::of_rule_sets(form, &lines);

        // Where the present figure depends on the amendment, it stands before the verdict.
        for (column, line) in lines.iter().filter(|line| !is_idle(line)).enumerate() {
            for (row, cell) in bars.rows.iter_mut().zip(&line.cells) {
                if line.has_figures_in_notes {
                    let verdict = &mut row.cells[column].verdict;
                    *verdict = format!("{} {verdict}", cell.note).trim().to_owned();
                }
            }
        }

        for (column, answers) in form.columns[1..].iter().zip(slides) {
            let has_column = |answer: &Answer| lines.iter().any(|line| line.id == answer.id);
            for answer in answers.effects.iter().filter(|it| it.differs() && !has_column(it)) {
                bars.add_difference(&column.side, answer);
            }
        }
        bars
    }

    fn add_difference(&mut self, amendment: &str, Answer { question, cells, .. }: &Answer) {
        let [present, own] = [("Now", 0), (amendment, 1)]
            .map(|(name, at)| [name.to_owned(), cells[at].text.clone()]);
        let is_same = |it: &&mut Difference| it.question == *question && it.answers[0] == present;
        match self.differences.iter_mut().find(is_same) {
            Some(known) => known.answers.push(own),
            None => self
                .differences
                .push(Difference { question: question.clone(), answers: vec![present, own] }),
        }
    }

    /// Returns the bars of all rule sets under an event, below the present rules without it.
    pub(crate) fn of_event(with: &SimulatedForm, without: &SimulatedForm) -> Bars {
        let mut lines = Vec::from_iter(line_without_money(with, without));
        for id in [WORK, "mean_wait", "money_stolen"] {
            let calm = lines_of(&without.form).find(|line| line.id == id);
            if id == WORK {
                lines.extend(work_line(with, without));
            } else if let Some(line) = lines_of(&with.form).find(|line| line.id == id) {
                let nothing = FormCell { text: "\u{2013}".to_owned(), ..FormCell::default() };
                let first = calm.map_or(nothing, |it| it.cells[0].clone());
                lines
                    .push(FormLine { cells: [&[first], &line.cells[..]].concat(), ..line.clone() });
            }
        }

        let mut rows = vec![("Without it".to_owned(), None)];
        rows.extend(labels(&with.form));
        let mut bars = Bars::of_lines(&lines, rows);

        // The first row has the figure of the present rules alone.
        let calm = lines_of(&without.form).find(|line| line.id == "mean_wait");
        if let Some((calm, wait)) = calm.zip(bars.wait) {
            for (row, cell) in bars.rows[1..].iter_mut().zip(&calm.cells).skip(1) {
                row.cells[wait.column].verdict = format!("without it: {}", cell.text);
            }
        }
        bars
    }

    fn of_rule_sets(form: &ComparisonForm, lines: &[FormLine]) -> Bars {
        let (idle, shown): (Vec<FormLine>, Vec<FormLine>) =
            lines.iter().cloned().partition(is_idle);

        let mut bars = Bars::of_lines(&shown, labels(form));
        let same: Vec<String> = idle.into_iter().map(|it| it.side_name).collect();
        if !same.is_empty() && form.columns.len() > 1 {
            bars.note = format!("Little change in what {} can stop.", list_of_sides(&same));
        }
        bars
    }

    fn of_lines(lines: &[FormLine], rows: Vec<(String, Option<usize>)>) -> Bars {
        let row = |(at, (label, colour))| BarRow {
            label,
            colour,
            cells: lines.iter().map(|line| cell_of(line, at)).collect(),
        };
        let column = lines.iter().position(|line| line.id == "mean_wait");
        Bars {
            columns: lines.iter().map(|line| line.label.clone()).collect(),
            rows: rows.into_iter().enumerate().map(row).collect(),
            wait: column.map(|column| WaitScale { column, days: longest_wait(&lines[column]) }),
            ..Bars::default()
        }
    }
}

/// Returns whether a line has the share that a side can stop, and that hardly changes.
fn is_idle(line: &FormLine) -> bool {
    line.id == "stop_share" && !line.differs
}

/// Lists the names of sides. Semicolons keep them apart if one is itself a list.
fn list_of_sides(names: &[String]) -> String {
    match names {
        [first @ .., last] if !first.is_empty() && names.iter().any(|it| it.contains(" and ")) => {
            format!("{}; and {last}", first.join("; "))
        }
        _ => list(names),
    }
}

pub(super) fn lines_of(form: &ComparisonForm) -> impl Iterator<Item = &FormLine> {
    form.sections.iter().flat_map(|section| &section.lines)
}

/// Returns the lines of "Overall", and what can be withdrawn if the terms of exit differ.
fn main_lines(form: &ComparisonForm) -> Vec<FormLine> {
    let mut lines = form.overall().lines;
    if lines_of(form).any(|line| line.id == "refund_money") {
        lines.extend(lines_of(form).filter(|line| line.id == "withdraw_share").cloned());
    }
    lines
}

/// Returns the name and the colour of each rule set.
fn labels(form: &ComparisonForm) -> Vec<(String, Option<usize>)> {
    let names = form.columns.iter().enumerate().map(|(at, column)| match at {
        0 => ("Now".to_owned(), Some(0)),
        _ => (column.side.clone(), Some(at.min(N_COLOURS - 1))),
    });
    names.collect()
}

fn longest_wait(line: &FormLine) -> f64 {
    line.cells.iter().filter_map(|cell| cell.value).fold(1.0, f64::max)
}

fn cell_of(line: &FormLine, at: usize) -> BarCell {
    let cell = &line.cells[at];
    let bar = match line.id.as_str() {
        "mean_wait" => cell.value.map(|days| days / longest_wait(line)),
        WORK => {
            let base = line.cells[0].value.filter(|base| *base > 0.0);
            cell.value.zip(base).map(|(work, base)| 100.0 * work / base / FULL_WORK)
        }
        UNPREVENTABLE_SPENDING => cell.bar,
        _ => cell.value,
    };
    BarCell {
        text: cell.text.clone(),
        bar: bar.map(|size| size.clamp(0.0, 1.0)),
        verdict: cell.verdict.as_ref().map_or("", |it| describe_verdict(it.remark)).to_owned(),
    }
}

/// Words a verdict that stands below its figure, without the question above it.
fn describe_verdict(remark: Remark) -> &'static str {
    match remark {
        Remark::Firm => "a reliable difference",
        Remark::EitherWay => "no reliable difference",
        Remark::Possible | Remark::Little | Remark::NotChecked => remark.answer(),
    }
}

/// Returns the useful work without an event, which is 100, and that of each rule set with it.
fn work_line(with: &SimulatedForm, without: &SimulatedForm) -> Option<FormLine> {
    let base = without.followed_base?;
    let cell = |work: &Option<f64>| FormCell {
        value: *work,
        text: work.map_or("\u{2013}".to_owned(), |work| fixed(100.0 * work / base, 0)),
        ..FormCell::default()
    };

    let cells = [Some(base)].iter().chain(&with.followed_work).map(cell).collect();
    Some(FormLine {
        id: WORK.to_owned(),
        label: "Value of the useful work".to_owned(),
        cells,
        ..FormLine::default()
    })
}

/// Returns the months a year without money, first without an event and then under each rule set
/// with it; `None` if no request asks for money.
fn line_without_money(with: &SimulatedForm, without: &SimulatedForm) -> Option<FormLine> {
    lines_of(&with.form).find(|line| line.id == "unpaid")?;
    let cell = |share: &Option<f64>| FormCell {
        value: *share,
        text: share.map_or("\u{2013}".to_owned(), |share| trimmed(12.0 * share, 1)),
        ..FormCell::default()
    };

    let calm = without.time_without_money.first()?;
    Some(FormLine {
        label: "Months a year without money".to_owned(),
        cells: [calm].into_iter().chain(&with.time_without_money).map(cell).collect(),
        ..FormLine::default()
    })
}

/// States how the sides whose rights change, or else those who pay, are assumed to take part.
pub(super) fn describe_taking_part(rights: &Rights, scenario: &Scenario) -> String {
    let sides = || rights.disputing().map(|power| &power.side);
    let with_habit = |side| Some((side, Side::describe_habits(side, scenario)?));

    let mut habits: Vec<_> =
        sides().filter(|it| it.has_changed_right).filter_map(with_habit).collect();
    if habits.is_empty() {
        // The lead funder is one of the funders, whose sentence covers it.
        let paying =
            sides().filter(|side| side.money_share(scenario) > 0.0 && side.role != SideRole::Lead);
        habits = paying.filter_map(with_habit).collect();
    }

    let mut sentences = Vec::new();
    for habit in distinct(habits.iter().map(|(_, habit)| habit)) {
        let all = habits.iter().filter(|(_, own)| own == habit).map(|(side, _)| *side);
        let is_covered = |part: &Side| {
            let has_it = |side: &Side| part.groups.iter().all(|it| side.groups.contains(it));
            part.acts_alone() && all.clone().any(|side| !side.acts_alone() && has_it(side))
        };
        let alike = all.clone().filter(|side| !is_covered(side));
        let each =
            if alike.clone().map(|side| side.members).sum::<u32>() > 1 { "each of " } else { "" };
        let who = list_of_sides(&distinct(alike.map(Side::who)));
        sentences.push(format!("Assumed: {each}{who} {habit}."));
    }
    sentences.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sides_that_are_lists_themselves_stay_apart() {
        let listed = |names: &[&str]| {
            list_of_sides(&names.iter().map(|it| (*it).to_owned()).collect::<Vec<_>>())
        };
        assert_eq!(listed(&["the staff", "the board"]), "the staff and the board");
        assert_eq!(
            listed(&["the staff", "the city and donors"]),
            "the staff; and the city and donors"
        );
    }
}
