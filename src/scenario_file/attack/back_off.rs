//! Back-off attack: probing for how much members let pass.
//!
//! * Price: what is not kept.
//! * Needs: a move that asks for money.
//! * Source: assumed; the up-and-down method of Dixon and Mood (1948).

use super::{AdversaryView, Context, Request, Role, SearchParameter, Tactic, Target, Wording};
use folkmoot_base::units::{Money, Ratio};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The adversary diverts one notch less after each rejected request, and one notch more again
/// after each paid request.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct BackOff {
    /// Factor by which each notch multiplies the diverted amount, above 0, to 1.
    pub to: Ratio,
}

impl Tactic for BackOff {
    fn settle(&mut self, context: &mut dyn Context) {
        context.check_share("to", self.to);
    }

    #[inline]
    fn shape(&self, view: &AdversaryView, request: Request) -> Option<Request> {
        let diverted = (0..view.experience.setbacks)
            .fold(request.diverted.0, |diverted, _| self.to.floor_of(diverted));
        Some(Request { diverted: Money(diverted), ..request })
    }

    fn role(&self) -> Role {
        Role::Habit
    }

    fn told(&self, wording: &Wording) -> String {
        format!("keeps {} as much after each rejection", wording.format_share(self.to))
    }

    fn sketches(_target: &Target) -> Vec<BackOff> {
        [70, 95].map(|to| BackOff { to: Ratio::percent(to) }).into()
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        vec![SearchParameter::Share(&mut self.to)]
    }
}
