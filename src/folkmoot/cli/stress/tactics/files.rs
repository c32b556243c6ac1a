//! Files of `stress --goal tactics`: every row as a scenario, a table and a plot.

use super::screen::{MAX_ROWS, Screen};
use crate::cli::Output;
use crate::cli::stress::tables::{csv_header, interval_cells};
use folkmoot_analysis::stress::Mean;
use folkmoot_analysis::stress::tactics::{Outcome, Tactics};
use folkmoot_analysis::stress::words::tactics::notable_threats;
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::Scenario;
use folkmoot_plots::{Chart, GainRow, Picture};
use folkmoot_runs::folder::csv_table;

pub(super) const TABLE: &str = "tactics.csv";

/// Returns the rows of a report, each with the stem of its file.
pub(super) fn named_rows(found: &Tactics) -> Vec<(String, &Outcome)> {
    fn numbered<'f>(stem: &str, rows: &'f [Outcome]) -> Vec<(String, &'f Outcome)> {
        (1..).zip(rows).map(|(n, row)| (format!("{stem}-{n}"), row)).collect()
    }
    let reply: Vec<_> = found.reply.iter().map(|it| ("reply".to_owned(), &it.outcome)).collect();
    [
        numbered("tactic", &found.tactics),
        numbered("advice", &found.advice),
        reply,
        numbered("threat", &found.threats),
    ]
    .concat()
}

/// Adds the table and the scenarios.
pub(super) fn attach<'a>(output: Output<'a>, scenario: &Scenario, found: &Tactics) -> Output<'a> {
    let rows = named_rows(found);
    let row = |(stem, it): &(String, &Outcome)| {
        let figures = [Some(it.own), it.others, it.losers, Some(it.value)]
            .into_iter()
            .flat_map(interval_cells);
        [format!("{stem}.toml"), it.tactic.who.clone(), it.tactic.how.clone()]
            .into_iter()
            .chain(figures)
            .collect()
    };
    let table = csv_table(
        csv_header("file,who,how", "own,others,losers,value").chain(rows.iter().map(row)),
    );

    let remedies = (1..).zip(&found.tactics).filter_map(|(n, it)| {
        Some((format!("remedy-{n}"), &it.remedies.as_ref()?.first()?.change.edits))
    });
    let output = output.superseding(&["tactic-", "advice-", "reply.", "threat-", "remedy-"]);
    let mut output =
        output.file(TABLE, table).file("sincere.toml", found.sincere.clone().into_bytes());

    for (stem, edits) in rows.into_iter().map(|(stem, it)| (stem, &it.edits)).chain(remedies) {
        let title = toml_title(&format!("{}, {}", scenario.display_name(), stem.replace('-', " ")));
        if let Some(edited) = found.scenario_with(&stem, &[&edits[..], &[title]].concat()) {
            output = output.file(&format!("{stem}.toml"), edited.resolved.into_bytes());
        }
    }
    output
}

fn toml_title(title: &str) -> (String, String) {
    ("title".to_owned(), serde_json::Value::from(title).to_string())
}

pub(super) fn plot<'a>(screen: &Screen, command: &'a str) -> Picture<'a> {
    let Screen { scenario, found, replicates, .. } = *screen;
    let in_percent = |Mean { mean, low, high }| [low, mean, high].map(|share| 100.0 * share);
    let row = |it: &Outcome, words: &str, others: Option<Mean>| GainRow {
        words: capital(words),
        own: in_percent(it.own),
        others: others.map(in_percent),
    };

    let paying = found.tactics.iter().chain(&found.advice).take(MAX_ROWS);
    let tactics = paying.map(|it| {
        row(it, &format!("{}, {}", it.tactic.who, it.tactic.how), it.losers.or(it.others))
    });

    let threats = notable_threats(found);
    let threats = if threats.is_empty() { Vec::from_iter(&found.threats) } else { threats };
    let threats = threats.into_iter().take(MAX_ROWS).map(|it| row(it, &it.tactic.who, it.others));
    let mut panels = vec![
        ("Tactics that pay", tactics.collect::<Vec<_>>()),
        ("If a bloc refused all other work", threats.collect()),
    ];
    panels.retain(|(_, rows)| !rows.is_empty());

    Picture {
        title: screen.title(),
        question: scenario.display_name(),
        note: format!(
            "{replicates} runs for each row, seed {}. Beside a tactic, the others are those who lose by it. A better tactic may exist.",
            scenario.seed
        ),
        command,
        drawn: Chart::Gains(panels),
    }
}
