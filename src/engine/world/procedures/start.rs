//! Builds the initial state of one run: members, trust, seats, cells and money.
//!
#![doc = include_str!("../../description/initialisation.md")]

use crate::reuse::with_defaults;
use crate::scenario::Scenario;
use crate::world::{Run, World};
use folkmoot_base::units::Tick;

impl<'s> World<'s> {
    /// Creates a world without members. [`World::restart`] fills it.
    pub(crate) fn empty(scenario: &'s Scenario, replicate: u64) -> World<'s> {
        with_defaults!(World {
            run: Run::new(scenario, replicate);
            members, bodies, decisions, attention, attitudes, finance, work, evolution, attack, events
        })
    }

    /// Stops measuring the dependence on funders on reporting dates, in this run and later runs. It
    /// is still measured at the end of a run, and in every tick if leaders defer to funders.
    pub(crate) fn stop_tracking_dependency(&mut self) {
        self.run.stop_tracking_dependency();
    }

    /// Resets the world to the start of a replicate, reusing the buffers of the last run.
    pub(crate) fn restart(&mut self, replicate: u64) {
        let World {
            run,
            members,
            bodies,
            decisions,
            attention,
            attitudes,
            finance,
            work,
            evolution,
            attack,
            events,
        } = self;

        *run =
            Run { tracks_dependency: run.tracks_dependency, ..Run::new(run.day_zero, replicate) };
        events.clear();

        // Open stages let go of their weights before the seats are weighed anew.
        decisions.restart_open_proposals(bodies);
        members.restart(run);
        bodies.restart(run, members);
        decisions.restart(run, bodies);
        attention.restart(run, members);
        attitudes.restart(run, members);
        finance.restart(run, members);
        work.restart(run, members);
        evolution.restart(run);
        attack.restart(run, members);

        if run.evolves
            || run.features.exclusions
            || run.day_zero.bodies.iter().any(|body| !body.eligibility.among.is_empty())
        {
            self.update_seats(Tick(0));
        }
    }
}
