//! Loomio: the CSV export of one poll, and the JSON export of a group. Voters keep their numbers; no name or address is copied.
//!
//! # Source
//! loomio/loomio @04ff99b3, `app/extras/poll_exporter.rb`, and its models of polls and stances.

use crate::amount::Amount;
use crate::import::draft::{Cast, Draft, Known, Mark};
use crate::import::mapping::Mapping;
use crate::record::Outcome;
use crate::table::{Row, Table, parse_objects};
use folkmoot_model::scenario::Problems;
use std::collections::BTreeMap;

/// Reads the three sections of a poll's CSV file, and returns whether the tables are those.
pub fn read_poll(tables: &[Table], draft: &mut Draft) -> Result<bool, Problems> {
    let [polls, _, votes] = tables else { return Ok(false) };
    let (Some(id), Some(poll), Some(last)) = (polls.column("id"), votes.column("poll_id"), votes.column("reason_format")) else {
        return Ok(false);
    };
    let options = &votes.columns[last + 1..];
    polls.for_each(|row| {
        let listed = draft.listed(row.name(id, "a poll")?);
        listed.proposal.options = options.to_vec();
        listed.proposal.opens = row.moment(polls.column("created_at"))?;
        listed.proposal.closes = row.moment(polls.column("closed_at"))?;
        listed.proposal.outcome = listed.proposal.closes.is_none().then_some(Outcome::Open);
        listed.proposal.electorate = row.amount(polls.column("voters_count"), 0)?;
        listed.stated_ballots = row.amount(polls.column("decided_voters_count"), 0)?;
        Ok(())
    })?;
    let [stance, voter, time] = ["id", "voter_id", "updated_at"].map(|name| votes.column(name));
    votes.for_each(|row| {
        let mark = mark_of((1..=options.len()).map(|option| (option, row.text(last + option))));
        let (proposal, voter) = (row.name(poll, "a poll")?, &voter_of(row, voter, stance));
        draft.add(row, Cast { proposal, voter, mark, weight: None, time: row.moment(time)? });
        Ok(())
    })?;
    draft.formats.insert("Loomio");
    Ok(true)
}

/// Reads a group's export, which has one `{"table", "record"}` per line.
pub fn read_group(table: &Table, _: &Mapping, draft: &mut Draft) -> Result<bool, Problems> {
    let (Some(kind), Some(id)) = (table.column("table"), table.column("record.id")) else { return Ok(false) };
    let field = |name: &str| table.column(&format!("record.{name}"));
    let [poll, name, priority, voter, latest, cast, revoked, scores] =
        ["poll_id", "name", "priority", "participant_id", "latest", "cast_at", "revoked_at", "option_scores"].map(field);
    // By poll: the priority, id and name of each option.
    let mut options: BTreeMap<String, Vec<(i64, String, String)>> = BTreeMap::new();
    table.for_each(|row| {
        if row.text(kind) == "poll_options" {
            let option = (row.text(priority).parse().unwrap_or(0), row.text(id).to_owned(), row.text(name).to_owned());
            options.entry(row.text(poll).to_owned()).or_default().push(option);
        }
        Ok(())
    })?;
    options.values_mut().for_each(|options| options.sort_by_key(|(priority, ..)| *priority));
    let options_of = |poll: &str| options.get(poll).into_iter().flatten();
    table.for_each(|row| {
        if row.text(kind) == "polls" {
            let listed = draft.listed(row.name(id, "a poll")?);
            listed.proposal.options = options_of(row.text(id)).map(|(.., name)| name.clone()).collect();
            listed.proposal.kind = row.text(field("poll_type")).to_owned();
            (listed.proposal.opens, listed.proposal.closes) = (row.moment(field("created_at"))?, row.moment(field("closed_at"))?);
            listed.proposal.electorate = row.amount(field("voters_count"), 0)?;
            let is_discarded = !row.text(field("discarded_at")).is_empty();
            let is_open = listed.proposal.closes.is_none() && field("closed_at").is_some();
            listed.proposal.outcome = if is_discarded { Some(Outcome::Cancelled) } else { is_open.then_some(Outcome::Open) };
        } else if row.text(kind) == "stances" && (row.text(latest) == "false" || !row.text(revoked).is_empty()) {
            draft.n_superseded += usize::from(!row.text(cast).is_empty());
        } else if row.text(kind) == "stances" {
            let scores = parse_objects(row.text(scores)).pop().filter(|_| !row.text(cast).is_empty()).unwrap_or_default();
            let score = |(at, (_, id, _)): (usize, &(i64, String, String))| (at + 1, scores.get(id).map_or("", String::as_str));
            let mark = match mark_of(options_of(row.text(poll)).enumerate().map(score)) {
                Mark::Known(Known::Absent) if !row.text(cast).is_empty() => Mark::Known(Known::Unreadable),
                mark => mark,
            };
            let (proposal, voter) = (row.text(poll), &voter_of(row, voter, Some(id)));
            draft.add(row, Cast { proposal, voter, mark, weight: None, time: row.moment(cast)? });
        }
        Ok(())
    })?;
    Ok(true)
}

/// Returns the voter's number, or in an anonymous poll a name made of the ballot's.
fn voter_of(row: &Row, voter: Option<usize>, stance: Option<usize>) -> String {
    if row.text(voter).is_empty() { format!("anonymous {}", row.text(stance)) } else { row.text(voter).to_owned() }
}

/// Turns the score of each option into one option, several approved ones, or a split.
fn mark_of<'s>(scores: impl Iterator<Item = (usize, &'s str)>) -> Mark {
    let scores: Vec<(usize, Amount)> = scores
        .filter_map(|(option, score)| Some((option, Amount::parse(score, 0).filter(|score| *score > Amount::ZERO)?)))
        .collect();
    let is_split = scores.iter().any(|(_, score)| *score != Amount::ONE);
    let part = |(option, score): &(usize, Amount)| if is_split { format!("{option}={score}") } else { option.to_string() };
    match Vec::from_iter(scores.iter().map(part)).join(if is_split { " " } else { "+" }) {
        text if text.is_empty() => Mark::Known(Known::Absent),
        text => Mark::Text(text),
    }
}
