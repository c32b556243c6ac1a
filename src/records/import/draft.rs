//! Collects proposals and ballots from the files, in any order. What a ballot means may depend on
//! its proposal, so that is decided when all files are read.

use super::source::Sources;
use crate::amount::Amount;
use crate::ballot::Answer;
use crate::record::{ANONYMOUS, Proposal};
use crate::rule::Keys;
use crate::table::{Row, Table};
use folkmoot_engine::scenario::Problem;
use folkmoot_scenario_file::table::moment::Moment;
use folkmoot_scenario_file::table::{folded, is_blank};
use std::collections::{BTreeMap, BTreeSet};

/// A contract's amounts are read with these decimals until all are known. That keeps every digit of
/// a token's smallest units, and six decimals of amounts that turn out to be votes.
pub(crate) const PROVISIONAL_DECIMALS: u32 = 12;

/// A ballot's choice as a file spells it, before it is interpreted.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Mark {
    /// A word, or options as a record writes them.
    Text(String),
    /// An option with its rank or score.
    Valued(String, Amount),
    /// A word that needs no mapping.
    Known(Known),
    /// A choice from Snapshot, whose meaning depends on the type of the vote.
    Snapshot(super::formats::SnapshotMark),
    /// A contract's amounts for yes, no and abstain.
    Divided(Box<[Amount; 3]>),
    /// The options of a ballot in several columns, the best first, each with its score or
    /// its rank.
    Grid(super::mapping::GridKind, Vec<(String, Amount)>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Known {
    Yes,
    No,
    Abstain,
    Absent,
    Unreadable,
    Invalid,
}

impl From<Answer> for Mark {
    fn from(answer: Answer) -> Mark {
        Mark::Known([Known::Yes, Known::No, Known::Abstain][answer as usize])
    }
}

/// A ballot as a reader found it in a file, to be added to the draft.
pub(crate) struct Cast<'c> {
    pub proposal: &'c str,
    pub voter: &'c str,
    pub mark: Mark,
    pub weight: Option<Amount>,
    pub time: Option<Moment>,
}

/// A ballot in the draft, whose voter and mark are indices into the draft's lists.
#[derive(Clone, Copy)]
pub(crate) struct Entry {
    pub voter: u32,
    pub mark: u32,
    pub weight: Option<Amount>,
    pub time: Option<Moment>,
    /// The number of the ballot's row among the rows of all [`Sources`].
    pub position: u32,
    /// A hash of the row's unread cells, which shows whether two rows are exact copies.
    pub other_cells: u32,
}

/// The meeting, contract or title that a proposal's first row gives.
pub(crate) struct Scope {
    pub heading: String,
    pub value: String,
    pub place: String,
}

/// A holder's first row in the register.
pub(crate) struct Holder {
    pub name: String,
    pub position: u32,
}

#[derive(Default)]
pub(crate) struct ProposalDraft {
    pub proposal: Proposal,
    pub entries: Vec<Entry>,
    /// Whether a table of proposals lists this proposal.
    pub is_listed: bool,
    /// The place of the proposal's first row in a home-made table of proposals.
    pub listed_at: Option<String>,
    pub scopes: Vec<Scope>,
    /// The labels or numbers of the winning options, as a table of proposals states them.
    pub winners: Vec<String>,
    /// The options that head the columns of its ballots.
    pub headings: Vec<String>,
    /// Whether the source names all members, those who stayed away too.
    pub has_roll: bool,
    /// Whether its amounts were read with [`PROVISIONAL_DECIMALS`].
    pub has_raw_amounts: bool,
    /// Whether a record's manifest says that the proposal is not a poll.
    pub is_decision: bool,
    /// Whether each option means yes, no or abstain, if the source shows that by more than its
    /// label.
    pub answers: Option<Vec<Answer>>,
    pub stated_abstain: Option<Amount>,
    pub stated_weight: Option<Amount>,
    pub stated_ballots: Option<Amount>,
    /// The format-specific data that is still needed when all files are read.
    pub origin: super::formats::Origin,
}

