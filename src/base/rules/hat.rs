//! Continuous approval: the incumbent proposal is replaced as soon as another has more approval.

use super::conviction::NO_GAME_REASON;
use super::weight::Basis;
use super::{Draft, Facts, GameForm, Resolve, Rule, Tempo, Verdict, Weighting};
use crate::units::Weight;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Continuous approval: the last request of its kind to pass is in force, and another replaces it
/// by gaining more approval. A member who approves a challenger withdraws approval from the
/// incumbent.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Hat {
    /// Whose approval counts: a body, or `own_cell`.
    pub body: String,
    /// Source of each seat's voting weight. Default: `per_seat`.
    #[serde(default)]
    pub weight: Basis,
}

impl Resolve for Hat {
    type Written = Hat;

    fn body(written: &Hat) -> Option<&str> {
        Some(&written.body)
    }

    fn resolve(written: &Hat, _draft: &mut dyn Draft) -> Hat {
        written.clone()
    }
}

/// Returns whether a challenger's approval replaces the incumbent's. A tie does not.
///
/// # Source
/// dapphub/ds-chief @4a833cda, `lift`.
pub fn lifts(approval: u128, in_force: u128) -> bool {
    approval > in_force
}

impl Rule for Hat {
    /// Passes as soon as the proposal has more approval than the incumbent. There is no quorum and
    /// no deadline.
    fn verdict(&self, facts: &Facts) -> Verdict {
        let Weight(approval) = facts.count.yes.weight;
        if lifts(approval.into(), facts.setting.in_force.0.into()) {
            Verdict::Pass
        } else {
            Verdict::Open
        }
    }

    fn weighting(&self) -> Weighting {
        Weighting::by(self.weight)
    }

    fn tempo(&self, _at_meeting: bool) -> Tempo {
        Tempo::of([Tempo::AT_ONCE, None, None], None)
    }

    fn counts_weight(&self) -> bool {
        true
    }

    fn play(&self) -> Result<GameForm, &'static str> {
        Err(NO_GAME_REASON)
    }
}
