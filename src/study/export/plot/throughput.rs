//! The throughput plot: how much is decided and done, and which decisions wait longest.

use super::Story;
use super::axis::Frame;
use super::canvas::Canvas;
use super::interval_rows::{self, Span, ValueAxis};
use super::legend;
use super::number::Notation;
use super::panel::{self, Y_MARGIN, add_heading};
use super::phases::{self, Mark};
use super::ribbon;
use super::scenario_page::Page;
use super::style::{BLUE, RED};
use super::titles;

/// Height of a panel over time.
const PLOT_HEIGHT: f64 = 130.0;

const DECISION_RATE_METRIC: &str = "decisions_per_month";
const DELIVERED_VALUE_METRIC: &str = "delivered_value_per_month";
const MEDIAN_DELAY_METRIC: &str = "delay_median_days";

/// The picture of a story.
pub fn page<'s>(story: &'s Story) -> Page<'s> {
    let n_kinds = story.scenario.kinds.len();
    let decided = ("How much gets decided?", "decisions in the 30 days before", DECISION_RATE_METRIC, "shorter than 30 days");
    let note = "worth times size of the work completed in the 30 days before; harmful work counts against it";
    let delivered = ("How much good gets done?", note, DELIVERED_VALUE_METRIC, "shorter than 30 days");
    // Where nobody works, as in a foundation that only gives, it would be a line at 0.
    let works = story.series(DELIVERED_VALUE_METRIC).iter().any(|date| date.mean.is_some_and(|mean| mean.abs() > 0.0));
    let over: Vec<_> = [decided].into_iter().chain(works.then_some(delivered)).collect();
    let timeline = story.timeline();
    let marks = phases::marks(&timeline);
    let page = Page {
        finding: titles::throughput(story),
        subject: "how much gets decided and done, and how fast",
        signs: legend::ALL.to_vec(),
        notes:
            "Delays are those of decisions made, in the runs that made any of the kind; what still waits is in the picture of \
                delays and errors."
                .to_owned(),
        rows: over
            .iter()
            .map(|_| PLOT_HEIGHT + phases::height(&marks))
            .chain([interval_rows::height(n_kinds)])
            .map(panel::row)
            .collect(),
        draw: Box::new(move |canvas, rows| {
            over.iter().zip(rows).for_each(|(panel, row)| draw_series_panel(canvas, *row, story, *panel, &marks));
            let note = "half of the decisions of a kind take no longer than";
            let room = add_heading(canvas, rows[over.len()], "Which decisions take longest?", note);
            let span = |(label, id): (String, String)| Span { label, summary: story.summary(&id).copied(), inks: [RED, BLUE] };
            let spans: Vec<Span> = story.kinds(MEDIAN_DELAY_METRIC).into_iter().map(span).collect();
            let what = "days from submission to decision";
            let across = ValueAxis { measure: Notation::DAYS, unit: "", what, why: "no decision in any run" };
            interval_rows::draw(canvas, room, &spans, &across);
        }),
    };
    phases::with_key(page, &timeline)
}

fn draw_series_panel(
    canvas: &mut Canvas,
    room: Frame,
    story: &Story,
    (question, note, id, why): (&str, &str, &str, &str),
    marks: &[Mark],
) {
    let room = add_heading(canvas, room, question, note);
    ribbon::draw_with_marks(canvas, Frame { left: room.left + Y_MARGIN, ..room }, story.series(id), None, why, marks);
}
