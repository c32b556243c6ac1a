//! Adds up each voter's events, as the proposal's counting module does. A Governor never replaces a
//! ballot.

use super::Subject;
use super::abi::{Approval, Criterion, Module, Params, amount};
use super::votes::{Act, Vote};
use crate::amount::Amount;
use crate::ballot::{Answer, Choice};
use crate::import::draft::{Draft, Entry, Known, Mark};
use crate::method::Method;
use crate::record::Proposal;
use crate::rule::{Counts, Keys, OwnThreshold};
use std::collections::BTreeMap;

/// The `support` of a vote whose `params` divide it.
const FRACTIONAL: u8 = 255;

/// The smallest budget, in token units, that is read with 18 decimals; a smaller one is read
/// with 6. The events do not state the decimals of a budget's token.
const MIN_BUDGET_WITH_18_DECIMALS: u128 = 10_u128.pow(15);

/// The kind of a decision under the optimistic module.
const OPTIMISTIC: &str = "optimistic";

const TOO_LARGE: &str = "an amount of its voting module is too large";

/// A voter's choice and weight, or why the proposal cannot be counted.
type Sum = Result<(Mark, Amount), String>;

/// Adds the ballots of a subject, whose events are sorted by voter, to the draft. Those of a
/// proposal that is left out have no choice.
pub(crate) fn cast(subject: Subject, decimals: u32, draft: &mut Draft) {
    let Subject { id, place, module, unsupported, votes, .. } = subject;
    let terms = module.as_ref().and_then(|module| set_terms(module, decimals, &id, draft).err());
    let mut unsupported = unsupported.or(terms);

    let mut entries = Vec::new();
    for own in votes.chunk_by(|one, other| one.voter == other.voter) {
        let sum = match &module {
            Some(Module::Approval(approval)) => add_approvals(own, approval),
            _ => add_answers(own),
        };
        let (mark, weight) = sum.unwrap_or_else(|reason| {
            unsupported.get_or_insert(reason);
            (Mark::Known(Known::Unreadable), own[0].weight)
        });
        let time = own.iter().filter_map(Vote::moment).min();
        let mark = draft.mark(mark, || place.clone());
        entries.push(Entry {
            voter: own[0].voter,
            mark,
            weight: Some(weight),
            time,
            position: own[0].row,
            other_cells: 0,
        });
    }

    if unsupported.is_some() {
        let unreadable = draft.mark(Mark::Known(Known::Unreadable), || place.clone());
        entries.iter_mut().for_each(|entry| entry.mark = unreadable);
    } else {
        report_doubts(&votes, &place, draft);
    }

    let listed = draft.proposal(&id);
    listed.entries.append(&mut entries);
    listed.proposal.unsupported = unsupported;
}

fn report_doubts(votes: &[Vote], place: &str, draft: &mut Draft) {
    let total =
        |act| votes.iter().filter(|vote| vote.act == act).map(|vote| vote.weight).sum::<Amount>();
    if total(Act::Reduction) > total(Act::Override) {
        let hint = "import the events `OverrideVoteCast` too, under that name";
        draft.warn(place, "delegates lose more votes than holders override", hint);
    } else if total(Act::Reduction) == Amount::ZERO && total(Act::Override) > Amount::ZERO {
        let hint =
            "if a holder overrode a delegate who had voted, import the events `VoteReduced` too";
        draft.note(place, "a proposal has overrides, but no delegate's votes are reduced", hint);
    }
    let is_whole = |vote: &Vote| {
        vote.act == Act::Cast && !matches!(vote.params.as_deref(), Some(Params::Divided(_)))
    };
    if votes
        .array_windows()
        .any(|[one, next]| one.voter == next.voter && is_whole(one) && is_whole(next))
    {
        let hint = "if the events are of two contracts, add a column `contract_address`, or import them separately";
        draft.warn(
            place,
            "adding up several votes of one voter on a proposal, which few Governors allow",
            hint,
        );
    }
}

/// Gives a proposal the terms of its module, or returns why it cannot be counted.
fn set_terms(module: &Module, decimals: u32, id: &str, draft: &mut Draft) -> Result<(), String> {
    let proposal = &mut draft.proposal(id).proposal;
    match module {
        Module::Approval(approval) => set_approval(approval, decimals, proposal).ok_or(TOO_LARGE.to_owned()),
        Module::Optimistic(Some(threshold)) => {
            // The module rejects at its threshold, and a record's rule above it.
            proposal.quorum = Some(amount(threshold - 1, decimals).ok_or(TOO_LARGE)?);
            OPTIMISTIC.clone_into(&mut proposal.kind);
            let threshold = Some(OwnThreshold { counts: Counts::Against, times: None });
            draft.kinds.insert(OPTIMISTIC.to_owned(), Keys { optimistic: Some(true), threshold, ..Keys::default() });
            Ok(())
        }
        Module::Optimistic(None) => {
            Err("its optimistic module rejects it at a share of the supply, which the events do not state".to_owned())
        }
        Module::Unknown(address) if address.is_empty() => Err("the data of its voting module are not understood".to_owned()),
        Module::Unknown(address) => Err(format!("its voting module `{address}` is not known")),
    }
}

