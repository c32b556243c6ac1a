//! The members' tokens and voting weight, and the trade of tokens between the insiders and all
//! others.

use crate::world::{MemberTable, Members, Run};
use folkmoot_base::rules::Weighting;
use folkmoot_base::rules::weight::{Basis, Totals};
use folkmoot_base::units::{KindId, PartyId, Ratio, Weight};

impl MemberTable {
    /// Returns the total tokens of the active insiders or, if `insiders` is `false`, of all other
    /// active members.
    pub(in crate::world) fn tokens_held(&self, insiders: bool) -> Weight {
        self.on_side(insiders).map(|p| self.tokens[p]).sum()
    }

    /// Moves up to `most` tokens from the other active members to the insiders, or back, and
    /// returns how many moved. Each giver gives in proportion to its holding. Insiders receive
    /// equal parts. Other members receive in proportion to their holdings, or equal parts if none
    /// holds any.
    pub(in crate::world) fn trade_tokens(&mut self, most: Weight, to_insiders: bool) -> Weight {
        let [given, had] = [!to_insiders, to_insiders].map(|side| self.tokens_held(side).0);
        let moved = most.0.min(given);
        let n_takers = self.on_side(to_insiders).count() as u64;
        if moved == 0 || n_takers == 0 {
            return Weight(0);
        }

        let MemberTable { tokens, bought, active, .. } = self;
        let bought = &*bought;
        let active = &*active;
        let side = |insiders: bool| {
            (0..active.len()).filter(move |p| active[*p] && bought[*p] == insiders)
        };

        let mut to_take = moved;
        let mut to_give = moved;
        for p in side(!to_insiders) {
            let part = Ratio { num: moved, den: given }.floor_of(tokens[p].0);
            tokens[p].0 -= part;
            to_take -= part;
        }

        for p in side(to_insiders) {
            let part = if to_insiders || had == 0 {
                moved / n_takers
            } else {
                Ratio { num: moved, den: had }.floor_of(tokens[p].0)
            };
            tokens[p].0 += part;
            to_give -= part;
        }

        // What rounding has left comes from the first who have any, and goes to the first.
        for p in side(!to_insiders) {
            let part = u64::from(to_take > 0 && tokens[p].0 > 0);
            tokens[p].0 -= part;
            to_take -= part;
        }
        side(to_insiders).take(to_give as usize).for_each(|p| tokens[p].0 += 1);
        Weight(moved)
    }

    /// Moves a former insider's part of the adversary's `extra` tokens to the first remaining
    /// insider. Returns `false` if none remains.
    pub(in crate::world) fn hand_on_tokens(&mut self, party: PartyId, extra: Weight) -> bool {
        let Some(heir) = self.on_side(true).next() else { return false };
        let part =
            Weight(extra.0 / (self.on_side(true).count() as u64 + 1)).min(self.tokens[party.idx()]);
        self.tokens[party.idx()] -= part;
        self.tokens[heir] += part;
        true
    }
}

impl Members {
    /// Returns whether a proposal meets its kind's minimum holding of tokens; `true` if there is no
    /// minimum. The insiders pool their tokens, while an honest proposal needs any one honest
    /// holder with enough.
    pub(crate) fn has_token_backing(&self, run: &Run, kind: KindId, is_adversary: bool) -> bool {
        run.in_force.kinds[kind.idx()].admission.holding.is_none_or(|least| {
            let mut held = self.table.on_side(is_adversary).map(|p| self.table.tokens[p].0);
            if is_adversary {
                held.sum::<u64>() >= least.0
            } else {
                held.any(|tokens| tokens >= least.0)
            }
        })
    }

    pub(crate) fn weigh_electors(
        &self,
        run: &Run,
        basis: Option<Basis>,
        electors: impl Iterator<Item = PartyId>,
    ) -> impl Fn(PartyId) -> u64 {
        let holdings =
            move |party: PartyId| self.table.holdings(party.idx(), run.in_force.per_hundredth);
        let mut totals = Totals::default();
        electors.filter(|_| basis.is_some()).for_each(|party| totals.add(&holdings(party)));
        let weighting = basis.map(Weighting::by);
        move |party| {
            weighting.map_or(1, |weighting| weighting.uncapped(&holdings(party), &totals).0)
        }
    }
}
