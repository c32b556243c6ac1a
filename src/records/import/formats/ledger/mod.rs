//! Keeps what contracts have recorded until all files are read. Only then is it known which
//! contracts share an id, which events were downloaded twice, and how each proposal is counted.

mod abi;
mod ballots;
mod votes;

pub(crate) use abi::{Module, Params};
pub(crate) use votes::{Act, Position, Vote};

use crate::amount::Amount;
use crate::import::draft::{Draft, normalised, update};
use crate::import::mapping::Mapping;
use crate::import::summary::{Dropped, ImportSummary};
use crate::record::Outcome;
use crate::table::Row;
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::is_blank;
use folkmoot_scenario_file::table::moment::Moment;
use std::collections::{BTreeMap, BTreeSet};

/// The chain and contract within which a proposal's id is unique. A field that the row does not
/// give is empty.
#[derive(Clone, Copy, Default)]
pub(crate) struct Origin<'o> {
    pub chain_id: &'o str,
    pub chain_name: &'o str,
    pub contract: &'o str,
    /// An id that is unique among all contracts, such as Tally's.
    pub global_id: &'o str,
}

/// An on-chain proposal, collected from all rows with the same id and origin.
#[derive(Default)]
pub(crate) struct Subject {
    pub id: String,
    /// The chain's id and name, and the contract.
    origin: [String; 3],
    global_id: String,
    /// The file and row where the proposal was first seen.
    place: String,
    pub is_listed: bool,
    pub opens: Option<Moment>,
    closes: Option<Moment>,
    pub kind: Option<String>,
    pub outcome: Option<Outcome>,
    pub quorum: Option<Amount>,
    /// The stated totals of votes for, against and abstaining.
    pub stated: [Option<Amount>; 3],
    pub stated_ballots: Option<Amount>,
    pub module: Option<Module>,
    unsupported: Option<String>,
    pub votes: Vec<Vote>,
}

impl Subject {
    /// Records the proposal's outcome. A proposal that was queued has passed its vote, even if it
    /// was cancelled afterwards.
    pub(crate) fn end(&mut self, outcome: Outcome) {
        self.outcome = self.outcome.filter(|earlier| *earlier == Outcome::Passed).or(Some(outcome));
    }

    pub(crate) fn extend_to(&mut self, closes: Option<Moment>) {
        self.closes = self.closes.max(closes);
    }

    pub(crate) fn leave_out(&mut self, reason: String) {
        self.unsupported.get_or_insert(reason);
    }

    fn absorb(&mut self, mut other: Subject) {
        self.is_listed |= other.is_listed;
        update(&mut self.opens, other.opens);
        self.extend_to(other.closes);
        update(&mut self.kind, other.kind);
        other.outcome.into_iter().for_each(|outcome| self.end(outcome));
        update(&mut self.quorum, other.quorum);
        self.stated.iter_mut().zip(other.stated).for_each(|(stated, other)| update(stated, other));
        update(&mut self.stated_ballots, other.stated_ballots);
        update(&mut self.module, other.module);
        update(&mut self.unsupported, other.unsupported);
        self.votes.append(&mut other.votes);
    }
}

#[derive(Default)]
pub(crate) struct Ledger {
    subjects: Vec<Subject>,
    positions: BTreeMap<String, usize>,
    /// A buffer for the keys of `positions`.
    key: String,
}

impl Ledger {
    /// Returns the subject of a row, which is added if it is new. The mapping may put a prefix
    /// before its id.
    pub(crate) fn subject(
        &mut self,
        row: &Row,
        prefix: &str,
        id: &str,
        Origin { chain_id, chain_name, contract, global_id }: Origin,
    ) -> &mut Subject {
        self.key.clear();
        self.key.extend([
            prefix, id, "\n", chain_id, "\n", chain_name, "\n", contract, "\n", global_id,
        ]);

        let position = self.positions.get(&self.key).copied().unwrap_or_else(|| {
            // Tally writes `eip155:1` for a chain, and `eip155:1:0x…` for a contract on it.
            let (chain, contract) = contract.rsplit_once(':').unwrap_or((chain_id, contract));
            let origin = [chain.trim_start_matches("eip155:"), chain_name, contract]
                .map(|part| part.trim_matches(is_blank).to_lowercase());
            let id = prefix.to_owned() + &normalised(id);
            let global_id = global_id.to_owned();
            self.subjects.push(Subject {
                id,
                origin,
                global_id,
                place: row.place(),
                ..Subject::default()
            });
            self.positions.insert(self.key.clone(), self.subjects.len() - 1);
            self.subjects.len() - 1
        });
        &mut self.subjects[position]
    }
}

