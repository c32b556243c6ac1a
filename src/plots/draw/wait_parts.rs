//! Panel: each body's part of the wait, and the requests that end there.
//!
//! ```text
//!   Now: 60 days      part of the wait          rejected           lapsed
//!     Board           ########### 29 days          4 %          0 %
//! ```

use super::canvas::{Anchor, Canvas};
use super::frame::Frame;
use super::labels::shortened;
use super::multi_scenario_page;
use super::style::{NAME, NOTE, PLUM, STRONG, TEAL, THIN, VALUE, WHITE, WORD};
use crate::Picture;
use folkmoot_analysis::power::authority::side_name;
use folkmoot_base::format::{whole_percent, with_noun};
use folkmoot_base::text::capital;
use folkmoot_runs::error::Error;
use folkmoot_runs::requests::{SideWaits, Waits, whole_days};

const ROW_HEIGHT: f64 = 21.0;
const BAR_HEIGHT: f64 = 13.0;
const HATCH_PITCH: f64 = 4.0;

/// The left and right limits of the bars, measured from the left edge of the panel.
const BARS: [f64; 2] = [160.0, 310.0];
/// The right edges of the two columns of shares, measured from the left edge of the panel.
const SHARE_COLUMNS: [f64; 2] = [500.0, 560.0];

pub(super) fn height(waits: &Waits) -> f64 {
    ROW_HEIGHT * (waits.sides.len() * (waits.columns.len() + 1)).max(3) as f64
}

pub(super) fn caption(waits: &Waits) -> String {
    let n_runs = waits.sides.first().map_or(0, |side| side.wait_by_run.len());
    let is_hatched =
        |side: &SideWaits| (0..side.parts.len()).any(|at| side.notable_put_off(at).is_some());
    let hatched = if waits.sides.iter().any(is_hatched) {
        " Hatched: put off by meetings or a queue."
    } else {
        ""
    };
    format!(
        "The parts add up to the mean {}, and leave out rejected requests. All figures are of the first {}.{hatched}",
        waits.name.noun(),
        with_noun(n_runs, "run")
    )
}

/// Draws the panel as a plot of its own.
///
/// # Errors
/// When it cannot be drawn.
pub(super) fn draw(picture: &Picture, waits: &Waits) -> Result<String, Error> {
    let heights = std::iter::once(height(waits));
    multi_scenario_page::draw(picture, &caption(waits), heights, |canvas, rooms| {
        draw_panel(canvas, rooms[0], waits)
    })
}

pub(super) fn draw_panel(canvas: &mut Canvas, room: Frame, waits: &Waits) {
    let n_sides = waits.sides.len();
    let pitch = ROW_HEIGHT * (room.bottom - room.top) / height(waits);
    let longest = waits.sides.iter().flat_map(|side| &side.parts).copied().fold(1.0, f64::max);
    let [left, right] = BARS.map(|x| room.left + x);

    canvas.text(
        waits.name.choose("part of the wait", "time of the steps", "part of the time"),
        (left, room.top),
        Anchor::Left,
        WORD,
    );
    for (heading, x) in ["rejected", "lapsed"].into_iter().zip(SHARE_COLUMNS) {
        canvas.text(heading, (room.left + x, room.top), Anchor::Right, WORD);
    }

    let mut top = room.top;
    for (at, side) in waits.sides.iter().enumerate() {
        let name = if n_sides > 1 { capital(&side_name(at, n_sides)) } else { "In all".to_owned() };
        let wait = side.wait.map_or("no request".to_owned(), whole_days);
        canvas.text(&format!("{name}: {wait}"), (room.left, top), Anchor::Left, STRONG);
        top += pitch;

        let ink = if at == 0 && n_sides > 1 { PLUM } else { TEAL };
        for (at, column) in waits.columns.iter().enumerate() {
            let name = shortened(&[&capital(&column.name)], BARS[0] - 18.0, NAME);
            canvas.text(&name[0], (room.left + 10.0, top), Anchor::Left, NAME);

            let end = left + side.parts[at] / longest * (right - left);
            canvas.fill_box((left, top - 1.0), (end, top - 1.0 + BAR_HEIGHT), ink);
            if let Some(days) = side.notable_put_off(at) {
                hatch(canvas, [end - days / longest * (right - left), end], top - 1.0);
            }
            canvas.text(&side.describe_part(at), (end + 4.0, top), Anchor::Left, VALUE);

            for (share, x) in
                [side.rejected[at], side.unanswered[at]].into_iter().zip(SHARE_COLUMNS)
            {
                let font = if share > 0.0 { WORD } else { NOTE };
                canvas.text(&whole_percent(share), (room.left + x, top), Anchor::Right, font);
            }
            top += pitch;
        }
    }
}

/// Strikes a stretch of a bar through with slanted white lines.
fn hatch(canvas: &mut Canvas, [left, right]: [f64; 2], top: f64) {
    let n_lines = ((right - left) / HATCH_PITCH) as usize;
    for x in (0..n_lines).map(|at| left + at as f64 * HATCH_PITCH) {
        canvas.line(&[(x, top + BAR_HEIGHT), (x + HATCH_PITCH, top)], THIN, WHITE);
    }
}
