//! Remedies against amending, packing and temporary powers, and the test that no change of the
//! scenario undoes a remedy.

use crate::amendments::amendment::{Amendment, is_held_by};
use crate::stress::Plan;
use folkmoot_base::units::GroupId;
use folkmoot_engine::scenario::{BodyKind, NONE, Scenario};
use folkmoot_scenario_file::attack::Move;

/// Waiting times before a newcomer may vote, in days.
const WAITING_DAYS: [u32; 2] = [60, 180];

/// Drafts a waiting time where these plans join, a stricter rule where they amend, and the removal
/// of each temporary change.
pub(crate) fn safeguards<'p>(
    scenario: &Scenario,
    plans: impl Iterator<Item = &'p Plan>,
) -> Vec<Amendment> {
    let mut drafts = Vec::new();
    for (plan, step) in plans.flat_map(|plan| plan.plan.iter().map(move |step| (plan, step))) {
        match step {
            Move::Join(join) => drafts.extend(waiting_times(scenario, &join.group)),
            Move::Amend(amend) => {
                drafts.extend(stricter_amendment_rules(scenario, &amend.kind, plan))
            }
            _ => {}
        }
    }

    for change in scenario
        .changes
        .iter()
        .filter(|change| change.lasts.is_some() && !change.edits.is_empty() && !change.never)
    {
        let words =
            format!("the temporary change \"{}\" is abolished", scenario.called(&change.name));
        drafts.push(Amendment::new(words, format!("changes.{}", change.name), NONE));
    }
    drafts
}

/// Returns whether a change of the scenario edits something that a remedy edits.
pub(crate) fn is_overwritten(scenario: &Scenario, remedy: &Amendment) -> bool {
    let changes = scenario.changes.iter().filter(|change| !change.never && !change.is_attack);
    let theirs: Vec<Vec<&str>> = changes
        .flat_map(|change| &change.edits)
        .map(|(path, _)| path_parts(scenario, path))
        .collect();
    remedy.edits.iter().map(|(path, _)| path_parts(scenario, path)).any(|own| {
        // Two stages can be appended to one route.
        theirs
            .iter()
            .any(|other| own.iter().zip(other).all(|(own, other)| own == other && *own != "+"))
    })
}

/// Splits a path, and names a stage that it gives by number.
fn path_parts<'s>(scenario: &'s Scenario, path: &'s str) -> Vec<&'s str> {
    let mut parts: Vec<&str> = path.split('.').map(|part| part.trim_matches('"')).collect();
    if let ["decisions", kind, "route", stage, ..] = &mut parts[..] {
        let route = scenario.kinds.iter().find(|own| own.name == *kind).map(|kind| &kind.route);
        *stage = route
            .zip(stage.parse::<usize>().ok())
            .and_then(|(route, at)| route.get(at))
            .map_or(*stage, |own| &own.name);
    }
    parts
}

fn waiting_times(scenario: &Scenario, group: &str) -> Vec<Amendment> {
    let is_open = |id: &GroupId| scenario.groups[id.idx()].name == group;

    let mut drafts = Vec::new();
    for body in scenario.bodies.iter().filter(|body| {
        body.kind != BodyKind::Cell && body.groups_in_any_version.iter().any(is_open)
    }) {
        // A wait that outlasts the run would only hide the attack.
        let [now, horizon] =
            [body.votes_after, scenario.horizon].map(|ticks| scenario.clock.days(ticks));
        for days in WAITING_DAYS
            .into_iter()
            .filter(|days| now < f64::from(*days) && f64::from(*days) < horizon)
        {
            let words = format!(
                "newcomers wait {days} days for a seat in the {}",
                scenario.called(&body.name)
            );
            drafts.push(Amendment::new(
                words,
                format!("bodies.{}.votes_after", body.name),
                format!("\"{days} days\""),
            ));
        }
    }
    drafts
}

fn stricter_amendment_rules(scenario: &Scenario, kind: &str, plan: &Plan) -> Vec<Amendment> {
    let mut drafts = Vec::new();
    for body in scenario
        .bodies
        .iter()
        .filter(|body| body.kind != BodyKind::Cell && !is_held_by(scenario, body, &plan.insiders))
    {
        for (words, share) in [("two thirds", "2/3"), ("nine tenths", "9/10")] {
            let words = format!(
                "{} decisions also need {words} of the whole {}",
                scenario.called(kind),
                scenario.called(&body.name)
            );
            let vote = format!(
                "body = \"{}\", period = \"21 days\", majority = {{ at_least_of_all = \"{share}\" }}",
                body.name
            );
            let stage = format!("{{ name = \"ratification\", vote = {{ {vote} }} }}");
            drafts.push(Amendment::new(words, format!("decisions.{kind}.route.+"), stage));
        }
    }
    drafts
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::amendments::candidate_changes::of_procedure;

    fn drafted_paths(file: &str, edits: &[(String, String)]) -> Vec<String> {
        let (scenario, _) =
            Scenario::load_with(format!("../../scenarios/parts/{file}.toml"), edits).unwrap();
        let plan = Plan::of(&scenario.resolved);
        let drafts = [of_procedure(&scenario), safeguards(&scenario, [&plan].into_iter())].concat();
        drafts
            .into_iter()
            .filter(|draft| !is_overwritten(&scenario, draft))
            .flat_map(|draft| draft.edits)
            .map(|(path, value)| format!("{path}={value}"))
            .collect()
    }

    #[test]
    fn each_move_is_answered_and_no_edit_is_drafted_that_a_change_overwrites() {
        let has = |paths: &[String], part: &str| paths.iter().any(|path| path.contains(part));
        let amended = drafted_paths("amend_then_steal", &[]);
        let packed = drafted_paths("packed_assembly", &[]);
        assert_eq!([&amended, &packed].map(|paths| has(paths, "ratification")), [true, false]);
        assert_eq!([&amended, &packed].map(|paths| has(paths, "votes_after")), [false, true]);
        let unchanged = drafted_paths(
            "amend_then_steal",
            &[("changes.fewer_meetings".to_owned(), NONE.to_owned())],
        );
        assert_eq!(
            [&amended, &unchanged].map(|paths| has(paths, "bodies.board.meets.every")),
            [false, true]
        );
    }
}
