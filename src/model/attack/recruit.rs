//! Recruiting: further insiders, from any body. Unlike those with whom it began they may confess, with each dishonest request
//! (`prices.confession`): then every theft so far comes out, and no insider is trusted any more.
//!
//! * Price: `prices.insider` for each, and what it has pledged and holds.
//! * Needs: nothing.
//! * Source: 43 % of frauds come out by a tip (ACFE 2024).

use super::{Chamber, Context, Dial, Lookout, Pick, Role, Scheme, Tactic, Target, Wording, at_once};
use folkmoot_base::units::BodyId;
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Members of a body who become insiders.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Recruit {
    /// The body, or the cell.
    pub body: String,
    /// How many of it who are no insiders yet, from 1; all of those where there are fewer.
    pub seats: u32,
    /// Who first. Default: `cheapest`.
    #[serde(default)]
    pub pick: Pick,
    /// When, from the start. Default: 0 days.
    #[serde(default = "at_once")]
    pub at: Length,
    /// The body, once it is known.
    #[serde(skip)]
    pub id: Option<BodyId>,
}

impl Recruit {
    /// So many of a body, at the start.
    pub fn of(chamber: &Chamber, seats: u32) -> Recruit {
        Recruit { body: chamber.name.clone(), seats, pick: chamber.pick, at: at_once(), id: None }
    }
}

impl Tactic for Recruit {
    fn settle(&mut self, context: &mut dyn Context) {
        self.id = Some(context.body("body", &self.body));
        context.at_least_one("seats", "seat", self.seats);
        context.check_moment("at", self.at);
    }

    fn turn(&self, lookout: &Lookout, does: &mut dyn FnMut(Scheme)) {
        if let Some(body) = self.id.filter(|_| lookout.now == lookout.at(self.at)) {
            does(Scheme::Recruit(body, self.seats, self.pick));
        }
    }

    fn role(&self) -> Role {
        Role::Ring
    }

    fn told(&self, wording: &Wording) -> String {
        format!("wins over {}{}", wording.members(&self.body, self.seats, self.pick), wording.day("on", self.at))
    }

    fn sketches(target: &Target) -> Vec<Recruit> {
        target.chambers.iter().flat_map(|chamber| chamber.counts().into_iter().map(|seats| Recruit::of(chamber, seats))).collect()
    }

    fn dials(&mut self) -> Vec<Dial<'_>> {
        vec![Dial::Count(&mut self.seats, u32::MAX)]
    }
}
