//! Checks a vote's quorum, majority and approval: whether they can ever be met, and whether one
//! decision met them.

use super::Vote;
use crate::rules::drafting_errors::{Defect, Flaw};
use crate::rules::majority::Majority;
use crate::rules::quorum::{Quorum, QuorumBase};
use crate::rules::quorum_check::{QuorumCheck, share_below};
use crate::rules::{Count, Electors, Facts, Side};
use crate::units::{Ratio, Weight};

/// Finds a quorum or majority that even a unanimous vote cannot meet.
pub(crate) fn find_unreachable(vote: &Vote, electors: &Electors) -> Vec<Defect> {
    const UNREACHABLE_QUORUM_TEXT: &str =
        "this quorum asks for more votes than all have together: nothing can pass";
    const LOWER_QUORUM_HINT: &str =
        "ask for less, or for a share: `quorum = { participation = \"20%\" }`";

    let mut found = Vec::new();
    let amount = if let Quorum::ForWeight(votes) | Quorum::ParticipationWeight(votes) = vote.quorum
    {
        Some(votes)
    } else {
        None
    };
    if amount.is_some_and(|votes| electors.votes.is_some_and(|all| all < votes)) {
        found.push(Defect::new(
            Flaw::UnmetQuorum,
            "quorum",
            UNREACHABLE_QUORUM_TEXT,
            LOWER_QUORUM_HINT,
        ));
    }

    let margin = if let Majority::Margin(margin) = vote.majority { Some(margin) } else { None };
    if margin.is_some_and(|margin| electors.votes.is_some_and(|all| all <= margin)) {
        let message =
            "this margin asks for a larger lead than all votes together: nothing can pass";
        found.push(Defect::new(
            Flaw::UnmetQuorum,
            "majority",
            message,
            "ask for a smaller lead; exactly the margin is not enough",
        ));
    }

    let Some(seats) = electors.seats.filter(|seats| *seats > 0) else { return found };
    let all = Side { seats, weight: Weight(u64::from(seats) * Weight::ONE.0) };
    let facts = Facts { count: Count { yes: all, ..Count::default() }, ..Facts::all_spoken(all) };
    if amount.is_none() && vote.quorum.counted() != QuorumBase::No && !vote.has_quorum(&facts) {
        found.push(Defect::new(
            Flaw::UnmetQuorum,
            "quorum",
            UNREACHABLE_QUORUM_TEXT,
            LOWER_QUORUM_HINT,
        ));
    }

    if margin.is_none() && vote.majority.carries(&facts.count, all.weight) != Some(true) {
        let message = "this majority asks for more than everybody in favour: nothing can pass";
        let hint = "`above` takes more than its share; where all must agree, write `majority = { at_least = \"100%\" }`";
        found.push(Defect::new(Flaw::UnmetQuorum, "majority", message, hint));
    }
    found
}

/// Lists the requirements on the whole electorate, and whether these ballots meet each.
pub(crate) fn quorum_checks(vote: &Vote, facts: &Facts) -> Vec<QuorumCheck> {
    let Facts { count, electorate, .. } = facts;
    let had = Ratio { num: count.yes.weight.0, den: electorate.weight.0.max(1) };
    let in_favour =
        |key, is_met, lowered| QuorumCheck { key, counted: QuorumBase::Yes, had, is_met, lowered };
    let carries = vote.majority.carries(count, electorate.weight) == Some(true);
    let is_of_all = vote.majority.gap(count, *electorate).among.is_none();
    let majority = is_of_all.then(|| in_favour("majority", carries, |_| "\"half\"".to_owned()));
    let approval =
        vote.approval.map(|_| in_favour("approval", vote.is_approved(facts), share_below));
    [vote.quorum.quorum_check(vote.rounding, facts), majority, approval]
        .into_iter()
        .flatten()
        .collect()
}
