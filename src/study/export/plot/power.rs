//! The plot of power by group: what the rules give, what money gives, and what resulted.

use super::Story;
use super::axis::Frame;
use super::canvas::Canvas;
use super::group_styles::assign_line_styles;
use super::interval_rows::{self, Span, ValueAxis};
use super::legend::{self, LegendEntry};
use super::lines::{self, Line};
use super::number::Notation;
use super::panel::{self, add_heading};
use super::phases;
use super::scenario_page::Page;
use super::style::{GREY, LineStyle, PALE};
use super::titles;
use folkmoot_base::stats;
use folkmoot_base::units::share_of;
use folkmoot_model::scenario::Scenario;

/// Height of the panels over time.
const PLOT_HEIGHT: f64 = 84.0;

const WEIGHT_SHARE_METRIC: &str = "weight_share";
const POWER_INDEX_METRICS: [&str; 2] = ["banzhaf", "stage_banzhaf"];
const DEPENDENCY_METRIC: &str = "dependency";
const DECISIVE_SHARE_METRIC: &str = "decisive_share";

const TEAMS_DECIDE_NOTE: &str = "each team decides for itself";

/// The picture of a story.
pub fn page<'s>(story: &'s Story) -> Page<'s> {
    let [whole_route, stage] = POWER_INDEX_METRICS;
    let n_values = |family| story.groups(family).iter().flat_map(|(_, id)| story.series(id)).filter_map(|date| date.mean).count();
    // A change may add a second body to the route, from which day on only the stage has an index.
    let (index, note) = if n_values(whole_route) >= n_values(stage).max(1) {
        (whole_route, "Banzhaf index of the whole route there, by votes and quota alone")
    } else {
        (stage, "Banzhaf index of that stage alone, by its votes and quota")
    };
    let votes = describe_votes(story.scenario);
    let panels = [
        (WEIGHT_SHARE_METRIC, "Who holds the votes?", votes.as_str(), "nobody votes there"),
        (index, "Who could turn an outcome?", note, "no index for the rule there, or too many unequal voters to count"),
        (
            DEPENDENCY_METRIC,
            "Whose leaving would hurt most?",
            "share of the runway that would go with the group's largest funder",
            "there is never so much money left that one funder's part would be missed",
        ),
    ];
    let weights = group_importance(story, &panels.map(|(family, ..)| family));
    let looks = assign_line_styles(&weights);
    // What is true of one team only would pass for the whole.
    let teams_decide = story.scenario.all_versions().all(|(.., rules)| rules.teams_decide());
    let of_teams = |family: &str| family != DEPENDENCY_METRIC && teams_decide;
    let drawn = panels.map(|(family, question, note, why)| {
        let lines = group_lines(story, family, &looks);
        let has_any = lines.iter().flat_map(|line| &line.dates).any(|date| date.mean.is_some_and(|mean| mean > 0.0));
        if has_any && !of_teams(family) {
            Ok((question, note.to_owned(), lines))
        } else {
            Err((question, if of_teams(family) { TEAMS_DECIDE_NOTE } else { why }))
        }
    });
    let mut notes = caption_notes(story, &weights, &looks);
    for (question, why) in drawn.iter().filter_map(|panel| panel.as_ref().err()) {
        notes += &format!(" {question} Not drawn: {why}.");
    }
    if !teams_decide && story.scenario.all_versions().any(|(.., rules)| rules.teams_decide()) {
        notes += " While each team decides for itself, the votes are those in the team that asks for most.";
    }
    let drawn: Vec<_> = drawn.into_iter().flatten().collect();
    let timeline = story.timeline();
    let marks = phases::marks(&timeline);
    let height = PLOT_HEIGHT + phases::height(&marks);
    let page = Page {
        finding: titles::power(story),
        subject: "who holds power",
        signs: legend::ALL.map(|sign| LegendEntry { inks: [GREY, PALE], ..sign }).to_vec(),
        notes,
        rows: drawn.iter().map(|_| height).chain([interval_rows::height(looks.len())]).map(panel::row).collect(),
        draw: Box::new(move |canvas, rows| {
            let beside = drawn.iter().map(|(_, _, lines)| lines::label_width(lines)).fold(0.0, f64::max);
            for (row, (question, note, lines)) in rows.iter().zip(&drawn) {
                let room = add_heading(canvas, *row, question, note);
                lines::draw(canvas, room, lines, beside, &marks);
            }
            draw_decisive_shares(canvas, rows[drawn.len()], story, &looks);
        }),
    };
    phases::with_key(page, &timeline)
}

