//! Reads a ballot that takes several columns of a wide table, as forms and cast vote records have
//! it.
//!
//! ```text
//!   by rank                        by option
//!   1st choice  2nd choice         Chair [Oak]  Chair [Pine]
//!   Pine        Oak                2            1
//! ```

use super::grid_checks::{check_direction, check_one_column_each, check_options};
use super::grid_hints::Misfit;
use super::margins::Sorted;
use super::ordinals::{labelled_score, rank_in_cell};
use super::rank_columns::{self, grouped};
use super::rows::is_among;
use super::sample::{is_no_mark, is_number};
use super::strays;
use crate::amount::Amount;
use crate::ballot::Answer;
use crate::import::abstentions::is_abstention;
use crate::import::draft::{Draft, Known, Mark};
use crate::import::mapping::{BallotColumns, GridKind, Mapping};
use crate::import::readings::{INVALID, TICKS};
use crate::import::source::line;
use crate::import::words::Meaning;
use crate::table::{Row, Table};
use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::folded;
use folkmoot_scenario_file::table::is_error_value;
use std::collections::{BTreeMap, BTreeSet};

/// Headings that number or count ballots.
const NO_OPTIONS: [&str; 6] = ["ballot", "ballot id", "ballot no", "count", "serial", "respondent"];

/// What a cast vote record has for a rank that was given to several options.
const OVERVOTES: [&str; 4] = ["overvote", "over vote", "over-vote", "over"];

/// The columns of one poll.
pub(crate) struct Grid {
    /// The poll's id.
    pub name: String,
    /// The index of each column, with the option in its heading. If the cells name options instead,
    /// the columns are in the order of their ranks.
    columns: Vec<(usize, String)>,
    /// What the cells give to the options in the headings; `None` if they name options.
    cells: Option<GridKind>,
}

