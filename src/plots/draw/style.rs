//! The style of all plots: colours, sizes and spacing.
//!
//! A plot is [`WIDTH`] units wide and 17 cm on paper, where the smallest text is 8.4 points. Panels
//! are therefore stacked, and a whole plot fits on A4.
//!
//! Light and dark differ enough for greyscale print, and no meaning depends on colour alone.

/// A colour: red, green and blue from 0 to 255, and opacity from 0 to 1.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Ink(pub u8, pub u8, pub u8, pub f64);

impl Ink {
    /// Returns this colour with the opacity `cover`.
    pub(crate) const fn faded(self, cover: f64) -> Ink {
        Ink(self.0, self.1, self.2, cover)
    }
}

/// The colour of primary text and lines.
pub(crate) const BLACK: Ink = Ink(26, 26, 26, 1.0);
/// The colour of explanatory text. Its contrast with white is at least 4.5 to 1.
pub(crate) const GREY: Ink = Ink(95, 95, 95, 1.0);
/// The colour of grid lines.
pub(crate) const GRID: Ink = Ink(225, 225, 225, 1.0);
/// The background colour.
pub(crate) const WHITE: Ink = Ink(255, 255, 255, 1.0);
/// The colour of measured values and of the proposed rules.
pub(crate) const TEAL: Ink = Ink(11, 110, 138, 1.0);
/// The colour of the present rules. The brief and the workbench use the same plum, teal and amber.
pub(crate) const PLUM: Ink = Ink(63, 30, 61, 1.0);
/// A lighter teal, for areas under lines.
pub(crate) const LIGHT_TEAL: Ink = Ink(133, 191, 207, 1.0);
/// The colour of means and their intervals.
pub(crate) const AMBER: Ink = Ink(217, 119, 6, 1.0);
/// The orange of the Okabe-Ito palette.
pub(crate) const ORANGE: Ink = Ink(230, 159, 0, 1.0);
/// The sky blue of the Okabe-Ito palette.
pub(crate) const SKY: Ink = Ink(86, 180, 233, 1.0);
/// The green of the Okabe-Ito palette.
pub(crate) const GREEN: Ink = Ink(0, 158, 115, 1.0);
/// The purple of the Okabe-Ito palette.
pub(crate) const PURPLE: Ink = Ink(204, 121, 167, 1.0);
/// The colour of items that are pooled instead of being shown one by one.
pub(crate) const PALE: Ink = Ink(165, 165, 165, 1.0);

/// The colour and dash pattern of a line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct LineStyle {
    /// Colour.
    pub ink: Ink,
    /// Lengths of strokes and gaps in turn; empty for a line without gaps.
    pub dash: &'static [f64],
}

/// The styles of lines that share a panel. Neighbours differ in colour, lightness and dash.
pub(crate) const LINE_STYLES: [LineStyle; 8] = [
    LineStyle { ink: TEAL, dash: &[] },
    LineStyle { ink: ORANGE, dash: &[8.0, 3.0] },
    LineStyle { ink: GREEN, dash: &[2.0, 2.0] },
    LineStyle { ink: PURPLE, dash: &[14.0, 3.0] },
    LineStyle { ink: BLACK, dash: &[8.0, 3.0, 2.0, 3.0] },
    LineStyle { ink: SKY, dash: &[] },
    LineStyle { ink: AMBER, dash: &[4.0, 2.0] },
    LineStyle { ink: BLACK, dash: &[2.0, 3.5] },
];

/// The line style of the groups that are pooled instead of being shown one by one.
pub(crate) const OTHER_GROUPS_STYLE: LineStyle = LineStyle { ink: PALE, dash: &[] };

/// The opacities of the band that holds most runs and of the band that holds the middle half.
pub(crate) const BAND_OPACITIES: [f64; 2] = [0.18, 0.38];

/// Width of a picture.
pub(crate) const WIDTH: f64 = 600.0;
/// The greatest height of a picture: what an A4 page has room for at a width of 17 cm.
pub(crate) const MAX_HEIGHT: f64 = 1.45 * WIDTH;
/// The margin around the contents of a picture.
pub(crate) const MARGIN: f64 = 20.0;
/// Space between two panels.
pub(crate) const GAP: f64 = 32.0;

/// The font size of ordinary text, in points.
pub(crate) const TEXT: f64 = 11.0;
/// Size of numbers at axes and of captions.
pub(crate) const SMALL: f64 = 10.5;

/// The line spacing, as a multiple of the font size.
pub(crate) const LEADING: f64 = 1.42;

/// The size, weight and colour of a text.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Font {
    /// Size, points.
    pub size: f64,
    /// Whether it is bold.
    pub bold: bool,
    /// Colour.
    pub ink: Ink,
}

/// The title of a picture.
pub(crate) const HEAD: Font = Font { size: 16.5, bold: true, ink: BLACK };
/// The font of the question below the title.
pub(crate) const QUESTION: Font = Font { size: TEXT + 1.0, bold: false, ink: GREY };
/// The font of a panel's heading.
pub(crate) const PANEL: Font = Font { size: 13.0, bold: true, ink: BLACK };
/// The font of notes and tick labels.
pub(crate) const NOTE: Font = Font { size: SMALL, bold: false, ink: GREY };
/// The font of the labels of rows, lines and other plotted items.
pub(crate) const NAME: Font = Font { size: TEXT, bold: false, ink: BLACK };
/// The font of emphasised labels.
pub(crate) const STRONG: Font = Font { size: TEXT, bold: true, ink: BLACK };
/// The font of labels that have little room.
pub(crate) const WORD: Font = Font { size: SMALL, bold: false, ink: BLACK };
/// The font of a value that is written beside its bar or dot.
pub(crate) const VALUE: Font = Font { size: SMALL, bold: true, ink: BLACK };

/// Width of thin lines.
pub(crate) const THIN: f64 = 0.8;
/// Width of lines that carry a result.
pub(crate) const THICK: f64 = 2.0;
