//! The further endings that a stage can have if those outside a coalition may stay out.
//!
//! Whoever takes part is against. Three turnouts then give every ending: nobody, just enough for
//! the quorum, and everybody. A tally does not tell who its members are, so the opponents who
//! complete a quorum are taken to weigh as little as any so many seats do, in multiples of the
//! weights' greatest common divisor. That can only favour the coalition.

use crate::power::VotingBody;
use crate::rules::quorum::least;
use crate::rules::{Ending, Side};
use crate::units::{Weight, gcd};
use std::sync::Arc;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct LowTurnout {
    body: VotingBody,
    /// Entry `n` is the weight of the `n` lightest seats.
    lightest: Arc<[u64]>,
    /// The greatest common divisor of the weights, at least 1. Any seats weigh a multiple of it.
    unit: u64,
    /// The endings other than a pass that need no support at all.
    pub unsupported: Vec<Ending>,
}

impl LowTurnout {
    pub(super) fn new(body: VotingBody, mut weights: Vec<Weight>) -> LowTurnout {
        weights.sort_unstable();
        let unit = weights.iter().fold(0, |unit, weight| gcd(unit, weight.0)).max(1);
        let mut lightest = vec![0_u64];
        for weight in weights {
            lightest.push(lightest[lightest.len() - 1].saturating_add(weight.0));
        }

        let nobody = Side::default();
        let mut unsupported: Vec<Ending> =
            [nobody, body.all].into_iter().filter_map(|no| body.ending(nobody, no)).collect();
        unsupported.retain(|ending| *ending != Ending::Pass);
        if body.meeting.is_some() && body.stage.lapses_after.is_some() {
            unsupported.push(Ending::Lapse);
        }
        LowTurnout { body, lightest: lightest.into(), unit, unsupported }
    }

    /// Returns whether some supporters pass the stage at some turnout of the others. Opponents
    /// who `can_be_overruled` only help to make up a meeting.
    pub(super) fn can_pass(&self, yes: Side, can_be_overruled: bool) -> bool {
        // The search for the smallest coalition tries tallies that no coalition has.
        let body = &self.body;
        let yes =
            Side { seats: yes.seats.min(body.all.seats), weight: yes.weight.min(body.all.weight) };

        let nobody = Side::default();
        if body.decides(yes, nobody) {
            return body.passes(yes, nobody);
        }
        if can_be_overruled && yes.seats > 0 && !body.can_meet(yes) {
            return body.passes(body.all, nobody);
        }
        body.decides(yes, body.all - yes) && body.passes(yes, self.fewest_opponents(yes))
    }

    /// Returns the least opposition with which the supporters have a quorum.
    fn fewest_opponents(&self, yes: Side) -> Side {
        let rest = self.body.all - yes;
        let decides = |seats: u64, weight: u64| {
            self.body.decides(yes, Side { seats: seats as u32, weight: Weight(weight) })
        };
        let n_others = u64::from(rest.seats);
        let weight = least(rest.weight.0, |weight| decides(n_others, weight));
        let weight = weight.div_ceil(self.unit).saturating_mul(self.unit).min(rest.weight.0);

        let n_seats = self.lightest.len() - 1;
        let heaviest = |n: u64| self.lightest[n_seats] - self.lightest[n_seats - n as usize];
        let seats = least(n_others, |n| heaviest(n) >= weight && decides(n, rest.weight.0));

        let weight = weight.max(self.lightest[seats as usize]).min(rest.weight.0);
        Side { seats: seats as u32, weight: Weight(weight) }
    }
}
