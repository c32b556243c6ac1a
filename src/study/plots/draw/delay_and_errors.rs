//! The plot of a rule set's delays and errors: what it lets through and what it stops.
//!
//! ```text
//!   +-- delays --------------------------------------+
//!   +-- both errors ---------------------------------+
//!   +-- waiting over time ---------------------------+
//!   +------------------------------------------------+
//! ```

use super::frame::Frame;
use super::legend::{self, LegendEntry, LegendSymbol};
use super::panel::{self, Y_MARGIN, add_heading};
use super::scenario_page::Page;
use super::titles;
use super::{Story, delays, error_rates, ribbon};

const BACKLOG_METRIC: &str = "backlog";

/// Heights of the panels.
const PANEL_HEIGHTS: [f64; 3] = [180.0, 190.0, 90.0];

/// The picture of a story.
pub(crate) fn page<'s>(story: &'s Story) -> Page<'s> {
    let is_capped = story.runs.ok > error_rates::DOTS as u64;
    let dots =
        if is_capped { format!("the first {} runs", error_rates::DOTS) } else { "runs".to_owned() };
    let attack = if story.scenario.organisation.adversary.is_some() {
        " Harmful proposals include any by the adversary."
    } else {
        ""
    };
    Page {
        finding: titles::errors(story),
        subject: "waits and wrong decisions",
        signs: Vec::new(),
        notes: format!(
            "Dots are {dots}. Red: mean over runs with its 95 % interval, also in brackets. Shares leave out what was submitted \
             too late to be decided.{attack}"
        ),
        rows: PANEL_HEIGHTS.map(panel::row).to_vec(),
        draw: Box::new(move |canvas, rows| {
            let room = add_heading(
                canvas,
                rows[0],
                "How long do decisions take?",
                "each run has one value; bars count runs",
            );
            delays::draw(canvas, room, story);
            let note = "good proposals that were blocked, share of those submitted";
            let room = add_heading(canvas, rows[1], "What goes wrong?", note);
            error_rates::draw(canvas, Frame { left: room.left + Y_MARGIN, ..room }, story);
            let room = add_heading(canvas, rows[2], "How much is waiting?", "proposals open");
            let frame = Frame { left: room.left + Y_MARGIN, ..room };
            // No median: where few things wait it jumps between whole numbers.
            let entries =
                [LegendSymbol::Mean, LegendSymbol::Half, LegendSymbol::Most].map(LegendEntry::new);
            legend::draw_right_aligned(canvas, (frame.right, frame.top - 25.0), &entries);
            ribbon::draw(canvas, frame, story.series(BACKLOG_METRIC), None, "no reporting date");
        }),
    }
}
