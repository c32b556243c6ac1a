//! A panel with a row per item: the mean, its interval, and bands for the spread of runs.
//!
//! ```text
//!   name     -----======o======-----        mean (low to high)
//! ```

use super::axis::{Scale, along};
use super::canvas::{Anchor, Canvas, width_of};
use super::frame::Frame;
use super::group_styles::top_indices;
use super::labels::shortened;
use super::number::Notation;
use super::panel;
use super::style::{BAND_OPACITIES, Ink, NAME, NOTE, SMALL, TEXT, THICK, VALUE, WHITE};
use folkmoot_base::stats::Summary;

/// The maximum number of items that get a row.
pub(crate) const MAX_ROWS: usize = 12;
const ROW_HEIGHT: f64 = 22.0;

/// The data for one row of the panel.
pub(crate) struct Span {
    /// The name of the item.
    pub label: String,
    /// The summary over runs; `None` if no run has a value.
    pub summary: Option<Summary>,
    /// Colours of the mean and of the bands.
    pub inks: [Ink; 2],
}

/// The notation and labels of the panel's value axis.
pub(crate) struct ValueAxis<'w> {
    /// How values are written.
    pub measure: Notation,
    /// The unit after each tick label.
    pub unit: &'w str,
    /// The title of the axis.
    pub what: &'w str,
    /// The reason to show if no item has a value.
    pub why: &'w str,
}

/// Returns the height of a panel with `n` items, in points.
pub(crate) fn height(n: usize) -> f64 {
    ROW_HEIGHT * (n.min(MAX_ROWS + 1) as f64).max(3.0)
}

/// Draws a row for each span, in the order given. If there are too many, it draws those with the
/// largest means and a note on the rest.
pub(crate) fn draw(canvas: &mut Canvas, room: Frame, spans: &[Span], across: &ValueAxis) {
    if spans.iter().all(|span| span.summary.is_none()) {
        return panel::draw_placeholder(canvas, room, across.why);
    }

    let (shown, rest) = split_shown_and_omitted(spans);
    let names = shown
        .iter()
        .map(|span| width_of(&span.label, NAME))
        .fold(0.0, f64::max)
        .min(0.4 * (room.right - room.left));
    let values =
        shown.iter().map(|span| width_of(&value_label(span, across), VALUE)).fold(0.0, f64::max);
    let frame = Frame { left: room.left + names + 16.0, right: room.right - values - 12.0, ..room };

    let ends =
        shown.iter().filter_map(|span| span.summary.as_ref()).flat_map(|s| [s.q95, ends(s).1]);
    let factor = across.measure.factor;
    let steps = ((frame.right - frame.left) / 42.0).clamp(2.0, 8.0) as u32;
    let starts = shown.iter().filter_map(|span| span.summary.as_ref()).map(|s| s.q05);
    let scale = Scale::between(
        factor * starts.fold(0.0, f64::min),
        factor * ends.fold(0.0, f64::max),
        steps,
    );
    along(canvas, frame, &scale, across.unit, across.what);

    let row = (room.bottom - room.top) / (shown.len() + usize::from(!rest.is_empty())) as f64;
    let labels: Vec<&str> = shown.iter().map(|span| span.label.as_str()).collect();
    for (idx, (span, label)) in shown.iter().zip(shortened(&labels, names, NAME)).enumerate() {
        let y = frame.top + (idx as f64 + 0.5) * row;
        canvas.text(&label, (frame.left - 10.0, y - TEXT * 0.55), Anchor::Right, NAME);
        draw_interval_row(canvas, span, y, |value| {
            scale.at(factor * value, frame.left, frame.right)
        });
        let look = if span.summary.is_some() { VALUE } else { NOTE };
        canvas.text(
            &value_label(span, across),
            (frame.right + 12.0, y - SMALL * 0.55),
            Anchor::Left,
            look,
        );
    }

    if !rest.is_empty() {
        let y = frame.bottom - row / 2.0 - SMALL * 0.55;
        let text = omitted_rows_note(&rest, across);
        let left = frame.left + 6.0;
        canvas.fill_box(
            (left - 2.0, y - 2.0),
            (left + width_of(&text, NOTE) + 2.0, y + SMALL + 5.0),
            WHITE,
        );
        canvas.text(&text, (left, y), Anchor::Left, NOTE);
    }
}

fn draw_interval_row(canvas: &mut Canvas, span: &Span, y: f64, x: impl Fn(f64) -> f64) {
    let Some(summary) = &span.summary else { return };
    let [ink, band] = span.inks;
    let half = 5.0;
    for (low, high, cover) in [
        (summary.q05, summary.q95, BAND_OPACITIES[0]),
        (summary.q25, summary.q75, BAND_OPACITIES[1]),
    ] {
        canvas.fill_box((x(low), y - half), (x(high), y + half), band.faded(cover));
    }
    mean(canvas, summary, y, ink, x);
}

/// Draws a mean as a dot and its interval as a horizontal line.
pub(crate) fn mean(
    canvas: &mut Canvas,
    summary: &Summary,
    y: f64,
    ink: Ink,
    x: impl Fn(f64) -> f64,
) {
    let (low, high) = ends(summary);
    // Ends are marked where the dot does not hide them.
    for end in [low, high].into_iter().filter(|&end| (x(end) - x(summary.mean)).abs() > 5.0) {
        canvas.line(&[(x(end), y - 4.0), (x(end), y + 4.0)], THICK, ink);
    }
    canvas.line(&[(x(low), y), (x(high), y)], THICK, ink);
    canvas.dot((x(summary.mean), y), 3.2, ink);
}

fn value_label(span: &Span, across: &ValueAxis) -> String {
    span.summary
        .as_ref()
        .map_or_else(|| "no value".to_owned(), |summary| across.measure.words(summary))
}

/// Returns the ends of the interval of a mean, or the mean twice if it has no interval.
pub(crate) fn ends(summary: &Summary) -> (f64, f64) {
    summary.interval.map_or((summary.mean, summary.mean), |interval| (interval.low, interval.high))
}

/// Splits the spans into those that are drawn and those that are omitted, keeping their order.
fn split_shown_and_omitted(spans: &[Span]) -> (Vec<&Span>, Vec<&Span>) {
    let means: Vec<f64> = spans
        .iter()
        .map(|span| span.summary.map_or(f64::NEG_INFINITY, |summary| summary.mean))
        .collect();
    let shown = top_indices(&means, MAX_ROWS);
    let rest = (0..spans.len()).filter(|idx| !shown.contains(idx)).map(|idx| &spans[idx]).collect();
    (shown.into_iter().map(|idx| &spans[idx]).collect(), rest)
}

fn omitted_rows_note(rest: &[&Span], across: &ValueAxis) -> String {
    let largest =
        rest.iter().filter_map(|span| span.summary).max_by(|a, b| a.mean.total_cmp(&b.mean));
    let Some(largest) = largest else { return format!("{} more without a value", rest.len()) };
    format!(
        "{} more, mean at most {}",
        rest.len(),
        across.measure.words(&Summary { interval: None, ..largest })
    )
}
