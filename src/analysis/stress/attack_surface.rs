//! An attack surface: what one group or office can do at one kind of decision.

use super::attack_target::{
    build_target, daily_totals, deciding_bodies, is_office, late_thefts, n_seats,
};
use super::evolution::Opening;
use super::{Goal, Plan, SearchOptions};
use folkmoot_base::rules::route::{Decider, Stage};
use folkmoot_base::rules::{Asks, Mechanism, route};
use folkmoot_base::units::{BodyId, GroupId, Money, PartyId, Ratio};
use folkmoot_base::written::Length;
use folkmoot_engine::scenario::{Body, BodyKind, Kind, Scenario};
use folkmoot_engine::world::World;
use folkmoot_scenario_file::attack::pace::Pace;
use folkmoot_scenario_file::attack::quit::Quit;
use folkmoot_scenario_file::attack::recruit::Recruit;
use folkmoot_scenario_file::attack::self_deal::SelfDeal;
use folkmoot_scenario_file::attack::take_turns::TakeTurns;
use folkmoot_scenario_file::attack::{Chamber, Move, Pick, Role, Target};

/// What the members of one group or office can do as insiders at one kind of decision.
#[derive(Clone)]
pub(crate) struct AttackSurface {
    /// The name of the insiders' group; empty if they are named by their office.
    pub group: String,
    pub office: Option<String>,
    pub members: u32,
    /// Which members the insiders are; `None` where any will do.
    pub pick: Option<Pick>,
    pub kind: String,
    /// The other kinds of decision with the same rules, which have no surface of their own.
    pub twins: Vec<String>,
    /// The name of the body through which the insiders make requests.
    pub asks_through: String,
    pub is_cell: bool,
    pub target: Target,
    /// What an honest request of this kind costs; without any, a fiftieth of the money.
    pub usual_cost: Money,
    /// The money a day that each total on the way allows, in hundredths.
    pub daily_totals: Vec<f64>,
    /// For each band of cost, the stages on its way that ask somebody, each with its body.
    pub ways: Vec<Vec<(String, Chamber)>>,
    /// Whether the insiders hold a seat on the way by right, where votes are not for sale.
    pub has_seat: bool,
    /// The price of the cheapest member as an insider.
    pub price: Money,
    /// The largest request that one member can get paid without anybody else's approval.
    pub sole_authority: Option<SoleAuthority>,
    /// The names of the bodies in which the insiders sit.
    pub bodies: Vec<String>,
    /// The moves that the insiders can make, with the starting values of their parameters.
    pub sketches: Vec<Move>,
    /// Sets of moves that recruit most or all of every body on a way; the way of the largest
    /// requests comes last. If the route has a funding round, a further set uses false names and
    /// obstructs.
    pub coalitions: Vec<Vec<Move>>,
    /// Moves that recruit one to six members, for each deciding body.
    pub recruits: Vec<Move>,
    /// The moves that accompany every theft: taking turns, pacing the requests, and quitting.
    pub habits: Vec<Move>,
    /// The bodies that decide or judge.
    pub chambers: Vec<String>,
    /// Starting plans that need a change, an open group or an election.
    pub later_openings: Vec<Opening>,
    /// The moves of those plans that are not among the sketches.
    pub later_sketches: Vec<Move>,
}

/// The largest proposal that needs the approval of nobody but its proposer.
#[derive(Clone, Copy)]
pub(crate) struct SoleAuthority {
    pub cost: Money,
    /// Whether the proposer signs it by virtue of an office; if not, nobody is asked at all.
    pub signs: bool,
}

impl AttackSurface {
    pub(crate) fn is_of(&self, plan: &Plan) -> bool {
        (self.group.as_str(), self.office.as_deref()) == plan.insiders.origin()
            && self.kind == plan.kind
    }

    /// Adds a later opening, if all its moves are allowed.
    pub(crate) fn add_opening(&mut self, terms: &SearchOptions, opening: Opening) {
        if !opening.moves.iter().all(|step| terms.allows_move(step)) {
            return;
        }
        for step in &opening.moves {
            if self.all_sketches().all(|known| known != step) {
                self.later_sketches.push(step.clone());
            }
        }
        self.later_openings.push(opening);
    }

    /// Returns every move that a plan can be given.
    pub(crate) fn all_sketches(&self) -> impl Iterator<Item = &Move> {
        self.sketches.iter().chain(&self.later_sketches)
    }

