//! A plot axis: a scale with round steps, its grid lines and its labels.

use super::canvas::{Anchor, Canvas};
use super::frame::Frame;
use super::number;
use super::style::{GREY, GRID, NOTE, PALE, SMALL, THIN};

/// A linear scale that includes 0 and has ticks at round numbers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Scale {
    /// The distance between two ticks.
    pub step: f64,
    /// The lower end of the scale.
    pub min: f64,
    /// The upper end of the scale.
    pub max: f64,
}

impl Scale {
    /// Returns a scale from 0 that ends exactly at `max`, even between two ticks.
    pub(crate) fn ending_at(max: f64, most: u32) -> Scale {
        let scale = Scale::from_zero(max, most);
        let whole = (max / scale.step + 1e-9).floor();
        if max > 0.0 && whole >= 1.0 { Scale { max, ..scale } } else { scale }
    }

    /// Returns a scale from 0 to `max` months, with at most `most` steps that are fractions or
    /// multiples of a year.
    pub(crate) fn months(max: f64, most: u32) -> Scale {
        const MONTH_TICK_STEPS: [f64; 10] =
            [1.0, 2.0, 3.0, 6.0, 12.0, 24.0, 60.0, 120.0, 240.0, 600.0];
        let fits = |step: &f64| step * f64::from(most) >= max;
        let step = MONTH_TICK_STEPS.into_iter().find(fits).unwrap_or(1200.0);
        // Two years of 365 days end a little before their last month.
        let steps = (max / step + 0.02).floor();
        Scale { step, min: 0.0, max: max.max(steps * step) }
    }

    /// Returns a scale from 0 to the first tick at or above `max`, with at most `most` steps.
    pub(crate) fn from_zero(max: f64, most: u32) -> Scale {
        let max = if max.is_finite() && max > 0.0 { max } else { 1.0 };
        let mut power = 1.0;
        while power * f64::from(most) > max && power > 1e-12 {
            power /= 10.0;
        }
        while power * 10.0 * f64::from(most) <= max {
            power *= 10.0;
        }

        let fits = |factor: &f64| factor * power * f64::from(most) >= max * (1.0 - 1e-9);
        let step = power * [1.0, 2.0, 2.5, 5.0].into_iter().find(fits).unwrap_or(10.0);
        let steps = (max / step - 1e-9).ceil().max(1.0);
        // Rounding may leave the last step a hair below what must be seen.
        Scale { step, min: 0.0, max: max.max(step * steps) }
    }

    /// Returns a scale with about `most` steps that ends at the first tick at or above `max`. It
    /// extends below 0 to cover a negative `min`.
    pub(crate) fn between(min: f64, max: f64, most: u32) -> Scale {
        if min.is_nan() || min >= 0.0 {
            return Scale::from_zero(max, most);
        }
        let step = Scale::from_zero(max.max(0.0) - min, most).step;
        let max = step * (max.max(0.0) / step - 1e-9).ceil().max(0.0);
        // Extend far enough below 0 that the edge and the zero line do not merge.
        Scale { step, min: min.min(-0.06 * max), max }
    }

    /// Maps `value` to a coordinate, where `from` and `to` are the coordinates of the scale's ends.
    pub(crate) fn at(&self, value: f64, from: f64, to: f64) -> f64 {
        from + (to - from) * (value - self.min) / (self.max - self.min)
    }

    /// Returns the value and the label of each tick.
    pub(crate) fn ticks(&self) -> impl Iterator<Item = (f64, String)> {
        let millions = self.max.max(-self.min) >= 1e7;
        let (unit, suffix) = if millions { (1e6, "\u{a0}M") } else { (1.0, "") };
        let places = decimal_places(self.step / unit);
        let label = move |value: f64| (value, number::with_places(value / unit, places) + suffix);
        multiples_in_range(self.min, self.max, self.step).map(label)
    }
}

