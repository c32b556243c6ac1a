//! Edits the text of a scenario and keeps its comments and layout.
//!
//! ```text
//!   text --> Tree --> edit as `--set` does --> differences --> the text, changed only there
//! ```
//!
//! So an edit means the same in a file as on the command line.

mod amounts;
mod comments;
mod preview;
mod rebase;
mod restructure;
mod routes;
mod text_file;
mod tree;
mod words;

pub use amounts::{amount_as_toml, read_amount};
pub(crate) use comments::without_comments;
pub use preview::Preview;
pub(crate) use rebase::rebase;
pub(crate) use routes::{adjoining_limit, kind_path, route_path, stage_path};
pub use text_file::{TextFile, is_page, refuse_page};
pub(crate) use tree::key_of;
pub use tree::{Difference, Tree, differences, join, quoted};
pub(crate) use words::replace_words;

use folkmoot_engine::scenario::{Problem, Problems, edited};
use folkmoot_runs::command_line::Edit;
pub(crate) use restructure::move_above;

/// The months, as a scenario names them.
#[rustfmt::skip]
pub(crate) const MONTHS: [&str; 12] = [
    "January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November", "December",
];

/// The most steps in a rewrite of a scenario text. Each step removes a difference, so this limit
/// only ends a rewrite that does not converge.
const MAX_STEPS: usize = 10_000;

/// Applies `--set` edits to the text of the file `name`. The result is TOML, but may not be a valid
/// scenario.
///
/// # Errors
/// When the text is not TOML, or a path leads nowhere.
pub fn apply(name: &str, text: &str, edits: &[Edit]) -> Result<String, Problems> {
    // A name can only be set in a table that is there.
    let lacks_names = edits.iter().any(|(path, _)| path.starts_with("names."))
        && Tree::parse(name, text)?.child("names").is_none();
    let edits =
        &[lacks_names.then(|| ("names".to_owned(), "{}".to_owned())).as_slice(), edits].concat();

    // The spans of edited values point past the end of the text, into the `--set` arguments.
    let source = edits
        .iter()
        .fold(text.to_owned(), |source, (path, value)| format!("{source}\n--set {path}={value}"));
    rewrite(name, text, Tree::of_table(&edited(name, text, edits)?.root, &source))
}

/// Applies to `text` the edits that turn the tree `from` into the tree `to`.
///
/// # Errors
/// When the text is not TOML, or a path leads nowhere in it.
pub fn transfer(text: &str, from: &Tree, to: &Tree) -> Result<String, Problems> {
    let edits = tree::replayable_differences(from, to);
    let set = edits.iter().filter_map(|edit| Some((edit.path(), edit.new?.inline())));
    let text = apply("", text, &set.collect::<Vec<_>>())?;
    let mut tree = Tree::parse("", &text)?;
    edits.iter().filter(|edit| edit.new.is_none()).for_each(|edit| tree.put(&edit.path(), None));
    rewrite("", &text, tree)
}

/// Changes a TOML text until it has the content of `target`, less the entries of `without` and
/// `names` that `drop_dangling_references` removes. Other references to a removed part stay.
///
/// # Errors
/// When the text is not TOML, or a difference cannot be written into it.
pub fn rewrite(name: &str, text: &str, mut target: Tree) -> Result<String, Problems> {
    let mut current = Tree::parse(name, text)?;
    let mut text = text.to_owned();
    drop_dangling_references(&current, &mut target);
    for _ in 0..MAX_STEPS {
        let Some(difference) = differences(&current, &target).into_iter().next() else {
            return Ok(text);
        };
        let Some(changed) = restructure::remove_difference(&text, &difference) else { break };
        (current, text) = (Tree::parse(name, &changed)?, changed);
    }
    Err(Problem::of_file(name, "this edit cannot be written into the file")
        .hint("make it in a text editor")
        .into())
}

/// Removes from `after` the entries of `without` and `names` whose subject only `before` has, as
/// loading a scenario with `--set` does. An entry of `without` also goes if its subject has `never
/// = true`.
fn drop_dangling_references(before: &Tree, after: &mut Tree) {
    let is_off = |path: &str| {
        after.at(&format!("{path}.never")).is_some_and(|never| never.plain() == "true")
    };
    let is_gone = |path: &Tree| {
        before.at(path.plain()).is_some() && after.at(path.plain()).is_none()
            || is_off(path.plain())
    };
    let without = after
        .at("without")
        .map_or(&[][..], |paths| paths.elements().unwrap_or(std::slice::from_ref(paths)));
    let kept: Vec<Tree> = without.iter().filter(|path| !is_gone(path)).cloned().collect();
    if kept.len() < without.len() {
        after.put("without", (!kept.is_empty()).then_some(Tree::List(kept)));
    }

    let remaining = part_names(after);
    for name in part_names(before).into_iter().filter(|name| !remaining.contains(name)) {
        after.put(&tree::join("names", &name), None);
    }
}

/// A table of members or requests that a scenario names.
pub struct NamedTable<'t> {
    /// The path of the key `table`.
    pub key: String,
    /// The file, relative to the scenario's folder.
    pub file: &'t str,
    /// Whether the table lists requests, and not members.
    pub has_requests: bool,
}

/// Lists the tables that a scenario names.
pub fn named_tables(scenario: &Tree) -> Vec<NamedTable<'_>> {
    let mut tables = Vec::new();
    for (section, key) in [("people", "table"), ("cells", "work.table"), ("proposals", "table")] {
        for (name, part) in scenario.entries_at(section) {
            tables.extend(part.at(key).map(|file| NamedTable {
                key: format!("{}.{key}", join(section, name)),
                file: file.plain(),
                has_requests: section != "people",
            }));
        }
    }
    tables
}

