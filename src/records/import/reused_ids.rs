//! Looks for signs that the ballots under one id belong to two decisions.

use super::draft::{Draft, Entry, ProposalDraft};
use super::key::{DAY, FILE, text_of_token};
use super::repeats::{Vote, is_later};
use crate::record::ANONYMOUS;
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::moment::Moment;
use std::collections::{BTreeMap, BTreeSet};

/// Ids with this many letters and digits in a row are hashes, which nobody uses twice.
const MIN_HASH_LENGTH: usize = 32;

const SECONDS_A_DAY: i64 = 86_400;

/// The time within which a voter's rows may be the marks of one ballot.
const QUICK_SECONDS: i64 = 600;

/// The days after which a few voters' second ballots are more likely another meeting than a change
/// of mind.
const WEEK: i64 = 7;
/// The days after which even a single voter's second ballot suggests another meeting.
const MONTH: i64 = 28;

/// Two rows that seem to belong to different decisions, and why.
struct Sign<'e> {
    found: String,
    earlier: &'e Entry,
    later: &'e Entry,
}

/// Refuses a proposal whose ballots seem to belong to two decisions. `votes` are sorted by voter
/// and time.
///
/// * `is_one_each`: whether a voter's row is a whole ballot, rather than one of its marks.
pub(crate) fn check(
    listed: &ProposalDraft,
    votes: &[Vote],
    is_one_each: bool,
    draft: &mut Draft,
) -> Result<(), Problems> {
    let id = &listed.proposal.id;
    let is_hash =
        id.split(|c: char| !c.is_ascii_alphanumeric()).any(|word| word.len() >= MIN_HASH_LENGTH);
    if is_one_each && listed.proposal.is_poll && !is_hash {
        check_marks(id, votes, draft)?;
    }

    let roll_call = || second_roll_call(votes).filter(|_| is_one_each);
    let doubt = || two_files(votes, draft).or_else(roll_call);
    let Some(Sign { found, earlier, later }) = (!is_hash).then(doubt).flatten() else {
        if let Some(sign) = (!listed.is_listed && !is_hash).then(|| long_pause(votes)).flatten() {
            let message = format!("reading `{id}` as one decision, despite {}", sign.found);
            let hint = format!("if it is two, {}", apart(sign.earlier, sign.later, draft));
            if !std::mem::replace(&mut draft.has_noted_pause, true) {
                draft.warn(&draft.sources.place(sign.later.position), &message, &hint);
            }
        }
        return Ok(());
    };

    let together = if is_one_each { "; if it is one, `repeats = \"last\"`" } else { "" };
    let hint = format!("if it is two, {}{together}", apart(earlier, later, draft));
    let found = format!("{found}: {}", both_rows(earlier, later, draft));
    Err(crate::invalid(
        &draft.sources.place(later.position),
        &format!("one decision with the id `{id}`"),
        &found,
        &hint,
    ))
}

/// Refuses a home-made poll in which most voters seem to change their minds within minutes: its
/// rows are more likely marks.
fn check_marks(id: &str, votes: &[Vote], draft: &Draft) -> Result<(), Problems> {
    let voters = || votes.chunk_by(|one, other| one.entry.voter == other.entry.voter);
    let is_quick = |rows: &&[Vote]| match (
        rows[0].entry.time,
        rows.get(1).and_then(|second| second.entry.time),
    ) {
        (Some(Moment::Time(first)), Some(Moment::Time(second))) => {
            (1..=QUICK_SECONDS).contains(&(second - first))
        }
        _ => false,
    };

    let quick: Vec<_> = voters()
        .filter(is_quick)
        .filter(|rows| draft.sources.of(rows[0].entry.position).layout.is_some())
        .collect();
    if quick.len() < 2 || 2 * quick.len() < voters().count() {
        return Ok(());
    }

    let one = quick[0][0].entry;
    let other = quick[0][1].entry;
    let name = &draft.voters[one.voter as usize];
    let found = format!(
        "several of {} voters within minutes, such as `{name}`: {}",
        quick.len(),
        both_rows(one, other, draft)
    );
    let hint = "under `[ballots]` in a mapping, add `repeats = \"marks\"` for a row for each mark, or `repeats = \"last\"` if the last \
                row counts";
    Err(crate::invalid(
        &draft.sources.place(other.position),
        &format!("one ballot of each voter on `{id}`"),
        &found,
        hint,
    ))
}

