//! How the draft differs from the baseline: in words, and as the command that compares them.

use super::values::{display, term_at};
use crate::edit::{Difference, Tree, differences, join};
use crate::roles::describe_event;
use crate::session::{Pair, Session};
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::{NONE, Scenario, split_path};
use folkmoot_runs::command_line::{Edit, Line};
use serde::Serialize;

/// The top-level scenario keys that do not affect a simulation.
const DESCRIPTIVE_KEYS: [&str; 8] =
    ["title", "summary", "question", "currency", "names", "without", "ranges", "facts"];

#[derive(Serialize)]
pub struct Change {
    pub label: String,
    /// The displayed values of the baseline and the draft; `None` unless both are scalars or named
    /// options.
    pub values: Option<[String; 2]>,
    /// The whole change in a few words.
    pub text: String,
}

/// Describes each difference between the keys written in the baseline and the draft, apart from
/// those in `DESCRIPTIVE_KEYS` and those that resolve to the same value.
pub fn changes(pair: &Pair) -> Vec<Change> {
    let [baseline, draft] = &pair.sides;
    let matters = |found: &Difference| {
        !DESCRIPTIVE_KEYS.contains(&found.steps[0].0.as_str())
            && baseline.resolved.at(&found.path()) != draft.resolved.at(&found.path())
    };
    let found = differences(&baseline.authored, &draft.authored)
        .into_iter()
        .flat_map(with_changes_of_stages);
    found.filter(matters).map(|found| describe(&found, pair)).collect()
}

/// Returns the difference `route`. If it is one between lists of named elements, such as stages,
/// the differences inside the elements that both lists have follow it.
fn with_changes_of_stages(route: Difference) -> Vec<Difference> {
    let stages = route.old.and_then(Tree::elements).unwrap_or_default().iter();
    let kept = stages.filter_map(|old| Some((old.name()?, old, route.new?.child(old.name()?)?)));
    let inside = kept.flat_map(|(name, old, new)| {
        let way = [&route.steps[..], &[(name.to_owned(), None)]].concat();
        differences(old, new)
            .into_iter()
            .map(move |found| Difference { steps: [way.clone(), found.steps].concat(), ..found })
    });
    let mut all: Vec<_> = inside.collect();
    all.insert(0, route);
    all
}

fn describe(difference: &Difference, pair: &Pair) -> Change {
    let path = difference.path();
    let scenario = &pair.sides[1].scenario;
    let term = term_at(&path);
    let trees = pair.sides.each_ref().map(|side| side.resolved.at(&path));

    let is_option = |tree: &Tree| {
        tree.entries().len() == 1 && term.is_some_and(|term| !term.options.is_empty())
    };
    let [old, new] = trees.map(|tree| {
        term.zip(tree.filter(|it| !it.plain().is_empty() || is_option(it)))
            .map(|(term, it)| display(term, it, scenario))
    });
    let values = old.clone().zip(new.clone()).map(<[String; 2]>::from);

    let what = match (trees, &values) {
        (_, Some([old, new])) => format!("{new} instead of {old}"),
        ([Some(Tree::List(old)), Some(Tree::List(new))], _) if path.ends_with(".route") => {
            describe_route(old, new, scenario)
        }
        ([None, _], _) => new.unwrap_or_else(|| "added".to_owned()),
        ([_, None], _) => "removed".to_owned(),
        _ => "changed".to_owned(),
    };

    let added = scenario.changes.iter().filter(|change| {
        let own = join("changes", &change.name);
        [own.as_str(), "changes"].contains(&path.as_str())
            && pair.sides[0].resolved.at(&own).is_none()
    });
    let events: Option<Vec<_>> = added.map(|change| describe_event(scenario, change)).collect();
    let events =
        events.filter(|events| !events.is_empty()).map(|events| capital(&events.join("; ")));

    Change {
        label: term.map_or_else(String::new, |term| term.label.clone()),
        values,
        text: events.unwrap_or_else(|| format!("{}: {what}", full_label(&path, scenario))),
    }
}

fn describe_route(old: &[Tree], new: &[Tree], scenario: &Scenario) -> String {
    let only_in = |one: &[Tree], other: &[Tree], word: &str| {
        let names = one
            .iter()
            .filter_map(Tree::name)
            .filter(|name| other.iter().all(|stage| stage.name() != Some(name)));
        names
            .map(|name| format!("{word} the step \u{2018}{}\u{2019}", scenario.called(name)))
            .collect::<Vec<_>>()
    };
    let parts = [only_in(old, new, "without"), only_in(new, old, "with")].concat();
    if parts.is_empty() { "steps in another order".to_owned() } else { parts.join(", ") }
}

