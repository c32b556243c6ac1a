//! Counts a proposal that chooses among options.

mod budget;
mod meek;
mod scores;
mod ties;
mod words;

pub use ties::Tie;
pub(crate) use words::{describe_rule, describe_rule_briefly};

use crate::amount::Amount;
use crate::ballot::{Ballot, Choice};
use crate::invalid;
use crate::method::Method;
use crate::record::{PollTerms, Proposal};
use crate::rule::{Keys, Ranked, Rules};
use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::Problems;
use scores::Ballots;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use ties::Lots;

/// The result of a poll. Options are numbered from 1.
#[derive(Clone)]
pub(crate) struct PollResult {
    /// Each option with its score, the highest first.
    pub scores: Vec<(u32, Amount)>,
    /// The options that are elected or funded; otherwise those that share the highest score, if it
    /// is above zero.
    pub winners: Vec<u32>,
    pub ties: Vec<Tie>,
}

impl PollResult {
    /// Returns whether the counted winners agree with the `stated` ones. The source may have broken
    /// a tie in its own way.
    pub(crate) fn agrees_with(&self, stated: &[u32], terms: &PollTerms) -> bool {
        let n_certain = if terms.budget.is_some() {
            self.winners.len()
        } else {
            terms.seats.unwrap_or(1) as usize
        };
        let is_tied = |option: &u32| self.ties.iter().any(|tie| tie.options.contains(option));
        let differs_by_lot = stated.len() == self.winners.len()
            && self.winners.iter().all(|option| stated.contains(option) || is_tied(option));
        stated.len() >= n_certain.min(self.winners.len())
            && stated
                .iter()
                .all(|option| self.winners.contains(option) || differs_by_lot && is_tied(option))
    }
}

impl Method {
    /// Returns whether this method can count a poll, which may need rankings, split ballots or a
    /// budget.
    pub(crate) fn fits(self, proposal: &Proposal) -> bool {
        match self {
            Method::Sum => true,
            Method::Quadratic => {
                proposal.ballots.iter().any(|ballot| matches!(ballot.choice, Choice::Split(_)))
            }
            _ if self.counts_ranks() => is_ranked(proposal),
            _ => proposal.poll.budget.is_some(),
        }
    }

    /// Returns whether this method needs one option at each rank, and so ends a ballot before its
    /// first shared rank.
    fn cuts_equal_ranks(self) -> bool {
        matches!(
            self,
            Method::Sum | Method::Quadratic | Method::RunOff | Method::Stv | Method::Meek
        )
    }

    fn counts_ranks(self) -> bool {
        matches!(
            self,
            Method::RunOff
                | Method::Copeland
                | Method::CopelandWithTies
                | Method::Borda
                | Method::Stv
                | Method::Meek
        )
    }
}

fn is_ranked(proposal: &Proposal) -> bool {
    proposal.poll.method.is_some_and(Method::counts_ranks)
        || proposal.has_equal_ranks
        || proposal.ballots.iter().any(|ballot| matches!(ballot.choice, Choice::Ranked(_)))
}

/// Returns the method by which the source counts a poll. Where it states none, Snapshot's names of
/// kinds and the ballots decide.
pub(crate) fn own_method(proposal: &Proposal) -> Method {
    proposal.poll.method.unwrap_or_else(|| match proposal.kind.as_str() {
        _ if proposal.poll.budget.is_some() => Method::Greedy,
        "quadratic" if Method::Quadratic.fits(proposal) => Method::Quadratic,
        "copeland" if is_ranked(proposal) => Method::Copeland,
        _ if is_ranked(proposal) && proposal.poll.seats.is_some_and(|seats| seats > 1) => {
            Method::Stv
        }
        _ if is_ranked(proposal) => Method::RunOff,
        _ => Method::Sum,
    })
}

/// Refuses a `method`, `seats` or `budget` that bears on none of the proposals.
pub(crate) fn check_rules(rules: &Rules, proposals: &[Proposal]) -> Result<(), Problems> {
    let polls = || proposals.iter().filter(|proposal| proposal.is_poll);
    for keys in rules.all() {
        let needs = [
            keys.method.map(|method| ("method", method)),
            keys.seats.map(|_| ("seats", Method::Sum)),
            keys.budget.map(|_| ("budget", Method::Greedy)),
        ];
        if let Some((key, method)) =
            needs.into_iter().flatten().find(|(_, method)| !polls().any(|poll| method.fits(poll)))
        {
            let expected = format!("{} in the record, for `{key}`", method.description().0);
            return Err(invalid(
                &rules.name,
                &expected,
                "none",
                &format!("remove `{key}`, or choose another"),
            ));
        }
    }
    Ok(())
}

/// Returns a poll's terms with what a rule changes in them.
pub(crate) fn terms_under(proposal: &Proposal, rule: &Keys) -> PollTerms {
    let for_rankings = rule.ranked.filter(|_| is_ranked(proposal)).map(|ranked| match ranked {
        Ranked::RunOff => Method::RunOff,
        Ranked::FirstPreference => Method::Sum,
    });
    PollTerms {
        method: rule
            .method
            .filter(|method| method.fits(proposal))
            .or(for_rankings)
            .or(proposal.poll.method),
        seats: rule.seats.map(u32::from).or(proposal.poll.seats),
        budget: proposal.poll.budget.map(|own| rule.budget.map_or(own, Amount::from)),
        ..proposal.poll.clone()
    }
}

