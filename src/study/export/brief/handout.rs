//! The content of the page, as finished numbers and sentences.

use serde::Serialize;

/// Rule sets that a page has room for.
pub const MOST_SETS: usize = 5;

/// A plain table for those who check the page.
#[derive(Serialize)]
pub struct Appendix {
    /// What it says.
    pub title: String,
    /// Names of its columns; none where the first column says what stands beside it.
    pub head: Vec<String>,
    /// Its cells; the first of a row is its name.
    pub rows: Vec<Vec<String>>,
}

/// The whole page.
#[derive(Serialize)]
pub struct Handout {
    /// The title: the question, or the names of the rule sets.
    pub finding: String,
    /// The lines of the form that differ, as `label: now → proposed`.
    pub price: String,
    /// The condition on which it holds; empty for none.
    pub condition: String,
    /// What all rule sets have in common, and what is assumed.
    pub common: String,
    /// The rule sets.
    pub sets: Vec<RuleSet>,
    /// What is compared over all requests. The page does not show it.
    pub lines: Vec<Aspect>,
    /// How to read bars and ticks.
    pub legend: String,
    /// One dishonest request under each rule set, on the second page.
    pub attempt: Option<Episode>,
    /// How sure the finding is.
    pub sure: String,
    /// Questions on which the choice hangs.
    pub questions: Vec<Doubt>,
    /// The order of priorities, and what other orders recommend.
    pub decide: String,
    /// A change of a rule that helps; empty for none.
    pub change: String,
    /// Money and power by group. The page does not show it.
    pub power: Option<Power>,
    /// What stands behind it, for researchers; empty for others.
    pub tables: Vec<Appendix>,
    /// The small print.
    pub note: String,
    /// The line that makes the page again.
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
    /// Who decides what, the say by seat, and the gains and prices.
    #[doc(hidden)]
    pub overview: super::Overview,
    /// The rates that the simulation assumes, and whether it agrees with the known ones; may be empty.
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
    /// What people call it.
    pub change: String,
    /// By rule set: the typical first day, empty if there is none, and how many trials reach it.
    pub cells: Vec<(String, String)>,
}

/// A rule set.
#[derive(Serialize)]
pub struct RuleSet {
    /// What people call it.
    pub name: String,
    /// What its rules say.
    pub rules: String,
    /// What is assumed only of it; empty for nothing.
    pub own: String,
}

/// What is compared, in one row.
#[derive(Serialize)]
pub struct Aspect {
    /// What it is.
    pub label: String,
    /// Of what.
    pub unit: String,
    /// Whether the finding is about it.
    pub leads: bool,
    /// By rule set.
    pub cells: Vec<Cell>,
    /// The heading of its section of the table, such as `Power`. Rows of a section are adjacent.
    pub heading: String,
    /// Whether the recommended rule set loses in it.
    pub is_drawback: bool,
}

/// One of them.
#[derive(Serialize)]
pub struct Cell {
    /// The number as people read it.
    pub text: String,
    /// Length of the bar, share of the row's scale.
    pub bar: f64,
    /// Where nine of ten trials lie, likewise; `None` for a single trial and for what is yes or no.
    pub range: Option<(f64, f64)>,
    /// Whether it is the best.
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
    /// It may be as good; drawn without a tick.
    MayBe,
    /// Worse, or too close to the others to count.
    No,
}

/// One request, and how it ends.
#[derive(Serialize)]
pub struct Episode {
    /// What is asked for, in a sentence.
    pub told: String,
    /// By rule set: length of the way, share of the longest; words beside it; how it ended.
    pub ways: Vec<(f64, String, String)>,
}

/// A question on which the choice hangs.
#[derive(Serialize)]
pub struct Doubt {
    /// The question.
    pub ask: String,
    /// Its answers in order.
    pub answers: Vec<Alternative>,
}

/// What would be so, and what to choose then.
#[derive(Serialize)]
pub struct Alternative {
    /// In words.
    pub words: String,
    /// Whether it was assumed.
    pub is_assumed: bool,
    /// The rule set to choose; `None` where none is clearly better.
    pub best: Option<usize>,
    /// What it has then, and another has not.
    pub means: String,
}

/// Shares by group, 0 to 1.
#[derive(Serialize)]
pub struct Power {
    /// What is seen, as a title.
    pub finding: String,
    /// What the shares are of.
    pub columns: Vec<String>,
    /// By rule set, the same groups in the same order, and their shares; `None` where there is
    /// none.
    pub sets: Vec<Vec<(String, Vec<Option<f64>>)>>,
    /// How to read it.
    pub note: String,
    /// How much of the money single members can stop; empty if none can stop much.
    pub vetoes: String,
    /// What formal power leaves out; empty if that would tell no other story.
    pub scope: String,
}
