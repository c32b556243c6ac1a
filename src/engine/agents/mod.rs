//! Agent behaviour. Agents read a [`View`] and write [`Intent`]s; all see the same state, in
//! whatever order they act.
//!
//! An agent never learns the name of a rule, the truth about a proposal, or another's plan: the
//! view has no such thing.
//!
#![doc = include_str!("../description/concepts.md")]

mod ballot_paper;
mod ballots_and_objections;
mod bloc_members;
mod camps;
mod electing;
mod joint_ballot;
mod judging;
mod leaving;
mod opinion;
mod preferences;
mod proposer;
mod protesting;
mod reviewing;
mod second_look;
mod slates;
mod standing;
mod voter;
mod whistleblowing;

pub(crate) use ballots_and_objections::{keep_prospective_supporters, keep_supporters};
pub(crate) use bloc_members::find_absentees;
pub(crate) use electing::{ElectionCount, support_recall};
pub(crate) use joint_ballot::appraise;
pub use joint_ballot::choose;
pub use leaving::decide as decide_to_leave;
pub use opinion::Opinion;
pub use proposer::{adapt_proposal, wants_to_submit};
pub use protesting::decide as decide_to_protest;
pub(crate) use reviewing::count_opponents;
pub(crate) use voter::Consultation;
pub use voter::{Reading, Response, Voter};
pub use whistleblowing::speak_up;

use crate::world::{Hearing, Intent, Slot, View};
use folkmoot_base::rules::Asks;
use folkmoot_base::units::PartyId;

/// The largest group whose data stays in the processor's cache.
const MAX_CACHED_MEMBERS: usize = 2_000;
/// The number of readers whose data is prefetched at a time, in a group too large for the cache.
const BATCH_SIZE: usize = 64;

/// Replaces `intents` with the responses of the readers in `fresh` to the proposals that they have
/// just read, and with the judges' rulings at `hearings`.
pub fn decide(
    view: View,
    mut fresh: &[(PartyId, Slot)],
    hearings: &[Hearing],
    intents: &mut Vec<Intent>,
) {
    intents.clear();

    while let Some(&(first, slot)) = fresh.first() {
        let group = view.group(first);
        let proposal = view.matter(slot);
        let crowd = view.crowd(group, proposal.source);
        let members = view.parties_of(group);
        let mut n_alike = fresh
            .iter()
            .take_while(|(party, read)| *read == slot && members.contains(&party.idx()))
            .count();
        if let Some(lone) = view.odd_one_out()
            && let Some(at) = fresh[..n_alike].iter().position(|(party, _)| *party == lone)
        {
            // That member is not like the rest of its group.
            n_alike = at.max(1);
        }
        let readers = fresh.split_off(..n_alike).unwrap_or_default();

        if let Some(stand) = view.bloc_stand(first, &proposal) {
            for (party, _) in readers {
                bloc_members::respond(view, *party, &proposal, &crowd, stand, intents);
            }
        } else if let Some(undiscussed) = proposal.undiscussed() {
            for (party, _) in readers {
                ballots_and_objections::act_after_discussion(
                    view,
                    *party,
                    [&undiscussed, &proposal],
                    &crowd,
                    intents,
                );
            }
        } else {
            for batch in readers.chunks(BATCH_SIZE) {
                if members.len() > MAX_CACHED_MEMBERS {
                    view.prefetch_readers(batch);
                }
                for (party, _) in batch {
                    if let Some(intent) =
                        ballots_and_objections::act(view, *party, &proposal, &crowd)
                    {
                        intents.push(intent);
                    }
                }
            }
        }

        if proposal.asks == Asks::Nothing {
            let teller = readers
                .iter()
                .find(|(party, _)| whistleblowing::reports_theft(view, *party, &proposal));
            intents.extend(teller.map(|(party, _)| Intent::Tell(*party, slot)));
        }
    }

    intents
        .extend((0..).zip(hearings).map(|(number, hearing)| judging::rule(view, number, hearing)));
}
