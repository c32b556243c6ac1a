//! Instant run-off: the last candidate is eliminated, and its ballots transfer to their next
//! preference.
//!
//! ```text
//!   A 4  B 3  C 2  ->  C goes, and both its ballots name B next  ->  A 4  B 5: B wins
//! ```

/// Counts in rounds until a choice has more than half of the ballots that still name one, or one
/// alone is left.
///
/// In a tie for last place, the choice that had fewer votes when they last differed is eliminated.
/// If they never differed, it is the later in `standing`.
///
/// * `ballots`: choices, numbered from 1 and best first, and power.
/// * `standing`: choices that may go, from 0; then, those that are left.
/// * `dropped`: by choice, those that are out from the beginning; then, all that are out. What
///   neither stands nor is out stays to the end: "none of these", with which whoever is left is
///   compared.
/// * `votes`: filled with the votes of the last round.
///
/// # Source
/// Robert's Rules of Order, preferential voting. Bylaws break a tie for the last place by the
/// rounds before, then by lot; we take the order instead of a lot.
pub fn run_off<'b>(
    ballots: impl Iterator<Item = (&'b [usize], u128)> + Clone,
    standing: &mut Vec<usize>,
    dropped: &mut [bool],
    votes: &mut [u128],
) {
    loop {
        count_first_choices(ballots.clone(), dropped, votes);
        let all = votes.iter().copied().fold(0, u128::saturating_add);
        if standing.len() < 2 || votes.iter().any(|votes| *votes > all / 2) {
            return;
        }
        sort_by_votes(standing, votes);
        // Whoever is first on no ballot leaves none to be counted anew.
        while let Some(last) = standing.pop() {
            dropped[last] = true;
            if votes[last] > 0 || standing.len() < 2 {
                break;
            }
        }
    }
}

/// Counts every ballot for the first of its choices that is not out.
pub(super) fn count_first_choices<'b>(
    ballots: impl Iterator<Item = (&'b [usize], u128)>,
    dropped: &[bool],
    votes: &mut [u128],
) {
    votes.fill(0);
    for (choices, power) in ballots {
        if let Some(first) = choices.iter().find(|choice| !dropped[**choice - 1]) {
            votes[first - 1] = u128::saturating_add(votes[first - 1], power);
        }
    }
}

/// Puts those with the most votes first. Equals keep their order, which is that of the round
/// before.
fn sort_by_votes(standing: &mut [usize], votes: &[u128]) {
    for at in 1..standing.len() {
        let own = votes[standing[at]];
        let place = standing[..at].partition_point(|other| votes[*other] >= own);
        standing[place..=at].rotate_right(1);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Choices by number, the first that may go and then those that stay to the end; who is left
    /// with votes, and how many.
    #[track_caller]
    fn check(may_go: usize, stay: usize, ballots: &[(&[usize], u128)], left: &[(usize, u128)]) {
        let mut standing = (0..may_go).collect();
        let n = may_go + stay;
        let mut dropped = vec![false; n];
        let mut votes = vec![9; n];
        run_off(ballots.iter().copied(), &mut standing, &mut dropped, &mut votes);
        let found: Vec<(usize, u128)> = (1..).zip(votes).filter(|(_, votes)| *votes > 0).collect();
        assert_eq!(found, left, "{ballots:?}");
    }

    #[test]
    fn whoever_is_last_goes_and_stays_out() {
        check(3, 0, &[(&[1, 2, 3], 4), (&[2, 1, 3], 3), (&[3, 2, 1], 2)], &[(1, 4), (2, 5)]);
        // The fourth is first on no ballot, so it is out before the first of the others is.
        check(4, 0, &[(&[1, 4], 3), (&[2, 4], 4), (&[3, 4, 2], 2)], &[(1, 3), (2, 6)]);
        check(6, 0, &[(&[5], 1), (&[2, 6, 4, 3, 1], 1), (&[1, 3, 4, 6, 2], 1)], &[(1, 2)]);
    }

    #[test]
    fn more_than_half_of_the_ballots_that_still_count_is_enough() {
        check(3, 0, &[(&[1], 5), (&[2], 2), (&[3], 2)], &[(1, 5), (2, 2), (3, 2)]);
        check(3, 0, &[(&[1], 4), (&[2], 3), (&[3], 2)], &[(1, 4), (2, 3)]);
        check(1, 0, &[(&[1], 1), (&[], 8)], &[(1, 1)]);
        check(3, 0, &[(&[], 8)], &[]);
        check(0, 0, &[], &[]);
    }

    #[test]
    fn a_tie_goes_by_the_rounds_before_and_then_by_the_order() {
        // Second and third are equal once the fourth is out; the second had fewer before.
        check(4, 0, &[(&[1], 5), (&[2], 2), (&[3], 3), (&[4, 2], 1)], &[(1, 5), (3, 3)]);
        // As before, and the last two are equal: the first led when they last differed.
        check(3, 0, &[(&[1], 5), (&[2], 4), (&[3, 2], 1)], &[(1, 5)]);
        check(2, 0, &[(&[1], 5), (&[2], 5)], &[(1, 5)]);
        check(3, 0, &[(&[1], 2), (&[2, 3], 2), (&[3, 2], 2)], &[(1, 2), (2, 4)]);
    }

    #[test]
    fn what_may_not_go_is_compared_with_who_is_left() {
        // Nobody's first choice but two, and yet more would rather have the third than either.
        check(2, 1, &[(&[1, 3], 4), (&[2, 3], 3), (&[3], 2)], &[(1, 4), (3, 5)]);
        check(2, 1, &[(&[1, 2, 3], 4), (&[2, 1, 3], 3), (&[3], 2)], &[(1, 7), (3, 2)]);
    }

    /// Burlington's mayor of 2009, by the three that had a chance: Montroll, whom most prefer to
    /// each of the others, goes first, and Kiss overtakes Wright, 4 314 to 4 064.
    #[test]
    fn a_published_election_comes_out_as_it_did() {
        let montroll = 1;
        let kiss = 2;
        let wright = 3;
        let ballots: [(&[usize], u128); 9] = [
            (&[montroll, kiss, wright], 1332),
            (&[montroll, wright, kiss], 767),
            (&[montroll], 455),
            (&[kiss, montroll, wright], 2043),
            (&[kiss, wright, montroll], 371),
            (&[kiss], 568),
            (&[wright, montroll, kiss], 1513),
            (&[wright, kiss, montroll], 495),
            (&[wright], 1289),
        ];
        check(3, 0, &ballots, &[(kiss, 4314), (wright, 4064)]);
    }
}
