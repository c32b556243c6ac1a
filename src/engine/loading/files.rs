//! Loads a [`Scenario`] from its file, with the tables beside it.

use super::{TABLES, reject_if_too_large};
use crate::scenario::{Parameter, Problem, Problems, Scenario, load};
use folkmoot_scenario_file::load::{TableSource, with_authored_document, with_text};
use folkmoot_scenario_file::parameters::parameter::parameters;
use folkmoot_scenario_file::syntax::later_keys::write_identifying_text;
use std::path::Path;

impl Scenario {
    /// Reads a scenario from a file; warnings are dropped.
    ///
    /// # Errors
    /// Everything that is wrong with it, each with its place.
    pub fn load(path: impl AsRef<Path>) -> Result<Scenario, Problems> {
        Scenario::load_with(path, &[]).map(|(scenario, _)| scenario)
    }

    /// Reads a scenario from a file after the edits `(path, value)`, with its warnings.
    ///
    /// # Errors
    /// Everything that is wrong with the file or an edit, each with its place.
    pub fn load_with(
        path: impl AsRef<Path>,
        sets: &[(String, String)],
    ) -> Result<(Scenario, Vec<Problem>), Problems> {
        Scenario::load_of_any_size_with_warnings(path.as_ref(), sets).and_then(reject_if_too_large)
    }

    /// Reads a scenario like [`Scenario::load_with`], as if the file at `path` contained `text`.
    ///
    /// # Errors
    /// Everything that is wrong with the text or an edit, each with its place.
    pub fn load_text(
        path: &Path,
        text: &str,
        sets: &[(String, String)],
    ) -> Result<(Scenario, Vec<Problem>), Problems> {
        parse_at(path, text, sets).and_then(reject_if_too_large)
    }

    /// Reads a file like [`Scenario::load_with`], but accepts a scenario that exceeds the size
    /// limits. [`Scenario::too_large`] then holds the problem.
    pub fn load_of_any_size(path: &Path, sets: &[(String, String)]) -> Result<Scenario, Problems> {
        Scenario::load_of_any_size_with_warnings(path, sets).map(|(scenario, _)| scenario)
    }

    /// Reads a scenario like [`Scenario::load_of_any_size`], and also returns its warnings and
    /// notes.
    pub fn load_of_any_size_with_warnings(
        path: &Path,
        sets: &[(String, String)],
    ) -> Result<(Scenario, Vec<Problem>), Problems> {
        let ((scenario, mut warnings), note) = with_text(path, &|text| parse_at(path, text, sets))?;
        warnings.extend(note);
        Ok((scenario, warnings))
    }

    /// Reads a point of a sweep from a file, like [`Scenario::parse_point`].
    pub fn load_point(
        path: &Path,
        sets: &[(String, String)],
    ) -> Result<(Scenario, Vec<Problem>), Problems> {
        let shown = path.display().to_string();
        let ((scenario, mut warnings), note) = with_text(path, &|text| {
            let tables = tables_beside(path);
            load::parse_with_writer(&shown, text, tables, sets, &TABLES, write_identifying_text)
        })?;
        warnings.extend(note);
        Ok((scenario, warnings))
    }

    /// Reads a file like [`Scenario::load_of_any_size`], and also returns every numeric parameter
    /// of the scenario, marked as written by the author or as a default.
    pub fn load_with_parameters(
        path: &Path,
        sets: &[(String, String)],
    ) -> Result<(Scenario, Vec<Parameter>), Problems> {
        let scenario = Scenario::load_of_any_size(path, sets)?;
        let parameters = with_authored_document(path, sets, &|author| {
            parameters(&scenario.name, &scenario.resolved, author)
        })?;
        Ok((scenario, parameters))
    }
}

/// Parses a scenario as if `text` were in the file at `path`, and accepts a scenario that exceeds
/// the size limits.
fn parse_at(
    path: &Path,
    text: &str,
    sets: &[(String, String)],
) -> Result<(Scenario, Vec<Problem>), Problems> {
    load::parse(&path.display().to_string(), text, tables_beside(path), sets, &TABLES)
}

fn tables_beside(path: &Path) -> TableSource<'_> {
    path.parent().map_or(TableSource::None, TableSource::Folder)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_the_author_wrote_is_told_from_defaults() {
        let edits = [("people.core.context".to_owned(), "0.5".to_owned())];
        let (_, numbers) =
            Scenario::load_with_parameters(Path::new("../../scenarios/partnership.toml"), &edits)
                .unwrap_or_else(|problems| panic!("{problems}"));
        let find = |path: &str| {
            numbers
                .iter()
                .find(|said| said.path == path)
                .unwrap_or_else(|| panic!("no number at `{path}`"))
        };

        for (path, by_author, shown, doubled) in [
            ("people.lead_funder.pledge", true, "700000", "1400000"),
            ("people.core.context", true, "0.5", "1"),
            ("people.core.theta", false, "0.4", "0.8"),
            ("people.lead_funder.exit_threshold.normal.sd", false, "0.2", "0.4"),
            ("bodies.core.meets.attendance", true, "80%", "\"160%\""),
            ("decisions.operational.route.review.optimistic.window", true, "3 days", "\"6 days\""),
            ("cells.gardens.people.attention", false, "2", "4"),
            ("people.domain_expert.attention", false, "1 per 5 days", "\"2 per 5 days\""),
            ("adversary.plan.0.self_deal.diverted", true, "50%", "\"100%\""),
        ] {
            let found = find(path);
            assert_eq!((found.by_author, found.shown().as_str()), (by_author, shown), "{path}");
            assert_eq!(found.with(2.0 * found.number), doubled);
        }

        assert!(numbers.iter().all(|said| said.path != "seed"
            && said.path != "horizon"
            && !said.path.ends_with(".kind")));
    }
}