/// Returns the number of ballots that a count under these terms cuts short at a shared rank.
pub(crate) fn n_cut_ballots(proposal: &Proposal, terms: &PollTerms) -> usize {
    if !proposal.has_equal_ranks {
        return 0;
    }
    let method = terms.method.unwrap_or_else(|| own_method(proposal));
    if !method.cuts_equal_ranks() {
        return 0;
    }

    let is_cut = |ballot: &&Ballot| match &ballot.choice {
        // A sum reads only the first rank of any ballot.
        Choice::EqualRanks(ranks) => method != Method::Sum || ranks[0].len() > 1,
        _ => false,
    };
    proposal.ballots.iter().filter(is_cut).count()
}

impl PollTerms {
    /// Returns whether several options can win without a tie.
    pub(crate) fn has_several_winners(&self) -> bool {
        self.budget.is_some()
            || self.min_score.is_some()
            || self.seats.is_some_and(|seats| seats > 1)
    }
}

/// Counts a poll, with each weight as `adjust` makes it.
///
/// # Errors
/// Says why the terms cannot be applied.
pub(crate) fn count(
    proposal: &Proposal,
    terms: &PollTerms,
    adjust: &dyn Fn(Amount) -> Amount,
) -> Result<PollResult, String> {
    let method = terms.method.unwrap_or_else(|| own_method(proposal));
    let seats = terms.seats.unwrap_or(1).max(1) as usize;
    let ballots = Ballots::new(proposal, method, adjust);

    let mut elected = None;
    let mut lots = Lots::default();
    let totals = match method {
        Method::RunOff | Method::Stv | Method::Meek if terms.budget.is_some() => {
            return Err("an election cannot share out a budget".to_owned());
        }
        Method::RunOff if seats > 1 => {
            return Err(format!("a run-off fills one seat, not {seats}"));
        }
        Method::RunOff => ballots.run_off(&mut lots),
        Method::Quadratic => ballots.quadratic(),
        Method::Copeland | Method::CopelandWithTies => ballots.copeland(method == Method::Copeland),
        Method::Borda => ballots.borda(false),
        Method::Sum => ballots.sum(),
        Method::Greedy
        | Method::GreedyNoSkip
        | Method::EqualShares
        | Method::EqualSharesAdd1
        | Method::EqualSharesComparison
        | Method::EqualSharesAdd1Comparison => {
            if is_ranked(proposal) {
                ballots.borda(true)
            } else {
                ballots.sum()
            }
        }
        Method::Meek => {
            let (totals, winners) =
                meek::count(ballots.lists(), ballots.options.len(), seats, &mut lots);
            elected = Some(winners.into_iter().map(|at| ballots.options[at]).collect());
            totals
        }
        Method::Stv => {
            let (totals, winners) = ballots.stv(seats, &mut lots);
            elected = Some(winners);
            totals
        }
    };

    let mut scores: Vec<_> = ballots.options.iter().copied().zip(totals).collect();
    // A tie decides what else fits a budget, so it is broken as the source broke it.
    let funded: BTreeSet<_> =
        proposal.stated_winners.iter().filter(|_| terms.budget.is_some()).collect();
    scores.stable_sort_by_key(|(option, score)| (Reverse(*score), !funded.contains(option)));

    let eligible = &scores
        [..scores.partition_point(|(_, score)| *score >= terms.min_score.unwrap_or_default())];
    let n_places = terms.seats.map_or(eligible.len(), |_| seats.min(eligible.len()));
    let (winners, mut ties) = match (elected, terms.budget) {
        (Some(elected), _) => (elected, Vec::new()),
        (None, Some(_)) => {
            let (winners, mut ties) =
                budget::share_out(&ballots, &eligible[..n_places], terms, method, &funded)?;
            ties.extend(Tie::for_last_place(eligible, n_places));
            (winners, ties)
        }
        (None, None) => {
            let seats = if terms.min_score.is_some() { n_places.max(1) } else { seats };
            let tie =
                Tie::for_last_place(eligible, seats).map(|tie| Tie { is_broken: false, ..tie });
            (best(eligible, seats), Vec::from_iter(tie))
        }
    };

    ties.extend(lots.into_ties(&ballots.options, &winners));
    Ok(PollResult { scores, winners, ties })
}

/// Returns the options with the highest scores above zero: as many as there are seats, and those
/// that tie with the last.
fn best(scores: &[(u32, Amount)], seats: usize) -> Vec<u32> {
    let least = scores.get(seats - 1).map_or(Amount::ZERO, |(_, score)| *score);
    scores
        .iter()
        .take_while(|(_, score)| *score >= least && *score > Amount::ZERO)
        .map(|(option, _)| *option)
        .collect()
}
