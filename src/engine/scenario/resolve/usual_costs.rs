//! Finds the largest cost that members are used to, for each kind of decision.

use crate::scenario::{Kind, Pays, Source};

/// The share of a stream's requests that cost no more than its dearest ordinary one.
const SHARE_OF_ORDINARY_REQUESTS: f64 = 0.99;

/// The factor on the dearest ordinary request above which a request is unusual; assumed. With the
/// usual spreads of costs, about one honest request in a thousand is.
const UNUSUAL_FACTOR: f64 = 2.0;

/// Sets `largest_usual_cost` of each kind from its own honest streams. A kind without any is
/// measured against all that pay for work or purchases.
pub(super) fn set_usual_costs(kinds: &mut [Kind], sources: &[Source]) {
    let spending = sources.iter().filter(|source| source.pays != Pays::Budgets);
    let of_all_kinds = largest_usual_cost(spending);

    for (at, kind) in kinds.iter_mut().enumerate() {
        let own = sources.iter().filter(|source| source.kind.idx() == at);
        kind.largest_usual_cost = largest_usual_cost(own).or(of_all_kinds);
    }
}

/// Returns the largest usual cost among some streams, in major units; `None` if none of them brings
/// honest requests for money.
fn largest_usual_cost<'s>(sources: impl Iterator<Item = &'s Source>) -> Option<f64> {
    sources
        .filter(|source| {
            !source.is_attack() && source.pays != Pays::Nothing && source.per_day > 0.0
        })
        .map(|source| UNUSUAL_FACTOR * source.cost.quantile(SHARE_OF_ORDINARY_REQUESTS))
        .filter(|cost| *cost > 0.0)
        .reduce(f64::max)
}
