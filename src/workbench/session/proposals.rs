//! The edits of the what-ifs that propose a change of the rules.

use super::Side;
use super::what_ifs::Field;
use crate::edit::{
    MONTHS, Tree, adjoining_limit, amount_as_toml, join, quoted, read_amount, stage_path,
};
use crate::roles::{
    MANY_MEMBERS, Step, committee, funders_step, groups_of, main_kind, only_advises, paid_by,
    pledged, usual_steps,
};
use folkmoot_analysis::amendments::steps::{money_steps, quorum_key};
use folkmoot_base::format;
use folkmoot_base::rules::route::{Decider, Next, Stage};
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::units::StageId;
use folkmoot_engine::scenario::{Body, Group, NONE, Scenario, number};
use folkmoot_runs::command_line::Edit;
use folkmoot_sweep::QUORUM_PERCENTAGES;

pub(super) fn step_path(scenario: &Scenario, (stage, _): Step) -> Option<String> {
    Some(stage_path(&main_kind(scenario)?.name, &stage.name))
}

/// Returns the path and the amount, in major units, of the upper cost limit of the first stage on
/// the main route that the proposer's own team decides; `None` if there is no such limit.
pub(crate) fn own_limit(scenario: &Scenario) -> Option<(String, f64)> {
    let kind = main_kind(scenario)?;
    let stage = kind.route.iter().find(|stage| stage.decider == Decider::OwnCell)?;
    let path = stage_path(&kind.name, &stage.name) + ".when.cost_at_most";
    Some((path, stage.guard.cost_at_most?.major()))
}

pub(super) fn limit_field(Side { scenario, .. }: &Side) -> Vec<Field> {
    let Some(((_, now), source)) = own_limit(scenario).zip(scenario.dearest_source()) else {
        return Vec::new();
    };
    let stops = if now > 0.0 {
        [0.5, 1.0, 2.0, 3.0, 5.0].map(|times| times * now)
    } else {
        let typical = scenario.sources[source.idx()].cost.median();
        [0.0, 0.25, 0.5, 1.0, 2.0].map(|times| (times * typical).round())
    };
    let options = stops.map(|stop| limit_option(scenario, stop)).into();
    vec![Field { label: "A team may spend alone", options, usual: format::plain(now, 2) }]
}

pub(crate) fn limit_option(scenario: &Scenario, amount: f64) -> [String; 2] {
    let label = format::with_currency(&scenario.currency, &format::trimmed(amount, 2));
    [format::plain(amount, 2), label]
}

pub(super) fn team_limit(side: &Side, values: &[String]) -> Option<Vec<Edit>> {
    let (path, now) = own_limit(&side.scenario)?;
    let amount = read_amount(values.first()?, "")?;
    // Every step that begins at the limit moves with it, or the team would not decide alone.
    let begins_there = |step: &Step| step.0.guard.cost_above.map(|it| it.major()) == Some(now);
    let later = usual_steps(&side.scenario)
        .filter(begins_there)
        .filter_map(|it| upper_path(&side.scenario, it));
    Some([path].into_iter().chain(later).map(|path| (path, amount_as_toml(amount))).collect())
}

/// Returns the edits that add a community representative to the committee. Returns `None` unless
/// votes count by seat, the body has at most 50 members who are neither elected nor drawn, and
/// there is no such representative yet.
pub(super) fn community_seat(
    Side { scenario, resolved, .. }: &Side,
    _: &[String],
) -> Option<Vec<Edit>> {
    let (stage, body) = committee(scenario)?;
    let is_fit = stage.mechanism.weighting().basis == Basis::PerSeat
        && body.elected.is_none()
        && body.drawn.is_none()
        && body.members(&scenario.groups) <= 50
        && resolved.at("people.community_seat").is_none();
    let seats = quoted(&body.name);
    let group =
        format!("{{ archetype = \"community_representative\", count = 1, seats = [{seats}] }}");
    is_fit.then(|| vec![("people.community_seat".to_owned(), group)])
}

