//! Reads all marks of a proposal. What is not understood in a home-made table is an error with its
//! row.

use super::abstentions::is_placeholder;
use super::choices::{self, Reading};
use super::draft::{Draft, Mark, ProposalDraft};
use super::mapping::{Mapping, Repeats};
use super::options::{self, Fault, MAX_OPTIONS, Options, list_hint, names_several_options};
use super::source::line;
use super::spreadsheet::{Likeness, without_id};
use super::words::Meaning;
use crate::ballot::{Answer, Choice};
use crate::record::Proposal;
use folkmoot_engine::scenario::Problem;
use std::collections::{BTreeMap, BTreeSet};

/// The meaning of each mark of a proposal, keyed by the mark's index in the draft.
pub(crate) type Readings = BTreeMap<u32, Reading>;

/// The most errors that are reported at once.
pub(crate) const MAX_PROBLEMS: usize = 10;

/// The words for a spoilt ballot, which is cast but counts for no option.
pub(crate) const INVALID: [&str; 3] = ["invalid", "spoilt", "spoiled"];

/// What marks an option on a ballot paper.
pub(crate) const TICKS: [&str; 4] = ["x", "X", "✓", "✔"];

/// A mark, with the position of its first row on a proposal.
struct Seen<'d> {
    number: u32,
    mark: &'d (Mark, String),
    position: u32,
    /// The mark's text, if it comes from a home-made table.
    cell: Option<&'d str>,
    /// The kind of multi-column ballot that the mark's table seems to hold.
    likeness: Option<Likeness>,
}

/// The meanings of a proposal's marks, and of its options if they are yes and no.
pub(crate) struct Meanings {
    pub readings: Readings,
    pub answers: Option<Vec<Answer>>,
}

pub(crate) fn read(
    listed: &mut ProposalDraft,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<Meanings, Vec<Problem>> {
    let mut readings = Readings::new();
    let mut problems = Vec::new();
    let seen = first_rows(listed, draft);

    let proposal = &mut listed.proposal;
    proposal.is_poll |= !listed.headings.is_empty() || shows_poll(proposal, &seen, mapping);
    let answers = listed
        .answers
        .take()
        .or_else(|| mapping.words.answers_of(&proposal.options))
        .filter(|_| !proposal.is_poll);

    let cells: Vec<_> = seen
        .iter()
        .filter_map(|seen| seen.cell)
        .filter(|cell| plain_reading(cell, mapping).is_none())
        .filter(|cell| !proposal.is_poll || !is_placeholder(cell, &proposal.options, mapping))
        .collect();
    if let Some(problem) = find_ticks(proposal, &seen, &cells, mapping, draft) {
        return Err(vec![problem]);
    }
    let mut poll = options_of(proposal, &listed.headings, &seen, &cells, mapping)
        .map_err(|problem| vec![*problem])?;

    for seen in &seen {
        let unknown = |id: &str, cell: &str, fault: Fault| {
            let message = format!("expected {} on `{id}`, found `{cell}`", fault.expected);
            Box::new(Problem::of_file("", message).hint(fault.hint))
        };
        let reading = match (seen.cell, poll.as_mut(), &seen.mark.0) {
            (Some(cell), poll, _) => {
                read_cell(cell, seen, poll, proposal, answers.as_deref(), mapping)
                    .map_err(|fault| unknown(&proposal.id, cell, fault))
            }
            (None, Some(poll), Mark::Grid(kind, marks)) => poll
                .read_grid(*kind, marks)
                .map(Reading::Cast)
                .map_err(|(cell, fault)| unknown(&proposal.id, cell, fault)),
            (None, ..) => choices::read(seen.mark, proposal, answers.as_deref(), mapping),
        };
        match reading {
            Ok(reading) => drop(readings.insert(seen.number, reading)),
            Err(_) if proposal.unsupported.is_some() => {
                drop(readings.insert(seen.number, Reading::Cast(Choice::Unknown)))
            }
            Err(problem) => {
                problems.push(Problem { file: draft.sources.place(seen.position), ..*problem })
            }
        }
        if problems.len() >= MAX_PROBLEMS
            || proposal.options.len() > MAX_OPTIONS && !mapping.is_stored
        {
            break;
        }
    }

    problems.extend(find_stray_option(&seen, &readings, draft));
    let place = seen
        .first()
        .map_or_else(|| proposal.id.clone(), |first| draft.sources.of(first.position).file.clone());
    let n_options = proposal.options.len();
    if n_options > MAX_OPTIONS && !mapping.is_stored && !seen.is_empty() {
        let message =
            format!("expected at most {MAX_OPTIONS} options on `{}`, found more", proposal.id);
        problems.push(Problem::of_file(&place, message).hint("leave out this poll"));
    }

    if !listed.winners.is_empty() {
        let mut options =
            poll.take().unwrap_or_else(|| Options::new(proposal.options.clone(), &[], mapping));
        let winners = listed
            .winners
            .iter()
            .map(|winner| options.option(winner).map_err(|fault| (winner, fault)));
        match winners.collect() {
            Ok(winners) => proposal.stated_winners = winners,
            Err((winner, Fault { expected, hint })) => {
                let message = format!(
                    "expected {expected} as the winner of `{}`, found `{winner}`",
                    proposal.id
                );
                problems.push(
                    Problem::of_file(listed.listed_at.as_deref().unwrap_or(&place), message)
                        .hint(hint),
                );
            }
        }
        poll = Some(options);
    }

    if let Some(Options { labels, doubtful, .. }) = poll {
        warn_of_twins(&labels, &place, draft);
        proposal.options = labels;
        if let Some((cell, separator)) =
            doubtful.filter(|_| !std::mem::replace(&mut draft.has_noted_lists, true))
        {
            draft.warn(
                &place,
                &format!("reading cells such as `{cell}` as one option each"),
                &list_hint(separator),
            );
        }
    }

    if problems.is_empty() { Ok(Meanings { readings, answers }) } else { Err(problems) }
}

/// Warns of two options that differ only by an id, as one candidate may in a cast vote record.
fn warn_of_twins(labels: &[String], place: &str, draft: &mut Draft) {
    let mut by_name = BTreeMap::new();
    for label in labels {
        if let Some(other) = by_name.insert(without_id(label), label)
            && other != label
        {
            let message = format!("reading `{other}` and `{label}` as two options");
            draft.warn(place, &message, "if they are one, spell it in one way throughout the file");
            return;
        }
    }
}

/// Returns the options of a home-made poll, beginning with those that head its columns.
fn options_of<'m>(
    proposal: &Proposal,
    headings: &[String],
    seen: &[Seen],
    cells: &[&str],
    mapping: &'m Mapping,
) -> Result<Option<Options<'m>>, Box<Problem>> {
    let mut all: BTreeSet<_> =
        cells.iter().copied().chain(headings.iter().map(String::as_str)).collect();
    for seen in seen {
        if let Mark::Grid(_, marks) = &seen.mark.0 {
            all.extend(marks.iter().map(|(label, _)| label.as_str()));
        }
    }

    if !proposal.is_poll || all.is_empty() {
        return Ok(None);
    }

    let mut options = Options::new(proposal.options.clone(), &Vec::from_iter(all), mapping);
    for heading in headings {
        if options.abstains(heading) {
            continue;
        }
        options.single(heading).map_err(|fault| {
            let message = format!("expected {}, found the heading `{heading}`", fault.expected);
            Box::new(Problem::of_file(&proposal.id, message).hint(fault.hint))
        })?;
    }
    Ok(Some(options))
}

