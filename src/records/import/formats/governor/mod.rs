//! The events of Governor contracts (OpenZeppelin, Bravo, Alpha and Agora), one kind per file or
//! mixed with a column for their names.
//!
//! # Events
//!
//! - **`VoteCast`, `VoteCastWithParams`, `OverrideVoteCast`:** adds to the voter's ballot, and
//!   never replaces an earlier vote
//! - **`VoteReduced`:** takes weight from a delegate's ballot, because a holder has voted in the
//!   delegate's place
//! - **`ProposalCreated`, `ProposalExtended`:** gives the voting period and any *voting module*, a
//!   contract that counts the votes in its own way; Agora's `proposal_type` N becomes the kind of
//!   decision `type_N`
//! - **`ProposalQueued`, `ProposalExecuted`:** marks the proposal as passed
//! - **`ProposalCanceled`, `ProposalVetoed`:** marks the proposal as cancelled, unless
//!   `ProposalQueued` or `ProposalExecuted` shows that it had passed its vote
//! - **any other:** is skipped; if it has a `proposalId` and a `support`, it may be a vote, so that
//!   proposal is left out
//!
//! # Voting modules
//!
//! - **approval:** A poll with the options that `ProposalCreated` lists. Depending on the module's
//!   settings, the most approved options win, or all that reach a threshold. With a budget, winners
//!   are funded in order until one does not fit. Votes against and abstentions count for no option.
//! - **optimistic, with an amount:** A decision of the kind `optimistic`, which passes unless the
//!   votes against reach the amount set in the module.
//! - **optimistic, with a share of all tokens:** Left out, because the events do not state how many
//!   tokens exist.
//!
//! # Source
//! OpenZeppelin's `IGovernor.sol`, `GovernorCountingOverridable.sol` and
//! `GovernorCountingFractional.sol`, and Compound's `GovernorBravoInterfaces.sol`.

mod names;

use super::ledger::{Act, Module, Origin, Params, Position, Subject, Vote};
use crate::import::draft::{Draft, update};
use crate::import::mapping::Mapping;
use crate::table::{Row, Table};
use folkmoot_engine::scenario::Problems;
use names::Event;
use std::collections::BTreeMap;

/// The most unknown events that one message names.
const MAX_NAMED: usize = 10;

/// The positions of an event's fields. Where contracts differ in a name, a mixed table may have
/// both.
struct Columns {
    event: Option<usize>,
    ids: [Option<usize>; 2],
    voters: [Option<usize>; 2],
    weights: [Option<usize>; 2],
    support: Option<usize>,
    params: Option<usize>,
    starts: [Option<usize>; 2],
    ends: [Option<usize>; 3],
    module: Option<usize>,
    data: Option<usize>,
    description: Option<usize>,
    proposal_type: Option<usize>,
    chain_id: Option<usize>,
    chain_name: Option<usize>,
    contract: Option<usize>,
    time: Option<usize>,
    /// The columns of the block, transaction index, log index and transaction hash, for
    /// [`Position::read`].
    position: [Option<usize>; 4],
    removed: Option<usize>,
}

impl Columns {
    fn find(table: &Table) -> Columns {
        let one = |name| table.find(&[name]);
        let event = table.find(&["event", "eventname", "evtname"]);
        let log = table.find(&["logindex", "evtindex", "eventindex"]);
        let hash = table.find(&["transactionhash", "txhash", "evttxhash"]);
        let contract = table.find(&[
            "contractaddress",
            "contract",
            "governoraddress",
            "governor.id",
            "governor",
        ]);

        Columns {
            event,
            ids: ["proposalid", "id"].map(one),
            voters: ["voter", "delegate"].map(one),
            weights: ["weight", "votes"].map(one),
            support: one("support"),
            params: one("params"),
            starts: ["votestart", "startblock"].map(one),
            ends: ["voteend", "endblock", "extendeddeadline"].map(one),
            module: table.find(&["votingmodule", "module", "countingmodule", "votingmodulename"]),
            data: one("proposaldata"),
            description: one("description"),
            proposal_type: table.find(&["proposaltype", "proposaltypeid"]),
            chain_id: one("chainid"),
            chain_name: table.find(&["chain", "blockchain", "network"]),
            // Only in a log is `address` that of the contract.
            contract: contract.or(event.or(log).and_then(|_| one("address"))),
            time: table.find(&["blocktime", "evtblocktime", "blocktimestamp", "timestamp"]),
            position: [
                table.find(&["blocknumber", "evtblocknumber"]),
                table.find(&["transactionindex", "evttxindex"]),
                log,
                hash,
            ],
            removed: one("removed"),
        }
    }

    fn has_amounts(&self) -> bool {
        self.support.is_some() && self.weights != [None; 2]
    }