/// Returns the label of a key with the stage, group or table that it belongs to: `Time to object
/// (review)`. A top-level key, or a common key outside any named part, gets its label alone. A path
/// that the catalogue of keys lacks gets the display name of its last word.
fn full_label(path: &str, scenario: &Scenario) -> String {
    let words: Vec<_> = split_path(path).map(|(_, word)| word).collect();
    let Some(term) = term_at(path) else {
        return capital(&scenario.called(words[words.len() - 1]));
    };
    let is_name =
        |(word, pattern): &(&&str, &str)| *pattern == "*" && word.parse::<usize>().is_err();
    let owner =
        words.iter().zip(term.path.split('.')).filter(is_name).last().map(|(word, _)| *word);
    match owner.or((words.len() > 1 && !term.common).then_some(words[0])) {
        Some(owner) => format!("{} ({})", term.label, scenario.called(owner)),
        None => term.label.clone(),
    }
}

/// Returns the `compare` command that gives the numbers of the page, without its replicates, or a
/// `run` command if the draft needs no edit but of the seed. Returns `None` if the edits from
/// `as_edits` do not reproduce the rules from the saved file.
pub(crate) fn compare_command(session: &Session, pair: &Pair) -> Option<String> {
    let saved = &session.file.text;
    let [baseline, draft] = &pair.sides;
    let (seed, own): (Vec<Edit>, _) = as_edits(&baseline.authored, &draft.authored)
        .into_iter()
        .partition(|(path, _)| path == "seed");
    let shared = [as_edits(&Tree::parse("", saved).ok()?, &baseline.authored), seed].concat();

    let reproduces = |edits: &[Edit], expected: &Scenario| {
        let is_safe = crate::opened_folder::tables(&pair.path, saved).is_ok();
        is_safe
            && Scenario::load_text(&pair.path, saved, edits)
                .is_ok_and(|(found, _)| found.resolved == expected.resolved)
    };
    if !(shared.is_empty() || reproduces(&shared, &baseline.scenario)) {
        return None;
    }

    if own.is_empty() {
        return Some(Line::new("run").words([session.name()]).sets(&shared).0);
    }

    let label = if pair.path.file_stem().is_some_and(|stem| stem == "draft") {
        "new_draft"
    } else {
        "draft"
    };
    let line = Line::new("compare").words([session.name()]).sets(&shared);
    let line =
        line.option("--with", own.iter().map(|(path, value)| format!("{label}:{path}={value}")));
    // `compare` adds the shared defaults itself.
    reproduces(&[shared, own, draft.shared_defaults.clone()].concat(), &draft.scenario)
        .then_some(line.0)
}

/// Expresses the differences from `old` to `new` as `--set` edits. A single stage or a top-level
/// key is removed with `NONE`, and a nested key by setting the table around it. The removal of
/// `without` or of an entry of `names` gets no edit.
fn as_edits(old: &Tree, new: &Tree) -> Vec<Edit> {
    let mut edits: Vec<Edit> = Vec::new();
    for found in differences(old, new) {
        let (last, way) = found.steps.split_last().expect("both roots are tables");
        let parent = way.iter().fold(String::new(), |path, (word, _)| join(&path, word));

        let lacks_one = |(old, new): &(&[Tree], &[Tree])| {
            old.len() == new.len() + 1 && new.iter().all(|stage| old.contains(stage))
        };
        let lists = found
            .old
            .and_then(Tree::elements)
            .zip(found.new.and_then(Tree::elements))
            .filter(lacks_one);
        let removed_stage =
            lists.and_then(|(old, new)| old.iter().find(|stage| !new.contains(stage))?.name());

        let (path, value) = match (removed_stage, found.new, new.at(&parent)) {
            (Some(name), ..) => (join(&found.path(), name), NONE.to_owned()),
            (_, Some(value), _) => (found.path(), value.inline()),
            // A reference to a removed part is dropped together with it.
            _ if last.0 == "without" || parent == "names" => continue,
            (_, None, Some(table)) if !way.is_empty() => (parent, table.inline()),
            _ => (found.path(), NONE.to_owned()),
        };

        edits.retain(|(earlier, _)| *earlier != path && !earlier.starts_with(&format!("{path}.")));
        edits.push((path, value));
    }
    edits
}
