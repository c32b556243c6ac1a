//! Labels lines at their ends, so that readers need not match colours. Labels that would overlap
//! move apart and get leader lines.

use super::canvas::{Anchor, Canvas, width_of};
use super::frame::Frame;
use super::style::{Font, LineStyle, SMALL, THICK, THIN, WORD};
use folkmoot_base::sort::StableSort;
use folkmoot_base::text;

/// The width between a frame and its labels, for the leader line and the line sample.
const LEADER_WIDTH: f64 = 38.0;
/// The distance from a frame to the middle of a label's line sample.
pub(crate) const SAMPLE_MIDDLE: f64 = 23.0;
/// The minimum vertical distance between two labels.
const MIN_LABEL_GAP: f64 = 14.0;

/// A label at the end of a line.
pub(crate) struct Label {
    /// The y coordinate of the line's end on the canvas.
    pub y: f64,
    /// The text of the label.
    pub text: String,
    /// The style of the line.
    pub look: LineStyle,
}

/// Returns the width that labels need to the right of a frame, in points, capped at `most`.
pub(crate) fn width<'t>(texts: impl Iterator<Item = &'t str>, most: f64) -> f64 {
    (LEADER_WIDTH + texts.map(|text| width_of(text, WORD)).fold(0.0, f64::max)).min(most)
}

/// Draws labels right of a frame, in a space of this width.
pub(crate) fn draw(canvas: &mut Canvas, frame: Frame, width: f64, mut labels: Vec<Label>) {
    labels.stable_sort_by(|a, b| a.y.total_cmp(&b.y));
    let ends: Vec<f64> = labels.iter().map(|label| label.y).collect();
    let places = spread_positions(&ends, MIN_LABEL_GAP, (frame.top, frame.bottom));
    let texts: Vec<&str> = labels.iter().map(|label| label.text.as_str()).collect();
    let texts = shortened(&texts, width - LEADER_WIDTH, WORD);

    for ((label, text), y) in labels.iter().zip(&texts).zip(places) {
        let x = |offset: f64| frame.right + offset;
        canvas.line(
            &[(x(2.0), label.y), (x(4.0), label.y), (x(12.0), y), (x(14.0), y)],
            THIN,
            label.look.ink,
        );
        canvas.dashed(&[(x(14.0), y), (x(32.0), y)], THICK, label.look);
        canvas.text(text, (x(LEADER_WIDTH), y - SMALL * 0.55), Anchor::Left, WORD);
    }
}

/// Returns positions as near as possible to `wanted`, in the same order and at least `least` apart.
/// They stay within `bounds` if there is room.
fn spread_positions(wanted: &[f64], least: f64, bounds: (f64, f64)) -> Vec<f64> {
    // Labels that touch form a block around the mean of their wanted positions. Blocks that touch
    // are merged.
    let mut blocks: Vec<(f64, usize)> = Vec::new();
    let long = |n: usize| n as f64 * least;
    let kept = |middle: f64, n: usize| {
        let low = bounds.0 + long(n - 1) / 2.0;
        let high = bounds.1 - long(n - 1) / 2.0;
        if low <= high { middle.clamp(low, high) } else { (low + high) / 2.0 }
    };

    for &place in wanted {
        let mut block = (place, 1);
        while let Some(&(middle, n)) = blocks.last() {
            if kept(block.0, block.1) - kept(middle, n) >= long(n + block.1) / 2.0 - 1e-9 {
                break;
            }
            blocks.pop();
            let all = n + block.1;
            block = ((middle * n as f64 + block.0 * block.1 as f64) / all as f64, all);
        }
        blocks.push(block);
    }

    let places = |(middle, n): (f64, usize)| {
        (0..n).map(move |idx| kept(middle, n) + long(idx) - long(n - 1) / 2.0)
    };
    blocks.into_iter().flat_map(places).collect()
}

/// The ways to elide a long name, in order of preference: the fraction of the kept characters that
/// follows the ellipsis.
const ELISION_TAIL_FRACTIONS: [f64; 4] = [0.33, 0.0, 0.5, 0.66];

/// Shortens names to `width` with an ellipsis, keeping different names distinct if possible.
pub(crate) fn shortened(names: &[&str], width: f64, look: Font) -> Vec<String> {
    let with = |tail: f64| -> Vec<String> {
        names.iter().map(|name| elide_middle(name, width, look, tail)).collect()
    };
    let differ = |cut: &Vec<String>| {
        (0..names.len()).all(|a| (0..a).all(|b| cut[a] != cut[b] || names[a] == names[b]))
    };
    ELISION_TAIL_FRACTIONS
        .into_iter()
        .map(with)
        .find(differ)
        .unwrap_or_else(|| with(ELISION_TAIL_FRACTIONS[0]))
}

fn elide_middle(name: &str, width: f64, look: Font, tail: f64) -> String {
    if width_of(name, look) <= width {
        return name.to_owned();
    }

    // Nothing of the middle of a very long name would be seen.
    let letters: Vec<char> = text::shortened(name, 400).chars().collect();
    let with = |kept: usize| {
        let tail = (tail * kept as f64) as usize;
        let head = &letters[..kept - tail];
        let end = &letters[letters.len() - tail..];
        format!(
            "{}\u{2026}{}",
            head.iter().collect::<String>().trim_end(),
            end.iter().collect::<String>().trim_start()
        )
    };
    let fits = |kept: &usize| width_of(&with(*kept), look) <= width;
    with((0..letters.len()).rev().find(fits).unwrap_or(0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn labels_move_apart_as_little_as_they_must_and_stay_inside() {
        for (wanted, places) in [
            (vec![10.0, 50.0], vec![10.0, 50.0]),
            (vec![50.0, 50.0], vec![45.0, 55.0]),
            (vec![0.0, 1.0, 2.0], vec![0.0, 10.0, 20.0]),
            (vec![98.0, 99.0], vec![90.0, 100.0]),
            (vec![20.0, 40.0, 41.0, 42.0], vec![20.0, 31.0, 41.0, 51.0]),
            (vec![], vec![]),
        ] {
            assert_eq!(spread_positions(&wanted, 10.0, (0.0, 100.0)), places, "{wanted:?}");
        }
        let many = spread_positions(&[50.0; 20], 10.0, (0.0, 100.0));
        assert!(many.array_windows().all(|[one, next]| next - one > 9.99), "{many:?}");
    }

    #[test]
    fn long_names_are_cut_so_that_they_still_differ() {
        assert_eq!(shortened(&["core"], 100.0, WORD), ["core"]);
        for names in [
            ["a very long name of a group, the first", "a very long name of a group, the other"],
            ["village number 10 on the river bank", "village number 11 on the river bank"],
        ] {
            let short = shortened(&names, 100.0, WORD);
            assert_ne!(short[0], short[1]);
            assert!(
                short.iter().all(|name| width_of(name, WORD) <= 100.0 && name.contains('\u{2026}')),
                "{short:?}"
            );
        }
    }
}
