//! Stacked bars of who pays and who decides, with the same segments in each.

use super::canvas::{Anchor, Canvas, width_of};
use super::frame::Frame;
use super::multi_scenario_page;
use super::style::{
    AMBER, BLACK, Font, GREY, GRID, Ink, LIGHT_TEAL, NAME, PALE, PLUM, PURPLE, STRONG, TEAL, WHITE,
};
use crate::authority::Authority;
use crate::error::Error;
use crate::plots::Picture;
use folkmoot_base::format::whole_percent;
use folkmoot_base::text::{capital, shortened};

pub(super) const CAPTION: &str = "Who decides: shares of voting power. Each member counts with the smallest body in which the member \
    sits. Who pays: pledges and dues.";

const BAR_HEIGHT: f64 = 30.0;
const ROW_HEIGHT: f64 = 36.0;
const LABEL_WIDTH: f64 = 112.0;
const KEY_HEIGHT: f64 = 17.0;
const MAX_KEY_LETTERS: usize = 38;

/// The colour of each segment, and of the text on it.
const INKS: [[Ink; 2]; 8] = [
    [PLUM, WHITE],
    [TEAL, WHITE],
    [AMBER, BLACK],
    [GREY, WHITE],
    [LIGHT_TEAL, BLACK],
    [PURPLE, BLACK],
    [PALE, BLACK],
    [GRID, BLACK],
];

/// Draws the bars alone as SVG.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture, authority: &Authority) -> Result<String, Error> {
    let heights = std::iter::once(height(authority));
    multi_scenario_page::draw(picture, CAPTION, heights, |canvas, rooms| {
        draw_bars(canvas, rooms[0], authority);
    })
}

pub(super) fn height(authority: &Authority) -> f64 {
    let n_key_lines = authority.say.len().div_ceil(2);
    ROW_HEIGHT * authority.bars().len() as f64 + 4.0 + KEY_HEIGHT * n_key_lines as f64
}

pub(super) fn draw_bars(canvas: &mut Canvas, room: Frame, authority: &Authority) {
    let left = room.left + LABEL_WIDTH;
    let mut top = room.top;

    for bar in authority.bars() {
        canvas.text(&bar.label, (room.left, top + 9.0), Anchor::Left, STRONG);
        let mut x = left;
        for (at, (segment, share)) in authority.say.iter().zip(bar.shares).enumerate() {
            let width = share * (room.right - left);
            let [fill, ink] = INKS[at % INKS.len()];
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

    for (at, segment) in authority.say.iter().enumerate() {
        let x = left + (at % 2) as f64 * (room.right - left) / 2.0;
        let y = top + 4.0 + KEY_HEIGHT * (at / 2) as f64;
        canvas.fill_box((x, y + 1.0), (x + 10.0, y + 11.0), INKS[at % INKS.len()][0]);
        let name = capital(&shortened(&segment.name, MAX_KEY_LETTERS));
        canvas.text(&name, (x + 15.0, y), Anchor::Left, NAME);
    }
}
