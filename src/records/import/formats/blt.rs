//! The BLT file of a ranked election: the numbers of candidates and seats, withdrawals, ballots, a
//! `0`, the names and a title.
//!
//! # Source
//! OpenTally's `docs/blt-fmt.md`, and OpenSTV's `BltBallotLoader.py` for comments, ballot ids and
//! skipped ranks.

use super::anonymous::{Pile, add_poll};
use crate::amount::Amount;
use crate::ballot::Choice;
use crate::import::draft::Draft;
use crate::invalid;
use crate::method::Method;
use crate::record::{PollTerms, Proposal};
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::is_blank;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

/// The most ballots that a file's weights may add beyond one for each line. A few bytes could
/// otherwise ask for any number.
const MAX_COPIES: usize = 1_000_000;

/// The number of voters in an import beyond which a file's weights add no more ballots.
const MAX_VOTERS: usize = 3_000_000;

/// Quoted texts after the title that some programs allow: a source and a comment.
const MAX_REMARKS: usize = 2;

/// What a spreadsheet may put after each line.
const SEPARATORS: [char; 2] = [',', ';'];

const CUT_OFF_HINT: &str = "the file seems to be cut off: export or download it again";

/// Returns whether a file that starts with this text is meant as BLT.
pub(crate) fn is_start(start: &str, file: &str) -> bool {
    let mut lines = start.split(['\n', '\r']).map(without_comment).filter(|line| !line.is_empty());
    let words: Vec<_> =
        lines.next().unwrap_or_default().trim_end_matches(SEPARATORS).split_whitespace().collect();
    let has_two_numbers = words.len() == 2 && words.iter().all(|word| word.parse::<u32>().is_ok());
    has_two_numbers
        || std::path::Path::new(file)
            .extension()
            .is_some_and(|extension| extension.eq_ignore_ascii_case("blt"))
}

fn without_comment(line: &str) -> &str {
    let mut is_quoted = false;
    let start = line.find(|c| {
        is_quoted ^= c == '"';
        c == '#' && !is_quoted
    });
    line[..start.unwrap_or(line.len())].trim()
}

/// The text that is still to be read.
struct Cursor<'t> {
    file: &'t str,
    lines: std::str::Lines<'t>,
    /// The rest of the current line, and its number.
    rest: &'t str,
    number: usize,
}

impl<'t> Cursor<'t> {
    /// Moves to the next line that is not blank if the current one has ended. Returns whether
    /// anything is left.
    fn advance(&mut self) -> bool {
        while self.rest.is_empty() {
            let Some(line) = self.lines.next() else { return false };
            (self.rest, self.number) = (without_comment(line), self.number + 1);
        }
        true
    }

    /// Takes the next word of the current line.
    fn word(&mut self) -> Option<&'t str> {
        let (word, rest) = self.rest.split_once(char::is_whitespace).unwrap_or((self.rest, ""));
        self.rest = rest.trim_start();
        Some(word).filter(|word| !word.is_empty())
    }

    fn error(&self, expected: &str, found: &str, hint: &str) -> Problems {
        invalid(&format!("{}:{}", self.file, self.number.max(1)), expected, found, hint)
    }
}

#[derive(Default)]
struct Election<'t> {
    n_candidates: u32,
    withdrawn: BTreeSet<u32>,
    /// Each ranking with its weight.
    lines: Vec<(Choice, Amount)>,
    ids: BTreeSet<&'t str>,
    /// Whether ballots end in `0`, once one has been read.
    has_end_marks: Option<bool>,
    has_second_mention: bool,
}

impl<'t> Election<'t> {
    fn candidate(&self, word: &str, cursor: &Cursor) -> Result<u32, Problems> {
        let number = word.parse().ok().filter(|number| (1..=self.n_candidates).contains(number));
        let expected = || format!("the number of a candidate, from 1 to {}", self.n_candidates);
        number.ok_or_else(|| {
            cursor.error(
                &expected(),
                &format!("`{word}`"),
                "correct it, or the number in the first line",
            )
        })
    }

    /// Reads up to the `0` that ends the ballots.
    fn read_ballots(&mut self, cursor: &mut Cursor<'t>) -> Result<(), Problems> {
        while cursor.advance() {
            if let Some((id, rest)) =
                cursor.rest.strip_prefix('(').and_then(|rest| rest.split_once(')'))
            {
                if !self.ids.insert(id) {
                    return Err(cursor.error(
                        "each ballot id once",
                        &format!("`{id}` twice"),
                        "remove the copy, or change its id",
                    ));
                }
                cursor.rest = rest.trim_start();
            }

            let word = cursor.word().unwrap_or_default();
            if word == "0" && !cursor.rest.starts_with(|c: char| c.is_ascii_digit() || c == '-') {
                return Ok(());
            } else if let Some(number) = word.strip_prefix('-').filter(|_| self.lines.is_empty()) {
                self.withdrawn.insert(self.candidate(number, cursor)?);
                continue;
            }

            let hint = "a line with only `0` must stand between the ballots and the names";
            let weight = Amount::parse(word, 0).ok_or_else(|| {
                cursor.error("the weight of a ballot", &format!("`{word}`"), hint)
            })?;
            let ranking = self.read_ranking(cursor)?;
            self.lines.push((ranking, weight));
        }
        Err(cursor.error(
            "a line with `0`, and then the candidates' names",
            "the end of the file",
            CUT_OFF_HINT,
        ))
    }