    /// Infers the event for rows that name none, from the table's name and columns.
    fn usual_event(&self, table: &Table) -> Option<Event> {
        let named = table
            .list_key()
            .and_then(names::in_title)
            .or_else(|| names::in_title(table.file_stem()));
        match named {
            Some(Event::Vote(Act::Reduction)) if self.has_amounts() && self.voters != [None; 2] => {
                named
            }
            Some(Event::Vote(_) | Event::Unknown)
                if self.has_amounts() && self.voters[0].is_some() =>
            {
                named
            }
            _ if self.has_amounts() && self.voters[0].is_some() => Some(Event::Vote(Act::Cast)),
            _ if self.starts != [None; 2] && table.find(&["proposer"]).is_some() => {
                Some(Event::Created)
            }
            Some(Event::Ended(_) | Event::Extended) => named,
            Some(Event::Created) if self.starts != [None; 2] => named,
            _ => None,
        }
    }

    fn names_an_event(&self, table: &Table) -> Result<bool, Problems> {
        let (Some(column), mut is_named) = (self.event, false) else { return Ok(false) };
        table.for_each(|row| {
            is_named = is_named || names::exactly(row.text(column)) != Event::Unknown;
            Ok(())
        })?;
        Ok(is_named)
    }
}

/// Returns the first of these columns that has a value in the row, or else the first that exists.
fn filled(row: &Row, columns: &[Option<usize>]) -> Option<usize> {
    let mut existing = columns.iter().flatten().copied();
    existing.clone().find(|column| !row.text(*column).is_empty()).or_else(|| existing.next())
}

fn required(row: &Row, columns: &[Option<usize>], name: &str) -> Result<usize, Problems> {
    let missing = || {
        crate::invalid(
            &row.place(),
            &format!("the field `{name}`"),
            "none",
            "export all fields of the event",
        )
    };
    filled(row, columns).ok_or_else(missing)
}

pub(crate) fn read_events(
    table: &Table,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<bool, Problems> {
    let columns = Columns::find(table);
    let usual = columns.usual_event(table);
    if columns.ids == [None; 2] || usual.is_none() && !columns.names_an_event(table)? {
        return Ok(false);
    }

    let decimals = draft.token_decimals(mapping.decimals);
    let folder = origin_in_path(table.file);
    let mut unknown = BTreeMap::<String, bool>::new();
    let mut last = (String::new(), usual.unwrap_or(Event::Unknown));

    table.for_each(|row| {
        let name = row.text(columns.event);
        if name != last.0 {
            name.clone_into(&mut last.0);
            last.1 = usual.filter(|_| name.is_empty()).unwrap_or_else(|| names::exactly(name));
        }
        let event = last.1;
        if row.text(columns.removed).eq_ignore_ascii_case("true") {
            draft.n_superseded += usize::from(matches!(event, Event::Vote(_)));
            return Ok(());
        }

        match event {
            Event::Vote(act) => {
                let vote = read_vote(row, &columns, act, decimals, draft)?;
                let subject = subject(row, &columns, folder, draft)?;
                subject.votes.push(vote);
                if subject.module.is_none() {
                    subject.module = Module::read(row.text(columns.module), row.text(columns.data));
                }
            }
            Event::Created => read_creation(row, &columns, subject(row, &columns, folder, draft)?)?,
            Event::Extended => subject(row, &columns, folder, draft)?
                .extend_to(row.moment(filled(row, &columns.ends))?),
            Event::Ended(outcome) => subject(row, &columns, folder, draft)?.end(outcome),
            Event::Unknown => {
                let name = if name.is_empty() {
                    table.list_key().unwrap_or(table.file_stem())
                } else {
                    name
                };
                let is_on_proposal = !row.text(columns.ids[0]).is_empty();
                *unknown.entry(name.to_owned()).or_default() |= is_on_proposal;
                if is_on_proposal && !row.text(columns.support).is_empty() {
                    subject(row, &columns, folder, draft)?
                        .leave_out(format!("the event `{name}` is not known"));
                }
            }
        }
        Ok(())
    })?;

    report_unknown(table.file, &unknown, draft);
    let hint = "add it to the record's `rule.toml`, as in `quorum = { for_weight = 400_000 }`";
    draft.note(table.file, "Governor events do not state the quorum", hint);
    Ok(true)
}

/// Reads a path such as `10/0xcdf2…/VoteCast.csv`, in which indexers keep the events of each chain
/// and contract.
fn origin_in_path(file: &str) -> Origin<'_> {
    let mut folders = file.rsplit(['/', '\\']).skip(1);
    let Some(contract) = folders.next().filter(|name| name.len() == 42 && name.starts_with("0x"))
    else {
        return Origin::default();
    };
    let chain_id = folders.next().filter(|name| name.parse::<u64>().is_ok()).unwrap_or_default();
    Origin { chain_id, contract, ..Origin::default() }
}

