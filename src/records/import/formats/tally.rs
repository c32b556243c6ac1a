//! The votes and proposals of Tally's GraphQL API.

use super::ledger::{Act, Origin, Position, Subject, Vote};
use crate::amount::Amount;
use crate::import::draft::{Draft, update};
use crate::import::mapping::Mapping;
use crate::record::Outcome;
use crate::rule::Counts;
use crate::table::{Row, Table, parse_objects};
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::outcomes::OutcomeWord;

/// The types of vote, in the order of a Governor's `support`.
const TYPES: [&str; 3] = ["against", "for", "abstain"];

/// The types of Governor and of proposal that count for, against and abstain.
const PLAIN_TYPES: [&str; 10] = [
    "",
    "governoralpha",
    "governorbravo",
    "openzeppelingovernor",
    "aave",
    "nounsfork",
    "hub",
    "spoke",
    "standard",
    "basic",
];

fn support_of(kind: &str) -> Option<u8> {
    TYPES.iter().position(|known| known.eq_ignore_ascii_case(kind)).map(|support| support as u8)
}

/// Returns whether a type is that of a vote whose transaction has not been confirmed.
fn is_pending(kind: &str) -> bool {
    kind.split_at_checked("pending".len()).is_some_and(|(start, rest)| {
        start.eq_ignore_ascii_case("pending") && support_of(rest).is_some()
    })
}

/// The columns that say which proposal a row is about, and how that is counted.
struct Ids {
    global: Option<usize>,
    onchain: Option<usize>,
    chain: Option<usize>,
    governor: Option<usize>,
    types: [Option<usize>; 4],
}

impl Ids {
    /// Finds the columns that identify a row's proposal. `prefix` is the path from a row to its
    /// proposal, such as `proposal.`.
    fn find(table: &Table, prefix: &str) -> Ids {
        let own = |name: &str| table.find(&[&format!("{prefix}{name}")]);
        let any = |name: &str| own(name).or_else(|| table.find(&[name]));
        Ids {
            global: own("id").or_else(|| table.find(&["proposalid"])),
            onchain: own("onchainid"),
            chain: any("chainid").or_else(|| any("governor.chainid")),
            governor: ["governor.id", "governorid", "governor.slug", "governor.name"]
                .into_iter()
                .find_map(any),
            types: [any("governor.type"), own("type"), own("proposaltype"), own("votingmodule")],
        }
    }

    /// Returns the ledger's entry for a row's proposal, and marks it as unsupported if its type is
    /// unknown. Without an id column, the id is the file's name.
    fn subject<'d>(
        &self,
        table: &Table,
        row: &Row,
        draft: &'d mut Draft,
    ) -> Result<&'d mut Subject, Problems> {
        let id = self
            .onchain
            .filter(|column| !row.text(*column).is_empty())
            .or(self.global)
            .or(self.onchain);
        let id = id.map_or(Ok(table.file_stem()), |column| row.name(column, "a proposal"))?;

        let chain_id = row.text(self.chain);
        let contract = row.text(self.governor);
        let global_id = row.text(self.global);
        let subject = draft.ledger.subject(
            row,
            &draft.prefix,
            id,
            Origin { chain_id, contract, global_id, chain_name: "" },
        );

        let is_plain =
            |kind: &&str| PLAIN_TYPES.iter().any(|plain| plain.eq_ignore_ascii_case(kind));
        if let Some(kind) =
            self.types.iter().map(|column| row.text(*column)).find(|kind| !is_plain(kind))
        {
            subject.leave_out(format!("its type `{kind}` is not known"));
        }
        Ok(subject)
    }
}

