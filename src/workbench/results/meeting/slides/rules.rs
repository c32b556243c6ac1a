//! The first slide: who decides what today, who those bodies are, and the terms of exit.

use super::{Chart, Slide};
use folkmoot_analysis::report::form::ComparisonForm;
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::AuthorityTable;

impl Slide {
    /// Returns the slide with the table of who decides what under the present rules. Their `form`
    /// supplies the terms of exit.
    pub(crate) fn of_rules(scenario: &Scenario, form: &ComparisonForm) -> Slide {
        let mut table = AuthorityTable::of(&[scenario]);
        table.rows.sort_by_key(|row| !row.pays);

        let mut rows = vec![vec![String::new(), "The rule".to_owned()]];
        rows.extend(table.rows.iter().map(|row| vec![row.label(), row.way_in_words(0)]));

        for body in &table.bodies {
            let parts: Vec<&str> = body.parts[0].iter().map(|part| part.text.as_str()).collect();
            rows.push(vec![body.name.clone(), capital(&parts.join("; ")) + "."]);
        }

        // The only clauses in the form of one rule set are its terms of exit.
        let lines = form.section("changes").into_iter().flat_map(|section| &section.lines);
        for line in lines.filter(|line| line.id == "clause") {
            rows.push(vec![line.label.clone(), line.cells[0].text.clone()]);
        }
        Slide::new("This is who decides what today: is this us?".to_owned(), Chart::Table(rows))
    }
}
