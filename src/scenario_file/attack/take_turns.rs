//! Taking turns: people distrust whoever was caught, and rules limit what one member may ask, so
//! another insider asks.
//!
//! * Price: none of its own.
//! * Needs: several insiders who may bring this kind of decision.
//! * Source: assumed.

use super::{AdversaryView, Context, Request, Role, SearchParameter, Tactic, Target, Wording};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Each dishonest request is submitted by the least suspected insider who is allowed to propose
/// that day.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct TakeTurns {}

impl Tactic for TakeTurns {
    fn settle(&mut self, _context: &mut dyn Context) {}

    #[inline]
    fn shape(&self, _lookout: &AdversaryView, request: Request) -> Option<Request> {
        Some(Request { takes_turns: true, ..request })
    }

    fn role(&self) -> Role {
        Role::Habit
    }

    fn told(&self, _wording: &Wording) -> String {
        "lets the insiders take turns".to_owned()
    }

    fn sketches(_target: &Target) -> Vec<TakeTurns> {
        vec![TakeTurns {}]
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        Vec::new()
    }
}
