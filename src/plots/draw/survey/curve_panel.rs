//! One panel of the curves: an outcome along a lever, with its bands, the control and the ring.

use super::{axis_unit_suffix, notation_and_suffix};
use crate::draw::axis::{AxisRange, Scale};
use crate::draw::canvas::{Anchor, Canvas, width_of, wrap_text};
use crate::draw::frame::Frame;
use crate::draw::labels::{self, Label, shortened};
use crate::draw::style::{
    BLACK, GREY, GRID, LINE_STYLES, LineStyle, NAME, NOTE, PANEL, SMALL, THICK, THIN, VALUE,
};
use crate::draw::{number, trend};
use crate::survey::{Curve, Curves, Panel, Response, Subject, Survey};
use folkmoot_base::format::trimmed;
use folkmoot_base::math::{ln, pow};
use folkmoot_base::sort::StableSort;
use folkmoot_base::stats::Method;
use folkmoot_base::text::capital;
use std::ops::Range;

type Point = (f64, f64);

/// The room for the heading above a panel, and for the numbers below it and to its left.
const HEADING_HEIGHT: f64 = 26.0;
const HEADING_LINE_HEIGHT: f64 = 15.0;
const MAX_HEADING_LINES: usize = 3;
const NUMBERS_HEIGHT: f64 = 16.0;
const NUMBERS_WIDTH: f64 = 46.0;
/// The most room for the labels of level lines, and the least to the right of a panel.
const MAX_LABEL_WIDTH: f64 = 190.0;
const MIN_RIGHT_MARGIN: f64 = 6.0;
/// The least gap between two numbers on the axis.
const TICK_GAP: f64 = 8.0;

/// The most values of the lever that each get a dot and a number.
const MAX_MARKED_VALUES: usize = 12;
const DOT_RADIUS: f64 = 3.0;
const RING_RADIUS: f64 = 6.5;
const BAND_OPACITY: f64 = 0.14;
const LEVEL_STYLE: LineStyle = LineStyle { ink: GREY, dash: &[] };

/// The wait has a logarithmic axis if the longest is so many times the median of the settings.
const MIN_RATIO_TO_MEDIAN: f64 = 5.0;
/// The lever has a logarithmic axis if its largest value is so many times its smallest.
const MIN_RATIO_OF_VALUES: f64 = 100.0;

/// An axis: which values it covers, and the numbers on it.
struct Axis {
    range: AxisRange,
    is_logarithmic: bool,
    ticks: Vec<(f64, String)>,
}

impl Axis {
    /// Maps a value to a coordinate between those of the axis's ends.
    fn at(&self, value: f64, from: f64, to: f64) -> f64 {
        let value = if self.is_logarithmic { ln(value.max(f64::MIN_POSITIVE)) } else { value };
        self.range.at(value, from, to)
    }

    /// Returns a logarithmic axis between the round numbers around two positive values.
    fn logarithmic(low: f64, high: f64) -> Axis {
        let round = (-3..9).flat_map(|power| [1.0, 3.0].map(|it| it * pow(10.0, f64::from(power))));
        let first = round.clone().filter(|it| *it <= low).fold(0.001, f64::max);
        let last = round.clone().find(|it| *it >= high && *it > first).unwrap_or(high);

        let ticks = round.filter(|it| (first..=last).contains(it));
        Axis {
            range: AxisRange { low: ln(first), high: ln(last) },
            is_logarithmic: true,
            ticks: ticks.map(|it| (it, trend::short(it))).collect(),
        }
    }
}

/// The horizontal axis, which all panels share.
pub(super) struct Across {
    axis: Axis,
    title: String,
    has_dots: bool,
    /// The value of the present rules, if they have one.
    present: Option<f64>,
    /// The room to the right of the panels.
    margin: f64,
}

