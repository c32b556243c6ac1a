//! The block vote, in which each camp's weak candidates withdraw until its slate is left.
//!
//! If everybody stood, a large camp would scatter its votes over as many more candidates as it has
//! more members, and win no more seats than its share. Real camps put up a slate. `camps.rs` says
//! which groups form one.
//!
//! Counting all ballots again after each withdrawal would multiply the time by the number of
//! candidates. But a ballot names every remaining candidate up to its last choice. So only the
//! ballots that named the withdrawn candidate are visited, and each looks for one more.

use super::ballot_paper::BallotPaper;
use super::camps::Camps;
use super::preferences::{Candidate, Poll, Preference};
use folkmoot_base::math::simd::{MAX_FLAGS, Positions, vectorised};
use folkmoot_base::units::{GroupId, PartyId};
use std::cmp::Ordering;

/// The count of a block vote, with buffers that serve every election of a run.
#[derive(Default)]
pub(super) struct SlateCount {
    ballots: Ballots,
    camps: Camps,
    /// By group, how many of the remaining candidates are of its camp.
    camp_sizes: Vec<u32>,
    /// The seats of those who have withdrawn, the first to do so first.
    withdrawn: Vec<usize>,
}

/// The ballots of all voters.
#[derive(Default)]
struct Ballots {
    paper: BallotPaper,
    /// The first ballot of one voter.
    choices: Vec<Preference>,
    /// By voter, the weight and the least preferred candidate whom the ballot names.
    last_choices: Vec<(u64, Preference)>,
    /// By seat, where the candidate's row of `is_named` begins.
    rows: Vec<usize>,
    /// A row of bits for each candidate: by voter, whether the ballot names that candidate.
    is_named: Vec<u64>,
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
        let n_open = view.n_open_seats(body);

        self.withdrawn.clear();
        poll.clear(votes);
        self.ballots.clear(poll, candidates);
        self.ballots.paper.list(candidates);
        vectorised(
            #[inline(always)]
            || self.ballots.cast(poll, &lot, candidates, votes),
        );

        self.camps.form(poll, candidates);
        self.camp_sizes.clear();
        self.camp_sizes.resize(view.n_groups(), 0);
        for candidate in candidates.iter() {
            self.sizes_of_camps_with(view.group(candidate.party)).for_each(|size| *size += 1);
        }

        loop {
            let is_surplus =
                |at: &usize| self.camp_sizes[view.group(candidates[*at].party).idx()] > n_open;
            let order = |a: &usize, b: &usize| {
                by_weakness([&candidates[*a], &candidates[*b]], votes, &candidate_lot)
            };
            let Some(place) = (0..candidates.len()).filter(is_surplus).max_by(order) else { break };

            let weakest = candidates.remove(place);
            self.withdrawn.push(weakest.seat);
            self.sizes_of_camps_with(view.group(weakest.party)).for_each(|size| *size -= 1);
            self.ballots.paper.strike_out(place, candidates.len());
            vectorised(
                #[inline(always)]
                || self.ballots.replace(weakest.seat, poll, &lot, candidates, votes),
            );
        }
        debug_assert!(self.ballots.are_as_preferred(poll, &lot, candidates));
    }

    /// Returns the seats of those who have withdrawn, the last to do so first.
    pub(super) fn runners_up(&self) -> impl Iterator<Item = usize> + '_ {
        self.withdrawn.iter().rev().copied()
    }

    /// Returns the sizes of the camps in which a group's candidates count.
    fn sizes_of_camps_with(&mut self, group: GroupId) -> impl Iterator<Item = &mut u32> {
        let SlateCount { camps, camp_sizes, .. } = self;
        let sizes = camp_sizes.iter_mut().enumerate();
        sizes.filter(move |(at, _)| camps.are_allied(GroupId::at(*at), group)).map(|(_, size)| size)
    }
}

