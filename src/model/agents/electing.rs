//! How electors vote and recall, based on candidates' positions and their own satisfaction.
//!
#![doc = include_str!("../odd/elections.md")]

use crate::world::View;
use folkmoot_base::units::{BodyId, PartyId};

/// What complete distrust costs a candidate, in squared distance; assumed. Members' ideal points are typically 0.25 apart.
const DISTRUST_PENALTY: f64 = 10.0;
/// What an elector holds against voting for itself: it prefers any other candidate whom it does not distrust by half.
const SELF_PENALTY: f64 = DISTRUST_PENALTY / 2.0;

/// Everybody votes for the other candidates who are nearest to what it wants itself and whom it trusts; ties go by lot.
///
/// * `votes`: filled with the votes of each chair of the body.
pub fn elect(view: View, body: BodyId, votes: &mut Vec<u64>) {
    votes.clear();
    votes.resize(view.n_chairs(body), 0);
    let (lot, weight, votes_each) = (view.tie_breaker(body), view.elector_weights(body), view.votes_each(body));
    for elector in view.electors(body) {
        let mut last = (f64::NEG_INFINITY, 0, 0);
        for _ in 0..votes_each {
            let further = view.candidates(body).map(|(seat, party)| (dislike(view, elector, party), lot(elector, party), seat));
            let next = further.filter(|option| *option > last).reduce(|best, option| if option < best { option } else { best });
            let Some(next) = next else { break };
            votes[next.2] += weight(elector);
            last = next;
        }
    }
}

fn dislike(view: View, elector: PartyId, candidate: PartyId) -> f64 {
    if view.is_accomplice(elector, candidate) {
        return -1.0;
    }
    let distance = if elector == candidate { SELF_PENALTY } else { view.distance_between(elector, candidate) };
    distance + DISTRUST_PENALTY * view.distrust_of(candidate)
}

/// How many members of a body are so far below what they put up with that they want others to lead.
pub fn want_recall(view: View, body: BodyId) -> u64 {
    view.members(body).filter(|party| view.patience(*party) < 0.0).count() as u64
}
