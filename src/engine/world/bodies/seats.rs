//! Who sits in which body, and what each seat weighs in each stage.

use super::body_seats::BodySeats;
use super::row_layout::{Electorate, RowLayout, RowSpec};
use super::seat_run::SeatRun;
use super::weight_snapshots::{WeightSnapshots, WeightTable};
use crate::reuse::take_each;
use crate::scenario::Scenario;
use crate::world::MemberTable;
use folkmoot_base::rules::{GroupFacts, Side, Vote};
use folkmoot_base::units::{BodyId, GroupId, PartyId, SourceId, StageId, VersionId, Weight};
use std::ops::Range;
use std::sync::Arc;

/// A stage as it applies to the proposals of one source.
#[derive(Clone, Debug)]
pub struct StageRow {
    /// The deciding body; `None` where time alone decides.
    pub body: Option<BodyId>,
    /// The number of the body's seats, counted from the first, that the stage covers, whether held
    /// or not. Where one member decides alone, they end with the first held seat.
    pub seats: u32,
    /// The index of the row's weight table among the current snapshots.
    weight_table_idx: usize,
    /// The number and total weight of the held seats that take part in the stage.
    pub electorate: Side,
    /// The electorate of each of the body's groups, in seat order.
    pub groups: Vec<GroupFacts>,
}

/// The seats of every body, and their weights in every stage.
#[derive(Clone, Debug, Default)]
pub struct Seats {
    seat_runs_by_body: Vec<Vec<SeatRun>>,
    layout: RowLayout,
    rules_version: u16,
    stage_rows: Vec<StageRow>,
    snapshots: WeightSnapshots,
    version: u64,
    /// By body and seat: whether it is empty; no entries where all are held.
    is_vacant: Vec<Vec<bool>>,
    /// Whether open stages have yet to learn of a change in who holds a seat.
    have_changed_hands: bool,
}

impl Seats {
    /// Returns the seat runs of a body, one for each group.
    pub fn runs(&self, body: BodyId) -> &[SeatRun] {
        &self.seat_runs_by_body[body.idx()]
    }

    /// Returns the number of seats of a body, including those reserved for newcomers.
    pub fn n_seats(&self, body: BodyId) -> u32 {
        self.runs(body).iter().map(|seat_run| seat_run.capacity).sum()
    }

