//! Section 1 of the form: every difference between the rule sets, in plain sentences.
//!
//! The people and the attack come first, then the rows whose steps differ, then all other clauses.
//! A fact has one line, so a body's new quorum is not repeated in each row that the body decides.

mod clauses;
mod own_requests;
mod rows;
mod settings;

use super::grids::steps::RowResults;
use super::grids::{self};
use super::workload::describe_workload;
use super::{Clause, FROM_THE_RULES, FormCell, FormLine, FormSection, Grid};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::plain::{self, LaterChange, Owner, Topic};
use folkmoot_explain::authority::{AuthorityTable, with_labels_of};
use settings::Settings;

/// Returns what differs between the rule sets, or who decides what under a single one.
pub(super) fn section(sets: &[&Scenario], table: &AuthorityTable) -> FormSection {
    let relabelled: Vec<_> = sets.iter().map(|set| with_labels_of(sets, set)).collect();
    let sets: Vec<&Scenario> = relabelled.iter().map(AsRef::as_ref).collect();
    let mut section =
        FormSection { id: "changes", basis: FROM_THE_RULES.into(), ..FormSection::default() };

    let mut topics = topics_of(&sets);
    if let [only] = sets[..] {
        section.title = "Who decides what".into();
        section.lines = rows::lines(&sets, table);
        if only.groups.iter().any(|group| group.is_funder() || group.dues.is_some()) {
            topics[0].retain(|topic| topic.owner == Owner::Exit);
            section.lines.extend(clauses::lines(&topics, table, &|_| true));
        }
    } else {
        add_later_changes(&sets, &mut topics);
        section.title = "What changes".into();
        section.lines = changed_lines(&sets, table, &topics);
        section.notes = rows::notes(&sets, table, &section.lines);
    }

    section.grids = grids_of(&sets, table, &section.lines);
    if let Some(note) = own_requests::describe(&sets) {
        for grid in section.grids.iter_mut().filter(|grid| grid.id == grids::steps::ID) {
            grid.notes.insert(0, note.clone());
        }
        section.notes.insert(0, note);
    }
    if table.has_phases {
        let note = "The steps are those of the first day; the rules can change later.";
        section.notes.push(note.to_owned());
        section.grids[0].notes.push(note.to_owned());
    }
    section
}

/// Returns the grid of the steps and that of the other changes, first the one that shows a change.
fn grids_of(sets: &[&Scenario], table: &AuthorityTable, lines: &[FormLine]) -> Vec<Grid> {
    let mut steps = grids::steps::grid(sets, table);
    if sets.len() > 1 && lines.is_empty() {
        steps.warnings.push(rows::NOTHING_DIFFERS.to_owned());
    }

    let comes_first = sets.len() > 1 && !table.rows.iter().any(grids::steps::has_changed_steps);
    let title = match sets {
        [_] => "Other terms",
        _ if comes_first => "What changes",
        _ => "Other changes",
    };
    let (rows, others): (Vec<&FormLine>, Vec<&FormLine>) =
        lines.iter().partition(|it| it.id == "row");

    let mut all = vec![steps];
    if let Some(clauses) = grids::clauses::grid(title, sets, table, &others) {
        all.insert(usize::from(!comes_first), clauses);
    }
    all.extend(grids::clauses::in_full(&rows));
    all
}

/// Fills in how many requests each row has, and how long they wait.
pub(super) fn add_figures(section: &mut FormSection, results: &RowResults) {
    for line in section.lines.iter_mut().filter(|line| line.id == "row") {
        line.note = describe_workload(&line.about, results.sets, results.authority);
    }
    for grid in section.grids.iter_mut().filter(|grid| grid.id == grids::steps::ID) {
        grids::steps::add_figures(grid, results);
    }
}

/// Returns the topics of each rule set, with the settings that no rule words.
fn topics_of(sets: &[&Scenario]) -> Vec<Vec<Topic>> {
    let settings: Vec<Settings> = sets.iter().map(|set| Settings::of(set, sets)).collect();
    let topics = |(set, own): (&&Scenario, &Settings)| {
        [plain::topics(set, own.states_exit), own.topics(set, &settings)].concat()
    };
    sets.iter().zip(&settings).map(topics).collect()
}

fn changed_lines(
    sets: &[&Scenario],
    table: &AuthorityTable,
    topics: &[Vec<Topic>],
) -> Vec<FormLine> {
    let is_first = |owner: &Owner| matches!(owner, Owner::Group(_) | Owner::Attack);
    [
        clauses::lines(topics, table, &is_first),
        rows::lines(sets, table),
        clauses::lines(topics, table, &|owner| !is_first(owner)),
    ]
    .concat()
}

/// Adds a topic for each change during a run. Its edits are worded only if they differ.
fn add_later_changes(sets: &[&Scenario], topics: &mut [Vec<Topic>]) {
    let all: Vec<Vec<LaterChange>> = sets.iter().map(|set| plain::later_changes(set)).collect();
    for (changes, topics) in all.iter().zip(topics) {
        for later in changes {
            let is_same = |it: &LaterChange| {
                it.change.name == later.change.name && it.change.edits == later.change.edits
            };
            let mut topic = later.topic.clone();
            if !later.change.edits.is_empty() && !all.iter().all(|it| it.iter().any(is_same)) {
                topic.sentences.extend(describe_edits(later));
            }
            topics.push(topic);
        }
    }
}

/// Words the rules that a change brings. Edits that alter no sentence are quoted.
fn describe_edits(later: &LaterChange) -> Vec<String> {
    let lines = match later.versions {
        Some(sets) => changed_lines(
            &sets,
            &AuthorityTable::of(&sets),
            &sets.map(|set| plain::topics(set, true)),
        ),
        None => Vec::new(),
    };
    let mut sentences: Vec<String> = lines
        .iter()
        .map(|line| format!("{}, from then on: {}", line.label, line.cells[1].text))
        .collect();

    // A later version has no resolved file whose settings could be compared.
    for (path, value) in &later.change.edits {
        if lines.is_empty() || !settings::is_worded(path) {
            sentences.push(format!("It sets {path} to {value}."));
        }
    }
    sentences
}

/// Returns a cell for each rule set, and marks the sentences that another one lacks.
fn marked_cells(sides: &[Vec<String>]) -> Vec<FormCell> {
    let clause = |text: &String| Clause {
        text: text.clone(),
        is_changed: sides.iter().any(|other| !other.contains(text)),
    };
    sides.iter().map(|side| FormCell::of_clauses(side.iter().map(clause).collect())).collect()
}
