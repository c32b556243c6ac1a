//! The block vote, in which each camp's weak candidates withdraw until its slate is left.
//!
//! If everybody stood, a large camp would scatter its votes over as many more candidates as it has
//! more members, and win no more seats than its share. Real camps put up a slate. `camps.rs` says
//! which groups form one.
//!
//! Counting all ballots again after each withdrawal would multiply the time by the number of
//! candidates. But a ballot is known from its last choice, since it names every remaining candidate
//! up to that one. So only the ballots that named the withdrawn candidate look for one more.

use super::camps::Camps;
use super::preferences::{Candidate, Poll, Preference};
use std::cmp::Reverse;

/// The count of a block vote, with buffers that serve every election of a run.
#[derive(Default)]
pub(super) struct SlateCount {
    /// By voter, the least preferred candidate whom the ballot names.
    last_choices: Vec<Preference>,
    /// The first ballot of one voter.
    choices: Vec<Preference>,
    camps: Camps,
    /// By seat, how many of the remaining candidates are of the candidate's camp, itself included.
    camp_sizes: Vec<u32>,
    /// The seats of those who have withdrawn, the first to do so first.
    withdrawn: Vec<usize>,
}

impl SlateCount {
    /// Removes the weakest of the `candidates` whose camp has more of them than seats are open,
    /// until there is none. Fills `votes`, by seat, for the remaining candidates.
    pub(super) fn count(
        &mut self,
        poll: Poll,
        candidates: &mut Vec<Candidate>,
        votes: &mut Vec<u64>,
    ) {
        let Poll { view, body, .. } = poll;
        let lot = view.tie_breaker(body);
        let candidate_lot = view.candidate_lots(body);
        let weight = view.elector_weights(body);

        self.withdrawn.clear();
        self.cast_first_ballots(poll, candidates, votes);
        self.count_camps(poll, candidates);

        let n_open = view.n_open_seats(body);
        loop {
            let surplus = candidates.iter().filter(|it| self.camp_sizes[it.seat] > n_open);
            let weakness = |it: &&Candidate| (Reverse(votes[it.seat]), candidate_lot(it.party));
            let Some(&weakest) = surplus.max_by_key(weakness) else { break };

            candidates.retain(|candidate| candidate.seat != weakest.seat);
            self.withdrawn.push(weakest.seat);
            for &Candidate { seat, party, .. } in candidates.iter() {
                let is_ally = self.camps.are_allied(view.group(party), view.group(weakest.party));
                self.camp_sizes[seat] -= u32::from(is_ally);
            }

            for (&party, last) in poll.voters.iter().zip(&mut self.last_choices) {
                let voter = poll.elector(party, &lot);
                if voter.order(&voter.weigh(&weakest), last).is_le()
                    && let Some(next) = voter.next_choice(candidates.iter(), last)
                {
                    votes[next.seat] += weight(party);
                    *last = next;
                }
            }
        }
    }

    /// Returns the seats of those who have withdrawn, the last to do so first.
    pub(super) fn runners_up(&self) -> impl Iterator<Item = usize> + '_ {
        self.withdrawn.iter().rev().copied()
    }

    fn count_camps(&mut self, poll: Poll, candidates: &[Candidate]) {
        let group = |party| poll.view.group(party);
        self.camps.form(poll, candidates);
        self.camp_sizes.clear();
        self.camp_sizes.resize(poll.view.n_chairs(poll.body), 0);
        for &Candidate { seat, party, .. } in candidates {
            let camp = candidates
                .iter()
                .filter(|other| self.camps.are_allied(group(party), group(other.party)));
            self.camp_sizes[seat] = camp.count() as u32;
        }
    }

    /// Gives each voter's weight to as many of all candidates as seats are open.
    fn cast_first_ballots(&mut self, poll: Poll, candidates: &[Candidate], votes: &mut Vec<u64>) {
        let Poll { view, body, .. } = poll;
        let lot = view.tie_breaker(body);
        let weight = view.elector_weights(body);

        poll.clear(votes);
        self.last_choices.clear();

        let n_open = view.n_open_seats(body) as usize;
        for &party in poll.voters {
            poll.elector(party, &lot).first_choices(n_open, candidates, &mut self.choices);
            for choice in &self.choices {
                votes[choice.seat] += weight(party);
            }
            self.last_choices.push(self.choices.last().copied().unwrap_or(Preference::BEFORE_ALL));
        }
    }
}
