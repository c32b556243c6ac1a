//! The score of each option of a poll, by each method.

use super::ties::Lots;
use crate::amount::{Amount, PER_WEIGHT};
use crate::ballot::Choice;
use crate::method::Method;
use crate::record::Proposal;
use folkmoot_base::math;
use folkmoot_base::rules::tally::snapshot::last_round;
use folkmoot_base::rules::tally::stv::{self, Transfer};
use folkmoot_base::units::Ratio;
use std::collections::{BTreeMap, BTreeSet};

/// The options of a ballot as positions, the best first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Ranking {
    list: Vec<usize>,
    /// The number of options at each rank. Empty if each has one.
    rank_sizes: Vec<usize>,
}

impl Ranking {
    /// Returns the options of each rank.
    fn ranks(&self) -> impl Iterator<Item = &[usize]> {
        let mut rest = &self.list[..];
        let mut sizes = self.rank_sizes.iter().copied();
        std::iter::from_fn(move || {
            let (equals, lower) = rest.split_at_checked(sizes.next().unwrap_or(1))?;
            rest = lower;
            Some(equals)
        })
    }
}

/// The ballots of a poll that name options. Each method returns a score for each of `options`.
pub(crate) struct Ballots<'p> {
    /// The numbers of the options that take part in the count, in ascending order.
    pub options: Vec<u32>,
    /// Each choice with its weight.
    cast: Vec<(&'p Choice, Amount)>,
    /// Whether a ballot ends before the first rank that it gives to several options.
    cuts_equal_ranks: bool,
}

impl<'p> Ballots<'p> {
    pub(crate) fn new(
        proposal: &'p Proposal,
        method: Method,
        adjust: &dyn Fn(Amount) -> Amount,
    ) -> Ballots<'p> {
        let mut options = BTreeSet::new();
        let mut cast = Vec::new();
        let cuts_equal_ranks = method.cuts_equal_ranks();

        // An option that nobody names still counts for points by rank or pair, and can fill a seat.
        if !matches!(method, Method::Sum | Method::Quadratic | Method::RunOff) {
            let all = 1..=proposal.options.len() as u32;
            options.extend(all.filter(|option| !proposal.poll.withdrawn.contains(option)));
        }

        for ballot in &proposal.ballots {
            match &ballot.choice {
                Choice::Approved(named) | Choice::Ranked(named) => options.extend(named),
                Choice::Split(numbers) | Choice::Points(numbers) => {
                    options.extend(numbers.iter().map(|(option, _)| option))
                }
                // A ballot that names nobody before the cut must not raise a quota.
                Choice::EqualRanks(ranks) if cuts_equal_ranks && ranks[0].len() > 1 => continue,
                Choice::EqualRanks(ranks) if cuts_equal_ranks => {
                    options.extend(before_equal(ranks))
                }
                Choice::EqualRanks(ranks) => options.extend(ranks.iter().flatten()),
                _ => continue,
            }
            cast.push((&ballot.choice, adjust(ballot.votes())));
        }

