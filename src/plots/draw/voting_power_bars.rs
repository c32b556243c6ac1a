//! Stacked bars of who pays and who decides, with the same segments in each.

use super::canvas::{Anchor, Canvas, width_of};
use super::frame::Frame;
use super::style::{BLACK, Font, Ink, NAME, PALE, PURPLE, STRONG, WHITE};
use super::{multi_scenario_page, side_bars};
use crate::Picture;
use folkmoot_analysis::power::{N_COLOURS, Rights};
use folkmoot_base::format::whole_percent;
use folkmoot_base::text::capital;
use folkmoot_runs::error::Error;

const CAPTION: &str = "Who decides: voting power on the first day; it includes the right to ask. \
    Who pays: pledges and dues.";

pub(super) const SHORT_CAPTION: &str =
    "Who decides: voting power on the first day. Who pays: pledges and dues.";

const BAR_HEIGHT: f64 = 30.0;
const ROW_HEIGHT: f64 = 36.0;
const LABEL_WIDTH: f64 = 112.0;
const KEY_HEIGHT: f64 = 17.0;

/// The colour of each group or body, and of the text on it. Plum, teal and amber are reserved for
/// rule sets. The brief and the workbench use the same colours.
const INKS: [[Ink; 2]; N_COLOURS] = [
    [Ink(47, 93, 30, 1.0), WHITE],
    [Ink(227, 195, 66, 1.0), BLACK],
    [Ink(140, 74, 47, 1.0), WHITE],
    [Ink(158, 207, 138, 1.0), BLACK],
    [PURPLE, BLACK],
    [Ink(61, 77, 183, 1.0), WHITE],
    [PALE, BLACK],
    [Ink(232, 217, 192, 1.0), BLACK],
];

/// Draws as SVG what the sides can do in a dispute or, if none is staged, who pays and who decides.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture, rights: &Rights) -> Result<String, Error> {
    if side_bars::n_rows(rights) > 0 {
        let heights = std::iter::once(side_bars::height(rights));
        return multi_scenario_page::draw(picture, side_bars::CAPTION, heights, |canvas, rooms| {
            side_bars::draw(canvas, rooms[0], rights);
        });
    }

    let heights = std::iter::once(height(rights));
    multi_scenario_page::draw(picture, CAPTION, heights, |canvas, rooms| {
        draw_bars(canvas, rooms[0], rights);
    })
}

pub(super) fn height(rights: &Rights) -> f64 {
    let n_key_lines = rights.voting_power.holders.len().div_ceil(2);
    side_bars::height(rights)
        + ROW_HEIGHT * rights.voting_power.bars().len() as f64
        + 4.0
        + KEY_HEIGHT * n_key_lines as f64
}

pub(super) fn draw_bars(canvas: &mut Canvas, room: Frame, rights: &Rights) {
    side_bars::draw(canvas, room, rights);

    let left = room.left + LABEL_WIDTH;
    let mut top = room.top + side_bars::height(rights);

    for bar in rights.voting_power.bars() {
        canvas.text(&bar.label, (room.left, top + 9.0), Anchor::Left, STRONG);
        let mut x = left;
        for (segment, share) in rights.voting_power.holders.iter().zip(bar.shares) {
            let width = share * (room.right - left);
            let [fill, ink] = INKS[segment.colour];
            if width > 0.0 {
                canvas.fill_box((x, top), (x + (width - 1.0).max(0.5), top + BAR_HEIGHT), fill);
            }

            let font = Font { ink, ..STRONG };
            let percent = whole_percent(share);
            let texts = [format!("{}, {percent}", capital(&segment.name)), percent];
            if let Some(text) = texts.iter().find(|text| width_of(text, font) + 10.0 < width) {
                canvas.text(text, (x + 6.0, top + 9.0), Anchor::Left, font);
            }
            x += width;
        }
        top += ROW_HEIGHT;
    }

    for (at, segment) in rights.voting_power.holders.iter().enumerate() {
        let x = left + (at % 2) as f64 * (room.right - left) / 2.0;
        let y = top + 4.0 + KEY_HEIGHT * (at / 2) as f64;
        canvas.fill_box((x, y + 1.0), (x + 10.0, y + 11.0), INKS[segment.colour][0]);
        let name =
            side_bars::fitted(&capital(&segment.name), (room.right - left) / 2.0 - 22.0, NAME);
        canvas.text(&name, (x + 15.0, y), Anchor::Left, NAME);
    }
}
