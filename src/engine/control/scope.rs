//! Finds what formal power leaves out: who holds the kinds of decision that count for little or
//! nothing in it, and who can change the rules. All of it is as on the first day of run 0.

use super::flows::{Flow, flows, weighted};
use super::formal_power::{MemberPower, both_games, distinct_routes};
use super::known_games::KnownGames;
use super::proposal_case::ProposalCase;
use super::request::Representation;
use crate::engine::Simulation;
use crate::scenario::Scenario;
use crate::world::World;
use folkmoot_base::rules::{Asks, Stage};
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::name;
use folkmoot_base::units::{BodyId, KindId, SourceId};

/// Two distributions of power differ if more than this share would have to change hands.
const MIN_DIFFERENCE: f64 = 0.1;

/// The smallest group or body with more than half of the power; without one, the strongest group.
#[derive(Clone, PartialEq)]
pub struct Holder {
    /// The display name of the group or body.
    pub name: String,
    /// The holder's share of the power, 0 to 1.
    pub share: f64,
}

/// What a scenario's figure of formal power approximates or leaves out.
#[derive(Default)]
pub struct Scope {
    /// Whether the game of some route is an approximation.
    pub is_approximate: bool,
    /// The names and holders of the kinds of decision in which power lies differently from the
    /// overall figure, most frequent first.
    pub other_kinds: Vec<(String, Holder)>,
    /// The kinds of decision that can change the rules, each with the group or body that holds the
    /// power over it. The holder is `None` if nobody can pass that kind yet.
    pub amendments: Vec<(KindId, Option<Holder>)>,
    /// Whether power over any of the `amendments` differs from the overall figure.
    pub amendments_differ: bool,
    /// The fewest members who can change the rules, and the fewest who can carry a request on the
    /// route that takes most money. `None` unless the first number is smaller.
    pub shortcut: Option<[usize; 2]>,
}

impl Scope {
    /// Works out the scope of a scenario's figure.
    pub fn of(scenario: &Scenario) -> Scope {
        if is_plain(scenario) {
            return Scope::default();
        }

        let sim = Simulation::new(scenario, 0);
        let world = sim.world();
        let flows = flows(sim.world().rules());
        let Some(games) = both_games(world, &flows, &mut KnownGames::default()) else {
            return Scope::default();
        };
        let mut scope = Scope {
            is_approximate: games.iter().any(|game| game.is_approximate),
            ..Scope::default()
        };

        let counted = weighted(world, flows.iter());
        let weight = |kind: Option<KindId>| -> f64 {
            counted
                .iter()
                .filter(|(flow, _)| kind.is_none_or(|kind| flow.kind == kind))
                .map(|(_, weight)| weight)
                .sum()
        };

        let mut kinds: Vec<_> = (0..scenario.kinds.len()).map(KindId::at).collect();
        let rate = |kind: KindId| {
            scenario.sources.iter().filter(|it| it.kind == kind).map(|it| it.per_day).sum::<f64>()
        };
        kinds.stable_sort_by(|one, other| rate(*other).total_cmp(&rate(*one)));

        for kind in kinds {
            // The kind that carries most weight is what the figure describes, except for those of
            // its proposals that pay nothing.
            let is_main = 2.0 * weight(Some(kind)) > weight(None);
            let is_left_out =
                |flow: &Flow| !is_main || !flow.pays() && flows.iter().any(Flow::pays);
            let own = weighted(
                world,
                flows.iter().filter(|flow| flow.kind == kind && flow.is_fed() && is_left_out(flow)),
            );

            let called = name(&scenario.called(&scenario.kinds[kind.idx()].name));
            let called = if is_main { format!("unpaid {called}") } else { called };
            let power = MemberPower::of(
                world,
                &distinct_routes(world, &own),
                Representation::InOffice,
                &mut KnownGames::default(),
            );
            scope.other_kinds.extend(
                power
                    .filter(|it| differ(world, it, &games[0]))
                    .map(|it| (called, holder(world, &it))),
            );
        }

        let mut motions: Vec<_> = (0..scenario.sources.len()).map(SourceId::at).collect();
        motions.retain(|source| scenario.moves_amendments(*source));
        motions.stable_sort_by_key(|source| scenario.sources[source.idx()].kind);
        motions.dedup_by_key(|source| scenario.sources[source.idx()].kind);
        let cases: Vec<_> =
            motions.into_iter().map(|source| ProposalCase::of_motion(world, source)).collect();

        for case in &cases {
            let power = MemberPower::of(
                world,
                &[(*case, 1.0)],
                Representation::InOffice,
                &mut KnownGames::default(),
            );
            scope.amendments_differ |=
                power.as_ref().is_some_and(|power| differ(world, power, &games[0]));
            scope.amendments.push((case.source().kind, power.map(|power| holder(world, &power))));
        }

        let both =
            fewest(cases).and_then(|to_amend| Some([to_amend, fewest_to_spend(world, &counted)?]));
        Scope { shortcut: both.filter(|[to_amend, to_spend]| to_amend < to_spend), ..scope }
    }
}

