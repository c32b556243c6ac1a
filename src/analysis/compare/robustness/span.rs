//! Moves a number of a scenario within its range.

use crate::stated_ranges::{Dimension, magnitude};
use folkmoot_base::format;
use folkmoot_base::math::{exp, ln};
use folkmoot_base::written::Length;
use folkmoot_engine::scenario::Parameter;

/// Returns a parameter's value as a plain number, share, days or rate per day, with that dimension.
pub(super) fn magnitude_of(parameter: &Parameter) -> Option<(f64, Dimension)> {
    match parameter.unit.as_str() {
        "" => Some((parameter.number, Dimension::Plain)),
        "%" => Some((parameter.number / 100.0, Dimension::Share)),
        _ => magnitude(&toml::Value::String(parameter.shown())),
    }
}

/// The scale on which draws are uniform.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Scale {
    Linear,
    /// Linear in multiples of the stated value.
    Proportional,
    Log,
    LogOdds,
}

/// A range as offsets from the stated value, so that each rule set can move from its own.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Span {
    pub scale: Scale,
    /// The offsets of the lower end (at most 0) and the upper end (at least 0), on `scale`.
    pub offsets: [f64; 2],
}

impl Span {
    pub(crate) const NONE: Span = Span { scale: Scale::Linear, offsets: [0.0, 0.0] };

    /// Returns the range between two ends that enclose `stated`. It uses a logarithmic `scale` if
    /// both ends lie in its domain, and is otherwise linear.
    pub(crate) fn between(scale: Scale, stated: f64, ends: [f64; 2]) -> Span {
        let (scale, to): (Scale, fn(f64) -> f64) = match scale {
            Scale::Log if ends[0] > 0.0 => (scale, ln),
            Scale::LogOdds if ends[0] > 0.0 && ends[1] < 1.0 => (scale, log_odds),
            _ => (Scale::Linear, |value| value),
        };
        Span { scale, offsets: ends.map(|end| to(end) - to(stated)) }
    }

    fn moved(self, stated: f64, offset: f64) -> f64 {
        match self.scale {
            Scale::Linear => stated + offset,
            Scale::Proportional => stated * (1.0 + offset),
            Scale::Log => stated * exp(offset),
            Scale::LogOdds if stated <= 0.0 || stated >= 1.0 => stated,
            Scale::LogOdds => 1.0 / (1.0 + exp(-log_odds(stated) - offset)),
        }
    }
}

fn log_odds(share: f64) -> f64 {
    ln(share / (1.0 - share))
}

/// A position within the plausible range of an assumption.
#[derive(Clone, Copy, Debug)]
pub(super) enum Position {
    /// A share of the way from one end to the other.
    Drawn(f64),
    /// From -1 at one end through 0 at the stated value to 1 at the other.
    FromStated(f64),
}

/// A number of one rule set that an assumption moves.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Number {
    pub set: usize,
    pub path: String,
    pub stated: f64,
    pub dimension: Dimension,
    pub span: Span,
    /// The least and the most that the scenario accepts.
    pub limits: [f64; 2],
    /// The step to which values are rounded: 1 for a count, a tick for a duration.
    pub step: Option<f64>,
    /// Whether the number is money, so that values below 1 are rounded to hundredths.
    pub is_money: bool,
}

impl Number {
    pub(crate) fn at(&self, position: Position) -> f64 {
        let [low, high] = self.span.offsets;
        // Rounding would give each end of a range of counts half the chance of the others.
        let margin = self.step.filter(|_| self.span.scale == Scale::Linear).unwrap_or(0.0) / 2.0;
        let offset = match position {
            Position::Drawn(share) => low - margin + share * (high - low + 2.0 * margin),
            Position::FromStated(way) => way.abs() * if way < 0.0 { low } else { high },
        };
        let exact = self.span.moved(self.stated, offset.clamp(low, high));
        if (exact - self.stated).abs() <= 1e-12 * self.stated.abs() {
            return self.stated;
        }

        let rounded = match self.step {
            Some(step) => (exact / step).round().max(1.0) * step,
            None if self.is_money && exact < 1.0 => (100.0 * exact).round().max(1.0) / 100.0,
            None => format!("{exact:.2e}").parse().unwrap_or(exact),
        };
        rounded.clamp(self.limits[0].min(self.stated), self.limits[1].max(self.stated))
    }

