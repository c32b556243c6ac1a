//! Takes a register from a roll. A record stores no absences, so the weights of members who never
//! voted would otherwise be lost.

use super::draft::Draft;
use crate::amount::Amount;

/// Each member on a proposal's roll, present or not, with their weight, in the order of the list of
/// voters.
pub(crate) type Call = Vec<(u32, Option<Amount>)>;

/// Whether all proposals so far have had the same roll of members and weights.
#[derive(Default)]
pub(crate) enum Roll {
    #[default]
    Unseen,
    Constant(Call),
    Varying,
}

impl Roll {
    pub(crate) fn add(&mut self, call: Call) {
        match self {
            _ if call.is_empty() => {}
            Roll::Unseen => *self = Roll::Constant(call),
            Roll::Constant(known) if *known != call => *self = Roll::Varying,
            _ => {}
        }
    }
}

/// Uses a weighted roll as the register, if there is no register, the roll never changes, and
/// somebody on it never voted.
pub(crate) fn keep_as_register(draft: &mut Draft, has_voted: &[bool]) {
    let Roll::Constant(call) = &draft.roll else { return };
    if draft.holders.is_empty() && call.iter().any(|(voter, _)| !has_voted[*voter as usize]) {
        let holders = call
            .iter()
            .map(|(voter, weight)| Some((draft.voters[*voter as usize].clone(), (*weight)?)));
        draft.holders = holders.collect::<Option<_>>().unwrap_or_default();
    }
}