/// Takes the columns that form grids out of `sorted.named`, and returns the grids. If there is a
/// grid, only motions stay in `sorted.named`.
pub(crate) fn take(
    table: &Table,
    sorted: &mut Sorted,
    columns: &BallotColumns,
    mapping: &Mapping,
) -> Result<Vec<Grid>, Problems> {
    let kind = columns.grid_kind();
    let is_id =
        |row: &Row| sorted.named.iter().any(|(at, _)| row.text(*at).starts_with("{\"ImportId\""));
    if kind.is_some() && !table.all(|row| !is_id(row)) {
        let hint = "Qualtrics writes three: delete the first and the third";
        return Err(crate::invalid(table.file, "one row of headings", "a row of `ImportId`", hint));
    }
    let free: Vec<_> = sorted
        .named
        .iter()
        .copied()
        .filter(|(_, name)| kind.is_some() || !columns.keep.contains(name))
        .collect();

    let mut grids = Vec::new();
    if matches!(kind, None | Some(GridKind::Ranks)) {
        for found in rank_columns::find(table, &free, mapping, kind.is_some())? {
            let columns = found.positions().map(|at| (at, String::new())).collect();
            grids.push(Grid { name: found.question, columns, cells: None });
        }
    }

    let is_in = |grids: &[Grid], at: usize| {
        grids.iter().flat_map(|grid| &grid.columns).any(|(own, _)| *own == at)
    };
    if let Some(kind) = kind {
        let has = |at: usize, texts: &[&str]| !table.all(|row| !texts.contains(&row.text(at)));
        let uses = |texts: &[&str]| free.iter().any(|(at, _)| has(*at, texts));
        // Yes and no are motions only beside a whole grid of ticks.
        let n_without_words = free.iter().filter(|(at, _)| !sorted.with_words.contains(at)).count();
        let are_words_ticks = kind == GridKind::Ticks && (!uses(&TICKS) || n_without_words < 2);
        if kind == GridKind::Ticks
            && uses(&TICKS[..2])
            && uses(&TICKS[2..])
            && mapping.words.known("x").is_none()
        {
            return Err(crate::invalid(
                table.file,
                "one kind of tick",
                "ticks and crosses",
                "list `x` under `[words]` in the mapping, as `yes` or `no`",
            ));
        }
        let is_option = |(at, name): &(usize, &str)| {
            !is_in(&grids, *at)
                && (are_words_ticks || !sorted.with_words.contains(at))
                && (!is_among(&NO_OPTIONS, name) || columns.keep.contains(name))
        };
        let rest: Vec<_> = free.iter().copied().filter(is_option).collect();
        let of_questions = grouped(rest.iter().filter_map(|(at, name)| {
            let (question, option) = question_and_option(name)?;
            // In `Green - Ann`, the dash is part of an option.
            let is_question = name.ends_with(']')
                || question.ends_with(['?', ':', '.'])
                || rest.iter().all(|(_, other)| other.starts_with(question));
            is_question.then(|| (question.to_owned(), (*at, option.to_owned())))
        }));
        let mut groups: Vec<_> =
            of_questions.into_iter().filter(|(_, group)| group.len() > 1).collect();
        if groups.is_empty() && grids.is_empty() {
            groups.push((String::new(), plain_options(table, &rest, sorted, kind, mapping)?));
            check_options(table, groups[0].1.len(), kind)?;
        }
        groups.iter().try_for_each(|(question, _)| check_direction(table, question, kind))?;
        grids.extend(groups.into_iter().map(|(name, columns)| Grid {
            name,
            columns,
            cells: Some(kind),
        }));
    }
    if !grids.is_empty() {
        sorted.named.retain(|(at, _)| !is_in(&grids, *at));
        let is_motion = |(at, name): &(usize, &str)| {
            sorted.with_words.contains(at)
                || columns.polls.contains(name)
                || columns.keep.contains(name)
        };
        let (motions, others): (Vec<_>, Vec<_>) = sorted.named.iter().copied().partition(is_motion);
        sorted.left_out.extend(others.iter().map(|(at, _)| *at));
        sorted.named = motions;
        sorted.numbered.clear();
    }
    for grid in grids.iter_mut().filter(|grid| grid.name.is_empty()) {
        table.file_stem().clone_into(&mut grid.name);
    }
    Ok(grids)
}

/// Returns the options of a grid whose headings name no question. `free`: the columns that may be
/// options.
fn plain_options(
    table: &Table,
    free: &[(usize, &str)],
    sorted: &mut Sorted,
    kind: GridKind,
    mapping: &Mapping,
) -> Result<Vec<(usize, String)>, Problems> {
    let mut names: BTreeMap<_, _> = free.iter().copied().collect();
    if kind == GridKind::Ranks {
        check_one_column_each(table, free)?;

        // The rankings show whether `Ward` is a candidate.
        names.extend(sorted.left_out.iter().map(|at| (*at, table.columns[*at].as_str())));
    }

    let options = strays::options_among(table, names.keys().copied(), kind, mapping)?;
    sorted.left_out.retain(|at| !options.contains(at));
    Ok(options.into_iter().map(|at| (at, names[&at].to_owned())).collect())
}

/// Splits `Chair [Oak]`, as Google Forms has it, or `Chair - Oak`, as Qualtrics does.
pub(super) fn question_and_option(heading: &str) -> Option<(&str, &str)> {
    let (question, option) = match heading.strip_suffix(']') {
        Some(rest) => rest.rsplit_once('[')?,
        None => heading.rsplit_once(" - ")?,
    };
    Some((question.trim(), option.trim()))
}