pub(super) fn votes_follow_money(
    Side { scenario, authored, .. }: &Side,
    _: &[String],
) -> Option<Vec<Edit>> {
    let step @ (stage, body) = funders_step(scenario)?;
    if stage.mechanism.key() != "vote" || stage.mechanism.weighting().basis == Basis::Contribution {
        return None;
    }

    let path = step_path(scenario, step)? + ".vote.weight";
    if groups_of(scenario, body).all(|group| group.dues.is_none() || pledged(group) > 0.0) {
        return Some(vec![(path, quoted("contribution"))]);
    }

    // Dues give no voting weight, so tokens stand for what each member pays.
    let mut edits = vec![(path, quoted("tokens"))];
    for group in groups_of(scenario, body).filter(|group| paid_by(scenario, group) > 0.0) {
        let path = join("people", &group.name) + ".tokens";
        if authored.at(&path).is_some() {
            return None;
        }
        edits.push((
            path,
            amount_as_toml((paid_by(scenario, group) / f64::from(group.count)).round()),
        ));
    }
    Some(edits)
}

/// Returns whether the members of the funders' body may pay different sums: the groups' means
/// differ, or a group has random or individually listed pledges. False if there is no such body.
pub(super) fn has_unequal_funders(Side { scenario, .. }: &Side) -> bool {
    let Some((_, body)) = funders_step(scenario) else { return false };
    let each: Vec<_> =
        groups_of(scenario, body).map(|it| paid_by(scenario, it) / f64::from(it.count)).collect();
    let varies =
        |it: &Group| it.pledge.moments().1 > 0.0 || it.members.iter().any(|it| it.pledge.is_some());
    each.array_windows().any(|[one, next]| (one - next).abs() > 0.005)
        || groups_of(scenario, body).any(varies)
}

pub(super) fn meet_twice(side: &Side, _: &[String]) -> Option<Vec<Edit>> {
    halve_interval(side, committee(&side.scenario).filter(|(stage, _)| stage.at_meeting)?.1)
}

/// Returns the body whose meetings are rarest among the `usual_steps` that are decided at meetings.
/// Returns `None` if there is none, or it is the `committee`.
pub(super) fn slowest_body(Side { scenario, .. }: &Side) -> Option<&Body> {
    let meeting = usual_steps(scenario).filter(|(stage, _)| stage.at_meeting);
    let (_, body) = meeting.max_by_key(|(_, body)| body.meets.as_ref().map(|it| it.every))?;
    (body.name != committee(scenario)?.1.name).then_some(body)
}

pub(super) fn more_meetings(side: &Side, _: &[String]) -> Option<Vec<Edit>> {
    halve_interval(side, slowest_body(side)?)
}

fn halve_interval(Side { scenario, resolved, .. }: &Side, body: &Body) -> Option<Vec<Edit>> {
    let meets = join("bodies", &body.name) + ".meets";
    if let Some(months) = resolved.at(&format!("{meets}.months")).and_then(Tree::elements) {
        let names: Vec<&str> = months.iter().map(Tree::plain).collect();
        return Some(vec![(format!("{meets}.months"), with_months_between(&names)?)]);
    }

    let path = meets + ".every";
    let days =
        resolved.at(&path).and(body.meets.as_ref()).map(|it| scenario.clock.days(it.every))?;
    (days >= 2.0).then(|| vec![(path, format!("{} days", (days / 2.0).round()))])
}

