//! The single transferable vote, as in rules 45 to 52 of the Scottish Local Government Elections
//! Order 2007: a whole Droop quota, and surpluses transferred by the weighted inclusive Gregory
//! method, with the value of a ballot cut to five decimal places.

use std::cmp::Reverse;
use std::ops::Range;

/// One vote, in the units in which a count is kept.
pub const ONE_VOTE: u128 = 100_000;

/// Says whether a candidate may be seated beside those who are elected so far. Once false, it must
/// stay false.
pub type MaySit<'a> = &'a dyn Fn(usize, &[usize]) -> bool;

/// What one stage of a count does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transfer {
    /// The surplus of an elected candidate is passed on.
    Surplus(usize),
    /// A candidate is excluded, and its ballots are passed on at the value with which they came.
    Exclusion(usize),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Status {
    #[default]
    Continuing,
    Elected,
    /// The candidate may not sit beside those elected, and its ballots are not yet transferred.
    Barred,
    Excluded,
}

#[derive(Clone, Copy, Debug, Default)]
struct Candidate {
    status: Status,
    votes: u128,
    /// The candidate's rank after the last stage, which decides a tie; at first its lot.
    place: u64,
}

/// A bundle of ballots with the same preferences and value.
#[derive(Clone, Debug)]
struct Parcel {
    n_ballots: u64,
    /// The value of each ballot, where a full vote is `ONE_VOTE`.
    value: u128,
    /// The bundle's range in `Count::preferences`, from the candidate who holds it now.
    remaining: Range<usize>,
}

/// The state of a count by the single transferable vote. Candidates are numbered from 0.
///
/// The buffers serve one count after another: call [`Count::restart`], then [`Count::add_ballots`],
/// then [`Count::next_stage`] until it returns `None`.
#[derive(Clone, Debug, Default)]
pub struct Count {
    n_seats: usize,
    n_ballots: u128,
    candidates: Vec<Candidate>,
    parcels: Vec<Parcel>,
    preferences: Vec<usize>,
    /// All candidates, the one with most votes first.
    order: Vec<usize>,
    elected: Vec<usize>,
    excluded: Vec<usize>,
}

impl Count {
    /// Begins a count with one lot for each candidate. A tie goes to whoever led at the last stage
    /// at which the two differed, or else to the smaller lot.
    pub fn restart(&mut self, n_seats: usize, lots: impl IntoIterator<Item = u64>) {
        (self.n_seats, self.n_ballots) = (n_seats, 0);
        self.candidates.clear();
        self.candidates
            .extend(lots.into_iter().map(|place| Candidate { place, ..Candidate::default() }));
        self.parcels.clear();
        for list in [&mut self.preferences, &mut self.order, &mut self.elected, &mut self.excluded]
        {
            list.clear();
        }
        self.order.extend(0..self.candidates.len());
    }

    /// Adds equal ballots, or one ballot of this weight. Unknown candidates are passed over, and a
    /// ballot without any is not valid.
    pub fn add_ballots(&mut self, n_ballots: u64, preferences: impl IntoIterator<Item = usize>) {
        let first = self.preferences.len();
        let n_candidates = self.candidates.len();
        self.preferences
            .extend(preferences.into_iter().filter(|candidate| *candidate < n_candidates));
        let Some(favourite) = self.preferences.get(first) else { return };
        self.candidates[*favourite].votes += u128::from(n_ballots) * ONE_VOTE;
        self.n_ballots += u128::from(n_ballots);
        self.parcels.push(Parcel {
            n_ballots,
            value: ONE_VOTE,
            remaining: first..self.preferences.len(),
        });
    }

    /// Returns the votes that elect a candidate, in units of [`ONE_VOTE`].
    pub fn quota(&self) -> u128 {
        (self.n_ballots / (self.n_seats as u128 + 1) + 1) * ONE_VOTE
    }

    /// Returns the votes that a candidate has now, in units of [`ONE_VOTE`].
    pub fn votes(&self, candidate: usize) -> u128 {
        self.candidates[candidate].votes
    }

    /// Returns those who are elected so far, in the order of their election.
    pub fn elected(&self) -> &[usize] {
        &self.elected
    }

