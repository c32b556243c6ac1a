//! Finds recusals, casting votes and elections that cannot do what they appear to.

use super::body_path;
use super::stage_context::StageContext;
use folkmoot_base::rules::{Defect, Flaw};
use folkmoot_base::units::{GroupId, SourceId, StageId};
use folkmoot_engine::scenario::{Body, Scenario};

/// Reports recusals that never apply, casting votes in bodies of one or two seats, and elections
/// without candidates.
pub(crate) fn defects(scenario: &Scenario) -> Vec<Defect> {
    let contexts = StageContext::all(scenario);
    let mut found: Vec<_> = contexts.iter().filter_map(idle_recusal_defect).collect();
    found.extend(contexts.iter().filter_map(casting_vote_defect));
    found.extend(scenario.bodies.iter().filter_map(no_candidates_defect));
    found
}

/// Returns whether anybody can have to stand aside in a stage of a source's proposals. Motions do
/// not count, because the accused stands aside in any case.
fn can_recuse(scenario: &Scenario, source: SourceId, id: StageId) -> bool {
    let context = StageContext { scenario, source, id };
    let stream = &scenario.sources[source.idx()];
    let proposers = &scenario.bodies[stream.body.idx()].groups;
    // Whoever may ask counts, although no stream may come from them: a recusal guards against the
    // request that is not expected.
    let brought_by = &scenario.kinds[stream.kind.idx()].admission.brought_by;
    let may_ask = |group: &GroupId| {
        brought_by.is_empty()
            || brought_by.iter().any(|id| scenario.bodies[id.idx()].groups.contains(group))
    };
    let mut seated = context.body().into_iter().flat_map(|body| &body.groups);
    !stream.is_motion
        && seated.any(|group| {
            may_ask(group)
                || proposers.contains(group)
                || scenario.is_group_recused(context.stage(), *group, source)
        })
}

fn idle_recusal_defect(context: &StageContext) -> Option<Defect> {
    let scenario = context.scenario;
    let stage = Some(context.stage())
        .filter(|stage| stage.recuses_proposer && stage.recused_groups.is_empty())?;
    let mut sources =
        (0..scenario.sources.len()).filter(|at| scenario.sources[*at].kind == context.kind());
    if sources.clone().any(|at| can_recuse(scenario, SourceId::at(at), context.id)) {
        return None;
    }

    let kind = &scenario.kinds[context.kind().idx()].name;
    let (why, hint) = match context.body() {
        None => (format!("nobody is asked in `{}`", stage.name), "remove `recuse`"),
        Some(_) if sources.all(|at| scenario.sources[at].is_motion) => {
            let amends = scenario.moves_amendments(context.source);
            let why = if amends {
                "nobody stands aside from a change of the rules"
            } else {
                "the accused never has a say in those"
            };
            (format!("only motions take this route, and {why}"), "remove `recuse`")
        }
        Some(body) if stage.recuses_beneficiaries => (
            format!("nobody in `{}` may propose `{kind}` or benefits from it", body.name),
            "give the group that benefits an `own_benefit` above 0 and `benefits_from = \"everything\"`, or remove `recuse`",
        ),
        Some(body) => (
            format!("nobody in `{}` may propose `{kind}`", body.name),
            "add this body to `brought_by` if its members may ask, give the proposers `seats` in it if they sit in it, or remove `recuse`",
        ),
    };

    Some(Defect::new(
        Flaw::IdleControl,
        context.path("recuse"),
        format!("`recuse` can never apply: {why}"),
        hint,
    ))
}

fn casting_vote_defect(context: &StageContext) -> Option<Defect> {
    let body = context.stage().chair.and(context.body())?;
    let (flaw, message) = match body.seats(&context.scenario.groups) {
        1 => (
            Flaw::IdleControl,
            format!(
                "`{}` has one seat, so there is never a tie for a casting vote to decide",
                body.name
            ),
        ),
        2 => (
            Flaw::DecisiveSeat,
            format!(
                "`{}` has two seats, so with a casting vote the chair decides alone",
                body.name
            ),
        ),
        _ => return None,
    };

    Some(Defect::new(
        flaw,
        context.rule_path("casting_vote"),
        message,
        "remove `casting_vote`, or give the body more seats",
    ))
}

fn no_candidates_defect(body: &Body) -> Option<Defect> {
    let has_none = !body.ex_officio.is_empty()
        && body.groups.iter().all(|group| body.ex_officio.contains(group));
    let message = format!(
        "nobody can stand for election: every member of `{}` holds a seat ex officio",
        body.name
    );
    let hint = format!(
        "give the candidates `seats = [\"{}\"]`, or remove their group from `ex_officio`",
        body.name
    );
    has_none.then(|| Defect::new(Flaw::IdleControl, body_path(body, "ex_officio"), message, hint))
}
