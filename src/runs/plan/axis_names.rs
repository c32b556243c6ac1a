//! The display name of an axis: the author's, else a built-in one, else its path in words.

use std::collections::BTreeMap;

/// The name of the axis on the number of insiders.
pub const THIEVES: &str = "dishonest members";

/// The name of the axis on the size of their requests.
pub const SUM_OF_THEFT: &str = "most that a thief requests";

/// The built-in display names of axes, by the end of their path. `*` matches any segment, and `{}`
/// is replaced by the display name of the first such segment.
#[rustfmt::skip]
const BUILT_IN_NAMES: &[(&str, &str)] = &[
    ("route.*.when.cost_above", "cost that needs the {}"),
    ("route.*.when.cost_at_most", "highest cost decided by the {}"),
    ("optimistic.window", "time to object"),
    ("optimistic.objections.seats", "objections needed"),
    ("optimistic.objections.weight", "share that must object"),
    ("optimistic.objections.weight_above", "share that must object"),
    ("optimistic.objections.votes", "votes that must object"),
    ("optimistic.objections", "objections needed"),
    ("timelock.delay", "delay of payments"),
    ("judging", "time to judge"),
    ("judged_by", "who judges objections"),
    ("route.*.consent.blocked_by", "objections that count in the {}"),
    ("vote.cap", "cap on one vote"),
    ("bodies.*.meets.every", "time between meetings of the {}"),
    ("bodies.*.meets.attendance", "attendance of the {}"),
    ("bodies.*.meets.quorum", "quorum of the {}"),
    ("bodies.*.meets.quorum.share", "quorum of the {}"),
    ("bodies.*.meets.quorum.members", "members for a quorum of the {}"),
    ("bodies.*.meets.quorum.at_least", "smallest quorum of the {}"),
    ("bodies.*.meets.quorum.at_most", "largest quorum of the {}"),
    ("meeting_quorum.members", "members for a quorum"),
    ("vote.quorum.for", "quorum of votes in favour"),
    ("vote.quorum.for_weight", "quorum of votes in favour"),
    ("vote.quorum.participation_weight", "quorum of the vote"),
    ("vote.quorum.for_and_abstain", "quorum of the vote"),
    ("vote.quorum.for_and_against", "quorum of the vote"),
    ("vote.quorum.participation", "quorum of the vote"),
    ("vote.period", "time to vote"),
    ("bodies.*.meets.slots", "requests per meeting of the {}"),
    ("people.*.count", "head count of the {}"),
    ("people.*.attention", "requests read by the {}"),
    ("people.*.diligence", "diligence of the {}"),
    ("bodies.*.elected.diligence", "diligence of the {}"),
    ("people.*.turnout", "turnout of the {}"),
    ("people.*.context", "knowledge of the {}"),
    ("people.*.pledge", "money of the {}"),
    ("people.*.exit_threshold", "least mood of the {}"),
    ("people.*.theta", "harm accepted by the {}"),
    ("cells.*.work.arrivals", "requests of the {}"),
    ("cells.*.members", "members of the {}"),
    ("adversary.insiders.seats", THIEVES),
    ("self_deal.share_of_pool", "share taken at a time"),
    ("self_deal.sum", SUM_OF_THEFT),
    ("self_deal.every", "time between thefts"),
    ("buy_weight.tokens", "tokens bought"),
    ("flood.arrivals", "requests of a flood"),
    ("exit.takes", "refund"),
    ("exit.notice.length", "notice before leaving"),
    ("exit.tranches_stay_due", "duty to pay during the notice"),
    ("exit.fork.above", "share that starts a fork"),
    ("exit.fork.window", "time to join a fork"),
    ("bodies.*.elected.term", "term of the {}"),
    ("bodies.*.elected.recall.every", "time between polls on recalling the {}"),
    ("bodies.*.elected.recall.share", "share that recalls the {}"),
];

/// Returns a distinct display name for each axis, in the order of `paths`. `names` holds the
/// author's names for ends of paths, and for the parts of the scenario.
pub fn called(paths: &[&str], names: &BTreeMap<String, String>) -> Vec<String> {
    axis_names(paths, &BTreeMap::new(), names)
}

/// Names axes as [`called`] does. The names of a scenario's `parts` apply only where a path has a
/// group, a body, a kind or a step, while those of an experiment apply to any of the `ends`.
pub fn axis_names(
    paths: &[&str],
    parts: &BTreeMap<String, String>,
    ends: &BTreeMap<String, String>,
) -> Vec<String> {
    let mut names = parts.clone();
    names.extend(ends.clone());

    let name = |path: &&str| {
        let of_end = ends.iter().find(|(end, _)| ends_in(path, end)).map(|(_, name)| name);
        let stated = of_end.or_else(|| parts.get(last_part(path)?)).cloned();
        let built_in = || {
            BUILT_IN_NAMES.iter().find_map(|(end, words)| built_in_name(path, end, words, &names))
        };
        stated.or_else(built_in).unwrap_or_else(|| name_from_path(path, paths))
    };
    let all: Vec<String> = paths.iter().map(name).collect();

    let unique = |(path, name): (&&str, &String)| {
        let namesakes: Vec<&str> = paths
            .iter()
            .zip(&all)
            .filter(|(_, other)| *other == name)
            .map(|(path, _)| *path)
            .collect();
        if namesakes.len() == 1 {
            return name.clone();
        }
        let apart = distinguishing_word(path, &namesakes)
            .map(|word| names.get(word).cloned().unwrap_or_else(|| word.replace('_', " ")));
        apart.map_or_else(|| name_from_path(path, paths), |word| format!("{name}, {word}"))
    };
    paths.iter().zip(&all).map(unique).collect()
}

