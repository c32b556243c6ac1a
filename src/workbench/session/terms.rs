//! The what-ifs that set one term of the rules: a limit, the time to object, the notice or the
//! refund.

use super::Side;
use super::proposals::{limit_option, own_limit, step_path};
use super::what_ifs::Field;
use crate::edit::{amount_as_toml, join, quoted, read_amount};
use crate::roles::{Step, are_all_payers_members, funders, only_advises, usual_steps};
use folkmoot_base::format::with_noun;
use folkmoot_engine::scenario::{Body, number};
use folkmoot_runs::command_line::Edit;
use folkmoot_sweep::{NOTICE_DAYS, WINDOW_DAYS};
use serde_json::json;

/// Returns a single menu of `options`, whose default is the second option.
fn choice(label: &'static str, options: Vec<[String; 2]>) -> Vec<Field> {
    vec![Field { label, usual: options[1][0].clone(), options }]
}

fn multiples(side: &Side, label: &'static str, sum: f64) -> Vec<Field> {
    choice(
        label,
        [0.5, 2.0, 4.0].map(|times| limit_option(&side.scenario, (times * sum).round())).into(),
    )
}

/// Returns a menu of lengths in days: the `usual` ones, without the present length `now`.
pub(super) fn other_lengths(label: &'static str, now: f64, usual: &[u32]) -> Vec<Field> {
    let others = usual.iter().filter(|days| (f64::from(**days) - now).abs() > 0.5);
    choice(label, others.map(|days| [(); 2].map(|()| with_noun(days, "day"))).collect())
}

/// Returns the last vote among the `usual_steps` that has no cost limit and follows another step
/// without one. Advisory steps do not count. Returns `None` if there is no such vote, or if teams
/// have a limit, which the lever table varies instead.
pub(super) fn delegating_step(Side { scenario, .. }: &Side) -> Option<Step<'_>> {
    if own_limit(scenario).is_some() {
        return None;
    }

    let decides_all = |(stage, _): &Step| {
        !only_advises(scenario, stage)
            && stage.guard.cost_above.is_none()
            && stage.guard.cost_at_most.is_none()
    };
    usual_steps(scenario)
        .filter(decides_all)
        .skip(1)
        .filter(|(stage, _)| stage.mechanism.key() == "vote")
        .last()
}

pub(super) fn delegation_field(side: &Side) -> Vec<Field> {
    let typical = side
        .scenario
        .dearest_source()
        .map_or(0.0, |it| side.scenario.sources[it.idx()].cost.median());
    if typical > 0.0 {
        multiples(side, "Least request that it decides", typical)
    } else {
        Vec::new()
    }
}

pub(super) fn delegation(side: &Side, values: &[String]) -> Option<Vec<Edit>> {
    let path = step_path(&side.scenario, delegating_step(side)?)? + ".when.cost_above";
    Some(vec![(path, amount_as_toml(read_amount(values.first()?, "")?))])
}

/// Returns the first body whose spending limit under `[bodies]` is written as a number, with the
/// limit's path and its amount in major units. A body's limit per period is preferred to its limit
/// per request.
pub(super) fn body_limit_of(side: &Side) -> Option<(&Body, String, f64)> {
    for body in &side.scenario.bodies {
        for key in ["amount", "request"] {
            let path = format!("{}.limit.{key}", join("bodies", &body.name));
            if let Some(sum) = side.authored.at(&path).and_then(|it| number(it.plain())) {
                return Some((body, path, sum));
            }
        }
    }
    None
}

pub(super) fn body_limit_field(side: &Side) -> Vec<Field> {
    body_limit_of(side)
        .map(|(.., now)| multiples(side, "Limit of the body", now))
        .unwrap_or_default()
}

pub(super) fn body_limit(side: &Side, values: &[String]) -> Option<Vec<Edit>> {
    Some(vec![(body_limit_of(side)?.1, amount_as_toml(read_amount(values.first()?, "")?))])
}

pub(super) fn objecting_step(side: &Side) -> Option<Step<'_>> {
    usual_steps(&side.scenario).rfind(|(stage, _)| stage.mechanism.key() == "optimistic")
}

fn window_path(side: &Side) -> Option<String> {
    Some(step_path(&side.scenario, objecting_step(side)?)? + ".optimistic.window")
}

pub(super) fn window_field(side: &Side) -> Vec<Field> {
    let Some(now) = objecting_step(side).and_then(|(stage, _)| stage.mechanism.clock()) else {
        return Vec::new();
    };
    other_lengths(
        "Time to object",
        side.scenario.clock.days(now),
        &[&WINDOW_DAYS[..], &[30]].concat(),
    )
}

pub(super) fn window(side: &Side, values: &[String]) -> Option<Vec<Edit>> {
    Some(vec![(window_path(side)?, quoted(values.first()?))])
}

pub(super) fn has_funders(side: &Side) -> bool {
    has_pledges(side) || !are_all_payers_members(&side.scenario)
}

/// Returns whether any group other than a team has pledged money, and so could get a refund. Dues
/// are never refunded.
pub(super) fn has_pledges(side: &Side) -> bool {
    funders(&side.scenario).next().is_some()
}

const NOTICE_PATH: &str = "exit.notice.length";
const REFUND_PATH: &str = "exit.takes";

pub(super) fn notice_field(side: &Side) -> Vec<Field> {
    let now = side.scenario.clock.days(side.scenario.organisation.exit.notice.length);
    other_lengths("Length of the notice", now, &[&NOTICE_DAYS[..], &[730]].concat())
}

pub(super) fn notice(side: &Side, values: &[String]) -> Option<Vec<Edit>> {
    let mut edits = vec![(NOTICE_PATH.to_owned(), quoted(values.first()?))];
    // The table cannot be written without its refund.
    if side.authored.at(REFUND_PATH).is_none() {
        edits.push((
            REFUND_PATH.to_owned(),
            json!(side.scenario.organisation.exit.takes).to_string(),
        ));
    }
    Some(edits)
}

pub(super) fn refund_field(side: &Side) -> Vec<Field> {
    let now = json!(side.scenario.organisation.exit.takes);
    let all = [
        ["deposit", "all that it paid"],
        ["nothing", "nothing back"],
        ["own_uncommitted", "its unspent money"],
    ];
    let others = all.into_iter().filter(|[key, _]| now != *key);
    choice("Refund", others.map(|option| option.map(str::to_owned)).collect())
}

pub(super) fn refund(_: &Side, values: &[String]) -> Option<Vec<Edit>> {
    Some(vec![(REFUND_PATH.to_owned(), quoted(values.first()?))])
}
