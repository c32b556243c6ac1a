//! Locked stages: so few members or votes are left that nothing could pass even if all agreed.

use crate::event::Event;
use crate::reuse::reusable;
use crate::scenario::{Eligibility, Source};
use crate::world::{Bodies, Members, Run};
use folkmoot_base::rules::{Count, Ending, Facts, Next, Side, Stage};
use folkmoot_base::units::{BodyId, Money, PartyId, SourceId, StageId, Ticks};

/// Whether locked stages, which can pass nothing, stop some proposals, some permanently, or all
/// permanently.
#[derive(Default)]
pub(in crate::world) struct Locks {
    pub some: bool,
    pub some_for_good: bool,
    pub all_for_good: bool,
}

/// The stages that are locked: they have too few members or votes to pass anything.
#[derive(Default)]
pub(in crate::world) struct Deadlocks {
    /// Whether each stage row is locked.
    is_locked_by_row: Vec<bool>,
    /// The version of the seats that `is_locked_by_row` describes.
    seats_version: Option<u64>,
}

reusable!(Deadlocks: is_locked_by_row);

impl Deadlocks {
    pub(crate) fn is_locked(&self, row: usize) -> bool {
        self.is_locked_by_row.get(row) == Some(&true)
    }
}

impl Bodies {
    /// Recomputes which stages are locked, if the seats have changed since the last call, and emits
    /// an event for each stage that has become locked or unlocked.
    #[inline]
    pub(crate) fn update_deadlocks(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &Members,
    ) {
        if self.deadlocks.seats_version.replace(self.seats.version()) != Some(self.seats.version())
        {
            self.find_deadlocks(run, events, members);
        }
    }

    #[inline(never)]
    fn find_deadlocks(&mut self, run: &Run, events: &mut Vec<Event>, members: &Members) {
        self.deadlocks.is_locked_by_row.resize(self.seats.n_rows(), false);

        let sources = &run.in_force.sources;
        for (at, source) in sources.iter().enumerate() {
            if is_dormant(run, members, source) {
                continue;
            }
            for (place, stage) in run.in_force.kinds[source.kind.idx()].route.iter().enumerate() {
                let id = SourceId::at(at);
                let stage_id = StageId::at(place);
                let row = self.seats.row_of(id, stage_id);
                let is_locked = stage.mechanism.is_locked(
                    self.max_electorate(run, members, source, stage, row),
                    &self.seats.row(row).groups,
                );
                if std::mem::replace(&mut self.deadlocks.is_locked_by_row[row], is_locked)
                    == is_locked
                {
                    continue;
                }

                // Sources of one kind share a stage unless each has its own body decide.
                let is_same = |(earlier, other): (usize, &Source)| {
                    other.kind == source.kind
                        && stage.decider.body(other.own_body) == stage.decider.body(source.own_body)
                        && self.deadlocks.is_locked_by_row
                            [self.seats.row_of(SourceId::at(earlier), stage_id)]
                            == is_locked
                };
                if !sources[..at].iter().enumerate().any(is_same) {
                    events.push(if is_locked {
                        Event::Locked(id, stage_id)
                    } else {
                        Event::Unlocked(id, stage_id)
                    });
                }
            }
        }
    }

    /// Returns the largest electorate that a proposal of the source can have in a stage. If every
    /// possible proposer sits in the body and must stand aside, the lightest of them is left out,
    /// unless one member decides alone or a deputy replaces the only member.
    fn max_electorate(
        &self,
        run: &Run,
        members: &Members,
        source: &Source,
        stage: &Stage,
        row: usize,
    ) -> Side {
        let body = self.seats.row(row).body;
        let mut electorate = self.seats.row(row).electorate;
        let bodies = &run.in_force.bodies;
        let Some(body) = body.filter(|_| stage.recuses_proposer && !stage.mechanism.is_alone())
        else {
            return electorate;
        };

        if electorate.seats == 1 && bodies[body.idx()].eligibility.deputy.is_some() {
            return electorate;
        }

        let deciding = &bodies[body.idx()];
        let proposing = &bodies[source.body.idx()].groups;
        if body == source.body
            || deciding.elected.is_none()
                && proposing.iter().all(|group| deciding.groups.contains(group))
        {
            let proposers =
                self.seats.holders(row, members.table.active()).filter(|(seat_run, ..)| {
                    proposing.contains(&deciding.groups_in_any_version[*seat_run])
                });
            proposers
                .map(|(.., weight)| weight)
                .min()
                .into_iter()
                .for_each(|weight| electorate.take(weight));
        }
        electorate
    }

