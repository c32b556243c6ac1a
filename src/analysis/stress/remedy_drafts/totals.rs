//! Drafts spending limits against the rings that the rules leave open.
//!
//! Most organisations have a ladder: an officer approves small sums, and a larger body the rest.
//! The smallest ring stands on the lowest rung, where honest spending is least. So each body with
//! the last word gets a limit of its own, beyond which the top of the ladder decides.

use super::Drafter;
use crate::amendments::Amendment;
use crate::amendments::added_stages::only_applies;
use crate::amendments::controls::{BodyTotal, RollingTotals};
use crate::stress::attack_target::n_seats;
use crate::stress::lines::rings::{MAX_RING, Ring, Rings};
use folkmoot_base::format::distinct;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::weight::Measure;
use folkmoot_base::units::{BodyId, Money};
use folkmoot_engine::scenario::{BodyKind, Kind};

/// Returns the rings of up to twelve whose limits allow half of the money or more. The rules do not
/// say what a refilled wallet holds, so a ring that has only such a wallet is not among them.
pub(crate) fn open_rings(rings: &Rings, at_stake: f64) -> Vec<&Ring> {
    let is_open = |ring: &&Ring| match ring.totals.allowed {
        Some(own) => 2.0 * ring.bound.allowed().unwrap_or(own).major() >= at_stake,
        None => !ring.totals.has_wallet,
    };
    rings.all.iter().filter(|ring| ring.n_members() <= MAX_RING).filter(is_open).collect()
}

/// Returns the open rings that call for a limit. A large assembly at the top of a ladder gets none,
/// even if few can carry a thin meeting: the ladder needs a body that can approve an exception.
pub(crate) fn rings_to_limit(rings: &Rings, at_stake: f64) -> Vec<&Ring> {
    let open = open_rings(rings, at_stake);
    let is_top = |ring: &Ring| {
        let lower = open.iter().filter(|it| it.kind == ring.kind && it.band.at_most.is_some());
        let most = lower.map(|it| it.n_members()).max();
        ring.band.at_most.is_none() && most.is_some_and(|most| most < ring.n_members())
    };
    open.iter().copied().filter(|ring| !(is_top(ring) && takes_many(ring, rings))).collect()
}

/// Returns whether it takes more than twelve members to pay a ring's requests against all others.
fn takes_many(ring: &Ring, all: &Rings) -> bool {
    all.in_place_of(ring).filter(|it| !it.needs_silence()).all(|it| it.n_members() > MAX_RING)
}

