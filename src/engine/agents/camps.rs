//! Which groups agree on one slate of candidates.
//!
//! Two groups join forces if what parts them is small beside what parts both from the other
//! electors. No fixed distance can say that: aims that are a deep split in one organisation are a
//! nuance in another.
//!
//! | distance between the two, as a share of that to the others | one slate |
//! |---|---|
//! | up to a half | always |
//! | from a half to 1 | less and less often, by a lot for each election |
//! | 1 or more, or there are no others | never, unless their aims are the same |
//!
//! The lot keeps a hundredth of a distance from deciding every election.

use super::preferences::{Candidate, Poll};
use crate::world::View;
use folkmoot_base::units::GroupId;

/// The share of their distance from the other electors up to which two groups always agree on a
/// slate; assumed.
const ALWAYS_ALLIED_UP_TO: f64 = 0.5;

/// The alliances of one election, with buffers that serve every election of a run.
#[derive(Default)]
pub(super) struct Camps {
    /// By group, the votes of its members who take part.
    votes: Vec<f64>,
    /// The groups that have a candidate.
    standing: Vec<GroupId>,
    /// For each pair of groups, row by row, whether they are of one camp.
    is_allied: Vec<bool>,
}

impl Camps {
    /// Decides which groups of the `candidates` agree on a slate in today's election.
    pub(super) fn form(&mut self, poll: Poll, candidates: &[Candidate]) {
        let Poll { view, body, .. } = poll;
        let n_groups = view.n_groups();
        let weight = view.elector_weights(body);

        self.votes.clear();
        self.votes.resize(n_groups, 0.0);
        for &voter in poll.voters {
            self.votes[view.group(voter).idx()] += weight(voter) as f64;
        }

        self.standing.clear();
        for group in candidates.iter().map(|candidate| view.group(candidate.party)) {
            if !self.standing.contains(&group) {
                self.standing.push(group);
            }
        }

        let tolerance = ALWAYS_ALLIED_UP_TO + (1.0 - ALWAYS_ALLIED_UP_TO) * view.goodwill(body);
        self.is_allied.clear();
        self.is_allied.resize(n_groups * n_groups, false);
        for &one in &self.standing {
            for &other in &self.standing {
                let apart = view.distance_of_aims(one, other);
                self.is_allied[one.idx() * n_groups + other.idx()] =
                    apart <= 0.0 || apart < tolerance * self.distance_to_others(view, one, other);
            }
        }
    }

    /// Returns whether two groups with candidates are of one camp.
    pub(super) fn are_allied(&self, one: GroupId, other: GroupId) -> bool {
        self.is_allied[one.idx() * self.votes.len() + other.idx()]
    }

    /// Returns the mean distance of the voters from the nearer of two groups; 0 if all have the
    /// aims of one of them. A voter counts by its votes times that distance, so that it does not
    /// matter in how many groups a scenario writes a camp.
    fn distance_to_others(&self, view: View, one: GroupId, other: GroupId) -> f64 {
        let mut sum = 0.0;
        let mut total_weight = 0.0;
        for (at, votes) in self.votes.iter().enumerate() {
            let from = |group| view.distance_of_aims(group, GroupId::at(at));
            let distance = from(one).min(from(other));
            sum += votes * distance * distance;
            total_weight += votes * distance;
        }
        if total_weight > 0.0 { sum / total_weight } else { 0.0 }
    }
}
