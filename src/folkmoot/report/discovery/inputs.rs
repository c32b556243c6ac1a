//! Converts tables to the inputs of `discover`, and box limits to text.

use folkmoot_base::discovery::{Cases, Input, InputValues, Limit};
use folkmoot_base::format;
use folkmoot_runs::tables::{Axis, Levels, Tables, scale};

/// An axis with at most this many distinct values is treated as discrete.
const MAX_DISCRETE_LEVELS: usize = 12;
/// An axis of whole numbers that span at most this range is treated as discrete.
const MAX_INTEGER_RANGE: f64 = 60.0;

/// The cases to search, and the axes that their inputs come from.
pub(crate) struct SearchSpace {
    /// The inputs of each design point, with its numbers of runs and cases.
    pub cases: Cases,
    /// The index of the axis of each input.
    pub axes: Vec<usize>,
    /// The number of runs without a value of a metric.
    pub absent: usize,
}

/// Counts the cases of each point; points without a value are left out. `is_case` has one per
/// row.
pub(crate) fn search_space(
    tables: &Tables,
    axes: &[usize],
    is_case: &[Option<bool>],
) -> SearchSpace {
    let n = tables.points.len();
    let mut runs = vec![0; n];
    let mut hits = vec![0; n];
    for (point, is_case) in tables.points_of_rows().zip(is_case) {
        if let Some(is_case) = is_case {
            runs[point] += 1;
            hits[point] += u64::from(*is_case);
        }
    }

    let points: Vec<usize> = (0..n).filter(|&point| runs[point] > 0).collect();
    let input = |&axis: &usize| {
        let axis = &tables.axes[axis];
        let values = match &axis.levels {
            Levels::Numbers(_, numbers) => {
                InputValues::Numbers(points.iter().map(|&point| numbers[point]).collect())
            }
            Levels::Words(words, of) => InputValues::Classes {
                n: words.len(),
                of: points.iter().map(|&point| of[point]).collect(),
            },
        };
        Input {
            name: axis.path.clone(),
            values,
            shown: if is_discrete(axis) { 0.0 } else { scale(axis).0 },
        }
    };

    let cases = Cases {
        inputs: axes.iter().map(input).collect(),
        runs: points.iter().map(|&point| runs[point]).collect(),
        hits: points.iter().map(|&point| hits[point]).collect(),
        crossing: tables
            .crossing(&points, points.iter().map(|&point| runs[point]).min().unwrap_or(0) as usize),
    };
    SearchSpace {
        cases,
        axes: axes.to_vec(),
        absent: is_case.iter().filter(|it| it.is_none()).count(),
    }
}

/// Returns whether an axis is discrete: it has words, few values, or whole numbers in a short
/// range. Limits on a discrete axis are described by values that were actually run.
fn is_discrete(axis: &Axis) -> bool {
    let (factor, _) = scale(axis);
    let whole = |number: &f64| (factor * number - (factor * number).round()).abs() < 1e-9;
    let Levels::Numbers(_, numbers) = &axis.levels else { return true };
    let low = numbers.iter().copied().fold(f64::INFINITY, f64::min);
    let high = numbers.iter().copied().fold(f64::NEG_INFINITY, f64::max);
    axis.cells.len() <= MAX_DISCRETE_LEVELS
        || factor * (high - low) <= MAX_INTEGER_RANGE && numbers.iter().all(whole)
}

/// Formats a value of an axis as it would be typed.
fn format_axis_value(axis: &Axis, number: f64) -> String {
    let (factor, suffix) = scale(axis);
    format::plain(factor * number, 9) + suffix
}

/// Returns the lower and upper end of a limit.
pub(crate) fn limit_ends(limit: &Limit) -> [Option<f64>; 2] {
    if let Limit::Between { low, high } = *limit { [low, high] } else { [None, None] }
}

/// Returns the values of a discrete axis that a limit admits.
pub(crate) fn admitted_values<'a>(axis: &'a Axis, limit: &Limit) -> Vec<&'a str> {
    let holds = |cell: &&String| match limit {
        Limit::Free => true,
        Limit::Between { low, high } => {
            folkmoot_engine::scenario::quantity(cell).is_some_and(|(_, number)| {
                low.is_none_or(|low| number >= low) && high.is_none_or(|high| number <= high)
            })
        }
        Limit::Among(wanted) => {
            axis.cells.iter().position(|known| known == *cell).is_some_and(|at| wanted[at])
        }
    };
    axis.cells.iter().filter(holds).map(String::as_str).collect()
}

/// Selects which name of an axis is used.
pub(crate) type Name = fn(&Axis) -> &str;

/// Returns the name by which options refer to an axis.
pub(crate) fn short_name(axis: &Axis) -> &str {
    &axis.short
}

/// Describes a limit on an axis, such as `window at most 72 hours`.
pub(crate) fn describe_limit(axis: &Axis, limit: &Limit, name: Name) -> String {
    let name = name(axis);
    let (low, high) = match limit {
        Limit::Free => return format!("any {name}"),
        Limit::Among(_) => {
            return format!("{name} {}", list_alternatives(&admitted_values(axis, limit)));
        }
        Limit::Between { low, high } => (*low, *high),
    };

    if is_discrete(axis) {
        let cells = admitted_values(axis, limit);
        let first = cells.first().copied().unwrap_or("none");
        let last = cells.last().copied().unwrap_or("none");
        return match (low, high) {
            _ if cells.len() == 1 => format!("{name} = {first}"),
            (Some(_), None) => format!("{name} at least {first}"),
            (None, Some(_)) => format!("{name} at most {last}"),
            _ => format!("{name} from {first} to {last}"),
        };
    }

    match [low, high].map(|end| end.map(|end| format_axis_value(axis, end))) {
        [Some(low), None] => format!("{name} above {low}"),
        [None, Some(high)] => format!("{name} below {high}"),
        [Some(low), Some(high)] => format!("{name} between {low} and {high}"),
        [None, None] => format!("any {name}"),
    }
}

fn list_alternatives(words: &[&str]) -> String {
    match words {
        [only] => format!("= {only}"),
        [first @ .., last] => format!("{} or {last}", first.join(", ")),
        [] => "none".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_runs::plan::Role;

    fn axis(cells: &[&str]) -> Axis {
        Axis::of("route.window", ["window", "time"].map(str::to_owned), Role::Lever, cells)
    }

    #[test]
    fn limits_of_few_levels_go_by_the_levels() {
        let window = axis(&["24 hours", "72 hours", "7 days"]);
        let between =
            |low, high| describe_limit(&window, &Limit::Between { low, high }, short_name);
        assert_eq!(between(None, Some(5.0)), "window at most 72 hours");
        assert_eq!(between(Some(2.0), None), "window at least 72 hours");
        assert_eq!(between(Some(2.0), Some(5.0)), "window = 72 hours");
        let rule = axis(&["none", "{ for = \"1%\" }", "all"]);
        assert_eq!(
            describe_limit(&rule, &Limit::Among(vec![true, false, true]), short_name),
            "window none or all"
        );
        assert_eq!(
            describe_limit(&rule, &Limit::Among(vec![false, true, false]), short_name),
            "window = { for = \"1%\" }"
        );
    }
}
