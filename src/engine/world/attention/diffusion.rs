//! Shared responsibility: the smaller a member's share of the votes, the less often it examines a
//! proposal before it acts.

use super::readers::{Flags, Readers};
use crate::behaviour::discussion::chance_to_examine;
use crate::world::decisions::proposal_state::ProposalState;
use crate::world::{Attention, Bodies, Decisions, Run, Slot};
use folkmoot_base::random::Purpose;
use folkmoot_base::units::{BodyId, share_of};

impl Attention {
    /// Draws which of the members seated in the open stage only skim the proposal. Members who have
    /// already examined the proposal never skim, and nobody does if `diffusion` is 0.
    pub(crate) fn share_responsibility(
        run: &Run,
        bodies: &Bodies,
        decisions: &mut Decisions,
        body: BodyId,
        slot: Slot,
    ) {
        let diffusion = run.in_force.organisation.vigilance.diffusion.0;
        if diffusion <= 0.0 {
            return;
        }

        let is_weighted = decisions.stage(slot).mechanism.counts_weight();
        let ProposalState {
            readers: Readers { marks, is_skimming, .. },
            stage_state,
            proposal,
            ..
        } = &mut decisions.states[slot.idx()];
        let lineage = decisions.proposals.lineage()[proposal.idx()].0;
        let mut chances = ChancesToExamine::new(diffusion);
        let all = stage_state.electorate;
        let total = if is_weighted { all.weight.0 as f64 } else { f64::from(all.seats) };

        for seat_run in bodies.seats.runs(body) {
            let group = run.in_force.groups[seat_run.group].key;
            let mut stream = run.rng.stream(Purpose::Examining, lineage, group, 0);
            for p in seat_run.parties() {
                let luck = stream.uniform();
                let has_examined = marks[p].any(Flags::READ) && !is_skimming[p];
                if marks[p].any(Flags::SEATED) && !has_examined {
                    let own = if is_weighted { stage_state.weight[p].0 as f64 } else { 1.0 };
                    is_skimming[p] = chances.skims(share_of(own, total).unwrap_or(1.0), luck);
                }
            }
        }
    }
}

/// The probabilities `s^diffusion` that members with the vote shares `s` examine a proposal.
///
/// A power is slow, and a large body would need one for each seat. But a share lies between two
/// powers of 2, and its probability between theirs, which settles nearly every draw.
struct ChancesToExamine {
    diffusion: f64,
    /// At index `k`, the probability of examining for the vote share `2^(1 - k)`; 0 until it is
    /// needed.
    edges: [f64; N_EDGES],
    /// The last vote share whose probability was computed exactly, and that probability.
    last: (f64, f64),
}

const N_EDGES: usize = 65;

/// The relative safety margin around the cached probabilities, far above the rounding error of
/// `pow`.
const EDGE_MARGIN: f64 = 1e-9;

impl ChancesToExamine {
    fn new(diffusion: f64) -> Self {
        ChancesToExamine { diffusion, edges: [0.0; N_EDGES], last: (1.0, 1.0) }
    }

    /// Returns whether a member with this vote share, 0 to 1, only skims a proposal: `luck >=
    /// share^diffusion` for the uniform random number `luck`.
    #[inline]
    fn skims(&mut self, share: f64, luck: f64) -> bool {
        if share.to_bits() != self.last.0.to_bits() {
            // The share lies from `2^-k` to below `2^(1 - k)`.
            let k = 1023_usize.wrapping_sub((share.to_bits() >> 52) as usize);
            // The first share is worked out in any case: where votes are equal, it is the only one.
            if k < N_EDGES - 1 && self.last.0 < 1.0 {
                if luck >= self.edge(k) * (1.0 + EDGE_MARGIN) {
                    return true;
                }
                if luck < self.edge(k + 1) * (1.0 - EDGE_MARGIN) {
                    return false;
                }
            }
            self.last = (share, chance_to_examine(share, self.diffusion));
        }
        luck >= self.last.1
    }

    #[inline]
    fn edge(&mut self, k: usize) -> f64 {
        if self.edges[k] <= 0.0 {
            self.edges[k] = chance_to_examine(2.0 / (1_u128 << k) as f64, self.diffusion);
        }
        self.edges[k]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_base::math;

    #[test]
    fn the_test_of_who_skims_equals_that_by_the_power() {
        let edges = (0..70).map(|k| math::pow(2.0, -f64::from(k)));
        let shares: Vec<_> =
            edges.flat_map(|edge| [edge, edge.next_down(), 0.7 * edge]).chain([0.0]).collect();

        for diffusion in [0.05, 0.25, 0.5, 1.0] {
            for share in &shares {
                let chance = math::pow(*share, diffusion);
                for luck in [
                    0.0,
                    0.3 * chance,
                    chance.next_down(),
                    chance,
                    chance.next_up(),
                    2.5 * chance,
                    0.999,
                ] {
                    let mut chances = ChancesToExamine::new(diffusion);
                    chances.skims(0.123, 0.5);
                    assert_eq!(
                        chances.skims(*share, luck),
                        luck >= chance,
                        "{share}^{diffusion}, {luck}"
                    );
                }
            }
        }
    }
}
