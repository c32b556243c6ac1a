//! Plots rule sets in a plane, as dots or lines with short labels explained below. The first is
//! black.

use super::axis::{Scale, along, draw_y_axis};
use super::canvas::{Anchor, Canvas, height_of, width_of, wrap_text};
use super::frame::Frame;
use super::style::{BLACK, LINE_STYLES, LineStyle, MARGIN, NAME, THICK, THIN, VALUE, WHITE, WIDTH};
use super::{multi_scenario_page, panel};
use crate::{Picture, Plane};
use folkmoot_runs::error::Error;

/// The width of the line sample or dot before a mark in the legend.
const SIGN_WIDTH: f64 = 30.0;
const MARK_GAP: f64 = 10.0;

/// Draws the planes side by side as SVG, with one legend below them.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture, planes: &[Plane]) -> Result<String, Error> {
    let tracks = planes
        .iter()
        .take(1)
        .flat_map(|plane| plane.tracks.iter().enumerate())
        .filter(|(_, track)| !track.points.is_empty());
    let marks = tracks.clone().map(|(_, track)| width_of(&track.mark, VALUE));
    let indent = SIGN_WIDTH + marks.fold(20.0, f64::max) + MARK_GAP;
    let key: Vec<_> = tracks
        .map(|(at, track)| {
            (series_style(at), track, wrap_text(&track.name, WIDTH - 2.0 * MARGIN - indent, NAME))
        })
        .collect();

    let heights = [panel::row(220.0), key.iter().map(|(.., lines)| height_of(lines, NAME)).sum()];
    multi_scenario_page::draw(
        picture,
        "Thin lines are 95 % intervals.",
        heights.into_iter(),
        |canvas, rooms| {
            planes
                .iter()
                .zip(panel::parts(rooms[0], planes.len()))
                .for_each(|(one, room)| draw_panel(canvas, one, room));

            let mut top = rooms[1].top;
            for (look, track, lines) in &key {
                if track.points.len() > 1 {
                    canvas.dashed(&[(MARGIN, top + 6.0), (MARGIN + 24.0, top + 6.0)], THICK, *look);
                } else {
                    canvas.dot((MARGIN + 12.0, top + 6.0), 3.5, look.ink);
                }
                canvas.text(&track.mark, (MARGIN + SIGN_WIDTH, top), Anchor::Left, VALUE);
                for line in lines.chunks(1) {
                    canvas.text(&line[0], (MARGIN + indent, top), Anchor::Left, NAME);
                    top += height_of(line, NAME);
                }
            }
        },
    )
}

fn series_style(track: usize) -> LineStyle {
    let Some(at) = track.checked_sub(1) else { return LineStyle { ink: BLACK, dash: &[] } };
    let coloured: Vec<_> = LINE_STYLES.into_iter().filter(|look| look.ink != BLACK).collect();
    let round = at / coloured.len();
    let place = at % coloured.len();
    // A repeated colour gets a different dash pattern.
    LineStyle {
        ink: coloured[place].ink,
        dash: coloured[(place + 2 * round) % coloured.len()].dash,
    }
}

fn draw_panel(canvas: &mut Canvas, plane: &Plane, room: Frame) {
    let room = panel::add_heading(canvas, room, plane.heading, &plane.note);
    let points = || plane.tracks.iter().flat_map(|track| &track.points);
    if points().next().is_none() {
        return panel::draw_placeholder(canvas, room, "no run has a value");
    }

    let frame = Frame { left: room.left + panel::Y_MARGIN, right: room.right - 28.0, ..room };
    let [across, up] = [0, 1]
        .map(|axis| Scale::from_zero(points().map(|point| point[axis][2]).fold(1.0, f64::max), 5));
    draw_y_axis(canvas, frame, &up, " %");
    along(canvas, frame, &across, plane.across.1, &plane.across.0);

    let at =
        |x: f64, y: f64| (across.at(x, frame.left, frame.right), up.at(y, frame.bottom, frame.top));
    for (idx, track) in plane.tracks.iter().enumerate().rev() {
        let ink = series_style(idx).ink;
        if track.points.len() > 1 {
            canvas.dashed(
                &track.points.iter().map(|[x, y]| at(x[1], y[1])).collect::<Vec<_>>(),
                THICK,
                series_style(idx),
            );
        }
        for [x, y] in &track.points {
            canvas.dot(at(x[1], y[1]), 4.3, WHITE);
            canvas.line(&[at(x[0], y[1]), at(x[2], y[1])], THIN, ink);
            canvas.line(&[at(x[1], y[0]), at(x[1], y[2])], THIN, ink);
            canvas.dot(at(x[1], y[1]), 3.5, ink);
        }
    }

    let mut taken: Vec<Frame> = points().map(|[x, y]| Frame::around(at(x[1], y[1]), 3.5)).collect();
    taken.extend(
        points()
            .map(|[x, y]| Frame { right: at(x[2], y[1]).0, ..Frame::around(at(x[0], y[1]), 0.5) }),
    );

    // Overlapping dots share one label.
    let mut marks: Vec<((f64, f64), String)> = Vec::new();
    for (track, [x, y]) in
        plane.tracks.iter().filter_map(|track| Some((track, track.points.last()?)))
    {
        let dot = at(x[1], y[1]);
        match marks
            .iter_mut()
            .find(|(other, _)| Frame::around(*other, 3.0).overlaps(&Frame::around(dot, 3.0)))
        {
            Some((_, mark)) => *mark += &format!(", {}", track.mark),
            None => marks.push((dot, track.mark.clone())),
        }
    }

    taken.push(Frame { left: room.right, right: f64::MAX, top: f64::MIN, bottom: f64::MAX });
    taken.push(Frame { left: f64::MIN, right: frame.left, top: f64::MIN, bottom: f64::MAX });
    for (dot, mark) in marks {
        let place = free_label_position(dot, width_of(&mark, VALUE), &taken);
        canvas.text(&mark, (place.left, place.top), Anchor::Left, VALUE);
        taken.push(place);
    }
}

/// Returns the nearest position beside a dot at which a label overlaps nothing in `taken`.
fn free_label_position((x, y): (f64, f64), width: f64, taken: &[Frame]) -> Frame {
    let corners = |apart: f64| {
        [
            (apart + 1.0, -5.5),
            (apart, -13.0),
            (apart, 2.0),
            (-apart - width, -13.0),
            (-apart - width, 2.0),
        ]
    };
    let place = |(dx, dy): (f64, f64)| Frame {
        left: x + dx,
        top: y + dy,
        right: x + dx + width + 1.0,
        bottom: y + dy + 11.0,
    };
    let mut places = (0..40).flat_map(|ring| corners(5.0 + 4.0 * f64::from(ring))).map(place);
    places
        .find(|place| !taken.iter().any(|other| other.overlaps(place)))
        .unwrap_or(place((5.0, 2.0)))
}
