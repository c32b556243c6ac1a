//! A ribbon panel: one value's mean over time, with bands for the spread of runs.

use super::axis::Scale;
use super::canvas::Canvas;
use super::frame::Frame;
use super::over_time::{TimeAxes, empty_reason, last_day};
use super::panel;
use super::phases::{self, Mark};
use super::style::{AMBER, BAND_OPACITIES, TEAL, THICK};
use folkmoot_runs::folder::Date;

/// Draws a ribbon with its axes and marks changes in it, or says why there is none.
pub(crate) fn draw(canvas: &mut Canvas, frame: Frame, dates: &[Date], why: &str, marks: &[Mark]) {
    let all = [dates].into_iter();
    let Some(last) = last_day(all.clone()) else {
        return panel::draw_placeholder(canvas, frame, empty_reason(all, why));
    };
    let ground = TimeAxes::new(phases::below_numbers(frame, marks), last, scale(dates.iter(), 4));
    ground.draw(canvas, "");
    phases::draw(canvas, &ground, marks);
    draw_bands(canvas, &ground, dates);
}

/// Returns a scale that covers the means and the bands.
pub(crate) fn scale<'d>(dates: impl Iterator<Item = &'d Date> + Clone, steps: u32) -> Scale {
    let of = |date: &Date| [date.mean, date.quantiles.map(|q| q[0]), date.quantiles.map(|q| q[4])];
    let ends = dates.flat_map(of).flatten();
    let (low, high) =
        ends.fold((0.0, 0.0), |(low, high): (f64, f64), end| (low.min(end), high.max(end)));
    Scale::between(low, high, steps)
}

/// Draws the bands and the mean line on existing axes.
pub(crate) fn draw_bands(canvas: &mut Canvas, ground: &TimeAxes, dates: &[Date]) {
    for ((low, high), cover) in [(0, 4), (1, 3)].into_iter().zip(BAND_OPACITIES) {
        for band in ground.bands(dates, low, high) {
            canvas.fill(&band, TEAL.faded(cover));
        }
    }
    for stretch in ground.stretches(dates.iter().map(|date| (date.day, date.mean))) {
        canvas.line(&stretch, THICK, AMBER);
        if let [only] = stretch.as_slice() {
            canvas.dot(*only, 3.0, AMBER);
        }
    }
}