/// Returns the multiples of `step` from `low` to `high`.
fn multiples_in_range(low: f64, high: f64, step: f64) -> impl Iterator<Item = f64> {
    let first = (low / step - 1e-9).ceil();
    let last = (high / step + 1e-9).floor();
    (0..(last - first).max(-1.0) as i64 + 1).map(move |n| (first + n as f64) * step)
}

/// The range of an axis that need not include 0.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct AxisRange {
    /// The lower end of the range.
    pub low: f64,
    /// The upper end of the range, which is above `low`.
    pub high: f64,
}

impl AxisRange {
    /// Returns a range that covers `values`, padded at each end by the fraction `room` of its
    /// length.
    pub(crate) fn covering(values: impl Iterator<Item = f64> + Clone, room: f64) -> AxisRange {
        let low = values.clone().fold(f64::INFINITY, f64::min);
        let high = values.fold(f64::NEG_INFINITY, f64::max);
        if !low.is_finite() || !high.is_finite() {
            return AxisRange { low: 0.0, high: 1.0 };
        }
        let room = if high > low { room * (high - low) } else { 0.5_f64.max(0.05 * high.abs()) };
        AxisRange { low: low - room, high: high + room }
    }

    /// Maps `value` to a coordinate between `from` and `to`, clamping it to the range.
    pub(crate) fn at(&self, value: f64, from: f64, to: f64) -> f64 {
        from + (to - from) * (value.clamp(self.low, self.high) - self.low) / (self.high - self.low)
    }

    /// Returns the round numbers within the range, with their labels.
    pub(crate) fn ticks(&self, most: u32) -> Vec<(f64, String)> {
        let step = Scale::from_zero(self.high - self.low, most).step;
        let places = decimal_places(step);
        multiples_in_range(self.low, self.high, step)
            .map(|value| (value, number::with_places(value, places)))
            .collect()
    }

    /// Draws a vertical grid line at each tick, with its label and `unit` below the frame.
    pub(crate) fn draw_x_grid(
        &self,
        canvas: &mut Canvas,
        frame: Frame,
        ticks: impl IntoIterator<Item = (f64, String)>,
        unit: &str,
    ) {
        for (value, label) in ticks {
            let x = self.at(value, frame.left, frame.right);
            canvas.line(&[(x, frame.top), (x, frame.bottom)], THIN, GRID);
            canvas.text(&format!("{label}{unit}"), (x, frame.bottom + 6.0), Anchor::Middle, NOTE);
        }
    }
}

/// Returns the fewest decimals that show `step` exactly.
fn decimal_places(step: f64) -> usize {
    let exact = |places: &usize| {
        format!("{step:.places$}")
            .parse::<f64>()
            .is_ok_and(|written| (written - step).abs() < 1e-6 * step)
    };
    (0..12).find(exact).unwrap_or(12)
}

/// Draws the horizontal axis: vertical grid lines, tick labels, and the title `what` centred below
/// them.
pub(crate) fn along(canvas: &mut Canvas, frame: Frame, scale: &Scale, unit: &str, what: &str) {
    for (value, label) in scale.ticks() {
        let x = scale.at(value, frame.left, frame.right);
        canvas.line(&[(x, frame.top), (x, frame.bottom)], THIN, GRID);
        canvas.text(&format!("{label}{unit}"), (x, frame.bottom + 6.0), Anchor::Middle, NOTE);
    }
    canvas.line(&[(frame.left, frame.bottom), (frame.right, frame.bottom)], THIN, GREY);
    let middle = (frame.left + frame.right) / 2.0;
    canvas.text(what, (middle, frame.bottom + 22.0), Anchor::Middle, NOTE);
}

