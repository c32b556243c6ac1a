//! Page layout for plots not tied to one scenario: title and question, panels, then caption. See
//! [`super::scenario_page`] for plots of a scenario.

use super::canvas::{Canvas, height_of, render_svg, svg_description, wrap_text};
use super::frame::Frame;
use super::style::{HEAD, MARGIN, NOTE, QUESTION, WIDTH};
use crate::Picture;
use folkmoot_runs::error::Error;

/// The vertical space between two rows, in points.
const ROW_GAP: f64 = 24.0;

/// Draws a page as SVG, with rows of the given heights in points, which `draw` fills. `signs`
/// explains the plot's symbols and ends the caption.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(
    picture: &Picture,
    signs: &str,
    heights: impl Iterator<Item = f64>,
    draw: impl FnOnce(&mut Canvas, &[Frame]),
) -> Result<String, Error> {
    let width = WIDTH - 2.0 * MARGIN;
    let title = wrap_text(&picture.title, width, HEAD);
    let question = wrap_text(&picture.question, width, QUESTION);
    let caption = wrap_text(&format!("{} {signs}", picture.note), width, NOTE);

    let under_title = MARGIN - 8.0 + height_of(&title, HEAD) + 2.0;
    let mut top = under_title + height_of(&question, QUESTION) + 18.0;
    let mut rooms = Vec::new();
    for height in heights {
        rooms.push(Frame { left: MARGIN, top, right: WIDTH - MARGIN, bottom: top + height });
        top += height + ROW_GAP;
    }

    let size = (WIDTH, (top + height_of(&caption, NOTE) + MARGIN - 6.0).ceil());
    render_svg(size, &picture.title, &svg_description(&caption, picture.command), |canvas| {
        canvas.lines(&title, MARGIN - 8.0, HEAD);
        canvas.lines(&question, under_title, QUESTION);
        canvas.lines(&caption, top - 4.0, NOTE);
        draw(canvas, &rooms);
    })
}
