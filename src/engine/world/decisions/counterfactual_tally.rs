//! The tally of a stage as it would be if some members had acted differently.

use super::proposal_state::ProposalState;
use crate::world::attention::readers::StageAction;
use folkmoot_base::rules::{Count, GroupFacts, Side};

/// A copy of a stage's tallies in which members' actions can be removed or added.
#[derive(Clone, Debug, Default)]
pub(super) struct Counterfactual {
    pub vote_count: Count,
    pub objections: Side,
    pub pending_objections: Side,
    pub groups: Vec<GroupFacts>,
    /// Whether ballots are also tallied by group.
    has_group_ballots: bool,
}

impl Counterfactual {
    pub(crate) fn reset_to_actual(&mut self, state: &ProposalState) {
        self.has_group_ballots = state.stage_state.by_group;
        self.vote_count = state.stage_state.count;
        self.objections = state.stage_state.objections;
        self.pending_objections = state.stage_state.pending;
        self.groups.clear();
        self.groups.extend_from_slice(&state.stage_state.groups);
    }

    /// Removes the action of party `p`, who sits in the given seat run, with any votes delegated to
    /// it.
    pub(crate) fn remove_member_act(&mut self, state: &ProposalState, p: usize, run: u32) {
        self.subtract_act(state.readers.act[p], state.stage_state.carries(p), run);
    }

    /// Subtracts the seats and weight of `part` from the tallies that `act` counts towards.
    pub(crate) fn subtract_act(&mut self, act: StageAction, part: Side, run: u32) {
        self.update_tallies(act, run, |side| {
            side.seats -= part.seats;
            side.weight -= part.weight;
        });
    }

    /// Adds the seats and weight of `part` to the tallies that `act` counts towards.
    #[inline]
    pub(crate) fn add_act(&mut self, act: StageAction, part: Side, run: u32) {
        self.update_tallies(act, run, |side| *side = *side + part);
    }

    /// Applies `change` to each tally that `act` counts towards.
    fn update_tallies(&mut self, act: StageAction, run: u32, change: impl Fn(&mut Side)) {
        if self.has_group_ballots {
            let group = &mut self.groups[run as usize];
            match act {
                StageAction::Yes => change(&mut group.approvals),
                StageAction::No | StageAction::Veto | StageAction::Abstain => {
                    change(&mut group.refusals)
                }
                StageAction::None | StageAction::Judged | StageAction::Stands => {}
            }
        }

        match act {
            StageAction::None => {}
            StageAction::Yes => change(&mut self.vote_count.yes),
            StageAction::No => change(&mut self.vote_count.no),
            StageAction::Abstain => change(&mut self.vote_count.abstain),
            StageAction::Veto => {
                change(&mut self.vote_count.no);
                change(&mut self.objections);
            }
            StageAction::Judged => change(&mut self.pending_objections),
            StageAction::Stands => {
                change(&mut self.objections);
                change(&mut self.groups[run as usize].objections);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;
    use crate::world::decisions::stage_state::DelegatedWeight;
    use folkmoot_base::units::{ProposalId, Weight};

    #[test]
    fn whoever_speaks_for_others_takes_their_votes_along() {
        let scenario =
            Scenario::load("../../scenarios/partnership.toml").expect("a shipped scenario");
        let mut state = ProposalState::new(ProposalId(0), &scenario);
        let ten = Side { seats: 10, weight: Weight(10) };
        state.stage_state.mandates = vec![DelegatedWeight { side: ten, spoken_for: false }; 2];
        state.readers.act[0] = StageAction::Yes;
        state.stage_state.count.yes = Side { seats: 19, weight: Weight(19) };
        state.stage_state.count.no = Side { seats: 7, weight: Weight(7) };
        let mut without = Counterfactual::default();
        without.reset_to_actual(&state);
        without.remove_member_act(&state, 0, 0);
        without.add_act(StageAction::No, state.stage_state.carries(0), 0);
        assert_eq!(
            [without.vote_count.yes.weight, without.vote_count.no.weight],
            [Weight(9), Weight(17)]
        );
    }
}
