//! Shared responsibility: the smaller a member's share of the votes, the less often it examines a
//! proposal before it acts.

use super::readers::{Flags, Readers};
use crate::behaviour::discussion::ChancesToExamine;
use crate::world::decisions::proposal_state::ProposalState;
use crate::world::{Attention, Bodies, Decisions, Run, Slot};
use folkmoot_base::random::Purpose;
use folkmoot_base::units::{BodyId, share_of};

impl Attention {
    /// Settles who of those with a say in the open stage only skim the proposal.
    pub(crate) fn share_responsibility(
        run: &Run,
        bodies: &Bodies,
        decisions: &mut Decisions,
        (body, slot): (BodyId, Slot),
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
        for seat_run in bodies.seats.runs(body) {
            let group = run.in_force.groups[seat_run.group].key;
            let mut stream = run.rng.stream(Purpose::Examining, lineage, group, 0);
            for p in seat_run.parties() {
                let (luck, has_examined) =
                    (stream.uniform(), marks[p].any(Flags::READ) && !is_skimming[p]);
                if marks[p].any(Flags::SEATED) && !has_examined {
                    let all = stage_state.electorate;
                    let share = match is_weighted {
                        true => share_of(stage_state.weight[p].0 as f64, all.weight.0 as f64),
                        false => share_of(1.0, f64::from(all.seats)),
                    };
                    is_skimming[p] = chances.skims(share.unwrap_or(1.0), luck);
                }
            }
        }
    }
}
