//! The routes as a graph, for whatever draws it. Arrows are found by walking each route as the
//! engine does, with a cost from every range that its limits tell apart; an ending that a rule
//! never has gets none.

use super::TextRenderer;
use crate::rule_summary::{members, rule_and_blocking_text, unequal_weight_note};
use crate::words::times;
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{self, Decider, Ending, Next, Route, Stage, Step};
use folkmoot_base::text::{capital, visible};
use folkmoot_base::units::{Money, StageId};
use folkmoot_engine::scenario::Scenario;
use serde::Serialize;
use std::collections::BTreeMap;

/// The route of one kind of decision, as a graph of boxes and arrows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Flowchart {
    /// The proposal, then each stage in the order of the route, then acceptance.
    pub stations: Vec<Station>,
}

/// A box of a flowchart: the request, a stage, or acceptance.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Station {
    /// The box's heading, which for a stage begins with its number.
    pub title: String,
    /// Who decides there, and how; may be empty.
    pub text: String,
    /// The arrows that leave this box.
    pub arrows: Vec<Arrow>,
}

/// One way out of a box.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Arrow {
    /// Whether proposals that pass take this arrow, rather than those that are blocked or lapse.
    pub passes: bool,
    /// The condition under which the arrow is taken; empty if it always is.
    pub label: String,
    /// The box or the end to which the arrow leads.
    pub to: Destination,
}

/// Where an arrow leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Destination {
    /// To a box, by its place in the chart.
    Station(usize),
    /// Out of the route, with a word for how.
    End(&'static str),
}

/// The exits of one box. Maps the index of an ending and a destination to the indices of the cost
/// ranges that take that exit.
type ExitsByEnding = BTreeMap<(usize, Destination), Vec<usize>>;

/// Builds a flowchart for each kind of decision.
pub fn flowcharts(scenario: &Scenario) -> Vec<Flowchart> {
    scenario
        .kinds
        .iter()
        .map(|kind| TextRenderer { scenario }.flowchart(&kind.name, &kind.route))
        .collect()
}

/// Renders flowcharts as one Mermaid diagram.
pub fn mermaid(charts: &[Flowchart]) -> String {
    let letter = |letter: char| {
        if "\"#&<>`|\\$*_".contains(letter) {
            format!("#{};", u32::from(letter))
        } else {
            letter.into()
        }
    };
    // Mermaid reads `%%` as the start of a directive, even inside a label.
    let literal = |text: &str| {
        visible(text).chars().map(letter).collect::<String>().replace("%%", "#37;#37;")
    };

    let mut text = "flowchart TD\n".to_owned();
    for (kind, chart) in charts.iter().enumerate() {
        for (idx, station) in chart.stations.iter().enumerate() {
            text += &match [&station.title, &station.text].map(|words| literal(words)) {
                [title, words] if words.is_empty() => format!("  k{kind}_{idx}([\"{title}\"])\n"),
                [title, words] => format!("  k{kind}_{idx}[\"<b>{title}</b><br>{words}\"]\n"),
            };

            for Arrow { passes, label, to } in &station.arrows {
                let label = if label.is_empty() {
                    String::new()
                } else {
                    format!("|\"{}\"|", literal(label))
                };
                let to = match to {
                    Destination::Station(idx) => idx.to_string(),
                    Destination::End(fate) => format!("{idx}_{fate}([\"{}\"])", capital(fate)),
                };
                text += &format!(
                    "  k{kind}_{idx} {}{label} k{kind}_{to}\n",
                    if *passes { "-->" } else { "-.->" }
                );
            }
        }
    }
    text
}

