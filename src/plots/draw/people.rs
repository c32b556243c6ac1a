//! The members plot: who leaves.

use super::canvas::Canvas;
use super::frame::Frame;
use folkmoot_engine::metrics::id;

use super::interval_rows::{self, Span, ValueAxis};
use super::number::Notation;
use super::panel::{self, add_heading};
use super::scenario_page::Page;

use super::style::{AMBER, TEAL};
use super::{Story, titles};
use folkmoot_base::stats::Summary;

/// Returns the page that shows how many members leave each group.
pub(crate) fn page<'s>(story: &'s Story) -> Page<'s> {
    let spans = exits_by_group(story);
    let others = if spans.len() < story.scenario.groups.len() {
        " Hardly anybody leaves the other groups."
    } else {
        ""
    };

    let has_band = spans.iter().flat_map(|span| span.summary).any(|it| it.q95 > it.q05);
    let bands = if has_band { "; bands show how runs differ" } else { "" };

    Page {
        finding: titles::people(story),
        subject: "who leaves",
        signs: Vec::new(),
        notes: format!("Dots are means over runs, with their 95 % intervals{bands}.{others}"),
        rows: vec![panel::row(interval_rows::height(spans.len()))],
        draw: Box::new(move |canvas, rows| {
            let note = match story.summary(id::JOINED) {
                Some(_) => {
                    "members who left, apart from turnover; in brackets, the group\u{2019}s mean size at the end"
                }
                None => "members who left; in brackets, the size of the group",
            };
            let room = add_heading(canvas, rows[0], "Who leaves?", note);
            draw_exits(canvas, room, &spans);
        }),
    }
}

/// The 95th percentile of departures from which bands are drawn. If most runs have no departure or
/// one, a band would be a solid block.
const MIN_EXITS_FOR_BAND: f64 = 3.0;

/// The mean departures that a group needs for a row, as a fraction of the largest group mean or of
/// one departure, whichever is less.
const MIN_PART_OF_MOST: f64 = 0.1;

fn mean_of(span: &Span) -> f64 {
    span.summary.map_or(0.0, |summary| summary.mean)
}

fn exits_by_group(story: &Story) -> Vec<Span> {
    let span = |(count, (label, id)): (String, (String, String))| Span {
        label: format!("{label} ({count})"),
        summary: story.summary(&id).copied().map(|summary| {
            if summary.q95 < MIN_EXITS_FOR_BAND {
                Summary {
                    q05: summary.mean,
                    q25: summary.mean,
                    q75: summary.mean,
                    q95: summary.mean,
                    ..summary
                }
            } else {
                summary
            }
        }),
        inks: [AMBER, TEAL],
    };
    let counts =
        story.scenario.groups.iter().zip(story.groups("members")).map(|(group, (_, id))| {
            story.summary(&id).map_or_else(
                || group.count.to_string(),
                |members| folkmoot_base::format::trimmed(members.mean, 1),
            )
        });
    let mut spans: Vec<Span> = counts.zip(story.groups(id::EXITS)).map(span).collect();

    let most = spans.iter().map(mean_of).fold(0.0, f64::max);
    spans.retain(|span| mean_of(span) >= MIN_PART_OF_MOST * most.min(1.0));
    spans
}

fn draw_exits(canvas: &mut Canvas, room: Frame, spans: &[Span]) {
    // The title counts rare departures in 100 runs.
    let are_rare = spans.iter().all(|span| mean_of(span) <= 1.0);
    let across = ValueAxis {
        measure: if are_rare {
            Notation { factor: 100.0, places: 0, suffix: "" }
        } else {
            Notation::COUNT
        },
        unit: "",
        what: if are_rare {
            "members that left, in 100 runs"
        } else {
            "members that left, in a run"
        },
        why: "no run was finished",
    };
    interval_rows::draw(canvas, room, spans, &across);
}
