//! A voting record: proposals with their ballots, and the rule that was in force.

use crate::amount::Amount;
use crate::ballot::{Answer, Ballot, Choice};
use crate::method::Method;
use crate::rule::Rules;
use folkmoot_scenario_file::table::moment::Moment;
use serde::Serialize;

/// An organisation's past votes.
#[derive(Clone, Debug)]
pub struct Record {
    /// The record's name in messages.
    pub(crate) name: String,
    /// The proposals, in the order in which they opened.
    pub(crate) proposals: Vec<Proposal>,
    pub(crate) voters: Vec<String>,
    /// Everybody entitled to vote, with their weight, if there is a register.
    pub(crate) holders: Vec<(String, Amount)>,
    pub(crate) rules: Rules,
}

pub use folkmoot_scenario_file::table::outcomes::Outcome;

/// A proposal that was put to the vote, with its ballots. Whatever the source does not state is
/// `None` or empty.
#[derive(Clone, Debug, Default)]
pub(crate) struct Proposal {
    pub id: String,
    pub opens: Option<Moment>,
    pub closes: Option<Moment>,
    pub kind: String,
    pub options: Vec<String>,
    /// The quorum that the source states for this proposal, which a rule's `threshold` refers to.
    pub quorum: Option<Amount>,
    pub electorate: Option<Amount>,
    pub stated_yes: Option<Amount>,
    pub stated_no: Option<Amount>,
    pub outcome: Option<Outcome>,
    pub ballots: Vec<Ballot>,
    /// Whether the proposal chooses among options, rather than between yes and no.
    pub is_poll: bool,
    /// Whether any ballot on the proposal gives several options the same rank.
    pub has_equal_ranks: bool,
    /// How the source counts the proposal, if it is a poll.
    pub poll: PollTerms,
    /// The score that the source states for each option, by the poll's own method.
    pub stated_scores: Vec<Option<Amount>>,
    /// The numbers, from 1, of the options that the source says won.
    pub stated_winners: Vec<u32>,
    /// Whether the source says that no option won. Only an import knows that.
    pub states_no_winner: bool,
    /// Why the proposal cannot be counted, as in "the type `rank` is not known".
    pub unsupported: Option<String>,
    /// Where the ballots differ from the stated totals.
    pub discrepancies: Vec<Discrepancy>,
}

/// How a poll is counted, and what it awards.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct PollTerms {
    /// The counting method. Without one, rankings get a run-off and other ballots are added up.
    pub method: Option<Method>,
    /// The number of winners of an election; `None` means one.
    pub seats: Option<u32>,
    pub budget: Option<Amount>,
    /// What each option costs, if there is a budget.
    pub costs: Vec<Amount>,
    /// The score that an option needs to win. Without seats or a budget, all that have it win.
    pub min_score: Option<Amount>,
    /// The options that cannot be elected, even to a seat that would stay empty.
    pub withdrawn: Vec<u32>,
}

/// What the name of an anonymous ballot starts with. Such a name stands for one ballot, not for a
/// member.
pub(crate) const ANONYMOUS: &str = "anonymous ";

impl Proposal {
    pub(crate) fn is_decided(&self) -> bool {
        !matches!(self.outcome, Some(Outcome::Open | Outcome::Cancelled))
    }

    /// Returns whether the proposal's ballots add up to the totals that the source states.
    pub(crate) fn is_complete(&self) -> bool {
        self.discrepancies.is_empty()
    }

    pub(crate) fn n_invalid(&self) -> usize {
        self.ballots.iter().filter(|ballot| ballot.choice == Choice::Invalid).count()
    }

    /// Returns the labels of the given options, numbered from 1, joined by vertical bars. An option
    /// without a label appears as its number.
    pub(crate) fn labels(&self, options: &[u32]) -> String {
        let label = |option: &u32| {
            self.options.get(*option as usize - 1).cloned().unwrap_or_else(|| option.to_string())
        };
        options.iter().map(label).collect::<Vec<_>>().join(" | ")
    }

    pub(crate) fn weight_of(&self, answer: Answer) -> Amount {
        self.ballots.iter().map(|ballot| ballot.votes_for(answer)).sum()
    }
}

/// A total that the source states and the ballots do not add up to.
#[derive(Clone, Debug, Serialize)]
pub struct Discrepancy {
    /// The proposal's id.
    pub proposal: String,
    /// Which total: `yes`, `no`, `abstain`, `weight` (of all ballots), `ballots` (their number),
    /// the score of `option_1`, `option_2` and so on, or the ballots that name one, as in
    /// `option_1_voters`.
    pub total: String,
    /// What the source states; `None` for a decided proposal that has neither a total nor a
    /// readable ballot.
    pub stated: Option<Amount>,
    /// What the ballots add up to.
    pub found: Amount,
}

/// The numbers of proposals that an analysis leaves out.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct LeftOut {
    /// The proposals whose vote had not ended.
    pub open: usize,
    /// The proposals that were cancelled.
    pub cancelled: usize,
    /// The proposals whose ballots do not add up to the stated totals.
    pub incomplete: usize,
    /// The proposals that their source counts in a way that Folkmoot cannot.
    pub unsupported: usize,
    /// The proposals that a fit leaves out because a scenario's vote cannot state their rule: a
    /// rejection quorum, or a quorum of voters beside weights.
    pub unsimulated: usize,
}

impl Record {
    /// Returns the proposals that are neither open, cancelled nor unsupported, and counts the
    /// others by reason. Proposals whose ballots do not add up to the stated totals are kept only
    /// if `with_incomplete` is set.
    pub(crate) fn decided(&self, with_incomplete: bool) -> (Vec<&Proposal>, LeftOut) {
        let count = |outcome| {
            self.proposals.iter().filter(|proposal| proposal.outcome == Some(outcome)).count()
        };
        let decided = self.proposals.iter().filter(|proposal| proposal.is_decided());
        let (supported, unsupported): (Vec<_>, Vec<_>) =
            decided.partition(|proposal| proposal.unsupported.is_none());
        let (kept, incomplete): (Vec<_>, Vec<_>) =
            supported.into_iter().partition(|proposal| with_incomplete || proposal.is_complete());
        let open = count(Outcome::Open);
        let cancelled = count(Outcome::Cancelled);
        (
            kept,
            LeftOut {
                open,
                cancelled,
                incomplete: incomplete.len(),
                unsupported: unsupported.len(),
                unsimulated: 0,
            },
        )
    }

    /// Checks `rules` against this record. Fails if they name a kind of proposal, or rely on stated
    /// quorums, that the record lacks.
    pub(crate) fn check(&self, rules: &Rules) -> Result<(), folkmoot_engine::scenario::Problems> {
        let kinds = self.proposals.iter().map(|proposal| proposal.kind.as_str()).collect();
        rules.check(&kinds, self.proposals.iter().any(|proposal| proposal.quorum.is_some()))
    }

    /// Returns whether any ballot counts for something other than one vote.
    pub(crate) fn is_weighted(&self) -> bool {
        self.proposals
            .iter()
            .flat_map(|proposal| &proposal.ballots)
            .any(|ballot| ballot.votes() != Amount::ONE)
    }
}
