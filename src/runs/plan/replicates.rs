//! How often each point is run: a number, or until an interval is short enough.
//!
//! ```text
//!   min | batch | batch | ... | max
//!   checked after each; enough when the interval was short twice in a row
//! ```
//!
//! # Why
//! Batches are counted in replicates, not in time, so that threads and machines change nothing; and
//! an interval that happens to be short once is not believed.

use folkmoot_base::stats::{Kind, interval};
use folkmoot_engine::scenario::Positive;
use serde::de::value::MapAccessDeserializer;
use serde::de::{Error, MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use std::fmt;

/// How often each point is run.
#[derive(Clone, Debug, PartialEq)]
pub enum Replicates {
    /// A fixed number of replicates.
    Fixed(u64),
    /// Until a target is met.
    Until(Target),
}

/// A stopping rule: a point is run in batches until one metric's confidence interval is narrow
/// enough.
#[derive(Clone, Debug, PartialEq)]
pub struct Target {
    /// Replicates at least.
    pub min: u64,
    /// Replicates at most.
    pub max: u64,
    /// The number of replicates between two checks of the interval.
    pub batch: u64,
    /// Id of the metric.
    pub metric: String,
    /// The largest acceptable half-width of the metric's interval, in the metric's unit.
    pub half_width: f64,
    /// Level of the interval, 0 to 1.
    pub level: f64,
}

/// The decision of a stopping rule after a batch of a point's runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// The target is met.
    Enough,
    /// The point needs this many replicates in all before the next check.
    More(u64),
    /// The target is not met, and the point has had its most replicates.
    NotReached,
}

/// The number of runs from which a metric that never varies counts as precise enough.
const MIN_IDENTICAL_RUNS: usize = 20;

/// The replicates of each point by default. A share is then known to about 10 percentage points
/// either way.
const DEFAULT_REPLICATES: u64 = 100;

impl Default for Replicates {
    fn default() -> Replicates {
        Replicates::Fixed(DEFAULT_REPLICATES)
    }
}

impl Replicates {
    /// Returns the most replicates that a point can get.
    pub fn most(&self) -> u64 {
        match self {
            Replicates::Fixed(n) => *n,
            Replicates::Until(target) => target.max,
        }
    }

    /// Returns whether this rule runs each point at least as often as the rule `before`, whatever
    /// the results.
    pub fn keeps(&self, before: &Replicates) -> bool {
        match (self, before) {
            (Replicates::Fixed(n), before) => *n >= before.most(),
            (Replicates::Until(now), Replicates::Until(before))
                if now.has_same_checkpoints(before) =>
            {
                now.half_width <= before.half_width
                    && now.level >= before.level
                    && now.max >= before.max
            }
            (Replicates::Until(now), before) => now.min >= before.most(),
        }
    }
}

impl Target {
    /// Returns whether both stopping rules check the same metric after the same numbers of
    /// replicates.
    fn has_same_checkpoints(&self, other: &Target) -> bool {
        self.metric == other.metric && (self.min, self.batch) == (other.min, other.batch)
    }

    /// Decides whether a point needs more runs after `so_far` replicates.
    ///
    /// `values` are the metric's, in order of replicates. `short` says whether the previous check
    /// found the interval short enough, and is updated.
    pub fn look(&self, so_far: u64, values: &[f64], kind: Kind, short: &mut bool) -> Look {
        let agree = values.len() >= MIN_IDENTICAL_RUNS
            && values.iter().all(|value| (value - values[0]).abs() <= 0.0);
        let now = agree
            || interval(values, kind, self.level)
                .is_some_and(|interval| interval.half_width() <= self.half_width);
        let before = std::mem::replace(short, now);
        match (now && before, so_far < self.max) {
            (true, _) => Look::Enough,
            (false, true) => Look::More((so_far + self.batch).min(self.max)),
            (false, false) => Look::NotReached,
        }
    }
}

