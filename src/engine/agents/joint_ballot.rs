//! Fills in one ballot over all waiting proposals. A member compares only those it has read, and
//! names only those it wants. Also says which of a round's proposals the readers think best.
//!
#![doc = include_str!("../description/choices.md")]

use super::Opinion;
use crate::world::{Intent, ProposalView, Slot, View};
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::choice::{Mark, Says, TOP, WHOLE};
use folkmoot_base::units::PartyId;

/// The utility of a proposal to a member who is committed to it, in units of merit. The value
/// exceeds any other utility.
const OWN_PROPOSAL_UTILITY: f64 = 1e6;

/// Appends the voters' marks for the proposals that a joint ballot decides in this tick. A voter
/// who has read none of a ballot's proposals gives no marks.
///
/// * `wanted`: a scratch buffer.
pub fn choose(view: View, wanted: &mut Vec<(f64, usize)>, intents: &mut Vec<Intent>) {
    for together in view.slate().chunk_by(|one, next| view.are_compared(*one, *next)) {
        let Asks::Choice(says) = view.matter(together[0]).asks else { continue };
        for party in view.voters(together[0]) {
            if rank_proposals(view, party, together, wanted) {
                scale_utilities(says, wanted);
                for (at, slot) in together.iter().enumerate() {
                    let place = wanted.iter().position(|(_, wanted)| *wanted == at);
                    let mark = place.map_or(Mark::PassedOver, |place| {
                        ballot_mark(says, place, wanted[place].0)
                    });
                    intents.push(Intent::Mark(party, *slot, mark));
                }
            }
        }
    }
}

/// Fills `wanted` with the proposals that a party supports, best first, each as its utility and its
/// index in `together`. Returns `false` if the party has read none of the proposals.
fn rank_proposals(
    view: View,
    party: PartyId,
    together: &[Slot],
    wanted: &mut Vec<(f64, usize)>,
) -> bool {
    wanted.clear();
    let mut has_read = false;

    for (at, slot) in together.iter().enumerate().filter(|(_, slot)| view.has_read(party, **slot)) {
        has_read = true;
        let proposal = view.matter(*slot);
        let crowd = view.crowd(view.group(party), proposal.source);
        let total = utility(view, party, &proposal);
        if total > crowd.tolerance && !view.is_against(party, &proposal) {
            wanted.push((total, at));
        }
    }

    wanted.sort_unstable_by(|one, other| other.0.total_cmp(&one.0).then(one.1.cmp(&other.1)));
    has_read
}

/// Appends, for each proposal whose funding round ends now, the sum of its readers' judgements.
/// Their ballots only say yes or no, so the sum orders the proposals that tie.
pub(crate) fn appraise(view: View, intents: &mut Vec<Intent>) {
    for slot in view.closing_rounds() {
        let proposal = view.matter(slot);
        let mut sum = 0.0;
        for party in view.voters(slot).filter(|party| view.has_read(*party, slot)) {
            if !view.is_against(party, &proposal) {
                sum += utility(view, party, &proposal);
            }
        }
        intents.push(Intent::Appraise(slot, sum));
    }
}

/// Returns what a proposal that a party has read is worth to that party, in units of merit.
fn utility(view: View, party: PartyId, proposal: &ProposalView) -> f64 {
    if view.is_behind(party, proposal) {
        return OWN_PROPOSAL_UTILITY;
    }
    Opinion::of_reader(view, party, proposal).line(view.bloc_stand(party, proposal))
}

/// Rescales a party's utilities to the points or parts of the ballot. A ballot with a single choice
/// keeps only the best proposal.
fn scale_utilities(says: Says, wanted: &mut Vec<(f64, usize)>) {
    let best = wanted.first().map_or(1.0, |(best, _)| *best);
    let all: f64 = wanted.iter().map(|(much, _)| much).sum();
    match says {
        Says::One => wanted.truncate(1),
        Says::Any | Says::Order => {}
        Says::Points => wanted.iter_mut().for_each(|(much, _)| *much *= f64::from(TOP) / best),
        Says::Parts => wanted.iter_mut().for_each(|(much, _)| *much *= f64::from(WHOLE) / all),
    }
}

/// Returns the mark for the proposal that a voter ranks at `place`, from 0, with the scaled utility
/// `much`. A supported proposal gets at least one point or part.
fn ballot_mark(says: Says, place: usize, much: f64) -> Mark {
    let number = (much + 0.5).max(1.0) as u16;
    match says {
        Says::One | Says::Any => Mark::Named,
        Says::Order => Mark::Place(u16::try_from(place + 1).unwrap_or(u16::MAX)),
        Says::Points => Mark::Points(number),
        Says::Parts => Mark::Part(number),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ballot_says_as_much_as_it_lets_its_owner_say() {
        let liked = [(2.0, 3), (1.0, 0), (0.01, 1)];
        for (says, marks) in [
            (Says::One, vec![Mark::Named]),
            (Says::Any, vec![Mark::Named; 3]),
            (Says::Order, vec![Mark::Place(1), Mark::Place(2), Mark::Place(3)]),
            (Says::Points, vec![Mark::Points(10), Mark::Points(5), Mark::Points(1)]),
            (Says::Parts, vec![Mark::Part(664), Mark::Part(332), Mark::Part(3)]),
        ] {
            let mut wanted = liked.to_vec();
            scale_utilities(says, &mut wanted);
            let found: Vec<Mark> = wanted
                .iter()
                .enumerate()
                .map(|(place, (much, _))| ballot_mark(says, place, *much))
                .collect();
            assert_eq!(found, marks, "{says:?}");
        }
    }
}
