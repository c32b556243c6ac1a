//! Finds sanctions, audits and motions that have no effect, or that can be evaded or abused.

use super::stage_context::StageContext;
use super::unused_stages::ways;
use super::{body_path, length};
use folkmoot_base::rules::route::{self};
use folkmoot_base::rules::{Asks, Defect, Flaw};
use folkmoot_base::units::{GroupId, Money, SourceId};
use folkmoot_engine::control::motion_against;
use folkmoot_engine::scenario::{
    Audit, CaseMotion, Dismissal, Sanctions, Scenario, Source, Timing, Trigger,
};
use folkmoot_engine::world::World;

/// The most members of a group who are likely to act, or to be charged, together: a team.
const MAX_TEAM_SIZE: u32 = 9;

/// Returns all that is wrong with sanctions, audits and the routes of motions.
pub(crate) fn defects(world: &World) -> Vec<Defect> {
    let scenario = world.scenario();
    let mut found =
        Vec::from_iter(scenario.organisation.audit.and_then(|audit| audit_defect(scenario, audit)));
    found.extend(
        (0..scenario.sources.len())
            .filter_map(|at| undecided_motion_defect(scenario, SourceId::at(at))),
    );
    found.extend(skipped_stage_defects(scenario));

    let Some(sanctions) = &scenario.organisation.sanctions else { return found };
    found.extend(idle_sanction_defects(scenario, sanctions));
    match sanctions.dismiss {
        Some(Dismissal::AtOnce) if sanctions.on.contains(&Trigger::Accusation) => {
            let message = "one accuser is enough to have the proposer of a stopped request dismissed, without a hearing";
            let hint = "write `on = [\"discovery\"]`, or let a body decide: `dismiss = { proposed = { body = ..., kind = ... } }`";
            found.push(Defect::new(Flaw::UnsafeSanction, "sanctions.on", message, hint));
        }
        Some(Dismissal::Proposed(source)) => {
            found.extend(short_suspension_defect(
                scenario,
                sanctions,
                &scenario.sources[source.idx()],
            ));
            found.extend(own_judges_defect(world, source, CaseMotion::Dismissal));
        }
        Some(Dismissal::AtOnce) | None => {}
    }

    found.extend(
        sanctions
            .suspension
            .proposed
            .and_then(|source| own_judges_defect(world, source, CaseMotion::Suspension)),
    );
    found.extend(late_appeal_defect(scenario, sanctions));
    found.extend(overtaken_suspension_defect(scenario, sanctions));

    found.extend(
        StageContext::staffed(scenario)
            .iter()
            .filter_map(|context| emptied_window_defect(context, sanctions)),
    );
    found.extend(
        StageContext::staffed(scenario)
            .iter()
            .filter_map(|context| vacant_seat_defect(context, sanctions)),
    );
    found
}

fn audit_defect(scenario: &Scenario, audit: Audit) -> Option<Defect> {
    let idle = |path: &str, message: &str, hint: &str| {
        Some(Defect::new(Flaw::IdleControl, path, message, hint))
    };

    if let Some((key, _)) = [("share", audit.share), ("finds", audit.finds)]
        .into_iter()
        .find(|(_, share)| share.num == 0)
    {
        return idle(
            &format!("audit.{key}"),
            "these audits can never find a theft",
            &format!("raise `{key}` above 0"),
        );
    }

    if audit.every.ticks(scenario.clock) >= scenario.horizon {
        let run = length(scenario, scenario.horizon.0.into());
        let message = format!(
            "no audit is ever held: the first is due after {}, and a run lasts {run}",
            audit.every
        );
        return idle("audit.every", &message, "shorten `every`, or lengthen the `horizon`");
    }

    let is_sanctioned = scenario.organisation.sanctions.as_ref().is_some_and(|sanctions| {
        recovers(sanctions) || sanctions.on.contains(&Trigger::Discovery) && takes_seats(sanctions)
    });
    let stops_payments = scenario.kinds.iter().any(|kind| {
        kind.admission.bars_thieves || kind.instalments.is_some_and(|terms| terms.count > 1)
    });
    if is_sanctioned || stops_payments || scenario.bodies.iter().any(|body| body.removal.is_some())
    {
        return None;
    }

    let message = "no rule acts on what an audit finds: a thief keeps the money and the seat, and may propose again";
    idle(
        "audit",
        message,
        "add `suspend`, `dismiss` or `recover` under `[sanctions]`, or pay in `instalments`",
    )
}

