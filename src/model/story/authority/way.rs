//! The way of a request: its stages in order, each as a body and a few words.

use super::rule_words::{describe_rule, describe_terms};
use super::{Cell, only_in, streams};
use crate::scenario::Scenario;
use crate::story::constitution::{body_name, plain, stage_sentences};
use crate::story::words::length;
use folkmoot_base::format::distinct;
use folkmoot_base::rules::route::{self, Decider, Ending, Guard, Judge, Next, Route, Stage, Step};
use folkmoot_base::rules::{Asks, Mechanism};
use folkmoot_base::text::capital;
use folkmoot_base::units::{BodyId, KindId, Money, StageId};

/// The stages that a request takes if each of them passes it.
#[derive(Default)]
pub(super) struct Way<'s> {
    /// The scenario and the kind of decision; `None` if the rule set lacks that kind.
    kind: Option<(&'s Scenario, KindId)>,
    passages: Vec<Passage>,
    /// The bodies that can decide or judge, by their names in the file.
    pub bodies: Vec<String>,
    /// The entries of `bodies` that the table calls "own team".
    pub own_teams: Vec<String>,
}

/// A stage on a way, with the branches that lead off it.
struct Passage {
    stage: StageId,
    text: String,
    /// The comparable terms of the stage, followed by those of the stages on its branches.
    terms: Vec<Terms>,
}

/// A stage in a form that can be compared between rule sets: with names in place of ids.
#[derive(PartialEq)]
struct Terms {
    stage: Stage,
    names: Vec<Option<String>>,
}

