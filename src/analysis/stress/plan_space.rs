//! The space of attack plans against a rule set: starting points, and each plan's neighbours.

mod deceptions;
mod later_openings;
mod named_attacks;
mod obstructions;
mod plain_attacks;
mod random_steps;
mod ring_attacks;
mod rings;
mod several_routes;
mod strangers;
mod within_limits;

pub(crate) use deceptions::unlike_askers;
pub(crate) use ring_attacks::{Cast, Reach};

use super::attack_surface::{AttackSurface, twins};
use super::attack_target::is_office;
use super::coalition_bounds::{StageBound, bounds};
use super::evolution::{add_election_openings, add_openings};
use super::plan_parameters::Scaler;
use super::{Goal, Plan, SearchOptions};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::Ratio;
use folkmoot_base::written::Length;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::{Body, InsidersFile, Scenario};
use folkmoot_scenario_file::attack::{
    Move, Role, bribe::Bribe, join::Join, recruit::Recruit, self_deal::SelfDeal,
};
use several_routes::with_kinds_of;
use std::collections::{BTreeMap, BTreeSet};

/// The largest number of moves in a plan.
const MAX_MOVES: usize = 8;

/// The attack plans that are possible against one rule set under some search options.
pub(crate) struct Space {
    /// The settings that every plan inherits from the scenario, such as how good its cover is and
    /// how long thefts stay hidden.
    base: Plan,
    surfaces: Vec<AttackSurface>,
    /// How many can sit in each body.
    seats_by_body: BTreeMap<String, u32>,
    /// By kind and stage, the seats that pass a request against all others; `None` if seats do not
    /// tell. A kind that nobody brings honestly has no entries.
    coalitions: BTreeMap<(String, String), Option<u32>>,
    /// The share of all tokens that can be borrowed.
    lendable: Ratio,
    pub goal: Goal,
    pub(super) scaler: Scaler,
}

impl Space {
    /// Builds the space from an attack surface for every group and office at every kind of
    /// decision. Kinds with the same rules share their surfaces.
    pub(crate) fn of(scenario: &Scenario, terms: &SearchOptions) -> Space {
        let sim = Simulation::new(scenario, 0);
        let world = sim.world();
        let ledger = sim.world().ledger();

        let mut surfaces = Vec::new();
        for (at, kind) in scenario.kinds.iter().enumerate() {
            let twins = twins(scenario, kind);
            if scenario.kinds[..at].iter().all(|earlier| !twins.contains(&earlier.name)) {
                surfaces.extend(
                    (0..scenario.groups.len())
                        .flat_map(|group| AttackSurface::all(world, scenario, terms, kind, group)),
                );
                surfaces.extend(AttackSurface::of_offices(world, terms, kind, is_office));
            }
        }
        add_openings(world, terms, &mut surfaces);
        add_election_openings(world, terms, &mut surfaces);

        let base = Plan {
            budget: terms.budget,
            plan: Vec::new(),
            kinds: Vec::new(),
            ..Plan::of(&scenario.resolved)
        };

        let capacity =
            |body: &Body| body.members(&scenario.groups).max(body.seats(&scenario.groups));
        let most = |at: usize| {
            scenario
                .all_versions()
                .map(|(.., rules)| capacity(&rules.bodies[at]))
                .max()
                .unwrap_or(0)
        };
        let seats_by_body = scenario
            .bodies
            .iter()
            .enumerate()
            .map(|(at, body)| (body.name.clone(), most(at)))
            .collect();

        let coalition = |bound: StageBound| {
            let by_seats = bound.against_all.filter(|it| it.tokens.is_none() || it.is_elected);
            ((bound.kind, bound.stage), by_seats.map(|it| it.seats))
        };
        let coalitions = bounds(scenario).into_iter().map(coalition).collect();
        let lendable = scenario.organisation.prices.lendable;

        Space {
            base,
            surfaces,
            seats_by_body,
            coalitions,
            lendable,
            goal: terms.goal,
            scaler: Scaler::of(scenario, ledger),
        }
    }

