//! The money plot: where the money is.
//!
//! Amounts that add up are stacked, most important at the bottom, each labelled with its name and
//! final value.

use super::axis::Scale;
use super::canvas::Canvas;
use super::frame::Frame;
use super::labels::{self, Label};
use folkmoot_engine::metrics::id;
use folkmoot_runs::quantity::attack_clause;

use super::number::amount;
use super::over_time::{TimeAxes, empty_reason, last_day};
use super::panel::{self, add_heading};
use super::scenario_page::Page;
use super::style::{
    AMBER, BLACK, GREEN, GREY, LineStyle, ORANGE, PALE, PURPLE, SKY, TEAL, THICK, THIN, WHITE,
};
use super::{Story, titles};
use folkmoot_runs::folder::Date;

/// Space for amounts left of an axis.
const Y_LABEL_WIDTH: f64 = 62.0;
/// The maximum width of the labels beside the panel.
const MAX_LABEL_WIDTH: f64 = 230.0;
const PANEL_HEIGHT: f64 = 260.0;

/// The metric, label and style of each area, from free money at the bottom to money that is gone at
/// the top.
const STACKED_AREAS: [(&str, &str, LineStyle); 5] = [
    (id::MONEY_UNCOMMITTED, "free", LineStyle { ink: TEAL, dash: &[] }),
    (id::MONEY_COMMITTED, "promised", LineStyle { ink: SKY, dash: &[] }),
    (id::MONEY_SPENT, "spent", LineStyle { ink: GREEN, dash: &[] }),
    (id::MONEY_DIVERTED, "stolen", LineStyle { ink: AMBER, dash: &[] }),
    (id::MONEY_WITHDRAWN, "taken by leavers", LineStyle { ink: ORANGE, dash: &[] }),
];
const COSTS_AREA: (&str, &str, LineStyle) =
    (id::COSTS_PAID, "fixed costs", LineStyle { ink: GREY, dash: &[] });
const AUDITS_AREA: (&str, &str, LineStyle) =
    (id::CONTROL_COST, "paid for audits", LineStyle { ink: PURPLE, dash: &[] });
const LOST_AREA: (&str, &str, LineStyle) =
    (id::MONEY_LOST, "lost in shocks", LineStyle { ink: PALE, dash: &[] });

/// An amount over time: an area, or the line of a sum.
struct MoneySeries {
    label: &'static str,
    line_style: LineStyle,
    /// Mean over runs at each date.
    values_by_date: Vec<Date>,
}

/// The height of an edge between two areas at each date.
type Edge = [(f64, Option<f64>)];

/// Returns the money page of a scenario, with a second panel for its attack if it has one.
pub(crate) fn page<'s>(story: &'s Story) -> Page<'s> {
    let stories: Vec<&Story> = [story].into_iter().chain(story.attacked.as_deref()).collect();
    Page {
        finding: titles::money(story),
        subject: "where the money is",
        signs: Vec::new(),
        notes: String::new(),
        rows: vec![panel::row(PANEL_HEIGHT); stories.len()],
        draw: Box::new(move |canvas, rows| {
            for (at, (story, room)) in stories.into_iter().zip(rows).enumerate() {
                let attack = if at > 0 { attack_clause(&[story.scenario]) } else { None };
                let heading =
                    attack.map_or("Where is the money?".to_owned(), |it| format!("And if {it}?"));
                draw_panel(canvas, *room, story, &heading);
            }
        }),
    }
}

fn draw_panel(canvas: &mut Canvas, room: Frame, story: &Story, heading: &str) {
    let areas = stacked_series(story);
    let totals = total_series(story);
    let sign = story.scenario.currency.as_str();

    let unit = if sign.is_empty() { String::new() } else { format!("in {sign}; ") };
    let note = format!("{unit}means over runs; the areas add up to what was paid in");
    let room = add_heading(canvas, room, heading, &note);
    let texts = label_texts(&areas, &totals, sign);
    let beside = labels::width(texts.iter().map(String::as_str), MAX_LABEL_WIDTH);
    let frame = Frame { left: room.left + Y_LABEL_WIDTH, right: room.right - beside, ..room };
    draw_stacked_areas(canvas, frame, &areas, &totals, texts);
}

/// Returns the areas, which add up to the money paid in. Recovered money is free again, so it is
/// subtracted from the stolen money.
fn stacked_series(story: &Story) -> Vec<MoneySeries> {
    let series = |(id, label, line_style): (&str, _, _)| MoneySeries {
        label,
        line_style,
        values_by_date: story.series(id).to_vec(),
    };
    let is_used = |id: &str| titles::last_mean(story, id) > Some(0.0);
    let optional = [COSTS_AREA, AUDITS_AREA, LOST_AREA].into_iter().filter(|(id, ..)| is_used(id));
    let area = |spec: (&str, _, _)| {
        let mut area = series(spec);
        if spec.0 == id::MONEY_DIVERTED && is_used(id::MONEY_RECOVERED) {
            area.label = "stolen, not recovered";
            for (date, recovered) in
                area.values_by_date.iter_mut().zip(story.series(id::MONEY_RECOVERED))
            {
                date.mean = date.mean.map(|stolen| stolen - recovered.mean.unwrap_or(0.0));
            }
        }
        area
    };
    STACKED_AREAS.into_iter().chain(optional).map(area).collect()
}

