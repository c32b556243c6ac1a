//! The map: who gives the money, which bodies a request passes, and who asks.

use super::condition;
use super::values::mechanism;
use crate::edit::join;
use crate::roles::{
    body_of, describe_majority, funders, gives_money, is_own_limit, is_team, main_kind, pledged,
    with_article,
};
use crate::session::{Pair, Side};
use folkmoot_base::format;
use folkmoot_base::rules::Stage;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::text::capital;
use folkmoot_model::scenario::{Body, Group, Kind, Scenario};
use folkmoot_study::export::brief::numbers::duration_words;
use serde::Serialize;

/// A row shows so many parts before it folds, and a body so many seats as dots.
const MAX_IN_ROW: usize = 8;
const MAX_DOTS: u32 = 12;

#[derive(Serialize)]
pub struct Map {
    pub heading: &'static str,
    pub funders: Row,
    /// The last step first.
    pub steps: Vec<Step>,
    pub teams: Row,
    /// A sentence on each other kind of decision; beside a main kind that pays somebody, only on those that do too.
    pub other_kinds: Vec<String>,
}

#[derive(Serialize)]
pub struct Row {
    pub parts: Vec<Part>,
    n_shown: usize,
    /// What stands for the rest: `and 12 more`.
    more: Option<String>,
    can_add: bool,
}

#[derive(Serialize)]
pub struct Part {
    /// `None` if it has no table of its own.
    path: Option<String>,
    pub name: String,
    pub detail: String,
    /// Its money as a share of the largest funder's.
    bar: Option<f64>,
}

#[derive(Serialize)]
pub struct Step {
    pub part: Part,
    /// Its seats, and those of them that only the draft has; none if there are too many for dots.
    dots: [u32; 2],
    seats: String,
    /// Which requests come to it, and which did in the baseline if that differs.
    pub condition: String,
    earlier_condition: Option<String>,
    /// How it decides in the baseline, if that differs.
    earlier_rule: Option<String>,
}

impl Row {
    fn new(parts: Vec<Part>, can_add: bool) -> Row {
        let n_more = parts.len().saturating_sub(MAX_IN_ROW);
        let more = (n_more > 0).then(|| format!("and {} more", format::count(n_more)));
        Row { n_shown: parts.len() - n_more, parts, more, can_add }
    }
}

pub(crate) fn map(pair: &Pair) -> Map {
    let scenario = &pair.sides[1].scenario;
    let part = |table: &str, key: &str, detail: String, bar| Part {
        path: Some(join(table, key)),
        name: capital(&scenario.called(key)),
        detail,
        bar,
    };
    let largest = funders(scenario).map(pledged).fold(0.0, f64::max);
    let givers = scenario.groups.iter().filter(|it| gives_money(it) && !is_team(scenario, it));
    let giver = |group: &Group| {
        let bar = (pledged(group) > 0.0).then(|| pledged(group) / largest);
        part("people", &group.name, describe_gift(scenario, group), bar)
    };
    let route = main_kind(scenario).map_or(&[][..], |kind| &kind.route[..]);
    let steps = route.iter().filter(|stage| !is_own_limit(stage)).enumerate();
    let mut steps: Vec<_> = steps.map(|(at, stage)| step(pair, stage, at)).collect();
    steps.reverse();
    let cells = scenario.cells.iter().map(|cell| part("cells", &cell.name, String::new(), None));
    let sources = scenario.sources.iter().filter(|it| !it.is_motion && scenario.cells.is_empty());
    let askers = format::distinct(sources.map(|source| &scenario.bodies[source.body.idx()].name));
    let askers =
        askers.into_iter().map(|key| part("bodies", key, "can submit requests".to_owned(), None));
    let is_partnership = funders(scenario).count() > 1 && !scenario.cells.is_empty();
    Map {
        heading: if is_partnership { "Our partnership" } else { "Our organisation" },
        funders: Row::new(givers.map(giver).collect(), largest > 0.0),
        steps,
        teams: Row::new(cells.chain(askers).collect(), !scenario.cells.is_empty()),
        other_kinds: describe_other_kinds(&pair.sides[1]),
    }
}

fn describe_other_kinds(side @ Side { scenario, .. }: &Side) -> Vec<String> {
    let Some(main) = main_kind(scenario) else { return Vec::new() };
    let is_shown = |kind: &&Kind| kind.name != main.name && (kind.pays_out || !main.pays_out);
    let others = scenario.kinds.iter().filter(is_shown);
    let stop = |stage: &Stage| {
        let mut who = body_of(scenario, stage).map_or_else(
            || "those who ask".to_owned(),
            |body| with_article(&scenario.called(&body.name)),
        );
        let mut on_map = main.route.iter().filter(|it| it.decider == stage.decider).peekable();
        if on_map.peek().is_some() && on_map.all(|it| it.mechanism.key() != stage.mechanism.key()) {
            who += &format!(" ({})", describe_rule(side, stage));
        }
        format!("{who} {}", condition(stage, &scenario.currency)).trim_end().to_owned()
    };
    let decides = |stage: &&Stage| stage.decider != Decider::Nobody;
    others
        .map(|kind| {
            let stops: Vec<_> = kind.route.iter().filter(decides).map(stop).collect();
            let way = if stops.is_empty() { "nobody".to_owned() } else { stops.join(", then ") };
            format!(
                "Requests of the kind \u{2018}{}\u{2019} go to {way}.",
                scenario.called(&kind.name)
            )
        })
        .collect()
}