        Ballots { options: options.into_iter().collect(), cast, cuts_equal_ranks }
    }

    pub(crate) fn weight(&self) -> Amount {
        self.cast.iter().map(|(_, weight)| *weight).sum()
    }

    fn position(&self, option: u32) -> usize {
        self.options.partition_point(|other| *other < option)
    }

    /// Returns the options that count on a ballot, as positions. A number of zero names no option.
    fn list(&self, choice: &Choice) -> Vec<usize> {
        match choice {
            Choice::Split(numbers) | Choice::Points(numbers) => numbers
                .iter()
                .filter(|(_, number)| *number > 0.0)
                .map(|(option, _)| self.position(*option))
                .collect(),
            Choice::EqualRanks(ranks) if self.cuts_equal_ranks => {
                before_equal(ranks).map(|option| self.position(option)).collect()
            }
            _ => choice.options().into_iter().map(|option| self.position(option)).collect(),
        }
    }

    /// Returns each distinct list of options, as positions, with the weight of its ballots.
    pub(crate) fn lists(&self) -> BTreeMap<Vec<usize>, Amount> {
        let mut lists = BTreeMap::<Vec<usize>, Amount>::new();
        for (choice, weight) in &self.cast {
            *lists.entry(self.list(choice)).or_default() += *weight;
        }
        lists
    }

    /// Returns each distinct ranking with the weight of its ballots, for the methods that keep
    /// equal ranks.
    fn rankings(&self) -> BTreeMap<Ranking, Amount> {
        let mut rankings = BTreeMap::<Ranking, Amount>::new();
        for (choice, weight) in &self.cast {
            let rank_sizes = match choice {
                Choice::EqualRanks(ranks) => ranks.iter().map(Vec::len).collect(),
                _ => Vec::new(),
            };
            *rankings.entry(Ranking { list: self.list(choice), rank_sizes }).or_default() +=
                *weight;
        }
        rankings
    }

    /// Adds approvals, first preferences, shares and points.
    pub(crate) fn sum(&self) -> Vec<Amount> {
        let mut whole = vec![Amount::ZERO; self.options.len()];
        let mut parts = vec![0.0; self.options.len()];

        for (choice, weight) in &self.cast {
            match choice {
                Choice::Approved(options) => {
                    options.iter().for_each(|option| whole[self.position(*option)] += *weight)
                }
                Choice::Ranked(options) => options
                    .iter()
                    .take(1)
                    .for_each(|option| whole[self.position(*option)] += *weight),
                Choice::EqualRanks(ranks) => whole[self.position(ranks[0][0])] += *weight,
                Choice::Points(points) => points
                    .iter()
                    .for_each(|(option, n)| parts[self.position(*option)] += weight.votes() * n),
                _ => shares(choice, *weight)
                    .for_each(|(option, part)| parts[self.position(option)] += part),
            }
        }

        whole
            .into_iter()
            .zip(parts)
            .map(|(whole, parts)| [whole, Amount::from_votes(parts)].into_iter().sum())
            .collect()
    }

    /// Shares out the weight cast by the squared sums of square roots.
    ///
    /// # Source
    /// snapshot-labs/snapshot.js @efa5de15, `src/voting/quadratic.ts`.
    pub(crate) fn quadratic(&self) -> Vec<Amount> {
        let mut roots = vec![0.0; self.options.len()];
        let mut total = 0.0;
        for (option, part) in self.cast.iter().flat_map(|(choice, weight)| shares(choice, *weight))
        {
            roots[self.position(option)] += math::sqrt(part);
            total += part;
        }
        scaled_to(total, roots.iter().map(|root| root * root).collect())
    }

    /// Counts an instant run-off, and returns each option's votes in the last round.
    pub(crate) fn run_off(&self, lots: &mut Lots) -> Vec<Amount> {
        let numbered = |(list, weight): (Vec<usize>, Amount)| {
            (list.iter().map(|at| at + 1).collect::<Vec<_>>(), weight.0)
        };
        let rankings: Vec<_> = self.lists().into_iter().map(numbered).collect();
        let mut dropped = vec![false; self.options.len()];
        let mut votes = vec![0; self.options.len()];
        last_round(
            rankings.iter().map(|(ranking, weight)| (&ranking[..], *weight)),
            &mut dropped,
            &mut votes,
        );
        note_run_off_lots(&rankings, &dropped, lots);
        votes.into_iter().map(Amount).collect()
    }

    /// Gives the first of `n` options `n` points, the second one less, and one that is not ranked
    /// none. With `is_by_length`, `n` is the number of options on the ballot, as in Pabulib.
    /// Options of equal rank get the mean of the places that they share.
    pub(crate) fn borda(&self, is_by_length: bool) -> Vec<Amount> {
        let mut points = vec![Amount::ZERO; self.options.len()];
        for (ranking, weight) in self.rankings() {
            let mut most = if is_by_length { ranking.list.len() } else { self.options.len() };
            for equals in ranking.ranks() {
                let least = (most + 1).saturating_sub(equals.len());
                let mean = Ratio { num: (most + least) as u64, den: 2 };
                for at in equals {
                    points[*at] += weight.times(mean);
                }
                most = most.saturating_sub(equals.len());
            }
        }
        points
    }

    /// Shares out the weight cast by points: two for each pair that an option wins, and one for a
    /// tie. The tie-break adds half its mean support in its pairs, and puts a ranked option above
    /// those that a ballot leaves out. Without it, these are not compared. Nor are options of equal
    /// rank.
    ///
    /// # Source
    /// snapshot-labs/snapshot.js, `src/voting/copeland.ts`, before and after its pull request 1210.
    pub(crate) fn copeland(&self, breaks_ties: bool) -> Vec<Amount> {
        let n = self.options.len();
        let mut support = vec![vec![Amount::ZERO; n]; n];
        let mut total = Amount::ZERO;

        for (ranking, weight) in self.rankings() {
            let mut is_below = vec![breaks_ties; n];
            ranking.list.iter().for_each(|at| is_below[*at] = true);
            for equals in ranking.ranks() {
                equals.iter().for_each(|at| is_below[*at] = false);
                for above in equals {
                    (0..n)
                        .filter(|other| is_below[*other])
                        .for_each(|other| support[*above][other] += weight);
                }
            }
            total += weight;
        }

        let points = |one: usize| {
            let of_pair =
                |other: usize| f64::from(support[one][other].cmp(&support[other][one]) as i8 + 1);
            let victories: f64 = (0..n).filter(|other| *other != one).map(of_pair).sum();
            let mean_support = support[one].iter().copied().sum::<Amount>().votes()
                / (total.votes() * (n - 1) as f64);
            victories
                + if breaks_ties && mean_support.is_finite() { mean_support / 2.0 } else { 0.0 }
        };
        scaled_to(total.votes(), (0..n).map(|one| if n == 1 { 1.0 } else { points(one) }).collect())
    }

    /// Counts by the Scottish single transferable vote. Returns the final votes, and the winners in
    /// order of election. A tie that no stage breaks goes to an option that a ballot names, and
    /// then to the earlier option.
    pub(crate) fn stv(&self, seats: usize, lots: &mut Lots) -> (Vec<Amount>, Vec<u32>) {
        let rankings = self.lists();
        let n = self.options.len();
        let total: Amount = rankings.values().copied().sum();
        // The quota is a whole number of ballots, so fractions of a vote need a finer unit.
        let is_whole = rankings.values().all(|weight| weight.0 % Amount::ONE.0 == 0);
        let unit = if is_whole {
            Amount::ONE.0
        } else {
            PER_WEIGHT.max(total.0 / u128::from(u64::MAX) + 1)
        };

        let mut count = stv::Count::default();
        count.restart(
            seats,
            are_named(&rankings, n).into_iter().map(|is_named| u64::from(!is_named)),
        );
        for (ranking, weight) in rankings {
            count.add_ballots(u64::try_from(weight.0 / unit).unwrap_or(u64::MAX), ranking);
        }

        // The lowest position among the options that have had the same votes at every stage.
        let mut twins = vec![0; n];
        let mut is_transferred = vec![false; n];
        loop {
            let mut firsts = BTreeMap::new();
            (0..n).for_each(|at| {
                twins[at] = *firsts.entry((twins[at], count.votes(at))).or_insert(at)
            });
            let has_votes: Vec<_> = (0..n).map(|at| count.votes(at) > 0).collect();
            let Some(Transfer::Surplus(from) | Transfer::Exclusion(from)) =
                count.next_stage(&|_, _| true)
            else {
                break;
            };
            lots.add(
                (0..n).filter(|at| twins[*at] == twins[from] && !is_transferred[*at]),
                has_votes[from],
            );
            is_transferred[from] = true;
        }

        let votes = (0..self.options.len())
            .map(|at| Amount(count.votes(at).saturating_mul(unit / stv::ONE_VOTE)));
        (votes.collect(), count.elected().iter().map(|at| self.options[*at]).collect())
    }
}

