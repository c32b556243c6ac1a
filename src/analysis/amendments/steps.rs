//! Where a right is written in a scenario, and where a new step goes.
//!
//! One right can stand in several places: in tiers by amount, and in several kinds of decision. The
//! searches for remedies, `--vary` and the workbench all ask here, so they move the same steps.

use folkmoot_base::format::distinct;
use folkmoot_base::rules::meeting_quorum::MeetingQuorum;
use folkmoot_base::rules::quorum::Quorum;
use folkmoot_base::rules::route::{self, Decider, Next};
use folkmoot_base::rules::{Mechanism, Stage};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{SourceId, StageId};
use folkmoot_engine::control::bands;
use folkmoot_engine::control::by_body::funding_groups;
use folkmoot_engine::scenario::{Body, Kind, Pays, Scenario, Source};
use folkmoot_runs::command_line::Edit;
use folkmoot_runs::plan::path_of;
use folkmoot_runs::requests::demand::HonestDemand;

/// A stage that can stop some request for money, with a body that decides there.
#[derive(Clone)]
pub struct MoneyStep<'s> {
    /// The kind of decision whose route has the stage.
    pub kind: &'s Kind,
    /// The stage's position in the route.
    pub id: StageId,
    /// The stage's rule and conditions.
    pub stage: &'s Stage,
    /// The body that decides.
    pub body: &'s Body,
    /// A stream whose requests the body decides there.
    pub source: SourceId,
    /// Whether some request comes to the step without a referral.
    is_usual: bool,
    /// What honest members bring to the step if all earlier ones pass it.
    demand: HonestDemand,
}

/// The quorum that binds a step.
#[derive(Clone, Copy, PartialEq)]
pub enum StepQuorum {
    /// That of the step's meetings; `None` if they have none.
    OfMeeting(Option<MeetingQuorum>),
    /// The quorum of the step's own vote.
    OfVote(Quorum),
}

/// The key that holds the quorum of a step.
#[derive(Clone, PartialEq)]
pub struct QuorumKey {
    /// The dotted path of the key.
    pub path: String,
    /// The key under which a share stands, if the value at `path` is a table.
    pub table_key: Option<&'static str>,
    /// The quorum that the key holds.
    pub quorum: StepQuorum,
}

impl MoneyStep<'_> {
    /// Returns the dotted path of the stage.
    pub fn path(&self) -> String {
        path_of(&["decisions", &self.kind.name, "route", &self.stage.name])
    }
}

impl StepQuorum {
    fn is_stated(self) -> bool {
        match self {
            StepQuorum::OfMeeting(quorum) => quorum.is_some(),
            StepQuorum::OfVote(quorum) => quorum != Quorum::None,
        }
    }
}

impl QuorumKey {
    /// Returns the value at `path` that makes a share, such as `50%`, the quorum.
    pub fn with_share(&self, share: &str) -> toml::Value {
        match self.table_key {
            Some(key) => toml::Table::from_iter([(key.to_owned(), share.into())]).into(),
            None => share.into(),
        }
    }
}

/// Returns the honest streams of a kind that ask for work, purchases, budgets or refills.
pub fn paying_streams<'s>(scenario: &'s Scenario, kind: &Kind) -> Vec<&'s Source> {
    let mut streams = requests_of(scenario, kind);
    streams.retain(|it| it.pays != Pays::Nothing || it.refills.is_some());
    streams.stable_sort_by(|one, other| daily_money(other).total_cmp(&daily_money(one)));
    streams
}

fn requests_of<'s>(scenario: &'s Scenario, kind: &Kind) -> Vec<&'s Source> {
    let honest = scenario.sources.iter().filter(|it| !it.is_attack() && !it.is_motion);
    honest.filter(|it| scenario.kinds[it.kind.idx()].name == kind.name).collect()
}

fn daily_money(stream: &Source) -> f64 {
    stream.per_day * stream.cost.moments().0
}

/// Returns the kinds of decision that move money, first the one in which most is requested.
pub fn money_kinds(scenario: &Scenario) -> Vec<&Kind> {
    let money = |kind| paying_streams(scenario, kind).into_iter().map(daily_money).sum::<f64>();

    let mut kinds: Vec<&Kind> = scenario.kinds.iter().collect();
    kinds.retain(|kind| !paying_streams(scenario, kind).is_empty());
    kinds.stable_sort_by(|one, other| money(*other).total_cmp(&money(*one)));
    kinds
}

/// Returns the steps of `money_kinds` that some request can enter, and that do more than advise.
/// In an organisation without such kinds, all requests stand in for those for money.
pub fn money_steps(scenario: &Scenario) -> Vec<MoneyStep<'_>> {
    let mut steps = Vec::new();
    let kinds = money_kinds(scenario);
    for kind in &kinds {
        steps.extend(steps_of(scenario, kind, &paying_streams(scenario, kind)));
    }

    if kinds.is_empty() {
        for kind in &scenario.kinds {
            steps.extend(steps_of(scenario, kind, &requests_of(scenario, kind)));
        }
    }
    steps
}