/// Returns some months and one halfway to each next, as a TOML list; `None` if two are neighbours.
fn with_months_between(names: &[&str]) -> Option<String> {
    let place = |name: &&str| MONTHS.iter().position(|month| month.eq_ignore_ascii_case(name));
    let mut months: Vec<usize> = names.iter().map(place).collect::<Option<_>>()?;
    months.sort_unstable();

    let next_year = months.first()? + MONTHS.len();
    let mut all = months.clone();
    for (month, next) in months.iter().zip(months[1..].iter().chain([&next_year])) {
        if next - month < 2 {
            return None;
        }
        all.push(month.midpoint(*next) % MONTHS.len());
    }

    all.sort_unstable();
    let names: Vec<String> = all.iter().map(|month| quoted(MONTHS[*month])).collect();
    Some(format!("[{}]", names.join(", ")))
}

/// Returns the edit that gives the committee a facilitator. One of its own members takes the role,
/// so no knowledge is added. Returns `None` unless the committee decides at meetings, has more than
/// two members and has no facilitator yet.
pub(super) fn facilitator(Side { scenario, .. }: &Side, _: &[String]) -> Option<Vec<Edit>> {
    let (stage, body) = committee(scenario)?;
    let group = quoted(&groups_of(scenario, body).next()?.name);
    (stage.at_meeting && body.facilitator.is_none() && body.members(&scenario.groups) > 2)
        .then(|| vec![(join("bodies", &body.name) + ".facilitator", group)])
}

/// Returns the last of the main route's `usual_steps` that applies only above a positive cost.
/// Skips a step whose lower limit is the previous step's upper limit, such as a team's.
pub(super) fn upper_step(side: &Side) -> Option<Step<'_>> {
    let is_own = |step| adjoining_limit(&upper_path(&side.scenario, step)?, &side.authored);
    usual_steps(&side.scenario)
        .rfind(|step| step.0.guard.cost_above.is_some_and(|it| it.0 > 0) && is_own(*step).is_none())
}

fn upper_path(scenario: &Scenario, step: Step) -> Option<String> {
    Some(step_path(scenario, step)? + ".when.cost_above")
}

/// Returns a menu of new values for the cost above which requests reach `step`: a quarter, half,
/// twice and four times the present limit, rounded to whole major units. Empty if there is no such
/// limit.
pub(super) fn limit_field_of(side: &Side, step: Option<Step>) -> Vec<Field> {
    let field = |now: f64| {
        let options =
            [0.25, 0.5, 2.0, 4.0].map(|times| limit_option(&side.scenario, (times * now).round()));
        Field {
            label: "Limit of the last step",
            usual: options[1][0].clone(),
            options: options.into(),
        }
    };
    Vec::from_iter(step.and_then(|(stage, _)| Some(field(stage.guard.cost_above?.major()))))
}

pub(super) fn upper_limit(side: &Side, values: &[String]) -> Option<Vec<Edit>> {
    let amount = amount_as_toml(read_amount(values.first()?, "")?);
    Some(vec![(upper_path(&side.scenario, upper_step(side)?)?, amount)])
}

/// Returns the last of the main route's `usual_steps` that applies only above a positive cost.
/// Skips advisory steps, and steps that begin at the limit up to which teams decide alone.
pub(super) fn row_step(Side { scenario, .. }: &Side) -> Option<Step<'_>> {
    let of_teams = own_limit(scenario).map(|(_, sum)| sum);
    usual_steps(scenario).rfind(|(stage, _)| {
        let limit = stage.guard.cost_above.map(|it| it.major());
        !only_advises(scenario, stage) && limit > Some(0.0) && limit != of_teams
    })
}

/// Returns the paths of the `cost_above` and `cost_at_most` keys on the main route that equal
/// `sum`, in major units.
pub(super) fn limits_at(scenario: &Scenario, sum: f64) -> Vec<String> {
    let Some(kind) = main_kind(scenario) else { return Vec::new() };

    let mut paths = Vec::new();
    for stage in kind.route.iter() {
        let guard = &stage.guard;
        for (key, limit) in [("cost_above", guard.cost_above), ("cost_at_most", guard.cost_at_most)]
        {
            if limit.map(|it| it.major()) == Some(sum) {
                paths.push(format!("{}.when.{key}", stage_path(&kind.name, &stage.name)));
            }
        }
    }
    paths
}

