//! Divides the groups into the sides of a dispute.

use super::VotingPower;
use super::largest_funder::LargestFunder;
use folkmoot_base::format::distinct;
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::rules::route::{self, Decider, Judge};
use folkmoot_base::rules::{Asks, Stage};
use folkmoot_base::units::{BodyId, GroupId};
use folkmoot_model::control::bands;
use folkmoot_model::control::by_body::money_by_group;
use folkmoot_model::scenario::{Group, Pays, Scenario, Source};
use serde::Serialize;

/// Funders with more of the voting power than this have nobody to dispute with.
const MAX_CONTESTED_POWER: f64 = 0.99;

/// The part that a side plays in a dispute. Reports name the sides in the order of the variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SideRole {
    /// All who have a deciding seat and pay nothing, without the cells.
    Staff,
    /// All who pay a pledge or dues.
    Funders,
    /// Those whose only deciding seat is in a body that may object.
    Objectors,
    /// The single member who pays most.
    Lead,
}

/// Groups that act as one in a dispute.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Side {
    pub role: SideRole,
    /// The display name of the side, without an article.
    pub name: String,
    /// The side's groups, by their names in the scenario file.
    pub groups: Vec<String>,
    pub members: u32,
    /// Whether the side is staged as refusing requests. The funders of a club only leave.
    #[serde(skip)]
    pub(crate) refuses: bool,
}

/// A body on the route of any spending.
struct DecidingBody {
    id: BodyId,
    may_object: bool,
}

impl SideRole {
    pub(crate) fn key(self) -> &'static str {
        match self {
            SideRole::Staff => "staff",
            SideRole::Funders => "funders",
            SideRole::Objectors => "objectors",
            SideRole::Lead => "lead",
        }
    }
}

impl Side {
    /// Returns the sides that a report shows. A group is on a side if it is under any rule set.
    pub(super) fn all_of(sets: &[&Scenario], power: &VotingPower) -> Vec<Side> {
        let funders = Side::new(sets, SideRole::Funders);
        let lead = Side::new(sets, SideRole::Lead);
        let staff = Side::new(sets, SideRole::Staff);

        let is_contested = |(at, set): (usize, &&Scenario)| {
            let is_club = lead.groups.is_empty()
                && staff.groups.is_empty()
                && power.of_groups(at, &funders.groups) > Some(MAX_CONTESTED_POWER);
            !is_club && funders_have_rights(set) && set.organisation.protest.is_none()
        };
        let has_dispute = sets.iter().enumerate().any(is_contested);

        let mut sides = Vec::new();
        if has_dispute {
            sides.extend([staff, funders, lead]);
        } else if is_leaving_at_issue(sets) {
            sides.push(Side { refuses: false, ..funders });
        }

        let objectors = Side::new(sets, SideRole::Objectors);
        let is_new = sides.iter().all(|it| !it.refuses || !are_same(&it.groups, &objectors.groups));
        if sets.len() > 1 && is_new {
            sides.push(objectors);
        } else if !has_dispute
            && !objectors.groups.is_empty()
            && sets[0].organisation.protest.is_none()
        {
            // Voting power would give nearly everything to a large body that may only object.
            let mut approvers = groups_with_role(sets, SideRole::Staff);
            approvers.retain(|group| !objectors.groups.contains(group));
            sides.extend([Side::of_groups(sets, SideRole::Staff, approvers), objectors]);
        }

        sides.retain(|side| !side.groups.is_empty());
        sides.sort_by_key(|side| side.role as u8);
        sides
    }

    /// Returns the side with a role, which may have no groups.
    pub(super) fn new(sets: &[&Scenario], role: SideRole) -> Side {
        Side::of_groups(sets, role, groups_with_role(sets, role))
    }

