//! The map: who gives the money, which bodies a request passes, and who asks.

use super::condition;
use super::guesses::{Guess, guesses};
use crate::edit::join;
use crate::roles::{
    body_of, drawn_kind, funders, gives_money, is_own_limit, is_team, kind_without_teams,
    name_of_step, pledged, with_article,
};
use crate::session::Pair;
use folkmoot_base::format;
use folkmoot_base::rules::Stage;
use folkmoot_base::text::capital;
use folkmoot_base::units::Money;
use folkmoot_engine::scenario::{Body, Group, Scenario};
use folkmoot_explain::authority::{AuthorityTable, describe_step};
use serde::Serialize;

/// The most parts that a row of the map shows before it folds the rest away.
const MAX_IN_ROW: usize = 8;
/// The most seats of a body that are drawn as dots.
const MAX_DOTS: u32 = 12;

const MAX_OTHER_ROWS: usize = 4;

#[derive(Serialize)]
pub struct Map {
    pub heading: &'static str,
    pub funders: Row,
    /// The stages of the route for the kind of decision in `drawn_kind`, with the last stage first.
    /// Leaves out the stages in which a team decides alone up to some cost.
    pub steps: Vec<Step>,
    pub teams: Row,
    /// Sentences that say who decides the kinds of decision that the map does not draw, one per row
    /// of the authority table, cut off at `MAX_OTHER_ROWS` lines.
    pub other_kinds: Vec<String>,
    pub guesses: Vec<Guess>,
}

#[derive(Serialize)]
pub struct Row {
    pub parts: Vec<Part>,
    n_shown: usize,
    /// The label for the parts that are folded away, such as `and 12 more`.
    more: Option<String>,
    can_add: bool,
}

#[derive(Serialize)]
pub struct Part {
    /// The path of the part's group, body or cell in the scenario; `None` for a step that no named
    /// body decides.
    path: Option<String>,
    pub name: String,
    pub detail: String,
    /// The length of a funder's bar: the sum of the group's pledges as a share of the largest such
    /// sum. `None` for a group that only pays dues, and for bodies and teams.
    bar: Option<f64>,
}

#[derive(Serialize)]
pub struct Step {
    pub part: Part,
    /// The number of the body's seats, and how many more that is than the step has in the baseline,
    /// at least 0. Both are 0 if the step has no named body, or too many seats to draw as dots.
    dots: [u32; 2],
    seats: String,
    /// The label of the arrow into this step, such as `every request` or `then, if escalated`. Of
    /// the stage's conditions, it gives only cost limits and escalation.
    pub condition: String,
    /// Whether no request comes to this step from the one that is drawn below it.
    pub is_alternative: bool,
    /// The step's conditions of cost and escalation in the baseline, in words; `None` if they are
    /// unchanged or the step is new.
    earlier_condition: Option<String>,
    /// The description of the step's rule, meetings and electors in the baseline; `None` if it is
    /// unchanged or the step is new.
    earlier_rule: Option<String>,
}

impl Row {
    fn new(parts: Vec<Part>, can_add: bool) -> Row {
        let n_more = parts.len().saturating_sub(MAX_IN_ROW);
        let more = (n_more > 0).then(|| format!("and {} more", format::count(n_more)));
        Row { n_shown: parts.len() - n_more, parts, more, can_add }
    }
}

/// Builds the map of the draft. Its steps show how they differ from the baseline, and its guesses
/// are the baseline's. `has_written` says that the start page's form of six questions wrote the
/// scenario.
pub(crate) fn map(pair: &Pair, has_written: bool) -> Map {
    let table = AuthorityTable::of(&pair.scenarios());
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

    let route = drawn_kind(scenario).map_or(&[][..], |kind| &kind.route[..]);
    let stages: Vec<&Stage> = route.iter().filter(|stage| !is_own_limit(stage)).collect();
    let steps = (0..stages.len()).rev().map(|at| step(pair, &table, stages[at], &stages[..at]));
    let steps = steps.collect();

    let cells = scenario.cells.iter().map(|cell| part("cells", &cell.name, String::new(), None));
    let sources = scenario.sources.iter().filter(|it| !it.is_motion && scenario.cells.is_empty());
    let askers = format::distinct(sources.map(|source| &scenario.bodies[source.body.idx()].name));
    let askers =
        askers.into_iter().map(|key| part("bodies", key, "can submit requests".to_owned(), None));

    let takes_teams = !scenario.cells.is_empty() || kind_without_teams(scenario).is_some();
    let is_partnership = funders(scenario).count() > 1 && !scenario.cells.is_empty();
    Map {
        heading: if is_partnership { "Our partnership" } else { "Our organisation" },
        funders: Row::new(givers.map(giver).collect(), largest > 0.0),
        steps,
        teams: Row::new(cells.chain(askers).collect(), takes_teams),
        other_kinds: other_kinds(scenario, &table),
        guesses: guesses(&pair.sides[0], has_written),
    }
}

