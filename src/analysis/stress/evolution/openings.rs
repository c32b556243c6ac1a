//! Starting plans that wait for a phase, trigger a crisis, amend the rules or pack a body.

use super::weakenings::weakenings;
use super::{Phase, has_changes_or_open_groups};
use crate::amendments::two_digits_down;
use crate::stress::SearchOptions;
use crate::stress::attack_surface::AttackSurface;
use crate::stress::plan_parameters::Scaler;
use folkmoot_base::units::{GroupId, Money, Ratio, Ticks};
use folkmoot_base::written::Length;
use folkmoot_engine::scenario::{Kind, Scenario, Variation, knobs};
use folkmoot_engine::world::World;
use folkmoot_scenario_file::attack::{Move, Role, amend::Amend, join::Join, self_deal::SelfDeal};

/// The kinds of opening. Each gets its own share of the runs, however many openings the others
/// have.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Family {
    Phase,
    Amendment,
    Packing,
    /// Winning an election to a body of `n_seats` seats.
    Election {
        n_seats: u32,
    },
}

/// The moves of a starting plan, without the habits that every thief has.
#[derive(Clone)]
pub(crate) struct Opening {
    pub family: Family,
    pub moves: Vec<Move>,
}

/// Drafts the openings of one group at one kind of decision.
struct Drafter<'d> {
    world: &'d World<'d>,
    terms: &'d SearchOptions,
    scaler: Scaler,
    phases: &'d [Phase<'d>],
    knobs: &'d [Variation],
    kind: usize,
    group: usize,
}

/// Gives each surface the openings that changes and open groups allow.
pub(crate) fn add_openings(world: &World, terms: &SearchOptions, surfaces: &mut [AttackSurface]) {
    let scenario = world.scenario();
    if !has_changes_or_open_groups(scenario) {
        return;
    }

    let phases = Phase::all(scenario);
    let knobs = knobs(&scenario.resolved, false);
    let scaler = Scaler::of(scenario, world.ledger());

    for surface in surfaces {
        let kind = scenario.kinds.iter().position(|kind| kind.name == surface.kind);
        let Some((kind, group)) =
            kind.zip(scenario.groups.iter().position(|group| group.name == surface.group))
        else {
            continue;
        };

        let drafter = Drafter { world, terms, scaler, phases: &phases, knobs: &knobs, kind, group };
        let families = [
            (Family::Phase, drafter.in_phases()),
            (Family::Amendment, drafter.after_amendments(surface)),
            (Family::Packing, drafter.after_packing()),
        ];
        for (family, openings) in families {
            for moves in openings {
                surface.add_opening(terms, Opening { family, moves });
            }
        }
    }
}