fn recovers(sanctions: &Sanctions) -> bool {
    sanctions.recover.is_some_and(|recovery| recovery.share.num > 0)
}

fn takes_seats(sanctions: &Sanctions) -> bool {
    sanctions.suspend.is_some() || sanctions.dismiss.is_some()
}

fn idle_sanction_defects(scenario: &Scenario, sanctions: &Sanctions) -> Vec<Defect> {
    let is_late = sanctions
        .recover
        .is_some_and(|recovery| recovery.takes.ticks(scenario.clock) >= scenario.horizon);
    let cases = [
        (
            !takes_seats(sanctions) && !recovers(sanctions),
            "sanctions",
            "these sanctions do nothing: nobody is suspended or dismissed, and no money is recovered",
            "add `suspend = \"60 days\"`, `dismiss` or `recover`",
        ),
        (
            sanctions.suspend.is_some() && sanctions.dismiss == Some(Dismissal::AtOnce),
            "sanctions.suspend",
            "nobody is ever suspended: the accused is dismissed at once",
            "remove `suspend`, or let a motion decide on the dismissal",
        ),
        (
            is_late && recovers(sanctions),
            "sanctions.recover.takes",
            "no money is ever recovered: recovery takes at least as long as a run",
            "shorten `takes`, or lengthen the `horizon`",
        ),
    ];

    let found = cases.into_iter().filter(|(holds, ..)| *holds);
    found
        .map(|(_, path, message, hint)| Defect::new(Flaw::IdleControl, path, message, hint))
        .collect()
}

/// Reports an immediate suspension that can end before the verdict on dismissal; a suspension by
/// motion is not checked. A suspension ends at the start of a tick and a verdict takes effect at
/// the end, so an equal length is too short.
fn short_suspension_defect(
    scenario: &Scenario,
    sanctions: &Sanctions,
    source: &Source,
) -> Option<Defect> {
    let suspend = sanctions.suspend.filter(|_| sanctions.suspension.proposed.is_none());
    let suspend = suspend?;
    let timing = scenario.timing(&scenario.kinds[source.kind.idx()], Money(0), &[source.body]);
    let verdict = timing
        .worst
        .ok()
        .or(timing.best)
        .filter(|verdict| *verdict >= suspend.ticks(scenario.clock))?;

    let [takes, enough] = [0, 1].map(|more| length(scenario, u64::from(verdict.0) + more));
    let message = format!(
        "a suspension of {suspend} can end before the verdict, which may take {takes}: the accused is then paid again"
    );
    let key = if sanctions.suspension == Default::default() { "suspend" } else { "for" };
    Some(Defect::new(
        Flaw::UnsafeSanction,
        "sanctions.suspend",
        message,
        format!("write `{key} = \"{enough}\"`, or more"),
    ))
}

fn motion_timing(scenario: &Scenario, source: SourceId) -> Timing {
    let source = &scenario.sources[source.idx()];
    scenario.timing(&scenario.kinds[source.kind.idx()], Money(0), &[source.body])
}

/// Reports a motion to reinstate that cannot pass before the suspension has run out.
fn late_appeal_defect(scenario: &Scenario, sanctions: &Sanctions) -> Option<Defect> {
    let suspend = sanctions.suspend?;
    let timing = motion_timing(scenario, sanctions.suspension.reinstate?);
    let takes = length(
        scenario,
        timing.best.filter(|best| *best >= suspend.ticks(scenario.clock))?.0.into(),
    );
    let message = format!(
        "nobody is ever reinstated early: the motion takes at least {takes}, and a suspension lasts {suspend}"
    );
    Some(Defect::new(
        Flaw::IdleControl,
        CaseMotion::Reinstatement.path(),
        message,
        "name a faster `kind`, or remove `reinstate`",
    ))
}

