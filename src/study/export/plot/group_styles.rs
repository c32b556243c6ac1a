//! Chooses which groups get their own line in a plot, and its style across panels.

use super::style::{LINE_STYLES, LineStyle};

/// A look for each group that has one, in the order of the groups; `weights` says how much each group matters in the picture.
///
/// Groups that matter nothing get none. If there are more others than looks, those that matter most get one.
pub fn assign_line_styles(weights: &[f64]) -> Vec<Option<LineStyle>> {
    let mut shown: Vec<usize> = (0..weights.len()).filter(|&idx| weights[idx] > 0.0).collect();
    if shown.len() > LINE_STYLES.len() {
        shown = top_indices(weights, LINE_STYLES.len() - 1);
    }
    let mut looks = vec![None; weights.len()];
    shown.into_iter().zip(LINE_STYLES).for_each(|(idx, look)| looks[idx] = Some(look));
    looks
}

/// Numbers of those with the highest scores, `most` at most, in their order.
pub fn top_indices(scores: &[f64], most: usize) -> Vec<usize> {
    let mut ranked: Vec<usize> = (0..scores.len()).collect();
    ranked.sort_by(|&a, &b| scores[b].total_cmp(&scores[a]));
    ranked.truncate(most);
    ranked.sort_unstable();
    ranked
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_groups_that_matter_most_get_a_look_in_the_order_of_the_scenario() {
        assert_eq!(assign_line_styles(&[0.2, 0.0, 0.8]), [Some(LINE_STYLES[0]), None, Some(LINE_STYLES[1])]);
        let twelve: Vec<f64> = (0..12).map(|idx| f64::from((idx * 5) % 12)).collect();
        let looks = assign_line_styles(&twelve);
        assert_eq!(looks.iter().flatten().count(), LINE_STYLES.len() - 1);
        let least_shown = (0..12).filter(|&idx| looks[idx].is_some()).map(|idx| twelve[idx]).fold(99.0, f64::min);
        assert!((0..12).all(|idx| looks[idx].is_some() || twelve[idx] < least_shown));
        assert_eq!(assign_line_styles(&[1.0; 8]).iter().flatten().count(), 8);
        assert_eq!(assign_line_styles(&[]), []);
    }
}