/// Orders two candidates so that the weaker is greater: by fewer votes, then by the higher lot.
fn by_weakness(
    [one, other]: [&Candidate; 2],
    votes: &[u64],
    lot: &impl Fn(PartyId) -> u64,
) -> Ordering {
    votes[other.seat].cmp(&votes[one.seat]).then_with(|| lot(one.party).cmp(&lot(other.party)))
}

impl Ballots {
    /// Gives each voter a ballot that names nobody.
    fn clear(&mut self, poll: Poll, candidates: &[Candidate]) {
        let weight = poll.view.elector_weights(poll.body);
        self.last_choices.clear();
        self.last_choices
            .extend(poll.voters.iter().map(|it| (weight(*it), Preference::BEFORE_ALL)));

        let n_words = poll.voters.len().div_ceil(MAX_FLAGS);
        self.rows.resize(poll.view.n_chairs(poll.body), 0);
        for (at, candidate) in candidates.iter().enumerate() {
            self.rows[candidate.seat] = at * n_words;
        }
        self.is_named.clear();
        self.is_named.resize(candidates.len() * n_words, 0);
    }

    /// Gives each voter's weight to as many candidates as seats are open.
    #[inline(always)]
    fn cast(
        &mut self,
        poll: Poll,
        lot: &impl Fn(PartyId, PartyId) -> u64,
        candidates: &[Candidate],
        votes: &mut [u64],
    ) {
        let n_open = poll.view.n_open_seats(poll.body) as usize;
        for (at, &party) in poll.voters.iter().enumerate() {
            let voter = poll.elector(party, lot);
            self.paper.first_choices(&voter, n_open, candidates, &mut self.choices);
            for place in 0..self.choices.len() {
                self.add(at, self.choices[place], votes);
            }
        }
    }

    /// Adds the next choice to each ballot that names the `withdrawn` seat.
    #[inline(always)]
    fn replace(
        &mut self,
        withdrawn: usize,
        poll: Poll,
        lot: &impl Fn(PartyId, PartyId) -> u64,
        candidates: &[Candidate],
        votes: &mut [u64],
    ) {
        for word in 0..poll.voters.len().div_ceil(MAX_FLAGS) {
            for bit in Positions::of_bits(self.is_named[self.rows[withdrawn] + word]) {
                let at = word * MAX_FLAGS + bit;
                let voter = poll.elector(poll.voters[at], lot);
                let (_, last) = &self.last_choices[at];
                if let Some(next) = self.paper.next_choice(&voter, candidates, last) {
                    self.add(at, next, votes);
                }
            }
        }
    }

    /// Adds a choice to the ballot of the voter at an index.
    #[inline(always)]
    fn add(&mut self, at: usize, choice: Preference, votes: &mut [u64]) {
        let (weight, last) = &mut self.last_choices[at];
        *last = choice;
        votes[choice.seat] += *weight;
        self.is_named[self.rows[choice.seat] + at / MAX_FLAGS] |= 1 << (at % MAX_FLAGS);
    }

    /// Returns whether each ballot names just the voter's first choices among the `candidates`.
    fn are_as_preferred(
        &self,
        poll: Poll,
        lot: &impl Fn(PartyId, PartyId) -> u64,
        candidates: &[Candidate],
    ) -> bool {
        let n_choices = candidates.len().min(poll.view.n_open_seats(poll.body) as usize);
        let is_right = |(at, (_, last)): (usize, &(u64, Preference))| {
            let voter = poll.elector(poll.voters[at], lot);
            let is_named = |it: &&Candidate| {
                self.is_named[self.rows[it.seat] + at / MAX_FLAGS] >> (at % MAX_FLAGS) & 1 == 1
            };
            let is_early = |it: &&Candidate| voter.order(&voter.weigh(it), last).is_le();
            candidates.iter().all(|it| is_named(&it) == is_early(&it))
                && candidates.iter().filter(is_named).count() == n_choices
        };
        self.last_choices.iter().enumerate().all(is_right)
    }
}
