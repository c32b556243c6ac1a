//! The tornado plot: a bar per halved and doubled parameter, around the baseline outcome, longest
//! on top.
//!
//! ```text
//!   number as it is        half [=====|----]  double
//!   number as it is           [==|==]
//! ```

use super::axis::{Scale, along};
use super::canvas::{Anchor, Canvas, width_of};
use super::frame::Frame;
use super::labels::shortened;
use super::style::{BLACK, Font, NAME, NOTE, ORANGE, SMALL, TEAL, TEXT, THIN};
use super::{multi_scenario_page, panel};
use crate::{Bar, BarEnd, Picture, Ranking};
use folkmoot_runs::error::Error;

/// The largest number of bars in a panel.
const MAX_BARS: usize = 12;
const ROW_HEIGHT: f64 = 21.0;

const CAPTION: &str = "Each number alone was halved (teal) and doubled (orange, lower), or moved as far towards it as the scenario \
    allows, with the same random numbers; where it went stands at the bar's end. Thin lines are 95 % intervals of the paired difference.";

/// Draws the tornado plot as SVG, with a panel for each outcome.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture, outcomes: &[Ranking<Bar>]) -> Result<String, Error> {
    let heights = outcomes
        .iter()
        .map(|outcome| panel::row(ROW_HEIGHT * outcome.rows.len().clamp(2, MAX_BARS) as f64));
    multi_scenario_page::draw(picture, CAPTION, heights, |canvas, rooms| {
        outcomes.iter().zip(rooms).for_each(|(outcome, room)| draw_panel(canvas, outcome, *room));
    })
}

fn draw_panel(canvas: &mut Canvas, outcome: &Ranking<Bar>, room: Frame) {
    let room = panel::add_heading(canvas, room, &outcome.heading, &outcome.note);
    if outcome.rows.is_empty() {
        return panel::draw_placeholder(canvas, room, "none of the numbers moves it in any run");
    }

    let shown = &outcome.rows[..outcome.rows.len().min(MAX_BARS)];
    let names: Vec<&str> = shown.iter().map(|bar| bar.name.as_str()).collect();
    let names = shortened(&names, 0.42 * (room.right - room.left), NAME);
    let wide = names.iter().map(|name| width_of(name, NAME)).fold(0.0, f64::max);
    let words = shown
        .iter()
        .flat_map(|bar| &bar.ends)
        .map(|end| width_of(&end.to, NOTE))
        .fold(0.0, f64::max)
        + 8.0;
    let frame = Frame { left: room.left + wide + 14.0, right: room.right - 8.0, ..room };

    let ends = shown.iter().flat_map(|bar| &bar.ends).flat_map(|end| {
        let (low, high) = end.interval.unwrap_or((end.value, end.value));
        [low.min(end.value), high.max(end.value)]
    });
    let (low, high) =
        ends.fold((0.0, 0.0), |(low, high): (f64, f64), end| (low.min(end), high.max(end)));
    // Room for the words at both ends.
    let margin = (high - low) * words / (frame.right - frame.left - 2.0 * words).max(50.0);
    let scale = Scale::between(low - margin, high + margin, 8);
    along(canvas, frame, &scale, "", &outcome.what);
    let x = |value: f64| scale.at(value, frame.left, frame.right);

    let high = (frame.bottom - frame.top) / shown.len() as f64;
    for (idx, (bar, name)) in shown.iter().zip(names).enumerate() {
        let y = frame.top + (idx as f64 + 0.5) * high;
        canvas.text(&name, (frame.left - 9.0, y - TEXT * 0.55), Anchor::Right, NAME);
        draw_bar(canvas, bar, y, &x);
    }

    canvas.line(&[(x(0.0), frame.top), (x(0.0), frame.bottom)], THIN, BLACK);
}

/// Draws the row of one parameter. The bar for halving lies above the bar for doubling, so that
/// neither hides the other.
fn draw_bar(canvas: &mut Canvas, bar: &Bar, y: f64, x: &dyn Fn(f64) -> f64) {
    for end in &bar.ends {
        let (top, ink) = if end.is_double { (y + 0.5, ORANGE) } else { (y - 7.5, TEAL) };
        let BarEnd { value, interval, to, .. } = end;
        let ends = (x(value.min(0.0)), x(value.max(0.0)));
        canvas.fill_box((ends.0, top), (ends.1, top + 7.0), ink);
        let (low, high) = interval.unwrap_or((*value, *value));
        canvas.line(&[(x(low), top + 3.5), (x(high), top + 3.5)], THIN, BLACK);
        let (side, place) = if *value < 0.0 {
            (Anchor::Right, x(low) - 4.0)
        } else {
            (Anchor::Left, x(high) + 4.0)
        };
        canvas.text(to, (place, top - 2.5), side, Font { size: SMALL - 1.5, ..NOTE });
    }
}
