//! Chooses which groups get their own line in a plot, and its style.

use super::style::{LINE_STYLES, LineStyle};
use folkmoot_base::sort::StableSort;

/// The most groups that get their own line style; more lines could not be followed.
const MAX_STYLED: usize = 3;

/// Returns a style for each of the groups with the greatest positive weights, the first style for
/// the greatest.
pub(crate) fn assign_line_styles(weights: &[f64]) -> Vec<Option<LineStyle>> {
    let mut shown = top_indices(weights, MAX_STYLED);
    shown.stable_sort_by(|&a, &b| weights[b].total_cmp(&weights[a]));
    let mut looks = vec![None; weights.len()];
    shown
        .into_iter()
        .filter(|&idx| weights[idx] > 0.0)
        .zip(LINE_STYLES)
        .for_each(|(idx, look)| looks[idx] = Some(look));
    looks
}

/// Returns the indices of up to `most` highest scores, in ascending order of index.
pub(crate) fn top_indices(scores: &[f64], most: usize) -> Vec<usize> {
    let mut ranked: Vec<usize> = (0..scores.len()).collect();
    ranked.stable_sort_by(|&a, &b| scores[b].total_cmp(&scores[a]));
    ranked.truncate(most);
    ranked.sort_unstable();
    ranked
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_groups_that_matter_most_get_a_style_in_that_order() {
        let [first, second, third] = [0, 1, 2].map(|at| Some(LINE_STYLES[at]));
        assert_eq!(assign_line_styles(&[0.2, 0.0, 0.8]), [second, None, first]);
        assert_eq!(assign_line_styles(&[0.1, 0.3, 0.2, 0.4]), [None, second, third, first]);
        assert_eq!(assign_line_styles(&[]), []);
    }
}
