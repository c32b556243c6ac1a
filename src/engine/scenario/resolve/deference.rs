//! Finds the groups whose members lean towards the funders on whom the organisation depends.

use crate::scenario::{Body, BodyKind, Group, Kind, Pays, Source};
use folkmoot_base::rules::Asks;
use folkmoot_base::units::{BodyId, GroupId};

/// A group that gives less than this share of all pledges, such as trustees who give a token sum,
/// is not among the funders; assumed.
const LEAST_SHARE_OF_FUNDERS: f64 = 0.01;

/// Sets `defers` for each group that sits in a top-level cell, or that approves spending and gives
/// less than `LEAST_SHARE_OF_FUNDERS` of all pledges.
pub(super) fn mark_deferring_groups(
    groups: &mut [Group],
    bodies: &[Body],
    kinds: &[Kind],
    sources: &[Source],
) {
    let approvers: Vec<&Body> =
        spending_approvers(kinds, sources).filter_map(|id| bodies.get(id.idx())).collect();
    let pledges: Vec<f64> = groups.iter().map(Group::expected_pledges).collect();
    let all_pledges: f64 = pledges.iter().sum();

    for (at, group) in groups.iter_mut().enumerate() {
        let sits_in = |body: &Body| body.groups.contains(&GroupId::at(at));
        let leads = bodies.iter().any(|body| body.kind == BodyKind::TopLevelCell && sits_in(body));
        let depends_on_others = pledges[at] < LEAST_SHARE_OF_FUNDERS * all_pledges;
        group.defers = leads || depends_on_others && approvers.iter().any(|body| sits_in(body));
    }
}

/// Returns the body of each stage that votes, signs or consents on the route of an honest request
/// for money, with repeats. Optional and escalated stages count; a body that can only object does
/// not.
fn spending_approvers<'a>(
    kinds: &'a [Kind],
    sources: &'a [Source],
) -> impl Iterator<Item = BodyId> + 'a {
    let paying =
        sources.iter().filter(|source| source.pays != Pays::Nothing && !source.is_attack());
    paying.flat_map(|source| {
        let route = kinds.get(source.kind.idx()).into_iter().flat_map(|kind| &kind.route);
        let approving = route
            .filter(|stage| !matches!(stage.mechanism.asks(), Asks::Nothing | Asks::Objection));
        approving.filter_map(|stage| stage.decider.body(source.own_body))
    })
}
