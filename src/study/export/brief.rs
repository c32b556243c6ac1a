//! Renders the brief for funders as self-contained HTML, without scripts or network requests.
//!
//! The browser lays it out, so one file serves print, phones and screen readers. Numbers and sentences arrive finished; this
//! module only presents them, through the templates in `templates/brief`.

use askama::Template;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use folkmoot_base::format::whole_percent;
use folkmoot_base::text::{count, visible_lines};
use serde::Serialize;

/// The embedded TrueType fonts, by weight.
pub const FONTS: [(u32, &[u8]); 2] =
    [(400, include_bytes!("plot/font/OpenSans-Regular.ttf")), (700, include_bytes!("plot/font/OpenSans-Bold.ttf"))];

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
    /// The finding, which is the title.
    pub finding: String,
    /// Its price.
    pub price: String,
    /// The condition on which it holds; empty for none.
    pub condition: String,
    /// What all rule sets have in common, and what is assumed.
    pub common: String,
    /// The rule sets.
    pub sets: Vec<Set>,
    /// What is compared.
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
    /// The chart of money and power by group.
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
pub struct Set {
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
    /// By rule set, the same groups in the same order, and their shares; `None` where there is none.
    pub sets: Vec<Vec<(String, Vec<Option<f64>>)>>,
    /// How to read it.
    pub note: String,
    /// How much of the money single members can stop; empty if none can stop much.
    pub vetoes: String,
    /// What formal power leaves out; empty if that would tell no other story.
    pub scope: String,
}

/// The most rows that fit on the slide.
const MAX_SLIDE_ROWS: usize = 5;

#[derive(Template)]
#[template(path = "brief/page.html")]
struct PageTemplate<'a> {
    page: &'a Handout,
    /// The number of rule sets as a word.
    set_count: String,
    rows: Vec<&'a Aspect>,
    slide_rows: Vec<&'a Aspect>,
}

/// Makes control characters visible and the spaces within numbers non-breaking. The template escapes the result.
fn typeset(text: &str) -> String {
    let text = visible_lines(text);
    folkmoot_base::format::words(&text).iter().map(|word| word.replace(' ', "\u{a0}")).collect::<Vec<_>>().join(" ")
}

/// Groups adjacent answers that have the same best rule set.
fn group_by_choice(answers: &[Alternative]) -> impl Iterator<Item = &[Alternative]> {
    answers.chunk_by(|a, b| a.best == b.best)
}

/// Groups adjacent rows that have the same heading.
fn group_by_heading<'r>(rows: &'r [&'r Aspect]) -> impl Iterator<Item = &'r [&'r Aspect]> {
    rows.chunk_by(|a, b| a.heading == b.heading)
}

/// Returns each group of the chart with its shares under each rule set.
fn chart_rows(power: &Power) -> Vec<(&str, Vec<&[Option<f64>]>)> {
    let shares = |at: usize| power.sets.iter().map(|groups| groups.get(at).map_or(&[][..], |(_, shares)| shares)).collect();
    power.sets.iter().take(1).flatten().enumerate().map(|(at, (group, _))| (group.as_str(), shares(at))).collect()
}

fn percent(share: &f64) -> String {
    typeset(&whole_percent(*share))
}

/// Chooses the slide's rows: those that the title names, the drawbacks, then the first lead of each section before any other row.
fn slide_rows<'a>(rows: &[&'a Aspect]) -> Vec<&'a Aspect> {
    let has_lead = |row: &Aspect| row.cells.iter().any(|cell| cell.tick == Tick::Best);
    let rank = |at: &usize| {
        let row = rows[*at];
        let repeats = rows[..*at].iter().any(|earlier| earlier.heading == row.heading && has_lead(earlier) == has_lead(row));
        (!row.leads, !row.is_drawback, !has_lead(row), repeats)
    };
    let mut chosen: Vec<usize> = (0..rows.len()).collect();
    chosen.sort_by_key(rank);
    chosen.truncate(MAX_SLIDE_ROWS);
    chosen.sort_unstable();
    chosen.into_iter().map(|at| rows[at]).collect()
}

/// Renders the page as HTML. All text is escaped, and control characters are made visible.
pub fn html(page: &Handout) -> String {
    let rows: Vec<&Aspect> = page.lines.iter().collect();
    PageTemplate { page, set_count: count(page.sets.len() as u32), slide_rows: slide_rows(&rows), rows }.to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_that_somebody_wrote_becomes_markup() {
        let evil = || "</p><img src=x onerror='alert(1)'>\"&\u{1b}[2J".to_owned();
        let cell = || Cell { text: evil(), bar: 0.5, range: Some((0.1, 0.9)), tick: Tick::Best, note: evil() };
        let set = || Set { name: evil(), rules: evil(), own: evil() };
        let answer = || Alternative { words: evil(), is_assumed: true, best: Some(0), means: evil() };
        let question = || Doubt { ask: evil(), answers: vec![answer(), answer()] };
        for n in [2, 4] {
            let page = Handout {
                finding: evil(),
                price: evil(),
                condition: evil(),
                common: evil(),
                sets: (0..n).map(|_| set()).collect(),
                lines: vec![Aspect {
                    label: evil(),
                    unit: evil(),
                    leads: true,
                    cells: (0..n).map(|_| cell()).collect(),
                    heading: evil(),
                    is_drawback: true,
                }],
                legend: evil(),
                attempt: Some(Episode { told: evil(), ways: vec![(0.2, evil(), evil()), (0.9, evil(), evil())] }),
                sure: evil(),
                questions: vec![question()],
                decide: evil(),
                change: evil(),
                timeline: vec![TimelineRow { change: evil(), cells: vec![(evil(), evil()); n] }],
                power: Some(Power {
                    vetoes: String::new(),
                    scope: String::new(),
                    finding: evil(),
                    columns: vec![evil()],
                    sets: vec![vec![(evil(), vec![Some(0.5), None])]; n],
                    note: evil(),
                }),
                tables: vec![Appendix { title: evil(), head: vec![evil(); 2], rows: vec![vec![evil(); 2]] }],
                note: evil(),
                again: evil(),
            };
            let html = html(&page);
            assert!(!html.contains("<img") && !html.contains('\u{1b}') && !html.contains("onerror='"), "{n} rule sets");
        }
    }
}
