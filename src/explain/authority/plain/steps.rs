//! The way of a request, with a sentence for each step and each referral.
//!
//! A step's details, such as a casting vote, follow its sentence unless all rule sets share them.

use super::{TextRenderer, without};
use crate::authority::{Course, Row, Waypoint};
use crate::words::list;
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{self, Decider, Ending, Next, Stage, Step};
use folkmoot_base::text::{Prose, is_plural, verb_ending_after};
use folkmoot_base::units::{BodyId, KindId, Money, StageId};
use folkmoot_engine::scenario::Scenario;

/// A kind of decision under one rule set.
type KindIn<'s> = (&'s Scenario, KindId);

/// The way of the requests of one row under one rule set.
pub struct PlainWay {
    /// The words for each step, in order.
    pub steps: Vec<String>,
    /// The spending limits on the way, and for a single rule set the quorums of its meetings.
    pub background: Vec<String>,
    /// The entries of `steps` that give details of a step which another rule set lacks.
    pub details_of_new_steps: Vec<String>,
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
            details_of_new_steps: Vec::new(),
        };
    };
    let kind = &sets[set].kinds[id.idx()];
    let course = Course::of(&kind.route, row.band.cost());
    let mut walker = WayWriter {
        text: TextRenderer { scenario: sets[set] },
        kind: id,
        compared: sets.iter().map(|it| Some((*it, find(it)?))).collect(),
        cost: row.band.cost(),
        course: &course,
        visited: Vec::new(),
        sentences: Vec::new(),
        details_of_new_steps: Vec::new(),
    };

    if row.needs_no_approval[set] || course.main.is_empty() {
        walker.say("no approval is needed");
    }
    walker.describe_all(&course.main, "");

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
        let is_last = course.main.last().is_some_and(|last| kind.route[last.id.idx()] == *stage);
        if row.pays && (stage.beyond.is_some() || is_last || sets.len() == 1) {
            background = background.and_any(walker.text.body_limit_text(body).filter(is_kept));
        }
    }
    background = background.and_any(walker.text.kind_limit_text(kind).filter(is_kept));
    PlainWay {
        steps: walker.sentences,
        background: folkmoot_base::format::distinct(background.0),
        details_of_new_steps: walker.details_of_new_steps,
    }
}

/// Words the spending limits of all bodies and kinds of decision.
fn limit_texts(scenario: &Scenario) -> Vec<String> {
    let text = TextRenderer { scenario };
    let of_bodies = (0..scenario.bodies.len()).map(|at| text.body_limit_text(BodyId::at(at)));
    let of_kinds = scenario.kinds.iter().map(|kind| text.kind_limit_text(kind));
    of_bodies.chain(of_kinds).flatten().collect()
}

/// Returns the details of a stage that its counterpart for requests of the same cost lacks; `None`
/// if it has no counterpart.
pub(crate) fn changed_details(
    own: KindIn,
    id: StageId,
    other: KindIn,
    cost: Money,
) -> Option<Vec<String>> {
    let counterpart = counterpart(own, id, other, cost)?;
    Some(without(details(own, id.idx()), &details(other, counterpart.idx())).0)
}

/// Returns the stage of another rule set in which the same body decides on requests of this cost by
/// the same mechanism. Among several, the name breaks the tie, and then the order. Without any, it
/// is the stage of the same name that such requests can reach.
fn counterpart(own: KindIn, id: StageId, other: KindIn, cost: Money) -> Option<StageId> {
    let stage =
        |(set, kind): KindIn<'_>, id: StageId| set.kinds[kind.idx()].route[id.idx()].clone();
    let question = |kind: KindIn, id: StageId| {
        let stage = stage(kind, id);
        (TextRenderer { scenario: kind.0 }.who_decides(&stage), stage.mechanism.key())
    };
    let reachable =
        |(set, kind): KindIn| route::reachable_or_referred(&set.kinds[kind.idx()].route, cost);
    let [own_alike, candidates] = [own, other].map(|kind| {
        let mut stages = reachable(kind);
        stages.retain(|it| question(kind, *it) == question(own, id));
        stages
    });

    let is_namesake = |it: &StageId| stage(other, *it).name == stage(own, id).name;
    if candidates.is_empty() {
        return reachable(other).into_iter().find(is_namesake);
    }
    let namesake = candidates.iter().find(|it| is_namesake(it));
    let place = own_alike.iter().position(|it| *it == id)?;
    namesake.or(candidates.get(place)).or(candidates.last()).copied()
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
    course: &'s Course<'s>,
    visited: Vec<StageId>,
    sentences: Vec<String>,
    details_of_new_steps: Vec<String>,
}

