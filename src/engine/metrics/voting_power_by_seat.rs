//! Gives each member's formal power, and what the member pays, to the smallest body in which the
//! member sits.

use super::report_scope::{ReportScope, ScopeSeat, SeatPart};
use crate::control::formal_power::{PartValues, ScopedPower};
use crate::world::World;
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{BodyId, GroupId};

#[derive(Clone, Copy)]
struct Holder {
    group: usize,
    paid: f64,
    voting_power: f64,
    veto: f64,
}

/// Replaces the members' voting power and vetoes in `power` with figures for each seat of the
/// scope, by [`SeatPart`]: a group, the top member or the top ten. An active member counts only in
/// the smallest body in which the member sits.
pub(super) fn sum_by_seat(world: &World, scope: &ReportScope, power: &mut ScopedPower) {
    let shares = std::mem::take(&mut power.shares);
    let vetoes = std::mem::take(&mut power.vetoes);
    let paid = shares_of_money(world);

    let mut holders = vec![Vec::new(); scope.seats.len()];
    for (party, seat) in smallest_seats(world, scope).into_iter().enumerate() {
        if world.parties().active()[party] {
            let group = world.parties().group()[party].idx();
            let holder = Holder {
                group,
                paid: paid[party],
                voting_power: shares[party],
                veto: vetoes[party],
            };
            holders[seat].push(holder);
        }
    }

    let seats = scope.seats.iter().zip(holders);
    power.parts = seats.map(|(seat, holders)| parts_of(world, seat, holders)).collect();
}

/// Returns, for each member, the index in `scope.seats` of the smallest body in which the member
/// sits; the last index for a member who sits in none.
fn smallest_seats(world: &World, scope: &ReportScope) -> Vec<usize> {
    let mut seat_of = vec![scope.seats.len() - 1; world.parties().active().len()];
    for (at, seat) in scope.seats.iter().enumerate().rev() {
        for (id, body) in world.rules().bodies.iter().enumerate() {
            if seat.bodies.contains(&body.name) {
                world.seats().members(BodyId::at(id)).for_each(|party| seat_of[party.idx()] = at);
            }
        }
    }
    seat_of
}

/// Returns, by party, the share of the active members' pledges and expected dues; 0 for an inactive
/// party, and for everybody if nobody pays.
fn shares_of_money(world: &World) -> Vec<f64> {
    let scenario = world.scenario();
    let parties = world.parties();
    let dues_of_one = |group: usize| {
        scenario.expected_dues(GroupId::at(group)) / f64::from(scenario.groups[group].count.max(1))
    };
    let dues: Vec<f64> = (0..scenario.groups.len()).map(dues_of_one).collect();

    let mut paid = vec![0.0; parties.active().len()];
    for (party, paid) in paid.iter_mut().enumerate() {
        if parties.active()[party] {
            *paid = parties.pledge()[party].major() + dues[parties.group()[party].idx()];
        }
    }

    let total: f64 = paid.iter().sum();
    if total > 0.0 {
        paid.iter_mut().for_each(|paid| *paid /= total);
    }
    paid
}

fn parts_of(world: &World, seat: &ScopeSeat, mut holders: Vec<Holder>) -> Vec<PartValues> {
    holders.stable_sort_by(|a, b| {
        b.voting_power.total_cmp(&a.voting_power).then(b.paid.total_cmp(&a.paid))
    });

    let groups = &world.scenario().groups;
    let values = |part: SeatPart| match part {
        SeatPart::Group(at) => {
            let group = groups.iter().position(|group| group.name == seat.groups[at]);
            total(holders.iter().filter(|holder| Some(holder.group) == group))
        }
        SeatPart::TopMember => total(holders.iter().take(1)),
        SeatPart::TopTen => total(holders.iter().take(10)),
    };
    seat.parts().map(values).collect()
}

fn total<'h>(holders: impl Iterator<Item = &'h Holder>) -> PartValues {
    holders.fold([0.0; 4], |[n, paid, voting_power, veto], holder| {
        [n + 1.0, paid + holder.paid, voting_power + holder.voting_power, holder.veto.max(veto)]
    })
}
