//! Metrics over time, a panel for each.

use super::axis::Scale;
use super::canvas::Canvas;
use super::frame::Frame;
use super::over_time::{TimeAxes, last_day};
use super::panel::{self, add_heading};
use super::scenario_page::Page;
use super::style::{BAND_OPACITIES, TEAL, THICK};
use crate::Course;

const PANEL_HEIGHT: f64 = 110.0;

/// Room for the numbers on the left.
const AXIS_WIDTH: f64 = 60.0;

pub(crate) fn page<'s>(title: &str, courses: &'s [Course]) -> Page<'s> {
    Page {
        finding: Some(title.to_owned()),
        subject: "",
        signs: Vec::new(),
        notes: "Lines are means; the bands hold half and nine tenths of the runs.".to_owned(),
        rows: vec![panel::row(PANEL_HEIGHT); courses.len()],
        draw: Box::new(move |canvas, rows| {
            for (course, row) in courses.iter().zip(rows) {
                let frame = add_heading(canvas, *row, &course.label, &course.unit);
                draw_course(canvas, Frame { left: frame.left + AXIS_WIDTH, ..frame }, course);
            }
        }),
    }
}

fn draw_course(canvas: &mut Canvas, frame: Frame, Course { dates, .. }: &Course) {
    let Some(last) = last_day([&dates[..]].into_iter()) else {
        return panel::draw_placeholder(canvas, frame, "no run has a value");
    };

    let values =
        dates.iter().flat_map(|date| date.quantiles.into_iter().flatten().chain(date.mean));
    let (low, high) =
        values.fold((0.0_f64, 0.0_f64), |(low, high), it| (low.min(it), high.max(it)));
    let scale = if low < 0.0 { Scale::between(low, high, 4) } else { Scale::from_zero(high, 4) };
    let axes = TimeAxes::new(frame, last, scale);
    axes.draw(canvas, "");

    for ((low, high), opacity) in [(0, 4), (1, 3)].into_iter().zip(BAND_OPACITIES) {
        axes.bands(dates, low, high).iter().for_each(|band| canvas.fill(band, TEAL.faded(opacity)));
    }
    let means = axes.stretches(dates.iter().map(|date| (date.day, date.mean)));
    means.iter().for_each(|stretch| canvas.line(stretch, THICK, TEAL));
}