/// Returns whether every row has the ranks 1, 2, 3 and so on in these columns, and at least three
/// rows rank several.
pub(crate) fn looks_ranked(table: &Table, columns: &[(usize, &str)]) -> bool {
    let mut n_full = 0;
    let is_ranking = |row: &Row| {
        let cells = columns.iter().map(|(at, _)| row.code(*at)).filter(|cell| !cell.is_empty());
        let mut ranks: Vec<_> = cells.map(rank_in_cell).collect();
        ranks.sort_unstable();
        n_full += usize::from(ranks.len() > 1);
        ranks.into_iter().zip(1..).all(|(rank, expected)| rank == Some(expected))
    };
    table.all(is_ranking) && n_full > 2
}

impl Grid {
    pub(crate) fn first_column(&self) -> usize {
        self.columns[0].0
    }

    /// Returns the options that the headings name.
    pub(crate) fn options(&self) -> impl Iterator<Item = &str> {
        self.columns.iter().filter(|_| self.cells.is_some()).map(|(_, option)| option.as_str())
    }

    /// Adds a note that the grid's columns are read as one poll. Fails if two columns name the same
    /// option.
    pub(crate) fn note(&self, table: &Table, draft: &mut Draft) -> Result<(), Problems> {
        let mut known = BTreeSet::new();
        if let Some(twice) = self.options().find(|option| !known.insert(folded(option))) {
            return Err(crate::invalid(
                table.file,
                "every option once",
                &format!("`{twice}` twice"),
                "give each column a heading of its own",
            ));
        }
        let headings: Vec<_> = self.columns.iter().map(|(at, _)| &table.columns[*at]).collect();
        let message =
            format!("reading {} as the one poll `{}`", super::listed(&headings), self.name);
        draft.note(table.file, &message, "`ignore` under `[ballots]` leaves out a column; `seats` in rule.toml fills several seats");
        Ok(())
    }

    /// Reads the ballot of a row.
    pub(crate) fn mark(
        &self,
        table: &Table,
        row: &Row,
        mapping: &Mapping,
        draft: &mut Draft,
    ) -> Result<Mark, Problems> {
        let mut filled = Vec::new();
        for (at, option) in &self.columns {
            let cell = row.code(*at);
            if is_among(&INVALID, cell) {
                return Ok(Mark::Known(Known::Invalid));
            } else if is_error_value(cell) {
                return Err(row.error(
                    *at,
                    "a part of a ballot",
                    "repair the formula, or empty the cell",
                ));
            } else if !is_skipped(row, cell, mapping, draft) {
                filled.push((*at, option.as_str()));
            }
        }
        if filled.is_empty() {
            let abstains = self.positions().any(|at| is_abstention(row.code(at), &[], mapping));
            return Ok(Mark::Known(if abstains { Known::Invalid } else { Known::Absent }));
        }

        let marks = match self.cells {
            None => ranking(
                filled.iter().zip(1..).map(|((at, _), rank)| (rank, row.code(*at))).collect(),
                row,
                draft,
            ),
            Some(GridKind::Ranks) => {
                let ranks = filled
                    .iter()
                    .map(|(at, option)| Ok((self.rank(table, row, *at, mapping)?, *option)));
                ranking(ranks.collect::<Result<_, Problems>>()?, row, draft)
            }
            Some(GridKind::Scores) => {
                let score = |(at, option): &(usize, &str)| {
                    Ok(((*option).to_owned(), self.score(table, row, *at, mapping)?))
                };
                filled.iter().map(score).collect::<Result<_, Problems>>()?
            }
            Some(GridKind::Ticks) => self.ticked(table, row, &filled, mapping)?,
        };

        Ok(if marks.is_empty() {
            Mark::Known(Known::Invalid)
        } else {
            Mark::Grid(self.cells.unwrap_or(GridKind::Ranks), marks)
        })
    }

    fn rank(
        &self,
        table: &Table,
        row: &Row,
        at: usize,
        mapping: &Mapping,
    ) -> Result<u32, Problems> {
        match rank_in_cell(row.code(at)) {
            Some(rank) if rank as usize <= self.columns.len() => Ok(rank),
            _ => {
                let misfit = Misfit { cell: row.code(at), at, kind: GridKind::Ranks };
                let hint = misfit.hint(table, self.positions(), mapping);
                Err(row.error(at, &format!("a rank from 1 to {}", self.columns.len()), &hint))
            }
        }
    }