impl Across {
    pub(super) fn of(curves: &Curves, present: Option<usize>) -> Across {
        let values = curves.across.distinct();
        let [first, last] = [values[0], values[values.len() - 1]];
        let is_logarithmic = first > 0.0 && last >= MIN_RATIO_OF_VALUES * first;
        let ends = if is_logarithmic { [ln(first), ln(last)] } else { [first, last] };
        let range = AxisRange::covering(ends.into_iter(), 0.05);

        let has_dots = values.len() <= MAX_MARKED_VALUES;
        let mut ticks = if has_dots || is_logarithmic {
            values.iter().map(|value| (*value, trend::short(*value))).collect()
        } else {
            range.ticks(8)
        };

        let unit = curves.across.suffix.trim();
        for (value, label) in &mut ticks {
            if curves.across.is_quorum && value.abs() < f64::EPSILON {
                "none".clone_into(label);
            } else if unit == "%" {
                *label = format!("{}\u{a0}%", trimmed(*value, 1));
            }
        }

        let mut title = capital(curves.lever);
        if !["", "%"].contains(&unit) {
            title += &format!(", {unit}");
        }
        if is_logarithmic {
            title += " (log scale)";
        }

        let margin = match curves.levels.len() {
            0 => MIN_RIGHT_MARGIN,
            _ => labels::width(curves.levels.iter().map(|it| it.label.as_str()), MAX_LABEL_WIDTH),
        };
        let present = present.and_then(|at| curves.across.numbers[at]);
        Across { axis: Axis { range, is_logarithmic, ticks }, title, has_dots, present, margin }
    }

    /// Returns the part of a panel's room in which the lines are drawn.
    fn frame(&self, room: Frame) -> Frame {
        Frame {
            left: room.left + NUMBERS_WIDTH,
            top: room.top + HEADING_HEIGHT,
            right: room.right - self.margin,
            bottom: room.bottom - NUMBERS_HEIGHT,
        }
    }

    /// Writes the name of the lever below the room of the last panel.
    pub(super) fn draw_title(&self, canvas: &mut Canvas, room: Frame) {
        let frame = self.frame(room);
        let title = shortened(&[&self.title], frame.right - frame.left, NAME).remove(0);
        let middle = (frame.left + frame.right) / 2.0;
        canvas.text(&title, (middle, room.bottom + 7.0), Anchor::Middle, NAME);
    }

    /// Draws the axis below a frame. A number that would touch another is left out, unless it is
    /// the present value.
    fn draw(&self, canvas: &mut Canvas, frame: Frame) {
        canvas.line(&[(frame.left, frame.bottom), (frame.right, frame.bottom)], THIN, GREY);

        let mut ticks: Vec<&(f64, String)> = self.axis.ticks.iter().collect();
        ticks.stable_sort_by_key(|(value, _)| Some(*value) != self.present);

        let mut taken: Vec<Range<f64>> = Vec::new();
        for (value, label) in ticks {
            let x = self.axis.at(*value, frame.left, frame.right);
            canvas.line(&[(x, frame.bottom), (x, frame.bottom + 3.0)], THIN, GREY);

            let half = (width_of(label, NOTE) + TICK_GAP) / 2.0;
            if taken.iter().all(|it| x + half <= it.start || it.end <= x - half) {
                canvas.text(label, (x, frame.bottom + 8.0), Anchor::Middle, NOTE);
                taken.push(x - half..x + half);
            }
        }
    }
}

/// The place of every setting in one panel.
struct Ground<'g> {
    frame: Frame,
    across: &'g Across,
    up: Axis,
    curves: &'g Curves<'g>,
    seen: &'g Response,
}

/// Draws one outcome into its room.
pub(super) fn draw(
    canvas: &mut Canvas,
    room: Frame,
    survey: &Survey,
    curves: &Curves,
    panel: &Panel,
    across: &Across,
) {
    let up = vertical_axis(panel);
    let room = draw_heading(canvas, room, &heading(panel, &up));

    let ground = Ground { frame: across.frame(room), across, up, curves, seen: panel.seen };
    ground.draw_axes(canvas);
    for (line, look) in curves.lines.iter().zip(LINE_STYLES) {
        ground.stretches(line).for_each(|stretch| ground.draw_band(canvas, stretch, look));
    }

    let mut paths = ground.draw_levels(canvas);
    for (line, look) in curves.lines.iter().zip(LINE_STYLES) {
        for stretch in ground.stretches(line) {
            let points: Vec<Point> = stretch.iter().filter_map(|at| ground.point(*at)).collect();
            canvas.dashed(&points, THICK, look);
            for point in points.iter().filter(|_| across.has_dots || points.len() == 1) {
                canvas.dot(*point, DOT_RADIUS, look.ink);
            }
            paths.push(points);
        }
    }

    if let Some(present) = survey.present
        && let Some((centre, mean)) = ground.point(present).zip(panel.seen.mean(present))
    {
        let value = number::typeset(&survey.level(panel.seen, mean));
        let frame = Frame { right: ground.frame.right.max(centre.0 + RING_RADIUS), ..ground.frame };
        draw_ring(canvas, frame, centre, &value, &paths);
    }
}

