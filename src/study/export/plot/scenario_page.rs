//! Page layout for a scenario's plots: heading, rows of panels, then caption.
//!
//! ```text
//!   finding
//!   scenario: subject; question
//!   signs
//!   +-- row ----------------------------------------+
//!   +-----------------------------------------------+
//!   +-- row -----------------+  +-------------------+
//!   +------------------------+  +-------------------+
//!   caption: runs, seed, notes
//! ```

use super::axis::Frame;
use super::canvas::{Canvas, height_of, render_svg, svg_description, wrap_text};
use super::legend::{self, LegendEntry};
use super::style::{HEAD, MARGIN, NOTE, QUESTION, WIDTH};
use crate::error::Error;
use crate::export::Head;

/// Space between two rows.
const ROW_GAP: f64 = 20.0;
/// Space that the signs take.
const LEGEND_HEIGHT: f64 = 26.0;

/// A picture: what it says of itself, and what stands on it.
pub struct Page<'s> {
    /// What is seen, as a title; `None` where it is left to the reader.
    pub finding: Option<String>,
    /// What it shows, in a few words that go on from the scenario's name; empty where the title says it.
    pub subject: &'static str,
    /// What its signs mean; none for a picture that explains them in its panels.
    pub signs: Vec<LegendEntry>,
    /// What its numbers rest on, in sentences.
    pub notes: String,
    /// Height of each row of panels, points; see [`super::panel`].
    pub rows: Vec<f64>,
    /// Fills the rows.
    pub draw: Box<dyn FnOnce(&mut Canvas, &[Frame]) + 's>,
}

/// Draws a picture as SVG.
///
/// # Errors
/// When it cannot be drawn.
pub fn draw(head: &Head, page: Page) -> Result<String, Error> {
    let Page { finding, subject, signs, notes, rows: heights, draw } = page;
    let width = WIDTH - 2.0 * MARGIN;
    let about = format!("{}: {subject}", head.name);
    let (title, question) = match finding {
        Some(finding) if subject.is_empty() => (finding, head.question.clone()),
        Some(finding) => (finding, format!("{about}. {}", head.question)),
        None => (about, head.question.clone()),
    };
    let name = wrap_text(&title, width, HEAD);
    let question = wrap_text(&question, width, QUESTION);
    let caption = wrap_text(&format!("{} {notes}", head.basis), width, NOTE);
    let under_name = MARGIN - 8.0 + height_of(&name, HEAD) + 2.0;
    let key_top = under_name + height_of(&question, QUESTION) + 12.0;
    let mut top = key_top + if signs.is_empty() { 0.0 } else { LEGEND_HEIGHT } + 10.0;
    let mut rows = Vec::new();
    for height in heights {
        rows.push(Frame { left: MARGIN, top, right: WIDTH - MARGIN, bottom: top + height });
        top += height + ROW_GAP;
    }
    let foot = top - ROW_GAP + 16.0;
    let size = (WIDTH, (foot + height_of(&caption, NOTE) + MARGIN - 6.0).ceil());
    render_svg(size, &title, &svg_description(&caption, &head.command), |canvas| {
        canvas.lines(&name, MARGIN - 8.0, HEAD);
        canvas.lines(&question, under_name, QUESTION);
        legend::draw_left_aligned(canvas, (MARGIN, key_top), &signs);
        draw(canvas, &rows);
        canvas.lines(&caption, foot, NOTE);
    })
}
