//! How many members each group has. Only a scenario with blocs keeps count.

use crate::reuse::reusable;
use crate::world::{Members, Run};
use folkmoot_base::units::GroupId;

#[derive(Default)]
pub(in crate::world) struct Headcounts {
    by_group: Vec<u32>,
    /// The revision of the members that was counted.
    revision: Option<u64>,
}

reusable!(Headcounts: by_group);

impl Headcounts {
    /// Returns the number of members that a group had at the start of the tick. Counts exist only
    /// in a scenario with blocs.
    pub(crate) fn of(&self, group: GroupId) -> u32 {
        self.by_group[group.idx()]
    }
}

impl Members {
    /// Caches the number of active members of every group, unless `Members::revision` is unchanged
    /// since the last count.
    pub(crate) fn count_heads(&mut self, run: &Run) {
        if self.headcounts.revision.replace(self.revision) == Some(self.revision) {
            return;
        }
        self.headcounts.by_group.clear();
        for group in (0..run.in_force.groups.len()).map(GroupId::at) {
            let n_members = self.n_members_of(run, group);
            self.headcounts.by_group.push(n_members);
        }
    }
}
