//! The lines on steps: four for a step whose counts differ between the rule sets, or else one.

use super::step_cells::StepCells;
use crate::power::step_pairs::{pair_steps, resemblance};
use crate::report::form::differing::NO_SUCH_STEP;
use crate::report::form::rules::steps::StepOnWay;
use crate::report::form::rules::{RowWays, gather, name_rows};
use crate::report::form::{FormCell, FormLine, Question, Subject, Topic};
use folkmoot_base::format::{distinct, list};
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::{Asks, Mechanism, Stage};
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::capital;
use folkmoot_engine::control::step_seats::body_name;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::Row;
use folkmoot_explain::authority::row_way::RowWay;

const HEADING: &str = "How few it takes at each step";

/// The ids and the labels of the four counts.
const COUNTS: [(&str, &str); 4] = [
    ("votes_to_approve", "Votes to approve, if all vote"),
    ("votes_at_lowest_turnout", "Votes to approve, at the lowest valid turnout"),
    ("votes_to_block", "Votes to block, if all vote"),
    ("absences", "Absences that prevent a decision"),
];

/// A step of one body on one row, under one rule set.
struct CountedStep<'w> {
    /// `None` for a review of instalments.
    stage: Option<&'w Stage>,
    /// The position in the route.
    place: usize,
    body_key: &'w str,
    body_name: String,
    cells: StepCells,
}

/// What steps must have in common to share their lines.
#[derive(PartialEq)]
struct StepContent<'a> {
    /// `None` for the team that asks.
    body_key: Option<&'a str>,
    action: &'static str,
    by_set: Vec<Option<&'a StepCells>>,
}

/// One step on one row, with its version in each rule set that has it.
struct PairedStep<'a> {
    row: &'a Row,
    versions: Vec<&'a CountedStep<'a>>,
}

pub(in crate::report::form) fn lines(scenario: &Scenario, rows: &[RowWays]) -> Vec<FormLine> {
    let mut counted: Vec<Vec<Vec<CountedStep>>> = Vec::new();
    for RowWays { row, by_set } in rows {
        let steps = by_set.iter().map(|way| way.as_ref().map(|way| count_steps(way, row)));
        counted.push(steps.map(Option::unwrap_or_default).collect());
    }

    let mut all = Vec::new();
    for (ways, by_set) in rows.iter().zip(&counted) {
        let by_set: Vec<&[CountedStep]> = by_set.iter().map(Vec::as_slice).collect();
        let mut paired = pair_steps(&by_set, &score_pair);

        // The order of the lines must not depend on that of the rule sets.
        paired.stable_sort_by_key(|it| {
            it.iter().flatten().map(|it| (it.place, it.body_key, it.action())).max()
        });
        for by_set in paired {
            let versions: Vec<&CountedStep> = by_set.iter().flatten().copied().collect();
            let actions = distinct(versions.iter().map(|it| it.action()));
            let is_own_team =
                versions.iter().all(|it| it.stage.is_some_and(|it| it.decider == Decider::OwnCell));
            let content = StepContent {
                body_key: (!is_own_team).then_some(versions[0].body_key),
                action: if actions.len() == 1 { actions[0] } else { "decision" },
                by_set: by_set.iter().map(|step| step.map(|it| &it.cells)).collect(),
            };
            all.push((content, PairedStep { row: ways.row, versions }));
        }
    }

    let shared = gather(all);
    let mut lines = Vec::new();
    for (content, steps) in &shared {
        let bodies = distinct(steps.iter().map(|it| it.versions[0].body_name.clone()));
        let mut title = format!("{}: {}", capital(&list(&bodies)), content.action);

        // Only their names tell two votes of one body on the same request apart.
        let alike = shared
            .iter()
            .filter(|(it, _)| (it.body_key, it.action) == (content.body_key, content.action));
        let n_on_row = alike.flat_map(|(_, all)| all).filter(|it| it.row == steps[0].row).count();
        if content.body_key.is_some() && n_on_row > 1 {
            let names = distinct(steps.iter().flat_map(PairedStep::stage_names));
            let names: Vec<String> = names.iter().map(|name| scenario.called(name)).collect();
            title += &format!(" \u{201c}{}\u{201d}", names.join("\u{201d}, \u{201c}"));
        }

        let own_rows = distinct(steps.iter().map(|it| it.row));
        let scope = (own_rows.len() < rows.len()).then(|| name_rows(scenario, &own_rows));
        let about = distinct(steps.iter().flat_map(PairedStep::subjects));
        let mut own = content.lines(title, scope, about);
        if rows[0].by_set.len() > 1 {
            let pays = own_rows.iter().any(|row| row.pays);
            ask_about_counts(&mut own, &list(&bodies), &name_rows(scenario, &own_rows), pays);
        }
        lines.extend(own);
    }

    // The single lines share one heading.
    lines.stable_sort_by_key(|line| line.id == "step");
    lines
}