impl WayWriter<'_> {
    fn say(&mut self, sentence: &str) {
        self.sentences.extend(Prose::of(sentence).0);
    }

    /// Words some stages that follow each other, the first after some opening words.
    fn describe_all(&mut self, waypoints: &[Waypoint], opening: &str) {
        self.visited.extend(waypoints.iter().map(|it| it.id));
        for (place, waypoint) in waypoints.iter().enumerate() {
            self.describe(*waypoint, if place == 0 { opening } else { "then " });
        }
    }

    /// Words a stage after some opening words, and then its details and its referrals.
    fn describe(&mut self, waypoint: Waypoint, opening: &str) {
        let scenario = self.text.scenario;
        let id = waypoint.id;
        let stage = self.course.respelled(waypoint);

        let optional = if stage.optional.is_some() { "if asked, " } else { "" };
        let urgent = if stage.is_skipped_if_urgent { "unless it is urgent, " } else { "" };
        let advice = if self.course.is_advice(id) { "as advice that binds nobody, " } else { "" };
        let summary = self.text.plain_rule(&stage).summary;
        let recusal = describe_recusal(scenario, &stage);
        self.say(&format!("{opening}{optional}{urgent}{advice}{summary}{recusal}"));

        let own = (scenario, self.kind);
        let changed: Vec<_> = self
            .compared
            .iter()
            .map(|other| changed_details(own, id, (*other)?, self.cost))
            .collect();
        for detail in details(own, id.idx()).0 {
            if changed.iter().any(Option::is_none) {
                self.details_of_new_steps.push(detail.clone());
            }
            if changed.iter().any(|it| it.as_ref().is_none_or(|it| it.contains(&detail))) {
                self.sentences.push(detail);
            }
        }
        self.describe_endings(waypoint, &stage);
    }

    /// Words where a request goes from a stage, unless it goes on if it passes and ends otherwise.
    fn describe_endings(&mut self, waypoint: Waypoint, stage: &Stage) {
        let who = self.text.who_decides(stage);
        let after = |ending| self.course.after(waypoint.id, ending);
        let [after_pass, after_block, after_lapse] = Ending::ALL.map(after);
        match stage.on_pass {
            Next::Accept => self.say("if it passes there, that is final"),
            Next::Reject => self.say("even if it passes there, it is rejected"),
            Next::Escalate(_) => self.refer("if it passes there, ", waypoint, after_pass),
            Next::Continue | Next::Revise { .. } => {}
        }

        let does = if is_plural(&who) { "do" } else { "does" };
        let refused = if stage.mechanism.asks() == Asks::Objection {
            "if an objection stands, ".to_owned()
        } else {
            format!("if {who} refuse{} it, ", verb_ending_after(&who))
        };
        let undecided = format!("if {who} {does} not decide, ");
        let is_advice = self.course.is_advice(waypoint.id);
        for (case, next, step) in [
            (refused, stage.on_block, after_block),
            (undecided.clone(), stage.on_lapse, after_lapse),
        ] {
            match next {
                _ if is_advice && next == stage.on_pass => {}
                Next::Escalate(_) => self.refer(&case, waypoint, step),
                Next::Continue if waypoint.has_later_stages() => {
                    self.say(&(case + "it goes on anyway"))
                }
                Next::Continue | Next::Accept => self.say(&(case + "it counts as approved")),
                Next::Reject | Next::Revise { .. } => {}
            }
        }

        // Readers do not expect that a request can fail for lack of advice.
        if is_advice && stage.on_lapse == Next::Reject && stage.can_end(Ending::Lapse) {
            self.say(&(undecided + "it lapses"));
        }

        // A stage that follows anyway is no referral.
        if let Some(target) = stage.beyond
            && self.course.on_main_way(target).is_none()
        {
            self.refer(&format!("above the limit of {who}, "), waypoint, Step::Escalate(target));
        }
    }

    /// Words a referral, and its stages unless they have sentences elsewhere.
    fn refer(&mut self, case: &str, from: Waypoint, step: Step) {
        let Some(target) = step.stage() else { return };
        let branch = self.course.branch(from, step, &self.visited);
        if !branch.is_empty() {
            return self.describe_all(&branch, case);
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