/// Returns the steps of one kind at which the requests of some streams can be stopped.
fn steps_of<'s>(scenario: &'s Scenario, kind: &'s Kind, streams: &[&Source]) -> Vec<MoneyStep<'s>> {
    let mut steps: Vec<MoneyStep> = Vec::new();
    for (source, stream) in (0..).map(SourceId::at).zip(&scenario.sources) {
        if streams.iter().all(|it| it.name != stream.name) {
            continue;
        }

        for band in bands(&kind.route) {
            let cost = band.cost();
            for id in scenario.entered_stages(stream, cost) {
                let stage = &kind.route[id.idx()];
                let Some(body) = stage.decider.body(stream.own_body) else { continue };
                if !route::decides(&kind.route, id, cost) {
                    continue;
                }

                let body = &scenario.bodies[body.idx()];
                let is_usual = route::if_all_pass(&kind.route, cost).any(|visit| visit.id == id);
                let demand =
                    HonestDemand::of(scenario, band, &|it| is_usual && it.name == stream.name);
                match steps.iter_mut().find(|it| it.id == id && it.body.name == body.name) {
                    Some(known) => {
                        known.is_usual |= is_usual;
                        known.demand.add(&demand);
                    }
                    None => {
                        steps.push(MoneyStep { kind, id, stage, body, source, is_usual, demand })
                    }
                }
            }
        }
    }

    steps.stable_sort_by_key(|step| step.id);
    steps
}

