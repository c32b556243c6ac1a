//! Makes the file of each version of the rules, by applying the edits of its changes to the
//! resolved text.

pub mod declared;
mod frozen;
mod order;
mod validation;

pub use frozen::freeze;

use crate::defaults;
use crate::edits::ChangeSet;
use crate::file::ScenarioFile;
use crate::problem::{Problem, Problems};
use crate::syntax::document::Document;
use crate::syntax::{read, set, write};
use declared::{Declared, declared_changes};
use folkmoot_base::units::ChangeId;
use order::ChangeOrder;

/// The files of the versions beyond version 0, without what no edit can touch: changes, the
/// adversary, and lists of members and requests.
#[derive(Clone, Default)]
pub struct VersionFiles(Vec<(ChangeSet, ScenarioFile)>);

/// Applies the edits of changes to a filled file.
struct Editor<'e> {
    /// The author's document, for the places of problems.
    document: &'e Document<'e>,
    order: ChangeOrder<'e>,
    text: String,
}

impl VersionFiles {
    /// Builds the file of every version of the rules that the changes of `file` can bring about.
    ///
    /// # Errors
    /// What is wrong with the order of the changes, or with an edit.
    pub fn of(document: &Document, file: &ScenarioFile) -> Result<VersionFiles, Vec<Problem>> {
        VersionFiles::default().with_attacks_of(document, file)
    }

    /// Builds the versions like [`VersionFiles::of`], for a file that differs from the source of
    /// `self` only in its adversary. Versions without an amendment by the adversary are copied from
    /// `self`.
    ///
    /// # Errors
    /// As [`VersionFiles::of`].
    pub fn with_attacks_of(
        &self,
        document: &Document,
        file: &ScenarioFile,
    ) -> Result<VersionFiles, Vec<Problem>> {
        let changes = declared_changes(file);
        if changes.is_empty() {
            return Ok(VersionFiles::default());
        }

        let editor = Editor::new(document, file, &changes)?;
        let sets = editor.order.versions(document)?;
        let parsed = editor.parse()?;

        let mut files: Vec<(ChangeSet, ScenarioFile)> = Vec::new();
        for set in sets {
            if let Some(known) = self.0.iter().find(|(own, _)| *own == set) {
                files.push(known.clone());
                continue;
            }

            // An attack fails quietly in a later version, in which the key that it edits is gone.
            let honest = set
                .iter()
                .filter(|change| changes[change.idx()].is_attack)
                .fold(set, |set, attack| set.with(attack, false));
            let without_attack =
                || files.iter().find(|(other, _)| *other == honest).map(|(_, file)| file.clone());
            files.push((
                set,
                editor
                    .file_under(&parsed, set)
                    .or_else(|problems| without_attack().ok_or(problems))?,
            ));
        }
        Ok(VersionFiles(files))
    }

    /// Returns each version's changes and file.
    pub fn all(&self) -> &[(ChangeSet, ScenarioFile)] {
        &self.0
    }
}

