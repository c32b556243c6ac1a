//! The content of the page, as finished numbers and sentences.

use serde::Serialize;

/// The most rule sets that a page has room for.
pub const MOST_SETS: usize = 5;

/// A plain table for those who check the page.
#[derive(Serialize)]
pub struct Appendix {
    /// The table's title.
    pub title: String,
    /// The column headings; empty for a table of labels and values.
    pub head: Vec<String>,
    /// The cells by row. The first cell of a row is its label.
    pub rows: Vec<Vec<String>>,
}

/// The content of a brief's page, as finished sentences and numbers.
#[derive(Serialize)]
pub struct Handout {
    /// The title: the question, or the names of the rule sets.
    pub finding: String,
    /// The lines of the form that differ, as `label: now → proposed`.
    pub price: String,
    /// A sentence on when another rule set is the better choice; may be empty.
    pub condition: String,
    /// What all rule sets have in common, and what is assumed.
    pub common: String,
    /// The name and description of each rule set.
    pub sets: Vec<RuleSet>,
    /// The table of criteria, measured over all requests. The page does not show it.
    pub lines: Vec<Aspect>,
    /// A sentence on the number and length of the runs behind the figures.
    pub legend: String,
    /// One dishonest request under each rule set, on the second page.
    pub attempt: Option<Episode>,
    /// How far the results depend on simulation noise and on assumptions, in sentences.
    pub sure: String,
    /// Charts of the assumptions that can change the recommendation.
    pub questions: Vec<Doubt>,
    /// The order of priorities, and what other orders recommend.
    pub decide: String,
    /// A change of a rule that helps; empty for none.
    pub change: String,
    /// Money and power by group. The page does not show it.
    pub power: Option<Power>,
    /// The tables of the appendix for researchers; empty for other readers.
    pub tables: Vec<Appendix>,
    /// The small print.
    pub note: String,
    /// The program's version and the command that reproduces the page.
    pub again: String,
    /// The changes of rules and members, on the second page. Not serialised if empty.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub timeline: Vec<TimelineRow>,
    /// The assumption to find out first; empty if every finding is settled, or none was checked.
    pub find_out_first: String,
    /// What stands above the title; may be empty.
    pub heading: String,
    /// Which rule set to choose, where the page may say so, and which do not work; may be empty.
    pub choice: String,
    /// Who decides what, the voting power by seat, and the gains and drawbacks.
    #[doc(hidden)]
    pub overview: super::Overview,
    /// The rates that the simulation assumes, and whether it agrees with the known ones; may be
    /// empty.
    pub habits: String,
    /// What the page shows: one form, or for several amendments an overview and a form for each.
    #[doc(hidden)]
    #[serde(skip)]
    pub sheets: Vec<crate::form::ComparisonForm>,
    /// Whether the reader has named priorities, so that the page prints its choice.
    #[doc(hidden)]
    #[serde(skip)]
    pub shows_choice: bool,
}

/// A change in the timeline.
#[derive(Serialize)]
pub struct TimelineRow {
    /// The display name of the change.
    pub change: String,
    /// By rule set: the typical first day, empty if there is none, and how many trials reach it.
    pub cells: Vec<(String, String)>,
}

/// The description of one rule set on the page.
#[derive(Serialize)]
pub struct RuleSet {
    /// The display name of the rule set.
    pub name: String,
    /// The rules in sentences. For any but the first rule set, only the rules that differ.
    pub rules: String,
    /// The assumptions and settings that not all rule sets share, in sentences; may be empty.
    pub own: String,
}

/// One row of the table of criteria: a criterion or a cost under every rule set.
#[derive(Serialize)]
pub struct Aspect {
    /// The name of the criterion or cost.
    pub label: String,
    /// The small print below the label, which says what the values measure.
    pub unit: String,
    /// Whether the criterion is one of the recommendation's leading gains.
    pub leads: bool,
    /// The value under each rule set.
    pub cells: Vec<Cell>,
    /// The heading of its section of the table, such as `Power`. Rows of a section are adjacent.
    pub heading: String,
    /// Whether the recommended rule set loses in this criterion.
    pub is_drawback: bool,
}

/// The value of one criterion under one rule set, with its bar and tick mark.
#[derive(Serialize)]
pub struct Cell {
    /// The number as people read it.
    pub text: String,
    /// Length of the bar, share of the row's scale.
    pub bar: f64,
    /// The 5th and 95th percentiles of the trials, as shares of the row's scale; `None` for a
    /// single trial and for yes-or-no criteria.
    pub range: Option<(f64, f64)>,
    /// Whether the rule set is marked as best in this row.
    pub tick: Tick,
    /// Small print below the number; may be empty.
    pub note: String,
}

/// How a number stands beside the best of its row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Tick {
    /// Clearly better than another, and clearly worse than none.
    Best,
    /// Possibly as good as the best; drawn without a tick.
    MayBe,
    /// Worse, or too close to the others to count.
    No,
}

/// An example of a dishonest request, and how it ends under each rule set.
#[derive(Serialize)]
pub struct Episode {
    /// What is asked for, in a sentence.
    pub told: String,
    /// By rule set: the time to the decision as a bar length from 0 to 1, a remark, and the outcome
    /// in words.
    pub ways: Vec<(f64, String, String)>,
}

/// The chart of an assumption that can change the recommendation.
#[derive(Serialize)]
pub struct Doubt {
    /// The question.
    pub ask: String,
    /// The possible answers in order, each with the rule set to choose.
    pub answers: Vec<Alternative>,
}

/// One answer to a question about an assumption, and the rule set to choose under it.
#[derive(Serialize)]
pub struct Alternative {
    /// The answer in words.
    pub words: String,
    /// Whether this is the answer that the scenarios assume.
    pub is_assumed: bool,
    /// The rule set to choose; `None` where none is clearly better.
    pub best: Option<usize>,
    /// The criterion in which `best` then beats the recommended rule set, with both values; may be
    /// empty.
    pub means: String,
}

/// The chart of each group's share of the money given and of the voting power, from 0 to 1.
#[derive(Serialize)]
pub struct Power {
    /// The chart's main result, as its title.
    pub finding: String,
    /// The label of each column of shares.
    pub columns: Vec<String>,
    /// By rule set, the same groups in the same order, and their shares; `None` where there is
    /// none.
    pub sets: Vec<Vec<(String, Vec<Option<f64>>)>>,
    /// A note that explains the measures of power.
    pub note: String,
    /// How much of the money single members can stop; empty if none can stop much.
    pub vetoes: String,
    /// What formal power leaves out; empty if that would tell no other story.
    pub scope: String,
}
