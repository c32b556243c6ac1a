//! The first day of an organisation that some newcomers have joined, for counts from the rules.

use super::{Member, Scenario, Versions};
use folkmoot_base::units::{GroupId, PartyId, Weight};

impl Scenario {
    /// Returns the scenario with further members in a group, and their ids. They hold no tokens,
    /// and each pledges the group's mean. The result has no later changes, and is not meant to be
    /// run.
    pub fn with_newcomers(&self, id: GroupId, n_newcomers: u32) -> (Scenario, Vec<PartyId>) {
        let mut joined = Scenario { unmoved: None, versions: Versions::default(), ..self.clone() };
        joined.changes.clear();
        for later in &mut joined.groups[id.idx() + 1..] {
            later.first.0 += n_newcomers;
        }

        let n_founders = self.n_founders(id);
        let group = &mut joined.groups[id.idx()];
        let pledge = Some(group.pledge.moments().0);
        let newcomer = Member { pledge, tokens: Some(Weight(0)), ..Member::default() };

        // The rows of members who only come later stay empty.
        group.membership.spare_rows += group.count - n_founders;
        group.membership.later = false;
        group.count = n_founders + n_newcomers;
        group.members.resize(n_founders as usize, Member::default());
        group.members.resize(group.count as usize, newcomer);

        let first = group.first.0 + n_founders;
        (joined, (first..first + n_newcomers).map(PartyId).collect())
    }
}
