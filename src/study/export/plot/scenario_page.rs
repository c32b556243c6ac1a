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
use super::canvas::{Canvas, described, height_of, sheet, wrapped};
use super::legend::{self, Sign};
use super::style::{HEAD, MARGIN, NOTE, QUESTION, WIDTH};
use crate::error::Error;
use crate::export::Head;

/// Space between two rows.
const BETWEEN: f64 = 20.0;
/// Space that the signs take.
const SIGNS: f64 = 26.0;

/// A picture: what it says of itself, and what stands on it.
pub struct Page<'s> {
    /// What is seen, as a title; `None` where it is left to the reader.
    pub finding: Option<String>,
    /// What it shows, in a few words that go on from the scenario's name; empty where the title says it.
    pub subject: &'static str,
    /// What its signs mean; none for a picture that explains them in its panels.
    pub signs: Vec<Sign>,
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
    let name = wrapped(&title, width, HEAD);
    let question = wrapped(&question, width, QUESTION);
    let caption = wrapped(&format!("{} {notes}", head.basis), width, NOTE);
    let under_name = MARGIN - 8.0 + height_of(&name, HEAD) + 2.0;
    let key_top = under_name + height_of(&question, QUESTION) + 12.0;
    let mut top = key_top + if signs.is_empty() { 0.0 } else { SIGNS } + 10.0;
    let mut rows = Vec::new();
    for height in heights {
        rows.push(Frame { left: MARGIN, top, right: WIDTH - MARGIN, bottom: top + height });
        top += height + BETWEEN;
    }
    let foot = top - BETWEEN + 16.0;
    let size = (WIDTH, (foot + height_of(&caption, NOTE) + MARGIN - 6.0).ceil());
    sheet(size, &title, &described(&caption, &head.command), |canvas| {
        canvas.lines(&name, MARGIN - 8.0, HEAD);
        canvas.lines(&question, under_name, QUESTION);
        legend::from_left(canvas, (MARGIN, key_top), &signs);
        draw(canvas, &rows);
        canvas.lines(&caption, foot, NOTE);
    })
}
