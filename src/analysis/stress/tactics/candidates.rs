//! The blocs that are tried: sets of groups, each in the order of the scenario.

use crate::power::absence::absence_stops;
use folkmoot_base::format::distinct;
use folkmoot_base::power::passes;
use folkmoot_base::random::Key;
use folkmoot_base::rules::route::Judge;
use folkmoot_base::rules::{Asks, GameForm, Side, Stage};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{BodyId, GroupId, PartyId, SourceId, StageId};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::{Bloc, Group, Scenario};
use folkmoot_engine::world::World;

const MAX_BLOCS: usize = 24;

/// The most sets that are looked at for one stage and one kind of power.
const MAX_SETS_EXAMINED: usize = 2_000;

/// Returns the blocs to try: the declared ones, all cells together, and all groups with voting
/// power together. Then come, smallest first, each group with voting power, and the minimal sets of
/// groups that can carry a stage, stop it or deny its quorum. Of groups that are alike, a set has
/// the first ones.
pub(super) fn blocs(rules: &Scenario, declared: &[Bloc]) -> Vec<Vec<usize>> {
    let sim = Simulation::new(rules, 0);
    let elder = elder_twins(rules);
    let lone = groups_with_voting_power(rules).into_iter().filter(|group| elder[*group].is_none());
    let mut found: Vec<_> = lone.map(|group| vec![group]).collect();
    let sources = (0..).map(SourceId::at).zip(&rules.sources).filter(|(_, it)| !it.is_motion);
    for (id, source) in sources {
        for (at, stage) in rules.kinds[source.kind.idx()].route.iter().enumerate() {
            let row = sim.world().seats().row_of(id, StageId::at(at));
            found.extend(powerful_sets(sim.world(), stage, row, &elder));
        }
    }
    found.retain(|set| set.iter().all(|group| elder[*group].is_none_or(|it| set.contains(&it))));
    let n_members =
        |set: &Vec<usize>| set.iter().map(|it| u64::from(rules.groups[*it].count)).sum::<u64>();
    found.stable_sort_by_key(|set| (set.len(), n_members(set)));

    let cells: Vec<_> = rules.cells.iter().map(|cell| cell.group).collect();
    let given = declared.iter().map(|bloc| &bloc.groups).chain([&cells]).map(|it| sorted(it));
    let mut all = distinct(
        given.chain([groups_with_voting_power(rules)]).chain(found).filter(|set| !set.is_empty()),
    );
    all.truncate(MAX_BLOCS);
    all
}

/// Returns the blocs that can reply to `bloc`: all other groups with voting power, together and
/// singly, and each candidate without the groups of `bloc`.
pub(super) fn opponents(
    rules: &Scenario,
    candidates: &[Vec<usize>],
    bloc: &[usize],
) -> Vec<Vec<usize>> {
    let rest =
        |set: &[usize]| set.iter().copied().filter(|it| !bloc.contains(it)).collect::<Vec<_>>();
    let others = rest(&groups_with_voting_power(rules));
    let lone: Vec<_> = others.iter().map(|group| vec![*group]).collect();
    let sets = [others].into_iter().chain(candidates.iter().map(|set| rest(set))).chain(lone);
    let mut all = distinct(sets.filter(|set| !set.is_empty()));
    all.truncate(MAX_BLOCS);
    all
}

fn sorted(groups: &[GroupId]) -> Vec<usize> {
    let mut places: Vec<_> = groups.iter().map(|group| group.idx()).collect();
    places.sort_unstable();
    places.dedup();
    places
}

/// Returns the groups that decide, judge or elect in any version of the rules.
fn groups_with_voting_power(rules: &Scenario) -> Vec<usize> {
    let mut bodies: Vec<BodyId> = Vec::new();
    for (.., version) in rules.all_versions() {
        for source in &version.sources {
            let route = version.kinds[source.kind.idx()].route.iter();
            for stage in route.filter(|stage| stage.mechanism.asks() != Asks::Nothing) {
                bodies.extend(stage.decider.body(source.own_body));
                bodies.extend(if let Judge::Body(judges) = stage.judge {
                    Some(judges)
                } else {
                    None
                });
            }
        }
        bodies.extend(version.bodies.iter().filter_map(|body| Some(body.elected?.by)));
    }
    let groups = distinct(bodies)
        .into_iter()
        .flat_map(|body| &rules.bodies[body.idx()].groups_in_any_version);
    sorted(&groups.copied().collect::<Vec<_>>())
}