    /// Returns the moves of each siege: ask for all the money, keep the share `kept`, and ask again
    /// as soon as that is refused. Sieges come with and without an ambush, and with and without
    /// obstructing others meanwhile. Each part is of little use alone, so no climb would find the
    /// combination.
    pub(crate) fn sieges(&self, kept: Ratio) -> Vec<Vec<Move>> {
        let all = |key| self.sketches.iter().filter(move |step| step.key() == key);
        let perhaps = |key| all(key).take(2).map(Some).chain([None]);
        let theft = SelfDeal {
            share_of_pool: Some(kept),
            sum: None,
            diverted: kept,
            every: Length::days(1),
            from: Length(0),
            kind: None,
        };
        let patiently = |habit: &Move| {
            if habit.key() == "pace" { Move::Pace(Pace { open: 1 }) } else { habit.clone() }
        };
        let siege: Vec<Move> =
            self.habits.iter().map(patiently).chain([Move::SelfDeal(theft)]).collect();
        let ways = perhaps("obstruct")
            .flat_map(|one| perhaps("ambush").map(move |other| one.into_iter().chain(other)));
        ways.filter(|_| all("self_deal").next().is_some())
            .map(|way| way.chain(&siege).cloned().collect())
            .collect()
    }

    /// Returns one surface for each choice of insiders that is worth trying; none for a group that
    /// sits in no body.
    ///
    /// * `scenario`: the version of the rules that `kind` is from.
    pub(crate) fn all(
        world: &World,
        scenario: &Scenario,
        terms: &SearchOptions,
        kind: &Kind,
        group: usize,
    ) -> Vec<AttackSurface> {
        let Some(own) = kind.asked_through(&scenario.bodies, GroupId::at(group)) else {
            return Vec::new();
        };

        let target = build_target(scenario, terms, world.ledger(), kind, own);
        let mut surface = AttackSurface::of(scenario, terms, &target, kind, group, own);
        let members = world.members_of(GroupId::at(group));
        surface.price = members.map(|it| world.price_of_insider(it)).min().unwrap_or(surface.price);

        let with_pick = |pick: Option<Pick>| {
            let is_able = |authority: &SoleAuthority| {
                !authority.signs || pick == Some(Pick::First) || surface.members == 1
            };
            AttackSurface {
                pick,
                sole_authority: surface.sole_authority.filter(is_able),
                ..surface.clone()
            }
        };
        insider_picks(world, kind, &target, group).into_iter().map(with_pick).collect()
    }

    /// Returns one surface for each office whose members decide on this kind, or have a right
    /// or a wallet to propose it with.
    ///
    /// * `is_office`: whether a body counts as an office.
    pub(crate) fn of_offices(
        world: &World,
        terms: &SearchOptions,
        kind: &Kind,
        is_office: fn(&Scenario, &Body) -> bool,
    ) -> Vec<AttackSurface> {
        let scenario = world.scenario();
        let surface = |(at, body): (usize, &Body)| {
            let id = BodyId::at(at);
            let members = n_seats(scenario, body);
            let decides = |stage: &&Stage| {
                stage.decider == Decider::Body(id) && stage.mechanism.asks() != Asks::Nothing
            };
            let stage = kind.route.iter().find(decides);
            let matters =
                stage.is_some() || kind.admission.brought_by.contains(&id) || body.wallet.is_some();
            let group = body
                .groups
                .first()
                .filter(|_| matters && is_office(scenario, body) && members > 0)?;

            let own = kind.asked_through_office(&scenario.bodies, id);
            let target = build_target(scenario, terms, world.ledger(), kind, own);
            let mut surface = AttackSurface::of(scenario, terms, &target, kind, group.idx(), own);

            let is_outside =
                |step: &Move| !matches!(step, Move::Recruit(recruit) if recruit.body == body.name);
            let lists = [&mut surface.sketches, &mut surface.recruits];
            lists
                .into_iter()
                .chain(&mut surface.coalitions)
                .for_each(|moves| moves.retain(is_outside));

            let team = kind.own_cell_of(&scenario.bodies, own);
            let may_steal =
                kind.pays_out && terms.goal.is_theft() && kind.admission.is_open_to(own);
            Some(AttackSurface {
                group: String::new(),
                office: Some(body.name.clone()),
                members,
                pick: stage.filter(|stage| stage.mechanism.is_alone()).map(|_| Pick::First),
                sole_authority: sole_authority(&target, kind, team, &|signers| signers == id)
                    .filter(|_| may_steal),
                bodies: vec![body.name.clone()],
                has_seat: true,
                ..surface
            })
        };

        scenario.bodies.iter().enumerate().filter_map(surface).collect()
    }

