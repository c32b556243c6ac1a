//! What every part reads: the rules, the clock and the random numbers.

use crate::scenario::{Change, ChangeSet, Pays, Scenario};
use crate::world::Features;
use folkmoot_base::math;
use folkmoot_base::random::{Key, Purpose, RandomSource};
use folkmoot_base::units::{
    CellId, ChangeId, GroupId, PartyId, Point, Tick, Ticks, VersionId, share_of,
};
use folkmoot_base::written::Interval;

/// One replicate of a scenario, and how far it has come.
pub(super) struct Run<'s> {
    /// What is run: the rules of the first day, with all their later versions.
    pub day_zero: &'s Scenario,
    /// The version of the rules that is in force.
    pub in_force: &'s Scenario,
    /// The id of the version that is in force.
    pub version: VersionId,
    /// Whether rules or members can change.
    pub evolves: bool,
    pub features: Features,
    pub days_per_tick: f64,
    /// The typical cost of work or a purchase, in major units. A purchase of at least this cost has
    /// its full effect on satisfaction.
    pub typical_payment: f64,
    /// The number of rows in the table of members, including those reserved for newcomers.
    pub n_rows: usize,
    pub replicate: u64,
    pub rng: RandomSource,
    pub now: Tick,
    /// The number of members times the number of open proposals, summed over the ticks so far.
    pub n_pairs: u64,
    /// Whether the dependence on funders is measured at every reporting date, or only at the last.
    /// Where leaders defer to funders, it is measured in every tick regardless.
    pub tracks_dependency: bool,
}

/// The replicate number from which members are drawn if all runs share the same members. No real
/// run has this number.
const FIXED_REPLICATE: u64 = u64::MAX;

impl<'s> Run<'s> {
    /// Creates a replicate before its first tick.
    pub(crate) fn new(scenario: &'s Scenario, replicate: u64) -> Run<'s> {
        Run {
            day_zero: scenario,
            in_force: scenario,
            version: VersionId(0),
            evolves: scenario.evolves(),
            features: Features::of(scenario),
            days_per_tick: scenario.clock.days_per_tick(),
            typical_payment: typical_payment(scenario),
            n_rows: scenario.groups.iter().map(|group| group.n_rows() as usize).sum(),
            replicate,
            rng: RandomSource::new(scenario.seed, replicate),
            now: Tick(0),
            n_pairs: 0,
            tracks_dependency: true,
        }
    }

    /// Returns whether the run only finishes what is under way.
    #[inline]
    pub(crate) fn is_winding_down(&self) -> bool {
        self.day_zero.winds_down_at.is_some_and(|tick| self.now >= tick)
    }

    /// Returns a group's declared `ideal`, or the origin if `Features::aims` is off.
    #[inline]
    pub(crate) fn declared_aims(&self, group: GroupId) -> Point {
        if self.features.aims { self.in_force.groups[group.idx()].ideal } else { Point::default() }
    }

    pub(crate) fn stop_tracking_dependency(&mut self) {
        self.tracks_dependency = false;
    }

    /// Returns the random numbers from which the members are drawn.
    pub(crate) fn people_rng(&self) -> RandomSource {
        if self.day_zero.people_fixed {
            RandomSource::new(self.day_zero.seed, FIXED_REPLICATE)
        } else {
            self.rng.clone()
        }
    }

    /// Returns an upper bound on the number of proposals that holds in all but one run of a
    /// million, so that tables can be allocated once.
    pub(crate) fn most_proposals(&self) -> usize {
        let scenario = self.day_zero;
        let rates = scenario
            .all_versions()
            .map(|(.., rules)| rules.sources.iter().map(|source| source.per_day).sum::<f64>());
        let expected = rates.fold(0.0, f64::max) * scenario.clock.days(scenario.horizon);
        (expected + 6.0 * math::sqrt(expected) + 16.0) as usize
    }

    pub(super) fn all_changes(&self) -> impl Iterator<Item = (ChangeId, &'s Change)> + use<'s> {
        self.day_zero.changes.iter().enumerate().map(|(at, change)| (ChangeId::at(at), change))
    }

    pub(super) fn version_with(&self, in_force: ChangeSet) -> VersionId {
        self.day_zero
            .version_under(in_force)
            .expect("every set of changes that `after` allows has a version")
    }

    /// Puts a version of the rules in force, and returns whether it differs from the last.
    pub(super) fn put_in_force(&mut self, version: VersionId) -> bool {
        self.in_force = self.day_zero.version(version);
        std::mem::replace(&mut self.version, version) != version
    }

    pub(super) fn cell_of(&self, group: GroupId) -> Option<CellId> {
        self.day_zero.cells.iter().position(|cell| cell.group == group).map(CellId::at)
    }

    /// Returns whether something that recurs from the start at this interval is due today.
    pub(super) fn is_due(&self, every: Interval) -> bool {
        every.latest(Ticks(self.now.0), self.in_force.clock).0 == self.now.0
    }

    /// Returns a function that gives each member a random sort key, at the cost of one random
    /// number.
    pub(super) fn draw_lots(
        &self,
        purpose: Purpose,
        subject: Key,
    ) -> impl Fn(PartyId) -> Key + Copy + use<'s> {
        let scenario = self.in_force;
        let lot = Key(self.rng.uniform(purpose, subject, Key::NONE, 0).to_bits());
        move |party| {
            let group = &scenario.groups[scenario.group_of(party)];
            lot.nth(group.key.0).nth(group.place_of(party).into())
        }
    }

    /// Moves to the next tick, and adds this tick's members times open proposals to the run's
    /// total.
    pub(super) fn advance_clock(&mut self, n_pairs: u64) {
        self.n_pairs += n_pairs;
        self.now.0 += 1;
    }
}

/// Returns the mean of the median costs of honest work and purchases, in major units, weighted by
/// the money that each stream asks for; 0 if no stream asks for any.
fn typical_payment(scenario: &Scenario) -> f64 {
    let mut money = 0.0;
    let mut weighted_costs = 0.0;
    for source in &scenario.sources {
        if matches!(source.pays, Pays::Work(_) | Pays::AtOnce) && !source.is_attack() {
            let cost = source.cost.median().max(0.0);
            money += source.per_day * cost;
            weighted_costs += source.per_day * cost * cost;
        }
    }
    share_of(weighted_costs, money).unwrap_or(0.0)
}
