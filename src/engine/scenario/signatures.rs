//! The stages in which members have a duty to answer: those that wait for their signatures.

use super::Scenario;
use folkmoot_base::rules::route::Next;
use folkmoot_base::rules::{Mechanism, Stage};
use folkmoot_base::units::Ticks;

/// With more members than this for each signature, a stage is a petition, and nobody's duty.
const MAX_MEMBERS_PER_SIGNATURE: u32 = 20;

/// A deadline makes signers at most so many times faster, or none could ever be too short.
const MAX_HASTE: u32 = 5;

/// Returns the signatures without which a proposal fails in a stage outside meetings; 0 in any other.
fn n_signatures(stage: &Stage) -> u32 {
    // Where silence passes a proposal, members may merely object.
    if stage.at_meeting || matches!(stage.on_lapse, Next::Continue | Next::Accept) {
        return 0;
    }

    match &stage.mechanism {
        Mechanism::Executive(_) => 1,
        Mechanism::Council(rule) => rule.approvals.saturating_mul(rule.committees.unwrap_or(1)),
        _ => 0,
    }
}

impl Scenario {
    /// Returns whether any version of the rules waits for a signature.
    #[doc(hidden)]
    pub fn has_signatures(&self) -> bool {
        let kinds = self.all_versions().flat_map(|(.., rules)| &rules.kinds);
        kinds.flat_map(|kind| &kind.route).any(|stage| n_signatures(stage) > 0)
    }

    /// Returns how long after a stage opens its members have looked at the proposal at the latest;
    /// `None` if they have no such duty.
    pub(crate) fn time_to_sign(&self, stage: &Stage, n_members: u32) -> Option<Ticks> {
        if n_members.max(1) > n_signatures(stage).saturating_mul(MAX_MEMBERS_PER_SIGNATURE) {
            return None;
        }

        let days = self.organisation.vigilance.signs_within.in_days();
        let usual = Ticks((days / self.clock.days_per_tick()).ceil() as u32);
        let fastest = Ticks(usual.0 / MAX_HASTE);
        let time = stage.lapses_after.map_or(usual, |limit| limit.clamp(fastest, usual));

        // The tick on which the stage opens is the first.
        Some(Ticks(time.0.saturating_sub(1)))
    }
}
