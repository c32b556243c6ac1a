//! The count of sure seats under a single vote, against every way in which the others can vote.

use crate::engine::random::Choices;
use folkmoot_base::rules::Side;
use folkmoot_base::rules::election::Election;
use folkmoot_base::units::{BodyId, Ticks, Weight};

/// Returns the votes of some candidates for every way in which electors can choose among them.
fn all_tallies(weights: &[u64], n_candidates: usize) -> Vec<Vec<u64>> {
    let mut tallies = vec![vec![0; n_candidates]];
    for weight in weights {
        let earlier = std::mem::take(&mut tallies);
        for (tally, at) in earlier.iter().flat_map(|it| (0..n_candidates).map(move |at| (it, at))) {
            let mut next = tally.clone();
            next[at] += weight;
            next.sort_unstable();
            tallies.push(next);
        }
        tallies.sort_unstable();
        tallies.dedup();
    }
    tallies
}

/// Returns whether the side can spread its votes so that `n_won` candidates win, whatever the
/// others do. A tie goes to the others.
fn is_sure(own: &[u64], others: &[u64], n_seats: usize, n_won: usize) -> bool {
    let weakest = all_tallies(own, n_won).iter().map(|tally| tally[0]).max().unwrap();
    all_tallies(others, n_seats - n_won + 1).iter().all(|rivals| rivals[0] < weakest)
}

fn sure_seats(own: &[u64], others: &[u64], n_seats: u32) -> usize {
    let others = Side { seats: others.len() as u32, weight: Weight(others.iter().sum()) };
    Election::plain(BodyId(0), n_seats, Ticks(1)).sure_seats(own, others) as usize
}

#[test]
fn no_way_of_voting_leaves_the_side_fewer_seats_than_counted() {
    let mut n_exact = 0;
    for number in 0..300 {
        let c = &mut Choices::of("sure seats", number);
        let heaviest = if number % 3 == 0 { 1 } else { 12 };
        let n_electors = c.between(1, 8);
        let all: Vec<u64> = (0..n_electors).map(|_| c.between(1, heaviest).into()).collect();
        let (own, others) = all.split_at(c.between(1, n_electors) as usize);
        let mut own = own.to_vec();
        own.sort_unstable_by(|one, other| other.cmp(one));

        let n_seats = c.between(1, 5) as usize;
        let n_won = sure_seats(&own, others, n_seats as u32);
        let case = format!("{own:?} against {others:?}: {n_won} of {n_seats}");
        assert!(n_won == 0 || is_sure(&own, others, n_seats, n_won), "{case}");

        let is_exact = n_won == n_seats || !is_sure(&own, others, n_seats, n_won + 1);
        assert!(is_exact || heaviest > 1, "{case}");
        n_exact += usize::from(is_exact);
    }
    assert!(n_exact >= 270, "{n_exact}");
}

#[test]
fn one_heavy_vote_wins_one_seat() {
    assert_eq!(sure_seats(&[60, 1, 1, 1, 1], &[1; 36], 9), 1);
}
