//! The route diagram of a rule set: stages from top to bottom, passing proposals on the left,
//! stopped ones on the right.
//!
//! ```text
//!                 ( proposal )
//!   +-- above 500 ---'  | up to 500
//!   |             [ treasurer ] -- blocked --+      all arrows to one box share a rail,
//!   +-----------> [   board   ] <------------+      and no rail crosses a word
//!                 ( accepted )
//! ```

use super::canvas::{Anchor, Canvas, height_of, wrap_text};
use super::multi_scenario_page;
use super::style::{
    AMBER, Font, GREEN, GREY, LineStyle, MARGIN, STRONG, TEAL, THIN, WHITE, WIDTH, WORD,
};
use crate::Picture;
use folkmoot_base::sort::StableSort;
use folkmoot_explain::constitution::{Arrow, Destination, Flowchart};
use folkmoot_runs::error::Error;

const CENTRE_X: f64 = WIDTH / 2.0 - 10.0;
/// Half the width of a box.
const BOX_HALF_WIDTH: f64 = 118.0;
/// Width of the words on an arrow, to the left and to the right of the boxes.
const LABEL_WIDTHS: [f64; 2] = [108.0, 128.0];
/// Space around words.
const TEXT_PADDING: f64 = 7.0;
/// Space at the top of a box's side, for the arrow that comes in.
const ENTRY_ARROW_HEIGHT: f64 = 15.0;
const ARROW_WIDTH: f64 = 1.2;
/// The arrow styles for proposals that pass and for those that do not.
const ARROW_STYLES: [LineStyle; 2] =
    [LineStyle { ink: TEAL, dash: &[] }, LineStyle { ink: AMBER, dash: &[4.0, 2.0] }];

/// A box and the arrows that leave it, measured from the top of its chart.
struct StageBox<'c> {
    top: f64,
    bottom: f64,
    title: Vec<String>,
    text: Vec<String>,
    /// The label of the arrow to the box directly below.
    down_arrow_label: Option<Vec<String>>,
    /// Arrows to the left and to the right, each with its words and the height of its line.
    side_arrows: [Vec<(&'c Arrow, Vec<String>, f64)>; 2],
}

/// Draws the flowcharts as SVG, one below the other.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture, charts: &[Flowchart]) -> Result<String, Error> {
    let all: Vec<Vec<StageBox>> = charts.iter().map(lay_out_boxes).collect();
    let signs = "Solid arrows: the way of what passes. Dashed: of what is blocked, because somebody stops it, or lapses, because \
                 nothing comes of it.";
    let heights =
        all.iter().map(|tiles| tiles.last().map_or(0.0, |last| last.bottom + TEXT_PADDING));
    multi_scenario_page::draw(picture, signs, heights, |canvas, rooms| {
        for (tiles, room) in all.iter().zip(rooms) {
            draw_boxes(canvas, tiles, room.top);
            (0..2).for_each(|side| draw_side_arrows(canvas, tiles, room.top, side));
        }
    })
}

fn lay_out_boxes(chart: &Flowchart) -> Vec<StageBox<'_>> {
    let mut tiles = Vec::new();
    let mut top = 0.0;
    for (idx, station) in chart.stations.iter().enumerate() {
        let [title, text] = [(&station.title, STRONG), (&station.text, WORD)]
            .map(|(text, look)| wrap_text(text, 2.0 * (BOX_HALF_WIDTH - TEXT_PADDING), look));
        let bottom =
            top + height_of(&title, STRONG) + height_of(&text, WORD) + 2.0 * TEXT_PADDING - 2.0;
        let mut tile = StageBox {
            top,
            bottom,
            title,
            text,
            down_arrow_label: None,
            side_arrows: Default::default(),
        };

        for arrow in &station.arrows {
            if arrow.passes
                && arrow.to == Destination::Station(idx + 1)
                && tile.down_arrow_label.is_none()
            {
                tile.down_arrow_label = Some(wrap_text(
                    &arrow.label,
                    BOX_HALF_WIDTH + LABEL_WIDTHS[1] - TEXT_PADDING,
                    WORD,
                ));
                continue;
            }

            let side = usize::from(!arrow.passes);
            let label = match arrow.to {
                Destination::Station(_) => wrap_text(&arrow.label, LABEL_WIDTHS[side], WORD),
                Destination::End(fate) => {
                    wrap_text(&format!("{}: {fate}", arrow.label), LABEL_WIDTHS[side], WORD)
                }
            };
            let above = tile.side_arrows[side]
                .last()
                .map_or(top + if idx == 0 { 0.0 } else { ENTRY_ARROW_HEIGHT }, |(.., line)| {
                    line + TEXT_PADDING
                });
            let line = above + height_of(&label, WORD);
            tile.bottom = tile.bottom.max(line + TEXT_PADDING);
            tile.side_arrows[side].push((arrow, label, line));
        }

        top = tile.bottom
            + 14.0
            + tile
                .down_arrow_label
                .as_ref()
                .map_or(0.0, |label| height_of(label, WORD).max(TEXT_PADDING));
        tiles.push(tile);
    }
    tiles
}