/// Writes a panel's heading, and returns the room of the panel below its last line but one.
fn draw_heading(canvas: &mut Canvas, mut room: Frame, heading: &str) -> Frame {
    let width = room.right - room.left;
    let mut lines = wrap_text(heading, width, PANEL);
    if lines.len() > MAX_HEADING_LINES {
        lines = shortened(&[heading], width, PANEL);
    }

    room.top -= HEADING_LINE_HEIGHT;
    for line in lines {
        room.top += HEADING_LINE_HEIGHT;
        canvas.text(&line, (room.left, room.top), Anchor::Left, PANEL);
    }
    room
}

fn heading(panel: &Panel, up: &Axis) -> String {
    let label = &panel.seen.label;
    let mut text = match panel.subject {
        Subject::Stopping | Subject::Absentees | Subject::Withdrawing | Subject::Counted => {
            format!("Power balance: {label}")
        }
        Subject::Theft => format!("Capture: {label}"),
        Subject::Wait | Subject::Work => format!("Throughput: {label}"),
        Subject::Other => capital(label),
    };

    if let unit @ ("days" | "hours") = notation_and_suffix(panel.seen.measure.unit).1.trim() {
        text += &format!(", {unit}");
    }
    if up.is_logarithmic {
        text += " (log scale)";
    }
    text
}

/// Returns the vertical axis, in the metric's own unit. It includes 0, unless it is logarithmic.
fn vertical_axis(panel: &Panel) -> Axis {
    let seen = panel.seen;
    let [lowest, highest] = seen.range().unwrap_or_default();
    if panel.subject == Subject::Wait && lowest > 0.0 && has_towering_means(seen) {
        return Axis::logarithmic(lowest, highest);
    }

    let factor = notation_and_suffix(seen.measure.unit).0.factor;
    let scale = if matches!(panel.subject, Subject::Stopping | Subject::Withdrawing) {
        Scale::from_zero(100.0, 4)
    } else {
        // A wide interval of a few runs must not flatten the means.
        let tops = seen.sights.iter().filter_map(|sight| Some(sight.summary?.interval?.high));
        let top = tops.fold(highest, f64::max).min(highest + 0.25 * highest.abs());
        let least = if seen.is_exact { 1.0 } else { factor * 4.0 * seen.threshold };
        let scale = Scale::between(factor * lowest, (factor * top).max(least), 5);

        // A count has no halves.
        let step = if seen.is_exact { scale.step.max(1.0).floor() } else { scale.step };
        Scale { step, ..scale }
    };

    let suffix = axis_unit_suffix(seen.measure.unit);
    Axis {
        range: AxisRange { low: scale.min / factor, high: scale.max / factor },
        is_logarithmic: false,
        ticks: scale.ticks().map(|(value, label)| (value / factor, label + suffix)).collect(),
    }
}

/// Returns whether some means are so high that a linear axis would flatten most others.
fn has_towering_means(seen: &Response) -> bool {
    let mut means: Vec<f64> = (0..seen.sights.len()).filter_map(|at| seen.mean(at)).collect();
    folkmoot_base::sort::sort_numbers(&mut means);
    means.last().is_some_and(|most| *most > MIN_RATIO_TO_MEDIAN * means[means.len() / 2])
}

