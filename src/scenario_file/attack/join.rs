//! Packing: the adversary's people join an open group in order to vote.
//!
//! * Price: that of an insider for each of them.
//! * Needs: a group that has `joins`. A body's `votes_after` makes them wait.
//! * Source: entryism in associations and parties; the Swedish committee in `scenarios/history`.

use super::{
    Action, AdversaryView, Context, Role, SearchParameter, Tactic, Target, Wording, no_delay,
};
use folkmoot_base::text::counted;
use folkmoot_base::units::GroupId;
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// New members who work for the adversary join a group together.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Join {
    /// Group or team that they join; it must have `joins`, and be there by then.
    pub group: String,
    /// Number of newcomers, from 1.
    pub count: u32,
    /// When they join, from the start of the run. Default: 0 days.
    #[serde(default = "no_delay")]
    pub at: Length,
    /// The group, once it is known.
    #[serde(skip)]
    pub group_id: Option<GroupId>,
}

impl Join {
    /// The most newcomers that a search lets the adversary bring.
    pub const MAX_SEARCHED: u32 = 500;
}

impl Tactic for Join {
    fn settle(&mut self, context: &mut dyn Context) {
        self.group_id = Some(context.open_group("group", &self.group));
        context.at_least_one("count", "newcomer", self.count);
        context.check_moment("at", self.at);
    }

    #[inline]
    fn turn(&self, view: &AdversaryView, does: &mut dyn FnMut(Action)) {
        if let Some(group) = self.group_id.filter(|_| view.now == view.tick_at(self.at)) {
            does(Action::Join(group, self.count));
        }
    }

    fn role(&self) -> Role {
        Role::Ring
    }

    fn told(&self, wording: &Wording) -> String {
        format!(
            "has {} join the {}{}",
            counted(self.count, "newcomer"),
            (wording.called)(&self.group),
            wording.day("on", self.at)
        )
    }

    /// Returns no sketches: the search times the newcomers by the phases and waiting times of the
    /// whole scenario.
    fn sketches(_target: &Target) -> Vec<Join> {
        Vec::new()
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        vec![
            SearchParameter::Count(&mut self.count, Join::MAX_SEARCHED),
            SearchParameter::Moment(&mut self.at),
        ]
    }
}