/// Returns the first segment of `path` that none of the other `namesakes` has in that position.
fn distinguishing_word<'a>(path: &'a str, namesakes: &[&str]) -> Option<&'a str> {
    let others = || namesakes.iter().filter(|other| **other != path);
    let is_unique =
        |(at, word): &(usize, &str)| others().all(|other| other.split('.').nth(*at) != Some(*word));
    path.split('.').enumerate().find(is_unique).map(|(_, word)| word)
}

/// Returns the last key of a path if it is the name of a part of the scenario.
fn last_part(path: &str) -> Option<&str> {
    let holders = ["people", "bodies", "cells", "proposals", "decisions", "route", "changes"];
    let mut keys = path.rsplit('.');
    let last = keys.next()?;
    holders.contains(&keys.next()?).then_some(last)
}

fn built_in_name(
    path: &str,
    end: &str,
    words: &str,
    names: &BTreeMap<String, String>,
) -> Option<String> {
    let path: Vec<&str> = path.split('.').collect();
    let end: Vec<&str> = end.split('.').collect();
    let tail = &path[path.len().checked_sub(end.len())?..];
    let fits = tail.iter().zip(&end).all(|(word, wanted)| *wanted == "*" || word == wanted);
    let owner = end.iter().position(|wanted| *wanted == "*").map_or("", |at| tail[at]);
    let owner = names.get(owner).cloned().unwrap_or_else(|| owner.replace('_', " "));
    fits.then(|| words.replace("{}", &owner))
}

/// Returns the shortest end of `path` that no other path has, with spaces for dots and underscores.
/// A preposition alone names nothing, and keeps the key before it.
fn name_from_path(path: &str, paths: &[&str]) -> String {
    const PREPOSITIONS: [&str; 9] =
        ["above", "after", "at", "by", "every", "for", "from", "per", "within"];

    let end = short(path, paths);
    let end = if PREPOSITIONS.contains(&end.as_str()) { two_words(path, end) } else { end };
    end.replace(['.', '_'], " ")
}

/// Returns `short`, an end of `path`, with the preceding segment added if it has only one: `count`
/// says less than `core.count`.
pub fn two_words(path: &str, short: String) -> String {
    if short.contains('.') {
        return short;
    }
    let before = path[..path.len() - short.len()]
        .trim_end_matches('.')
        .rsplit('.')
        .next()
        .filter(|word| !word.is_empty());
    before.map_or(short.clone(), |word| format!("{word}.{short}"))
}

/// Returns whether `path` ends in the whole segments of `end`, or equals it.
pub fn ends_in(path: &str, end: &str) -> bool {
    path.strip_suffix(end).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
}

/// Returns the shortest end of `path`, in whole segments, that no other of `paths` has.
pub fn short(path: &str, paths: &[&str]) -> String {
    let words: Vec<&str> = path.split('.').collect();
    let ends = (1..=words.len()).map(|n| words[words.len() - n..].join("."));
    let mut own = ends.filter(|end| paths.iter().filter(|path| ends_in(path, end)).count() <= 1);
    own.next().unwrap_or_else(|| path.to_owned())
}

/// Returns the index of the axis that `word` names, by its path or by an end of it; `None` if no
/// axis matches.
///
/// # Errors
/// A message if several paths end in `word`.
pub fn named(word: &str, paths: &[&str]) -> Result<Option<usize>, String> {
    let mut matching = (0..paths.len()).filter(|&idx| ends_in(paths[idx], word));
    match (matching.next(), matching.next()) {
        (Some(_), Some(_)) => Err(format!("`{word}` matches the end of several paths")),
        (found, _) => Ok(found),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_author_names_first_then_this_page_then_the_path() {
        let names = [
            ("core", "core team"),
            ("vote.quorum", "votes that must be cast"),
            ("horizon", "years ahead"),
        ];
        let names = names.map(|(end, name)| (end.to_owned(), name.to_owned())).into();
        let paths = [
            "bodies.core.meets.every",
            "decisions.a.route.b.vote.quorum",
            "leverage.horizon",
            "space.purpose_drift",
        ];
        let expected = [
            "time between meetings of the core team",
            "votes that must be cast",
            "years ahead",
            "purpose drift",
        ];
        assert_eq!(called(&paths, &names), expected);
    }

    #[test]
    fn the_name_of_a_group_does_not_rename_a_key_that_is_spelt_alike() {
        let parts = BTreeMap::from([("members".to_owned(), "delegates".to_owned())]);
        let paths = ["bodies.members.meets.quorum.members", "people.members"];
        let expected = ["members for a quorum of the delegates", "delegates"];
        assert_eq!(axis_names(&paths, &parts, &BTreeMap::new()), expected);
    }

    #[test]
    fn two_axes_never_have_one_name() {
        let paths = [
            "decisions.small.route.review.optimistic.window",
            "decisions.large.route.review.optimistic.window",
        ];
        let names =
            called(&paths, &BTreeMap::from([("large".to_owned(), "large grants".to_owned())]));
        assert_eq!(names, ["time to object, small", "time to object, large grants"]);
    }

    #[test]
    fn a_short_name_is_one_that_no_other_path_has() {
        let paths = ["people.core.count", "people.partners.count", "seats"];
        assert_eq!(
            paths.map(|path| short(path, &paths)),
            ["core.count", "partners.count", "seats"]
        );
    }
}