impl Ground<'_> {
    fn y(&self, value: f64) -> f64 {
        self.up.at(value, self.frame.bottom, self.frame.top)
    }

    /// Returns the place of a setting's mean; `None` without one. A level line has its place at its
    /// label, where it stands for no value of the lever.
    fn point(&self, setting: usize) -> Option<Point> {
        let Frame { left, right, .. } = self.frame;
        let x = match self.curves.across.numbers[setting] {
            Some(value) => self.across.axis.at(value, left, right),
            None => right + labels::SAMPLE_MIDDLE,
        };
        Some((x, self.y(self.seen.mean(setting)?)))
    }

    fn draw_axes(&self, canvas: &mut Canvas) {
        let Frame { left, right, .. } = self.frame;
        for (value, label) in &self.up.ticks {
            let y = self.y(*value);
            canvas.line(&[(left, y), (right, y)], THIN, GRID);
            canvas.text(label, (left - 7.0, y - 0.55 * SMALL), Anchor::Right, NOTE);
        }
        self.across.draw(canvas, self.frame);
    }

    /// Cuts a line at the settings whose figure is left out.
    fn stretches<'l>(&self, line: &'l Curve) -> impl Iterator<Item = &'l [usize]> {
        line.settings.split(|at| self.seen.omitted.contains(at)).filter(|it| !it.is_empty())
    }

    /// Draws the intervals of some settings of a line; nothing if none of them has one.
    fn draw_band(&self, canvas: &mut Canvas, settings: &[usize], look: LineStyle) {
        let mut upper = Vec::new();
        let mut lower = Vec::new();
        for &setting in settings {
            let Some((x, y)) = self.point(setting) else { continue };
            // Where all runs agree, an interval is only the bound on an event that none has seen.
            let interval = self.seen.sights[setting].summary.and_then(|it| it.interval);
            let interval = interval.filter(|it| it.method != Method::ExactBound);
            upper.push((x, interval.map_or(y, |it| self.y(it.high))));
            lower.push((x, interval.map_or(y, |it| self.y(it.low))));
        }

        if upper != lower {
            upper.extend(lower.into_iter().rev());
            canvas.fill(&upper, look.ink.faded(BAND_OPACITY));
        }
    }

    /// Draws the level lines with their labels, and returns their ends.
    fn draw_levels(&self, canvas: &mut Canvas) -> Vec<Vec<Point>> {
        let mut paths = Vec::new();
        let mut names = Vec::new();
        for level in &self.curves.levels {
            let Some((_, y)) = self.point(level.settings[0]) else { continue };
            let ends = vec![(self.frame.left, y), (self.frame.right, y)];
            canvas.dashed(&ends, THICK, LEVEL_STYLE);
            names.push(Label { y, text: level.label.clone(), look: LEVEL_STYLE });
            paths.push(ends);
        }
        labels::draw(canvas, self.frame, self.across.margin, names);
        paths
    }
}

/// Draws the ring of the present rules, and its value at the nearest place within the frame that no
/// line crosses.
fn draw_ring(canvas: &mut Canvas, frame: Frame, centre: Point, value: &str, paths: &[Vec<Point>]) {
    canvas.ring(centre, RING_RADIUS, 1.3, BLACK);

    let half = (width_of(value, VALUE) / 2.0 + 2.0, VALUE.size / 2.0 + 2.0);
    let directions = [(0, -1), (0, 1), (1, 1), (-1, -1), (1, -1), (-1, 1), (1, 0), (-1, 0)];
    for gap in [1.0, 6.0, 12.0, 20.0, 30.0, 42.0] {
        for (right, down) in directions {
            let reach = RING_RADIUS + gap;
            let x = centre.0 + f64::from(right) * (half.0 + if down == 0 { reach } else { gap });
            let y = centre.1 + f64::from(down) * (half.1 + reach);
            let place =
                Frame { left: x - half.0, top: y - half.1, right: x + half.0, bottom: y + half.1 };

            if frame.contains(&place) && !paths.iter().any(|path| place.is_crossed_by(path)) {
                return canvas.text(value, (x, y - 0.55 * VALUE.size), Anchor::Middle, VALUE);
            }
        }
    }
}
