//! The grid of how many members it takes to pass or to block each step of the changed rows.

use super::columns::{self, Column, NOT_COMPUTED, name_rows_among};
use crate::grid::DASH;
use crate::power::authority::side_name;
use crate::power::step_counts::{Fewest, StepCounts};
use crate::power::watched_rows::has_quorum;
use crate::report::form::rules::steps::StepOnWay;
use crate::report::form::rules::{RowWays, gather};
use crate::report::form::{Grid, GridLine};
use folkmoot_base::format::{count, distinct, list};
use folkmoot_base::rules::{Asks, Ending, Mechanism};
use folkmoot_base::text::capital;
use folkmoot_engine::control::step_seats::{body_name, members};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::Row;
use folkmoot_explain::authority::row_way::RowWay;

const LINES: [(&str, &str); 5] = [
    ("quorum", "Fewest who must vote"),
    ("votes_to_approve", "Yes votes to pass, if all vote"),
    ("votes_at_lowest_turnout", "Yes votes to pass, at the lowest turnout"),
    ("votes_to_block", "Votes against that block it"),
    ("absences", "Absences that block it"),
];

/// The two of those lines that signatures need, with their places and their labels there.
const LINES_OF_SIGNATURES: [(usize, &str); 2] =
    [(1, "Approvals needed"), (3, "Refusals that block it")];

/// One step of one row under one rule set.
struct Counted<'r> {
    column: Column<'r>,
    /// Whether members sign at any time, so that nothing depends on who attends.
    is_signed: bool,
    /// Whether all members must agree, which the grid of the steps says already.
    needs_all: bool,
    /// Who the fewest to pass are, if not just any members will do.
    heaviest: Option<String>,
}

/// Returns the grid of the counts; `None` if no step has any.
pub(in crate::report::form) fn grid(scenario: &Scenario, rows: &[RowWays]) -> Option<Grid> {
    let n_sets = rows.first()?.by_set.len();
    let mut steps: Vec<Vec<Counted>> = Vec::new();
    for set in 0..n_sets {
        let ways = rows.iter().filter_map(|it| Some((it.row, it.by_set[set].as_ref()?)));
        steps.push(ways.flat_map(|(row, way)| count_steps(row, way)).collect());
    }
    drop_plain_steps(&mut steps);
    if steps.iter().all(Vec::is_empty) {
        return None;
    }

    let mut lines: Vec<(usize, &str)> = LINES.iter().map(|(_, label)| *label).enumerate().collect();
    if steps.iter().flatten().all(|step| step.is_signed) {
        lines = LINES_OF_SIGNATURES.into();
    }
    let says_anything = |at: usize| steps.iter().flatten().any(|it| it.column.cells[at] != [DASH]);
    lines.retain(|(at, _)| says_anything(*at));

    let mut grid = Grid::new("votes", "Votes needed", "");
    grid.notes = name_heaviest(&steps);
    for (at, label) in &lines {
        grid.lines.push(GridLine::new(LINES[*at].0, *label, Vec::new()));
    }

    let mut by_set = Vec::new();
    for own in steps {
        let shown = own.into_iter().map(|Counted { column, .. }| Column {
            cells: lines.iter().map(|(at, _)| column.cells[*at].clone()).collect(),
            ..column
        });
        by_set.push(columns::joined(shown.collect()));
    }

    // Rows that all columns share are named once.
    let all: Vec<&Row> = rows.iter().map(|it| it.row).collect();
    let scopes = distinct(by_set.iter().flatten().map(|column| &column.rows));
    if let [shared] = scopes[..] {
        grid.corner = capital(&name_rows_among(scenario, shared, &all));
    }
    columns::fill(&mut grid, &by_set, &|column| match scopes.len() {
        1 => column.subject.clone(),
        _ => format!("{} ({})", column.subject, name_rows_among(scenario, &column.rows, &all)),
    });
    Some(grid)
}

/// Leaves out the steps in which all must agree, unless some rule set has other counts there.
fn drop_plain_steps(by_set: &mut [Vec<Counted>]) {
    let mut telling = Vec::new();
    for step in by_set.iter().flatten() {
        let Column { subject, cells, .. } = &step.column;
        let differs =
            |other: &Counted| other.column.subject == *subject && other.column.cells != *cells;
        if !step.needs_all || by_set.iter().flatten().any(differs) {
            telling.push(subject.clone());
        }
    }
    for steps in by_set {
        steps.retain(|step| telling.contains(&step.column.subject));
    }
}