fn subject<'d>(
    row: &Row,
    columns: &Columns,
    folder: Origin,
    draft: &'d mut Draft,
) -> Result<&'d mut Subject, Problems> {
    let id = row.name(required(row, &columns.ids, "proposalId")?, "a proposal")?;
    let cell_or = |column: Option<usize>, other| {
        Some(row.text(column)).filter(|text| !text.is_empty()).unwrap_or(other)
    };
    let origin = Origin {
        chain_id: cell_or(columns.chain_id, folder.chain_id),
        chain_name: row.text(columns.chain_name),
        contract: cell_or(columns.contract, folder.contract),
        global_id: "",
    };
    Ok(draft.ledger.subject(row, &draft.prefix, id, origin))
}

fn read_vote(
    row: &Row,
    columns: &Columns,
    act: Act,
    decimals: u32,
    draft: &mut Draft,
) -> Result<Vote, Problems> {
    let [voter, delegate] = columns.voters;
    let voter = required(
        row,
        &if act == Act::Reduction { [delegate, voter] } else { [voter, delegate] },
        "voter",
    )?;
    let support = required(row, &[columns.support], "support")?;
    let weight = required(row, &columns.weights, "weight")?;
    let no_weight = || row.error(weight, "a number of votes", "export the events again");

    Ok(Vote {
        voter: draft.voter(row.name(voter, "a voter")?),
        act,
        support: support_of(row, support)?,
        weight: row.amount(weight, decimals)?.ok_or_else(no_weight)?,
        params: Params::read(row.text(columns.params), decimals),
        time: row.moment(columns.time)?,
        position: Position::read(row, columns.position)?,
        row: draft.position_of(row),
    })
}

fn support_of(row: &Row, column: usize) -> Result<u8, Problems> {
    let text = row.code(column);
    let words = [("against", 0), ("false", 0), ("for", 1), ("true", 1), ("abstain", 2)];
    let by_word = || {
        words
            .into_iter()
            .find(|(word, _)| word.eq_ignore_ascii_case(text))
            .map(|(_, support)| support)
    };
    let hint = "other ways of counting need a mapping with `[ballots]`";
    let number = text.parse().ok();
    number
        .or_else(by_word)
        .ok_or_else(|| row.error(column, "0 (against), 1 (for) or 2 (abstain)", hint))
}

fn read_creation(row: &Row, columns: &Columns, subject: &mut Subject) -> Result<(), Problems> {
    let opens = row.moment(filled(row, &columns.starts))?;
    if subject.opens.zip(opens).is_some_and(|(earlier, opens)| earlier != opens) {
        let hint = "if the events are of two contracts, add a column `contract_address` to every file, or import them separately";
        return Err(crate::invalid(
            &row.place(),
            &format!("one `ProposalCreated` for `{}`", subject.id),
            "a second",
            hint,
        ));
    }

    subject.is_listed = true;
    update(&mut subject.opens, opens);
    subject.extend_to(row.moment(filled(row, &columns.ends))?);

    // The second version of Agora's Governor appends a module's data to the description.
    let appended =
        || row.text(columns.description).split_once("#proposalData=").map_or("", |(_, data)| data);
    let data =
        Some(row.text(columns.data)).filter(|data| !data.is_empty()).unwrap_or_else(appended);
    update(&mut subject.module, Module::read(row.text(columns.module), data));
    let names_module = ["approval", "optimistic"]
        .iter()
        .any(|name| name.eq_ignore_ascii_case(row.text(columns.proposal_type)));
    if names_module && subject.module.is_none() {
        subject.module = Module::read(row.text(columns.proposal_type), "");
    }

    let proposal_type = Some(row.code(columns.proposal_type)).filter(|number| !number.is_empty());
    update(&mut subject.kind, proposal_type.map(|number| format!("type_{number}")));
    Ok(())
}

/// Reports the unknown events that were skipped: as a warning if any concerns a proposal, and
/// otherwise as a note.
fn report_unknown(file: &str, unknown: &BTreeMap<String, bool>, draft: &mut Draft) {
    if unknown.is_empty() {
        return;
    }
    let named = unknown.keys().take(MAX_NAMED).map(String::as_str).collect::<Vec<_>>().join("`, `");
    let more = if unknown.len() > MAX_NAMED {
        format!(" and {} more", unknown.len() - MAX_NAMED)
    } else {
        String::new()
    };
    let message = format!("skipping events that are not known: `{named}`{more}");
    if unknown.values().any(|is_on_proposal| *is_on_proposal) {
        draft.warn(file, &message, "check that they change neither a tally nor an outcome");
    } else {
        draft.note(
            file,
            &message,
            "they name no `proposalId`; if they are votes, name their columns in a mapping",
        );
    }
}