pub(crate) fn read_votes(
    table: &Table,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<bool, Problems> {
    let [Some(kind), Some(amount), Some(voter)] =
        ["type", "amount", "voter.address"].map(|name| table.find(&[name]))
    else {
        return Ok(false);
    };

    let [time, block, own_id] =
        ["block.timestamp", "block.number", "id"].map(|name| table.find(&[name]));
    let ids = Ids::find(table, "proposal.");
    let decimals = draft.token_decimals(mapping.decimals);

    table.for_each(|row| {
        let support = support_of(row.text(kind));
        let kind = row.name(kind, "a type of vote")?;
        if is_pending(kind) {
            draft.n_superseded += 1;
            return Ok(());
        }

        let no_weight = || row.error(amount, "a number of votes", "export the votes again");
        let vote = Vote {
            voter: draft.voter(row.name(voter, "a voter")?),
            act: Act::Cast,
            position: Position::read(row, [block, None, None, own_id])?,
            time: row.moment(time)?,
            support: support.unwrap_or_default(),
            weight: row.amount(amount, decimals)?.ok_or_else(no_weight)?,
            params: None,
            row: draft.position_of(row),
        };

        let subject = ids.subject(table, row, draft)?;
        subject.votes.push(vote);
        if support.is_none() {
            subject.leave_out(format!("the type of vote `{kind}` is not known"));
        }
        Ok(())
    })?;
    Ok(true)
}

pub(crate) fn read_proposals(
    table: &Table,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<bool, Problems> {
    let [status, quorum, stats] = ["status", "quorum", "votestats"].map(|name| table.find(&[name]));
    let ids = Ids::find(table, "");
    let is_tally = stats.is_some() || ids.onchain.is_some() && status.is_some();
    if !is_tally || ids.global.or(ids.onchain).is_none() {
        return Ok(false);
    }

    let start = table.find(&["start.timestamp", "start.number", "start"]);
    let end = table.find(&["end.timestamp", "end.number", "end"]);
    let decimals = draft.token_decimals(mapping.decimals);
    let mut unknown_status = None;

    table.for_each(|row| {
        let counts_only_for = ["governoralpha", "governorbravo"]
            .contains(&row.text(ids.types[0]).to_lowercase().as_str());
        let counts = if counts_only_for { Counts::For } else { Counts::ForAndAbstain };
        if draft.threshold_counts.replace(counts).is_some_and(|earlier| earlier != counts) {
            let hint =
                "import each Governor separately, or check `threshold` in the record's `rule.toml`";
            draft.warn(
                table.file,
                "the Governors differ in whether abstentions count towards the quorum",
                hint,
            );
        }

        let subject = ids.subject(table, row, draft)?;
        subject.is_listed = true;
        match outcome_of(row.text(status), mapping) {
            Some(word) => update(&mut subject.outcome, word.stated()),
            None => unknown_status = Some(row.text(status).to_owned()),
        }
        update(&mut subject.opens, row.moment(start)?);
        subject.extend_to(row.moment(end)?);
        update(&mut subject.quorum, row.amount(quorum, decimals)?);
        read_totals(row.text(stats), decimals, subject);
        Ok(())
    })?;

    if let Some(status) = unknown_status {
        draft.warn(
            table.file,
            &format!("the status `{status}` is not known"),
            "list it under `[outcomes]` in a mapping",
        );
    }
    Ok(true)
}

fn outcome_of(status: &str, mapping: &Mapping) -> Option<OutcomeWord> {
    match status.to_lowercase().as_str() {
        // These follow a vote that has passed.
        "pendingexecution" | "callexecuted" | "crosschainexecuted" | "expired" => {
            Some(OutcomeWord::States(Outcome::Passed))
        }
        "submitted" | "extended" => Some(OutcomeWord::States(Outcome::Open)),
        "vetoed" => Some(OutcomeWord::States(Outcome::Cancelled)),
        other => mapping.outcomes.meaning(other),
    }
}

fn read_totals(stats: &str, decimals: u32, subject: &mut Subject) {
    let stats = parse_objects(stats);
    let stated = |kind: &str, key: &str, decimals| {
        let of_kind = stats
            .iter()
            .find(|stat| stat.get("type").is_some_and(|found| found.eq_ignore_ascii_case(kind)))?;
        Amount::parse(of_kind.get(key)?, decimals)
    };
    subject.stated = ["for", "against", "abstain"].map(|kind| stated(kind, "votesCount", decimals));
    // A Governor without abstentions has no row for them.
    let has_abstentions = stats
        .iter()
        .filter_map(|stat| stat.get("type"))
        .any(|kind| kind.eq_ignore_ascii_case("abstain"));
    let kinds = if has_abstentions { &TYPES[..] } else { &TYPES[..2] };
    subject.stated_ballots = kinds.iter().map(|kind| stated(kind, "votersCount", 0)).sum();
    if let Some(kind) = stats
        .iter()
        .filter_map(|stat| stat.get("type"))
        .find(|kind| support_of(kind).is_none() && !is_pending(kind))
    {
        subject.leave_out(format!("the type of vote `{kind}` is not known"));
    }
}
