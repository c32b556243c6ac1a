//! Finds term limits and caps that leave an election with fewer eligible candidates than seats, and
//! bodies in which one person holds several seats.

use super::{body_path, length};
use folkmoot_base::rules::election::Election;
use folkmoot_base::rules::{Defect, Flaw};
use folkmoot_base::text::{count, counted};
use folkmoot_base::units::{BodyId, PartyId, Tick};
use folkmoot_engine::scenario::{Body, Group, Scenario, TermLimit};
use folkmoot_engine::world::World;
use std::collections::BTreeSet;

/// Reports term limits and caps per group that leave seats unfilled, and caps that never apply.
pub(crate) fn defects(scenario: &Scenario) -> Vec<Defect> {
    scenario
        .bodies
        .iter()
        .flat_map(|body| [cap_defect(scenario, body), term_limit_defect(scenario, body)])
        .flatten()
        .collect()
}

/// Reports a body that seats the holders of several elected offices, and has fewer members than
/// those have seats because somebody won two of them.
pub(crate) fn shared_seat_defects(world: &World) -> Vec<Defect> {
    let scenario = world.scenario();
    let n_members = |body: BodyId| world.seats().members(body).count();

    let mut defects = Vec::new();
    for (at, body) in scenario.bodies.iter().enumerate().filter(|(_, it)| it.elected.is_none()) {
        let mut offices = body.eligibility.among.clone();
        offices.retain(|id| scenario.bodies[id.idx()].elected.is_some());

        let holders: BTreeSet<PartyId> =
            offices.iter().flat_map(|id| world.seats().members(*id)).collect();
        let n_twice = offices.iter().map(|id| n_members(*id)).sum::<usize>() - holders.len();
        if n_twice == 0 {
            continue;
        }

        let n_seated = n_members(BodyId::at(at));
        let message = format!(
            "`{}` has {} instead of {}, because one person can be elected to several of its seats",
            body.name,
            counted(n_seated as u32, "member"),
            count((n_seated + n_twice) as u32),
        );
        let names: Vec<&str> =
            offices.iter().map(|id| scenario.bodies[id.idx()].name.as_str()).collect();
        let hint =
            format!("give `{}` the key `incompatible = {{ with = {:?} }}`", names[0], &names[1..]);
        defects.push(Defect::new(Flaw::UnfilledSeats, body_path(body, "among"), message, hint));
    }
    defects
}

/// Returns the groups whose members can stand for a body's seats; `None` if any of these groups has
/// room for newcomers and does not replace its leavers.
fn candidate_groups<'s>(scenario: &'s Scenario, body: &Body) -> Option<Vec<&'s Group>> {
    let standing =
        body.groups_in_any_version.iter().filter(|group| !body.ex_officio.contains(group));
    let groups: Vec<_> = standing.map(|group| &scenario.groups[group.idx()]).collect();
    let can_grow = |group: &&Group| {
        group.membership.spare_rows > 0 && group.membership.replaced_after.is_none()
    };
    (!groups.iter().any(can_grow)).then_some(groups)
}

fn cap_defect(scenario: &Scenario, body: &Body) -> Option<Defect> {
    let elected = body.elected?;
    let path = body_path(body, "elected.per_group_at_most");
    let cap = elected.per_group_at_most?;
    let seats = elected.seats;

    if cap >= seats {
        let message = format!(
            "a cap of {cap} can never apply: `{}` elects {}",
            body.name,
            counted(seats, "seat")
        );
        return Some(Defect::new(Flaw::IdleControl, path, message, "lower the cap, or remove it"));
    }

    let groups = candidate_groups(scenario, body)?;
    let n_seated = |cap: u32| {
        groups.iter().map(|group| group.count.min(cap)).fold(0, u32::saturating_add).min(seats)
    };

    let message = format!(
        "with at most {cap} from each group, only {} of the {seats} seats of `{}` can be filled",
        n_seated(cap),
        body.name
    );
    let hint =
        "raise the cap, or put candidates with different affiliations into groups of their own";
    (n_seated(cap) < n_seated(seats)).then(|| Defect::new(Flaw::UnfilledSeats, path, message, hint))
}

fn term_limit_defect(scenario: &Scenario, body: &Body) -> Option<Defect> {
    let limit = body.term_limit()?;
    let (offices, key) = match body.elected {
        Some(elected) => (vec![elected], "elected.terms"),
        None => (
            body.eligibility
                .among
                .iter()
                .filter_map(|office| scenario.bodies[office.idx()].elected)
                .collect(),
            "terms",
        ),
    };

    let n_members = candidate_groups(scenario, body)?
        .iter()
        .map(|group| group.count)
        .fold(0, u32::saturating_add);
    let Shortage { on, n_open, n_eligible } =
        first_shortage(&offices, limit, n_members, Tick(scenario.horizon.0))?;

    let message = format!(
        "if those in office are re-elected, the term limit leaves {} for {} of `{}` at the election on day {}",
        counted(n_eligible, "eligible candidate"),
        counted(n_open, "seat"),
        body.name,
        length(scenario, on.0.into()).in_days()
    );
    let hint = "add candidates, stagger the terms or raise `terms`; without `meets.counts_vacancies`, the few in office decide alone";
    Some(Defect::new(Flaw::UnfilledSeats, body_path(body, key), message, hint))
}

/// An election with too few candidates.
struct Shortage {
    on: Tick,
    n_open: u32,
    n_eligible: u32,
}

/// The terms that one candidate has served, as counted towards a term limit.
#[derive(Clone, Copy, Default)]
struct Career {
    n_terms: u32,
    in_office_until: Tick,
    count_resets_on: Tick,
}

/// Returns the first election before the horizon at which the term limit leaves seats empty, if the
/// electors keep one order of preference, nobody leaves and nobody holds two seats. Returns `None`
/// if there is no such election, or there are fewer members than seats anyway.
fn first_shortage(
    offices: &[Election],
    limit: TermLimit,
    n_members: u32,
    horizon: Tick,
) -> Option<Shortage> {
    let n_seats = offices.iter().map(|office| office.seats).fold(0, u32::saturating_add);
    if n_members < n_seats {
        return None;
    }

    let places = offices.iter().flat_map(|office| {
        (0..office.seats as usize).map(move |place| (Tick(0), office.first_term(place), office))
    });
    let mut seats = places.collect::<Vec<_>>();
    let mut careers = vec![Career::default(); n_members as usize];

    loop {
        let now = seats.iter().map(|(due, ..)| *due).min().filter(|now| *now < horizon)?;
        careers
            .iter_mut()
            .filter(|career| career.count_resets_on <= now)
            .for_each(|career| career.n_terms = 0);

        let mut eligible = careers
            .iter_mut()
            .filter(|career| career.in_office_until <= now && career.n_terms < limit.terms);
        let n_open = seats.iter().filter(|(due, ..)| *due == now).count() as u32;
        for (n_eligible, (due, term, office)) in
            (0..).zip(seats.iter_mut().filter(|(due, ..)| *due == now))
        {
            let Some(career) = eligible.next() else {
                return Some(Shortage { on: now, n_open, n_eligible });
            };
            (*due, *term) = (now + *term, office.term);
            let n_terms = career.n_terms + 1;
            let wait = limit.returns_after.unwrap_or(office.term);
            let pause = if n_terms < limit.terms { wait.min(office.term) } else { wait };
            *career = Career { n_terms, in_office_until: *due, count_resets_on: *due + pause };
        }
    }
}
