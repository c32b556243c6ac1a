//! A panel of a metric along a numeric axis or by class: the mean, its interval, and a band
//! containing most runs.

use super::axis::AxisRange;
use super::canvas::{Anchor, Canvas, width_of};
use super::frame::Frame;
use super::labels::shortened;
use super::style::{
    AMBER, BAND_OPACITIES, GREY, GRID, NAME, NOTE, SMALL, TEAL, THICK, THIN, WHITE,
};
use folkmoot_base::format;
use folkmoot_base::stats::Summary;
use folkmoot_engine::metrics::Unit;

/// The opacity of the band that shows the mean's interval.
const INTERVAL_OPACITY: f64 = 0.35;

/// The summaries of a metric at positions along a numeric or categorical x-axis.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Curve {
    /// For each dot, in order of x: its x position, the summary there, and whether it is filled.
    pub dots: Vec<(f64, Summary, bool)>,
    /// Names of classes, at 0, 1, 2 ...; `None` for numbers, which a line joins.
    pub classes: Option<Vec<String>>,
    /// The positions and texts of the ticks, if the x positions are not their own labels.
    pub labels: Option<Vec<(f64, String)>>,
}

impl Curve {
    /// Returns the range of the x-axis. A numeric axis is padded by the fraction `room`.
    pub(crate) fn xs(&self, room: f64) -> AxisRange {
        match &self.classes {
            Some(classes) => AxisRange { low: -0.5, high: classes.len().max(1) as f64 - 0.5 },
            None => AxisRange::covering(self.dots.iter().map(|(at, _, _)| *at), room),
        }
    }

    /// Returns the range that covers all means, intervals and bands, in the unit of the metric.
    pub(crate) fn ends(&self) -> AxisRange {
        let of = |(_, summary, _): &(f64, Summary, bool)| {
            let (low, high) = super::interval_rows::ends(summary);
            [low, high, summary.q05, summary.q95]
        };
        AxisRange::covering(self.dots.iter().flat_map(of), 0.05)
    }
}

/// How the panel of a `Curve` is sized and labelled.
pub(crate) struct CurveStyle<'w> {
    /// The unit of the metric.
    pub unit: Option<Unit>,
    /// The title of the x-axis.
    pub name: &'w str,
    /// Whether the panel is one of many small ones.
    pub small: bool,
    /// Whether the y-axis has tick labels.
    pub numbered: bool,
}

/// Draws the title of a small panel, shortened to `width`.
pub(crate) fn label(canvas: &mut Canvas, at: (f64, f64), text: &str, width: f64) {
    let short = shortened(&[text], width, NAME);
    canvas.text(&short[0], at, Anchor::Left, NAME);
}

/// Draws a curve with its axes. `along` is the range of the x-axis, and `up` the range of the
/// y-axis in the unit of the metric.
pub(crate) fn draw(
    canvas: &mut Canvas,
    frame: Frame,
    course: &Curve,
    look: &CurveStyle,
    [along, up]: [AxisRange; 2],
) {
    let percent = matches!(look.unit, Some(Unit::Share | Unit::YesNo));
    let factor = if percent { 100.0 } else { 1.0 };
    // A share or a count has no room below 0, and a share none above 1.
    let low = if look.unit.is_some_and(|unit| !matches!(unit, Unit::Score | Unit::MeritPerMonth)) {
        up.low.max(0.0)
    } else {
        up.low
    };
    let high = if percent { up.high.min(1.0) } else { up.high };
    let shown = AxisRange { low: factor * low, high: (factor * high).max(factor * low + 1e-9) };
    let suffix = if percent { " %" } else { "" };

    for (value, text) in shown.ticks(if look.small { 4 } else { 5 }) {
        let y = shown.at(value, frame.bottom, frame.top);
        canvas.line(&[(frame.left, y), (frame.right, y)], THIN, GRID);
        if look.numbered {
            canvas.text(
                &format!("{text}{suffix}"),
                (frame.left - 6.0, y - SMALL * 0.55),
                Anchor::Right,
                NOTE,
            );
        }
    }

    canvas.line(&[(frame.left, frame.bottom), (frame.right, frame.bottom)], THIN, GREY);
    draw_x_ticks(canvas, frame, course, along);
    if !look.small {
        canvas.text(
            look.name,
            ((frame.left + frame.right) / 2.0, frame.bottom + 22.0),
            Anchor::Middle,
            NOTE,
        );
    }

    if course.dots.is_empty() {
        let middle = ((frame.left + frame.right) / 2.0, (frame.top + frame.bottom) / 2.0);
        return canvas.text("no value", middle, Anchor::Middle, NOTE);
    }

    let at = |place: f64, value: f64| {
        (
            along.at(place, frame.left, frame.right),
            shown.at(factor * value, frame.bottom, frame.top),
        )
    };
    match &course.classes {
        None => draw_ribbon(canvas, course, &at),
        Some(_) => draw_class_bars(canvas, course, &at),
    }

    for (place, summary, filled) in &course.dots {
        let spot = at(*place, summary.mean);
        canvas.dot(spot, if look.small { 2.6 } else { 3.6 }, AMBER);
        if !filled {
            canvas.dot(spot, if look.small { 1.4 } else { 2.0 }, WHITE);
        }
    }
}

