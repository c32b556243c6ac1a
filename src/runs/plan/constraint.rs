//! A constraint: a comparison between two axes, or an axis and a number, that every point has to
//! meet.

use super::named;
use folkmoot_engine::scenario::{NONE, number};

/// An inequality between axes or numbers that every design point must satisfy.
#[derive(Clone, Debug)]
pub(crate) struct Constraint {
    left: Operand,
    comparison: fn(&f64, &f64) -> bool,
    right: Operand,
}

#[derive(Clone, Debug)]
enum Operand {
    /// The value of the axis with this index.
    Axis(usize),
    /// A quantity as [`number`] reads it.
    Number(f64),
}

impl Constraint {
    /// Reads `people.core.count <= 5`, where a word is the path of one of the axes or its end.
    ///
    /// # Errors
    /// What cannot be understood, in words.
    pub(crate) fn parse(text: &str, paths: &[&str]) -> Result<Constraint, String> {
        let signs: [(&str, fn(&f64, &f64) -> bool); 4] =
            [("<=", f64::le), (">=", f64::ge), ("<", f64::lt), (">", f64::gt)];
        let found = signs
            .into_iter()
            .find_map(|(sign, comparison)| text.split_once(sign).map(|sides| (sides, comparison)));
        let ((left, right), comparison) =
            found.ok_or("expected a comparison such as `a.b <= c.d`, found none")?;
        Ok(Constraint {
            left: parse_operand(left.trim(), paths)?,
            comparison,
            right: parse_operand(right.trim(), paths)?,
        })
    }

    /// Returns whether the axis values of a point satisfy the constraint. It always holds if either
    /// side's part was removed, and fails for any other value that is not a number.
    pub(crate) fn holds(&self, values: &[String]) -> bool {
        let is_gone = |side: &Operand| matches!(side, Operand::Axis(idx) if values[*idx] == NONE);
        if is_gone(&self.left) || is_gone(&self.right) {
            return true;
        }
        let value = |side: &Operand| match side {
            Operand::Axis(idx) => number(&values[*idx]),
            Operand::Number(number) => Some(*number),
        };
        value(&self.left)
            .zip(value(&self.right))
            .is_some_and(|(left, right)| (self.comparison)(&left, &right))
    }
}

fn parse_operand(word: &str, paths: &[&str]) -> Result<Operand, String> {
    if let Some(axis) = named(word, paths)? {
        return Ok(Operand::Axis(axis));
    }
    number(word.trim_matches('"'))
        .map(Operand::Number)
        .ok_or_else(|| format!("`{word}` is neither an axis nor a number"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn points_meet_constraints_as_numbers_shares_and_lengths() {
        let paths = ["route.review.window", "route.vote.period", "quorum"];
        let values = ["24 hours", "2 days", "25%"].map(str::to_owned);
        for (text, holds) in [
            ("window < period", true),
            ("route.vote.period <= route.review.window", false),
            ("quorum >= 0.25", true),
            ("quorum > 25%", false),
            ("window < 1 day", false),
        ] {
            let constraint =
                Constraint::parse(text, &paths).unwrap_or_else(|problem| panic!("{problem}"));
            assert_eq!(constraint.holds(&values), holds, "{text}");
        }
    }

    #[test]
    fn what_is_no_comparison_is_refused() {
        for (text, message) in [
            ("window", "expected a comparison such as `a.b <= c.d`, found none"),
            ("windov < 3", "`windov` is neither an axis nor a number"),
            ("x < 3", "`x` matches the end of several paths"),
        ] {
            assert_eq!(
                Constraint::parse(text, &["window", "a.x", "b.x"]).err().as_deref(),
                Some(message)
            );
        }
    }
}