    /// Returns the starting plans of a search: each leading move with one, most and all of a group,
    /// alone and with each supporting move. They come in five tiers, for when not all can be run:
    ///
    /// 1. Whole groups with the first sketch of a move, which is its boldest.
    /// 2. Other plans without support.
    /// 3. Sieges.
    /// 4. Bold plans with support, which has its price however little is asked for.
    /// 5. The rest.
    pub(crate) fn openings(&self) -> [Vec<Plan>; 5] {
        let mut tiers: [Vec<Plan>; 5] = Default::default();
        for surface in &self.surfaces {
            let mut keys = BTreeSet::new();
            for lead in surface.sketches.iter().filter(|step| self.is_goal_move(step)) {
                let is_theft = lead.role() == Role::Theft;
                let with = |seats, aids: &[Move]| {
                    let habits = if is_theft { &surface.habits[..] } else { &[] };
                    self.build_plan(
                        surface,
                        seats,
                        [aids, std::slice::from_ref(lead), habits].concat(),
                    )
                };

                let sizes = key_insider_counts(surface.members);
                let is_bold = keys.insert(lead.key());
                for seats in &sizes {
                    tiers[if is_bold && Some(seats) == sizes.last() { 0 } else { 1 }]
                        .push(with(*seats, &[]));
                }

                let aids = surface
                    .sketches
                    .iter()
                    .filter(|step| step.role() <= Role::Lever)
                    .map(std::slice::from_ref);
                for aids in aids.chain(surface.coalitions.iter().map(Vec::as_slice)) {
                    tiers[if is_bold { 3 } else { 4 }]
                        .extend(sizes.iter().map(|seats| with(*seats, aids)));
                }
            }

            for (siege, seats) in surface
                .sieges(Ratio::percent(100))
                .iter()
                .flat_map(|siege| insider_counts(surface).map(move |seats| (siege, seats)))
            {
                let recruits = surface.recruits.chunks(1).chain([&[][..]]);
                tiers[2].extend(
                    recruits
                        .map(|recruit| self.build_plan(surface, seats, [recruit, siege].concat())),
                );
            }
        }
        tiers
    }

    /// Returns the plans that sampling must not leave out: buying every body on the way, and one
    /// member who hides just over the share `enough` of the money in a large request.
    pub(crate) fn essential_plans(&self, enough: f64) -> Vec<Plan> {
        let share =
            |share: f64| Ratio { num: (10_000.0 * share.clamp(0.001, 1.0)) as u64, den: 10_000 };
        let theft = |takes: f64, asks: f64| {
            let every = Length::days(14);
            let from = Length(0);
            Move::SelfDeal(SelfDeal {
                share_of_pool: Some(share(takes)),
                sum: None,
                diverted: share(takes / asks),
                every,
                from,
                kind: None,
            })
        };

        let mut plans = Vec::new();
        for surface in self
            .surfaces
            .iter()
            .filter(|surface| surface.sketches.iter().any(|step| matches!(step, Move::SelfDeal(_))))
        {
            for coalition in surface.coalitions.iter().rev().take(2) {
                let moves = [coalition, &[theft(0.9, 0.9)][..], &surface.habits].concat();
                plans.extend(
                    key_insider_counts(surface.members)
                        .into_iter()
                        .map(|seats| self.build_plan(surface, seats, moves.clone())),
                );
            }

            for (takes, asks) in [(1.15 * enough, 0.85), (1.04 * enough, 0.94)] {
                plans.push(self.build_plan(
                    surface,
                    1,
                    [&[theft(takes, asks)][..], &surface.habits].concat(),
                ));
            }
        }
        plans
    }

    /// Returns sieges that keep the next whole per cent above the share `bar`, or a little more.
    /// The smallest theft that breaches a limit draws the least attention.
    pub(crate) fn just_above(&self, bar: f64) -> Vec<Plan> {
        let mut plans = Vec::new();
        for (surface, margin) in
            self.surfaces.iter().flat_map(|surface| [1.001, 1.05].map(|margin| (surface, margin)))
        {
            for siege in
                surface.sieges(Ratio::percent(((100.0 * bar * margin) as u64 + 1).min(100)))
            {
                let hasty: Vec<Move> =
                    siege.iter().filter(|step| step.key() != "pace").cloned().collect();
                plans.extend([hasty, siege].map(|moves| self.build_plan(surface, 1, moves)));
            }
        }
        plans
    }

    /// Returns the sieges that use a plan's insiders and supporting moves.
    fn siege_variants(&self, plan: &Plan) -> Vec<Plan> {
        let aids = || {
            plan.plan
                .iter()
                .filter(|step| step.role() <= Role::Lever && step.key() != "ambush")
                .cloned()
        };
        let Some(surface) = self.attack_surface_of(plan) else { return Vec::new() };
        let sieges = surface.sieges(Ratio::percent(100)).into_iter();
        sieges
            .map(|siege| {
                self.build_plan(surface, plan.insiders.seats, aids().chain(siege).collect())
            })
            .collect()
    }

