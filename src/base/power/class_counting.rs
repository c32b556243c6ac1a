//! Counts coalitions by their number of players from each class: for rules that depend only on
//! that, with few classes and any number of players.

use super::swings::{Swings, binomial_row};
use num_bigint::BigUint;

/// Returns the number of ways to choose how many players come from each class, given the classes'
/// sizes.
pub(super) fn count_compositions(members: &[usize]) -> f64 {
    members.iter().map(|&members| (members + 1) as f64).product()
}

/// Returns whether classes of these sizes give at most a million compositions of a coalition.
pub(super) fn is_cheap_to_count(members: &[usize]) -> bool {
    count_compositions(members) <= 1e6
}

/// Counts the swings of a rule that depends only on how many players of each class are in a
/// coalition.
///
/// * `members`: the size of each class; `player_class`: as in [`Swings`].
pub(super) fn swings(
    members: &[usize],
    player_class: Vec<Option<usize>>,
    wins: impl Fn(&[usize]) -> bool,
) -> Swings {
    let mut n_winning = BigUint::ZERO;
    for_each_composition(members, &mut |heads, ways| {
        if wins(heads) {
            n_winning += ways;
        }
    });
    let classes = (0..members.len()).map(|class| class_swings_by_size(class, members, &wins));
    Swings {
        player_class,
        n_players: members.iter().sum(),
        n_winning,
        class_swings: classes.collect(),
    }
}

/// Counts, by size, the losing coalitions that one more member of `class` would make winning.
fn class_swings_by_size(
    class: usize,
    members: &[usize],
    wins: &impl Fn(&[usize]) -> bool,
) -> Vec<BigUint> {
    let mut by_size = vec![BigUint::ZERO; members.iter().sum()];
    let mut others = members.to_vec();
    let Some(fewer) = others[class].checked_sub(1) else { return by_size };
    others[class] = fewer;
    let mut joined = vec![0; others.len()];
    for_each_composition(&others, &mut |heads, ways| {
        joined.copy_from_slice(heads);
        joined[class] += 1;
        if wins(&joined) && !wins(heads) {
            by_size[heads.iter().sum::<usize>()] += ways;
        }
    });
    by_size
}

/// Calls `visit` with every composition of a coalition, heads by class, and the number of
/// coalitions that have it.
fn for_each_composition(members: &[usize], visit: &mut impl FnMut(&[usize], &BigUint)) {
    let rows: Vec<Vec<BigUint>> = members.iter().map(|&members| binomial_row(members)).collect();
    visit_compositions(&rows, &mut Vec::new(), &BigUint::from(1_u8), visit);
}

fn visit_compositions(
    rows: &[Vec<BigUint>],
    heads: &mut Vec<usize>,
    ways: &BigUint,
    visit: &mut impl FnMut(&[usize], &BigUint),
) {
    let Some(row) = rows.get(heads.len()) else { return visit(heads, ways) };
    for (n, choices) in row.iter().enumerate() {
        heads.push(n);
        visit_compositions(rows, heads, &(ways * choices), visit);
        heads.pop();
    }
}
