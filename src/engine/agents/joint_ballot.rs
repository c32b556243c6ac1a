//! Fills in one ballot over all waiting proposals. A member compares only those it has read, and
//! names only those it wants.
//!
#![doc = include_str!("../description/choices.md")]

use super::Opinion;
use crate::world::{Intent, Slot, View};
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::choice::{Mark, Says, TOP, WHOLE};
use folkmoot_base::units::PartyId;

/// How much somebody wants a proposal that it is behind, units of merit: more than anything else.
const OWN_PROPOSAL_UTILITY: f64 = 1e6;

/// Ballots on everything that is chosen from tonight.
///
/// * `wanted`: a buffer.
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

/// Finds what a party wants, how much, and where it stands, the best first; `false` if it has read
/// nothing.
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
        let total = if view.is_behind(party, &proposal) {
            OWN_PROPOSAL_UTILITY
        } else {
            Opinion::of(&crowd, &view.sight(party, &proposal, &crowd))
                .line(view.bloc_stand(view.group(party), &proposal))
        };
        if total > crowd.tolerance && !view.is_against(party, &proposal) {
            wanted.push((total, at));
        }
    }
    wanted.sort_unstable_by(|one, other| other.0.total_cmp(&one.0).then(one.1.cmp(&other.1)));
    has_read
}

/// Turns how much a party wants things into what its ballot says of them: nothing is left of what
/// there is no room for.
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

/// What a ballot says of what stands in a place of its owner's, from 0. Whatever is wanted gets
/// something.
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
