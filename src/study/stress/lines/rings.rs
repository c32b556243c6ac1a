//! Reads from the rules of day 0 who can pay with nobody else, in each paying row of who decides what.

use super::seats::{self, SeatHolders};
use crate::stress::plan_evaluator::PreparedRules;
use crate::stress::plan_space::{Cast, Reach, Space};
use folkmoot_base::format::distinct;
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{BodyId, Money, PartyId};
use folkmoot_model::control::{CostBand, Payers, Payment, Silence, Totals, bands};
use folkmoot_model::engine::Simulation;
use folkmoot_model::scenario::{Kind, Scenario};
use folkmoot_model::story::authority::describe_band;
use folkmoot_model::world::World;
use serde::{Serialize, Serializer};
use serde_json::json;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The largest ring that is simulated, or that a remedy is drafted against.
pub(crate) const MAX_RING: u32 = 12;

/// The fewest members who can have the requests of one row paid.
#[derive(Clone, Debug)]
pub(crate) struct Ring {
    pub kind: String,
    pub band: CostBand,
    /// Whether the requests go beyond the total of a body, to a further stage.
    pub is_referred: bool,
    pub payers: Payers,
    pub people: String,
    pub parts: Vec<SeatHolders>,
    /// Its members in each body, by name. Another run may elect others.
    pub seated_in: BTreeMap<String, Vec<PartyId>>,
    /// Whether the body that asks is a cell.
    pub asks_as_team: bool,
    /// Whether a meeting decides on the way.
    pub needs_meeting: bool,
    /// All who decide on the way.
    pub n_seated: u32,
    pub totals: Totals,
    /// The body that asks, if another would meet other rules.
    pub team: Option<String>,
    /// The stages in which the asker has a say beside others.
    pub own_stages: Vec<String>,
}

/// Gives programs the facts that a line's `requests` and `people` put into words.
impl Serialize for Ring {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut seats = BTreeMap::new();
        for (body, members) in &self.seated_in {
            if !members.is_empty() {
                seats.insert(body, members.len());
            }
        }

        let object = json!({
            "kind": self.kind,
            "cost_above": self.band.above.map(Money::major),
            "cost_at_most": self.band.at_most.map(Money::major),
            "is_referred": self.is_referred,
            "asking_body": self.team,
            "seats": seats,
        });
        object.serialize(serializer)
    }
}

/// The rings of a rule set, the smallest first.
#[derive(Clone, Debug, Default)]
pub(crate) struct Rings {
    pub all: Vec<Ring>,
    /// The kinds with a row in which seats do not tell who prevails, such as a funding round.
    pub uncounted: Vec<String>,
}

impl Rings {
    pub(crate) fn of(rules: &Scenario) -> Rings {
        let space = Space::of_rings(rules);
        Rings::find(rules, &PreparedRules::new(rules), &space)
    }

    pub(super) fn find(rules: &Scenario, prepared: &PreparedRules, space: &Space) -> Rings {
        let mut rings = Rings::default();
        for kind in &rules.kinds {
            // Whoever may ask has a route only once somebody does ask, so an adversary stands in.
            let mut known = BTreeSet::new();
            for surface in space.askers(&kind.name).filter(|it| known.insert(&it.asks_through)) {
                match prepared.under(Some(&space.probe(&Cast::of_one(surface)))) {
                    Some(probed) => rings.add_rows(Simulation::new(&probed, 0).world(), kind),
                    None => rings.uncounted.push(kind.name.clone()),
                }
            }
        }

        // Names break ties, so that the order of the bodies in the file does not.
        rings.all.stable_sort_by_key(|it| {
            let row = (rules.kinds.iter().position(|kind| kind.name == it.kind), it.band.above);
            let reach = Reverse(it.allowed());
            (it.n_members(), it.payers.silence, row, reach, it.parts.len(), it.people.clone())
        });

        let mut all: Vec<Ring> = Vec::new();
        for ring in rings.all {
            if !all.iter().any(|smaller| smaller.stands_for(&ring)) {
                all.push(ring);
            }
        }
        Rings { all, uncounted: distinct(rings.uncounted) }
    }

    fn add_rows(&mut self, world: &World, kind: &Kind) {
        for band in bands(&kind.route) {
            for is_referred in [false, true] {
                let Some(payment) = Payment::new(world, band, is_referred) else { continue };
                let against_all = payment.against_all();
                if against_all.is_err() {
                    self.uncounted.push(kind.name.clone());
                }

                for payers in against_all.ok().flatten().into_iter().chain(payment.unopposed()) {
                    self.all.push(Ring {
                        is_referred,
                        ..Ring::new(world, kind, band, &payment, payers)
                    });
                }
            }
        }
    }

    /// Returns the rings that can pay for the requests of a ring under other rules, with no more
    /// silence than that needs.
    pub(crate) fn in_place_of<'r>(&'r self, old: &'r Ring) -> impl Iterator<Item = &'r Ring> {
        self.all.iter().filter(move |ring| ring.can_replace(old))
    }
}