impl<'e> Editor<'e> {
    fn new(
        document: &'e Document<'e>,
        file: &ScenarioFile,
        changes: &'e [Declared],
    ) -> Result<Editor<'e>, Vec<Problem>> {
        let problems = validation::uneditable_paths(document, changes);
        if !problems.is_empty() {
            return Err(problems);
        }
        let mut bare = ScenarioFile {
            changes: Default::default(),
            adversary: None,
            under: None,
            without: Vec::new(),
            ..file.clone()
        };
        bare.people.0.iter_mut().for_each(|(_, group)| group.members = Vec::new());
        bare.table_keys().into_iter().for_each(|(_, keys)| keys.requests.clear());
        defaults::unfill_stage_defaults(&mut bare);
        Ok(Editor {
            document,
            order: ChangeOrder::of(document, changes)?,
            text: write::write(bare),
        })
    }

    /// Parses the text to which the edits of every version are applied.
    fn parse(&self) -> Result<Document<'_>, Vec<Problem>> {
        Document::parse("", &self.text).map_err(|Problems(problems)| problems)
    }

    /// Returns the filled file with the edits of these changes.
    fn file_under(&self, parsed: &Document, set: ChangeSet) -> Result<ScenarioFile, Vec<Problem>> {
        let sorted = self.order.sorted(set);
        let edits: Vec<(String, String)> = sorted
            .iter()
            .flat_map(|change| self.order.changes[change.idx()].file.set.pairs())
            .collect();
        let read = set::with_edits(parsed.clone(), &edits).and_then(|edited| read::read(&edited));
        match read.and_then(
            |(file, problems)| if problems.is_empty() { Ok(file) } else { Err(Problems(problems)) },
        ) {
            Ok(mut file) => {
                defaults::fill(&mut file);
                Ok(file)
            }
            Err(Problems(problems)) => Err(problems
                .into_iter()
                .map(|problem| self.at_edit(&sorted, set, problem))
                .collect()),
        }
    }

    /// Moves a problem in the text of an edit to where the author wrote that edit.
    fn at_edit(&self, sorted: &[ChangeId], set: ChangeSet, problem: Problem) -> Problem {
        let place = sorted.iter().rev().map(|change| &self.order.changes[change.idx()]).find_map(
            |change| {
                let (path, _) =
                    change.file.set.pairs().into_iter().find(|(path, value)| {
                        problem.text.ends_with(&format!(" {path}={value}"))
                    })?;
                Some(format!("{}.set.\"{path}\"", change.path))
            },
        );
        let problem = at_change(self.document, self.order.changes, set, problem);
        match place {
            Some(place) => {
                Problem { hint: problem.hint, ..self.document.at(&place, problem.message) }
            }
            None => problem,
        }
    }
}

/// Moves a problem of a version to the edit of the key that it points at, or else to the edits of
/// the last change, and says which changes are in force.
pub fn at_change(
    document: &Document,
    changes: &[Declared],
    set: ChangeSet,
    problem: Problem,
) -> Problem {
    let names: Vec<String> =
        set.iter().map(|change| format!("`{}`", changes[change.idx()].name)).collect();
    let edits = set.iter().map(|change| &changes[change.idx()]).flat_map(|change| {
        change.file.set.pairs().into_iter().map(|(path, _)| {
            (document.at(&path, "").span, format!("{}.set.\"{path}\"", change.path))
        })
    });

    let covering = edits.filter_map(|(span, place)| {
        let edited = span?;
        let wrong = problem.span.as_ref()?;
        (edited.start <= wrong.start && wrong.end <= edited.end).then_some((edited.len(), place))
    });

    let last = || {
        set.iter()
            .last()
            .map_or_else(String::new, |change| format!("{}.set", changes[change.idx()].path))
    };
    let path = covering.min().map_or_else(last, |(_, place)| place);

    let Problem { severity, flaw, hint, message, .. } = problem;
    Problem {
        severity,
        flaw,
        hint,
        ..document.at(&path, format!("with {} in force, {message}", names.join(" and ")))
    }
}

/// Returns `whole` with the parts that a change may edit replaced by those of `edited`.
pub fn with_rules_of(mut whole: ScenarioFile, edited: &ScenarioFile) -> ScenarioFile {
    for ((_, group), (_, edited)) in whole.people.0.iter_mut().zip(&edited.people.0) {
        group.seats.clone_from(&edited.seats);
        group.dues = edited.dues;
    }

    let mut edited = edited.clone();
    for ((_, bare), (_, listed)) in edited.table_keys().into_iter().zip(whole.table_keys()) {
        std::mem::swap(bare.requests, listed.requests);
    }
    let ScenarioFile {
        bodies, cells, proposals, decisions, exit, sanctions, audit, treasury, ..
    } = edited;
    ScenarioFile { bodies, cells, proposals, decisions, exit, sanctions, audit, treasury, ..whole }
}
