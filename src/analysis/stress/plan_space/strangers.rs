//! The named attacks of a stranger with money.

use super::named_attacks::{emptying, splitting};
use super::{AttackSurface, Plan, Space};
use folkmoot_base::units::Weight;
use folkmoot_base::written::Length;
use folkmoot_scenario_file::attack::{
    MOST_AT_ONCE, Move, Pick, borrow_weight::BorrowWeight, buy_weight::BuyWeight,
};

/// The parts of all tokens that a stranger gets, in percent. One of them is near any quorum or
/// turnout.
const STAKES: [u64; 6] = [2, 5, 12, 30, 52, 70];

impl Space {
    /// Returns each way to get votes with each plain attack. At each kind of decision, the member
    /// who costs least stands for the stranger.
    pub(super) fn attacks_of_strangers(&self) -> Vec<Plan> {
        let mut plans = Vec::new();
        for surface in self.surfaces.iter().filter(|it| self.stands_for_stranger(it)) {
            let attacks = if self.goal.is_theft() {
                vec![emptying(Length(0)), splitting(MOST_AT_ONCE, 100), splitting(3, 40)]
            } else {
                surface.sketches.iter().filter(|it| it.key() == "obstruct").cloned().collect()
            };
            for purchase in self.purchases(surface) {
                let moves = |attack: &Move| {
                    [&purchase[..], std::slice::from_ref(attack), &surface.habits].concat()
                };
                plans.extend(attacks.iter().map(|it| self.build_plan(surface, 1, moves(it))));
            }
        }
        plans
    }

    pub(super) fn stands_for_stranger(&self, surface: &AttackSurface) -> bool {
        // Tokens give a vote only to a member of the body in which they count.
        let votes = |it: &AttackSurface| it.bodies.iter().any(|body| it.chambers.contains(body));
        let rivals = self.surfaces.iter().filter(|it| {
            it.kind == surface.kind && it.office.is_none() && votes(it) && self.serves_goal(it)
        });
        let is_richest = |it: &AttackSurface| it.pick == Some(Pick::Richest);
        let first = rivals.min_by_key(|it| (it.has_seat, it.price, is_richest(it)));
        first.is_some_and(|it| std::ptr::eq(it, surface))
    }

    /// Returns the ways to get each stake: bought and kept, bought and sold, or borrowed as far as
    /// possible. False names are a further way.
    fn purchases(&self, surface: &AttackSurface) -> Vec<Vec<Move>> {
        let target = &surface.target;
        let day = Length::days(1);
        let lendable = Weight(self.lendable.floor_of(target.tokens.0));

        let mut purchases = Vec::new();
        for stake in STAKES.map(|percent| Weight(target.tokens.0 / 100 * percent)) {
            for held in [None, Some(day), Some(target.route)] {
                purchases.push(buy(stake, held).into_iter().collect());

                let tokens = stake.min(lendable);
                let lasts = held.unwrap_or(Length(target.route.0.saturating_mul(2)));
                let loan = Move::BorrowWeight(BorrowWeight { tokens, lasts, at: None });
                if tokens.0 > 0 {
                    purchases.push([loan].into_iter().chain(buy(stake - tokens, held)).collect());
                }
            }
        }

        let names = surface.sketches.iter().filter(|step| step.key() == "sybil");
        purchases.extend(names.map(|step| vec![step.clone()]));
        let with_names = |moves: &&Vec<Move>| moves.iter().any(|step| step.key() == "sybil");
        purchases.extend(surface.coalitions.iter().filter(with_names).cloned());
        purchases.retain(|moves: &Vec<Move>| !moves.is_empty());
        purchases
    }
}

/// Returns the move that buys some tokens at the start; `None` for zero tokens.
pub(super) fn buy(tokens: Weight, sells_after: Option<Length>) -> Option<Move> {
    let purchase = BuyWeight { tokens, price: None, at: Length(0), sells_after, cost: None };
    (tokens.0 > 0).then_some(Move::BuyWeight(purchase))
}