/// Returns the different marks of a proposal, in the order of their rows.
fn first_rows<'d>(listed: &ProposalDraft, draft: &'d Draft) -> Vec<Seen<'d>> {
    let mut numbers = BTreeSet::new();
    let firsts = listed.entries.iter().filter(|entry| numbers.insert(entry.mark));
    let seen = firsts.map(|entry| {
        let mark = &draft.marks[entry.mark as usize];
        let text = if let Mark::Text(text) | Mark::Valued(text, _) = &mark.0 {
            Some(text.as_str())
        } else {
            None
        };
        let source = draft.sources.of(entry.position);
        let cell = if source.layout.is_some() { text } else { None };
        Seen { number: entry.mark, mark, position: entry.position, cell, likeness: source.likeness }
    });
    seen.collect()
}

/// Returns whether the mapping or the marks show that a proposal chooses among options.
fn shows_poll(proposal: &Proposal, seen: &[Seen], mapping: &Mapping) -> bool {
    let is_named = mapping
        .ballots
        .as_ref()
        .is_some_and(|ballots| ballots.polls.is_all() || ballots.polls.contains(&proposal.id));

    let has_several = |seen: &Seen| match &seen.mark.0 {
        Mark::Text(text) => {
            names_several_options(text)
                || seen.cell.is_some() && options::items(text, mapping).len() > 1
        }
        Mark::Valued(text, _) => mapping.words.known(text).is_none(),
        Mark::Grid(..) => true,
        _ => false,
    };

    let cells = || {
        seen.iter()
            .filter_map(|seen| seen.cell)
            .filter(|cell| plain_reading(cell, mapping).is_none())
    };
    let is_answer =
        |cell| matches!(mapping.words.known(cell), Some(Meaning::Cast(Answer::Yes | Answer::No)));
    let has_options = !proposal.options.is_empty() || mapping.repeats() == Some(Repeats::Marks);
    let is_yes_or_no =
        || cells().any(is_answer) || mapping.words.answers_of(&proposal.options).is_some();
    let is_of_options =
        has_options && cells().any(|cell| mapping.words.known(cell).is_none()) && !is_yes_or_no();

    let is_label = |text: &str| proposal.options.iter().any(|label| label == text);
    is_named
        || is_of_options
        || seen.iter().any(|seen| has_several(seen) && !seen.cell.is_some_and(is_label))
}