fn other_kinds(scenario: &Scenario, table: &AuthorityTable) -> Vec<String> {
    let main = drawn_kind(scenario).map(|kind| &kind.name);
    let rows = table.rows.iter().filter(|row| Some(&row.kind) != main);
    let mut lines: Vec<String> =
        rows.map(|row| format!("{}: {}", row.label(), row.way_in_words(1))).collect();

    if lines.len() > MAX_OTHER_ROWS {
        let n_more = lines.split_off(MAX_OTHER_ROWS - 1).len();
        lines.push(format!("The table has {n_more} more rows."));
    }
    lines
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

/// Returns a label for all requests on the map's route: the name of the main kind of decision, or
/// `every request` if there is only one kind.
fn name_all_requests(scenario: &Scenario) -> String {
    match drawn_kind(scenario) {
        Some(kind) if scenario.kinds.len() > 1 => {
            format!("\u{201c}{}\u{201d}", capital(&scenario.called(&kind.name)))
        }
        _ => "every request".to_owned(),
    }
}

/// Returns whether some cost meets the conditions of both stages.
fn share_a_cost(one: &Stage, other: &Stage) -> bool {
    let begins_below =
        |stage: &Stage, top: Option<Money>| top.is_none() || stage.guard.cost_above < top;
    begins_below(one, other.guard.cost_at_most) && begins_below(other, one.guard.cost_at_most)
}

/// Labels the arrow into a stage. `below` has the stages that are drawn below it, in their order.
fn describe_way_in(scenario: &Scenario, stage: &Stage, below: &[&Stage]) -> String {
    let costs = condition(stage, &scenario.currency);
    let start = match below.iter().rposition(|earlier| share_a_cost(earlier, stage)) {
        Some(at) if at + 1 == below.len() => "then".to_owned(),
        Some(at) => format!("after {}", with_article(&name_of_step(scenario, below[at]))),
        None if costs.is_empty() => return name_all_requests(scenario),
        None => return format!("requests {costs}"),
    };
    if costs.is_empty() { start } else { format!("{start}, {costs}") }
}

fn step(pair: &Pair, table: &AuthorityTable, stage: &Stage, below: &[&Stage]) -> Step {
    let [baseline, scenario] = pair.scenarios();
    let detail = describe_with_terms(scenario, stage, table, 1);
    let route = drawn_kind(baseline).into_iter().flat_map(|kind| kind.route.iter());
    let earlier = route.into_iter().find(|other| other.name == stage.name);

    let arrow = |stage: &Stage| describe_way_in(scenario, stage, below);

    let body = body_of(scenario, stage);
    let name = name_of_step(scenario, stage);
    let n_seats = body.map_or(0, |body| body.seats(&scenario.groups));
    let before = earlier.and_then(|stage| body_of(baseline, stage));
    let n_new = n_seats.saturating_sub(before.map_or(0, |body| body.seats(&baseline.groups)));

    let is_cell = |body: &&Body| scenario.cells.iter().any(|cell| cell.name == body.name);
    let path = body.map(|it| join(if is_cell(&it) { "cells" } else { "bodies" }, &it.name));
    Step {
        earlier_rule: earlier
            .map(|it| describe_with_terms(baseline, it, table, 0))
            .filter(|old| *old != detail),
        part: Part { path, name: capital(&name), detail, bar: None },
        dots: if n_seats <= MAX_DOTS { [n_seats, n_new] } else { [0, 0] },
        seats: match n_seats {
            0 => String::new(),
            1 => "1 seat".to_owned(),
            n => format!("{} seats", format::count(n)),
        },
        condition: arrow(stage),
        is_alternative: below.last().is_some_and(|last| !share_a_cost(last, stage)),
        earlier_condition: earlier.filter(|old| arrow(old) != arrow(stage)).map(|old| {
            let costs = condition(old, &scenario.currency);
            if costs.is_empty() { name_all_requests(baseline) } else { costs }
        }),
    }
}

/// Describes a stage's rule as the table of who decides what does. Adds the terms of the body's
/// meetings if the stage waits for one, and who elects the body. `set` is the index of `scenario`
/// among the rule sets of `table`.
fn describe_with_terms(
    scenario: &Scenario,
    stage: &Stage,
    table: &AuthorityTable,
    set: usize,
) -> String {
    let kind = drawn_kind(scenario).map_or("", |kind| &kind.name);
    let step = describe_step(scenario, kind, stage);
    let Some(body) = body_of(scenario, stage) else { return step };

    let mut parts = Vec::new();
    if stage.at_meeting {
        let line = table.bodies.iter().find(|line| line.body == body.name);
        // The first part says who sits there, as the map does.
        let terms = line.into_iter().flat_map(|line| line.parts[set].iter().skip(1));
        parts.extend(terms.map(|cell| cell.text.clone()));
    }
    if let Some(election) = &body.elected {
        parts.push(format!(
            "elected by the {}",
            scenario.called(&scenario.bodies[election.by.idx()].name)
        ));
    }
    if parts.is_empty() { step } else { format!("{step} {}.", capital(&parts.join("; "))) }
}
