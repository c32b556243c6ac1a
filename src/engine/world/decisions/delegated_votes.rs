//! Counts the ballots of a stage by group, or with the weight that silent members have delegated.

use super::stage_state::{DelegatedWeight, StageState};
use crate::world::attention::readers::{Flags, StageAction};
use crate::world::bodies::seat_run::SeatRun;
use crate::world::{Bodies, Decisions, Run, Slot};
use folkmoot_base::math::simd::positions;
use folkmoot_base::rules::delegation::liquid::{self, Passing};
use folkmoot_base::rules::{Count, Side};
use folkmoot_base::units::PartyId;

/// The tally of a stage before a count that is only a check.
#[derive(Clone, Copy)]
pub(in crate::world) struct SavedTally {
    count: Count,
    objections: Side,
    own_ballots: Option<(Count, Side)>,
    n_mandates: usize,
}

impl Decisions<'_> {
    /// Recounts every open stage whose delegated votes have been counted before, since a
    /// represented member may have left.
    pub(crate) fn recount_delegated_votes(&mut self, run: &Run, bodies: &Bodies) {
        self.count_delegated_votes_if(run, bodies, |state| !state.mandates.is_empty());
    }

    /// Brings all delegated votes up to date for a voter who sees them, unless they are already.
    pub(crate) fn show_running_tallies(&mut self, run: &Run, bodies: &Bodies) {
        if !std::mem::replace(&mut self.shows_running_tallies, true) {
            self.count_delegated_votes_if(run, bodies, |_| true);
        }
    }

    pub(crate) fn save_tally(&self, slot: Slot) -> SavedTally {
        let StageState { count, objections, own_ballots, ref mandates, .. } =
            *self.stage_state(slot);
        SavedTally { count, objections, own_ballots, n_mandates: mandates.len() }
    }

    pub(crate) fn restore_tally(&mut self, slot: Slot, saved: SavedTally) {
        let state = &mut self.states[slot.idx()].stage_state;
        state.count = saved.count;
        state.objections = saved.objections;
        state.own_ballots = saved.own_ballots;
        state.mandates.truncate(saved.n_mandates);
    }

    /// Counts the delegated votes of the open stages that meet a condition.
    fn count_delegated_votes_if(
        &mut self,
        run: &Run,
        bodies: &Bodies,
        is_due: fn(&StageState) -> bool,
    ) {
        for at in 0..self.open_proposals.open().len() {
            let slot = self.open_proposals.open()[at];
            let stage_state = self.stage_state(slot);
            if !stage_state.live || !is_due(stage_state) {
                continue;
            }
            if let Some(rule) = self.stage(slot).mechanism.delegation() {
                self.count_with_delegates(run, bodies, rule, slot);
            }
        }
    }

    /// Tallies the approvals and refusals of each group in a proposal's open stage. Vetoes and
    /// abstentions count as refusals.
    pub(crate) fn count_by_group(&mut self, bodies: &Bodies, slot: Slot) {
        let states = &mut self.states;
        let seats = &bodies.seats;
        let state = &mut states[slot.idx()];
        let Some(body) = seats.row(state.stage_state.row).body else { return };
        let readers = &state.readers;
        for (run, group) in seats.runs(body).iter().zip(&mut state.stage_state.groups) {
            (group.approvals, group.refusals) = (Side::default(), Side::default());
            for p in run.parties() {
                match readers.act[p] {
                    StageAction::Yes => group.approvals.add(state.stage_state.weight[p]),
                    StageAction::No | StageAction::Veto | StageAction::Abstain => {
                        group.refusals.add(state.stage_state.weight[p])
                    }
                    StageAction::None | StageAction::Judged | StageAction::Stands => {}
                }
            }
        }
    }

    /// Recounts the ballots of a stage, adding to each the weight that silent members have
    /// delegated to the voter.
    pub(crate) fn count_with_delegates(
        &mut self,
        run: &Run,
        bodies: &Bodies,
        rule: Passing,
        slot: Slot,
    ) {
        let kind = self.kind_of(run, self.states[slot.idx()].proposal);
        let delegates = bodies.delegates(kind);
        let states = &mut self.states;
        let seats = &bodies.seats;
        let state = &mut states[slot.idx()];
        let Some(body) = seats.row(state.stage_state.row).body else { return };

        let mut mandates = std::mem::take(&mut state.stage_state.mandates);
        mandates.clear();
        mandates.resize(state.readers.act.len(), DelegatedWeight::default());
        let readers = &state.readers;
        let sits = |p: usize| readers.marks[p].any(Flags::SEATED);
        let votes = |p: usize| sits(p) && readers.act[p].is_ballot();
        let next = |at: usize| delegates[at].map(PartyId::idx).filter(|next| sits(*next));
        let voters = || positions(&readers.act, |act| act.is_ballot()).filter(|p| sits(*p));

        // Whoever sat when the stage opened is counted, whatever an election has changed since.
        for p in voters().filter(|p| seats.seat_of(body, PartyId::at(*p)).is_some()) {
            mandates[p].side.seats += 1;
        }
        for chairs in seats.runs(body).iter().map(SeatRun::parties) {
            for at in positions(&delegates[chairs.clone()], Option::is_some) {
                let p = chairs.start + at;
                if sits(p)
                    && let Some((voter, hops @ 1..)) = liquid::follow(p, rule.hops, next, votes)
                {
                    mandates[p].spoken_for = true;
                    mandates[voter].side.add(rule.passed_on(state.stage_state.weight[p], hops));
                }
            }
        }

        let mut count = Count::default();
        let mut own_ballots = Count::default();
        let mut vetoes = Side::default();
        let mut own_vetoes = Side::default();
        for p in voters() {
            let side = &mut mandates[p].side;
            let own = state.stage_state.weight[p];
            side.weight = rule.carried(own, side.weight, state.stage_state.electorate.weight);
            let (choice, own_choice) = match readers.act[p] {
                StageAction::Yes => (&mut count.yes, &mut own_ballots.yes),
                StageAction::No | StageAction::Veto => (&mut count.no, &mut own_ballots.no),
                StageAction::None
                | StageAction::Abstain
                | StageAction::Judged
                | StageAction::Stands => (&mut count.abstain, &mut own_ballots.abstain),
            };
            *choice = *choice + *side;
            own_choice.add(own);
            if readers.act[p] == StageAction::Veto {
                vetoes = vetoes + *side;
                own_vetoes.add(own);
            }
        }
        (state.stage_state.count, state.stage_state.objections) = (count, vetoes);
        state.stage_state.own_ballots = Some((own_ballots, own_vetoes));
        state.stage_state.mandates = mandates;
    }
}
