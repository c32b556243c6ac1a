//! Panels that are drawn anew for every proposal, from those who have a seat in their body.
//!
//! Every member of the pool draws a number for the proposal and the stage, and the members with the
//! smallest numbers sit on the panel. So the same pool gives the same panel under every rule, and a
//! larger panel contains the smaller one. Another stage, or another round before a jury, draws
//! another panel.

use crate::event::Event;
use crate::reuse::ReusableBuffer;
use crate::world::attention::readers::Flags;
use crate::world::bodies::seat_run::SeatRun;
use crate::world::{Bodies, Decisions, Members, Run, Slot};
use folkmoot_base::random::Purpose;
use folkmoot_base::rules::route::Stage;
use folkmoot_base::rules::{GroupFacts, Side};
use folkmoot_base::units::{BodyId, PartyId};
use std::ops::Range;

/// The panel of members that was last drawn by lot, and the random numbers of that draw. Both are
/// kept so that their buffers are reused.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Panel {
    /// The members of the panel, sorted by id.
    members: Vec<PartyId>,
    lottery_draws: Vec<(f64, PartyId)>,
}

impl Decisions<'_> {
    /// Draws the panel of an opening stage from the seat holders who are not recused. The
    /// electorate is reset here, and counted as the panel's members are invited.
    #[expect(clippy::too_many_arguments, reason = "the signature lists what it can change")]
    pub(crate) fn draw_panel(
        &mut self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        events: &mut Vec<Event>,
        slot: Slot,
        stage: &Stage,
        seats: u32,
    ) {
        let state = &self.states[slot.idx()];
        let proposal = state.proposal;
        let body =
            bodies.seats.row(state.stage_state.row).body.expect("a panel is drawn from a body");
        // A route has at most 256 stages: a round after an appeal is a draw of its own.
        let draw = u64::from(state.stage_state.stage.0) + 256 * u64::from(state.round);
        let subject = self.proposals.lineage[proposal.idx()].0.nth(draw);

        let mut lottery_draws = self.drawn_panel.lottery_draws.emptied();
        for seat_run in bodies.seats.runs(body) {
            let mut stream =
                run.rng.stream(Purpose::Panel, subject, run.in_force.groups[seat_run.group].key, 0);
            for k in 0..seat_run.len {
                let party = PartyId(seat_run.first.0 + k);
                let number = stream.uniform();
                let has_seat = members.table.active()[party.idx()]
                    && bodies.seats.is_held(body, seat_run.seat + k);
                if has_seat && !self.stands_aside(run, members, stage, proposal, party) {
                    lottery_draws.push((number, party));
                }
            }
        }
        lottery_draws.sort_unstable_by(|a, b| a.0.total_cmp(&b.0).then(a.1.cmp(&b.1)));

        let Decisions { states, drawn_panel, .. } = self;
        let stage_state = &mut states[slot.idx()].stage_state;
        stage_state.electorate = Side::default();
        stage_state.groups.fill(GroupFacts::default());
        drawn_panel.members.clear();
        drawn_panel
            .members
            .extend(lottery_draws.iter().take(seats as usize).map(|(_, party)| *party));
        drawn_panel.members.sort_unstable();
        drawn_panel.lottery_draws = lottery_draws;
        events.extend(drawn_panel.members.iter().map(|party| Event::Drawn(*party, proposal)));
    }

    /// Excludes from a stage the parties in `range` who hold no seat or, if a panel was `drawn`,
    /// are not on it. Adds the panel's members to the electorate.
    pub(crate) fn keep_selected(
        &mut self,
        bodies: &Bodies,
        slot: Slot,
        drawn: bool,
        body: BodyId,
        seat_run_idx: usize,
        range: Range<usize>,
    ) {
        let seats = &bodies.seats;
        let Decisions { states, drawn_panel, .. } = self;
        let state = &mut states[slot.idx()];
        let SeatRun { first, seat, .. } = seats.runs(body)[seat_run_idx];
        for p in range {
            let party = PartyId::at(p);
            let held = seats.is_held(body, seat + party.0 - first.0);
            if !held || drawn && drawn_panel.members.binary_search(&party).is_err() {
                state.readers.marks[p].clear(Flags::MAY_ACT | Flags::SEATED);
            } else if drawn {
                state.stage_state.electorate.add(state.stage_state.weight[p]);
                state.stage_state.groups[seat_run_idx].electorate.add(state.stage_state.weight[p]);
            }
        }
    }
}
