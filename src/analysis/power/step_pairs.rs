//! Finds the same step in several rule sets. Positions do not tell, since an amendment can add or
//! drop an earlier step.

use folkmoot_base::rules::Stage;

/// The highest result of [`resemblance`].
const MAX_RESEMBLANCE: u8 = 15;

/// Scores how alike two stages are. Each feature outweighs all later ones together.
pub(crate) fn resemblance(one: &Stage, other: &Stage) -> u8 {
    let features = [
        one.mechanism.key() == other.mechanism.key(),
        one.guard == other.guard,
        one.mechanism == other.mechanism && one.own_quorum() == other.own_quorum(),
        one.name == other.name,
    ];
    features.into_iter().fold(0, |score, is_shared| 2 * score + u8::from(is_shared))
}

/// Returns each step with its version in every rule set. The most alike are paired first.
///
/// * `score`: the [`resemblance`] of two steps; `None` if they cannot be the same step.
pub(crate) fn pair_steps<'a, T>(
    by_set: &[&'a [T]],
    score: &dyn Fn(&T, &T) -> Option<u8>,
) -> Vec<Vec<Option<&'a T>>> {
    let mut paired: Vec<Vec<Option<&T>>> = Vec::new();
    for (set, steps) in by_set.iter().enumerate() {
        let mut left: Vec<&T> = steps.iter().collect();
        for least in (0..=MAX_RESEMBLANCE).rev() {
            for versions in paired.iter_mut().filter(|versions| versions[set].is_none()) {
                let fits = |new| versions.iter().flatten().any(|it| score(it, new) >= Some(least));
                if let Some(at) = left.iter().position(|step| fits(step)) {
                    versions[set] = Some(left.remove(at));
                }
            }
        }

        for step in left {
            let mut versions = vec![None; by_set.len()];
            versions[set] = Some(step);
            paired.push(versions);
        }
    }
    paired
}
