//! The frame of a time-series panel: days or months across, values up, and lines clipped at its
//! edges.

use super::axis::{Scale, along, draw_y_axis};
use super::canvas::Canvas;
use super::frame::Frame;
use folkmoot_base::units::DAYS_PER_CALENDAR_MONTH;
use folkmoot_runs::folder::Date;

/// The longest time axis that counts in days. Beyond it, months are easier to read.
const MAX_DAYS_ON_DAY_AXIS: f64 = 150.0;

/// The axes of a time-series panel, which map days and values to canvas coordinates.
pub(crate) struct TimeAxes {
    /// The drawing area of the panel.
    pub frame: Frame,
    /// The scale of the time since the start, in units of `days_per_unit` days.
    time_scale: Scale,
    days_per_unit: f64,
    /// The scale of the vertical axis.
    pub up: Scale,
}

impl TimeAxes {
    /// Creates axes that run from day 0 to `last_day`, with `up` as the vertical scale.
    pub(crate) fn new(frame: Frame, last_day: f64, up: Scale) -> TimeAxes {
        let most = ((frame.right - frame.left) / 42.0).clamp(2.0, 10.0) as u32;
        let (time_scale, days_per_unit) = if last_day > MAX_DAYS_ON_DAY_AXIS {
            (Scale::months(last_day / DAYS_PER_CALENDAR_MONTH, most), DAYS_PER_CALENDAR_MONTH)
        } else {
            (Scale::ending_at(last_day, most), 1.0)
        };
        TimeAxes { frame, time_scale, days_per_unit, up }
    }

    /// Draws axes and grid.
    pub(crate) fn draw(&self, canvas: &mut Canvas, unit: &str) {
        draw_y_axis(canvas, self.frame, &self.up, unit);
        self.along(canvas, " since the start");
    }

    /// Draws the time axis. Its title is the unit of time followed by `behind`.
    pub(crate) fn along(&self, canvas: &mut Canvas, behind: &str) {
        let unit = if self.days_per_unit > 1.0 { "months" } else { "days" };
        along(canvas, self.frame, &self.time_scale, "", &format!("{unit}{behind}"));
    }

    /// Returns the canvas position of a value on a day, clamping the value to the scale.
    pub(crate) fn at(&self, day: f64, value: f64) -> (f64, f64) {
        let y =
            self.up.at(value.clamp(self.up.min, self.up.max), self.frame.bottom, self.frame.top);
        (self.time_scale.at(day / self.days_per_unit, self.frame.left, self.frame.right), y)
    }

    /// Returns the pieces of a line through `values`. The line is broken where a value is missing,
    /// and clipped where it leaves the scale.
    pub(crate) fn stretches(
        &self,
        values: impl Iterator<Item = (f64, Option<f64>)>,
    ) -> Vec<Vec<(f64, f64)>> {
        let mut stretches: Vec<Vec<(f64, f64)>> = vec![Vec::new()];
        let mut before: Option<(f64, f64)> = None;
        for (day, value) in values {
            let here = value.map(|value| (day, value));
            if let (Some(from), Some(to)) = (before, here) {
                self.edge_crossing(from, to)
                    .into_iter()
                    .for_each(|edge| stretches.last_mut().expect("one is there").push(edge));
            }
            match here.filter(|here| self.is_in_range(here.1)) {
                Some((day, value)) => {
                    stretches.last_mut().expect("one is there").push(self.at(day, value))
                }
                None => stretches.push(Vec::new()),
            }
            before = here;
        }
        stretches.retain(|stretch| !stretch.is_empty());
        stretches
    }

    fn is_in_range(&self, value: f64) -> bool {
        (self.up.min..=self.up.max).contains(&value)
    }

    /// Returns the position at which the line between two values enters or leaves the scale.
    fn edge_crossing(&self, from: (f64, f64), to: (f64, f64)) -> Option<(f64, f64)> {
        if self.is_in_range(from.1) == self.is_in_range(to.1) {
            return None;
        }
        let outside = if self.is_in_range(from.1) { to.1 } else { from.1 };
        let edge = if outside > self.up.max { self.up.max } else { self.up.min };
        let part = (edge - from.1) / (to.1 - from.1);
        Some(self.at(from.0 + part * (to.0 - from.0), edge))
    }

    /// Returns the outlines of the band between the quantiles with indices `low` and `high`, one
    /// for each stretch of dates without a gap.
    pub(crate) fn bands(&self, dates: &[Date], low: usize, high: usize) -> Vec<Vec<(f64, f64)>> {
        let outline = |piece: &[Date]| {
            let edge = |date: &Date, idx: usize| date.quantiles.map(|q| self.at(date.day, q[idx]));
            let above = piece.iter().filter_map(|date| edge(date, high));
            above.chain(piece.iter().rev().filter_map(|date| edge(date, low))).collect()
        };
        dates
            .split(|date| date.quantiles.is_none())
            .filter(|piece| !piece.is_empty())
            .map(outline)
            .collect()
    }
}

/// Returns the reason to show in an empty panel: `why`, unless there is no reporting date at all.
pub(crate) fn empty_reason<'w, 'd>(
    mut all: impl Iterator<Item = &'d [Date]>,
    why: &'w str,
) -> &'w str {
    if all.all(<[Date]>::is_empty) { "no reporting date" } else { why }
}

/// Returns the last day of any series; `None` if no series has a value.
pub(crate) fn last_day<'d>(all: impl Iterator<Item = &'d [Date]> + Clone) -> Option<f64> {
    let some = all.clone().flatten().any(|date| date.mean.is_some());
    all.filter_map(|dates| dates.last()).map(|date| date.day).reduce(f64::max).filter(|_| some)
}

#[cfg(test)]
mod tests {
    use super::*;

    const FRAME: Frame = Frame { left: 0.0, top: 0.0, right: 100.0, bottom: 10.0 };

    #[test]
    fn a_line_is_cut_where_it_leaves_the_scale_and_broken_where_there_is_no_value() {
        let ground = TimeAxes::new(FRAME, 100.0, Scale::from_zero(10.0, 5));
        let values = [
            (0.0, Some(20.0)),
            (20.0, Some(0.0)),
            (40.0, None),
            (60.0, Some(5.0)),
            (80.0, Some(15.0)),
        ];
        let stretches = ground.stretches(values.into_iter());
        assert_eq!(stretches, [vec![(10.0, 0.0), (20.0, 10.0)], vec![(60.0, 5.0), (70.0, 0.0)]]);
    }

    #[test]
    fn the_last_day_is_known_where_anything_is() {
        let date = |day, mean| Date { day, mean, quantiles: None };
        let some = [date(1.0, Some(1.0)), date(2.0, None)];
        let none = [date(9.0, None)];
        assert_eq!(last_day([&some[..], &none[..]].into_iter()), Some(9.0));
        assert_eq!(last_day([&none[..]].into_iter()), None);
        assert_eq!(last_day([].into_iter()), None);
    }
}
