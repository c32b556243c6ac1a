//! Shares out a participatory budget with the engine's rules for a round of funding.

use super::scores::Ballots;
use crate::amount::Amount;
use crate::record::{Method, PollTerms};
use folkmoot_base::rules::round::{Request, Round, Sharing, Table};
use folkmoot_base::rules::weight::{Basis, Curve};
use folkmoot_base::rules::{Count, Side};
use folkmoot_base::units::{Money, Ticks};

/// Distinct ballots times options, up to which equal shares are worked out: the engine keeps eight bytes for each.
const MAX_APPROVAL_CELLS: usize = 40_000_000;

/// Returns the options that are funded, in the order of `scores`. Equal shares take every option that a ballot names as approved.
pub fn funded(ballots: &Ballots, scores: &[(u32, Amount)], terms: &PollTerms, method: Method) -> Result<Vec<u32>, String> {
    // In millionths, because each voter's part of the budget is rounded down.
    let money = |amount: Amount| Money(amount.to_weight().0);
    let mut table = Table::default();
    for (option, score) in scores {
        let cost = terms.costs.get(*option as usize - 1).ok_or_else(|| format!("option {option} has no cost"))?;
        let count = Count { yes: Side { seats: 0, weight: score.to_weight() }, ..Count::default() };
        table.requests.push(Request { cost: money(*cost), count });
    }
    if method == Method::EqualShares {
        add_approvals(ballots, scores, &mut table)?;
    }
    let by = if method == Method::EqualShares { Sharing::EqualShares } else { Sharing::Greedy };
    let budget = money(terms.budget.unwrap_or_default());
    let round =
        Round { body: String::new(), every: Ticks(1), budget, by, weight: Basis::PerSeat, curve: Curve::Linear, cap: None };
    round.share_out(budget, &mut table);
    Ok(scores.iter().zip(table.passes).filter(|(_, passes)| *passes).map(|((option, _), _)| *option).collect())
}

fn add_approvals(ballots: &Ballots, scores: &[(u32, Amount)], table: &mut Table) -> Result<(), String> {
    let lists = ballots.lists();
    if lists.len() * scores.len() > MAX_APPROVAL_CELLS {
        return Err(format!("equal shares take at most {MAX_APPROVAL_CELLS} distinct ballots times options"));
    }
    let positions = Vec::from_iter(scores.iter().map(|(option, _)| ballots.options.partition_point(|other| other < option)));
    let mut row = vec![0; scores.len()];
    for (list, weight) in lists {
        row.fill(0);
        list.iter().for_each(|at| row[*at] = weight.to_weight().0);
        table.add_voter(positions.iter().map(|at| row[*at]));
    }
    Ok(())
}