    fn score(
        &self,
        table: &Table,
        row: &Row,
        at: usize,
        mapping: &Mapping,
    ) -> Result<Amount, Problems> {
        let cell = row.code(at);
        match row.amount(at, 0) {
            Ok(score) => Ok(score.unwrap_or_default()),
            Err(problems) if is_number(cell) => Err(problems),
            Err(_) => labelled_score(cell).ok_or_else(|| {
                let misfit = Misfit { cell, at, kind: GridKind::Scores };
                row.error(
                    at,
                    "a number of points from 0",
                    &misfit.hint(table, self.positions(), mapping),
                )
            }),
        }
    }

    fn ticked(
        &self,
        table: &Table,
        row: &Row,
        filled: &[(usize, &str)],
        mapping: &Mapping,
    ) -> Result<Vec<(String, Amount)>, Problems> {
        let mut options = Vec::new();
        for (at, option) in filled {
            let cell = row.code(*at);
            let Some(is_ticked) = is_tick(cell, option, mapping) else {
                let misfit = Misfit { cell, at: *at, kind: GridKind::Ticks };
                let hint = misfit.hint(table, self.positions(), mapping);
                return Err(row.error(*at, "a tick or an empty cell", &hint));
            };
            if is_ticked {
                options.push(((*option).to_owned(), Amount::ZERO));
            }
        }
        Ok(options)
    }

    fn positions(&self) -> impl Iterator<Item = usize> {
        self.columns.iter().map(|(at, _)| *at)
    }
}

fn is_skipped(row: &Row, cell: &str, mapping: &Mapping, draft: &mut Draft) -> bool {
    if cell.is_empty() || !is_no_mark(cell, mapping) {
        return cell.is_empty();
    }
    let hint =
        format!("if it is an option, add {} under `[ballots]` in a mapping", line("keep", [cell]));
    draft.note(&row.place(), &format!("reading `{cell}` as an empty cell"), &hint);
    true
}

/// Orders options by rank, each with the number of options above it. As in a BLT file, a second
/// mention is passed over.
fn ranking(mut ranks: Vec<(u32, &str)>, row: &Row, draft: &mut Draft) -> Vec<(String, Amount)> {
    ranks.stable_sort_by_key(|(rank, _)| *rank);

    let mut options = Vec::<(String, Amount)>::new();
    for equals in ranks.chunk_by(|one, other| one.0 == other.0) {
        let rank = Amount(options.len() as u128);
        for (_, option) in equals {
            if is_among(&OVERVOTES, option) {
                let hint =
                    "it does not say which options share the rank, so no method can count further";
                draft.warn(&row.place(), "counting a ballot only up to an overvote", hint);
                return options;
            } else if options.iter().any(|(known, _)| is_same_name(known, option)) {
                draft.note_second_mention(&row.place());
            } else {
                options.push(((*option).to_owned(), rank));
            }
        }
    }
    options
}

/// Compares two names in their [`folded`] form, without allocating if both are ASCII.
fn is_same_name(one: &str, other: &str) -> bool {
    if one.is_ascii() && other.is_ascii() {
        return one.eq_ignore_ascii_case(other);
    }
    folded(one) == folded(other)
}

/// Returns whether a cell approves of an option; `None` if that is not known.
pub(super) fn is_tick(cell: &str, option: &str, mapping: &Mapping) -> Option<bool> {
    match mapping.words.known(cell) {
        Some(meaning) => Some(meaning != Meaning::Cast(Answer::No)),
        None if cell == "0" => Some(false),
        None if TICKS.contains(&cell) || cell == "1" || folded(cell) == folded(option) => {
            Some(true)
        }
        None => None,
    }
}