    /// Returns every party with a seat number in a body, in seat order, whether or not it holds the
    /// seat. In an elected body, not all do.
    pub fn chairs(&self, body: BodyId) -> impl Iterator<Item = PartyId> + Clone + '_ {
        self.runs(body).iter().flat_map(SeatRun::parties).map(PartyId::at)
    }

    /// Returns each seat number of a body with its party, whether or not the party holds the seat.
    pub(in crate::world) fn numbered_chairs(
        &self,
        body: BodyId,
    ) -> impl Iterator<Item = (u32, PartyId)> + '_ {
        self.runs(body)
            .iter()
            .flat_map(SeatRun::occupied)
            .map(|(seat, party)| (seat, PartyId::at(party)))
    }

    /// Assigns a group's next newcomer a seat in each of the group's bodies, marked as not yet
    /// held.
    pub(in crate::world) fn add_newcomer(&mut self, group: GroupId, party: PartyId) {
        for body in 0..self.seat_runs_by_body.len() {
            if let Some(seat_run) = self.seat_runs_by_body[body]
                .iter_mut()
                .find(|seat_run| seat_run.group == group.idx())
            {
                seat_run.len += 1;
                self.set_held(BodyId::at(body), party, false);
            }
        }
    }

    /// Sets the version of the rules in which `row_of` looks up rows.
    pub(in crate::world) fn set_rules_version(&mut self, version: VersionId) {
        self.rules_version = version.0;
    }

    /// Returns the party to which a seat number of a body belongs.
    pub(in crate::world) fn chair(&self, body: BodyId, seat: usize) -> PartyId {
        let seat_run = self
            .runs(body)
            .iter()
            .rfind(|seat_run| seat_run.seat as usize <= seat && seat_run.capacity > 0)
            .expect("the first run begins with seat 0");
        PartyId::at(seat_run.first.idx() + seat - seat_run.seat as usize)
    }

    /// Returns whether a seat is marked as held. A seat is not held if it belongs to a candidate
    /// who lost, a suspended, removed or ineligible member, a newcomer who must still wait, or a
    /// group that has its seats only in another version of the rules. Does not check whether the
    /// member has left.
    pub fn is_held(&self, body: BodyId, seat: u32) -> bool {
        self.is_vacant.get(body.idx()).is_none_or(|vacant| vacant.get(seat as usize) != Some(&true))
    }

    /// Returns, by seat of a body, whether the seat is vacant. An empty slice means that all are
    /// held.
    pub(crate) fn vacancies(&self, body: BodyId) -> &[bool] {
        self.is_vacant.get(body.idx()).map_or(&[], Vec::as_slice)
    }

    /// Returns the parties whose seats in a body are marked as held, in seat order. This can
    /// include members who have left.
    pub fn members(&self, body: BodyId) -> impl Iterator<Item = PartyId> + Clone + '_ {
        self.members_after(body, 0)
    }

    /// Returns [`Seats::members`] without the first `n`, which are passed a stretch at a time.
    pub(crate) fn members_after(
        &self,
        body: BodyId,
        n: usize,
    ) -> impl Iterator<Item = PartyId> + Clone + '_ {
        self.stretches_of_members(body).flatten().skip(n).map(PartyId::at)
    }

    /// Returns the indices of [`Seats::members`], in stretches of consecutive parties.
    pub(in crate::world) fn stretches_of_members(
        &self,
        body: BodyId,
    ) -> impl Iterator<Item = Range<usize>> + Clone + '_ {
        let is_vacant = self.vacancies(body);
        self.runs(body).iter().flat_map(|run| run.held(is_vacant))
    }

    /// Returns whether any seat of a body may be vacant.
    pub(in crate::world) fn has_vacancies(&self, body: BodyId) -> bool {
        !self.is_vacant[body.idx()].is_empty()
    }

    /// Marks all seats of a body as held, or all as vacant.
    pub(in crate::world) fn set_all_held(&mut self, body: BodyId, are_held: bool) {
        let n_vacant = if are_held { 0 } else { self.n_seats(body) as usize };
        self.is_vacant[body.idx()].clear();
        self.is_vacant[body.idx()].resize(n_vacant, true);
    }

    /// Marks a party's seat in a body, if it has one, as held or vacant.
    pub(in crate::world) fn set_held(&mut self, body: BodyId, party: PartyId, is_held: bool) {
        if let Some(seat) = self.seat_of(body, party) {
            let n_seats = self.n_seats(body) as usize;
            self.is_vacant[body.idx()].resize(n_seats, false);
            self.is_vacant[body.idx()][seat as usize] = !is_held;
        }
    }

    /// Returns the number of a party's seat in a body, whether held or not.
    pub(in crate::world) fn seat_of(&self, body: BodyId, party: PartyId) -> Option<u32> {
        self.runs(body)
            .iter()
            .find(|seat_run| seat_run.parties().contains(&party.idx()))
            .map(|seat_run| seat_run.seat + party.0 - seat_run.first.0)
    }

    /// Resets the seats for a new run: every seat is held, version 0 is in force, and nothing is
    /// weighed yet.
    pub(in crate::world) fn restart(&mut self, scenario: &Scenario) {
        let n_bodies = scenario.bodies.len();
        self.snapshots.forget();
        *self = Seats {
            seat_runs_by_body: take_each(&mut self.seat_runs_by_body, n_bodies),
            layout: if self.layout.is_empty() {
                RowLayout::of(scenario)
            } else {
                std::mem::take(&mut self.layout)
            },
            // Weighing writes every field of a row.
            stage_rows: std::mem::take(&mut self.stage_rows),
            snapshots: std::mem::take(&mut self.snapshots),
            is_vacant: take_each(&mut self.is_vacant, n_bodies),
            ..Seats::default()
        };

        for (seat_runs, body) in self.seat_runs_by_body.iter_mut().zip(&scenario.bodies) {
            let mut seat = 0;
            for id in &body.groups_in_any_version {
                let group = &scenario.groups[id.idx()];
                let len = if group.membership.later { 0 } else { group.count };
                seat_runs.push(SeatRun {
                    group: id.idx(),
                    first: group.first,
                    len,
                    seat,
                    capacity: group.n_rows(),
                });
                seat += group.n_rows();
            }
        }
    }

    /// Returns the row of a stage for a source, in the version in force.
    pub fn row_of(&self, source: SourceId, stage: StageId) -> usize {
        self.row_in(VersionId(self.rules_version), source, stage)
    }

    /// Returns the row of a stage for a source, in the given version of the rules.
    pub fn row_in(&self, version: VersionId, source: SourceId, stage: StageId) -> usize {
        self.layout.row_of(version, source, stage)
    }

    /// Returns the row that represents all rows of stages with the same kind and name as `row`.
    pub(in crate::world) fn shared_row(&self, row: usize) -> usize {
        self.layout.rows[row].shared_row
    }

    /// Returns the stage row with this index.
    pub fn row(&self, row: usize) -> &StageRow {
        &self.stage_rows[row]
    }

    /// Returns the index of the seat run, the party and the weight of each active seat holder of a
    /// stage row, in seat order. Where one member decides alone, the other holders have weight 0.
    ///
    /// * `active`: whether each party is a current member.
    pub fn holders<'a>(
        &'a self,
        row: usize,
        active: &'a [bool],
    ) -> impl Iterator<Item = (usize, PartyId, Weight)> + 'a {
        let StageRow { body, seats, weight_table_idx, .. } = &self.stage_rows[row];
        let weights = self.snapshots.get(*weight_table_idx);
        let roll = BodySeats::for_body(&self.seat_runs_by_body, &self.is_vacant, *body, active);
        roll.seat_runs.iter().enumerate().flat_map(move |(seat_run_idx, seat_run)| {
            let end = seat_run.up_to(*seats).end;
            let weight = move |party| if party < end { weights[party] } else { Weight(0) };
            let holders = roll.held_in(seat_run).flatten();
            holders.map(move |party| (seat_run_idx, PartyId::at(party), weight(party)))
        })
    }

    /// Returns the voting weights of a range of members in a stage row. A weight is meaningful only
    /// if the member holds its seat.
    pub(crate) fn weights_in(&self, row: usize, parties: Range<usize>) -> &[Weight] {
        self.snapshots.get(self.stage_rows[row].weight_table_idx).of(parties)
    }

    /// Returns the current weight table of a stage row, or an empty table if `row` is `None`.
    pub(in crate::world) fn weights(&self, row: Option<usize>) -> Arc<WeightTable> {
        row.map_or_else(
            || self.snapshots.nothing(),
            |row| Arc::clone(self.snapshots.get(self.stage_rows[row].weight_table_idx)),
        )
    }

    /// Returns a weight table that gives each party one vote.
    pub(in crate::world) fn equal_weights(&mut self, n_parties: usize) -> Arc<WeightTable> {
        self.snapshots.equal(n_parties)
    }

    /// Returns a counter that rises whenever anybody's weight may have changed.
    pub fn version(&self) -> u64 {
        self.version
    }

    /// Returns the number of stage rows.
    pub fn n_rows(&self) -> usize {
        self.stage_rows.len()
    }

    /// Returns the index of the first stage row for each distinct electorate: a combination of
    /// body, weighting, chair, and whether one member decides alone.
    pub(crate) fn distinct_rows(&self) -> impl Iterator<Item = usize> {
        let rows = &self.layout.rows;
        (0..self.n_rows())
            .filter(|at| rows[*at].same_electorate_as >= *at && !rows[*at].is_notional)
    }

    /// Recomputes the voting weights and the electorate of every stage row for the current seat
    /// holders, and raises `version`.
    pub(in crate::world) fn rebuild_stage_rows(
        &mut self,
        scenario: &Scenario,
        parties: &MemberTable,
    ) {
        self.version += 1;
        let empty = || StageRow {
            body: None,
            seats: 0,
            weight_table_idx: 0,
            electorate: Side::default(),
            groups: Vec::new(),
        };
        self.stage_rows.resize_with(self.layout.rows.len(), empty);

        let mut n_weight_tables = 0;
        for at in 0..self.layout.rows.len() {
            let RowSpec { electorate, same_electorate_as, .. } = self.layout.rows[at];
            if same_electorate_as < at {
                let (done, rest) = self.stage_rows.split_at_mut(at);
                rest[0].copy_from(&done[same_electorate_as]);
            } else {
                self.stage_rows[at].weight_table_idx = n_weight_tables;
                n_weight_tables += 1;
                self.weigh_row(scenario, at, electorate, parties);
            }
        }
    }

    fn weigh_row(
        &mut self,
        scenario: &Scenario,
        at: usize,
        electorate: Electorate,
        parties: &MemberTable,
    ) {
        let Electorate { body, weighting, is_alone, chair, chair_office } = electorate;
        let holder = |office| self.members(office).find(|party| parties.active()[party.idx()]);
        let officer = chair_office.map(holder);
        let deputy = chair_office
            .and_then(|office| scenario.bodies[office.idx()].eligibility.deputy)
            .and_then(holder);

        let roll =
            BodySeats::for_body(&self.seat_runs_by_body, &self.is_vacant, body, parties.active());
        debug_assert!(roll.is_held_as_marked());
        let table = self.snapshots.draft(roll.seat_runs);
        roll.fill_weights(table, weighting, parties, scenario.per_hundredth);
        if let Some(federation) =
            body.and_then(|body| scenario.bodies[body.idx()].federation.as_ref())
        {
            roll.apportion_group_votes(table, federation);
        }
        if weighting.cap.is_some() {
            let total: Weight = table.all().iter().copied().sum();
            table.all().iter_mut().for_each(|weight| *weight = weighting.capped(*weight, total));
        }

        let seated = |party: PartyId| roll.held().flatten().find(|p| *p == party.idx());
        let chair = officer.map_or_else(
            || chair.and_then(|group| roll.first_holder(group)),
            |officer| officer.and_then(seated),
        );
        // A deputy gets one unit and the chair a second, so the deputy's decides only a tie in
        // which the chair takes no side.
        let deputy = deputy.and_then(seated).filter(|deputy| Some(*deputy) != chair);
        for p in [chair, deputy, deputy.and(chair)].into_iter().flatten() {
            table.of_mut(p..p + 1)[0] += Vote::CASTING_WEIGHT;
        }

        let row = &mut self.stage_rows[at];
        row.body = body;
        row.count_held_seats(roll, table, is_alone);
        self.snapshots.adopt(row.weight_table_idx, roll.held(), parties.group().len());
    }

    /// Returns whether open stages have yet to learn of a change in who holds a seat.
    pub(in crate::world) fn have_changed_hands(&self) -> bool {
        self.have_changed_hands
    }

    /// Records that seats have changed hands, so that open stages are updated.
    pub(in crate::world) fn note_change_of_hands(&mut self) {
        self.have_changed_hands = true;
    }

    /// Returns whether seats have changed hands since the last call, and clears that flag.
    pub(in crate::world) fn take_change_of_hands(&mut self) -> bool {
        std::mem::take(&mut self.have_changed_hands)
    }
}

