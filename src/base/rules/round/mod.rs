//! Funding rounds: proposals are decided together on a set day, within a budget.
//!
//! ```text
//!   proposals -> open -> the round ends -> supported and within the budget: passed
//!                                       -> the others: lapsed (or revised, and in the next round)
//! ```

pub mod approvals;
pub mod equal_shares;
pub mod matching;

use super::weight::{Basis, Curve};
use super::{Count, Draft, Facts, GameForm, Resolve, Rule, Tempo, Verdict, Weighting};
use crate::theory::quadratic_funding::Matching;
use crate::units::{Money, Ratio, Tick, Ticks, Weight};
use crate::written::{Factor, Length, Threshold};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Requests wait until the current funding round ends and are then decided together. Requests
/// that are not funded lapse; with `on_lapse = { revise = { at_most = 2, takes = "1 day" } }` they
/// return in a later round.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Round")]
pub struct Round<T = Ticks> {
    /// Who approves, scores or donates: a body, or `own_cell`. A drawn or elected body acts as a
    /// panel.
    pub body: String,
    /// Length of a round, above 0; the first starts with the run. A request that arrives on the
    /// morning a round ends joins the next round.
    pub every: T,
    /// Maximum payout of a round, in currency units, limited by the uncommitted pool; with
    /// matching, the amount added to donations.
    pub budget: Money,
    /// How the budget is allocated. Default: `greedy`.
    #[serde(default)]
    pub by: Sharing,
    /// Source of each seat's voting weight. Default: `per_seat`.
    #[serde(default)]
    pub weight: Basis,
    /// How holdings are converted into voting weight. Default: `linear`.
    #[serde(default, skip_serializing_if = "Curve::is_linear")]
    pub curve: Curve,
    /// Cap on one holding, as a share of all holdings, 0 to 1; any excess carries no weight. With
    /// matching, it caps what one seat may donate. Absent: no cap.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cap: Option<Ratio>,
}

/// How a round's budget is allocated. A request is funded in full or not at all.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Sharing {
    /// Funds requests in order of approval, as long as they fit the budget.
    #[default]
    Greedy,
    /// Method of equal shares: each voter who approves any request gets a part of the budget, and
    /// supporters pay for a request jointly.
    EqualShares,
    /// Funds requests in order of score, as long as they fit the budget: a ballot in favour scores
    /// 1, an abstention 0.5, one against 0.
    BestScores {
        /// Minimum mean score for funding, 0 to 1.
        #[serde(deserialize_with = "Threshold::read")]
        #[schemars(with = "Threshold")]
        least: Ratio,
    },
    /// Quadratic funding: donations are matched by the squared sum of their square roots, and
    /// matches are scaled down to the budget.
    Quadratic {
        /// Donation of a seat per round, in currency units per vote of its weight, split equally
        /// among the requests it approves; with `weight = "contribution"`, a share of its pledge.
        /// It is paid from the pool.
        #[schemars(extend("x-unit" = "money"))]
        gives: Factor,
    },
    /// Pairwise-bounded quadratic funding: the more two members donate to the same requests, the
    /// less their donations are matched.
    Pairwise {
        /// Donation of a seat per round, in currency units per vote of its weight, as for
        /// `quadratic`.
        #[schemars(extend("x-unit" = "money"))]
        gives: Factor,
        /// A pair of donors attracts at most twice this amount in matching, in currency units,
        /// above 0.
        bound: Money,
    },
}

impl Resolve for Round {
    type Written = Round<Length>;

    fn body(written: &Round<Length>) -> Option<&str> {
        Some(&written.body)
    }

    fn resolve(written: &Round<Length>, draft: &mut dyn Draft) -> Round {
        let Round { body, every, budget, by, weight, curve, cap } = written.clone();
        draft.above_zero("every", every);

        match by {
            Sharing::Greedy | Sharing::EqualShares | Sharing::BestScores { .. }
                if budget == Money(0) =>
            {
                draft.refuse(
                    "budget",
                    "expected an amount above 0, found 0",
                    "say how much a round gives: `budget = 50_000`",
                );
            }
            Sharing::Greedy | Sharing::EqualShares | Sharing::BestScores { .. } => {}
            Sharing::Quadratic { gives } | Sharing::Pairwise { gives, .. } => {
                let bound =
                    if let Sharing::Pairwise { bound, .. } = by { Some(bound) } else { None };
                if gives.0.num == 0 {
                    let key =
                        if bound.is_some() { "by.pairwise.gives" } else { "by.quadratic.gives" };
                    draft.refuse(
                        key,
                        "expected a number above 0, found 0",
                        "nothing is matched where nobody gives",
                    );
                }
                if bound == Some(Money(0)) {
                    let hint = "nothing is matched under a bound of 0";
                    draft.refuse("by.pairwise.bound", "expected an amount above 0, found 0", hint);
                }
            }
        }

        Round { body, every: draft.ticks("every", every), budget, by, weight, curve, cap }
    }
}

impl Sharing {
    /// Returns whether the method needs each voter's approvals, and not only their totals.
    pub fn asks_who(self) -> bool {
        match self {
            Sharing::Greedy | Sharing::BestScores { .. } => false,
            Sharing::EqualShares | Sharing::Quadratic { .. } | Sharing::Pairwise { .. } => true,
        }
    }
}

/// A proposal in a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// The money that the proposal asks for.
    pub cost: Money,
    /// The ballots on the proposal.
    pub count: Count,
}

