//! The order in which one elector prefers the candidates of an election.
//!
//! A count weighs each candidate for each voter, many times over. So what is known of either is
//! looked up once, as a `Candidate` or an `Elector`, and weighing takes only a distance. A lot
//! costs more than a distance, and is drawn only for a tie.

use crate::world::View;
use folkmoot_base::units::{BodyId, MAX_AXES, PartyId, Point, distance_squared};
use std::cmp::Ordering;

/// What complete distrust costs a candidate, in squared distance; assumed. Members' ideal points
/// are typically 0.25 apart.
const DISTRUST_PENALTY: f64 = 10.0;
/// An elector's distance from itself as a candidate if at least half of the electors stand, where
/// votes for themselves would decide nothing. The elector then prefers any other candidate whom it
/// does not distrust by half.
const SELF_PENALTY: f64 = DISTRUST_PENALTY / 2.0;
/// An elector's distance from itself as a candidate if fewer than half of the electors stand. Only
/// an insider's accomplice is nearer.
const SELF_PREFERENCE: f64 = -0.5;
/// An insider's dislike of an accomplice, which is below that of any other candidate.
const ACCOMPLICE_DISLIKE: f64 = -1.0;

/// A member who is eligible for election, as the electors see it today.
#[derive(Clone, Copy)]
pub(super) struct Candidate {
    /// The index of the member's seat in the body.
    pub seat: usize,
    pub party: PartyId,
    is_unexposed_insider: bool,
    pub ideal: Point,
    /// What the electors' distrust adds to every distance from the member.
    pub penalty: f64,
}

impl Candidate {
    /// Fills an empty place: every voter prefers any real candidate.
    pub(super) const NOBODY: Candidate = Candidate {
        seat: usize::MAX,
        party: PartyId(u32::MAX),
        is_unexposed_insider: false,
        ideal: [0.0; MAX_AXES],
        penalty: f64::INFINITY,
    };

    pub(super) fn new(view: View, seat: usize, party: PartyId) -> Candidate {
        Candidate {
            seat,
            party,
            is_unexposed_insider: view.is_unexposed_insider(party),
            ideal: view.ideal_point(party),
            penalty: DISTRUST_PENALTY * view.distrust_of(party),
        }
    }
}

/// A candidate as one voter sees it. [`Elector::order`] compares two of them.
#[derive(Clone, Copy)]
pub(super) struct Preference {
    pub seat: usize,
    pub party: PartyId,
    pub dislike: f64,
}

impl Preference {
    /// Ranks before every candidate, so that the next after it is the first choice.
    pub(super) const BEFORE_ALL: Preference =
        Preference { seat: usize::MAX, party: Candidate::NOBODY.party, dislike: f64::NEG_INFINITY };
}

/// The voters of one election.
#[derive(Clone, Copy)]
pub(super) struct Poll<'a> {
    pub view: View<'a>,
    pub body: BodyId,
    pub voters: &'a [PartyId],
    distance_to_self: f64,
}

impl<'a> Poll<'a> {
    /// Returns today's poll for a body to which `n_eligible` members could be elected.
    pub(super) fn new(view: View<'a>, body: BodyId, n_eligible: usize) -> Poll<'a> {
        let is_field_small = 2 * n_eligible < view.electors(body).count();
        let distance_to_self = if is_field_small { SELF_PREFERENCE } else { SELF_PENALTY };
        Poll { view, body, voters: view.election_voters(), distance_to_self }
    }

    /// Returns the poll in which every candidate votes for itself, however many are eligible.
    pub(super) fn with_votes_for_self(self) -> Poll<'a> {
        Poll { distance_to_self: SELF_PREFERENCE, ..self }
    }

    /// Resets `votes` to no vote for any seat of the body.
    pub(super) fn clear(&self, votes: &mut Vec<u64>) {
        votes.clear();
        votes.resize(self.view.n_chairs(self.body), 0);
    }

    /// Looks up an elector, who orders equally liked candidates by [`View::tie_breaker`].
    #[inline(always)]
    pub(super) fn elector<'l, L>(&self, party: PartyId, tie_breaker: &'l L) -> Elector<'l, L> {
        let (ideal, distance_to_self) = match self.view.bloc_of_elector(party) {
            Some(bloc) => (self.view.ideal_point_of_bloc(bloc), None),
            None => (self.view.ideal_point(party), Some(self.distance_to_self)),
        };
        let is_insider = self.view.is_insider(party);
        Elector { party, ideal, distance_to_self, is_insider, tie_breaker }
    }
}

