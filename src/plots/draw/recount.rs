//! Plots a recount: each past decision by its majority and its quorum, and the voters who were
//! decisive.

use super::axis::{Scale, along, draw_y_axis};
use super::canvas::{Anchor, Canvas, width_of};
use super::frame::Frame;
use super::style::{
    AMBER, BLACK, GREY, Ink, LIGHT_TEAL, NAME, NOTE, PALE, TEAL, THIN, VALUE, WHITE,
};
use super::{multi_scenario_page, panel};
use crate::{Picture, RecountChart};
use folkmoot_base::text::shortened;
use folkmoot_runs::error::Error;

/// Decisions beyond this percentage of their quorum are drawn at it.
const MAX_PERCENT: f64 = 300.0;

const LEGEND_HEIGHT: f64 = 22.0;
const VOTER_HEIGHT: f64 = 24.0;
const NAME_WIDTH: f64 = 150.0;

/// Whether a decision passes under each rule, and the words for that, in the order of drawing.
const OUTCOMES: [([bool; 2], &str); 4] = [
    ([true, true], "passes"),
    ([false, false], "fails"),
    ([true, false], "would fail"),
    ([false, true], "would pass"),
];

/// Draws the recount as SVG.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture, chart: &RecountChart) -> Result<String, Error> {
    let voters = panel::HEAD + LEGEND_HEIGHT + VOTER_HEIGHT * chart.decisive.len().max(1) as f64;
    let signs = if chart.has_quorum {
        "Decisions with more than three times their quorum, or with none, are at the top."
    } else {
        ""
    };
    multi_scenario_page::draw(
        picture,
        signs,
        [panel::row(250.0) + LEGEND_HEIGHT, voters].into_iter(),
        |canvas, rooms| {
            draw_decisions(canvas, rooms[0], chart);
            draw_voters(canvas, rooms[1], chart);
        },
    )
}

/// Draws a decision. The four outcomes differ in shape as well as in colour.
fn draw_mark(canvas: &mut Canvas, (x, y): (f64, f64), passes: [bool; 2]) {
    match passes {
        [true, true] => canvas.dot((x, y), 2.4, LIGHT_TEAL.faded(0.75)),
        [false, false] => canvas.outline((x - 1.8, y - 1.8), (x + 1.8, y + 1.8), THIN, PALE),
        [passed, _] => {
            let (tip, ink) = if passed { (4.5, AMBER) } else { (-4.5, TEAL) };
            let corners = [
                (x - 4.2, y - 0.7 * tip),
                (x + 4.2, y - 0.7 * tip),
                (x, y + tip),
                (x - 4.2, y - 0.7 * tip),
            ];
            canvas.fill(&corners, ink);
            canvas.line(&corners, 0.5, WHITE);
        }
    }
}

fn draw_decisions(canvas: &mut Canvas, room: Frame, chart: &RecountChart) {
    let note = match (chart.has_quorum, chart.is_comparison) {
        (true, true) => {
            "votes that count towards the quorum, in percent of it, under the new rule if that has one"
        }
        (true, false) => "votes that count towards the quorum, in percent of it",
        (false, _) => "ballots cast",
    };
    let room = panel::add_heading(canvas, room, "Each decision by support and turnout", note);

    let mut left = room.left;
    for (passes, word) in OUTCOMES.into_iter().take(if chart.is_comparison { 4 } else { 2 }) {
        let label = format!(
            "{word}: {}",
            chart.decisions.iter().filter(|decision| decision.2 == passes).count()
        );
        draw_mark(canvas, (left + 5.0, room.top + 5.0), passes);
        canvas.text(&label, (left + 14.0, room.top - 1.0), Anchor::Left, NAME);
        left += width_of(&label, NAME) + 36.0;
    }

    let frame = Frame {
        left: room.left + panel::Y_MARGIN,
        right: room.right - 16.0,
        top: room.top + LEGEND_HEIGHT + 6.0,
        ..room
    };
    let height = |value: f64| if chart.has_quorum { value.min(MAX_PERCENT) } else { value };
    let highest = chart
        .decisions
        .iter()
        .map(|decision| height(decision.1))
        .fold(if chart.has_quorum { 100.0 } else { 5.0 }, f64::max);
    let across = Scale::from_zero(100.0, 5);
    let up = Scale::from_zero(highest, 6);
    draw_y_axis(canvas, frame, &up, if chart.has_quorum { " %" } else { "" });
    along(canvas, frame, &across, " %", "in favour, of the votes for and against");

    let at = |share: f64, value: f64| {
        (
            across.at(100.0 * share, frame.left, frame.right),
            up.at(height(value), frame.bottom, frame.top),
        )
    };
    if chart.has_quorum {
        canvas.line(&[at(0.0, 100.0), at(1.0, 100.0)], THIN, BLACK);
    }
    for (passes, _) in OUTCOMES {
        let alike = chart.decisions.iter().filter(|decision| decision.2 == passes);
        alike.for_each(|(share, value, _)| draw_mark(canvas, at(*share, *value), passes));
    }
}

fn draw_voters(canvas: &mut Canvas, room: Frame, chart: &RecountChart) {
    let note = "decisions that would have had the other outcome without the voter's ballot";
    let top = panel::add_heading(canvas, room, "Who was decisive", note).top;
    if chart.decisive.is_empty() {
        return canvas.text(
            "No single ballot decided an outcome.",
            (room.left, top),
            Anchor::Left,
            NAME,
        );
    }

    let rules: &[(Ink, &str)] =
        &[(GREY, "rule in force"), (TEAL, "new rule")][..if chart.is_comparison { 2 } else { 1 }];
    let left = room.left + NAME_WIDTH;
    let most = chart.decisive.iter().flat_map(|(_, counts)| counts).fold(1, |most, n| most.max(*n));
    for ((ink, label), offset) in rules.iter().zip([0.0, 110.0]) {
        canvas.fill_box((left + offset, top + 1.0), (left + offset + 14.0, top + 9.0), *ink);
        canvas.text(label, (left + offset + 19.0, top - 1.0), Anchor::Left, NOTE);
    }

    for ((voter, counts), row) in chart.decisive.iter().zip(0..) {
        let top = top + LEGEND_HEIGHT + f64::from(row) * VOTER_HEIGHT;
        let fitting = (8..=24)
            .rev()
            .map(|letters| shortened(voter, letters))
            .find(|name| width_of(name, NAME) < NAME_WIDTH - 8.0);
        canvas.text(&fitting.unwrap_or_default(), (room.left, top + 2.0), Anchor::Left, NAME);

        let thickness = 20.0 / rules.len() as f64;
        for (at, (ink, _)) in rules.iter().enumerate() {
            let top = top + at as f64 * thickness;
            let right = left + (room.right - left - 30.0) * counts[at] as f64 / most as f64;
            canvas.fill_box((left, top), (right, top + thickness - 1.5), *ink);
            canvas.text(
                &counts[at].to_string(),
                (right + 4.0, top + thickness / 2.0 - 6.5),
                Anchor::Left,
                VALUE,
            );
        }
    }
}
