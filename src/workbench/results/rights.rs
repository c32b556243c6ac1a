//! Keeps the power balance of recent pairs of rule sets. The part that needs no runs comes first.

use super::Halt;
use folkmoot_model::scenario::Scenario;
use folkmoot_study::rights::{DisputeRunner, Rights};
use folkmoot_study::stress::Halt as StudyHalt;
use std::collections::VecDeque;

const MAX_PAIRS: usize = 16;

struct KnownPair {
    /// The resolved scenarios, and their scope.
    key: String,
    of_rules: Rights,
    with_disputes: Option<Rights>,
}

#[derive(Default)]
pub(super) struct RightsCache(VecDeque<KnownPair>);

impl RightsCache {
    /// Returns the power balance of a pair; with a runner, that includes what its sides can do.
    pub(super) fn get(
        &mut self,
        pair: [&Scenario; 2],
        runner: Option<&DisputeRunner>,
    ) -> Result<Rights, Halt> {
        let key = format!("{}{}{:?}", pair[0].resolved, pair[1].resolved, pair[0].scope);
        let differs = pair[0].resolved != pair[1].resolved;
        let sets = if differs { &pair[..] } else { &pair[..1] };

        let place = self.0.iter().position(|known| known.key == key);
        if place.is_none() {
            self.0.truncate(MAX_PAIRS - 1);
            self.0.push_front(KnownPair {
                key,
                of_rules: Rights::of_rules(sets),
                with_disputes: None,
            });
        }
        let known = &mut self.0[place.unwrap_or(0)];

        if let Some(runner) = runner
            && differs
            && known.with_disputes.is_none()
        {
            known.with_disputes = match known.of_rules.clone().with_disputes(sets, runner) {
                Ok(rights) => Some(rights),
                Err(StudyHalt::Interruption) => return Err(None),
                Err(StudyHalt::Fault(error)) => return Err(Some(error)),
            };
        }
        Ok(known.with_disputes.as_ref().unwrap_or(&known.of_rules).clone())
    }
}