/// Reports a motion to suspend that takes the same route as the motion to dismiss, whose verdict
/// closes the case.
fn overtaken_suspension_defect(scenario: &Scenario, sanctions: &Sanctions) -> Option<Defect> {
    let Some(Dismissal::Proposed(dismissal)) = sanctions.dismiss else { return None };
    let [one, other] = [sanctions.suspension.proposed?, dismissal]
        .map(|source| scenario.sources[source.idx()].kind);
    let message = "a suspension has little effect: it takes the same route as the dismissal, and ends with that verdict";
    let hint = "name a faster `kind` for the suspension, or remove `proposed`";
    (one == other)
        .then(|| Defect::new(Flaw::IdleControl, CaseMotion::Suspension.path(), message, hint))
}

/// Returns whether members of a group propose payments, honestly or as insiders.
fn spends(scenario: &Scenario, group: GroupId) -> bool {
    let is_inside =
        scenario.organisation.adversary.as_ref().is_some_and(|adversary| match adversary.office {
            Some(office) => scenario.bodies[office.body.idx()].groups.contains(&group),
            None => adversary.insiders.0 == group,
        });
    let mut honest = scenario.paying_sources().filter(|source| source.per_day > 0.0);
    is_inside || honest.any(|source| scenario.bodies[source.body.idx()].groups.contains(&group))
}

/// Reports the first group of 2 to `MAX_TEAM_SIZE` members that proposes payments, and can block
/// the motion to dismiss or suspend one of its own members. Returns `None` in a scenario with only
/// one group.
fn own_judges_defect(world: &World, source: SourceId, aim: CaseMotion) -> Option<Defect> {
    let scenario = world.scenario();
    let shields = |at: &usize| {
        let group = &scenario.groups[*at];
        let can_stop = || {
            motion_against(world, source, group.first)
                .control
                .is_ok_and(|control| control.stop.groups.contains(at))
        };
        (2..=MAX_TEAM_SIZE).contains(&group.count)
            && spends(scenario, GroupId::at(*at))
            && can_stop()
    };

    // Where there is only one group, nobody else could judge.
    let name = &scenario.groups
        [(0..scenario.groups.len()).find(shields).filter(|_| scenario.groups.len() > 1)?]
    .name;

    let message = format!(
        "`{name}` judges its own members: the colleagues of an accused member can prevent the {}",
        aim.noun()
    );
    let hint =
        format!("name a `kind` whose route is decided by a body in which `{name}` cannot block");
    Some(Defect::new(Flaw::UnsafeSanction, format!("{}.kind", aim.path()), message, hint))
}

/// Reports a stage for payments that silence passes, if one small group holds all its seats and can
/// be suspended or dismissed. Nobody would then be left to object.
fn emptied_window_defect(context: &StageContext, sanctions: &Sanctions) -> Option<Defect> {
    let scenario = context.scenario;
    let body = context.body().filter(|_| context.is_veto() && takes_seats(sanctions))?;
    let [id] = body.groups[..] else { return None };
    let group = &scenario.groups[id.idx()];
    let proposes = |source: &Source| {
        source.per_day > 0.0 && scenario.bodies[source.body.idx()].groups.contains(&id)
    };
    let can_be_charged = spends(scenario, id)
        || sanctions.on.contains(&Trigger::Accusation) && scenario.sources.iter().any(proposes);
    let guards_money = scenario.paying_sources().any(|source| source.kind == context.kind());
    (can_be_charged && guards_money && body.seats(&scenario.groups) <= MAX_TEAM_SIZE).then(|| {
        let name = &group.name;
        let stage = &context.stage().name;
        let message = format!(
            "`{name}` holds every seat in `{stage}`: if its members are suspended or dismissed, every request passes it"
        );
        let hint = format!("give a group that proposes nothing seats in `{}`, or require approval instead of silence", body.name);
        Defect::new(Flaw::UnsafeSanction, context.rule_path("body"), message, hint)
    })
}

