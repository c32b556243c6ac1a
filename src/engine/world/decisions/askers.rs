//! Whose request a proposal is, for the limits on each person.
//!
//! A table may name more askers than the asking body has members. Some member then proposes for
//! several of them, but each asker is a person with limits of their own.

use crate::world::{Decisions, Run};
use folkmoot_base::units::{PartyId, ProposalId};

/// A person who asks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Asker {
    /// The member who proposes.
    Member(PartyId),
    /// The person with this number in the lists of requests.
    Listed(u32),
}

impl Decisions<'_> {
    pub(crate) fn asker_of(&self, run: &Run, proposal: ProposalId) -> Asker {
        let at = proposal.idx();
        let list = self.source_of(run, proposal).list().filter(|_| !self.proposals.adversary[at]);
        let number = list.and_then(|list| list.nth(self.proposals.arrival[at]).asker);
        number.map_or(Asker::Member(self.proposals.proposer[at]), Asker::Listed)
    }
}