fn describe_gift(scenario: &Scenario, group: &Group) -> String {
    let sum = format::with_currency(&scenario.currency, &format::fixed(pledged(group), 0));
    let gift = if pledged(group) > 0.0 { &sum } else { "dues" };
    if group.count == 1 {
        gift.to_owned()
    } else {
        format!("{gift} from {} members", format::count(group.count))
    }
}

fn step(pair: &Pair, stage: &Stage, at: usize) -> Step {
    let [baseline, scenario] = pair.scenarios();
    let detail = describe_rule(&pair.sides[1], stage);
    let route = main_kind(baseline).into_iter().flat_map(|kind| kind.route.iter());
    let earlier = route.into_iter().find(|other| other.name == stage.name);
    let arrow = |stage: &Stage| match (at, condition(stage, &scenario.currency)) {
        (0, all) if all.is_empty() => "every request".to_owned(),
        (_, all) if all.is_empty() => "then".to_owned(),
        (0, some) => format!("requests {some}"),
        (_, some) => format!("then, {some}"),
    };
    let body = body_of(scenario, stage);
    let name = match (body, stage.decider) {
        (Some(body), _) => scenario.called(&body.name),
        (None, Decider::OwnCell) => "those who ask".to_owned(),
        (None, _) => scenario.called(&stage.name),
    };
    let n_seats = body.map_or(0, |body| body.seats(&scenario.groups));
    let before = earlier.and_then(|stage| body_of(baseline, stage));
    let n_new = n_seats.saturating_sub(before.map_or(0, |body| body.seats(&baseline.groups)));
    let is_cell = |body: &&Body| scenario.cells.iter().any(|cell| cell.name == body.name);
    let path = body.map(|it| join(if is_cell(&it) { "cells" } else { "bodies" }, &it.name));
    Step {
        earlier_rule: earlier
            .map(|it| describe_rule(&pair.sides[0], it))
            .filter(|old| *old != detail),
        part: Part { path, name: capital(&name), detail, bar: None },
        dots: if n_seats <= MAX_DOTS { [n_seats, n_new] } else { [0, 0] },
        seats: match n_seats {
            0 => String::new(),
            1 => "1 seat".to_owned(),
            n => format!("{} seats", format::count(n)),
        },
        condition: arrow(stage),
        earlier_condition: earlier.map(arrow).filter(|old| *old != arrow(stage)),
    }
}

fn describe_rule(Side { scenario, resolved, .. }: &Side, stage: &Stage) -> String {
    let time = |ticks| duration_words(scenario.clock.days(ticks));
    let clock = stage.mechanism.clock().filter(|clock| clock.0 > 0 && !stage.at_meeting);
    let rule = describe_majority(scenario, stage).unwrap_or_else(|| {
        match (stage.mechanism.key(), stage.mechanism.weighting().basis) {
            ("consent", _) => "must agree".to_owned(),
            ("optimistic", _) => "can object".to_owned(),
            ("vote", Basis::Contribution) => "votes follow money".to_owned(),
            ("vote", Basis::Tokens) => "votes follow tokens".to_owned(),
            ("vote", _) => "a vote".to_owned(),
            (key, _) => mechanism(key).map_or(key, |term| &term.label).to_lowercase(),
        }
    });
    let special = body_of(scenario, stage)
        .and_then(|body| resolved.at(&(join("bodies", &body.name) + ".meets.special")));
    let when_needed = if special.is_some() { ", and when needed" } else { "" };
    let meets = body_of(scenario, stage).and_then(|body| body.meets.as_ref());
    let how = match (meets.filter(|meets| stage.at_meeting && meets.every.0 > 0), clock) {
        (Some(meets), _) => {
            format!(
                "{rule}; meets every {}{when_needed}",
                time(meets.every).trim_start_matches("one ")
            )
        }
        (None, Some(clock)) => format!("{rule}, for {}", time(clock)),
        (None, None) => rule,
    };
    let Some(election) = body_of(scenario, stage).and_then(|body| body.elected.as_ref()) else {
        return how;
    };
    let voters = scenario.called(&scenario.bodies[election.by.idx()].name);
    format!("{how}; elected by {}", with_article(&voters))
}
