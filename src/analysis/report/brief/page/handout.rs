//! The content of the page, as finished numbers and sentences.

use super::researchers::thefts::TheftTable;
use crate::report::form::ComparisonForm;

/// The small print of every brief.
pub(super) const NO_FORECAST: &str = "A simulation, not a forecast.";

/// The most rule sets that a page has room for.
pub const MOST_SETS: usize = 5;

/// A plain table for those who check the page.
pub struct PlainTable {
    /// The table's title.
    pub title: String,
    /// The column headings; empty for a table of labels and values.
    pub head: Vec<String>,
    /// The cells by row. The first cell of a row is its label.
    pub rows: Vec<Vec<String>>,
}

/// The content of a brief's page, as finished sentences and numbers.
#[derive(Default)]
pub struct Handout {
    /// The title: the question, or the names of the rule sets.
    pub finding: String,
    /// The name of each rule set.
    pub names: Vec<String>,
    /// What dishonest members and a stranger can take; `None` if that was not tried.
    pub thefts: Option<TheftTable>,
    /// How far the results depend on simulation noise and on assumptions, in sentences.
    pub sure: String,
    /// The order of priorities, and what other orders recommend.
    pub decide: String,
    /// The tables for researchers; empty for other readers.
    pub tables: Vec<PlainTable>,
    /// The small print below the title.
    pub note: String,
    /// The program's version and the command that reproduces the page.
    pub again: String,
    /// The changes of rules and members, on the second page.
    pub timeline: Vec<TimelineRow>,
    /// The assumption to find out first; empty if every finding is settled, or none was checked.
    pub find_out_first: String,
    /// What stands above the title; may be empty.
    pub heading: String,
    /// Which rule set to choose, where the page may say so, and which do not work; may be empty.
    pub choice: String,
    /// The rates that the simulation assumes, and whether it agrees with the known ones; may be
    /// empty.
    pub habits: String,
    /// What the page shows: one form, or for several amendments an overview and a form for each.
    pub sheets: Vec<ComparisonForm>,
    /// Whether the reader has named priorities, so that the page prints its choice.
    pub shows_choice: bool,
}

impl Handout {
    /// Returns the page that has nothing but a finished form under a title.
    pub fn of_form(heading: &str, title: &str, form: ComparisonForm, habits: &str) -> Handout {
        Handout {
            heading: heading.to_owned(),
            finding: title.to_owned(),
            names: form.columns.iter().map(|column| column.side.clone()).collect(),
            sheets: vec![form],
            habits: habits.to_owned(),
            note: NO_FORECAST.to_owned(),
            again: format!("Folkmoot {}", env!("CARGO_PKG_VERSION")),
            ..Handout::default()
        }
    }
}

/// A change in the timeline.
pub struct TimelineRow {
    /// The display name of the change.
    pub change: String,
    /// By rule set: the typical first day, empty if there is none, and how many trials reach it.
    pub cells: Vec<(String, String)>,
}
