//! A panel of harmful requests passed against good requests not approved. It has a dot per run, and
//! a cross for the means with their intervals.

use super::Story;
use super::axis::{Scale, along, draw_y_axis};
use super::canvas::{Anchor, Canvas, width_of};
use super::frame::Frame;
use super::interval_rows::ends;
use super::number::Notation;
use super::panel;
use super::run_data::ERROR_METRICS;
use super::style::{AMBER, TEAL, THICK, VALUE, WHITE};
use folkmoot_base::stats::Summary;

const HARM_PASSED_METRIC: &str = ERROR_METRICS[0];
const GOOD_BLOCKED_METRIC: &str = ERROR_METRICS[1];

/// The maximum number of runs drawn as dots. More would hide each other and swell the file.
pub(crate) const DOTS: usize = 1000;

/// Draws the panel into `frame`, or a placeholder if either error rate has no value.
pub(crate) fn draw(canvas: &mut Canvas, frame: Frame, story: &Story) {
    let runs = story.kept.of(HARM_PASSED_METRIC).iter().zip(story.kept.of(GOOD_BLOCKED_METRIC));
    let pairs: Vec<(f64, f64)> = runs.filter_map(|(harm, good)| harm.zip(*good)).collect();
    let (Some(harm), Some(good)) =
        (story.summary(HARM_PASSED_METRIC), story.summary(GOOD_BLOCKED_METRIC))
    else {
        return panel::draw_placeholder(canvas, frame, "no run had both harmful and good requests");
    };

    let reach = |end: f64, of: fn(&(f64, f64)) -> f64| {
        let largest = pairs.iter().map(of).fold(end.max(0.05), f64::max);
        Scale::from_zero((103.0 * largest).min(100.0), 5)
    };
    let across = reach(ends(harm).1, |pair| pair.0);
    let up = reach(ends(good).1, |pair| pair.1);
    draw_y_axis(canvas, frame, &up, " %");
    along(
        canvas,
        frame,
        &across,
        " %",
        "harmful requests passed, of all honest but harmful requests",
    );

    let at = |harm: f64, good: f64| {
        (
            across.at(100.0 * harm, frame.left, frame.right),
            up.at(100.0 * good, frame.bottom, frame.top),
        )
    };
    let cover = if pairs.len() > 300 { 0.22 } else { 0.4 };
    for &(harm, good) in pairs.iter().take(DOTS) {
        canvas.dot(at(harm, good), 2.6, TEAL.faded(cover));
    }
    draw_mean_cross(canvas, harm, good, at);

    let lines = [
        format!("{} of harmful requests passed", Notation::PERCENT.words(harm)),
        format!("{} of good requests not approved", Notation::PERCENT.words(good)),
    ];
    let dots: Vec<(f64, f64)> = pairs.iter().map(|&(harm, good)| at(harm, good)).collect();
    draw_corner_label(canvas, frame, &lines, &dots);
}

/// Draws a cross at the two means, with their intervals as its arms.
fn draw_mean_cross(
    canvas: &mut Canvas,
    harm: &Summary,
    good: &Summary,
    at: impl Fn(f64, f64) -> (f64, f64),
) {
    let x = harm.mean;
    let y = good.mean;
    let level = [ends(harm).0, ends(harm).1].map(|end| at(end, y));
    let upright = [ends(good).0, ends(good).1].map(|end| at(x, end));
    for (more, ink) in [(2.4, WHITE), (0.0, AMBER)] {
        canvas.line(&level, THICK + more, ink);
        canvas.line(&upright, THICK + more, ink);
        canvas.dot(at(x, y), 3.0 + more / 2.0, ink);
    }
}

/// Writes lines of text in the corner where they hide the fewest dots.
fn draw_corner_label(canvas: &mut Canvas, frame: Frame, lines: &[String], dots: &[(f64, f64)]) {
    let width = lines.iter().map(|line| width_of(line, VALUE)).fold(0.0, f64::max) + 12.0;
    let height = 16.0 * lines.len() as f64 + 6.0;
    let lefts = [frame.right - width - 1.0, frame.left + 1.0];
    let tops = [frame.top + 1.0, frame.bottom - height - 1.0];
    let corners = tops.into_iter().flat_map(|top| lefts.map(|left| (left, top)));

    let hidden = |&(left, top): &(f64, f64)| {
        dots.iter()
            .filter(|dot| {
                (left..left + width).contains(&dot.0) && (top..top + height).contains(&dot.1)
            })
            .count()
    };
    let Some((left, top)) = corners.min_by_key(hidden) else { return };

    canvas.fill_box((left, top), (left + width, top + height), WHITE.faded(0.85));
    for (idx, line) in lines.iter().enumerate() {
        canvas.text(line, (left + 6.0, top + 3.0 + 16.0 * idx as f64), Anchor::Left, VALUE);
    }
}
