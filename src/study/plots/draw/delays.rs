//! Panel: how long decisions take. One histogram over runs per delay, and under it the mean with
//! its interval.

use super::axis::{Scale, along};
use super::canvas::{Anchor, Canvas};
use super::frame::Frame;
use super::style::{GREY, LIGHT_BLUE, NAME, NOTE, RED, SMALL, TEXT, VALUE};
use super::{Story, interval_rows, number::Notation, panel};

/// What is drawn, and what it is called.
const DELAY_METRICS: [(&str, &str); 2] = [
    ("delay_median_days", "half of all decisions take no longer than"),
    ("delay_p90_days", "nine in ten take no longer than"),
];

/// Space for the interval under a histogram.
const FOOTER_HEIGHT: f64 = 30.0;

/// Draws it into the frame.
pub(crate) fn draw(canvas: &mut Canvas, frame: Frame, story: &Story) {
    let longest = DELAY_METRICS
        .iter()
        .flat_map(|(id, _)| story.kept.of(id))
        .flatten()
        .fold(0.0, |a: f64, &b| a.max(b));
    if DELAY_METRICS.iter().all(|(id, _)| story.summary(id).is_none()) {
        return panel::draw_placeholder(canvas, frame, "no decision in any run");
    }
    // The bar of the longest delay has its place too.
    let scale = Scale::from_zero(longest + bin_width(&Scale::from_zero(longest, 6), story), 6);
    along(canvas, frame, &scale, "", "days from submission to decision");
    let height = (frame.bottom - frame.top) / DELAY_METRICS.len() as f64;
    for (idx, (id, name)) in DELAY_METRICS.iter().enumerate() {
        let top = frame.top + idx as f64 * height;
        draw_histogram(
            canvas,
            Frame { top, bottom: top + height, ..frame },
            &scale,
            story,
            (id, name),
        );
    }
}

/// Width of a bar, days. Bars stand on multiples of it, and none is finer than a tick: delays are
/// whole ticks.
fn bin_width(scale: &Scale, story: &Story) -> f64 {
    (scale.step / 10.0).max(story.scenario.clock.days_per_tick())
}

fn draw_histogram(
    canvas: &mut Canvas,
    frame: Frame,
    scale: &Scale,
    story: &Story,
    (id, name): (&str, &str),
) {
    let values: Vec<f64> = story.kept.of(id).iter().flatten().copied().collect();
    let base = frame.bottom - FOOTER_HEIGHT;
    let tallest = base - frame.top - TEXT * 1.9;
    let width = bin_width(scale, story);
    let mut bars = vec![0_usize; (scale.max / width).round() as usize + 1];
    let last = bars.len() - 1;
    values.iter().for_each(|value| bars[((value / width).round() as usize).min(last)] += 1);
    let most = bars.iter().copied().max().unwrap_or(0).max(1);
    let edge = |place: f64| {
        scale.at(place * width, frame.left, frame.right).clamp(frame.left, frame.right)
    };
    for (idx, &count) in bars.iter().enumerate().filter(|(_, count)| **count > 0) {
        let top = base - tallest * count as f64 / most as f64;
        canvas.fill_box(
            (edge(idx as f64 - 0.5) + 0.4, top),
            (edge(idx as f64 + 0.5) - 0.4, base),
            LIGHT_BLUE,
        );
    }
    canvas.line(&[(frame.left, base), (frame.right, base)], 0.6, GREY);
    canvas.text(name, (frame.left + 6.0, frame.top + 3.0), Anchor::Left, NAME);
    let Some(summary) = story.summary(id) else {
        return canvas.text("no value", (frame.left + 6.0, base + 8.0), Anchor::Left, NOTE);
    };
    let (mean, y) = (summary.mean, base + 12.0);
    let at = |value: f64| scale.at(value, frame.left, frame.right);
    let (low, high) = interval_rows::ends(summary);
    interval_rows::mean(canvas, summary, y, RED, at);
    let text = Notation::DAYS.words(summary);
    let right_half = at(mean) > (frame.left + frame.right) / 2.0;
    let (left, right) = (at(low).min(at(mean) - 3.0) - 7.0, at(high).max(at(mean) + 3.0) + 7.0);
    let (x, side) = if right_half { (left, Anchor::Right) } else { (right, Anchor::Left) };
    canvas.text(&text, (x, y - SMALL * 0.55), side, VALUE);
}