/// Returns the options of a ballot up to the first rank that it gives to several.
fn before_equal(ranks: &[Vec<u32>]) -> impl Iterator<Item = u32> {
    ranks.iter().take_while(|equals| equals.len() == 1).map(|equals| equals[0])
}

/// Returns, for each option's position, whether any ranking includes that option.
pub(crate) fn are_named(rankings: &BTreeMap<Vec<usize>, Amount>, n_options: usize) -> Vec<bool> {
    let mut is_named = vec![false; n_options];
    rankings.keys().flatten().for_each(|at| is_named[*at] = true);
    is_named
}

/// Replays the rounds of a run-off, and records in `lots` each tie for the lowest number of votes.
fn note_run_off_lots(rankings: &[(Vec<usize>, u128)], dropped: &[bool], lots: &mut Lots) {
    let mut standing: BTreeMap<_, _> = (0..dropped.len()).map(|at| (at, 0_u128)).collect();
    while standing.keys().any(|at| dropped[*at]) {
        standing.values_mut().for_each(|votes| *votes = 0);
        for (ranking, weight) in rankings {
            if let Some(first) = ranking.iter().find(|number| standing.contains_key(&(*number - 1)))
            {
                standing
                    .entry(first - 1)
                    .and_modify(|votes| *votes = votes.saturating_add(*weight));
            }
        }
        let Some((least, lowest)) = standing.iter().map(|(at, votes)| (*votes, *at)).min() else {
            return;
        };
        lots.add(standing.keys().copied().filter(|at| standing[at] == least), least > 0);
        standing.remove(&lowest);
    }
}

/// Returns the part of its weight that a split ballot gives each option. A ballot for one option
/// gives it all.
fn shares(choice: &Choice, weight: Amount) -> impl Iterator<Item = (u32, f64)> {
    let numbers = match choice {
        Choice::Split(numbers) | Choice::Points(numbers) => numbers.clone(),
        Choice::EqualRanks(ranks) => before_equal(ranks).map(|option| (option, 1.0)).collect(),
        _ => choice.options().into_iter().map(|option| (option, 1.0)).collect::<Vec<_>>(),
    };
    let total: f64 = numbers.iter().map(|(_, number)| number).sum();
    numbers
        .into_iter()
        .filter(move |_| total > 0.0)
        .map(move |(option, number)| (option, weight.votes() * number / total))
}

/// Shares out a total in proportion to points.
fn scaled_to(total: f64, points: Vec<f64>) -> Vec<Amount> {
    let sum: f64 = points.iter().sum();
    points
        .into_iter()
        .map(|points| Amount::from_votes(if sum > 0.0 { points / sum * total } else { 0.0 }))
        .collect()
}
