//! The way of a request in a form that can be compared between rule sets: its stages in order, with
//! their terms and their bodies. `plain::steps` has its words.

use super::{Cell, Course, Waypoint, streams};
use folkmoot_base::format::distinct;
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{self, Decider, Ending, Guard, Judge, Next, Stage, Step};
use folkmoot_base::text::Prose;
use folkmoot_base::units::{BodyId, KindId, Money, StageId};
use folkmoot_engine::scenario::Scenario;

/// The stages that a request takes if each of them passes it.
#[derive(Default)]
pub(super) struct Way<'s> {
    /// The scenario and the kind of decision; `None` if the rule set lacks that kind.
    kind: Option<(&'s Scenario, KindId)>,
    cost: Money,
    passages: Vec<Passage>,
    /// The bodies that can decide or judge, by their names in the file.
    pub bodies: Vec<String>,
    /// The entries of `bodies` that decide only on their own requests.
    pub own_teams: Vec<String>,
}

/// A stage on a way, with the branches that lead off it.
#[derive(Default)]
struct Passage {
    /// The stage, followed by those on its branches.
    stages: Vec<StageId>,
    /// The comparable terms of each of `stages`.
    terms: Vec<Terms>,
}

/// A stage in a form that can be compared between rule sets: with names in place of ids.
#[derive(Clone, PartialEq)]
struct Terms {
    stage: Stage,
    /// The deciding body and the judges, followed by the other names in the stage.
    names: Vec<Option<String>>,
}