#[derive(Default)]
pub(crate) struct Draft {
    pub proposals: Vec<ProposalDraft>,
    proposal_positions: BTreeMap<String, usize>,
    /// The id that was asked for last, with its position: the rows of a proposal mostly follow each
    /// other.
    last_proposal: Option<(String, usize)>,
    /// What the mapping puts before the ids of the table that is being read.
    pub prefix: String,
    pub sources: Sources,
    pub size: super::size::Size,
    pub downloads: super::download::Downloads,
    pub voters: Vec<String>,
    #[expect(clippy::disallowed_types, reason = "it is only looked up, once for every ballot")]
    voter_positions: std::collections::HashMap<String, u32>,
    n_anonymous: usize,
    /// The distinct marks, each with the place where it was first seen.
    pub marks: Vec<(Mark, String)>,
    mark_positions: BTreeMap<Mark, u32>,
    pub holders: BTreeMap<String, Amount>,
    /// The rows of a register that have the label of a total, in case a voter has that name.
    pub total_holders: Vec<(Holder, Amount)>,
    /// Whether the tables are those of a stored record.
    pub is_stored: bool,
    pub roll: super::roll::Roll,
    /// Each holder's first row in the register, keyed by the [`folded`] name.
    pub holder_rows: BTreeMap<String, Holder>,
    /// The formats of the files.
    pub formats: BTreeSet<&'static str>,
    /// The ballots that a format's own quorum counts.
    pub threshold_counts: Option<crate::rule::Counts>,
    /// The rules that the exports state, by kind of decision.
    pub kinds: BTreeMap<String, Keys>,
    /// Whether the table being read has a contract's amounts, whose decimals the user has not
    /// given.
    pub is_reading_raw_amounts: bool,
    /// Ballots that the source marks as replaced or revoked.
    pub n_superseded: usize,
    /// Whether identical rows have been reported. Like the next two flags, this limits a note to
    /// its first example.
    pub has_noted_copies: bool,
    pub has_noted_lists: bool,
    pub has_noted_pause: bool,
    pub notes: Vec<Problem>,
    /// A suggested mapping for a table that was read as a register but seems to hold ballots.
    pub suggested_mapping: Option<String>,
    /// The events of contracts, until all files are read.
    pub ledger: super::formats::Ledger,
}

/// Returns a name on one line, and an address or hash in lower case.
pub(crate) fn normalised(name: &str) -> String {
    let is_hexadecimal = name.get(..2).is_some_and(|start| start.eq_ignore_ascii_case("0x"));
    if is_hexadecimal {
        name.to_ascii_lowercase()
    } else {
        name.split_whitespace().collect::<Vec<_>>().join(" ")
    }
}

impl Draft {
    /// Returns the proposal with this id, which is added if it is new.
    pub(crate) fn proposal(&mut self, id: &str) -> &mut ProposalDraft {
        let position = self.proposal_position(id);
        &mut self.proposals[position]
    }

    /// Returns the position of a proposal, which is added if it is new.
    pub(crate) fn proposal_position(&mut self, id: &str) -> usize {
        let position = match self.last_proposal.take() {
            Some((last, position)) if last == id => self.last_proposal.insert((last, position)).1,
            other => {
                let known =
                    self.proposal_positions.get(id).filter(|_| self.prefix.is_empty()).copied();
                let position = known.unwrap_or_else(|| self.find_proposal(id));
                let mut last = other.map(|(last, _)| last).unwrap_or_default();
                id.clone_into(&mut last);
                self.last_proposal.insert((last, position)).1
            }
        };
        self.proposals[position].has_raw_amounts |= self.is_reading_raw_amounts;
        position
    }

    /// Returns the key by which an id is compared. A stored record keeps apart the ids that differ
    /// only in invisible characters, since its ballots were counted so.
    fn key_of(&self, id: &str) -> String {
        let is_invisible = |letter: char| is_blank(letter) && !letter.is_whitespace();
        if self.is_stored && id.contains(is_invisible) { id.to_owned() } else { folded(id) }
    }

    fn find_proposal(&mut self, id: &str) -> usize {
        let mut id = normalised(id);
        id.insert_str(0, &self.prefix);
        *self.proposal_positions.entry(self.key_of(&id)).or_insert_with(|| {
            self.proposals.push(ProposalDraft {
                proposal: Proposal { id, ..Proposal::default() },
                ..ProposalDraft::default()
            });
            self.proposals.len() - 1
        })
    }

    /// Sets the prefix for the ids of the proposals that are read from now on.
    pub(crate) fn set_prefix(&mut self, prefix: String) {
        (self.prefix, self.last_proposal) = (prefix, None);
    }

