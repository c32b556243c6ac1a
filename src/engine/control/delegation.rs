//! Who casts whose votes in a stage, if everybody who has a delegate leaves the vote to it.

use folkmoot_base::power::Participants;
use folkmoot_base::rules::Side;
use folkmoot_base::rules::delegation::liquid::Passing;
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{PartyId, Weight};

/// Removes the delegating members from a stage, and adds their weight to their delegates' as far as
/// `rule` allows. The rest of the weight is recorded in `stage.lost`. A member keeps its vote if
/// its delegate has no seat, or if it is in a circle or too many steps from a voter.
///
/// * `delegates`: the delegate of each party.
pub(super) fn delegate_votes(
    stage: &mut Participants,
    rule: Passing,
    delegates: &[Option<PartyId>],
) {
    let seats = &mut stage.assembly.seats;
    seats.stable_sort_by_key(|(party, _)| *party);
    let seat_of =
        |delegate: PartyId| seats.binary_search_by_key(&delegate, |(party, _)| *party).ok();
    let next: Vec<_> =
        seats.iter().map(|(party, _)| delegates[party.idx()].and_then(seat_of)).collect();

    let mut entrusted = vec![None::<Side>; seats.len()];
    for (at, (voter, hops)) in voters(&next, rule.hops).into_iter().enumerate() {
        let of_voter = entrusted[voter].get_or_insert_default();
        if hops > 0 {
            of_voter.add(rule.passed_on(seats[at].1.weight, hops));
        }
    }

    let electorate: Weight = seats.iter().map(|(_, seat)| seat.weight).sum();
    stage.lost = electorate;
    for ((party, mut seat), entrusted) in std::mem::take(seats).into_iter().zip(entrusted) {
        let Some(entrusted) = entrusted else { continue };
        seat.weight = rule.carried(seat.weight, entrusted.weight, electorate);
        stage.lost -= seat.weight;
        stage.n_represented.push(entrusted.seats);
        seats.push((party, seat));
    }
}

/// Returns, for each seat, the seat that votes for it and the number of steps to it. A member votes
/// itself if it has no delegate, is in a circle, or would be more than `most_hops` from a voter.
fn voters(next: &[Option<usize>], most_hops: Option<u32>) -> Vec<(usize, u32)> {
    let mut n_waiting = vec![0_usize; next.len()];
    next.iter().flatten().for_each(|delegate| n_waiting[*delegate] += 1);
    // Everybody comes before its delegate. Those in a circle are never reached.
    let mut order: Vec<_> = (0..next.len()).filter(|at| n_waiting[*at] == 0).collect();
    let mut done = 0;
    while let Some(seat) = order.get(done) {
        if let Some(delegate) = next[*seat] {
            n_waiting[delegate] -= 1;
            order.extend((n_waiting[delegate] == 0).then_some(delegate));
        }
        done += 1;
    }

    let mut voters: Vec<_> = (0..next.len()).map(|at| (at, 0)).collect();
    for at in order.into_iter().rev() {
        let through = next[at].map(|delegate| (voters[delegate].0, voters[delegate].1 + 1));
        voters[at] = through
            .filter(|(_, hops)| most_hops.is_none_or(|most| *hops <= most))
            .unwrap_or((at, 0));
    }
    voters
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn members_in_a_circle_or_too_far_from_a_voter_vote_themselves() {
        let chain = [None, Some(0), Some(1), Some(2), Some(3)];
        assert_eq!(voters(&chain, None), [(0, 0), (0, 1), (0, 2), (0, 3), (0, 4)]);
        assert_eq!(voters(&chain, Some(2)), [(0, 0), (0, 1), (0, 2), (3, 0), (3, 1)]);
        assert_eq!(
            voters(&[Some(1), Some(0), Some(1), Some(2)], None),
            [(0, 0), (1, 0), (1, 1), (1, 2)]
        );
    }
}