/// Gathers steps by who decides them, first those who see most money. The teams that decide on
/// their own requests count as one.
fn by_decider(steps: Vec<MoneyStep<'_>>) -> Vec<Vec<MoneyStep<'_>>> {
    let mut gathered = Vec::new();
    for decider in distinct(steps.iter().map(|step| step.stage.decider)) {
        let own = steps.iter().filter(|step| step.stage.decider == decider);
        gathered.push(own.cloned().collect::<Vec<_>>());
    }

    let total = |steps: &[MoneyStep]| {
        let mut demand = HonestDemand::default();
        steps.iter().for_each(|step| demand.add(&step.demand));
        demand
    };
    gathered.stable_sort_by(|one, other| {
        let [one, other] = [total(one), total(other)];
        other.money.total_cmp(&one.money).then(other.requests.total_cmp(&one.requests))
    });
    gathered
}

/// Returns the veto among some steps: all optimistic steps of the body whose right to object covers
/// most money. It is empty if nobody may object.
pub fn veto_steps(mut steps: Vec<MoneyStep<'_>>) -> Vec<MoneyStep<'_>> {
    steps.retain(|step| matches!(step.stage.mechanism, Mechanism::Optimistic(_)));
    by_decider(steps).into_iter().next().unwrap_or_default()
}

/// Returns how many members take part in the largest of some steps by their stated turnouts; `None`
/// if a member has none, and so needs time to read.
pub fn n_taking_part(scenario: &Scenario, steps: &[MoneyStep]) -> Option<f64> {
    let mut most = None;
    for step in steps {
        let mut n_members = 0.0;
        for group in step.body.groups.iter().map(|id| &scenario.groups[id.idx()]) {
            n_members += f64::from(group.count) * group.turnout_in(step.body)?.value();
        }
        most = Some(n_members.max(most.unwrap_or(0.0)));
    }
    most
}

/// Returns, body by body, the steps whose quorums move together, each with its key. First come the
/// bodies that decide without a referral, then those that have a quorum, then those in which
/// funders sit, then those that see most money.
///
/// If a body has a quorum in some of its usual steps, its steps without one get none.
pub fn quorum_steps(scenario: &Scenario) -> Vec<Vec<(MoneyStep<'_>, QuorumKey)>> {
    let mut steps = money_steps(scenario);
    steps.retain(|step| {
        step.body.seats(&scenario.groups) > 1 && quorum_key(scenario, step).is_some()
    });

    let mut bodies = Vec::new();
    for own in by_decider(steps) {
        let mut keyed: Vec<_> = own
            .into_iter()
            .filter_map(|it| quorum_key(scenario, &it).map(|key| (it, key)))
            .collect();
        keyed.stable_sort_by_key(|(step, key)| (!step.is_usual, !key.quorum.is_stated()));
        let is_stated = keyed[0].1.quorum.is_stated();
        keyed.retain(|(_, key)| key.quorum.is_stated() == is_stated);
        bodies.push(keyed);
    }

    let funders = funding_groups(scenario);
    bodies.stable_sort_by_key(|keyed| {
        let (step, key) = &keyed[0];
        let has_funders = step.body.groups.iter().any(|id| funders.contains(id));
        (!step.is_usual, !key.quorum.is_stated(), !has_funders)
    });
    bodies
}

/// Returns the key of the quorum that binds a step, or that would; `None` if it can have none.
pub fn quorum_key(scenario: &Scenario, step: &MoneyStep) -> Option<QuorumKey> {
    let stage = step.stage;
    let of_vote = match &stage.mechanism {
        Mechanism::Vote(vote) => Some(vote_key(&step.path(), vote.quorum)),
        _ => None,
    };

    // The meetings of a panel have no quorum.
    let meets = step.body.meets.as_ref().filter(|_| stage.at_meeting && step.body.drawn.is_none());
    let Some(meets) = meets else { return of_vote };
    let quorum = meets.first_quorum_for(stage);
    if quorum.is_none() && of_vote.as_ref().is_some_and(|key| key.quorum.is_stated()) {
        return of_vote;
    }

    let mut path = match stage.own_quorum() {
        Some(_) => step.path() + ".meeting_quorum",
        None => meetings_path(scenario, step.body) + ".quorum",
    };
    // The weights and the bounds of a share stay as they are.
    if quorum.is_some_and(|it| it.share.num > 0 && it.plain_share().is_none()) {
        path += ".share";
    }
    Some(QuorumKey { path, table_key: None, quorum: StepQuorum::OfMeeting(quorum) })
}

fn vote_key(step_path: &str, quorum: Quorum) -> QuorumKey {
    let (key, is_share) = match quorum {
        Quorum::Participation(_) => ("participation", true),
        Quorum::For(_) => ("for", true),
        Quorum::ForAndAbstain(_) => ("for_and_abstain", true),
        Quorum::ForAndAgainst(_) => ("for_and_against", true),
        Quorum::Against(_) => ("against", true),
        Quorum::ForWeight(_) | Quorum::GrowsWithOpposition { .. } => ("for", false),
        Quorum::None
        | Quorum::ParticipationWeight(_)
        | Quorum::SquareRoot(_)
        | Quorum::FollowsTurnout { .. } => ("participation", false),
    };

    let path = format!("{step_path}.vote.quorum");
    let quorum = StepQuorum::OfVote(quorum);
    if is_share {
        QuorumKey { path: format!("{path}.{key}"), table_key: None, quorum }
    } else {
        QuorumKey { path, table_key: Some(key), quorum }
    }
}

/// Returns the path of a body's meetings, which for a team stand in its cell.
pub fn meetings_path(scenario: &Scenario, body: &Body) -> String {
    let is_cell = scenario.cells.iter().any(|cell| cell.name == body.name);
    path_of(&[if is_cell { "cells" } else { "bodies" }, &body.name, "meets"])
}

/// What a new step does with a request that it lets through.
#[derive(Clone, Copy, PartialEq)]
pub enum NewStep {
    /// A vote or a signature. It lifts the spending limit of a body that decided before it.
    Approves,
    /// A right to object, or a delay.
    LetsPass,
}

/// Returns whether a new step must stand first on a route: a request can leave the route early, or
/// a later approval would lift the limit of a body.
pub fn must_go_first(scenario: &Scenario, kind: &Kind, new: NewStep) -> bool {
    let must_stay_last = |stage: &Stage| {
        let has_limit =
            matches!(stage.decider, Decider::Body(id) if scenario.bodies[id.idx()].limit.is_some());
        [stage.on_pass, stage.on_block, stage.on_lapse].contains(&Next::Accept)
            || has_limit && new == NewStep::Approves
    };
    kind.route.iter().any(must_stay_last)
}

/// Returns the edits that add some stages, written as TOML, where every request of a kind meets
/// them.
pub fn add_step(scenario: &Scenario, kind: &Kind, stages: &[String], new: NewStep) -> Vec<Edit> {
    if !stages.is_empty() && must_go_first(scenario, kind, new) {
        return Vec::from_iter(prepended(scenario, kind, stages));
    }
    stages.iter().map(|stage| appended(kind, stage)).collect()
}

/// Writes a stage as TOML, from its name and its other keys.
pub fn named_stage(name: &str, keys: &str) -> String {
    format!("{{ name = \"{name}\", {keys} }}")
}

/// Returns the edit that puts a stage at the end of a route.
pub(crate) fn appended(kind: &Kind, stage: &str) -> Edit {
    (path_of(&["decisions", &kind.name, "route", "+"]), stage.to_owned())
}

/// Returns the edit that puts some stages in front of a route.
pub(crate) fn prepended(scenario: &Scenario, kind: &Kind, first: &[String]) -> Option<Edit> {
    let file: toml::Table = scenario.resolved.parse().ok()?;
    let others = file.get("decisions")?.get(&kind.name)?.get("route")?.as_array()?;

    let stages: Vec<String> =
        first.iter().cloned().chain(others.iter().map(toml::Value::to_string)).collect();
    Some((path_of(&["decisions", &kind.name, "route"]), format!("[{}]", stages.join(", "))))
}
