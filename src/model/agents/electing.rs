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
    count_votes(view, body, view.votes_each(body), &[], votes);
}

/// The count of an election, with buffers that serve every election of a run.
#[derive(Default)]
pub(crate) struct ElectionCount {
    /// By chair, like the next two.
    votes: Vec<u64>,
    /// Who was not nominated, or has been given a seat.
    is_excluded: Vec<bool>,
    /// First preferences among the candidates who are still in a run-off; `None` for the others.
    support: Vec<Option<u64>>,
    /// By elector, the chair that its ballot counts for in a run-off.
    preferred: Vec<Option<usize>>,
}

impl ElectionCount {
    /// Holds today's election of a body, and returns a score for each chair. The highest scores above 0 take the open seats.
    pub fn hold(&mut self, view: View, body: BodyId) -> &[u64] {
        self.is_excluded.clear();
        if let Some(needed) = view.nomination_weight(body) {
            count_votes(view, body, view.n_open_seats(body), &[], &mut self.votes);
            self.is_excluded.extend(self.votes.iter().map(|support| *support < needed));
        }
        if view.is_ranked(body) {
            self.is_excluded.resize(view.n_chairs(body), false);
            self.votes.clear();
            self.votes.resize(view.n_chairs(body), 0);
            for score in (1..=view.n_open_seats(body)).rev() {
                let Some(winner) = self.run_off(view, body) else { break };
                (self.votes[winner], self.is_excluded[winner]) = (score.into(), true);
            }
        } else {
            count_votes(view, body, view.votes_each(body), &self.is_excluded, &mut self.votes);
        }
        &self.votes
    }

    /// Returns the chair that wins an instant run-off; `None` without a candidate or a vote.
    fn run_off(&mut self, view: View, body: BodyId) -> Option<usize> {
        let ElectionCount { is_excluded, support, preferred, .. } = self;
        let (lot, weight) = (view.tie_breaker(body), view.elector_weights(body));
        support.clear();
        support.resize(is_excluded.len(), None);
        view.candidates(body).filter(|(seat, _)| !is_excluded[*seat]).for_each(|(seat, _)| support[seat] = Some(0));
        preferred.clear();
        preferred.resize(view.electors(body).count(), None);
        loop {
            for (elector, choice) in view.electors(body).zip(preferred.iter_mut()) {
                if choice.is_none_or(|seat| support[seat].is_none()) {
                    let running = view.candidates(body).filter(|(seat, _)| support[*seat].is_some());
                    let options = running.map(|(seat, party)| (dislike(view, elector, party), lot(elector, party), seat));
                    let (.., seat) = options.reduce(|best, option| if option < best { option } else { best })?;
                    support[seat] = support[seat].map(|votes| votes + weight(elector));
                    *choice = Some(seat);
                }
            }
            let running = || view.candidates(body).filter_map(|(seat, party)| Some((support[seat]?, lot(party, party), seat)));
            let total: u64 = running().map(|(votes, ..)| votes).sum();
            let ((most, _, leader), (.., last)) = running().max().zip(running().min()).filter(|_| total > 0)?;
            if most > total - most {
                return Some(leader);
            }
            support[last] = None;
        }
    }
}

/// Gives each elector's votes to the candidates whom it prefers, other than those on the excluded chairs.
fn count_votes(view: View, body: BodyId, votes_each: u32, is_excluded: &[bool], votes: &mut Vec<u64>) {
    votes.clear();
    votes.resize(view.n_chairs(body), 0);
    let (lot, weight) = (view.tie_breaker(body), view.elector_weights(body));
    for elector in view.electors(body) {
        let mut last = (f64::NEG_INFINITY, 0, 0);
        for _ in 0..votes_each {
            let running = view.candidates(body).filter(|(seat, _)| is_excluded.get(*seat) != Some(&true));
            let further = running.map(|(seat, party)| (dislike(view, elector, party), lot(elector, party), seat));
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
