//! The what-ifs on replacing those who decide: a recall, and the term of office.

use super::Side;
use super::what_ifs::Field;
use crate::edit::{join, quoted};
use crate::roles::{Step, committee, groups_of, is_team, usual_steps};
use folkmoot_analysis::power::Backstop;
use folkmoot_base::format::with_noun;
use folkmoot_engine::scenario::{Body, Scenario};
use folkmoot_runs::command_line::Edit;

/// The terms of office that a meeting is offered.
const TERM_DAYS: [u32; 5] = [90, 180, 365, 730, 1095];

const RECALL: &str = r#"{ share = "> 50%", every = "30 days" }"#;

/// Returns the step that decides on most money, if its body is neither drawn nor a team, and cannot
/// be recalled yet.
pub(super) fn recalled_step(Side { scenario, .. }: &Side) -> Option<Step<'_>> {
    let step @ (_, body) = committee(scenario)?;
    let can_be_elected = body.drawn.is_none()
        && body.eligibility.among.is_empty()
        && !groups_of(scenario, body).any(|group| is_team(scenario, group));
    let fits = body.elected.map_or(can_be_elected, |election| election.recall.is_none());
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

    let Backstop { side: name, groups, .. } = Backstop::if_needed(&[scenario])?;
    let n_seated = |body: &Body| {
        let own = groups_of(scenario, body).filter(|group| groups.contains(&group.name));
        own.map(|group| group.count).sum::<u32>()
    };
    let has_majority = |body: &Body| 2 * n_seated(body) > body.members(&scenario.groups);
    let bodies = scenario.bodies.iter().filter(|it| it.elected.is_none() && has_majority(it));
    let electors = bodies.max_by_key(|body| n_seated(body))?;
    (!has_majority(recalled)).then_some((name, electors))
}

/// Returns the edits that allow a recall. A body that is not elected gets an election for a whole
/// run. It also gets as many further candidates as it has seats, unless it has enough, because the
/// recalled may not stand again.
pub(super) fn recall(side: &Side, _: &[String]) -> Option<Vec<Edit>> {
    let scenario = &side.scenario;
    let (_, body) = recalled_step(side)?;
    let (_, electors) = recalling_side(side)?;
    let path = join("bodies", &body.name) + ".elected";
    let n_seats = body.seats(&scenario.groups);

    let mut edits = vec![if body.elected.is_some() {
        (path + ".recall", RECALL.to_owned())
    } else {
        let by = quoted(&electors.name);
        let term = quoted(&with_noun(scenario.clock.days(scenario.horizon).ceil(), "day"));
        (path, format!("{{ by = {by}, seats = {n_seats}, term = {term}, recall = {RECALL} }}"))
    }];
    if body.members(&scenario.groups) < 2 * n_seats && body.eligibility.among.is_empty() {
        edits.push(further_candidates(side, body, n_seats)?);
    }
    Some(edits)
}

/// Returns the edit that adds candidates like the body's first group; `None` if their name is
/// taken.
fn further_candidates(side: &Side, body: &Body, count: u32) -> Option<Edit> {
    let model = groups_of(&side.scenario, body).next()?;
    let archetype = side.resolved.at(&(join("people", &model.name) + ".archetype"))?;
    let [archetype, seat] = [archetype.plain(), &body.name].map(quoted);

    let path = join("people", "further_candidates");
    let group = format!("{{ archetype = {archetype}, count = {count}, seats = [{seat}] }}");
    side.resolved.at(&path).is_none().then_some((path, group))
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