/// Counts the steps of a row, except those in which one person decides.
fn count_steps<'r>(row: &'r Row, way: &RowWay) -> Vec<Counted<'r>> {
    let scenario = way.world.scenario();
    let column = |subject: String, cells: [String; 5]| Column {
        subject: capital(&subject),
        rows: vec![row],
        cells: cells.map(|text| vec![text]).into(),
    };

    let mut steps: Vec<Counted> = Vec::new();
    for (body, step) in StepOnWay::all_of(way) {
        let (counts, of_own_requests) = step.counts();
        if step.seats.panel.unwrap_or(step.seats.held.len() as u32) == 1 {
            continue;
        }

        let stage = step.seats.stage;
        let is_objection = stage.mechanism.asks() == Asks::Objection;
        let mut name = body_name(scenario, body);
        if is_objection {
            name += ": objection";
        } else if way.is_advice(step.seats.id) {
            name += ": advice";
        } else if steps.iter().any(|earlier| earlier.column.subject == capital(&name)) {
            name += ": second vote";
        }

        let has_quorum = has_quorum(scenario, stage, body);
        let cells = |counts| {
            if is_objection { of_objection(&step, counts) } else { of_vote(counts, has_quorum) }
        };
        let mut column = column(name, cells(counts));
        for (texts, own) in column.cells.iter_mut().zip(of_own_requests.into_iter().flat_map(cells))
        {
            if texts[0] != own {
                texts.push(format!("if one of them asks: {own}"));
            }
        }

        let all = Fewest::Members(counts.n_seats);
        steps.push(Counted {
            column,
            is_signed: matches!(stage.mechanism, Mechanism::Council(_)) && !stage.at_meeting,
            needs_all: counts.to_approve == all && counts.at_lowest_turnout == all,
            heaviest: step.name_heaviest(counts.to_approve),
        });
    }

    if let Some(body) = way.reviewers(row) {
        let counts = StepCounts::of_review(members(way.world, body).len() as u32);
        let subject = format!("{}: later instalments", body_name(scenario, body));
        let cells = only_blocking(of_all(counts.to_block, counts.n_seats));
        steps.push(Counted {
            column: column(subject, cells),
            is_signed: true,
            needs_all: false,
            heaviest: None,
        });
    }
    steps
}

fn number(fewest: Fewest) -> String {
    match fewest {
        Fewest::Members(n_members) => count(n_members),
        Fewest::Impossible => "no number".to_owned(),
        Fewest::NotComputed => NOT_COMPUTED.to_owned(),
    }
}

fn of_all(fewest: Fewest, n_seats: u32) -> String {
    match fewest {
        Fewest::Members(n_members) => format!("{} of {}", count(n_members), count(n_seats)),
        Fewest::Impossible | Fewest::NotComputed => number(fewest),
    }
}

fn of_vote(counts: StepCounts, has_quorum: bool) -> [String; 5] {
    let least = |fewest: Fewest| match fewest {
        Fewest::Members(..=1) if !has_quorum => "no minimum".to_owned(),
        _ => number(fewest),
    };
    let mut quorum = least(counts.quorum);
    if counts.second_quorum != counts.quorum {
        quorum += &format!("; second call: {}", least(counts.second_quorum));
    }

    [
        quorum,
        of_all(counts.to_approve, counts.n_seats),
        number(counts.at_lowest_turnout),
        number(counts.to_block),
        number(counts.absences),
    ]
}

fn of_objection(step: &StepOnWay, counts: StepCounts) -> [String; 5] {
    let mut text = of_all(counts.to_block, counts.n_seats);
    if step.seats.judges.is_some() {
        text += ", unless overruled";
    }
    text.extend(step.sequel(Ending::Block).map(|sequel| format!("; then {sequel}")));
    only_blocking(text)
}

fn only_blocking(text: String) -> [String; 5] {
    [DASH.to_owned(), DASH.to_owned(), DASH.to_owned(), text, DASH.to_owned()]
}

/// Returns a note for each step whose counts hold only for particular members.
fn name_heaviest(by_set: &[Vec<Counted>]) -> Vec<String> {
    let mut found = Vec::new();
    for (set, steps) in by_set.iter().enumerate() {
        for step in steps {
            let side = side_name(set, by_set.len());
            found.extend(step.heaviest.as_ref().map(|who| ((&step.column.subject, who), side)));
        }
    }

    let note = |((body, who), sides): ((&String, &String), Vec<String>)| {
        let sides = distinct(sides);
        let when =
            if sides.len() < by_set.len() { format!(", {}", list(&sides)) } else { String::new() };
        format!("{body}{when}, the fewest to pass: {who}.")
    };
    gather(found).into_iter().map(note).collect()
}
