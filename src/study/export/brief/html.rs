//! Renders the brief for funders as self-contained HTML, without scripts or network requests.
//!
//! The browser lays it out, so one file serves print, phones and screen readers. Numbers and
//! sentences arrive finished; this module only presents them, through the templates in `templates`,
//! the folder that askama reads.

use super::handout::{Alternative, Aspect, Handout, Power, Tick};
use askama::Template;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use folkmoot_base::format::{whole_percent, with_unbroken_numbers};
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::{count, visible_lines};

/// The embedded TrueType fonts, by weight.
pub const FONTS: [(u32, &[u8]); 2] = [
    (400, include_bytes!("../../plots/font/OpenSans-Regular.ttf")),
    (700, include_bytes!("../../plots/font/OpenSans-Bold.ttf")),
];

/// The most rows that fit on the slide.
const MAX_SLIDE_ROWS: usize = 5;

#[derive(Template)]
#[template(path = "brief.html")]
struct PageTemplate<'a> {
    page: &'a Handout,
    /// The number of rule sets as a word.
    set_count: String,
    rows: Vec<&'a Aspect>,
    slide_rows: Vec<&'a Aspect>,
}

/// Makes control characters visible and the spaces within numbers non-breaking. The template
/// escapes the result.
fn typeset(text: &str) -> String {
    with_unbroken_numbers(&visible_lines(text))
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
    let shares = |at: usize| {
        power
            .sets
            .iter()
            .map(|groups| groups.get(at).map_or(&[][..], |(_, shares)| shares))
            .collect()
    };
    power
        .sets
        .iter()
        .take(1)
        .flatten()
        .enumerate()
        .map(|(at, (group, _))| (group.as_str(), shares(at)))
        .collect()
}

fn percent(share: &f64) -> String {
    typeset(&whole_percent(*share))
}

/// Chooses the slide's rows: those that the title names, the drawbacks, then the first lead of each
/// section before any other row.
fn slide_rows<'a>(rows: &[&'a Aspect]) -> Vec<&'a Aspect> {
    let has_lead = |row: &Aspect| row.cells.iter().any(|cell| cell.tick == Tick::Best);
    let rank = |at: &usize| {
        let row = rows[*at];
        let repeats = rows[..*at]
            .iter()
            .any(|earlier| earlier.heading == row.heading && has_lead(earlier) == has_lead(row));
        (!row.leads, !row.is_drawback, !has_lead(row), repeats)
    };
    let mut chosen: Vec<usize> = (0..rows.len()).collect();
    chosen.stable_sort_by_key(rank);
    chosen.truncate(MAX_SLIDE_ROWS);
    chosen.sort_unstable();
    chosen.into_iter().map(|at| rows[at]).collect()
}

/// Renders the page as HTML. All text is escaped, and control characters are made visible.
pub fn html(page: &Handout) -> String {
    let rows: Vec<&Aspect> = page.lines.iter().collect();
    PageTemplate {
        page,
        set_count: count(page.sets.len() as u32),
        slide_rows: slide_rows(&rows),
        rows,
    }
    .to_string()
}

#[cfg(test)]
mod tests {
    use super::super::{Appendix, Cell, Doubt, Episode, RuleSet, TimelineRow};
    use super::*;

    #[test]
    fn nothing_that_somebody_wrote_becomes_markup() {
        let evil = || "</p><img src=x onerror='alert(1)'>\"&\u{1b}[2J".to_owned();
        let cell = || Cell {
            text: evil(),
            bar: 0.5,
            range: Some((0.1, 0.9)),
            tick: Tick::Best,
            note: evil(),
        };
        let set = || RuleSet { name: evil(), rules: evil(), own: evil() };
        let answer =
            || Alternative { words: evil(), is_assumed: true, best: Some(0), means: evil() };
        let question = || Doubt { ask: evil(), answers: vec![answer(), answer()] };
        for n in [2, 4] {
            let page = Handout {
                heading: evil(),
                find_out_first: evil(),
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
                attempt: Some(Episode {
                    told: evil(),
                    ways: vec![(0.2, evil(), evil()), (0.9, evil(), evil())],
                }),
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
                tables: vec![Appendix {
                    title: evil(),
                    head: vec![evil(); 2],
                    rows: vec![vec![evil(); 2]],
                }],
                note: evil(),
                again: evil(),
            };
            let html = html(&page);
            assert!(
                !html.contains("<img") && !html.contains('\u{1b}') && !html.contains("onerror='"),
                "{n} rule sets"
            );
        }
    }
}
