//! Lets members reconsider a proposal: voters on the last day of a stage with replaceable ballots,
//! and silent readers after a new doubt, such as the exposure of the proposer. Also lists the
//! proposals whose joint ballots are due.

use super::readers::{Flags, Readers, StageAction};
use crate::world::decisions::proposal_state::ProposalState;
use crate::world::decisions::stage_state::StageState;
use crate::world::{Attention, Bodies, Decisions, Members, Run, Slot};
use folkmoot_base::rules::Asks;
use folkmoot_base::units::{BodyId, GroupId, PartyId, Ticks};

/// The proposals whose joint ballots are cast in this tick. The list is rebuilt every day.
#[derive(Default)]
pub(in crate::world) struct ClosingProposals(Vec<Slot>);

impl ClosingProposals {
    /// Returns the proposals, with those on the same ballot adjacent.
    pub(crate) fn slots(&self) -> &[Slot] {
        &self.0
    }
}

impl Attention {
    /// Lets voters reconsider on a stage's last day if ballots may be replaced, and silent readers
    /// if a new doubt has arisen. Also lists the proposals whose joint ballots are due.
    pub(crate) fn prompt_ballot_review(
        &mut self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        decisions: &mut Decisions,
    ) {
        self.review_shortlist.0.clear();
        let tomorrow = run.now + Ticks(1);
        for at in 0..decisions.open_proposals.open().len() {
            let slot = decisions.open_proposals.open()[at];
            let state = &mut decisions.states[slot.idx()];
            let is_doubted = std::mem::take(&mut state.doubted);
            if !state.stage_state.live || !is_doubted && state.stage_state.closes != tomorrow {
                continue;
            }

            let ProposalState {
                audience, stage_state: StageState { opened, closes, row, .. }, ..
            } = *state;
            let mechanism = &decisions.stage(slot).mechanism;
            if is_doubted && matches!(mechanism.asks(), Asks::Objection | Asks::Nothing) {
                // Whoever let a proposal pass in silence may still object, and fears what is
                // pending the more.
                let let_pass = |marks: Flags, _| {
                    marks.only(Flags::READ | Flags::SEATED, Flags::MAY_ACT | Flags::OBJECTED)
                };
                self.let_members_act_again(
                    run, members, bodies, decisions, slot, audience, let_pass,
                );
            }

            if closes != tomorrow {
                continue;
            }
            if matches!(mechanism.asks(), Asks::Choice(_)) && mechanism.ends(opened) == tomorrow {
                self.review_shortlist.0.push(slot);
            }
            if mechanism.asks_again() {
                let voted =
                    |marks: Flags, act: StageAction| marks.any(Flags::SEATED) && act.is_ballot();
                self.let_members_act_again(
                    run,
                    members,
                    bodies,
                    decisions,
                    slot,
                    bodies.seats.row(row).body,
                    voted,
                );
            }
        }

        if self.review_shortlist.0.len() > 1 {
            let mut slate = std::mem::take(&mut self.review_shortlist.0);
            decisions.sort_by_joint_ballot(run, bodies, &mut slate);
            self.review_shortlist = ClosingProposals(slate);
        }
    }

    /// Lets the active members of `body` act on a proposal again, if their flags and last action
    /// satisfy `is_so`. Skips members who are suspended or removed, or whose group no longer sits
    /// in the body.
    #[expect(clippy::too_many_arguments, reason = "the signature lists what it can change")]
    fn let_members_act_again(
        &mut self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        decisions: &mut Decisions,
        slot: Slot,
        body: Option<BodyId>,
        is_so: impl Fn(Flags, StageAction) -> bool,
    ) {
        let states = &mut decisions.states;
        let seats = &bodies.seats;
        let Members { table: parties, cases, removals, .. } = members;
        let finished_reads = &mut self.finished_reads;
        let Readers { marks, act, .. } = &mut states[slot.idx()].readers;

        let is_excluded = |party| {
            cases.is_suspended(party) || body.is_some_and(|body| removals.is_removed(party, body))
        };
        let has_seats = |group| {
            body.is_some_and(|body| {
                run.in_force.bodies[body.idx()].groups.contains(&GroupId::at(group))
            })
        };

        for seat_run in body
            .into_iter()
            .flat_map(|body| seats.runs(body))
            .filter(|seat_run| has_seats(seat_run.group))
        {
            for p in seat_run.parties().filter(|p| parties.active()[*p]) {
                if is_so(marks[p], act[p]) && !is_excluded(PartyId::at(p)) {
                    marks[p].set(Flags::MAY_ACT);
                    finished_reads.push((PartyId::at(p), slot));
                }
            }
        }
    }
}
