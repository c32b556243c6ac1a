//! Finds changes that can never begin or do nothing, and motions that come too late or that members
//! cannot judge.

use super::length;
use folkmoot_base::format;
use folkmoot_base::rules::{Defect, Flaw, route};
use folkmoot_base::units::{ChangeId, GroupId, Money, Ticks};
use folkmoot_engine::control::bands;
use folkmoot_engine::scenario::{Among, Change, ChangeSet, Conditions, Effect, Scenario, Source};

/// Reports changes that can never begin, do nothing, offer voters nothing, or are confirmed too
/// late. Skips every change with a prerequisite that can never begin.
pub(crate) fn defects(scenario: &Scenario) -> Vec<Defect> {
    let starts = scenario.earliest_starts();
    let mut stuck = ChangeSet::default();
    let mut found = Vec::new();

    for id in scenario.live_changes() {
        let change = &scenario.changes[id.idx()];
        if scenario.with_prerequisites(id).iter().any(|other| stuck.contains(other)) {
            continue;
        }

        let obstacle = too_late(scenario, change, starts[id.idx()].unwrap_or_default())
            .or_else(|| closed_gate(scenario, id));
        stuck = stuck.with(id, obstacle.is_some());
        let never = obstacle.map(|(key, why, hint)| {
            Defect::new(
                Flaw::IdleChange,
                key,
                format!("`{}` can never begin: {why}", change.name),
                hint,
            )
        });

        let idle = never.or_else(|| no_effect(scenario, id)).or_else(|| blind_vote(scenario, id));
        let own = idle.into_iter().chain(late_confirmation(scenario, id));
        found.extend(own.map(|defect| defect.within(&format!("changes.{}", change.name))));
    }
    found
}

/// The key that keeps a change from beginning, why, and the fix.
type Obstacle = (String, String, String);

fn too_late(scenario: &Scenario, change: &Change, start: Ticks) -> Option<Obstacle> {
    let lengths = [
        ("after", Ticks(0)),
        ("every", change.every.unwrap_or_default()),
        ("wait", change.wait),
        ("at", change.at),
    ];
    let (key, _) = lengths
        .into_iter()
        .filter(|(_, length)| length.0 > 0)
        .max_by_key(|(_, length)| *length)
        .unwrap_or(lengths[0]);
    let [soonest, run] = [start, scenario.horizon].map(|ticks| length(scenario, ticks.0.into()));
    let counting = match (change.after != ChangeSet::default(), change.proposed.is_some()) {
        (true, true) => ", counting its prerequisites and its motion",
        (true, false) => ", counting its prerequisites",
        (false, true) => ", counting its motion",
        (false, false) => "",
    };
    let why = format!("it is due after {soonest} at the earliest{counting}, and a run lasts {run}");
    (start >= scenario.horizon)
        .then(|| (key.to_owned(), why, "let it begin sooner, or lengthen the `horizon`".to_owned()))
}

fn closed_gate(scenario: &Scenario, id: ChangeId) -> Option<Obstacle> {
    let change = &scenario.changes[id.idx()];
    if change.chance.is_some_and(|rate| rate <= 0.0) {
        return Some((
            "chance".to_owned(),
            "its `chance` is 0".to_owned(),
            "raise it, or write `never = true`".to_owned(),
        ));
    }

    let mover = change.proposed.map(|source| scenario.sources[source.idx()].body);
    if let Some(body) =
        mover.filter(|body| most_members(scenario, id, Some(Among::Body(*body))) == 0)
    {
        let why = format!(
            "`{}` has no members before it, so nobody can bring the motion",
            scenario.bodies[body.idx()].name
        );
        return Some((
            "proposed.body".to_owned(),
            why,
            "name a body that has members by then".to_owned(),
        ));
    }

    let unmet: Option<Vec<Obstacle>> =
        change.when.iter().map(|entry| unmet_condition(scenario, id, entry)).collect();
    unmet?.into_iter().next().map(|(key, why, hint)| (format!("when.0.{key}"), why, hint))
}

