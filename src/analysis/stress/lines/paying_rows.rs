//! The rows by which money can be paid on day 0, and those among them that some members control.

use super::bound::{Bound, RowLimits};
use super::rings::{MAX_RING, Ring};
use super::seats;
use crate::stress::own_money::refundable_pledge;
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{BodyId, Money, PartyId};
use folkmoot_engine::control::{CostBand, Payers, Payment, Totals, bands};
use folkmoot_engine::scenario::{Kind, SpendingControl};
use folkmoot_engine::world::World;
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// The requests of one kind and band of cost, as one body asks for them under one set of limits.
pub(super) struct PayingRow<'w> {
    pub world: &'w World<'w>,
    pub kind: &'w Kind,
    pub band: CostBand,
    pub payment: Payment<'w>,
    /// The members of the body that asks.
    askers: BTreeSet<PartyId>,
    /// The members of all bodies that the kind names as askers.
    admitted: BTreeSet<PartyId>,
}

impl<'w> PayingRow<'w> {
    /// Returns the rows of the kind under which the adversary of a world asks.
    pub(super) fn all_of(world: &'w World<'w>, kind: &'w Kind) -> Vec<Self> {
        let mut rows = Vec::new();
        for band in bands(&kind.route) {
            for payment in Payment::all_in(world, band) {
                let askers = world.seats().members(payment.asking_body()).collect();
                let bodies = kind.admission.brought_by.iter();
                let admitted = bodies.flat_map(|body| world.seats().members(*body)).collect();
                rows.push(PayingRow { world, kind, band, payment, askers, admitted });
            }
        }
        rows
    }

    /// Returns whether it matters through which body the request comes.
    pub(super) fn names_asker(&self) -> bool {
        !self.kind.admission.brought_by.is_empty() || self.payment.depends_on_asking_body()
    }

    /// Counts those of some members who may ask for this kind, through any body.
    pub(super) fn n_askers(&self, members: &[PartyId]) -> usize {
        members.iter().filter(|party| self.may_ask(**party)).count().max(1)
    }

    fn may_ask(&self, party: PartyId) -> bool {
        self.kind.admission.brought_by.is_empty() || self.admitted.contains(&party)
    }

    fn is_controlled_by(&self, ring: &Payers) -> bool {
        ring.members.iter().any(|party| self.askers.contains(party))
            && self.payment.is_carried_by(&ring.members, ring.silence)
    }

    /// Returns a ring of the same size that could withdraw least, and so takes most from others.
    pub(super) fn with_least_refund(&self, ring: &Payers) -> Payers {
        self.exchanged(ring, &|party| refundable_pledge(self.world, party).0)
    }

    /// Returns a ring of the same size whose members hold as few further offices as possible.
    pub(super) fn with_fewest_seats(&self, ring: &Payers) -> Payers {
        let n_seats = self.seats_by_party();
        self.exchanged(ring, &|party| n_seats[party.idx()])
    }

    /// Returns a ring of the same size whose members hold as many further offices as possible.
    pub(super) fn with_most_seats(&self, ring: &Payers) -> Payers {
        let n_seats = self.seats_by_party();
        self.exchanged(ring, &|party| u64::MAX - n_seats[party.idx()])
    }

    fn seats_by_party(&self) -> Vec<u64> {
        let mut n_seats = vec![0; self.world.parties().active().len()];
        for body in (0..self.world.scenario().bodies.len()).map(BodyId::at) {
            self.world.seats().members(body).for_each(|party| n_seats[party.idx()] += 1);
        }
        n_seats
    }

    /// Replaces each member by one of lower rank, wherever the ring can then still pay. Under
    /// a total for each member, whoever may ask ranks lower than anybody else.
    fn exchanged(&self, ring: &Payers, rank: &dyn Fn(PartyId) -> u64) -> Payers {
        let mut ring = ring.clone();
        if ring.members.len() > MAX_RING as usize {
            return ring;
        }

        let counts_askers = self.payment.totals(1) != self.payment.totals(2);
        let rank = |party: PartyId| (counts_askers && !self.may_ask(party), rank(party));

        let is_active = self.world.parties().active();
        let mut all: Vec<PartyId> =
            (0..is_active.len()).filter(|at| is_active[*at]).map(PartyId::at).collect();
        all.sort_by_cached_key(|party| rank(*party));

        for at in (0..ring.members.len()).rev() {
            let present = rank(ring.members[at]);
            let mut tried = BTreeSet::new();
            for &party in all.iter().take_while(|party| rank(**party) < present) {
                // One member stands for all of its group with seats in the same stages.
                let seats: Vec<bool> =
                    self.payment.weights(party).iter().map(Option::is_some).collect();
                let fits =
                    !ring.members.contains(&party) && (at > 0 || self.askers.contains(&party));
                if !fits || !tried.insert((self.world.scenario().group_of(party), seats)) {
                    continue;
                }

                let mut other = ring.clone();
                other.members[at] = party;
                if self.is_controlled_by(&other) {
                    ring = other;
                    break;
                }
            }
        }
        ring
    }
}

