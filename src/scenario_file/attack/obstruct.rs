//! Obstruction: the insiders read whatever others ask for, vote against it, and object on the first
//! ground that counts.
//!
//! * Price: `prices.request` for each proposal that is opposed.
//! * Needs: seats on the way of the proposals of others. Judges may strike the objections.
//! * Source: the guides, on a veto that is used for everything.

use super::{
    Action, AdversaryView, Context, Role, SearchParameter, Tactic, Target, Wording, no_delay,
};
use folkmoot_base::units::Money;
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The insiders oppose every request that another member submits.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Obstruct {
    /// When the obstruction begins, from the start of the run. Default: 0 days.
    #[serde(default = "no_delay")]
    pub from: Length,
    /// Obstruct only while at least this much money is left to steal, in currency units. Absent:
    /// until the end of the run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub while_left: Option<Money>,
    /// Whether the insiders name self-dealing as their ground, and vote to dismiss honest members.
    /// Default: false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub accuses: bool,
    /// Whether the insiders cast no ballot and stay away from meetings, so that a quorum may fail.
    /// They still object, and attend for requests of their own. Default: false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub boycotts: bool,
}

impl Tactic for Obstruct {
    fn settle(&mut self, context: &mut dyn Context) {
        context.check_moment("from", self.from);
    }

    #[inline]
    fn turn(&self, view: &AdversaryView, does: &mut dyn FnMut(Action)) {
        if view.now >= view.tick_at(self.from)
            && self.while_left.is_none_or(|least| view.within_reach >= least)
        {
            does(if self.accuses { Action::Accuse } else { Action::Obstruct });
            if self.boycotts {
                does(Action::Boycott);
            }
        }
    }

    fn role(&self) -> Role {
        Role::Nuisance
    }

    fn told(&self, wording: &Wording) -> String {
        let end = self.while_left.map_or_else(String::new, |least| {
            format!(" while {} are left", (wording.money)(least))
        });
        let accuses = if self.accuses { " as self-dealing" } else { "" };
        let does = if self.boycotts {
            "stays away from meetings and votes, and objects to"
        } else {
            "opposes"
        };
        format!(
            "{does} all other members' proposals{accuses}{}{end}",
            wording.day("from", self.from)
        )
    }

    fn sketches(target: &Target) -> Vec<Obstruct> {
        let plain =
            Obstruct { from: no_delay(), while_left: None, accuses: false, boycotts: false };
        let sketches = |accuses| {
            [None, Some(Money(target.funds.0 / 50))].map(|while_left| Obstruct {
                while_left,
                accuses,
                ..plain
            })
        };
        let boycott = target.has_quorum.then_some(Obstruct { boycotts: true, ..plain });
        [false]
            .into_iter()
            .chain(target.sanctions_accused.then_some(true))
            .flat_map(sketches)
            .chain(boycott)
            .collect()
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        self.while_left
            .iter_mut()
            .map(SearchParameter::Sum)
            .chain([SearchParameter::Moment(&mut self.from)])
            .collect()
    }
}
