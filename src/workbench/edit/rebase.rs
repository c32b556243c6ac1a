//! Applies an amendment to rules that were corrected after it was made.
//!
//! Two routes with other steps differ as a whole, so replaying that difference would undo the
//! corrections of their steps. Such routes are merged step by step, by name.

use super::transfer;
use super::tree::{Tree, differences};
use folkmoot_engine::scenario::Problems;

/// Returns the text `corrected` with the changes that lead from `original` to `amended`.
///
/// # Errors
/// When a text is not TOML, or the amendment changes something that `corrected` lacks.
pub(crate) fn rebase(original: &str, amended: &str, corrected: &str) -> Result<String, Problems> {
    if corrected == original {
        return Ok(amended.to_owned());
    }

    let original = Tree::parse("", original)?;
    let amended = Tree::parse("", amended)?;
    let present = Tree::parse("", corrected)?;

    let mut from = original.clone();
    let mut to = amended.clone();
    for difference in differences(&original, &amended) {
        let path = difference.path();
        if let [Some(old), Some(new), Some(now)] =
            [difference.old, difference.new, present.at(&path)].map(named_steps)
            && path.starts_with("decisions.")
        {
            to.put(&path, Some(Tree::List(merge_steps(old, new, now))));
            from.put(&path, Some(Tree::List(now.to_vec())));
        }
    }
    transfer(corrected, &from, &to)
}

fn named_steps(route: Option<&Tree>) -> Option<&[Tree]> {
    route?.elements().filter(|steps| steps.iter().all(|step| step.name().is_some()))
}

fn namesake<'t>(steps: &'t [Tree], step: &Tree) -> Option<&'t Tree> {
    steps.iter().find(|it| it.name() == step.name())
}

/// Returns the steps of the amendment, with those that a correction has changed, removed or added.
/// They are in the corrected order, unless the amendment has its own.
fn merge_steps(original: &[Tree], amended: &[Tree], corrected: &[Tree]) -> Vec<Tree> {
    let common = |steps: &[Tree]| -> Vec<String> {
        let has_all =
            |step: &&Tree| [original, amended].iter().all(|it| namesake(it, step).is_some());
        steps.iter().filter(has_all).filter_map(Tree::name).map(str::to_owned).collect()
    };
    let keeps_order = common(original) == common(amended);
    let [leading, other] = if keeps_order { [corrected, amended] } else { [amended, corrected] };
    let merged = |step: &Tree| {
        merge(namesake(original, step), namesake(amended, step), namesake(corrected, step))
    };
    let mut steps: Vec<Tree> = leading.iter().filter_map(merged).collect();

    // A step that only the other route has comes after all that precede it there.
    let mut place = 0;
    for step in other {
        if let Some(at) = steps.iter().position(|it| it.name() == step.name()) {
            place = place.max(at + 1);
        } else if let Some(step) = merged(step) {
            steps.insert(place, step);
            place += 1;
        }
    }
    steps
}

/// Merges two changes of one value, key by key. Where both change the same, the amendment wins.
fn merge(
    original: Option<&Tree>,
    amended: Option<&Tree>,
    corrected: Option<&Tree>,
) -> Option<Tree> {
    if amended == original {
        return corrected.cloned();
    }
    let (Some(old @ Tree::Table(_)), Some(new @ Tree::Table(_)), Some(now @ Tree::Table(_))) =
        (original, amended, corrected)
    else {
        return amended.cloned();
    };

    let added = now.entries().iter().filter(|(key, _)| new.child(key).is_none());
    let mut entries = Vec::new();
    for (key, _) in new.entries().iter().chain(added) {
        if let Some(value) = merge(old.child(key), new.child(key), now.child(key)) {
            entries.push((key.clone(), value));
        }
    }
    Some(Tree::Table(entries))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Writes a route from words such as `a7`: a step's name, and the days of its vote.
    fn route(words: &str) -> String {
        let step = |word: &str| {
            let (name, days) = word.split_at(1);
            format!("{{ name = '{name}', vote.period = '{days} days' }}")
        };
        let steps: Vec<String> = words.split(' ').map(step).collect();
        format!("decisions.grant.route = [{}]\n", steps.join(", "))
    }

    #[test]
    fn an_amendment_follows_the_corrections_of_steps_that_it_leaves_alone() {
        for (original, amended, corrected, expected) in [
            ("a21", "a21 b3", "a10", "a10 b3"),
            ("a21 b3", "a21", "a10 b3", "a10"),
            ("a21 b3", "b3 a21", "a10 b3", "b3 a10"),
            ("a21", "a14 b3", "a10", "a14 b3"),
            ("a21", "a21 b3", "c1 a21", "c1 a21 b3"),
            ("a21 c1", "a21 c1 b3", "c1 a21", "c1 a21 b3"),
            ("a21 c1", "a21 c1 b3", "a21", "a21 b3"),
            ("a21 c1", "b3 c1", "a21 c2", "b3 c2"),
        ] {
            let found = rebase(&route(original), &route(amended), &route(corrected));
            let found = found.and_then(|text| Tree::parse("", &text));
            assert_eq!(found, Tree::parse("", &route(expected)), "{amended} on {corrected}");
        }
    }
}
