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
    count_votes(view, body, view.votes_each(body), &Vec::from_iter(view.candidates(body)), votes);
}

/// A candidate and its chair.
type Candidate = (usize, PartyId);

/// The count of an election, with buffers that serve every election of a run.
#[derive(Default)]
pub(crate) struct ElectionCount {
    /// By chair.
    votes: Vec<u64>,
    /// Those who were nominated and have no seat yet.
    candidates: Vec<Candidate>,
    /// By chair, the first preferences of the candidates who are still in a run-off; `None` for the others.
    support: Vec<Option<u64>>,
    /// By elector, the chair that its ballot counts for in a run-off.
    preferred: Vec<Option<usize>>,
}

impl ElectionCount {
    /// Holds today's election of a body, and returns a score for each chair. The highest scores above 0 take the open seats.
    pub fn hold(&mut self, view: View, body: BodyId) -> &[u64] {
        self.candidates.clear();
        self.candidates.extend(view.candidates(body));
        if let Some(needed) = view.nomination_weight(body) {
            count_votes(view, body, view.n_open_seats(body), &self.candidates, &mut self.votes);
            self.candidates.retain(|(seat, _)| self.votes[*seat] >= needed);
        }
        if view.is_ranked(body) {
            self.votes.clear();
            self.votes.resize(view.n_chairs(body), 0);
            for score in (1..=view.n_open_seats(body)).rev() {
                let Some(winner) = self.run_off(view, body) else { break };
                self.votes[winner] = score.into();
                self.candidates.retain(|(seat, _)| *seat != winner);
            }
        } else {
            count_votes(view, body, view.votes_each(body), &self.candidates, &mut self.votes);
        }
        &self.votes
    }

    /// Returns the chair that wins an instant run-off; `None` without a candidate or a vote.
    fn run_off(&mut self, view: View, body: BodyId) -> Option<usize> {
        let ElectionCount { candidates, support, preferred, .. } = self;
        let (lot, weight) = (view.tie_breaker(body), view.elector_weights(body));
        support.clear();
        support.resize(view.n_chairs(body), None);
        candidates.iter().for_each(|(seat, _)| support[*seat] = Some(0));
        preferred.clear();
        preferred.resize(view.electors(body).count(), None);
        loop {
            for (elector, choice) in view.electors(body).zip(preferred.iter_mut()) {
                if choice.is_none_or(|seat| support[seat].is_none()) {
                    let running = candidates.iter().filter(|(seat, _)| support[*seat].is_some());
                    let options = running.map(|&(seat, party)| (dislike(view, elector, party), lot(elector, party), seat));
                    let (.., seat) = options.reduce(|best, option| if option < best { option } else { best })?;
                    support[seat] = support[seat].map(|votes| votes + weight(elector));
                    *choice = Some(seat);
                }
            }
            let running = || candidates.iter().filter_map(|&(seat, party)| Some((support[seat]?, lot(party, party), seat)));
            let total: u64 = running().map(|(votes, ..)| votes).sum();
            let ((most, _, leader), (.., last)) = running().max().zip(running().min()).filter(|_| total > 0)?;
            if most > total - most {
                return Some(leader);
            }
            support[last] = None;
        }
    }
}

/// Gives each elector's votes to the candidates whom it prefers.
fn count_votes(view: View, body: BodyId, votes_each: u32, candidates: &[Candidate], votes: &mut Vec<u64>) {
    votes.clear();
    votes.resize(view.n_chairs(body), 0);
    let (lot, weight) = (view.tie_breaker(body), view.elector_weights(body));
    for elector in view.electors(body) {
        let mut last = (f64::NEG_INFINITY, 0, 0);
        for _ in 0..votes_each {
            let further = candidates.iter().map(|&(seat, party)| (dislike(view, elector, party), lot(elector, party), seat));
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