impl Ring {
    fn new(world: &World, kind: &Kind, band: CostBand, payment: &Payment, payers: Payers) -> Ring {
        let asking_body = payment.asking_body();
        let has_team = payment.depends_on_asking_body();
        let parts =
            name_seats(world, payment, &payers, has_team || !kind.admission.brought_by.is_empty());
        let seated: BTreeSet<PartyId> =
            payment.bodies().into_iter().flat_map(|body| world.seats().members(body)).collect();

        let mut own_stages = Vec::new();
        for (id, weight) in payment.stages().zip(payment.weights(payers.members[0])) {
            let stage = &kind.route[id.idx()];
            let n_seats =
                stage.decider.body(asking_body).map_or(0, |it| seats::n_members(world, it));
            if weight.is_some()
                && n_seats > 1
                && !stage.mechanism.is_alone()
                && !stage.recuses_proposer
            {
                own_stages.push(stage.name.clone());
            }
        }

        let members: BTreeSet<&PartyId> = payers.members.iter().collect();
        let mut seated_in = BTreeMap::new();
        for (at, body) in world.scenario().bodies.iter().enumerate() {
            let own = world.seats().members(BodyId::at(at)).filter(|party| members.contains(party));
            seated_in.insert(body.name.clone(), own.collect());
        }

        Ring {
            kind: kind.name.clone(),
            seated_in,
            asks_as_team: world.scenario().cells.iter().any(|cell| cell.body == asking_body),
            needs_meeting: payment.stages().any(|id| kind.route[id.idx()].at_meeting),
            band,
            is_referred: false,
            people: seats::describe(world, &parts),
            parts,
            n_seated: seated.len() as u32,
            totals: payment.totals(payers.members.len()),
            team: has_team.then(|| world.scenario().bodies[asking_body.idx()].name.clone()),
            own_stages,
            payers,
        }
    }

    pub(crate) fn n_members(&self) -> u32 {
        self.payers.members.len() as u32
    }

    pub(crate) fn needs_silence(&self) -> bool {
        self.payers.silence.is_some()
    }

    pub(super) fn reach(&self) -> Reach {
        Reach { band: self.band, totals: self.totals, needs_silence: self.needs_silence() }
    }

    /// Returns what the limits allow; the largest sum without a total.
    pub(crate) fn allowed(&self) -> Money {
        self.totals.allowed.unwrap_or(Money(u64::MAX))
    }

    /// Returns whether it pays for the same requests as another, and needs silence only if that does.
    pub(crate) fn can_replace(&self, other: &Ring) -> bool {
        self.kind == other.kind
            && self.band.contains(other.band.cost())
            && (!self.needs_silence() || other.needs_silence())
    }

    /// Returns whether a ring with no fewer members tells nothing new.
    fn stands_for(&self, other: &Ring) -> bool {
        // The rules do not say what a refilled wallet holds, so each is tried.
        let has_own_money =
            self.totals.has_wallet && self.totals.allowed.is_none() && self.team != other.team;
        // A board must hear of each officer who can pay alone.
        let is_another_payer = other.n_members() == 1
            && !other.needs_silence()
            && !other.asks_as_team
            && self.people != other.people;

        self.can_replace(other)
            && self.allowed() >= other.allowed()
            && !has_own_money
            && !is_another_payer
    }

    /// Names its requests: `purchase up to £50`.
    pub(crate) fn describe_requests(&self, rules: &Scenario) -> String {
        let row = format!("{} {}", rules.called(&self.kind), describe_band(rules, self.band));
        format!("{}{}", row.trim_end(), if self.is_referred { " beyond the total" } else { "" })
    }

    /// Says what it needs of the others, from a space; empty if nothing.
    pub(crate) fn describe_condition(&self) -> &'static str {
        match self.payers.silence {
            None => "",
            Some(Silence::NoObjection) => " if nobody objects",
            Some(Silence::NoVote) => " if the others do not vote",
        }
    }
}

/// * `names_asker`: whether it matters through which body the request comes.
fn name_seats(
    world: &World,
    payment: &Payment,
    payers: &Payers,
    names_asker: bool,
) -> Vec<SeatHolders> {
    let mut bodies = payment.bodies();
    let mut parts = Vec::new();
    let mut rest = &payers.members[..];

    let asking_body = payment.asking_body();
    if names_asker && !bodies.contains(&asking_body) {
        bodies.push(asking_body);
        let asker = seats::by_body(world, &rest[..1], bodies);
        if asker[0].body == Some(asking_body) {
            parts = asker;
            rest = &rest[1..];
        }
    }
    parts.extend(seats::by_body(world, rest, payment.bodies()));

    for part in &mut parts {
        part.are_top = !would_any_do(world, payment, payers, part);
    }
    parts
}

/// Returns whether the members of a body with least weight could take the place of those in a ring.
fn would_any_do(world: &World, payment: &Payment, payers: &Payers, part: &SeatHolders) -> bool {
    let Some(body) = part.body else { return true };
    let mut ring: BTreeSet<PartyId> = payers.members.iter().copied().collect();
    part.members.iter().for_each(|party| _ = ring.remove(party));

    let is_free = |party: &PartyId| world.parties().active()[party.idx()] && !ring.contains(party);
    let mut others: Vec<PartyId> = world.seats().members(body).filter(is_free).collect();
    others.sort_by_cached_key(|party| (payment.weights(*party), !part.members.contains(party)));

    ring.extend(others.into_iter().take(part.members.len()));
    payment.is_carried_by(&ring.into_iter().collect::<Vec<_>>(), payers.silence.is_some())
}
