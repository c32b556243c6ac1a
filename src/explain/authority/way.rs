//! The way of a request: its stages in order, each as a body and a few words.

use super::rule_words::{describe_advice, describe_rule, describe_terms};
use super::{Cell, Course, ShortWay, Waypoint, only_in, streams};
use crate::authority::plain;
use crate::constitution::{body_name, stage_sentences};
use crate::words::length;
use folkmoot_base::format::distinct;
use folkmoot_base::rules::route::{self, Decider, Ending, Guard, Judge, Next, Stage, Step};
use folkmoot_base::rules::{Asks, Mechanism};
use folkmoot_base::text::capital;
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
    /// The entries of `bodies` that the table calls "own team".
    pub own_teams: Vec<String>,
}

/// A stage on a way, with the branches that lead off it.
#[derive(Default)]
struct Passage {
    /// The stage, followed by those on its branches.
    stages: Vec<StageId>,
    text: String,
    /// Who decides the first of `stages`, without its rule: `Funders can object`.
    deciders: String,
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
            let text = walker.describe(*waypoint);
            let deciders = walker.describe_deciders(*waypoint);
            let passage = std::mem::take(&mut walker.passage);
            walker.way.passages.push(Passage { text, deciders, ..passage });
        }

        // A delay alone must not read as if somebody had to agree.
        if walker.way.bodies.is_empty()
            && let Some(first) = walker.way.passages.first_mut()
        {
            let stage = &route[first.stages[0].idx()];
            let delay = stage.mechanism.clock().or(stage.mechanism.wakes()).unwrap_or_default();
            first.text = if delay.0 == 0 {
                "no approval".to_owned()
            } else {
                format!("no approval: {}", describe_rule(scenario, stage))
            };
            first.deciders.clone_from(&first.text);
        }
        walker.way
    }

    /// Returns whether the rule set has such requests, and no stage on their way can stop them.
    pub(super) fn needs_no_approval(&self) -> bool {
        let Some((scenario, kind)) = self.kind else { return false };
        let route = &scenario.kinds[kind.idx()].route;
        scenario.organisation.protest.is_none() && !Course::of(route, self.cost).can_be_stopped()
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

    fn sentences(&self, passage: &Passage) -> Vec<String> {
        let Some((scenario, kind)) = self.kind else { return Vec::new() };
        passage.stages.iter().flat_map(|id| stage_sentences(scenario, kind, id.idx())).collect()
    }

    /// Returns the details of a passage that the same stages lack under another rule set.
    fn changed_details(&self, passage: &Passage, other: &Way) -> Vec<String> {
        let (Some(own), Some(other)) = (self.kind, other.kind) else { return Vec::new() };
        let changed = |id: &StageId| plain::changed_details(own, *id, other, self.cost);
        let details: Vec<String> = passage.stages.iter().filter_map(changed).flatten().collect();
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
        for other in others {
            for (cell, is_changed) in cells.iter_mut().zip(self.changes_from(other)) {
                cell.is_changed |= is_changed;
            }
        }

        for (cell, details) in cells.iter_mut().zip(self.hidden_changes(others)) {
            details.iter().for_each(|detail| cell.text += &format!(". {detail}"));
        }
        cells
    }

    /// Returns, by passage, the sentences of the rules that differ from any of the `others`, where
    /// a few words hide that difference.
    fn hidden_changes(&self, others: &[Way]) -> Vec<Vec<String>> {
        let mut details = vec![Vec::new(); self.passages.len()];
        for other in others {
            for (at, is_changed) in self.changes_from(other).into_iter().enumerate() {
                let own = &self.passages[at];
                let twin = other.passages.iter().find(|it| it.text == own.text);
                if let Some(twin) = twin.filter(|twin| is_changed && twin.terms != own.terms) {
                    details[at].extend(only_in(&self.sentences(own), &other.sentences(twin)));
                } else if is_changed {
                    details[at].extend(self.changed_details(own, other));
                }
            }
        }
        details.into_iter().map(distinct).collect()
    }

    /// Returns the few words of each stage, and the changes from the `others` that they hide.
    fn in_short(&self, others: &[Way]) -> ShortWay {
        let mut steps: Vec<String> = self.passages.iter().map(|it| it.text.clone()).collect();
        let mut deciders: Vec<String> =
            self.passages.iter().map(|it| it.deciders.clone()).collect();
        if steps.is_empty() {
            steps.extend(self.cells(others).into_iter().map(|cell| cell.text));
            deciders.clone_from(&steps);
        }

        let hidden_changes = distinct(self.hidden_changes(others).concat());
        ShortWay { steps, deciders, hidden_changes }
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

/// Returns the cells of a row's ways. The first is compared with all others, and they with it.
pub(super) fn marked(ways: &[Way]) -> Vec<Vec<Cell>> {
    let later = ways[1..].iter().map(|way| way.cells(&ways[..1]));
    [ways[0].cells(&ways[1..])].into_iter().chain(later).collect()
}

/// Returns a row's ways in short. Each is compared with all, so that a rule which one amendment
/// drops still stands under another that keeps it.
pub(super) fn shortened(ways: &[Way]) -> Vec<ShortWay> {
    ways.iter().map(|way| way.in_short(ways)).collect()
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
struct Walker<'s, 'c> {
    scenario: &'s Scenario,
    course: &'c Course<'s>,
    /// The bodies whose members bring requests of this kind.
    own_bodies: Vec<BodyId>,
    /// The cell that is being worded.
    passage: Passage,
    way: Way<'s>,
}

impl Walker<'_, '_> {
    /// Words a stage and its branches: `Board: majority (if stopped, Members: two thirds)`.
    fn describe(&mut self, waypoint: Waypoint) -> String {
        let stage = self.course.respelled(waypoint);
        let is_advice = self.course.is_advice(waypoint.id);
        self.passage.stages.push(waypoint.id);
        self.passage.terms.push(terms_of(self.scenario, &stage));

        let words = if is_advice {
            describe_advice(self.scenario, &stage)
        } else if self.is_one_of_several_signatures(waypoint, &stage) {
            "signs".to_owned() + &describe_terms(self.scenario, &stage)
        } else {
            describe_rule(self.scenario, &stage)
        };
        let mut text = match self.name_deciders(&stage) {
            Some(who) => format!("{}: {words}", capital(&who)),
            None => capital(&words),
        };

        for (case, ending, next) in [
            ("if stopped, ", Ending::Block, stage.on_block),
            ("if undecided, ", Ending::Lapse, stage.on_lapse),
            ("if it passes, ", Ending::Pass, stage.on_pass),
        ] {
            if matches!(next, Next::Escalate(_)) {
                let step = self.course.after(waypoint.id, ending);
                text.extend(self.describe_branch(case, waypoint, step));
            }
        }

        // A stage that follows anyway is no branch.
        if let Some(target) = stage.beyond
            && self.course.on_main_way(target).is_none()
        {
            text.extend(self.describe_branch(
                "beyond its limit, ",
                waypoint,
                Step::Escalate(target),
            ));
        }

        if !is_advice {
            text.extend(
                describe_going_on(waypoint, stage.on_block)
                    .map(|it| format!(" (if stopped, it {it})")),
            );
        }
        if !is_advice || stage.on_lapse != stage.on_pass {
            text.extend(self.describe_silence(waypoint, &stage));
        }
        if stage.on_pass == Next::Accept {
            text += " (if it passes, that is final)";
        }
        text
    }

    /// Names who decides a stage, and their part unless they approve. A stage that asks nobody,
    /// such as a timelock, goes by its rule.
    fn describe_deciders(&mut self, waypoint: Waypoint) -> String {
        let stage = self.course.respelled(waypoint);
        let Some(who) = self.name_deciders(&stage) else {
            return capital(&describe_rule(self.scenario, &stage));
        };

        let part = if self.course.is_advice(waypoint.id) {
            " can advise"
        } else if stage.mechanism.asks() == Asks::Objection {
            " can object"
        } else if stage.optional.is_some() {
            ", if asked"
        } else {
            ""
        };
        capital(&who) + part
    }

    /// Words the stages of a branch in brackets; `None` if the cell has its first stage already.
    fn describe_branch(&mut self, case: &str, from: Waypoint, step: Step) -> Option<String> {
        let target = step.stage()?;
        if self.passage.stages.contains(&target) {
            return None;
        }

        let branch = match self.course.on_main_way(target) {
            Some(waypoint) => vec![waypoint],
            None => self.course.branch(from, step, &self.passage.stages),
        };
        let texts: Vec<String> = branch.into_iter().map(|it| self.describe(it)).collect();
        Some(format!(" ({case}{})", texts.join(", then ")))
    }

    /// Returns whether one person decides a stage, and others must agree too. That person is not
    /// "alone".
    fn is_one_of_several_signatures(&self, waypoint: Waypoint, stage: &Stage) -> bool {
        let Decider::Body(body) = stage.decider else { return false };
        let is_signature = matches!(stage.mechanism, Mechanism::Executive(_))
            && self.scenario.bodies[body.idx()].seats(&self.scenario.groups) == 1;

        let mut others = self.course.main.iter().filter(|other| other.id != waypoint.id);
        is_signature
            && stage.optional.is_none()
            && self.course.on_main_way(waypoint.id).is_some()
            && others.any(|other| self.course.decides(other.id))
    }

    /// Says that a request gets through a stage that nobody decides; `None` if it does not, or if
    /// the words of the rule say so already.
    fn describe_silence(&self, waypoint: Waypoint, stage: &Stage) -> Option<String> {
        if matches!(stage.mechanism.asks(), Asks::Nothing | Asks::Objection) {
            return None;
        }

        let outcome = describe_going_on(waypoint, stage.on_lapse)?;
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

/// Words how a request gets past a stage that has not passed it; `None` if it does not.
fn describe_going_on(waypoint: Waypoint, respelled: Next) -> Option<&'static str> {
    match respelled {
        Next::Continue if waypoint.has_later_stages() => Some("goes on"),
        Next::Continue => Some("passes"),
        Next::Accept => Some("passes without the later steps"),
        Next::Reject | Next::Revise { .. } | Next::Escalate(_) => None,
    }
}
