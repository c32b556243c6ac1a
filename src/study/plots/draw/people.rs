//! The members plot: who leaves.

use super::canvas::Canvas;
use super::frame::Frame;

use super::interval_rows::{self, Span, ValueAxis};
use super::number::Notation;
use super::panel::{self, add_heading};
use super::scenario_page::Page;

use super::style::{AMBER, TEAL};
use super::{Story, titles};
use folkmoot_base::stats::Summary;

const EXITS_METRIC: &str = "exits";

/// The picture of a story.
pub(crate) fn page<'s>(story: &'s Story) -> Page<'s> {
    Page {
        finding: titles::people(story),
        subject: "who leaves",
        signs: Vec::new(),
        notes: "Dots are means over runs, with their 95 % intervals; bands show how runs differ."
            .to_owned(),
        rows: vec![panel::row(interval_rows::height(story.scenario.groups.len()))],
        draw: Box::new(move |canvas, rows| {
            let note = match story.summary("joined") {
                Some(_) => {
                    "members that left, without turnover; in brackets how many a group has at the end, on average"
                }
                None => "members that left during a run; in brackets how many a group has",
            };
            let room = add_heading(canvas, rows[0], "Who leaves?", note);
            draw_exits_by_group(canvas, room, story);
        }),
    }
}

/// Departures that a band of runs can show; where most runs have none or one, it would be a solid
/// block.
const MIN_EXITS_FOR_BAND: f64 = 3.0;

fn draw_exits_by_group(canvas: &mut Canvas, room: Frame, story: &Story) {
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
    let spans: Vec<Span> = counts.zip(story.groups(EXITS_METRIC)).map(span).collect();
    let across = ValueAxis {
        measure: Notation::COUNT,
        unit: "",
        what: "members that left",
        why: "no run was finished",
    };
    interval_rows::draw(canvas, room, &spans, &across);
}