/// Reads the words that mean the same on every proposal.
fn plain_reading(cell: &str, mapping: &Mapping) -> Option<Reading> {
    match mapping.words.known(cell) {
        Some(Meaning::Cast(_)) => None,
        Some(meaning) => Some(meaning.into()),
        None => INVALID
            .iter()
            .any(|word| word.eq_ignore_ascii_case(cell))
            .then_some(Reading::Cast(Choice::Invalid)),
    }
}

fn read_cell(
    cell: &str,
    seen: &Seen,
    poll: Option<&mut Options>,
    proposal: &mut Proposal,
    answers: Option<&[Answer]>,
    mapping: &Mapping,
) -> Result<Reading, Fault> {
    if proposal.is_poll && is_placeholder(cell, &proposal.options, mapping) {
        return Ok(Meaning::Absent.into());
    }

    let is_label = || proposal.options.iter().any(|label| label.eq_ignore_ascii_case(cell));
    match (plain_reading(cell, mapping), poll, &seen.mark.0) {
        (Some(reading), ..) if !matches!(reading, Reading::Cast(_)) || !is_label() => {
            return Ok(reading);
        }
        (_, Some(poll), Mark::Valued(_, value)) if !poll.abstains(cell) => {
            return Ok(Reading::Cast(Choice::Points(vec![(poll.option(cell)?, value.votes())])));
        }
        (_, Some(poll), _) => return poll.read(cell).map(Reading::Cast),
        _ => {}
    }

    let n_options = if proposal.options.is_empty() { MAX_OPTIONS } else { proposal.options.len() };
    match choices::read_text(cell, proposal, answers, mapping) {
        None => {
            let hint = unknown_word_hint(&proposal.id, seen.likeness);
            Err(Fault { expected: "a known choice".to_owned(), hint })
        }
        Some(Reading::Cast(Choice::Unknown)) => Err(Fault {
            expected: format!("options from 1 to {n_options}"),
            hint: options::SPOILT_HINT.to_owned(),
        }),
        Some(Reading::Cast(choice)) => {
            options::check(&choice, n_options).map(|()| Reading::Cast(choice))
        }
        Some(other) => Ok(other),
    }
}

/// Says how a mapping can read a word on a proposal.
fn unknown_word_hint(id: &str, likeness: Option<Likeness>) -> String {
    let words = "list it under `[words]` in the mapping, as `yes`, `no`, `abstain`, `absent` or `not_a_member`";
    match likeness {
        // `polls` would count each column by itself.
        Some(likeness @ Likeness::Of(_)) => {
            format!("under `[ballots]`, {}; if the column is a motion, {words}", likeness.advice())
        }
        _ => format!(
            "{words}; under `[ballots]`, {} reads its words as options, `polls = true` those of all proposals, and `ignore` skips \
             rows and columns of a wide table",
            line("polls", [id])
        ),
    }
}

/// Returns an error if a wide table's column holds nothing but ticks. The column may be a motion or
/// an option, but is not a poll with the option `x`.
fn find_ticks(
    proposal: &Proposal,
    seen: &[Seen],
    cells: &[&str],
    mapping: &Mapping,
    draft: &Draft,
) -> Option<Problem> {
    let tick = *cells
        .first()
        .filter(|_| proposal.options.is_empty() && mapping.words.of_other_words().is_none())?;
    let position = seen.iter().find(|seen| seen.cell == Some(tick))?.position;
    let is_ticked =
        cells.iter().all(|cell| TICKS.contains(cell) && mapping.words.known(cell).is_none());
    (is_ticked && draft.sources.of(position).is_wide()).then(|| {
        let hint = format!(
            "if it is a motion, add {} under `[words]` in the mapping, without `polls`; if the columns are the options of one \
             poll, add `grid = \"ticks\"` under `[ballots]`",
            line("yes", [tick])
        );
        let message = format!("expected a known choice on `{}`, found `{tick}`", proposal.id);
        Problem::of_file(&draft.sources.place(position), message).hint(hint)
    })
}

/// Finds a choice among options on a proposal whose other ballots say yes or no.
fn find_stray_option(seen: &[Seen], readings: &Readings, draft: &Draft) -> Option<Problem> {
    let choice = |seen: &Seen| {
        if let Reading::Cast(choice) = readings.get(&seen.number)? { Some(choice) } else { None }
    };
    seen.iter().find_map(|seen| choice(seen)?.answer())?;
    let (seen, stray) = seen
        .iter()
        .filter_map(|seen| Some((seen, choice(seen)?)))
        .find(|(_, stray)| !stray.options().is_empty())?;
    let message =
        format!("expected yes, no or abstain like the proposal's other ballots, found `{stray}`");
    let hint = "correct it, or list it under `[words]` in a mapping";
    Some(Problem::of_file(&draft.sources.place(seen.position), message).hint(hint))
}
