//! Plots PRIM boxes: the trajectory to each, and the plane of its two main inputs.
//!
//! ```text
//!   title
//!   box in words; how good it is
//!   +-- coverage against density --+  +-- two inputs, a dot per point, the box in it --+
//!   caption
//! ```

use super::axis::{self, AxisRange, Scale};
use super::canvas::{
    Anchor, Canvas, first_fitting, height_of, render_svg, svg_description, width_of, wrap_text,
};
use super::frame::Frame;
use super::labels::shortened;
use super::panel;
use super::style::{
    AMBER, GAP, GREY, GRID, HEAD, Ink, LineStyle, MARGIN, NOTE, ORANGE, PALE, PANEL, SMALL, TEAL,
    THICK, THIN, WHITE, WIDTH,
};
use crate::survey::distinct;
use crate::{Peel, Picture, Region, Side, Spot};
use folkmoot_runs::error::Error;

/// Height of the panels of a box.
const PLOT_HEIGHT: f64 = 180.0;
/// The maximum number of points in a scatter plot. More would hide each other.
const MAX_DOTS: usize = 1500;

const CAPTION: &str = "Left: from the right end, where everything is inside, each dot is a box with a little less in it; the large one was \
    taken, and the ring is the box as it stands, without limits that mean nothing and with rounded ends. Orange: the same boxes on \
    points that were held back from the search. Right: a dot is a point; filled orange where all of its runs are cases, teal where none \
    is; pale dots lie outside the other limits of the box, or in a box before it. Dots that would hide each other are moved apart a little.";

/// Draws as many of the boxes as fit on a page, as SVG.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture, boxes: &[Region]) -> Result<String, Error> {
    let versions = (boxes.len().min(1)..=boxes.len())
        .rev()
        .map(|n| draw_boxes(picture, &boxes[..n], boxes.len() - n));
    Ok(first_fitting(versions)?.unwrap_or_default())
}

fn draw_boxes(picture: &Picture, boxes: &[Region], left_out: usize) -> Result<String, Error> {
    let left_out = if left_out > 0 {
        format!(" Boxes shown only in boxes.csv: {left_out}.")
    } else {
        String::new()
    };
    let width = WIDTH - 2.0 * MARGIN;
    let title = wrap_text(&picture.title, width, HEAD);
    let caption = wrap_text(&format!("{}{left_out} {CAPTION}", picture.note), width, NOTE);
    let heads: Vec<[Vec<String>; 2]> = boxes
        .iter()
        .map(|one| [wrap_text(&one.words, width, PANEL), wrap_text(&one.note, width, NOTE)])
        .collect();

    let tall = |[words, note]: &[Vec<String>; 2]| {
        height_of(words, PANEL) + height_of(note, NOTE) + 28.0 + PLOT_HEIGHT + panel::AXIS + 14.0
    };
    let top = MARGIN - 8.0 + height_of(&title, HEAD) + 10.0;
    let foot = top + heads.iter().map(tall).sum::<f64>();
    let height = foot + height_of(&caption, NOTE) + MARGIN - 6.0;

    render_svg(
        (WIDTH, height.ceil()),
        &picture.title,
        &svg_description(&caption, picture.command),
        |canvas| {
            canvas.lines(&title, MARGIN - 8.0, HEAD);
            let mut top = top;
            for (number, (region, head)) in boxes.iter().zip(&heads).enumerate() {
                let [words, note] = head;
                canvas.lines(words, top, PANEL);
                let below = top + height_of(words, PANEL) + 2.0;
                canvas.lines(note, below, NOTE);

                let start = below + height_of(note, NOTE) + 26.0;
                let half = (width - GAP) / 2.0;
                let left = Frame {
                    left: MARGIN,
                    top: start,
                    right: MARGIN + half,
                    bottom: start + PLOT_HEIGHT,
                };
                draw_peeling_trajectory(
                    canvas,
                    left,
                    region,
                    if number == 0 { "everywhere" } else { "outside the boxes before" },
                );
                if let Some((sides, spots)) = &region.plane {
                    draw_scatter(
                        canvas,
                        Frame { left: left.right + GAP, right: WIDTH - MARGIN, ..left },
                        sides,
                        spots,
                    );
                }
                top += tall(head);
            }

            canvas.lines(&caption, foot, NOTE);
        },
    )
}