    /// Reads the rest of a ballot's line. `1=3` gives one rank to two candidates.
    fn read_ranking(&mut self, cursor: &mut Cursor) -> Result<Choice, Problems> {
        let mut ranking = Vec::new();
        let mut named = BTreeSet::new();
        let mut has_end_mark = false;
        let mut sharing_positions = Vec::new();

        while let Some(word) = cursor.word().filter(|word| {
            has_end_mark = *word == "0";
            !has_end_mark
        }) {
            let n_before = ranking.len();
            for number in word.split('=').filter(|_| word != "-") {
                let candidate = self.candidate(number, cursor)?;
                let is_new = named.insert(candidate);
                self.has_second_mention |= !is_new;
                ranking
                    .extend((is_new && !self.withdrawn.contains(&candidate)).then_some(candidate));
            }
            sharing_positions.extend(n_before + 1..ranking.len());
        }

        if *self.has_end_marks.get_or_insert(has_end_mark) != has_end_mark {
            let is_last = !cursor.lines.clone().any(|line| !line.trim().is_empty());
            let hint =
                if is_last { CUT_OFF_HINT } else { "put each ballot on one line that ends in `0`" };
            return Err(cursor.error("every ballot to end in `0`", "one that does not", hint));
        }

        Ok(Choice::ranking(ranking, |at| sharing_positions.binary_search(&at).is_ok()))
    }

    /// Returns a ballot for each unit of weight, or else one weighted ballot for each line.
    fn into_piles(mut self, file: &str, draft: &mut Draft) -> Vec<Pile> {
        self.lines.retain(|(_, weight)| *weight > Amount::ZERO);
        let total: Amount = self.lines.iter().map(|(_, weight)| *weight).sum();
        let allowed =
            self.lines.len() + MAX_COPIES.min(MAX_VOTERS.saturating_sub(draft.voters.len()));
        let are_whole = self.lines.iter().all(|(_, weight)| weight.0 % Amount::ONE.0 == 0);
        let are_counts = are_whole && total.0 / Amount::ONE.0 <= allowed as u128;
        if !are_counts {
            let hint = "its weights are fractions, or too large to be numbers of ballots";
            draft.note(file, "reading each line of a BLT file as one weighted ballot", hint);
        }
        let pile = |(choice, weight): (Choice, Amount)| {
            if are_counts {
                Pile { choice, n_ballots: (weight.0 / Amount::ONE.0) as usize, weight: None }
            } else {
                Pile { choice, n_ballots: 1, weight: Some(weight) }
            }
        };
        self.lines.into_iter().map(pile).collect()
    }
}

/// Reads the candidates' names from comments such as `# ALTERNATIVE NAME 1: Oak`, as in files
/// converted from PrefLib.
fn names_in_comments(text: &str, n_candidates: usize) -> Option<Vec<String>> {
    let name = |line: &str| {
        let comment = line.trim().trim_start_matches('"').strip_prefix('#')?.trim_start();
        let (number, name) = comment.strip_prefix("ALTERNATIVE NAME")?.split_once(':')?;
        Some((number.trim().parse::<usize>().ok()?, name.trim().trim_matches('"').to_owned()))
    };
    let names: BTreeMap<_, _> = text.lines().filter_map(name).collect();
    names.keys().copied().eq(1..=n_candidates).then(|| names.into_values().collect())
}