    /// Returns the ends of the number's range, the lower first.
    pub(crate) fn ends(&self) -> [f64; 2] {
        let [one, other] = [-1.0, 1.0].map(|way| self.at(Position::FromStated(way)));
        [one.min(other), one.max(other)]
    }

    pub(crate) fn can_move(&self) -> bool {
        let [low, high] = self.ends();
        low < high
    }

    /// Returns a value as `--set` takes it.
    pub(crate) fn written(&self, value: f64) -> String {
        match self.dimension {
            Dimension::Plain => (value + 0.0).to_string(),
            Dimension::Share => format!("\"{}%\"", format::plain(100.0 * value, 6)),
            Dimension::PerDay => format!("\"{value} per day\""),
            Dimension::Days => {
                format!("\"{}\"", Length((value * Length::days(1).0 as f64).round() as u64))
            }
        }
    }

    /// Formats a value of this number for readers, rounded and with its unit.
    pub(crate) fn shown(&self, value: f64) -> String {
        let digits = |value: f64| {
            let rounded =
                if value.abs() < 10.0 { format!("{value:.1e}") } else { format!("{value:.2e}") };
            format::trimmed(rounded.parse().unwrap_or(value), 6)
        };
        match self.dimension {
            _ if self.dimension == Dimension::Share || self.span.scale == Scale::LogOdds => {
                let places = if (0.1..0.99).contains(&value) {
                    (100.0 * value).round()
                } else {
                    100.0 * value
                };
                format!("{} %", digits(places))
            }
            Dimension::PerDay if value > 0.0 && value < 1.0 => {
                format!("1 per {} days", digits(1.0 / value))
            }
            Dimension::PerDay => format!("{} per day", digits(value)),
            Dimension::Days => format!("{} days", digits(value)),
            _ => digits(value),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn number(stated: f64, span: Span, step: Option<f64>) -> Number {
        let set = 0;
        let path = String::new();
        let dimension = Dimension::Plain;
        Number {
            set,
            path,
            stated,
            dimension,
            span,
            limits: [f64::MIN, f64::MAX],
            step,
            is_money: false,
        }
    }

    #[test]
    fn each_scale_has_the_ends_and_the_middle_of_its_closed_form() {
        let around = |scale: Scale, by: f64| Span { scale, offsets: [-by, by] };
        for (stated, span, expected) in [
            (0.25, around(Scale::LogOdds, ln(5.0)), [0.0625, 0.25, 0.625]),
            (1.0, around(Scale::LogOdds, ln(5.0)), [1.0, 1.0, 1.0]),
            (0.0, around(Scale::LogOdds, ln(5.0)), [0.0, 0.0, 0.0]),
            (6.0, around(Scale::Log, ln(3.0)), [2.0, 6.0, 18.0]),
            (-0.5, around(Scale::Proportional, 1.0), [0.0, -0.5, -1.0]),
            (0.5, around(Scale::Linear, 0.5), [0.0, 0.5, 1.0]),
            (2.0, Span::between(Scale::Log, 2.0, [1.0, 16.0]), [1.0, 4.0, 16.0]),
            (0.6, Span::between(Scale::LogOdds, 0.6, [0.5, 1.0]), [0.5, 0.75, 1.0]),
        ] {
            let found =
                [0.0, 0.5, 1.0].map(|at| number(stated, span, None).at(Position::Drawn(at)));
            assert!(found.iter().zip(expected).all(|(a, b)| (a - b).abs() < 1e-9), "{found:?}");
        }
    }

    #[test]
    fn every_count_of_a_range_is_drawn_equally_often() {
        let seats = number(3.0, Span::between(Scale::Linear, 3.0, [1.0, 4.0]), Some(1.0));
        let mut n_drawn = [0; 4];
        for slice in 0..64 {
            n_drawn[seats.at(Position::Drawn((f64::from(slice) + 0.5) / 64.0)) as usize - 1] += 1;
        }
        assert_eq!(n_drawn, [16; 4]);
    }
}
