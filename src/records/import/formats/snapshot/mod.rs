//! Snapshot: the CSV report of a proposal, and the votes and proposals of its GraphQL API, as JSON
//! or as a table.
//!
//! A poll's `type` gives the method of its count:
//!
//! - **`basic`, `single-choice`, `approval`, `weighted`:** `sum`
//! - **`quadratic`:** `quadratic`
//! - **`ranked-choice`:** `run_off`
//! - **`copeland`:** `copeland`
//!
//! # Source
//! snapshot-labs/snapshot-sidekick @588baffd, its reports and their test fixtures.

mod marks;
mod terms;

pub(crate) use marks::SnapshotMark;
pub(crate) use terms::{Stated, settle};

use super::Origin;
use crate::amount::Amount;
use crate::import::draft::{Cast, Draft, Mark, ProposalDraft, update};
use crate::import::mapping::Mapping;
use crate::invalid;
use crate::record::Outcome;
use crate::table::{Row, Table, parse_list};
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::outcomes::OutcomeWord;
use std::collections::BTreeMap;

const SPACE_COLUMNS: [&str; 3] = ["space.id", "spaceid", "space"];

const SAME_ID_HINT: &str = "import each space on its own, or give the proposals different ids";

pub(crate) fn read_votes(
    table: &Table,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<bool, Problems> {
    let cells: Vec<usize> =
        (1..).map_while(|option| table.column(&format!("choice.{option}"))).collect();
    let choice = table.find(&["choice"]);
    let (Some(voter), Some(weight)) =
        (table.find(&["voter", "address"]), table.find(&["vp", "votingpower"]))
    else {
        return Ok(false);
    };
    if choice.is_none() && cells.is_empty() {
        return Ok(false);
    }

    let proposal = table.find(&["proposal.id", "proposalid", "proposal"]);
    let time = table.find(&["created", "timestamp"]);
    let named = id_in_file_name(table.file_stem());
    // A query for votes may ask for the fields of their proposal too.
    let mut nested = ProposalColumns::find(table, "proposal.");
    nested.space = nested.space.or(table.find(&SPACE_COLUMNS));
    let describes_proposal = nested.space.or(nested.kind).or(nested.choices).is_some();
    let mut spaces: BTreeMap<String, String> = BTreeMap::new();

    table.for_each(|row| {
        let mark = match choice {
            Some(column) => marks::mark_of(row.code(column)),
            None => Mark::Snapshot(SnapshotMark::Cells(
                cells.iter().map(|column| row.code(*column).to_owned()).collect(),
            )),
        };
        let proposal = proposal.map_or(Ok(named), |column| row.name(column, "a proposal"))?;
        if describes_proposal
            && spaces.get(proposal).is_none_or(|space| space != row.text(nested.space))
        {
            spaces.insert(proposal.to_owned(), row.text(nested.space).to_owned());
            nested.read(row, mapping, draft.proposal(proposal))?;
        }
        let weight = row.amount(weight, mapping.decimals.unwrap_or(0))?;
        let time = row.moment(time)?;
        draft.add(row, Cast { proposal, voter: row.name(voter, "a voter")?, mark, weight, time });
        Ok(())
    })?;
    Ok(true)
}

/// Returns the id in `snapshot-votes-report-ID`, also after a browser has added ` (1)`; or else the
/// whole name.
fn id_in_file_name(stem: &str) -> &str {
    let is_id = |word: &&str| word.starts_with("0x") || word.len() > 40;
    let after_prefix =
        stem.strip_prefix("snapshot-votes-report-").and_then(|rest| rest.split(" (").next());
    stem.split(|c: char| !c.is_ascii_alphanumeric()).find(is_id).or(after_prefix).unwrap_or(stem)
}

pub(crate) fn read_proposals(
    table: &Table,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<bool, Problems> {
    let columns = ProposalColumns::find(table, "");
    let is_snapshot =
        columns.choices.is_some() || columns.kind.is_some() && columns.state.is_some();
    let Some(id) = table.find(&["proposalid", "id"]).filter(|_| is_snapshot) else {
        return Ok(false);
    };
    table.for_each(|row| columns.read(row, mapping, draft.listed(row.name(id, "a proposal")?)))?;
    Ok(true)
}

struct ProposalColumns {
    space: Option<usize>,
    kind: Option<usize>,
    state: Option<usize>,
    choices: Option<usize>,
    start: Option<usize>,
    end: Option<usize>,
    quorum: Option<usize>,
    quorum_type: Option<usize>,
    privacy: Option<usize>,
    scores: Option<usize>,
    scores_state: Option<usize>,
    scores_total: Option<usize>,
    votes: Option<usize>,
}

impl ProposalColumns {
    fn find(table: &Table, prefix: &str) -> ProposalColumns {
        let find = |name: &str| table.find(&[&format!("{prefix}{name}")]);
        ProposalColumns {
            space: SPACE_COLUMNS.into_iter().find_map(find),
            kind: find("type"),
            state: find("state"),
            choices: find("choices"),
            start: find("start"),
            end: find("end"),
            quorum: find("quorum"),
            quorum_type: find("quorumtype"),
            privacy: find("privacy"),
            scores: find("scores"),
            scores_state: find("scoresstate"),
            scores_total: find("scorestotal"),
            votes: find("votes"),
        }
    }

    /// Merges a row's data on a proposal with that of earlier rows. An export of the open vote
    /// never replaces an export of the ended vote.
    fn read(
        &self,
        row: &Row,
        mapping: &Mapping,
        listed: &mut ProposalDraft,
    ) -> Result<(), Problems> {
        let mut stated = match std::mem::take(&mut listed.origin) {
            Origin::Snapshot(stated) => stated,
            _ => Box::default(),
        };

        let outcome = mapping.outcomes.meaning(row.text(self.state)).and_then(OutcomeWord::stated);
        let is_open = outcome == Some(Outcome::Open);
        self.check_space(row, &listed.proposal.id, &mut stated)?;
        if !(is_open && stated.has_ended) {
            self.read_ballot_paper(row, listed, &stated)?;
            let proposal = &mut listed.proposal;
            let decimals = mapping.decimals.unwrap_or(0);
            if !row.text(self.state).is_empty() {
                (proposal.outcome, stated.has_ended) = (outcome, !is_open);
            }
            update(&mut proposal.opens, row.moment(self.start)?);
            update(&mut proposal.closes, row.moment(self.end)?);
            update(&mut proposal.quorum, row.amount(self.quorum, decimals)?);
            if self.quorum_type.is_some() {
                stated.quorum_type = Some(row.text(self.quorum_type).to_owned());
            }
            if !is_open {
                stated.has_provisional_scores = !self.read_result(row, decimals, listed)?;
            }
        }

        listed.origin = Origin::Snapshot(stated);
        Ok(())
    }

    fn check_space(&self, row: &Row, id: &str, stated: &mut Stated) -> Result<(), Problems> {
        let space = row.text(self.space);
        if stated.space.is_empty() {
            space.clone_into(&mut stated.space);
        } else if !space.is_empty() && !space.eq_ignore_ascii_case(&stated.space) {
            let found = format!("it in the spaces `{}` and `{space}`", stated.space);
            return Err(invalid(
                &row.place(),
                &format!("one proposal with the id `{id}`"),
                &found,
                SAME_ID_HINT,
            ));
        }
        Ok(())
    }

    /// Reads the type and the options, which cannot change once the vote has ended.
    fn read_ballot_paper(
        &self,
        row: &Row,
        listed: &mut ProposalDraft,
        stated: &Stated,
    ) -> Result<(), Problems> {
        let proposal = &mut listed.proposal;
        let kind = row.text(self.kind);
        let options = parse_list(row.text(self.choices));

        let has_other_kind = !kind.is_empty() && !proposal.kind.is_empty() && kind != proposal.kind;
        let has_other_options =
            !options.is_empty() && !proposal.options.is_empty() && options != proposal.options;
        if (has_other_kind || has_other_options) && (stated.has_ended || proposal.outcome.is_none())
        {
            let expected = format!("one proposal with the id `{}`", proposal.id);
            return Err(invalid(
                &row.place(),
                &expected,
                "a second with another type or other choices",
                SAME_ID_HINT,
            ));
        }

        if !kind.is_empty() {
            kind.clone_into(&mut proposal.kind);
        }
        if !options.is_empty() {
            proposal.options = options;
        }
        Ok(())
    }

    /// Reads the totals, and returns whether the scores are final. Those of a shielded vote are
    /// zero until its ballots are revealed.
    fn read_result(
        &self,
        row: &Row,
        decimals: u32,
        listed: &mut ProposalDraft,
    ) -> Result<bool, Problems> {
        update(
            &mut listed.stated_ballots,
            row.amount(self.votes.filter(|column| !row.text(*column).starts_with('[')), 0)?,
        );

        let scores: Vec<_> = parse_list(row.text(self.scores))
            .iter()
            .map(|score| Amount::parse(score, decimals))
            .collect();
        let is_shielded = !["", "none"].contains(&row.text(self.privacy));
        let is_zero = !scores.is_empty() && scores.iter().all(|score| *score == Some(Amount::ZERO));
        let is_final = match row.text(self.scores_state) {
            "" => !(is_shielded && is_zero),
            state => state == "final",
        };

        if is_final {
            update(&mut listed.stated_weight, row.amount(self.scores_total, decimals)?);
            if !scores.is_empty() {
                listed.proposal.stated_scores = scores;
            }
        }
        Ok(is_final)
    }
}
