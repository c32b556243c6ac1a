//! What an import read, what it dropped, and what does not add up.

use crate::amount::Amount;
use crate::ballot::{Ballot, Choice};
use crate::polls;
use crate::record::{Discrepancy, Proposal, Record};
use folkmoot_base::format::count_of;
use folkmoot_engine::scenario::Problem;
use serde::Serialize;
use std::collections::BTreeMap;

/// The most reasons for leaving proposals out that each get a warning.
const MAX_REASONS: usize = 10;

/// Why a ballot was dropped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Dropped {
    WithoutProposal,
    Repeated,
    Replaced,
}

/// A result that the source states, and that its ballots do not give under the rule in force.
#[derive(Clone, Debug, Serialize)]
pub struct DifferingResult {
    /// The proposal's id.
    pub proposal: String,
    /// `outcome`, or the `winner` of a poll.
    pub result: &'static str,
    /// What the source states: `passed`, `failed`, or labels of options between `|`.
    pub stated: String,
    /// The outcome or the winners that the ballots give.
    pub found: String,
}

/// The result of `folkmoot import`.
#[derive(Clone, Debug, Default, Serialize)]
pub struct ImportSummary {
    /// The formats that were recognised.
    pub formats: Vec<&'static str>,
    /// Files that were read.
    pub files: usize,
    /// The files and subfolders that were found in a folder and not read.
    pub skipped_files: Vec<String>,
    /// Proposals in the record.
    pub proposals: usize,
    /// Proposals whose vote has ended and that were not cancelled.
    pub decided: usize,
    /// Proposals whose vote had not ended.
    pub open: usize,
    /// Proposals that were cancelled.
    pub cancelled: usize,
    /// Decided proposals that choose among options, rather than between yes and no.
    pub polls: usize,
    /// Decided proposals without any ballot.
    pub without_ballots: usize,
    /// Ballots in the files, the dropped ones included.
    pub ballots_read: usize,
    /// Ballots in the record.
    pub ballots: usize,
    /// Voters with a ballot in the files.
    pub voters: usize,
    /// Entries of the register of holders.
    pub holders: usize,
    /// Entries for members who did not vote.
    pub absent: usize,
    /// Ballots that were dropped because their proposal is not in the table of proposals.
    pub without_proposal: usize,
    /// Ballots that were dropped because they appear twice.
    pub repeated: usize,
    /// Ballots that were dropped because the voter voted again, or the source marks them as revoked
    /// or pending.
    pub replaced: usize,
    /// Ballots in the record that weigh nothing.
    pub zero_weight: usize,
    /// Ballots in the record whose choice is encrypted or empty.
    pub without_choice: usize,
    /// Decided proposals whose ballots do not add up to a stated total.
    pub incomplete: usize,
    /// Incomplete proposals that have no ballots at all.
    pub ballots_missing: usize,
    /// Each total that the ballots do not add up to.
    pub discrepancies: Vec<Discrepancy>,
    /// The share of the stated yes and no votes for which there are no ballots; `None` if none are
    /// stated.
    pub weight_missing: Option<f64>,
    /// The rule in force, in words.
    pub rule: String,
    /// Whether the rule in force is assumed, because no mapping gave one.
    pub is_rule_assumed: bool,
    /// Whether the rule in force is the one that the user wrote into the record before this import.
    pub is_rule_kept: bool,
    /// Proposals that are left out, and are not among the decided, because their source counts them
    /// in a way that Folkmoot cannot.
    pub unsupported: usize,
    /// Ballots in the record that count for no option: spoilt ones, and abstentions in a poll.
    pub invalid: usize,
    /// Each stated outcome or winner of a complete proposal that the ballots do not give.
    pub differing_results: Vec<DifferingResult>,
    /// The number of warnings: about what was not understood, or does not agree with the source.
    pub warnings: usize,
    /// Whether a poll has single choices, which a mapping could turn into yes and no.
    #[serde(skip)]
    pub may_have_answers: bool,
    /// The number of dropped ballots, by proposal and reason.
    #[serde(skip)]
    pub(crate) dropped: BTreeMap<(String, Dropped), usize>,
}

impl ImportSummary {
    pub(crate) fn drop(&mut self, proposal: &str, reason: Dropped, n_ballots: usize) {
        *self.dropped.entry((proposal.to_owned(), reason)).or_default() += n_ballots;
        *match reason {
            Dropped::WithoutProposal => &mut self.without_proposal,
            Dropped::Repeated => &mut self.repeated,
            Dropped::Replaced => &mut self.replaced,
        } += n_ballots;
    }