    fn of_groups(sets: &[&Scenario], role: SideRole, groups: Vec<String>) -> Side {
        let find =
            |name: &String| sets.iter().flat_map(|it| &it.groups).find(|it| it.name == *name);
        let members = groups.iter().filter_map(find).map(|group| group.count).sum();
        let pay_dues = groups.iter().filter_map(find).all(|group| group.dues.is_some());

        let name = match (&groups[..], role) {
            ([only], _) => group_name(sets, only),
            (_, SideRole::Funders) if pay_dues => "paying members".to_owned(),
            (_, SideRole::Funders) => "funders".to_owned(),
            (_, SideRole::Objectors) => {
                filled_body(sets, &groups).unwrap_or("objectors".to_owned())
            }
            _ if sets.iter().all(|set| paying_groups(set).is_empty()) => {
                filled_body(sets, &groups).unwrap_or("approvers".to_owned())
            }
            _ => filled_body(sets, &groups).unwrap_or("non-funders who decide".to_owned()),
        };
        Side { role, name, groups, members, refuses: true }
    }

    /// Returns the names of the side's groups that exist in a rule set.
    pub(super) fn groups_in(&self, scenario: &Scenario) -> Vec<String> {
        names_where(scenario, &|_, group| self.groups.contains(&group.name))
    }

    /// Returns whether the side has a seat in a body that decides on spending, other than the
    /// bodies in `without`.
    pub(crate) fn has_deciding_seat(&self, scenario: &Scenario, without: &[BodyId]) -> bool {
        let mut seated = seated_groups(scenario, false);
        seated.retain(|group| self.groups.contains(group));

        let bodies = deciding_body_ids(scenario).filter(|id| !without.contains(id));
        bodies
            .flat_map(|id| &scenario.bodies[id.idx()].groups_in_any_version)
            .any(|group| seated.contains(&scenario.groups[group.idx()].name))
    }

    /// Returns the side's share of all pledges and dues.
    pub fn money_share(&self, scenario: &Scenario) -> f64 {
        let money = money_by_group(scenario);
        let own = scenario.groups.iter().zip(&money).filter(|it| self.groups.contains(&it.0.name));
        own.fold(0.0, |sum, (_, paid)| sum + paid)
            / money.iter().sum::<f64>().max(f64::MIN_POSITIVE)
    }
}

fn groups_with_role(sets: &[&Scenario], role: SideRole) -> Vec<String> {
    let under_any = |of: fn(&Scenario) -> Vec<String>| distinct(sets.iter().flat_map(|it| of(it)));
    match role {
        SideRole::Funders => under_any(paying_groups),
        SideRole::Lead => Vec::from_iter(sets.iter().find_map(|it| lead_funder(it))),
        SideRole::Objectors => under_any(|set| seated_groups(set, true)),
        SideRole::Staff => {
            let funders = under_any(paying_groups);
            let mut staff = under_any(|set| seated_groups(set, false));
            staff.retain(|group| !funders.contains(group));
            staff
        }
    }
}

/// Returns the display name of a group, from the first rule set that has the group.
pub(super) fn group_name(sets: &[&Scenario], key: &str) -> String {
    let name = |set: &&Scenario| Some(set.people(set.groups.iter().position(|it| it.name == key)?));
    sets.iter().find_map(name).unwrap_or_default()
}

fn are_same(one: &[String], other: &[String]) -> bool {
    one.len() == other.len() && one.iter().all(|name| other.contains(name))
}

fn names_where(scenario: &Scenario, is_in: &dyn Fn(GroupId, &Group) -> bool) -> Vec<String> {
    let groups = scenario.groups.iter().enumerate();
    groups.filter(|(at, it)| is_in(GroupId::at(*at), it)).map(|(_, it)| it.name.clone()).collect()
}

/// Returns the name of a body in which just these groups sit.
fn filled_body(sets: &[&Scenario], groups: &[String]) -> Option<String> {
    for set in sets {
        for body in set.bodies.iter().filter(|body| body.elected.is_none()) {
            if are_same(&names_where(set, &|id, _| body.groups.contains(&id)), groups) {
                return Some(set.called(&body.name));
            }
        }
    }
    None
}

fn paying_groups(scenario: &Scenario) -> Vec<String> {
    let money = money_by_group(scenario);
    names_where(scenario, &|id, _| money[id.idx()] > 0.0)
}