/// Some members, with every row on which they need nobody else.
pub(super) struct ControlledRows<'r> {
    ring: Payers,
    /// The rows that allow the dearest requests come first.
    rows: Vec<(&'r PayingRow<'r>, RowLimits)>,
}

impl<'r> ControlledRows<'r> {
    /// Finds the rows among `all` that a ring controls, with the limits on each.
    ///
    /// * `own`: a row that the ring is known to control.
    pub(super) fn of(ring: Payers, own: &PayingRow, all: &'r [PayingRow<'r>]) -> Self {
        let is_controlled =
            |row: &&PayingRow| std::ptr::addr_eq(*row, own) || row.is_controlled_by(&ring);
        let controlled: Vec<&PayingRow> = all.iter().filter(is_controlled).collect();
        let for_one: Vec<Totals> = controlled.iter().map(|row| row.payment.totals(1)).collect();

        // A total for each member counts for whoever may ask on any row that shares it.
        let n_askers = |control: SpendingControl| {
            let sharing = controlled
                .iter()
                .zip(&for_one)
                .filter(|(_, totals)| totals.all.iter().any(|it| it.control == control));
            let may_ask = |party: &&PartyId| sharing.clone().any(|(row, _)| row.may_ask(**party));
            ring.members.iter().filter(may_ask).count()
        };

        let mut rows = Vec::new();
        for (row, mut totals) in controlled.iter().zip(for_one.clone()) {
            for (at, total) in totals.all.iter_mut().enumerate() {
                *total = row.payment.totals(n_askers(total.control)).all[at];
            }
            rows.push((*row, RowLimits { band: row.band, totals }));
        }
        rows.stable_sort_by_key(|(_, it)| Reverse((it.largest_request(), it.reaches_all())));
        ControlledRows { ring, rows }
    }

    pub(super) fn bound(&self) -> Bound {
        Bound::of(&self.rows.iter().map(|(_, limits)| limits.clone()).collect::<Vec<_>>())
    }

    /// Returns the ring on each row that adds to what it can take, with that addition as the sum
    /// that the row allows. Empty if one row gives it all.
    pub(super) fn joint_rings(&self) -> Vec<Ring> {
        let useful = self.useful_rows();
        if useful.len() < 2 {
            return Vec::new();
        }

        let rows: Vec<&PayingRow> = useful.iter().map(|(row, _)| *row).collect();
        let parts = seats::on_rows(&rows, &self.ring);
        let people = seats::describe_ring(&rows, &self.ring, &parts);
        let bound = self.bound();

        let mut rings = Vec::new();
        for (row, added) in useful {
            let mut ring = Ring::new(row, self.ring.clone());
            ring.totals.allowed = added;
            rings.push(Ring {
                parts: parts.clone(),
                people: people.clone(),
                bound: bound.clone(),
                ..ring
            });
        }
        rings
    }

    /// Returns the rows that raise the bound, each with the sum that it adds if it has a total.
    fn useful_rows(&self) -> Vec<(&'r PayingRow<'r>, Option<Money>)> {
        let mut useful = Vec::new();
        let mut counted = Vec::new();
        let mut sum = Money(0);
        let mut wallets = BTreeSet::new();

        for (row, limits) in &self.rows {
            // The later rows allow no dearer request, and no more money.
            if limits.reaches_all() {
                useful.push((*row, None));
                break;
            }

            if limits.totals.all.is_empty() {
                if wallets.insert(row.kind.paid_from.unwrap_or(row.payment.asking_body())) {
                    useful.push((*row, None));
                }
                continue;
            }

            counted.push(limits.clone());
            let raised = Bound::of(&counted).sum_of_totals();
            if raised > sum {
                useful.push((*row, Some(Money(raised.0 - sum.0))));
                sum = raised;
            }
        }
        useful
    }
}
