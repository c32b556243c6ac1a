//! Plots voting power against voting weight.
//!
//! ```text
//!   title, rule
//!   share of power              o Shapley-Shubik
//!     |        o  /             * Banzhaf
//!     |        * /              / power equals weight
//!     |  *     /
//!     +-------------- share of weight
//!   caption: method
//! ```

use super::axis::{Scale, along, draw_y_axis};
use super::canvas::{Anchor, Canvas, height_of, render_svg, svg_description, width_of, wrap_text};
use super::frame::Frame;
use super::panel::Y_MARGIN;
use super::style::{
    AMBER, GREY, HEAD, MARGIN, NOTE, PANEL, QUESTION, SMALL, TEAL, THIN, VALUE, WHITE, WIDTH,
};
use crate::{Dot, Picture};
use folkmoot_base::format::with_noun;
use folkmoot_base::sort::StableSort;
use folkmoot_runs::error::Error;

/// The side length of the square plot area.
const PLOT_SIZE: f64 = 500.0;
/// The height of the legend above the plot area.
const LEGEND_HEIGHT: f64 = 44.0;
/// Space for an axis below.
const AXIS_HEIGHT: f64 = 42.0;
/// Radius of a disc; that of a ring is larger, so that both are seen where they meet.
const DISC_RADIUS: f64 = 3.6;
const RING_RADIUS: f64 = 6.2;
/// The largest number of dots that get a label.
const MAX_LABELS: usize = 14;
/// With more dots than this, the dots are drawn smaller and without intervals.
const MAX_UNCROWDED_DOTS: usize = 60;

/// Draws the scatter plot of each seat's power against its weight as SVG.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture, dots: &[Dot]) -> Result<String, Error> {
    let width = WIDTH - 2.0 * MARGIN;
    let title = wrap_text(&picture.title, width, HEAD);
    let rule = wrap_text(&picture.question, width, QUESTION);
    let under_title = MARGIN + height_of(&title, HEAD);
    let spots = cluster_dots(dots);
    let caption = wrap_text(&caption(picture, dots, &spots), width, NOTE);

    let head = under_title + height_of(&rule, QUESTION) + 18.0;
    let top = head + 20.0 + LEGEND_HEIGHT;
    let frame = Frame {
        left: MARGIN + Y_MARGIN,
        top,
        right: MARGIN + Y_MARGIN + PLOT_SIZE,
        bottom: top + PLOT_SIZE,
    };
    let foot = frame.bottom + AXIS_HEIGHT + 14.0;
    let height = foot + height_of(&caption, NOTE) + MARGIN - 6.0;

    let words = format!("{}. {}", picture.question, svg_description(&caption, picture.command));
    render_svg((WIDTH, height.ceil()), &picture.title, &words, |canvas| {
        canvas.lines(&title, MARGIN - 8.0, HEAD);
        canvas.lines(&rule, under_title - 6.0, QUESTION);
        canvas.text("Share of power", (MARGIN, head), Anchor::Left, PANEL);
        draw_panel(canvas, frame, &spots);
        draw_legend(canvas, frame);
        canvas.lines(&caption, foot, NOTE);
    })
}

fn caption(picture: &Picture, dots: &[Dot], spots: &[Cluster]) -> String {
    let seats = with_noun(dots.len(), "seat");
    let arms = if spots.len() <= MAX_UNCROWDED_DOTS && dots.iter().any(is_sampled) {
        " Upright lines are 95 % intervals."
    } else {
        ""
    };
    format!(
        "{seats}; those with the same weight and power share a dot. Power at rest, {}.{arms}",
        picture.note
    )
}

fn is_sampled(dot: &Dot) -> bool {
    [dot.banzhaf, dot.shapley].iter().any(|share| share.high > share.low)
}

/// Seats with equal weight and power, which share one dot.
struct Cluster<'s> {
    dot: Dot<'s>,
    seat_names: Vec<&'s str>,
}

impl Cluster<'_> {
    /// Returns the names of up to three seats, or else the first two names and a count of the rest.
    fn label(&self) -> String {
        match self.seat_names.as_slice() {
            [first, second, rest @ ..] if rest.len() > 1 => {
                format!("{first}, {second} and {} more", rest.len())
            }
            few => few.join(", "),
        }
    }
}

