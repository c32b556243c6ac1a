//! The slide on what dishonest people can take.

use super::{Bar, Chart, Slide};
use folkmoot_base::text::{capital, counted};
use folkmoot_model::scenario::Scenario;
use folkmoot_study::experiment::finding::quoted;
use folkmoot_study::stress::words::{describe_condition, describe_takers};
use folkmoot_study::stress::{ComparedRow, Halt, LineComparison, Row, TheftBasis, TheftLine};
use std::sync::atomic::AtomicBool;

const MAX_BARS: usize = 8;

/// Sums that differ by less than this factor are about the same.
const MIN_RISE: f64 = 1.25;

/// What the fewest people who can take anything take today, and what as few take under each proposal.
#[derive(Clone)]
pub(crate) struct Thefts {
    sentence: String,
    bars: Vec<Bar>,
    note: String,
    /// The most that one member takes, by rule set.
    by_one: Vec<String>,
}

/// Anybody who may ask can deceive, so that line names nobody in the room.
fn describe_way(line: &TheftLine) -> String {
    if line.basis == TheftBasis::Deception {
        describe_condition(line).trim_start().to_owned()
    } else {
        describe_takers(line)
    }
}

fn describe_sum(found: &LineComparison, line: Option<&TheftLine>) -> String {
    line.map_or("nothing found".to_owned(), |it| found.words().approx(it.taken()))
}

/// Returns the largest theft of one member under each rule set.
fn largest_by_one<'l>(found: &'l LineComparison) -> Vec<Option<&'l TheftLine>> {
    // A row of those who pay alone may stand before it.
    let row = found.rows().into_iter().rfind(|it| it.row == Row::One);
    row.map(|it| it.by_set).unwrap_or_default()
}

/// Tells of the amendment under which one member takes most; `None` unless that is clearly more than today.
fn describe_rise(found: &LineComparison, names: &[&str]) -> Option<String> {
    let lines = largest_by_one(found);
    let today = *lines.first()?;
    let amended = names.iter().zip(lines).skip(1).filter_map(|(name, line)| Some((name, line?)));
    let (name, worst) = amended.max_by(|one, other| one.1.taken().total_cmp(&other.1.taken()))?;
    if worst.taken() <= MIN_RISE * today.map_or(0.0, TheftLine::taken) {
        return None;
    }

    Some(format!(
        "With {}, one member could take {}{} (today {})",
        quoted(name),
        describe_sum(found, Some(worst)),
        describe_condition(worst),
        describe_sum(found, today)
    ))
}

/// Returns the bars of the rule sets, on a scale that ends at the sum `most`.
fn bars_of_row(found: &LineComparison, row: &ComparedRow, names: &[&str], most: f64) -> Vec<Bar> {
    let who = capital(row.label);

    let mut bars: Vec<Bar> = Vec::new();
    let mut told_takers = String::new();
    for (at, (name, line)) in names.iter().zip(&row.by_set).enumerate() {
        if let Some(today) = bars.first_mut()
            && let Some(words) = line.and_then(|it| describe_without_bar(row, it))
        {
            let stop = if today.way.is_empty() { "" } else { ". " };
            today.way += &format!("{stop}With {}: {words}", quoted(name));
            continue;
        }

        let mut way = String::new();
        if let Some(line) = line
            && let Some(attack) = &line.attack
            && describe_way(line) != told_takers
        {
            told_takers = describe_way(line);
            way = capital(&format!("{told_takers}: {}", found.words().describe_requests(attack)));
        }

        bars.push(Bar {
            label: if names.len() > 1 { format!("{who}: {name}") } else { who.clone() },
            note: line.map(|it| capital(&describe_takers(it))).unwrap_or_default(),
            text: describe_sum(found, *line),
            size: line.map_or(0.0, |it| it.taken() / most),
            side: at.min(1),
            way,
        });
    }
    bars
}

/// Words the theft of a group under an amendment if a bar would rank it falsely: it only repeats that of
/// fewer people, or is about the same as today.
fn describe_without_bar(row: &ComparedRow, line: &TheftLine) -> Option<String> {
    if line.row() != row.row {
        return Some(format!(
            "not known, but at least what {} can take",
            counted(line.n_members, "member")
        ));
    }

    let is_as_today = row.by_set[0].is_some_and(|today| are_about_equal(today, line));
    (is_as_today && row.row != Row::One).then(|| "about as much".to_owned())
}

fn are_about_equal(one: &TheftLine, other: &TheftLine) -> bool {
    one.taken() <= MIN_RISE * other.taken() && other.taken() <= MIN_RISE * one.taken()
}

/// Returns a sum for a table, which has room only for a condition that the rules set.
fn describe_cell(found: &LineComparison, line: Option<&TheftLine>) -> String {
    let silent = line.filter(|it| it.basis == TheftBasis::Silence);
    describe_sum(found, line) + &silent.map(describe_condition).unwrap_or_default()
}

impl Thefts {
    pub(crate) fn find(
        names: &[&str],
        sets: &[&Scenario],
        threads: usize,
        stop: &AtomicBool,
    ) -> Result<Thefts, Halt> {
        let found = LineComparison::find(sets, u64::MAX, threads, stop)?;
        let words = found.words();
        let mut rows = found.rows();
        rows.sort_by_key(|it| it.row == Row::More);
        rows.truncate((MAX_BARS / sets.len()).max(1));
        let most = rows
            .iter()
            .flat_map(|it| &it.by_set)
            .flatten()
            .map(|it| it.taken())
            .fold(1.0, f64::max);

        let mut bars = Vec::new();
        let mut clauses = Vec::new();
        let mut told = 0.0;
        for row in &rows {
            bars.extend(bars_of_row(&found, row, names, most));

            // A group of one is a person in the room, so the sentence counts people and names none.
            if let Some(line) = row.by_set[0]
                && line.taken() > told
                && clauses.len() < 2
            {
                told = line.taken();
                clauses.push(format!(
                    "{} could take {}{}",
                    if row.row == Row::More {
                        counted(line.n_members, "member")
                    } else {
                        row.label.to_owned()
                    },
                    words.approx(told),
                    describe_condition(line)
                ));
            }
        }

        let sentence = if let Some(rise) = describe_rise(&found, names) {
            rise
        } else if let Some(line) = found.left_open() {
            format!(
                "Today one member could take {} alone ({}); in the amended decisions below, {}",
                words.approx(line.taken()),
                line.requests,
                clauses.first().map_or("no theft was found", String::as_str)
            )
        } else if clauses.is_empty() {
            "None of the plans that were tried takes any money today".to_owned()
        } else {
            format!("Today {}", clauses.join(", and "))
        };
        let by_one =
            largest_by_one(&found).into_iter().map(|line| describe_cell(&found, line)).collect();
        Ok(Thefts { sentence, bars, note: found.note(), by_one })
    }

    /// Returns the row for the table of all amendments.
    pub(crate) fn row(self) -> Vec<String> {
        let label = "What one thief keeps: mean of the worst plan found".to_owned();
        [label].into_iter().chain(self.by_one).collect()
    }

    pub(crate) fn slide(self) -> Slide {
        Slide {
            question: Some("What could one dishonest person take, and would we notice?".to_owned()),
            footnote: format!(
                "{} Sums that differ by less than a quarter are about the same.",
                self.note
            ),
            ..Slide::new(self.sentence, Chart::Bars(self.bars))
        }
    }
}
