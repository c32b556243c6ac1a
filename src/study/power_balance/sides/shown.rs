//! Which of the sides a report shows.

use super::seats::{do_teams_decide, may_anybody_object, spends};
use super::side::{Side, SideRole};
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::rules::{Asks, route};
use folkmoot_model::control::bands;
use folkmoot_model::scenario::Scenario;

/// Marks what a report on these rule sets shows of each side.
pub(super) fn mark(sides: &mut [Side], sets: &[&Scenario]) {
    let is_first = |at: usize| sides[..at].iter().all(|it| !it.has_same_people(&sides[at]));
    let counts: Vec<bool> =
        (0..sides.len()).map(|at| is_first(at) && sides[at].has_any_right(sets)).collect();

    let n_sides = counts.iter().filter(|it| **it).count()
        + usize::from(sets.iter().any(|set| do_teams_decide(set)));
    let has_dispute = n_sides > 1
        || sets.iter().any(|set| may_anybody_object(set))
        || sides.iter().any(|side| side.has_changed_right);

    let has_refund = sets.iter().any(|set| set.organisation.exit.takes != Takes::Nothing);
    for (side, counts) in sides.iter_mut().zip(counts) {
        let is_settled = sets.len() > 1 && is_stop_share_settled(side, sets);
        side.shows_stopping = has_dispute && counts && !is_settled;
        side.shows_leaving |= side.role == SideRole::Funders && has_refund;
    }
}

/// Returns whether what a side can stop is the same under all rule sets, whatever the runs show: it
/// has no deciding seat under any, or under each it has all of them and must approve every row.
pub(crate) fn is_stop_share_settled(side: &Side, sets: &[&Scenario]) -> bool {
    sets.iter().all(|set| !side.has_deciding_seat(set, &[]))
        || sets.iter().all(|set| side.has_all_seats(set) && needs_approval(set))
}

/// Returns whether every request for money must pass a vote, a signature or a consent that members
/// cannot miss by taking no notice.
fn needs_approval(scenario: &Scenario) -> bool {
    let mut kinds =
        scenario.sources.iter().filter(|it| spends(it)).map(|it| &scenario.kinds[it.kind.idx()]);
    kinds.all(|kind| {
        bands(&kind.route).into_iter().map(|band| band.cost()).all(|cost| {
            route::if_all_pass(&kind.route, cost).required().any(|visit| {
                let after_lapse =
                    route::advance(&kind.route, visit.id, route::Ending::Lapse, cost, u8::MAX);
                route::decides(&kind.route, visit.id, cost)
                    && visit.stage.mechanism.asks() != Asks::Objection
                    && after_lapse != route::Step::Passed
            })
        })
    })
}