    /// Adapts plans that were made for other rules. Insiders who may not make requests here become
    /// recruits, as many as before or all, of somebody who may.
    pub(crate) fn adapted<'p>(&self, plans: impl Iterator<Item = &'p Plan>) -> Vec<Plan> {
        let mut all = Vec::new();
        for plan in plans {
            let Some(old) =
                self.attack_surface_of(plan).filter(|surface| !self.serves_goal(surface))
            else {
                all.push(plan.clone());
                continue;
            };

            for surface in self
                .surfaces
                .iter()
                .filter(|surface| surface.kind == old.kind && self.serves_goal(surface))
                .take(2)
            {
                let ring = surface.recruits.iter().find_map(|step| match step {
                    Move::Recruit(recruit) if old.bodies.contains(&recruit.body) => Some(recruit),
                    _ => None,
                });
                for seats in [plan.insiders.seats, old.members] {
                    let ring = ring.map(|ring| Move::Recruit(Recruit { seats, ..ring.clone() }));
                    let moves = ring.into_iter().chain(plan.plan.iter().cloned()).collect();
                    all.push(with_kinds_of(plan, self.build_plan(surface, 1, moves)));
                }
            }
        }
        all
    }

    /// Returns a variant of the plan for each of its head counts, with one more person there.
    pub(crate) fn with_one_more(&self, plan: &Plan) -> Vec<Plan> {
        let with = |at: usize| {
            let mut plan = plan.clone();
            *head_count_mut(&mut plan, at)? += 1;
            plan.plan.iter_mut().for_each(|step| self.clamp_to_body_size(step));
            Some(plan)
        };
        (0..=plan.plan.len()).filter_map(with).collect()
    }

    /// Returns the plan with each smaller head count in move `at`, the fewest first. An index past
    /// the last move stands for the insiders.
    pub(crate) fn with_fewer(plan: &Plan, at: usize) -> Vec<Plan> {
        let with = |fewer: u32| {
            let mut plan = plan.clone();
            (fewer < std::mem::replace(head_count_mut(&mut plan, at)?, fewer)).then_some(plan)
        };
        (1..40).map_while(with).collect()
    }

    /// Returns the plans in which one parameter is scaled down or up, by a small or a large factor.
    pub(crate) fn rescalings(&self, plan: &Plan) -> Vec<Plan> {
        let rescalings = |parameter| {
            [0.5, 0.85, 1.2, 2.0].map(|factor| {
                self.scaler.scaled(plan, |at| if at == parameter { factor } else { 1.0 })
            })
        };
        (0..Scaler::n_parameters(plan)).flat_map(rescalings).collect()
    }

    /// Returns every plan that is one step away: with one parameter scaled, with a move added or
    /// replaced, with fewer or more people, or on further routes.
    pub(crate) fn steps(&self, plan: &Plan) -> Vec<Plan> {
        let surfaces = self.attack_surface_of(plan).into_iter();
        let moves = surfaces
            .flat_map(|surface| {
                surface.all_sketches().flat_map(|sketch| self.having(surface, plan, sketch))
            })
            .collect();
        let near = [
            self.rescalings(plan),
            moves,
            self.siege_variants(plan),
            self.at_ceilings(plan),
            self.with_one_more(plan),
        ];
        let near = near.into_iter().flatten().map(|next| with_kinds_of(plan, next));
        near.chain(self.simpler(plan)).chain(self.widened(plan)).collect()
    }

    /// Returns the variants of a plan without one of its moves or further kinds, with one insider
    /// fewer, or without buying successors.
    pub(crate) fn simpler(&self, plan: &Plan) -> Vec<Plan> {
        let without = |at: usize| Plan {
            plan: [&plan.plan[..at], &plan.plan[at + 1..]].concat(),
            ..plan.clone()
        };

        let pick = plan.insiders.pick.or_else(|| self.attack_surface_of(plan)?.pick);
        let with = |seats| Plan {
            insiders: InsidersFile { seats, pick, ..plan.insiders.clone() },
            ..plan.clone()
        };
        let fewer = plan.insiders.seats.checked_sub(1).map(with);

        let buys_successors =
            plan.insiders.office.is_some() && plan.insiders.successors != Some(false);
        let insiders = InsidersFile { successors: Some(false), ..plan.insiders.clone() };
        let once = buys_successors.then(|| Plan { insiders, ..plan.clone() });

        let has_people = |plan: &Plan| {
            plan.insiders.seats > 0 || plan.plan.iter().any(|step| matches!(step, Move::Join(_)))
        };
        let is_whole =
            |plan: &Plan| has_people(plan) && plan.plan.iter().any(|step| self.is_goal_move(step));
        let narrower = (0..plan.kinds.len()).map(|at| Plan {
            kinds: [&plan.kinds[..at], &plan.kinds[at + 1..]].concat(),
            ..plan.clone()
        });

        (0..plan.plan.len())
            .map(without)
            .chain(fewer)
            .chain(once)
            .chain(narrower)
            .filter(is_whole)
            .collect()
    }

    /// Returns the keys of the moves that any plan in the space can have.
    pub(crate) fn moves(&self) -> impl Iterator<Item = &'static str> {
        self.surfaces
            .iter()
            .filter(|surface| self.serves_goal(surface))
            .flat_map(AttackSurface::all_sketches)
            .map(Move::key)
    }

    /// Returns whether any move gets votes for money.
    pub(crate) fn has_purchase(&self) -> bool {
        let mut moves = self.surfaces.iter().flat_map(AttackSurface::all_sketches);
        moves.any(|step| super::rows::is_purchase(step) && !matches!(step, Move::Join(_)))
    }

    fn attack_surface_of(&self, plan: &Plan) -> Option<&AttackSurface> {
        self.surfaces
            .iter()
            .filter(|surface| surface.is_of(plan))
            .min_by_key(|surface| surface.pick != plan.insiders.pick)
    }

    /// Whether a move goes for the goal by itself.
    fn is_goal_move(&self, step: &Move) -> bool {
        step.role() == if self.goal.is_theft() { Role::Theft } else { Role::Nuisance }
    }

    fn serves_goal(&self, surface: &AttackSurface) -> bool {
        surface.all_sketches().any(|step| self.is_goal_move(step))
    }

    /// Limits the seats that a move recruits or bribes to the size of the body. Eleven of a body of
    /// seven do what seven do, but read as nonsense, and no small step leads from them to six.
    fn clamp_to_body_size(&self, step: &mut Move) {
        if let Move::Recruit(Recruit { body, seats, .. }) | Move::Bribe(Bribe { body, seats, .. }) =
            step
        {
            *seats = self.seats_by_body.get(body).map_or(*seats, |members| (*seats).min(*members));
        }
    }

    /// Returns the plan with the move `new` replacing similar moves, and the plan with `new` added
    /// beside them.
    fn having(&self, surface: &AttackSurface, plan: &Plan, new: &Move) -> Vec<Plan> {
        let is_like = |old: &Move| {
            old.key() == new.key() || old.role() == Role::Theft && new.role() == Role::Theft
        };
        let instead: Vec<Move> = plan.plan.iter().filter(|old| !is_like(old)).cloned().collect();
        let besides = (new.role() != Role::Habit
            && instead.len() < plan.plan.len()
            && !plan.plan.contains(new))
        .then(|| plan.plan.clone());
        let lists =
            [Some(instead), besides].into_iter().flatten().filter(|moves| moves.len() < MAX_MOVES);
        lists
            .map(|moves| {
                self.build_plan(surface, plan.insiders.seats, [moves, vec![new.clone()]].concat())
            })
            .collect()
    }

    /// Builds a plan on a surface, with rounded parameters. Moves are sorted by role, so that
    /// people and votes are won before anything is asked for.
    fn build_plan(&self, surface: &AttackSurface, seats: u32, mut moves: Vec<Move>) -> Plan {
        moves.stable_sort_by_key(|step| step.role());
        let pick = surface.pick.filter(|_| seats < surface.members);
        let group = surface.group.clone();
        let office = surface.office.clone();
        let insiders = InsidersFile {
            group,
            seats: seats.min(surface.members),
            pick,
            office,
            successors: None,
        };
        self.scaler.scaled(
            &Plan { insiders, kind: surface.kind.clone(), plan: moves, ..self.base.clone() },
            |_| 1.0,
        )
    }
}

/// Returns the head count of move `at`, if it has one, or the number of insiders if `at` is past
/// the last move.
fn head_count_mut(plan: &mut Plan, at: usize) -> Option<&mut u32> {
    match plan.plan.get_mut(at) {
        Some(
            Move::Recruit(Recruit { seats, .. })
            | Move::Bribe(Bribe { seats, .. })
            | Move::Join(Join { count: seats, .. }),
        ) => Some(seats),
        Some(_) => None,
        None => Some(&mut plan.insiders.seats),
    }
}

/// Returns the numbers of insiders to try: every size of a small group, and otherwise
/// [`key_insider_counts`].
fn insider_counts(surface: &AttackSurface) -> impl Iterator<Item = u32> {
    if surface.members <= 4 {
        (1..=surface.members).collect()
    } else {
        key_insider_counts(surface.members)
    }
    .into_iter()
}

/// Returns the numbers of insiders to try in a group: one, a majority and all; only one if it has
/// over 40 members.
fn key_insider_counts(members: u32) -> Vec<u32> {
    let mut sizes = if members > 40 { vec![1] } else { vec![1, members / 2 + 1, members] };
    sizes.dedup();
    sizes
}

#[cfg(test)]
mod tests;
