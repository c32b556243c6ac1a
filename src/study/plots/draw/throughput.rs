//! The throughput plot: where requests go and wait, and the value delivered.

use super::frame::Frame;
use super::legend::{self, LegendEntry, LegendSymbol};
use super::number::Notation;
use super::panel::{self, Y_MARGIN, add_heading};
use super::scenario_page::Page;
use super::{Story, phases, ribbon, stage_flow, titles};
use crate::plots::RuleSetSummary;

/// Height of the panel over time.
const PLOT_HEIGHT: f64 = 120.0;

/// Returns the page of one scenario.
pub(crate) fn page<'s>(story: &'s Story) -> Page<'s> {
    let (stages, left_out) = stage_flow::rows(&story.stages);
    let left_out = if left_out > 0 {
        format!(" {left_out} less busy stages are only in stages.csv.")
    } else {
        String::new()
    };
    // Where nobody works, as in a foundation that only gives, the value delivered would be a line
    // at 0.
    let (id, heading, note) =
        if story.summary(RuleSetSummary::THROUGHPUT).is_some_and(|value| value.mean.abs() > 0.0) {
            (
                RuleSetSummary::THROUGHPUT,
                "Value delivered a month",
                "merit times size of completed work",
            )
        } else {
            ("decisions_per_month", "Decisions a month", "in the previous 30 days")
        };
    let mean =
        story.summary(id).map(|summary| Notation { places: 1, ..Notation::COUNT }.words(summary));
    let heading = mean.map_or_else(|| heading.to_owned(), |mean| format!("{heading}: {mean}"));
    let timeline = story.timeline();
    let marks = phases::marks(&timeline);
    let page = Page {
        finding: titles::throughput(story),
        subject: "throughput",
        signs: Vec::new(),
        notes: format!(
            "Means over runs; in brackets, the 95 % interval. A request counts each time that it enters a stage, and may skip \
             stages. Lapsed: neither passed nor stopped. The rest were still open at the end.{left_out}"
        ),
        rows: vec![
            24.0 + stage_flow::height(stages.len()),
            panel::row(PLOT_HEIGHT + phases::height(&marks)),
        ],
        draw: Box::new(move |canvas, rows| {
            add_heading(canvas, rows[0], "Where do requests go, and how long do they wait?", "");
            let room = Frame { top: rows[0].top + 24.0, ..rows[0] };
            if stages.is_empty() {
                panel::draw_placeholder(canvas, room, "no request entered a stage");
            } else {
                stage_flow::draw(canvas, room, story, &stages);
            }
            let room = add_heading(canvas, rows[1], &heading, note);
            let entries =
                [LegendSymbol::Mean, LegendSymbol::Half, LegendSymbol::Most].map(LegendEntry::new);
            legend::draw_right_aligned(canvas, (room.right, room.top - 22.0), &entries);
            let frame = Frame { left: room.left + Y_MARGIN, ..room };
            ribbon::draw_with_marks(
                canvas,
                frame,
                story.series(id),
                None,
                "shorter than 30 days",
                &marks,
            );
        }),
    };
    phases::with_key(page, &timeline)
}
