//! Counts the decisions in which a member or group had a role, once per decision even across
//! several stages.

use super::id;
use crate::scenario::Scenario;
use folkmoot_base::rules::Stage;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::units::ProposalId;

/// Returns whether a scenario's runs show who was decisive. That is `false` only if the routes have
/// joint ballots, and no stage in which a body decides one proposal at a time.
pub(crate) fn reports_parts(scenario: &Scenario) -> bool {
    let stages = || {
        scenario.all_versions().flat_map(|(.., rules)| &rules.kinds).flat_map(|kind| &kind.route)
    };
    let alone = |stage: &Stage| stage.decider != Decider::Nobody && !stage.mechanism.is_joint();
    stages().any(alone) || !stages().any(|stage| stage.mechanism.is_joint())
}

/// Returns whether a metric reads who was decisive, so that
/// [`Simulation::without_pivots`](crate::engine::Simulation::without_pivots) would change its
/// value.
pub fn needs_pivots(id: &str, scenario: &Scenario) -> bool {
    let by_control =
        |(.., rules): (_, _, &Scenario)| rules.organisation.captured.by_control.is_some();
    ["decisive_share_", "swung_share_", "could_flip_share_", id::POWER_IMBALANCE]
        .iter()
        .any(|start| id.starts_with(start))
        || id.starts_with("capture") && scenario.all_versions().any(by_control)
}

/// Counts, for each party or group, the decisions in which it had a role, such as being decisive.
#[derive(Clone, Debug, Default)]
pub struct Pivots {
    /// The number of decisions for each party or group, up to the last one that had any role.
    n_decisions_by_row: Vec<u32>,
    /// The roles in proposals that are not decided yet.
    pending_roles: Vec<(ProposalId, usize)>,
}

impl Pivots {
    /// Notes that the party or group at index `row` had a role in a stage of a proposal.
    pub fn note(&mut self, row: usize, proposal: ProposalId) {
        self.pending_roles.push((proposal, row));
    }

    /// Forgets the pending roles in a decided proposal. If the warm-up is over (`counts`), credits
    /// the decision once to each party or group that had a role.
    pub fn decide(&mut self, proposal: ProposalId, counts: bool) {
        if self.pending_roles.is_empty() {
            return;
        }
        let mut parts: Vec<_> =
            self.pending_roles.extract_if(.., |(about, _)| *about == proposal).collect();
        parts.sort_unstable();
        parts.dedup();
        for (_, row) in parts.into_iter().filter(|_| counts) {
            self.n_decisions_by_row.resize(self.n_decisions_by_row.len().max(row + 1), 0);
            self.n_decisions_by_row[row] += 1;
        }
    }

    /// Returns the number of decisions in which the party or group at index `row` had a role.
    pub fn of(&self, row: usize) -> u32 {
        self.n_decisions_by_row.get(row).copied().unwrap_or(0)
    }

    /// Returns the largest number of decisions in which any one party or group had a role.
    pub fn most(&self) -> u32 {
        self.n_decisions_by_row.iter().copied().max().unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_decision_counts_once_for_a_party_whatever_comes_between() {
        let decisions = |tally: &Pivots| [0, 1].map(|row| tally.of(row));
        let mut tally = Pivots::default();
        for (row, proposal) in [(0, 0), (0, 1), (1, 0), (0, 0)] {
            tally.note(row, ProposalId(proposal));
        }
        tally.decide(ProposalId(0), true);
        assert_eq!(decisions(&tally), [1, 1]);
        tally.decide(ProposalId(1), true);
        tally.note(0, ProposalId(2));
        tally.decide(ProposalId(2), false);
        assert_eq!((decisions(&tally), tally.most()), ([2, 1], 2));
        assert!(tally.pending_roles.is_empty());
    }
}
