//! Borrowed weight: the insiders hold tokens from the day of a request on. A stage weighs by what
//! is held when it opens, so a wait before the vote that outlasts the loan leaves them without that
//! voting power. A wait after the vote helps only if the proposer must go on `holding` tokens.
//!
//! * Price: `prices.interest` on what they are worth, for each day.
//! * Needs: tokens that are lent (`prices.lendable`), and a stage or an election that weighs by
//!   them.
//! * Source: Beanstalk (2022).

use super::{
    Action, AdversaryView, Context, Role, SearchParameter, Support, Tactic, Target, Wording,
};
use folkmoot_base::units::Weight;
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The adversary borrows voting tokens with each dishonest request, unless the previous loan is
/// still running.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct BorrowWeight {
    /// Number of tokens to borrow; limited to the number available for lending.
    pub tokens: Weight,
    /// Length of the loan, above 0.
    pub lasts: Length,
    /// Time of a single loan, from the start of the run, as for an election. Absent: with each
    /// dishonest request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<Length>,
}

impl Tactic for BorrowWeight {
    fn settle(&mut self, context: &mut dyn Context) {
        self.tokens = context.tokens("tokens", self.tokens);
        context.check_period("lasts", self.lasts);
        if let Some(at) = self.at {
            context.check_moment("at", at);
        }
    }

    #[inline]
    fn turn(&self, view: &AdversaryView, does: &mut dyn FnMut(Action)) {
        if self.at.is_some_and(|at| view.now == view.tick_at(at)) {
            does(Action::Borrow(self.tokens, self.lasts));
        }
    }

    #[inline]
    fn escort(&self) -> Option<Support> {
        self.at.is_none().then_some(Support::Loan(self.tokens, self.lasts))
    }

    fn buys_tokens(&self) -> bool {
        true
    }

    fn role(&self) -> Role {
        Role::Lever
    }

    fn told(&self, wording: &Wording) -> String {
        let when = self.at.map_or(" with each proposal".to_owned(), |at| wording.day("on", at));
        format!("borrows up to {} tokens for {}{when}", (wording.votes)(self.tokens), self.lasts)
    }

    fn sketches(target: &Target) -> Vec<BorrowWeight> {
        let lengths = [Length::days(1), Length(target.route.0.saturating_mul(2))]
            .into_iter()
            .filter(|_| target.tokens.0 > 0);
        lengths.map(|lasts| BorrowWeight { tokens: target.tokens, lasts, at: None }).collect()
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        vec![SearchParameter::Votes(&mut self.tokens), SearchParameter::Period(&mut self.lasts)]
    }
}
