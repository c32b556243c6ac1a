//! Locked stages: so few members or votes are left that nothing could pass even if all agreed.

use super::World;
use crate::event::Event;
use crate::reuse::reusable;
use folkmoot_base::rules::{Guard, Next, Stage};
use folkmoot_base::units::{BodyId, PartyId, SourceId, StageId};

/// Which stages are locked.
#[derive(Default)]
pub(in crate::world) struct Locks {
    /// By row of the seats.
    rows: Vec<bool>,
    /// The version of the seats that `rows` describes.
    version: Option<u64>,
}

reusable!(Locks: rows);

impl Locks {
    pub fn is_locked(&self, row: usize) -> bool {
        self.rows.get(row) == Some(&true)
    }
}

impl World<'_> {
    /// Finds the stages that have become locked or unlocked since the seats last changed.
    pub(crate) fn update_locks(&mut self) {
        if self.locks.version.replace(self.seats.version()) == Some(self.seats.version()) {
            return;
        }
        self.locks.rows.resize(self.seats.n_rows(), false);
        let sources = &self.scenario.sources;
        for (at, source) in sources.iter().enumerate() {
            for (place, stage) in self.scenario.kinds[source.kind.idx()].route.iter().enumerate() {
                let (id, stage_id) = (SourceId::at(at), StageId::at(place));
                let row = self.seats.row_of(id, stage_id);
                let is_locked = self.cannot_pass(stage, row);
                if std::mem::replace(&mut self.locks.rows[row], is_locked) == is_locked {
                    continue;
                }
                // Sources of one kind share a stage unless each has its own body decide.
                let decider = stage.decider.body(source.body);
                if !sources[..at].iter().any(|other| other.kind == source.kind && stage.decider.body(other.body) == decider) {
                    self.events.push(if is_locked { Event::Locked(id, stage_id) } else { Event::Unlocked(id, stage_id) });
                }
            }
        }
    }

    fn cannot_pass(&self, stage: &Stage, row: usize) -> bool {
        let seats = self.seats.row(row);
        // The next election fills empty seats while there are candidates.
        let can_refill = |body: BodyId| {
            let has_candidate =
                |(party, seat): (PartyId, u32)| self.parties.active[party.idx()] && !self.seats.is_held(body, seat);
            self.scenario.bodies[body.idx()].elected.is_some() && self.seats.chairs(body).zip(0..).any(has_candidate)
        };
        stage.mechanism.is_locked(seats.electorate, &seats.groups) && !seats.body.is_some_and(can_refill)
    }

    /// Returns whether locked stages stop some proposals, and whether they stop all. Only sources that still have a proposer count.
    pub fn locked(&self) -> (bool, bool) {
        if !self.locks.rows.contains(&true) {
            return (false, false);
        }
        let (mut some, mut all) = (false, true);
        for (at, source) in self.scenario.sources.iter().enumerate() {
            if !self.seats.members(source.body).any(|party| self.parties.active[party.idx()]) {
                continue;
            }
            let route = self.scenario.kinds[source.kind.idx()].route.iter().enumerate();
            let is_final = |next| matches!(next, Next::Reject | Next::Revise { .. });
            let mut locked = route.filter(|(place, stage)| {
                is_final(stage.on_block)
                    && is_final(stage.on_lapse)
                    && self.locks.is_locked(self.seats.row_of(SourceId::at(at), StageId::at(*place)))
            });
            some |= locked.clone().next().is_some();
            all &= locked.any(|(_, stage)| stage.guard == Guard::default());
        }
        (some, some && all)
    }
}
