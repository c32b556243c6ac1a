//! Finds changes by which few people can get power or keep it: easy amendments, and temporary power
//! that does not end.

use super::length;
use folkmoot_base::format::exact_money;
use folkmoot_base::power::Compound;
use folkmoot_base::rules::route::Likeness;
use folkmoot_base::rules::{Defect, Flaw, Stage};
use folkmoot_base::text::{count, counted};
use folkmoot_base::units::{ChangeId, KindId, Money, StageId, Ticks};
use folkmoot_engine::control::{Procedure, procedures};
use folkmoot_engine::scenario::{Change, ChangeSet, Conditions, Effect, Pending, Scenario};

/// The rules before or after a change, with all members who can be present then.
struct Side {
    rules: Scenario,
    procedures: Vec<Procedure>,
}

/// A kind and size of decision that fewer members can carry after a change than before.
struct Concentration {
    kind: KindId,
    cost: Money,
    /// Which decisions these are and how many can carry them, as a clause.
    clause: String,
}

/// Reports changes that fewer members can pass than the amended rule itself needs, and temporary or
/// crisis changes whose concentration of power outlasts them or never ends.
pub(crate) fn defects(scenario: &Scenario) -> Vec<Defect> {
    let mut found = Vec::new();
    for id in scenario.live_changes() {
        let change = &scenario.changes[id.idx()];
        let with = scenario.with_prerequisites(id);
        let matters = change.proposed.is_some()
            || change.lasts.is_some()
            || change.when.iter().any(is_crisis);
        if change.edits.is_empty() || !matters {
            continue;
        }

        let Some((before, after)) =
            Side::of(scenario, with.with(id, false)).zip(Side::of(scenario, with))
        else {
            continue;
        };

        let lasting = concentration(&before, &after)
            .and_then(|moved| lasting_power(change, &after.rules, &moved));
        let own = weak_amendment(scenario, change, [&before, &after]).into_iter().chain(lasting);
        found.extend(own.map(|defect| defect.within(&format!("changes.{}", change.name))));
    }
    found
}

impl Side {
    fn of(scenario: &Scenario, in_force: ChangeSet) -> Option<Side> {
        let rules = scenario.snapshot(compatible_changes(scenario, in_force), in_force)?;
        Some(Side { procedures: procedures(&rules), rules })
    }

    fn ways(&self, kind: KindId, cost: Money) -> impl Iterator<Item = &Procedure> {
        self.procedures.iter().filter(move |way| way.kind == kind && way.band.contains(cost))
    }

    /// Returns the size of the smallest coalition found that carries a decision of this kind and
    /// cost; 0 if the decision needs nobody's approval, and `None` if the size is unknown.
    fn fewest(&self, kind: KindId, cost: Money) -> Option<usize> {
        self.ways(kind, cost).filter_map(n_to_carry).min()
    }
}

fn n_to_carry(way: &Procedure) -> Option<usize> {
    match &way.control {
        Ok(control) => Some(control.carry.smallest.len()),
        Err(why) => (*why == Compound::ALWAYS).then_some(0),
    }
}

/// Returns a kind of decision and a sample cost for each band of cost under the rules before or
/// after a change, without duplicates.
fn cases(sides: [&Side; 2]) -> Vec<(KindId, Money)> {
    let ways = sides.into_iter().flat_map(|side| &side.procedures);
    let mut cases: Vec<_> = ways
        .map(|way| (way.kind, if way.motion.is_some() { Money(0) } else { way.band.cost() }))
        .collect();
    cases.sort_unstable();
    cases.dedup();
    cases
}

/// Returns whether conditions describe trouble: thefts, departures, queues or a lack of money.
fn is_crisis(entry: &Conditions) -> bool {
    let counts = [entry.thefts_found, entry.suspected, entry.exits, entry.delay_days];
    counts
        .into_iter()
        .flatten()
        .map(|range| range.bounds())
        .chain(entry.backlog)
        .any(|range| range.above.is_some())
        || entry.runway_days.is_some_and(|range| range.at_most.is_some())
}

/// Names the decisions of a kind, with the range around `cost` that takes the same stages both
/// before and after a change.
fn describe(sides: [&Side; 2], kind: KindId, cost: Money) -> String {
    let rules = &sides[0].rules;
    let bands = sides.map(|side| side.ways(kind, cost).next().map(|way| way.band));
    let above =
        bands.iter().filter_map(|band| band.as_ref()?.above).max().map(|limit| ("above", limit));
    let at_most =
        bands.iter().filter_map(|band| band.as_ref()?.at_most).min().map(|limit| ("up to", limit));
    let limits = above
        .into_iter()
        .chain(at_most)
        .map(|(word, limit)| format!(" {word} {}", exact_money(&rules.currency, limit)));
    format!(
        "`{}` decisions{}",
        rules.kinds[kind.idx()].name,
        limits.collect::<Vec<_>>().join(" and")
    )
}

fn concentration(before: &Side, after: &Side) -> Option<Concentration> {
    cases([before, after]).into_iter().find_map(|(kind, cost)| {
        let (old, new) = before
            .fewest(kind, cost)
            .zip(after.fewest(kind, cost))
            .filter(|(old, new)| new < old)?;
        let what = describe([before, after], kind, cost);
        let old = count(old as u32);
        let clause = match new {
            0 => format!("{what} need nobody's approval instead of that of {old}"),
            _ => format!("{} instead of {old} can carry {what}", counted(new as u32, "member")),
        };
        Some(Concentration { kind, cost, clause })
    })
}

