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

use super::canvas::{Canvas, height_of, render_svg, svg_description, wrap_text};
use super::frame::Frame;
use super::legend::{self, LegendEntry};
use super::panel;
use super::style::{HEAD, MARGIN, MAX_HEIGHT, NOTE, QUESTION, WIDTH};
use crate::Head;
use folkmoot_runs::error::Error;

/// Space between two rows.
const ROW_GAP: f64 = 20.0;
/// The height of the legend, in points.
const LEGEND_HEIGHT: f64 = 26.0;

/// The smallest fraction of its height to which a panel shrinks on a full page.
const MIN_PANEL_SCALE: f64 = 0.62;
/// The most lines of the title, and of the question with any alerts.
const MAX_TITLE_LINES: usize = 3;
const MAX_QUESTION_LINES: usize = 5;

/// A plot before layout: its texts, the heights of its rows and a closure that draws them.
pub(crate) struct Page<'s> {
    /// The finding that serves as the title; `None` to use the name and the subject.
    pub finding: Option<String>,
    /// The subject of the plot, in a few words that follow the scenario's name; empty if the title
    /// states it.
    pub subject: &'static str,
    /// The legend entries; empty if the panels explain their own symbols.
    pub signs: Vec<LegendEntry>,
    /// The sentences of the caption that say what the numbers are based on.
    pub notes: String,
    /// The height of each row of panels, in points; see [`super::panel`].
    pub rows: Vec<f64>,
    /// Fills the rows.
    pub draw: Box<dyn FnOnce(&mut Canvas, &[Frame]) + 's>,
}

/// Draws a picture as SVG. Panels shrink, within limits, until it fits on a page.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(head: &Head, page: Page) -> Result<String, Error> {
    let Page { finding, subject, signs, notes, rows: heights, draw } = page;
    let width = WIDTH - 2.0 * MARGIN;
    let about = format!("{}: {subject}", head.name);
    let (title, question) = match finding {
        Some(finding) if subject.is_empty() => (finding, head.question.clone()),
        Some(finding) => (finding, format!("{about}. {}", head.question)),
        None => (about, head.question.clone()),
    };
    let name = truncated(wrap_text(&title, width - HEAD.size, HEAD), MAX_TITLE_LINES);
    let question = truncated(wrap_text(&question, width, QUESTION), MAX_QUESTION_LINES);
    let caption = wrap_text(&format!("{} {notes}", head.basis), width, NOTE);

    let under_name = MARGIN - 8.0 + height_of(&name, HEAD) + 2.0;
    let key_top = under_name + height_of(&question, QUESTION) + 12.0;
    let mut top = key_top + if signs.is_empty() { 0.0 } else { LEGEND_HEIGHT } + 10.0;
    let mut rows = Vec::new();
    let below = 16.0 - ROW_GAP + height_of(&caption, NOTE) + MARGIN - 6.0;
    for height in shrunk(&heights, MAX_HEIGHT - 1.0 - top - below - ROW_GAP * heights.len() as f64)
    {
        rows.push(Frame { left: MARGIN, top, right: WIDTH - MARGIN, bottom: top + height });
        top += height + ROW_GAP;
    }
    let foot = top - ROW_GAP + 16.0;
    let size = (WIDTH, (top + below).ceil());

    // A question alone tells nothing to those who cannot see the plot.
    let title = if title.ends_with('?') { format!("{title} {}", head.question) } else { title };
    render_svg(size, title.trim_end(), &svg_description(&caption, &head.command), |canvas| {
        canvas.lines(&name, MARGIN - 8.0, HEAD);
        canvas.lines(&question, under_name, QUESTION);
        legend::draw_left_aligned(canvas, (MARGIN, key_top), &signs);
        draw(canvas, &rows);
        canvas.lines(&caption, foot, NOTE);
    })
}

/// Scales rows down towards a total height. Headings and axes keep their size.
fn shrunk(heights: &[f64], total: f64) -> Vec<f64> {
    let flexible = |height: &f64| (height - panel::row(0.0)).max(0.0);
    let excess = (heights.iter().sum::<f64>() - total).max(0.0);
    let cut =
        (excess / heights.iter().map(flexible).sum::<f64>().max(1.0)).min(1.0 - MIN_PANEL_SCALE);
    heights.iter().map(|height| height - cut * flexible(height)).collect()
}

fn truncated(mut lines: Vec<String>, most: usize) -> Vec<String> {
    if lines.len() > most {
        lines.truncate(most);
        lines[most - 1].push('\u{2026}');
    }
    lines
}
