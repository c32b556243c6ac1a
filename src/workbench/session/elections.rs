//! The what-ifs on replacing those who decide: a recall, and the term of office.

use super::Side;
use super::what_ifs::Field;
use crate::edit::{join, quoted};
use crate::roles::{Step, committee, groups_of, is_team, usual_steps};
use folkmoot_analysis::power::Backstop;
use folkmoot_engine::scenario::{Body, Scenario};
use folkmoot_runs::command_line::Edit;

/// The terms of office that a meeting is offered.
const TERM_DAYS: [u32; 5] = [90, 180, 365, 730, 1095];

const RECALL: &str = r#"{ share = "> 50%", every = "30 days" }"#;

/// The kind of decision by which an unelected body is recalled, and the time to vote on it.
const REMOVAL: &str = "recall";
const REMOVAL_PERIOD: &str = "14 days";

/// Returns the step that decides on most money, if its body is neither drawn nor a team, and cannot
/// be recalled yet.
pub(super) fn recalled_step(Side { scenario, .. }: &Side) -> Option<Step<'_>> {
    let step @ (_, body) = committee(scenario)?;
    let mut removed = scenario.kinds.iter().flat_map(|kind| &kind.rights.removes);
    let can_get_a_removal = body.drawn.is_none()
        && body.eligibility.among.is_empty()
        && !groups_of(scenario, body).any(|group| is_team(scenario, group))
        && !removed.any(|id| scenario.bodies[id.idx()].name == body.name)
        && scenario.kinds.iter().all(|kind| kind.name != REMOVAL);
    let fits = body.elected.map_or(can_get_a_removal, |election| election.recall.is_none());
    fits.then_some(step)
}

/// Returns those who would recall that body, with their article, and the body in which they vote:
/// its electors, or else the side of the backstop, if that has a body of its own.
pub(crate) fn recalling_side(side: &Side) -> Option<(String, &Body)> {
    let scenario = &side.scenario;
    let (_, recalled) = recalled_step(side)?;
    if let Some(election) = recalled.elected {
        let electors = &scenario.bodies[election.by.idx()];
        return Some((format!("the {}", scenario.called(&electors.name)), electors));
    }

    let Backstop { side: name, groups, .. } = Backstop::needed(&[scenario]).next()?;
    let n_seated = |body: &Body| {
        let own = groups_of(scenario, body).filter(|group| groups.contains(&group.name));
        own.map(|group| group.count).sum::<u32>()
    };
    let has_majority = |body: &Body| 2 * n_seated(body) > body.members(&scenario.groups);
    let bodies = scenario.bodies.iter().filter(|it| it.elected.is_none() && has_majority(it));
    let electors = bodies.max_by_key(|body| n_seated(body))?;
    (!has_majority(recalled)).then_some((name, electors))
}

/// Returns the edit that allows a recall. For a body that is not elected, that is a vote which can
/// remove its members without cause.
pub(super) fn recall(side: &Side, _: &[String]) -> Option<Vec<Edit>> {
    let (_, body) = recalled_step(side)?;
    let (_, electors) = recalling_side(side)?;
    if body.elected.is_some() {
        return Some(vec![(join("bodies", &body.name) + ".elected.recall", RECALL.to_owned())]);
    }

    let [removed, voters] = [&body.name, &electors.name].map(|name| quoted(name));
    let vote = format!("{{ vote = {{ body = {voters}, period = \"{REMOVAL_PERIOD}\" }} }}");
    let kind = format!("{{ removes = [{removed}], brought_by = [{voters}], route = [{vote}] }}");
    Some(vec![(join("decisions", REMOVAL), kind)])
}

/// Returns the step of the elected body that decides on most money, or else of the first elected
/// body on the way.
pub(super) fn elected_step(Side { scenario, .. }: &Side) -> Option<Step<'_>> {
    let mut steps = committee(scenario).into_iter().chain(usual_steps(scenario));
    steps.find(|(_, body)| body.elected.is_some())
}

/// Returns the term of a body in days; `None` if it is not elected.
pub(super) fn term_days(scenario: &Scenario, body: &Body) -> Option<f64> {
    Some(scenario.clock.days(body.elected?.term))
}

pub(super) fn term_field(side: &Side) -> Vec<Field> {
    let Some(now) = elected_step(side).and_then(|(_, body)| term_days(&side.scenario, body)) else {
        return Vec::new();
    };
    super::terms::other_lengths("Term of office", now, &TERM_DAYS)
}

pub(super) fn term(side: &Side, values: &[String]) -> Option<Vec<Edit>> {
    let (_, body) = elected_step(side)?;
    Some(vec![(join("bodies", &body.name) + ".elected.term", quoted(values.first()?))])
}
