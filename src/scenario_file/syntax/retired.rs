//! Keys that an earlier release read and wrote, and that no longer have an effect. They are
//! accepted with a warning, so that stored scenarios still load.

use crate::problem::{Problem, Severity};
use crate::report;
use crate::syntax::document::Document;
use toml::de::DeValue;

/// Each retired key: its section, its name in any table of that section, and what applies instead.
const RETIRED_KEYS: [(&str, &str, &str); 1] = [(
    "cells",
    "review_every",
    "`pull_back` now applies whenever somebody outside the cell has a say on its work",
)];

/// Removes the retired keys from a document and returns a warning for each.
pub(crate) fn remove(document: &mut Document) -> Vec<Problem> {
    let mut found = Vec::new();
    for (section, name, instead) in RETIRED_KEYS {
        let Some(DeValue::Table(tables)) =
            document.root.get_mut(section).map(toml::Spanned::get_mut)
        else {
            continue;
        };
        for (_, table) in tables.iter_mut() {
            let DeValue::Table(table) = table.get_mut() else { continue };
            found.extend(table.remove_entry(name).map(|(key, _)| (key.span(), name, instead)));
        }
    }
    let warning = |(span, name, instead)| {
        let problem =
            document.problem(Some(span), format!("the key `{name}` is retired and has no effect"));
        problem.hint(format!("delete it; {instead}")).warning()
    };
    let mut warnings = Vec::new();
    report::extend(&mut warnings, Severity::Warning, found.into_iter().map(warning));
    warnings
}