pub(crate) fn both_rows(one: &Entry, other: &Entry, draft: &Draft) -> String {
    let [first, second] = [one.position.min(other.position), one.position.max(other.position)]
        .map(|at| draft.sources.place(at));
    format!("{first} and {second}")
}

/// Returns advice on a mapping that would give two rows different proposal ids.
fn apart(earlier: &Entry, later: &Entry, draft: &Draft) -> String {
    let one = draft.sources.of(earlier.position);
    let other = draft.sources.of(later.position);
    let has_days = other.layout.is_some() && day_of(earlier) != day_of(later);
    match one.token_against(other).or(has_days.then_some(DAY)) {
        Some(token) => format!("add {} under `[ballots]` in a mapping", other.proposal_line(token)),
        None => format!(
            "put each into a file of its own and add {} under `[ballots]` in a mapping",
            other.proposal_line(FILE)
        ),
    }
}

fn day_of(entry: &Entry) -> Option<i64> {
    if let Some(Moment::Time(seconds)) = entry.time {
        Some(seconds.div_euclid(SECONDS_A_DAY))
    } else {
        None
    }
}

/// Finds files that cannot be taken for pages or overlapping downloads of one export.
fn two_files<'e>(votes: &[Vote<'e>], draft: &Draft) -> Option<Sign<'e>> {
    let table = |entry: &Entry| draft.sources.table_of(entry.position);
    let positions = votes.iter().map(|vote| vote.entry.position);
    if draft.sources.table_of(positions.clone().min()?) == draft.sources.table_of(positions.max()?)
    {
        return None;
    }

    let sign = |found: &str, earlier, later| Some(Sign { found: found.to_owned(), earlier, later });
    let is_secret = |entry: &&Entry| {
        draft.sources.of(entry.position).has_anonymous
            && draft.voters[entry.voter as usize].starts_with(ANONYMOUS)
    };
    let mut secret = votes.iter().map(|vote| vote.entry).filter(is_secret);
    if let Some(first) = secret.next()
        && let Some(other) = secret.find(|entry| table(entry) != table(first))
    {
        return sign("secret ballots in two files, which may be copies", first, other);
    }

    let tables: BTreeMap<_, _> =
        votes.iter().rev().map(|vote| (table(vote.entry), vote.entry)).collect();
    let undated = tables
        .values()
        .filter(|entry| entry.time.is_none() && draft.sources.of(entry.position).layout.is_some());
    let mut years = undated
        .filter_map(|entry| Some((year_in_name(&draft.sources.of(entry.position).file)?, *entry)));
    if let Some((year, first)) = years.next()
        && let Some((_, other)) = years.find(|(other, _)| *other != year)
    {
        return sign("files with different years in their names", first, other);
    }

    let is_copy = |[one, other]: &&[Vote; 2]| {
        one.entry.voter == other.entry.voter
            && one.entry.time == other.entry.time
            && one.choice == other.choice
            && table(one.entry) != table(other.entry)
    };
    if let Some([one, other]) = votes.array_windows().find(is_copy) {
        // A wide table is a whole roll, so a later download of it has all the ballots of the
        // earlier one.
        let n_in =
            |vote: &Vote| votes.iter().filter(|it| table(it.entry) == table(vote.entry)).count();
        let is_roll = one.entry.time.is_none() && draft.sources.of(one.entry.position).is_wide();
        let is_other =
            is_roll && votes.array_windows().filter(is_copy).count() < n_in(one).min(n_in(other));
        return if is_other {
            sign("two files with some of the same voters", one.entry, other.entry)
        } else {
            None
        };
    }

    let mut by_name = BTreeMap::new();
    tables.into_values().find_map(|entry| {
        let file = draft.sources.of(entry.position).file.as_str();
        let (first, first_file) =
            *by_name.entry(text_of_token(FILE, file)).or_insert((entry, file));
        let [one, other] = [first_file, file].map(|file| std::path::Path::new(file).parent());
        if one == other { None } else { sign("files of one name in two folders", first, entry) }
    })
}