/// Draws density against coverage for each peeling step that leads to a box.
fn draw_peeling_trajectory(canvas: &mut Canvas, room: Frame, region: &Region, whole: &str) {
    let frame = Frame { left: room.left + panel::Y_MARGIN + 14.0, ..room };
    let scale = Scale::from_zero(100.0, 5);
    axis::draw_y_axis(canvas, frame, &scale, " %");
    axis::along(canvas, frame, &scale, " %", "coverage: cases that are inside");
    canvas.text(
        "density: runs inside that are cases",
        (frame.left, frame.top - 17.0),
        Anchor::Left,
        NOTE,
    );

    let place = |coverage: f64, density: f64| {
        (
            scale.at(100.0 * coverage, frame.left, frame.right),
            scale.at(100.0 * density, frame.bottom, frame.top),
        )
    };

    let base = place(0.0, region.way.first().map_or(0.0, |step| step.density)).1;
    canvas.dashed(
        &[(frame.left, base), (frame.right, base)],
        THIN,
        LineStyle { ink: GREY, dash: &[4.0, 3.0] },
    );
    let above = base > frame.bottom - 1.5 * SMALL;
    canvas.text(
        whole,
        (frame.left + 4.0, if above { base - 1.5 * SMALL } else { base + 3.0 }),
        Anchor::Left,
        NOTE,
    );

    let held: Vec<(f64, f64)> =
        region.way.iter().filter_map(|step| step.held).map(|(c, d)| place(c, d)).collect();
    canvas.line(&held, THIN, ORANGE);
    held.iter().for_each(|&spot| canvas.dot(spot, 2.2, ORANGE));

    let seen: Vec<(f64, f64)> =
        region.way.iter().map(|step| place(step.coverage, step.density)).collect();
    canvas.line(&seen, THIN, TEAL);
    seen.iter().for_each(|&spot| canvas.dot(spot, 2.4, TEAL));
    if let Some(&chosen) = seen.get(region.chosen) {
        canvas.dot(chosen, 5.0, TEAL);
    }

    let ring = |canvas: &mut Canvas, at: (f64, f64), ink: Ink| {
        canvas.dot(at, 6.4, ink);
        canvas.dot(at, 4.4, WHITE);
    };
    let Peel { coverage, density, held } = region.end;
    if let Some((coverage, density)) = held {
        ring(canvas, place(coverage, density), ORANGE);
    }
    ring(canvas, place(coverage, density), AMBER);
}

/// An axis of the scatter plot: an input and the range that is shown.
struct ScatterAxis<'s> {
    input: &'s Side,
    range: AxisRange,
}

impl ScatterAxis<'_> {
    /// Creates an axis that covers `values`, with room for a jitter of up to `moved`.
    fn new(input: &Side, values: impl Iterator<Item = f64> + Clone, moved: f64) -> ScatterAxis<'_> {
        let range = match &input.classes {
            Some(classes) => AxisRange { low: -0.5, high: classes.len() as f64 - 0.5 },
            None => {
                let range = AxisRange::covering(values, 0.06);
                AxisRange { low: range.low - moved, high: range.high + moved }
            }
        };
        ScatterAxis { input, range }
    }

    /// Returns the value and the label of each tick.
    fn ticks(&self) -> Vec<(f64, String)> {
        match &self.input.classes {
            Some(classes) => {
                classes.iter().enumerate().map(|(at, name)| (at as f64, name.clone())).collect()
            }
            None => self.range.ticks(5),
        }
    }

    /// Returns the limits of the box, using the end of the axis where the box is open.
    fn box_bounds(&self) -> (f64, f64) {
        let (low, high) = self.input.region;
        (low.unwrap_or(self.range.low), high.unwrap_or(self.range.high))
    }
}