/// Groups seats that have equal weight and power, in descending order of weight and then power.
fn cluster_dots<'s>(dots: &[Dot<'s>]) -> Vec<Cluster<'s>> {
    let place = |dot: &Dot| [dot.weight, dot.banzhaf.value, dot.shapley.value].map(f64::to_bits);
    let mut spots: Vec<Cluster> = Vec::new();
    let mut sorted: Vec<&Dot> = dots.iter().collect();
    // Shares are not negative, and then bits are in the order of the numbers. The sort is stable.
    sorted.stable_sort_by_key(|dot| std::cmp::Reverse(place(dot)));
    for dot in sorted {
        match spots.last_mut() {
            Some(spot) if place(&spot.dot) == place(dot) => spot.seat_names.push(dot.name),
            _ => spots.push(Cluster { dot: *dot, seat_names: vec![dot.name] }),
        }
    }
    spots
}

fn draw_panel(canvas: &mut Canvas, frame: Frame, spots: &[Cluster]) {
    let shares = |spot: &Cluster| [spot.dot.weight, spot.dot.banzhaf.high, spot.dot.shapley.high];
    let most = 100.0 * spots.iter().flat_map(shares).fold(0.0, f64::max);
    let scale = Scale::from_zero(most * 1.04, 6);
    draw_y_axis(canvas, frame, &scale, " %");
    along(canvas, frame, &scale, " %", "share of weight");
    canvas.line(&[(frame.left, frame.bottom), (frame.right, frame.top)], THIN, GREY);
    let at = |x: f64, y: f64| {
        (scale.at(100.0 * x, frame.left, frame.right), scale.at(100.0 * y, frame.bottom, frame.top))
    };

    // Many overlap: they are smaller, and intervals are left out.
    let crowded = spots.len() > MAX_UNCROWDED_DOTS;
    let arms = !crowded;
    let size = if crowded { 0.7 } else { 1.0 };
    for spot in spots {
        let Dot { weight, banzhaf, shapley, .. } = spot.dot;
        for share in [banzhaf, shapley].iter().filter(|share| arms && share.high > share.low) {
            canvas.line(&[at(weight, share.low), at(weight, share.high)], THIN, GREY);
        }
        draw_ring(canvas, at(weight, shapley.value), size);
    }
    for spot in spots {
        canvas.dot(at(spot.dot.weight, spot.dot.banzhaf.value), size * DISC_RADIUS, TEAL);
    }

    let places: Vec<[(f64, f64); 2]> = spots
        .iter()
        .map(|Cluster { dot, .. }| {
            [at(dot.weight, dot.banzhaf.value), at(dot.weight, dot.shapley.value)]
        })
        .collect();
    draw_labels(canvas, frame, spots, &places);
}

fn draw_ring(canvas: &mut Canvas, centre: (f64, f64), size: f64) {
    canvas.dot(centre, size * RING_RADIUS, AMBER);
    canvas.dot(centre, size * (RING_RADIUS - 1.7), WHITE);
}

