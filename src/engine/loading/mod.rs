//! Loads a [`Scenario`]. This sits above the metrics, because a scenario is valid only if its
//! result tables can be written.

#[cfg(feature = "files")]
mod files;

use crate::metrics::{Columns, FamilyAxis, clash};
use crate::scenario::result_tables::Tables;
use crate::scenario::{ChangeSet, Problem, Problems, Scenario, Template, load, snapshot_text};
use folkmoot_scenario_file::load::TableSource;
use folkmoot_scenario_file::syntax::later_keys::write_identifying_text;

const TABLES: Tables = Tables {
    clash_of_group: |before, name| clash(FamilyAxis::Group, before, name),
    clash_of_kind: |before, name| clash(FamilyAxis::Kind, before, name),
    n_series: Columns::n_series,
};

impl Scenario {
    /// Reads a scenario from a text like [`Scenario::parse_with`], but accepts one that exceeds the
    /// size limits. [`Scenario::too_large`] then holds the problem.
    pub fn parse_of_any_size(
        name: &str,
        text: &str,
        sets: &[(String, String)],
    ) -> Result<(Scenario, Vec<Problem>), Problems> {
        load::parse(name, text, TableSource::None, sets, &TABLES)
    }

    /// Reads the scenario of one design point of a sweep, like [`Scenario::parse_of_any_size`].
    /// [`Scenario::resolved`] then holds only the text from which the point's id is computed.
    pub fn parse_point(
        name: &str,
        text: &str,
        sets: &[(String, String)],
    ) -> Result<(Scenario, Vec<Problem>), Problems> {
        let tables = TableSource::None;
        load::parse_with_writer(name, text, tables, sets, &TABLES, write_identifying_text)
    }

    /// Reads a scenario from a text that is called `name`. For one with tables of members, see
    /// [`Scenario::parse_with_tables`].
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
    pub fn parse_with(
        name: &str,
        text: &str,
        sets: &[(String, String)],
    ) -> Result<(Scenario, Vec<Problem>), Problems> {
        load::parse(name, text, TableSource::None, sets, &TABLES).and_then(reject_if_too_large)
    }

    /// Reads a scenario like [`Scenario::parse_with`], with its tables of members. `tables` has the
    /// content of each CSV file or workbook, under the name that the scenario gives as `table`.
    ///
    /// # Errors
    /// Everything that is wrong with the text, an edit or a table, each with its place.
    pub fn parse_with_tables(
        name: &str,
        text: &str,
        sets: &[(String, String)],
        tables: &[(&str, &[u8])],
    ) -> Result<(Scenario, Vec<Problem>), Problems> {
        load::parse(name, text, TableSource::Bytes(tables), sets, &TABLES)
            .and_then(reject_if_too_large)
    }

    /// Returns a scenario in which no change begins, with the organisation as some changes leave
    /// it. The changes in `begun` have brought and removed their members, and the changes in
    /// `in_force` have made their edits. If that is invalid, the departures are ignored; `None` if
    /// the result is still invalid.
    pub fn snapshot(&self, begun: ChangeSet, in_force: ChangeSet) -> Option<Scenario> {
        let load = |has_departures| {
            let text = snapshot_text(self, begun, in_force, has_departures)?;
            load::parse(&self.name, &text, TableSource::None, &[], &TABLES).ok()
        };
        load(true)
            .or_else(|| load(false))
            .map(|(scenario, _)| Scenario { name: self.name.clone(), ..scenario })
    }

    /// Returns a template for trying many adversaries against this scenario; `None` if the scenario
    /// has dropped its text.
    pub fn template(&self) -> Option<Template<'_>> {
        // The names were checked when the scenario was loaded, and an adversary adds none.
        Template::from_scenario(
            self,
            &Tables { clash_of_group: |_, _| None, clash_of_kind: |_, _| None, ..TABLES },
        )
    }
}

/// Refuses a scenario that exceeds the size limits.
fn reject_if_too_large(
    (scenario, warnings): (Scenario, Vec<Problem>),
) -> Result<(Scenario, Vec<Problem>), Problems> {
    match scenario.too_large {
        Some(problem) => Err(Problem::into(*problem)),
        None => Ok((scenario, warnings)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = r#"
        schema = 1
        question = "?"
        horizon = "30 days"
        people.partners = { archetype = "strategic_partner", seats = ["board"], table = "members.csv" }
        bodies.board = { kind = "stakeholder_group" }
        proposals.plans = { body = "board", kind = "operational", arrivals = "1 per week", size = 10 }
        decisions.operational.route = [{ vote = { body = "board", period = "7 days" } }]"#;

    #[test]
    fn members_are_read_from_bytes() {
        let read = Scenario::parse_with_tables(
            "a",
            TEXT,
            &[],
            &[("members.csv", b"name;pledge\r\nZo\xEB;300\r\nBo;200\r\n")],
        );
        let (scenario, ..) = read.unwrap_or_else(|problems| panic!("{problems}"));
        let members: Vec<_> = scenario.groups[0]
            .members
            .iter()
            .map(|member| (member.name.as_str(), member.pledge))
            .collect();
        assert_eq!(members, [("Zoë", Some(300.0)), ("Bo", Some(200.0))]);
    }

    #[test]
    fn a_table_in_bytes_is_checked_like_a_file() {
        let too_large = vec![b'a'; 32_000_001];
        for (table, place, message) in [
            (("other.csv", &b"name\nBo\n"[..]), "a:5:", "there is no table `members.csv`"),
            (("members.csv", b"name,pledge\nBo,much\n"), "members.csv:2:4", "found `much`"),
            (("members.csv", b"PK\x03\x04"), "members.csv", "a workbook"),
            (
                ("members.csv", &too_large),
                "members.csv",
                "expected a file of at most 32 MB, found 32000001 bytes",
            ),
        ] {
            let problems = Scenario::parse_with_tables("a", TEXT, &[], &[table])
                .expect_err("the table is refused");
            let is_expected = |problem: &Problem| {
                problem.place().starts_with(place) && problem.message.contains(message)
            };
            assert!(problems.0.iter().any(is_expected), "{message}: {problems}");
        }
    }
}
