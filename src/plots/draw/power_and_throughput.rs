//! Plots power balance against throughput, with a labelled point and its intervals for each rule
//! set.

use super::axis::AxisRange;
use super::canvas::{Anchor, Canvas, width_of};
use super::chart::{self, Axis, Estimate};
use super::frame::Frame;
use super::labels::shortened;
use super::number::{days, percent, typeset};
use super::scenario_page::Page;
use super::style::{Font, GREY, NAME, NOTE, STRONG, THICK, THIN, WHITE};
use super::{panel, point_labels};
use crate::RuleSetSummary;
use folkmoot_base::format;
use folkmoot_base::math::{exp, ln};
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::id;
use folkmoot_runs::folder::MeanEstimate;
use std::f64::consts::LN_2;

/// The widest name of a rule set and of a group, and the height of a line of a label.
const MAX_NAME_WIDTHS: [f64; 2] = [200.0, 110.0];
const LINE_HEIGHT: f64 = 13.0;

/// The most points for which both axes are linear and include 0. More points need the room.
const MAX_POINTS_FROM_ZERO: usize = 4;

/// The smallest share on a logarithmic axis.
const MIN_LOG_SHARE: f64 = 1e-4;

/// The metric that stands in for power balance in results that lack it.
const DECISIVE: &str = id::DECISIVE_SHARE_TOP;

struct Point<'s> {
    set: &'s RuleSetSummary,
    /// Value delivered, then the share of power.
    at: Estimate,
}

/// Returns the page of power balance against throughput. Rule sets that lack a value are named in
/// the caption. `index` is the label of useful work, if that is shown as an index.
pub(crate) fn page<'s>(sets: &'s [RuleSetSummary], index: Option<&'s str>) -> Page<'s> {
    let n_with = |id: &str| sets.iter().filter(|set| set.metrics.contains_key(id)).count();
    let is_formal = n_with(RuleSetSummary::BALANCE) >= n_with(DECISIVE).min(2);
    let (id, up) = if is_formal {
        (RuleSetSummary::BALANCE, "Largest share of voting power, of one member")
    } else {
        (DECISIVE, "Decisive role of the most decisive group")
    };

    // All points must be on one scale.
    let [followed, finished] = RuleSetSummary::WORK;
    let work = if n_with(followed) >= n_with(finished) { followed } else { finished };

    let estimate = |set: &RuleSetSummary, id: &str| {
        let MeanEstimate { mean, interval } = *set.metrics.get(id)?;
        Some(interval.map_or([mean; 3], |ends| [ends.low, mean, ends.high]))
    };
    let point = |set| Some(Point { set, at: [estimate(set, work)?, estimate(set, id)?] });
    let points: Vec<Point> = sets.iter().filter_map(point).collect();

    let missing: Vec<&str> =
        sets.iter().filter(|set| point(set).is_none()).map(|set| set.name.as_str()).collect();
    let missing = if missing.is_empty() {
        String::new()
    } else {
        format!(" Not drawn, for lack of a value: {}.", missing.join(", "))
    };

    Page {
        finding: Some(capital(&title(&points))),
        subject: "",
        signs: Vec::new(),
        notes: format!(
            "Means over runs, with 95 % intervals. Labels give the time to decide{}.{missing}",
            if is_formal { ", and the group with the most voting power" } else { "" }
        ),
        rows: vec![panel::row((220.0 + 22.0 * points.len() as f64).min(520.0))],
        draw: Box::new(move |canvas, rows| {
            let room = rows[0];
            if points.is_empty() {
                return panel::draw_placeholder(canvas, room, "no rule set has both measures");
            }

            let frame = Frame {
                left: room.left + panel::Y_MARGIN,
                top: room.top + 24.0,
                bottom: room.bottom - panel::AXIS,
                ..room
            };
            let scale =
                if points.len() > MAX_POINTS_FROM_ZERO { "; each line down halves it" } else { "" };
            canvas.text(
                &format!("{up} (lower is more balanced{scale})"),
                (room.left, room.top),
                Anchor::Left,
                NAME,
            );

            let cut =
                if value_range(&points).low > 0.0 { "; the axis does not start at 0" } else { "" };
            let across = &match index {
                Some(label) => format!("{}: more is better{cut}", capital(label)),
                None if work == finished => {
                    format!("Work finished by the end, a month (more is better{cut})")
                }
                None => format!("Useful work a month (more is better{cut})"),
            };
            canvas.text(
                across,
                (f64::midpoint(frame.left, frame.right), frame.bottom + 24.0),
                Anchor::Middle,
                NAME,
            );

            draw_chart(canvas, frame, &points);
        }),
    }
}