    /// Returns a warning for each reason to leave proposals out, and one if any stated result
    /// differs.
    pub(crate) fn warnings_about(&self, record: &Record) -> Vec<Problem> {
        let mut reasons = BTreeMap::<&str, Vec<&str>>::new();
        for proposal in record.proposals.iter().filter(|proposal| proposal.is_decided()) {
            proposal
                .unsupported
                .iter()
                .for_each(|reason| reasons.entry(reason).or_default().push(&proposal.id));
        }
        let left_out = reasons
            .into_iter()
            .take(MAX_REASONS)
            .map(|(reason, ids)| format!("leaving out {}: {reason}", named(&ids)));

        let totals = self
            .discrepancies
            .iter()
            .filter(|total| total.stated.is_some())
            .map(|total| total.proposal.as_str());
        let mut differing: Vec<_> = totals
            .chain(self.differing_results.iter().map(|result| result.proposal.as_str()))
            .collect();
        differing.dedup();
        let differing = (!differing.is_empty())
            .then(|| format!("the count differs from the stated result of {}", named(&differing)));

        let warning = |message| {
            Problem::of_file(&record.name, message)
                .hint("the record's problems.csv lists each")
                .warning()
        };
        left_out.chain(differing).map(warning).chain(warn_of_cut_ballots(record)).collect()
    }

    /// Adds the counts that follow from the finished record.
    pub(crate) fn describe(&mut self, record: &Record) {
        let (decided, left_out) = record.decided(true);
        let ballots = || record.proposals.iter().flat_map(|proposal| &proposal.ballots);

        (self.proposals, self.decided) = (record.proposals.len(), decided.len());
        (self.open, self.cancelled) = (left_out.open, left_out.cancelled);
        self.polls = decided.iter().filter(|proposal| proposal.is_poll).count();
        self.may_have_answers = decided.iter().any(|proposal| has_single_choices(proposal));
        self.without_ballots =
            decided.iter().filter(|proposal| proposal.ballots.is_empty()).count();

        (self.ballots, self.holders) = (ballots().count(), record.holders.len());
        self.ballots_read = self.ballots + self.without_proposal + self.repeated + self.replaced;
        self.zero_weight = ballots().filter(|ballot| ballot.weight == Some(Amount::ZERO)).count();
        let countable = record.proposals.iter().filter(|proposal| proposal.unsupported.is_none());
        self.without_choice = countable
            .flat_map(|proposal| &proposal.ballots)
            .filter(|ballot| ballot.choice == Choice::Unknown)
            .count();
        (self.unsupported, self.invalid) =
            (left_out.unsupported, record.proposals.iter().map(Proposal::n_invalid).sum());

        let incomplete = || decided.iter().filter(|proposal| !proposal.is_complete());
        self.incomplete = incomplete().count();
        self.ballots_missing = incomplete().filter(|proposal| proposal.ballots.is_empty()).count();
        self.discrepancies =
            incomplete().flat_map(|proposal| proposal.discrepancies.clone()).collect();

        let stated: Amount = decided
            .iter()
            .flat_map(|proposal| [proposal.stated_yes, proposal.stated_no])
            .flatten()
            .sum();
        let of_answers =
            self.discrepancies.iter().filter(|found| ["yes", "no"].contains(&found.total.as_str()));
        let missing: Amount = of_answers
            .map(|total| Amount(total.stated.unwrap_or_default().0.saturating_sub(total.found.0)))
            .sum();
        self.weight_missing = (stated > Amount::ZERO).then(|| missing.votes() / stated.votes());

        self.rule = polls::describe_rule(&record.rules, record);
    }
}

/// Warns if the rule in force counts ballots only up to their equal ranks.
fn warn_of_cut_ballots(record: &Record) -> Option<Problem> {
    let mut ids = Vec::new();
    let mut n_ballots = 0;
    for proposal in record.proposals.iter().filter(|proposal| proposal.has_equal_ranks) {
        let terms = polls::terms_under(proposal, record.rules.of_kind(&proposal.kind).0);
        let n_cut = polls::n_cut_ballots(proposal, &terms);
        if n_cut > 0 {
            ids.push(proposal.id.as_str());
            n_ballots += n_cut;
        }
    }
    if ids.is_empty() {
        return None;
    }

    let message = format!(
        "the rule in force counts {} of {} only up to a rank that is given to several options",
        count_of(n_ballots, "ballot"),
        named(&ids)
    );
    let hint = "the record keeps equal ranks: `method = \"copeland\"` or `\"borda\"` in a file of rules counts them";
    Some(Problem::of_file(&record.name, message).hint(hint).warning())
}

fn has_single_choices(proposal: &Proposal) -> bool {
    let is_single = |ballot: &Ballot| match &ballot.choice {
        Choice::Approved(options) => options.len() == 1,
        other => matches!(other, Choice::Unknown | Choice::Invalid),
    };
    let is_of_several = ["approval", "ranked-choice", "copeland", "weighted", "quadratic"]
        .contains(&proposal.kind.as_str());
    proposal.is_poll && !is_of_several && proposal.ballots.iter().all(is_single)
}

/// Lists the first three proposal ids for a message, and counts the rest.
pub(crate) fn named(ids: &[&str]) -> String {
    let (first, others) = ids.split_at(ids.len().min(3));
    let more =
        if others.is_empty() { String::new() } else { format!(" and {} more", others.len()) };
    format!("`{}`{more}", first.join("`, `"))
}