/// Says in which stage the votes are counted.
fn describe_votes(scenario: &Scenario) -> String {
    let last_word = |rules: &Scenario| {
        let (source, stage) = rules.last_word()?;
        Some(scenario.called(&rules.kinds[rules.sources[source.idx()].kind.idx()].route[stage.idx()].name))
    };
    match last_word(scenario) {
        first if scenario.all_versions().any(|(.., rules)| last_word(rules) != first) => {
            "share of the votes in the last word on the dearest requests, under the rules in force".to_owned()
        }
        Some(name) => format!("share of the votes in \u{2018}{name}\u{2019}, the last word on the dearest requests"),
        None => String::new(),
    }
}

/// What came of it: the decisions that a group turned.
fn draw_decisive_shares(canvas: &mut Canvas, room: Frame, story: &Story, looks: &[Option<LineStyle>]) {
    let note = "decisions that would have gone another way had all of the group stayed away";
    let room = add_heading(canvas, room, "Who did turn decisions?", note);
    let span = |((label, id), look): ((String, String), &Option<LineStyle>)| Span {
        label,
        summary: story.summary(&id).copied(),
        inks: [look.map_or(GREY, |look| look.ink), PALE],
    };
    let spans: Vec<Span> = story.groups(DECISIVE_SHARE_METRIC).into_iter().zip(looks).map(span).collect();
    let why = "nothing was decided, or only several proposals together";
    let across = ValueAxis { measure: Notation::PERCENT, unit: " %", what: "share of all decisions", why };
    interval_rows::draw(canvas, room, &spans, &across);
}

/// How much each group matters: its part of what the means of a panel add up to, summed over the panels.
fn group_importance(story: &Story, families: &[&str]) -> Vec<f64> {
    let mut weights = vec![0.0; story.scenario.groups.len()];
    for family in families {
        let mean = |(_, id): &(String, String)| {
            let means: Vec<f64> = story.series(id).iter().filter_map(|date| date.mean).collect();
            stats::mean(&means).unwrap_or(0.0)
        };
        let means: Vec<f64> = story.groups(family).iter().map(mean).collect();
        let whole: f64 = means.iter().sum();
        weights.iter_mut().zip(&means).for_each(|(weight, mean)| *weight += share_of(*mean, whole).unwrap_or(0.0));
    }
    weights
}

fn group_lines(story: &Story, family: &str, looks: &[Option<LineStyle>]) -> Vec<Line> {
    let groups = story.groups(family).into_iter().zip(looks);
    groups.map(|((label, id), look)| Line { label, look: *look, dates: story.series(&id).to_vec() }).collect()
}

fn caption_notes(story: &Story, weights: &[f64], looks: &[Option<LineStyle>]) -> String {
    let groups = story.groups(WEIGHT_SHARE_METRIC).into_iter().zip(weights.iter().zip(looks));
    let others = groups.filter(|(_, (weight, look))| look.is_none() && **weight > 0.0);
    let names: Vec<String> = others.map(|((name, _), _)| name).collect();
    let grey = match names.len() {
        0 => String::new(),
        1..=12 => format!(" In grey, for they matter least here: {}.", names.join(", ")),
        n => format!(" In grey, for they matter least here: {n} groups."),
    };
    format!("Runs without a value at a date are left out there.{grey}")
}
