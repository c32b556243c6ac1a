//! Panel: for each stage of each kind of decision, how many requests enter it, what becomes of them
//! and how long they wait.

use super::Story;
use super::canvas::{Anchor, Canvas, width_of};
use super::chart::{self, Bar};
use super::frame::Frame;
use super::group_styles::top_indices;
use super::labels::shortened;
use super::number::{days, typeset};
use super::style::{BLACK, GREY, Ink, NAME, NOTE, ORANGE, STRONG, TEAL, VALUE, WHITE, WORD};
use folkmoot_base::format;
use folkmoot_base::text::{capital, snake_case};
use folkmoot_model::metrics::StageTotals;

const ROW_HEIGHT: f64 = 21.0;
const HEADING_HEIGHT: f64 = 18.0;
/// The most rows, for stages and kinds together.
const MAX_ROWS: usize = 20;

/// Columns, from the left edge: the bars of requests, the right edges of the three shares, and the
/// bars of waits.
const REQUEST_BARS: [f64; 2] = [120.0, 230.0];
const SHARE_COLUMNS: [f64; 3] = [300.0, 360.0, 414.0];
const WAIT_BARS: [f64; 2] = [434.0, 508.0];

/// What becomes of a request. The colours differ in lightness, for grey print.
const OUTCOMES: [(&str, Ink); 3] = [("passed", TEAL), ("stopped", ORANGE), ("lapsed", BLACK)];

/// A row of the panel.
pub(crate) enum Row<'s> {
    /// The name of a kind of decision.
    Kind(&'s str),
    /// A stage of the kind above.
    Stage(&'s StageTotals),
}

/// Returns the rows for the stages that requests entered, or for the busiest of them, and the
/// number of those left out.
pub(crate) fn rows(stages: &[StageTotals]) -> (Vec<Row<'_>>, usize) {
    let used: Vec<&StageTotals> = stages.iter().filter(|stage| stage.counts.came_in > 0).collect();
    let entries: Vec<f64> = used.iter().map(|stage| stage.counts.came_in as f64).collect();
    let busiest = |n: usize| {
        let kept: Vec<&StageTotals> =
            top_indices(&entries, n).into_iter().map(|at| used[at]).collect();
        let kinds = kept.chunk_by(|a, b| a.kind == b.kind);
        let rows = kinds.flat_map(|stages| {
            [Row::Kind(&stages[0].kind)]
                .into_iter()
                .chain(stages.iter().map(|stage| Row::Stage(stage)))
        });
        (rows.collect::<Vec<Row>>(), used.len() - n)
    };
    (0..=used.len().min(MAX_ROWS))
        .rev()
        .map(busiest)
        .find(|(rows, _)| rows.len() <= MAX_ROWS)
        .unwrap_or_default()
}

/// Returns the height of a panel with `n` rows.
pub(crate) fn height(n: usize) -> f64 {
    HEADING_HEIGHT + ROW_HEIGHT * n.max(2) as f64
}

/// Draws the panel.
pub(crate) fn draw(canvas: &mut Canvas, room: Frame, story: &Story, rows: &[Row]) {
    draw_column_headings(canvas, room);
    let body = Frame { top: room.top + HEADING_HEIGHT, ..room };
    let column = |[left, right]: [f64; 2]| Frame {
        left: room.left + left,
        right: room.left + right,
        ..body
    };
    let text_top = |row: usize| {
        body.top + (row as f64 + 0.5) * (body.bottom - body.top) / rows.len() as f64 - 5.0
    };
    let stages = || {
        rows.iter().enumerate().filter_map(|(at, row)| {
            if let Row::Stage(stage) = row { Some((at, *stage)) } else { None }
        })
    };
    let most = stages().map(|(_, stage)| stage.counts.came_in as f64).fold(1.0, f64::max);
    let longest = stages().filter_map(|(_, stage)| stage.days_mean).fold(1.0, f64::max);
    let mut requests = Vec::new();
    let mut waits = Vec::new();
    for (row, stage) in stages() {
        let counts = stage.counts;
        let top = text_top(row);
        let name = shortened(&[&story.scenario.called(&stage.stage)], REQUEST_BARS[0] - 18.0, NAME);
        canvas.text(&name[0], (room.left + 10.0, top), Anchor::Left, NAME);
        let mut end = 0.0;
        for ((n, (_, ink)), right) in [counts.passed, counts.stopped, counts.lapsed]
            .into_iter()
            .zip(OUTCOMES)
            .zip(SHARE_COLUMNS)
        {
            requests.push(Bar { row, span: [end, end + n as f64], ink, outlined: true });
            end += n as f64;
            let share = format::whole_percent(n as f64 / counts.came_in as f64);
            canvas.text(
                &share,
                (room.left + right, top),
                Anchor::Right,
                if n > 0 { WORD } else { NOTE },
            );
        }
        requests.push(Bar { row, span: [end, counts.came_in as f64], ink: WHITE, outlined: true });
        let mut label = |[left, right]: [f64; 2], part: f64, text: &str| {
            canvas.text(
                text,
                (room.left + left + part * (right - left) + 4.0, top),
                Anchor::Left,
                VALUE,
            );
        };
        let per_run = counts.came_in as f64 / stage.runs.max(1) as f64;
        label(
            REQUEST_BARS,
            counts.came_in as f64 / most,
            &if per_run < 0.05 { "<0.1".to_owned() } else { typeset(&format::short(per_run)) },
        );
        if let Some(wait) = stage.days_mean {
            label(WAIT_BARS, wait / longest, &days(wait));
            waits.push(Bar { row, span: [0.0, wait], ink: GREY, outlined: false });
        }
    }
    chart::draw_bars(canvas, column(REQUEST_BARS), (rows.len(), most), &requests, None);
    chart::draw_bars(canvas, column(WAIT_BARS), (rows.len(), longest), &waits, None);
    for (at, row) in rows.iter().enumerate() {
        let Row::Kind(kind) = row else { continue };
        let name = &shortened(&[&capital(&story.scenario.called(kind))], 300.0, STRONG)[0];
        canvas.text(name, (room.left, text_top(at) + 2.0), Anchor::Left, STRONG);
        if let Some(wait) = story.summary(&format!("delay_median_days_{}", snake_case(kind))) {
            let left = room.left + (width_of(name, STRONG) + 12.0).max(REQUEST_BARS[0]);
            canvas.text(
                &format!("half are decided within {}", days(wait.mean)),
                (left, text_top(at) + 2.0),
                Anchor::Left,
                NOTE,
            );
        }
    }
}

fn draw_column_headings(canvas: &mut Canvas, room: Frame) {
    canvas.text("requests in a run", (room.left + REQUEST_BARS[0], room.top), Anchor::Left, WORD);
    canvas.text("mean wait", (room.left + WAIT_BARS[0], room.top), Anchor::Left, WORD);
    for ((name, ink), right) in OUTCOMES.into_iter().zip(SHARE_COLUMNS) {
        canvas.text(name, (room.left + right, room.top), Anchor::Right, WORD);
        let swatch =
            Frame::around((room.left + right - width_of(name, WORD) - 7.0, room.top + 5.0), 4.0);
        canvas.fill_box((swatch.left, swatch.top), (swatch.right, swatch.bottom), ink);
        canvas.outline((swatch.left, swatch.top), (swatch.right, swatch.bottom), 0.5, BLACK);
    }
}
