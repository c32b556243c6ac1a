//! Finds departures that ignore what `[exit]` says about when a member may leave.

use super::length;
use crate::leaving::{Grace, has_refund};
use folkmoot_base::format::list;
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::rules::{Defect, Flaw, Mechanism, Stage};
use folkmoot_base::units::{ChangeId, Tick, Ticks};
use folkmoot_engine::control::bands;
use folkmoot_engine::scenario::{Change, ChangeSet, Document, Effect, Group, Movement, Scenario};

/// The time of a member's departure, from the start of the run: exactly then (`On`), or then at the
/// earliest (`From`).
#[derive(Clone, Copy)]
enum When {
    On(Ticks),
    From(Ticks),
}

/// Warns where a change's `leaves` without notice, a funder's `turnover` or a dismissal overrides
/// the terms of exit, and where a notice outlasts a grace period. The `leaves` of a team that funds
/// nothing is exempt.
pub(crate) fn defects(scenario: &Scenario) -> Vec<Defect> {
    let starts = scenario.earliest_starts();
    let mut found: Vec<_> = scenario
        .groups
        .iter()
        .filter_map(|group| turnover_defect(scenario, group, &starts))
        .collect();

    for id in scenario.live_changes() {
        let Some(start) = starts[id.idx()].filter(|start| *start < scenario.horizon) else {
            continue;
        };
        let change = &scenario.changes[id.idx()];
        let is_dated = scenario
            .with_prerequisites(id)
            .iter()
            .all(|other| has_fixed_date(&scenario.changes[other.idx()]));
        let when = if is_dated { When::On(start) } else { When::From(start) };

        for (at, effect) in change.effects.iter().enumerate() {
            let Effect::Leaves(Movement { group, notice: false, .. }) = *effect else { continue };
            // Closing a team is no resignation.
            if scenario.cells.iter().any(|cell| cell.group == group)
                && !scenario.groups[group.idx()].is_funder()
            {
                continue;
            }

            let Some(terms) = overridden_terms(scenario, &starts, when, Some(id)) else { continue };
            let message = format!(
                "`{}` leaves at once, which overrides {terms}",
                scenario.groups[group.idx()].name
            );
            let hint = "unless that is intended, add `notice = true`: members then give notice as soon as the terms allow";
            found.push(Defect::new(
                Flaw::BypassedRule,
                format!("changes.{}.does.{at}.leaves", change.name),
                message,
                hint,
            ));
        }
    }

    found.extend(dismissal_defect(scenario));
    found.extend(grace_period_defect(scenario));
    found
}

/// Returns a warning if an outvoted funder cannot leave within any grace period on payments.
/// Applies only to an exit with a refund, and with `bound_by_yes`, which shows that a timelock is
/// meant as a grace period.
fn grace_period_defect(scenario: &Scenario) -> Option<Defect> {
    let exit = &scenario.organisation.exit;
    if !exit.bound_by_yes || !has_refund(scenario) || exit.fork.is_some() {
        return None;
    }

    let is_timelock = |stage: &Stage| matches!(stage.mechanism, Mechanism::Timelock(_));
    let mut graces = Vec::new();
    for kind in scenario.kinds.iter().filter(|it| it.pays_out && it.route.iter().any(is_timelock)) {
        let costs = bands(&kind.route).into_iter().map(|band| band.cost());
        graces.extend(costs.filter_map(|cost| Grace::of(&kind.route, cost)));
    }
    let longest = graces.iter().map(|grace| grace.stated).max()?;
    if longest == Ticks(0) || graces.iter().any(|grace| grace.escape(scenario).is_some()) {
        return None;
    }

    let [notice, grace] = [exit.notice.length, longest].map(|it| length(scenario, it.0.into()));
    let message = format!(
        "the notice of {notice} ends too late for the grace period of {grace}: an outvoted member cannot leave before the payment"
    );
    let hint =
        "shorten the notice, as in `notice = { length = \"0 days\" }`, or lengthen the timelock";
    Some(Defect::new(Flaw::IdleControl, "exit.bound_by_yes", message, hint))
}

/// Returns a warning if a tranche can fall due during a stated notice, and the file does not say
/// whether it is then owed.
pub(super) fn unbound_tranches_defect(scenario: &Scenario, document: &Document) -> Option<Defect> {
    let notice = scenario.organisation.exit.notice.length;
    if notice.0 == 0
        || !document.says("exit.notice.length")
        || document.says("exit.tranches_stay_due")
    {
        return None;
    }

    let pays_later = |group: &&Group| {
        group.is_funder()
            && group.tranches.is_some_and(|tranches| {
                tranches.count > 1 && tranches.every.ticks(scenario.clock) < scenario.horizon
            })
    };
    let group = scenario.groups.iter().find(pays_later)?;

    let message = format!(
        "the notice of {} secures no tranche: a funder in `{}` stops paying on the day of its notice",
        length(scenario, notice.0.into()),
        group.name
    );
    let hint = "add `tranches_stay_due = true` to `[exit]` if a funder must pay until it has left, or `false` if it need not";
    Some(Defect::new(Flaw::BypassedRule, "exit.notice.length", message, hint))
}