    pub(crate) fn existing(&mut self, id: &str) -> Option<&mut ProposalDraft> {
        let key = self.key_of(&normalised(id));
        self.proposal_positions.get(&key).map(|position| &mut self.proposals[*position])
    }

    /// Returns a proposal like [`Draft::proposal`], and notes that a table of proposals has it.
    pub(crate) fn listed(&mut self, id: &str) -> &mut ProposalDraft {
        let draft = self.proposal(id);
        draft.is_listed = true;
        draft
    }

    /// Adds a ballot.
    pub(crate) fn add(&mut self, row: &Row, cast: Cast) {
        let position = self.position_of(row);
        self.add_from(position, &|| row.place(), cast);
    }

    /// Adds a ballot like [`Draft::add`], when only the place of its row in the current table is at
    /// hand.
    pub(crate) fn add_at(&mut self, place_prefix: &str, row_number: usize, cast: Cast) {
        let position = self.sources.position(row_number, &|| place_prefix.to_owned());
        self.add_from(position, &|| format!("{place_prefix}{row_number}"), cast);
    }

    fn add_from(
        &mut self,
        position: u32,
        place: &dyn Fn() -> String,
        Cast { proposal, voter, mark, weight, time }: Cast,
    ) {
        let entry = Entry {
            voter: self.voter(voter),
            mark: self.mark(mark, place),
            weight,
            time,
            position,
            other_cells: 0,
        };
        self.proposal(proposal).entries.push(entry);
    }

    pub(crate) fn position_of(&mut self, row: &Row) -> u32 {
        self.sources.position(row.number(), &|| row.place_prefix())
    }

    /// Returns the position of a voter, who is added if new. Names that differ only in case are the
    /// same voter.
    pub(crate) fn voter(&mut self, name: &str) -> u32 {
        let name = normalised(name);
        *self.voter_positions.entry(self.key_of(&name)).or_insert_with(|| {
            self.voters.push(name);
            self.voters.len() as u32 - 1
        })
    }

    /// Adds a voter who stands for one secret ballot.
    pub(crate) fn anonymous_voter(&mut self) -> u32 {
        self.sources.current().has_anonymous = true;
        self.n_anonymous += 1;
        self.voter(&format!("{ANONYMOUS}ballot {}", self.n_anonymous))
    }

    /// Returns the position of a mark, which is added with its place if it is new.
    pub(crate) fn mark(&mut self, mark: Mark, place: impl FnOnce() -> String) -> u32 {
        *self.mark_positions.entry(mark).or_insert_with_key(|mark| {
            self.marks.push((mark.clone(), place()));
            self.marks.len() as u32 - 1
        })
    }

    /// Adds a note once, however many files give rise to it.
    pub(crate) fn note(&mut self, file: &str, message: &str, hint: &str) {
        if !self.notes.iter().any(|note| note.message == message) {
            self.notes.push(Problem::of_file(file, message).hint(hint).note());
        }
    }

    /// Adds a warning once. Unlike a note, it says that something was not understood, and the
    /// summary counts it.
    pub(crate) fn warn(&mut self, file: &str, message: &str, hint: &str) {
        if !self.notes.iter().any(|note| note.message == message) {
            self.notes.push(Problem::of_file(file, message).hint(hint).warning());
        }
    }

    pub(crate) fn note_second_mention(&mut self, place: &str) {
        self.note(
            place,
            "passing over a candidate whom a ballot names twice",
            "only the higher rank counts",
        );
    }

    /// Returns the decimals in which to read a contract's amounts: the user's, or else provisional
    /// ones.
    pub(crate) fn token_decimals(&mut self, given: Option<u32>) -> u32 {
        self.is_reading_raw_amounts = given.is_none();
        given.unwrap_or(PROVISIONAL_DECIMALS)
    }

    /// Notes that a row or a column of sums is skipped.
    pub(crate) fn note_total(&mut self, table: &Table, label: &str) {
        let hint = "if it is a member or a proposal, give it another name";
        self.note(table.file, &note_on_total(label), hint);
    }

    /// Takes back the note on a total that has turned out to be a voter.
    pub(crate) fn forget_total(&mut self, label: &str) {
        self.notes.retain(|note| note.message != note_on_total(label));
    }
}

fn note_on_total(label: &str) -> String {
    format!("skipping `{label}` as a total")
}

/// Replaces a value if the new one is known.
pub(crate) fn update<T>(value: &mut Option<T>, new: Option<T>) {
    *value = new.or(value.take());
}
