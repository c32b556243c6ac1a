//! Checks that changes edit only the rules that can change during a run.

use super::Declared;
use crate::edits::split_path;
use crate::problem::Problem;
use crate::syntax::document::Document;

/// The keys that choose a stream's listed requests.
const TABLE_KEYS: [&str; 7] = ["table", "columns", "only", "sign", "years", "covers", "requests"];

/// Returns a problem for each edit of something that is fixed for a whole run.
pub(crate) fn uneditable_paths(document: &Document, changes: &[Declared]) -> Vec<Problem> {
    let problem = |change: &Declared, path: &str| {
        let parts: Vec<&str> = split_path(path).map(|(_, part)| part).collect();
        let is_listed = |stream: &[&str]| {
            let has = |key| document.says(&format!("{}.{key}", stream.join(".")));
            has("table") || has("requests")
        };
        let hint = match parts[..] {
            ["proposals", _, key] | ["cells", _, "work", key]
                if TABLE_KEYS.contains(&key) || is_listed(&parts[..parts.len() - 1]) =>
            {
                "remove this key: a table of requests is played unchanged throughout a run"
            }
            ["decisions", kind]
                if document.names("decisions").iter().any(|known| known == kind) =>
            {
                "edit the keys of this kind one by one, or its `route` as a whole"
            }
            ["decisions", _, _, ..]
            | ["exit" | "sanctions" | "audit", ..]
            | ["treasury", "reserve"] => return None,
            ["people", _, "seats" | "dues", ..] | ["cells", _, "work", "arrivals"] => return None,
            ["proposals", _, "arrivals" | "months" | "day"] => return None,
            ["bodies" | "cells", _, "meets" | "limit", ..] | ["cells", _, "budget", ..] => {
                return None;
            }
            ["bodies", _, "forum" | "facilitator" | "liaison"] => return None,
            ["people", _, "count"] | ["cells", _, "members"] => {
                "members come and go by `joins` and `leaves` in `does`"
            }
            ["people" | "bodies" | "cells" | "proposals" | "decisions", _] => {
                "declare it from the start: a group or cell with `later = true`, a stream with `arrivals = 0`"
            }
            _ => {
                "a change can edit `decisions`, `exit`, `sanctions`, `audit`, `treasury.reserve`, `meets`, `seats`, `budget`, `limit`, \
                 `forum`, `facilitator`, `liaison`, `dues` and `arrivals`"
            }
        };

        let message =
            format!("expected the path of a rule that can change during a run, found `{path}`");
        Some(document.at(&format!("{}.set.\"{path}\"", change.path), message).hint(hint))
    };

    let of_change = |change| -> Vec<Problem> {
        Declared::edited_paths(change).filter_map(|path| problem(change, &path)).collect()
    };
    changes.iter().flat_map(of_change).collect()
}

impl Declared {
    fn edited_paths(&self) -> impl Iterator<Item = String> {
        self.file.set.pairs().into_iter().map(|(path, _)| path)
    }
}
