//! The votes and proposals of Tally's GraphQL API.

use crate::amount::Amount;
use crate::ballot::Answer;
use crate::import::draft::{Cast, Draft, ProposalDraft, update};
use crate::import::mapping::Mapping;
use crate::moment::Moment;
use crate::record::Outcome;
use crate::table::{Table, parse_objects};
use folkmoot_model::scenario::Problems;

pub fn read_votes(table: &Table, mapping: &Mapping, draft: &mut Draft) -> Result<bool, Problems> {
    let [Some(kind), Some(amount), Some(voter)] = ["type", "amount", "voter.address"].map(|name| table.find(&[name])) else {
        return Ok(false);
    };
    let proposal = table.find(&["proposal.id", "proposal.onchainid"]);
    let (time, block, decimals) =
        (table.find(&["block.timestamp"]), table.find(&["block.number"]), draft.token_decimals(mapping.decimals));
    table.for_each(|row| {
        let answer = match row.text(kind).to_lowercase().as_str() {
            "for" => Answer::Yes,
            "against" => Answer::No,
            "abstain" => Answer::Abstain,
            "pendingfor" | "pendingagainst" | "pendingabstain" => {
                draft.n_superseded += 1;
                return Ok(());
            }
            _ => return Err(row.error(kind, "`for`, `against` or `abstain`", "other words need a mapping with `[ballots]`")),
        };
        let proposal = proposal.map_or(Ok(table.file_stem()), |column| row.name(column, "a proposal"))?;
        let (weight, time) =
            (row.amount(amount, decimals)?, row.moment(time)?.or(row.text(block).parse().ok().map(Moment::Block)));
        draft.add(row, Cast { proposal, voter: row.name(voter, "a voter")?, mark: answer.into(), weight, time });
        Ok(())
    })?;
    Ok(true)
}

pub fn read_proposals(table: &Table, mapping: &Mapping, draft: &mut Draft) -> Result<bool, Problems> {
    let [status, quorum, stats, onchain_id] = ["status", "quorum", "votestats", "onchainid"].map(|name| table.find(&[name]));
    let is_tally = stats.is_some() || onchain_id.is_some() && status.is_some();
    let Some(id) = table.find(&["id", "onchainid"]).filter(|_| is_tally) else { return Ok(false) };
    let start = table.find(&["start.timestamp", "start.number", "start"]);
    let (end, decimals) = (table.find(&["end.timestamp", "end.number", "end"]), draft.token_decimals(mapping.decimals));
    draft.threshold_counts = Some(crate::rule::Counts::ForAndAbstain);
    table.for_each(|row| {
        let ProposalDraft { proposal, stated_ballots, .. } = draft.listed(row.name(id, "a proposal")?);
        proposal.outcome = match row.text(status).to_lowercase().as_str() {
            // These follow a vote that has passed.
            "pendingexecution" | "callexecuted" | "crosschainexecuted" | "expired" => Some(Outcome::Passed),
            "submitted" | "extended" => Some(Outcome::Open),
            "vetoed" => Some(Outcome::Cancelled),
            other => mapping.outcomes.meaning(other).flatten(),
        };
        update(&mut proposal.opens, row.moment(start)?);
        update(&mut proposal.closes, row.moment(end)?);
        update(&mut proposal.quorum, row.amount(quorum, decimals)?);
        let stats = parse_objects(row.text(stats));
        let stated = |kind: &str, key: &str, decimals| {
            let of_kind = stats.iter().find(|stat| stat.get("type").is_some_and(|found| found.eq_ignore_ascii_case(kind)))?;
            Amount::parse(of_kind.get(key)?, decimals)
        };
        (proposal.stated_yes, proposal.stated_no) =
            (stated("for", "votesCount", decimals), stated("against", "votesCount", decimals));
        *stated_ballots = ["for", "against", "abstain"].into_iter().map(|kind| stated(kind, "votersCount", 0)).sum();
        Ok(())
    })?;
    Ok(true)
}
