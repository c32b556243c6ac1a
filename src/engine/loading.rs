//! Loads a [`Scenario`]. This sits above the metrics, because a scenario is valid only if its result tables can be written.

use crate::metrics::{Columns, Over, clash};
use crate::scenario::load::{self, Template};
use crate::scenario::result_tables::Tables;
use crate::scenario::{ChangeSet, Parameter, Problem, Problems, Scenario, snapshot_text};
use folkmoot_parser::load::with_authored_document;
use folkmoot_parser::parameters::parameter::parameters;
use std::path::Path;

const TABLES: Tables = Tables {
    clash_of_group: |before, name| clash(Over::Group, before, name),
    clash_of_kind: |before, name| clash(Over::Kind, before, name),
    n_series: Columns::n_series,
};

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
    pub fn load_with(path: impl AsRef<Path>, sets: &[(String, String)]) -> Result<(Scenario, Vec<Problem>), Problems> {
        load::load(path.as_ref(), sets, &TABLES).and_then(reject_if_too_large)
    }

    /// The same with all [drafting errors](crate::drafting) among its warnings. Some take trial runs to find: up to some seconds.
    /// Last come the paths of the stages whose turnout could not be tried.
    ///
    /// # Errors
    /// Everything that is wrong with the file or an edit, each with its place.
    pub fn review(path: &Path, sets: &[(String, String)]) -> Result<(Scenario, Vec<Problem>, Vec<String>), Problems> {
        folkmoot_parser::load::with_text(path, &|text| Scenario::review_text(path, text, sets))
    }

    /// Reads a scenario like [`Scenario::load_with`], as if the file at `path` contained `text`.
    ///
    /// # Errors
    /// Everything that is wrong with the text or an edit, each with its place.
    pub fn load_text(path: &Path, text: &str, sets: &[(String, String)]) -> Result<(Scenario, Vec<Problem>), Problems> {
        load::parse(&path.display().to_string(), text, path.parent(), sets, &TABLES).and_then(reject_if_too_large)
    }

    /// Checks a scenario like [`Scenario::review`], as if the file at `path` contained `text`.
    ///
    /// # Errors
    /// Everything that is wrong with the text or an edit, each with its place.
    pub fn review_text(
        path: &Path,
        text: &str,
        sets: &[(String, String)],
    ) -> Result<(Scenario, Vec<Problem>, Vec<String>), Problems> {
        let shown = path.display().to_string();
        let (scenario, mut warnings) = Scenario::load_text(path, text, sets)?;
        let untried =
            crate::drafting::add_drafting_warnings(&scenario, &crate::scenario::edited(&shown, text, sets)?, &mut warnings);
        load::sort(&mut warnings, &shown);
        Ok((scenario, warnings, untried))
    }

    /// The same where it may ask for too much, which [`Scenario::too_large`] then says.
    pub fn load_of_any_size(path: &Path, sets: &[(String, String)]) -> Result<Scenario, Problems> {
        Scenario::load_of_any_size_with_warnings(path, sets).map(|(scenario, _)| scenario)
    }

    /// Reads a scenario like [`Scenario::load_of_any_size`], and also returns its warnings and notes.
    pub fn load_of_any_size_with_warnings(path: &Path, sets: &[(String, String)]) -> Result<(Scenario, Vec<Problem>), Problems> {
        load::load(path, sets, &TABLES)
    }

    /// Reads a scenario from a text like [`Scenario::parse_with`], but of any size like [`Scenario::load_of_any_size`].
    pub fn parse_of_any_size(name: &str, text: &str, sets: &[(String, String)]) -> Result<(Scenario, Vec<Problem>), Problems> {
        load::parse(name, text, None, sets, &TABLES)
    }

    /// Reads a file like [`Scenario::load_of_any_size`], with every number that it has, and which of them its author wrote.
    pub fn load_with_parameters(path: &Path, sets: &[(String, String)]) -> Result<(Scenario, Vec<Parameter>), Problems> {
        let scenario = Scenario::load_of_any_size(path, sets)?;
        let parameters = with_authored_document(path, sets, &|author| parameters(&scenario.name, &scenario.resolved, author))?;
        Ok((scenario, parameters))
    }

    /// Reads a scenario from a text that is called `name`. Tables beside the file cannot be read.
    ///
    /// # Errors
    /// Everything that is wrong with it, each with its place.
    ///
    /// ```
    /// use folkmoot_engine::scenario::{PRESETS, Scenario};
    /// let scenario = Scenario::parse("partnership", PRESETS[0].text)?;
    /// let again = Scenario::parse("partnership", &scenario.resolved)?;
    /// assert_eq!(scenario.resolved, again.resolved);
    /// # Ok::<(), folkmoot_engine::scenario::Problems>(())
    /// ```
    pub fn parse(name: &str, text: &str) -> Result<Scenario, Problems> {
        Scenario::parse_with(name, text, &[]).map(|(scenario, _)| scenario)
    }

    /// Reads a scenario from a text after the edits `(path, value)`, with its warnings.
    ///
    /// # Errors
    /// Everything that is wrong with the text or an edit, each with its place.
    pub fn parse_with(name: &str, text: &str, sets: &[(String, String)]) -> Result<(Scenario, Vec<Problem>), Problems> {
        load::parse(name, text, None, sets, &TABLES).and_then(reject_if_too_large)
    }

    /// Returns the organisation as some changes leave it, as a scenario in which no change begins: `begun` have brought their members
    /// and sent others away, and `in_force` have made their edits. Where the rules need more members than remain, nobody has left.
    /// `None` if the rules are not valid for the members who have come.
    pub fn snapshot(&self, begun: ChangeSet, in_force: ChangeSet) -> Option<Scenario> {
        let load = |has_departures| {
            let text = snapshot_text(self, begun, in_force, has_departures)?;
            load::parse(&self.name, &text, None, &[], &TABLES).ok()
        };
        load(true).or_else(|| load(false)).map(|(scenario, _)| Scenario { name: self.name.clone(), ..scenario })
    }

    /// The scenario for a search among adversaries; `None` of one that has let go of its text.
    pub fn template(&self) -> Option<Template<'_>> {
        // The names were checked when the scenario was loaded, and an adversary adds none.
        Template::from_scenario(self, &Tables { clash_of_group: |_, _| None, clash_of_kind: |_, _| None, ..TABLES })
    }
}

/// Refuses a scenario that asks for too much.
fn reject_if_too_large((scenario, warnings): (Scenario, Vec<Problem>)) -> Result<(Scenario, Vec<Problem>), Problems> {
    match scenario.too_large {
        Some(problem) => Err(Problem::into(*problem)),
        None => Ok((scenario, warnings)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_the_author_wrote_is_told_from_defaults() {
        let edits = [("people.core.context".to_owned(), "0.5".to_owned())];
        let (_, numbers) = Scenario::load_with_parameters(Path::new("../../scenarios/partnership.toml"), &edits)
            .unwrap_or_else(|problems| panic!("{problems}"));
        let find = |path: &str| numbers.iter().find(|said| said.path == path).unwrap_or_else(|| panic!("no number at `{path}`"));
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
        assert!(numbers.iter().all(|said| said.path != "seed" && said.path != "horizon" && !said.path.ends_with(".kind")));
    }
}
