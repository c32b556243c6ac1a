//! The map: who gives the money, which bodies a request passes, and who asks.

use super::condition;
use super::controls::{Control, Form, Scope};
use super::parts::{table_and_key, without};
use super::values::mechanism;
use crate::edit::{join, stage_path};
use crate::roles::{self, body_of, funders, gives_money, groups_of, is_team, main_kind, pledged};
use crate::session::Pair;
use folkmoot_base::format;
use folkmoot_base::rules::Stage;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::text::capital;
use folkmoot_model::scenario::{Body, Group, Scenario};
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
}

impl Row {
    fn new(parts: Vec<Part>, can_add: bool) -> Row {
        let n_more = parts.len().saturating_sub(MAX_IN_ROW);
        let more = (n_more > 0).then(|| format!("and {} more", format::count(n_more)));
        Row { n_shown: parts.len() - n_more, parts, more, can_add }
    }
}

pub(crate) fn map(pair: &Pair) -> Map {
    let [baseline, scenario] = pair.scenarios();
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
    // The arrow to the next step says what a team decides alone.
    let is_limit = |it: &&Stage| it.decider == Decider::OwnCell && it.guard.cost_at_most.is_some();
    let steps = route.iter().filter(|stage| !is_limit(stage)).enumerate();
    let mut steps = Vec::from_iter(steps.map(|(at, stage)| step([baseline, scenario], stage, at)));
    steps.reverse();
    let cells = scenario.cells.iter().map(|cell| part("cells", &cell.name, String::new(), None));
    let sources = scenario.sources.iter().filter(|it| !it.is_motion && scenario.cells.is_empty());
    let askers = format::distinct(sources.map(|source| &scenario.bodies[source.body.idx()].name));
    let askers =
        askers.into_iter().map(|key| part("bodies", key, "submit requests".to_owned(), None));
    let is_partnership = funders(scenario).count() > 1 && !scenario.cells.is_empty();
    Map {
        heading: if is_partnership { "Our partnership" } else { "Our organisation" },
        funders: Row::new(givers.map(giver).collect(), largest > 0.0),
        steps,
        teams: Row::new(cells.chain(askers).collect(), !scenario.cells.is_empty()),
    }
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

fn step([baseline, scenario]: [&Scenario; 2], stage: &Stage, at: usize) -> Step {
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
        part: Part {
            path,
            name: capital(&name),
            detail: describe_rule(scenario, stage),
            bar: None,
        },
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

fn describe_rule(scenario: &Scenario, stage: &Stage) -> String {
    let time = |ticks| duration_words(scenario.clock.days(ticks));
    let clock = stage.mechanism.clock().filter(|clock| clock.0 > 0 && !stage.at_meeting);
    let rule = match stage.mechanism.key() {
        "consent" => "must agree".to_owned(),
        "optimistic" => "can object".to_owned(),
        "vote" => match stage.mechanism.weighting().basis {
            Basis::Contribution => "votes follow money".to_owned(),
            Basis::Tokens => "votes follow tokens".to_owned(),
            _ => "a vote".to_owned(),
        },
        key => mechanism(key).map_or(key, |term| &term.label).to_lowercase(),
    };
    let meets = body_of(scenario, stage).and_then(|body| body.meets.as_ref());
    match (meets.filter(|meets| stage.at_meeting && meets.every.0 > 0), clock) {
        (Some(meets), _) => {
            format!("{rule}; meets every {}", time(meets.every).trim_start_matches("one "))
        }
        (None, Some(clock)) => format!("{rule}, for {}", time(clock)),
        (None, None) => rule,
    }
}

/// What a click on a part opens.
#[derive(Serialize)]
pub(crate) struct Card {
    path: String,
    name: String,
    controls: Vec<Control>,
    /// What else is removed with it.
    removal: Option<String>,
}

/// It shows the facts, which are the baseline's values, unless only the draft has the part.
pub(crate) fn card(pair: &Pair, path: &str) -> Option<Card> {
    let side = pair.sides.iter().find(|side| side.authored.at(path).is_some())?;
    let facts = Pair { sides: [side.clone(), side.clone()], ..pair.clone() };
    let (form, scenario) = (Form::new(&facts, &side.text), &side.scenario);
    let part @ [_, key] = table_and_key(side, path)?;
    let is_shown =
        |it: &Control| it.is_common && !it.text.is_empty() && !it.path.ends_with(".seats");
    let mut controls = Vec::from_iter(form.controls(path, Scope::All).into_iter().filter(is_shown));
    let find = |section: &str, end: &str| {
        let path = format!("{section}.{end}");
        form.controls(section, Scope::All)
            .into_iter()
            .find(|it| it.path == path && !it.text.is_empty())
    };
    if let Some((body, kind)) = body_at(scenario, part).zip(main_kind(scenario)) {
        let own = Vec::from_iter(groups_of(scenario, body).filter(|it| roles::pledged(it) <= 0.0));
        let counts = own.iter().filter_map(|group| {
            let mut control = find(&join("people", &group.name), "count")?;
            if group.name != key {
                control.label = format!("Members: {}", scenario.called(&group.name));
            }
            Some(control)
        });
        controls.splice(..0, counts);
        let stages =
            kind.route.iter().filter(|it| body_of(scenario, it).is_some_and(|it| it.name == key));
        controls.extend(
            stages.filter_map(|it| find(&stage_path(&kind.name, &it.name), "when.cost_above")),
        );
    }
    let (_, also) = without(side, part);
    Some(Card {
        path: path.to_owned(),
        name: capital(&scenario.called(key)),
        controls,
        removal: (!also.is_empty())
            .then(|| format!("Removing it also removes {}.", format::list(&also))),
    })
}

fn body_at<'s>(scenario: &'s Scenario, [table, key]: [&str; 2]) -> Option<&'s Body> {
    scenario.bodies.iter().find(|body| table == "bodies" && body.name == key)
}