fn set_approval(approval: &Approval, decimals: u32, proposal: &mut Proposal) -> Option<()> {
    (proposal.is_poll, proposal.options) = (true, approval.labels.clone());
    let poll = &mut proposal.poll;
    poll.method = Some(Method::Sum);
    match approval.criterion {
        Criterion::TopChoices(seats) => poll.seats = Some(seats),
        Criterion::Threshold(votes) => poll.min_score = Some(amount(votes, decimals)?),
    }
    if approval.budget > 0 && approval.costs.iter().any(|cost| *cost > 0) {
        let money = |units: u128| {
            amount(units, if approval.budget < MIN_BUDGET_WITH_18_DECIMALS { 6 } else { 18 })
        };
        poll.costs = approval.costs.iter().copied().map(money).collect::<Option<_>>()?;
        (poll.method, poll.budget) = (Some(Method::GreedyNoSkip), Some(money(approval.budget)?));
    }
    Some(())
}

fn answer_of(vote: &Vote) -> Result<Answer, String> {
    let answer = [Answer::No, Answer::Yes, Answer::Abstain].get(usize::from(vote.support)).copied();
    answer.ok_or_else(|| format!("a vote has the `support` {}, which is not known", vote.support))
}

/// Returns what an event gives to yes, no and abstain, or takes from them.
fn parts_of(vote: &Vote) -> Result<[Amount; 3], String> {
    match vote.params.as_deref() {
        None => {
            let mut parts = [Amount::ZERO; 3];
            parts[answer_of(vote)? as usize] = vote.weight;
            Ok(parts)
        }
        // Flexible Voting ignores `support`, and gives the voter's whole weight in each event.
        Some(Params::Divided(parts)) if parts.iter().copied().sum::<Amount>() <= vote.weight => {
            if vote.support == FRACTIONAL {
                Ok(*parts)
            } else {
                answer_of(vote).map(|_| *parts)
            }
        }
        Some(Params::Divided(_)) => {
            Err("the `params` of a vote divide more than its weight".to_owned())
        }
        Some(Params::Options(_)) => {
            Err("its votes list options in `params`, but no `ProposalCreated` gives them"
                .to_owned())
        }
        Some(Params::Unknown) => Err("the `params` of a vote are not understood".to_owned()),
    }
}

/// Adds up one voter's events, among which reductions come last.
fn add_answers(votes: &[Vote]) -> Sum {
    let mut sums = [Amount::ZERO; 3];
    for vote in votes {
        for (sum, part) in sums.iter_mut().zip(parts_of(vote)?) {
            let changed = if vote.act == Act::Reduction {
                sum.0.checked_sub(part.0)
            } else {
                Some(sum.0.saturating_add(part.0))
            };
            sum.0 = changed.ok_or("a `VoteReduced` takes more votes than the delegate has cast, so events are missing")?;
        }
    }
    let weight: Amount = sums.into_iter().sum();
    let mark = match [Answer::Yes, Answer::No, Answer::Abstain]
        .into_iter()
        .find(|answer| sums[*answer as usize] == weight)
    {
        _ if weight == Amount::ZERO => answer_of(&votes[0]).unwrap_or(Answer::Abstain).into(),
        Some(answer) => answer.into(),
        None => Mark::Divided(Box::new(sums)),
    };
    Ok((mark, weight))
}

/// Returns the options that a vote approves; none if it is against all of them, or abstains.
fn approved<'v>(vote: &'v Vote, approval: &Approval) -> Result<&'v [u32], String> {
    let are_valid = |options: &[u32]| {
        options.is_sorted_by(|one, next| one < next)
            && options.last().is_some_and(|last| *last as usize <= approval.labels.len())
    };
    answer_of(vote)?;
    match vote.params.as_deref() {
        _ if vote.act != Act::Cast => {
            Err("it has both overrides and an approval module".to_owned())
        }
        _ if vote.support != approval.approving => Ok(&[]),
        Some(Params::Options(options)) if are_valid(options) => Ok(options),
        // The module does not look at the options of a vote without weight.
        _ if vote.weight == Amount::ZERO => Ok(&[]),
        _ => Err("the `params` of a vote are no list of its options".to_owned()),
    }
}

fn add_approvals(votes: &[Vote], approval: &Approval) -> Sum {
    let weight: Amount = votes.iter().map(|vote| vote.weight).sum();
    let mut sums = BTreeMap::<u32, u128>::new();
    for vote in votes {
        for option in approved(vote, approval)? {
            let sum = sums.entry(*option).or_default();
            *sum = sum.saturating_add(vote.weight.0);
        }
    }
    let choice = if sums.is_empty() {
        return Ok((Mark::Known(Known::Invalid), weight));
    } else if sums.values().all(|sum| *sum == weight.0) {
        Choice::Approved(sums.into_keys().collect())
    } else {
        Choice::Points(
            sums.into_iter().map(|(option, sum)| (option, sum as f64 / weight.0 as f64)).collect(),
        )
    };
    Ok((Mark::Text(choice.to_string()), weight))
}