fn unmet_condition(scenario: &Scenario, id: ChangeId, entry: &Conditions) -> Option<Obstacle> {
    let obstacle =
        |key: &str, why: &str, hint: &str| Some((key.to_owned(), why.to_owned(), hint.to_owned()));
    if entry.thefts_found.is_some_and(|range| range.above.is_some())
        && scenario.organisation.adversary.is_none()
    {
        let hint = "add an `[adversary]`, or ignore this if the change is meant for `stress`, which brings its own";
        return obstacle("thefts_found", "without an adversary there are no thefts to find", hint);
    }

    if let Some(survey) = entry.unhappy {
        if survey.response.num == 0 || most_members(scenario, id, survey.of) == 0 {
            return obstacle(
                "unhappy",
                "nobody answers its survey",
                "ask members who are there, with a `response` above 0",
            );
        }
        if survey.above.is_some_and(|share| share.num >= share.den) {
            return obstacle(
                "unhappy",
                "no share is above 100 %",
                "lower `above`, which must be exceeded",
            );
        }
    }

    let (least, most) = entry
        .members
        .and_then(|count| Some((count.above?.0, most_members(scenario, id, count.of))))?;
    let why = format!(
        "it needs more than {} members, and there are at most {} before it",
        format::trimmed(least, 2),
        format::count(most)
    );
    obstacle("members", &why, "lower `above`, or let more members come by `joins`")
        .filter(|_| f64::from(most) <= least)
}

/// Returns an upper bound on the members of a group, a body or the organisation before a change
/// first begins.
fn most_members(scenario: &Scenario, id: ChangeId, among: Option<Among>) -> u32 {
    let mut earlier = scenario.live_changes();
    earlier.retain(|other| !scenario.with_prerequisites(*other).contains(id));

    let of_group = |id: GroupId| {
        let group = &scenario.groups[id.idx()];
        let brought = earlier.iter().map(|change| &scenario.changes[change.idx()]).filter_map(|change| {
            let splits =
                |effect: &Effect| matches!(effect, Effect::Splits { into, .. } if scenario.cells[into.idx()].group == id);
            let joins = |effect: &Effect| matches!(effect, Effect::Joins(joining) if joining.group == id);
            let count = change.again_after.is_none().then_some(scenario.n_brought(change, id));
            let count = count.filter(|_| !change.effects.iter().any(splits)).unwrap_or(u32::MAX);
            change.effects.iter().any(|effect| joins(effect) || splits(effect)).then_some(count)
        });
        let comes = !group.membership.later || brought.clone().next().is_some();
        let is_open = comes && group.membership.joins.is_some();
        if is_open { u32::MAX } else { brought.fold(scenario.n_founders(id), u32::saturating_add) }
            .min(group.n_rows())
    };

    let counts = |group: &GroupId| match among {
        None => true,
        Some(Among::Group(only)) => *group == only,
        Some(Among::Body(body)) => scenario.all_versions().any(|(_, changes, rules)| {
            changes.iter().all(|change| earlier.contains(&change))
                && rules.bodies[body.idx()].groups.contains(group)
        }),
    };

    (0..scenario.groups.len())
        .map(GroupId::at)
        .filter(counts)
        .map(of_group)
        .fold(0, u32::saturating_add)
}

/// Returns each pair of versions of the rules that differ only in the change `id`: first without
/// the change, then with it.
fn version_pairs(scenario: &Scenario, id: ChangeId) -> impl Iterator<Item = [&Scenario; 2]> {
    let with = scenario.all_versions().filter(move |(_, changes, _)| changes.contains(id));
    with.filter_map(move |(_, changes, rules)| {
        Some([scenario.version(scenario.version_under(changes.with(id, false))?), rules])
    })
}

fn no_effect(scenario: &Scenario, id: ChangeId) -> Option<Defect> {
    let change = &scenario.changes[id.idx()];
    let editable = |rules: &Scenario| {
        let Scenario { kinds, bodies, cells, sources, .. } = rules;
        let it = &rules.organisation;
        let dues: Vec<_> = rules.groups.iter().map(|group| group.dues).collect();
        format!(
            "{:?}",
            (kinds, bodies, cells, sources, dues, &it.exit, &it.sanctions, &it.audit, &it.treasury)
        )
    };

    let is_awaited = scenario.changes.iter().any(|other| other.after.contains(id));
    if is_awaited
        || !change.effects.is_empty()
        || version_pairs(scenario, id).any(|[old, new]| editable(old) != editable(new))
    {
        return None;
    }

    let why = if change.edits.is_empty() {
        "it has no `set` and no `does`"
    } else {
        "its edits repeat the rules in force"
    };
    let message = format!("`{}` does nothing: {why}, and no change comes `after` it", change.name);
    Some(Defect::new(
        Flaw::IdleChange,
        "set",
        message,
        "say what it changes in `set` or `does`, or remove it",
    ))
}

