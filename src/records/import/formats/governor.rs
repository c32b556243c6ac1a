//! The events of Governor contracts (OpenZeppelin, Bravo and Alpha), one kind per file or mixed with a column for their names.
//!
//! # Source
//! OpenZeppelin's `IGovernor.sol`, and Compound's `GovernorBravoInterfaces.sol`.

use crate::ballot::Answer;
use crate::import::draft::{Cast, Draft, update};
use crate::import::mapping::Mapping;
use crate::moment::Moment;
use crate::record::Outcome;
use crate::table::{Row, Table, plain_name};
use folkmoot_model::scenario::Problems;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Event {
    VoteCast,
    Created,
    Ended(Outcome),
}

/// Returns the event that a file name or a cell names.
fn event_named(name: &str) -> Option<Event> {
    let events = [
        ("votecast", Event::VoteCast),
        ("proposalcreated", Event::Created),
        ("proposalcancel", Event::Ended(Outcome::Cancelled)),
        ("proposalqueued", Event::Ended(Outcome::Passed)),
        ("proposalexecuted", Event::Ended(Outcome::Passed)),
    ];
    let name = plain_name(name);
    events.into_iter().find(|(word, _)| name.contains(word)).map(|(_, event)| event)
}

pub fn read_events(table: &Table, mapping: &Mapping, draft: &mut Draft) -> Result<bool, Problems> {
    let (voter, support, weights) =
        (table.find(&["voter"]), table.find(&["support"]), [table.find(&["weight"]), table.find(&["votes"])]);
    let (ids, name) = ([table.find(&["proposalid"]), table.find(&["id"])], table.find(&["event", "eventname"]));
    let (start, end) = (table.find(&["votestart", "startblock"]), table.find(&["voteend", "endblock"]));
    let (time, block) = (
        table.find(&["blocktime", "evtblocktime", "blocktimestamp", "timestamp"]),
        table.find(&["blocknumber", "evtblocknumber"]),
    );
    let ballot = voter.zip(support).zip(weights[0].or(weights[1]));
    let of_table = match ballot {
        Some(_) => Some(Event::VoteCast),
        None if start.is_some() && table.find(&["proposer"]).is_some() => Some(Event::Created),
        None => event_named(table.file_stem()).filter(|event| matches!(event, Event::Ended(_))),
    };
    let Some(first_id) = ids[0].or(ids[1]).filter(|_| of_table.is_some()) else { return Ok(false) };
    let decimals = draft.token_decimals(mapping.decimals);
    table.for_each(|row| {
        let id =
            || row.name(ids.into_iter().flatten().find(|column| !row.text(*column).is_empty()).unwrap_or(first_id), "a proposal");
        match (name.map_or(of_table, |column| event_named(row.text(column))), ballot) {
            (Some(Event::VoteCast), Some(((voter, support), weight))) => {
                let time = row.moment(time)?.or(row.text(block).parse().ok().map(Moment::Block));
                let (mark, weight) = (answer_of(row, support)?.into(), row.amount(weight, decimals)?);
                draft.add(row, Cast { proposal: id()?, voter: row.name(voter, "a voter")?, mark, weight, time });
            }
            (Some(Event::Created), _) => {
                let proposal = &mut draft.listed(id()?).proposal;
                update(&mut proposal.opens, row.moment(start)?);
                update(&mut proposal.closes, row.moment(end)?);
            }
            // A proposal that was queued has passed its vote, even if it was cancelled afterwards.
            (Some(Event::Ended(outcome)), _) => {
                let recorded = &mut draft.proposal(id()?).proposal.outcome;
                *recorded = recorded.filter(|earlier| *earlier == Outcome::Passed).or(Some(outcome));
            }
            (Some(Event::VoteCast) | None, _) => {}
        }
        Ok(())
    })?;
    let hint = "add it to the record's `rule.toml`, as in `quorum = { for_weight = 400_000 }`";
    draft.note(table.file, "Governor events do not state the quorum", hint);
    Ok(true)
}

fn answer_of(row: &Row, support: usize) -> Result<Answer, Problems> {
    match row.text(support).to_lowercase().as_str() {
        "0" | "false" | "against" => Ok(Answer::No),
        "1" | "true" | "for" => Ok(Answer::Yes),
        "2" | "abstain" => Ok(Answer::Abstain),
        _ => Err(row.error(
            support,
            "0 (against), 1 (for) or 2 (abstain)",
            "other ways of counting need a mapping with `[ballots]`",
        )),
    }
}