/// Lists the names of the groups, bodies, cells, streams, kinds of decision, changes and stages.
pub fn part_names(scenario: &Tree) -> Vec<String> {
    let sections = ["people", "bodies", "cells", "proposals", "decisions", "changes"]
        .map(|section| scenario.at(section));
    let entries = sections.into_iter().flatten().flat_map(Tree::entries);
    let names = entries.flat_map(|(name, part)| {
        let stages = part.elements_at("route");
        stages.iter().filter_map(Tree::name).chain([name.as_str()])
    });
    names.map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const ROUTE: &str = "without = 'decisions.a.route.b'\n[names]\nb = 'B'\n\n# Banner\n\n# about b\n[[decisions.a.route]]\nname = 'b'\n\
                         [decisions.a.route.vote]\nbody = 'x'\n\n[[decisions.a.route]]  # last\nconsent = { body = 'y' }\n";

    const LIST: &str =
        "constituents = [ # all\n  'a', # A\n  # about b\n  'b', # B\n  'c', # C\n]\n";

    #[test]
    fn an_edit_changes_nothing_but_its_value() {
        #[rustfmt::skip]
        let cases = [
            ("seed   = 7  # lucky\r\ntick = 1\n", "seed=1_000", "seed   = 1_000  # lucky\r\ntick = 1\n"),
            ("seed = 0x10\n", "seed=0x10", "seed = 0x10\n"),
            ("seed = 1\n", "names.a='A'", "seed = 1\n\n[names]\na = 'A'\n"),
            ("title = 'a'", "title=it's \"new\"", "title = \"\"\"it's \"new\"\"\"\""),
            ("[exit] # why\r\ntakes = 'a'\r\n", "exit.lock_up=3 days", "[exit] # why\r\ntakes = 'a'\r\nlock_up = \"3 days\"\r\n"),
            ("[exit]\nnotice = { length = 1 } # c\n", "exit.notice.retractable=true", "[exit]\nnotice = { length = 1, retractable = true } # c\n"),
            ("[exit]\nnotice = { a = 1, b = 2 }\n", "exit.notice={b=2}", "[exit]\nnotice = { b = 2 }\n"),
            ("exit.takes = 'a' # c\n", "exit.takes=b", "exit.takes = \"b\" # c\n"),
            ("seed = 1\n", "audit={every='1 year'}", "seed = 1\n\n[audit]\nevery = '1 year'\n"),
            ("seed = 1\n\n# End\n\n[exit]\ntakes = 'a'\n", "exit=none", "seed = 1\n\n# End\n"),
            ("constituents = [\n  'a', # first\n  'b',\n]\n", "constituents.+='c'", "constituents = [\n  'a', # first\n  'b',\n  'c',\n]\n"),
            (LIST, "constituents.0=none", "constituents = [ # all\n  # about b\n  'b', # B\n  'c', # C\n]\n"),
            (LIST, "constituents=['c', 'a', 'd', 'b']", "constituents = [ # all\n  'c', # C\n  'a', # A\n  'd',\n  # about b\n  'b', # B\n]\n"),
            ("exit = {\n  a = 1, # A\n}\n", "exit.b=2", "exit = {\n  a = 1, # A\n  b = 2,\n}\n"),
            ("exit = { a.b = 1 }\n", "exit.a.c=2", "exit = { a.b = 1, a.c = 2 }\n"),
            ("# licence\nwithout = 'exit' # why\nseed = 1\n[exit]\n", "exit=none", "# licence\nseed = 1\n"),
            ("constituents = ['a', 'b']\n", "constituents.0=none", "constituents = ['b']\n"),
            (ROUTE, "decisions.a.route.b=none", "[names]\n\n# Banner\n\n[[decisions.a.route]]  # last\nconsent = { body = 'y' }\n"),
        ];
        for (before, edit, after) in cases {
            let (path, value) = edit.split_once('=').expect("an edit");
            assert_eq!(
                apply("x", before, &[(path.to_owned(), value.to_owned())]).as_deref(),
                Ok(after),
                "{edit}"
            );
        }
    }

    #[test]
    fn the_differences_between_two_routes_turn_the_first_into_the_second() {
        let texts = [
            "{ name = 'board', vote.body = 'board' }",
            "{ name = 'funders', vote = { body = 'funders', period = '7 days' } }",
            "{ optimistic = { body = 'funders', window = '3 days' } }",
            "{ name = 'board', vote.body = 'board' }, { name = 'funders', vote.body = 'funders' }",
            "{ name = 'funders', vote.body = 'funders' }, { name = 'chair', executive.body = 'a' }",
        ]
        .map(|steps| format!("decisions.grant.route = [{steps}]\n"));

        for first in &texts {
            for second in &texts {
                let [from, to] = [first, second].map(|text| Tree::parse("", text).expect("TOML"));
                let found = transfer(first, &from, &to).and_then(|text| Tree::parse("", &text));
                assert_eq!(found, Ok(to), "{first}{second}");
            }
        }
    }

    #[test]
    fn a_stage_moves_with_its_comments_and_its_tables() {
        let mut target = Tree::parse("x", ROUTE).expect("TOML");
        let reversed = target
            .at("decisions.a.route")
            .and_then(Tree::elements)
            .map(|all| all.iter().rev().cloned().collect());
        target.put("decisions.a.route", reversed.map(Tree::List));
        let expected = "without = 'decisions.a.route.b'\n[names]\nb = 'B'\n\n# Banner\n\n[[decisions.a.route]]  # last\n\
                        consent = { body = 'y' }\n\n# about b\n[[decisions.a.route]]\nname = 'b'\n[decisions.a.route.vote]\nbody = 'x'\n";
        assert_eq!(rewrite("x", ROUTE, target).as_deref(), Ok(expected));
    }
}
