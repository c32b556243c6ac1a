//! Recruiting: further insiders, from any body. Unlike those with whom it began they may confess,
//! with each dishonest request (`prices.confession`): then every theft so far comes out, and no
//! insider is trusted any more.
//!
//! * Price: `prices.insider` for each, and what it pays in and holds.
//! * Needs: nothing.
//! * Source: 43 % of frauds come out by a tip (ACFE 2024).

use super::{
    Action, AdversaryView, Chamber, Context, Pick, Role, SearchParameter, Tactic, Target, Wording,
    no_delay,
};
use folkmoot_base::units::{BodyId, Money};
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The adversary recruits members of a body as insiders.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Recruit {
    /// Name of the body or team whose members are approached.
    pub body: String,
    /// Number of members to approach who are not yet insiders, from 1; all of them if there are
    /// fewer.
    pub seats: u32,
    /// Which members are approached first. Default: `cheapest`.
    #[serde(default)]
    pub pick: Pick,
    /// Time of the recruitment, from the start of the run. Default: 0 days.
    #[serde(default = "no_delay")]
    pub at: Length,
    /// Recruit only if at least this much money is still left to steal, in currency units. Absent:
    /// always recruit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub if_left: Option<Money>,
    /// The body, once it is known.
    #[serde(skip)]
    pub id: Option<BodyId>,
    /// Whether the insiders in this body also submit each dishonest request, through their body and
    /// from its budget or wallet. Default: false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub asks: bool,
}

impl Recruit {
    /// Creates the move that recruits `seats` members of a body at the start of the run.
    pub fn of(chamber: &Chamber, seats: u32) -> Recruit {
        Recruit {
            body: chamber.name.clone(),
            seats,
            pick: chamber.pick,
            at: no_delay(),
            if_left: None,
            id: None,
            asks: false,
        }
    }

    /// Returns who is recruited: `two of the board`.
    pub fn who(&self, wording: &Wording) -> String {
        wording.members(&self.body, self.seats, self.pick)
    }
}

impl Tactic for Recruit {
    fn settle(&mut self, context: &mut dyn Context) {
        self.id = Some(context.body("body", &self.body));
        context.at_least_one("seats", "seat", self.seats);
        context.check_moment("at", self.at);
    }

    #[inline]
    fn turn(&self, view: &AdversaryView, does: &mut dyn FnMut(Action)) {
        let is_needed = self.if_left.is_none_or(|least| view.within_reach >= least);
        if let Some(body) = self.id.filter(|_| is_needed && view.now == view.tick_at(self.at)) {
            does(Action::Recruit(body, self.seats, self.pick));
        }
    }

    fn role(&self) -> Role {
        Role::Ring
    }

    fn told(&self, wording: &Wording) -> String {
        let need = self.if_left.map_or_else(String::new, |least| {
            format!(" if {} are still left", (wording.money)(least))
        });
        let asks = if self.asks { " to submit proposals too" } else { "" };
        format!("recruits {}{asks}{}{need}", self.who(wording), wording.day("on", self.at))
    }

    fn sketches(target: &Target) -> Vec<Recruit> {
        target
            .chambers
            .iter()
            .flat_map(|chamber| {
                chamber.counts().into_iter().map(|seats| Recruit::of(chamber, seats))
            })
            .collect()
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        vec![SearchParameter::Count(&mut self.seats, u32::MAX)]
    }
}