fn year_in_name(file: &str) -> Option<u32> {
    let numbers = text_of_token(FILE, file)?
        .rsplit(|c: char| !c.is_ascii_digit())
        .filter(|digits| digits.len() == 4);
    numbers.filter_map(|digits| digits.parse().ok()).find(|year| (1900..2100).contains(year))
}

/// Detects a second roll call under one id: so many voters vote again, after all of them have voted
/// once, that it is not a change of mind.
fn second_roll_call<'e>(votes: &[Vote<'e>]) -> Option<Sign<'e>> {
    let voters = || votes.chunk_by(|one, other| one.entry.voter == other.entry.voter);
    let again = |rows: &[Vote<'e>]| {
        Some((rows[0], *rows[1..].iter().find(|vote| is_later(vote.entry, rows[0].entry))?))
    };
    let mut twice: Vec<_> = voters().filter_map(again).collect();
    let (earlier, later) = twice
        .iter()
        .map(|(first, second)| (first.entry, second.entry))
        .min_by_key(|(_, second)| second.time)?;
    twice.retain(|(first, _)| first.entry.time < later.time);

    let n_before = voters().filter(|rows| rows[0].entry.time < later.time).count();
    let n_after = voters().filter(|rows| rows[rows.len() - 1].entry.time >= later.time).count();
    let last_day_before = twice.iter().filter_map(|(first, _)| day_of(first.entry)).max();
    let days = day_of(later).zip(last_day_before).map_or(0, |(later, earlier)| later - earlier);
    let is_any_unchanged = twice.iter().any(|(first, second)| first.choice == second.choice);
    let n_days =
        twice.iter().filter_map(|(_, second)| day_of(second.entry)).collect::<BTreeSet<_>>().len();

    let is_roll_call = match twice.len() {
        1 => days >= MONTH && n_after > 1,
        // Each changes their mind on a day of their own.
        n if n == n_days && days < MONTH && !is_any_unchanged => false,
        n if days >= WEEK => 4 * n >= n_before,
        n if days > 0 => 3 * n > 2 * n_before || is_any_unchanged && 2 * n >= n_before,
        n => n > 2 && 3 * n > 2 * voters().count(),
    };

    let found =
        format!("a second roll call, in which {} of {n_before} voters vote again", twice.len());
    is_roll_call.then_some(Sign { found, earlier, later })
}

/// Finds two bursts of ballots with a much longer pause between them.
fn long_pause<'e>(votes: &[Vote<'e>]) -> Option<Sign<'e>> {
    let days = || votes.iter().filter_map(|vote| Some((day_of(vote.entry)?, vote.entry)));
    let start = days().map(|(day, _)| day).min()?;
    let end = days().map(|(day, _)| day).max()?;
    if end - start < MONTH {
        return None;
    }
    let (before, after): (Vec<_>, Vec<_>) = days().partition(|(day, _)| 2 * day < start + end);
    let (last, earlier) = *before.iter().max_by_key(|it| it.0)?;
    let (first, later) = *after.iter().min_by_key(|it| it.0)?;
    let is_pause = before.len() > 1 && after.len() > 1 && 4 * (first - last) > 3 * (end - start);
    is_pause.then(|| Sign {
        found: format!("a pause of {} days between its ballots", first - last),
        earlier,
        later,
    })
}
