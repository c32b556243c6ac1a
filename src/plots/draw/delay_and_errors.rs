//! The plot of a rule set's delays and errors: what it lets through and what it stops.
//!
//! ```text
//!   +-- delays --------------------------------------+
//!   +-- both errors ---------------------------------+
//!   +-- waiting over time ---------------------------+
//!   +------------------------------------------------+
//! ```

use super::frame::Frame;
use super::interval_rows::{self, Span, ValueAxis};
use super::legend::{self, LegendEntry, LegendSymbol};
use super::number::Notation;
use super::panel::{self, Y_MARGIN, add_heading};
use super::scenario_page::Page;
use super::style::{AMBER, TEAL};
use super::titles;
use super::{Story, error_rates, ribbon};
use folkmoot_base::stats::{Kind, Summary};
use folkmoot_base::text::{capital, snake_case};
use folkmoot_engine::metrics::{WAIT_OF_KIND, id};

/// Heights of the two lower panels.
const PANEL_HEIGHTS: [f64; 2] = [190.0, 90.0];

/// Returns the page that shows a scenario's waits and wrong decisions.
pub(crate) fn page<'s>(story: &'s Story) -> Page<'s> {
    let is_capped = story.runs.ok > error_rates::DOTS as u64;
    let dots =
        if is_capped { format!("the first {} runs", error_rates::DOTS) } else { "runs".to_owned() };
    let (waits, about_waits) = match waits_by_row(story) {
        rows if rows.is_empty() => (
            waits_by_kind(story),
            "half of the requests of each kind wait longer; bands show how runs differ",
        ),
        rows => (rows, "the mean for each kind and size of request"),
    };

    Page {
        finding: titles::errors(story),
        subject: "waits and wrong decisions",
        signs: Vec::new(),
        notes: format!(
            "Dots are {dots}; orange is their mean with its 95 % interval. Shares leave out late requests."
        ),
        rows: [interval_rows::height(waits.len())]
            .into_iter()
            .chain(PANEL_HEIGHTS)
            .map(panel::row)
            .collect(),
        draw: Box::new(move |canvas, rows| {
            let room = add_heading(canvas, rows[0], "How long do decisions take?", about_waits);
            let across = ValueAxis {
                measure: Notation::DAYS,
                unit: "",
                what: "days from request to decision",
                why: "no decision in any run",
            };
            interval_rows::draw(canvas, room, &waits, &across);

            let note = "good requests not approved, by their money";
            let room = add_heading(canvas, rows[1], "What goes wrong?", note);
            error_rates::draw(canvas, Frame { left: room.left + Y_MARGIN, ..room }, story);

            let room = add_heading(canvas, rows[2], "How much is waiting?", "requests open");
            let frame = Frame { left: room.left + Y_MARGIN, ..room };
            // No median: where few things wait it jumps between whole numbers.
            let entries =
                [LegendSymbol::Mean, LegendSymbol::Half, LegendSymbol::Most].map(LegendEntry::new);
            legend::draw_right_aligned(canvas, (frame.right, frame.top - 25.0), &entries);
            ribbon::draw(canvas, frame, story.series(id::BACKLOG), "no reporting date", &[]);
        }),
    }
}

/// Returns the waits of the table of who decides what; none without that table.
fn waits_by_row(story: &Story) -> Vec<Span> {
    let Some(authority) = story.authority else { return Vec::new() };

    let mut spans = Vec::new();
    for (row, figures) in authority.table.rows.iter().zip(&authority.figures) {
        if let Some(days) = figures[0].and_then(|it| it.shown_wait()) {
            let summary = Summary::of(&[days], Kind::Mean, 0.95);
            spans.push(Span { label: row.label(), summary, inks: [AMBER, TEAL] });
        }
    }
    spans
}

/// Returns the median wait for each kind of decision that has one.
fn waits_by_kind(story: &Story) -> Vec<Span> {
    let kinds = &story.scenario.kinds;
    let span = |name: &str| {
        let own = story.summary(&format!("{WAIT_OF_KIND}{}", snake_case(name)));
        let summary =
            own.or_else(|| story.summary(id::DELAY_MEDIAN_DAYS).filter(|_| kinds.len() == 1))?;
        Some(Span {
            label: capital(&story.scenario.called(name)),
            summary: Some(*summary),
            inks: [AMBER, TEAL],
        })
    };
    kinds.iter().filter_map(|kind| span(&kind.name)).collect()
}