/// The lead in the top member's share from which a brief counts it.
const MIN_POWER_LEAD: f64 = 0.05;

/// Returns a title that names the best rule set on each axis. A rule set is not named if its
/// interval overlaps that of another, or if its lead in power is too small to count.
fn title(points: &[Point]) -> String {
    let best = |axis: usize, sign: f64| {
        let (at, best) = points
            .iter()
            .enumerate()
            .max_by(|a, b| (sign * a.1.at[axis][1]).total_cmp(&(sign * b.1.at[axis][1])))?;
        let [low, _, high] = best.at[axis];
        let margin = if axis == 1 { MIN_POWER_LEAD } else { 1e-9 };
        let overlaps =
            |other: &Point| other.at[axis][0] <= high + margin && low <= other.at[axis][2] + margin;
        let is_clear = points.iter().enumerate().all(|(idx, other)| idx == at || !overlaps(other));
        is_clear.then(|| format!("\u{2018}{}\u{2019}", best.set.name))
    };

    let finding = match (best(0, 1.0), best(1, -1.0)) {
        _ if points.len() < 2 => return "Power balance against throughput".to_owned(),
        (Some(work), Some(most_even)) if work == most_even => {
            format!("{work} gets the most done and shares power most evenly")
        }
        (Some(work), Some(most_even)) => {
            format!("{work} gets the most done; {most_even} shares power most evenly")
        }
        (Some(work), None) => format!("{work} gets the most done"),
        (None, Some(most_even)) => format!("{most_even} shares power most evenly"),
        (None, None) => "no rule set clearly leads in throughput or power balance".to_owned(),
    };
    format!("If our assumptions are right, {finding}")
}

/// Returns the range of the value axis. It includes 0, so that a small difference looks small,
/// unless many points need the room.
fn value_range(points: &[Point]) -> AxisRange {
    let values = points.iter().flat_map(|point| point.at[0]);
    if points.len() > MAX_POINTS_FROM_ZERO {
        return AxisRange::covering(values, 0.3);
    }
    let AxisRange { low, high } = AxisRange::covering(values.chain([0.0, 0.01]), 0.0);
    AxisRange { low: 1.1 * low, high: high + 0.3 * (high - low) }
}