/// Returns whether a point lies on the first two axes, which are all that most scenarios have.
#[inline(always)]
pub(super) fn is_in_plane(point: &Point) -> bool {
    point[2..].iter().all(|coordinate| *coordinate == 0.0)
}

/// An elector who ranks candidates.
pub(super) struct Elector<'l, L> {
    party: PartyId,
    /// The elector's ideal point, or that of its bloc.
    ideal: Point,
    /// `None` for a member of a bloc, who weighs itself like any other candidate.
    distance_to_self: Option<f64>,
    is_insider: bool,
    tie_breaker: &'l L,
}

impl<L> Elector<'_, L> {
    pub(super) fn is_insider(&self) -> bool {
        self.is_insider
    }

    /// Returns the same elector with constant zeros on the last two axes, which spares half of
    /// each distance; `None` if its ideal point lies outside the plane of the first two.
    #[inline(always)]
    pub(super) fn in_plane(&self) -> Option<Self> {
        let [w, x, ..] = self.ideal;
        is_in_plane(&self.ideal).then_some(Elector { ideal: [w, x, 0.0, 0.0], ..*self })
    }

    #[inline(always)]
    pub(super) fn dislike(&self, candidate: &Candidate) -> f64 {
        if self.is_insider && candidate.is_unexposed_insider {
            return ACCOMPLICE_DISLIKE;
        }
        self.honest_dislike(candidate.party, &candidate.ideal, candidate.penalty)
    }

    /// Returns the dislike of a candidate who is no accomplice, from that candidate's fields.
    #[inline(always)]
    pub(super) fn honest_dislike(&self, party: PartyId, ideal: &Point, penalty: f64) -> f64 {
        let apart = distance_squared(&self.ideal, ideal);
        let is_self = self.distance_to_self.is_some() & (party == self.party);
        penalty + if is_self { self.distance_to_self.unwrap_or_default() } else { apart }
    }
}

impl<L: Fn(PartyId, PartyId) -> u64> Elector<'_, L> {
    #[inline(always)]
    pub(super) fn weigh(&self, candidate: &Candidate) -> Preference {
        let Candidate { seat, party, .. } = *candidate;
        Preference { seat, party, dislike: self.dislike(candidate) }
    }

    /// Orders two candidates, the preferred one first: by dislike, then by lot, then by seat.
    #[inline(always)]
    pub(super) fn order(&self, one: &Preference, other: &Preference) -> Ordering {
        one.dislike.total_cmp(&other.dislike).then_with(|| self.break_tie(one, other))
    }

    #[inline(never)]
    fn break_tie(&self, one: &Preference, other: &Preference) -> Ordering {
        if one.seat == other.seat {
            return Ordering::Equal;
        }

        let key = |it: &Preference| ((self.tie_breaker)(self.party, it.party), it.seat);
        key(one).cmp(&key(other))
    }

    /// Returns the candidate whom the voter ranks next after `last`; `None` if none is left.
    pub(super) fn next_choice<'c>(
        &self,
        candidates: impl IntoIterator<Item = &'c Candidate>,
        last: &Preference,
    ) -> Option<Preference> {
        let mut best: Option<Preference> = None;
        let mut least_dislike = f64::INFINITY;
        for candidate in candidates {
            // One branch for both bounds, as most candidates are outside one or the other.
            let option = self.weigh(candidate);
            if (option.dislike < last.dislike) | (option.dislike > least_dislike) {
                continue;
            }

            if self.order(&option, last).is_gt()
                && best.is_none_or(|best| self.order(&option, &best).is_lt())
            {
                best = Some(option);
                least_dislike = option.dislike;
            }
        }
        best
    }

    /// Fills `choices` with the voter's first `n` candidates, in order.
    pub(super) fn first_choices(
        &self,
        n: usize,
        candidates: &[Candidate],
        choices: &mut Vec<Preference>,
    ) {
        choices.clear();
        choices.extend(candidates.iter().map(|candidate| self.weigh(candidate)));
        if n < choices.len() {
            choices.select_nth_unstable_by(n, |one, other| self.order(one, other));
            choices.truncate(n);
        }
        choices.sort_unstable_by(|one, other| self.order(one, other));
    }
}
