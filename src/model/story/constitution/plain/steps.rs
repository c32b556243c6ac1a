//! The way of a request, with a sentence for each step and each referral.
//!
//! A step's details, such as a casting vote, follow its sentence unless all rule sets share them.

use super::rule::is_advice;
use super::{TextRenderer, without};
use crate::scenario::Scenario;
use crate::story::authority::{Row, main_stages};
use crate::story::words::list;
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{self, Decider, Ending, Next, Stage, Step};
use folkmoot_base::text::{Prose, is_plural, verb_ending_after};
use folkmoot_base::units::{BodyId, KindId, Money, StageId};

/// A kind of decision under one rule set.
type KindIn<'s> = (&'s Scenario, KindId);

/// The way of the requests of one row under one rule set.
pub struct PlainWay {
    pub steps: Vec<String>,
    /// The spending limits on the way, and for a single rule set the quorums of its meetings.
    pub background: Vec<String>,
}

/// Words the way of a row under one of several rule sets.
pub fn way(sets: &[&Scenario], set: usize, row: &Row) -> PlainWay {
    let find = |scenario: &Scenario| {
        scenario.kinds.iter().position(|kind| kind.name == row.kind).map(KindId::at)
    };
    let Some(id) = find(sets[set]) else {
        return PlainWay {
            steps: Prose::of("there is no such decision").0,
            background: Vec::new(),
        };
    };
    let kind = &sets[set].kinds[id.idx()];
    let mut walker = WayWriter {
        text: TextRenderer { scenario: sets[set] },
        kind: id,
        compared: sets.iter().map(|it| Some((*it, find(it)?))).collect(),
        cost: row.band.cost(),
        main: main_stages(&kind.route, row.band.cost()),
        visited: Vec::new(),
        sentences: Vec::new(),
    };

    if row.needs_no_approval[set] || walker.main.is_empty() {
        walker.say("no approval is needed");
    }
    for (place, stage) in walker.main.clone().into_iter().enumerate() {
        walker.describe(stage, if place == 0 { "" } else { "then " });
    }

    // A limit that changes is stated once, as a clause, and not again on each of its rows.
    let is_kept = |limit: &String| sets.iter().all(|it| limit_texts(it).contains(limit));
    let mut background = Prose::default();
    for stage in walker.visited.iter().map(|id| &kind.route[id.idx()]) {
        let Decider::Body(body) = stage.decider else { continue };
        if sets.len() == 1 && stage.at_meeting {
            let meets = sets[set].bodies[body.idx()].meets.as_ref();
            let quorum = meets.and_then(|it| it.first_quorum_for(stage));
            if quorum.is_some() {
                background = background
                    .and(walker.text.attendance_text(body, quorum))
                    .and_any(meets.and_then(|it| walker.text.second_call_text(it)));
            }
        }

        // A limit does not bind a body if another approves later.
        let is_last = walker.main.last().is_some_and(|last| kind.route[last.idx()] == *stage);
        if row.pays && (stage.beyond.is_some() || is_last || sets.len() == 1) {
            background = background.and_any(walker.text.body_limit_text(body).filter(is_kept));
        }
    }
    background = background.and_any(walker.text.kind_limit_text(kind).filter(is_kept));
    PlainWay { steps: walker.sentences, background: folkmoot_base::format::distinct(background.0) }
}

/// Words the spending limits of all bodies and kinds of decision.
fn limit_texts(scenario: &Scenario) -> Vec<String> {
    let text = TextRenderer { scenario };
    let of_bodies = (0..scenario.bodies.len()).map(|at| text.body_limit_text(BodyId::at(at)));
    let of_kinds = scenario.kinds.iter().map(|kind| text.kind_limit_text(kind));
    of_bodies.chain(of_kinds).flatten().collect()
}

/// Returns the details of a stage that its counterpart lacks; `None` if it has no counterpart.
pub(in crate::story) fn changed_details(
    own: KindIn,
    at: usize,
    other: KindIn,
) -> Option<Vec<String>> {
    let [own_route, other_route] = [own, other].map(|(set, kind)| &set.kinds[kind.idx()].route);
    let stage = &own_route[at];
    let who = |scenario, stage| TextRenderer { scenario }.who_decides(stage);
    let is_renamed = |it: &Stage| {
        own_route.iter().all(|kept| kept.name != it.name)
            && it.mechanism.key() == stage.mechanism.key()
    };

    let namesake = other_route.iter().position(|it| it.name == stage.name);
    let counterpart = namesake.or_else(|| {
        other_route.iter().position(|it| is_renamed(it) && who(other.0, it) == who(own.0, stage))
    })?;
    Some(without(details(own, at), &details(other, counterpart)).0)
}

