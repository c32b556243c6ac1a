//! Marks the changes of a scenario in a panel over time: a numbered line on the day on which each
//! typically begins.
//!
//! Names would collide where changes follow each other closely, so they stand in a key.

use super::canvas::{Anchor, Canvas, height_of, width_of, wrap_text};
use super::frame::Frame;
use super::over_time::TimeAxes;
use super::scenario_page::Page;
use super::style::{GREY, LineStyle, MARGIN, SMALL, THIN, VALUE, WIDTH, WORD};
use folkmoot_base::format;
use folkmoot_engine::metrics::Milestone;

/// The share of runs that must reach a change for it to be marked.
const MIN_SHARE_OF_RUNS: f64 = 0.5;

/// The most changes that are marked.
const MAX_MARKS: usize = 12;

/// Height of the numbers above a panel, and the least space between two of them.
const STRIP_HEIGHT: f64 = 14.0;
const NUMBER_GAP: f64 = 4.0;

const MARK_STYLE: LineStyle = LineStyle { ink: GREY, dash: &[1.5, 2.5] };

/// The sentence of the caption that explains the marks.
pub(crate) const EXPLANATION: &str = "Dotted lines: median first day of a change.";

/// The number of a change in the key, from 1, and its day.
pub(crate) type Mark = (usize, f64);

/// Returns the changes of a timeline that are marked, each with its day.
pub(crate) fn marked(timeline: &[Milestone]) -> impl Iterator<Item = (&Milestone, f64)> {
    let usual = timeline.iter().filter(|milestone| milestone.share_of_runs >= MIN_SHARE_OF_RUNS);
    usual.filter_map(|milestone| Some((milestone, milestone.median_day?))).take(MAX_MARKS)
}

/// Returns the marks of one timeline, numbered in its order.
pub(crate) fn marks(timeline: &[Milestone]) -> Vec<Mark> {
    (1..).zip(marked(timeline).map(|(_, day)| day)).collect()
}

/// Returns the height that the numbers of these marks take.
pub(crate) fn height(marks: &[Mark]) -> f64 {
    if marks.is_empty() { 0.0 } else { STRIP_HEIGHT }
}

/// Returns the part of a panel that lies below the numbers.
pub(crate) fn below_numbers(frame: Frame, marks: &[Mark]) -> Frame {
    Frame { top: frame.top + height(marks), ..frame }
}

/// Puts the key to the marks below the last row of a page.
pub(crate) fn with_key<'s>(mut page: Page<'s>, timeline: &[Milestone]) -> Page<'s> {
    let entry = |(number, (milestone, day)): (usize, (&Milestone, f64))| {
        let share = format::whole_percent(milestone.share_of_runs);
        let share = if milestone.share_of_runs < 1.0 {
            format!(", in {share} of runs")
        } else {
            String::new()
        };
        format!("({number})\u{a0}{}, day\u{a0}{}{share}", milestone.change, format::trimmed(day, 0))
    };
    let entries: Vec<String> = (1..).zip(marked(timeline)).map(entry).collect();
    if entries.is_empty() {
        return page;
    }

    let key = wrap_text(&format!("Changes: {}.", entries.join("; ")), WIDTH - 2.0 * MARGIN, WORD);
    let n_panels = page.rows.len();
    page.rows.push(height_of(&key, WORD) - SMALL);
    let draw_panels = page.draw;
    Page {
        notes: format!("{} {EXPLANATION}", page.notes),
        draw: Box::new(move |canvas, rows| {
            canvas.lines(&key, rows[n_panels].top - SMALL, WORD);
            draw_panels(canvas, &rows[..n_panels]);
        }),
        ..page
    }
}

/// Draws marks, given in order of their days. Numbers that would touch are written as one label.
pub(crate) fn draw(canvas: &mut Canvas, ground: &TimeAxes, marks: &[Mark]) {
    let Frame { left, top, right, bottom } = ground.frame;
    let places: Vec<(usize, f64)> =
        marks.iter().map(|&(number, day)| (number, ground.at(day, 0.0).0)).collect();
    places
        .iter()
        .for_each(|&(_, x)| canvas.dashed(&[(x, top - 2.0), (x, bottom)], THIN, MARK_STYLE));
    for (text, [from, _]) in labels(&places, [left, right]) {
        canvas.text(&text, (from, top - STRIP_HEIGHT), Anchor::Left, VALUE);
    }
}

/// Returns labels that do not overlap for numbers at these places, each with its left and right
/// end.
fn labels(places: &[(usize, f64)], [left, right]: [f64; 2]) -> Vec<(String, [f64; 2])> {
    let label = |from: usize, to: usize| {
        let mut numbers: Vec<usize> = places[from..=to].iter().map(|(number, _)| *number).collect();
        numbers.sort_unstable();
        let span = |run: &[usize]| match run {
            [first, _, .., last] => format!("{first}\u{2013}{last}"),
            few => few.iter().map(usize::to_string).collect::<Vec<String>>().join(","),
        };
        let text =
            numbers.chunk_by(|a, b| a + 1 == *b).map(span).collect::<Vec<String>>().join(",");
        let width = width_of(&text, VALUE);
        let start = (f64::midpoint(places[from].1, places[to].1) - width / 2.0)
            .min(right - width)
            .max(left - NUMBER_GAP);
        (from, (text, [start, start + width]))
    };

    let mut labels: Vec<(usize, (String, [f64; 2]))> = Vec::new();
    for at in 0..places.len() {
        let mut next = label(at, at);
        while let Some((from, _)) =
            labels.pop_if(|(_, (_, [_, end]))| *end + NUMBER_GAP > next.1.1[0])
        {
            next = label(from, at);
        }
        labels.push(next);
    }

    labels.into_iter().map(|(_, label)| label).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_that_would_touch_share_a_label() {
        let found = labels(
            &[(1, 0.0), (2, 100.0), (3, 100.0), (4, 103.0), (7, 195.0), (5, 200.0)],
            [0.0, 200.0],
        );
        assert_eq!(
            found.iter().map(|(text, _)| text.as_str()).collect::<Vec<_>>(),
            ["1", "2\u{2013}4", "5,7"]
        );
        assert!(found[2].1[1] <= 200.0 + 1e-9);
    }
}