/// Returns the line of the money paid in, and a second line for the pledges if they differ from it.
fn total_series(story: &Story) -> Vec<MoneySeries> {
    let paid_in = story.series(id::MONEY_PAID_IN);
    let pledged = story.series(id::MONEY_PLEDGED);
    let differs =
        paid_in.iter().zip(pledged).any(|(paid_in, pledged)| match (paid_in.mean, pledged.mean) {
            (Some(paid_in), Some(pledged)) => (paid_in - pledged).abs() > 1e-6 * pledged.abs(),
            _ => true,
        });
    let line = |label, dates: &[Date], dash| MoneySeries {
        label,
        line_style: LineStyle { ink: BLACK, dash },
        values_by_date: dates.to_vec(),
    };
    match (pledged.is_empty(), differs) {
        (true, _) => vec![line("paid in", paid_in, &[])],
        (false, false) => vec![line("pledged and paid in", paid_in, &[])],
        (false, true) => vec![line("paid in", paid_in, &[]), line("pledged", pledged, &[6.0, 3.0])],
    }
}

/// Returns the labels beside the panel. The totals come first, so that their labels stand above
/// that of an empty area at the same height.
fn label_texts(areas: &[MoneySeries], totals: &[MoneySeries], sign: &str) -> Vec<String> {
    let text = |one: &MoneySeries| {
        final_value(one)
            .map_or(one.label.to_owned(), |value| format!("{} {sign}{}", one.label, amount(value)))
    };
    totals.iter().chain(areas).map(text).collect()
}

fn final_value(amount: &MoneySeries) -> Option<f64> {
    amount.values_by_date.last()?.mean
}

/// Draws the areas from the bottom up, the totals over them and the labels to the right of the
/// frame. Draws a placeholder if there is no money to show.
fn draw_stacked_areas(
    canvas: &mut Canvas,
    frame: Frame,
    areas: &[MoneySeries],
    totals: &[MoneySeries],
    texts: Vec<String>,
) {
    let all = areas.iter().chain(totals).map(|amount| amount.values_by_date.as_slice());
    let most = all.clone().flatten().filter_map(|date| date.mean).fold(0.0, f64::max);
    let Some(last) = last_day(all.clone()).filter(|_| most > 0.0) else {
        return panel::draw_placeholder(
            canvas,
            frame,
            empty_reason(all, "nobody pays in any money"),
        );
    };

    let edges = cumulative_edges(areas);
    let most = edges.iter().flatten().filter_map(|(_, high)| *high).fold(most, f64::max);
    let ground = TimeAxes::new(frame, last, Scale::from_zero(most, 6));
    ground.draw(canvas, "");

    for (area, (below, above)) in areas.iter().zip(edges.iter().zip(&edges[1..])) {
        fill_area(canvas, &ground, area, below, above);
    }
    for edge in &edges[1..] {
        ground
            .stretches(edge.iter().copied())
            .iter()
            .for_each(|stretch| canvas.line(stretch, THIN, WHITE));
    }

    for total in totals {
        for stretch in
            ground.stretches(total.values_by_date.iter().map(|date| (date.day, date.mean)))
        {
            canvas.dashed(&stretch, THICK, total.line_style);
        }
    }

    // Names stand at the ends of the lines and at the middle of the areas' ends.
    let at_end = |edge: &Edge| edge.last().and_then(|(_, level)| *level);
    let middles = edges
        .iter()
        .zip(&edges[1..])
        .map(|(below, above)| Some((at_end(below)? + at_end(above)?) / 2.0));
    let places = totals.iter().map(final_value).chain(middles).zip(totals.iter().chain(areas));
    let label = |((value, amount), text): ((Option<f64>, &MoneySeries), String)| {
        Some(Label { y: ground.at(0.0, value?).1, text, look: amount.line_style })
    };
    labels::draw(canvas, frame, MAX_LABEL_WIDTH, places.zip(texts).filter_map(label).collect());
}

/// Returns the edges between the stacked areas, starting with the zero line. A missing amount
/// leaves a gap in all edges above it.
fn cumulative_edges(areas: &[MoneySeries]) -> Vec<Vec<(f64, Option<f64>)>> {
    let mut edges =
        vec![areas[0].values_by_date.iter().map(|date| (date.day, Some(0.0))).collect::<Vec<_>>()];
    for area in areas {
        let below = edges.last().expect("the ground is there");
        let amounts =
            area.values_by_date.iter().map(|date| date.mean).chain(std::iter::repeat(None));
        let above = below
            .iter()
            .zip(amounts)
            .map(|(&(day, level), more)| (day, level.zip(more).map(|(level, more)| level + more)));
        edges.push(above.collect());
    }
    edges
}

fn fill_area(
    canvas: &mut Canvas,
    ground: &TimeAxes,
    area: &MoneySeries,
    below: &Edge,
    above: &Edge,
) {
    let both: Vec<(f64, Option<(f64, f64)>)> =
        below.iter().zip(above).map(|(&(day, low), &(_, high))| (day, low.zip(high))).collect();
    for piece in both.split(|(_, both)| both.is_none()).filter(|piece| piece.len() > 1) {
        let edge = |of: fn((f64, f64)) -> f64| {
            piece.iter().filter_map(move |&(day, both)| Some(ground.at(day, of(both?))))
        };
        let outline: Vec<(f64, f64)> =
            edge(|both| both.1).chain(edge(|both| both.0).rev()).collect();
        canvas.fill(&outline, area.line_style.ink);
    }
}