impl<'s> Way<'s> {
    pub(super) fn of(scenario: &'s Scenario, kind: &str, cost: Money) -> Way<'s> {
        let Some(at) = scenario.kinds.iter().position(|it| it.name == kind) else {
            return Way::default();
        };
        let route = &scenario.kinds[at].route;
        let mut walker = Walker {
            scenario,
            route,
            cost,
            own_bodies: distinct(streams(scenario, kind).map(|source| source.own_body)),
            main_stages: main_stages(route, cost),
            visited: Vec::new(),
            way: Way { kind: Some((scenario, KindId::at(at))), ..Way::default() },
        };

        for stage in walker.main_stages.clone() {
            walker.visited.clear();
            let text = walker.describe(stage);
            let terms = walker.visited.iter().map(|id| terms_of(scenario, &route[id.idx()]));
            walker.way.passages.push(Passage { stage, text, terms: terms.collect() });
        }

        // A delay alone must not read as if somebody had to agree.
        if walker.way.bodies.is_empty()
            && let Some(first) = walker.way.passages.first_mut()
        {
            let stage = &route[first.stage.idx()];
            let delay = stage.mechanism.clock().or(stage.mechanism.wakes()).unwrap_or_default();
            first.text = if delay.0 == 0 {
                "no approval".to_owned()
            } else {
                format!("no approval: {}", describe_rule(scenario, stage))
            };
        }
        walker.way
    }

    /// Returns whether the rule set has such requests, and no stage on their way can stop them.
    pub(super) fn needs_no_approval(&self) -> bool {
        let Some((scenario, kind)) = self.kind else { return false };
        let route = &scenario.kinds[kind.idx()].route;
        scenario.organisation.protest.is_none()
            && !self.passages.iter().any(|it| can_stop(&route[it.stage.idx()]))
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

    /// Returns the stage of a passage and those of its branches, by their places in the route.
    fn stages(&self, passage: &Passage) -> Vec<usize> {
        let Some((scenario, kind)) = self.kind else { return Vec::new() };
        let route = &scenario.kinds[kind.idx()].route;

        // The stages of its branches belong to its cell.
        let is_branch = |at: &usize| {
            let terms = terms_of(scenario, &route[*at]);
            *at != passage.stage.idx() && passage.terms[1..].contains(&terms)
        };
        [passage.stage.idx()].into_iter().chain((0..route.len()).filter(is_branch)).collect()
    }

    fn sentences(&self, passage: &Passage) -> Vec<String> {
        let Some((scenario, kind)) = self.kind else { return Vec::new() };
        self.stages(passage)
            .into_iter()
            .flat_map(|at| stage_sentences(scenario, kind, at))
            .collect()
    }

    /// Returns the details of a passage that the same stages lack under another rule set.
    fn changed_details(&self, passage: &Passage, other: &Way) -> Vec<String> {
        let (Some(own), Some(other)) = (self.kind, other.kind) else { return Vec::new() };
        let stages = self.stages(passage).into_iter();
        let details: Vec<String> =
            stages.filter_map(|at| plain::changed_details(own, at, other)).flatten().collect();
        only_in(&details, &[])
    }

    /// Returns the table cells of this way, marked where they differ from any of the `others`.
    fn cells(&self, others: &[Way]) -> Vec<Cell> {
        if self.passages.is_empty() {
            let text = if self.kind.is_some() { "no approval" } else { "no such decision" };
            let is_changed = others.iter().any(|other| !self.is_like(other));
            return vec![Cell { is_changed, ..Cell::new(text) }];
        }

        let mut cells: Vec<Cell> = self.passages.iter().map(|it| Cell::new(&it.text)).collect();
        let mut details = vec![Vec::new(); cells.len()];
        for other in others {
            for (at, is_changed) in self.changes_from(other).into_iter().enumerate() {
                cells[at].is_changed |= is_changed;

                // Where a few words hide the difference, the text of the rules gives it.
                let own = &self.passages[at];
                let twin = other.passages.iter().find(|it| it.text == own.text);
                if let Some(twin) = twin.filter(|twin| is_changed && twin.terms != own.terms) {
                    details[at].extend(only_in(&self.sentences(own), &other.sentences(twin)));
                } else if is_changed {
                    details[at].extend(self.changed_details(own, other));
                }
            }
        }

        for (cell, details) in cells.iter_mut().zip(details) {
            distinct(details).iter().for_each(|detail| cell.text += &format!(". {detail}"));
        }
        cells
    }
}

fn can_stop(stage: &Stage) -> bool {
    stage.mechanism.asks() != Asks::Nothing && !(goes_on(stage.on_block) && goes_on(stage.on_lapse))
}

fn goes_on(next: Next) -> bool {
    matches!(next, Next::Continue | Next::Accept)
}

/// Returns the cells of a row's ways. The first is compared with all others, and they with it.
pub(super) fn marked(ways: &[Way]) -> Vec<Vec<Cell>> {
    let later = ways[1..].iter().map(|way| way.cells(&ways[..1]));
    [ways[0].cells(&ways[1..])].into_iter().chain(later).collect()
}

/// Returns the stages that a request of some cost can enter if each of them passes it.
pub fn main_stages(route: &Route, cost: Money) -> Vec<StageId> {
    let mut stages = Vec::new();
    let mut step = route::begin(route, cost);
    while let Step::Enter(stage) | Step::Escalate(stage) = step {
        stages.push(stage);

        // Where an optional stage has the last word, the other requests still go on.
        let after_pass = route::advance(route, stage, Ending::Pass, cost, u8::MAX);
        step = match route::bypass(route, step, cost) {
            Some(bypass) if after_pass == Step::Passed => bypass,
            _ => after_pass,
        };
    }
    stages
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

/// Words the stages of one route, and notes whom they involve.
struct Walker<'s> {
    scenario: &'s Scenario,
    route: &'s Route,
    cost: Money,
    /// The bodies whose members bring requests of this kind.
    own_bodies: Vec<BodyId>,
    main_stages: Vec<StageId>,
    /// The stages of the present cell.
    visited: Vec<StageId>,
    way: Way<'s>,
}

impl Walker<'_> {
    /// Words a stage and its branches: `Board: majority (then Members: two thirds)`.
    fn describe(&mut self, id: StageId) -> String {
        let stage = &self.route[id.idx()];
        self.visited.push(id);

        let words = if self.is_one_of_several_signatures(id) {
            "signs".to_owned() + &describe_terms(self.scenario, stage)
        } else {
            describe_rule(self.scenario, stage)
        };
        let mut text = match self.name_deciders(stage) {
            Some(who) => format!("{}: {words}", capital(&who)),
            None => capital(&words),
        };

        let target = |next| if let Next::Escalate(target) = next { Some(target) } else { None };
        let branches = [
            ("if stopped, ", target(stage.on_block)),
            ("if undecided, ", target(stage.on_lapse)),
            // A stage that follows anyway is no branch.
            ("beyond its limit, ", stage.beyond.filter(|next| !self.main_stages.contains(next))),
        ];
        for (case, target) in branches {
            if let Some(target) = target.filter(|target| !self.visited.contains(target)) {
                text += &format!(" ({case}{})", self.describe_branch(target));
            }
        }
        text.extend(self.describe_silence(id));

        let is_shortcut = stage.on_pass == Next::Accept
            && self.main_stages.iter().rev().skip(1).any(|it| *it == id);
        if is_shortcut {
            text += " (if it passes, that is final)";
        }
        text
    }

    /// Words the stages of a branch, until it ends or rejoins the way.
    fn describe_branch(&mut self, first: StageId) -> String {
        let mut text = self.describe(first);

        let after_pass = route::advance(self.route, first, Ending::Pass, self.cost, u8::MAX);
        if let Step::Enter(next) | Step::Escalate(next) = after_pass
            && !self.main_stages.contains(&next)
            && !self.visited.contains(&next)
        {
            text += &format!(", then {}", self.describe_branch(next));
        }
        text
    }

    /// Returns whether one person decides a stage, and others must agree too. That person is not
    /// "alone".
    fn is_one_of_several_signatures(&self, id: StageId) -> bool {
        let stage = &self.route[id.idx()];
        let Decider::Body(body) = stage.decider else { return false };
        let is_signature = matches!(stage.mechanism, Mechanism::Executive(_))
            && self.scenario.bodies[body.idx()].seats(&self.scenario.groups) == 1
            && stage.on_block != Next::Continue;

        let mut others = self.main_stages.iter().filter(|other| **other != id);
        is_signature
            && stage.optional.is_none()
            && self.main_stages.contains(&id)
            && others.any(|other| can_stop(&self.route[other.idx()]))
    }

    /// Says that a request gets through a stage that nobody decides; `None` if it does not, or if
    /// the words of the rule say so already.
    fn describe_silence(&self, id: StageId) -> Option<String> {
        let stage = &self.route[id.idx()];
        let is_advice = stage.on_block == Next::Continue && stage.on_lapse == Next::Continue;
        if !goes_on(stage.on_lapse)
            || is_advice
            || matches!(stage.mechanism.asks(), Asks::Nothing | Asks::Objection)
        {
            return None;
        }

        let has_later_stages = self.main_stages.iter().any(|other| other.0 > id.0);
        let outcome = match stage.on_lapse {
            _ if !has_later_stages => "passes",
            Next::Accept => "passes without the later steps",
            _ => "goes on",
        };
        let limit = stage.lapses_after.map(|time| length(self.scenario.clock, time));
        let after = limit.map_or_else(String::new, |time| format!(" after {time}"));
        Some(format!(" (if undecided{after}, it {outcome})"))
    }

    fn name_deciders(&mut self, stage: &Stage) -> Option<String> {
        let bodies = match stage.decider {
            _ if stage.mechanism.asks() == Asks::Nothing => return None,
            Decider::Nobody => return None,
            Decider::Body(body) => vec![body],
            Decider::OwnCell => self.own_bodies.clone(),
        };

        let key = |body: &BodyId| self.scenario.bodies[body.idx()].name.clone();
        self.way.bodies.extend(bodies.iter().map(key));
        if let Judge::Body(judges) = stage.judge {
            self.way.bodies.push(key(&judges));
        }

        if let [only] = bodies[..] {
            return Some(body_name(self.scenario, only));
        }
        self.way.own_teams.extend(bodies.iter().map(key));
        Some("own team".to_owned())
    }
}