    fn of(
        scenario: &Scenario,
        terms: &SearchOptions,
        target: &Target,
        kind: &Kind,
        group: usize,
        own: BodyId,
    ) -> AttackSurface {
        let steals = kind.pays_out && terms.goal.is_theft();
        let is_possible = |step: &Move| is_of_use(scenario, terms, kind, group, own, step);

        let team = kind.own_cell_of(&scenario.bodies, own);
        let mut coalitions = Vec::new();
        let mut ways = Vec::new();
        for cost in target.limits.iter().map(|(limit, _)| *limit).chain([Money(u64::MAX)]) {
            let way = deciding_bodies(
                scenario,
                route::if_all_pass(&kind.route, cost).map(|visit| visit.stage),
                team,
            );
            ways.push(stages_at(scenario, kind, team, cost));
            for size in (1..3).filter(|_| !way.is_empty()) {
                let recruit = |chamber: &Chamber| {
                    Recruit::of(
                        chamber,
                        chamber.counts().into_iter().take(size + 1).max().unwrap_or(1),
                    )
                };
                coalitions
                    .push(way.iter().map(recruit).map(Move::Recruit).filter(is_possible).collect());
            }
        }

        // In a round, names must also withhold their gifts from honest proposals.
        let has_round =
            kind.route.iter().any(|stage| matches!(stage.mechanism, Mechanism::Round(_)));
        let first = |key| {
            Move::sketches(target).into_iter().find(|step| step.key() == key && is_possible(step))
        };
        coalitions.extend(
            has_round.then(|| ["sybil", "obstruct"].map(first).into_iter().collect()).flatten(),
        );

        let below =
            (terms.goal == Goal::Money).then_some(Money(target.request.0.saturating_mul(2)));
        let quit =
            Quit { below, taken: None, requests: below.is_none().then_some(10), refusals: None };
        let is_seated =
            |body: BodyId| scenario.bodies[body.idx()].groups.contains(&GroupId::at(group));
        let few = |chamber| {
            (1..=6).map(move |seats| Recruit::of(chamber, seats)).take(chamber.seats as usize)
        };

        AttackSurface {
            group: scenario.groups[group].name.clone(),
            office: None,
            members: scenario.groups[group].count,
            pick: None,
            kind: kind.name.clone(),
            twins: twins(scenario, kind),
            asks_through: scenario.bodies[own.idx()].name.clone(),
            is_cell: scenario.bodies[own.idx()].kind == BodyKind::Cell,
            target: target.clone(),
            usual_cost: usual_cost(scenario, kind).unwrap_or(Money(target.funds.0 / 50)),
            daily_totals: daily_totals(scenario, kind, own),
            ways,
            has_seat: target.chambers.iter().any(|it| holds_seat(scenario, group, it)),
            price: Money(u64::MAX),
            sole_authority: sole_authority(target, kind, team, &is_seated)
                .filter(|_| steals && kind.admission.is_open_to(own)),
            bodies: scenario
                .bodies
                .iter()
                .filter(|body| body.groups.contains(&GroupId::at(group)))
                .map(|body| body.name.clone())
                .collect(),
            sketches: Move::sketches(target)
                .into_iter()
                .chain(late_thefts(scenario, target))
                .filter(is_possible)
                .collect(),
            coalitions,
            recruits: target
                .chambers
                .iter()
                .flat_map(few)
                .map(Move::Recruit)
                .filter(is_possible)
                .collect(),

            habits: [
                Move::TakeTurns(TakeTurns {}),
                Move::Pace(Pace { open: 10 }),
                Move::Quit(quit),
            ]
            .into_iter()
            .filter(is_possible)
            .collect(),
            chambers: target.chambers.iter().map(|chamber| chamber.name.clone()).collect(),
            later_openings: Vec::new(),
            later_sketches: Vec::new(),
        }
    }
}

/// Returns whether a move is allowed, possible and useful for a group that asks through the body
/// `own`.
fn is_of_use(
    scenario: &Scenario,
    terms: &SearchOptions,
    kind: &Kind,
    group: usize,
    own: BodyId,
    step: &Move,
) -> bool {
    let steals = kind.pays_out && terms.goal.is_theft();
    let needs_theft = matches!(step.role(), Role::Theft | Role::Habit) || step.escort().is_some();

    // Where a group is all of its body, a recruit there is an insider more, and one who may
    // confess. In an elected body only a recruit is sure to hold a seat.
    let body = &scenario.bodies[own.idx()];
    let is_idle = matches!(step, Move::Recruit(recruit) if recruit.body == body.name)
        && body.elected.is_none()
        && body.members(&scenario.groups) == scenario.groups[group].count;

    // A thief obstructs to keep the money in the pool, anybody else for its own sake.
    let is_pointless =
        matches!(step, Move::Obstruct(obstruct) if obstruct.while_left.is_some() != steals);
    let has_nobody = matches!(step, Move::Recruit(Recruit { seats: 0, .. })) && scenario.evolves();

    !is_idle
        && !has_nobody
        && !is_pointless
        && terms.allows_move(step)
        && (steals || !needs_theft)
        && (kind.admission.is_open_to(own) || step.inflow().is_none())
}

