//! Snapshot: the CSV report of a proposal, and the votes and proposals of its GraphQL API, as JSON or as a table.
//!
//! # Source
//! snapshot-labs/snapshot-sidekick @588baffd, its reports and their test fixtures.

use crate::amount::Amount;
use crate::ballot::Choice;
use crate::import::draft::{Cast, Draft, Known, Mark, ProposalDraft, update};
use crate::import::mapping::Mapping;
use crate::record::Outcome;
use crate::table::{Table, parse_list, parse_objects};
use folkmoot_model::scenario::Problems;

pub fn read_votes(table: &Table, mapping: &Mapping, draft: &mut Draft) -> Result<bool, Problems> {
    let cells: Vec<usize> = (1..).map_while(|option| table.column(&format!("choice.{option}"))).collect();
    let choice = table.find(&["choice"]);
    let (Some(voter), Some(weight)) = (table.find(&["voter", "address"]), table.find(&["vp", "votingpower"])) else {
        return Ok(false);
    };
    if choice.is_none() && cells.is_empty() {
        return Ok(false);
    }
    let (proposal, time) = (table.find(&["proposal.id", "proposalid", "proposal"]), table.find(&["created", "timestamp"]));
    let named = id_in_file_name(table.file_stem());
    table.for_each(|row| {
        let mark = match choice {
            Some(column) => mark_of(row.text(column)),
            None => Mark::Cells(cells.iter().map(|column| row.text(*column).to_owned()).collect()),
        };
        let proposal = proposal.map_or(Ok(named), |column| row.name(column, "a proposal"))?;
        let (weight, time) = (row.amount(weight, mapping.decimals.unwrap_or(0))?, row.moment(time)?);
        draft.add(row, Cast { proposal, voter: row.name(voter, "a voter")?, mark, weight, time });
        Ok(())
    })?;
    Ok(true)
}

/// Returns the id in `snapshot-votes-report-ID`, also after a browser has added ` (1)`; or else the whole name.
fn id_in_file_name(stem: &str) -> &str {
    let is_id = |word: &&str| word.starts_with("0x") || word.len() > 40;
    let after_prefix = stem.strip_prefix("snapshot-votes-report-").and_then(|rest| rest.split(" (").next());
    stem.split(|c: char| !c.is_ascii_alphanumeric()).find(is_id).or(after_prefix).unwrap_or(stem)
}

/// Reads a choice that is a number, a list of options, their shares, or encrypted.
fn mark_of(cell: &str) -> Mark {
    if cell.starts_with('[') {
        Mark::Cells(parse_list(cell))
    } else if cell.starts_with('{') {
        let shares = parse_objects(&cell.replace('\'', "\"")).into_iter().flatten();
        let mut shares: Vec<(String, String)> = shares.filter(|(_, share)| !share.is_empty()).collect();
        shares.sort_by_key(|(option, _)| option.len());
        let text = Vec::from_iter(shares.iter().map(|(option, share)| format!("{option}={share}"))).join(" ");
        if text.is_empty() { Mark::Known(Known::Unreadable) } else { Mark::Text(text) }
    } else if cell.is_empty() || cell.starts_with("0x") {
        Mark::Known(Known::Unreadable)
    } else {
        Mark::Text(cell.to_owned())
    }
}

/// Returns the choice that the cells of a ballot stand for in a vote of this type; `None` if they stand for none.
pub fn choice_of_cells(cells: &[String], kind: &str) -> Option<Choice> {
    let filled = || cells.iter().zip(1..).filter(|(cell, _)| !cell.is_empty());
    let joined = |between| Vec::from_iter(filled().map(|(cell, _)| cell.as_str())).join(between);
    match kind {
        _ if filled().next().is_none() => Some(Choice::Unknown),
        "approval" => Choice::parse_options(&joined("+")),
        "ranked-choice" | "copeland" => Choice::parse_options(&joined(">")),
        "weighted" | "quadratic" => {
            Choice::parse_options(&Vec::from_iter(filled().map(|(share, option)| format!("{option}={share}"))).join(" "))
        }
        _ => None,
    }
}

pub fn read_proposals(table: &Table, mapping: &Mapping, draft: &mut Draft) -> Result<bool, Problems> {
    let [kind, state, choices, start, end, quorum, quorum_type, scores, total, votes] =
        ["type", "state", "choices", "start", "end", "quorum", "quorumtype", "scores", "scorestotal", "votes"]
            .map(|name| table.find(&[name]));
    let is_snapshot = choices.is_some() || kind.is_some() && state.is_some();
    let Some(id) = table.find(&["proposalid", "id"]).filter(|_| is_snapshot) else { return Ok(false) };
    let decimals = mapping.decimals.unwrap_or(0);
    table.for_each(|row| {
        let is_rejection_quorum = row.text(quorum_type) == "rejection";
        if is_rejection_quorum {
            let message = "leaving out quorums of the type `rejection`, which the votes against must reach to stop a proposal";
            draft.note(table.file, message, "these proposals are counted by their majority alone");
        }
        let ProposalDraft { proposal, stated_weight, stated_ballots, .. } = draft.listed(row.name(id, "a proposal")?);
        proposal.kind = row.text(kind).to_owned();
        proposal.is_poll |= !["", "basic", "single-choice"].contains(&row.text(kind));
        proposal.options = parse_list(row.text(choices));
        // Without labels, nothing shows that choice 1 means yes.
        proposal.is_poll |= proposal.options.is_empty() && !mapping.words.names_answers();
        proposal.outcome = mapping.outcomes.meaning(row.text(state)).flatten().filter(|outcome| *outcome == Outcome::Open);
        update(&mut proposal.opens, row.moment(start)?);
        update(&mut proposal.closes, row.moment(end)?);
        update(&mut proposal.quorum, row.amount(quorum, decimals)?.filter(|_| !is_rejection_quorum));
        update(stated_weight, row.amount(total, decimals)?);
        update(stated_ballots, row.amount(votes.filter(|column| !row.text(*column).starts_with('[')), 0)?);
        proposal.stated_scores = parse_list(row.text(scores)).iter().map(|score| Amount::parse(score, decimals)).collect();
        Ok(())
    })?;
    Ok(true)
}
