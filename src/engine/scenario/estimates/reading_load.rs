//! How many requests a body usually has to read at once.

use crate::scenario::cost_band::bands;
use crate::scenario::{Scenario, Source};
use folkmoot_base::rules::{Asks, route};

impl Scenario {
    /// Stores in each body the expected number of honest requests that are open before it, outside
    /// meetings. By Little's law, that is their rate times the time for which each is open.
    pub(in crate::scenario) fn estimate_reading_loads(&mut self) {
        let mut loads = vec![0.0; self.bodies.len()];
        for source in self.sources.iter().filter(|it| it.per_day > 0.0 && !it.is_attack()) {
            self.add_reading_load(source, &mut loads);
        }

        for (body, load) in self.bodies.iter_mut().zip(loads) {
            body.reading_load = load;
        }
    }

    /// Adds a stream's requests to the load of each body that they meet if all stages pass them.
    fn add_reading_load(&self, source: &Source, loads: &mut [f64]) {
        let route = &self.kinds[source.kind.idx()].route;

        for band in bands(route) {
            let [below, up_to_top] =
                [(band.above, 0.0), (band.at_most, 1.0)].map(|(bound, open)| {
                    bound.map_or(open, |cost| source.cost.share_at_most(cost.major()))
                });

            for visit in route::if_all_pass(route, band.cost()).required() {
                let stage = visit.stage;
                if let Some(body) = stage.decider.body(source.own_body)
                    && let Some(window) = stage.mechanism.clock().or(stage.lapses_after)
                    && !stage.at_meeting
                    && stage.mechanism.asks() != Asks::Nothing
                {
                    loads[body.idx()] +=
                        source.per_day * (up_to_top - below) * self.clock.days(window);
                }
            }
        }
    }
}