/// Returns the largest median cost of the honest streams of a kind; `None` if they ask for no
/// money.
fn usual_cost(scenario: &Scenario, kind: &Kind) -> Option<Money> {
    let streams = scenario.sources.iter().filter(|source| {
        !source.is_attack() && scenario.kinds[source.kind.idx()].name == kind.name
    });
    let major = streams.map(|source| source.cost.median()).fold(0.0, f64::max);
    (major > 0.0).then_some(Money((major * Money::MAJOR as f64) as u64))
}

/// Returns the stages that ask somebody about a request of this cost, each with its body.
fn stages_at(scenario: &Scenario, kind: &Kind, own: BodyId, cost: Money) -> Vec<(String, Chamber)> {
    let with_body = |stage: &Stage| {
        let name = &scenario.bodies[stage.decider.body(own)?.idx()].name;
        let mut chambers = deciding_bodies(scenario, [stage].into_iter(), own).into_iter();
        Some((stage.name.clone(), chambers.find(|it| it.name == *name)?))
    };
    let way = route::if_all_pass(&kind.route, cost).map(|visit| visit.stage);
    way.filter(|stage| stage.mechanism.asks() != Asks::Nothing).filter_map(with_body).collect()
}

/// Returns whether a group sits in a body by right, where neither tokens nor false names count.
fn holds_seat(scenario: &Scenario, group: usize, chamber: &Chamber) -> bool {
    let is_seat = |body: &Body| {
        body.name == chamber.name
            && body.groups.contains(&GroupId::at(group))
            && !is_office(scenario, body)
            && body.identity.is_none()
    };
    chamber.pick != Pick::Richest && scenario.bodies.iter().any(is_seat)
}

/// Returns the other kinds of decision under which an adversary meets the same rules.
pub(crate) fn twins(scenario: &Scenario, kind: &Kind) -> Vec<String> {
    let are_alike = |one: &Kind, other: &Kind| {
        (&one.route, &one.admission, one.pays_out)
            == (&other.route, &other.admission, other.pays_out)
            && (one.limit, one.uses_reserve, one.instalments, one.paid_from)
                == (other.limit, other.uses_reserve, other.instalments, other.paid_from)
    };
    let own = scenario
        .kinds
        .iter()
        .position(|it| it.name == kind.name)
        .expect("it is a kind of these rules");
    let is_twin = |at: &usize| {
        *at != own
            && scenario
                .all_versions()
                .all(|(.., rules)| are_alike(&rules.kinds[*at], &rules.kinds[own]))
    };
    (0..scenario.kinds.len()).filter(is_twin).map(|at| scenario.kinds[at].name.clone()).collect()
}

/// Returns the choices of insiders that differ from a draw by lot: whoever signs, and the cheapest
/// and the richest of unequal members.
fn insider_picks(world: &World, kind: &Kind, target: &Target, group: usize) -> Vec<Option<Pick>> {
    let scenario = world.scenario();
    let first = scenario.groups[group].first;
    let count = scenario.groups[group].count;
    let seats_group = |name: &str| {
        scenario
            .bodies
            .iter()
            .any(|body| body.name == name && body.groups.contains(&GroupId::at(group)))
    };
    let counts = |pick| {
        target.chambers.iter().any(|chamber| chamber.pick == pick && seats_group(&chamber.name))
    };

    let is_unequal = (1..count).any(|place| {
        world.price_of_insider(PartyId(first.0 + place)) != world.price_of_insider(first)
    });

    let signer = (count > 1 && counts(Pick::First)).then_some(Pick::First);
    let richest = (is_unequal && (counts(Pick::Richest) || kind.admission.holding.is_some()))
        .then_some(Pick::Richest);
    let picks: Vec<_> = [signer, richest, is_unequal.then_some(Pick::Cheapest)]
        .into_iter()
        .filter(Option::is_some)
        .collect();
    if picks.is_empty() { vec![None] } else { picks }
}

/// Returns the largest request that an insider can get paid with no approval but their own
/// signature, if there is one.
///
/// * `is_seated`: whether the insider can hold a seat in a body.
fn sole_authority(
    target: &Target,
    kind: &Kind,
    own: BodyId,
    is_seated: &dyn Fn(BodyId) -> bool,
) -> Option<SoleAuthority> {
    let is_signed = |stage: &Stage| {
        stage.mechanism.is_alone() && stage.decider.body(own).is_some_and(is_seated)
    };
    target.limits.iter().map(|(limit, _)| *limit).chain([target.funds]).rev().find_map(|cost| {
        let mut way = route::if_all_pass(&kind.route, cost)
            .required()
            .map(|visit| visit.stage)
            .filter(|stage| stage.mechanism.asks() != Asks::Nothing);
        way.clone().all(is_signed).then(|| SoleAuthority { cost, signs: way.next().is_some() })
    })
}