impl<'s> Way<'s> {
    pub(super) fn of(scenario: &'s Scenario, kind: &str, cost: Money) -> Way<'s> {
        let Some(at) = scenario.kinds.iter().position(|it| it.name == kind) else {
            return Way::default();
        };
        let route = &scenario.kinds[at].route;
        let course = Course::of(route, cost);
        let mut walker = Walker {
            scenario,
            course: &course,
            own_bodies: distinct(streams(scenario, kind).map(|source| source.own_body)),
            passage: Passage::default(),
            way: Way { kind: Some((scenario, KindId::at(at))), cost, ..Way::default() },
        };

        for waypoint in &course.main {
            walker.visit(*waypoint);
            walker.way.passages.push(std::mem::take(&mut walker.passage));
        }
        walker.way
    }

    /// Returns whether the rule set has such requests, and no stage on their way can stop them.
    pub(super) fn needs_no_approval(&self) -> bool {
        let Some((scenario, kind)) = self.kind else { return false };
        let route = &scenario.kinds[kind.idx()].route;
        Course::of(route, self.cost).needs_no_approval(scenario)
    }

    /// Returns whether a request meets the same stages in the same order.
    pub(super) fn is_like(&self, other: &Way) -> bool {
        let [own, others] = [self, other].map(|way| way.passages.iter().map(|it| &it.terms));
        self.kind.is_some() == other.kind.is_some() && own.eq(others)
    }

    /// Returns, by passage, whether it is new to another way, or has moved.
    fn changes_from(&self, other: &Way) -> Vec<bool> {
        let is_in = |way: &Way, own: &Passage| way.passages.iter().any(|it| it.terms == own.terms);
        let mut kept = other.passages.iter().filter(|passage| is_in(self, passage));
        let is_changed = |own: &Passage| {
            !is_in(other, own) || kept.next().is_none_or(|passage| passage.terms != own.terms)
        };
        self.passages.iter().map(is_changed).collect()
    }

    /// Returns a cell with the `words` of each passage, marked if it differs from any of the
    /// `others`.
    fn cells(&self, words: &[Prose], others: &[Way]) -> Vec<Cell> {
        let mut cells: Vec<Cell> = words.iter().map(|it| Cell::new(it.text())).collect();
        for other in others {
            if self.passages.is_empty() {
                cells[0].is_changed |= !self.is_like(other);
            }
            for (cell, is_changed) in cells.iter_mut().zip(self.changes_from(other)) {
                cell.is_changed |= is_changed;
            }
        }
        cells
    }
}

/// Returns the named bodies that decide or judge in a stage which not all of a row's ways have.
pub(super) fn changed_deciders(ways: &[Way]) -> Vec<String> {
    let binding = |way: &Way| -> Vec<Terms> {
        let Some((scenario, kind)) = way.kind else { return Vec::new() };
        let route = &scenario.kinds[kind.idx()].route;
        let stages = way.passages.iter().flat_map(|it| it.stages.iter().zip(&it.terms));
        stages
            .filter(|(id, _)| route::decides(route, **id, way.cost))
            .map(|(_, it)| it.clone())
            .collect()
    };
    let by_way: Vec<Vec<Terms>> = ways.iter().map(binding).collect();

    let changed =
        by_way.iter().flatten().filter(|own| by_way.iter().any(|other| !other.contains(own)));
    distinct(changed.flat_map(|terms| terms.names[..2].iter().flatten().cloned()))
}

/// Returns the cells of a row's ways, given the words of each. The first is compared with all
/// others, and they with it.
pub(super) fn marked(ways: &[Way], words: &[Vec<Prose>]) -> Vec<Vec<Cell>> {
    let mut cells = vec![ways[0].cells(&words[0], &ways[1..])];
    for (way, words) in ways.iter().zip(words).skip(1) {
        cells.push(way.cells(words, &ways[..1]));
    }
    cells
}

fn terms_of(scenario: &Scenario, stage: &Stage) -> Terms {
    let body = |id: BodyId| scenario.bodies[id.idx()].name.clone();
    let mut plain = Stage { name: String::new(), guard: Guard::default(), ..stage.clone() };
    let mut names = vec![None, None];

    if let Decider::Body(id) = stage.decider {
        names[0] = Some(body(id));
        plain.decider = Decider::Nobody;
    }
    if let Judge::Body(id) = stage.judge {
        names[1] = Some(body(id));
        plain.judge = Judge::Nobody;
    }
    names.push(plain.chair_office.take().map(body));

    let recused = std::mem::take(&mut plain.recused_groups);
    let groups = [plain.chair.take()].into_iter().chain(recused.into_iter().map(Some));
    names.extend(groups.map(|id| id.map(|id| scenario.groups[id.idx()].name.clone())));

    // Where a branch leads is compared through the terms of its own stages.
    plain.beyond = None;
    for next in [&mut plain.on_pass, &mut plain.on_block, &mut plain.on_lapse] {
        if let Next::Escalate(target) = next {
            *target = StageId(0);
        }
    }
    Terms { stage: plain, names }
}

/// Follows one route, and notes its stages and whom they involve.
struct Walker<'s, 'c> {
    scenario: &'s Scenario,
    course: &'c Course<'s>,
    /// The bodies whose members bring requests of this kind.
    own_bodies: Vec<BodyId>,
    /// The passage that is being followed.
    passage: Passage,
    way: Way<'s>,
}

impl Walker<'_, '_> {
    /// Adds a stage and its branches to the passage.
    fn visit(&mut self, waypoint: Waypoint) {
        let stage = self.course.respelled(waypoint);
        self.passage.stages.push(waypoint.id);
        self.passage.terms.push(terms_of(self.scenario, &stage));
        self.note_bodies(&stage);

        for (ending, next) in [
            (Ending::Block, stage.on_block),
            (Ending::Lapse, stage.on_lapse),
            (Ending::Pass, stage.on_pass),
        ] {
            if matches!(next, Next::Escalate(_)) {
                self.visit_branch(waypoint, self.course.after(waypoint.id, ending));
            }
        }

        // A stage that follows anyway is no branch.
        if let Some(target) = stage.beyond
            && self.course.on_main_way(target).is_none()
        {
            self.visit_branch(waypoint, Step::Escalate(target));
        }
    }

    /// Adds the stages of a branch, unless the passage has its first stage already.
    fn visit_branch(&mut self, from: Waypoint, step: Step) {
        let Some(target) = step.stage() else { return };
        if self.passage.stages.contains(&target) {
            return;
        }

        let branch = match self.course.on_main_way(target) {
            Some(waypoint) => vec![waypoint],
            None => self.course.branch(from, step, &self.passage.stages),
        };
        for waypoint in branch {
            self.visit(waypoint);
        }
    }

    fn note_bodies(&mut self, stage: &Stage) {
        let bodies = match stage.decider {
            _ if stage.mechanism.asks() == Asks::Nothing => return,
            Decider::Nobody => return,
            Decider::Body(body) => vec![body],
            Decider::OwnCell => self.own_bodies.clone(),
        };

        let key = |body: &BodyId| self.scenario.bodies[body.idx()].name.clone();
        self.way.bodies.extend(bodies.iter().map(key));
        if let Judge::Body(judges) = stage.judge {
            self.way.bodies.push(key(&judges));
        }
        if bodies.len() != 1 {
            self.way.own_teams.extend(bodies.iter().map(key));
        }
    }
}