/// Reports a stage that needs the approval of one person who has no successor, and who spends money
/// and so can be dismissed. Skips routes that carry only motions.
fn vacant_seat_defect(context: &StageContext, sanctions: &Sanctions) -> Option<Defect> {
    let scenario = context.scenario;
    let body = context.body().filter(|_| sanctions.dismiss.is_some() && !context.is_veto())?;
    let is_irreplaceable =
        |group: &GroupId| scenario.groups[group.idx()].membership.replaced_after.is_none();
    let is_at_risk = body.members(&scenario.groups) == 1
        && body.groups.iter().any(|group| spends(scenario, *group) && is_irreplaceable(group));
    (is_at_risk && !context.is_for_motions()).then(|| {
        let name = &body.name;
        let stage = &context.stage().name;
        let message = format!("`{name}` has one member and no successor: after a dismissal, no request passes `{stage}`");
        let hint = format!("give the member's group `replaced_after = \"42 days\"`, or a deputy a seat in `{name}`");
        Defect::new(Flaw::UnsafeSanction, context.rule_path("body"), message, hint)
    })
}

/// Reports a motion that is accepted without anybody being asked.
fn undecided_motion_defect(scenario: &Scenario, id: SourceId) -> Option<Defect> {
    let source = Some(&scenario.sources[id.idx()]).filter(|source| source.is_motion)?;
    let kind = &scenario.kinds[source.kind.idx()];
    if route::if_all_pass(&kind.route, Money(0))
        .any(|it| it.stage.mechanism.asks() != Asks::Nothing)
    {
        return None;
    }

    let body = scenario.bodies.iter().find(|body| body.removal == Some(id));
    let path = match (body, scenario.change_moved_by(id)) {
        _ if source.is_notional => format!("decisions.{}.route", kind.name),
        (Some(body), _) => body_path(body, "removal.kind"),
        (None, Some(change)) => format!("changes.{}.proposed.kind", change.name),
        (None, None) => match scenario.body_confirmed_by(id) {
            Some(body) => body_path(body, "elected.confirmed.kind"),
            None => format!("{}.kind", scenario.case_motion_of(id)?.path()),
        },
    };

    let message = format!(
        "nobody decides on these motions: they cost nothing, and `{}` asks nobody at that cost",
        kind.name
    );
    let hint = "name a `kind` with a step that has no `cost_above`, or add such a kind for motions";
    Some(Defect::new(Flaw::GapOrOverlap, path, message, hint))
}

/// Reports stages that are never entered because they have a minimum cost, in a kind that carries
/// only motions, which cost nothing. Skips a route on which a motion enters no stage at all.
fn skipped_stage_defects(scenario: &Scenario) -> Vec<Defect> {
    let mut found = Vec::new();
    for (idx, kind) in scenario.kinds.iter().enumerate() {
        let sources: Vec<_> =
            scenario.sources.iter().filter(|source| source.kind.idx() == idx).collect();
        let ways = ways(&kind.route, Money(0));
        if sources.is_empty()
            || sources.iter().any(|source| !source.is_motion)
            || ways.iter().all(Option::is_none)
        {
            continue;
        }

        for (at, stage) in kind
            .route
            .iter()
            .enumerate()
            .filter(|(at, it)| ways[*at].is_none() && it.guard.cost_above.is_some())
        {
            let message = format!(
                "step `{}` is never entered: only motions take this route, and they cost nothing",
                stage.name
            );
            let path = format!("decisions.{}.route.{at}.when", kind.name);
            found.push(Defect::new(
                Flaw::UnreachableStage,
                path,
                message,
                "remove `when`, or the step",
            ));
        }
    }
    found
}
