//! The steps that decide on money, in the order in which `--vary` looks for a rule among them.

use crate::plan::path_of;
use crate::quantity::quoted;
use folkmoot_base::rules::Stage;
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::GroupId;
use folkmoot_model::control::by_body::money_by_group;
use folkmoot_model::scenario::{Body, Group, Kind, Pays, Scenario, Source};

/// A stage of a kind of decision that moves money.
pub(super) struct MoneyStep<'s> {
    pub kind: &'s Kind,
    pub stage: &'s Stage,
    /// The deciding body. If cells decide for themselves, the cell that asks for most money.
    pub body: &'s Body,
}

impl MoneyStep<'_> {
    pub(super) fn path(&self) -> String {
        path_of(&["decisions", &self.kind.name, "route", &self.stage.name])
    }

    /// Returns `the step ‘review’`, with the kind if the scenario has several.
    pub(super) fn describe(&self, scenario: &Scenario) -> String {
        let step = format!("the step {}", quoted(&scenario.called(&self.stage.name)));
        if scenario.kinds.len() == 1 {
            return step;
        }
        format!("{step} of {}", quoted(&scenario.called(&self.kind.name)))
    }
}

/// Returns the streams of honest requests for work, purchases or budgets of one kind.
pub(super) fn paying_streams<'s>(scenario: &'s Scenario, kind: &Kind) -> Vec<&'s Source> {
    let mut streams: Vec<&Source> = scenario.sources.iter().collect();
    streams.retain(|it| scenario.kinds[it.kind.idx()].name == kind.name && !it.is_attack());
    streams.retain(|it| it.pays != Pays::Nothing || it.refills.is_some());
    streams.stable_sort_by(|one, other| daily_money(other).total_cmp(&daily_money(one)));
    streams
}

fn daily_money(stream: &Source) -> f64 {
    stream.per_day * stream.cost.moments().0
}

/// Returns the kinds of decision that move money, first the one in which most is requested.
pub(super) fn money_kinds(scenario: &Scenario) -> Vec<&Kind> {
    let money = |kind| paying_streams(scenario, kind).into_iter().map(daily_money).sum::<f64>();

    let mut kinds: Vec<&Kind> = scenario.kinds.iter().collect();
    kinds.retain(|kind| !paying_streams(scenario, kind).is_empty());
    kinds.stable_sort_by(|one, other| money(*other).total_cmp(&money(*one)));
    kinds
}

/// Returns the stages of [`money_kinds`] that a body decides, except those that only advise or that
/// only an escalation reaches.
pub(super) fn money_steps(scenario: &Scenario) -> Vec<MoneyStep<'_>> {
    let mut steps = Vec::new();
    for kind in money_kinds(scenario) {
        let own_body = paying_streams(scenario, kind)[0].own_body;

        for stage in kind.route.iter() {
            if let Some(body) = stage.decider.body(own_body)
                && !stage.guard.only_escalated
                && stage.on_block != stage.on_pass
            {
                steps.push(MoneyStep { kind, stage, body: &scenario.bodies[body.idx()] });
            }
        }
    }
    steps
}

/// Returns the groups that pay a pledge or dues.
pub(super) fn funders(scenario: &Scenario) -> Vec<GroupId> {
    let money = money_by_group(scenario);
    (0..money.len()).filter(|at| money[*at] > 0.0).map(GroupId::at).collect()
}

/// Returns the group with most members in a body; of equals, the first.
pub(super) fn largest_group<'s>(scenario: &'s Scenario, body: &Body) -> Option<&'s Group> {
    body.groups.iter().rev().map(|id| &scenario.groups[id.idx()]).max_by_key(|group| group.count)
}
