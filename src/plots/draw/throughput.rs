//! The throughput plot: the money spent on work, and where requests go and wait.

use super::frame::Frame;
use super::legend::{self, LegendEntry, LegendSymbol};
use folkmoot_engine::metrics::id;

use super::panel::{self, add_heading};
use super::scenario_page::Page;
use super::{Story, phases, ribbon, titles, wait_parts};

/// Height of the panel over time.
const PLOT_HEIGHT: f64 = 190.0;
/// The width reserved for amounts to the left of the vertical axis.
const Y_LABEL_WIDTH: f64 = 62.0;

/// Returns the page of one scenario.
pub(crate) fn page<'s>(story: &'s Story) -> Page<'s> {
    let waits = &story.waits;
    let (id, heading, note) =
        if story.summary(id::MONEY_SPENT).is_some_and(|spent| spent.mean > 0.0) {
            (id::MONEY_SPENT, "How much is spent on work?", "in all, since the start")
        } else {
            (id::DECISIONS_PER_MONTH, "How much is decided?", "decisions in the previous 30 days")
        };

    let timeline = story.timeline();
    let marks = phases::marks(&timeline);

    let page = Page {
        finding: titles::throughput(story),
        subject: "throughput",
        signs: Vec::new(),
        notes: wait_parts::caption(waits),
        rows: vec![
            panel::row(PLOT_HEIGHT + phases::height(&marks)),
            24.0 + wait_parts::height(waits),
        ],
        draw: Box::new(move |canvas, rows| {
            let how_long =
                waits.name.choose("do they wait", "do the steps take", "does deciding take");
            add_heading(
                canvas,
                rows[1],
                &format!("Where do requests go, and how long {how_long}?"),
                "",
            );
            let room = Frame { top: rows[1].top + 24.0, ..rows[1] };
            if waits.columns.is_empty() || waits.sides[0].wait_by_run.is_empty() {
                panel::draw_placeholder(canvas, room, "no request was followed through a step");
            } else {
                wait_parts::draw_panel(canvas, room, waits);
            }

            let sign = if id == id::MONEY_SPENT { story.scenario.currency.as_str() } else { "" };
            let unit = if sign.is_empty() { String::new() } else { format!(", in {sign}") };
            let room = add_heading(canvas, rows[0], heading, &format!("{note}{unit}"));
            let entries =
                [LegendSymbol::Mean, LegendSymbol::Half, LegendSymbol::Most].map(LegendEntry::new);
            legend::draw_right_aligned(canvas, (room.right, room.top - 22.0), &entries);
            let frame = Frame { left: room.left + Y_LABEL_WIDTH, ..room };
            ribbon::draw(canvas, frame, story.series(id), "shorter than 30 days", &marks);
        }),
    };
    phases::with_key(page, &timeline)
}