/// Returns whether the rules alone show that formal power leaves nothing out and approximates
/// nothing, so that no members need be drawn. The rules must never change, and the proposals must
/// be of one kind and either all paid or all unpaid. Every stage that asks anybody must be a voting
/// game without elections, delegation, panels, judges or a recused proposer.
fn is_plain(scenario: &Scenario) -> bool {
    let is_plain_stage = |stage: &Stage| {
        let rule = &stage.mechanism;
        (rule.asks() == Asks::Nothing || rule.play().is_ok())
            && rule.delegation().is_none()
            && scenario.panel(stage, 0).is_none()
            && !stage.recuses_proposer
            && scenario.sources.iter().all(|source| stage.judges(source.own_body).is_none())
    };
    let has_one_kind = || {
        let fed = flows(scenario).into_iter().filter(Flow::is_fed);
        fed.map(|flow| (flow.kind, flow.pays())).is_sorted_by(|one, next| one == next)
    };
    scenario.changes.is_empty()
        && scenario.kinds.iter().all(|kind| kind.rights.amends.is_none())
        && scenario.bodies.iter().all(|body| body.elected.is_none())
        && scenario.kinds.iter().flat_map(|kind| &kind.route).all(is_plain_stage)
        && has_one_kind()
}

/// Returns whether two distributions of power differ by more than `MIN_DIFFERENCE`. Exact values
/// are compared by member. Samples say little about one member, and are compared by group.
fn differ(world: &World, one: &MemberPower, other: &MemberPower) -> bool {
    let moved = |one: &[f64], other: &[f64]| {
        one.iter().zip(other).map(|(one, other)| (one - other).max(0.0)).sum::<f64>()
    };
    if one.is_exact && other.is_exact {
        moved(&one.shares, &other.shares) > MIN_DIFFERENCE
    } else {
        moved(&one.by_group(world), &other.by_group(world)) > MIN_DIFFERENCE
    }
}

fn holder(world: &World, power: &MemberPower) -> Holder {
    let scenario = world.scenario();
    let by_group = power.by_group(world).into_iter().enumerate();
    let groups: Vec<_> = by_group
        .map(|(at, share)| (scenario.groups[at].count, Holder { name: scenario.people(at), share }))
        .collect();
    let bodies = (0..).map(BodyId::at).zip(&scenario.bodies).map(|(id, body)| {
        let share = world.seats().members(id).map(|party| power.shares[party.idx()]).sum();
        (
            world.seats().members(id).count() as u32,
            Holder { name: scenario.called(&body.name), share },
        )
    });
    // Rounding must not turn a half into a majority.
    let majorities =
        groups.iter().cloned().chain(bodies).filter(|(_, holder)| holder.share > 0.5 + 1e-9);
    let strongest =
        || groups.iter().rev().max_by(|one, other| one.1.share.total_cmp(&other.1.share)).cloned();
    majorities.min_by_key(|(size, _)| *size).or_else(strongest).expect("a scenario has a group").1
}

/// Returns the size of the smallest coalition found that carries one of these cases; `None` if no
/// case can be analysed.
fn fewest(cases: Vec<ProposalCase>) -> Option<usize> {
    cases
        .iter()
        .filter_map(|case| Some(case.analyse_procedure().control.ok()?.carry.smallest.len()))
        .min()
}

/// Returns the size of the smallest coalition found that carries a request on the route with the
/// most weight in `flows`; `None` without such a route, or if it cannot be analysed.
fn fewest_to_spend(world: &World, flows: &[(&Flow, f64)]) -> Option<usize> {
    let (case, _) =
        distinct_routes(world, flows).into_iter().max_by(|one, other| one.1.total_cmp(&other.1))?;
    fewest(case.by_proposer())
}