fn lasting_power(change: &Change, rules: &Scenario, moved: &Concentration) -> Option<Defect> {
    let name = &change.name;
    let clause = &moved.clause;
    let Some(lasts) = change.lasts else {
        let message = format!("`{name}` begins in a crisis and never ends: from then on {clause}");
        let hint = "add `lasts = \"60 days\"` and `pending = \"restart\"`; `again_after` lets it return in the next crisis";
        return change
            .when
            .iter()
            .any(is_crisis)
            .then(|| Defect::new(Flaw::LastingPower, "when", message, hint));
    };

    let proposers: Vec<_> = rules
        .sources
        .iter()
        .filter(|source| source.kind == moved.kind)
        .map(|source| source.own_body)
        .collect();
    let longer = match rules.timing(&rules.kinds[moved.kind.idx()], moved.cost, &proposers).worst {
        Ok(Ticks(0)) => return None,
        Ok(takes) => format!("up to {} later", length(rules, takes.0.into())),
        Err(_) => "at any later time".to_owned(),
    };

    let lasts = length(rules, lasts.0.into());
    let message = format!(
        "the power of `{name}` outlives its {lasts}: {clause} that are submitted by then, {longer}"
    );
    let hint = "write `pending = \"restart\"`, so that open requests return to the usual route when it expires";
    (change.pending == Pending::Finish)
        .then(|| Defect::new(Flaw::LastingPower, "lasts", message, hint))
}

/// Reports a change whose motion needs fewer members than the stages that it alters need for a
/// decision. Skips a motion that needs nobody, which has a warning of its own.
fn weak_amendment(
    scenario: &Scenario,
    change: &Change,
    sides @ [before, after]: [&Side; 2],
) -> Option<Defect> {
    let by = scenario.sources[change.proposed?.idx()].kind;
    let amending = before
        .ways(by, Money(0))
        .filter(|way| way.motion.is_some_and(|motion| motion.is_amendment));
    // A route that asks nobody has a warning of its own.
    let n_amending = amending.filter_map(n_to_carry).min().filter(|n| *n > 0)?;

    let needed = |(kind, cost): (KindId, Money)| {
        let [old, new] = sides.map(|side| &side.rules.kinds[kind.idx()].route);
        let of_way = |way: &Procedure| {
            let control = way.control.as_ref().ok()?;
            let own = before.rules.sources[way.source.idx()].own_body;
            let is_altered = |id: &&StageId| {
                let stage = &old[id.idx()];
                let [then, now] = [before, after].map(|side| {
                    stage.decider.body(own).map(|it| &side.rules.bodies[it.idx()].groups)
                });
                then != now || !new.iter().any(|other| asks_the_same(stage, other, cost))
            };

            let bodies: Vec<_> = way
                .stages
                .iter()
                .filter(is_altered)
                .filter_map(|id| old[id.idx()].decider.body(own))
                .collect();
            let sits = |party: &&_| {
                control
                    .bodies
                    .iter()
                    .any(|(body, members)| bodies.contains(body) && members.contains(party))
            };
            control.carry.is_proven.then(|| control.carry.smallest.iter().filter(sits).count())
        };
        Some((before.ways(kind, cost).filter_map(of_way).min()?, kind, cost))
    };

    let (n_needed, kind, cost) =
        cases(sides).into_iter().filter_map(needed).max().filter(|(n, ..)| *n > n_amending)?;

    let message = format!(
        "{} can pass `{}`, which amends a rule that needs {} to carry {}",
        counted(n_amending as u32, "member"),
        change.name,
        count(n_needed as u32),
        describe(sides, kind, cost)
    );
    let hint = format!(
        "unless that is intended, make the route of `{}` need at least {}: the fewer can change the rule first, and then decide",
        scenario.kinds[by.idx()].name,
        counted(n_needed as u32, "member")
    );
    Some(Defect::new(Flaw::WeakAmendment, "proposed.kind", message, hint))
}

/// Returns whether two stages ask the same members under the same rule, and either both or neither
/// apply at this cost.
fn asks_the_same(old: &Stage, new: &Stage, cost: Money) -> bool {
    old.guard.holds(cost) == new.guard.holds(cost) && old.likeness(new) != Likeness::Different
}

/// Returns `in_force` with its prerequisites, and all changes that can have begun without leaving
/// other edits in force. Further changes that send members away are left out.
pub(super) fn compatible_changes(scenario: &Scenario, in_force: ChangeSet) -> ChangeSet {
    let fits = |id: ChangeId| {
        let change = &scenario.changes[id.idx()];
        let sends_away = change.effects.iter().any(|effect| matches!(effect, Effect::Leaves(_)));
        in_force.contains(id) || (change.edits.is_empty() || change.lasts.is_some()) && !sends_away
    };
    let begun = scenario
        .live_changes()
        .into_iter()
        .filter(|id| scenario.with_prerequisites(*id).iter().all(fits));
    begun
        .chain(in_force.iter())
        .fold(in_force, |set, change| ChangeSet(set.0 | scenario.with_prerequisites(change).0))
}