/// Puts the counts of a step that differ on the first screen, and both ways to block if absences
/// do. On rows that pay, the rings already say how many can approve.
fn ask_about_counts(lines: &mut [FormLine], bodies: &str, requests: &str, pays: bool) {
    let differs = |line: &FormLine| distinct(line.cells.iter().map(|it| &it.text)).len() > 1;
    let absences_differ = lines.iter().any(|line| line.id == "absences" && differs(line));

    let is_shown =
        |line: &&mut FormLine| differs(line) || absences_differ && line.id == "votes_to_block";
    for line in lines.iter_mut().filter(is_shown) {
        let (verb, label) = match line.id.as_str() {
            "votes_to_approve" if !pays => ("pass", "If all vote"),
            "votes_at_lowest_turnout" if !pays => ("pass", "If as few as possible take part"),
            "votes_to_block" => ("block", "By voting against, if all vote"),
            "absences" => ("block", "By staying away"),
            _ => continue,
        };
        let title = format!("How many of the {bodies} does it take to {verb} {requests}?");
        line.question = Some(Question::from_rules(Topic::Counts, title));
        label.clone_into(&mut line.grid_label);
    }
}

fn count_steps<'w>(way: &'w RowWay<'w>, row: &Row) -> Vec<CountedStep<'w>> {
    let scenario = way.world.scenario();
    let mut steps = Vec::new();
    for (body, step) in StepOnWay::all_of(way) {
        steps.push(CountedStep {
            stage: Some(step.seats.stage),
            place: step.seats.id.idx(),
            body_key: &scenario.bodies[body.idx()].name,
            body_name: body_name(scenario, body),
            cells: step.cells(),
        });
    }
    if let Some(body) = way.reviewers(row) {
        steps.push(CountedStep {
            stage: None,
            place: usize::MAX,
            body_key: &scenario.bodies[body.idx()].name,
            body_name: body_name(scenario, body),
            cells: StepCells::of_review(way, body),
        });
    }
    steps
}

fn score_pair(one: &CountedStep, other: &CountedStep) -> Option<u8> {
    if one.body_key != other.body_key {
        return None;
    }
    match (one.stage, other.stage) {
        (Some(one), Some(other)) => Some(resemblance(one, other)),
        (None, None) => Some(0),
        _ => None,
    }
}

impl CountedStep<'_> {
    /// Says in a word or three what the body does.
    fn action(&self) -> &'static str {
        let Some(stage) = self.stage else { return "review of instalments" };
        match stage.mechanism.asks() {
            Asks::Objection => "right to object",
            Asks::Consent => "consent",
            Asks::Choice(_) => "choice among requests",
            Asks::Ballot if matches!(stage.mechanism, Mechanism::Vote(_)) => "vote",
            Asks::Ballot | Asks::Nothing => "approval",
        }
    }
}

impl PairedStep<'_> {
    fn stage_names(&self) -> Vec<&str> {
        let stages = self.versions.iter().filter_map(|it| it.stage);
        let mut names = distinct(stages.map(|stage| stage.name.as_str()));
        names.sort_unstable();
        names
    }

    fn subjects(&self) -> Vec<Subject> {
        let mut all =
            vec![Subject::of_row(self.row), Subject::Body(self.versions[0].body_key.to_owned())];
        for stage in self.stage_names() {
            all.push(Subject::Step { kind: self.row.kind.clone(), stage: stage.to_owned() });
        }
        if self.versions[0].stage.is_none() {
            all.push(Subject::Clause("instalments".to_owned()));
        }
        all
    }
}

impl StepContent<'_> {
    /// Returns the step's one line, or its four.
    ///
    /// * `scope`: the names of the step's rows, unless it is on all rows of the section.
    fn lines(&self, title: String, scope: Option<String>, about: Vec<Subject>) -> Vec<FormLine> {
        let do_counts_differ = distinct(self.by_set.iter().flatten().map(|it| it.counts)).len() > 1;
        let by_count: Option<Vec<_>> =
            self.by_set.iter().map(|it| (*it)?.by_count.as_ref()).collect();

        let (Some(by_count), true) = (by_count, do_counts_differ) else {
            let summary = |step: &Option<&StepCells>| {
                step.map_or(FormCell::of_text(NO_SUCH_STEP), |it| it.summary.clone())
            };
            let line = FormLine::new("step", title, self.by_set.iter().map(summary).collect());
            return vec![FormLine {
                about,
                heading: HEADING.into(),
                note: scope.unwrap_or_default(),
                ..line
            }];
        };

        let mut heading = title;
        heading.extend(scope.map(|scope| format!(" ({scope})")));

        let mut lines = Vec::new();
        for (at, (id, label)) in COUNTS.into_iter().enumerate() {
            let line = FormLine::new(id, label, by_count.iter().map(|it| it[at].clone()).collect());
            lines.push(FormLine { about: about.clone(), heading: heading.clone(), ..line });
        }
        lines
    }
}