/// Returns all that the sentences of a stage and its referrals leave out.
fn details((scenario, kind): KindIn, at: usize) -> Prose {
    let text = TextRenderer { scenario };
    let stage = &scenario.kinds[kind.idx()].route[at];
    let undescribed = Stage {
        optional: None,
        is_skipped_if_urgent: false,
        recuses_proposer: false,
        recuses_beneficiaries: false,
        recused_groups: Vec::new(),
        ..stage.clone()
    };

    let mut details = text
        .plain_rule(stage)
        .details
        .then(text.conditions_clause(kind, at, &undescribed))
        .and_any(stage.optional.map(|share| format!("{share} of requests take this step")))
        .and_any(
            stage.lapses_after.map(|time| format!("the time to decide is {}", text.fmt_time(time))),
        )
        .then(text.queue_clause(stage));
    for (ending, case, next) in [
        (Ending::Pass, "it passes", stage.on_pass),
        (Ending::Block, "it is refused", stage.on_block),
        (Ending::Lapse, "it is not decided", stage.on_lapse),
    ] {
        if matches!(next, Next::Revise { .. }) {
            details = details.then(text.describe_next_step(ending, case, next));
        }
    }
    details
}

/// Follows a route, and words each stage once.
struct WayWriter<'s> {
    text: TextRenderer<'s>,
    kind: KindId,
    /// The kind under every rule set; `None` where one lacks it.
    compared: Vec<Option<KindIn<'s>>>,
    cost: Money,
    /// The stages of a request that passes each of them.
    main: Vec<StageId>,
    visited: Vec<StageId>,
    sentences: Vec<String>,
}

impl WayWriter<'_> {
    fn say(&mut self, sentence: &str) {
        self.sentences.extend(Prose::of(sentence).0);
    }

    /// Words a stage after some opening words, and then its details and its referrals.
    fn describe(&mut self, id: StageId, opening: &str) {
        let scenario = self.text.scenario;
        let stage = &scenario.kinds[self.kind.idx()].route[id.idx()];
        self.visited.push(id);

        let optional = if stage.optional.is_some() { "if asked, " } else { "" };
        let urgent = if stage.is_skipped_if_urgent { "unless it is urgent, " } else { "" };
        let summary = self.text.plain_rule(stage).summary;
        self.say(&format!(
            "{opening}{optional}{urgent}{summary}{}",
            describe_recusal(scenario, stage)
        ));

        let own = (scenario, self.kind);
        let changed: Vec<_> =
            self.compared.iter().map(|other| changed_details(own, id.idx(), (*other)?)).collect();
        for detail in details(own, id.idx()).0 {
            if changed.iter().any(|it| it.as_ref().is_none_or(|it| it.contains(&detail))) {
                self.sentences.push(detail);
            }
        }
        self.describe_endings(id, stage);
    }

    fn describe_endings(&mut self, id: StageId, stage: &Stage) {
        let route = &self.text.scenario.kinds[self.kind.idx()].route;
        let who = self.text.who_decides(stage);
        let has_later_steps = self.main.iter().any(|later| later.0 > id.0);
        match stage.on_pass {
            Next::Accept if has_later_steps => self.say("if it passes there, that is final"),
            Next::Reject => self.say("even if it passes there, it is rejected"),
            _ => {}
        }

        let does = if is_plural(&who) { "do" } else { "does" };
        let verb = if stage.mechanism.asks() == Asks::Objection { "block" } else { "refuse" };
        let refused = format!("if {who} {verb}{} it, ", verb_ending_after(&who));
        let undecided = format!("if {who} {does} not decide, ");
        for (case, next) in [(refused, stage.on_block), (undecided, stage.on_lapse)] {
            match next {
                _ if is_advice(stage) => {}
                Next::Escalate(target) => self.refer(&case, target),
                Next::Continue if has_later_steps => self.say(&(case + "it goes on anyway")),
                Next::Continue | Next::Accept => self.say(&(case + "it counts as approved")),
                Next::Reject | Next::Revise { .. } => {}
            }
        }

        // A stage that follows anyway is no referral.
        if let Some(target) = stage.beyond
            && !self.main.contains(&target)
        {
            self.refer(&format!("above the limit of {who}, "), target);
        }
        if !self.main.contains(&id)
            && let Step::Enter(next) | Step::Escalate(next) =
                route::advance(route, id, Ending::Pass, self.cost, u8::MAX)
            && !self.main.contains(&next)
        {
            self.refer(&format!("after {who}, "), next);
        }
    }

    /// Words a referral, and its stage unless that has a sentence elsewhere.
    fn refer(&mut self, case: &str, target: StageId) {
        if !self.main.contains(&target) && !self.visited.contains(&target) {
            return self.describe(target, case);
        }

        let stage = &self.text.scenario.kinds[self.kind.idx()].route[target.idx()];
        let place = if stage.mechanism.asks() == Asks::Nothing {
            "the waiting period".to_owned()
        } else {
            self.text.who_decides(stage)
        };
        self.say(&format!("{case}it goes to {place}"));
    }
}

/// Names those who stand aside, after a semicolon; empty if nobody does.
fn describe_recusal(scenario: &Scenario, stage: &Stage) -> String {
    let mut recused = Vec::new();
    recused.extend(stage.recuses_proposer.then(|| "the proposer".to_owned()));
    recused.extend(stage.recuses_beneficiaries.then(|| "those who benefit".to_owned()));
    recused
        .extend(stage.recused_groups.iter().map(|id| format!("the {}", scenario.people(id.idx()))));
    if recused.is_empty() {
        return String::new();
    }
    format!("; {} may not take part", list(&recused))
}