/// Returns, by group, the last earlier group with the same traits, seats and streams of proposals.
fn elder_twins(rules: &Scenario) -> Vec<Option<usize>> {
    let portrait = |(at, group): (usize, &Group)| {
        let own = [GroupId::at(at)];

        let is_shared = |body: BodyId| rules.bodies[body.idx()].groups != own;
        let seats = (0..rules.bodies.len())
            .map(BodyId::at)
            .filter(|body| rules.bodies[body.idx()].groups.contains(&own[0]));
        let decides = |body: &BodyId| {
            rules
                .all_stages()
                .iter()
                .any(|(_, it)| it.decider.body(BodyId::at(rules.bodies.len())) == Some(*body))
        };
        let seats: Vec<_> = seats.filter(|body| is_shared(*body) || decides(body)).collect();

        let streams = rules.sources.iter().filter(|it| !is_shared(it.body));
        let streams: Vec<_> = streams
            .map(|it| (it.kind, it.per_day, &it.cost, it.merit, it.risk, it.selective))
            .collect();

        let traits =
            Group { name: String::new(), key: Key::NONE, first: PartyId(0), ..group.clone() };
        Key::of(&format!("{traits:?}{seats:?}{streams:?}"))
    };

    let portraits: Vec<_> = rules.groups.iter().enumerate().map(portrait).collect();
    (0..portraits.len())
        .map(|at| portraits[..at].iter().rposition(|it| *it == portraits[at]))
        .collect()
}

/// Returns the least sets of groups that can carry a stage, those that can stop it, and those that
/// can deny its quorum. Where seats do not decide, a majority of the weight stands for the rule.
fn powerful_sets(
    world: &World,
    stage: &Stage,
    row: usize,
    elder: &[Option<usize>],
) -> Vec<Vec<usize>> {
    if stage.mechanism.asks() == Asks::Nothing {
        return Vec::new();
    }
    let mut sides = vec![Side::default(); elder.len()];
    for (_, party, weight) in world.seats().holders(row, world.parties().active()) {
        sides[world.parties().group()[party.idx()].idx()].add(weight);
    }
    let all = total(&sides, &(0..sides.len()).collect::<Vec<_>>());
    let carries = |side: Side| match stage.mechanism.play() {
        Ok(GameForm::Seats) => passes(&*stage.mechanism, all, side),
        _ => side.weight > (all - side).weight,
    };
    let denies_quorum = absence_stops(world, stage, row);
    let powers: [&dyn Fn(Side) -> bool; 3] =
        [&carries, &|side| !carries(all - side), &denies_quorum];
    powers.into_iter().flat_map(|has_power| least_sets(&sides, elder, has_power)).collect()
}

fn total(sides: &[Side], set: &[usize]) -> Side {
    let mut sum = Side::default();
    for side in set.iter().map(|group| sides[*group]) {
        sum.seats += side.seats;
        sum.weight.0 += side.weight.0;
    }
    sum
}

/// Returns the sets that have a power, and lose it without any one of their groups.
fn least_sets(
    sides: &[Side],
    elder: &[Option<usize>],
    has_power: &dyn Fn(Side) -> bool,
) -> Vec<Vec<usize>> {
    let mut found = Vec::new();
    let mut open = vec![Vec::<usize>::new()];
    for _ in 0..MAX_SETS_EXAMINED {
        let Some(set) = open.pop() else { break };
        let side = total(sides, &set);
        if has_power(side) {
            let is_least = set.iter().all(|group| !has_power(side - sides[*group]));
            found.extend(is_least.then_some(set));
            continue;
        }
        let later = set.last().map_or(0, |last| last + 1)..sides.len();
        let may_join = |group: &usize| {
            sides[*group].seats > 0 && elder[*group].is_none_or(|it| set.contains(&it))
        };
        open.extend(later.rev().filter(may_join).map(|group| [&set[..], &[group]].concat()));
    }
    found
}