fn draw_boxes(canvas: &mut Canvas, tiles: &[StageBox], from: f64) {
    for (idx, tile) in tiles.iter().enumerate() {
        let corner = (CENTRE_X - BOX_HALF_WIDTH, from + tile.top);
        let opposite = (CENTRE_X + BOX_HALF_WIDTH, from + tile.bottom);
        let (ink, ground, look) = match idx {
            0 => (GREY, GREY, Font { ink: WHITE, ..STRONG }),
            _ if idx + 1 == tiles.len() => (GREEN, GREEN.faded(0.16), STRONG),
            _ => (TEAL, TEAL.faded(0.07), STRONG),
        };
        canvas.fill_box(corner, opposite, ground);
        canvas.outline(corner, opposite, THIN, ink);

        let top =
            (corner.1 + opposite.1 - height_of(&tile.title, STRONG) - height_of(&tile.text, WORD))
                / 2.0
                + 3.0;
        canvas.lines_at(&tile.title, (CENTRE_X, top), Anchor::Middle, look);
        canvas.lines_at(
            &tile.text,
            (CENTRE_X, top + height_of(&tile.title, STRONG)),
            Anchor::Middle,
            WORD,
        );

        if let Some(label) = &tile.down_arrow_label {
            let tip = from + tiles[idx + 1].top;
            canvas.line(
                &[(CENTRE_X, opposite.1), (CENTRE_X, tip - TEXT_PADDING)],
                ARROW_WIDTH,
                TEAL,
            );
            canvas.fill(
                &[
                    (CENTRE_X, tip),
                    (CENTRE_X - 3.5, tip - TEXT_PADDING),
                    (CENTRE_X + 3.5, tip - TEXT_PADDING),
                ],
                TEAL,
            );
            canvas.lines_at(
                label,
                (CENTRE_X + TEXT_PADDING, opposite.1 + TEXT_PADDING + 1.0),
                Anchor::Left,
                WORD,
            );
        }
    }
}

/// Draws the arrows on one side: 0 for left, 1 for right. Arrows to the same box share a vertical
/// rail, and the shortest rails lie innermost. A dot marks where an arrow joins a rail rather than
/// crossing it.
fn draw_side_arrows(canvas: &mut Canvas, tiles: &[StageBox], from: f64, side: usize) {
    let out = [-1.0, 1.0][side];
    let anchor = [Anchor::Right, Anchor::Left][side];
    let look = ARROW_STYLES[side];
    let at = |away: f64, height: f64| (CENTRE_X + out * (BOX_HALF_WIDTH + away), from + height);
    let arrows = || tiles.iter().flat_map(|tile| &tile.side_arrows[side]);

    for (arrow, label, line) in arrows() {
        canvas.lines_at(label, at(TEXT_PADDING, line - height_of(label, WORD) + 1.0), anchor, WORD);
        if matches!(arrow.to, Destination::End(_)) {
            let end = LABEL_WIDTHS[side] + TEXT_PADDING;
            canvas.dashed(&[at(0.0, *line), at(end, *line)], ARROW_WIDTH, look);
            canvas.line(&[at(end, line - 4.0), at(end, line + 4.0)], 2.0 * ARROW_WIDTH, look.ink);
        }
    }

    let rail = |(idx, tile): (usize, &StageBox)| {
        let lines: Vec<f64> = arrows()
            .filter(|(arrow, ..)| arrow.to == Destination::Station(idx))
            .map(|(.., line)| *line)
            .collect();
        let entry = tile.top + TEXT_PADDING + 1.0;
        let span = lines
            .iter()
            .fold([entry; 2], |[first, last], line| [first.min(*line), last.max(*line)]);
        (!lines.is_empty()).then_some((span, entry, lines))
    };
    let mut rails: Vec<_> = tiles.iter().enumerate().filter_map(rail).collect();
    rails.stable_sort_by(|(one, ..), (other, ..)| {
        (one[1] - one[0]).total_cmp(&(other[1] - other[0]))
    });

    let mut lanes: Vec<usize> = Vec::new();
    for (span, ..) in &rails {
        let inner = rails
            .iter()
            .zip(&lanes)
            .filter(|((other, ..), _)| other[0] <= span[1] && span[0] <= other[1]);
        let taken: Vec<usize> = inner.map(|(_, lane)| *lane).collect();
        lanes.extend((0..=taken.len()).find(|lane| !taken.contains(lane)));
    }

    let room = CENTRE_X - BOX_HALF_WIDTH - LABEL_WIDTHS[0] - 2.0 * TEXT_PADDING - MARGIN;
    let apart = room / lanes.iter().copied().fold(3, usize::max) as f64;
    for (([first, last], entry, lines), lane) in rails.into_iter().zip(lanes) {
        let away = LABEL_WIDTHS[side] + 2.0 * TEXT_PADDING + apart * lane as f64;
        canvas.dashed(&[at(away, first), at(away, last)], ARROW_WIDTH, look);
        for line in lines.into_iter().chain([entry]) {
            canvas.dashed(&[at(away, line), at(0.0, line)], ARROW_WIDTH, look);
            if first < line && line < last {
                canvas.dot(at(away, line), 2.4, look.ink);
            }
        }
        canvas.fill(
            &[at(0.0, entry), at(TEXT_PADDING, entry - 3.5), at(TEXT_PADDING, entry + 3.5)],
            look.ink,
        );
    }
}
