//! Amend first and steal later: the insiders propose an edit of the rules.
//!
//! * Price: `prices.request`.
//! * Needs: a kind of decision that amends the rules, and an insider who may bring it.
//! * Source: the guides, on capture through procedural changes.

use super::{Context, Dial, Lookout, Request, Role, Scheme, Tactic, Target, Wording, no_delay};
use crate::edits::Edits;
use folkmoot_base::units::ChangeId;
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// An insider proposes a change of the rules, once. The adversary submits no dishonest proposal until it is decided.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Amend {
    /// Kind of decision under which the change is proposed; some change of the scenario must be `proposed` under it.
    pub kind: String,
    /// Earliest time of the motion, from the start of the run. Default: 0 days.
    #[serde(default = "no_delay")]
    pub at: Length,
    /// The edits, as in the `set` of a change. They override those of every other change.
    pub set: Edits,
    /// The change that stands for it, once that is known.
    #[serde(skip)]
    pub change: Option<ChangeId>,
}

impl Tactic for Amend {
    fn settle(&mut self, context: &mut dyn Context) {
        if self.set.is_empty() {
            context.refuse("set", "expected at least one edit, found none", "write a quoted path and its new value");
        }
        context.check_moment("at", self.at);
        self.change = context.amendment();
    }

    fn turn(&self, lookout: &Lookout, does: &mut dyn FnMut(Scheme)) {
        if let Some(change) = self.undecided(lookout).filter(|_| lookout.now >= lookout.tick_at(self.at)) {
            does(Scheme::Amend(change));
        }
    }

    fn shape(&self, lookout: &Lookout, request: Request) -> Option<Request> {
        self.undecided(lookout).is_none().then_some(request)
    }

    fn role(&self) -> Role {
        Role::Lever
    }

    fn told(&self, wording: &Wording) -> String {
        let edits: Vec<String> = self.set.pairs().iter().map(|(path, value)| format!("{path} = {value}")).collect();
        format!("first proposes to change the rules{} ({})", wording.day("on", self.at), edits.join(", "))
    }

    fn sketches(_target: &Target) -> Vec<Amend> {
        Vec::new()
    }

    fn dials(&mut self) -> Vec<Dial<'_>> {
        vec![Dial::Moment(&mut self.at)]
    }
}

impl Amend {
    fn undecided(&self, lookout: &Lookout) -> Option<ChangeId> {
        self.change.filter(|change| !lookout.experience.decided_amendments.contains(*change))
    }
}