impl TextRenderer<'_> {
    fn flowchart(&self, name: &str, route: &Route) -> Flowchart {
        let limits = route
            .iter()
            .flat_map(|stage| [stage.guard.cost_above, stage.guard.cost_at_most])
            .flatten();
        let mut tops: Vec<Money> = limits.chain([Money(u64::MAX)]).collect();
        tops.sort();
        tops.dedup();
        let station = |(idx, outlets): (usize, &ExitsByEnding)| {
            let stage = idx.checked_sub(1).and_then(|at| route.get(at));
            let title = match stage {
                Some(stage) => format!("{idx}. {}", capital(&self.scenario.called(&stage.name))),
                None if idx == 0 => format!("Request: {}", self.scenario.called(name)),
                None => "Accepted".to_owned(),
            };
            let idle = if outlets.is_empty() { " No request reaches this step." } else { "" };
            let text = stage.map_or_else(String::new, |stage| self.stage_summary(stage) + idle);
            Station { title, text, arrows: self.stage_arrows(idx, stage, outlets, &tops) }
        };
        Flowchart {
            stations: trace_stage_exits(route, &tops).iter().enumerate().map(station).collect(),
        }
    }

    fn stage_summary(&self, stage: &Stage) -> String {
        let who = match stage.decider {
            Decider::Body(body) => members(self.scenario, body),
            Decider::OwnCell | Decider::Nobody => "the members of the proposer's team".to_owned(),
        };
        let (description, enough) = rule_and_blocking_text(self.scenario, stage, &who, "");
        let enough = enough.map_or_else(String::new, |enough| format!("; it is blocked {enough}"));
        let limit = stage.lapses_after.map_or_else(String::new, |limit| {
            format!("; it lapses after {}", self.fmt_time(limit))
        });
        let end = if stage.on_pass == Next::Reject { "; then it is rejected" } else { "" };
        let unless_urgent = if stage.is_skipped_if_urgent { "unless urgent: " } else { "" };
        let choice = if stage.optional.is_some() { "optional: " } else { unless_urgent };
        capital(&format!(
            "{choice}{description}{enough}{}{limit}{end}.",
            unequal_weight_note(self.scenario, stage)
        ))
    }

    fn stage_arrows(
        &self,
        idx: usize,
        stage: Option<&Stage>,
        outlets: &ExitsByEnding,
        tops: &[Money],
    ) -> Vec<Arrow> {
        let leads = stage.map(|stage| [stage.on_pass, stage.on_block, stage.on_lapse]);
        let are_one = leads.is_some_and(|[_, block, lapse]| block == lapse);
        let cheapest = outlets.values().map(|ranges| ranges[0]).min();

        let arrow = |(&(ending, to), ranges): (&(usize, Destination), &Vec<usize>)| {
            let both = are_one && outlets.contains_key(&(1, to)) && outlets.contains_key(&(2, to));
            let is_referral = stage
                .and_then(|stage| stage.beyond)
                .is_some_and(|higher| to == Destination::Station(higher.idx() + 1))
                && outlets.keys().any(|(other, elsewhere)| *other == ending && *elsewhere != to);
            let case = match Ending::ALL[ending] {
                Ending::Pass
                    if stage.is_some_and(|stage| stage.mechanism.asks() == Asks::Nothing) =>
                {
                    "after the wait"
                }
                Ending::Pass if is_referral => "passes, beyond the limit",
                Ending::Pass => "passes",
                Ending::Block if both => "blocked or lapses",
                Ending::Block => "blocked",
                Ending::Lapse if both => return None,
                Ending::Lapse => "lapses",
            };

            let often = |n: u8| if n == 2 { "twice".to_owned() } else { times(n.into()) };
            let case = leads.map(|leads| match leads[ending] {
                Next::Revise { at_most, .. } if to == Destination::Station(idx) => {
                    format!("{case}: revised, {} at most", often(at_most))
                }
                Next::Revise { .. } => "after the last revision".to_owned(),
                Next::Accept | Next::Continue | Next::Reject | Next::Escalate(_) => case.to_owned(),
            });

            let is_fork =
                outlets.values().any(|other| other.iter().any(|range| !ranges.contains(range)));
            let costs = ranges
                .chunk_by(|one, next| one + 1 == *next)
                .filter(|_| is_fork)
                .filter_map(|run| {
                    let last = run[run.len() - 1];
                    let above = run[0]
                        .checked_sub(1)
                        .filter(|below| Some(*below) >= cheapest)
                        .map(|below| tops[below]);
                    self.describe_cost_range(above, (last + 1 < tops.len()).then(|| tops[last]))
                });

            let label: Vec<String> = case
                .into_iter()
                .chain(costs.reduce(|low, high| format!("{low}, or {high}")))
                .collect();
            Some(Arrow { passes: ending == 0, label: label.join(", "), to })
        };
        outlets.iter().filter_map(arrow).collect()
    }
}

/// Walks a route to find the exits of each box. `tops` holds the upper end of each range of costs.
fn trace_stage_exits(route: &Route, tops: &[Money]) -> Vec<ExitsByEnding> {
    let mut outlets = vec![ExitsByEnding::new(); route.len() + 2];
    for (range, &cost) in tops.iter().enumerate() {
        let mut open = vec![(0, Ending::Pass, route::begin(route, cost))];
        let mut seen = vec![false; route.len()];
        while let Some((from, ending, step)) = open.pop() {
            let may_skip = matches!(step, Step::Enter(id) if route[id.idx()].optional.is_some() || route[id.idx()].is_skipped_if_urgent);
            open.extend(
                route::skip(route, step, cost)
                    .filter(|_| may_skip)
                    .map(|other_way| (from, ending, other_way)),
            );

            let to = match step {
                Step::Enter(id) | Step::Escalate(id) | Step::Revise(id, _) => {
                    if !std::mem::replace(&mut seen[id.idx()], true) {
                        open.extend(
                            next_steps(route, id, cost)
                                .map(|(ending, step)| (id.idx() + 1, ending, step)),
                        );
                        let referred = route[id.idx()].beyond.map(Step::Escalate);
                        open.extend(referred.map(|step| (id.idx() + 1, Ending::Pass, step)));
                    }
                    Destination::Station(id.idx() + 1)
                }
                Step::Passed => Destination::Station(route.len() + 1),
                Step::Rejected | Step::Lapsed => Destination::End("fails"),
                Step::Withdrawn => Destination::End("withdrawn"),
            };

            let ranges = outlets[from].entry((ending as usize, to)).or_default();
            ranges.push(range);
            ranges.dedup();
        }
    }
    outlets
}

/// Returns each possible ending of a stage with the step that follows, both before the first
/// revision and after the last.
fn next_steps(route: &Route, id: StageId, cost: Money) -> impl Iterator<Item = (Ending, Step)> {
    let stage = &route[id.idx()];
    let soonest = stage.mechanism.tempo(stage.at_meeting).soonest;
    let may_be = move |ending: &Ending| {
        soonest[*ending as usize].is_some()
            || *ending == Ending::Lapse && stage.lapses_after.is_some()
    };
    let steps = move |ending| {
        [0, u8::MAX].map(|revisions| (ending, route::advance(route, id, ending, cost, revisions)))
    };
    Ending::ALL.into_iter().filter(may_be).flat_map(steps)
}
