//! The members plot: how the groups fare, and who leaves.

use super::canvas::Canvas;
use super::frame::Frame;
use super::group_styles::top_indices;
use super::interval_rows::{self, Span, ValueAxis};
use super::number::Notation;
use super::panel::{self, add_heading};
use super::scenario_page::Page;
use super::small_multiples::{self, Multiple};
use super::style::{BLUE, RED};
use super::{Story, legend, titles};
use folkmoot_base::stats::Summary;

const SATISFACTION_METRIC: &str = "satisfaction";
const EXITS_METRIC: &str = "exits";

/// The picture of a story.
pub(crate) fn page<'s>(story: &'s Story) -> Page<'s> {
    let shown = least_satisfied_groups(story);
    let n_groups = story.scenario.groups.len();
    let multiples: Vec<Multiple> = shown
        .into_iter()
        .map(|(label, id)| Multiple { label, dates: story.series(&id), marks: Vec::new() })
        .collect();
    Page {
        finding: titles::people(story),
        subject: "how people fare, and who leaves",
        signs: legend::ALL.to_vec(),
        notes: caption_notes(n_groups),
        rows: [small_multiples::height(multiples.len()), interval_rows::height(n_groups)]
            .map(panel::row)
            .to_vec(),
        draw: Box::new(move |canvas, rows| {
            let note = "mean satisfaction of the members who are still there; 0 is indifferent";
            let room = add_heading(canvas, rows[0], "How satisfied is each group?", note);
            small_multiples::draw(canvas, room, &multiples, "nobody is there");
            let note = match story.summary("joined") {
                Some(_) => {
                    "members that left, without turnover; in brackets how many a group has at the end, on average"
                }
                None => "members that left during a run; in brackets how many a group has",
            };
            let room = add_heading(canvas, rows[1], "Who leaves?", note);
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
            match summary.q95 < MIN_EXITS_FOR_BAND {
                true => Summary {
                    q05: summary.mean,
                    q25: summary.mean,
                    q75: summary.mean,
                    q95: summary.mean,
                    ..summary
                },
                false => summary,
            }
        }),
        inks: [RED, BLUE],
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

/// All groups, or those that are least satisfied in the end if there are too many; in the order of
/// the scenario.
fn least_satisfied_groups(story: &Story) -> Vec<(String, String)> {
    let groups = story.groups(SATISFACTION_METRIC);
    let grievance = |(_, id): &(String, String)| {
        titles::last_mean(story, id).map_or(f64::NEG_INFINITY, |mean| -mean)
    };
    let grievances: Vec<f64> = groups.iter().map(grievance).collect();
    top_indices(&grievances, small_multiples::MAX_PANELS)
        .into_iter()
        .map(|idx| groups[idx].clone())
        .collect()
}

fn caption_notes(n_groups: usize) -> String {
    let most = small_multiples::MAX_PANELS;
    let shown = match n_groups.saturating_sub(most) {
        0 => String::new(),
        n => format!(
            " Satisfaction is shown of the {most} groups that end least satisfied; {n} are left out."
        ),
    };
    format!("A group that all have left has no satisfaction in that run.{shown}")
}
