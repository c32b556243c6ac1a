//! Counts a proposal that chooses among options.

use crate::amount::Amount;
use crate::ballot::Choice;
use crate::count::Terms;
use crate::record::Proposal;
use crate::rule::Ranked;
use folkmoot_base::math;
use folkmoot_base::rules::tally::snapshot::{add_up, last_round};
use std::collections::BTreeSet;

/// The kind of poll in which Snapshot adds square roots.
const QUADRATIC: &str = "quadratic";

/// Returns each option that a ballot names with its score, the highest first. A ranked poll has the scores of its last round.
pub fn scores(proposal: &Proposal, terms: &Terms) -> Vec<(u32, Amount)> {
    let options = Vec::from_iter(BTreeSet::from_iter(proposal.ballots.iter().flat_map(|ballot| ballot.choice.options())));
    let position = |option: &u32| options.partition_point(|other| other < option);
    let is_run_off = terms.rule.ranked.unwrap_or_default() == Ranked::RunOff
        && proposal.ballots.iter().any(|ballot| matches!(ballot.choice, Choice::Ranked(_)));
    let (mut listed, mut split) = (Vec::<(Vec<usize>, u128)>::new(), vec![0.0; options.len()]);
    let mut split_weight = 0.0;
    for ballot in &proposal.ballots {
        let weight = terms.adjust(ballot.votes());
        match &ballot.choice {
            Choice::Ranked(ranking) if !is_run_off => listed.push((vec![position(&ranking[0]) + 1], weight.0)),
            Choice::Ranked(named) | Choice::Approved(named) => {
                listed.push((named.iter().map(|option| position(option) + 1).collect(), weight.0));
            }
            Choice::Split(shares) => {
                let total: f64 = shares.iter().map(|(_, share)| share).sum();
                for (option, share) in shares.iter().filter(|_| total > 0.0) {
                    let part = weight.votes() * share / total;
                    split[position(option)] += if proposal.kind == QUADRATIC { math::sqrt(part) } else { part };
                    split_weight += part;
                }
            }
            Choice::Points(points) => points.iter().for_each(|(option, n)| split[position(option)] += weight.votes() * n),
            Choice::Answer(_) | Choice::Unknown | Choice::Invalid => {}
        }
    }
    if proposal.kind == QUADRATIC {
        let squares: f64 = split.iter().map(|roots| roots * roots).sum();
        split.iter_mut().filter(|_| squares > 0.0).for_each(|roots| *roots = *roots * *roots / squares * split_weight);
    }
    let (ballots, mut votes) = (listed.iter().map(|(options, weight)| (&options[..], *weight)), vec![0; options.len()]);
    if is_run_off {
        last_round(ballots, &mut vec![false; options.len()], &mut votes)
    } else {
        add_up(ballots, &mut votes)
    }
    let totals = votes.into_iter().zip(split).map(|(whole, parts)| [Amount(whole), Amount::from_votes(parts)].into_iter().sum());
    let mut scores: Vec<(u32, Amount)> = options.iter().copied().zip(totals).collect();
    scores.sort_by_key(|(_, score)| std::cmp::Reverse(*score));
    scores
}

/// Returns the options that share the highest score, if that is above zero.
pub fn leaders(scores: &[(u32, Amount)]) -> Vec<u32> {
    scores.iter().take_while(|(_, score)| *score == scores[0].1 && *score > Amount::ZERO).map(|(option, _)| *option).collect()
}
