//! A lever as a plot axis, with its values as the author wrote them where possible.

use super::{distinct, value_words};
use folkmoot_base::math::ln;
use folkmoot_engine::scenario::{NONE, Scale, quantity, split_path};

/// A lever of a sweep, prepared for use as the axis of a plot.
#[derive(Clone, Debug, PartialEq)]
pub struct Lever {
    /// The lever's display name.
    pub name: String,
    /// The lever's value at each setting, in the displayed unit; `None` if the values are words.
    pub numbers: Option<Vec<f64>>,
    /// The unit that follows each number, with a leading space; may be empty.
    pub suffix: String,
    /// Whether the values are so unevenly spaced that the axis needs a logarithmic scale.
    pub by_ratio: bool,
    /// The lever as an axis on which some settings may have no place, such as a control; `None`
    /// unless two values are numbers on one scale.
    pub ordered: Option<OrderedValues>,
}

/// The values of a lever that are numbers.
#[derive(Clone, Debug, PartialEq)]
pub struct OrderedValues {
    /// The value at each setting, in the displayed unit; `None` for a word.
    pub(crate) numbers: Vec<Option<f64>>,
    /// The unit that follows each number, with a leading space; may be empty.
    pub(crate) suffix: String,
    /// Whether the lever is a quorum, of which none stands at 0.
    pub(crate) is_quorum: bool,
}

/// An axis is logarithmic if its longest step exceeds this multiple of its shortest, because the
/// small values would otherwise overlap.
const MIN_LOG_SCALE_STEP_RATIO: f64 = 7.5;

impl Lever {
    /// Creates a lever from the text of its value at each setting.
    pub fn of(name: &str, cells: &[&str]) -> Lever {
        let written = numbers_with_common_suffix(cells).or_else(|| numbers_on_common_scale(cells));
        let (numbers, suffix) =
            written.map_or((None, String::new()), |(numbers, suffix)| (Some(numbers), suffix));
        let by_ratio = numbers.as_deref().is_some_and(needs_log_scale);
        Lever { name: name.to_owned(), numbers, suffix, by_ratio, ordered: None }
    }

    /// Creates the lever of the key at `path`, like [`Lever::of`].
    pub(super) fn at(path: &str, name: &str, cells: &[&str]) -> Lever {
        let words: Vec<String> = cells.iter().map(|cell| value_words(path, cell)).collect();
        Lever { ordered: OrderedValues::of(path, &words), ..Lever::of(name, cells) }
    }

    /// Returns the coordinate of a value on the axis: the value itself, or its decimal logarithm.
    pub fn place(&self, number: f64) -> f64 {
        if self.by_ratio { ln(number) / ln(10.0) } else { number }
    }
}

impl OrderedValues {
    fn of(path: &str, cells: &[String]) -> Option<OrderedValues> {
        let is_number = |cell: &&str| quantity(cell).is_some();
        let numeric: Vec<&str> = cells.iter().map(String::as_str).filter(is_number).collect();
        let (numbers, suffix) =
            numbers_with_common_suffix(&numeric).or_else(|| numbers_on_common_scale(&numeric))?;

        let is_quorum = is_quorum(path);
        let mut numbers = numbers.into_iter();
        let numbers: Vec<Option<f64>> = cells
            .iter()
            .map(|cell| match cell.as_str() {
                NONE if is_quorum => Some(0.0),
                cell if is_number(&cell) => numbers.next(),
                _ => None,
            })
            .collect();

        let values = OrderedValues { numbers, suffix, is_quorum };
        (values.distinct().len() > 1).then_some(values)
    }

    /// Returns the numbers in ascending order, each once.
    pub(crate) fn distinct(&self) -> Vec<f64> {
        distinct(&self.numbers.iter().flatten().copied().collect::<Vec<f64>>())
    }
}

/// Returns whether a path leads to a quorum, or into one.
pub fn is_quorum(path: &str) -> bool {
    split_path(path).any(|(_, key)| key == "quorum" || key == "meeting_quorum")
}

/// Returns the numbers as written, and their unit, if all cells are quantities with the same unit.
fn numbers_with_common_suffix(cells: &[&str]) -> Option<(Vec<f64>, String)> {
    let split = |cell: &&str| {
        quantity(cell)?;
        let end = cell
            .find(|letter: char| !letter.is_ascii_digit() && !"._-".contains(letter))
            .unwrap_or(cell.len());
        Some((cell[..end].replace('_', "").parse::<f64>().ok()?, cell[end..].trim().to_owned()))
    };
    let read: Vec<(f64, String)> = cells.iter().map(split).collect::<Option<_>>()?;
    let words = read.first()?.1.clone();
    let alike = read.iter().all(|(_, other)| *other == words);
    let suffix = if words.is_empty() { words } else { format!(" {words}") };
    alike.then(|| (read.into_iter().map(|(number, _)| number).collect(), suffix))
}

/// Converts the cells to one unit, and returns the numbers and that unit; `None` unless all cells
/// are quantities of the same scale.
fn numbers_on_common_scale(cells: &[&str]) -> Option<(Vec<f64>, String)> {
    let read: Vec<(Scale, f64)> = cells.iter().map(|cell| quantity(cell)).collect::<Option<_>>()?;
    let first = read.first()?.0;
    let (factor, suffix) = first.shown(cells.iter().copied());
    let alike = read.iter().all(|(scale, _)| *scale == first);
    alike
        .then(|| (read.into_iter().map(|(_, number)| factor * number).collect(), suffix.to_owned()))
}

fn needs_log_scale(numbers: &[f64]) -> bool {
    let sorted = distinct(numbers);
    let steps = sorted.array_windows().map(|[one, next]| next - one);
    let (shortest, longest) =
        steps.fold((f64::INFINITY, 0.0_f64), |(low, high), step| (low.min(step), high.max(step)));
    sorted.len() > 2 && sorted[0] > 0.0 && longest > MIN_LOG_SCALE_STEP_RATIO * shortest
}

#[cfg(test)]
mod tests {
    use super::Lever;

    #[test]
    fn numbers_stay_as_they_were_written_where_units_agree() {
        for (cells, numbers, suffix, by_ratio) in [
            (
                &["1 per month", "2 per month", "4 per month"] as &[&str],
                Some(vec![1.0, 2.0, 4.0]),
                " per month",
                false,
            ),
            (&["24 hours", "7 days", "14 days"], Some(vec![1.0, 7.0, 14.0]), " days", false),
            (&["0.1%", "0.5%", "2%", "100%"], Some(vec![0.1, 0.5, 2.0, 100.0]), " %", true),
            (&["3_000", "10_000", "100_000"], Some(vec![3000.0, 10_000.0, 100_000.0]), "", true),
            (&["0", "1", "10", "100"], Some(vec![0.0, 1.0, 10.0, 100.0]), "", false),
            (&["none", "2%"], None, "", false),
        ] {
            let lever = Lever::of("b", cells);
            assert_eq!(
                (lever.numbers, lever.suffix.as_str(), lever.by_ratio),
                (numbers, suffix, by_ratio),
                "{cells:?}"
            );
        }
        let lever = Lever::of("b", &["1%", "10%", "100%"]);
        assert!((lever.place(100.0) - 2.0).abs() < 1e-12);
    }
}
