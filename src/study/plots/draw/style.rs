//! The style of all plots: colours, sizes and spacing.
//!
//! A plot is [`WIDTH`] units wide and 17 cm on paper, where the smallest text is 8.4 points. Panels
//! are therefore stacked, and a whole plot fits on A4.
//!
//! Light and dark differ enough for greyscale print, and no meaning depends on colour alone.

/// A colour: red, green, blue, 0 to 255, and how much of it covers the ground, 0 to 1.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Ink(pub u8, pub u8, pub u8, pub f64);

impl Ink {
    /// The same colour, letting the ground through.
    pub(crate) const fn faded(self, cover: f64) -> Ink {
        Ink(self.0, self.1, self.2, cover)
    }
}

/// Text and lines that matter.
pub(crate) const BLACK: Ink = Ink(26, 26, 26, 1.0);
/// Text that explains; 4.5 to 1 against white.
pub(crate) const GREY: Ink = Ink(95, 95, 95, 1.0);
/// Lines that help the eye.
pub(crate) const GRID: Ink = Ink(225, 225, 225, 1.0);
/// Ground.
pub(crate) const WHITE: Ink = Ink(255, 255, 255, 1.0);
/// What is measured, and the proposed rules.
pub(crate) const TEAL: Ink = Ink(11, 110, 138, 1.0);
/// The present rules. The brief and the workbench have the same plum, teal and amber.
pub(crate) const PLUM: Ink = Ink(63, 30, 61, 1.0);
/// The same, for areas under lines.
pub(crate) const LIGHT_TEAL: Ink = Ink(133, 191, 207, 1.0);
/// What it comes to: means and their intervals.
pub(crate) const AMBER: Ink = Ink(217, 119, 6, 1.0);
/// Further colours, from those of Okabe and Ito.
pub(crate) const ORANGE: Ink = Ink(230, 159, 0, 1.0);
/// See [`ORANGE`].
pub(crate) const SKY: Ink = Ink(86, 180, 233, 1.0);
/// See [`ORANGE`].
pub(crate) const GREEN: Ink = Ink(0, 158, 115, 1.0);
/// See [`ORANGE`].
pub(crate) const PURPLE: Ink = Ink(204, 121, 167, 1.0);
/// Things that are shown together instead of one by one.
pub(crate) const PALE: Ink = Ink(165, 165, 165, 1.0);

/// How one of several lines looks.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct LineStyle {
    /// Colour.
    pub ink: Ink,
    /// Lengths of strokes and gaps in turn; empty for a line without gaps.
    pub dash: &'static [f64],
}

/// Lines that are compared. Neighbours differ in colour, in lightness and in dash.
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

/// See [`PALE`].
pub(crate) const OTHER_GROUPS_STYLE: LineStyle = LineStyle { ink: PALE, dash: &[] };

/// Cover of the band that most runs are in, and of the band of the middle half.
pub(crate) const BAND_OPACITIES: [f64; 2] = [0.18, 0.38];

/// Width of a picture.
pub(crate) const WIDTH: f64 = 600.0;
/// The greatest height of a picture: what an A4 page has room for at a width of 17 cm.
pub(crate) const MAX_HEIGHT: f64 = 1.45 * WIDTH;
/// Space around it.
pub(crate) const MARGIN: f64 = 20.0;
/// Space between two panels.
pub(crate) const GAP: f64 = 32.0;

/// Size of text that explains.
pub(crate) const TEXT: f64 = 11.0;
/// Size of numbers at axes and of captions.
pub(crate) const SMALL: f64 = 10.5;

/// Distance between two lines of text, in sizes.
pub(crate) const LEADING: f64 = 1.42;

/// How a text looks.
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
/// The question below it.
pub(crate) const QUESTION: Font = Font { size: TEXT + 1.0, bold: false, ink: GREY };
/// The question of a panel.
pub(crate) const PANEL: Font = Font { size: 13.0, bold: true, ink: BLACK };
/// What explains, and numbers at axes.
pub(crate) const NOTE: Font = Font { size: SMALL, bold: false, ink: GREY };
/// Names of what is drawn.
pub(crate) const NAME: Font = Font { size: TEXT, bold: false, ink: BLACK };
/// Those that stand out.
pub(crate) const STRONG: Font = Font { size: TEXT, bold: true, ink: BLACK };
/// Names that have little room.
pub(crate) const WORD: Font = Font { size: SMALL, bold: false, ink: BLACK };
/// Numbers beside what they are of.
pub(crate) const VALUE: Font = Font { size: SMALL, bold: true, ink: BLACK };

/// Width of thin lines.
pub(crate) const THIN: f64 = 0.8;
/// Width of lines that carry a result.
pub(crate) const THICK: f64 = 2.0;
