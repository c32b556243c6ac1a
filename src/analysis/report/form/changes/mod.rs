//! Section 1 of the form: every difference between the rule sets, in plain sentences.
//!
//! The people and the attack come first, then the rows whose steps differ, then all other clauses.
//! A clause that the steps of a row state already, such as a new quorum, is not shown again.

mod clauses;
mod own_requests;
mod rows;
mod settings;

pub(super) use settings::is_worded;

use super::grids::answers::sentences;
use super::workload::describe_workload;
use super::{
    Clause, ComparisonForm, FROM_THE_RULES, FormCell, FormLine, FormSection, Grid, GridCell,
    GridLine, Question,
};
use crate::power::authority::Authority;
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
        section.title = "Who decides?".into();
        section.lines = rows::lines(&sets, table);
        if only.groups.iter().any(|group| group.is_funder() || group.dues.is_some()) {
            topics[0].retain(|topic| topic.owner == Owner::Exit);
            section.lines.extend(clauses::lines(&topics, table, &|_| true));
        }
    } else {
        add_later_changes(&sets, &mut topics);
        section.title = "What changes?".into();
        section.lines = changed_lines(&sets, table, &topics);
        section.notes = rows::notes(&sets, table, &section.lines);
    }

    if let Some(note) = own_requests::describe(&sets) {
        section.notes.push(note);
    }
    if table.has_phases {
        let note = "These are the rules at the start. The simulation includes planned changes.";
        section.notes.push(note.to_owned());
    }

    let question = Question::from_rules(super::Topic::Steps, &section.title);
    let is_shown: Vec<bool> =
        section.lines.iter().map(|line| !is_stated_by_rows(line, &section.lines)).collect();
    for (line, is_shown) in section.lines.iter_mut().zip(is_shown) {
        line.question = is_shown.then(|| question.clone());
    }
    section
}

/// Returns whether a line is a clause, and the lines of rows have all its sentences.
fn is_stated_by_rows(line: &FormLine, all: &[FormLine]) -> bool {
    let is_stated = |set: usize, clause: &Clause| {
        let rows = all.iter().filter(|it| it.id == "row");
        rows.flat_map(|row| &row.cells[set].clauses).any(|it| it.text == clause.text)
    };
    let mut cells = line.cells.iter().enumerate();
    let is_covered = |(set, cell): (usize, &FormCell)| {
        cell.text == clauses::NO_SUCH_RULE || cell.clauses.iter().all(|it| is_stated(set, it))
    };
    line.id != "row" && cells.all(is_covered)
}

/// Lays out the section. A comparison has a heading for each line, and the rule sets below it.
pub(super) fn grid(form: &ComparisonForm, section: &FormSection) -> Grid {
    let mut grid = Grid::of_sentences(super::Topic::Steps.id(), &section.title, "");
    for line in section.lines.iter().filter(|line| line.question.is_some()) {
        if let [only] = &line.cells[..] {
            grid.lines.push(GridLine::new(
                &line.id,
                &line.label,
                vec![GridCell::shared(&only.text)],
            ));
        } else {
            grid.lines.push(GridLine::new("heading", line.whole_label(), Vec::new()));
            grid.lines.extend(sentences(form, line));
        }
    }
    grid.notes.clone_from(&section.notes);
    grid
}

/// Fills in how many requests each row has.
pub(super) fn add_figures(section: &mut FormSection, sets: &[&Scenario], authority: &Authority) {
    for line in section.lines.iter_mut().filter(|line| line.id == "row") {
        line.note = describe_workload(&line.about, sets, authority);
        if !line.note.is_empty() {
            line.grid_label = format!("{} ({})", line.label, line.note);
        }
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