/// Writes the names of seats beside their dots where there is room, the most powerful first.
fn draw_labels(canvas: &mut Canvas, frame: Frame, spots: &[Cluster], places: &[[(f64, f64); 2]]) {
    let mut taken: Vec<Frame> =
        places.iter().flatten().map(|&place| Frame::around(place, RING_RADIUS + 1.0)).collect();
    for (spot, place) in spots.iter().zip(places).take(MAX_LABELS) {
        let text = spot.label();
        let width = width_of(&text, VALUE) + 4.0;
        let height = SMALL * 1.5;
        let room = |(left, top): (f64, f64)| Frame {
            left,
            top,
            right: left + width,
            bottom: top + height,
        };

        let beside = RING_RADIUS + 4.0;
        let corners = place.iter().flat_map(|&(x, y)| {
            [
                (x + beside, y - height / 2.0),
                (x - beside - width, y - height / 2.0),
                (x - width / 2.0, y - beside - height),
                (x - width / 2.0, y + beside),
                (x + beside, y + beside / 2.0),
                (x - beside - width, y - height - beside / 2.0),
            ]
        });
        let inside = |at: &Frame| {
            at.left >= frame.left + 2.0
                && at.right <= frame.right
                && at.top >= frame.top
                && at.bottom <= frame.bottom - 2.0
        };

        // The line is crossed only where nothing else is free.
        let crosses = |at: &Frame| {
            let beyond = |x: f64, y: f64| (x - frame.left) + (y - frame.bottom);
            beyond(at.left, at.top) < 0.0 && beyond(at.right, at.bottom) > 0.0
        };
        let free = corners
            .map(room)
            .filter(|at| inside(at) && !taken.iter().any(|other| other.overlaps(at)));
        let Some(at) = free.min_by_key(crosses) else { continue };

        canvas.fill_box((at.left, at.top), (at.right, at.bottom), WHITE.faded(0.8));
        canvas.text(&text, (at.left + 2.0, at.top + SMALL * 0.25), Anchor::Left, VALUE);
        taken.push(at);
    }
}

/// Draws the legend in two lines above the frame.
fn draw_legend(canvas: &mut Canvas, frame: Frame) {
    let row = |n: f64| frame.top - LEGEND_HEIGHT + 4.0 + n * 17.0;
    let middle = |n: f64| row(n) + SMALL * 0.6;
    let left = frame.left;
    let half = frame.left + PLOT_SIZE * 0.42;
    canvas.dot((left + 8.0, middle(0.0)), DISC_RADIUS, TEAL);
    canvas.text("Banzhaf: share of all swings", (left + 22.0, row(0.0)), Anchor::Left, NOTE);
    draw_ring(canvas, (half + 8.0, middle(0.0)), 1.0);
    canvas.text("Shapley-Shubik: share of all orders", (half + 22.0, row(0.0)), Anchor::Left, NOTE);
    canvas.line(&[(left + 1.0, middle(1.0) + 5.0), (left + 15.0, middle(1.0) - 5.0)], THIN, GREY);
    canvas.text(
        "power equals weight; above it, more power than votes",
        (left + 22.0, row(1.0)),
        Anchor::Left,
        NOTE,
    );
}

#[cfg(test)]
mod tests {
    use super::super::png;
    use super::*;
    use crate::Chart;
    use folkmoot_base::power::Estimate;

    fn picture(dots: Vec<Dot>) -> String {
        let picture = Picture {
            title: "Weight & power".to_owned(),
            question: "at least 8 of 12 votes carry".to_owned(),
            note: "exact".to_owned(),
            command: "folkmoot power --weights 5",
            drawn: Chart::Seats(dots),
        };
        super::super::draw(&picture).unwrap_or_else(|error| panic!("{error}"))
    }

    #[test]
    #[ignore = "gate"]
    fn it_is_drawn_from_nobody_one_seat_equals_and_many() {
        let names: Vec<String> = (0..200).map(|seat| format!("seat {seat}")).collect();
        for n in [0, 1, 5, 200] {
            let share =
                |seat: usize| Estimate { value: seat as f64 / 20_000.0, low: 0.0, high: 0.02 };
            let dot = |seat: usize| Dot {
                name: &names[seat],
                weight: 0.01,
                banzhaf: share(seat),
                shapley: share(seat / 2),
            };
            let svg = picture((0..n).map(dot).collect());
            assert!(
                svg.contains("<title>Weight &amp; power</title>") && !svg.contains("NaN"),
                "{n}"
            );
            assert!(
                png::from_svg(&svg)
                    .unwrap_or_else(|error| panic!("{error}"))
                    .starts_with(b"\x89PNG")
            );
        }
    }

    #[test]
    fn equals_share_a_dot_and_a_label() {
        let third = Estimate::exact(1.0 / 3.0);
        let dot = |name| Dot { name, weight: 0.2, banzhaf: third, shapley: third };
        let spots = cluster_dots(&["a", "b", "c", "d", "e"].map(dot));
        assert_eq!(spots.len(), 1);
        assert_eq!(spots[0].label(), "a, b and 3 more");
    }
}