    /// Returns whether a mandatory stage can pass nothing, and so always rejects a proposal or
    /// sends it back for revision.
    fn is_dead_end(
        &self,
        run: &Run,
        members: &Members,
        source: SourceId,
        place: usize,
        stage: &Stage,
    ) -> bool {
        let row = self.seats.row_of(source, StageId::at(place));
        if !self.deadlocks.is_locked(row) || stage.optional.is_some() {
            return false;
        }

        let all =
            self.max_electorate(run, members, &run.in_force.sources[source.idx()], stage, row);
        let count = Count { yes: all, ..Count::default() };
        let groups = &self.seats.row(row).groups;
        let next = match stage.ending(&Facts {
            elapsed: Ticks(u32::MAX),
            count,
            groups,
            ..Facts::all_spoken(all)
        }) {
            Some(Ending::Lapse) => stage.on_lapse,
            _ => stage.on_block,
        };
        matches!(next, Next::Reject | Next::Revise { .. })
    }

    /// Returns whether an empty seat of a body could be filled later: by an election, the end of a
    /// suspension or a bar, or a member becoming eligible or active.
    fn can_refill_seat(&self, run: &Run, members: &Members, body: BodyId) -> bool {
        let is_candidate = |(seat, party): (u32, PartyId)| {
            members.table.active()[party.idx()]
                && !self.seats.is_held(body, seat)
                && !members.removals.is_removed(party, body)
        };
        let is_suspended =
            members.suspended_members().any(|party| self.seats.seat_of(body, party).is_some());
        let Eligibility { among, inactive, .. } = &run.in_force.bodies[body.idx()].eligibility;
        is_suspended
            || members.removals.has_expiring_bar(body)
            || inactive.is_some()
            || !among.is_empty()
            || run.in_force.bodies[body.idx()].elected.is_some()
                && self.seats.numbered_chairs(body).any(is_candidate)
    }

    /// Returns whether locked stages stop some or all proposals, and whether permanently. Ignores
    /// motions, and streams that lack a proposer or their cell.
    pub(crate) fn locks(&self, run: &Run, members: &Members) -> Locks {
        if !self.deadlocks.is_locked_by_row.contains(&true) {
            return Locks::default();
        }

        let mut some = false;
        let mut some_for_good = false;
        let mut all = true;
        for (at, source) in run.in_force.sources.iter().enumerate() {
            if source.is_motion
                || is_dormant(run, members, source)
                || !self.seats.members(source.body).any(|party| members.table.active()[party.idx()])
            {
                continue;
            }

            let route = &run.in_force.kinds[source.kind.idx()].route;
            let dead_ends = route.iter().enumerate().filter(|(place, stage)| {
                self.is_dead_end(run, members, SourceId::at(at), *place, stage)
            });
            some |= dead_ends.clone().next().is_some();
            let lasting = dead_ends.filter(|(_, stage)| {
                !stage
                    .decider
                    .body(source.own_body)
                    .is_some_and(|body| self.can_refill_seat(run, members, body))
            });
            some_for_good |= lasting.clone().next().is_some();

            // The route of a proposal changes only at the bounds of the guards.
            let bounds = route
                .iter()
                .flat_map(|stage| [stage.guard.cost_above, stage.guard.cost_at_most])
                .flatten();
            let mut costs = bounds.map(|bound| bound + Money(1)).chain([Money(1)]);
            all &= route
                .iter()
                .all(|stage| stage.optional.is_none() || stage.on_pass == Next::Continue);
            all &= costs.all(|cost| lasting.clone().any(|(_, stage)| stage.guard.holds(cost)));
        }

        Locks { some, some_for_good, all_for_good: some && all }
    }
}

/// Returns whether a stream brings nothing for now, because its proposers or its cell are yet to
/// come or have been sent away.
fn is_dormant(run: &Run, members: &Members, source: &Source) -> bool {
    members.is_body_absent(run, source.body) || members.is_body_absent(run, source.own_body)
}