    /// Returns all candidates: the elected, then the others by their votes, then the excluded, the
    /// last one first.
    pub fn ranking(&self) -> impl Iterator<Item = usize> + '_ {
        let is_left = |at: &&usize| {
            matches!(self.candidates[**at].status, Status::Continuing | Status::Barred)
        };
        self.elected
            .iter()
            .chain(self.order.iter().filter(is_left))
            .chain(self.excluded.iter().rev())
            .copied()
    }

    /// Elects those who have the quota, and makes the next transfer; `None` when the count is over.
    /// A candidate who may not sit is excluded before anything else is transferred.
    pub fn next_stage(&mut self, may_sit: MaySit) -> Option<Transfer> {
        let quota = self.quota();
        self.sort_by_votes();
        self.elect_from(quota, may_sit);
        if self.with_status(Status::Continuing).count() <= self.n_seats - self.elected.len() {
            self.elect_from(0, may_sit);
            return None;
        }
        if self.elected.len() == self.n_seats {
            return None;
        }

        let barred = self.with_status(Status::Barred).next();
        let with_surplus = self.with_status(Status::Elected).find(|at| self.votes(*at) > quota);
        if let Some(winner) = with_surplus.filter(|_| barred.is_none()) {
            self.transfer(winner, quota);
            return Some(Transfer::Surplus(winner));
        }

        let loser = barred.or_else(|| self.with_status(Status::Continuing).last())?;
        self.candidates[loser].status = Status::Excluded;
        self.excluded.push(loser);
        self.transfer(loser, 0);
        Some(Transfer::Exclusion(loser))
    }

    fn with_status(&self, status: Status) -> impl Iterator<Item = usize> + '_ {
        self.order.iter().copied().filter(move |at| self.candidates[*at].status == status)
    }

    fn sort_by_votes(&mut self) {
        let Count { order, candidates, .. } = self;
        order.sort_unstable_by_key(|at| {
            (Reverse(candidates[*at].votes), candidates[*at].place, *at)
        });
        order.iter().zip(0..).for_each(|(at, place)| candidates[*at].place = place);
    }

    /// Elects the continuing candidates who have at least these votes, and bars those who may not
    /// sit.
    fn elect_from(&mut self, least: u128, may_sit: MaySit) {
        for at in &self.order {
            let candidate = &mut self.candidates[*at];
            if candidate.status != Status::Continuing {
                continue;
            }
            if !may_sit(*at, &self.elected) {
                candidate.status = Status::Barred;
            } else if candidate.votes >= least {
                candidate.status = Status::Elected;
                self.elected.push(*at);
            }
        }
    }

    /// Passes on all ballots of a candidate, at the value that leaves it the votes `kept`.
    fn transfer(&mut self, from: usize, kept: u128) {
        let Count { candidates, parcels, preferences, .. } = self;
        let total = std::mem::replace(&mut candidates[from].votes, kept);
        for parcel in parcels
            .iter_mut()
            .filter(|parcel| preferences[parcel.remaining.clone()].first() == Some(&from))
        {
            parcel.value = (parcel.value * (total - kept)).checked_div(total).unwrap_or(0);
            let next = parcel
                .remaining
                .clone()
                .find(|at| candidates[preferences[*at]].status == Status::Continuing);
            parcel.remaining.start = next.unwrap_or(parcel.remaining.end);
            if let Some(at) = next {
                candidates[preferences[at]].votes += parcel.value * u128::from(parcel.n_ballots);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Transfer::{Exclusion, Surplus};
    use super::*;
    use crate::rules::election::{Ballot, Election};
    use crate::units::{BodyId, Ticks};

    const ANYBODY: MaySit = &|_, _| true;

    /// Ballots are words of letters, `a` for candidate 0. The earlier letter has the smaller lot.
    fn count_of(n_seats: usize, n_candidates: u64, ballots: &[(u64, &str)]) -> Count {
        let mut count = Count::default();
        count.restart(n_seats, 0..n_candidates);
        ballots.iter().for_each(|(n, word)| {
            count.add_ballots(*n, word.bytes().map(|letter| usize::from(letter - b'a')))
        });
        count
    }

    fn winners(mut count: Count, may_sit: MaySit) -> String {
        while count.next_stage(may_sit).is_some() {}
        count.elected().iter().map(|at| char::from(b'a' + *at as u8)).collect()
    }

    /// The 94 ballots of the election of the steering committee of the Green Party of the United
    /// States on 24 July 2005, with 13 candidates for four seats. Ballots and count are those that
    /// Jonathan Lundell publishes with his counting program Droop, for the Scottish rules:
    /// github.com/jklundell/droop, `test/blt/SC.blt` and
    /// `test/ref/dump/SC-scotland-fixed-p5-d5.txt`.
    const STEERING_COMMITTEE: &str = "\
        ghikl ghikl mgedba embgda mdab dbmac dmbg ghlamibdke amcdgeb damgceb damgceb admbgecihlk gahimcbdlek ghikl gahimcbdlek
        ghikl ghikl ghikl eamcbdg ghiclbmead cmab cmab dgme demcba ghikl gihlkbm ghikl ghikl dcma dcma mcdagbe cmdagbe mcdabeg
        madbecg mdcabe cmadbge dcmh dcma admg admg gcdmae ikhg ghikl mceb debcm mebdacg mebagch ghilk ghdil mdgbh dmbgah ghkil
        hdgkmi gdbm magd dabmie admecb gedhkbmacil dhgembaci cdgblmhae ghikl ghki ghki ghikl ghikl ghikl mbdgea ghikl ghik
        ghikl bghlmkaei dghb dmebac mdgcaehbi dcmag mdac damcbgh bdme bcdamg cadm dcabk cadmbg dabhc daembc daembc ghikl ghikl
        mgcbeda megbda ghikl amcgbde mabgdec mabgdec cadbmgieh";

    #[test]
    fn every_stage_agrees_with_a_published_count() {
        let mut count = count_of(
            4,
            13,
            &STEERING_COMMITTEE.split_whitespace().map(|word| (1, word)).collect::<Vec<_>>(),
        );
        // Candidates a, b, c, e, h, i and m. The others have the quota at once, or never have a
        // vote.
        let totals = |count: &Count| [0, 1, 2, 4, 7, 8, 12].map(|at| count.votes(at));
        assert_eq!(
            (count.quota(), totals(&count)),
            (19 * ONE_VOTE, [6, 3, 8, 2, 1, 1, 18].map(|n| n * ONE_VOTE))
        );

        let published = [
            (Surplus(6), [684_848, 342_424, 842_424, 242_424, 1_245_448, 142_424, 1_800_000]),
            (Surplus(3), [780_300, 356_060, 924_240, 269_696, 1_272_720, 142_424, 1_854_544]),
            (Exclusion(8), [780_300, 356_060, 924_240, 269_696, 1_415_144, 0, 1_854_544]),
            (Exclusion(4), [880_300, 369_696, 924_240, 0, 1_457_568, 0, 1_968_180]),
            (Surplus(12), [901_084, 395_360, 945_496, 0, 1_457_568, 0, 1_900_000]),
            (Exclusion(1), [936_448, 0, 1_059_132, 0, 1_561_032, 0, 1_900_000]),
            (Exclusion(0), [0, 0, 1_662_204, 0, 1_659_988, 0, 1_900_000]),
            (Exclusion(7), [0, 0, 1_859_172, 0, 0, 0, 1_900_000]),
        ];

        let mut stages: Vec<_> =
            std::iter::from_fn(|| Some((count.next_stage(ANYBODY)?, totals(&count)))).collect();
        let without_votes: Vec<_> = stages.drain(2..6).map(|(transfer, _)| transfer).collect();
        assert_eq!(without_votes, [11, 10, 9, 5].map(Exclusion));
        assert_eq!(stages, published);
        assert_eq!(count.ranking().take(6).collect::<Vec<_>>(), [6, 3, 12, 2, 7, 0]);
    }

    #[test]
    fn boundaries_of_a_count() {
        let cases: [(&str, usize, u64, &[(u64, &str)], &str); 6] = [
            ("without ballots the lot decides", 2, 3, &[], "ab"),
            ("too few candidates are all elected", 3, 2, &[(1, "b")], "ba"),
            ("no seats", 0, 2, &[(1, "b")], ""),
            ("a tie goes to whoever led before", 1, 3, &[(2, "a"), (3, "b"), (1, "ca")], "b"),
            (
                "empty ballots do not raise the quota",
                2,
                3,
                &[(9, ""), (9, "z"), (6, "ac"), (1, "b")],
                "ac",
            ),
            ("the largest weights fit", 2, 3, &[(u64::MAX, "ac"), (u64::MAX / 4, "b")], "ac"),
        ];
        for (claim, n_seats, n_candidates, ballots, expected) in cases {
            assert_eq!(
                winners(count_of(n_seats, n_candidates, ballots), ANYBODY),
                expected,
                "{claim}"
            );
        }
    }

    #[test]
    fn the_ballots_of_a_candidate_who_may_not_sit_go_to_their_next_preference() {
        let count = || count_of(2, 4, &[(5, "a"), (5, "bd"), (2, "c")]);
        let one_of_a_and_b =
            |at: usize, elected: &[usize]| at > 1 || elected.iter().all(|other| *other > 1);
        assert_eq!([winners(count(), ANYBODY), winners(count(), &one_of_a_and_b)], ["ab", "ad"]);
    }

    #[test]
    fn a_coalition_wins_the_seats_that_power_credits_it_with() {
        let rule = Election { ballot: Ballot::Stv, ..Election::plain(BodyId(0), 3, Ticks(1)) };
        let spread = |n: u32, over: u32, words: [&'static str; 3]| {
            (0..n).map(move |at| (1, words[(at % over) as usize]))
        };
        for (ours, theirs, their_spread) in
            (0..432).map(|code| (code % 12, code / 12 % 12, 1 + code / 144))
        {
            let sure = rule.seats_won(ours, theirs);
            let ballots = spread(ours, sure.max(1), ["def", "edf", "fde"]).chain(spread(
                theirs,
                their_spread,
                ["abc", "bac", "cab"],
            ));
            let won = winners(count_of(3, 6, &ballots.collect::<Vec<_>>()), ANYBODY)
                .matches(['d', 'e', 'f'])
                .count();
            assert!(won >= sure as usize, "{ours} against {theirs} win {won}");
        }
    }
}
