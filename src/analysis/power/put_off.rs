//! Watches which bodies put requests off, and why.

use folkmoot_base::units::{BodyId, ProposalId, StageId, Tick, share_of};
use folkmoot_engine::event::{Event, Obstacle};
use folkmoot_engine::metrics::PutOffTime;
use folkmoot_engine::metrics::report_scope::ReportScope;
use folkmoot_engine::world::World;
use std::collections::{BTreeMap, BTreeSet};

/// Why a body puts requests off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Cause {
    Attendance,
    FullAgenda,
    /// A step handles only this many requests at a time.
    AtATime(u32),
    /// A step takes up one request in this many ticks.
    OnePer(u32),
}

/// What some runs showed of the requests that were put off.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct PutOff {
    /// The ticks put off, by the index of a row in the scope and by body.
    ticks: BTreeMap<(usize, BodyId), u64>,
    causes: BTreeSet<(BodyId, Cause)>,
}

impl PutOff {
    pub(super) fn add(&mut self, other: &PutOff) {
        for (key, ticks) in &other.ticks {
            *self.ticks.entry(*key).or_default() += ticks;
        }
        self.causes.extend(&other.causes);
    }

    /// Returns each body's share of the time for which the requests of a row were put off.
    pub(super) fn shares(&self, row: usize) -> Vec<(BodyId, f64)> {
        let own = self.ticks.iter().filter(|((own, _), _)| *own == row);
        let all: u64 = own.clone().map(|(_, ticks)| ticks).sum();
        own.filter_map(|((_, body), ticks)| Some((*body, share_of(*ticks as f64, all as f64)?)))
            .collect()
    }

    pub(super) fn causes_at(&self, body: BodyId) -> impl Iterator<Item = Cause> {
        self.causes.iter().filter(move |(own, _)| *own == body).map(|(_, cause)| *cause)
    }
}

/// Follows the requests of one run. Time in a queue counts with the stage that then opens.
#[derive(Default)]
pub(super) struct PutOffObserver {
    /// The stage that each open request entered last.
    stages: BTreeMap<ProposalId, StageId>,
    /// The requests that are put off now.
    delayed: BTreeMap<ProposalId, (PutOffTime, Obstacle)>,
}

impl PutOffObserver {
    pub(super) fn observe(
        &mut self,
        seen: &mut PutOff,
        world: &World,
        scope: &ReportScope,
        events: &[Event],
    ) {
        let today = Tick(world.now().0 - 1);
        for event in events {
            let Some(proposal) = PutOffTime::concerned_by(event) else { continue };
            if let Event::StageOpened(_, stage) = *event {
                self.stages.insert(proposal, stage);
            }
            self.count(seen, world, scope, proposal, today);

            match *event {
                Event::PutOff(_, obstacle) => {
                    let mut time = PutOffTime::default();
                    time.take_in(event, today);
                    self.delayed.insert(proposal, (time, obstacle));
                }
                Event::StageEnded(..) | Event::Restarted(_) | Event::Decided(..) => {
                    self.stages.remove(&proposal);
                }
                _ => {}
            }
        }

        if world.now().0 == world.scenario().horizon.0 {
            while let Some(proposal) = self.delayed.keys().next().copied() {
                self.count(seen, world, scope, proposal, world.now());
            }
        }
    }

    /// Ends the time for which a request is put off, and counts it for the body of its stage.
    fn count(
        &mut self,
        seen: &mut PutOff,
        world: &World,
        scope: &ReportScope,
        proposal: ProposalId,
        now: Tick,
    ) -> Option<()> {
        let (time, obstacle) = self.delayed.remove(&proposal)?;
        let stage = world.route_of(proposal).get(self.stages.get(&proposal)?.idx())?;
        let source = &world.scenario().sources[world.proposals().source()[proposal.idx()].idx()];
        let body = stage.decider.body(source.own_body)?;

        let row = row_in_scope(world, scope, proposal)?;
        *seen.ticks.entry((row, body)).or_default() += u64::from(time.until(now).0);

        let causes = match obstacle {
            Obstacle::Attendance => [Some(Cause::Attendance), None],
            Obstacle::FullAgenda => [Some(Cause::FullAgenda), None],
            Obstacle::Queue => {
                [stage.at_a_time.map(Cause::AtATime), stage.one_per.map(|it| Cause::OnePer(it.0))]
            }
        };
        seen.causes.extend(causes.into_iter().flatten().map(|cause| (body, cause)));
        Some(())
    }
}

/// Returns the index of a request's row; `None` unless the scope includes it.
pub(super) fn row_in_scope(world: &World, scope: &ReportScope, id: ProposalId) -> Option<usize> {
    let kind = &world.scenario().kinds[world.kind_of(id).idx()].name;
    let cost = world.proposals().cost()[id.idx()];
    scope
        .rows
        .iter()
        .position(|row| row.is_included && row.kind == *kind && row.band.contains(cost))
}