fn draw_chart(canvas: &mut Canvas, frame: Frame, points: &[Point]) {
    let is_log = points.len() > MAX_POINTS_FROM_ZERO;
    let height = |share: f64| if is_log { ln(share.max(MIN_LOG_SHARE)) / LN_2 } else { share };
    let estimates: Vec<Estimate> =
        points.iter().map(|point| [point.at[0], point.at[1].map(height)]).collect();

    let heights = || estimates.iter().flat_map(|estimate| estimate[1]);
    let low = heights().fold(f64::MAX, f64::min);
    let high = heights().fold(f64::MIN, f64::max);
    let x = value_range(points);
    let (y, n_ticks) = if is_log {
        let y = AxisRange { low: (low - 0.5).min(high - 1.8), high: high + 0.3 };
        (y, (y.high - y.low) as usize + 1)
    } else {
        (AxisRange { low: 0.0, high: (1.2 * high).clamp(0.01, 1.08) }, 8)
    };

    let value_label = |value: &f64| typeset(&format::trimmed(*value, 3));
    let share_label = |at: &f64| {
        format!("{} %", format::trimmed(100.0 * if is_log { exp(at * LN_2) } else { *at }, 2))
    };
    let axes = [
        Axis { range: x, n_ticks: 8, label: &value_label },
        Axis { range: y, n_ticks, label: &share_label },
    ];
    chart::draw_points(canvas, frame, axes, &estimates);

    let at = |across: f64, up: f64| {
        (x.at(across, frame.left, frame.right), y.at(up, frame.bottom, frame.top))
    };
    let dots: Vec<(f64, f64)> = estimates.iter().map(|[x, y]| at(x[1], y[1])).collect();
    let arms = estimates
        .iter()
        .flat_map(|[x, y]| [(at(x[0], y[1]), at(x[2], y[1])), (at(x[1], y[2]), at(x[1], y[0]))]);
    let arms = arms.map(|(from, to)| Frame {
        left: from.0 - 1.0,
        top: from.1 - 1.0,
        right: to.0 + 1.0,
        bottom: to.1 + 1.0,
    });
    let taken: Vec<Frame> = arms.chain([mark_better_corner(canvas, frame)]).collect();

    let labels = label_lines(points);
    let size = |lines: &Vec<(String, Font)>| {
        (
            lines.iter().map(|(text, font)| width_of(text, *font)).fold(0.0, f64::max),
            LINE_HEIGHT * lines.len() as f64,
        )
    };
    let places =
        point_labels::place(frame, &dots, &labels.iter().map(size).collect::<Vec<_>>(), &taken);

    for ((lines, place), dot) in labels.iter().zip(&places).zip(&dots) {
        canvas.fill_box((place.left, place.top), (place.right, place.bottom), WHITE.faded(0.85));
        if let Some(leader) = point_labels::leader(*dot, place) {
            canvas.line(&leader, THIN, GREY);
        }
        // Text is aligned towards its dot, so that the name is next to it.
        let (x, side) = if place.right < dot.0 {
            (place.right, Anchor::Right)
        } else {
            (place.left, Anchor::Left)
        };
        for (line, (text, font)) in lines.iter().enumerate() {
            canvas.text(text, (x, place.top + 1.0 + LINE_HEIGHT * line as f64), side, *font);
        }
    }
}

fn label_lines(points: &[Point]) -> Vec<Vec<(String, Font)>> {
    let names = shortened(
        &points.iter().map(|point| point.set.name.as_str()).collect::<Vec<&str>>(),
        MAX_NAME_WIDTHS[0],
        STRONG,
    );
    let lines = |(point, name): (&Point, String)| {
        let wait = RuleSetSummary::WAITS.iter().find_map(|id| point.set.mean(id)).map(days);
        let group = point.set.power.strongest().and_then(|group| {
            Some(format!(
                "top group: {} {}",
                shortened(&[&group.name], MAX_NAME_WIDTHS[1], NOTE)[0],
                percent(group.formal_power?)
            ))
        });
        let facts = wait.into_iter().chain(group).reduce(|wait, group| format!("{wait}; {group}"));
        [(name, STRONG)].into_iter().chain(facts.map(|facts| (facts, NOTE))).collect()
    };
    points.iter().zip(names).map(lines).collect()
}

/// Draws an arrow into the lower right corner, and returns the space that it takes.
fn mark_better_corner(canvas: &mut Canvas, frame: Frame) -> Frame {
    let x = frame.right - 8.0;
    let y = frame.bottom - 8.0;
    canvas.line(&[(x - 14.0, y - 14.0), (x, y)], THICK, GREY);
    canvas.line(&[(x - 8.0, y), (x, y), (x, y - 8.0)], THICK, GREY);
    canvas.text("better", (x - 18.0, y - 12.0), Anchor::Right, Font { ink: GREY, ..STRONG });
    Frame { left: x - 58.0, top: y - 18.0, ..frame }
}