fn draw_scatter(canvas: &mut Canvas, room: Frame, sides: &[Side; 2], spots: &[Spot]) {
    let shifts = [0, 1].map(|side| jitter_amplitude(&sides[side], spots, side));
    let rulers = [0, 1].map(|side| {
        ScatterAxis::new(&sides[side], spots.iter().map(move |spot| spot.at[side]), shifts[side])
    });

    let up = rulers[1].ticks();
    let words: Vec<&str> = up.iter().map(|(_, label)| label.as_str()).collect();
    let wide = words.iter().map(|word| width_of(word, NOTE)).fold(0.0, f64::max).min(110.0);
    let frame = Frame { left: room.left + wide + 12.0, ..room };
    for ((value, _), label) in up.iter().zip(shortened(&words, 110.0, NOTE)) {
        let y = rulers[1].range.at(*value, frame.bottom, frame.top);
        canvas.line(&[(frame.left, y), (frame.right, y)], THIN, GRID);
        canvas.text(&label, (frame.left - 7.0, y - SMALL * 0.55), Anchor::Right, NOTE);
    }

    let along = rulers[0].ticks();
    let words: Vec<&str> = along.iter().map(|(_, label)| label.as_str()).collect();
    let most = (frame.right - frame.left) / words.len().max(1) as f64 - 6.0;
    let ticks = along.iter().map(|(value, _)| *value).zip(shortened(&words, most.max(30.0), NOTE));
    rulers[0].range.draw_x_grid(canvas, frame, ticks, "");

    canvas.text(&sides[1].name, (frame.left, frame.top - 17.0), Anchor::Left, NOTE);
    canvas.text(
        &sides[0].name,
        ((frame.left + frame.right) / 2.0, frame.bottom + 22.0),
        Anchor::Middle,
        NOTE,
    );

    let (x0, x1) = rulers[0].box_bounds();
    let (y0, y1) = rulers[1].box_bounds();
    let corner = (
        rulers[0].range.at(x0, frame.left, frame.right),
        rulers[1].range.at(y1, frame.bottom, frame.top),
    );
    let opposite = (
        rulers[0].range.at(x1, frame.left, frame.right),
        rulers[1].range.at(y0, frame.bottom, frame.top),
    );
    canvas.fill_box(corner, opposite, AMBER.faded(0.08));

    let every = spots.len().div_ceil(MAX_DOTS).max(1);
    for wanted in [false, true] {
        for (idx, spot) in
            spots.iter().enumerate().filter(|(idx, spot)| idx % every == 0 && spot.inside == wanted)
        {
            let [x, y] = [0, 1].map(|side| spot.at[side] + shifts[side] * jitter_offset(idx, side));
            let at = (
                rulers[0].range.at(x, frame.left, frame.right),
                rulers[1].range.at(y, frame.bottom, frame.top),
            );
            canvas.dot(at, if spot.inside { 2.6 } else { 1.8 }, dot_colour(spot));
        }
    }

    canvas.outline(corner, opposite, THICK, AMBER);
}

/// The maximum number of distinct values for which the points of a numeric input are jittered.
const MAX_JITTERED_LEVELS: usize = 30;

/// Returns how far points may be jittered along an axis: less than half way to the next level, or 0
/// for a numeric input with one level or very many.
fn jitter_amplitude(side: &Side, spots: &[Spot], which: usize) -> f64 {
    if side.classes.is_some() {
        return 0.32;
    }
    let levels = distinct(&spots.iter().map(|spot| spot.at[which]).collect::<Vec<f64>>());
    let apart = levels.array_windows().map(|[one, next]| next - one).fold(f64::INFINITY, f64::min);
    if levels.len() <= MAX_JITTERED_LEVELS && apart.is_finite() { 0.32 * apart } else { 0.0 }
}

/// Returns a deterministic offset from -1 to 1. The offsets of both axes together cover the plane
/// evenly, so that no lines appear.
fn jitter_offset(idx: usize, side: usize) -> f64 {
    let turned = idx as f64 * [0.754_877_666_246_692_7, 0.569_840_290_998_053_2][side];
    2.0 * (turned - turned.floor()) - 1.0
}

fn dot_colour(spot: &Spot) -> Ink {
    if !spot.inside {
        return PALE.faded(0.45);
    }
    let mix = |from: u8, to: u8| {
        (f64::from(from) + spot.share * (f64::from(to) - f64::from(from))).round() as u8
    };
    Ink(mix(TEAL.0, AMBER.0), mix(TEAL.1, AMBER.1), mix(TEAL.2, AMBER.2), 0.85)
}