fn lead_funder(scenario: &Scenario) -> Option<String> {
    let largest = LargestFunder::of(scenario)?;
    largest.is_lead().then(|| largest.group.name.clone())
}

/// Returns whether a report without a dispute still tells what the funders can withdraw.
fn is_leaving_at_issue(sets: &[&Scenario]) -> bool {
    match sets {
        [only] => only.groups.iter().any(|group| can_withdraw(only, group)),
        _ => sets.iter().any(|it| it.organisation.exit != sets[0].organisation.exit),
    }
}

fn can_withdraw(scenario: &Scenario, group: &Group) -> bool {
    scenario.organisation.exit.takes != Takes::Nothing
        || group.dues.is_some()
        || group.tranches.is_some_and(|tranches| tranches.count > 1)
}

/// Returns whether any funder has a deciding seat, a refund or a payment to come.
fn funders_have_rights(scenario: &Scenario) -> bool {
    let funders = paying_groups(scenario);
    let seated = seated_groups(scenario, false);

    scenario
        .groups
        .iter()
        .filter(|group| funders.contains(&group.name))
        .any(|group| seated.contains(&group.name) || can_withdraw(scenario, group))
}

/// Returns the groups of people that have a deciding seat, or may stand for one.
fn seated_groups(scenario: &Scenario, only_objectors: bool) -> Vec<String> {
    let bodies = deciding_bodies(scenario);
    let may_object = |id: BodyId| bodies.iter().any(|body| body.id == id && body.may_object);

    names_where(scenario, &|group, _| {
        let has_seat =
            |id: &BodyId| scenario.bodies[id.idx()].groups_in_any_version.contains(&group);
        let own: Vec<BodyId> = bodies.iter().map(|body| body.id).filter(has_seat).collect();
        let is_cell = scenario.cells.iter().any(|cell| cell.group == group);
        !is_cell && !own.is_empty() && (!only_objectors || own.into_iter().all(may_object))
    })
}

pub(super) fn deciding_body_ids(scenario: &Scenario) -> impl Iterator<Item = BodyId> {
    deciding_bodies(scenario).into_iter().map(|body| body.id)
}

fn deciding_bodies(scenario: &Scenario) -> Vec<DecidingBody> {
    let spends =
        |it: &&Source| !it.is_attack() && (it.pays != Pays::Nothing || it.refills.is_some());

    let mut bodies = Vec::new();
    let mut add = |id, may_object| bodies.push(DecidingBody { id, may_object });
    for source in scenario.sources.iter().filter(spends) {
        for stage in deciding_stages(scenario, source) {
            match stage.decider {
                Decider::Body(id) => add(id, stage.mechanism.asks() == Asks::Objection),
                Decider::OwnCell => add(source.own_body, false),
                Decider::Nobody => {}
            }
            if let Judge::Body(id) = stage.judge {
                add(id, false);
            }
        }

        let instalments = scenario.kinds[source.kind.idx()].instalments;
        if let Some(id) = instalments.and_then(|it| it.reviewed_by) {
            add(id, false);
        }
    }
    bodies
}

/// Returns whether a group sits in any body, or may stand for one.
pub(super) fn has_seat(scenario: &Scenario, group: &str) -> bool {
    let mut seated = scenario.bodies.iter().flat_map(|body| &body.groups);
    seated.any(|id| scenario.groups[id.idx()].name == group)
}

/// Returns the stages that bind some request of a stream, under any version of the rules.
fn deciding_stages<'s>(scenario: &'s Scenario, source: &Source) -> Vec<&'s Stage> {
    let mut stages = Vec::new();
    for (.., rules) in scenario.all_versions() {
        let route = &rules.kinds[source.kind.idx()].route;
        for cost in bands(route).into_iter().map(|band| band.cost()) {
            let entered = route::reachable_or_referred(route, cost).into_iter();
            stages.extend(
                entered.filter(|id| route::decides(route, *id, cost)).map(|id| &route[id.idx()]),
            );
        }
    }
    stages
}