impl Drafter<'_> {
    /// Drafts the limits for some days against the open rings: for each rung of the ladder, the
    /// same with a vote of the largest body beyond its top, and for each kind as a whole, with and
    /// without its lower rungs.
    pub(crate) fn totals_against(&self, rings: &Rings, days: u32, margin: f64) -> Vec<Amendment> {
        let at_stake = self.found.at_stake;
        let totals = RollingTotals { scenario: self.scenario, days, margin, at_stake };
        let open = rings_to_limit(rings, at_stake);
        let kinds_of = |rings: &[&Ring]| -> Vec<&Kind> {
            let all = self.scenario.kinds.iter();
            all.filter(|kind| rings.iter().any(|ring| ring.kind == kind.name)).collect()
        };

        // A team's own step, or one that asks nobody, has no body that could get a limit.
        let (on_rungs, others): (Vec<&Ring>, Vec<&Ring>) =
            open.iter().partition(|ring| !self.last_words(ring).is_empty());
        let whole_kinds = kinds_of(&others);

        let mut drafts = Vec::new();
        for refers_top in [true, false] {
            let mut rungs = self.rungs(&on_rungs, rings, &whole_kinds);
            for top in rungs.iter_mut().filter(|it| refers_top && it.beyond.is_none()) {
                top.beyond = self.largest_body_above(top.body);
            }

            let parts = [totals.of_bodies(&rungs), totals.of_kinds(&whole_kinds)];
            drafts.extend(parts.into_iter().flatten().reduce(|one, next| one.together_with(&next)));
        }

        // A limit for a whole kind would also bind a large assembly above the rungs.
        let has_large_top = |ring: &&Ring| {
            let mut same_kind = rings.all.iter().filter(|it| it.kind == ring.kind);
            ring.band.at_most.is_some()
                && same_kind.any(|it| it.band.at_most.is_none() && takes_many(it, rings))
        };
        if !on_rungs.iter().any(has_large_top) {
            // Once a rung has a limit, a larger team may be the next to pay itself on that row.
            let kinds = kinds_of(&open);
            let mut lower = self.rungs(&on_rungs, rings, &kinds);
            lower.retain(|rung| rung.beyond.is_some());
            let lower = totals.of_bodies(&lower);
            let whole = totals.of_kinds(&kinds);
            drafts
                .extend(lower.zip(whole.as_ref()).map(|(lower, whole)| lower.together_with(whole)));
            drafts.extend(whole);
        }
        distinct(drafts)
    }

    /// Returns a limit for each body that has the last word for some rings. At the top of a ladder
    /// it has no exception, and is needless if the kind gets a limit as a whole.
    fn rungs(&self, open: &[&Ring], all: &Rings, whole_kinds: &[&Kind]) -> Vec<BodyTotal> {
        let mut rungs: Vec<BodyTotal> = Vec::new();
        for ring in open {
            let top = self.top_of_ladder(ring, all);
            if top.is_none() && whole_kinds.iter().any(|kind| kind.name == ring.kind) {
                continue;
            }

            for body in self.last_words(ring) {
                let beyond = top.filter(|higher| *higher != body);
                let at_least = ring.band.at_most.unwrap_or(Money(0));
                match rungs.iter_mut().find(|known| known.body == body) {
                    Some(known) => {
                        known.beyond = known.beyond.or(beyond);
                        known.at_least = known.at_least.max(at_least);
                    }
                    None => rungs.push(BodyTotal { body, beyond, at_least }),
                }
            }
        }

        // A body that others refer to is itself a top, whatever it approves further down.
        let tops: Vec<BodyId> = rungs.iter().filter_map(|it| it.beyond).collect();
        rungs.iter_mut().filter(|it| tops.contains(&it.body)).for_each(|it| it.beyond = None);
        rungs
    }

    /// Returns the bodies that have the last word on a ring's way, without cells.
    fn last_words(&self, ring: &Ring) -> Vec<BodyId> {
        let mut bodies = ring.last_words.clone();
        if bodies.iter().any(|body| self.body(*body).kind == BodyKind::Cell) {
            bodies.clear();
        }
        bodies
    }

    /// Returns the body with the last word on the dearest requests of a ring's kind; `None` unless
    /// it takes more members to pay those.
    fn top_of_ladder(&self, ring: &Ring, all: &Rings) -> Option<BodyId> {
        let is_dearest = |it: &&Ring| it.kind == ring.kind && it.band.at_most.is_none();
        let is_as_sure = |it: &&Ring| ring.needs_silence() || !it.needs_silence();
        let top = all.all.iter().filter(is_dearest).find(is_as_sure)?;
        let body = *self.last_words(top).first()?;
        (top.n_members() > ring.n_members()).then_some(body)
    }

    /// Returns the largest body in which each vote is a person's; `None` unless it is larger than
    /// another.
    fn largest_body_above(&self, lower: BodyId) -> Option<BodyId> {
        let size = |id: &BodyId| n_seats(self.scenario, self.body(*id));
        let bodies = (0..self.scenario.bodies.len()).map(BodyId::at);
        let larger = bodies.filter(|id| self.counts_people(*id) && size(id) > size(&lower));
        larger.max_by_key(|id| (size(id), &self.body(*id).name))
    }

    /// Returns whether each vote in a body stands for one person, and not for a token wallet or a
    /// false name. Cells and bodies that only apply for money do not count.
    fn counts_people(&self, id: BodyId) -> bool {
        let body = self.body(id);
        let stages = self.scenario.all_stages();
        let mut own = stages.iter().filter(|(_, stage)| stage.decider == Decider::Body(id));
        body.kind != BodyKind::Cell
            && !only_applies(self.scenario, id)
            && body.identity.is_none()
            && !own.any(|(_, stage)| stage.mechanism.weighting().basis.reads(Measure::Tokens))
    }
}
