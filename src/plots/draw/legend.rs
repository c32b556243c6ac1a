//! The legend of a plot: labelled lines, bands and dots.

use super::canvas::{Anchor, Canvas, width_of};
use super::style::{AMBER, BAND_OPACITIES, Ink, NOTE, SMALL, TEAL, THICK};
use folkmoot_runs::tables::Over;

/// The width of a legend symbol, in points.
const SWATCH_WIDTH: f64 = 16.0;
const LABEL_GAP: f64 = 6.0;
const ENTRY_GAP: f64 = 18.0;

/// The statistic that a legend symbol stands for.
#[derive(Clone, Copy, Debug)]
pub(crate) enum LegendSymbol {
    /// A mean.
    Mean,
    /// A mean with its interval.
    Interval,
    /// The band from the 25th to the 75th percentile.
    Half,
    /// The band from the 5th to the 95th percentile.
    Most,
    /// The interval of a mean, as a band along a line.
    Band,
}

/// A labelled symbol in a legend.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LegendEntry {
    /// The statistic that the symbol stands for.
    pub what: LegendSymbol,
    /// The units over which the statistic is taken, such as runs.
    pub over: Over,
    /// Colours of lines and of areas.
    pub inks: [Ink; 2],
}

impl LegendEntry {
    /// Creates an entry for a statistic over runs, in the default colours.
    pub(crate) const fn new(what: LegendSymbol) -> LegendEntry {
        LegendEntry { what, over: Over::Runs, inks: [AMBER, TEAL] }
    }

    fn label(self) -> String {
        let over = self.over.word();
        match self.what {
            LegendSymbol::Mean => format!("mean over {over}"),
            LegendSymbol::Interval => "mean and its 95 % interval".to_owned(),
            LegendSymbol::Half => format!("middle half of {over}"),
            LegendSymbol::Most => format!("5 to 95 % of {over}"),
            LegendSymbol::Band => "95 % interval of the mean".to_owned(),
        }
    }

    fn draw(self, canvas: &mut Canvas, left: f64, middle: f64) {
        let [line, area] = self.inks;
        let right = left + SWATCH_WIDTH;
        let mut bar = |high: f64, ink: Ink| {
            canvas.fill_box((left, middle - high), (right, middle + high), ink)
        };
        match self.what {
            LegendSymbol::Half => bar(5.0, area.faded(0.5)),
            LegendSymbol::Most => bar(5.0, area.faded(BAND_OPACITIES[0])),
            LegendSymbol::Band => bar(3.5, line.faded(0.35)),
            LegendSymbol::Mean => canvas.line(&[(left, middle), (right, middle)], THICK, line),
            LegendSymbol::Interval => {
                canvas.line(&[(left, middle), (right, middle)], THICK, line);
                canvas.dot(((left + right) / 2.0, middle), 3.2, line);
            }
        }
    }

    fn width(self) -> f64 {
        SWATCH_WIDTH + LABEL_GAP + width_of(&self.label(), NOTE)
    }
}

/// Draws legend entries in a row whose upper left corner is `at`.
pub(crate) fn draw_left_aligned(canvas: &mut Canvas, at: (f64, f64), signs: &[LegendEntry]) {
    let mut left = at.0;
    for sign in signs {
        sign.draw(canvas, left, at.1 + SMALL * 0.55);
        canvas.text(&sign.label(), (left + SWATCH_WIDTH + LABEL_GAP, at.1), Anchor::Left, NOTE);
        left += sign.width() + ENTRY_GAP;
    }
}

/// Draws legend entries in a row whose upper right corner is `at`.
pub(crate) fn draw_right_aligned(canvas: &mut Canvas, at: (f64, f64), signs: &[LegendEntry]) {
    let width: f64 = signs.iter().map(|sign| sign.width() + ENTRY_GAP).sum();
    draw_left_aligned(canvas, (at.0 - width + ENTRY_GAP, at.1), signs);
}