/// Reads the candidates' names and then the title: one in each line, or else each a word or in
/// quotes.
fn read_names(
    cursor: Cursor,
    text: &str,
    n_candidates: usize,
    draft: &mut Draft,
) -> Result<Vec<String>, Problems> {
    // A name without quotes may contain `#`.
    let whole_lines = cursor.lines.clone().map(str::trim).filter(|line| !line.starts_with('#'));
    let whole_lines =
        whole_lines.map(|line| if line.contains('"') { without_comment(line) } else { line });
    let mut lines: Vec<_> =
        [cursor.rest].into_iter().chain(whole_lines).filter(|line| !line.is_empty()).collect();

    // Quotes show where the names end. Two numbers after them would begin another election.
    let (own, remarks) = lines.split_at(lines.len().min(n_candidates + 1));
    if own.iter().all(|line| line.starts_with('"'))
        && !remarks.iter().any(|line| is_start(line, ""))
        && remarks.iter().any(|line| !line.starts_with('"'))
    {
        let message = format!("skipping the text after the title {}", own[n_candidates]);
        draft.note(
            cursor.file,
            &message,
            "if that is a candidate, correct the number in the first line",
        );
        lines.truncate(n_candidates + 1);
    }

    if let Some(line) = lines.iter().find(|line| line.matches('"').count() % 2 == 1) {
        return Err(invalid(cursor.file, "a closing quote", &format!("`{line}`"), CUT_OFF_HINT));
    }

    let tidy = |name: &str| {
        name.split(['"', ' ', '\t']).filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
    };
    let mut names: Vec<_> = lines.iter().map(|line| tidy(line)).collect();
    if let Some(named) = (names.len() <= 1).then(|| names_in_comments(text, n_candidates)).flatten()
    {
        draft.note(
            cursor.file,
            "reading the candidates' names from the comments",
            "they usually stand between the ballots and the title",
        );
        return Ok([named, vec![names.pop().unwrap_or_default()]].concat());
    }

    if names.len() <= n_candidates
        && (lines.len() == 1
            || lines.len() < n_candidates && lines.iter().all(|it| it.contains('"')))
    {
        let parts = lines.iter().flat_map(|line| line.split('"').enumerate());
        let split = parts.flat_map(|(at, part)| {
            if at % 2 == 1 { vec![part] } else { part.split_whitespace().collect() }
        });
        names = Some(split.map(tidy).collect::<Vec<_>>())
            .filter(|split| split.len() == n_candidates + 1)
            .unwrap_or(names);
    }

    let has_stray_text = lines.iter().skip(n_candidates + 1).any(|remark| !remark.starts_with('"'));
    if has_stray_text || !(n_candidates + 1..=n_candidates + 1 + MAX_REMARKS).contains(&names.len())
    {
        let hint = if names.len() > n_candidates {
            "check the number in the first line, remove any text after the title, and put each election into a file of its own"
        } else if cursor.lines.clone().any(|line| line.trim_start().starts_with('#')) {
            "a line that starts with `#` is a comment: give each name a line of its own, in quotes"
        } else {
            CUT_OFF_HINT
        };
        let found = format!("{} lines after the ballots", names.len());
        return Err(invalid(
            cursor.file,
            &format!("{n_candidates} names and a title"),
            &found,
            hint,
        ));
    }

    names.truncate(n_candidates + 1);
    Ok(names)
}

/// Removes the commas or semicolons that a spreadsheet has appended to each line, if the first line
/// has any.
fn without_separators<'t>(file: &str, text: &'t str, draft: &mut Draft) -> Cow<'t, str> {
    let first = text.lines().map(without_comment).find(|line| !line.is_empty());
    if !first.is_some_and(|line| line.ends_with(SEPARATORS)) {
        return text.into();
    }
    draft.note(
        file,
        "skipping the commas or semicolons at the ends of lines",
        "a spreadsheet seems to have saved the file",
    );
    text.lines()
        .map(|line| line.trim_end().trim_end_matches(SEPARATORS))
        .collect::<Vec<_>>()
        .join("\n")
        .into()
}

pub(crate) fn read(file: &str, text: &str, draft: &mut Draft) -> Result<(), Problems> {
    let text = &*without_separators(file, text, draft);
    let mut cursor = Cursor { file, lines: text.lines(), rest: "", number: 0 };
    let found = if cursor.advance() {
        format!("`{}`", cursor.rest.chars().take(60).collect::<String>())
    } else {
        "nothing".to_owned()
    };
    let [Some(n_candidates @ 1..), Some(seats @ 1..)] =
        [(); 2].map(|()| cursor.word()?.parse::<u32>().ok())
    else {
        return Err(cursor.error(
            "the numbers of candidates and of seats",
            &found,
            "a BLT file starts with a line such as `6 3`",
        ));
    };

    let mut election = Election { n_candidates, ..Election::default() };
    election.read_ballots(&mut cursor)?;
    let mut options = read_names(cursor, text, n_candidates as usize, draft)?;
    let title = options.pop().map(|title| title.trim_matches(is_blank).to_owned());
    let id = title
        .filter(|title| !title.is_empty())
        .unwrap_or_else(|| super::anonymous::stem(file).to_owned());
    for (name, number) in options.iter_mut().zip(1_u32..).filter(|(name, _)| name.is_empty()) {
        *name = number.to_string();
    }

    if !election.withdrawn.is_empty() {
        let names = election
            .withdrawn
            .iter()
            .map(|number| options[*number as usize - 1].as_str())
            .collect::<Vec<_>>()
            .join("`, `");
        draft.note(
            file,
            &format!("taking withdrawn candidates off the ballots: `{names}`"),
            "later preferences move up",
        );
    }
    if election.has_second_mention {
        draft.note_second_mention(file);
    }
    let hint = "`recount` takes another `method`";
    draft.note(
        file,
        "a BLT file does not state its rule; assuming the Scottish single transferable vote",
        hint,
    );

    let n_standing = n_candidates - election.withdrawn.len() as u32;
    let poll = PollTerms {
        method: Some(Method::Stv),
        seats: Some(seats.min(n_standing).max(1)),
        withdrawn: election.withdrawn.iter().copied().collect(),
        ..PollTerms::default()
    };
    let piles = election.into_piles(file, draft);
    add_poll(file, Proposal { id, options, poll, ..Proposal::default() }, piles, None, draft);
    Ok(())
}
