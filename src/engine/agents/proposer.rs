//! Which idea a member submits. It submits what it likes, so honest proposals can be harmful.

use super::Opinion;
use crate::world::{Idea, View};
use folkmoot_base::math;

/// The factor by which a proposer who anticipates opposition shrinks an idea, for each earlier
/// proposal of the stream that was stopped. Every two accepted proposals undo one such step.
const CONCESSION_FACTOR: f64 = 0.98;

/// Returns whether the author of an idea wants it carried out. Indifference is enough.
pub fn wants_to_submit(view: View, idea: &Idea) -> bool {
    let crowd = view.crowd(view.group(idea.proposer), idea.source);
    Opinion::of(&crowd, &view.sight_of_idea(idea, &crowd)).total() >= 0.0
}

/// Returns an idea as its author submits it. An author who anticipates opposition shrinks the idea
/// more, the more often proposals of its stream were stopped.
///
/// Suppose there is one dimension and one veto player, and the organisation's position starts on
/// the far side of that player. The first proposal that passes then lies where the veto player is
/// just indifferent, as in the agenda-setter model (Romer and Rosenthal 1978).
pub fn adapt_proposal(view: View, idea: Idea) -> Idea {
    let Some((stopped, accepted)) = view.acceptance_met(idea.source) else { return idea };
    let steps = f64::from(stopped.saturating_sub(accepted / 2));
    idea.shaded(math::pow(CONCESSION_FACTOR, steps))
}