/// Moves the ledger into the draft, with one ballot for each voter.
pub(crate) fn finish(
    draft: &mut Draft,
    mapping: &Mapping,
    summary: &mut ImportSummary,
) -> Result<(), Problems> {
    let subjects = std::mem::take(&mut draft.ledger).subjects;
    let names = names(&subjects)?;
    if let Some((subject, name)) =
        subjects.iter().zip(&names).find(|(it, name)| it.id != **name && it.global_id.is_empty())
    {
        let message = format!("calling the proposal `{}` of this contract `{name}`", subject.id);
        draft.note(
            &subject.place,
            &message,
            "proposals of different contracts or chains are kept apart",
        );
    }

    let mut merged = Vec::<Subject>::new();
    let mut positions = BTreeMap::new();
    for (subject, name) in subjects.into_iter().zip(names) {
        match *positions.entry(name.clone()).or_insert(merged.len()) {
            at if at < merged.len() => merged[at].absorb(subject),
            _ => merged.push(Subject { id: name, ..subject }),
        }
    }

    let decimals = draft.token_decimals(mapping.decimals);
    for mut subject in merged {
        let n_repeated = votes::drop_repeated(&mut subject.votes, &subject.place, draft);
        if n_repeated > 0 {
            summary.drop(&subject.id, Dropped::Repeated, n_repeated);
        }
        describe(&subject, draft);
        ballots::cast(subject, decimals, draft);
    }
    draft.is_reading_raw_amounts = false;
    Ok(())
}

fn describe(subject: &Subject, draft: &mut Draft) {
    let listed = draft.proposal(&subject.id);
    listed.is_listed |= subject.is_listed;
    update(&mut listed.stated_ballots, subject.stated_ballots);
    update(&mut listed.stated_abstain, subject.stated[2]);
    let proposal = &mut listed.proposal;
    update(&mut proposal.opens, subject.opens);
    update(&mut proposal.closes, subject.closes);
    update(&mut proposal.outcome, subject.outcome);
    update(&mut proposal.quorum, subject.quorum);
    update(&mut proposal.stated_yes, subject.stated[0]);
    update(&mut proposal.stated_no, subject.stated[1]);
    if let Some(kind) = &subject.kind {
        proposal.kind.clone_from(kind);
    }
}

/// Returns each subject's id in the record: a global one if it has one, or else its own, after as
/// much of its origin as tells it from others.
fn names(subjects: &[Subject]) -> Result<Vec<String>, Problems> {
    let mut origins = BTreeMap::<&str, [BTreeSet<&str>; 3]>::new();
    for subject in subjects {
        let parts = origins.entry(&subject.id).or_default().iter_mut().zip(&subject.origin);
        parts
            .filter(|(_, part)| !part.is_empty())
            .for_each(|(seen, part)| seen.extend([part.as_str()]));
    }

    let local_name = |subject: &Subject| {
        let telling = origins[subject.id.as_str()]
            .iter()
            .zip(&subject.origin)
            .filter(|(seen, _)| seen.len() > 1);
        let parts: Vec<_> =
            telling.map(|(_, part)| part.as_str()).chain([subject.id.as_str()]).collect();
        (!parts.contains(&"")).then(|| parts.join(":"))
    };

    let mut global_ids = BTreeMap::<String, BTreeSet<&String>>::new();
    for subject in subjects.iter().filter(|subject| !subject.global_id.is_empty()) {
        global_ids
            .entry(local_name(subject).unwrap_or_default())
            .or_default()
            .insert(&subject.global_id);
    }

    let name = |subject: &Subject| {
        if !subject.global_id.is_empty() {
            return Some(subject.global_id.clone());
        }
        let local = local_name(subject)?;
        global_ids.get(&local).map_or(Some(local), |ids| {
            ids.first().filter(|_| ids.len() == 1).map(|id| (*id).clone())
        })
    };

    let ambiguous = |subject: &Subject| {
        let expected = format!(
            "the contract and chain of the proposal `{}`, an id that several of them use",
            subject.id
        );
        let hint = "add `contract_address` and `chain_id` (from Tally, `proposal { id }`) to this file, or import each contract separately";
        crate::invalid(&subject.place, &expected, "none", hint)
    };
    subjects.iter().map(|subject| name(subject).ok_or_else(|| ambiguous(subject))).collect()
}
