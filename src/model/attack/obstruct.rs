//! Obstruction: the insiders read whatever others ask for, vote against it, and object on the first ground that counts.
//!
//! * Price: `prices.request` for each proposal that is opposed.
//! * Needs: seats on the way of the proposals of others. Judges may strike the objections.
//! * Source: the guides, on a veto that is used for everything.

use super::{Context, Dial, Lookout, Role, Scheme, Tactic, Target, Wording, at_once};
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The insiders oppose every proposal of others.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Obstruct {
    /// First time, from the start. Default: 0 days.
    #[serde(default = "at_once")]
    pub from: Length,
}

impl Tactic for Obstruct {
    fn settle(&mut self, context: &mut dyn Context) {
        context.check_moment("from", self.from);
    }

    fn turn(&self, lookout: &Lookout, does: &mut dyn FnMut(Scheme)) {
        if lookout.now >= lookout.at(self.from) {
            does(Scheme::Obstruct);
        }
    }

    fn role(&self) -> Role {
        Role::Nuisance
    }

    fn told(&self, wording: &Wording) -> String {
        format!("opposes whatever others ask for{}", wording.day("from", self.from))
    }

    fn sketches(_target: &Target) -> Vec<Obstruct> {
        vec![Obstruct { from: at_once() }]
    }

    fn dials(&mut self) -> Vec<Dial<'_>> {
        vec![Dial::Moment(&mut self.from)]
    }
}