/// Draws the ticks of the x-axis: the names of classes, the positions of the dots if they are few,
/// or else round numbers.
fn draw_x_ticks(canvas: &mut Canvas, frame: Frame, course: &Curve, along: AxisRange) {
    let wide = frame.right - frame.left;
    let ticks: Vec<(f64, String)> = match &course.classes {
        Some(classes) => {
            classes.iter().enumerate().map(|(at, name)| (at as f64, name.clone())).collect()
        }
        None => ticks_at_data_points(course, along, wide)
            .unwrap_or_else(|| along.ticks((wide / 52.0).clamp(2.0, 8.0) as u32)),
    };
    let words: Vec<&str> = ticks.iter().map(|(_, text)| text.as_str()).collect();
    let most = wide / words.len().max(1) as f64 - 6.0;
    let texts = match course.classes {
        Some(_) => shortened(&words, most.max(24.0), NOTE),
        None => words.iter().map(|word| (*word).to_owned()).collect(),
    };
    for ((value, _), text) in ticks.iter().zip(&texts) {
        let x = along.at(*value, frame.left, frame.right);
        canvas.line(&[(x, frame.bottom), (x, frame.bottom + 3.0)], THIN, GREY);
        canvas.text(text, (x, frame.bottom + 6.0), Anchor::Middle, NOTE);
    }
}

/// Returns a tick for each dot, or `None` if they are too many or their labels would overlap. If
/// the curve has its own labels, returns as many of those as fit.
fn ticks_at_data_points(course: &Curve, along: AxisRange, wide: f64) -> Option<Vec<(f64, String)>> {
    const MAX_TICKS: usize = 9;
    let fits = |one: &(f64, String), next: &(f64, String)| {
        let apart = along.at(next.0, 0.0, wide) - along.at(one.0, 0.0, wide);
        apart > (width_of(&one.1, NOTE) + width_of(&next.1, NOTE)) / 2.0 + 4.0
    };
    if let Some(labels) = &course.labels {
        let mut kept: Vec<(f64, String)> = Vec::new();
        for label in labels {
            if kept.last().is_none_or(|last| fits(last, label)) {
                kept.push(label.clone());
            }
        }
        return Some(kept);
    }
    if course.dots.len() > MAX_TICKS {
        return None;
    }
    let ticks: Vec<(f64, String)> =
        course.dots.iter().map(|(at, _, _)| (*at, short(*at))).collect();
    ticks.array_windows().all(|[one, next]| fits(one, next)).then_some(ticks)
}

/// Formats a number with at most three decimal places.
pub(crate) fn short(number: f64) -> String {
    super::number::typeset(&format::trimmed(number, 3))
}

fn draw_ribbon(canvas: &mut Canvas, course: &Curve, at: &impl Fn(f64, f64) -> (f64, f64)) {
    let band = |low: &dyn Fn(&Summary) -> f64, high: &dyn Fn(&Summary) -> f64| -> Vec<(f64, f64)> {
        let above = course.dots.iter().map(|(place, summary, _)| at(*place, high(summary)));
        let below = course.dots.iter().rev().map(|(place, summary, _)| at(*place, low(summary)));
        above.chain(below).collect()
    };
    if course.dots.len() > 1 {
        canvas.fill(&band(&|s| s.q05, &|s| s.q95), TEAL.faded(BAND_OPACITIES[0]));
        canvas.fill(
            &band(&|s| super::interval_rows::ends(s).0, &|s| super::interval_rows::ends(s).1),
            AMBER.faded(INTERVAL_OPACITY),
        );
        let means: Vec<(f64, f64)> =
            course.dots.iter().map(|(place, summary, _)| at(*place, summary.mean)).collect();
        canvas.line(&means, THICK, AMBER);
    }
}

fn draw_class_bars(canvas: &mut Canvas, course: &Curve, at: &impl Fn(f64, f64) -> (f64, f64)) {
    for (place, summary, _) in &course.dots {
        let (x, low) = at(*place, summary.q05);
        let (_, high) = at(*place, summary.q95);
        canvas.fill_box((x - 6.0, high), (x + 6.0, low), TEAL.faded(BAND_OPACITIES[0]));
        let (low, high) = super::interval_rows::ends(summary);
        canvas.line(&[at(*place, low), at(*place, high)], THICK, AMBER);
    }
}