impl Drafter<'_> {
    /// Returns openings that wait for a phase which creates the group or changes its route, and
    /// attack from then on, alone or with recruits in the bodies that then decide.
    fn in_phases(&self) -> Vec<Vec<Move>> {
        let scenario = self.world.scenario();
        let mut openings = Vec::new();

        let situation = |phase: &Phase| {
            let kind = &phase.rules.kinds[self.kind];
            let own = kind.asked_through(&phase.rules.bodies, GroupId::at(self.group));
            let bodies = kind.route.iter().filter_map(|stage| stage.decider.body(own?)).chain(own);
            let seated = |groups: &[GroupId]| {
                groups.iter().copied().filter(|id| phase.has_group(scenario, *id)).collect()
            };
            let seated: Vec<Vec<GroupId>> =
                bodies.map(|body| seated(&phase.rules.bodies[body.idx()].groups)).collect();
            (
                kind.route.clone(),
                kind.admission.clone(),
                (kind.limit, kind.instalments, kind.pays_out),
                seated,
            )
        };

        let mut known = vec![situation(&self.phases[0])];
        for phase in
            self.phases.iter().filter(|phase| phase.has_group(scenario, GroupId::at(self.group)))
        {
            let Some(surface) =
                self.surface(phase.rules, self.kind).filter(|_| !known.contains(&situation(phase)))
            else {
                continue;
            };
            known.push(situation(phase));

            let late = Ticks(phase.start.0 + (scenario.horizon.0 - phase.start.0) / 3);
            let rings = surface.coalitions.iter().map(Vec::as_slice).chain([&[][..]]);
            for (ring, lead) in rings
                .flat_map(|ring| self.leads(&surface).into_iter().map(move |lead| (ring, lead)))
            {
                let moves = [ring, &[lead]].concat();
                openings.push(self.delayed(&moves, phase.start));
                openings.extend(phase.is_uncertain.then(|| self.delayed(&moves, late)));

                if phase.follows_theft && self.terms.goal.is_theft() {
                    // Small enough to be worth its loss, and brazen enough to be noticed.
                    let bait = [steady_theft(Money(two_digits_down(self.scaler.funds.0 / 100)), 7)];
                    let soon = Ticks(
                        phase
                            .start
                            .0
                            .saturating_add(scenario.longest_route(&scenario.kinds[self.kind]).0),
                    );
                    openings.push(
                        [self.delayed(&bait, phase.start), self.delayed(&moves, soon)].concat(),
                    );
                }
            }
        }
        openings
    }

    /// Returns openings that first propose a weakening of the rules, with or without recruits in
    /// the bodies that decide on it, and then steal as the new rules allow.
    fn after_amendments(&self, surface: &AttackSurface) -> Vec<Vec<Move>> {
        let scenario = self.world.scenario();
        let mut openings = Vec::new();
        let thefts: Vec<Move> = self
            .leads(surface)
            .into_iter()
            .filter(|lead| lead.role() == Role::Theft)
            .take(2)
            .collect();

        let mut motions = scenario
            .changes
            .iter()
            .filter(|change| !change.is_attack)
            .filter_map(|change| change.proposed);
        let amends = |at: &usize| {
            motions.clone().any(|source| scenario.sources[source.idx()].kind.idx() == *at)
        };
        let kinds: Vec<usize> = (0..scenario.kinds.len())
            .filter(amends)
            .filter(|at| self.may_bring(&scenario.kinds[*at]))
            .collect();
        if thefts.is_empty() || motions.next().is_none() {
            return openings;
        }

        for (at, voters) in
            kinds.into_iter().filter_map(|at| Some((at, self.surface(scenario, at)?)))
        {
            for weakening in
                weakenings(scenario, self.knobs, &scenario.kinds[self.kind], self.scaler.funds)
            {
                let amend = Move::Amend(Amend {
                    kind: scenario.kinds[at].name.clone(),
                    at: Length(0),
                    set: weakening.set,
                    change: None,
                });

                let within = weakening
                    .limit
                    .map(|limit| vec![steady_theft(Money(two_digits_down(limit.0)), 1)]);
                for theft in within.as_ref().unwrap_or(&thefts) {
                    let rings =
                        voters.coalitions.iter().take(1).map(Vec::as_slice).chain([&[][..]]);
                    openings
                        .extend(rings.map(|ring| [ring, &[amend.clone(), theft.clone()]].concat()));
                }
            }
        }
        openings
    }

    /// Returns openings that pack a deciding body through an open group, with a few newcomers up to
    /// twice the body's size. They attack once they may vote.
    fn after_packing(&self) -> Vec<Vec<Move>> {
        let scenario = self.world.scenario();
        let mut openings = Vec::new();
        for (at, open) in
            scenario.groups.iter().enumerate().filter(|(_, group)| group.membership.joins.is_some())
        {
            let there =
                || self.phases.iter().filter(|phase| phase.has_group(scenario, GroupId::at(at)));
            for (id, body) in scenario.bodies.iter().enumerate() {
                let with_voting_power = |phase: &'_ Phase| {
                    let surface = self.surface(phase.rules, self.kind)?;
                    let is_seated = phase.rules.bodies[id].groups.contains(&GroupId::at(at));
                    (is_seated && surface.chambers.contains(&body.name)).then_some(surface)
                };
                let Some((phase, surface)) =
                    there().find_map(|phase| Some((phase, with_voting_power(phase)?)))
                else {
                    continue;
                };

                let joining = there().next().map_or(phase.start, |first| first.start);
                let seated = phase.start.max(Ticks(joining.0.saturating_add(body.votes_after.0)));
                let n = phase.rules.bodies[id].members(&scenario.groups);
                let mut counts = [n / 8, n / 4, n / 2, n, n.saturating_mul(2)]
                    .map(|count| count.min(Join::MAX_SEARCHED - 1) + 1)
                    .to_vec();
                counts.dedup();

                for count in counts.into_iter().filter(|_| seated.0 < scenario.horizon.0) {
                    let join = Move::Join(Join {
                        group: open.name.clone(),
                        count,
                        at: self.scaler.moment_from(joining),
                        group_id: None,
                    });
                    let leads = self.delayed(&self.leads(&surface), seated);
                    openings.extend(leads.into_iter().map(|lead| vec![join.clone(), lead]));
                }
            }
        }
        openings
    }

    fn surface(&self, rules: &Scenario, kind: usize) -> Option<AttackSurface> {
        AttackSurface::all(self.world, rules, self.terms, &rules.kinds[kind], self.group)
            .into_iter()
            .next()
    }

    fn may_bring(&self, kind: &Kind) -> bool {
        let own = kind.asked_through(&self.world.scenario().bodies, GroupId::at(self.group));
        own.is_some_and(|own| kind.admission.is_open_to(own))
    }

    /// Returns a few moves that pursue the goal. For a theft, these are outright theft,
    /// overcharging, and staying below each limit; otherwise obstructing and flooding.
    fn leads(&self, surface: &AttackSurface) -> Vec<Move> {
        let of = |key| surface.sketches.iter().filter(move |step| step.key() == key);
        if !self.terms.goal.is_theft() {
            return of("obstruct").chain(of("flood").take(1)).cloned().collect();
        }

        let of_pool = [(90, 100), (25, 30)].map(|(share, kept)| {
            let share_of_pool = Some(Ratio::percent(share));
            let diverted = Ratio::percent(kept);
            Move::SelfDeal(SelfDeal {
                share_of_pool,
                sum: None,
                diverted,
                every: Length::days(7),
                from: Length(0),
                kind: None,
            })
        });

        // `below_limit` can name only a stage of day 0.
        let below = of("below_limit").filter_map(|step| {
            if let Move::BelowLimit(below) = step { Some(below.limit) } else { None }
        });
        let mut below: Vec<Move> =
            below.map(|limit| steady_theft(Money(two_digits_down(limit.0)), 1)).collect();
        below.dedup();
        of_pool.into_iter().chain(below).filter(|_| of("self_deal").next().is_some()).collect()
    }

    fn delayed(&self, moves: &[Move], until: Ticks) -> Vec<Move> {
        let mut moves = moves.to_vec();
        for step in &mut moves {
            let moment = match step {
                Move::SelfDeal(theft) => &mut theft.from,
                Move::Obstruct(obstruct) => &mut obstruct.from,
                Move::Flood(flood) => &mut flood.from,
                Move::Recruit(recruit) => &mut recruit.at,
                _ => continue,
            };
            *moment = self.scaler.moment_from(until);
        }
        moves
    }
}

fn steady_theft(sum: Money, days: u64) -> Move {
    let diverted = Ratio::percent(100);
    let every = Length::days(days);
    Move::SelfDeal(SelfDeal {
        share_of_pool: None,
        sum: Some(sum),
        diverted,
        every,
        from: Length(0),
        kind: None,
    })
}
