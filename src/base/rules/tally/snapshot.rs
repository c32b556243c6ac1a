//! Approval and ranked choice as Snapshot counts them.

use super::run_off::count_first_choices;

/// Adds the power of each ballot to every choice that it names.
///
/// * `ballots`: choices, numbered from 1, and power; `votes`: by choice.
///
/// # Source
/// snapshot-labs/snapshot.js @efa5de15, `src/voting/approval.ts`.
pub fn add_up<'b>(ballots: impl Iterator<Item = (&'b [usize], u128)>, votes: &mut [u128]) {
    for (choices, power) in ballots {
        choices
            .iter()
            .for_each(|choice| votes[choice - 1] = u128::saturating_add(votes[choice - 1], power));
    }
}

/// Counts in rounds: a ballot counts for the first of its choices that is left, and for none once
/// they are all gone. Counting stops when one has more than half, or when fewer than three are
/// left; else the lowest is dropped, of equal ones the first in number. A choice that is first on
/// no ballot has 0 votes, so it goes first. An [instant run-off](super::run_off) breaks ties
/// otherwise, and goes on until one is left.
///
/// * `ballots`: choices, numbered from 1 and best first, and power.
/// * `dropped`: by choice, those that are out from the beginning; then, all that are out in the
///   end.
/// * `votes`: filled with the votes of the last round.
///
/// # Source
/// As [`add_up`], `src/voting/rankedChoice.ts`.
pub fn last_round<'b>(
    ballots: impl Iterator<Item = (&'b [usize], u128)> + Clone,
    dropped: &mut [bool],
    votes: &mut [u128],
) {
    loop {
        count_first_choices(ballots.clone(), dropped, votes);
        let standing = || votes.iter().enumerate().filter(|(choice, _)| !dropped[*choice]);
        let all = votes.iter().copied().fold(0, u128::saturating_add);
        let top = votes.iter().copied().max().unwrap_or(0);
        match standing().min_by_key(|(choice, votes)| (**votes, *choice)) {
            Some((lowest, _)) if top <= all / 2 && standing().count() >= 3 => {
                dropped[lowest] = true
            }
            Some(_) | None => return,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lowest_is_dropped_and_of_equal_ones_the_first() {
        for (ballots, expected) in [
            (vec![(&[1, 2, 3][..], 6), (&[2, 1, 3], 3), (&[3, 2, 1], 2)], [6, 3, 2]),
            (vec![(&[1, 2, 3], 5), (&[2, 1, 3], 4), (&[3, 2, 1], 2)], [5, 6, 0]),
            (vec![(&[1, 2, 3], 2), (&[2, 1, 3], 2), (&[3, 1, 2], 2)], [0, 4, 2]),
            (vec![(&[1, 2, 3], 5), (&[2, 1, 3], 5)], [5, 5, 0]),
            (vec![], [0, 0, 0]),
        ] {
            let mut votes = [9; 3];
            last_round(ballots.iter().copied(), &mut [false; 3], &mut votes);
            assert_eq!(votes, expected, "{ballots:?}");
        }
    }

    #[test]
    fn a_choice_that_is_first_nowhere_goes_first_and_stays_out() {
        for (powers, expected) in [([1, 1, 1], [0, 2, 1, 0]), ([4, 3, 2], [6, 3, 0, 0])] {
            let rankings = [&[1, 4, 2, 3][..], &[2, 4, 1, 3], &[3, 4, 1, 2]];
            let mut votes = [0; 4];
            last_round(rankings.into_iter().zip(powers), &mut [false; 4], &mut votes);
            assert_eq!(votes, expected, "{powers:?}");
        }
    }
}
