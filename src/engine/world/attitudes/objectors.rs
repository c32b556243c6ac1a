//! The members who objected to each unfinished proposal, as linked lists in one buffer, so that the
//! cost of an operation does not depend on the objections to other proposals.

use crate::reuse::reusable;
use folkmoot_base::units::{PartyId, ProposalId};

#[derive(Default)]
pub(super) struct Objectors {
    /// Each objector, with the index of the next node in the same list.
    nodes: Vec<(PartyId, Option<u32>)>,
    /// By proposal, the first node of its list.
    heads: Vec<Option<u32>>,
    /// The head of the list of reusable nodes.
    free: Option<u32>,
    /// Whether each party has left. Parties beyond the end of the vector have not.
    has_left: Vec<bool>,
}

reusable!(Objectors: nodes, heads, has_left);

impl Objectors {
    pub(crate) fn add(&mut self, party: PartyId, proposal: ProposalId) {
        debug_assert!(
            self.has_left.get(party.idx()) != Some(&true),
            "a member's row is never reused"
        );
        self.heads.resize(self.heads.len().max(proposal.idx() + 1), None);
        let at = self.free.unwrap_or(self.nodes.len() as u32);
        let node = (party, self.heads[proposal.idx()].replace(at));
        match self.nodes.get_mut(at as usize) {
            Some(unused) => self.free = std::mem::replace(unused, node).1,
            None => self.nodes.push(node),
        }
    }

    /// Marks a party as having left, so that `drain` skips its objections.
    pub(crate) fn remove_party(&mut self, party: PartyId) {
        self.has_left.resize(self.has_left.len().max(party.idx() + 1), false);
        self.has_left[party.idx()] = true;
    }

    /// Removes the objections to a proposal, and calls `visit` with the party of each, unless that
    /// party has left.
    pub(crate) fn drain(&mut self, proposal: ProposalId, mut visit: impl FnMut(PartyId)) {
        let mut next = self.heads.get_mut(proposal.idx()).and_then(Option::take);
        while let Some(at) = next {
            let (party, link) = &mut self.nodes[at as usize];
            next = std::mem::replace(link, self.free.replace(at));
            if self.has_left.get(party.idx()) != Some(&true) {
                visit(*party);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_objection_of_a_remaining_member_is_visited_once_and_its_node_is_reused() {
        let mut objectors = Objectors::default();
        let drained = |objectors: &mut Objectors, proposal| {
            let mut parties = Vec::new();
            objectors.drain(ProposalId(proposal), |party| parties.push(party.0));
            parties
        };
        [(1, 3), (2, 0), (4, 3), (1, 3)]
            .into_iter()
            .for_each(|(party, to)| objectors.add(PartyId(party), ProposalId(to)));
        objectors.remove_party(PartyId(4));
        assert_eq!(
            [3, 3, 9].map(|proposal| drained(&mut objectors, proposal)),
            [vec![1, 1], vec![], vec![]]
        );
        (5..8).for_each(|party| objectors.add(PartyId(party), ProposalId(0)));
        assert_eq!((drained(&mut objectors, 0), objectors.nodes.len()), (vec![7, 6, 5, 2], 4));
    }
}