impl StageRow {
    /// Sets the row's electorate, in total and by group, from the held seats and their weights.
    /// With `is_alone`, only the first held seat counts.
    fn count_held_seats(&mut self, roll: BodySeats, table: &WeightTable, is_alone: bool) {
        self.groups.clear();
        self.groups.resize(roll.seat_runs.len(), GroupFacts::default());
        self.electorate = Side::default();
        self.seats = 0;
        for (seat_run, group) in roll.seat_runs.iter().zip(&mut self.groups) {
            for held in roll.held_in(seat_run) {
                let n_counted = if is_alone { 1 } else { held.len() };
                let weight = table.of(held.clone())[..n_counted].iter().copied().sum();
                let side = Side { seats: n_counted as u32, weight };
                self.electorate = self.electorate + side;
                group.electorate = group.electorate + side;
                if is_alone {
                    self.seats = seat_run.seat + (held.start - seat_run.first.idx()) as u32 + 1;
                    return;
                }
            }
            if seat_run.len > 0 {
                self.seats = seat_run.seat + seat_run.len;
            }
        }
    }

    /// Copies a row that has the same body and weighting, reusing this row's allocation.
    fn copy_from(&mut self, same: &StageRow) {
        let StageRow { body, seats, weight_table_idx, electorate, groups } = same;
        (self.body, self.seats, self.weight_table_idx, self.electorate) =
            (*body, *seats, *weight_table_idx, *electorate);
        self.groups.clone_from(groups);
    }
}
