//! Finds the groups that can block all work alone, from the rules and seats.
//!
//! A group may object, vote no or stay away, in each stage anew; everybody else takes part and
//! wants the proposal. Where others judge objections, an objection by will alone does not stand.

use crate::scenario::{Scenario, Source};
use crate::world::World;
use folkmoot_base::rules::route::{Judge, advance, begin, bypass};
use folkmoot_base::rules::{Asks, Count, Ending, Facts, GroupFacts, Route, Side, Stage, Step};
use folkmoot_base::units::{Money, Ratio, SourceId, StageId, Ticks};

/// The inputs for checking whether one group can block a request of one stream and cost somewhere
/// on its route.
#[derive(Clone, Copy)]
struct RouteBlockCheck<'w> {
    scenario: &'w Scenario,
    world: &'w World<'w>,
    proposal_source: SourceId,
    route: &'w Route,
    proposal_cost: Money,
    group: usize,
}

/// Counts the groups that can each block all work with the current seats. Returns `None` if no cell
/// works, or if some work fails even with everybody's support.
pub(crate) fn count(scenario: &Scenario, world: &World) -> Option<usize> {
    blocking_groups(scenario, world).map(|groups| groups.len())
}

/// Returns the indices of the groups that can each block all work of the open cells, with the
/// current seats. Returns `None` if no open cell has work, or if some work fails even with
/// everybody's support.
pub fn blocking_groups(scenario: &Scenario, world: &World) -> Option<Vec<usize>> {
    let n_groups = scenario.groups.len();
    let mut walks: Vec<RouteBlockCheck> = Vec::new();
    let is_open =
        |source: &Source| source.cell().is_some_and(|cell| world.teams()[cell.idx()].is_open);
    for (at, source) in scenario.sources.iter().enumerate().filter(|(_, source)| is_open(source)) {
        let route = &scenario.kinds[source.kind.idx()].route;
        let bounds = route
            .iter()
            .flat_map(|stage| [stage.guard.cost_above, stage.guard.cost_at_most])
            .flatten();
        // Between them these pass through every way of the route.
        let costs = bounds.flat_map(|bound| [bound, bound + Money(1)]).chain([Money(1)]);
        // A group without seats stops only what nobody lets pass.
        walks.extend(costs.map(|proposal_cost| RouteBlockCheck {
            scenario,
            world,
            proposal_source: SourceId::at(at),
            route,
            proposal_cost,
            group: n_groups,
        }));
    }

    let passes = !walks.iter().any(|walk| walk.is_blocked());
    let stopping = |group: &usize| {
        walks.iter().all(|walk| RouteBlockCheck { group: *group, ..*walk }.is_blocked())
    };
    (passes && !walks.is_empty()).then(|| (0..n_groups).filter(stopping).collect())
}

impl RouteBlockCheck<'_> {
    fn is_blocked(&self) -> bool {
        self.is_blocked_after(begin(self.route, self.proposal_cost), 0)
    }

    /// Returns whether the group can stop a request from this step on. `entered` has a bit for each
    /// stage visited, so that no stage is entered twice.
    fn is_blocked_after(&self, step: Step, entered: u64) -> bool {
        match step {
            Step::Enter(stage) | Step::Escalate(stage) => {
                let here = 1_u64 << (stage.idx() % 64);
                let other_way = bypass(self.route, step, self.proposal_cost);
                entered & here == 0
                    && self.is_blocked_from(stage, entered | here)
                    && other_way.is_none_or(|other| self.is_blocked_after(other, entered | here))
            }
            Step::Revise(..) | Step::Passed => false,
            Step::Rejected | Step::Lapsed | Step::Withdrawn => true,
        }
    }

    fn is_blocked_from(&self, at: StageId, entered: u64) -> bool {
        let stage = &self.route[at.idx()];
        let seats = self.world.seats();
        let row = seats.row(seats.row_of(self.proposal_source, at));
        let runs = row.body.map_or(&[][..], |body| seats.runs(body));
        let by_group = || runs.iter().zip(&row.groups);
        let own = by_group().filter(|(run, _)| run.group == self.group);
        let own =
            own.map(|(_, facts)| facts.electorate).fold(Side::default(), |sum, side| sum + side);

        // No group can count on a panel that is drawn.
        let acts = if own.seats > 0 && self.scenario.panel(stage, 0).is_none() {
            &STANCES[..]
        } else {
            &STANCES[..1]
        };

        acts.iter().any(|act| {
            let acting: Vec<GroupFacts> =
                if is_objection_upheld(stage, *act) || stage.mechanism.counts_groups() {
                    by_group()
                        .map(|(run, facts)| {
                            group_facts_for_stance(facts, *act, run.group == self.group)
                        })
                        .collect()
                } else {
                    Vec::new()
                };
            let groups = if acting.is_empty() { &row.groups } else { &acting };
            match stage_ending(stage, *act, row.electorate, own, groups) {
                // All revisions are used up sooner or later.
                Some(ending) => self.is_blocked_after(
                    advance(self.route, at, ending, self.proposal_cost, u8::MAX),
                    entered,
                ),
                None => true,
            }
        })
    }
}

/// Returns how a stage ends if one group takes the stance `act` and everybody else supports the
/// request; `None` if the stage stays open for ever.
fn stage_ending(
    stage: &Stage,
    act: Stance,
    all: Side,
    own: Side,
    groups: &[GroupFacts],
) -> Option<Ending> {
    let rest = Side { seats: all.seats - own.seats, weight: all.weight - own.weight };
    let nobody = Side::default();
    let no =
        if act == Stance::Oppose && stage.mechanism.asks() == Asks::Ballot { own } else { nobody };
    let facts = Facts {
        elapsed: Ticks(u32::MAX),
        count: Count { yes: if act == Stance::Support { all } else { rest }, no, abstain: nobody },
        objections: if is_objection_upheld(stage, act) { own } else { nobody },
        groups,
        tabled: stage.at_meeting,
        usual_turnout: Ratio { num: 1, den: 1 },
        ..Facts::all_spoken(all)
    };
    stage.ending(&facts)
}

/// Every stance. `Support` comes first, because a group without seats has only that one.
const STANCES: [Stance; 3] = [Stance::Support, Stance::Oppose, Stance::StayAway];

/// What a group does in a stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stance {
    Support,
    Oppose,
    StayAway,
}

/// Returns whether a stance amounts to an objection that stands: the group opposes, the stage takes
/// objections or vetoes, and nobody judges them.
fn is_objection_upheld(stage: &Stage, act: Stance) -> bool {
    let asked = matches!(stage.mechanism.asks(), Asks::Objection | Asks::Consent)
        || stage.mechanism.takes_vetoes();
    act == Stance::Oppose && asked && stage.judge == Judge::Nobody
}

/// Returns a group's tally if it acts as one. The group under test (`is_asked`) takes the stance
/// `act`, and any other group supports the request.
fn group_facts_for_stance(facts: &GroupFacts, act: Stance, is_asked: bool) -> GroupFacts {
    let all_if = |holds: bool| if holds { facts.electorate } else { Side::default() };
    let against = all_if(is_asked && act == Stance::Oppose);
    GroupFacts {
        objections: against,
        approvals: all_if(!is_asked || act == Stance::Support),
        refusals: against,
        ..*facts
    }
}