fn has_fixed_date(change: &Change) -> bool {
    change.when.is_empty()
        && change.chance.is_none()
        && change.proposed.is_none()
        && change.again_after.is_none()
}

fn turnover_defect(scenario: &Scenario, group: &Group, starts: &[Option<Ticks>]) -> Option<Defect> {
    group.membership.turnover.filter(|rate| rate.count > 0.0 && group.is_funder())?;
    let terms = overridden_terms(scenario, starts, When::From(Ticks(1)), None)?;
    let is_cell = scenario.cells.iter().any(|cell| cell.name == group.name);
    let path = format!(
        "{}.turnover",
        if is_cell { format!("cells.{}", group.name) } else { format!("people.{}", group.name) }
    );
    let message = format!(
        "a funder in `{}` leaves by `turnover` at once, which overrides {terms}",
        group.name
    );
    let hint = format!(
        "unless that is intended, replace it with a change that has a `chance`, `again_after` and \
         `does = [{{ leaves = {{ group = \"{}\", count = 1, notice = true }} }}]`",
        group.name
    );
    Some(Defect::new(Flaw::BypassedRule, path, message, hint))
}

/// Reports a dismissal that pays out a funder during its lock-up. A dismissal is meant to be
/// immediate, but not to free that money.
fn dismissal_defect(scenario: &Scenario) -> Option<Defect> {
    let exit = &scenario.organisation.exit;
    let sanctions =
        scenario.organisation.sanctions.as_ref().filter(|sanctions| sanctions.dismiss.is_some())?;
    let can_be_accused = |(at, group): (usize, &Group)| {
        let proposes = scenario.paying_sources().any(|source| {
            scenario.bodies[source.body.idx()].groups.iter().any(|id| id.idx() == at)
        });
        group.is_funder() && (proposes || sanctions.complaints.is_some())
    };
    let is_paid_early = exit.lock_up.0 > 0
        && exit.takes != Takes::Nothing
        && scenario.groups.iter().enumerate().any(can_be_accused);
    let message = "a dismissed funder is paid out at once, which overrides `exit.lock_up`";
    let hint =
        "unless that is intended, replace `dismiss` with `suspend`, or with a body's `removal`";
    is_paid_early.then(|| Defect::new(Flaw::BypassedRule, "sanctions.dismiss", message, hint))
}

/// Lists, as text for a warning, the `[exit]` terms that an immediate departure ignores in any
/// version of the rules that can be in force then; `None` if there are none.
///
/// * `cause`: the change that sends members away. Its own edits are in force, and the lasting ones
///   of its prerequisites.
fn overridden_terms(
    scenario: &Scenario,
    starts: &[Option<Ticks>],
    when: When,
    cause: Option<ChangeId>,
) -> Option<String> {
    let begun = cause.map_or_else(ChangeSet::default, |id| scenario.with_prerequisites(id));
    let is_possible = |in_force: ChangeSet| {
        scenario
            .changes
            .iter()
            .zip(starts)
            .enumerate()
            .filter(|(_, (change, _))| !change.edits.is_empty())
            .all(|(at, (change, start))| {
                let id = ChangeId::at(at);
                let can_have_begun =
                    start.is_some_and(|start| !matches!(when, When::On(day) if day < start));
                let is_certain = cause == Some(id) || begun.contains(id) && change.lasts.is_none();
                if in_force.contains(id) { can_have_begun } else { !is_certain }
            })
    };

    let versions = scenario
        .all_versions()
        .filter(|(_, in_force, rules)| rules.has_exit_terms() && is_possible(*in_force));
    let mut terms: Vec<String> = Vec::new();
    for exit in versions.map(|(.., rules)| &rules.organisation.exit) {
        let (When::On(first) | When::From(first)) = when;
        let is_in_window = matches!(when, When::On(day) if exit.takes_notice(Tick(day.0)));
        let time = |ticks: Ticks| length(scenario, ticks.0.into());
        let ignored = [
            (first < exit.lock_up).then(|| format!("`exit.lock_up` ({})", time(exit.lock_up))),
            (exit.notice.length.0 > 0 && exit.fork.is_none())
                .then(|| format!("`exit.notice` ({})", time(exit.notice.length))),
            (exit.window.is_some() && !is_in_window).then(|| "`exit.window`".to_owned()),
            exit.bound_by_yes.then(|| "`exit.bound_by_yes`".to_owned()),
            exit.fork.map(|_| "`exit.fork`".to_owned()),
        ];
        for term in ignored.into_iter().flatten() {
            terms.extend((!terms.contains(&term)).then_some(term));
        }
    }

    (!terms.is_empty()).then(|| list(&terms))
}
