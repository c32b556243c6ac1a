//! Finds a voter's next choice among the remaining candidates with vector instructions.
//!
//! [`Elector::next_choice`] branches on every candidate. Here each dislike is first rounded to a
//! *grade*, without a branch, and eight grades are compared at a time. Rounding keeps the order. So
//! if exactly one candidate has the next higher grade, that is the next choice. A tie goes to the
//! exact search.

use super::preferences::{Candidate, Elector, Preference, is_in_plane};
use folkmoot_base::units::{MAX_AXES, PartyId, Point};

/// The number of grades in a vector. Columns are padded to a multiple, which spares a scalar loop.
const LANES: usize = 8;

/// The remaining candidates, column by column, and one voter's grade for each.
#[derive(Default)]
pub(super) struct BallotPaper {
    parties: Vec<PartyId>,
    ideals: [Vec<f64>; MAX_AXES],
    /// Whether the last two columns of `ideals` are all zeros.
    are_in_plane: bool,
    penalties: Vec<f64>,
    grades: Vec<i32>,
}

/// Rounds a dislike to an integer that is no greater than that of any greater dislike.
#[inline(always)]
fn grade(dislike: f64) -> i32 {
    let bits = (dislike as f32).to_bits().cast_signed();
    if bits < 0 { bits ^ i32::MAX } else { bits }
}

impl BallotPaper {
    /// Lists the `candidates`, which the other methods must be given too.
    pub(super) fn list(&mut self, candidates: &[Candidate]) {
        let n_places = candidates.len().next_multiple_of(LANES);
        let padding = std::iter::repeat_n(&Candidate::NOBODY, n_places - candidates.len());
        let padded = || candidates.iter().chain(padding.clone());

        self.parties.clear();
        self.parties.extend(padded().map(|candidate| candidate.party));
        for (axis, column) in self.ideals.iter_mut().enumerate() {
            column.clear();
            column.extend(padded().map(|candidate| candidate.ideal[axis]));
        }
        self.are_in_plane = candidates.iter().all(|candidate| is_in_plane(&candidate.ideal));
        self.penalties.clear();
        self.penalties.extend(padded().map(|candidate| candidate.penalty));
        self.grades.resize(n_places, 0);
    }

    /// Grades all candidates for a voter.
    #[inline(always)]
    fn mark<L>(&mut self, voter: &Elector<L>, candidates: &[Candidate]) {
        if voter.is_insider() {
            for (own, candidate) in self.grades.iter_mut().zip(candidates) {
                *own = grade(voter.dislike(candidate));
            }
            self.grades[candidates.len()..].fill(i32::MAX);
            return;
        }

        match voter.in_plane() {
            Some(voter) if self.are_in_plane => {
                self.mark_honestly(&voter, |[w, x, ..]| [w, x, 0.0, 0.0]);
            }
            _ => self.mark_honestly(voter, |ideal| ideal),
        }
    }

    /// Grades all candidates for a voter who has no accomplice. `as_known` returns the same point,
    /// with constants for the coordinates that need not be read.
    #[inline(always)]
    fn mark_honestly<L>(&mut self, voter: &Elector<L>, as_known: impl Fn(Point) -> Point) {
        let grades = &mut self.grades[..];
        let n_places = grades.len();
        let parties = &self.parties[..n_places];
        let penalties = &self.penalties[..n_places];
        let [w, x, y, z] = &self.ideals;
        let [w, x, y, z] = [&w[..n_places], &x[..n_places], &y[..n_places], &z[..n_places]];
        for at in 0..n_places {
            let ideal = as_known([w[at], x[at], y[at], z[at]]);
            grades[at] = grade(voter.honest_dislike(parties[at], &ideal, penalties[at]));
        }
    }

    /// Fills `choices` like [`Elector::first_choices`].
    #[inline(always)]
    pub(super) fn first_choices<L: Fn(PartyId, PartyId) -> u64>(
        &mut self,
        voter: &Elector<L>,
        n: usize,
        candidates: &[Candidate],
        choices: &mut Vec<Preference>,
    ) {
        self.mark(voter, candidates);
        choices.clear();
        while choices.len() < n {
            let last = choices.last().unwrap_or(&Preference::BEFORE_ALL);
            let Some(next) = self.sole_next(last).and_then(|at| candidates.get(at)) else {
                return voter.first_choices(n, candidates, choices);
            };
            choices.push(voter.weigh(next));
        }
    }

    /// Takes the candidate at a place off the paper, as `Vec::remove` does with the candidates.
    pub(super) fn strike_out(&mut self, place: usize, n_remaining: usize) {
        let n_places = n_remaining.next_multiple_of(LANES);
        let Candidate { party, ideal, penalty, .. } = Candidate::NOBODY;

        self.parties.remove(place);
        self.parties.resize(n_places, party);
        for (column, coordinate) in self.ideals.iter_mut().zip(ideal) {
            column.remove(place);
            column.resize(n_places, coordinate);
        }
        self.penalties.remove(place);
        self.penalties.resize(n_places, penalty);
        self.grades.truncate(n_places);
    }

    /// Returns [`Elector::next_choice`].
    #[inline(always)]
    pub(super) fn next_choice<L: Fn(PartyId, PartyId) -> u64>(
        &mut self,
        voter: &Elector<L>,
        candidates: &[Candidate],
        last: &Preference,
    ) -> Option<Preference> {
        self.mark(voter, candidates);
        let exact = || voter.next_choice(candidates, last);
        let Some(next) = self.sole_next(last).and_then(|at| candidates.get(at)) else {
            return exact();
        };

        debug_assert_eq!(exact().map(|choice| choice.seat), Some(next.seat));
        Some(voter.weigh(next))
    }

    /// Returns the place of the least grade above that of `last`; `None` if either is shared.
    #[inline(always)]
    fn sole_next(&self, last: &Preference) -> Option<usize> {
        let floor = grade(last.dislike);
        let mut least = i32::MAX;
        for (&own, &party) in self.grades.iter().zip(&self.parties) {
            let is_later = (own >= floor) & (party != last.party);
            least = least.min(if is_later { own } else { i32::MAX });
        }

        let mut n_least = 0_u32;
        let mut place = 0_u32;
        for (at, &own) in (0..self.grades.len()).zip(&self.grades) {
            // A check for overflow would keep the loop from using vectors.
            n_least = n_least.wrapping_add(u32::from(own == least));
            place |= if own == least { at as u32 } else { 0 };
        }
        (least > floor && n_least == 1).then_some(place as usize)
    }
}
