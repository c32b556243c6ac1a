//! Corrects who sits in a body, how it decides, and when. Each is a fact, so a correction changes
//! both the baseline and the draft.
//!
//! The page never sends `set_rule` or `move_step`. They stay because they are released operations.

use super::parts::{correct, correct_control, existing};
use crate::edit::{Tree, apply, join, quoted, rewrite, route_path};
use crate::rejection::Rejection;
use crate::roles::{is_own_limit, is_team, main_kind, only_advises, step_of};
use crate::session::what_ifs::{objection_rule, replace_rule, vote_rule};
use crate::session::{Session, Side};
use folkmoot_base::rules::Stage;

use folkmoot_model::scenario::Scenario;
use serde::{Deserialize, Serialize};

/// The ways of deciding that the map offers.
#[derive(Clone, Copy, PartialEq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum BodyRule {
    Majority,
    AllAgree,
    CanObject,
    Advises,
}

impl BodyRule {
    pub(super) const LABELLED: [(BodyRule, &str); 4] = [
        (BodyRule::Majority, "By a vote"),
        (BodyRule::AllAgree, "All must agree"),
        (BodyRule::CanObject, "It can object"),
        (BodyRule::Advises, "It only advises"),
    ];

    /// Classifies a stage's way of deciding. Returns `None` if the map does not offer it.
    pub(crate) fn of(scenario: &Scenario, stage: &Stage) -> Option<BodyRule> {
        match stage.mechanism.key() {
            _ if only_advises(scenario, stage) => Some(BodyRule::Advises),
            "vote" => Some(BodyRule::Majority),
            "consent" => Some(BodyRule::AllAgree),
            "optimistic" => Some(BodyRule::CanObject),
            _ => None,
        }
    }
}

pub(super) fn set_rule(session: &mut Session, path: &str, rule: BodyRule) -> Result<(), Rejection> {
    let [_, key] = existing(session, path)?;

    let edits = |side: &Side| {
        let step @ (stage, body) = step_of(&side.scenario, key)?;
        let written = match rule {
            _ if BodyRule::of(&side.scenario, stage) == Some(rule) => return None,
            BodyRule::Majority => vote_rule(body),
            BodyRule::AllAgree => format!("consent = {{ body = {} }}", quoted(key)),
            BodyRule::CanObject => objection_rule(&side.scenario, body),
            BodyRule::Advises => {
                let mut rule =
                    vote_rule(body) + r#", on_block = "continue", on_lapse = "continue""#;
                if let Some(meets) = &body.meets {
                    let time = super::guesses::time_to_advise(
                        2.0 * meets.mean_wait_days(side.scenario.clock),
                    );
                    rule += &format!(", lapses_after = \"{time}\"");
                }
                rule
            }
        };
        replace_rule(side, step, &written)
    };

    correct_control(
        session,
        Some(format!("rule {path}")),
        "It cannot decide in this way.",
        &|side| apply("", &side.text, &edits(side).unwrap_or_default()),
    )
}

pub(super) fn seat(
    session: &mut Session,
    path: &str,
    group: &str,
    sits: bool,
) -> Result<(), Rejection> {
    let [_, body] = existing(session, path)?;
    let scenario = &session.valid_pair()?.sides[1].scenario;
    let found = scenario.groups.iter().find(|it| it.name == group);
    let found = found.ok_or_else(|| Rejection::invalid(format!("There is no group `{group}`.")))?;
    let table = join(if is_team(scenario, found) { "cells" } else { "people" }, group);

    let edit = |side: &Side| {
        side.authored.at(path)?;
        let seats =
            side.authored.at(&table)?.child("seats").and_then(Tree::elements).unwrap_or_default();
        let others = seats.iter().filter(|it| it.plain() != body).map(Tree::inline);
        let seats: Vec<_> = others.chain(sits.then(|| quoted(body))).collect();
        Some((format!("{table}.seats"), format!("[{}]", seats.join(", "))))
    };

    correct_control(
        session,
        Some(format!("seat {path} {group}")),
        "The seats cannot change in this way.",
        &|side| apply("", &side.text, edit(side).as_slice()),
    )
}

/// Returns the index of a body's step in the main route, and the index of the previous
/// (`is_earlier`) or next step that the map shows. Returns `None` if either step is missing.
pub(super) fn places_to_swap(
    scenario: &Scenario,
    body: &str,
    is_earlier: bool,
) -> Option<[usize; 2]> {
    let route = &main_kind(scenario)?.route;
    let (stage, _) = step_of(scenario, body)?;
    let at = route.iter().position(|it| it.name == stage.name)?;
    let mut shown = (0..route.len()).filter(|other| !is_own_limit(&route[*other]));
    let other = if is_earlier { shown.rfind(|it| *it < at) } else { shown.find(|it| *it > at) };
    Some([at, other?])
}

pub(super) fn move_step(
    session: &mut Session,
    path: &str,
    is_earlier: bool,
) -> Result<(), Rejection> {
    let [_, key] = existing(session, path)?;
    let moved = |side: &Side| {
        let [from, to] = places_to_swap(&side.scenario, key, is_earlier)?;
        let mut tree = side.authored.clone();
        let path = route_path(&main_kind(&side.scenario)?.name);
        let mut route = tree.at(&path)?.elements()?.to_vec();
        route.swap(from, to);
        tree.put(&path, Some(Tree::List(route)));
        Some(tree)
    };
    if moved(&session.valid_pair()?.sides[1]).is_none() {
        return Err(Rejection::invalid("There is no step to change places with."));
    }
    correct(session, "It cannot be moved.", &|side| {
        moved(side).map_or_else(|| Ok(side.text.clone()), |tree| rewrite("", &side.text, tree))
    })
}
