//! The legend of a plot: labelled lines, bands and dots.

use super::canvas::{Anchor, Canvas, width_of};
use super::style::{BLUE, COVERS, Ink, NOTE, RED, SMALL, THICK};
use crate::tables::Over;

/// Width of a sign, and the space around it.
const WIDE: f64 = 16.0;
const BEFORE_WORD: f64 = 6.0;
const BEFORE_NEXT: f64 = 18.0;

/// What a sign stands for.
#[derive(Clone, Copy, Debug)]
pub enum What {
    /// A mean.
    Mean,
    /// A mean with its interval.
    Interval,
    /// The middle half.
    Half,
    /// All but the lowest and the highest twentieth.
    Most,
    /// The interval of a mean, as a band along a line.
    Band,
}

/// A sign.
#[derive(Clone, Copy, Debug)]
pub struct Sign {
    /// What it stands for.
    pub what: What,
    /// Over what.
    pub over: Over,
    /// Colours of lines and of areas.
    pub inks: [Ink; 2],
}

/// What pictures over runs show most often.
pub const ALL: [Sign; 4] = [Sign::of(What::Mean), Sign::of(What::Interval), Sign::of(What::Half), Sign::of(What::Most)];

impl Sign {
    /// That of something over runs.
    pub const fn of(what: What) -> Sign {
        Sign { what, over: Over::Runs, inks: [RED, BLUE] }
    }

    fn word(self) -> String {
        let over = self.over.word();
        match self.what {
            What::Mean => format!("mean over {over}"),
            What::Interval => "mean and its 95 % interval".to_owned(),
            What::Half => format!("middle half of {over}"),
            What::Most => format!("5 to 95 % of {over}"),
            What::Band => "95 % interval of the mean".to_owned(),
        }
    }

    fn draw(self, canvas: &mut Canvas, left: f64, middle: f64) {
        let ([line, area], right) = (self.inks, left + WIDE);
        let mut bar = |high: f64, ink: Ink| canvas.fill_box((left, middle - high), (right, middle + high), ink);
        match self.what {
            What::Half => bar(5.0, area.faint(0.5)),
            What::Most => bar(5.0, area.faint(COVERS[0])),
            What::Band => bar(3.5, line.faint(0.35)),
            What::Mean => canvas.line(&[(left, middle), (right, middle)], THICK, line),
            What::Interval => {
                canvas.line(&[(left, middle), (right, middle)], THICK, line);
                canvas.dot(((left + right) / 2.0, middle), 3.2, line);
            }
        }
    }

    fn width(self) -> f64 {
        WIDE + BEFORE_WORD + width_of(&self.word(), NOTE)
    }
}

/// Draws signs from a place to the right; the place is that of a text's top.
pub fn from_left(canvas: &mut Canvas, at: (f64, f64), signs: &[Sign]) {
    let mut left = at.0;
    for sign in signs {
        sign.draw(canvas, left, at.1 + SMALL * 0.55);
        canvas.text(&sign.word(), (left + WIDE + BEFORE_WORD, at.1), Anchor::Left, NOTE);
        left += sign.width() + BEFORE_NEXT;
    }
}

/// The same so that they end at a place.
pub fn up_to(canvas: &mut Canvas, at: (f64, f64), signs: &[Sign]) {
    let width: f64 = signs.iter().map(|sign| sign.width() + BEFORE_NEXT).sum();
    from_left(canvas, (at.0 - width + BEFORE_NEXT, at.1), signs);
}