/// Returns the edits that move the cost boundary between two rows of the table of who decides what.
/// The first edit sets the limit of [`row_step`].
pub(super) fn row_limit(side: &Side, values: &[String]) -> Option<Vec<Edit>> {
    let step = row_step(side)?;
    let amount = amount_as_toml(read_amount(values.first()?, "")?);

    let mut paths = vec![upper_path(&side.scenario, step)?];
    paths.extend(limits_at(&side.scenario, step.0.guard.cost_above?.major()));
    Some(format::distinct(paths).into_iter().map(|path| (path, amount.clone())).collect())
}

/// Returns whether [`row_limit`] moves other steps than [`upper_limit`] does.
pub(crate) fn moves_other_steps(side: &Side) -> bool {
    let any_sum = ["1".to_owned()];
    row_limit(side, &any_sum) != upper_limit(side, &any_sum)
}

/// Returns the path that the stored what-if on a quorum sets: that of the body's meetings if the
/// stage is decided at a meeting, and otherwise the participation quorum of its vote.
fn quorum_path(scenario: &Scenario, step: Step) -> Option<String> {
    let (stage, body) = step;
    if stage.at_meeting {
        return Some(join("bodies", &body.name) + ".meets.quorum");
    }
    Some(step_path(scenario, step)? + ".vote.quorum.participation")
}

/// Picks the body on the main route whose quorum the what-if changes. Returns the body, the
/// quorum's path, and its value as a share of the seats (0 if unset).
///
/// Only bodies of more than two seats count, and a ballot only if it states a quorum. Meetings are
/// preferred to ballots, then a quorum stated as a share, then any stated quorum, then the later
/// step.
pub(super) fn quorum_of(side: &Side) -> Option<(&Body, String, f64)> {
    let mut candidates = Vec::new();
    for step @ (stage, body) in usual_steps(&side.scenario).rev() {
        let n_seats = body.seats(&side.scenario.groups);
        let path = quorum_path(&side.scenario, step)?;

        let written = side.authored.at(&path);
        let share = written.and_then(|it| number(it.plain()));
        let n_members = written.and_then(|it| number(it.child("members")?.plain()));
        let now = share.or(n_members.map(|n| n / f64::from(n_seats)));

        // Stored lines of settings mean the last meeting whose quorum is a share.
        let rank = (!stage.at_meeting, share.is_none(), written.is_none());
        if n_seats > 2 && (now.is_some() || stage.at_meeting) {
            candidates.push((rank, (body, path, now.unwrap_or(0.0))));
        }
    }
    candidates.into_iter().min_by_key(|(rank, _)| *rank).map(|(_, found)| found)
}

pub(super) fn quorum_field(side: &Side) -> Vec<Field> {
    let field = |(_, _, now): (_, _, f64)| {
        // In place of a sweep's row without any quorum, an assembly gets two low ones.
        let all = [&[10, 25], &QUORUM_PERCENTAGES[1..]].concat();
        let others = || all.iter().copied().filter(|it| (f64::from(*it) - 100.0 * now).abs() > 1.0);
        let usual = others().rfind(|it| f64::from(*it) < 100.0 * now).or(others().next())?;
        let options = others().map(|it| [format!("{it}%"), format!("{it} %")]).collect();
        Some(Field { label: "Quorum", options, usual: format!("{usual}%") })
    };
    Vec::from_iter(quorum_of(side).and_then(field))
}

/// Returns whether the what-if sets a quorum that binds some step, which the quorum of a body's
/// meetings does not if the steps have their own.
pub(super) fn does_quorum_bind(side: &Side) -> bool {
    let Some((_, path, _)) = quorum_of(side) else { return false };
    let steps = money_steps(&side.scenario);
    let mut keys = steps.iter().filter_map(|step| quorum_key(&side.scenario, step));
    keys.any(|key| key.path.starts_with(&path))
}

