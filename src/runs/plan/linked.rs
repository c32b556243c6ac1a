//! The key `linked`: further paths that take the values of an axis.
//!
//! ```toml
//! [levers]
//! "decisions.grant.route.small.optimistic.window" = ["3 days", "7 days"]
//! [linked]
//! window = ["decisions.grant.route.large.optimistic.window"]
//! ```

use super::axis::{Axis, LinkedPath};
use super::fixed_values::FixedValue;
use super::named;
use folkmoot_engine::scenario::{Document, Problems};
use std::collections::BTreeMap;
use toml::Spanned;

/// The further paths of each axis, which goes by its path or the end of it.
pub(super) type Links = BTreeMap<Spanned<String>, Vec<Spanned<String>>>;

/// Gives the axes their further paths.
///
/// # Errors
/// If an entry names no axis, or a path would get two values.
pub(super) fn link(
    document: &Document,
    links: &Links,
    axes: &mut [&mut Axis],
    fixed: &[FixedValue],
) -> Result<(), Problems> {
    for (end, paths) in links {
        let own_paths: Vec<&str> = axes.iter().map(|axis| axis.path.as_str()).collect();
        let Ok(Some(at)) = named(end.get_ref(), &own_paths) else {
            let message = format!("expected an axis, found `{}`", end.get_ref());
            let hint = "name an axis by its path in quotes, or by a unique end of its path";
            return Err(document.problem(Some(end.span()), message).hint(hint).into());
        };

        for path in paths {
            let text = path.get_ref();
            let is_varied = axes.iter().any(|axis| axis.paths().any(|it| it == text));
            if is_varied || fixed.iter().any(|it| it.path == *text) {
                let message = format!("expected a path that has no other value, found `{text}`");
                let hint = "name each path once, under `set`, as an axis or under `linked`";
                return Err(document.problem(Some(path.span()), message).hint(hint).into());
            }
            if text == "schema" || text == "seed" || axes[at].path == "seed" {
                let message = format!("`{text}` cannot take the values of `{}`", axes[at].path);
                return Err(document
                    .problem(Some(path.span()), message)
                    .hint("remove it from `linked`")
                    .into());
            }
            axes[at].linked.push(LinkedPath { path: text.clone(), span: path.span() });
        }
    }
    Ok(())
}