/// The `replicates` table of a stopping rule, as it is deserialised.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TargetTable {
    min: u64,
    max: u64,
    batch: Option<u64>,
    until: Until,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Until {
    metric: String,
    half_width: Positive,
    level: Option<Positive>,
}

impl TargetTable {
    fn validate<E: Error>(self) -> Result<Replicates, E> {
        let level = self.until.level.map_or(0.95, |level| level.0);
        let batch = self.batch.unwrap_or((self.min / 2).max(1));
        if self.min < 2 || self.max < self.min || batch < 1 {
            return Err(E::custom(
                "expected `min` of at least 2, `max` of at least `min` and `batch` of at least 1\nfor example `{ min \
                     = 50, max = 1000, until = { metric = \"captured\", half_width = 0.05 } }`",
            ));
        }
        if level >= 1.0 {
            return Err(E::custom(format!(
                "expected a level below 1, found {level}\n95 percent is `0.95`"
            )));
        }
        let Until { metric, half_width, .. } = self.until;
        Ok(Replicates::Until(Target {
            min: self.min,
            max: self.max,
            batch,
            metric,
            half_width: half_width.0,
            level,
        }))
    }
}

impl<'de> Deserialize<'de> for Replicates {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Replicates, D::Error> {
        struct ReplicatesVisitor;
        impl<'de> Visitor<'de> for ReplicatesVisitor {
            type Value = Replicates;
            fn expecting(&self, out: &mut fmt::Formatter) -> fmt::Result {
                out.write_str("a whole number from 1, or a table with `min`, `max` and `until`")
            }
            fn visit_i64<E: Error>(self, n: i64) -> Result<Replicates, E> {
                let n = u64::try_from(n).ok().filter(|n| *n > 0);
                n.map(Replicates::Fixed)
                    .ok_or_else(|| E::custom("expected a whole number of replicates from 1"))
            }
            fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Replicates, A::Error> {
                TargetTable::deserialize(MapAccessDeserializer::new(map))?.validate()
            }
        }
        deserializer.deserialize_any(ReplicatesVisitor)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rule_that_may_stop_sooner_keeps_not_every_run() {
        let target = |min, max, half_width| {
            let metric = "captured".to_owned();
            let level = 0.95;
            Replicates::Until(Target { min, max, batch: 5, metric, half_width, level })
        };
        let before = target(10, 60, 0.1);
        for (now, keeps) in [
            (target(10, 60, 0.1), true),
            (target(10, 90, 0.05), true),
            (target(10, 60, 0.2), false),
            (target(10, 50, 0.1), false),
            (target(20, 60, 0.1), false),
            (target(60, 90, 0.2), true),
            (Replicates::Fixed(60), true),
            (Replicates::Fixed(59), false),
        ] {
            assert_eq!(now.keeps(&before), keeps, "{now:?}");
        }
        assert!(!before.keeps(&Replicates::Fixed(11)) && before.keeps(&Replicates::Fixed(10)));
    }

    #[test]
    fn a_point_is_done_when_its_interval_was_short_twice() {
        let target = Target {
            min: 4,
            max: 11,
            batch: 3,
            metric: String::new(),
            half_width: 0.5,
            level: 0.95,
        };
        let apart = [0.0, 9.0, 0.0, 9.0];
        let near = [1.0, 1.1, 1.0, 1.1];
        let mut short = false;

        assert_eq!(target.look(4, &apart, Kind::Mean, &mut short), Look::More(7));
        assert_eq!(target.look(7, &near, Kind::Mean, &mut short), Look::More(10));
        assert_eq!(target.look(10, &near, Kind::Mean, &mut short), Look::Enough);
        assert_eq!(
            target.look(10, &apart, Kind::Mean, &mut short),
            Look::More(11),
            "never beyond the most"
        );
        assert_eq!(
            target.look(11, &near, Kind::Mean, &mut short),
            Look::NotReached,
            "short once is not enough"
        );
        assert_eq!(
            target.look(4, &[], Kind::Mean, &mut short),
            Look::More(7),
            "no value is no short interval"
        );
    }
}
