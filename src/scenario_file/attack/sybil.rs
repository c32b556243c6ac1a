//! Split identities: each insider spreads its holding over many names.
//!
//! * Price: that of a request for each new name, and the `identity.cost` of the bodies that it
//!   joins.
//! * Needs: a body with `identity`, in which many small holders outweigh one large one.
//! * Source: Douceur (2002); Buterin, Hitzig and Weyl (2019) on collusion in quadratic funding.

use super::{
    Action, AdversaryView, Context, Role, SearchParameter, Tactic, Target, Wording, no_delay,
};
use folkmoot_base::text::counted;
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The most names that a search gives one insider.
const MAX_SEARCHED_NAMES: u32 = 500;

/// Each insider divides its tokens and its voting contribution equally among several names. New
/// names get seats only in bodies that have `identity`.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Sybil {
    /// Number of names for each insider, its own included, from 1; fewer if the budget ends.
    pub names: u32,
    /// When the names appear, from the start of the run; on day 0, after the first elections. Default: 0 days.
    #[serde(default = "no_delay")]
    pub at: Length,
}

impl Tactic for Sybil {
    fn settle(&mut self, context: &mut dyn Context) {
        context.at_least_one("names", "name", self.names);
        context.check_moment("at", self.at);
    }

    #[inline]
    fn turn(&self, view: &AdversaryView, does: &mut dyn FnMut(Action)) {
        if view.now == view.tick_at(self.at) {
            does(Action::SplitIdentities(self.names));
        }
    }

    fn role(&self) -> Role {
        Role::Lever
    }

    fn told(&self, wording: &Wording) -> String {
        let names = counted(self.names, "name");
        let day = wording.day("on", self.at);
        format!("spreads each insider's holding over {names}{day}")
    }

    fn sketches(target: &Target) -> Vec<Sybil> {
        let counts = [100, 20, MAX_SEARCHED_NAMES].into_iter().filter(|_| target.rewards_names);
        counts.map(|names| Sybil { names, at: no_delay() }).collect()
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        vec![SearchParameter::Count(&mut self.names, MAX_SEARCHED_NAMES)]
    }
}