pub(super) fn quorum(side: &Side, values: &[String]) -> Option<Vec<Edit>> {
    Some(vec![(quorum_of(side)?.1, quoted(values.first()?))])
}

pub(super) fn funders_only_object(side: &Side, _: &[String]) -> Option<Vec<Edit>> {
    let step = funders_step(&side.scenario).filter(|(stage, _)| stage.mechanism.key() == "vote")?;
    replace_rule(side, step, &objection_rule(&side.scenario, step.1))
}

/// Returns whether there is a funders' body with fewer than `MANY_MEMBERS` seats, which suits an
/// objection rule. Among many funders, two objections would stop nearly everything.
pub(super) fn has_few_funders(Side { scenario, .. }: &Side) -> bool {
    funders_step(scenario).is_some_and(|(_, body)| body.seats(&scenario.groups) < MANY_MEMBERS)
}

pub(super) fn funders_approve(side: &Side, _: &[String]) -> Option<Vec<Edit>> {
    let step =
        funders_step(&side.scenario).filter(|(stage, _)| stage.mechanism.key() == "optimistic")?;
    replace_rule(side, step, &vote_rule(step.1))
}

/// Returns the default number of objections that stop a request in a body of `n_members`.
pub(crate) fn usual_objections(n_members: u32) -> u32 {
    if n_members > 3 { 2 } else { 1 }
}

fn objection_rule(scenario: &Scenario, body: &Body) -> String {
    let name = quoted(&body.name);
    let n = usual_objections(body.seats(&scenario.groups));
    format!("optimistic = {{ body = {name}, window = \"7 days\", objections = {{ seats = {n} }} }}")
}

fn vote_rule(body: &Body) -> String {
    let period = if body.meets.is_some() { "" } else { ", period = \"7 days\"" };
    format!("vote = {{ body = {}{period} }}", quoted(&body.name))
}

/// Returns the edits that replace the mechanism of a stage on the main route with the TOML in
/// `rule`. The stage keeps only its `name`, `when`, `recuse` and `on_pass`. Escalation-only stages
/// to which nothing then leads are removed. Returns `None` if the side's text lacks the stage.
fn replace_rule(side: &Side, step: Step, rule: &str) -> Option<Vec<Edit>> {
    const KEPT_KEYS: [&str; 3] = ["when", "recuse", "on_pass"];
    let path = step_path(&side.scenario, step)?;
    let mut keys = side.authored.at(&path)?.entries().to_vec();
    keys.retain(|(key, _)| KEPT_KEYS.contains(&key.as_str()));
    let kept = keys.iter().map(|(key, value)| format!("{key} = {}, ", value.inline()));
    let name = quoted(&step.0.name);
    let kept = kept.collect::<String>();

    let mut edits = vec![(path, format!("{{ name = {name}, {kept}{rule} }}"))];
    let kind = main_kind(&side.scenario)?;
    for stage in stranded_stages(&kind.route, step.0) {
        edits.push((stage_path(&kind.name, &stage.name), NONE.to_owned()));
    }
    Some(edits)
}

/// Returns the escalation-only stages to which no remaining stage leads, once a block or a lapse at
/// `replaced` ends the route.
fn stranded_stages<'r>(route: &'r [Stage], replaced: &Stage) -> Vec<&'r Stage> {
    let mut exits = Vec::new();
    let mut stranded = Vec::new();
    for (at, stage) in route.iter().enumerate() {
        if stage.guard.only_escalated && !exits.contains(&Next::Escalate(StageId::at(at))) {
            stranded.push(stage);
        } else if stage.name == replaced.name {
            exits.push(stage.on_pass);
        } else {
            exits.extend([stage.on_pass, stage.on_block, stage.on_lapse]);
        }
    }
    stranded
}