/// The proposals, approvals and results of one funding round. Its buffers are reused.
#[derive(Clone, Debug, Default)]
pub struct Table {
    /// The proposals. A tie goes to the earlier one.
    pub requests: Vec<Request>,
    /// A row for everybody who approves of anything: its weight, in millionths of a vote, for what
    /// it approves of, else 0.
    pub approvals: Vec<u64>,
    /// By proposal: whether it passes.
    pub passes: Vec<bool>,
    ranking: Vec<u32>,
    voter_budgets: Vec<u64>,
    donations: Vec<u64>,
    quadratic_matching: Matching,
}

impl Table {
    /// Clears the table.
    pub fn clear(&mut self) {
        self.requests.clear();
        self.approvals.clear();
        self.passes.clear();
    }

    /// Adds one voter's approvals, as a weight for each proposal. A voter who approves nothing is
    /// left out.
    pub fn add_voter(&mut self, weights: impl Iterator<Item = u64>) {
        let before = self.approvals.len();
        self.approvals.extend(weights);
        debug_assert_eq!(
            self.approvals.len() - before,
            self.requests.len(),
            "a weight for each proposal"
        );
        if self.approvals[before..].iter().all(|weight| *weight == 0) {
            self.approvals.truncate(before);
        }
    }
}

/// Why a rule that decides a round of proposals together is no simple voting game.
pub(super) const NO_GAME_REASON: &str = "it is decided together with others";

/// Returns the end of the round that is under way at `opened`, with rounds of length `every`.
pub(super) fn round_end(every: Ticks, opened: Tick) -> Tick {
    let every = every.0.max(1);
    (opened.0 / every + 1).checked_mul(every).map_or(Tick::NEVER, Tick)
}

/// Returns the timing of a rule with rounds: a proposal passes or lapses after one tick at least
/// and one round at most, and is never blocked.
pub(super) fn round_timing(every: Ticks) -> Tempo {
    Tempo::of([Some(Ticks(1)), None, Some(Ticks(1))], Some(every))
}

/// Returns `Open` until the round ends, and then `Pass` for a chosen proposal and `Lapse` for any
/// other.
pub(super) fn round_verdict(chosen: Option<bool>) -> Verdict {
    match chosen {
        None => Verdict::Open,
        Some(true) => Verdict::Pass,
        Some(false) => Verdict::Lapse,
    }
}

impl Round {
    /// Allocates a round's budget, and marks the funded proposals in `table.passes`.
    ///
    /// * `budget`: what there is to share out, at most the round's own.
    pub fn share_out(&self, budget: Money, table: &mut Table) {
        table.passes.clear();
        table.passes.resize(table.requests.len(), false);
        match self.by {
            Sharing::Greedy => approvals::greedy(budget, table),
            Sharing::BestScores { least } => approvals::best_scores(budget, least, table),
            Sharing::EqualShares => equal_shares::share_out(budget, table),
            Sharing::Quadratic { gives } => matching::share_out(budget, gives.0, None, table),
            Sharing::Pairwise { gives, bound } => {
                matching::share_out(budget, gives.0, Some(bound), table)
            }
        }
    }
}

impl Rule for Round {
    /// Stays open until the round ends; then passes a funded proposal and lets any other lapse.
    fn verdict(&self, facts: &Facts) -> Verdict {
        round_verdict(facts.setting.chosen)
    }

    fn weighting(&self) -> Weighting {
        Weighting { basis: self.weight, curve: self.curve, cap: self.cap }
    }

    fn clock_key(&self) -> &'static str {
        "every"
    }

    fn clock(&self) -> Option<Ticks> {
        Some(self.every)
    }

    fn in_votes(&mut self) -> Option<(&'static str, Option<&mut Weight>)> {
        matches!(self.by, Sharing::Quadratic { .. } | Sharing::Pairwise { .. })
            .then_some(("by", None))
    }

    fn is_joint(&self) -> bool {
        true
    }

    fn ends(&self, opened: Tick) -> Tick {
        round_end(self.every, opened)
    }

    fn tempo(&self, _at_meeting: bool) -> Tempo {
        round_timing(self.every)
    }

    fn counts_weight(&self) -> bool {
        true
    }

    fn play(&self) -> Result<GameForm, &'static str> {
        Err(NO_GAME_REASON)
    }
}

#[cfg(test)]
mod tests {
    use super::super::Setting;
    use super::super::fixture::{quiet, seats};
    use super::*;

    const ROUND: Round = Round {
        body: String::new(),
        every: Ticks(30),
        budget: Money(100),
        by: Sharing::Greedy,
        weight: Basis::PerSeat,
        curve: Curve::Linear,
        cap: None,
    };

    #[test]
    fn what_comes_on_the_last_morning_waits_for_the_next_round() {
        for (opened, ends) in [(0, 30), (29, 30), (30, 60), (31, 60)] {
            assert_eq!(ROUND.ends(Tick(opened)), Tick(ends), "{opened}");
        }
    }

    #[test]
    fn nothing_is_decided_before_the_round_ends() {
        for (chosen, verdict) in
            [(None, Verdict::Open), (Some(true), Verdict::Pass), (Some(false), Verdict::Lapse)]
        {
            let facts =
                Facts { setting: Setting { chosen, ..Setting::default() }, ..quiet(seats(3)) };
            assert_eq!(ROUND.verdict(&facts), verdict);
        }
    }
}
