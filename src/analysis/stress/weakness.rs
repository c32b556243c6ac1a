//! Finds the weakest way to be paid: who needs the fewest people to take a large sum.

use super::lines::bound::Allowance;
use super::lines::rings::{Ring, Rings};
use super::{TheftBasis, TheftLine, Vulnerabilities};

/// A sum is large if it is over this share of the money at stake. A successful theft is defined by
/// the same share, unless the scenario states another.
const LARGE_SHARE: f64 = 0.1;

/// A way on which a pair can take a large sum is weak, even if one member has a weaker way.
pub(super) const PAIR: u32 = 2;

/// The money at stake, against which sums are measured; in major units.
#[derive(Clone, Copy)]
pub(super) struct Stake(pub f64);

impl Stake {
    pub(super) fn is_large(self, sum: f64) -> bool {
        sum > LARGE_SHARE * self.0
    }

    /// Returns the sum that an allowance comes to, in major units. The rules do not say what is put
    /// into a refilled wallet, so that can be all the money.
    pub(super) fn sum_of(self, allowance: Allowance) -> f64 {
        match allowance {
            Allowance::Total(sum) => sum.major().min(self.0),
            Allowance::WithWallet(_) | Allowance::All => self.0,
        }
    }

    /// Returns the most that up to `n_people` can take under the rules with these rings.
    pub(super) fn open_to(self, rings: &Rings, n_people: u32) -> f64 {
        self.sum_of(rings.allowance_of(n_people))
    }

    /// Returns the most that up to `n_people` can take on the row of `way`, under the rules with
    /// these rings.
    pub(super) fn open_on_row(self, rings: &Rings, way: &Ring, n_people: u32) -> f64 {
        let able =
            rings.with_joint().filter(|it| it.n_members() <= n_people && it.is_on_row_of(way));
        able.map(|ring| self.sum_of(ring.bound_on_row())).fold(0.0, f64::max)
    }

    /// Returns the fewest people who can take a large sum; `None` if no ring can.
    pub(super) fn people_needed(self, rings: &Rings) -> Option<u32> {
        rings.with_joint().filter(|ring| self.has_large_bound(ring)).map(Ring::n_members).min()
    }

    /// Returns the rings by which up to `n_people`, or a pair, can take a large sum. A row with a
    /// small total of its own is left out, unless such rows add up to a large sum.
    pub(super) fn weak_ways(self, rings: &Rings, n_people: u32) -> Vec<&Ring> {
        let is_weak =
            |ring: &&Ring| ring.n_members() <= n_people.max(PAIR) && self.has_large_bound(ring);
        let mut ways: Vec<&Ring> = rings.with_joint().filter(is_weak).collect();

        let on_row = |ring: &Ring| self.sum_of(ring.bound_on_row());
        let mut small: Vec<&Ring> = Vec::new();
        for ring in ways.iter().filter(|ring| !self.is_large(on_row(ring))) {
            if !small.iter().any(|known| known.is_on_row_of(ring) && known.team == ring.team) {
                small.push(ring);
            }
        }

        if !self.is_large(small.into_iter().map(on_row).sum()) {
            ways.retain(|ring| self.is_large(on_row(ring)));
        }
        ways
    }

    fn has_large_bound(self, ring: &Ring) -> bool {
        self.is_large(self.sum_of(ring.bound.allowance()))
    }
}

impl Vulnerabilities {
    pub(super) fn stake(&self) -> Stake {
        Stake(self.at_stake)
    }

    /// Returns the simulated theft of a basis that takes a large sum with fewer members than any
    /// ring does; of several, that of the fewest. A stranger needs no member.
    pub(super) fn theft_by_fewer(&self, basis: TheftBasis) -> Option<&TheftLine> {
        let stake = self.stake();
        let n_in_ring = stake.people_needed(&self.rings).unwrap_or(u32::MAX);
        let is_weaker = |line: &&TheftLine| {
            line.basis == basis && stake.is_large(line.taken()) && line.n_insiders() < n_in_ring
        };
        self.lines.iter().filter(is_weaker).min_by_key(|line| line.n_insiders())
    }
}