/// Draws the vertical axis: horizontal grid lines with tick labels on their left.
pub(crate) fn draw_y_axis(canvas: &mut Canvas, frame: Frame, scale: &Scale, unit: &str) {
    draw_y_grid(canvas, frame, scale);
    for (value, label) in scale.ticks() {
        let y = scale.at(value, frame.bottom, frame.top);
        canvas.text(
            &format!("{label}{unit}"),
            (frame.left - 7.0, y - SMALL * 0.55),
            Anchor::Right,
            NOTE,
        );
    }
}

/// Draws a horizontal grid line at each tick.
pub(crate) fn draw_y_grid(canvas: &mut Canvas, frame: Frame, scale: &Scale) {
    for (value, _) in scale.ticks() {
        let y = scale.at(value, frame.bottom, frame.top);
        let ink = if scale.min < 0.0 && value.abs() < 1e-9 * scale.step { PALE } else { GRID };
        canvas.line(&[(frame.left, y), (frame.right, y)], THIN, ink);
    }
}

#[cfg(test)]
mod tests {
    use super::{AxisRange, Scale};

    fn labels(max: f64, most: u32) -> Vec<String> {
        Scale::from_zero(max, most).ticks().map(|(_, label)| label).collect()
    }

    #[test]
    fn round_numbers_lie_within_a_range_far_from_zero() {
        let labels = |low, high| {
            AxisRange { low, high }
                .ticks(5)
                .into_iter()
                .map(|(_, label)| label)
                .collect::<Vec<String>>()
        };
        assert_eq!(
            labels(1003.0, 1098.0),
            ["1\u{a0}020", "1\u{a0}040", "1\u{a0}060", "1\u{a0}080"]
        );
        assert_eq!(labels(-0.3, 0.55), ["\u{2212}0.2", "0.0", "0.2", "0.4"]);
        assert_eq!(labels(0.2, 0.8), ["0.2", "0.4", "0.6", "0.8"]);
    }

    #[test]
    fn steps_are_round_and_reach_the_largest_value() {
        assert_eq!(labels(7.3, 5), ["0", "2", "4", "6", "8"]);
        assert_eq!(labels(100.0, 5), ["0", "20", "40", "60", "80", "100"]);
        assert_eq!(labels(730.0, 8), ["0", "100", "200", "300", "400", "500", "600", "700", "800"]);
        assert_eq!(labels(0.04, 5), ["0.00", "0.01", "0.02", "0.03", "0.04"]);
        assert_eq!(labels(12.0, 5), ["0.0", "2.5", "5.0", "7.5", "10.0", "12.5"]);
        assert_eq!(labels(0.0, 4), labels(1.0, 4));
        assert_eq!(
            labels(4e7, 4),
            ["0\u{a0}M", "10\u{a0}M", "20\u{a0}M", "30\u{a0}M", "40\u{a0}M"]
        );

        let both = Scale::between(-0.6, 0.9, 3);
        assert_eq!(
            both.ticks().map(|(_, label)| label).collect::<Vec<String>>(),
            ["\u{2212}0.5", "0.0", "0.5", "1.0"]
        );
        assert_eq!((both.at(-0.6, 10.0, 40.0), both.at(1.0, 10.0, 40.0)), (10.0, 40.0));
        assert!(Scale::between(-2.0, -1.0, 4).max.abs() < 1e-12);

        let days: Vec<String> =
            Scale::ending_at(730.0, 10).ticks().map(|(_, label)| label).collect();
        assert_eq!(
            (days.len(), days[7].as_str(), Scale::ending_at(730.0, 10).max),
            (8, "700", 730.0)
        );

        let months: Vec<String> =
            Scale::months(730.0 / 30.4375, 10).ticks().map(|(_, label)| label).collect();
        assert_eq!(months, ["0", "3", "6", "9", "12", "15", "18", "21", "24"]);

        for max in [1e-9, 0.3, 1.0, 9.99, 10.0, 1e7] {
            let scale = Scale::from_zero(max, 5);
            assert!(scale.max >= max * (1.0 - 1e-6) && scale.max <= 2.6 * max, "{max}: {scale:?}");
        }
    }
}