/// Reports a motion for a change in which voters can see no gain: its `merit` is 0, and it alters
/// no stage that ordinary requests pass outside their own cell. Members foresee only the effect of
/// such stages.
fn blind_vote(scenario: &Scenario, id: ChangeId) -> Option<Defect> {
    let change = Some(&scenario.changes[id.idx()])
        .filter(|change| change.proposed.is_some() && change.merit.abs() <= 0.0)?;

    let differs = |rules: [&Scenario; 2], source: &Source| {
        let routes = rules.map(|rules| &rules.kinds[source.kind.idx()].route);
        let way = |at: usize, cost: Money| {
            let stages = route::if_all_pass(routes[at], cost).map(|visit| visit.stage);
            let asked = stages.map(|stage| (stage, stage.decider.body(source.own_body)));
            asked.filter(|(_, body)| source.cell().is_none() || *body != Some(source.own_body)).map(
                move |(stage, body)| {
                    let body = body.map(|body| &rules[at].bodies[body.idx()]);
                    let meets =
                        body.and_then(|body| body.meets.as_ref()).filter(|_| stage.at_meeting);
                    (
                        &stage.mechanism,
                        stage.lapses_after,
                        body.map(|body| &body.groups),
                        meets.map(|it| (it.every, it.attendance, &it.convening)),
                    )
                },
            )
        };
        routes.into_iter().flat_map(bands).any(|band| !way(0, band.cost()).eq(way(1, band.cost())))
    };

    let is_used = |(at, source): &(usize, &Source)| {
        !source.is_motion
            && (source.is_attack()
                || scenario.all_versions().any(|(.., rules)| rules.sources[*at].per_day > 0.0))
    };
    let sources: Vec<_> = scenario.sources.iter().enumerate().filter(is_used).collect();
    if version_pairs(scenario, id)
        .any(|rules| sources.iter().any(|(_, source)| differs(rules, source)))
    {
        return None;
    }

    let message = format!(
        "members see nothing to gain from `{}`: it alters no outside check on ordinary requests, and its `merit` is 0",
        change.name
    );
    let hint = "say how good they think it is, as in `merit = 1` or `merit = -1`; at 0, errors of judgement decide the vote";
    Some(Defect::new(Flaw::BlindVote, "proposed", message, hint))
}

/// Reports a temporary change that can expire before it is confirmed. A change expires at the start
/// of a tick and a verdict takes effect at the end, so an equal length is too late.
fn late_confirmation(scenario: &Scenario, id: ChangeId) -> Option<Defect> {
    let change = &scenario.changes[id.idx()];
    let rules = scenario.rules_under(scenario.with_prerequisites(id));
    let confirm = change.confirm?;
    let lasts = change.lasts?;
    let source = &scenario.sources[change.proposed?.idx()];
    let timing = rules.timing(&rules.kinds[source.kind.idx()], Money(0), &[source.body]);
    let verdict =
        timing.worst.ok().or(timing.best).filter(|verdict| confirm + *verdict >= lasts)?;

    let show = |ticks: Ticks| length(scenario, ticks.0.into());
    let message = format!(
        "`{}` can expire before it is confirmed: the motion is brought after {} and may take {}, but the change lasts {}",
        change.name,
        show(confirm),
        show(verdict),
        show(lasts)
    );
    let hint = match lasts.0.checked_sub(verdict.0.saturating_add(1)).filter(|latest| *latest > 0) {
        Some(latest) => {
            format!("write `confirm = \"{}\"` or less, or lengthen `lasts`", show(Ticks(latest)))
        }
        None => format!("write `lasts = \"{}\"` or more", show(confirm + verdict + Ticks(1))),
    };
    Some(Defect::new(Flaw::LateConfirmation, "confirm", message, hint))
}
